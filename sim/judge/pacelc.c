/* Collects the evidence for a run's PACELC label. */
#include "sim/judge/pacelc.h"

#include "sim/analysis/requests.h"
#include "sim/analysis/weak_reads.h"
#include "sim/check/data/timelines.h"
#include "sim/load/judged.h"
#include "sim/measure/time/interval.h"
#include "sim/run/checks/claimed.h"
#include "sim/statistics/statistics.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { SHORT_HISTORY = 50000 }; /* consistency levels are always judged up to this many operations */
/* Budget to judge one level in one window: a second or two. */
static const uint64_t level_steps = UINT64_C(20) * 1000 * 1000;

const char *const pacelc_windows[] = {"partition", "healing", "connected", WINDOW_NORMAL, NULL};

/* ---- Evidence ---- */

static uint64_t count_stopped(const struct run *run, uint32_t system) {
    uint64_t stopped = 0;
    bool *needed = arena_alloc(world_state(run->world), run->scenario->system_count * sizeof *needed);
    cluster_depend(run->cluster, system, needed);
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        stopped += needed[i] ? cluster_messages_cut(run->cluster, i) : 0;
    }
    return stopped;
}

static bool has_stayed_linearizable(const struct run *run) {
    bool holds = false;
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (strcmp(it->name, "linearizable") == 0 && it->result.verdict != VERDICT_HOLDS) {
            return false;
        }
        holds = holds || strcmp(it->name, "linearizable") == 0;
    }
    return holds;
}

/* A cache is only linearizable if the store behind it is. Only its scenario speaks for a user's program. */
static bool is_claimed(const struct run *run, uint32_t system) {
    if (claimed_by_author(run->scenario, system)) {
        return has_stayed_linearizable(run);
    }
    bool *reached = arena_alloc(world_state(run->world), run->scenario->system_count * sizeof *reached);
    const struct scenario calm = scenario_without_faults(run->scenario);
    cluster_reach(run->cluster, system, reached);
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        if (reached[i] && !claimed_by(&calm, i, "linearizable")) {
            return false;
        }
    }
    return !scenario_has_programs(&calm) && !claimed_is_bypassed(&calm, "linearizable");
}

static bool is_asked(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        const struct expectation *expectation = &run->scenario->expectations[i];
        if (expectation->kind == EXPECT_PACELC ||
            (expectation->kind == EXPECT_CHECK && strcmp(expectation->subject, "linearizable") == 0)) {
            return true;
        }
    }
    return false;
}

static void see_stale(const struct run *run, struct pacelc *pacelc, struct pacelc_window *of) {
    struct stale_reads stale = measures_stale_reads(run->measures, of->window, pacelc->system);
    struct estimate share = statistics_share_exact(stale.stale, stale.reads, 0.95);
    of->reads = stale.reads;
    of->stale_reads = stale.stale;
    of->stale_low = share.low;
    of->stale_high = share.high;
}

/* Whether the run's check has found one linearizable history that includes all these workloads, and no other. */
static bool is_found_linearizable(const struct run *run, const bool *workloads) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (strcmp(check->name, "linearizable") != 0 || check->about != NULL || check->workload == UINT16_MAX ||
            check->result.verdict != VERDICT_HOLDS) {
            continue;
        }
        bool is_same = true;
        for (uint32_t w = 0; w < run->scenario->workload_count; w++) {
            is_same = is_same && workloads[w] == (run->data.first[w] == check->workload);
        }
        if (is_same) {
            return true;
        }
    }
    return false;
}

/* Without the window and the state at the end. */
static struct level_question question_of(const struct run *run, const struct pacelc *pacelc) {
    const struct scenario *scenario = run->scenario;
    bool *workloads = arena_alloc(world_state(run->world), (scenario->workload_count + (size_t)1) * sizeof *workloads);
    bool *writers = arena_alloc(world_state(run->world), (scenario->workload_count + (size_t)1) * sizeof *writers);
    uint32_t keeper = cluster_keeper(run->cluster, pacelc->system);
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        workloads[w] = scenario->workloads[w].target == pacelc->system;
        writers[w] = cluster_keeper(run->cluster, scenario->workloads[w].target) == keeper;
    }
    return (struct level_question){
        .history = load_checker_history(run->load),
        .workloads = workloads,
        .writers = writers,
        .workload_count = scenario->workload_count,
        .max_steps = run->options.linear_steps != 0 ? run->options.linear_steps : level_steps,
        .is_linearizable = is_found_linearizable(run, writers),
    };
}

