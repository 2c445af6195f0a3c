/* What the rules about steps remember of one system. Sets of nodes are bits, in the order of the nodes. */
#ifndef SIM_CHECK_INVARIANT_STEP_STATE_H
#define SIM_CHECK_INVARIANT_STEP_STATE_H

#include "sim/check/invariant/illegal_step.h"
#include "sim/check/invariant/invariant_state.h"
#include "sim/check/invariant/step_stuck.h"

enum rule {
    RULE_TERM,
    RULE_HEARD_TERM,
    RULE_ONE_VOTE,
    RULE_CANDIDATE,
    RULE_NEWER_LOG,
    RULE_COUNTED_VOTE,
    RULE_ELECTED,
    RULE_WAS_CANDIDATE,
    RULE_LEADER_ENTRY,
    RULE_FOLLOWER_ENTRY,
    RULE_CONFLICT,
    RULE_FOLLOWER_COMMIT,
    RULE_COMMIT_TERM,
    RULE_COMMIT_QUORUM,
    RULE_ONE_CHANGE,
    RULE_CHANGE_TERM,
    RULE_CHANGE_OVERLAP,
    RULE_VOTERS_SOURCE,
    RULE_CHANGE_LEVEL,
    RULE_RAFT_ANSWER,
    RULE_PROMISE,
    RULE_COUNTED_PROMISE,
    RULE_PROMISED_BALLOT,
    RULE_ONE_VALUE,
    RULE_SAFE_VALUE,
    RULE_ACCEPTED_BALLOT,
    RULE_ACCEPTANCE_PROMISES,
    RULE_ACCEPTED_VALUE,
    RULE_CHOSEN,
    RULE_QUORUMS_OVERLAP,
    RULE_PAXOS_ANSWER,
    RULE_READ_LEADER,
    RULE_READ_LEASE,
    RULE_READ_WRITES,
    RULE_READ_GRANT,
    RULE_GRANT_LEASE,
    RULE_GRANT_LEADER,
    RULE_HAND_OVER_GRANTS,
    RULE_HAND_OVER_LEASE,
    RULE_RING_STEP,
    RULE_RING_KEPT,
    RULE_RING_KEYS,
    RULE_RING_LEVEL,
    RULE_COUNT
};

extern const char *const step_dangers[RULE_COUNT];

/* A published fact whose write is not durable yet. */
struct unsynced {
    disk_ticket ticket;
    enum probe_kind kind;
    uint64_t a, b; /* as in its probe */
};

struct log_end {
    uint64_t term, index;
};

/* Voters that some node has published. */
struct step_config {
    struct log_end entry; /* zero for those that a node starts with */
    uint64_t voters, outgoing;
};

/* One node's bid for one term. */
struct campaign {
    uint64_t term;
    node_id candidate;
    bool has_stood, has_won;
    bool is_own_vote_implied;         /* it has relied on that vote without publishing it */
    bool is_stand_durable;            /* the write before its PROBE_ROLE is, which may hold its own vote */
    struct log_end inherited;         /* the end of its log when it won */
    sim_time since;                   /* when it stood, and later when it won */
    struct log_end end;               /* of its log when it stood, and later as leader */
    uint64_t given, durable, counted; /* votes */
};

struct held_promise {
    uint64_t ballot;
    uint64_t durable; /* the highest ballot that has ever been durable */
    sim_time since;
    uint32_t boot; /* in which it was published */
};

/* A value for a slot in one ballot. It is forgotten when the slot is decided. */
struct proposal {
    uint64_t slot, ballot, content;
    uint64_t durable; /* acceptors */
    uint64_t unsure;  /* acceptors that crashed during the write, which may have survived */
    sim_time at;
    node_id proposer;
    uint32_t next; /* number of the next proposal in its bucket, or of the next free one, from 1; 0: none */
};

struct step_node {
    uint32_t boot;
    struct unsynced *unsynced; /* in the order of their tickets, from `synced` on */
    uint32_t synced, unsynced_count, unsynced_capacity;

    disk_ticket own_write; /* the newest write that it has reported itself, if that is not durable; otherwise 0 */

    bool has_role;     /* since its boot */
    bool is_candidate; /* in this term */
    uint64_t term;
    sim_time term_since;
    node_id vote; /* in this term, since its boot; NODE_NONE: none */
    sim_time voted_at;
    uint32_t followed; /* number of the campaign that has won this term, from 1; 0: not looked up yet */
    uint64_t commit_index;
    uint32_t length_at_crash; /* of its log; the mirror keeps these entries until the node appends again */
    struct log_end durable;   /* the newest entry that has ever been durable here */
    uint64_t voters, outgoing, voters_index;
    bool are_voters_unjudged; /* they have changed, or entries have gone, at `voters_touched_at` */
    sim_time voters_touched_at;
    bool is_catching_up; /* as leader, it waits for new voters */

    struct probe ring, level; /* its newest PROBE_RING and PROBE_LEVEL */
    uint64_t counted_ring;    /* the highest version that others rely on it to have */
    uint64_t *owed_keys;      /* those that it takes over in this change */
    uint32_t owed_count, owed_capacity;

    struct held_promise promise; /* if promises hold for all slots */

    uint64_t lease_term;
    sim_time lease_until;
    uint64_t handed_term; /* the newest term in which it has handed its leadership over */
    sim_time handed_at;
    struct probe grant;    /* the newest PROBE_GRANT that has named it as a holder */
    sim_time unawaited_at; /* since then, that leader no longer waits for it; SIM_NEVER: it does */
};

