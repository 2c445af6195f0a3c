#include "sim/diagnose/limiting_setting.h"

#include "sim/analysis/analysis.h"
#include "sim/base/memory.h"
#include "sim/diagnose/curable.h"
#include "sim/diagnose/limit_setting.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/effects.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MOST_SUSPECTS = 16, STEPS = 3 };

struct suspect {
    struct limit_hits hits; /* of the whole run, with the words of the hit that needed most */
    struct limit_setting setting;
    uint64_t findings; /* a bit for each one that it may have caused */
};

struct limit_search {
    const struct analysis *analysis;
    const struct run_result *result;
    uint32_t finding_count; /* of its first ones, which fit into a set */
    struct limiting_setting *limits;
    struct fault_periods periods;
    struct suspect suspects[MOST_SUSPECTS];
    uint32_t count;
    uint64_t removed; /* a bit for each finding that is gone if its limit is raised */
    bool is_refused;  /* the planner makes no more runs */
};

/* ---- Comparing two runs ---- */

/* The reruns have the same systems and expectations, but may have other rows of checks. */
static bool is_same_violation(const struct run_result *one, const struct finding *of_one,
                              const struct run_result *other, const struct finding *of_other) {
    if (of_one->form != of_other->form) {
        return false;
    }
    return of_one->form == FOUND_CHECK
               ? text_is_same(one->checks[of_one->index].label, other->checks[of_other->index].label)
               : of_one->index == of_other->index;
}

/* The same kind of finding in the same period, and for a violation the same one; nullptr: there is none. */
static const struct finding *find_alike(const struct run_result *in, const struct run_result *of,
                                        const struct finding *finding) {
    for (uint32_t i = 0; i < in->finding_count; i++) {
        const struct finding *it = &in->findings[i];
        if (it->kind == finding->kind && it->period == finding->period &&
            (it->kind != FINDING_VIOLATED || is_same_violation(in, it, of, finding))) {
            return it;
        }
    }
    return nullptr;
}

static sim_time first_leader_at(const struct run *run, uint32_t system) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (cluster_system_of(run->cluster, it->leader) == system) {
            return it->from;
        }
    }
    return SIM_NEVER;
}

uint32_t count_early_faults(const struct run *run) {
    sim_time ready = 0;
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const sim_time elected = run->scenario->systems[i].model->has_leader ? first_leader_at(run, i) : 0;
        ready = elected > ready ? elected : ready;
    }
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[it->fault];
        count += (fault->schedule == FAULT_ONCE ? fault->at : it->start) <= ready; /* it may have waited for a leader */
    }
    return count;
}

/* ---- Suspects ---- */

static bool is_excused_by_timeout(const struct run *run) {
    for (const struct unchecked_claim *it = run->result->unchecked;
         it < run->result->unchecked + run->result->unchecked_count; it++) {
        if (it->is_excused && (it->reason.code == REASON_SLOW_ROUND_TRIP || it->reason.code == REASON_SLOW_MESSAGE ||
                               it->reason.code == REASON_SLOW_SYNC || it->reason.code == REASON_SLOW_SERVICE)) {
            return true;
        }
    }
    return false;
}

/* Any further change would let it go. */
static bool is_missing_effect(const struct run *run, const struct finding *finding) {
    return finding->form == FOUND_EXPECTATION &&
           effects_may_go(run->scenario, run->result->expectations[finding->index].expectation);
}

static bool may_have_limit(const struct limit_search *search, const struct finding *finding) {
    switch (finding->kind) {
    case FINDING_VIOLATED:
        return !curable_is_unsafe(finding) && !is_missing_effect(search->analysis->run, finding);
    case FINDING_EXCUSED:
        return is_excused_by_timeout(search->analysis->run);
    case FINDING_WORK_LOST:
    case FINDING_WORK_DOUBLED: /* after a fault, a longer timeout would only put that off until the run has ended */
        return finding->level != FINDING_NOTE && search->periods.count == 0;
    case FINDING_NEEDLESS_FAILOVER:
    case FINDING_REPLICA_LAGS:
    case FINDING_UNFINISHED_FAULT:
    case FINDING_BACKLOG_GROWS:
    case FINDING_NO_RECOVERY:
    case FINDING_FAILS_WITHOUT_FAULT:
        return finding->level != FINDING_NOTE;
    default:
        return finding->level != FINDING_NOTE && finding_kinds[finding->kind].denies_service && !finding->lacks_quorum;
    }
}

