/* A step in words, for transcripts, the stories of violations, and pictures. */
#ifndef SIM_RUN_TRANSCRIPT_STEP_WORDS_H
#define SIM_RUN_TRANSCRIPT_STEP_WORDS_H

#include "sim/run/run.h"
#include "sim/run/transcript/step.h"

struct step_style {
    const struct run *run;
    bool has_fates; /* says when a write was durable, and that a message is still on its way */
    /* For a story: it counts the messages beyond the first few, and names written values as the checks do, such as
     * "version 2". That needs the run's history. */
    bool is_brief;
};

/* "Ireland", "store/2", or "fault". */
void step_add_actor(const struct step_style *style, node_id node, struct text *out);
/* Adds lines that end with a line break: the input; its changes; its writes; its messages; its notes. */
void step_add_lines(const struct step_style *style, const struct run_step *step, struct text *out);
const char *step_hindrance_words(enum hindrance hindrance); /* "full queue" */
/* Whether it is a sync or the like that has no effect. Transcripts leave such steps out. */
bool step_is_idle(const struct run_step *step);
/* Whether the message is known never to reach its receiver. */
bool step_send_is_lost(const struct run_send *send);

#endif
