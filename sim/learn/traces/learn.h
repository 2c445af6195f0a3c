/* Learns a scenario from traces. Each service becomes a station (models/station) with the times, calls and errors that
 * its spans show; requests from outside become workloads. */
#ifndef SIM_LEARN_TRACES_LEARN_H
#define SIM_LEARN_TRACES_LEARN_H

#include "sim/learn/traces/durations.h"
#include "sim/learn/traces/visits.h"

struct learned_retries {
    uint32_t most;           /* largest number of retries of one call */
    struct durations pauses; /* pauses; after learning, each is scaled as if it preceded a first retry */
    struct durations timeouts;
    double multiplier; /* growth factor from one pause of a call to the next */
    uint16_t *numbers; /* during learning: the number of the retry after each pause, from 1 */
};

/* How often visits call one service. */
struct call_counts {
    uint32_t *with; /* visits that called it at least 1, 2, ... times */
    uint32_t most;
};

struct learned_use {
    uint32_t service; /* index of the called service */
    struct call_counts counts;
    bool is_local;  /* both are parts of one service */
    uint32_t calls; /* number of calls, excluding those that were retried */
    struct learned_retries retries;
    uint32_t waited; /* calls that waited for a connection first */
    uint32_t pool;   /* peak number of concurrent calls from one node */
    sim_time begins; /* sum of the calls' start times, each relative to the start of its visit */
};

/* How optional calls are distributed among visits; the same as a station's parameter `shares`. */
enum learned_shares { SHARES_INDEPENDENT, SHARES_NESTED, SHARES_EXCLUSIVE, SHARES_PATHS };

/* The visits of one endpoint that call the same services. */
struct learned_path {
    uint32_t operation; /* word; SPANS_NO_WORD: any */
    uint64_t called;    /* bit set of the uses that they call */
    uint32_t visits;
    struct call_counts *counts; /* for each use */
};

/* Attempts that a service did not serve. */
struct learned_failures {
    uint32_t attempts, errors, unanswered;
    uint32_t ignored;                /* unanswered attempts that the service's queues do not explain */
    uint32_t retries, failed_again;  /* attempts after a failure, and how many of them failed or were ignored */
    bool is_late;                    /* most errors came after calls */
    double fails, ignores, affected; /* same meaning as the station's parameters of these names */
    sim_time affected_for;
};

/* How a service's callers choose one of its nodes. */
enum learned_policy { POLICY_RANDOM, POLICY_IN_TURN, POLICY_BETTER_OF_TWO, POLICY_FEWEST_OPEN };

struct learned_service {
    /* Its name in the scenario and in the traces; they differ for one of several unequal nodes. */
    uint32_t word, recorded;
    enum visit_part part;
    uint32_t visits;  /* number of visits, excluding attempts that were redirected or got no reply */
    uint32_t calling; /* visits whose calls count: those that succeed */
    struct learned_failures failures;
    uint32_t hidden;            /* visits with work that the traces do not show */
    uint32_t connections;       /* first requests of a connection that took longer */
    sim_time connects;          /* how much longer they took */
    uint32_t nodes_seen, nodes; /* `nodes` is the equivalent number of equally loaded nodes */
    uint32_t cores;             /* per node: peak number of visits in service, or fewer if some of them were waiting */
    bool is_limited;            /* visits were seen waiting for a core */
    bool is_exact, is_unseen;
    struct durations work, reply_work, held;
    uint32_t alone; /* number of visits behind `work`, if only visits with little overlap were used */
    struct learned_use *uses;
    struct learned_path *paths; /* with SHARES_PATHS, the most frequent first */
    uint32_t path_count;
    enum learned_policy policy;
    enum learned_shares shares;
    double squares; /* sum over the visits of the square of their number of calls */
    /* `followers`: calls after a visit's first; `parallel`: those that began before the previous call ended. */
    uint32_t use_count, followers, parallel;
};

struct learned_load {
    uint32_t client; /* the client's name as a word; SPANS_NO_WORD if the traces begin in the service */
    uint32_t target; /* service */
    uint32_t clients, errors;
    struct learned_retries retries;
    struct durations failures;                /* durations of requests on which the client gave up */
    struct durations refusals;                /* durations of the other failed requests */
    struct durations latencies, starts, gaps; /* gaps: between a reply and the client's next request */
    uint32_t stays; /* requests that went to the same node as their client's previous request */
    bool overlaps;  /* a client sent a request before its previous one got a reply */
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
    uint32_t lost_requests; /* requests from outside for which the service recorded no span */
};

struct learned learn_from(const struct seen_spans *spans, const struct visits *visits);
/* Fills in the policies. `service_of` maps each word to the index of its service plus 1. */
void learn_policies(const struct visits *visits, const uint32_t *service_of, struct learned *learned);
void learned_free(struct learned *learned);

/* Writes the scenario, with a comment on each value. `share` is the share of all requests that the traces cover.
 * `files` is used in the title. */
void learned_write(const struct learned *learned, const struct seen_spans *spans, const struct visits *visits,
                   double share, const char *files, struct text *out);

#endif