/* What a fault has caused can last until the next one. */
static struct interval time_of_finding(const struct limit_search *search, const struct finding *finding) {
    const struct fault_periods *periods = &search->periods;
    if (finding->period == NORMAL_PERIOD) {
        return (struct interval){0, SIM_NEVER};
    }
    const struct fault_period *own = &periods->items[finding->period - 1];
    const bool has_next = finding->period != periods->count && finding->period < periods->count + periods->phase_count;
    return (struct interval){own->from, has_next ? own[1].from : SIM_NEVER};
}

static bool is_same_limit(const struct limit_hits *one, const struct limit_hits *other) {
    return one->kind == other->kind && one->owner == other->owner && text_is_same(one->parameter, other->parameter);
}

/* The sum of a limit's hits in that time. It has the words of the hit that needed most, or else of the commonest. */
static struct limit_hits sum_hits(struct hit_list list, const struct limit_hits *limit, struct interval time) {
    struct limit_hits sum = {.count = 0};
    uint32_t count = 0;
    for (const struct limit_hits *it = list.items; it < list.items + list.count; it++) {
        if (it->at + list.grain > time.from && it->at < time.until && is_same_limit(it, limit)) {
            count += it->count;
            if (it->needed != sum.needed ? it->needed > sum.needed : it->count > sum.count) {
                sum = *it;
            }
        }
    }
    sum.count = count;
    return sum;
}

/* The control run has the phases too, and it shows the trouble that needs no fault. */
static bool is_of_faults(const struct limit_search *search, const struct finding *finding) {
    const bool is_in_control = finding->kind == FINDING_FAILS_WITHOUT_FAULT ||
                               (finding->kind == FINDING_BACKLOG_GROWS && search->analysis->backlog.is_in_control);
    return !is_in_control && finding->period <= search->periods.count;
}

static uint64_t find_touched(const struct limit_search *search, const struct limit_hits *limit) {
    uint64_t touched = 0;
    for (uint32_t i = 0; i < search->finding_count; i++) {
        const struct finding *finding = &search->result->findings[i];
        if (may_have_limit(search, finding)) {
            const struct interval time = time_of_finding(search, finding);
            const bool is_compared = is_of_faults(search, finding);
            const uint32_t usual = is_compared ? sum_hits(search->analysis->control.hits, limit, time).count : 0;
            touched |= (uint64_t)(sum_hits(search->analysis->hits, limit, time).count > usual) << i;
        }
    }
    return touched;
}

/* More patient clients would hide most limits of a system, so they come last. */
static bool is_likelier(const struct suspect *one, const struct suspect *other) {
    if (one->hits.kind != other->hits.kind) {
        return one->hits.kind < other->hits.kind;
    }
    if ((one->hits.needed > 0) != (other->hits.needed > 0)) {
        return one->hits.needed > 0;
    }
    if (one->setting.is_written != other->setting.is_written) {
        return one->setting.is_written;
    }
    return one->hits.count > other->hits.count;
}

/* Patient clients would only hide a growing backlog until the run ends. But a short timeout can cause one. */
static bool hides_overload(const struct analysis *analysis, const struct limit_hits *limit) {
    return analysis->backlog.is_in_run && limit->kind == HIT_BY_CLIENT &&
           !text_is_same(limit->parameter, "retries.timeout");
}

static void list_suspects(struct limit_search *search) {
    const struct hit_list list = search->analysis->hits;
    struct limit_hits seen[MOST_SUSPECTS];
    uint32_t seen_count = 0;
    for (const struct limit_hits *it = list.items; it < list.items + list.count && seen_count < MOST_SUSPECTS; it++) {
        bool is_new = it->kind != HIT_RETRIED && !hides_overload(search->analysis, it);
        for (uint32_t i = 0; i < seen_count && is_new; i++) {
            is_new = !is_same_limit(&seen[i], it);
        }
        if (!is_new) {
            continue;
        }
        seen[seen_count++] = *it;
        struct suspect suspect = {.hits = sum_hits(list, it, (struct interval){0, SIM_NEVER}),
                                  .findings = find_touched(search, it)};
        if (suspect.findings != 0 && limit_setting_find(search->analysis->run->scenario, it, &suspect.setting)) {
            uint32_t at = search->count++;
            for (; at > 0 && is_likelier(&suspect, &search->suspects[at - 1]); at--) {
                search->suspects[at] = search->suspects[at - 1];
            }
            search->suspects[at] = suspect;
        }
    }
}

