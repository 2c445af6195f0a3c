/* Reads whose request may write the same key in another task: in another handler, behind a queue, or in the background.
 * Such a write can lose an update, too. Most designs have no such reads, and then nothing is stored. */
#ifndef SIM_EXT_SERVICES_DESIGN_PASSED_READS_H
#define SIM_EXT_SERVICES_DESIGN_PASSED_READS_H

#include "sim/base/number_map.h"
#include "sim/ext/services/design/design.h"

struct passed_read {
    sim_time at; /* of the reply; 0: there was none */
    uint32_t version;
};

struct passed_reads {
    struct arena *arena;
    const struct service_design *design;
    bool *is_known, *is_included; /* by step; worked out when it first runs */
    struct number_map places;     /* indices in `items`, plus 1 */
    struct passed_read *items;
    uint32_t count, capacity;
};

struct passed_reads passed_reads_new(struct arena *arena, const struct service_design *design);
bool passed_reads_include(struct passed_reads *reads, const struct design_step *read);
/* A later read of the same request and key replaces the earlier one. */
void passed_reads_add(struct passed_reads *reads, uint32_t table, uint64_t id, uint64_t key, struct passed_read read);
struct passed_read passed_reads_find(const struct passed_reads *reads, uint32_t table, uint64_t id, uint64_t key);

#endif
