/* What extensions add to hunts, to shrinking and to the other searches. See sim/base/extensions.h. For a scenario
 * without systems of its own, an extension must change and draw nothing, so that a seed means the same in every build.
 */
#ifndef SIM_SEARCH_TRIAL_ADDITIONS_H
#define SIM_SEARCH_TRIAL_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

struct shrink;
struct swarm;
struct swarm_options;

enum drawing_stage {
    DRAWING_SETTINGS, /* also for a seed that keeps the scenario's own faults */
    DRAWING_SCHEDULE, /* the load, the duration and the faults, before the core plans them */
    DRAWING_FAULTS    /* the faults alone, in the time that the core has planned */
};

enum shrinking_stage { SHRINKING_BEGINS, SHRINKING_SETTINGS };

struct hunt_addition {
    /* Before the first seed. It may set `calm` of the options, which the caller frees. */
    void (*prepare)(const struct scenario *hunted, struct swarm_options *options);
    /* `expected` is the author's "expect". True: the extension has drawn this stage, so the core does not. */
    bool (*draw)(struct swarm *swarm, enum drawing_stage stage, const struct scenario *draft,
                 const struct cJSON *expected);
    bool (*draws_kind)(enum fault_kind kind, bool goes_beyond); /* for the list of faults that a hunt has not tried */
    void (*shrink)(struct shrink *shrink, enum shrinking_stage stage);
};
extern const struct hunt_addition *const hunt_additions[];

struct step_watch {
    const struct run *run;
    /* The last step that began or, if none did, the first that ended: `request 7 begins "get: compute"`. "": none. */
    struct phrase words;
};

struct search_addition {
    bool (*has_worked)(const struct run *run, uint32_t system); /* by its own records; health checks are not work */
    /* Like cluster_describe. False: it has no words of its own for the event. */
    bool (*describe_event)(const struct cluster *cluster, sim_time at, const struct event *event, char *text,
                           size_t size);
    void (*watch_steps)(const struct run *run, struct step_watch *watch); /* until it is called with NULL */
};
extern const struct search_addition *const search_additions[];

#endif
