/* What `baseline check` says about one scenario. */
#ifndef SIM_COMMAND_SWEEP_BASELINE_WORDS_H
#define SIM_COMMAND_SWEEP_BASELINE_WORDS_H

#include "sim/run/words/phrase.h"
#include "sim/study/baseline/baseline.h"

struct baseline_outcome {
    const char *name; /* of the scenario in the baseline */
    const struct scenario *scenario;
    struct baseline_result result;
    struct baseline_labels labels;
    struct baseline_scope scope;
    struct phrase lack; /* "nothing was tested, because ..."; "": some run had evidence, or the baseline is older */
};

const char *baseline_change_word(enum baseline_change change);
bool baseline_fails(const struct baseline_finding *finding);

/* "the stop of writes in Oregon", "while Virginia is cut off", "1.58 s", "2.85 s" */
struct baseline_words {
    struct phrase figure, when, was, is;
};
struct baseline_words baseline_words_of(const struct scenario *scenario, const struct baseline_finding *finding);

/* Guarantees that a system has lost under the same faults share their words: "linearizable, progress", "under crash".
 * False: those of an earlier one include the one with this index. */
bool baseline_lost_words(const struct baseline_scope *scope, uint32_t index, struct baseline_words *words);
/* Undecided figures are only counted, and a dropped fault or region stands for its figures. */
bool baseline_is_listed(const struct baseline_outcome *outcome, const struct baseline_finding *finding);

/* The first thing that fails the check, in a few words; "": nothing does, or the scenario was not compared. */
struct phrase baseline_brief(const struct baseline_outcome *outcome);

/* These append lines. The first says how the scenario was compared, and counts the changes. */
void baseline_add_heading(const struct baseline_outcome *outcome, struct text *out);
void baseline_add_dropped(const struct baseline_outcome *outcome, struct text *out); /* a part of that heading */
/* A line for each change that fails the check, or for each other one. */
void baseline_add_changes(const struct baseline_outcome *outcome, bool are_failures, const char *indent,
                          struct text *out);

/* Adds a line for each figure that has doubled, and is undecided. */
void baseline_add_doublings(const struct baseline_outcome *outcome, struct text *out);
struct phrase baseline_label_words(const char *label);
const char *baseline_survivor(const struct baseline_outcome *outcome); /* the system that the clients call */

#endif
