/* What a command keeps of an evaluated run: its table of service, and its findings in words. Every command takes its
 * facts from here. A command chooses which runs to make, but not which facts to show. */
#ifndef SIM_REPORT_RUN_REPORT_H
#define SIM_REPORT_RUN_REPORT_H

#include "sim/analysis/service/cells.h"
#include "sim/report/findings/finding_list.h"
#include "sim/run/run.h"

/* It has no pointers, so it outlasts the run, and can travel between processes. The findings come last, so that a copy
 * can end with them. */
struct run_report {
    struct run_cells cells;
    double cost; /* of a million operations without faults; 0: there are no prices */
    struct findings findings;
};

/* The run must have its findings. `limits` are those of diagnose_limits, or nullptr. */
struct limiting_settings;
void run_report_take(const struct run *run, const struct limiting_settings *limits, struct run_report *report);

/* The first finding that fails the run, other than a violated check or a missed expectation; nullptr: there is none. */
const struct run_finding *run_report_first_failure(const struct run_report *report);
/* The same for a caller that wants nothing else. Its kind is FINDING_KINDS if there is none. */
struct run_finding run_report_failure_of(const struct run *run);

#endif
