#include "sim/diagnose/limiting_setting.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/findings/curable.h"
#include "sim/report/findings/limit_words.h"
#include "sim/run/checks/assumptions.h"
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

struct inquest {
    const struct analysis *analysis;
    struct findings *findings;
    struct fault_periods periods;
    struct suspect suspects[MOST_SUSPECTS];
    uint32_t count;
    uint64_t removed; /* a bit for each finding that is gone if its limit is raised */
    bool is_refused;  /* the planner makes no more runs */
};
_Static_assert(FINDINGS_MOST <= 64, "a set of findings has a bit for each");

/* ---- Comparing two runs ---- */

const struct run_finding *findings_find_alike(const struct findings *findings, const struct run_finding *finding) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->kind == finding->kind && it->period == finding->period &&
            (it->kind != FINDING_VIOLATED || text_is_same(it->subject.text, finding->subject.text))) {
            return it;
        }
    }
    return NULL;
}

/* A smaller loss of data is luck. An outage that lasts to the end of the run may have any length. */
bool finding_is_halved(const struct run_finding *before, const struct run_finding *after) {
    const bool is_measured = finding_kinds[before->kind].denies_service || before->kind == FINDING_FAILS_WITHOUT_FAULT;
    return is_measured && before->most > 0 && !after->is_bound && after->most <= before->most / 2;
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
        if (it->is_excused && assumption_of_replies_is_broken(run->scenario, it->name, it->system)) {
            return true;
        }
    }
    return false;
}

