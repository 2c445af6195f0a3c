/* Clients: they invoke operations as their workloads say, follow redirects, retry, and write the history. */
#ifndef SIM_LOAD_LOAD_H
#define SIM_LOAD_LOAD_H

#include "sim/caller/caller.h"
#include "sim/load/config.h"
#include "sim/load/history.h"

struct load;

struct load_config {
    const struct workload_config *workloads;
    uint32_t workload_count;
    const struct phase_config *phases;
    uint32_t phase_count;
    sim_time duration; /* no operation is invoked at or after this time */
};

struct load *load_new(struct calls *calls, const struct load_config *config);
void load_start(struct load *load);

/* Changes the configuration from now on, between two calls of world_run. Clients, kinds of workloads, targets, keys and
 * routes must stay the same; arrivals, mix, sizes, deadlines and retries may change. Open operations continue as they
 * began. */
void load_change(struct load *load, const struct load_config *config);
/* Call it after world_choose_future, between two calls of world_run. Redraws arrivals, think times and consumer
 * lifetimes if they are exponential; all others keep their drawn times. */
void load_redraw(struct load *load);

/* Whether this event makes a client begin its next operation. */
bool load_is_arrival(const struct event *event);

/* Ends the run. Operations that are still open end with an unknown outcome, and with `completed` set to SIM_NEVER. */
void load_finish(struct load *load);

/* All operations; but only the judged ones if the others were released (judged.h). */
const struct history *load_history(const struct load *load);

/* Client operations that have ended so far, including those that the history leaves out. */
struct load_ended {
    uint64_t ok, fail, unknown;           /* a refusal above a quota (quota.h) is none of these */
    uint64_t aborted;                     /* the part of `fail` that a database has aborted for a conflict */
    uint64_t calm_failures, calm_aborted; /* the same before the first fault; the failures include `unknown` */
};
struct load_ended load_ended(const struct load *load);
/* Until when clients have waited for the first leaders; 0: they have not. */
sim_time load_waited_until(const struct load *load);
/* Whether a client of the workload has begun an operation at this time or later. */
bool load_has_asked(const struct load *load, uint32_t workload, sim_time since);
/* Of the operations without success, from 0 to 1; before the first fault, if any failed then. */
double load_calm_aborted_part(const struct load *load);
bool load_has_met(const struct load *load, sim_time since); /* some request was open at that time, or later */
/* Whether requests were open at the end of the duration, and none that began at `since` or later had ended by then. */
bool load_is_cut_short(const struct load *load, sim_time since);

/* Called when a client's operation ends without success. NULL, the default, means no callback. */
typedef void (*load_failure_handler)(void *context, const struct call *call, const struct reply *reply);
void load_on_failure(struct load *load, load_failure_handler handler, void *context);

/* The quiet period before the audit of a feed, counter or set, in which changes can still arrive. */
sim_time load_settles(const struct workload_config *workload, sim_time duration);

/* When this region or zone was isolated for the rest of the run; SIM_NEVER: it has not been. */
sim_time load_lost_at(const struct cluster *cluster, uint32_t place);
/* The highest rate of any workload, as a multiple of its rate at this time. */
double load_peak_over(const struct load *load, sim_time at);

/* The session of a client's requests. A consumer gets a new one after each crash. */
uint64_t load_session_of(const struct load *load, uint32_t client);

/* The number of open client operations. Also counts each operation in `asked`, at the index of the node that received
 * its latest request. */
uint32_t load_under_way(const struct load *load, uint32_t *asked);
double load_waited_s(const struct load *load); /* the sum of the times for which these have waited so far */

/* For exploring every order of events: a hash of what clients are waiting for. If they may begin more operations, the
 * hash also covers their past requests and replies. */
uint64_t load_digest(const struct load *load, bool may_begin);

/* A period in which a consumer was down after a crash. */
struct absence {
    sim_time from, until;
    node_id consumer; /* endpoint */
    uint32_t workload;
};
const struct absence *load_absences(const struct load *load, uint32_t *count); /* ordered by start */

/* Call it after the run. The judged history as checkers need it, with changes that no client made (checker_history.c).
 * If it has additional operations, indices differ from those of load_judged. */
const struct history *load_checker_history(struct load *load);

#endif
