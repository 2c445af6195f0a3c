/* The time until clients are served again after a loss (RTO).
 *
 * Requests form groups, by their workload, kind and endpoint, the place of their clients, and the home of their keys. A
 * request is bad if it fails, or takes a second longer than is normal. A group is served again when a request succeeds
 * after its last bad one. If it has none, its time is the longest delay of a request. Clients in a place that is
 * isolated for good count only if they reconnect elsewhere. */
#ifndef SIM_MEASURE_CLIENTS_RECOVERY_H
#define SIM_MEASURE_CLIENTS_RECOVERY_H

#include "sim/measure/measure.h"

struct request_group {
    uint32_t workload, kind, endpoint, place, home;
    uint32_t asked, bad;
};

/* How often requests are bad without a loss. free() its items. */
struct usual_failures {
    struct request_group *items;
    uint32_t count;
};
/* Counts the bad requests from this time on, in a run without faults. */
struct usual_failures recovery_count_failures(const struct measures *measures, sim_time from);

struct loss_recovery {
    bool is_known;         /* some client that counts has sent a request */
    sim_time time;         /* from the loss until the last group is served again; SIM_NEVER: one is not */
    sim_time watched;      /* from the loss until that group's clients stop */
    double troubled_share; /* of its requests since the loss */
    struct request_group slowest;
    sim_time of_service; /* without the groups that only waited to reconnect */
    bool has_trouble;    /* in any group */
    /* The time may be as short as each of these. */
    sim_time between_requests;  /* if the service was back just after each group's last bad request began */
    sim_time without_reconnect; /* if clients moved at once, whose time for that is only assumed */
    sim_time without_scattered; /* if bad requests are as frequent without the loss as those before it allow */
    bool has_untried;           /* some group has no request after the loss */
    struct request_group untried;
    bool is_unserved;                   /* a workload with probes has had no success before the loss */
    uint32_t requests, requests_before; /* in all; and in the second before the loss */
};

/* The run must have kept all operations. Only requests that begin before `until` count. Bad ones that are no more
 * frequent than in `usual` do not. */
struct loss_recovery loss_recovery(const struct measures *measures, const struct usual_failures *usual, sim_time until);

#endif
