#include "sim/check/progress/majority.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/check/progress/progress.h"
#include "sim/check/progress/quorums.h"
#include "sim/check/progress/stuck_nodes.h"
#include "sim/machine/disk/long_boot.h"
#include "sim/machine/voters.h"
#include "sim/measure/evidence.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_NODES = 64, FAILOVERS_A_LIMIT = 10 };
#define LEAST_LIMIT (5 * SIM_SECOND)
#define NEGLIGIBLE_CHANCE 1e-6

/* ---- Quorums ---- */

struct quorum_rule majority_rule(const struct system_config *system) {
    struct quorum_rule rule = {.voters = system->nodes};
    if (system->model->quorum_rule != NULL) {
        rule = system->model->quorum_rule(system->params, system->nodes);
    }
    if (rule.size == 0) {
        rule.size = rule.voters / 2 + 1;
    }
    return rule;
}

static size_t count_replicas(const struct system_config *system) {
    const bool replicates = system->model->quorum_rule != NULL ||
                            (system->nodes > 1 && (system->model->has_leader || system->model->peek != NULL));
    return replicates ? majority_rule(system).voters : 0;
}

uint32_t majority_system(const struct system_config *systems, uint32_t count, uint32_t target) {
    uint32_t found = target;
    for (uint32_t i = 0; i < count && count_replicas(&systems[target]) == 0; i++) {
        if (count_replicas(&systems[i]) > count_replicas(&systems[found])) {
            found = i;
        }
    }
    return found;
}

sim_time majority_usual_limit(const struct system_config *system) {
    const sim_time least = majority_rule(system).timeout > 0 ? LEAST_LIMIT : PROGRESS_BOUND;
    return FAILOVERS_A_LIMIT * system->failover > least ? FAILOVERS_A_LIMIT * system->failover : least;
}

bool majority_clients_move(const struct call_policy *policy) {
    return policy->retries.attempts > 1 || (policy->route != ROUTE_NEAREST && policy->route != ROUTE_STICKY);
}

/* Either the node with most cut links stays out, or all nodes at their other ends do. */
uint64_t majority_find_connected(const uint64_t *cuts, uint64_t candidates, size_t size) {
    if ((size_t)__builtin_popcountll(candidates) < size) {
        return 0;
    }
    uint64_t worst = 0, others = 0;
    for (uint64_t left = candidates; left != 0; left &= left - 1) {
        const int node = __builtin_ctzll(left);
        if (__builtin_popcountll(cuts[node] & candidates) > __builtin_popcountll(others)) {
            worst = UINT64_C(1) << node;
            others = cuts[node] & candidates;
        }
    }
    if (others == 0) {
        return candidates;
    }
    const uint64_t found = majority_find_connected(cuts, candidates & ~worst, size);
    return found != 0 ? found : majority_find_connected(cuts, candidates & ~others, size);
}

/* ---- Stretches of time in which one quorum is spared ---- */

struct judging {
    const struct check_question *question;
    const struct system_config *system;
    uint64_t nodes, voters; /* a bit for each node of the cluster */
    size_t quorum_size;
    bool follows_voters; /* then `voters` and `quorum_size` only hold at the start */
    sim_time limit;
    sim_time attempt_timeout; /* how long a client waits for one node */
    bool has_writes;
    bool *is_cut_off; /* by client, in the stretch that is being judged */
    struct long_boot *boots;
    uint32_t boot_count;
    sim_time *successes; /* room for one for each operation, and one more */
};

/* All the harm that faults do at some time within it. */
struct stretch {
    sim_time from, until;
    uint64_t cuts[MOST_NODES], down, quorum;
};

static uint64_t bits_from(node_id first, size_t count) {
    return count == 0 ? 0 : UINT64_MAX >> (MOST_NODES - count) << first;
}

/* A node whose disk stalls can promise nothing, so the others have to serve without it. */
static bool is_judged_fault(enum fault_kind kind) {
    return fault_harms(kind, HARM_DOWN | HARM_PAUSE | HARM_PARTITION) || kind == FAULT_STALL_DISK;
}

