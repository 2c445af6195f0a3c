/* The rules about steps on probes written by hand. Each rule is broken once, and must be the one that is named. The
 * legal steps that come closest to it must pass. */
#include "sim/check/invariant/step.h"
#include "sim/check/invariant/step_stuck.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

enum { FIRST_NODE = 10, NODES = 3, ALL = 7 };

static struct arena arena;
static struct invariants *invariants;
static sim_time now;
static disk_ticket awaited; /* by the probes that follow */

static const char *name_of(const void *context, node_id node) {
    static const char *const names[] = {"store/1", "store/2", "store/3"};
    (void)context;
    return names[node - FIRST_NODE];
}

/* Nodes are numbered from 1, as in their names. */
static node_id id(uint32_t node) {
    return FIRST_NODE + node - 1;
}

static void probe(uint32_t node, enum probe_kind kind, uint64_t a, uint64_t b, uint64_t c) {
    const struct probe fact = {now, id(node), kind, {{a, b, c}}, awaited};
    steps_judge(invariants, &fact);
    if (kind < PROBE_VOTERS) {
        invariants_judge(invariants, &fact);
    }
}

static void begin(const char *waived, enum probe_kind kind, uint64_t a, uint64_t b) {
    arena_init(&arena, "steps", (size_t)16 << 20);
    invariants = invariants_new(&arena, FIRST_NODE, NODES, name_of, NULL);
    steps_begin(invariants, waived);
    now = SIM_SECOND;
    awaited = 0;
    for (uint32_t node = 1; node <= NODES; node++) {
        probe(node, kind, a, b, 0);
    }
}

/* `name` is NULL if no step so far may be illegal. */
static void expect(const char *name) {
    char wanted[80];
    snprintf(wanted, sizeof wanted, "; %s): ", name != NULL ? name : "");
    now += SIM_MILLISECOND;
    probe(1, PROBE_DURABLE, 0, 0, 0); /* the last handler has ended */
    uint32_t broken = 0;
    for (int check = STEP_CHECK_RAFT; check < STEP_CHECK_END; check++) {
        const struct check_result result = steps_result(invariants, (enum step_check)check);
        broken += result.verdict == VERDICT_VIOLATED;
        ck_assert_msg(result.verdict != VERDICT_VIOLATED || strstr(result.detail, wanted) != NULL, "%s", result.detail);
    }
    ck_assert_msg(broken == (name != NULL), "no step is reported; expected %s", name);
}

static void end(void) {
    arena_free_all(&arena);
}

/* ---- Raft ---- */

static void follows(uint32_t node, uint64_t term) {
    probe(node, PROBE_ROLE, ROLE_FOLLOWER, term, 0);
}

static void stands(uint32_t node, uint64_t term) {
    probe(node, PROBE_ROLE, ROLE_CANDIDATE, term, 0);
}

static void votes(uint32_t node, uint32_t candidate, uint64_t term) {
    follows(node, term);
    probe(node, PROBE_VOTE, id(candidate), term, 0);
}

static void wins(uint32_t node, uint32_t voter, uint64_t term) {
    stands(node, term);
    votes(voter, node, term);
    probe(node, PROBE_COUNT_VOTE, 0, term, id(voter));
    probe(node, PROBE_ROLE, ROLE_LEADER, term, 0);
}

static void appends(uint32_t node, uint64_t index, uint64_t term) {
    probe(node, PROBE_APPEND, index, term, 100 * term + index);
}

static void commits(uint32_t node, uint64_t index, uint64_t term) {
    probe(node, PROBE_COMMIT, index, term, 0);
}

/* Node 1 leads term 1, and nodes 1 and 2 have its first entry, which is not committed. */
static void begin_raft_waiving(const char *waived) {
    begin(waived, PROBE_VOTERS, ALL, 0);
    wins(1, 2, 1);
    follows(3, 1);
    appends(1, 1, 1);
    appends(2, 1, 1);
    expect(NULL);
}

static void begin_raft(void) {
    begin_raft_waiving(NULL);
}

START_TEST(a_term_goes_back_only_in_a_crash) {
    follows(2, 5);
    invariants_crashed(invariants, id(2));
    follows(2, 4);
    expect(NULL);
    follows(2, 3);
    expect("UpdateTerm");
}
END_TEST

START_TEST(a_vote_may_be_repeated_but_not_changed) {
    votes(2, 1, 1);
    stands(2, 2);
    stands(1, 2);
    votes(3, 1, 2);
    expect(NULL);
    votes(3, 2, 2);
    expect("HandleRequestVoteRequest.votedFor");
}
END_TEST

