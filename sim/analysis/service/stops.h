/* A request is overdue from the moment when it is due (pairs.h) until it succeeds or fails. A stop is a time without
 * any success, from the first to the last moment at which a request is overdue. So idle time is no stop, and a system
 * that is always slow has none. The time from the last failure until another request is overdue does not count, because
 * the system may have been back. */
#ifndef SIM_ANALYSIS_SERVICE_STOPS_H
#define SIM_ANALYSIS_SERVICE_STOPS_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"

struct stop {
    sim_time from, until;
    struct interval idle;                /* after its last failure; it may be empty */
    sim_time last_success, next_success; /* before and after it; 0 and SIM_NEVER: there is none */
    bool has_failure;
    uint8_t left_out; /* as in struct noted_request */
    uint32_t regions; /* as in struct outage */
};

struct stops {
    struct stop *items; /* ascending */
    uint32_t count;
};

struct run_stops {
    struct stops of_cell[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    struct stops everywhere[OUTAGE_KINDS];
};

/* Finds the stops of a run whose faults last for these times, and marks the requests that they hold up. If a region is
 * not served until the end of a fault while another one is, its requests begin no stop of all regions until it has
 * recovered. Otherwise every gap between two successes of the others would be one. */
void stops_find(struct run_requests *requests, const struct intervals *faults, struct run_stops *stops);
void stops_free(struct run_stops *stops);

/* The stop that leaves a cell without a success in the second half of the fault; NULL: there is none. A cell with few
 * requests can have none by chance, so a request must also fail, or be held up for long. */
struct stop *stops_find_lasting(const struct stops *stops, struct interval fault);

/* The longest stop that lasts in this time. It is measured to its own end, but not from before this time, nor beyond
 * the `end` of the run. Stops with a bit of `left_out` do not count. One whose region a later fault leaves without
 * service counts only within this time. */
struct outage stops_longest(const struct stops *stops, struct interval time, sim_time end, uint8_t left_out);

#endif
