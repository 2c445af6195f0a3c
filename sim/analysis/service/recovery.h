/* When a design is normal again after a fault or a phase: its failures, latency and staleness are as usual, for each
 * region and kind of request. */
#ifndef SIM_ANALYSIS_SERVICE_RECOVERY_H
#define SIM_ANALYSIS_SERVICE_RECOVERY_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"

struct recovery_test {
    enum symptom symptom;
    sim_time limit; /* the longest time, or the greatest age, that is not suspect; SIM_NEVER: only a wait is */
    bool is_strict; /* normal operation has no such request anywhere, so a single one counts */
    double usual;   /* share of the suspects in normal operation */
};

enum {
    CELL_TESTS = 4, /* failures, waits, and times beyond the median and beyond the p99 */
    READ_TESTS = 2  /* any stale read, and one that is older than usual */
};

struct usual_service {
    const struct run_requests *requests;
    struct recovery_test of_cell[CHOICE_MOST_REGIONS][ACCESS_COUNT][CELL_TESTS];
    struct recovery_test of_reads[CHOICE_MOST_REGIONS][READ_TESTS];
};
/* `normal` must outlive the result. `is_control`: it has the same requests as the run, and not just some time of it. */
void usual_service_measure(const struct run_requests *normal, bool is_control, struct usual_service *usual);

struct recovery {
    sim_time until;         /* just after the last abnormal request began; the end of `after` if it does not recover */
    sim_time failing_until; /* just after the last abnormal failure began; the start of `after` if there was none */
};

/* `after` is the time from the end of a fault to the next fault, or to the end of the run. This sets `recovery_s` and
 * `lasting` of the period. */
struct recovery recovery_measure(const struct run_requests *requests, const struct usual_service *usual,
                                 struct interval after, struct period_cells *period);

#endif
