/* Retrials: further runs that test a cause or a piece of advice before a report names it. They cost time, so only code
 * that writes for a person asks for them, and all of one report share a budget. */
#ifndef SIM_JUDGE_RETRIAL_H
#define SIM_JUDGE_RETRIAL_H

#include "sim/run/run.h"

/* In events: eight times those of the run, or two million if that is more. Real programs are too slow, and get none. */
uint64_t retrials_budget(const struct run *run);
uint64_t retrials_left(const struct run *run);
void retrials_spend(const struct run *run, uint64_t events);

/* Something that went wrong, and how to measure it in another run. */
struct run_symptom {
    double (*measure)(const struct run_symptom *symptom, const struct run *run); /* 0: it is absent */
    const void *context;
    double amount;                         /* in the run itself */
    sim_time until;                        /* a retrial may end then; 0: at the scenario's end */
    sim_time harmless_at;                  /* it is absent if no request has failed by then; 0: no such time */
    const struct expectation *expectation; /* the only one that a retrial judges; may be NULL */
    bool needs_operations;                 /* the retrial must not be lean */
};

/* Measures the symptom in a run of `scenario`. False: the budget does not suffice. */
bool retrial_measure(const struct run *own, const struct scenario *scenario, uint64_t seed,
                     const struct run_symptom *symptom, double *amount);

enum blame {
    BLAME_UNPROVEN, /* the budget did not suffice, or the seeds disagree */
    BLAME_INNOCENT, /* the run's own seed has the symptom without the suspect, too */
    BLAME_GUILTY    /* with two seeds, the symptom is there with the suspect, and clearly weaker without it */
};

/* `without` is the run's scenario without the suspect. `*remaining` gets the symptom's amount there, unless the result
 * is BLAME_UNPROVEN. */
enum blame retrial_blame(const struct run *run, const struct scenario *without, const struct run_symptom *symptom,
                         double *remaining);

/* The share of the operations in a window that failed; also for a lean run. */
double retrial_failed_share(const struct run *run, const struct window *window);
uint32_t retrial_leader_changes(const struct run *run, uint32_t system); /* the elections after its first one */

#endif
