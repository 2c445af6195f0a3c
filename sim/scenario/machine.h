/* The key "machine": the processors and ports of a scenario's nodes. results/machine has the fits.
 */
#ifndef SIM_SCENARIO_MACHINE_H
#define SIM_SCENARIO_MACHINE_H

#include "sim/machine/config.h"

struct machine_config {
    bool is_ideal;   /* processors and ports take no time, and nothing below applies */
    bool is_assumed; /* it is ideal only because of the textbook defaults */
    bool has_own_cores, has_own_port, has_own_costs;
    uint32_t cores;
    double bits_per_second;
    struct processor_costs costs;
};

extern const struct machine_config typical_machine;

/* Published figures leave the cost of a message open. These fits have the highest and the lowest that they allow. */
enum { MACHINE_FITS = 2 };
extern const struct processor_costs machine_fits[MACHINE_FITS];

/* A feed's store gets these times instead. The starter `feed` says where they come from. */
#define FEED_STORE_REQUEST (24 * SIM_MICROSECOND)
#define FEED_STORE_KEY (3 * SIM_MICROSECOND)

struct scenario;
bool machine_is_feed_store(const struct scenario *scenario, uint32_t system);
bool machine_has_fitted_costs(const struct scenario *scenario); /* some system pays the costs of `typical_machine` */

#endif
