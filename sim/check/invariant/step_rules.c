/* The names and words of the rules about steps. A name begins with the action of raft.tla
 * (github.com/ongardie/raft.tla) or Paxos.tla (github.com/tlaplus/Examples) that has the guard. Neither has changes of
 * voters, leases, rings or replies to clients. */
#include "sim/check/invariant/step_state.h"

#define RAFT(name, source, words)                                                                                      \
    { name, STEP_CHECK_RAFT, source, words }
#define PAXOS(name, source, words)                                                                                     \
    { name, STEP_CHECK_PAXOS, source, words }
#define LEASE(name, words)                                                                                             \
    { name, STEP_CHECK_LEASE, "Ongaro's dissertation 6.4.1", words }
#define RING(name, words)                                                                                              \
    { name, STEP_CHECK_RING, "consistent range movement, as in Cassandra", words }
#define SIMPLE "Paxos Made Simple "

const struct step_rule step_rules[RULE_COUNT + 1] = {
    [RULE_TERM] = RAFT("UpdateTerm", "Raft 5.1", "a node's term never goes back"),
    [RULE_HEARD_TERM] = RAFT("UpdateTerm.reply", "Raft 5.1", "a node adopts a later term that a reply tells it of"),
    [RULE_ONE_VOTE] = RAFT("HandleRequestVoteRequest.votedFor", "Raft 5.2", "a node votes for one candidate in a term"),
    [RULE_CANDIDATE] =
        RAFT("HandleRequestVoteRequest.term", "Raft 5.1", "a node votes only for a candidate of its current term"),
    [RULE_NEWER_LOG] = RAFT("HandleRequestVoteRequest.logOk", "Raft 5.4.1",
                            "a node votes only for a candidate whose log is at least as new as its own"),
    [RULE_COUNTED_VOTE] = RAFT("HandleRequestVoteResponse", "Raft 5.2",
                               "a candidate counts only durable votes that it got in its current term"),
    [RULE_ELECTED] =
        RAFT("BecomeLeader", "Raft 5.2", "a candidate becomes leader only with the durable votes of a majority"),
    [RULE_WAS_CANDIDATE] = RAFT("BecomeLeader.candidate", "Raft 5.2", "only a candidate becomes leader"),
    [RULE_LEADER_ENTRY] = RAFT("ClientRequest", "Raft 5.3", "a leader appends only entries of its current term"),
    [RULE_FOLLOWER_ENTRY] = RAFT("HandleAppendEntriesRequest.term", "Raft 5.3",
                                 "a follower appends only entries that the leader of its current term has"),
    [RULE_CONFLICT] = RAFT("HandleAppendEntriesRequest.conflict", "Raft 5.3",
                           "a follower removes only entries that conflict with the leader's log"),
    [RULE_FOLLOWER_COMMIT] = RAFT("HandleAppendEntriesRequest.commitIndex", "Raft 5.3",
                                  "a follower commits only what a leader has committed"),
    [RULE_COMMIT_TERM] = RAFT("AdvanceCommitIndex.term", "Raft 5.4.2",
                              "a leader commits by counting replicas only an entry of its own term"),
    [RULE_COMMIT_QUORUM] =
        RAFT("AdvanceCommitIndex.quorum", "Raft 5.3", "a leader commits only an entry that is durable on a majority"),
    [RULE_ONE_CHANGE] = RAFT("Reconfigure.committed", "Ongaro's dissertation 4.1",
                             "a leader changes the voters only when the previous change is committed"),
    [RULE_CHANGE_TERM] =
        RAFT("Reconfigure.term", "Ongaro, raft-dev, 2015",
             "a leader adds or removes a single voter only after it has committed an entry of its own term"),
    [RULE_CHANGE_OVERLAP] = RAFT("Reconfigure.overlap", "Ongaro's dissertation 4.1 and 4.3",
                                 "a leader changes one voter at a time, or passes through joint consensus"),
    [RULE_VOTERS_SOURCE] =
        RAFT("Reconfigure.source", "Raft 6 and 7", "a node's voters come from its log or its snapshot"),
    [RULE_CHANGE_LEVEL] = RAFT("Reconfigure.level", "Ongaro's dissertation 4.2.1",
                               "a change makes requests wait only for majorities of the old and the new voters"),
    [RULE_RAFT_ANSWER] = RAFT("ClientRequest.reply", "Raft 5.3", "a client gets the result of its own command"),
    [RULE_PROMISE] = PAXOS("Phase1b", SIMPLE "2.2", "an acceptor's promise never goes back"),
    [RULE_COUNTED_PROMISE] = PAXOS("Phase2a.promise", SIMPLE "2.5", "a proposer counts only durable promises"),
    [RULE_PROMISED_BALLOT] =
        PAXOS("Phase2a.quorum", SIMPLE "2.2", "a proposer proposes only in a ballot that a quorum has promised"),
    [RULE_ONE_VALUE] = PAXOS("Phase2a.once", SIMPLE "2.2", "a ballot has one value for each slot"),
    [RULE_SAFE_VALUE] = PAXOS("Phase2a.value", SIMPLE "2.2, P2c",
                              "a proposal has the value of the highest ballot that its quorum has accepted"),
    [RULE_ACCEPTED_BALLOT] =
        PAXOS("Phase2b.ballot", SIMPLE "2.2, P1a", "an acceptor accepts no ballot below its promise"),
    [RULE_ACCEPTANCE_PROMISES] =
        PAXOS("Phase2b.maxBal", SIMPLE "2.2", "an acceptor that accepts a ballot also promises it"),
    [RULE_ACCEPTED_VALUE] =
        PAXOS("Phase2b.value", SIMPLE "2.2", "an acceptor accepts only the value that was proposed in that ballot"),
    [RULE_CHOSEN] =
        PAXOS("ChosenAt", SIMPLE "2.3", "a value is decided only when a quorum has durably accepted it in one ballot"),
    [RULE_QUORUMS_OVERLAP] = PAXOS("QuorumAssumption", "Flexible Paxos",
                                   "every quorum of phase 1 shares a node with every quorum of phase 2"),
    [RULE_PAXOS_ANSWER] = PAXOS("Reply", SIMPLE "3", "a client gets the result of its own command"),
    [RULE_READ_LEADER] =
        LEASE("LeaseRead.leader", "no node serves a read under a leader's lease once another leader is elected"),
    [RULE_READ_LEASE] =
        LEASE("LeaseRead.lease",
              "a node serves a read under a leader's lease only while the others cannot elect another leader"),
    [RULE_READ_WRITES] = LEASE("LeaseRead.writes",
                               "a node serves a read under a lease only if it has every committed write of that key"),
    [RULE_READ_GRANT] =
        LEASE("LeaseRead.grant", "the holder of a read lease serves a read only while its leader's writes wait for it"),
    [RULE_GRANT_LEASE] = LEASE("Grant.lease", "a read lease ends before the other nodes can elect another leader"),
    [RULE_GRANT_LEADER] = LEASE("Grant.leader", "no node grants a read lease once another leader is elected"),
    [RULE_HAND_OVER_GRANTS] =
        LEASE("HandOver.grants", "a leader hands over only when all its read leases are given back, or have ended"),
    [RULE_HAND_OVER_LEASE] =
        LEASE("HandOver.lease", "a leader that has handed over neither reads nor grants under its lease of that term"),
    [RULE_RING_STEP] =
        RING("Ring.step", "a step of a change begins only when all old and new nodes have taken the last one"),
    [RULE_RING_KEPT] = RING("Ring.durable", "a node keeps a version of the ring that others rely on, even in a crash"),
    [RULE_RING_KEYS] = RING("Ring.keys", "a new replica holds all that it has taken over"),
    [RULE_RING_LEVEL] = RING("Ring.level", "an operation goes on when its level is met in both rings"),
};

