/* What extensions add to hunts and to shrinking. See sim/base/extensions.h. For a scenario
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

#endif
