/* The judge functions, followed by the table of checks. Most judges delegate to another file. */
#include "sim/check/checks.h"

#include "sim/check/additions.h"
#include "sim/check/chances.h"
#include "sim/check/data/exactly_once.h"
#include "sim/check/data/final.h"
#include "sim/check/data/fresh_reads.h"
#include "sim/check/data/returning_values.h"
#include "sim/check/data/sets.h"
#include "sim/check/data/timelines.h"
#include "sim/check/law_checks.h"
#include "sim/check/linear/linear.h"
#include "sim/check/little.h"
#include "sim/check/message/delivery.h"
#include "sim/check/message/message_transactions.h"
#include "sim/check/message/missed_messages.h"
#include "sim/check/message/stuck_messages.h"
#include "sim/check/own_checks.h"
#include "sim/check/programs.h"
#include "sim/check/progress/changes.h"
#include "sim/check/progress/majority.h"
#include "sim/check/progress/progress.h"
#include "sim/check/progress/speed.h"
#include "sim/check/progress/stability.h"
#include "sim/check/progress/stuck_nodes.h"
#include "sim/check/trait_values.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

/* ---- Judges of histories ---- */

/* A client that only writes learns nothing that could be wrong. */
static bool has_answers(const struct check_question *question) {
    for (uint32_t i = 0; i < question->history->count; i++) {
        const struct operation *operation = &question->history->operations[i];
        if (operation->workload == question->workload && operation->outcome == OUTCOME_OK &&
            operation->kind != OP_WRITE && operation_kinds[operation->kind].family == FAMILY_REGISTERS) {
            return true;
        }
    }
    return false;
}

static bool judge_linearizable(const struct check_question *question, struct check_result *result) {
    if (!has_answers(question)) {
        return true;
    }
    struct linear_options options = {.max_steps = question->max_steps};
    *result = linear_check(question->history, question->workload, &options, NULL);
    verdict_set_chances(result, chances_of_reads(question->history, question->workload));
    return true;
}

static bool judge_consistency(const struct check_question *question, struct check_result *result) {
    if (!has_answers(question)) {
        return true;
    }
    struct consistency_options options = {.max_steps = question->max_steps};
    *result =
        consistency_check(question->history, question->workload, (enum consistency_model)question->variant, &options);
    verdict_set_chances(result, chances_of_reads(question->history, question->workload));
    return true;
}

static bool judge_session(const struct check_question *question, struct check_result *result) {
    struct check_memory *memory = question->memory;
    if (!has_answers(question)) {
        const bool is_feed =
            question->systems != NULL && (question->systems[question->system].model->operations & 1u << OP_LOAD) != 0;
        return !is_feed || timelines_check_session(question, result);
    }
    if (!memory->has_sessions) {
        session_check(question->history, question->workload, 0, NULL, memory->sessions);
        memory->has_sessions = true;
    }
    *result = memory->sessions[question->variant].check;
    verdict_set_chances(
        result, chances_of_session(question->history, question->workload, (enum session_guarantee)question->variant));
    return true;
}

static bool judge_returning_values(const struct check_question *question, struct check_result *result) {
    *result = returning_values_check(question->cluster, question->history, question->workload);
    return true;
}

bool judge_added(const struct check_question *question, struct check_result *result) {
    FOR_ADDITIONS(it, check_additions, judge) {
        if ((*it)->judge(question, result)) {
            return true;
        }
    }
    assert(!has_extensions);
    *result = (struct check_result){
        .verdict = VERDICT_INCONCLUSIVE, .at = -1, .detail = "the core lacks this check; " EXTENSIONS_REMEDY};
    return true;
}

/* ---- Judges of the cluster at the end ---- */

static bool judge_lost_writes(const struct check_question *question, struct check_result *result) {
    *result = final_check_writes(question->cluster, question->history, question->measures);
    const char *doubt = final_hidden_loss(question->cluster, question->history);
    if (result->verdict == VERDICT_HOLDS && doubt != NULL) {
        result->verdict = VERDICT_INCONCLUSIVE;
        snprintf(result->detail, sizeof result->detail, "%s; end the load before that fault", doubt);
    }
    return true;
}

static bool judge_convergence(const struct check_question *question, struct check_result *result) {
    *result = final_check_replicas(question->cluster, question->measures);
    return true;
}

static bool judge_expiry(const struct check_question *question, struct check_result *result) {
    *result = final_check_expiry(question->cluster, question->measures);
    return true;
}

static bool judge_fresh_reads(const struct check_question *question, struct check_result *result) {
    *result = fresh_reads_check(question->cluster, question->history, question->measures, question->workload);
    verdict_set_chances(result, chances_of_reads(question->history, UINT16_MAX));
    return true;
}

static bool judge_bounded_staleness(const struct check_question *question, struct check_result *result) {
    const struct system_config *system = &question->systems[question->system];
    const sim_time bound = question->within > 0 ? question->within : trait_staleness_bound(question->systems, system);
    if (bound == 0) {
        result->verdict = VERDICT_INCONCLUSIVE;
        verdict_add(result, "the system promises no bound; state one as \"within\"");
        return true;
    }
    *result =
        fresh_reads_check_bound(question->cluster, question->history, question->measures, question->workload, bound);
    verdict_set_chances(result, chances_of_reads(question->history, UINT16_MAX));
    return true;
}

static bool has_messages(const struct check_question *question) {
    for (uint32_t i = 0; i < question->history->count; i++) {
        const struct operation *operation = &question->history->operations[i];
        if (operation->workload == question->workload && operation->kind == OP_RECEIVE) {
            return true;
        }
    }
    return false;
}

