/* PACELC of one run, as three questions and their answers. */
#ifndef SIM_REPORT_PACELC_WORDS_H
#define SIM_REPORT_PACELC_WORDS_H

#include "sim/judge/pacelc.h"
#include "sim/run/words/phrase.h"

enum pacelc_question { PACELC_ASKS_SERVED, PACELC_ASKS_TIME, PACELC_ASKS_STALE, PACELC_QUESTION_COUNT };

struct pacelc_answer {
    const char *question;
    struct phrase answer; /* a few words: "No", "2 ms" */
    struct phrase reason; /* whole sentences, with the numbers */
    bool is_price;        /* it names what the system gives up */
};

struct pacelc_answer pacelc_answer_of(const struct run *run, const struct pacelc *pacelc,
                                      enum pacelc_question question);

/* "store stays available in a partition, and otherwise favours speed", for "PA/EL". An undecided half is left out. */
struct phrase pacelc_label_words(const char *name, const char *label);
/* The halves of a label that have a letter: "PC/EC", "EL" for "P-/EL", "PC" for "PC/E?"; or "". */
struct phrase pacelc_shown_label(const char *label);

#endif