START_TEST(a_crash_frees_only_a_vote_that_was_not_counted) {
    stands(1, 2);
    stands(2, 2);
    votes(3, 1, 2);
    invariants_crashed(invariants, id(3));
    votes(3, 2, 2);
    probe(2, PROBE_COUNT_VOTE, 0, 2, id(3));
    invariants_crashed(invariants, id(3));
    expect(NULL);
    votes(3, 1, 2);
    expect("HandleRequestVoteRequest.votedFor");
}
END_TEST

START_TEST(a_vote_needs_a_candidate_of_its_term) {
    stands(2, 2);
    votes(3, 2, 3);
    expect("HandleRequestVoteRequest.term");
}
END_TEST

START_TEST(an_older_log_gets_no_vote) {
    stands(3, 2);
    votes(2, 3, 2);
    expect("HandleRequestVoteRequest.logOk");
    ck_assert_str_eq(steps_result(invariants, STEP_CHECK_RAFT).detail,
                     "store/2 votes for store/3 in term 2, whose log is older.\n"
                     "The rule (Raft 5.4.1; HandleRequestVoteRequest.logOk): a node votes only for a candidate whose "
                     "log is at least as new as its own.\n"
                     "At 1.001 s, store/3 stood with a log that ends at index 0, in term 0.\n"
                     "The voter's log ends at index 1, in term 1.");
}
END_TEST

START_TEST(a_vote_counts_once_it_is_durable) {
    stands(2, 2);
    awaited = 5;
    votes(3, 2, 2);
    awaited = 6;
    votes(1, 2, 2);
    awaited = 0;
    probe(3, PROBE_DURABLE, 5, 0, 0);
    probe(1, PROBE_DURABLE, 5, 0, 0);
    probe(2, PROBE_COUNT_VOTE, 0, 2, id(3));
    expect(NULL);
    probe(2, PROBE_COUNT_VOTE, 0, 2, id(1));
    expect("HandleRequestVoteResponse");
}
END_TEST

START_TEST(joint_consensus_needs_both_majorities) {
    probe(2, PROBE_VOTERS, 2, ALL, 1);
    stands(2, 2);
    probe(2, PROBE_ROLE, ROLE_LEADER, 2, 0);
    expect("BecomeLeader");
}
END_TEST

START_TEST(a_candidate_is_free_until_it_relies_on_its_own_vote) {
    stands(2, 1); /* as a pre-candidate, although it has voted in this term */
    stands(2, 2);
    stands(3, 2);
    probe(3, PROBE_VOTE, id(2), 2, 0);
    probe(2, PROBE_ROLE, ROLE_LEADER, 2, 0);
    expect(NULL);
    probe(2, PROBE_VOTE, id(3), 2, 0);
    expect("HandleRequestVoteRequest.votedFor");
}
END_TEST

START_TEST(a_candidate_that_voted_for_another_lacks_its_own_vote) {
    stands(2, 2);
    stands(1, 2);
    probe(2, PROBE_VOTE, id(1), 2, 0);
    votes(3, 2, 2);
    probe(2, PROBE_ROLE, ROLE_LEADER, 2, 0);
    expect("BecomeLeader");
}
END_TEST

START_TEST(a_candidate_that_has_stepped_down_does_not_lead) {
    stands(2, 2);
    votes(3, 2, 2);
    follows(2, 2);
    probe(2, PROBE_ROLE, ROLE_LEADER, 2, 0);
    expect("BecomeLeader.candidate");
}
END_TEST

/* The loop says whether the vote is published. */
START_TEST(an_own_vote_counts_once_it_is_durable) {
    for (uint64_t term = 2; term <= 3; term++) {
        awaited = term;
        stands(2, term);
        if (_i == 1) {
            probe(2, PROBE_VOTE, id(2), term, 0);
        }
        awaited = 0;
        probe(2, PROBE_DURABLE, 2, 0, 0);
        probe(2, PROBE_COUNT_VOTE, 0, term, id(2));
        expect(term == 2 ? NULL : "HandleRequestVoteResponse");
    }
}
END_TEST

START_TEST(a_node_may_report_its_own_writes) {
    appends(1, 2, 1);
    appends(1, 3, 1);
    for (uint64_t index = 2; index <= 3; index++) {
        probe(2, PROBE_DURABLE, 0, 0, index);
        appends(2, index, 1);
    }
    probe(2, PROBE_DURABLE, 2, 0, 3);
    commits(1, 2, 1);
    expect(NULL);
    commits(1, 3, 1);
    expect("AdvanceCommitIndex.quorum");
}
END_TEST

START_TEST(followers_may_write_before_their_leader) {
    appends(2, 2, 1);
    appends(1, 2, 1);
    commits(1, 2, 1);
    expect(NULL);
}
END_TEST

