#include "sim/ext/services/design/passed_reads.h"

#include "sim/base/hash.h"

struct passed_reads passed_reads_new(struct arena *arena, const struct service_design *design) {
    return (struct passed_reads){.arena = arena,
                                 .design = design,
                                 .is_known = arena_alloc(arena, (design->step_count + 1) * sizeof(bool)),
                                 .is_included = arena_alloc(arena, (design->step_count + 1) * sizeof(bool))};
}

static void mark_sources(const struct service_design *design, bool *handlers) {
    bool tables[DESIGN_MOST_TABLES] = {false};
    design_mark_sources(design, handlers, tables, true);
}

/* Whether some handler leads both to the read, and to a write of its table in another task. */
static bool is_passed_on(const struct service_design *design, const struct design_step *read) {
    bool to_read[DESIGN_MOST_HANDLERS] = {false}, to_write[DESIGN_MOST_HANDLERS] = {false}, starts_tasks = false;
    for (const struct design_step *step = design->steps; step < design->steps + design->step_count; step++) {
        to_write[step->handler] |= step->kind == STEP_WRITE && step->table == read->table;
        starts_tasks |= step->handler == read->handler && step->kind == STEP_BACKGROUND;
    }
    to_write[read->handler] &= starts_tasks;
    to_read[read->handler] = true;
    mark_sources(design, to_read);
    mark_sources(design, to_write);
    for (uint32_t i = 0; i < design->handler_count; i++) {
        if (to_read[i] && to_write[i]) {
            return true;
        }
    }
    return false;
}

bool passed_reads_include(struct passed_reads *reads, const struct design_step *read) {
    const size_t step = (size_t)(read - reads->design->steps);
    if (!reads->is_known[step]) {
        reads->is_known[step] = true;
        reads->is_included[step] = is_passed_on(reads->design, read);
    }
    return reads->is_included[step];
}

static uint64_t name_of(uint32_t table, uint64_t id, uint64_t key) {
    return hash_add(hash_add(hash_add(0, table), id), key);
}

void passed_reads_add(struct passed_reads *reads, uint32_t table, uint64_t id, uint64_t key, struct passed_read read) {
    uint32_t *place = number_map_add(&reads->places, reads->arena, name_of(table, id, key));
    if (*place == 0) {
        reads->items = arena_array_reserve(reads->arena, reads->items, reads->count, &reads->capacity, sizeof read);
        *place = ++reads->count;
    }
    reads->items[*place - 1] = read;
}

struct passed_read passed_reads_find(const struct passed_reads *reads, uint32_t table, uint64_t id, uint64_t key) {
    const uint32_t place = reads->count > 0 ? number_map_find(&reads->places, name_of(table, id, key)) : 0;
    return place != 0 ? reads->items[place - 1] : (struct passed_read){0};
}
