/* One run of a scenario's text in a process of its own, to see whether and how it fails. */
#ifndef SIM_SEARCH_TRIAL_TRIAL_H
#define SIM_SEARCH_TRIAL_TRIAL_H

#include "sim/search/trial/check_set.h"
#include "sim/search/trial/fingerprint.h"

#include <cjson/cJSON.h>

enum { TRIAL_DETAIL_BYTES = 400, TRIAL_SECONDS = 120, TRIAL_SLOWEST_MACHINE = 10, TRIAL_CHECKER_STEPS = 400000 };

/* Why such a run is inconclusive. */
#define TOO_LITTLE_MEMORY "there is too little memory for it; use fewer --jobs"

struct trial {
    bool is_readable; /* the text is a valid scenario; otherwise nothing ran */
    bool is_inconclusive;
    bool lacks_memory;              /* it is inconclusive because its process had too little memory */
    struct fingerprint fingerprint; /* empty: it did not fail */
    bool is_judged;                 /* some check or expectation found something to judge */
    bool may_mend;                  /* more time may mend the violation (quiet_time.h) */
    bool needs_clients;             /* the violated check judges how clients fare in the end */
    bool needs_longer_limit;        /* its quiet time multiplies the time limit of majority-serves */
    bool is_timely, is_overloaded;  /* of the violated check, and of its result */
    bool is_unserved;               /* the violated check is majority-serves */
    bool has_live_quorum;           /* at the end, in the replicated system that serves the last workload */
    bool has_judged_end;            /* that workload was served by a quorum, or the replicas have converged */
    bool is_of_load_test;           /* a user's test has failed that runs during the faults */
    bool misses_bound;              /* a bound broke too, beside the check */
    bool is_extended;               /* this is the run with quiet time */
    uint64_t goals_judged;          /* bit set of the goals judged or reached; the lowest bit is the last expectation */
    struct check_set checks_judged; /* checks with a verdict */
    struct check_set checks_empty;  /* checks that had nothing to judge */
    struct states_reached reached;  /* empty if the process crashed */
    int32_t expectation; /* index of the failed expectation, if a bound broke but no check did; otherwise -1 */
    sim_time failed_at;  /* -1: unknown */
    sim_time ended;
    sim_time calm; /* time between the last fault and the end; -1: a fault lasts to the end */
    uint64_t events;
    uint32_t operations;
    uint64_t served, unserved;       /* operations that succeeded, and those that ended otherwise */
    uint64_t seed;                   /* seed of the run described here */
    uint64_t runs;                   /* runs needed */
    char detail[TRIAL_DETAIL_BYTES]; /* first line of the check's explanation, or the result that was found instead of
                                        the expected one */
    char open_check[40];             /* the first inconclusive check; empty if there is none */
    char open_why[160];
    bool has_bad_setup;    /* of the real machine; `detail` says what is wrong */
    bool lacks_chance;     /* the run's verdict is inconclusive, if only because an expectation could not have failed */
    bool is_untested;      /* it lacks evidence (sim/judge/vacuous.h) */
    uint32_t hidden_exits; /* of programs that start again; if the run holds, `detail` has the cause of one */
};

/* Options for a run that only has to show whether it fails: it ends with the first broken invariant, unless the
 * scenario expects more than that. A search changes the scenario, and with it the claims that apply. So its trials
 * judge only the expectations; trial_expect_broken_claim makes a claim one of them. */
struct run_options trial_options(const struct scenario *scenario, uint64_t checker_steps);

/* If the scenario's run fails by a claim that it does not expect: the scenario with that expectation. Otherwise NULL.
 */
struct scenario *trial_expect_broken_claim(const struct scenario *scenario);

/* Runs in this process. `checker_steps` is the budget of checkers that search; 0: their default. */
struct trial trial_of(const struct scenario *scenario, uint64_t checker_steps);

struct trial trial_of_run(const struct run *run); /* one that the caller has concluded */

/* Like trial_of, but only a bound that breaks is a failure. */
struct trial trial_of_bounds(const struct scenario *scenario, uint64_t checker_steps);

/* Runs in a process of its own, so that a model that hangs or crashes does not affect the caller. With
 * `judges_findings`, a finding fails the run as it does for `spacelike run`. A hunt draws faults that no design
 * survives, so it leaves the findings out. */
struct trial trial_of_scenario(const struct scenario *scenario, bool judges_findings);
struct trial trial_run(const char *text, size_t length, const struct model_list *models);

/* Whether the program survives a run to the scenario's end, which may lie long after the failure: one broken rule can
 * break others. Runs in a process of its own. */
bool trial_reaches_end(const struct scenario *scenario);

struct trial_order {
    const struct model_list *models;
    const struct fingerprint *wanted; /* NULL: any failure */
    uint64_t more;                    /* seeds */
    uint32_t workers;                 /* processes that share the seeds, which does not change the result; 0: one */
    uint64_t checker_steps;
    bool has_quiet_time; /* as in quiet_time_trial */
    bool judges_findings;
};

/* Runs the scenario's own seed, and then seeds 1 to `more`, until a run fails in the wanted way. Returns that run, or
 * the last one. */
struct trial trial_run_seeds(const char *text, size_t length, const struct trial_order *order);

/* Leaves only what broke in "expect" of `root`, the scenario's JSON tree: the rest would only judge the consequences.
 */
void trial_expect_only(const struct trial *trial, const struct scenario *scenario, cJSON *root);

/* For worker processes: ends this process by a signal if one run uses more than TRIAL_SECONDS of processor time.
 * Wall-clock time is a poor measure, because other programs may share the processors. But a run that waits forever, for
 * example on a program that does not reply, is ended after TRIAL_SLOWEST_MACHINE times as much wall-clock time. */
void trial_watch(void);

#endif