/* The loop says whether the leader is still up. */
START_TEST(a_follower_appends_nothing_that_its_leader_lacks) {
    appends(1, 2, 1);
    wins(2, 3, 2);
    appends(2, 2, 2);
    appends(2, 3, 2);
    if (_i == 0) {
        invariants_crashed(invariants, id(2));
    }
    appends(3, 1, 1);
    expect(NULL);
    appends(3, 2, 1);
    expect("HandleAppendEntriesRequest.term");
}
END_TEST

START_TEST(only_the_first_entries_need_no_leader) {
    end();
    begin(NULL, PROBE_VOTERS, ALL, 0);
    follows(1, 1);
    appends(1, 1, 1);
    wins(1, 2, 2);
    follows(3, 1);
    appends(3, 1, 1);
    expect(NULL);
    follows(3, 3);
    appends(3, 2, 3);
    expect("HandleAppendEntriesRequest.term");
}
END_TEST

START_TEST(a_new_leader_may_apply_a_committed_change_of_voters) {
    commits(1, 1, 1);
    wins(2, 3, 2);
    probe(2, PROBE_VOTERS, 6, 0, 1);
    expect(NULL);
}
END_TEST

START_TEST(a_leader_appends_in_its_own_term) {
    wins(2, 3, 2);
    appends(2, 2, 1);
    expect("ClientRequest");
}
END_TEST

START_TEST(a_follower_ignores_a_deposed_leader) {
    wins(2, 3, 2);
    appends(1, 2, 1);
    appends(3, 1, 1);
    expect(NULL);
    appends(3, 2, 1);
    expect("HandleAppendEntriesRequest.term");
}
END_TEST

START_TEST(a_truncation_may_be_undone_in_the_same_handler) {
    probe(2, PROBE_TRUNCATE, 1, 0, 0);
    appends(2, 1, 1);
    expect(NULL);
    probe(2, PROBE_TRUNCATE, 1, 0, 0);
    expect("HandleAppendEntriesRequest.conflict");
}
END_TEST

START_TEST(a_follower_does_not_commit_first) {
    commits(2, 1, 1);
    expect("HandleAppendEntriesRequest.commitIndex");
}
END_TEST

START_TEST(an_older_entry_is_not_committed_by_counting) {
    wins(2, 1, 2);
    commits(2, 1, 2);
    expect("AdvanceCommitIndex.term");
}
END_TEST

START_TEST(another_entry_at_the_same_index_is_no_copy) {
    follows(1, 3);
    probe(3, PROBE_LOG_RESET, 0, 0, 0);
    appends(3, 1, 2);
    wins(2, 1, 3);
    commits(2, 1, 3);
    expect("AdvanceCommitIndex.term");
}
END_TEST

START_TEST(an_older_entry_that_all_have_may_be_committed) {
    appends(3, 1, 1);
    invariants_crashed(invariants, id(3));
    wins(2, 1, 2);
    commits(2, 1, 2);
    expect(NULL);
}
END_TEST

START_TEST(a_waiver_leaves_the_other_rules) {
    end();
    begin_raft_waiving("BecomeLeader AdvanceCommitIndex.term");
    wins(2, 1, 2);
    commits(2, 1, 2);
    expect(NULL);
    appends(2, 2, 2);
    commits(2, 2, 2);
    expect("AdvanceCommitIndex.quorum");
}
END_TEST

START_TEST(an_entry_counts_once_it_is_durable) {
    appends(1, 2, 1);
    appends(1, 3, 1);
    for (awaited = 2; awaited <= 3; awaited++) {
        appends(2, awaited, 1);
    }
    awaited = 0;
    probe(2, PROBE_DURABLE, 2, 0, 0);
    commits(1, 2, 1);
    expect(NULL);
    commits(1, 3, 1);
    expect("AdvanceCommitIndex.quorum");
}
END_TEST

START_TEST(changes_of_voters_do_not_overlap) {
    commits(1, 1, 1);
    probe(1, PROBE_VOTERS, 3, 0, 2);
    expect(NULL);
    probe(1, PROBE_VOTERS, 1, 0, 3);
    expect("Reconfigure.committed");
}
END_TEST

START_TEST(a_new_leader_commits_before_it_changes_a_voter) {
    probe(1, PROBE_VOTERS, 3, 0, 2);
    expect("Reconfigure.term");
}
END_TEST

START_TEST(two_voters_leave_only_by_joint_consensus) {
    commits(1, 1, 1);
    probe(1, PROBE_VOTERS, 1, 0, 2);
    expect("Reconfigure.overlap");
}
END_TEST

START_TEST(a_reply_passes_its_term_on) {
    follows(2, 2);
    probe(2, PROBE_HEARD_TERM, id(3), 2, 0);
    expect(NULL);
    probe(2, PROBE_HEARD_TERM, id(3), 3, 0);
    expect("UpdateTerm.reply");
}
END_TEST

