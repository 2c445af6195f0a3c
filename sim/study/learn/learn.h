/* A scenario from traces. Each service becomes a station (models/station) with the times, calls and errors that its
 * spans show; requests from outside become workloads. */
#ifndef SIM_STUDY_LEARN_LEARN_H
#define SIM_STUDY_LEARN_LEARN_H

#include "sim/study/learn/durations.h"
#include "sim/study/learn/visits.h"

struct learned_retries {
    uint32_t most;           /* retries of one call */
    struct durations pauses; /* after learning: scaled as if each came before a first retry */
    struct durations timeouts;
    double multiplier; /* from one pause of a call to the next */
    uint16_t *numbers; /* during learning: the retry that followed each pause, from 1 */
};

/* How often visits call one service. */
struct call_counts {
    uint32_t *with; /* visits that called it at least 1, 2, ... times */
    uint32_t most;
};

struct learned_use {
    uint32_t service; /* index of the called one */
    struct call_counts counts;
    bool is_local;  /* both are parts of one service */
    uint32_t calls; /* without those that were repeated */
    struct learned_retries retries;
    uint32_t waited; /* calls that waited for a connection first */
    uint32_t pool;   /* most calls of one node at a time */
    sim_time begins; /* sum over the calls, from the begin of the visit */
};

/* Which visits make calls that not all of them make: as the parameter `shares` of a station. */
enum learned_shares { SHARES_INDEPENDENT, SHARES_NESTED, SHARES_EXCLUSIVE, SHARES_PATHS };

/* The visits of one endpoint that call the same services. */
struct learned_path {
    uint32_t operation; /* word; SPANS_NO_WORD: any */
    uint64_t called;    /* a bit for each use */
    uint32_t visits;
    struct call_counts *counts; /* for each use */
};

/* Attempts that a service did not serve. */
struct learned_failures {
    uint32_t attempts, errors, unanswered;
    uint32_t ignored;                /* unanswered ones that its queues do not explain */
    uint32_t retries, failed_again;  /* attempts after a failure; errors and ignored ones among them */
    bool is_late;                    /* most errors came after calls */
    double fails, ignores, affected; /* as the parameters of a station */
    sim_time affected_for;
};

/* How its callers choose one of its nodes. */
enum learned_policy { POLICY_RANDOM, POLICY_IN_TURN, POLICY_BETTER_OF_TWO, POLICY_FEWEST_OPEN };

struct learned_service {
    uint32_t word, recorded; /* its name, and that in the traces: they differ for one of several unequal nodes */
    enum visit_part part;
    uint32_t visits;  /* without attempts that were redirected or got no answer */
    uint32_t calling; /* visits whose calls count: those that succeed */
    struct learned_failures failures;
    uint32_t hidden;            /* visits with work that the traces do not show */
    uint32_t connections;       /* first requests of a connection that took longer */
    sim_time connects;          /* how much longer they took */
    uint32_t nodes_seen, nodes; /* `nodes` that would share the visits equally */
    uint32_t cores;             /* per node: most visits in service at a time, or fewer if more wait */
    bool is_limited;            /* visits were seen waiting for a core */
    bool is_exact, is_unseen;
    struct durations work, reply_work, held;
    uint32_t alone; /* visits that `work` comes from, if only those count that met few others */
    struct learned_use *uses;
    struct learned_path *paths; /* with SHARES_PATHS, the most frequent first */
    uint32_t path_count;
    enum learned_policy policy;
    enum learned_shares shares;
    double squares;                          /* sum over the visits, of their number of calls */
    uint32_t use_count, followers, parallel; /* calls after the first of a visit, and those before the last had ended */
};

struct learned_load {
    uint32_t client; /* word; SPANS_NO_WORD: the traces begin in the service */
    uint32_t target; /* service */
    uint32_t clients, errors;
    struct learned_retries retries;
    struct durations failures;                /* durations of requests that the client gave up */
    struct durations refusals;                /* of the other requests that failed */
    struct durations latencies, starts, gaps; /* gaps: between a reply and the client's next request */
    uint32_t stays;                           /* requests to the same node as the last one of their client */
    bool overlaps;                            /* a client sent a request before the reply to the last one */
};

struct learned_way {
    uint32_t from, to; /* words; SPANS_NO_WORD: clients */
    struct durations takes;
};

struct learned {
    struct learned_service *services;
    struct learned_load *loads;
    struct learned_way *ways;
    struct durations all_ways;
    uint32_t service_count, load_count, way_count;
    sim_time from, until;
    uint32_t lost_requests; /* from outside, whose service shows no span */
};

struct learned learn_from(const struct seen_spans *spans, const struct visits *visits);
/* Fills in the policies; `service_of`: by word, the index of the service plus 1. */
void learn_policies(const struct visits *visits, const uint32_t *service_of, struct learned *learned);
void learned_free(struct learned *learned);

/* The scenario, with a comment on each value. `share`: of all requests that the traces cover. `files`: for the title.
 */
void learned_write(const struct learned *learned, const struct seen_spans *spans, const struct visits *visits,
                   double share, const char *files, struct text *out);

#endif
