/* Where a run meets the gaps of a model: the situations in which the product that it imitates would behave otherwise.
 * The products' tables list the gaps (sim/scenario/product/product.h). */
#ifndef SIM_ANALYSIS_PRODUCT_GAPS_H
#define SIM_ANALYSIS_PRODUCT_GAPS_H

#include "sim/run/run.h"
#include "sim/scenario/product/product.h"
#include "sim/scenario/product/product_operations.h"

/* One of the three pointers is set. They last as long as the visit. */
struct met_gap {
    const char *like;                            /* the product, as the scenario names it */
    const struct product_setting *setting;       /* that its model has only roughly */
    const struct product_gap *gap;               /* that it lacks */
    const struct product_difference *difference; /* in an operation */
};
/* Returns how many gaps the system meets in this run. `visit` may be nullptr. */
uint32_t gaps_visit_met(const struct run *run, uint32_t system, void (*visit)(void *context, struct met_gap met),
                        void *context);

/* A harm whose conditions the run meets, and that no setting closes. */
struct open_gap {
    const struct system_config *system;
    const struct product_harm *harm;
};
/* Ends with a row without a harm. It lasts as long as the run. */
const struct open_gap *gaps_list_open(const struct run *run);

/* ---- gap_outages.c: the times in which the product would not serve, although its model does; or the reverse ---- */

/* How far the gap can take a metric from `value`: to the worse side, or to the better one for a benefit. */
double gaps_move_figure(const struct run *run, struct open_gap gap, const char *metric, const struct window *window,
                        double value);
bool gaps_can_turn_check(const struct run *run, struct open_gap gap, const char *check);
sim_time gaps_first_outage(const struct run *run, struct open_gap gap); /* SIM_NEVER: it has none */

/* ---- For gap_outages.c ---- */

uint32_t gaps_conditions_of_fault(const struct run *run, const struct fault_occurrence *occurrence,
                                  const struct system_config *system);
uint32_t gaps_conditions_of_faults(const struct run *run, const struct system_config *system);
bool gaps_takes_away(const struct fault_occurrence *occurrence, const struct system_config *system, node_id node);
bool gaps_hits_leader(const struct run *run, const struct fault_occurrence *occurrence,
                      const struct system_config *system);

/* Whether the system is a product that splits its keys over many logs, which its model does not. */
bool gaps_lacks_groups(const struct run *run, uint32_t system);

#endif