START_TEST(a_client_gets_the_result_of_its_own_entry) {
    probe(1, PROBE_ANSWER, 1, 0, 101);
    expect(NULL);
    probe(1, PROBE_ANSWER, 1, 0, 102);
    expect("ClientRequest.reply");
}
END_TEST

/* The leader removes node 3 at index 2. */
static void removes_a_voter(void) {
    commits(1, 1, 1);
    appends(1, 2, 1);
    probe(1, PROBE_VOTERS, 3, 0, 2);
}

/* The loop: the node goes back to the old voters, or does not. */
START_TEST(voters_go_with_their_entry) {
    removes_a_voter();
    wins(2, 3, 2);
    appends(2, 2, 2);
    follows(1, 2);
    probe(1, PROBE_TRUNCATE, 2, 0, 0);
    appends(1, 2, 2);
    commits(1, 1, 2);
    if (_i == 0) {
        probe(1, PROBE_VOTERS, ALL, 0, 0);
    }
    expect(NULL);
    commits(1, 1, 2);
    expect(_i == 0 ? NULL : "Reconfigure.source");
}
END_TEST

/* The loop: the node takes the snapshot's voters, or does not. */
START_TEST(a_snapshot_brings_its_voters) {
    removes_a_voter();
    appends(2, 2, 1);
    commits(1, 2, 1);
    probe(3, PROBE_SNAPSHOT, 2, 0, 0);
    if (_i == 0) {
        probe(3, PROBE_VOTERS, 3, 0, 2);
    }
    expect(NULL);
    commits(3, 2, 1);
    expect(_i == 0 ? NULL : "Reconfigure.source");
}
END_TEST

START_TEST(a_change_waits_for_both_majorities_and_no_more) {
    commits(1, 1, 1);
    appends(1, 2, 1);
    probe(1, PROBE_VOTERS, 3, ALL, 2);
    probe(1, PROBE_WAIT, 0, 0, 5); /* a majority of the old voters only */
    expect(NULL);
    probe(1, PROBE_WAIT, 0, 0, 3);
    expect("Reconfigure.level");
}
END_TEST

START_TEST(a_change_is_open_until_the_new_voters_alone_are_committed) {
    commits(1, 1, 1);
    probe(1, PROBE_CATCH_UP, 1, 1, 0);
    ck_assert_str_eq(steps_open_change(invariants).state, "still waits for new voters to catch up");
    probe(1, PROBE_CATCH_UP, 0, 0, 0);
    ck_assert_ptr_null(steps_open_change(invariants).state);
    appends(1, 2, 1);
    probe(1, PROBE_VOTERS, 3, ALL, 2);
    const sim_time copied_at = now += SIM_SECOND;
    appends(2, 2, 1);
    commits(1, 2, 1);
    now += SIM_SECOND;
    appends(1, 3, 1); /* a client's entry is no work on the change */
    appends(2, 3, 1);
    ck_assert_str_eq(steps_open_change(invariants).state, "is still in joint consensus");
    ck_assert_int_eq(steps_open_change(invariants).moved_at, copied_at);
    appends(1, 4, 1);
    probe(1, PROBE_VOTERS, 3, 0, 4);
    ck_assert_str_eq(steps_open_change(invariants).state, "has not committed the new voters");
    appends(2, 4, 1);
    commits(1, 4, 1);
    ck_assert_ptr_null(steps_open_change(invariants).state);
    expect(NULL);
}
END_TEST

/* ---- Rings ---- */

/* All nodes have begun a change. Node 3 has a region of its own. */
static void begin_ring(void) {
    begin(NULL, PROBE_RING, 0, 3);
    for (uint32_t node = 1; node <= NODES; node++) {
        probe(node, PROBE_LEVEL, PROBED_ALL_REGIONS, 0, node == 3);
        probe(node, PROBE_RING, 1, ALL, PROBED_RING_CHANGING);
    }
}

START_TEST(nodes_are_at_most_one_step_apart) {
    probe(1, PROBE_RING, 2, ALL, PROBED_RING_CHANGING);
    probe(2, PROBE_RING, 2, ALL, PROBED_RING_CHANGING);
    expect(NULL);
    probe(1, PROBE_RING, 3, ALL, PROBED_RING_SWITCHED);
    expect("Ring.step");
}
END_TEST

START_TEST(a_node_forgets_only_a_step_that_nobody_relies_on) {
    probe(1, PROBE_RING, 2, ALL, PROBED_RING_CHANGING);
    probe(1, PROBE_RING, 1, ALL, PROBED_RING_CHANGING);
    expect(NULL);
    probe(2, PROBE_RING, 0, 3, PROBED_RING_STEADY);
    expect("Ring.durable");
}
END_TEST

