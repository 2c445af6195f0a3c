#include "viz/run/fact_sides.h"

#include "sim/base/memory.h"
#include "sim/report/design/system_words.h"

#include <assert.h>
#include <stdlib.h>

enum { NO_ROW = UINT16_MAX };

static uint32_t nodes_of_system(const struct run *run, const struct partition_side *side) {
    return run->scenario->systems[side->system].nodes;
}

/* Names the rows, and returns the row of each side. A side with all nodes of its system has none. free() the result. */
static uint16_t *choose_rows(const struct run *run, struct fact_sides *sides) {
    const uint32_t count = measures_side_count(run->measures);
    uint16_t *rows = memory_new((size_t)count + 1, sizeof *rows);
    uint32_t parts = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct partition_side *side = measures_side(run->measures, i);
        parts += side->node_count < nodes_of_system(run, side);
    }
    if (parts > FACT_MOST_SIDES) {
        sides->rows[sides->count++].name = phrase_of("minorities");
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct partition_side *side = measures_side(run->measures, i);
        if (side->node_count == nodes_of_system(run, side)) {
            rows[i] = NO_ROW;
        } else if (parts <= FACT_MOST_SIDES) {
            rows[i] = (uint16_t)sides->count;
            sides->rows[sides->count++].name = side_words(run, side);
        } else if (2 * side->node_count > nodes_of_system(run, side)) {
            rows[i] = 1;
            sides->rows[1].name = phrase_of("majority");
            sides->count = 2;
        }
    }
    return rows;
}

static void take_periods(const struct run *run, const uint16_t *rows, struct fact_sides *sides) {
    uint32_t count;
    sides->periods = measures_side_periods(run->measures, &count);
    for (uint32_t i = 0; i < count; i++) {
        struct side_period period = sides->periods[i];
        period.side = rows[period.side];
        if (period.side != NO_ROW) {
            sides->periods[sides->period_count++] = period;
        }
    }
}

static void take_operations(const struct run *run, const uint16_t *rows, struct fact_sides *sides) {
    uint32_t count;
    sides->operations = measures_side_operations(run->measures, &count);
    for (uint32_t i = 0; i < count; i++) {
        struct side_operation operation = sides->operations[i];
        operation.side = rows[operation.side];
        if (operation.side != NO_ROW) {
            struct fact_side *row = &sides->rows[operation.side];
            row->asked++;
            row->served += operation.is_served;
            row->stale += operation.is_stale;
            row->has_clients = row->has_clients || operation.is_confined;
            sides->operations[sides->operation_count++] = operation;
        }
    }
}

static struct phrase summarise(const struct fact_side *row) {
    if (row->served == 0) {
        return phrase_of(row->has_clients ? "serves none of its clients" : "serves no request");
    }
    const struct phrase served =
        row->has_clients ? phrase_share((double)row->served / row->asked) : phrase_count(row->served);
    if (row->stale == 0) {
        return phrase_of("%s served", served.text);
    }
    return phrase_fill("{*} served, {} stale {read|reads}", phrase_count(row->stale).text, row->stale == 1,
                       served.text);
}

struct fact_sides *fact_sides_of(const struct run *run) {
    if (!run_has_partition(run)) {
        return NULL;
    }
    struct fact_sides *sides = memory_new(1, sizeof *sides);
    uint16_t *rows = choose_rows(run, sides);
    take_periods(run, rows, sides);
    take_operations(run, rows, sides);
    free(rows);
    for (uint32_t i = 0; i < sides->count; i++) {
        sides->rows[i].summary = summarise(&sides->rows[i]);
    }
    if (sides->period_count == 0) {
        fact_sides_free(sides);
        return NULL;
    }
    return sides;
}

void fact_sides_free(struct fact_sides *sides) {
    if (sides != NULL) {
        free(sides->periods);
        free(sides->operations);
        free(sides);
    }
}

static uint32_t slice_at(sim_time at, sim_time from, sim_time until, uint32_t count) {
    const double place = (double)(at - from) / (double)(until - from) * count;
    if (place <= 0) {
        return 0;
    }
    return place < count ? (uint32_t)place : count - 1;
}

struct fact_side_slice *fact_sides_slice(const struct fact_sides *sides, uint32_t row, sim_time from, sim_time until,
                                         uint32_t count) {
    assert(row < sides->count && from < until && count > 0);
    struct fact_side_slice *slices = memory_new(count, sizeof *slices);
    for (const struct side_period *it = sides->periods; it < sides->periods + sides->period_count; it++) {
        if (it->side == row && it->from < until && it->until > from) {
            const uint32_t last = slice_at(it->until - 1, from, until, count);
            for (uint32_t i = slice_at(it->from, from, until, count); i <= last; i++) {
                slices[i].is_apart = true;
            }
        }
    }
    for (uint32_t i = 0; i < sides->operation_count && sides->operations[i].invoked < until; i++) {
        const struct side_operation *it = &sides->operations[i];
        if (it->side == row && it->invoked >= from) {
            struct fact_side_slice *slice = &slices[slice_at(it->invoked, from, until, count)];
            slice->served += it->is_served;
            slice->failed += !it->is_served && !it->is_unknown;
            slice->unknown += it->is_unknown;
            slice->stale += it->is_stale;
        }
    }
    return slices;
}