static bool is_unknown_change(const struct judging *judging, enum fault_kind kind) {
    return fault_kinds[kind].acts_on == FAULT_ON_MEMBERS && !judging->follows_voters;
}

static bool is_over(const struct judging *judging, const struct fault_occurrence *occurrence, sim_time at) {
    const enum fault_kind kind = cluster_configuration(judging->question->cluster)->faults[occurrence->fault].kind;
    return occurrence->end <= at && !fault_harms(kind, HARM_UNTIL_RESTART) && !is_unknown_change(judging, kind);
}

static bool is_down_for_good(const struct cluster *cluster, node_id node, sim_time since) {
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        const bool is_crash = cluster_configuration(cluster)->faults[it->fault].kind == FAULT_CRASH;
        if (is_crash && it->start <= since && it->end == SIM_NEVER && it->target_count == 1 && it->targets[0] == node) {
            return true;
        }
    }
    return false;
}

/* Whether a voter that stays down is removed, or added again. A quorum of the others is a quorum either way. */
static bool changes_lost_voter(const struct judging *judging, const struct fault_occurrence *it, enum fault_kind kind) {
    return (kind == FAULT_MEMBER_REMOVE || kind == FAULT_MEMBER_ADD) && it->target_count == 1 &&
           (judging->voters >> it->targets[0] & 1) != 0 &&
           is_down_for_good(judging->question->cluster, it->targets[0], it->start);
}

/* Whether the clients call the judged system, and that calls no other. */
static bool is_direct(const struct judging *judging) {
    return judging->system == &judging->question->systems[judging->question->system] && judging->system->use_count == 0;
}

/* A replaced node is down until its new machine has booted. */
static bool add_change(const struct judging *judging, const struct fault_occurrence *occurrence, enum fault_kind kind,
                       struct stretch *stretch) {
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        const node_id node = occurrence->targets[i];
        if ((judging->nodes >> node & 1) == 0) {
            return false;
        }
        if (kind == FAULT_REPLACE &&
            quorums_find_boot(judging->question->cluster, node, occurrence->start) > stretch->from) {
            stretch->down |= UINT64_C(1) << node;
        }
    }
    return true;
}

/* False: the check says nothing about times with this fault. */
static bool add_harm(const struct judging *judging, const struct fault_occurrence *occurrence,
                     struct stretch *stretch) {
    const struct cluster *cluster = judging->question->cluster;
    const enum fault_kind kind = cluster_configuration(cluster)->faults[occurrence->fault].kind;
    if (is_over(judging, occurrence, stretch->from)) {
        return true;
    }
    if (is_unknown_change(judging, kind)) {
        return changes_lost_voter(judging, occurrence, kind);
    }
    if (fault_kinds[kind].acts_on == FAULT_ON_MEMBERS) {
        return add_change(judging, occurrence, kind, stretch);
    }
    if (occurrence->end <= stretch->from && !fault_harms(kind, HARM_DOWN)) { /* its nodes may have halted */
        for (uint32_t i = 0; i < occurrence->target_count; i++) {
            const sim_time booted = cluster_boot_began(cluster, occurrence->targets[i]);
            if (booted < occurrence->end || booted > stretch->from) {
                stretch->down |= UINT64_C(1) << occurrence->targets[i];
            }
        }
        return (stretch->down & ~judging->nodes) == 0;
    }
    uint64_t touched = 0;
    for (node_id node = 0; occurrence->cuts != NULL && node < cluster_node_count(cluster); node++) {
        stretch->cuts[node] |= occurrence->cuts[node];
        touched |= occurrence->cuts[node] | (uint64_t)(occurrence->cuts[node] != 0) << node;
    }
    for (uint32_t i = 0; occurrence->cuts == NULL && i < occurrence->target_count; i++) {
        stretch->down |= UINT64_C(1) << occurrence->targets[i];
    }
    return is_judged_fault(kind) && (is_direct(judging) || ((touched | stretch->down) & ~judging->nodes) == 0);
}

