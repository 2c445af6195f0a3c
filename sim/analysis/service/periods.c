#include "sim/analysis/service/periods.h"

#include "sim/measure/cut_off.h"
#include "sim/measure/time/interval.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <string.h>

/* ---- Times ---- */

bool periods_outlasts(const struct fault_config *fault) {
    return fault->kind == FAULT_REPLACE && fault->length == SIM_NEVER && !fault_is_random(fault);
}

bool periods_takes_no_time(const struct fault_config *fault) {
    if (periods_outlasts(fault)) {
        return false;
    }
    const enum fault_span span = fault_kinds[fault->kind].span;
    return span == FAULT_INSTANT || (span == FAULT_BLINKS && fault->length == SIM_NEVER && !fault_is_random(fault));
}

bool periods_waits_for_trigger(const struct fault_config *fault) {
    return fault->after_steps != NULL || fault->on.message != NULL || fault->on.is_call;
}

static sim_time next_restart(const struct scenario *scenario, sim_time after) {
    sim_time next = SIM_NEVER;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (it->kind == FAULT_RESTART && it->at >= after && it->at < next) {
            next = it->at;
        }
    }
    return next;
}

sim_time periods_latest_end(const struct scenario *scenario, const struct fault_config *fault) {
    const bool has_no_end = fault->schedule == FAULT_EVERY && fault->count == 0;
    if (fault_is_random(fault) || has_no_end || (periods_waits_for_trigger(fault) && fault->on.within == 0)) {
        return SIM_NEVER;
    }
    const double repeats = fault->schedule == FAULT_EVERY ? (double)(fault->count - 1) * (double)fault->every : 0;
    const double start =
        (double)fault->at + repeats + (double)fault->jitter + (double)fault->on.within + (double)fault->on.delay;
    if (start >= (double)scenario->duration) {
        return SIM_NEVER;
    }
    if (periods_takes_no_time(fault)) {
        return (sim_time)start;
    }
    if (fault->length == SIM_NEVER) {
        return fault_harms(fault->kind, HARM_DOWN) ? next_restart(scenario, (sim_time)start) : SIM_NEVER;
    }
    return fault->length < scenario->duration ? (sim_time)start + fault->length : SIM_NEVER;
}

/* Requests that are open at the end of the run are left out, and a failover takes time. So a fault that lasts until
 * near the end needs three of the clients' deadlines, or the time after which an open request counts as hanging. */
bool periods_is_late(const struct scenario *scenario, const struct fault_config *fault) {
    enum { DEADLINES = 3 };
    const sim_time left = scenario->duration - fault->at, end = periods_latest_end(scenario, fault);
    if (left >= CUT_OFF_ENDLESS_WAIT) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const sim_time deadline = scenario->workloads[i].policy.deadline;
        if (left / DEADLINES < deadline && end > scenario->duration - deadline) {
            return true;
        }
    }
    return false;
}

/* The part of a phase that is measured. It is empty if the phase leaves the load alone, or is the whole load. */
struct fault_period periods_time_of_phase(const struct scenario *scenario, const struct phase_config *phase) {
    const sim_time from = phase->at > scenario->warmup ? phase->at : scenario->warmup;
    const sim_time until =
        phase->length < scenario->duration - phase->at ? phase->at + phase->length : scenario->duration;
    const bool is_whole = from == scenario->warmup && until == scenario->duration;
    return phase->rate != 1 && from < until && !is_whole ? (struct fault_period){from, until}
                                                         : (struct fault_period){0};
}

/* The phase that begins first after this time; NULL: none. */
const struct phase_config *periods_phase_after(const struct scenario *scenario, sim_time after) {
    const struct phase_config *first = NULL;
    for (const struct phase_config *it = scenario->phases; it < scenario->phases + scenario->phase_count; it++) {
        const struct fault_period time = periods_time_of_phase(scenario, it);
        if (time.until > 0 && time.from > after && (first == NULL || it->at < first->at)) {
            first = it;
        }
    }
    return first;
}

/* Phases that begin together share a period. */
static void add_phases(const struct scenario *scenario, struct fault_periods *periods) {
    struct fault_period *phases = &periods->items[periods->count];
    for (const struct phase_config *it = periods_phase_after(scenario, -1);
         it != NULL && periods->phase_count < MOST_PHASE_PERIODS;) {
        phases[periods->phase_count] = periods_time_of_phase(scenario, it);
        it = periods_phase_after(scenario, phases[periods->phase_count++].from);
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        const struct fault_period time = periods_time_of_phase(scenario, &scenario->phases[i]);
        uint32_t own = periods->phase_count;
        while (own > 0 && phases[own - 1].from > time.from) {
            own--;
        }
        if (own > 0 && time.until > phases[own - 1].until) {
            phases[own - 1].until = time.until;
        }
    }
}

struct fault_periods periods_find(const struct scenario *scenario) {
    struct intervals spans = {0};
    struct fault_periods periods = {.end = scenario->duration};
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (it->at < scenario->duration) {
            const sim_time end = periods_latest_end(scenario, it);
            intervals_add(&spans, it->at, end > it->at ? end : it->at + 1);
        }
    }
    intervals_tidy(&spans);
    for (uint32_t i = 0; i < spans.count; i++) {
        const bool is_close = i > 0 && spans.items[i].from - periods.items[periods.count - 1].from < SHORTEST_PERIOD;
        if (periods.count < MOST_FAULT_PERIODS && !is_close) {
            periods.items[periods.count++].from = spans.items[i].from;
        }
        periods.items[periods.count - 1].until = spans.items[i].until;
    }
    intervals_free(&spans);
    add_phases(scenario, &periods);
    return periods;
}

uint32_t periods_index(const struct scenario *scenario, const struct fault_periods *periods,
                       const struct fault_config *fault) {
    if (fault->at >= scenario->duration) {
        return periods->count;
    }
    uint32_t index = 0;
    while (index + 1 < periods->count && periods->items[index + 1].from <= fault->at) {
        index++;
    }
    assert(periods->items[index].from <= fault->at);
    return index;
}

/* ---- Words ---- */

bool periods_is_part_of(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index,
                        const struct fault_config *fault) {
    const bool ends_a_crash = fault->kind == FAULT_RESTART && fault->at > periods->items[index].from;
    return periods_index(scenario, periods, fault) == index && !ends_a_crash;
}

bool periods_has_stretches(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index) {
    uint32_t stretches = 0;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (index < periods->count && periods_is_part_of(scenario, periods, index, it)) {
            stretches += it->schedule != FAULT_ONCE && it->count != 1 ? 2 : 1;
        }
    }
    return stretches > 1;
}