static bool are_same(const struct window *a, const struct window *b) {
    return a->count == b->count && memcmp(a->intervals, b->intervals, a->count * sizeof *a->intervals) == 0;
}

static void judge_levels(const struct run *run, struct pacelc *pacelc) {
    struct level_question question = question_of(run, pacelc);
    double divergent = 0;
    question.knows_end = measures_value_of(run->measures, pacelc->system, "divergent.keys",
                                           measures_find_window(run->measures, "all"), &divergent);
    question.agrees_at_end = question.knows_end && divergent <= 0;
    const struct pacelc_window *connected = &pacelc->windows[PACELC_CONNECTED];
    for (int w = 0; w < PACELC_WINDOW_COUNT; w++) {
        struct pacelc_window *of = &pacelc->windows[w];
        question.window = of->window;
        of->is_judged = of->window->count > 0;
        if (of->is_judged) {
            of->level = w == PACELC_NORMAL && are_same(of->window, connected->window) ? connected->level
                                                                                      : level_judge(&question);
        }
    }
}

static bool has_only_partitions(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        if (!fault_harms(run->scenario->faults[cluster_occurrence(run->cluster, i)->fault].kind, HARM_PARTITION)) {
            return false;
        }
    }
    return true;
}

static uint64_t count_lost_posts(const struct run *run, uint32_t system) {
    for (uint32_t w = 0; w < run->scenario->workload_count; w++) {
        const struct workload_config *workload = &run->scenario->workloads[w];
        if (workload->kind == WORKLOAD_FEED && workload->target == system) {
            return timelines_count_lost(
                &(struct check_question){.cluster = run->cluster,
                                         .history = run->data.history,
                                         .measures = run->measures,
                                         .system = run->data.system[w],
                                         .workload = run->data.first[w],
                                         .settles = load_settles(workload, run->scenario->duration)});
        }
    }
    return 0;
}

/* A failover also loses writes from before the partition. But if there are other faults, they may be to blame. */
static uint64_t count_lost(const struct run *run, uint32_t system, const struct window *troubled) {
    static const char *const metrics[] = {"write.lost", "messages.lost"};
    const struct window *window = has_only_partitions(run) ? measures_find_window(run->measures, "all") : troubled;
    uint64_t lost = has_only_partitions(run) ? count_lost_posts(run, system) : 0;
    for (size_t i = 0; i < sizeof metrics / sizeof metrics[0]; i++) {
        double value;
        lost += measures_value_of(run->measures, system, metrics[i], window, &value) ? (uint64_t)value : 0;
    }
    return lost;
}

static void see_consistency(const struct run *run, struct pacelc *pacelc) {
    struct intervals set = {0};
    bool is_stale = false;
    for (int w = PACELC_PARTITION; w <= PACELC_HEALING; w++) {
        const struct window *window = pacelc->windows[w].window;
        for (uint32_t i = 0; i < window->count; i++) {
            intervals_add(&set, window->intervals[i].from, window->intervals[i].until);
        }
        is_stale = is_stale || pacelc->windows[w].stale_reads > 0;
    }
    intervals_tidy(&set);
    const struct window troubled = {"troubled", set.items, set.count};
    struct level_question question = question_of(run, pacelc);
    question.window = &troubled;
    const enum verdict linear = is_stale ? VERDICT_VIOLATED : level_judge_linearizable(&question);
    pacelc->evidence.nonlinear_runs = linear == VERDICT_VIOLATED;
    pacelc->evidence.undecided_runs = linear == VERDICT_INCONCLUSIVE;
    pacelc->evidence.lost_writes = count_lost(run, pacelc->system, &troubled);
    intervals_free(&set);
}

static uint64_t count_unchecked(const struct partition_side *side) {
    uint64_t count = 0;
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        const enum operation_family family = operation_kinds[kind].family;
        if (family != FAMILY_REGISTERS && family != FAMILY_FEEDS && family != FAMILY_MESSAGES) {
            count += side->served[kind];
        }
    }
    return count;
}

