#include "sim/search/gameday/gameday.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/report/run_report.h"
#include "sim/run/words/names.h"
#include "sim/scenario/derive.h"
#include "sim/search/trial/trial.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- The scenario with some of its faults ---- */

static sim_time common_start(const struct scenario *scenario) {
    sim_time start = SIM_NEVER, tenth = scenario->warmup + (scenario->duration - scenario->warmup) / 10;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_config *fault = &scenario->faults[i];
        start =
            fault->schedule != FAULT_RANDOM && fault->at > scenario->warmup && fault->at < start ? fault->at : start;
    }
    return start == SIM_NEVER ? tenth : start;
}

static void begin_together(const struct scenario *scenario, struct fault_config *fault) {
    fault->length = fault->schedule == FAULT_RANDOM ? fault->mean_length : fault->length;
    fault->schedule = FAULT_ONCE;
    fault->at = common_start(scenario);
}

/* Where the scenario expects a violation, its checks have to hold, and its other expectations are left out. */
static void expect_checks_to_hold(struct scenario *chosen) {
    struct expectation *kept = arena_alloc(&chosen->arena, chosen->expectation_count * sizeof *kept);
    uint32_t count = 0;
    for (uint32_t i = 0; i < chosen->expectation_count; i++) {
        struct expectation it = chosen->expectations[i];
        if (it.is_violated) { /* the scenario may expect this in only some seeds; here the check counts in every run */
            it.is_violated = false;
            it.seed_first = it.seed_last = 0;
        }
        if (it.kind == EXPECT_CHECK) {
            kept[count++] = it;
        }
    }
    chosen->expectations = kept;
    chosen->expectation_count = count;
}

uint32_t gameday_repairs(const struct scenario *scenario) {
    uint32_t repairs = 0;
    for (uint32_t i = 0; i < scenario->fault_count && i < GAMEDAY_MOST_FAULTS; i++) {
        repairs |= (uint32_t)(scenario->faults[i].kind == FAULT_RESTART) << i;
    }
    return repairs;
}

uint32_t gameday_fault_count(const struct scenario *scenario) {
    return scenario->fault_count - (uint32_t)__builtin_popcount(gameday_repairs(scenario));
}

/* A fault that is moved would leave such a window, or pass its restart. */
bool gameday_keeps_times(const struct scenario *scenario) {
    if (gameday_repairs(scenario) != 0) {
        return true;
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->window == NULL && it->until != 0 && it->from > common_start(scenario)) {
            return true;
        }
    }
    return false;
}

static struct scenario *choose(const struct scenario *scenario, const struct gameday_set *set, bool keeps_times) {
    const uint32_t kept = set->faults != 0 ? set->faults | gameday_repairs(scenario) : 0;
    bool keeps[GAMEDAY_MOST_FAULTS];
    for (uint32_t i = 0; i < GAMEDAY_MOST_FAULTS; i++) {
        keeps[i] = (kept >> i & 1) != 0;
    }
    struct scenario *chosen = derive_with_faults(scenario, keeps);
    chosen->resolved = scenario->resolved; /* findings ask it which products the systems are like */
    if (scenario_expects_violation(scenario)) {
        expect_checks_to_hold(chosen);
    } else if (!keeps_times) {
        struct fault_config *moved = arena_alloc(&chosen->arena, chosen->fault_count * sizeof *moved);
        for (uint32_t i = 0; i < chosen->fault_count; i++) {
            moved[i] = chosen->faults[i];
            begin_together(scenario, &moved[i]);
        }
        chosen->faults = moved;
    }
    return chosen;
}

/* ---- One run ---- */

struct set_result {
    bool is_broken, has_touched, has_judged, is_undecided, is_in_turn, may_hide_loss;
    double failed, lost_writes;
    char why[GAMEDAY_DETAIL_BYTES], unchecked[GAMEDAY_DETAIL_BYTES];
    struct findings findings;
};

