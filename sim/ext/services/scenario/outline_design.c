/* Writes what the core needs to know about a design into the scenario and its systems. */
#include "sim/ext/services/scenario/design_reader.h"

#include <assert.h>

enum { INITIAL_BYTES = 64 }; /* of the values in a filled table that has no size */

void outline_design(struct reader *reader) {
    const struct service_design *design = reader->scenario->design;
    assert(design != NULL);
    struct service_outline *outline = &reader->scenario->services;
    struct outlined_table *tables = reader_alloc(reader, design->table_count, sizeof *tables);
    *outline = (struct service_outline){.endpoints = design->endpoints,
                                        .tables = tables,
                                        .endpoint_count = design->endpoint_count,
                                        .table_count = design->table_count};
    for (uint32_t i = 0; i < design->table_count; i++) {
        const struct design_table *table = &design->tables[i];
        const uint32_t bytes = table->value_bytes > 0 ? table->value_bytes : INITIAL_BYTES;
        tables[i] = (struct outlined_table){.name = table->name,
                                            .initial = {table->first_key, table->filled, bytes, false},
                                            .is_topic = table->kind == TABLE_TOPIC};
        outline->has_consumers |= table->consumer_count > 0;
    }
    for (uint32_t i = 0; i < design->step_count; i++) {
        const struct design_step *step = &design->steps[i];
        struct system_config *system = &reader->systems[design->handlers[step->handler].system];
        system->has_compute_step |= step->kind == STEP_COMPUTE;
        system->has_wait_step |= step->kind == STEP_WAIT;
    }
}
