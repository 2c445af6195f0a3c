/* Plays a script line by line, to learn what only its author cares about: whether each step is possible, and whether
 * its transcript has the expected words. The checks are left to an ordinary run. */
#ifndef SIM_RUN_SCRIPT_REVIEW_H
#define SIM_RUN_SCRIPT_REVIEW_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/script/script.h"

struct script_review {
    struct text transcript; /* each step, and below it what the nodes do */
    struct text error;      /* a step that cannot be played, or lines that can never match; empty: none */
    struct text unmet;      /* the first expectation that is not met, with its place; empty: all are */
    struct text skipped;    /* a line about the steps that were skipped; empty: none was */
    struct phrase failure;  /* the first error or unmet line, in short; empty: none */
    uint32_t step_count, expectation_count, skipped_count; /* as far as it got */
    sim_time end;
};

struct script_review script_review(const struct scenario *scenario); /* its `transcript` has gaps */
struct script_review script_review_with_transcript(const struct scenario *scenario);
void script_review_free(struct script_review *review);

/* Replays the script of a run, with the changes of its branch. */
struct script_review script_review_of_run(const struct run *run);

/* Ends the scenario's run soon after the script, so that pictures show no empty hour. */
void script_fit_duration(struct scenario *scenario, const struct script_review *review);

#endif
