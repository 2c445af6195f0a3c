/* Where the time of each endpoint and consumer goes, step by step, and which steps fail.
 *
 * The times are those of the requests and messages that succeeded after the warm-up. Of steps that run at once, only
 * those count that the handler waited for, and a step's time leaves out the steps inside it. So the parts add up to the
 * latency. */
#ifndef SIM_EXT_SERVICES_REPORT_HANDLER_TIMES_H
#define SIM_EXT_SERVICES_REPORT_HANDLER_TIMES_H

#include "sim/ext/services/report/request_work.h"
#include "sim/run/run.h"

enum time_kind {
    TIME_OUTSIDE, /* between a client and the handler; for a consumer: until the message arrived */
    TIME_THREAD,
    TIME_POOL,
    TIME_STEP
};

struct time_part {
    enum time_kind kind;
    const struct design_step *step; /* for TIME_POOL and TIME_STEP */
    double mean_s, slow_s;          /* mean time per request: of all, and of the slowest 1% */
    uint64_t failed;
};

struct handler_times {
    const struct handler *handler;
    uint32_t count, slow_count; /* requests or messages */
    double mean_s, slow_s;
    struct time_part *parts; /* those that took time or failed, in the order of the scenario */
    uint32_t part_count;
};

struct design_times {
    struct handler_times *handlers; /* those that have a part */
    uint32_t count;
};

struct design_times design_times_of(const struct run *run); /* empty if the run has kept no steps */
void design_times_free(struct design_times *times);

void time_part_words(const struct handler *handler, const struct time_part *part, struct text *out);

#endif
