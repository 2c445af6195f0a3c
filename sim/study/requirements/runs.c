#include "sim/study/requirements/runs.h"

#include "sim/base/memory.h"
#include "sim/evaluate/seed_sensitivity.h"

#include <assert.h>
#include <stdlib.h>

static void add_cases(struct requirement_runs *runs, const struct scenario *design, uint32_t row, uint64_t seed) {
    uint32_t count;
    struct scenario_case *cases = cases_list(design, &count);
    for (uint32_t i = 0; i < count; i++) {
        runs->items = memory_grow(runs->items, runs->count, sizeof *runs->items);
        runs->items[runs->count++] = (struct requirement_run){row, cases[i], seed};
    }
    free(cases);
}

struct requirement_runs requirement_runs_list(struct scenario *const *designs, uint32_t design_count,
                                              uint64_t first_seed, uint32_t seed_count) {
    assert(design_count > 0);
    struct requirement_runs runs = {0};
    const uint32_t count = seed_count > 0 ? seed_count : CASE_USUAL_SEEDS;
    for (uint32_t i = 0; i < count * design_count; i++) {
        add_cases(&runs, designs[i % design_count], i % design_count, first_seed + i / design_count);
    }
    for (uint32_t row = 0; row < design_count && seed_count == 0; row++) {
        const struct other_seeds others = seeds_with_other_leaders(designs[row], first_seed, count);
        for (uint32_t i = 0; i < others.count; i++) {
            add_cases(&runs, designs[row], row, others.items[i]);
        }
    }
    return runs;
}