/* A truncation is judged when its node's handler has ended, because entries or a snapshot may replace what it cut. */
struct truncation {
    struct probe probe; /* `node` is NODE_NONE if none is open */
    uint64_t needed;    /* the last index that has to stay */
    struct log_entry entry;
    bool is_committed;
};

struct steps {
    struct invariants *invariants;
    uint64_t waived; /* bits 1 << enum rule */
    struct step_node *nodes;
    uint32_t node_count;
    struct last_message *last_messages; /* by sender, and then by receiver */
    struct check_result results[STEP_CHECK_END - STEP_CHECK_RAFT];
    struct check_result *told;                                      /* the result that step_fact adds to */
    struct illegal_step *illegal[STEP_CHECK_END - STEP_CHECK_RAFT]; /* parallel to `results`; NULL: it holds */

    bool is_raft;
    uint64_t first_led_term;       /* the lowest term that has had a leader; UINT64_MAX: none has */
    struct fact_table campaign_at; /* (term, candidate): the index in `campaigns` */
    struct campaign *campaigns;
    uint32_t campaign_count, campaign_capacity;
    struct truncation truncation;
    struct step_config *configs;
    uint32_t config_count, config_capacity;

    uint64_t change_index;    /* the newest change of voters waits for the entries up to this one */
    sim_time change_moved_at; /* the last sign of work on a change of members */
    uint64_t located;         /* the nodes that have published their regions */
    struct fact_table owed; /* (key, new replica): the version and its old replica, or NODE_NONE once it has arrived */

    uint32_t phase1_quorum, phase2_quorum; /* 0: the system is no Paxos */
    bool has_slot_promises;
    uint64_t acceptors;           /* the nodes that have published a promise or an acceptance */
    struct fact_table promise_at; /* (slot, node): the index in `promises` */
    struct held_promise *promises;
    uint32_t promise_count, promise_capacity;
    struct fact_table counted;   /* (slot of the promises, ballot): the nodes whose promises its proposer has counted */
    struct fact_table chosen_in; /* (slot of the promises, 0): the highest ballot that has decided something */
    struct proposal *proposals;
    uint32_t proposal_count, proposal_capacity, free_proposal;
    /* By slot: the number of the first proposal, from 1. The proposals of a bucket descend by ballot. */
    uint32_t *buckets;
    uint32_t bucket_count; /* 0 or a power of two, and at least `proposal_count` */

    struct probe newest_leader; /* the PROBE_ROLE with the highest term */
    struct fact_table written;  /* (key, 0): the highest index that has changed it */
};

static inline struct step_node *step_node_of(const struct steps *steps, node_id node) {
    return &steps->nodes[node - steps->invariants->first];
}

static inline uint64_t step_bit(const struct steps *steps, node_id node) {
    return UINT64_C(1) << (node - steps->invariants->first);
}

static inline void step_count(struct steps *steps, enum step_check check) {
    steps->results[check - STEP_CHECK_RAFT].looked_at++;
}

bool step_is_member(const struct steps *steps, uint64_t node); /* probes of plug-ins may name anything */
/* Whether the nodes are a majority of the voters that this node knows, and of its outgoing voters if it has any. */
bool step_is_majority(const struct step_node *node, uint64_t nodes);
/* Remembers the probe until its write is durable. False: it already is. */
bool step_awaits_sync(struct steps *steps, const struct probe *probe);

/* Records an illegal step: the node of the probe does what `format` says. False if the rule is waived, or if its check
 * has failed before. Otherwise, the caller adds the facts that forbid the step. */
bool step_break(struct steps *steps, enum rule rule, const struct probe *probe, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Adds what a node did at an earlier time: "At 1.200 s, store/2 ...". */
void step_event(struct steps *steps, node_id node, sim_time at, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
void step_fact(struct steps *steps, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Says which other node makes the step wrong, and adds a fact about its state. The detail stays as it is. */
void step_blame(struct steps *steps, node_id culprit, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* For a step that rests on replies or promises. Rules see no messages, so its node or another one may be wrong. */
void step_blame_nobody(struct steps *steps);
void step_fact_nodes(struct steps *steps, const char *title, uint64_t nodes); /* "Voters: store/1, store/2." */
/* For pictures: the rule compares this entry, of this node or of all (NODE_NONE). It is durable on `holders`. */
void step_compare(struct steps *steps, node_id node, uint64_t index);
void step_compare_durable(struct steps *steps, uint64_t index, uint64_t holders);
struct step_evidence *step_evidence_of(struct steps *steps); /* of the step that has just broken a rule */
void step_fact_voters(struct steps *steps, const struct step_node *node);

void steps_crashed(struct steps *steps, node_id node); /* before the node's mirror is emptied */

void raft_steps_judge(struct steps *steps, const struct probe *probe);
void raft_steps_synced(struct steps *steps, node_id node, const struct unsynced *fact);
void raft_steps_end_truncation(struct steps *steps);

void voter_steps_note(struct steps *steps, const struct probe *probe);  /* a PROBE_VOTERS */
void voter_steps_judge(struct steps *steps, const struct probe *probe); /* any step that the node takes with them */

void ring_steps_judge(struct steps *steps, const struct probe *probe);

void paxos_steps_judge(struct steps *steps, const struct probe *probe);
/* `is_sure` is false after a crash during the write. */
void paxos_steps_synced(struct steps *steps, node_id node, const struct unsynced *fact, bool is_sure);

void lease_steps_judge(struct steps *steps, const struct probe *probe);

#endif
