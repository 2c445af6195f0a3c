#include "sim/scenario/machine.h"

#include "sim/scenario/scenario.h"

/* All costs are in nanoseconds. */
const struct machine_config typical_machine = {
    .cores = 8,
    .bits_per_second = 10e9,
    .costs = {.read = 154000, .write = 140000, .message = 30000, .entry = 20000, .kilobyte = 7500}};

const struct processor_costs machine_fits[MACHINE_FITS] = {
    {.read = 138000, .write = 130000, .message = 60000, .entry = 20000, .kilobyte = 7500},
    {.read = 167000, .write = 150000, .message = 5000, .entry = 20000, .kilobyte = 7500}};

bool machine_is_feed_store(const struct scenario *scenario, uint32_t system) {
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        if (!text_is_same(it->model->name, "feed")) {
            continue;
        }
        for (uint32_t i = 0; i < it->use_count; i++) {
            if (it->uses[i].system == system && text_has_word("timelines posts follows", it->uses[i].name)) {
                return true;
            }
        }
    }
    return false;
}

bool machine_has_fitted_costs(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (scenario->systems[i].has_costs) {
            return !scenario->machine.has_own_costs;
        }
    }
    return false;
}
