/* The requests of a run as marks in lanes. The table of service decides which were not served (sim/analysis/service).
 * There is a lane for each region with clients. Without regions, each side of a partition has one, if it has clients of
 * its own. Times count from the start of the run, even in an excerpt. The warm-up has no marks. */
#ifndef VIZ_RUN_REQUEST_MARKS_H
#define VIZ_RUN_REQUEST_MARKS_H

#include "sim/analysis/service/cells.h"
#include "viz/run/facts.h"

enum mark_outcome { MARK_SERVED, MARK_FAILED, MARK_WAITED /* for the end of a fault, so it was not served either */ };

struct request_mark {
    sim_time invoked;
    float took_s;
    uint32_t weight; /* requests that it stands for: 1, unless the history of a feed leaves some out */
    uint8_t lane, outcome;
    uint8_t group; /* enum fact_group */
};

struct request_lane {
    struct phrase name;
    struct phrase harm, harm_when;        /* "all reads, 12% of writes", "while Tokyo is cut off"; may be "" */
    struct phrase normally[ACCESS_COUNT]; /* "read 79 ms normally"; may be "" */
};

struct lane_stop {
    double from_s, length_s;
    uint8_t lane, accesses; /* a bit for each kind of request that stops */
    bool is_cut_off;        /* as in struct cell */
    bool is_of_table;       /* its length is a figure of the report */
    bool is_unfinished;     /* a preview ends before it does */
};

struct request_marks {
    struct request_lane lanes[CHOICE_MOST_REGIONS];
    uint32_t lane_count;
    struct request_mark *items; /* ordered by invocation */
    uint32_t count;
    struct request_mark *stale; /* once more, the reads that were stale; in any order */
    uint32_t stale_count;
    struct request_mark *fresh; /* likewise, those that are known to be fresh */
    uint32_t fresh_count;
    struct lane_stop *stops; /* the longest first; those of a lane do not overlap */
    uint32_t stop_count;
    bool knows_staleness;
};

/* `facts` needs its operations, endpoints and sides. NULL: the run has no clients, or is streaming. */
struct request_marks *request_marks_of_run(const struct run *run, const struct facts *facts);
/* For facts without a run. They have one lane, and tell neither who waited for a fault nor which reads were stale. */
struct request_marks *request_marks_of_operations(const struct facts *facts);
/* The same for marks that have their lanes. `client_lanes` has that of each client; NULL: the first. */
void request_marks_add_operations(struct request_marks *marks, const struct facts *facts, const uint8_t *client_lanes);
/* Takes the figures beside the lanes from this table of the run. */
void request_marks_describe(struct request_marks *marks, const struct scenario *scenario,
                            const struct run_cells *cells);
void request_marks_free(struct request_marks *marks);

struct phrase lane_stop_words(const struct lane_stop *stop); /* "stopped for 1.3 s" */

uint32_t request_marks_first_from(const struct request_marks *marks, sim_time at); /* an index of `items` */

#endif
