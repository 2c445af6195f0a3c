/* `hunt --fixed`: computes how many seeds must pass to make it likely that a bug is gone, and reports the result. */
#ifndef SIM_COMMAND_HUNT_FIXED_H
#define SIM_COMMAND_HUNT_FIXED_H

#include "sim/command/base/command.h"
#include "sim/search/hunt/hunt.h"

struct proof_order {
    const char *command;
    const char *found;         /* the seed with which a hunt first found the bug, or the file that it saved */
    const struct model *model; /* the hunted model; NULL: a scenario is hunted */
    const char *const *sets;   /* settings of the model or scenario */
    uint32_t set_count;
    bool tells;
};

/*
 * Returns EXIT_BROKE if the saved file still fails: the bug is still there, and no hunt is needed. Otherwise sets
 * `*clean` to the number of seeds that must pass.
 */
enum exit_status proof_plan(const struct proof_order *order, uint64_t *clean);

/* Whether a hunt without failures has run enough seeds. */
bool proof_is_complete(const struct hunt_options *options, const struct hunt_result *result);
void proof_tell(const struct hunt_options *options, const struct hunt_result *result);

#endif
