/* The rows of the faults in the table of service. They follow from the requests alone. */
#ifndef SIM_ANALYSIS_SERVICE_FAULTS_H
#define SIM_ANALYSIS_SERVICE_FAULTS_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"
#include "sim/machine/disk/long_boot.h"

/* When the faults of one period were active. */
struct fault_times {
    struct interval *stretches; /* as stretches_find gives them */
    uint32_t count;
    sim_time next; /* the start of the next period, or the end of the run */
};

struct fault_comparison {
    struct run_requests *requests;     /* they get the marks of pairs.h, stops.h and waits.h */
    const struct run_requests *normal; /* those of the control run, or else those before the first fault */
    bool has_control;
    sim_time warmup, progress_limit;
    struct intervals cuts; /* the times of the partitions that heal */
    struct long_boot *boots;
    uint32_t boot_count;
};

/* periods[NORMAL_PERIOD] must be set. This sets the next `count` periods, as far as requests tell. */
void faults_measure(const struct fault_comparison *comparison, const struct fault_times *times, uint32_t count,
                    struct period_cells *periods);

#endif
