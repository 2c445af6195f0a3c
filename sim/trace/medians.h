/* Where the time of the median request goes, for each cell of a run's table of service. */
#ifndef SIM_TRACE_MEDIANS_H
#define SIM_TRACE_MEDIANS_H

#include "sim/format/json_write.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

struct median_line {
    uint32_t period;
    struct phrase when, cell; /* "normally"; "read in Tokyo" */
    uint32_t operation;       /* its index in the history of the run, or of the control run */
    bool is_in_control;
    sim_time time;
    struct text sum; /* "97 ms = 75 ms round trip to Ireland + ..." */
};

struct medians {
    struct median_line *lines; /* by period; a cell in which no request is served has none */
    uint32_t count;
    uint64_t seed;
};

/* `run` is concluded, and not lean. This repeats it once, and its control run twice. */
struct medians medians_of(const struct run *run);
/* Adds the sum for any one request of such a run that has succeeded. This repeats the run once. */
void medians_explain_one(const struct run *run, uint32_t operation, struct text *sum);
void medians_free(struct medians *medians);
void medians_put(const struct medians *medians, struct json_writer *json); /* the member "medians" */

#endif