static void describe(const struct run *run, const struct run_finding *finding, struct set_result *one) {
    struct text text = {0};
    for (uint32_t i = 0; i < run->result->check_count && text.length == 0; i++) {
        if (run_check_is_unexpected(&run->result->checks[i])) {
            const struct check_detail detail = check_detail_with_names(run, &run->result->checks[i]);
            text_add(&text, "%s: %.*s", run->result->checks[i].label, detail.first_line, detail.text);
        }
    }
    for (uint32_t i = 0; i < run->result->expectation_count && text.length == 0; i++) {
        if (run->result->expectations[i].verdict == VERDICT_VIOLATED) {
            expectation_outcome(&run->result->expectations[i], &text);
        }
    }
    if (text.length == 0 && finding != NULL) {
        text_add(&text, "%s: %s", finding_kinds[finding->fact.kind].name, finding_words(finding).text);
    }
    snprintf(one->why, sizeof one->why, "%s", text.bytes != NULL ? text.bytes : "");
    text_free(&text);
}

/* Notes whether anything had a verdict, and the first expectation or violated claim that had none. */
static void note_scope(const struct run *run, struct set_result *one) {
    struct text text = {0};
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        if (judged->verdict != VERDICT_INCONCLUSIVE) {
            one->has_judged = true;
        } else if (text.length == 0 && judged->expectation->kind != EXPECT_SOMETIMES) {
            one->is_undecided = true;
            expectation_outcome(judged, &text);
        }
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        one->has_judged |= run->result->checks[i].is_claim;
    }
    if (result_missing_evidence(run->result) != NULL) {
        one->is_undecided = true;
        text_add(&text, "%sthe models' claims (%s)", text.length > 0 ? "; " : "", missing_evidence_words(run).text);
    }
    for (uint32_t i = 0; i < run->result->unchecked_count && text.length == 0; i++) {
        if (run->result->unchecked[i].is_excused) {
            text_add(&text, "%s (%s)", run->result->unchecked[i].name,
                     unchecked_claim_words(&run->result->unchecked[i]).text);
        }
    }
    snprintf(one->unchecked, sizeof one->unchecked, "%s", text.bytes != NULL ? text.bytes : "");
    text_free(&text);
}

struct trying {
    const struct scenario *scenario;
    const struct gameday_options *options;
    struct gameday_set *sets; /* of one size */
    uint64_t seeds, done, runs;
    bool lacks_memory;
};

static struct set_result try_set(const struct scenario *scenario, const struct gameday_set *set, uint64_t seed,
                                 bool keeps_times) {
    struct scenario *chosen = choose(scenario, set, keeps_times);
    struct set_result one = {0};
    chosen->seed = seed;
    trial_watch();
    struct run_report *report = memory_new(1, sizeof *report);
    struct run *run =
        evaluate(chosen, &(struct run_options){.checks = scenario_expects_violation(scenario) ? CHECKS_NO_CLAIMS : 0},
                 &(struct evaluation_plan){.control = CONTROL_IF_NEEDED});
    run_report_take(run, NULL, report);
    one.findings = report->findings;
    one.is_broken = result_verdict(run->result) == VERDICT_VIOLATED;
    one.has_judged = one.is_broken;
    one.failed = report->cells.without_faults.share;
    for (uint32_t i = 1; i < report->cells.period_count; i++) {
        const struct cell total = cells_total(&report->cells.periods[i]);
        one.failed = fmax(one.failed, cell_failed_share(&total));
    }
    const struct run_finding *loss = findings_find(&one.findings, FINDING_WRITES_LOST);
    const bool is_hidden = loss != NULL && loss->detail.text[0] != '\0';
    one.lost_writes = loss != NULL && !is_hidden ? loss->fact.value : 0;
    one.may_hide_loss = !one.is_broken && is_hidden;
    note_scope(run, &one);
    const struct run_finding *idle = findings_find(&one.findings, FINDING_IDLE_FAULT);
    if (set->is_whole && !one.is_undecided && idle != NULL && idle->fact.level == FINDING_DOUBT) {
        one.is_undecided = true;
        snprintf(one.unchecked, sizeof one.unchecked, "the fault \"%.60s\", which tested nothing", idle->subject.text);
    }
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        one.has_touched = one.has_touched || fault_touched_total(&chosen->faults[occurrence->fault], occurrence) > 0;
    }
    if (one.is_broken) {
        describe(run, run_report_first_failure(report), &one);
    }
    free(report);
    run_free(run);
    scenario_free(chosen);
    return one;
}

/* Whether two faults of the set have different times. One may prepare the harm that the other does. */
static bool has_order(const struct scenario *scenario, const struct gameday_set *set) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if ((set->faults >> i & 1) != 0 && first != SIM_NEVER && scenario->faults[i].at != first) {
            return true;
        }
        first = (set->faults >> i & 1) != 0 ? scenario->faults[i].at : first;
    }
    return false;
}

