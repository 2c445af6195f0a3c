/* Finds the limit behind a finding. A limit is a suspect if it was hit in the finding's period, and more often than in
 * the control run. It is named only if a further run, in which it is raised, loses the finding or has at most half of
 * it. */
#ifndef SIM_DIAGNOSE_LIMITING_SETTING_H
#define SIM_DIAGNOSE_LIMITING_SETTING_H

#include "sim/diagnose/limit_setting.h"
#include "sim/run/run.h"

struct limiting_setting {
    bool is_found;
    struct limit_setting setting;
    struct limit_hits hits; /* in the finding's period */
    int64_t helping;        /* a value of the setting with which the finding is gone, or halved */
};
struct limiting_settings {
    struct limiting_setting *of_findings; /* one for each finding of the run's result */
};

/* For a run with findings. The result lasts as long as the run. */
const struct limiting_settings *diagnose_limits(const struct run *run);

/* Faults that began before each system that elects a leader had one. A change must not add to these. */
uint32_t count_early_faults(const struct run *run);

#endif
