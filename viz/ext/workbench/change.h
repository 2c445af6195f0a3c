/* What a change did: a run against the one before it, of which only a few numbers are kept. A difference that chance
 * explains (sim/ext/workbench/report/metric_noise.h) is neither better nor worse. */
#ifndef VIZ_BOARD_CHANGE_H
#define VIZ_BOARD_CHANGE_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/time_series.h"
#include "sim/format/json_write.h"
#include "sim/run/words/phrase.h"

struct outcome_row {
    struct phrase key; /* says which rows of two runs belong together */
    struct phrase label, shown;
    double value, margin; /* for a check: the number of its cases */
    enum better better;
    bool is_check, is_goal, is_missed;
    bool is_stop; /* a run without this row has no such stop */
};

struct run_outcome { /* outlives its run */
    struct outcome_row *rows;
    uint32_t count;
    uint64_t trace_hash;
    struct time_series course;
};

/* The checks and the metrics of the goals, the usual metrics of clients, and the stop at each fault. Free with
 * run_outcome_free. */
struct run_outcome *run_outcome_of(const struct run *run, const struct run_cells *cells,
                                   const struct time_series *course);
void run_outcome_free(struct run_outcome *outcome);

/* {"words", "tone", "moved": [{"label", "before", "after", "tone": "better|worse|plain"}]} */
void change_put(const struct run_outcome *before, const struct run_outcome *now, struct json_writer *json,
                const char *key);

#endif