static int try_one(void *context, uint64_t task, struct text *out) {
    const struct trying *trying = context;
    const struct scenario *scenario = trying->scenario;
    const struct gameday_set *set = &trying->sets[task / trying->seeds];
    const uint64_t seed = trying->options->first + task % trying->seeds;
    const bool keeps_times = set->is_whole || gameday_keeps_times(scenario) || scenario_expects_violation(scenario);
    struct set_result one = try_set(scenario, set, seed, keeps_times);
    if (!one.is_broken && !keeps_times && set->size == 2 && seed == trying->options->first &&
        has_order(scenario, set)) {
        const struct set_result in_turn = try_set(scenario, set, seed, true);
        if (in_turn.is_broken) {
            one = in_turn;
            one.is_in_turn = true;
        }
    }
    text_add_bytes(out, (const char *)&one, sizeof one);
    return 0;
}

static void pool_findings(struct gameday_set *set, const struct findings *more) {
    struct findings *pool = memory_new(1, sizeof *pool);
    if (set->findings != NULL) {
        findings_pool(pool, set->findings);
    }
    findings_pool(pool, more);
    free(set->findings);
    set->findings = findings_copy(pool);
    free(pool);
}

static bool record_set_result(void *context, const struct worker_result *result) {
    struct trying *trying = context;
    struct gameday_set *set = &trying->sets[result->task / trying->seeds];
    uint64_t seed = trying->options->first + result->task % trying->seeds;
    struct set_result one = {.is_broken = true, .has_touched = true, .has_judged = true};
    if (worker_lacked_memory(result)) {
        trying->lacks_memory = true;
        return false;
    }
    if (result->length == sizeof one) {
        memcpy(&one, result->bytes, sizeof one);
    } else {
        snprintf(one.why, sizeof one.why, "the run crashed: %s",
                 result->note[0] != '\0' ? result->note : strsignal(result->signal));
    }
    if (one.is_broken && (set->broken == 0 || seed < set->seed)) {
        memcpy(set->why, one.why, sizeof set->why);
        set->seed = seed;
        set->is_in_turn = one.is_in_turn;
    }
    if (one.unchecked[0] != '\0' && (set->unchecked[0] == '\0' || seed < set->unchecked_seed)) {
        memcpy(set->unchecked, one.unchecked, sizeof set->unchecked);
        set->unchecked_seed = seed;
    }
    set->broken += one.is_broken;
    set->failed = fmax(set->failed, one.failed);
    pool_findings(set, &one.findings);
    set->may_hide_loss |= one.may_hide_loss;
    set->lost_writes = fmax(set->lost_writes, one.lost_writes);
    set->is_idle = set->is_idle && !one.has_touched;
    set->is_open = set->is_open || !one.has_judged;
    set->is_undecided = set->is_undecided || one.is_undecided;
    trying->done++;
    if (trying->options->progress != NULL) {
        trying->options->progress(trying->done, trying->runs, set->size);
    }
    return true;
}

/* ---- Sets ---- */

static bool holds_broken(const struct gameday *day, uint32_t faults) {
    for (uint32_t i = 0; i < day->count; i++) {
        if (day->sets[i].broken > 0 && (day->sets[i].faults & faults) == day->sets[i].faults) {
            return true;
        }
    }
    return false;
}

static void add_sets(struct gameday *day, const struct scenario *scenario, uint32_t faults, uint32_t next,
                     uint32_t missing) {
    if (missing == 0) {
        day->sets = memory_grow(day->sets, day->count, sizeof *day->sets);
        day->sets[day->count++] = (struct gameday_set){
            .faults = faults, .size = (uint32_t)__builtin_popcount(faults), .is_idle = faults != 0};
        return;
    }
    for (uint32_t i = next; i + missing <= scenario->fault_count; i++) {
        uint32_t with = faults | 1u << i;
        if (scenario->faults[i].kind != FAULT_RESTART && !holds_broken(day, with)) {
            add_sets(day, scenario, with, i + 1, missing - 1);
        }
    }
}

