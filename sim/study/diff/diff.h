/* Where two runs diverge: the first event that differs, its consequences, and the metrics that changed. */
#ifndef SIM_STUDY_DIFF_DIFF_H
#define SIM_STUDY_DIFF_DIFF_H

#include "sim/report/moved_metrics.h"

enum { DIFF_FOLLOWING = 5, DIFF_LINE = 240 };

struct diff {
    bool is_same;             /* no event differs */
    uint64_t event;           /* number of the first event that differs, from 1 */
    sim_time at;              /* the earlier of the two times */
    char first[2][DIFF_LINE]; /* that event in each run; empty: that run is over */
    bool differs_inside;      /* the events have the same description, but different content */
    /* Events in the following second that have no match in the other run. They happen at the endpoint of the first
     * difference, or at endpoints that its messages have reached. */
    char following[2][DIFF_FOLLOWING][DIFF_LINE];
    uint32_t following_count[2];
    struct moved_metrics moved; /* valid until diff_free */
    enum verdict verdicts[2];
    struct run *runs[2];
};

/* Executes both runs in parallel, event by event; free with diff_free. */
void diff_runs(const struct scenario *a, const struct scenario *b, struct diff *diff);
void diff_free(struct diff *diff);

#endif
