#include "sim/diagnose/suspected_cause.h"

#include "sim/analysis/faults.h"

const struct fault_occurrence *occasion_fault_before(const struct run *run, sim_time at) {
    const sim_time tenth = run->scenario->duration / 10;
    const struct fault_occurrence *last = NULL;
    for (uint32_t i = cluster_occurrence_count(run->cluster); i-- > 0;) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (last != NULL && it->start < last->start - tenth / 3) {
            break;
        }
        if (it->start <= at && it->end >= at - tenth &&
            fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            if (fault_hits_leader(run, it)) {
                return it;
            }
            last = last != NULL ? last : it;
        }
    }
    return last;
}

struct occasion occasion_of_fault(const struct fault_occurrence *fault) {
    return (struct occasion){.kind = fault != NULL ? OCCASION_FAULT : OCCASION_NONE, .fault = fault};
}

struct occasion occasion_of_load(const struct course *course) {
    return (struct occasion){.kind = course->rate > 0 ? OCCASION_LOAD : OCCASION_NONE, .rate = course->rate};
}

/* Requests that began shortly before a fault are the first to suffer. Trouble that lasts for most of the run, or began
 * long before the fault, is due to the load. */
struct occasion occasion_of(const struct run *run, const struct course *course, struct interval period) {
    const sim_time reach = run->scenario->duration / 50;
    const struct fault_occurrence *fault = occasion_fault_before(run, period.from + reach);
    const bool was_there =
        fault != NULL && period.from <= course->active.from + reach && period.from < fault->start - reach / 2;
    if (period.from < course->started && period.until < course->started + 2 * SIM_SECOND) {
        return (struct occasion){.kind = OCCASION_START};
    }
    if (fault != NULL && !was_there) {
        return occasion_of_fault(fault);
    }
    for (uint32_t i = 0; i < run->scenario->phase_count; i++) {
        const struct phase_config *phase = &run->scenario->phases[i];
        if (phase->rate > 1 && phase->at <= period.from + reach && period.from < phase->at + phase->length) {
            return (struct occasion){.kind = OCCASION_PHASE, .rate = phase->rate};
        }
    }
    const bool is_long = period.until - period.from > (course->active.until - course->active.from) / 2;
    if (course->rate > 0 && (is_long || cluster_occurrence_count(run->cluster) == 0)) {
        return occasion_of_load(course);
    }
    /* A fault also catches slow requests that began earlier. */
    fault = occasion_fault_before(run, period.from + SIM_SECOND);
    if (fault != NULL && fault->start > period.from && fault->start < period.until && !was_there) {
        return occasion_of_fault(fault);
    }
    return (struct occasion){.kind = OCCASION_TIME, .at = period.from};
}