/* Returns true if one of the sets broke. */
static bool try_sets(const struct scenario *scenario, const struct gameday_options *options, struct gameday_set *sets,
                     uint32_t count, uint64_t seeds, bool *lacks_memory) {
    struct trying trying = {
        .scenario = scenario, .options = options, .sets = sets, .seeds = seeds, .runs = count * seeds};
    bool is_broken = false;
    workers_run(trying.runs, options->jobs, try_one, record_set_result, &trying);
    *lacks_memory = trying.lacks_memory;
    for (uint32_t i = 0; i < count; i++) {
        is_broken = is_broken || sets[i].broken > 0;
    }
    return is_broken;
}

/* Keeps only the sets that broke: the others were not tried with all seeds. */
static void keep_broken(struct gameday *day, uint32_t first) {
    uint32_t kept = first;
    for (uint32_t i = first; i < day->count; i++) {
        if (day->sets[i].broken > 0) {
            day->sets[kept++] = day->sets[i];
        }
    }
    day->count = kept;
    day->is_stopped = true;
}

struct gameday gameday_run(const struct scenario *scenario, const struct gameday_options *options) {
    struct gameday day = {0};
    bool is_broken = false;
    for (uint32_t size = 0; size <= options->most && size <= gameday_fault_count(scenario) && !day.lacks_memory;
         size++) {
        if (is_broken && (size > options->least || day.sets[0].broken > 0)) {
            break;
        }
        uint32_t first = day.count;
        add_sets(&day, scenario, 0, 0, size);
        is_broken = try_sets(scenario, options, &day.sets[first], day.count - first, options->last - options->first + 1,
                             &day.lacks_memory) ||
                    is_broken;
        if (stop_signal() != 0) {
            keep_broken(&day, first);
            return day;
        }
        day.tried = size;
    }
    if (!is_broken && !day.lacks_memory) {
        day.whole = (struct gameday_set){
            .faults = UINT32_MAX, .size = scenario->fault_count, .is_whole = true, .is_idle = true};
        try_sets(scenario, options, &day.whole, 1, 1, &day.lacks_memory);
    }
    return day;
}

struct findings *gameday_steady_findings(const struct scenario *scenario, const struct gameday_options *options) {
    struct findings *findings = memory_new(1, sizeof *findings);
    struct gameday_set steady = {.is_whole = true};
    bool lacks_memory;
    try_sets(scenario, options, &steady, 1, options->last - options->first + 1, &lacks_memory);
    for (uint32_t i = 0; steady.findings != NULL && i < steady.findings->count; i++) {
        const struct run_finding *it = &steady.findings->items[i];
        findings->runs = steady.findings->runs;
        if (it->fact.kind != FINDING_VIOLATED && it->fact.kind != FINDING_UNDECIDED) {
            findings_pool_one(findings, it);
        }
    }
    free(steady.findings);
    return findings;
}

void gameday_free(struct gameday *day) {
    for (uint32_t i = 0; i < day->count; i++) {
        free(day->sets[i].findings);
    }
    free(day->whole.findings);
    free(day->sets);
    *day = (struct gameday){0};
}

const struct gameday_set *gameday_first_broken(const struct gameday *day) {
    for (uint32_t i = 0; i < day->count; i++) {
        if (day->sets[i].broken > 0) {
            return &day->sets[i];
        }
    }
    return day->whole.broken > 0 ? &day->whole : NULL;
}

bool gameday_is_undecided(const struct gameday_set *set) {
    return set->broken == 0 && set->is_undecided && (set->is_whole || (set->size > 0 && !set->is_idle));
}

const struct gameday_set *gameday_first_undecided(const struct gameday *day) {
    for (uint32_t i = 0; i < day->count; i++) {
        if (gameday_is_undecided(&day->sets[i])) {
            return &day->sets[i];
        }
    }
    return gameday_is_undecided(&day->whole) ? &day->whole : NULL;
}

void gameday_add_names(const struct scenario *scenario, uint32_t faults, struct text *out) {
    const char *separator = "";
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if ((faults >> i & 1) != 0) {
            text_add(out, "%s%s", separator, scenario->faults[i].name);
            separator = " + ";
        }
    }
}

struct gameday_options gameday_usual_options(const struct scenario *scenario, uint32_t jobs) {
    return (struct gameday_options){.first = scenario->seed,
                                    .last = scenario->seed <= UINT64_MAX - 2 ? scenario->seed + 2 : UINT64_MAX,
                                    .least = 2,
                                    .most = 3,
                                    .jobs = jobs};
}
