/* Lists. Stores can only append to them, so an element is removed by appending its negative. Elements are removed
 * oldest first, so such a mark also covers all older ones. */
#include "models/service/internal.h"

/* Keeps the live ones among the `count` newest entries, newest first. False if older entries may be live too. */
static bool keep_live(struct node *node, int64_t *entries, size_t count, uint32_t *live) {
    struct node_table removed = {0};
    size_t at = 0;
    for (*live = 0; at < count; at++) {
        if (entries[at] < 0) {
            node_table_add(node, &removed, -(uint64_t)entries[at], sizeof(uint64_t));
        } else if (journal_content(journal_at(node), entries[at]) == NULL) {
            continue; /* a corrupt disk has changed it */
        } else if (node_table_find(&removed, (uint64_t)entries[at]) == NULL) {
            entries[(*live)++] = entries[at];
        } else {
            break;
        }
    }
    node_table_clear(node, &removed);
    return at < count;
}

uint32_t list_elements(struct node *node, int64_t list, int64_t **elements) {
    uint32_t live = 0;
    bool is_complete = list == 0;
    for (size_t room = 16; !is_complete; room *= 4) {
        *elements = node_resize(node, *elements, room * sizeof **elements);
        size_t count = node_list(node, list, *elements, room);
        is_complete = keep_live(node, *elements, count, &live) || count < room;
    }
    for (uint32_t i = 0; i < live / 2; i++) {
        int64_t newer = (*elements)[i];
        (*elements)[i] = (*elements)[live - 1 - i];
        (*elements)[live - 1 - i] = newer;
    }
    return live;
}
