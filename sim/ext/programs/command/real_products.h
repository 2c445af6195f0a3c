/* The products whose real server can take the place of their model, and how a model's parameters become its settings.
 */
#ifndef SIM_EXT_PROGRAMS_COMMAND_REAL_PRODUCTS_H
#define SIM_EXT_PROGRAMS_COMMAND_REAL_PRODUCTS_H

#include "sim/format/json.h"
#include "sim/machine/config.h"

struct real_product {
    const char *name;       /* in "like", and of its starter */
    const char *relay;      /* one of relay_files (templates.h) */
    const char *leader;     /* what a new leader logs */
    const char *parameters; /* those that `translate` carries over, separated by spaces */
    const char *library;    /* that the relay imports; Debian's package is python3-LIBRARY */
    struct real_package {
        const char *name, *test; /* in Debian; a shell's command that succeeds if it is installed */
    } packages[3];               /* the last has no name */
    /* Adds the variables of the server and its relay to `env`, and a line to `differences` for each value that the
     * server cannot take. Returns the time that the servers need to start. */
    sim_time (*translate)(const struct system_config *system, cJSON *env, struct text *differences);
};

extern const struct real_product real_products[]; /* the last has no name */

const struct real_product *real_product_of(const cJSON *system); /* NULL: it is like none of them */
void real_add_number(cJSON *env, const char *name, int64_t number);

#endif
