/* Whether a suspect is to blame for a symptom: the run has it, and a rerun without the suspect has not. */
#ifndef SIM_ANALYSIS_BLAME_H
#define SIM_ANALYSIS_BLAME_H

#include "sim/run/planner.h"

enum blame {
    BLAME_UNPROVEN, /* a rerun was refused, or the seeds disagree */
    BLAME_INNOCENT, /* the run's own seed has the symptom without the suspect, too */
    BLAME_GUILTY    /* with two seeds, the symptom is there with the suspect, and clearly weaker without it */
};

/* `without` lacks the suspect, and answers with a double: the symptom's amount, which is `amount` in the run itself.
 * `*remaining` gets that answer, unless the result is BLAME_UNPROVEN. */
enum blame blame_test(const struct run *run, struct rerun without, double amount, double *remaining);

#endif