/* If the voters change, it tries one connected set of each size, and the largest first. */
static uint64_t find_quorum(const struct judging *judging, const struct stretch *stretch) {
    if (!judging->follows_voters) {
        return majority_find_connected(stretch->cuts, judging->voters & ~stretch->down, judging->quorum_size);
    }
    const struct cluster *cluster = judging->question->cluster;
    const uint64_t up = quorums_list_voters(cluster, judging->system, stretch->from, stretch->until) & ~stretch->down;
    for (size_t size = (size_t)__builtin_popcountll(up); size > 0; size--) {
        const uint64_t nodes = majority_find_connected(stretch->cuts, up, size);
        if (nodes != 0 && quorums_are_met(cluster, judging->system, nodes, stretch->from, stretch->until)) {
            return nodes;
        }
    }
    return 0;
}

/* Adds the faults that begin before `until`, from the occurrence `*next` on. False: the stretch has no quorum then. */
static bool extend(const struct judging *judging, sim_time until, uint32_t *next, struct stretch *stretch) {
    const struct cluster *cluster = judging->question->cluster;
    stretch->until = until;
    for (; *next < cluster_occurrence_count(cluster) && cluster_occurrence(cluster, *next)->start < until; (*next)++) {
        if (!add_harm(judging, cluster_occurrence(cluster, *next), stretch)) {
            return false;
        }
    }
    for (uint32_t i = 0; i < judging->boot_count; i++) {
        const struct long_boot *it = &judging->boots[i];
        if (it->began < until && it->ended > stretch->from) {
            stretch->down |= UINT64_C(1) << it->node;
        }
    }
    if (!is_direct(judging) && (stretch->down & ~judging->nodes) != 0) {
        return false;
    }
    stretch->quorum = find_quorum(judging, stretch);
    return stretch->quorum != 0;
}

static void mark_cut_clients(const struct judging *judging, const struct stretch *stretch) {
    const struct cluster *cluster = judging->question->cluster;
    const uint32_t clients = cluster_configuration(cluster)->client_count;
    memset(judging->is_cut_off, 0, clients * sizeof *judging->is_cut_off);
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        if (it->client_cuts == NULL || it->start >= stretch->until || it->end <= stretch->from) {
            continue;
        }
        for (uint32_t client = 0; client < clients; client++) {
            /* A node that is cut off from the whole quorum is as good as down. */
            for (uint64_t left = it->client_cuts[client]; left != 0; left &= left - 1) {
                if ((stretch->quorum & ~it->cuts[__builtin_ctzll(left)]) != 0) {
                    judging->is_cut_off[client] = true;
                }
            }
        }
    }
}

/* ---- The verdict ---- */

static bool counts(const struct judging *judging, const struct operation *operation) {
    return operation->workload == judging->question->workload && evidence_is_asked(operation->kind) &&
           !judging->is_cut_off[operation->process] && !(judging->has_writes && operation_kinds[operation->kind].reads);
}

/* The attempts in a time without success, apart from its first moments. 0: clients did not keep trying. */
static uint64_t count_vain_attempts(const struct judging *judging, sim_time from, sim_time until) {
    const struct history *history = judging->question->history;
    sim_time first = SIM_NEVER;
    uint64_t late = 0;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < until; i++) {
        const struct operation *it = &history->operations[i];
        if (!counts(judging, it) || it->completed <= from) {
            continue;
        }
        if (first == SIM_NEVER) {
            first = it->invoked > from ? it->invoked : from;
        }
        if (it->completed - first >= judging->limit / 2 &&
            (it->completed < until || until - it->invoked >= judging->limit / 2)) {
            late += it->attempts;
        }
    }
    if (late < PROGRESS_LEAST_ASKED || late < judging->system->nodes || until - first <= judging->limit) {
        return 0;
    }
    return late;
}

