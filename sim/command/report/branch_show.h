/* The results of a run's branches, kept after the runs are freed, and shown next to each other. */
#ifndef SIM_COMMAND_REPORT_BRANCH_SHOW_H
#define SIM_COMMAND_REPORT_BRANCH_SHOW_H

#include "sim/command/report/report.h"
#include "sim/report/story/story.h"

struct future_metric {
    char *name;
    double value;
    char shown[48]; /* with both its ends */ /* measured from the branching point to the end of the run */
};

struct future_check {
    char *name; /* includes the system, if there are several: "election-safety of store" */
    enum verdict verdict;
    bool is_expected; /* the violation is expected */
    char *detail;
};

/* The results of one branch. */
struct future {
    sim_time from;       /* time at which it branched off */
    const char *changes; /* as on the command line; NULL: no changes */
    enum verdict verdict;
    uint64_t trace_hash;
    struct future_metric *metrics;
    uint32_t metric_count;
    struct future_check *checks;
    uint32_t check_count;
    struct text broken; /* violated expectations, one per line */
    struct story *story;
    struct text summary; /* JSON */
};

/* Copies the results of a concluded run. Set `from` and `changes` first. Without `replay`, there is no `summary`,
 * whose search for consistency levels can take seconds. */
void future_take(struct future *future, struct run *run, const char *replay);
void future_free(struct future *future);

/* `futures[0]` is the branch without changes. */
void futures_show(const struct scenario *scenario, const struct future *futures, uint32_t count,
                  const struct report_style *style, FILE *to);

/* `state` is the JSON of the state at the branching point. */
void futures_json(const struct future *futures, uint32_t count, const char *state, FILE *to);

#endif
