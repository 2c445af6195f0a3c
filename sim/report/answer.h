/* A scenario's written answer, with the numbers of a run in place of its figures (sim/scenario/figure.h). */
#ifndef SIM_REPORT_ANSWER_H
#define SIM_REPORT_ANSWER_H

#include "sim/run/run.h"

/* Adds the answer of a concluded run to `out`, and returns its text; NULL: the scenario has no answer. A metric without
 * samples is "?". Everything that shows an answer takes it from here. */
const char *answer_of_run(const struct run *run, struct text *out);

/* The same, beside the run's own counterexample. A hunt's answer loses its account of the violation, because that is of
 * the run before it was shrunk. */
const char *answer_beside_violation(const struct run *run, struct text *out);

#endif
