/* Where a run meets the gaps of a model: the situations in which the product that it imitates would behave otherwise.
 * The products' tables list the gaps (sim/scenario/product/product.h). */
#ifndef SIM_ANALYSIS_PRODUCT_GAPS_H
#define SIM_ANALYSIS_PRODUCT_GAPS_H

#include "sim/format/json.h"
#include "sim/run/run.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/product.h"

/* The GAP_ conditions that the system meets in this run. `item` is the system in the resolved scenario. */
uint32_t gaps_conditions_met(const struct run *run, uint32_t system, const struct product *product, const cJSON *item);
bool gaps_is_met(const struct product_gap *gap, uint32_t conditions, const struct traits *traits);

/* The system's translation of this row's setting; nullptr: the scenario does not state it. */
const cJSON *gaps_find_translation(const cJSON *entries, const char *system, const struct product *product,
                                   const struct product_setting *row);

/* A harm whose conditions the run meets, and that no setting closes. */
struct open_gap {
    const struct system_config *system;
    const struct product_harm *harm;
};
/* Ends with a row without a harm. It lasts as long as the run. */
const struct open_gap *gaps_list_open(const struct run *run);

/* ---- gap_outages.c: the times in which the product would not serve, although its model does; or the reverse ---- */

/* What these do to the metrics of a window. Times of requests are weighted by their share. */
struct gap_outages {
    uint32_t count;
    double longest_s, total_s; /* of those that hold up all requests */
    double failing_s;          /* in which requests fail */
    double slow_s;             /* in which requests begin that wait longer than `allowed_s` */
    double recovery_s;         /* the time from the first fault until all is served again */
};
/* `recovered_s` is that last time in the model. */
struct gap_outages gaps_measure_outages(const struct run *run, struct open_gap gap, const struct window *window,
                                        double allowed_s, double recovered_s);
sim_time gaps_first_outage(const struct run *run, struct open_gap gap); /* SIM_NEVER: it has none */

/* ---- For gap_outages.c ---- */

uint32_t gaps_conditions_of_fault(const struct run *run, const struct fault_occurrence *occurrence,
                                  const struct system_config *system);
uint32_t gaps_conditions_of_faults(const struct run *run, const struct system_config *system);
bool gaps_takes_away(const struct fault_occurrence *occurrence, const struct system_config *system, node_id node);
bool gaps_hits_leader(const struct run *run, const struct fault_occurrence *occurrence,
                      const struct system_config *system);

#endif
