/* The requests of a run, with what the table of service needs to know about each. They are on the C heap, so they
 * outlive the run.
 *
 * A streaming run may have any number of requests, so its lists are thinned: one entry then stands for all neighbours
 * with the same outcome. Counts stay exact, and times become a sample of at least 16,000 requests for each list. */
#ifndef SIM_ANALYSIS_SERVICE_REQUESTS_H
#define SIM_ANALYSIS_SERVICE_REQUESTS_H

#include "sim/format/parcel.h"
#include "sim/measure/time/interval.h"
#include "sim/run/run.h"
#include "sim/run/setting.h"

struct noted_request {
    sim_time invoked, completed;
    sim_time age;       /* how long the value of a stale read had been outdated */
    sim_time think;     /* in a closed load: the client's mean wait before its next request */
    uint32_t number;    /* of requests that the list got before it */
    uint32_t count;     /* requests of the history that it stands for: 1, unless the list is thinned */
    uint32_t weight;    /* the same, with those that a history of a feed leaves out */
    uint32_t operation; /* its index in the history, or in that of the judged reads; 0 in a streaming run */
    sim_time due;       /* pairs.h sets when it succeeds in the control run; SIM_NEVER: it does not */
    /* With single bits, a request fills one line of the cache. */
    bool is_closed : 1, has_failed : 1;
    bool is_open : 1, hangs : 1; /* it has not ended with the run; it has waited too long to be left out of the cells */
    bool has_timed_out : 1;      /* it took longer than its client waits for one attempt */
    bool is_stale : 1;
    bool is_like_control : 1; /* pairs.h: it is no later, and no staler, than the same request in the control run */

    /* stops.h and waits.h set these. */
    bool is_stalled : 1;   /* it is in flight during a stop of OUTAGE_S, and does not fail */
    bool is_in_outage : 1; /* that stop, or the one in which it fails, is one of all regions */
    bool has_waited : 1;   /* it does not fail, but it was not served during a fault */
    bool is_held : 1;      /* it has waited only for a partition to heal, and for less than OUTAGE_S */
    uint8_t left_out; /* a bit for each kind of outage that it cannot begin, because only its region is not served */
};

struct request_list {
    struct noted_request *items; /* in the order of their invocation */
    uint32_t count, capacity;
    uint32_t taken;    /* requests so far */
    uint32_t thinning; /* neighbours are the requests whose numbers differ only in this many low bits */
    sim_time longest;  /* time for which a request occupies its client */
};

/* Requests of the warm-up are left out. */
struct run_requests {
    struct request_list of[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    struct request_list judged[CHOICE_MOST_REGIONS]; /* once more, the reads that are known to be fresh or stale */
    struct request_list others;                      /* neither reads nor writes: follows, unfollows and retractions */
};

/* Only stops count the requests that are open and do not hang. */
static inline bool request_is_counted(const struct noted_request *request) {
    return !request->is_open || request->hangs;
}

/* Whether it fails, or succeeds later than in the control run. It needs the marks of pairs.h. */
static inline bool request_is_overdue(const struct noted_request *request) {
    return request->due != SIM_NEVER && (request->has_failed || request->completed > request->due);
}

void request_list_add(struct request_list *list, const struct noted_request *request);
/* A part of the list that has every request which begins, or occupies its client, in this time. Do not free it. */
struct request_list request_list_around(const struct request_list *list, struct interval time);

/* Call the first for a prepared run, and the second when its measures are finished. The second frees the collector. */
struct request_collector;
struct request_collector *requests_begin(const struct run *run, const struct choice_setting *setting);
void requests_end(struct request_collector *collector, struct run_requests *requests);
void requests_abandon(struct request_collector *collector); /* in place of requests_end */

uint64_t requests_count_failed(const struct run_requests *requests, struct interval time); /* that begin then */

/* Copies the requests that begin and end within one of these times, which ascend. Returns their number. */
uint64_t requests_copy_within(const struct run_requests *requests, const struct intervals *times,
                              struct run_requests *copy);
void requests_drop_uncounted(struct run_requests *requests);
void requests_carry(struct run_requests *requests, struct parcel *parcel);
void requests_free(struct run_requests *requests);

#endif