/* The history does not say which nodes were asked. By bad luck, a few attempts may all go to nodes outside the quorum,
 * and wait there for their deadlines. */
static bool may_all_miss(const struct judging *judging, uint64_t quorum, uint64_t attempts) {
    const double outside = (double)__builtin_popcountll(judging->nodes & ~quorum) / judging->system->nodes;
    double chance = 1;
    for (uint64_t i = 0; i < attempts && chance > NEGLIGIBLE_CHANCE; i++) {
        chance *= outside;
    }
    return chance > NEGLIGIBLE_CHANCE;
}

/* How long clients may wait before they ask the quorum: at each other node once, and at their open breaker. */
static double longest_detour(const struct judging *judging, uint64_t quorum) {
    const struct call_policy *policy = judging->question->policy;
    const double at_breaker = policy->breaker.of_last > 0 ? (double)policy->breaker.length : 0;
    return __builtin_popcountll(judging->nodes & ~quorum) * (double)judging->attempt_timeout + at_breaker;
}

/* Whether the clients' own waiting left the quorum less than half of the limit in a time without success. An attempt
 * from before the stretch may have been lost anywhere. */
static bool may_have_waited(const struct judging *judging, const struct stretch *stretch, sim_time from,
                            sim_time until) {
    const struct history *history = judging->question->history;
    sim_time asked =
        judging->attempt_timeout < until - stretch->from ? stretch->from + judging->attempt_timeout : until;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < asked; i++) {
        const struct operation *it = &history->operations[i];
        if (counts(judging, it) && it->invoked >= stretch->from) {
            asked = it->invoked;
        }
    }
    asked = asked > from ? asked : from;
    return (double)(until - asked) <= longest_detour(judging, stretch->quorum) + (double)judging->limit / 2;
}

static void doubt_clients(const struct judging *judging, bool may_wait, struct check_result *result) {
    char timeout[VERDICT_TIME_BYTES];
    result->verdict = VERDICT_INCONCLUSIVE;
    result->detail[0] = '\0';
    if (may_wait) {
        verdict_add(result,
                    "clients were not served for a while, but they wait up to %s at a node that does not answer; give "
                    "them \"retries\" with a shorter \"timeout\"",
                    verdict_time(timeout, judging->attempt_timeout));
    } else {
        verdict_add(result, "clients were not served for a while, but their few attempts may all have missed the "
                            "quorum; add clients, or shorten their timeouts");
    }
}

static void accuse(const struct judging *judging, uint64_t quorum, sim_time from, sim_time until,
                   struct check_result *result) {
    [[gnu::cleanup(text_free)]] struct text names = {};
    char began[VERDICT_TIME_BYTES], ended[VERDICT_TIME_BYTES], limit[VERDICT_TIME_BYTES];
    const node_id first = judging->system->first_node;
    for (uint64_t left = quorum; left != 0; left &= left - 1) {
        const char *before = left == quorum ? "" : (left & (left - 1)) != 0 ? ", " : " and ";
        text_add(&names, "%s%s", before, cluster_name(judging->question->cluster, (node_id)__builtin_ctzll(left)));
    }
    result->detail[0] = '\0'; /* an earlier doubt */
    verdict_violate(result, VIOLATION_STUCK, from + judging->limit);
    verdict_name_node(result, NODE_NONE, from);
    verdict_add(result, "no %s succeeded from %s to %s, although %s were up and reached each other; the limit is %s",
                judging->has_writes ? "write" : "operation", verdict_time(began, from), verdict_time(ended, until),
                names.bytes, verdict_time(limit, judging->limit));
    const struct check_question *question = judging->question;
    if (until == world_now(cluster_world(question->cluster))) { /* otherwise the nodes have moved on */
        const uint32_t system = cluster_system_of(question->cluster, first);
        stuck_nodes_describe(question->cluster, system,
                             question->invariants != NULL ? question->invariants[system] : NULL,
                             stuck_nodes_are_deciding(question->cluster, question->measures, system), result);
    }
}

