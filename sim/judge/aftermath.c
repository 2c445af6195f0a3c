#include "sim/judge/aftermath.h"

#include "sim/analysis/analysis.h"
#include "sim/judge/result.h"
#include "sim/measure/clients/loss.h"
#include "sim/run/planner.h"

#include <math.h>
#include <stdlib.h>

/* A recovery counts if the run goes on for half as long again. */
static constexpr double watch_factor = 1.5;

/* A system that has not recovered by itself after two minutes, or after its own limit of progress, never will. */
sim_time aftermath_longest_watch(const struct scenario *scenario) {
    constexpr sim_time usual = 120 * SIM_SECOND;
    const sim_time own = (sim_time)(watch_factor * (double)run_progress_limit(scenario));
    return own > usual ? own : usual;
}

static const struct probes_config *probes_of(const struct scenario *scenario) {
    static const struct probes_config none;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].probes.are_sent) {
            return &scenario->workloads[i].probes;
        }
    }
    return &none;
}

bool aftermath_needs_analysis(const struct scenario *scenario) {
    return probes_of(scenario)->are_sent;
}

bool aftermath_awaits_analysis(const struct run *run) {
    return aftermath_needs_analysis(run->scenario) && run->analysis != nullptr && !analysis_has_ended(run->analysis);
}

/* ---- One run ---- */

static bool is_recovered(const struct loss_recovery *recovery) {
    return recovery->time != SIM_NEVER && watch_factor * (double)recovery->time <= (double)recovery->watched;
}

static void take_analysis(const struct run *run, struct aftermath *seen) {
    const struct analysis *analysis = run->analysis;
    const struct backlog_trouble *backlog = &analysis->backlog;
    seen->has_backlog = backlog->is_in_run && !backlog->is_unsure && backlog->growth.worked_off_at == 0;
    for (uint32_t i = 0; i < analysis->utilisation.count; i++) {
        const struct resource *it = &analysis->utilisation.resources[i];
        seen->fullest_share = it->kind != RESOURCE_SYNCS ? fmax(seen->fullest_share, it->share) : seen->fullest_share;
    }
    seen->fullest_share *= load_peak_over(run->load, probes_of(run->scenario)->tail);
}

static void read_aftermath(const struct run *run, const struct rerun *rerun, void *answer) {
    const struct probes_config *probes = probes_of(run->scenario);
    struct aftermath *seen = answer;
    *seen = (struct aftermath){.recovery = loss_recovery(run->measures, rerun->context, SIM_NEVER),
                               .is_clear = true,
                               .is_repeated = rerun->at_real_load,
                               .figures = seen->figures};
    seen->is_recovered = is_recovered(&seen->recovery);
    if (probes->real_load == REAL_LOAD_BRIEFLY && !seen->is_recovered) {
        seen->probed = loss_recovery(run->measures, rerun->context, probes->tail);
    }
    if (probes->are_sent && probes->real_load != REAL_LOAD_NEVER && run->analysis != nullptr) {
        take_analysis(run, seen);
    }
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        if (run->scenario->expectations[i].is_after_loss) {
            seen->figures[i] = measurement_of_limit(run, &run->scenario->expectations[i], WIDEN_ALL);
        }
    }
}

/* ---- Usual failures ---- */

static sim_time limit_of(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (expectation_is_rto(&scenario->expectations[i])) {
            return (sim_time)(scenario->expectations[i].high * 1e9);
        }
    }
    return 0;
}

/* Whether it matters that some bad requests might be usual ones. */
static bool needs_control(const struct scenario *scenario, const struct loss_recovery *recovery) {
    const sim_time least = recovery->without_scattered, limit = limit_of(scenario);
    return least < recovery->time &&
           (recovery->time - least > SIM_SECOND || (least <= limit && limit < recovery->time));
}

static void read_failures(const struct run *control, const struct rerun *rerun, void *usual) {
    *(struct usual_failures *)usual = recovery_count_failures(control->measures, rerun->at);
}

/* With ten times the requests, it rarely misses a failure that the run has met by chance. */
static bool run_control(const struct run *run, const struct loss_recovery *recovery, struct usual_failures *usual) {
    constexpr double times = 10;
    constexpr double most_requests = 100'000;
    const double length_s = fmin(times * recovery->requests, most_requests) / fmax(recovery->requests_before, 1);
    const sim_time loss = loss_moment(run->measures), watched = run->scenario->duration - loss;
    const sim_time length = (sim_time)fmin(length_s * 1e9, times * (double)watched);
    const bool is_brief = probes_of(run->scenario)->real_load == REAL_LOAD_BRIEFLY;
    const struct rerun control = {RERUN_WITHOUT_LOSS, .at = loss,
                                  .longer = length > watched || is_brief ? length - watched : 0,
                                  .at_real_load = is_brief, .read = read_failures};
    return run_again(run, &control, usual) == RERUN_RAN;
}

