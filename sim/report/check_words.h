/* Checks in words for people: what each promises, and what happened if it broke. */
#ifndef SIM_REPORT_CHECK_WORDS_H
#define SIM_REPORT_CHECK_WORDS_H

#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* "no acknowledged write is lost". `about` is NULL, or what a check of services is about. */
struct phrase check_met_words(const struct scenario *scenario, const char *name, const struct check_subject *about);

/* "3 acknowledged writes are lost". `goal` is NULL, or the author's words, whose nouns it uses if it can: "no click is
 * counted twice" becomes "212 clicks are counted twice". */
struct phrase check_missed_words(const struct run *run, const struct run_check *check, const char *goal);
/* Like check_missed_words, without a run or a number: "an acknowledged write is lost". */
struct phrase check_broken_words(const struct scenario *scenario, const char *name, const struct check_subject *about);

/* ---- For the extension that words the checks of services ---- */

struct check_wording {
    const struct scenario *scenario;
    const char *name;
    const struct check_subject *about;
    bool is_met;                       /* for check_met_words */
    const struct check_result *result; /* for check_missed_words; otherwise NULL */
    const char *goal;                  /* likewise; may be NULL */
};

enum check_effect { EFFECT_NONE, EFFECT_LOST, EFFECT_TWICE, EFFECT_ONCE };

/* Turns "no NOUN is DONE" and "every NOUN is DONE" into what happened. Gives "" for other forms, and for nouns whose
 * plural needs more than an s, and without a goal or a count. */
struct phrase check_negate_goal(const char *goal, uint64_t count, enum check_effect effect);
bool check_word_takes_s(const char *end); /* whether an s makes the plural of the word that ends before `end` */

#endif
