/* The marks that the nodes of one system publish at one moment (struct stage_mark), copied for drawing. */
#ifndef VIZ_RUN_STAGE_H
#define VIZ_RUN_STAGE_H

#include "sim/run/run.h"

enum { STAGE_MOST_NODES = 32, STAGE_COLUMNS = 14, STAGE_TEXT_BYTES = 160 };

struct stage_item {
    enum stage_mark_kind kind;
    node_id node;
    char text[STAGE_TEXT_BYTES], note[STAGE_TEXT_BYTES], title[STAGE_TEXT_BYTES], legend[STAGE_TEXT_BYTES];
    uint64_t index, whole, members, colour; /* for a countdown, `index` is the time that is left */
    bool is_hollow;
};

struct stage {
    uint64_t key; /* the key that it follows */
    node_id first;
    uint32_t node_count;
    uint64_t columns[STAGE_COLUMNS]; /* the indices of the cells that are shown, ascending, with at most one gap */
    struct stage_item *items;        /* the cells of a node are in ascending order */
    uint32_t count;
};

/* Asks the nodes of a system for their marks. The columns show the surroundings of the indices `low` and `high`.
 * A system with more than STAGE_MOST_NODES nodes gets no marks. Free `items` afterwards. */
struct stage stage_take(const struct run *run, uint32_t system, uint64_t key, uint64_t low, uint64_t high);

/* The first item of this kind, of `node`, or of any node for NODE_NONE; NULL: there is none. */
const struct stage_item *stage_find(const struct stage *stage, enum stage_mark_kind kind, node_id node);
/* The item of this kind with the highest index; NULL: there is none. */
const struct stage_item *stage_highest(const struct stage *stage, enum stage_mark_kind kind);

#endif
