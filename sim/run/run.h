/* One run: the simulation of a scenario with a seed. It has no verdict; sim/evaluate/evaluate.h leads to that. */
#ifndef SIM_RUN_RUN_H
#define SIM_RUN_RUN_H

#include "sim/check/invariant/invariant.h"
#include "sim/check/linear/linear.h"
#include "sim/check/shared_history.h"
#include "sim/engine/snapshot.h"
#include "sim/load/load.h"
#include "sim/measure/measure.h"
#include "sim/measure/systems/states.h"
#include "sim/run/log_watch.h"
#include "sim/run/probes.h"
#include "sim/scenario/scenario.h"

struct run_progress {
    sim_time now, duration;
    uint64_t events;
    struct so_far so_far; /* without samples in a run that has been saved */
};

/* Something that looks at a run between its events, without changing it. It is not part of the world. */
struct run_watcher {
    sim_time at;                               /* of the next look; SIM_NEVER: there is none */
    void (*look)(struct run_watcher *watcher); /* it also sets `at` */
};

struct run;

/* What a run keeps besides its metrics, as bits. Without any, it keeps its operations. */
enum run_keep : unsigned {
    /* A streaming run. The caller needs no single operations, and reads metrics only in the windows of the run and of
     * its expectations. So the run forgets what it has measured, unless its checks need it. It cannot be saved or
     * changed. */
    KEEP_ONLY_METRICS = 1,
    KEEP_LOGS = 2,    /* it fills in `logs`, and records the events of its protocols */
    KEEP_STEPS = 4,   /* all that stories need: the same, some probes, and the steps of services */
    KEEP_SAMPLES = 8, /* with KEEP_STEPS: every probe, even the samples of a model's metrics */
};

/* How its checks differ from those of a user's single run, as bits. */
enum run_checks : unsigned {
    /* It leaves out what the models claim (checks/chosen.h). Only for a caller that shows no verdict of the user's
     * scenario, or whose scenario names the claims already, as that of a hunt does. */
    CHECKS_NO_CLAIMS = 1,
    CHECKS_ALL_LAWS = 2,        /* whatever the scenario expects */
    CHECKS_DEFER_SOMETIMES = 4, /* the caller judges "sometimes" expectations over all its seeds */
    CHECKS_DEFER_OWN_SEEDS = 8, /* the caller judges the checks whose expectations have their own seeds */
    CHECKS_TRADE_OFFS = 16, /* it is a design's run in a comparison, where findings are trade-offs, and no failures */
};

struct run_options {
    unsigned keep;          /* enum run_keep */
    unsigned checks;        /* enum run_checks */
    uint64_t tie_salt;      /* overrides the scenario's salt; 0: no override */
    bool stop_at_violation; /* stops when an invariant breaks: for hunts, which need no metrics */
    uint64_t linear_steps;  /* step budget of searches; 0 means the default */
    /* Names of additional metrics to compute, besides those in the scenario's expectations; ends with NULL. NULL:
     * none. */
    const char *const *metrics;
    sim_time series_width; /* of the only series that can be read from a streaming run; 0: none */
    bool only_heap;        /* uses only the simple event queue; tests compare the usual queue with it */
    /* A failed assertion in a handler stops the run, and violates the check "assertion". Otherwise it ends the process.
     */
    bool catches_assertions;
    void (*watch)(void *context, struct run *run); /* called before the nodes boot; NULL: none */
    void *watch_context;
    /* Called about every 100000 events; returning false stops the run. NULL: no callback. */
    bool (*progress)(void *context, const struct run_progress *progress);
    void *progress_context;
};

/* Everything known after a run. It keeps the world, for metrics that are requested later. */
struct run {
    const struct scenario *scenario;
    uint64_t seed;
    struct world *world;
    struct cluster *cluster;
    struct load *load;
    struct measures *measures;
    struct states *states;
    struct log_watch logs; /* with KEEP_LOGS or KEEP_STEPS */
    struct probes probes;  /* with KEEP_SAMPLES */
    uint64_t trace_hash, events;
    sim_time ended;
    bool was_stopped; /* by the progress function, or an interruption */
    bool was_saved;
    sim_time settled_for; /* how long it continued after `ended`, for the checks of its final state */
    bool is_warm;         /* the warm-up is over, and traffic is counted */
    bool will_turn;       /* the scenario switches to different randomness at a later time */
    struct cluster_config cluster_config;
    struct load_config load_config;
    struct measures_config measures_config;
    struct invariants **invariants; /* one per system */
    struct shared_data data;        /* after run_finish: which workloads share a history */
    struct script_player *player;   /* NULL: the scenario has no script */
    struct run_watcher *watcher;    /* run_until pauses for it; may be NULL */
    struct run_options options;
    bool is_finished; /* by run_finish_measures */

