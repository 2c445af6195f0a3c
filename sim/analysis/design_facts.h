/* What follows from the settings of a system, without a run. */
#ifndef SIM_ANALYSIS_DESIGN_FACTS_H
#define SIM_ANALYSIS_DESIGN_FACTS_H

#include "sim/check/checks.h"
#include "sim/scenario/product/product.h"
#include "sim/scenario/scenario.h"

uint32_t placed_leader(const struct system_config *system); /* its index; UINT32_MAX: the settings prefer no node */
/* The same for the first leader, which the order of the nodes may choose; UINT32_MAX: random draws choose it. */
uint32_t first_leader_of(const struct system_config *system);
bool system_copies_keys(const struct system_config *system); /* to other nodes, if it has several */
bool has_clients_outside(const struct scenario *scenario, uint32_t place);

uint32_t
flexible_electing_quorum(const struct system_config *system);        /* nodes that a new leader needs; 0: a majority */
sim_time least_election_timeout(const struct system_config *system); /* 0: it never replaces a leader */
/* The factor of the worst such fault; 1: there is none. */
double slow_disk_factor(const struct scenario *scenario, const struct system_config *system);
bool reads_under_lease(const struct system_config *system);
bool orders_by_clocks(const struct system_config *system);  /* timestamps decide which write is the latest */
bool needs_known_rates(const struct system_config *system); /* it takes its users' rates from the workloads */

bool quorums_always_overlap(const struct scenario *scenario); /* then no read is stale, linearizable or not */
/* Whether it claims fresh reads, but only with accurate clocks. */
bool freshness_needs_clocks(const struct scenario *scenario, const struct system_config *system);

/* A parameter of the system's model that is a time; 0: it has none of this name. */
sim_time system_time_parameter(const struct system_config *system, const char *name);

/* The product that the system is written to be like; nullptr: none. `name` gets its name, in PRODUCT_NAME_BYTES, and
 * may be nullptr. */
const struct product *system_product(const struct scenario *scenario, const struct system_config *system, char *name);

bool system_claims_fresh_reads(const struct scenario *scenario);

/* What a guarantee relies on, beyond the faults that it covers. */
enum claim_condition {
    CONDITION_OF_CLOCKS,
    CONDITION_OF_DEPENDENCIES,
    CONDITION_OF_CLIENTS,
    CONDITION_OF_REGION,
    CLAIM_CONDITIONS
};
bool claim_has_condition(const struct scenario *scenario, const struct check *check, uint32_t system,
                         enum claim_condition condition);
bool claim_is_regional(const struct scenario *scenario, const char *check); /* for the clients of some workload */

#endif
