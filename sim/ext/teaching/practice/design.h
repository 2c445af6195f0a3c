/* A design for a challenge. It is run with all of the challenge's seeds, and judged by its goals. */
#ifndef SIM_STUDY_PRACTICE_DESIGN_H
#define SIM_STUDY_PRACTICE_DESIGN_H

#include "sim/ext/teaching/scenario/challenge.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"

enum { DESIGN_DETAIL_BYTES = 256, DESIGN_MOST_SETS = CHALLENGE_MOST_SETS };

struct judged_goal {
    uint32_t missed; /* number of runs that miss it */
    /* The seed of the worst run, followed by its result. */
    uint64_t seed;
    bool has_value;
    double value; /* value of a metric, or the number of affected nodes or messages */
    char detail[DESIGN_DETAIL_BYTES];
};

struct judged_design {
    /* Why the chosen options conflict; empty if they do not. If they conflict, nothing ran. */
    char problem[DESIGN_DETAIL_BYTES];
    bool has_crashed; /* a run crashed its process; `problem` says which run */
    double price;
    bool is_too_expensive;
    uint32_t runs;
    uint32_t node_count;
    struct judged_goal goals[CHALLENGE_MOST_GOALS]; /* one for each expectation of the scenario */
    /* A guarantee that a system broke, regardless of the goals: its name and what happened. Empty: none. */
    char broken[DESIGN_DETAIL_BYTES];
    uint64_t broken_seed;
    bool has_failed;      /* a run missed a goal or broke a guarantee */
    uint64_t failed_seed; /* seed of the first such run */
    bool holds;           /* all goals are met, including the budget */
};

/* The settings of a design, as for --set. `sets` has room for DESIGN_MOST_SETS. Returns how many. */
uint32_t design_sets(const struct challenge *challenge, const struct challenge_design *design, const char **sets);

/* The scenario with this design and seed; NULL with a message if its options exclude each other. */
struct scenario *design_read(const struct scenario *scenario, const struct model_list *models,
                             const struct challenge_design *design, uint64_t seed, struct text *errors);

/* Whether a run misses this goal. */
bool design_misses(const struct run_expectation *judged);

struct design_order {
    const struct scenario *scenario; /* must have a challenge */
    const struct model_list *models;
    uint64_t first_seed, last_seed; /* usually the challenge's */
    uint32_t jobs;                  /* processes; 0: one per core */
    bool is_worker;                 /* this is a worker process: runs execute here, one after the other */
    bool stops_early;               /* stops at the first run that fails */
    /* Called after each run; returning false stops. NULL: no callback. */
    bool (*progress)(void *context, uint32_t done, uint32_t runs);
    void *progress_context;
};

struct design_order design_order_of(const struct scenario *scenario, const struct model_list *models);
void design_judge(const struct design_order *order, const struct challenge_design *design,
                  struct judged_design *judged);

/* Describes what differs from the starting design: "Web servers: 8; On a miss: one loads". */
void design_words(const struct challenge *challenge, const struct challenge_design *design, struct text *out);

/* Describes a goal in the author's words, or else in generated ones: "99% of pages arrive". */
void design_goal_words(const struct expectation *goal, struct text *out);
/* What the worst run measured: "61%". */
void design_result_words(const struct expectation *goal, const struct judged_goal *judged, struct text *out);

/* "$1,200", "3 servers" */
void design_price_words(const struct challenge *challenge, double price, struct text *out);
void design_budget_words(const struct challenge *challenge, struct text *out); /* "$1,200 a month" */

/* What a design costs, beside the starting design: "$900 a month, $300 more than at the start". Counts machines if the
 * challenge has no prices. */
void design_cost_words(const struct scenario *scenario, const struct judged_design *judged, struct text *out);

/* The author's comment on this design, if it is a solution or a popular fix that fails; NULL: none. */
const char *design_comment(const struct challenge *challenge, const struct challenge_design *design);

/* Whether `design` has all changes of `solution`, or costlier options in their place: if so, it may hold too. */
bool design_contains(const struct challenge *challenge, const struct challenge_design *design,
                     const struct challenge_design *solution);

/* The number of designs; they are numbered from 0. */
uint64_t design_count(const struct challenge *challenge);
struct challenge_design design_of_number(const struct challenge *challenge, uint64_t number);

#endif