    /* The evaluation attaches what the later stages need and make. All are NULL in a run that is only replayed. */
    struct planner *planner;         /* planner.h */
    struct analysis *analysis;       /* sim/analysis/analysis.h; also NULL in an evaluation without findings */
    struct run_result *result;       /* sim/judge/result.h */
    void (*detach)(struct run *run); /* frees them */
};

static inline bool run_keeps(const struct run *run, unsigned any_of) {
    return (run->options.keep & any_of) != 0;
}

static inline bool run_is_streaming(const struct run *run) {
    return run_keeps(run, KEEP_ONLY_METRICS);
}

static inline bool run_skips_claims(const struct run *run) {
    return (run->options.checks & CHECKS_NO_CLAIMS) != 0;
}

static inline bool run_is_compared(const struct run *run) {
    return (run->options.checks & CHECKS_TRADE_OFFS) != 0;
}

/* Returns the window of an expectation about a metric, or NULL if the run has no window of that name. If the
 * expectation gives its own times, the window is built in `own` and `interval`. */
const struct window *run_expectation_window(const struct run *run, const struct expectation *expectation,
                                            struct window *own, struct interval *interval);
bool expectation_allows(const struct expectation *expectation, double value); /* the value is within its bounds */
/* False for an expectation that describes the scenario instead of wishing for something: an expected violation or
 * effect, a bad metric with an exact value, a fault that should hit, a label or a state. */
bool goal_is_wish(const struct expectation *goal);
bool expectation_is_rto(const struct expectation *expectation); /* it limits loss.rto */
bool expectation_is_rpo(const struct expectation *expectation);

sim_time run_failover_time(const struct scenario *scenario); /* that of its slowest system */
sim_time
run_progress_limit(const struct scenario *scenario); /* the time that the check progress allows for a recovery */

void run_free(struct run *run);

/* Builds a world that is ready to run, with everything that belongs to it. */
struct run *run_prepare(const struct scenario *scenario, const struct run_options *options);
/* Executes events up to and including time `until`, but no more than `most`; returns how many. */
uint64_t run_advance(struct run *run, sim_time until, uint64_t most);
/* Executes all events up to `until`, and calls the progress function. */
void run_until(struct run *run, sim_time until);
/* If the duration is over, goes on until the user's tests have finished, and the data has settled (settle.h).
 * The next two call it. */
void run_finish_tests(struct run *run);
/* Ends a run that is only measured. */
void run_finish_measures(struct run *run);
/* Ends a run that will be judged. It also runs the invariants that models have for the end. */
void run_finish(struct run *run);

bool run_is_whole(const struct run *run); /* nothing has stopped it early */

/* For a run that will only be measured, and never judged: saves the time that its invariants take. */
void run_stop_judging(struct run *run);

/* The invariants judged in this run, as bits 1 << kind. An invariant that few models claim is judged only if an
 * expectation names it. */
uint32_t run_judged_invariants(const struct run *run);
/* Whether one of these invariants of the system, which have just broken, fails the run. */
bool run_fails_by_invariants(const struct run *run, uint32_t system, uint32_t broken);

bool run_judges_check(const struct run *run, const char *name); /* always, on request, or as a claim */

enum operations_needed run_operations_needed(const struct run *run);

/* These save a run before it is finished, and restore it, even after it is judged. A restored run continues as if
 * nothing had happened since, results included. Everything in sim/engine/snapshot.h applies to it. */
struct snapshot *run_save(struct run *run, const struct snapshot *like);
void run_restore(struct run *run, const struct snapshot *snapshot);

/* Runs two worlds of the scenario side by side, an event at a time. Returns true if they never differ. Otherwise,
 * describes the first two differing events in `report`. */
bool run_is_deterministic(const struct scenario *scenario, const struct run_options *options, struct text *report);

#endif
