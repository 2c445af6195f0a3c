/* The number that a scenario's question asks for, so that a user can guess it first. */
#ifndef VIZ_BOARD_QUESTION_H
#define VIZ_BOARD_QUESTION_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

struct asked_number {
    struct phrase metric, label; /* "outage.longest", "longest outage during the fault “cut”" */
    double value;
};

/* Takes the first figure of the answer, or else the first expectation, that has the unit of the question: a time for
 * "How long", a count or a share for "How many". False if there is none. */
bool question_asks_for(const struct run *run, struct asked_number *number);

#endif
