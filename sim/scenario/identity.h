/* Whether two scenarios are the same apart from their descriptive texts: stored results stay comparable when a title, a
 * question or an answer is reworded. Keys with `is_note` (struct field) never count. */
#ifndef SIM_SCENARIO_IDENTITY_H
#define SIM_SCENARIO_IDENTITY_H

#include <cjson/cJSON.h>
#include <stdint.h>

struct scenario_identity {
    uint64_t run;          /* hash of everything that decides a run: its trace and its metrics */
    uint64_t expectations; /* hash of "expect", which decides only how a run is judged */
};

/* The identity of a resolved scenario, from its tree or its text (0 and 0 if the text is not JSON). */
struct scenario_identity scenario_identity(const cJSON *tree);
struct scenario_identity scenario_identity_of_text(const char *resolved);

#endif
