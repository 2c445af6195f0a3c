#include "sim/study/requirements/runs.h"

#include "sim/base/memory.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/study/cases/case_seeds.h"

#include <assert.h>
#include <stdlib.h>

static void add_run(struct requirement_runs *runs, uint32_t row, const struct scenario_case *which, uint64_t seed) {
    runs->items = memory_grow(runs->items, runs->count, sizeof *runs->items);
    runs->items[runs->count++] = (struct requirement_run){row, *which, seed};
}

struct requirement_runs requirement_runs_list(struct scenario *const *designs, uint32_t design_count,
                                              uint64_t first_seed, uint32_t seed_count) {
    assert(design_count > 0);
    struct requirement_runs runs = {.first_seed = first_seed, .has_all_seeds = seed_count > 0};
    for (uint32_t i = 0; i < (seed_count > 0 ? seed_count : 1) * design_count; i++) {
        uint32_t count;
        struct scenario_case *cases = cases_list(designs[i % design_count], &count);
        for (uint32_t k = 0; k < count; k++) {
            add_run(&runs, i % design_count, &cases[k], first_seed + i / design_count);
        }
        free(cases);
    }
    return runs;
}

/* A run at the real load stands for a light one too. */
static void add_once(struct requirement_runs *runs, uint32_t row, const struct scenario_case *which, uint64_t seed) {
    for (const struct requirement_run *it = runs->items; it < runs->items + runs->count; it++) {
        if (it->row == row && it->seed == seed && it->which.kind == which->kind &&
            it->which.requirement == which->requirement && it->which.lost == which->lost &&
            it->which.is_light <= which->is_light) {
            return;
        }
    }
    add_run(runs, row, which, seed);
}

static void extend_case(struct requirement_runs *runs, const struct requirement_table *table, uint32_t row,
                        struct scenario_case which) {
    const struct requirement_row *it = &table->rows[row];
    const struct case_seeds seeds = case_seeds_needed(it->design, &which, it->results, it->result_count);
    for (uint32_t i = 1; i < seeds.full; i++) {
        add_once(runs, row, &which, runs->first_seed + i);
    }
    if (seeds.tries_leaders) {
        const struct other_seeds others = seeds_with_other_leaders(it->design, runs->first_seed, seeds.full);
        for (uint32_t i = 0; i < others.count; i++) {
            add_once(runs, row, &which, others.items[i]);
        }
    }
    const bool is_light = cases_lighten(it->design, &which);
    for (uint32_t i = seeds.full; i < seeds.light && is_light; i++) {
        add_once(runs, row, &which, runs->first_seed + i);
    }
}

bool requirement_runs_extend(struct requirement_runs *runs, const struct requirement_table *table) {
    const uint32_t before = runs->count;
    for (uint32_t row = 0; row < table->row_count && !runs->has_all_seeds; row++) {
        uint32_t count;
        struct scenario_case *cases = cases_list(table->rows[row].design, &count);
        for (uint32_t i = 0; i < count; i++) {
            extend_case(runs, table, row, cases[i]);
        }
        free(cases);
    }
    return runs->count > before;
}