static bool judge_exactly_once(const struct check_question *question, struct check_result *result) {
    if (has_messages(question)) {
        *result = message_transactions_check_outcomes(question->cluster, question->history, question->measures,
                                                      question->system);
        return true;
    }
    *result = exactly_once_check(question->cluster, question->history, question->measures, question->workload,
                                 question->system);
    return true;
}

static bool judge_delivery(const struct check_question *question, struct check_result *result) {
    *result = delivery_check(question->cluster, question->history, question->measures, question->system,
                             (enum delivery_promise)question->variant);
    return true;
}

static bool judge_stuck_messages(const struct check_question *question, struct check_result *result) {
    *result = stuck_messages_check(question->cluster, question->history, question->measures, question->workload,
                                   question->system);
    return true;
}

static bool judge_together(const struct check_question *question, struct check_result *result) {
    *result = message_transactions_check(question->cluster, question->history, question->measures, question->system);
    return true;
}

static bool judge_places(const struct check_question *question, struct check_result *result) {
    *result = delivery_check_places(question->cluster, question->history, question->workload,
                                    (enum place_promise)question->variant);
    return true;
}

static bool judge_timelines(const struct check_question *question, struct check_result *result) {
    *result = timelines_check(question);
    verdict_set_chances(result, chances_after(question->history, question->workload, OP_POST, OP_LOAD));
    return true;
}

static bool judge_echoes(const struct check_question *question, struct check_result *result) {
    for (uint32_t i = 0; i < question->history->count && result->verdict == VERDICT_HOLDS; i++) {
        const struct operation *echo = &question->history->operations[i];
        if (echo->workload != question->workload || echo->kind != OP_ECHO || echo->outcome != OUTCOME_OK) {
            continue;
        }
        result->looked_at++;
        if (echo->result != echo->value) {
            char at[VERDICT_TIME_BYTES];
            verdict_violate(result, VIOLATION_WRONG, echo->completed);
            verdict_name_reply(result, echo);
            verdict_name_node(result, echo->served_by, echo->completed);
            snprintf(result->detail, sizeof result->detail, "%s sent %" PRId64 " to %s at %s, and got %" PRId64 " back",
                     verdict_client(question->cluster, echo), echo->value,
                     cluster_name(question->cluster, echo->served_by), verdict_time(at, echo->invoked), echo->result);
        }
    }
    return true;
}

static bool judge_put_elements(const struct check_question *question, struct check_result *result) {
    *result = sets_check(question->cluster, question->history, question->workload, question->settles);
    return true;
}

static bool judge_fresh_elements(const struct check_question *question, struct check_result *result) {
    *result = sets_check_fresh(question->cluster, question->history, question->workload);
    return true;
}

/* A run that was stopped early did not reach its end. */
static bool judge_missed_messages(const struct check_question *question, struct check_result *result) {
    *result = missed_messages_check(question->cluster, question->history, question->measures, question->system);
    return true;
}

static bool judge_progress(const struct check_question *question, struct check_result *result) {
    struct progress_question asked = {
        .cluster = question->cluster,
        .history = question->history,
        .workload = question->workload,
        .system = question->system,
        .is_deciding = stuck_nodes_are_deciding(question->cluster, question->measures, question->system),
        .worked_at = measures_worked_at(question->measures, question->system),
        .invariants = question->invariants != NULL ? question->invariants[question->system] : NULL};
    if (world_is_stopped(cluster_world(question->cluster))) {
        return false;
    }
    *result = progress_check(&asked);
    if (result->verdict != VERDICT_HOLDS && majority_suits_lasting_fault(question)) {
        verdict_add(result, "; the check " MAJORITY_CHECK " judges such runs");
    }
    return true;
}

/* ---- Judges of probes ---- */

static bool judge_steps(const struct check_question *question, struct check_result *result) {
    *result = steps_result(question->invariants[question->system], (enum step_check)question->variant);
    return true;
}

static bool judge_invariant(const struct check_question *question, struct check_result *result) {
    *result = invariants_result(question->invariants[question->system], (enum invariant_kind)question->variant);
    if (question->variant == INVARIANT_ELECTION_SAFETY && question->systems[question->system].nodes == 1) {
        verdict_set_chances(result, 0);
    }
    if (question->variant == INVARIANT_STATE_MACHINE_SAFETY && result->verdict == VERDICT_VIOLATED) {
        final_tell_state(question->cluster, question->measures, question->system, result);
    }
    return true;
}

static bool judge_stable_leader(const struct check_question *question, struct check_result *result) {
    const struct system_config *system = &question->systems[question->system];
    if (!system->model->has_leader) {
        return false;
    }
    struct arena *arena = world_state(cluster_world(question->cluster));
    uint32_t count = measures_leadership_count(question->measures), own = 0;
    struct election *elections = arena_alloc(arena, count * sizeof *elections);
    for (uint32_t i = 0; i < count; i++) {
        const struct leadership *seen = measures_leadership(question->measures, i);
        if (system_has_node(system, seen->leader)) {
            elections[own++] = (struct election){seen->leader, seen->from, seen->until, seen->term};
        }
    }
    *result = stability_check(question->cluster, question->system, elections, own);
    if (result->verdict == VERDICT_VIOLATED && question->invariants != NULL) {
        verdict_add(result, "\nAt the end of the run:");
        stuck_nodes_list(question->cluster, question->system, question->invariants[question->system], result);
    }
    arena_free(arena, elections, count * sizeof *elections);
    return true;
}

/* ---- Judges of the machines ---- */

static bool judge_littles_law(const struct check_question *question, struct check_result *result) {
    *result = little_check(question->cluster);
    return true;
}

/* ---- The table ---- */

