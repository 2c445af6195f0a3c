/* Makes a scenario with two designs, "model" and "real", from one whose only system is like a product. Each real server
 * takes operations on its own node, as the model does. So both designs share their machines, clients and faults. */
#ifndef SIM_EXT_PROGRAMS_COMMAND_PAIRED_SCENARIO_H
#define SIM_EXT_PROGRAMS_COMMAND_PAIRED_SCENARIO_H

#include "sim/ext/programs/command/real_products.h"
#include "sim/scenario/scenario.h"

struct paired_scenario {
    cJSON *root;
    cJSON *env;              /* variables of the servers and their relays */
    struct text differences; /* a line for each setting that only the model has */
    struct text changes;     /* a line for each setting that was changed in both designs */
    uint64_t first_seed,
        last_seed; /* with these, the model has the same first leader as with the scenario's own seed */
    node_id leader;
};

/* False: `error` says why there is none. Free the pair in either case. */
bool paired_scenario_make(const struct scenario *given, const struct real_product *product,
                          struct paired_scenario *pair, struct text *error);
void paired_scenario_free(struct paired_scenario *pair);

#endif