static void judge_stretch(const struct judging *judging, const struct stretch *stretch, struct check_result *result) {
    const struct history *history = judging->question->history;
    size_t count = 0;
    mark_cut_clients(judging, stretch);
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked < stretch->until; i++) {
        const struct operation *it = &history->operations[i];
        if (counts(judging, it) && it->completed >= stretch->from) {
            result->looked_at++;
            if (it->outcome == OUTCOME_OK && it->completed < stretch->until) {
                judging->successes[count++] = it->completed;
            }
        }
    }
    sort_integers(judging->successes, count);
    judging->successes[count] = stretch->until;
    sim_time last = stretch->from;
    for (size_t i = 0; i <= count; last = judging->successes[i++]) {
        if (judging->successes[i] - last <= judging->limit) {
            continue;
        }
        const uint64_t attempts = count_vain_attempts(judging, last, judging->successes[i]);
        const bool may_miss = may_all_miss(judging, stretch->quorum, attempts);
        if (!may_miss && !may_have_waited(judging, stretch, last, judging->successes[i])) {
            accuse(judging, stretch->quorum, last, judging->successes[i], result);
            return;
        }
        if (attempts > 0) {
            doubt_clients(judging, !may_miss, result);
        }
    }
}

/* As progress_list_changes, and also each time at which a node takes other voters. */
static sim_time *list_changes(const struct judging *judging, sim_time end) {
    sim_time *of_faults = progress_list_changes(judging->question->cluster, end);
    if (!judging->follows_voters) {
        return of_faults;
    }
    uint32_t note_count;
    const struct voters_note *notes = cluster_voters(judging->question->cluster, &note_count);
    size_t count = 0;
    while (of_faults[count] < end) {
        count++;
    }
    sim_time *changes = memory_new(count + note_count + 1, sizeof *changes);
    memcpy(changes, of_faults, count * sizeof *changes);
    free(of_faults);
    for (uint32_t i = 0; i < note_count && notes[i].at < end; i++) {
        changes[count++] = notes[i].at;
    }
    sort_integers(changes, count);
    changes[count] = end;
    return changes;
}

/* Judges the longest stretch from each change on, unless an earlier one contains it. */
static void judge_stretches(const struct judging *judging, struct check_result *result) {
    const struct cluster *cluster = judging->question->cluster;
    const sim_time now = cluster_measured_until(cluster);
    sim_time *changes = list_changes(judging, now), from = 0, reached = 0;
    size_t end = 0;
    uint32_t first = 0;
    for (size_t next = 0; reached < now && from < now && result->verdict != VERDICT_VIOLATED; from = changes[next++]) {
        struct stretch longest = {0};
        while (first < cluster_occurrence_count(cluster) &&
               is_over(judging, cluster_occurrence(cluster, first), from)) {
            first++;
        }
        struct stretch longer = {.from = from};
        uint32_t occurrence = first;
        for (end = end > next ? end : next; reached < now && extend(judging, changes[end], &occurrence, &longer);
             end++) {
            longest = longer;
            reached = longer.until;
        }
        if (longest.until - longest.from > judging->limit) {
            judge_stretch(judging, &longest, result);
        }
    }
    free(changes);
}

static sim_time end_of(const struct judging *judging, const struct fault_occurrence *it) {
    const struct cluster *cluster = judging->question->cluster;
    const enum fault_kind kind = cluster_configuration(cluster)->faults[it->fault].kind;
    const sim_time now = cluster_measured_until(cluster);
    return it->end < now && !is_unknown_change(judging, kind) ? it->end : now;
}

