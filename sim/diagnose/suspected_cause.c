#include "sim/diagnose/suspected_cause.h"

#include "sim/analysis/faults.h"

const struct fault_occurrence *suspected_cause_fault_before(const struct run *run, sim_time at) {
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

struct suspected_cause suspected_cause_of_fault(const struct fault_occurrence *fault) {
    return (struct suspected_cause){.kind = fault != NULL ? SUSPECTED_FAULT : SUSPECTED_NONE, .fault = fault};
}

struct suspected_cause suspected_cause_of_load(const struct time_series *series) {
    return (struct suspected_cause){.kind = series->rate > 0 ? SUSPECTED_LOAD : SUSPECTED_NONE, .rate = series->rate};
}

/* Requests that began shortly before a fault are the first to suffer. Trouble that lasts for most of the run, or began
 * long before the fault, is due to the load. */
struct suspected_cause suspected_cause_of(const struct run *run, const struct time_series *series,
                                          struct interval period) {
    const sim_time reach = run->scenario->duration / 50;
    const struct fault_occurrence *fault = suspected_cause_fault_before(run, period.from + reach);
    const bool was_there =
        fault != NULL && period.from <= series->active.from + reach && period.from < fault->start - reach / 2;
    if (period.from < series->started && period.until < series->started + 2 * SIM_SECOND) {
        return (struct suspected_cause){.kind = SUSPECTED_START};
    }
    if (fault != NULL && !was_there) {
        return suspected_cause_of_fault(fault);
    }
    for (uint32_t i = 0; i < run->scenario->phase_count; i++) {
        const struct phase_config *phase = &run->scenario->phases[i];
        if (phase->rate > 1 && phase->at <= period.from + reach && period.from < phase->at + phase->length) {
            return (struct suspected_cause){.kind = SUSPECTED_PHASE, .rate = phase->rate};
        }
    }
    const bool is_long = period.until - period.from > (series->active.until - series->active.from) / 2;
    if (series->rate > 0 && (is_long || cluster_occurrence_count(run->cluster) == 0)) {
        return suspected_cause_of_load(series);
    }
    /* A fault also catches slow requests that began earlier. */
    fault = suspected_cause_fault_before(run, period.from + SIM_SECOND);
    if (fault != NULL && fault->start > period.from && fault->start < period.until && !was_there) {
        return suspected_cause_of_fault(fault);
    }
    return (struct suspected_cause){.kind = SUSPECTED_TIME, .at = period.from};
}