START_TEST(a_new_replica_holds_what_the_old_one_had) {
    static const struct {
        uint32_t node, version;
        bool is_purged, is_legal;
    } held[] = {
        {3, 5, false, true}, {3, 6, false, true}, {1, 0, true, true}, {3, 4, false, false}, {2, 5, false, false}};
    probe(1, PROBE_GIVE, 7, 5, id(3));
    probe(held[_i].node, PROBE_HOLD, 7, held[_i].version, held[_i].is_purged);
    probe(3, PROBE_RING, 2, ALL, PROBED_RING_SWITCHED);
    expect(held[_i].is_legal ? NULL : "Ring.keys");
}
END_TEST

/* The key moves from nodes 1 and 2 to nodes 1 and 3. */
START_TEST(an_operation_waits_only_for_its_level_in_both_rings) {
    static const struct {
        enum probed_scope scope;
        uint64_t count, too_few, enough;
    } levels[] = {{PROBED_ALL_REGIONS, 1, 2, 1},
                  {PROBED_ALL_REGIONS, 0, 3, ALL},
                  {PROBED_OWN_REGION, 0, 5, 3},
                  {PROBED_EACH_REGION, 0, 3, ALL}};
    probe(1, PROBE_LEVEL, levels[_i].scope, levels[_i].count, 0);
    probe(1, PROBE_WAIT, 3, 5, levels[_i].too_few);
    expect(NULL);
    probe(1, PROBE_WAIT, 3, 5, levels[_i].enough);
    expect("Ring.level");
}
END_TEST

/* ---- Leases ---- */

START_TEST(a_lease_ends_when_a_majority_is_free) {
    probe(2, PROBE_LEASE, 100 * SIM_MILLISECOND, 1, 0);
    const sim_time ends = now + 100 * SIM_MILLISECOND;
    now = ends - 1;
    probe(1, PROBE_LEASE_READ, 7, 0, 1);
    ck_assert_int_eq(steps_result(invariants, STEP_CHECK_LEASE).verdict, VERDICT_HOLDS);
    now = ends;
    probe(1, PROBE_LEASE_READ, 7, 0, 1);
    expect("LeaseRead.lease");
}
END_TEST

START_TEST(a_lease_ends_with_a_transfer) {
    probe(2, PROBE_LEASE, SIM_SECOND, 1, 0);
    wins(2, 3, 2);
    probe(1, PROBE_LEASE_READ, 7, 0, 1);
    expect("LeaseRead.leader");
}
END_TEST

static void grants(uint32_t holder) {
    probe(1, PROBE_GRANT, id(holder), 1, 100 * SIM_MILLISECOND);
}

/* The loop: the read lease was given back, has ended, or lasts. */
START_TEST(a_handover_waits_for_read_leases) {
    probe(2, PROBE_LEASE, SIM_SECOND, 1, 0);
    grants(3);
    if (_i == 0) {
        probe(1, PROBE_GRANT, id(3), 0, 0);
    }
    now += _i == 1 ? 100 * SIM_MILLISECOND : 100 * SIM_MILLISECOND - 1;
    probe(1, PROBE_LEASE, 0, 1, 1);
    expect(_i == 2 ? "HandOver.grants" : NULL);
}
END_TEST

/* The loop: a read, or a grant. */
START_TEST(a_handover_ends_the_lease) {
    probe(2, PROBE_LEASE, SIM_SECOND, 1, 0);
    probe(1, PROBE_LEASE, 0, 1, 1);
    if (_i == 0) {
        probe(1, PROBE_LEASE_READ, 7, 0, 1);
    } else {
        grants(3);
    }
    expect("HandOver.lease");
}
END_TEST

START_TEST(a_deposed_leader_grants_nothing) {
    probe(2, PROBE_LEASE, SIM_SECOND, 1, 0);
    wins(2, 3, 2);
    grants(3);
    expect("Grant.leader");
}
END_TEST

START_TEST(a_follower_with_a_lease_has_each_write_of_the_key) {
    wins(2, 3, 2);
    probe(2, PROBE_WRITE, 7, 4, 0);
    probe(3, PROBE_LEASE_READ, 8, 3, 0);
    probe(3, PROBE_LEASE_READ, 7, 4, 0);
    expect(NULL);
    probe(1, PROBE_LEASE_READ, 7, 3, 0);
    expect("LeaseRead.writes");
}
END_TEST

/* ---- Paxos ---- */

enum { SLOT = 1, RED = 21, BLUE = 22 };

