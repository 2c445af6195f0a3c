#include "sim/run/settle.h"

#include "sim/check/checks.h"

static bool has_final_state(const struct scenario *scenario) {
    const struct check *lost = check_find("no-lost-writes"), *convergence = check_find("convergence");
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        if (check_understands(lost, it) || check_understands(convergence, it)) {
            return !scenario_has_programs(scenario); /* the data of a program cannot be read */
        }
    }
    return false;
}

static bool can_go_on(const struct run *run) {
    return !run->was_stopped && !world_is_stopped(run->world);
}

/* When the clients stopped, or a fault last began or ended; SIM_NEVER: a fault may still end within the limit. */
static sim_time quiet_since(const struct run *run, sim_time limit) {
    sim_time since = 0;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        const sim_time until = run->scenario->workloads[i].until, duration = run->scenario->duration;
        const sim_time stopped = until < duration ? until : duration;
        since = stopped > since ? stopped : since;
    }
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[it->fault];
        const bool may_end = fault_is_random(fault) || fault->length < limit - it->start;
        const sim_time changed = it->end != SIM_NEVER || may_end ? it->end : it->start;
        since = changed > since ? changed : since;
    }
    return since;
}

sim_time settle_quiet_time(const struct scenario *scenario) {
    const sim_time limit = run_progress_limit(scenario);
    return limit > QUIET_TIME ? limit : QUIET_TIME;
}

sim_time settle_limit(const struct scenario *scenario) {
    const sim_time usual = scenario->defaults.settle_limit, of_progress = run_progress_limit(scenario);
    return usual > 0 && of_progress > usual ? of_progress : usual;
}

void settle_run(struct run *run) {
    const struct scenario *scenario = run->scenario;
    const sim_time limit = scenario->duration + settle_limit(scenario);
    if (limit == scenario->duration || world_now(run->world) != scenario->duration || !can_go_on(run) ||
        !has_final_state(scenario)) {
        return;
    }
    sim_time step = SIM_SECOND / 2; /* it grows, because comparing all replicas is slow */
    while (world_now(run->world) < limit && can_go_on(run)) {
        const sim_time now = world_now(run->world), since = quiet_since(run, limit);
        sim_time until = now + step;
        if (since != SIM_NEVER && now < since + QUIET_END) {
            until = since + QUIET_END;
        } else if (since != SIM_NEVER && measures_are_settled(run->measures)) {
            return;
        } else if (since != SIM_NEVER) {
            step *= 2;
        }
        if (now == scenario->duration) {
            measures_note(run->measures);
            cluster_begin_settling(run->cluster);
        }
        run_until(run, until < limit ? until : limit);
    }
}
