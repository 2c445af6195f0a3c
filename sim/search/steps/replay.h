/* Plays traced steps, to see whether a check is still violated. */
#ifndef SIM_SEARCH_STEPS_REPLAY_H
#define SIM_SEARCH_STEPS_REPLAY_H

#include "sim/judge/result.h"
#include "sim/search/steps/trace.h"

#include <cjson/cJSON.h>

struct step_replay;
/* `tree` has no steps. `parent` gives the models. NULL: the tree is not valid. */
struct step_replay *replay_new(const struct scenario *parent, const cJSON *tree, const char *check);
/* Gives the parts of transactions the numbers that they have in `owner`, so that messages have the same words. */
void replay_adopt_parts(struct step_replay *replay, const struct cluster *owner);
void replay_free(struct step_replay *replay);

struct replay_order {
    const struct step_trace *trace;
    /* If the message or entry of a step is gone, it takes another one of that kind. Otherwise it is left out. */
    bool takes_others;
    struct step_trace *taken; /* gets the steps that were possible, as they were now, up to the violation */
    struct text *lines;       /* gets them as lines of a script; NULL: not needed */
    struct text *detail;      /* gets the violation's first line; NULL: not needed */
};
/* A long replay gives up, and returns false, if the work is stopped (sim/host/stop.h). */
bool replay_fails(struct step_replay *replay, const struct replay_order *order);

/* NULL: no check of this name is violated in the concluded run. */
const struct run_check *replay_find_violated(const struct run *run, const char *check);

#endif
