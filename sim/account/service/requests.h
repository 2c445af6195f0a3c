/* The requests of a run, with what the table of service needs to know about each. They are on the C heap, so they
 * outlive the run.
 *
 * A lean run may have any number of requests, so its lists are thinned: one entry then stands for all neighbours with
 * the same outcome. Counts stay exact, and times become a sample of at least 16,000 requests for each list. */
#ifndef SIM_ACCOUNT_SERVICE_REQUESTS_H
#define SIM_ACCOUNT_SERVICE_REQUESTS_H

#include "sim/account/service/setting.h"
#include "sim/run/run.h"

struct noted_request {
    sim_time invoked, completed;
    sim_time age;       /* how long the value of a stale read had been outdated */
    sim_time think;     /* in a closed load: the client's mean wait before its next request */
    uint32_t number;    /* of requests that the list got before it */
    uint32_t count;     /* requests of the history that it stands for: 1, unless the list is thinned */
    uint32_t weight;    /* the same, with those that a history of a feed leaves out */
    uint32_t operation; /* its index in the history, or in that of the judged reads; 0 in a lean run */
    bool is_closed, has_failed;
    bool has_waited;    /* a cell counts it as `waited`; only cells_of_finished sets this */
    bool has_timed_out; /* it took longer than its client waits for one attempt */
    bool is_stale;
    bool is_empty; /* a read of a key that has not been written */
};

struct request_list {
    struct noted_request *items; /* in the order of their invocation */
    uint32_t count, capacity;
    uint32_t taken;    /* requests so far */
    uint32_t thinning; /* neighbours are the requests whose numbers differ only in this many low bits */
};

/* Requests of the warm-up are left out. So are those that are open at the end, unless they hang. */
struct run_requests {
    struct request_list of[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    struct request_list judged[CHOICE_MOST_REGIONS]; /* once more, the reads that are known to be fresh or stale */
    struct request_list others;                      /* neither reads nor writes: follows, unfollows and retractions */
};

/* Call the first for a prepared run, and the second when its measures are finished. The second frees the collector. */
struct request_collector;
struct request_collector *requests_begin(const struct run *run, const struct choice_setting *setting);
void requests_end(struct request_collector *collector, struct run_requests *requests);
void requests_abandon(struct request_collector *collector); /* in place of requests_end */

/* Numbers of reads and writes. */
struct request_counts {
    uint64_t all, failed;
};
struct request_counts requests_count(const struct run_requests *requests);
uint64_t requests_count_failed(const struct run_requests *requests, struct interval time); /* that begin then */

/* Copies the requests that had ended at this time. */
void requests_copy_before(const struct run_requests *requests, sim_time until, struct run_requests *copy);
void requests_free(struct run_requests *requests);

#endif
