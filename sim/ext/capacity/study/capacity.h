/* The highest load at which a scenario's expectations hold and no backlog grows, and what is full at that load.
 *
 * It is a load that 19 of 20 seeds carry. For the first seed, a search widens its steps until one load holds and
 * another fails, and then bisects. It assumes that what fails at one load fails at all higher ones. Each later seed
 * gets one run at the capacity so far, and is searched only if that fails. A new seed falls below the lowest limit of
 * 20 others in one case of 21, whatever their distribution. Without `workers`, all runs are in this process, so a web
 * page can search too.
 *
 * For a replicated store or a feed, short runs estimate the limit first (knee.h, feed_knee.h). They are the answer,
 * unless a bound, a fault or a changing load needs whole runs. */
#ifndef SIM_STUDY_CAPACITY_CAPACITY_H
#define SIM_STUDY_CAPACITY_CAPACITY_H

#include "sim/analysis/utilisation.h"
#include "sim/format/json_write.h"
#include "sim/report/run_report.h"

enum { CAPACITY_MOST_SEEDS = 1000 };

struct capacity_options {
    const struct model_list *models;
    uint64_t first_seed;
    uint32_t seed_count; /* from 1 to CAPACITY_MOST_SEEDS */
    bool may_stop_early; /* after five seeds, if short runs decide, and luck hardly moves their limit */
    double start;        /* the first load to try; 0: the scenario's own */
    /* The limit that whole runs have found for a similar scenario; 0: none. The search begins there, and finds only
     * `load`. */
    double near;
    double most_operations; /* that one run can afford; 0: two million */
    bool skips_next;        /* the caller does not ask what would be full next, which saves a run */
    uint32_t workers;       /* processes that share the work, which does not change the result; 0 or 1: none */
    /* Called before each run in this process; false stops the search. May be NULL. */
    bool (*progress)(void *context, uint64_t seed, const char *load);
    void *context;
};

enum capacity_outcome {
    CAPACITY_FOUND,
    CAPACITY_NONE,     /* with some seed, the expectations fail even at the lowest load, which is `load` */
    CAPACITY_UNLIMITED /* with some seed, they hold even at the highest load that a run can afford, `load` */
};

struct capacity {
    enum capacity_outcome outcome;
    bool counts_clients; /* loads are numbers of clients, instead of operations a second */
    double own;          /* the scenario's own load */
    double load;
    uint32_t runs;
    uint32_t seed_count; /* the seeds that are finished */
    bool lacks_load;     /* no run had a request after its warm-up, so there is no result */
    bool has_goals;      /* a metric is bounded; otherwise only backlogs and failing operations limit the load */
    sim_time start_up;   /* the longest time that was not counted, because it exceeded the warm-up; 0: none */

    /* These describe the runs of the seed whose limit is the capacity. */
    uint64_t seed;
    double held, failed;            /* the loads on both sides of its limit; 0: there is none */
    struct text failure;            /* the first expectation that fails at `failed`, with its value */
    struct scenario *brief;         /* the short run at `held`; NULL: whole runs have decided */
    bool is_backlog;                /* a backlog grows at `failed`; `failure` names it if no expectation fails */
    struct utilisation utilisation; /* at `held` */
    struct findings *findings;      /* likewise; NULL: short runs have decided, or another process */
    /* For each of these resources, the load at which it would be full if nothing else were; infinite if it does not
     * grow with the load, or cannot fill up. Estimated from its share at half the load. */
    double *full_at;
    uint32_t next; /* the resource after the first with the lowest `full_at`; 0: none */
};

/* Returns false, with lines in `errors`, if the scenario has no load or nothing that could limit it, with `lacks_load`,
 * or if `progress` or a signal (sim/host/stop.h) stopped the search. The result is then that of the finished seeds, if
 * there are any; otherwise it has only `held` and `failed` so far. Free it with capacity_free in either case. */
bool capacity_find(const struct scenario *scenario, const struct capacity_options *options, struct capacity *capacity,
                   struct text *errors);
void capacity_free(struct capacity *capacity);

/* False: its stores and feeds have free processors and ports, so a search finds no limit, or an artefact. */
bool capacity_has_costs(const struct scenario *scenario);
bool capacity_needs_whole_runs(const struct scenario *scenario); /* because of a bound, a fault or a changing load */

/* Whether this load holds in one run. False, with `errors`, if the scenario is not valid at it. */
bool capacity_holds(const struct scenario *scenario, const struct model_list *models, double load, uint64_t seed,
                    struct text *errors);

/* Fills in the report of one run at this load, with the start-up left out as in a search. False, with `errors`, if the
 * scenario is not valid at it, or a signal has stopped the run. */
struct run_report;
bool capacity_report(const struct scenario *scenario, const struct model_list *models, double load, uint64_t seed,
                     struct run_report *report, struct text *errors);

bool capacity_is_enough(const struct capacity *capacity, double load);

/* Writes the members of an object that the caller has begun. */
void capacity_put_json(const struct capacity *capacity, struct json_writer *json);

#endif
