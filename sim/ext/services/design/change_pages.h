/* All changes of a run that judges only a share of its keys, by number.
 *
 * A message can be delivered again at any time, and a store can report a change late, so no change can be forgotten.
 * But old ones are packed into a few bytes each, and unpacked when they are needed. Packing keeps only what decides the
 * run's course and its backlogs. In these records, `number` is the index of the journal's own record, plus 1; then
 * nothing else is kept. It is 0 for a change that is not judged. */
#ifndef SIM_EXT_SERVICES_DESIGN_CHANGE_PAGES_H
#define SIM_EXT_SERVICES_DESIGN_CHANGE_PAGES_H

#include "sim/base/number_map.h"
#include "sim/ext/services/design/journal.h"

/* All other members start as zero. */
struct change_pages {
    struct arena *arena;
    const struct service_design *design;
    struct change_page *pages;
    uint32_t page_capacity, change_count;
    uint32_t *unpacked; /* pages, from `first_unpacked` on, in the order in which they will be packed */
    uint32_t first_unpacked, unpacked_count, unpacked_capacity;
    /* What many changes have in common is stored once. */
    uint64_t *shapes;
    uint32_t shape_capacity;
    struct number_map shape_numbers;
};

void change_pages_add(struct change_pages *pages, const struct change_record *change); /* under the next number */
struct change_record *change_pages_at(struct change_pages *pages, uint32_t number); /* valid until the next is added */

#endif