/* The fault of another kind that lasted longest, if that was longer than the limit; NULL: none. */
static const struct fault_occurrence *find_unjudged(const struct judging *judging, sim_time *length) {
    const struct cluster *cluster = judging->question->cluster;
    const struct fault_occurrence *longest = NULL;
    *length = judging->limit;
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        const enum fault_kind kind = cluster_configuration(cluster)->faults[it->fault].kind;
        const bool is_followed = fault_kinds[kind].acts_on == FAULT_ON_MEMBERS && judging->follows_voters;
        if (!is_judged_fault(kind) && !is_followed && !changes_lost_voter(judging, it, kind) &&
            end_of(judging, it) - it->start > *length) {
            *length = end_of(judging, it) - it->start;
            longest = it;
        }
    }
    return longest;
}

/* Whether clients went unserved for longer than the limit during a fault that is not judged. */
static bool hides_silence(const struct judging *judging, const struct fault_occurrence *unjudged) {
    const struct stretch stretch = {
        .from = unjudged->start, .until = end_of(judging, unjudged), .quorum = judging->nodes};
    struct check_result result = {.verdict = VERDICT_HOLDS};
    judge_stretch(judging, &stretch, &result);
    return result.verdict != VERDICT_HOLDS;
}

bool majority_judge(const struct check_question *question, struct check_result *result) {
    const struct cluster_config *config = cluster_configuration(question->cluster);
    const struct system_config *system =
        &config->systems[majority_system(config->systems, config->system_count, question->system)];
    if (config->node_count > MOST_NODES) {
        verdict_add(result, "it judges at most %d nodes", MOST_NODES);
        return true;
    }
    if (!majority_clients_move(question->policy)) {
        verdict_add(result, "clients stay with one node; give them retries");
        return true;
    }
    const struct quorum_rule rule = majority_rule(system);
    const sim_time timeout = question->policy->retries.timeout, deadline = question->policy->deadline;
    struct judging judging = {.question = question,
                              .system = system,
                              .nodes = bits_from(system->first_node, system->nodes),
                              .voters = bits_from(system->first_node, rule.voters),
                              .quorum_size = rule.size,
                              .follows_voters = quorums_follow_voters(question->cluster, system),
                              .limit = question->within > 0 ? question->within : majority_usual_limit(system),
                              .attempt_timeout = timeout < deadline ? timeout : deadline,
                              .is_cut_off = memory_new(config->client_count, sizeof(bool)),
                              .successes = memory_new((size_t)question->history->count + 1, sizeof(sim_time))};
    for (uint32_t i = 0; i < question->history->count && !judging.has_writes; i++) {
        const struct operation *it = &question->history->operations[i];
        judging.has_writes = counts(&judging, it) && !operation_kinds[it->kind].reads;
    }
    judging.boots = cluster_long_boots(question->cluster, &judging.boot_count);
    judge_stretches(&judging, result);
    sim_time length;
    const struct fault_occurrence *unjudged = find_unjudged(&judging, &length);
    if (unjudged != NULL && result->verdict == VERDICT_HOLDS) {
        char time[VERDICT_TIME_BYTES];
        const bool is_silent = hides_silence(&judging, unjudged);
        if (is_silent) { /* the time that mattered gave it no chance to fail */
            verdict_set_chances(result, 0);
        }
        verdict_add(result, "%s are not judged, because of the fault %s%s", verdict_time(time, length),
                    config->faults[unjudged->fault].name, is_silent ? ", and clients went unserved in that time" : "");
    } else if (result->looked_at == 0) {
        char limit[VERDICT_TIME_BYTES];
        verdict_add(result, "no quorum was connected, and had clients, for more than %s",
                    verdict_time(limit, judging.limit));
    }
    free(judging.boots);
    free(judging.is_cut_off);
    free(judging.successes);
    return true;
}

bool majority_suits_lasting_fault(const struct check_question *question) {
    const struct cluster_config *config = cluster_configuration(question->cluster);
    if (count_replicas(&config->systems[majority_system(config->systems, config->system_count, question->system)]) <
        2) {
        return false;
    }
    for (uint32_t i = 0; i < cluster_occurrence_count(question->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(question->cluster, i);
        if (it->end == SIM_NEVER && is_judged_fault(config->faults[it->fault].kind)) {
            return true;
        }
    }
    return false;
}
