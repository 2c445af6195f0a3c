/* One request, step by step. For a design, the journal has its steps. Otherwise the run is repeated up to the request,
 * to find what it waited for. */
#ifndef VIZ_BOARD_FOLLOW_H
#define VIZ_BOARD_FOLLOW_H

#include "sim/format/json_write.h"
#include "sim/report/sentence.h"

struct told_step {
    sim_time at;
    struct phrase time;              /* "19.7 s" for the first step, "+133 ms" for the others */
    struct phrase words, box, arrow; /* `box` and `arrow` are ids, or "" */
    const char *path;                /* NULL: it is not a step of the design */
    bool is_back;                    /* it goes against the arrow, as a reply does */
    bool is_central;
};

struct followed {
    struct phrase title;
    sim_time from;           /* when the request began */
    struct told_step *steps; /* free() them */
    uint32_t count, left_out;
};

bool follow_is_possible(const struct run *run, const struct time_series *course);

/* With a negative `at`, follows a request that shows what `sentence` says, or a usual one if it says nothing bad;
 * otherwise the first that began at that time or later. */
struct followed followed_of(const struct run *run, const struct sentence *sentence, sim_time at);
/* Writes the same as the object of board_put_request. */
void follow_put(const struct run *run, const struct sentence *sentence, sim_time at, struct json_writer *json);

#endif
