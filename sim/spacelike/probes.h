/* Probes: facts that a model reports about itself. */
#ifndef SPACELIKE_PROBES_H
#define SPACELIKE_PROBES_H

#include "base.h"

enum node_role { ROLE_NONE, ROLE_FOLLOWER, ROLE_CANDIDATE, ROLE_LEADER, ROLE_LEARNER, ROLE_COUNT };

enum suspicion { SUSPECT_ALIVE, SUSPECT_SUSPECTED, SUSPECT_FAILED };

/* a, b and c are the arguments of node_probe. In struct probe, each kind has its own names for them. */
enum probe_kind {
    PROBE_ROLE,      /* the node took role a (enum node_role) in term b */
    PROBE_LOG_RESET, /* the node's log is empty (at boot, before its durable entries are published again) */
    PROBE_APPEND,    /* the node appended an entry with index a (from 1), term b and content hash c to its log */
    PROBE_TRUNCATE,  /* entries from index a on were removed */
    PROBE_COMMIT,    /* the node knows that entries up to index a are committed; b is its current term */
    PROBE_APPLY,     /* the node applied the entry at index a, with content hash c, to its state machine */
    PROBE_VOTE,      /* the node voted for node a in term b */
    /* The node took, installed or found at boot a snapshot of everything up to index a. b is the hash of the log up to
     * there. This hash starts at 0 and is updated for each entry: hash = probe_hash(probe_hash(hash, term), content
     * hash). c is a hash of the state after applying a, the same on every node that holds the same state. From now on,
     * the log up to a is the one in the snapshot, and counts as applied. Later entries stay, unless they were truncated
     * first. */
    PROBE_SNAPSHOT,
    /* A sample of metric number a in the model's table `metrics`. b is the value, an int64_t; use 1 to count an event.
     * If c is 1, the sample is left out of the trace hash; use that for metrics that are added to a model later. */
    PROBE_MEASURE,
    PROBE_SUSPECT, /* the node now assigns node a the status b (enum suspicion) */
    /* For protocols that agree on one value per slot, in any order of slots. PROBE_PROPOSE: the node proposes content c
     * for slot a in ballot b. PROBE_DECIDE: the node knows that content c was decided for slot a. */
    PROBE_PROPOSE,
    PROBE_DECIDE,
    /* The node starts or ends work on resource a, which only one node may work on at a time. b identifies this piece of
     * work. A crash also ends the work. */
    PROBE_ENTER,
    PROBE_LEAVE,
    /* Content a has reached b of its c readers; any node of the system may report this. If b and c are 0, the content
     * has just been published, and no reader has it yet. */
    PROBE_REACH,
    /* The node now refuses ballots (terms, views, epochs) below b for slot a, which is 0 if they hold for all slots. In
     * ballot b, it has voted for node c, or NODE_NONE. Publish this at each change, and after each restart. */
    PROBE_PROMISE,
    /* The node relies on a promise of node c for ballot b of slot a, or on c's vote for it in that ballot. These three
     * kinds are left out of the trace hash. */
    PROBE_COUNT_PROMISE,
    PROBE_COUNT_VOTE,
    /* PROBE_PENDING: item b has waited for c nanoseconds, and the time metric number a gets a sample when the wait
     * ends. PROBE_SETTLED: it has ended. Any nodes may report these, in any order. An item that still waits at the end
     * of the run counts with its age. Both kinds are left out of the trace hash. */
    PROBE_PENDING,
    PROBE_SETTLED,
    /* The remaining kinds are for the checks of docs/reference/steps.md, and they are all left out of the trace
     * hash. Sets of nodes are bits, in the order of node_peer. Publish a vote, entry, promise or acceptance right after
     * the write that stores it: it counts as durable when the node's newest write is. */
    /* The node runs Raft, and a is the set of voters by which it counts, from the entry with index c (0: the first
     * set). b is the set of outgoing voters in joint consensus, or 0. Publish it at boot and at each change. */
    PROBE_VOTERS,
    /* The node runs Paxos, with a nodes in a quorum of phase 1, and b in one of phase 2. c is 1 if each slot has its
     * own promises. Publish this at boot. The acceptors are the nodes that publish a promise or an acceptance. */
    PROBE_QUORUMS,
    PROBE_ACCEPT, /* the node accepts content c for slot a in ballot b, which it has promised before */
    /* The node's writes up to ticket a are durable. Its disk publishes this. Only a model that stores things elsewhere
     * does it itself, with the number of its newest write as c; the facts that follow count once that is durable. b is
     * 1 if some of the writes may have failed. */
    PROBE_DURABLE,
    /* For the next a nanoseconds, the node helps to elect no other leader than that of term b. If c is 1, the node is
     * that leader, and tells another node to take over, which breaks the lease; a is then 0. */
    PROBE_LEASE,
    /* The node serves a linearizable read of key a under a lease, from its state at index b of the log. If the lease
     * rests on PROBE_LEASE, c is the term in which the node leads; for any other lease it is 0. */
    PROBE_LEASE_READ,
    /* The node applies a write of key a, at index b. One node has to publish this before the write is confirmed. */
    PROBE_WRITE,
    /* As leader of term b, the node grants node a a read lease of c nanoseconds, and commits nothing without it. With
     * b = 0, it no longer waits for that node. The holder's PROBE_LEASE_READ names the term of the grant. */
    PROBE_GRANT,
    PROBE_HEARD_TERM, /* the node has handled a reply in which node a names its own term, b */
    /* The node gives a client the result of index a of its log. c is the content hash of that client's command. */
    PROBE_ANSWER,
    /* With a = 1, the leader holds a change of voters back until the new ones have index b. With a = 0, it has stopped
     * waiting for them. */
    PROBE_CATCH_UP,
    /* The node uses version a of the ring, which is in state c (enum probed_ring). b is the set of its old and new
     * nodes. Each step of a change has the next version. Publish this at boot and at each step. */
    PROBE_RING,
    /* The node is in region c. Its next PROBE_WAIT is for b replicas (0: a majority) in scope a (enum probed_scope).
     * Also publish this at boot. */
    PROBE_LEVEL,
    /* The set of replicas c is not enough for an operation. Its key has the replicas a in one ring, and b in the other;
     * b is 0 if that ring does not count. A leader of Raft gives only c, since its voters are known. */
    PROBE_WAIT,
    /* PROBE_GIVE: the node has version b of key a on disk, and node c is to take it over. PROBE_HOLD: the node has
     * version b of key a; publish this for each key before PROBED_RING_SWITCHED. A merge never lowers a version. With c
     * = 1, the node drops a deleted key, so nobody has to take it over. */
    PROBE_GIVE,
    PROBE_HOLD,
    PROBE_STREAMED, /* a new replica has confirmed key a to the node */
    PROBE_KIND_COUNT
};

