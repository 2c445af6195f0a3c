/* The occasion of trouble: the fault, phase or load that a sentence blames for it. */
#ifndef SIM_DIAGNOSE_SUSPECTED_CAUSE_H
#define SIM_DIAGNOSE_SUSPECTED_CAUSE_H

#include "sim/analysis/time_series.h"

enum occasion_kind { OCCASION_NONE, OCCASION_START, OCCASION_FAULT, OCCASION_PHASE, OCCASION_LOAD, OCCASION_TIME };

struct occasion {
    enum occasion_kind kind;
    const struct fault_occurrence *fault; /* for OCCASION_FAULT */
    const struct fault_occurrence *also;  /* another fault that is needed too; may be NULL */
    double rate;                          /* of a phase: times the usual; of the load: requests a second */
    sim_time at;                          /* for OCCASION_TIME */
    bool is_unproven; /* no retrial has shown that the fault is needed and enough, so the words only say "after" */
};

struct occasion occasion_of(const struct run *run, const struct course *course, struct interval period);
struct occasion occasion_of_fault(const struct fault_occurrence *fault); /* NULL gives OCCASION_NONE */
struct occasion occasion_of_load(const struct course *course);

/* The fault that began last before `at`, unless it has been over for a tenth of the run. If one hit a leader shortly
 * before that, it is the likelier cause. NULL: none. */
const struct fault_occurrence *occasion_fault_before(const struct run *run, sim_time at);

#endif
