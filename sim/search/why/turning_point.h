/* Finds the turning point of a failure: the moment at which a run that might fail became a run that will fail.
 *
 * The search replays the failing run, and branches it at many moments, with the same state but different randomness
 * (run_choose_future). The share of branches that fail in the same way rises from the scenario's usual failure rate to
 * nearly all. Where it rises most, the search adds moments, down to a single event. */
#ifndef SIM_SEARCH_WHY_TURNING_POINT_H
#define SIM_SEARCH_WHY_TURNING_POINT_H

#include "sim/search/trial/trial.h"

struct turning_moment {
    uint64_t events; /* events executed by then */
    sim_time at;
    uint32_t failed; /* branches that failed as the run did */
};

enum {
    TURNING_MOMENTS = 64,
    TURNING_USUAL_MOMENTS = 25, /* typical number of moments in a search */
    TURNING_BROUGHT = 3,
    TURNING_DRAWN = 3,
    TURNING_TEXT = 256
};

/* A random effect of an event whose timing differs from that in the branches that hold: the delay or loss of a message,
 * or the wait of a timer. */
struct random_effect {
    char text[TURNING_TEXT]; /* "deliver raft.vote_reply store/3 -> store/1 (32 B)" */
    sim_time after;          /* time since the event; SIM_NEVER: it does not happen */
    /* Range of that time in most branches that hold; `least` is SIM_NEVER if it happens in none. */
    sim_time least, most;
    uint32_t missing; /* number of branches that hold and in which the effect does not happen */
    double telling;   /* from 0 to 1: how well this time separates branches that fail from those that hold */
};

struct turning_point {
    struct trial trial; /* the run itself; without a fingerprint it did not fail, and the other fields are empty */
    uint32_t futures;   /* branches from each moment */
    bool is_stopped;    /* the process was interrupted: only the moments completed by then are included */
    bool is_late;       /* the same, because its time was over */
    /* The time at which branches end, whatever the run's own duration: a second after the failure, or a fifth of the
     * failure's time if that is more. The margin is needed because, with different delays, the same failure comes a
     * little later. The limit is needed because, if the same danger keeps returning, every branch fails eventually. A
     * failure without a moment of its own, such as a bound on a metric, or one that only shows at the end of the run,
     * is judged at that end. */
    sim_time until;
    struct turning_moment moments[TURNING_MOMENTS];
    uint32_t count;
    /* The rise lies between these two moments, the closest pair that shows one. `before` is UINT32_MAX if no rise is
     * significant. */
    uint32_t before, after;
    char event[TURNING_TEXT]; /* what happened between the two, if it is one event; else empty */
    node_id node;             /* the event's node; NODE_NONE: none */
    /* Effects of the event, the soonest first; an empty text ends the list. */
    char consequences[TURNING_BROUGHT][TURNING_TEXT];
    /* Number of branches from the earlier moment that hold, and the number of those in which the same event happens. */
    uint32_t holding, happens;
    char chance[TURNING_TEXT + 64]; /* if the event's randomness was decisive: its effect, as a label */
    /* If the event's randomness was decisive: its effects, the most informative first. */
    struct random_effect drawn[TURNING_DRAWN];
    uint32_t drawn_count;
};

struct turning_options {
    uint32_t futures; /* 0: 24 */
    uint32_t jobs;    /* processes; 0: one per core */
    double seconds;   /* of real time, after which the search gives its best answer; 0: no limit */
    /* Called after each branch, with the number of finished branches (`futures`) of the newest moment. The moment is
     * complete when all are finished. NULL: no callback. */
    void (*progress)(void *context, const struct turning_point *turning, uint32_t futures);
    void *progress_context;
};

void turning_find(const struct scenario *scenario, const struct turning_options *options,
                  struct turning_point *turning);

/* Finds the turning point of a concluded run, with the same scenario, seed and order of ties. If the run's only
 * violation is an expected one, that counts as its failure. */
void turning_of_run(const struct run *run, const struct turning_options *options, struct turning_point *turning);
bool turning_has_failure(const struct run *run); /* if false, there is nothing to look for */

sim_time turning_decided_at(const struct turning_point *turning); /* -1: no moment decided it */
/* Returns the event that decided the failure, without its time: "store/3 crashes". If the event's randomness was
 * decisive, returns its effect: "timer failover fires at store/1 after 420 ms". Returns NULL if no single event was
 * decisive. */
const char *turning_event(const struct turning_point *turning);
/* True if the same event also happens in most branches that hold. Then its random effects were decisive, not the event
 * itself. */
bool turning_is_chance(const struct turning_point *turning);
/* "deliver raft.vote_reply store/3 -> store/1 (32 B): after 3.5 ms; in most futures that hold after 4 ms to 47 ms" */
void turning_tell_drawn(const struct turning_point *turning, uint32_t index, char *text, size_t size);

#endif
