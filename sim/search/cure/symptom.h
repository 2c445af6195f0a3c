/* The figure by which a search judges each run: the stop, the failed requests, the lost writes, or a metric. A finding
 * can vanish because its trouble has grown, and now has another name. Its figure cannot. */
#ifndef SIM_SEARCH_CURE_SYMPTOM_H
#define SIM_SEARCH_CURE_SYMPTOM_H

#include "sim/evaluate/evaluate.h"
#include "sim/report/run_report.h"

struct cure_goal;

struct cure_symptom {
    double value;  /* as people read it; NAN: the metric has none */
    double amount; /* not negative, and less is better; INFINITY without a value */
    bool is_bound; /* it has not ended, so it may be any greater */
};

#define SYMPTOM_CLEARLY_LESS 0.8 /* of an amount; a change shifts all later random numbers, which explains less */

/* `run` may be NULL, unless the goal has a metric. */
struct cure_symptom symptom_measure(const struct cure_goal *goal, const struct run_report *report,
                                    const struct run *run);
bool symptom_is_lower(struct cure_symptom before, struct cure_symptom after); /* clearly */

/* For a goal that is only a metric: a finding that stands for it until it is halved. */
struct run_finding symptom_as_finding(const struct cure_goal *goal, struct cure_symptom symptom);

/* "The longest stop"; "": the finding has no figure, so the amount is 1 with it, and 0 without. */
struct phrase symptom_name(const struct cure_goal *goal);
struct phrase symptom_value_words(const struct cure_goal *goal, struct cure_symptom symptom); /* "at least 2.1 s" */

#endif