#define FEWER_KEYS "use fewer \"keys\", or more requests"
#define WRITTEN_KEY "read of a key that a client has written"
#define OF_HISTORY                                                                                                     \
    .counts = "operations", .evidence = CHECK_HISTORY, .owner = CHECK_OF_DATA, .family = CHECK_REGISTERS,              \
    .about = CHECK_ABOUT_REGISTERS
#define OF_TRANSACTIONS                                                                                                \
    .judge = judge_added, .counts = "transactions", .evidence = CHECK_HISTORY, .owner = CHECK_OF_WORKLOAD,             \
    .family = CHECK_TRANSACTIONS, .chance = "read of a key that one transaction writes and another one uses"
#define OF_MESSAGES .counts = "messages", .evidence = CHECK_END, .owner = CHECK_OF_DATA, .family = CHECK_MESSAGES
#define OF_ORDERS                                                                                                      \
    .judge = judge_added, .counts = "orders", .evidence = CHECK_END, .owner = CHECK_OF_WORKLOAD,                       \
    .family = CHECK_ORDERS, .needs = CHECK_NEEDS_SILENCE
#define OF_PROBES .counts = "protocol events", .evidence = CHECK_PROBES, .owner = CHECK_OF_SYSTEM, .ignores_reads = true
#define OF_STEPS OF_PROBES, .judge = judge_steps, .is_supporting = true, .is_quiet = true
#define OF_LAWS                                                                                                        \
    .judge = laws_judge, .counts = "steps", .variant = OWN_CHECKS_VARIANT, .evidence = CHECK_PROBES,                   \
    .owner = CHECK_OF_SYSTEM, .ignores_reads = true, .is_always = true, .is_quiet = true, .is_supporting = true
#define OF_LOGS OF_PROBES, .judge = judge_invariant, .is_always = true

