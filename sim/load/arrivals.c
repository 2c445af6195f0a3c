#include "sim/load/arrivals.h"

#include "sim/base/maths.h"

#include <stdlib.h>

/* ---- The rate ---- */

/* The number of steps that have begun at this time. */
static uint32_t steps_until(const struct arrivals *arrivals, sim_time at) {
    uint32_t low = 0, high = arrivals->step_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (arrivals->steps[middle].from <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The number of ramp points that have been reached at this time. */
static uint32_t points_until(const struct workload_config *workload, sim_time at) {
    uint32_t low = 0, high = workload->ramp_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (workload->ramp[middle].at <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static sim_time end_of(const struct phase_config *phase) {
    return phase->length < SIM_NEVER - phase->at ? phase->at + phase->length : SIM_NEVER;
}

static int compare_steps(const void *left, const void *right) {
    const struct phase_step *a = left, *b = right;
    return (a->from > b->from) - (a->from < b->from);
}

static void list_steps(struct arrivals *arrivals, struct arena *arena, const struct load_config *config) {
    size_t count = 2 * (size_t)config->phase_count;
    arrivals->steps = arena_alloc(arena, count * sizeof *arrivals->steps);
    for (size_t i = 0; i < config->phase_count; i++) {
        arrivals->steps[2 * i].from = config->phases[i].at;
        arrivals->steps[2 * i + 1].from = end_of(&config->phases[i]);
    }
    qsort(arrivals->steps, count, sizeof *arrivals->steps, compare_steps);
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || arrivals->steps[i].from != arrivals->steps[arrivals->step_count - 1].from) {
            arrivals->steps[arrivals->step_count++] = arrivals->steps[i];
        }
    }
}

/* Sets each step's factor from the phases with a rate of `least` or more. Returns the greatest factor, at least 1. */
static double multiply_rates(struct arrivals *arrivals, const struct load_config *config, double least) {
    double most = 1;
    for (uint32_t i = 0; i < arrivals->step_count; i++) {
        arrivals->steps[i].factor = 1;
    }
    for (uint32_t i = 0; i < config->phase_count; i++) {
        const struct phase_config *phase = &config->phases[i];
        if (phase->rate == 1 || phase->rate < least) {
            continue;
        }
        for (uint32_t k = steps_until(arrivals, phase->at) - 1; arrivals->steps[k].from < end_of(phase); k++) {
            arrivals->steps[k].factor *= phase->rate;
        }
    }
    for (uint32_t i = 0; i < arrivals->step_count; i++) {
        most = arrivals->steps[i].factor > most ? arrivals->steps[i].factor : most;
    }
    return most;
}

struct arrivals arrivals_prepare(struct arena *arena, const struct workload_config *workload,
                                 const struct load_config *config) {
    struct arrivals arrivals = {.workload = workload, .duration = config->duration, .most = workload->ramp_count == 0};
    for (uint32_t i = 0; i < workload->ramp_count; i++) {
        arrivals.most = workload->ramp[i].factor > arrivals.most ? workload->ramp[i].factor : arrivals.most;
    }
    if (config->phase_count > 0) {
        list_steps(&arrivals, arena, config);
        arrivals.most *= multiply_rates(&arrivals, config, 1); /* the upper bound ignores phases that lower the rate */
        multiply_rates(&arrivals, config, 0);
    }
    return arrivals;
}

static double ramp_factor(const struct workload_config *workload, sim_time at) {
    if (workload->ramp_count == 0) {
        return 1;
    }
    const struct ramp_point *ramp = workload->ramp;
    uint32_t next = points_until(workload, at);
    if (next == 0) {
        return ramp[0].factor;
    }
    if (next == workload->ramp_count) {
        return ramp[next - 1].factor;
    }
    double share = (double)(at - ramp[next - 1].at) / (double)(ramp[next].at - ramp[next - 1].at);
    return ramp[next - 1].factor + share * (ramp[next].factor - ramp[next - 1].factor);
}

double arrivals_factor(const struct arrivals *arrivals, sim_time at) {
    uint32_t begun = steps_until(arrivals, at);
    return ramp_factor(arrivals->workload, at) * (begun > 0 ? arrivals->steps[begun - 1].factor : 1);
}

/* ---- Arrivals ---- */

/* Thinning (Lewis and Shedler 1979): candidates come at the highest rate, and each is kept with a probability of the
 * current rate divided by the highest rate. */
static sim_time next_poisson(const struct arrivals *arrivals, sim_time before, uint64_t key, uint64_t *number) {
    const struct workload_config *workload = arrivals->workload;
    double most = arrivals->most;
    double rate = workload->rate * most / workload->clients;
    if (rate <= 0) {
        return SIM_NEVER;
    }
    struct dist gap = {.kind = DIST_EXPONENTIAL, .a = 1e9 / rate};
    sim_time at = before;
    while (at < arrivals->duration) {
        struct draw draw = draw_at(key, (*number)++);
        at += dist_draw(&gap, &draw) + (rate > 1e9); /* at least a nanosecond, or time would not advance */
        if (draw_unit(&draw) * most < arrivals_factor(arrivals, at)) {
            return at;
        }
    }
    return SIM_NEVER;
}

/* The next time after `at` at which the factor changes its slope or jumps; SIM_NEVER: none. */
static sim_time next_bend(const struct arrivals *arrivals, sim_time at) {
    const struct workload_config *workload = arrivals->workload;
    uint32_t point = points_until(workload, at), step = steps_until(arrivals, at);
    sim_time of_ramp = point < workload->ramp_count ? workload->ramp[point].at : SIM_NEVER;
    sim_time of_phases = step < arrivals->step_count ? arrivals->steps[step].from : SIM_NEVER;
    return of_ramp < of_phases ? of_ramp : of_phases;
}

/* The time at which the integral of the factor from `at` on reaches `wanted`. The factor is piecewise linear, so within
 * each piece the time is the solution of a quadratic equation. */
static sim_time integrate(const struct arrivals *arrivals, sim_time at, double wanted) {
    while (at < arrivals->duration) {
        sim_time bend = next_bend(arrivals, at);
        sim_time end = bend < arrivals->duration ? bend : arrivals->duration;
        double low = arrivals_factor(arrivals, at), high = arrivals_factor(arrivals, end - 1);
        double length = (double)(end - at), area = (low + high) / 2 * length;
        if (area > 0 && wanted <= area) {
            double slope = (high - low) / length;
            double root = low * low + 2 * slope * wanted;
            double wait = 2 * wanted / (low + maths_sqrt(root > 0 ? root : 0));
            return wanted > 0 ? at + (sim_time)(wait + 0.5) : at;
        }
        wanted -= area;
        at = end;
    }
    return SIM_NEVER;
}

double arrivals_expected(const struct arrivals *arrivals) {
    const struct workload_config *workload = arrivals->workload;
    if (workload->arrivals != ARRIVALS_POISSON && workload->arrivals != ARRIVALS_UNIFORM) {
        return workload->trace_count;
    }
    const sim_time until = workload->until < arrivals->duration ? workload->until : arrivals->duration;
    double area = 0;
    for (sim_time at = workload->from, end; at < until; at = end) {
        end = next_bend(arrivals, at) < until ? next_bend(arrivals, at) : until;
        area += (arrivals_factor(arrivals, at) + arrivals_factor(arrivals, end - 1)) / 2 * (double)(end - at);
    }
    return workload->rate * area / 1e9;
}

/* Arrivals are evenly spaced over the whole workload, closer together where the rate is higher. They go to the clients
 * in rotation. */
static sim_time next_uniform(const struct arrivals *arrivals, uint32_t client, sim_time before, uint64_t *number) {
    const struct workload_config *workload = arrivals->workload;
    double gap = 1e9 / workload->rate;
    return integrate(arrivals, before, (*number)++ == 0 ? gap * client : gap * workload->clients);
}

sim_time arrivals_next(const struct arrivals *arrivals, uint32_t client, sim_time before, uint64_t key,
                       uint64_t *number) {
    const struct workload_config *workload = arrivals->workload;
    switch (workload->arrivals) {
    case ARRIVALS_POISSON:
        return next_poisson(arrivals, before, key, number);
    case ARRIVALS_UNIFORM:
        return next_uniform(arrivals, client, before, number);
    case ARRIVALS_TRACE: {
        uint64_t index = client + (*number)++ * workload->clients;
        while (index < workload->trace_count && workload->trace[index] < workload->from) {
            index = client + (*number)++ * workload->clients;
        }
        return index < workload->trace_count ? workload->trace[index] : SIM_NEVER;
    }
    default:
        return SIM_NEVER;
    }
}
