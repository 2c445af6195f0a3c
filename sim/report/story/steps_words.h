/* The steps that have led to a violation, as text. */
#ifndef SIM_REPORT_STORY_STEPS_WORDS_H
#define SIM_REPORT_STORY_STEPS_WORDS_H

#include "sim/diagnose/steps.h"
#include "sim/run/words/phrase.h"

struct phrase causes_heading(const struct run *run, const struct causes *causes); /* "What led to it, for key 3" */
/* A step as one paragraph, without its time and node. */
void causes_add_step(const struct run *run, const struct run_step *step, struct text *out);
/* The sentence about a write that was sent several times; "": there is none. */
struct phrase causes_retry_words(const struct causes *causes);
/* Adds indented lines of at most `columns`: the steps, and how to see the others. `replay` is the command that repeats
 * the run. */
void causes_add_lines(const struct run *run, const struct causes *causes, const char *replay, size_t columns,
                      struct text *out);

/* "key 3", "slot 17", "term 2"; "": it has no topic. */
struct phrase causes_topic_words(const struct run *run, const struct causes *causes);

/* The value of `run --transcript` that shows all steps. */
struct phrase causes_transcript_choice(const struct causes *causes);

#endif