const char *const step_dangers[RULE_COUNT] = {
    [RULE_TERM] = "The node can vote again in an old term, or follow a leader that was replaced",
    [RULE_ONE_VOTE] = "Both candidates can get a majority, so the term can have two leaders",
    [RULE_CANDIDATE] = "The vote can count in an election that it was not given for, so a term can have two leaders",
    [RULE_NEWER_LOG] = "The candidate can win although it lacks committed entries, and then overwrite them",
    [RULE_COUNTED_VOTE] =
        "The voter is not bound by this vote, at least after a crash. It can elect a second leader in the same term",
    [RULE_ELECTED] = "The other nodes can elect a second leader in the same term",
    [RULE_WAS_CANDIDATE] = "It may have voted for another node since, so the term can have two leaders",
    [RULE_LEADER_ENTRY] = "Two different entries can have the same index and term, so logs that differ look equal",
    [RULE_FOLLOWER_ENTRY] =
        "Its log now differs from the leader's, and it can apply an entry that no leader has committed",
    [RULE_CONFLICT] = "The leader may have counted these copies, so a committed write can be lost",
    [RULE_FOLLOWER_COMMIT] = "It can apply an entry that a later leader overwrites",
    [RULE_COMMIT_TERM] = "A node that lacks the entry can still be elected, and overwrite it although it is committed",
    [RULE_COMMIT_QUORUM] = "After a crash, a leader without this entry can be elected, and the committed write is lost",
    [RULE_ONE_CHANGE] = "Two sets of voters can have majorities that do not overlap, and each can elect a leader",
    [RULE_CHANGE_TERM] = "An earlier leader's change may still be under way. Then two majorities need not overlap",
    [RULE_CHANGE_OVERLAP] =
        "The old and the new voters can have majorities that do not overlap, and each can elect a leader",
    [RULE_PROMISE] = "It can accept an old ballot that a newer proposer has ruled out, so two values can be chosen",
    [RULE_COUNTED_PROMISE] =
        "After a crash at the latest, the acceptor can help an older ballot to choose another value",
    [RULE_PROMISED_BALLOT] = "The proposer can miss a value that is already chosen, and replace it",
    [RULE_ONE_VALUE] = "Acceptors can hold different values for one ballot, so nodes can decide differently",
    [RULE_SAFE_VALUE] = "The earlier value may already be chosen. Then the slot gets two different values",
    [RULE_ACCEPTED_BALLOT] = "The newer proposer relies on that promise, so both ballots can choose a value",
    [RULE_ACCEPTANCE_PROMISES] = "It can still accept an older ballot, and so overwrite a value that is chosen",
    [RULE_ACCEPTED_VALUE] = "Acceptors can hold different values for one ballot, so nodes can decide differently",
    [RULE_CHOSEN] = "A later ballot can miss this value, and choose another one",
    [RULE_QUORUMS_OVERLAP] = "A later ballot can hear only from other acceptors, and choose another value",
    [RULE_READ_LEADER] = "The new leader may have committed writes that this read misses",
    [RULE_READ_LEASE] = "Another leader can be elected and commit writes that this read misses",
    [RULE_READ_WRITES] = "The read returns a value that an acknowledged write may have replaced",
    [RULE_READ_GRANT] = "The leader commits writes without this holder, so the read can be stale",
    [RULE_GRANT_LEASE] = "Another leader can commit writes while the holder still serves reads, which are then stale",
    [RULE_GRANT_LEADER] = "The new leader's writes do not wait for this holder, so its reads can be stale",
    [RULE_HAND_OVER_GRANTS] = "The next leader's writes do not wait for that holder, so its reads can be stale",
    [RULE_HAND_OVER_LEASE] =
        "Its successor can be elected at any moment, and commit writes that reads under this lease miss",
    [RULE_HEARD_TERM] = "The others keep refusing its requests, so a connected majority can stay without a leader",
    [RULE_VOTERS_SOURCE] =
        "Its majorities need not overlap with those of the others, so it can lead or commit without them",
    [RULE_CHANGE_LEVEL] = "One node that is slow, down or still catching up can stop all clients",
    [RULE_RAFT_ANSWER] = "A write is confirmed that never takes effect, or a read returns a wrong value",
    [RULE_PAXOS_ANSWER] = "A write is confirmed that never takes effect, or a read returns a wrong value",
    [RULE_RING_STEP] = "One node can write only to the old replicas while another reads from the new ones",
    [RULE_RING_KEPT] = "It can write only to the old replicas while others read from the new ones",
    [RULE_RING_KEYS] = "An acknowledged write has one copy less, so a read can miss it",
    [RULE_RING_LEVEL] = "A fault that the level should tolerate can stop clients for as long as the change lasts",
};