enum probed_ring {
    PROBED_RING_STEADY,
    PROBED_RING_CHANGING,
    PROBED_RING_SWITCHED /* it still changes, but the new replicas serve reads */
};

/* The replicas that count: all, those in the coordinator's region if it has any, or those of each region separately. */
enum probed_scope { PROBED_ALL_REGIONS, PROBED_OWN_REGION, PROBED_EACH_REGION };

struct probe {
    sim_time at;
    node_id node;
    enum probe_kind kind;
    /* The same three words, and their names for each kind: `append` for PROBE_APPEND. Use the names, unless the code
     * serves several kinds. A new kind gets a member of at most three uint64_t, in the order of a, b and c. */
    union {
        struct {
            uint64_t a, b, c;
        };
        struct {
            uint64_t role, term;
        } role;
        struct {
            uint64_t index, term, content;
        } append;
        struct {
            uint64_t index;
        } truncate;
        struct {
            uint64_t index, term;
        } commit;
        struct {
            uint64_t index, unused, content;
        } apply;
        struct {
            uint64_t candidate, term;
        } vote;
        struct {
            uint64_t index, log_hash, state_hash;
        } snapshot;
        struct {
            uint64_t metric, value, is_unhashed;
        } measure;
        struct {
            uint64_t node, status;
        } suspect;
        struct {
            uint64_t slot, ballot, content;
        } propose, decide, accept;
        struct {
            uint64_t resource, work;
        } enter, leave;
        struct {
            uint64_t content, reached, readers;
        } reach;
        struct {
            uint64_t slot, ballot, candidate;
        } promise;
        struct {
            uint64_t slot, ballot, voter;
        } count_promise, count_vote;
        struct {
            uint64_t metric, item, waited;
        } pending, settled;
        struct {
            uint64_t voters, outgoing, index;
        } voters;
        struct {
            uint64_t phase_1, phase_2, is_per_slot;
        } quorums;
        struct {
            uint64_t ticket, may_have_failed, newest;
        } durable;
        struct {
            uint64_t span, term, is_handover;
        } lease;
        struct {
            uint64_t key, index, term;
        } lease_read;
        struct {
            uint64_t key, index;
        } write;
        struct {
            uint64_t holder, term, span;
        } grant;
        struct {
            uint64_t node, term;
        } heard_term;
        struct {
            uint64_t index, unused, content;
        } answer;
        struct {
            uint64_t is_waiting, index;
        } catch_up;
        struct {
            uint64_t version, nodes, state;
        } ring;
        struct {
            uint64_t scope, replicas, region;
        } level;
        struct {
            uint64_t replicas, other_replicas, replied;
        } wait;
        struct {
            uint64_t key, version, taker;
        } give;
        struct {
            uint64_t key, version, is_dropped;
        } hold;
        struct {
            uint64_t key;
        } streamed;
    };
    disk_ticket awaits; /* the node's newest write, if that is not durable yet; otherwise 0 */
};

/* Adds a word to the run's trace hash. Models whose messages come from outside the simulated world use it to detect
 * runs that are not reproducible. */
void node_fold(struct node *node, uint64_t word);

/* Publishes a fact, for invariants, metrics and pictures. */
void node_probe(struct node *node, enum probe_kind kind, uint64_t a, uint64_t b, uint64_t c);

/* Stopwatches, for a time metric that begins at one node and ends at another. The difference of two clocks would
 * measure their skew, but a stopwatch shows true time. No real node knows that, so never act on it.
 *
 * All nodes of a model share the stopwatch of an item. It runs from the moment at which the client invoked `request`,
 * or from now if that is NULL. Only its first start counts, and until then it shows 0. */
struct request;
void node_start_stopwatch(struct node *node, uint64_t item, const struct request *request);
sim_time node_read_stopwatch(const struct node *node, uint64_t item);

/* A hash for the contents of probes. It gives the same result on every machine. Start with hash 0. */
uint64_t probe_hash(uint64_t hash, uint64_t word);
uint64_t probe_hash_words(uint64_t hash, const uint64_t *words, size_t count); /* adds the words in order */

#endif