static bool may_have_limit(const struct inquest *inquest, const struct run_finding *finding) {
    switch (finding->kind) {
    case FINDING_VIOLATED:
        return !curable_is_unsafe(finding);
    case FINDING_EXCUSED:
        return is_excused_by_timeout(inquest->analysis->run);
    case FINDING_WORK_LOST:
    case FINDING_WORK_DOUBLED: /* after a fault, a longer timeout would only put that off until the run has ended */
        return finding->level != FINDING_NOTE && inquest->periods.count == 0;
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
static struct interval time_of_finding(const struct inquest *inquest, const struct run_finding *finding) {
    const struct fault_periods *periods = &inquest->periods;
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

/* The twin has the phases too, and it shows the trouble that needs no fault. */
static bool is_of_faults(const struct inquest *inquest, const struct run_finding *finding) {
    const bool is_in_twin = finding->kind == FINDING_FAILS_WITHOUT_FAULT ||
                            (finding->kind == FINDING_BACKLOG_GROWS && inquest->analysis->backlog.is_in_control);
    return !is_in_twin && finding->period <= inquest->periods.count;
}

static uint64_t find_touched(const struct inquest *inquest, const struct limit_hits *limit) {
    uint64_t touched = 0;
    for (uint32_t i = 0; i < inquest->findings->count; i++) {
        const struct run_finding *finding = &inquest->findings->items[i];
        if (may_have_limit(inquest, finding)) {
            const struct interval time = time_of_finding(inquest, finding);
            const bool is_compared = is_of_faults(inquest, finding);
            const uint32_t usual = is_compared ? sum_hits(inquest->analysis->control.hits, limit, time).count : 0;
            touched |= (uint64_t)(sum_hits(inquest->analysis->hits, limit, time).count > usual) << i;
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

static void list_suspects(struct inquest *inquest) {
    const struct hit_list list = inquest->analysis->hits;
    struct limit_hits seen[MOST_SUSPECTS];
    uint32_t seen_count = 0;
    for (const struct limit_hits *it = list.items; it < list.items + list.count && seen_count < MOST_SUSPECTS; it++) {
        bool is_new = it->kind != HIT_RETRIED && !hides_overload(inquest->analysis, it);
        for (uint32_t i = 0; i < seen_count && is_new; i++) {
            is_new = !is_same_limit(&seen[i], it);
        }
        if (!is_new) {
            continue;
        }
        seen[seen_count++] = *it;
        struct suspect suspect = {.hits = sum_hits(list, it, (struct interval){0, SIM_NEVER}),
                                  .findings = find_touched(inquest, it)};
        if (suspect.findings != 0 && limit_setting_find(inquest->analysis->run->scenario, it, &suspect.setting)) {
            uint32_t at = inquest->count++;
            for (; at > 0 && is_likelier(&suspect, &inquest->suspects[at - 1]); at--) {
                inquest->suspects[at] = inquest->suspects[at - 1];
            }
            inquest->suspects[at] = suspect;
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
static bool has_other_trouble(const struct findings *before, const struct findings *after,
                              const struct run_finding *finding) {
    for (const struct run_finding *it = after->items; it < after->items + after->count; it++) {
        const bool is_price = finding->kind == FINDING_NEEDLESS_FAILOVER; /* requests wait for the slow leader */
        const bool is_milder = finding_kinds[it->kind].denies_service && (is_price || finding_is_worse(finding, it));
        if (it->level != FINDING_NOTE && !is_milder && findings_find_alike(before, it) == NULL) {
            return true;
        }
    }
    return false;
}

/* A request that a stop holds up needs as long as that stop. */
static struct limit_hits hits_of_finding(const struct inquest *inquest, const struct suspect *suspect,
                                         const struct run_finding *finding) {
    struct limit_hits hits = sum_hits(inquest->analysis->hits, &suspect->hits, time_of_finding(inquest, finding));
    const struct outage *stop = &inquest->analysis->cells.periods[finding->period].stop;
    if (hits.kind == HIT_BY_CLIENT && text_is_same(hits.parameter, "deadline") &&
        finding->kind == FINDING_REQUESTS_FAIL && !stop->is_open && stop->length_s * 1e9 > (double)hits.allowed &&
        stop->length_s >= PAUSE_S) {
        hits.needed = (int64_t)(stop->length_s * 1e9);
    }
    return hits;
}

static void judge_trial(struct inquest *inquest, const struct suspect *suspect, int64_t value,
                        const struct findings *after) {
    for (uint64_t left = suspect->findings & ~inquest->removed; left != 0; left &= left - 1) {
        struct run_finding *finding = &inquest->findings->items[__builtin_ctzll(left)];
        const struct run_finding *again = findings_find_alike(after, finding);
        const bool is_gone = again == NULL || again->is_only_in_twin;
        const bool is_first_help = !is_gone && finding->limit.setting[0] == '\0' && finding_is_halved(finding, again);
        if ((is_gone || is_first_help) && !has_other_trouble(inquest->findings, after, finding)) {
            const struct limit_hits hits = hits_of_finding(inquest, suspect, finding);
            finding->limit = limit_describe(&suspect->setting, &hits, value);
            inquest->removed |= (uint64_t)is_gone << __builtin_ctzll(left);
        }
    }
}

struct attempt {
    struct inquest *inquest;
    const struct suspect *suspect;
    int64_t value;
};

/* It answers whether the limit is still hit, in a run that can be compared. */
static void read_attempt(const struct run *run, const struct rerun *rerun, void *is_still_hit) {
    const struct attempt *attempt = rerun->context;
    if (run_is_whole(run) && count_early_faults(run) <= count_early_faults(attempt->inquest->analysis->run)) {
        judge_trial(attempt->inquest, attempt->suspect, attempt->value, run->result->findings);
        *(bool *)is_still_hit =
            sum_hits(hit_list_of(run), &attempt->suspect->hits, (struct interval){0, SIM_NEVER}).count > 0;
    }
}

/* Returns whether a still greater value is worth a run. */
static bool try_value(struct inquest *inquest, const struct suspect *suspect, int64_t value) {
    const struct run *own = inquest->analysis->run;
    struct scenario *raised = raise_limit(own->scenario, suspect, &value);
    const struct run_finding *excused = findings_find(inquest->findings, FINDING_EXCUSED);
    const struct evaluation_plan plan = {.setting = &inquest->analysis->setting,
                                         .control = account_blames_no_fault(inquest->findings) ? CONTROL_IF_AFFORDABLE
                                                                                               : CONTROL_IF_NEEDED};
    const struct rerun rerun = {
        RERUN_SETTING, .scenario = raised,   .needs_claims = excused != nullptr && may_have_limit(inquest, excused),
        .plan = &plan, .read = read_attempt, .context = &(struct attempt){inquest, suspect, value}};
    bool is_still_hit = false;
    const enum rerun_end end = raised != nullptr ? run_again(own, &rerun, &is_still_hit) : RERUN_IMPOSSIBLE;
    scenario_free(raised);
    inquest->is_refused = end != RERUN_RAN && end != RERUN_IMPOSSIBLE;
    return is_still_hit && value < suspect->setting.most;
}

/* The suspects of one kind take turns, so that the one that needs the smallest change is named. */
static void try_suspects(struct inquest *inquest, enum hit_kind kind) {
    for (int step = 0; step < STEPS; step++) {
        for (struct suspect *it = inquest->suspects; it < inquest->suspects + inquest->count; it++) {
            if (it->hits.kind == kind && (it->findings & ~inquest->removed) != 0 && !inquest->is_refused) {
                const bool goes_on = try_value(inquest, it, choose_value(it, step));
                it->findings = goes_on && (kind == HIT_BY_NODE || it->setting.is_written) ? it->findings : 0;
            }
        }
    }
}

void diagnose_limits(const struct run *run) {
    struct findings *findings = run->result->findings;
    const struct scenario *scenario = run->scenario;
    assert(findings != nullptr);
    if (scenario->resolved == NULL || run->player != NULL || !run_is_whole(run) ||
        curable_broken_rule(scenario, findings) != NULL) {
        return;
    }
    struct inquest *inquest = memory_new(1, sizeof *inquest);
    inquest->analysis = run->analysis;
    inquest->findings = findings;
    inquest->periods = periods_find(scenario);
    list_suspects(inquest);
    try_suspects(inquest, HIT_BY_NODE);
    try_suspects(inquest, HIT_BY_CLIENT);
    free(inquest);
}