const struct check built_in_checks[] = {
    {.name = "linearizable",
     .implies = "sequential bounded-staleness fresh-reads read-your-writes monotonic-reads monotonic-writes "
                "writes-follow-reads",
     .met = "every read sees the latest write",
     .missed = "a read does not see the latest write",
     .chance = WRITTEN_KEY,
     .remedy = FEWER_KEYS,
     .meaning = "Each operation takes effect at one moment between its request and its reply",
     .judge = judge_linearizable,
     OF_HISTORY},
    {.name = "election-safety",
     .met = "there is one leader per term",
     .missed = "two nodes lead at once",
     .chance = "election among several nodes",
     .meaning = "A term has at most one leader",
     .variant = INVARIANT_ELECTION_SAFETY,
     OF_LOGS},
    {.name = "leader-append-only",
     .met = "a leader keeps its own log",
     .missed = "a leader overwrites its own log",
     .chance = "change of a leader's log",
     .meaning = "A leader never removes or overwrites entries of its own log",
     .variant = INVARIANT_LEADER_APPEND_ONLY,
     OF_LOGS},
    {.name = "log-matching",
     .met = "the logs agree",
     .missed = "two logs contradict each other",
     .chance = "entry in a log",
     .meaning = "If two logs have an entry with the same index and term, they are equal up to that entry",
     .variant = INVARIANT_LOG_MATCHING,
     OF_LOGS},
    {.name = "leader-completeness",
     .met = "a new leader has all committed writes",
     .missed = "a new leader lacks a committed write",
     .chance = "election or committed entry",
     .meaning = "Every entry committed in a term is in the log of all leaders of later terms",
     .variant = INVARIANT_LEADER_COMPLETENESS,
     OF_LOGS},
    {.name = "state-machine-safety",
     .met = "all nodes apply the same writes",
     .missed = "two nodes apply different writes",
     .chance = "committed entry",
     .meaning = "No two nodes apply different entries at the same index, and no node skips an entry",
     .variant = INVARIANT_STATE_MACHINE_SAFETY,
     OF_LOGS},
    {.name = "no-lost-writes",
     .judges_settled_data = true,
     .met = "no acknowledged write is lost",
     .missed = "{} acknowledged {write is|writes are} lost",
     .chance = "acknowledged write",
     .meaning = "No acknowledged write is missing at the end of the run, unless a later one replaced it",
     .judge = judge_lost_writes,
     .ignores_reads = true,
     .counts = "acknowledged writes",
     .evidence = CHECK_END,
     .family = CHECK_REGISTERS,
     .needs = CHECK_NEEDS_OFFICE},
    {.name = "convergence",
     .judges_settled_data = true,
     .met = "the replicas end up equal",
     .missed = "{} {key differs|keys differ} between replicas at the end",
     .chance = "written key with two live replicas",
     .meaning = "All live replicas have the same values at the end of the run",
     .is_eventual = true,
     .judge = judge_convergence,
     .ignores_reads = true,
     .counts = "keys",
     .evidence = CHECK_END,
     .family = CHECK_REGISTERS,
     .needs = CHECK_NEEDS_CATCHING_UP},
    {.name = "expiry",
     .met = "keys expire on time",
     .missed = "{} {key outlives its|keys outlive their} lifetime",
     .chance = "key whose lifetime has ended",
     .meaning = "Keys are empty soon after the end of their lifetime",
     .judge = judge_expiry,
     .ignores_reads = true,
     .counts = "keys",
     .evidence = CHECK_END,
     .family = CHECK_REGISTERS,
     .is_timely = true,
     .needs = CHECK_NEEDS_SILENCE},
    {.name = "fresh-reads",
     .met = "reads become fresh again",
     .missed = "reads stay stale for over a minute",
     .chance = "read of a written key, a minute after the last fault",
     .meaning = "A minute after the last fault and later, no read returns a value that was replaced a minute or longer "
                "before",
     .judge = judge_fresh_reads,
     .counts = "reads",
     .evidence = CHECK_END,
     .owner = CHECK_OF_WORKLOAD,
     .family = CHECK_REGISTERS,
     .needs = CHECK_NEEDS_PATIENCE},
    {.name = "bounded-staleness",
     .met = "no read is staler than the bound",
     .missed = "{} {read is|reads are} staler than the bound",
     .chance = "read of a written key",
     .meaning = "No read returns a value that has been outdated for longer than `staleness_bound`, or than `within`",
     .judge = judge_bounded_staleness,
     .counts = "reads",
     .evidence = CHECK_END,
     .owner = CHECK_OF_WORKLOAD,
     .family = CHECK_REGISTERS,
     .has_time_limit = true},
    {.name = "exactly-once",
     .met = "everything counts exactly once",
     .missed = "an update is counted twice, or not at all",
     .chance = "increment of a counter, or result of a message",
     .chance_of_services = "request that had time for its effect",
     .meaning = "Each acknowledged increment counts once, however often it was sent, and each message has one result, "
                "however often it was processed. With \"of\" and \"in\": both at-least-once and at-most-once",
     .is_eventual = true,
     .judge = judge_exactly_once,
     .counts = "counters and results",
     .evidence = CHECK_END,
     .owner = CHECK_OF_DATA,
     .family = CHECK_COUNTERS,
     .about = CHECK_ABOUT_EFFECTS},
    {.name = "at-least-once",
     .met = "no message is lost",
     .missed = "{} {message is|messages are} lost",
     .chance = "acknowledged message that had time to arrive",
     .chance_of_services = "ok request that had time for its effect",
     .meaning =
         "Each consumer group handles every acknowledged message, or can still receive it. With \"of\" and \"in\": "
         "each tick and each ok request of the endpoint has an effect in the table, or is still under way",
     .is_eventual = true,
     .judge = judge_delivery,
     .variant = DELIVERY_AT_LEAST_ONCE,
     .about = CHECK_ABOUT_EFFECTS,
     OF_MESSAGES},
    {.name = "at-most-once",
     .met = "no message is handled twice",
     .missed = "{} {message is|messages are} handled twice",
     .chance = "message that a consumer handled",
     .chance_of_services = "request with an effect in the table",
     .meaning = "No consumer group handles a message twice, or one that was never sent. With \"of\" and \"in\": no "
                "request of the endpoint has two effects in the table",
     .judge = judge_delivery,
     .variant = DELIVERY_AT_MOST_ONCE,
     .about = CHECK_ABOUT_EFFECTS,
     OF_MESSAGES},
    {.name = "message-order",
     .met = "messages stay in order",
     .missed = "{} {message is|messages are} handled out of order",
     .chance = "second handled message of one client and key",
     .meaning = "Each consumer group handles the messages of one client and key in the order in which they were sent",
     .judge = judge_delivery,
     .variant = DELIVERY_IN_ORDER,
     OF_MESSAGES},
    {.name = "no-stuck-messages",
     .met = "no message gets stuck",
     .missed = "{} {message is|messages are} stuck for over a minute",
     .chance = "message that had a minute to arrive",
     .meaning = "No message is stuck for a minute or longer while its consumers ask for messages",
     .judge = judge_stuck_messages,
     OF_MESSAGES,
     .needs = CHECK_NEEDS_PATIENCE},
    {.name = "no-missed-messages",
     .met = "waiting consumers get every message",
     .missed = "waiting consumers miss {} {message|messages}",
     .chance = "message for a waiting consumer, after the last fault and on a network without loss",
     .meaning = "A consumer group receives every message that is sent while it waits",
     .judge = judge_missed_messages,
     OF_MESSAGES,
     .needs = CHECK_NEEDS_PATIENCE},
    {.name = "all-or-none",
     .met = "a transaction's messages arrive all or not at all",
     .missed = "only a part of a transaction arrives",
     .chance = "received transaction of several messages",
     .chance_of_services = "finished request with an effect in one of the tables",
     .meaning =
         "Each consumer group receives all messages of a transaction or none, and none if the transaction failed. "
         "With two tables of services (\"of\"): each request has an effect in both or in neither",
     .is_eventual = true,
     .judge = judge_together,
     .about = CHECK_ABOUT_TABLES,
     OF_MESSAGES},
    {.name = "offsets",
     .met = "all readers see the same log",
     .missed = "two readers see different logs",
     .chance = "offset that was read twice",
     .meaning = "All readers find the same message at the same offset of a log",
     .judge = judge_places,
     .variant = PLACES_HOLD_ONE_MESSAGE,
     OF_MESSAGES},
    {.name = "appended-once",
     .met = "no message is in the log twice",
     .missed = "{} {message is|messages are} in the log twice",
     .chance = "second message read from a log",
     .meaning = "A message is in a log only once, however often it was sent",
     .judge = judge_places,
     .variant = PLACES_DIFFER,
     OF_MESSAGES},
    {.name = "timelines",
     .met = "followers see every post once, in order",
     .missed = "{} {page has|pages have} missing, repeated or misplaced posts",
     .chance = "page that was loaded after a post",
     .meaning = "Users see every post of the authors they follow exactly once, newest first, and nothing else",
     .judge = judge_timelines,
     .counts = "pages",
     .evidence = CHECK_HISTORY,
     .owner = CHECK_OF_DATA,
     .family = CHECK_FEEDS,
     .needs = CHECK_NEEDS_SILENCE},
    {.name = "progress",
     .met = "the system recovers after the faults",
     .missed = "the system does not recover",
     .chance = "request after the last fault",
     .meaning = "After the last fault, operations of every kind, key and client succeed within a time limit, and go on",
     .is_eventual = true,
     .judge = judge_progress,
     .needs_all_keys = true,
     .counts = "operations",
     .evidence = CHECK_END,
     .owner = CHECK_OF_WORKLOAD,
     .is_timely = true,
     .needs = CHECK_NEEDS_RECOVERY},
    {.name = MAJORITY_CHECK,
     .met = "a connected quorum keeps serving",
     .missed = "a connected quorum does not serve",
     .chance = "operation in a long time with a connected quorum",
     .meaning =
         "While a quorum is up and fully connected, clients that try other nodes are served again within a time limit",
     .judge = majority_judge,
     .has_time_limit = true,
     .needs_all_keys = true,
     .counts = "operations",
     .evidence = CHECK_END,
     .owner = CHECK_OF_WORKLOAD,
     .is_timely = true,
     .needs = CHECK_NEEDS_LASTING_CUT},
    {.name = SPEED_CHECK,
     .met = "requests are fast again after the faults",
     .missed = "requests stay slow after the faults",
     .chance = "request that was served long enough after the last fault",
     .meaning = "After the faults, requests are about as fast as in a fresh cluster that has only the lasting faults",
     .judge = speed_judge,
     .needs_all_keys = true,
     .counts = "operations",
     .evidence = CHECK_END,
     .owner = CHECK_OF_WORKLOAD,
     .is_timely = true,
     .needs = CHECK_NEEDS_ENDING},
    {.name = "stable-leader",
     .met = "the leader stays while all is well",
     .missed = "the leader changes without need",
     .chance = "calm period in a system with a leader",
     .meaning = "The leader does not change while the system is stable and a majority is healthy",
     .judge = judge_stable_leader,
     OF_PROBES,
     .is_timely = true,
     .needs = CHECK_NEEDS_LULL},
    {.name = "membership",
     .met = "no live node stays suspected",
     .missed = "a live node stays suspected",
     .chance = "node that watches others",
     .meaning = "After the last fault, no node suspects a live one",
     .judge = judge_added,
     .ignores_reads = true,
     .counts = "nodes",
     .evidence = CHECK_END,
     .owner = CHECK_OF_SYSTEM,
     .is_timely = true,
     .needs = CHECK_NEEDS_RECOVERY},
    {.name = "detection",
     .met = "a crashed node is noticed",
     .missed = "a crashed node goes unnoticed",
     .chance = "node that stayed down",
     .meaning = "If a node stays down, another one suspects it within half a minute",
     .judge = judge_added,
     .ignores_reads = true,
     .counts = "nodes that stayed down",
     .evidence = CHECK_END,
     .owner = CHECK_OF_SYSTEM,
     .is_timely = true,
     .needs = CHECK_NEEDS_LOSS},
    {.name = "littles-law",
     .met = "the queues' counts add up",
     .missed = "the counts of a queue do not add up",
     .chance = "input of a node with service times",
     .meaning = "In every queue, the mean length equals the arrival rate times the mean time in the queue",
     .judge = judge_littles_law,
     .ignores_reads = true,
     .counts = "inputs of queues",
     .evidence = CHECK_MACHINES,
     .is_always = true},
    {.name = "sequential",
     .implies = "sequential-per-key causal-memory causal-convergence",
     .met = "all clients see one order of events",
     .missed = "clients see events in different orders",
     .chance = WRITTEN_KEY,
     .remedy = FEWER_KEYS,
     .meaning = "One order of all operations explains every result and keeps each client's order",
     .judge = judge_consistency,
     .variant = CONSISTENCY_SEQUENTIAL,
     OF_HISTORY},
    {.name = "sequential-per-key",
     .met = "all clients see one order for each key",
     .missed = "clients see a key change in different orders",
     .chance = WRITTEN_KEY,
     .remedy = FEWER_KEYS,
     .meaning = "For each key, one order of its operations explains every result and keeps each client's order",
     .judge = judge_consistency,
     .variant = CONSISTENCY_SEQUENTIAL_PER_KEY,
     OF_HISTORY},
    {.name = "causal",
     .met = "no effect is seen before its cause",
     .missed = "a client sees an effect before its cause",
     .chance = WRITTEN_KEY,
     .remedy = FEWER_KEYS,
     .meaning = "Causal memory or causal convergence holds",
     .judge = judge_consistency,
     .variant = CONSISTENCY_CAUSAL,
     OF_HISTORY},
    {.name = "causal-memory",
     .implies = "causal",
     .met = "each client sees causes before effects",
     .missed = "a client sees an effect before its cause",
     .chance = WRITTEN_KEY,
     .remedy = FEWER_KEYS,
     .meaning = "Each client's reads are consistent with a single order of operations that respects causality",
     .judge = judge_consistency,
     .variant = CONSISTENCY_CAUSAL_MEMORY,
     OF_HISTORY},
    {.name = "causal-convergence",
     .implies = "causal",
     .met = "clients see causes first, and agree in the end",
     .missed = "clients disagree about the order of writes",
     .chance = WRITTEN_KEY,
     .remedy = FEWER_KEYS,
     .meaning =
         "Reads return the latest write that precedes them, and all clients agree on the order of concurrent writes",
     .judge = judge_consistency,
     .variant = CONSISTENCY_CAUSAL_CONVERGENCE,
     OF_HISTORY},
    {.name = "read-your-writes",
     .met = "users see their own writes",
     .missed = "{} {read misses|reads miss} the user's own write",
     .chance = "read of a key that the same client has written",
     .meaning = "No client reads a version older than one that it wrote",
     .judge = judge_session,
     .variant = SESSION_READ_YOUR_WRITES,
     .judges_pages = true,
     OF_HISTORY},
    {.name = "monotonic-reads",
     .met = "reads never go back in time",
     .missed = "{} {read goes|reads go} back in time",
     .chance = "second read of a written key by one client",
     .meaning = "No client reads a version older than one that it read",
     .judge = judge_session,
     .variant = SESSION_MONOTONIC_READS,
     .judges_pages = true,
     OF_HISTORY,
     .is_with_previous = true},
    {.name = "monotonic-writes",
     .met = "a user's writes are seen in order",
     .missed = "{} {read sees|reads see} a user's writes out of order",
     .chance = "second read of a key that one client has written twice",
     .meaning = "No client reads the second of two writes by the same client, and then the first",
     .judge = judge_session,
     .variant = SESSION_MONOTONIC_WRITES,
     OF_HISTORY,
     .is_with_previous = true},
    {.name = "writes-follow-reads",
     .met = "no reply is seen before what it answers",
     .missed = "{} {read sees|reads see} a write without what it was based on",
     .chance = "second read of a key that a client has read and then written",
     .meaning = "No client reads a write, and then a version older than one that the writer had already read",
     .judge = judge_session,
     .variant = SESSION_WRITES_FOLLOW_READS,
     OF_HISTORY,
     .is_with_previous = true},
    {.name = "no-returning-values",
     .met = "an old value never comes back",
     .missed = "an overwritten value comes back",
     .chance = "read at a node that has acknowledged a write of the key",
     .meaning = "A node never returns a value again after it has acknowledged a newer write of the key",
     .judge = judge_returning_values,
     OF_HISTORY},
    {.name = "agreement",
     .met = "all nodes decide the same",
     .missed = "two nodes decide differently",
     .chance = "decided value",
     .meaning = "All nodes learn the same value for a slot",
     .variant = INVARIANT_AGREEMENT,
     OF_LOGS},
    {.name = "validity",
     .met = "only proposed values are decided",
     .missed = "a value is decided that no node proposed",
     .chance = "decided value",
     .meaning = "Every decided value was proposed for its slot",
     .variant = INVARIANT_VALIDITY,
     OF_LOGS},
    {.name = "mutual-exclusion",
     .met = "a lock has one holder at a time",
     .missed = "two nodes hold the same lock",
     .chance = "lock that was taken twice",
     .meaning = "A lock never has two holders working at the same time",
     .variant = INVARIANT_MUTUAL_EXCLUSION, /* few locks guarantee it */
     .judge = judge_invariant,
     OF_PROBES},
    {.name = "promises-kept",
     .met = "nodes keep their votes and promises",
     .missed = "a node goes back on a vote or promise",
     .chance = "vote or promise that a node has counted",
     .meaning = "A vote or promise that a node has counted never goes back, not even after a restart",
     .variant = INVARIANT_PROMISES_KEPT,
     .judge = judge_invariant,
     .is_supporting = true,
     OF_PROBES},
    {.name = "raft-steps",
     .met = "every step obeys the rules of Raft",
     .missed = "a node takes a step that Raft forbids",
     .chance = "step of a node that has published its voters",
     .meaning = "Each vote, election, append, truncation, commit and change of voters obeys the specification of Raft",
     .variant = STEP_CHECK_RAFT,
     OF_STEPS},
    {.name = "paxos-steps",
     .met = "every step obeys the rules of Paxos",
     .missed = "a node takes a step that Paxos forbids",
     .chance = "step of a node that has published its quorums",
     .meaning = "Each promise, proposal, acceptance and decision obeys the specification of Paxos",
     .variant = STEP_CHECK_PAXOS,
     OF_STEPS},
    {.name = "lease-reads",
     .met = "no read under a lease can be stale",
     .missed = "a read under a lease can be stale",
     .chance = "read under a lease",
     .meaning = "When a node serves a read under a lease, it has every committed write of the key, and no other leader "
                "can have been elected",
     .variant = STEP_CHECK_LEASE,
     OF_STEPS},
    {.name = "ring-steps",
     .met = "every change of the ring obeys its rules",
     .missed = "a change of the ring breaks a rule",
     .chance = "step in a change of a ring",
     .meaning =
         "While a ring changes, nodes keep in step, new replicas get all their data, and an operation needs only "
         "its level in both rings",
     .variant = STEP_CHECK_RING,
     OF_STEPS},
    {.name = "changes-end",
     .met = "every change of members ends",
     .missed = "a change of members does not end",
     .chance = "change of members that had time to end",
     .meaning = "Once all nodes are up and connected, a change of members completes or is abandoned, and no joint "
                "configuration remains",
     .judge = changes_judge,
     .variant = STEP_CHECK_CHANGE,
     .is_supporting = true,
     .is_quiet = true,
     .is_eventual = true,
     OF_PROBES},
    {.name = "vouching",
     .met = "nodes vouch only for what is on disk",
     .missed = "a node vouches for what it could lose",
     .chance = "message that the model marks as vouching",
     .meaning = "When a vote, acceptance or acknowledgement leaves a node, its record is durable, or committed",
     OF_LAWS},
    {.name = "final-fields",
     .met = "no decision is taken back",
     .missed = "a node takes back what was final",
     .chance = "change of a field that the model marks as final or growing",
     .meaning = "A final field of a node's state never changes, and a growing one never falls",
     OF_LAWS},
    {.name = "restart",
     .met = "restarts rebuild the durable state",
     .missed = "a restart does not rebuild the durable state",
     .chance = "restart of a node whose model marks durable state",
     .meaning = "With all writes synced, a restart rebuilds the same durable state. After a torn write, no final or "
                "growing field is older than when all was last synced",
     OF_LAWS},
    {.name = "derived-state",
     .met = "each node's state follows from its log",
     .missed = "a node's state contradicts its log",
     .chance = "step in which the model compares its state with its log",
     .meaning = "What a node derives from its log equals what the log implies",
     OF_LAWS},
    {.name = "matching-replies",
     .met = "replies count only for their calls",
     .missed = "a node counts a reply for the wrong call",
     .chance = "reply that the model compares with its call",
     .meaning = "A reply counts only for a call that it can answer",
     OF_LAWS},
    {.name = "write-order",
     .met = "writes wait for the records that they need",
     .missed = "a write could survive a crash without a record that it needs",
     .chance = "write that the model marks as needing another record",
     .meaning = "A write begins only when the records that it needs are durable",
     OF_LAWS},
    {.name = "unique-ids",
     .met = "no id is issued twice",
     .missed = "the same id is issued twice",
     .chance = "second id",
     .meaning = "No id is issued twice",
     .judge = judge_added,
     .counts = "ids",
     .evidence = CHECK_HISTORY,
     .owner = CHECK_OF_DATA,
     .family = CHECK_IDS},
    {.name = "right-answers",
     .met = "every query gets the right rows",
     .missed = "a query gets the wrong rows",
     .chance = "answered query",
     .meaning = "Each query returns the correct rows",
     .judge = judge_added,
     .counts = "answers",
     .evidence = CHECK_HISTORY,
     .owner = CHECK_OF_DATA,
     .family = CHECK_ANSWERS},
    {.name = "echoes",
     .met = "every echo is right",
     .missed = "an echo returns the wrong value",
     .chance = "answered echo",
     .meaning = "Each echo returns the value that its client sent",
     .judge = judge_echoes,
     .counts = "echoes",
     .evidence = CHECK_HISTORY,
     .owner = CHECK_OF_DATA,
     .family = CHECK_ECHOES},
    {.name = "set-complete",
     .met = "every added element is there in the end",
     .missed = "a set ends up with the wrong elements",
     .chance = "acknowledged element",
     .meaning = "The final read of every node has all acknowledged elements, and no read has one twice, or one that no "
                "client added",
     .judge = judge_put_elements,
     .counts = "acknowledged elements",
     .evidence = CHECK_END,
     .owner = CHECK_OF_DATA,
     .family = CHECK_SETS,
     .needs = CHECK_NEEDS_SILENCE},
    {.name = "set-fresh",
     .met = "every read of a set has all acknowledged elements",
     .missed = "a read of a set lacks an acknowledged element",
     .chance = "read of a set after an acknowledged element",
     .meaning =
         "Every read of a set has all elements that were acknowledged before it began, and none that no client added",
     .judge = judge_fresh_elements,
     .counts = "acknowledged elements",
     .evidence = CHECK_HISTORY,
     .owner = CHECK_OF_DATA,
     .family = CHECK_SETS},
    {.name = "counter-converges",
     .met = "counters end up right",
     .missed = "a counter has a wrong value",
     .chance = "read of a counter after an addition",
     .meaning = "The final reads of all nodes agree and include all acknowledged additions, and no read returns an "
                "impossible value",
     .judge = judge_added,
     .counts = "reads",
     .evidence = CHECK_END,
     .owner = CHECK_OF_DATA,
     .family = CHECK_ADDITIONS,
     .needs = CHECK_NEEDS_SILENCE},
    {.name = "rate-limit",
     .met = "no user exceeds the limit",
     .missed = "a user exceeds the limit",
     .chance = "request beyond the limit of a user who was served",
     .meaning = "No user exceeds the workload's rate limit in any period",
     .judge = judge_added,
     .counts = "requests",
     .evidence = CHECK_HISTORY,
     .owner = CHECK_OF_DATA,
     .family = CHECK_LIMITS},
    {.name = "no-double-orders",
     .met = "no order is processed twice",
     .missed = "{} {customer's order is|orders are} processed twice",
     .chance = "order with a known outcome",
     .meaning = "No system processes an order twice: no customer pays twice, and no event counts twice",
     OF_ORDERS},
    {.name = "no-half-orders",
     .met = "no order is left half done",
     .missed = "{} {customer's order is|orders are} left half done",
     .chance = "order that had time to finish",
     .meaning = "At the end, each order is in all systems that it involves, or in none: no write without its event, no "
                "charge without its order",
     .is_eventual = true,
     OF_ORDERS},
    {.name = "read-uncommitted",
     .met = "transactions do not mix their writes",
     .missed = "two transactions mix their writes",
     .meaning = "Transactions that write the same keys write them in the same order",
     OF_TRANSACTIONS},
    {.name = "read-committed",
     .implies = "read-uncommitted",
     .met = "transactions read only committed data",
     .missed = "a transaction reads uncommitted data",
     .meaning = "Transactions only read committed values",
     OF_TRANSACTIONS},
    {.name = "snapshot-isolation",
     .implies = "read-committed",
     .met = "each transaction sees one snapshot",
     .missed = "a transaction misses another one's update",
     .meaning = "A transaction reads a single snapshot of all keys, and no concurrent update is lost",
     OF_TRANSACTIONS},
    {.name = "serializable",
     .implies = "snapshot-isolation",
     .met = "transactions act as if run one by one",
     .missed = "transactions interfere with each other",
     .meaning = "One serial order of all transactions explains every result",
     OF_TRANSACTIONS},
    {.name = "strict-serializable",
     .implies = "serializable",
     .met = "transactions act as if run one by one, in real order",
     .missed = "transactions take effect in an impossible order",
     .meaning = "One serial order of all transactions, which respects real time, explains every result",
     OF_TRANSACTIONS},
    {.name = "once-per-key",
     .met = "no key is given out twice",
     .missed = "a key is given out twice in {} {case|cases}",
     .chance = "second request for a key, or effect in the table",
     .meaning = "At most one request of an endpoint (\"of\") is answered ok for each key; or each key of a table "
                "(\"in\") has at most one effect",
     .counts = "requests",
     .evidence = CHECK_END,
     .about = CHECK_ABOUT_KEYS},
    {.name = "tables-agree",
     .met = "the tables agree",
     .missed = "{} {key differs|keys differ} between the tables",
     .chance = "changed key that had time to reach both tables",
     .meaning =
         "Two tables of services (\"of\") have the same values at the end, apart from changes that are still under way",
     .is_eventual = true,
     .counts = "keys",
     .evidence = CHECK_END,
     .needs = CHECK_NEEDS_SILENCE,
     .about = CHECK_ABOUT_TABLES},
    {.name = "no-lost-updates",
     .met = "no update is lost",
     .missed = "{} {update is|updates are} lost",
     .chance = "read and write of a key that two requests change",
     .meaning = "No write to a table of services (\"in\") replaces another request's change that is newer than what "
                "its own request had read",
     .counts = "changes",
     .evidence = CHECK_END,
     .about = CHECK_ABOUT_UPDATES},
    {.name = "no-deadlocks",
     .met = "no transactions deadlock",
     .missed = "{} {transaction runs|transactions run} into a deadlock",
     .chance = "row that two requests lock",
     .meaning = "No transactions of services wait for each other in a cycle that involves a row of a table (\"in\")",
     .counts = "changes",
     .evidence = CHECK_END,
     .about = CHECK_ABOUT_UPDATES},
    {.name = "no-exits",
     .met = "no program fails",
     .missed = "a program fails, or exceeds a limit",
     .chance = "node of a program or a service",
     .meaning = "None of your programs exits, fails to get ready, exceeds a limit or breaks the protocol; no service "
                "exceeds a limit",
     .judge = programs_judge_exits,
     .ignores_reads = true,
     .counts = "nodes",
     .evidence = CHECK_MACHINES,
     .owner = CHECK_OF_SYSTEM,
     .is_always = true,
     .is_quiet = true},
    {.name = "tests-pass",
     .met = "your tests pass",
     .missed = "one of your tests fails",
     .chance = "program with the role test",
     .must_decide = true,
     .meaning = "Each program with the role test exits with status 0",
     .judge = programs_judge_tests,
     .ignores_reads = true,
     .counts = "tests",
     .evidence = CHECK_MACHINES,
     .owner = CHECK_OF_SYSTEM,
     .is_always = true},
    {.name = "assertion",
     .met = "the assertions in your programs hold",
     .missed = "an assertion in your program fails",
     .chance = "assertion that a program has reached",
     .must_decide = true,
     .meaning = "Each assertion that a program writes in the format of Antithesis holds",
     .judge = programs_judge_assertion,
     .ignores_reads = true,
     .counts = "evaluations",
     .evidence = CHECK_MACHINES,
     .owner = CHECK_OF_ASSERTION,
     .is_always = true},
    {.name = NULL},
};

