/* Whether a design survives less than another one did. */
#include "sim/analysis/survival/survival.h"

#include <string.h>

const char *const survival_mark_names[SURVIVAL_MARKS] = {"nodes", "zones", "regions", "fatal_zones", "fatal_regions"};

struct survival_marks survival_marks_of(const struct survival *survival) {
    struct survival_marks marks = {.has_places = survival->region_count > 0,
                                   .can_lose_writes = survival->can_lose_writes};
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        const struct survival_limit *it = &survival->of[access];
        const uint32_t counts[SURVIVAL_MARKS] = {it->nodes, it->zones, it->regions, it->fatal_zones, it->fatal_regions};
        marks.is_known[access] = it->is_asked && it->is_known;
        marks.has_tight_deadline |= marks.is_known[access] && it->has_tight_deadline;
        memcpy(marks.counts[access], counts, sizeof counts);
    }
    return marks;
}