static void promises(uint32_t node, uint64_t ballot) {
    probe(node, PROBE_PROMISE, 0, ballot, NODE_NONE);
}

static void prepares(uint32_t node, uint32_t other, uint64_t ballot) {
    promises(node, ballot);
    promises(other, ballot);
    probe(node, PROBE_COUNT_PROMISE, 0, ballot, id(node));
    probe(node, PROBE_COUNT_PROMISE, 0, ballot, id(other));
}

/* Nodes 1 and 2 have promised ballot 1. Node 1 has proposed red, and accepted it. */
static void begin_paxos_with(uint64_t phase2_quorum) {
    begin(NULL, PROBE_QUORUMS, 2, phase2_quorum);
    prepares(1, 2, 1);
    probe(1, PROBE_PROPOSE, SLOT, 1, RED);
    probe(1, PROBE_ACCEPT, SLOT, 1, RED);
    expect(NULL);
}

static void begin_paxos(void) {
    begin_paxos_with(2);
}

START_TEST(a_promise_does_not_go_back) {
    promises(2, 5);
    promises(2, 4);
    expect("Phase1b");
}
END_TEST

START_TEST(a_promise_counts_once_it_is_durable) {
    awaited = 3;
    prepares(2, 3, 2);
    expect("Phase2a.promise");
}
END_TEST

START_TEST(a_proposal_follows_a_quorum_of_promises) {
    prepares(2, 2, 2);
    probe(2, PROBE_PROPOSE, SLOT, 2, RED);
    expect("Phase2a.quorum");
}
END_TEST

START_TEST(a_ballot_has_one_value) {
    probe(1, PROBE_PROPOSE, SLOT, 1, RED);
    probe(1, PROBE_PROPOSE, SLOT + 256, 1, BLUE);
    expect(NULL);
    probe(1, PROBE_PROPOSE, SLOT, 1, BLUE);
    expect("Phase2a.once");
}
END_TEST

/* The table of proposals grows several times, and the lower ballot comes last. */
START_TEST(no_proposal_is_lost_among_many_slots_and_ballots) {
    enum { SLOTS = 700 };
    prepares(2, 3, 2);
    for (uint64_t slot = SLOT + 1; slot <= SLOTS; slot++) {
        probe(2, PROBE_PROPOSE, slot, 2, slot);
        probe(1, PROBE_PROPOSE, slot, 1, SLOTS + slot);
    }
    for (uint64_t slot = SLOT + 1; slot <= SLOTS; slot++) {
        probe(1, PROBE_ACCEPT, slot, 1, SLOTS + slot);
        probe(3, PROBE_ACCEPT, slot, 2, slot);
    }
    expect(NULL);
    probe(1, PROBE_PROPOSE, SLOT + 1, 1, BLUE);
    expect("Phase2a.once");
}
END_TEST

START_TEST(a_proposal_has_the_newest_value_of_its_quorum) {
    prepares(2, 3, 2);
    probe(2, PROBE_PROPOSE, SLOT, 2, BLUE);
    probe(2, PROBE_ACCEPT, SLOT, 2, BLUE);
    prepares(3, 1, 3);
    probe(3, PROBE_PROPOSE, SLOT, 3, RED);
    expect(NULL);
    prepares(1, 3, 4);
    probe(1, PROBE_PROPOSE, SLOT, 4, BLUE + 1);
    expect("Phase2a.value");
}
END_TEST

START_TEST(an_acceptance_that_a_crash_may_have_lost_binds_nobody) {
    awaited = 2;
    probe(2, PROBE_ACCEPT, SLOT, 1, RED);
    awaited = 0;
    invariants_crashed(invariants, id(2));
    prepares(3, 2, 3);
    probe(3, PROBE_PROPOSE, SLOT, 3, BLUE);
    expect(NULL);
}
END_TEST

START_TEST(a_failed_write_binds_nobody) {
    awaited = 2;
    probe(2, PROBE_ACCEPT, SLOT, 1, RED);
    awaited = 0;
    probe(2, PROBE_DURABLE, 2, 1, 0);
    prepares(3, 2, 3);
    probe(3, PROBE_PROPOSE, SLOT, 3, BLUE);
    expect(NULL);
}
END_TEST

START_TEST(a_higher_ballot_keeps_a_decided_value) {
    probe(2, PROBE_ACCEPT, SLOT, 1, RED);
    probe(1, PROBE_DECIDE, SLOT, 1, RED);
    prepares(3, 2, 3);
    expect(NULL);
    probe(3, PROBE_PROPOSE, SLOT, 3, BLUE);
    expect("Phase2a.value");
}
END_TEST

START_TEST(no_ballot_below_the_promise_is_accepted) {
    promises(2, 2);
    probe(2, PROBE_ACCEPT, SLOT, 1, RED);
    expect("Phase2b.ballot");
}
END_TEST

