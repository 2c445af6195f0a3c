#include "sim/check/consistency/client_order.h"

#include "sim/base/compare.h"
#include "sim/base/sort.h"

#include <stdlib.h>

/* An operation that was never answered does not show when its client continued. */
static bool counts(const struct operation *operation) {
    return operation->outcome != OUTCOME_INFO && !operation->is_expiry;
}

bool *client_order_find(const struct history *history) {
    size_t room = (size_t)history->count + 1;
    bool *takes_turns = calloc(room, sizeof *takes_turns);
    struct sort_entry *entries = malloc(2 * room * sizeof *entries); /* half of it is scratch */
    if (takes_turns == NULL || entries == NULL) {
        free(takes_turns);
        free(entries);
        return NULL;
    }
    for (uint32_t i = 0; i < history->count; i++) {
        entries[i] = (struct sort_entry){history->operations[i].process, i};
    }
    sort_entries(entries, entries + history->count, history->count);
    for (uint32_t first = 0, end; first < history->count; first = end) {
        bool is_in_turn = true;
        sim_time latest = INT64_MIN;
        for (end = first; end < history->count && entries[end].key == entries[first].key; end++) {
            const struct operation *operation = &history->operations[entries[end].what];
            is_in_turn = is_in_turn && (!counts(operation) || operation->invoked >= latest);
            latest = counts(operation) && operation->completed > latest ? operation->completed : latest;
        }
        for (uint32_t i = first; i < end; i++) {
            takes_turns[entries[i].what] = is_in_turn;
        }
    }
    free(entries);
    return takes_turns;
}

static int compare_invocation(const void *operation, const void *time) {
    return compare_signed(((const struct operation *)operation)->invoked, *(const sim_time *)time);
}

bool client_order_has_ties(const struct history *history) {
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *earlier = &history->operations[i];
        const struct operation *later = earlier + 1;
        uint32_t low =
            i + 1 +
            compare_find_first(&earlier->completed, later, history->count - i - 1, sizeof *later, compare_invocation);
        for (; low < history->count && history->operations[low].invoked == earlier->completed; low++) {
            if (history->operations[low].process == earlier->process) {
                return true;
            }
        }
    }
    return false;
}