const struct check *check_find(const char *name) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (text_is_same(check->name, name)) {
            return check;
        }
    }
    return NULL;
}

bool check_understands(const struct check *check, const struct workload_config *workload) {
    if (check->judges_pages && workload->kind == WORKLOAD_FEED) {
        return true;
    }
    switch (check->family) {
    case CHECK_ANY_OPERATION:
    case CHECK_COUNTERS:
        return true;
    case CHECK_LIMITS:
        return workload->limit.most > 0;
    default:
        return (uint32_t)check->family == (uint32_t)workload_kinds[workload->kind].family;
    }
}

bool check_implies(const struct check *check, const char *other) {
    if (text_is_same(check->name, other)) {
        return true;
    }
    for (const struct check *it = checks; check->implies != nullptr && it->name != nullptr; it++) {
        if (text_has_word(check->implies, it->name) && check_implies(it, other)) {
            return true;
        }
    }
    return false;
}

const struct claim *check_claimed_by(const struct model *model, const char *name) {
    const struct claim *claim = model->claims; /* a plug-in may have no claims */
    while (claim != NULL && claim->check != NULL && !text_is_same(claim->check, name)) {
        claim++;
    }
    return claim != NULL && claim->check != NULL ? claim : NULL;
}

const char *const *check_choices(struct arena *arena, size_t *count) {
    const char **names = arena_alloc(arena, (CHECKS_MOST + 1) * sizeof *names);
    for (*count = 0; checks[*count].name != NULL; ++*count) {
        names[*count] = checks[*count].name;
    }
    names[*count] = NULL;
    return names;
}

static const char *name_of(check_judge *by, uint32_t variant) {
    const struct check *check = checks;
    while (check->name != NULL && (check->judge != by || check->variant != variant)) {
        check++;
    }
    return check->name != NULL ? check->name : "unknown";
}

bool check_is_of_steps(const struct check *check) {
    return check->judge == judge_steps;
}

const char *invariant_name(enum invariant_kind kind) {
    return name_of(judge_invariant, kind);
}

const char *consistency_model_name(enum consistency_model level) {
    return name_of(judge_consistency, level);
}

const char *session_guarantee_name(enum session_guarantee guarantee) {
    return name_of(judge_session, guarantee);
}

bool check_is_absent(const struct check *check) {
    return !has_extensions && (check->judge == NULL || check->judge == judge_added);
}