START_TEST(to_accept_is_to_promise) {
    probe(3, PROBE_ACCEPT, SLOT, 1, RED);
    expect("Phase2b.maxBal");
}
END_TEST

START_TEST(only_the_proposed_value_is_accepted) {
    probe(2, PROBE_ACCEPT, SLOT, 1, BLUE);
    expect("Phase2b.value");
}
END_TEST

START_TEST(a_decision_waits_for_durable_acceptances) {
    awaited = 2;
    probe(2, PROBE_ACCEPT, SLOT, 1, RED);
    probe(1, PROBE_DECIDE, SLOT, 1, RED);
    expect("ChosenAt");
}
END_TEST

START_TEST(the_quorums_of_the_two_phases_overlap) {
    end();
    begin_paxos_with(1);
    promises(3, 0); /* it is an acceptor too */
    probe(1, PROBE_DECIDE, SLOT, 1, RED);
    expect("QuorumAssumption");
}
END_TEST

START_TEST(a_node_that_never_promises_is_no_acceptor) {
    end();
    begin_paxos_with(1);
    probe(3, PROBE_DECIDE, SLOT, 1, RED);
    expect(NULL);
}
END_TEST

START_TEST(a_value_of_ballot_zero_binds_later_ones) {
    end();
    begin(NULL, PROBE_QUORUMS, 2, 2);
    prepares(1, 2, 0);
    probe(1, PROBE_PROPOSE, SLOT, 0, RED);
    probe(2, PROBE_ACCEPT, SLOT, 0, RED);
    prepares(3, 2, 1);
    probe(3, PROBE_PROPOSE, SLOT, 1, BLUE);
    expect("Phase2a.value");
}
END_TEST

START_TEST(the_first_undecided_slot_is_found) {
    probe(1, PROBE_PROPOSE, SLOT + 2, 1, RED);
    probe(1, PROBE_PROPOSE, SLOT + 1, 1, BLUE);
    probe(2, PROBE_ACCEPT, SLOT + 1, 1, BLUE);
    probe(2, PROBE_ACCEPT, SLOT, 1, RED);
    probe(1, PROBE_DECIDE, SLOT, 1, RED);
    steps_note_message(invariants, id(1), id(3), (struct last_message){"accept", now});
    invariants_finish(invariants);
    const struct undecided_entry entry = steps_first_undecided(invariants);
    ck_assert(entry.index == SLOT + 1 && entry.owner == id(1) && entry.holders == 2);
    ck_assert_str_eq(steps_last_message(invariants, id(1), id(3)).type, "accept");
    ck_assert_ptr_null(steps_last_message(invariants, id(3), id(1)).type);
}
END_TEST

START_TEST(a_system_that_has_not_opted_in_is_not_judged) {
    end();
    begin(NULL, PROBE_LOG_RESET, 0, 0);
    probe(1, PROBE_ROLE, ROLE_LEADER, 1, 0);
    probe(1, PROBE_DECIDE, SLOT, 1, RED);
    expect(NULL);
    ck_assert_uint_eq(steps_result(invariants, STEP_CHECK_RAFT).looked_at, 0);
}
END_TEST

START_TEST(a_client_gets_the_result_of_its_own_slot) {
    appends(1, 1, 0);
    probe(1, PROBE_ANSWER, 1, 0, 1);
    expect(NULL);
    probe(1, PROBE_ANSWER, 1, 0, 2);
    expect("Reply");
}
END_TEST

static TCase *make_ring_case(void) {
    TCase *ring = tcase_create("ring");
    tcase_add_checked_fixture(ring, begin_ring, end);
    tcase_add_test(ring, nodes_are_at_most_one_step_apart);
    tcase_add_test(ring, a_node_forgets_only_a_step_that_nobody_relies_on);
    tcase_add_loop_test(ring, a_new_replica_holds_what_the_old_one_had, 0, 5);
    tcase_add_loop_test(ring, an_operation_waits_only_for_its_level_in_both_rings, 0, 4);
    return ring;
}