/* ---- Storms ---- */

/* Those that fit into its deadline. Hedges count. */
static double most_attempts(const struct call_policy *policy, sim_time deadline) {
    const struct retries_config *retries = &policy->retries;
    double backoff = dist_mean(&retries->backoff) / (retries->full_jitter ? 2 : 1), spent = 0;
    uint32_t attempts = 0;
    for (; attempts < retries->attempts && spent < (double)(policy->deadline < deadline ? policy->deadline : deadline);
         attempts++) {
        spent += backoff + (retries->timeout != SIM_NEVER ? (double)retries->timeout : 0);
        backoff *= retries->multiplier;
    }
    return attempts * (policy->hedge > 0 ? 2.0 : 1);
}

/* The retries of callers multiply those of the systems that they call. */
static double most_attempts_below(const struct scenario *scenario, uint32_t index, sim_time deadline, uint32_t depth) {
    const struct system_config *system = &scenario->systems[index];
    double most = 1;
    for (uint32_t i = 0; i < system->use_count && depth < scenario->system_count && depth < 8; i++) {
        const struct use_config *use = &system->uses[i];
        if (use->system != UINT32_MAX && use->policy != nullptr) {
            most = fmax(most, most_attempts(use->policy, deadline) *
                                  most_attempts_below(scenario, use->system, deadline, depth + 1));
        }
    }
    return most;
}

/* Otherwise the retries of an outage cannot overload anything, so the real load recovers as the probes do. */
static bool may_overload(const struct scenario *scenario, const struct aftermath *seen) {
    double attempts = 1;
    for (uint32_t i = 0; i < scenario->workload_count && seen->recovery.has_trouble; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        attempts = fmax(attempts, most_attempts(&it->policy, SIM_NEVER) *
                                      most_attempts_below(scenario, it->target, it->policy.deadline, 0));
    }
    return seen->has_backlog || seen->fullest_share >= FULL_SHARE || seen->fullest_share * attempts >= 1;
}

/* ---- All runs ---- */

/* Changes the rerun to the next one that is needed. False: none is. */
static bool plan_next(const struct run *run, const struct aftermath *seen, struct rerun *rerun) {
    const bool is_brief = probes_of(run->scenario)->real_load == REAL_LOAD_BRIEFLY && !rerun->at_real_load;
    const bool only_load_fails = seen->probed.is_known && is_recovered(&seen->probed);
    if (is_brief && (seen->is_recovered ? may_overload(run->scenario, seen) : only_load_fails)) {
        rerun->at_real_load = true;
        return true;
    }
    /* Where the probes are served, trouble that outlasts the limit is an overload. */
    const sim_time longest = rerun->at_real_load ? (sim_time)(watch_factor * (double)limit_of(run->scenario))
                                                 : aftermath_longest_watch(run->scenario);
    const sim_time watched = seen->recovery.watched;
    if (seen->is_recovered || watched >= longest) {
        return false;
    }
    rerun->longer += (watched > 0 && 4 * watched < longest ? 2 * watched : longest) - watched;
    return true;
}

static void look(const struct run *run, const struct rerun *rerun, struct aftermath *seen) {
    const bool has_analysis = run->analysis != nullptr || probes_of(run->scenario)->real_load != REAL_LOAD_BRIEFLY;
    if (rerun->longer == 0 && !rerun->at_real_load && has_analysis) {
        read_aftermath(run, rerun, seen);
    } else if (run_again(run, rerun, seen) != RERUN_RAN) {
        seen->is_clear = false;
    }
}

const struct aftermath *aftermath_of(const struct run *run) {
    if (run->result->aftermath != nullptr) {
        return run->result->aftermath;
    }
    struct arena *arena = world_state(run->world);
    struct aftermath *seen = arena_alloc(arena, sizeof *seen);
    seen->figures = arena_alloc(arena, run->scenario->expectation_count * sizeof *seen->figures);
    struct usual_failures usual = {};
    struct rerun rerun = {RERUN_RECOVERY, .read = read_aftermath, .context = &usual};
    const bool has_copies = loss_damage(run->measures).bare_keys == 0;
    look(run, &rerun, seen);
    while (has_copies && seen->is_clear && seen->recovery.is_known) {
        const sim_time watched = seen->recovery.watched, longer = rerun.longer;
        if (usual.items == nullptr && needs_control(run->scenario, &seen->recovery)) {
            seen->is_clear = run_control(run, &seen->recovery, &usual);
        } else if (!plan_next(run, seen, &rerun)) {
            break;
        }
        if (seen->is_clear) {
            look(run, &rerun, seen);
            seen->is_clear &= rerun.longer == longer || seen->recovery.watched > watched;
        }
    }
    free(usual.items);
    return run->result->aftermath = seen;
}
