/* On a terminal, the course asks users to guess before it shows an answer. */
#ifndef SIM_COMMAND_TEACH_COURSE_GUESS_H
#define SIM_COMMAND_TEACH_COURSE_GUESS_H

#include "sim/command/teach/course_questions.h"

#include <stdbool.h>

struct course_guess {
    int number;        /* number of the course question */
    const char *words; /* text of the prompt */
    int row, column;   /* place of the measured value in the question's first table */
};

const struct course_guess *course_guess_of(int number); /* NULL: there is none */

/* Asks for a value of this metric. False if the user only presses Enter. */
bool course_guess_ask(const struct course_guess *guess, const char *metric, double *value);

#endif