/* ---- Trials ---- */

static int64_t round_up(double value) { /* to two digits */
    int64_t unit = 1;
    while (value > 100 * (double)unit) {
        unit *= 10;
    }
    return (int64_t)ceil(value / (double)unit) * unit;
}

/* Too long a timeout has a price of its own, so times grow in smaller steps. */
static int64_t choose_value(const struct suspect *suspect, int step) {
    static const double of_times[STEPS] = {3, 10, 30}, of_amounts[STEPS] = {5, 25, 250},
                        of_needs[STEPS] = {1.25, 2.5, 10};
    const struct limit_hits *hits = &suspect->hits;
    double factor = suspect->setting.unit == UNIT_SECONDS ? of_times[step] : of_amounts[step];
    if (hits->needed > 0 && hits->allowed > 0) {
        factor = of_needs[step] * (double)hits->needed / (double)hits->allowed;
    }
    const double value = factor * (double)(suspect->setting.value > 0 ? suspect->setting.value : 1);
    const int64_t rounded = value < (double)suspect->setting.most ? round_up(value) : INT64_MAX;
    return rounded < suspect->setting.most ? rounded : suspect->setting.most;
}

/* Another setting may bound this one, so it tries smaller values too. NULL: none is valid. */
static struct scenario *raise_limit(const struct scenario *scenario, const struct suspect *suspect, int64_t *value) {
    enum { TRIES = 3 };
    for (int i = 0; i < TRIES && suspect->setting.value < *value; i++) {
        const struct phrase set = limit_setting_write(&suspect->setting, *value);
        struct scenario *raised = derive_with_settings(scenario, &(const char *){set.text}, 1, NULL);
        if (raised != NULL) {
            raised->seed = scenario->seed;
            return raised;
        }
        *value = round_up((double)(suspect->setting.value + *value) / 2);
    }
    return NULL;
}

/* Whether the other run has a new warning that is no milder than the finding. */
static bool has_other_trouble(const struct run_result *before, const struct run_result *after,
                              const struct finding *finding) {
    for (const struct finding *it = after->findings; it < after->findings + after->finding_count; it++) {
        const bool is_price = finding->kind == FINDING_NEEDLESS_FAILOVER; /* requests wait for the slow leader */
        const bool is_milder = finding_kinds[it->kind].denies_service && (is_price || finding_is_worse(finding, it));
        if (it->level != FINDING_NOTE && !is_milder && find_alike(before, after, it) == NULL) {
            return true;
        }
    }
    return false;
}

/* A request that a stop holds up needs as long as that stop. */
static struct limit_hits hits_of_finding(const struct limit_search *search, const struct suspect *suspect,
                                         const struct finding *finding) {
    struct limit_hits hits = sum_hits(search->analysis->hits, &suspect->hits, time_of_finding(search, finding));
    const struct outage *stop = &search->analysis->cells.periods[finding->period].stop;
    if (hits.kind == HIT_BY_CLIENT && text_is_same(hits.parameter, "deadline") &&
        finding->kind == FINDING_REQUESTS_FAIL && !stop->is_open && stop->length_s * 1e9 > (double)hits.allowed &&
        stop->length_s >= PAUSE_S) {
        hits.needed = (int64_t)(stop->length_s * 1e9);
    }
    return hits;
}

static void judge_trial(struct limit_search *search, const struct suspect *suspect, int64_t value,
                        const struct run_result *after) {
    for (uint64_t left = suspect->findings & ~search->removed; left != 0; left &= left - 1) {
        const struct finding *finding = &search->result->findings[__builtin_ctzll(left)];
        struct limiting_setting *limit = &search->limits[__builtin_ctzll(left)];
        const struct finding *again = find_alike(after, search->result, finding);
        const bool is_gone = again == NULL || again->is_only_in_control;
        const bool is_first_help = !is_gone && !limit->is_found && finding_is_halved(finding, again);
        if ((is_gone || is_first_help) && !has_other_trouble(search->result, after, finding)) {
            *limit =
                (struct limiting_setting){true, suspect->setting, hits_of_finding(search, suspect, finding), value};
            search->removed |= (uint64_t)is_gone << __builtin_ctzll(left);
        }
    }
}

