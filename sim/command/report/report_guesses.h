/* Says that a scenario has guesses, and which of them decide a verdict. Prints nothing for a scenario without guesses,
 * or for a search that is all zero. */
#ifndef SIM_COMMAND_REPORT_REPORT_GUESSES_H
#define SIM_COMMAND_REPORT_REPORT_GUESSES_H

#include "sim/command/base/command.h"
#include "sim/format/json_write.h"
#include "sim/study/guesses/guess_search.h"

/* For a single run, which does not try other values. */
void report_guesses(const struct scenario *scenario, FILE *to);

/* `line` is the command that gave the verdict. */
void report_guess_search(const struct scenario *scenario, const struct guess_search *search,
                         const struct invocation *line);
/* Adds the members "deciding_guesses" and "untried_guesses" to an object. */
void report_guess_search_json(const struct scenario *scenario, const struct guess_search *search,
                              struct json_writer *json);

/* Follows a verdict that nothing breaks the system: lists the guesses with their values and ranges. */
void report_all_clear_guesses(const struct scenario *scenario);

#endif
