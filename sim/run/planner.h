/* Further runs. One run often cannot decide a verdict, or name a cause. The stages after the simulation then ask the
 * run's planner for a rerun, and get plain data or a refusal. They never start a simulation themselves, so a test can
 * give them a planner with fixed answers. sim/evaluate/planner.c has the real one, with the budgets. */
#ifndef SIM_RUN_PLANNER_H
#define SIM_RUN_PLANNER_H

#include "sim/run/run.h"

/* How the scenario of a rerun differs. The members of struct rerun that it uses are named here. */
enum rerun_change {
    RERUN_AS_IT_IS,
    RERUN_CLIENTS_STOP,  /* at `at`, so that no later write hides a lost one */
    RERUN_NO_RETRIES,    /* one attempt for each request; the warm-up ends at `at`; perhaps `without_faults` */
    RERUN_FAST_DISKS,    /* the syncs of `system` take no time */
    RERUN_SCENARIO,      /* to test a cause: it is `scenario` */
    RERUN_QUIET_END,     /* it lasts `longer`, and its clients `clients_longer` */
    RERUN_AFTER_LOSS,    /* it lasts `longer`, and so do its clients, but at most until `at`. It is only measured */
    RERUN_RECOVERY,      /* it lasts `longer`, perhaps `at_real_load` throughout. It is measured and analysed */
    RERUN_WITHOUT_LOSS,  /* it has no faults, lasts `longer`, and perhaps `at_real_load`. It is only measured */
    RERUN_READ_BACK,     /* its clients stop at `at`, and then one of them makes the `reads`. It is only measured */
    RERUN_FRESH_CLUSTER, /* only the faults that last, and these from the start. No client begins before `at` */
    RERUN_LONGER_LOAD,   /* by `factor`, perhaps `without_faults`. Only its backlogs are measured (backlog_trend.h) */
    RERUN_OTHER_SEED,    /* it judges the scenario's expectations again */
    RERUN_SETTING,       /* to test a limit: it is `scenario`, and is evaluated like the run itself */
    RERUN_UNCHANGED,     /* the scenario without the user's changes, with its own expectations */
    RERUN_CHANGES
};

struct evaluation_plan;

struct rerun {
    enum rerun_change change;
    uint64_t later_seed; /* is added to the run's own seed */
    sim_time at, longer, clients_longer;
    int64_t factor;
    uint32_t system;
    bool without_faults, at_real_load;
    const struct scenario *scenario;
    const struct aim *reads; /* one for each key */
    uint32_t read_count;

    sim_time until;                 /* it may end then; 0: at the scenario's end */
    sim_time harmless_at;           /* if no request has failed by then, it ends without `read`; 0: no such time */
    uint64_t expected_events;       /* for the budget of RERUN_LONGER_LOAD */
    const struct expectation *only; /* in place of the scenario's expectations; may be nullptr */
    bool needs_operations;          /* `read` looks at single operations */
    bool needs_claims;
    const struct evaluation_plan *plan; /* nullptr: it makes no findings */

    void (*watch)(void *watcher, struct run *run); /* is called before its nodes boot; may be nullptr */
    void *watcher;

    /* Writes the answer. The run is freed afterwards, so the answer must not point into it.
     * nullptr: the watcher has it. */
    void (*read)(const struct run *run, const struct rerun *rerun, void *answer);
    const void *context; /* for `read` */
};

enum rerun_end {
    RERUN_RAN,
    RERUN_NO_BUDGET,
    RERUN_NO_MEMORY,
    RERUN_INTERRUPTED,
    RERUN_IMPOSSIBLE /* the scenario cannot be changed in that way, or the rerun broke off by itself */
};

struct planner {
    /* Leaves `answer` alone unless the result is RERUN_RAN. */
    enum rerun_end (*rerun)(struct planner *planner, const struct rerun *rerun, void *answer);
};

[[nodiscard]] static inline enum rerun_end run_again(const struct run *run, const struct rerun *rerun, void *answer) {
    return run->planner->rerun(run->planner, rerun, answer);
}

#endif
