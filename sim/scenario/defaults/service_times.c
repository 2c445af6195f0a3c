/* How long a client must wait for work and disks. A retry of a request that only waits in a queue adds to the load, and
 * can make a healthy system collapse. */
#include "sim/scenario/defaults/plan.h"

#include <math.h>

enum {
    /* In an M/M/1 queue at 80% of its capacity, one request in 22,000 takes longer than this many service times. */
    SERVICE_TIMES = 50,
    SYNCS = 10 /* writes share their syncs, so few wait in a row */
};
#define LONGEST_TIMEOUT (60 * SIM_SECOND)

/* In ns; 0: the item is no time. The reader reports that later, with its path. */
static double mean_of(struct reader *reader, const cJSON *item) {
    struct problems *problems = &reader->source->problems;
    const struct problems before = *problems;
    struct dist time;
    const bool is_time = item != NULL && reader_dist(reader, item, &time) && problems->count == before.count;
    problems->count = before.count;
    problems->kept = before.kept;
    problems->is_closed = before.is_closed;
    return is_time ? dist_mean(&time) : 0;
}

/* The longest step of a service's handlers. */
static double longest_step(struct reader *reader, const cJSON *item) {
    double longest = 0;
    for (const cJSON *child = item != NULL ? item->child : NULL; child != NULL; child = child->next) {
        const bool is_work = child->string != NULL && text_has_word("compute wait", child->string);
        longest = fmax(longest, is_work ? mean_of(reader, child) : longest_step(reader, child));
    }
    return longest;
}

sim_time fair_timeout_of_work(struct reader *reader) {
    const cJSON *systems = json_get(reader->source->tree, "systems"), *system, *time;
    double timeout = 0;
    cJSON_ArrayForEach(system, systems) {
        const cJSON *service = json_get(system, "service");
        cJSON_ArrayForEach(time, service) {
            timeout = fmax(timeout, SERVICE_TIMES * mean_of(reader, time));
        }
        timeout = fmax(timeout, SERVICE_TIMES * longest_step(reader, json_get(system, "endpoints")));
        timeout = fmax(timeout, SYNCS * mean_of(reader, json_get(json_get(system, "disk"), "sync")));
    }
    return (sim_time)fmin(timeout, (double)LONGEST_TIMEOUT);
}
