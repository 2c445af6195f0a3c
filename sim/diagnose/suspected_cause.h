/* The fault, phase or load with which some trouble begins. blame.h tests it with a rerun. */
#ifndef SIM_DIAGNOSE_SUSPECTED_CAUSE_H
#define SIM_DIAGNOSE_SUSPECTED_CAUSE_H

#include "sim/analysis/time_series.h"

enum suspected_cause_kind {
    SUSPECTED_NONE,
    SUSPECTED_START,
    SUSPECTED_FAULT,
    SUSPECTED_PHASE,
    SUSPECTED_LOAD,
    SUSPECTED_TIME
};

struct suspected_cause {
    enum suspected_cause_kind kind;
    const struct fault_occurrence *fault; /* for SUSPECTED_FAULT */
    const struct fault_occurrence *also;  /* another fault that is needed too; may be NULL */
    double rate;                          /* a phase's factor, or the load's requests a second */
    sim_time at;                          /* for SUSPECTED_TIME */
    bool is_unproven; /* no rerun has shown that the fault is needed and enough, so the words only say "after" */
};

struct suspected_cause suspected_cause_of(const struct run *run, const struct time_series *series,
                                          struct interval period);
struct suspected_cause suspected_cause_of_fault(const struct fault_occurrence *fault); /* NULL gives SUSPECTED_NONE */
struct suspected_cause suspected_cause_of_load(const struct time_series *series);

/* The fault that began last before `at`, unless it has been over for a tenth of the run. If one hit a leader shortly
 * before that, it is the likelier cause. NULL: none. */
const struct fault_occurrence *suspected_cause_fault_before(const struct run *run, sim_time at);

#endif