static Suite *make_suite(void) {
    Suite *suite = suite_create("steps");
    TCase *raft = tcase_create("raft"), *paxos = tcase_create("paxos");
    tcase_add_checked_fixture(raft, begin_raft, end);
    tcase_add_checked_fixture(paxos, begin_paxos, end);
    tcase_add_test(raft, a_term_goes_back_only_in_a_crash);
    tcase_add_test(raft, a_vote_may_be_repeated_but_not_changed);
    tcase_add_test(raft, a_crash_frees_only_a_vote_that_was_not_counted);
    tcase_add_test(raft, a_vote_needs_a_candidate_of_its_term);
    tcase_add_test(raft, an_older_log_gets_no_vote);
    tcase_add_test(raft, a_vote_counts_once_it_is_durable);
    tcase_add_test(raft, joint_consensus_needs_both_majorities);
    tcase_add_test(raft, a_candidate_is_free_until_it_relies_on_its_own_vote);
    tcase_add_test(raft, a_candidate_that_voted_for_another_lacks_its_own_vote);
    tcase_add_test(raft, a_candidate_that_has_stepped_down_does_not_lead);
    tcase_add_test(raft, a_node_may_report_its_own_writes);
    tcase_add_test(raft, followers_may_write_before_their_leader);
    tcase_add_test(raft, only_the_first_entries_need_no_leader);
    tcase_add_test(raft, a_new_leader_may_apply_a_committed_change_of_voters);
    tcase_add_test(raft, a_deposed_leader_grants_nothing);
    tcase_add_loop_test(raft, an_own_vote_counts_once_it_is_durable, 0, 2);
    tcase_add_loop_test(raft, a_follower_appends_nothing_that_its_leader_lacks, 0, 2);
    tcase_add_loop_test(raft, a_handover_waits_for_read_leases, 0, 3);
    tcase_add_loop_test(raft, a_handover_ends_the_lease, 0, 2);
    tcase_add_test(raft, a_leader_appends_in_its_own_term);
    tcase_add_test(raft, a_follower_ignores_a_deposed_leader);
    tcase_add_test(raft, a_truncation_may_be_undone_in_the_same_handler);
    tcase_add_test(raft, a_follower_does_not_commit_first);
    tcase_add_test(raft, an_older_entry_is_not_committed_by_counting);
    tcase_add_test(raft, another_entry_at_the_same_index_is_no_copy);
    tcase_add_test(raft, an_older_entry_that_all_have_may_be_committed);
    tcase_add_test(raft, a_waiver_leaves_the_other_rules);
    tcase_add_test(raft, an_entry_counts_once_it_is_durable);
    tcase_add_test(raft, changes_of_voters_do_not_overlap);
    tcase_add_test(raft, a_new_leader_commits_before_it_changes_a_voter);
    tcase_add_test(raft, two_voters_leave_only_by_joint_consensus);
    tcase_add_test(raft, a_lease_ends_when_a_majority_is_free);
    tcase_add_test(raft, a_lease_ends_with_a_transfer);
    tcase_add_test(raft, a_follower_with_a_lease_has_each_write_of_the_key);
    tcase_add_test(raft, a_reply_passes_its_term_on);
    tcase_add_test(raft, a_client_gets_the_result_of_its_own_entry);
    tcase_add_loop_test(raft, voters_go_with_their_entry, 0, 2);
    tcase_add_loop_test(raft, a_snapshot_brings_its_voters, 0, 2);
    tcase_add_test(raft, a_change_waits_for_both_majorities_and_no_more);
    tcase_add_test(raft, a_change_is_open_until_the_new_voters_alone_are_committed);
    tcase_add_test(paxos, a_client_gets_the_result_of_its_own_slot);
    tcase_add_test(paxos, a_promise_does_not_go_back);
    tcase_add_test(paxos, a_promise_counts_once_it_is_durable);
    tcase_add_test(paxos, a_proposal_follows_a_quorum_of_promises);
    tcase_add_test(paxos, a_ballot_has_one_value);
    tcase_add_test(paxos, no_proposal_is_lost_among_many_slots_and_ballots);
    tcase_add_test(paxos, a_proposal_has_the_newest_value_of_its_quorum);
    tcase_add_test(paxos, an_acceptance_that_a_crash_may_have_lost_binds_nobody);
    tcase_add_test(paxos, a_failed_write_binds_nobody);
    tcase_add_test(paxos, a_higher_ballot_keeps_a_decided_value);
    tcase_add_test(paxos, no_ballot_below_the_promise_is_accepted);
    tcase_add_test(paxos, to_accept_is_to_promise);
    tcase_add_test(paxos, only_the_proposed_value_is_accepted);
    tcase_add_test(paxos, a_decision_waits_for_durable_acceptances);
    tcase_add_test(paxos, the_quorums_of_the_two_phases_overlap);
    tcase_add_test(paxos, a_node_that_never_promises_is_no_acceptor);
    tcase_add_test(paxos, a_value_of_ballot_zero_binds_later_ones);
    tcase_add_test(paxos, the_first_undecided_slot_is_found);
    tcase_add_test(paxos, a_system_that_has_not_opted_in_is_not_judged);
    suite_add_tcase(suite, raft);
    suite_add_tcase(suite, paxos);
    suite_add_tcase(suite, make_ring_case());
    return suite;
}