static void see_partitions(const struct run *run, struct pacelc *pacelc) {
    struct pacelc_evidence *evidence = &pacelc->evidence;
    const struct partition_side *sides = measures_side(run->measures, 0);
    const uint32_t count = measures_side_count(run->measures);
    const struct side_writes writes = measures_side_writes(run->measures, pacelc->system);
    pacelc->worst = pacelc_add_sides(evidence, sides, count, pacelc->system);
    if (!claimed_by(run->scenario, pacelc->system, "linearizable")) {
        evidence->unasked_runs = 0; /* a claim that ends with these faults says nothing about such a side */
    }
    evidence->partitioned_runs = 1;
    evidence->messages_stopped = count_stopped(run, pacelc->system);
    evidence->split_keys = writes.split_keys;
    evidence->guarded_keys = writes.guarded_keys;
    evidence->refused_writes = writes.refused;
    evidence->two_writer_runs = writes.has_two_writers;
    evidence->partition_reads = pacelc->windows[PACELC_PARTITION].reads;
    evidence->partition_stale_reads = pacelc->windows[PACELC_PARTITION].stale_reads;
    for (uint32_t i = 0; i < count; i++) {
        evidence->unchecked_replies += sides[i].system == pacelc->system ? count_unchecked(&sides[i]) : 0;
    }
    see_consistency(run, pacelc);
}

static struct pacelc *make(const struct run *run, uint32_t system) {
    struct pacelc *pacelc = arena_alloc(world_state(run->world), sizeof *pacelc);
    *pacelc = (struct pacelc){.system = system, .worst = {.side = UINT32_MAX}};
    for (int w = 0; w < PACELC_WINDOW_COUNT; w++) {
        pacelc->windows[w].window = w == PACELC_NORMAL
                                        ? measures_normal_window(run->measures, system)
                                        : measures_find_window_of(run->measures, system, pacelc_windows[w]);
        see_stale(run, pacelc, &pacelc->windows[w]);
    }
    const struct normal_reads normal = measures_normal_reads(run->measures, system);
    pacelc->evidence = (struct pacelc_evidence){
        .available_at = run->scenario->pacelc_available,
        .runs = 1,
        .claiming_runs = is_claimed(run, system),
        .weak_read_runs = weak_reads_reach(run, system),
        .led_runs = run->scenario->systems[system].model->has_leader,
        .reads = pacelc->windows[PACELC_NORMAL].reads,
        .stale_reads = pacelc->windows[PACELC_NORMAL].stale_reads,
        .missed = normal.missed,
        .chances = normal.chances,
    };
    if (run_has_partition(run)) {
        see_partitions(run, pacelc);
    }
    pacelc->verdict = pacelc_judge(&pacelc->evidence);
    return pacelc;
}

const struct pacelc *pacelc_of_run(const struct run *run, uint32_t system) {
    if (run->result->pacelc == NULL) {
        run->result->pacelc =
            arena_alloc(world_state(run->world), run->scenario->system_count * sizeof *run->result->pacelc);
    }
    if (run->result->pacelc[system] == NULL) {
        run->result->pacelc[system] = make(run, system);
    }
    return run->result->pacelc[system];
}

const struct pacelc *pacelc_with_levels(const struct run *run, uint32_t system) {
    const bool is_new = !pacelc_of_run(run, system)->has_levels;
    if (is_new && (run_has_partition(run) || is_asked(run) || load_judged(run->load)->count <= SHORT_HISTORY)) {
        judge_levels(run, run->result->pacelc[system]);
        run->result->pacelc[system]->has_levels = true;
    }
    return run->result->pacelc[system];
}

struct run_expectation pacelc_judge_expectation(const struct run *run, struct run_expectation row) {
    const char *label = row.expectation->subject;
    const uint32_t system = run_called_system(run, 0);
    if (system == UINT32_MAX) {
        return row_inconclusive(row, (struct reason){.code = REASON_NO_CLIENTS});
    }
    const struct pacelc_verdict *verdict = &pacelc_of_run(run, system)->verdict;
    bool is_open;
    if (pacelc_has_label(verdict, label, &is_open)) {
        return row;
    }
    /* If one half of the label is undecided, the other half can still refute the expectation. */
    const bool tells_partition = label[0] == 'P' && label[1] != verdict->label[1] &&
                                 (is_open || verdict->partition != PACELC_PARTITION_UNDECIDED);
    const struct reason other = {
        REASON_OTHER_LABEL, .names = {verdict->label, tells_partition ? verdict->partition_why : verdict->else_why}};
    return is_open ? row_inconclusive(row, other) : row_violated(row, other);
}
