/* The runs of a search for a cure, in worker processes. Only for this folder. */
#ifndef SIM_SEARCH_CURE_CURE_RUNS_H
#define SIM_SEARCH_CURE_CURE_RUNS_H

#include "sim/report/run_report.h"
#include "sim/search/cure/cure_search.h"
#include "sim/search/trial/fingerprint.h"

enum { CURE_BATCH = 8 }; /* runs between two decisions */

/* What a run gives that is only judged. */
struct run_outcome {
    bool holds;
    int32_t expectation; /* that has failed; -1: none */
    struct fingerprint fingerprint;
    char failure[400]; /* "": it does not fail */
    char value[64];    /* of the expectation that was asked for */
};

struct cure_run {
    const struct change *change; /* NULL: the scenario as it is */
    const char *const *more;     /* further settings */
    uint32_t more_count;
    uint64_t seed;
    bool names_limits;
    /* Not NULL: the change is made to this scenario's resolved text, and the result has an outcome but no account. */
    const struct scenario *only_judged;
    int32_t expectation; /* then: one that has to hold, and not just be undecided; -1: none */

    /* What the worker finds. Without a result, the scenario is not valid, or its run crashed or grew too large. */
    struct cure_result {
        bool exists, is_invalid;
        struct run_outcome outcome;
        uint64_t events, trace_hash;
        uint32_t cut_off;            /* as aim_cut_off_columns gives it */
        uint32_t elections;          /* after the first one, in the system that the clients call */
        uint32_t early_faults;       /* as count_early_faults gives them */
        bool has_leader;             /* at the end, in that system */
        bool lacks_copy;             /* the last copy of much data has not been completed */
        double missed_bounds;        /* the sum of the shares by which metrics miss their bounds */
        struct cure_symptom symptom; /* once the search has its goal */
        struct run_report report;
    } result;
};

/* Fills in the results, and counts the work. */
void cure_runs_do(struct cure_search *search, struct cure_run *runs, uint32_t count);

/* How far a run is from the goal. It only ranks changes. */
double cure_result_miss(const struct cure_goal *goal, const struct cure_result *result);

/* ---- cure_tests.c ---- */

/* These lower the judgement of a change that has helped with the scenario's own seed, if a test refutes it. A request
 * to stop leaves the change as it was. */
void cure_screen_change(struct cure_search *search,
                        struct tried_change *tried); /* the margin, a later time, other aims */
void cure_test_change(struct cure_search *search, struct tried_change *tried); /* other seeds, and a hunt */
/* Crashes each node in turn. `change` may be NULL. */
struct worst_node cure_find_worst_node(struct cure_search *search, const struct change *change);
/* Runs the scenario with further seeds, and sets `test_seeds`. False: too few of them have the finding. */
bool cure_count_seeds(struct cure_search *search);
void cure_pool_unchanged(struct cure_search *search); /* fills in `search->unchanged` */

/* cure_search.c: a longer election timeout also delays the first election. Faults that strike before it would test
 * nothing, so this moves them. */
void cure_wait_for_start(struct cure_search *search, struct change *change, const struct scenario *changed);

/* stuck.c: sets `search->is_stuck`. `own` is the result of the scenario itself. */
void cure_look_for_deadlock(struct cure_search *search, const struct cure_result *own);

/* patience.c: fills in `search->patience`. */
void cure_try_patience(struct cure_search *search);

#endif
