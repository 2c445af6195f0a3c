/* Looks up what a model declares about itself for comparisons (struct model_trait). */
#ifndef SIM_SCENARIO_MODEL_TRAITS_H
#define SIM_SCENARIO_MODEL_TRAITS_H

#include "sim/format/json.h"
#include "sim/machine/config.h"

/* A model with its parameters: those that a scenario gives, or those that have been read. */
struct traits {
    const struct model *model;
    const cJSON *given; /* the object "params"; what it lacks has its default */
    const void *params; /* if not NULL, it counts in place of `given` */
    uint32_t copies;    /* that each design gets; a condition such as "copies<9" states a model's limit */
};

/* The next row of this kind whose condition holds; pass NULL for the first. NULL: there is none. */
const struct model_trait *traits_next(const struct traits *traits, enum trait_kind kind,
                                      const struct model_trait *before);
bool traits_have(const struct traits *traits, enum trait_kind kind);
bool traits_apply(const struct traits *traits, const char *when); /* `when` is a condition as in a model's rows */

/* The parameter that has this name or common name; NULL: there is none. */
const struct parameter *traits_parameter(const struct model *model, const char *name);
/* The value of such a count or duration, or the lower end of a range. 0: there is none, or it is not set. */
int64_t traits_integer(const struct system_config *system, const char *name);
/* The least wait before the system elects its first leader; 0: it does not begin with an election. */
sim_time traits_first_election(const struct system_config *system);
const cJSON *traits_given(const struct traits *traits, const char *name); /* under either name; NULL: it is not */

/* Whether the parameters ask for read leases or for a bound on staleness, which rest on the leader's own lease. */
bool traits_need_lease(const struct traits *traits);
const char *traits_lease_setting(const struct model *model);    /* such as "reads=lease"; NULL: it has none */
int64_t traits_write_count(const struct system_config *system); /* "w", raised to "least_w"; 0: it has neither */

uint32_t count_copies(const struct system_config *system); /* of each key; 0: its model does not say */

#endif