static bool may_need_no_fault(const struct run_result *result) {
    for (uint32_t i = 0; i < result->finding_count; i++) {
        if (finding_needs_no_fault(&result->findings[i])) {
            return true;
        }
    }
    return false;
}

struct attempt {
    struct limit_search *search;
    const struct suspect *suspect;
    int64_t value;
};

/* It answers whether the limit is still hit, in a run that can be compared. */
static void read_attempt(const struct run *run, const struct rerun *rerun, void *is_still_hit) {
    const struct attempt *attempt = rerun->context;
    if (run_is_whole(run) && count_early_faults(run) <= count_early_faults(attempt->search->analysis->run)) {
        judge_trial(attempt->search, attempt->suspect, attempt->value, run->result);
        *(bool *)is_still_hit =
            sum_hits(hit_list_of(run), &attempt->suspect->hits, (struct interval){0, SIM_NEVER}).count > 0;
    }
}

/* Returns whether a still greater value is worth a run. */
static bool try_value(struct limit_search *search, const struct suspect *suspect, int64_t value) {
    const struct run *own = search->analysis->run;
    struct scenario *raised = raise_limit(own->scenario, suspect, &value);
    const struct finding *excused = result_find(search->result, FINDING_EXCUSED);
    const struct evaluation_plan plan = {.setting = &search->analysis->setting,
                                         .control = may_need_no_fault(search->result) ? CONTROL_IF_AFFORDABLE
                                                                                      : CONTROL_IF_NEEDED};
    const struct rerun rerun = {
        RERUN_SETTING, .scenario = raised,   .needs_claims = excused != nullptr && may_have_limit(search, excused),
        .plan = &plan, .read = read_attempt, .context = &(struct attempt){search, suspect, value}};
    bool is_still_hit = false;
    const enum rerun_end end = raised != nullptr ? run_again(own, &rerun, &is_still_hit) : RERUN_IMPOSSIBLE;
    scenario_free(raised);
    search->is_refused = end != RERUN_RAN && end != RERUN_IMPOSSIBLE;
    return is_still_hit && value < suspect->setting.most;
}

/* The suspects of one kind take turns, so that the one that needs the smallest change is named. */
static void try_suspects(struct limit_search *search, enum hit_kind kind) {
    for (int step = 0; step < STEPS; step++) {
        for (struct suspect *it = search->suspects; it < search->suspects + search->count; it++) {
            if (it->hits.kind == kind && (it->findings & ~search->removed) != 0 && !search->is_refused) {
                const bool goes_on = try_value(search, it, choose_value(it, step));
                it->findings = goes_on && (kind == HIT_BY_NODE || it->setting.is_written) ? it->findings : 0;
            }
        }
    }
}

/* No setting is behind a bug. */
static bool breaks_rule(const struct run *run) {
    for (uint32_t i = 0; i < run->result->finding_count; i++) {
        if (curable_rule_broken_by(run->scenario, &run->result->findings[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

const struct limiting_settings *diagnose_limits(const struct run *run) {
    constexpr uint32_t most_findings = 64;
    const uint32_t count = run->result->finding_count;
    assert(run->analysis != nullptr);
    struct limiting_settings *limits = arena_alloc(world_state(run->world), sizeof *limits);
    limits->of_findings = arena_alloc(world_state(run->world), count * sizeof *limits->of_findings);
    if (run->scenario->resolved == nullptr || run->player != nullptr || !run_is_whole(run) || breaks_rule(run)) {
        return limits;
    }
    struct limit_search *search = memory_new(1, sizeof *search);
    search->analysis = run->analysis;
    search->result = run->result;
    search->finding_count = count < most_findings ? count : most_findings;
    search->limits = limits->of_findings;
    search->periods = periods_find(run->scenario);
    list_suspects(search);
    try_suspects(search, HIT_BY_NODE);
    try_suspects(search, HIT_BY_CLIENT);
    free(search);
    return limits;
}
