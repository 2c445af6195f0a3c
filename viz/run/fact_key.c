/* Chooses the key that the stage follows: one that goes wrong. */
#include "sim/base/memory.h"
#include "viz/run/facts.h"

#include <stdlib.h>

enum { NEIGHBOURS = 64 }; /* how many operations on the same key are searched around a read */

static int compare_by_key(const void *left, const void *right) {
    const struct operation *a = *(const struct operation *const *)left, *b = *(const struct operation *const *)right;
    if (a->key != b->key) {
        return a->key < b->key ? -1 : 1;
    }
    return (a > b) - (a < b);
}

/* Whether the read at `place` returned neither the last write that was acknowledged before it, nor one that may be
 * later than that. This only chooses what to show; it is no check. */
static bool seems_stale(const struct operation *const *sorted, uint32_t count, uint32_t place) {
    const struct operation *read = sorted[place], *last = NULL;
    uint32_t from = place > NEIGHBOURS ? place - NEIGHBOURS : 0;
    uint32_t until = count - place > NEIGHBOURS ? place + NEIGHBOURS : count;
    for (uint32_t i = from; i < place; i++) {
        const struct operation *it = sorted[i];
        if (it->key == read->key && it->kind == OP_WRITE && it->outcome == OUTCOME_OK &&
            it->completed < read->invoked) {
            last = it;
        }
    }
    for (uint32_t i = from; i < until && last != NULL; i++) {
        const struct operation *it = sorted[i];
        if (it->key == read->key && it->kind != OP_READ && it->value == read->result &&
            (it->outcome != OUTCOME_OK || it->completed >= last->invoked)) {
            return false;
        }
    }
    return last != NULL;
}

/* A stale read during a fault says more than one that is caused by a slow message. */
static const struct operation *first_stale_read(const struct facts *facts) {
    const struct operation **sorted = memory_new(facts->operation_count, sizeof *sorted), *first = NULL;
    sim_time trouble = facts->fault_count > 0 ? facts->faults[0].from : 0;
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        sorted[i] = &facts->operations[i];
    }
    qsort((void *)sorted, facts->operation_count, sizeof *sorted, compare_by_key);
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        const struct operation *it = sorted[i];
        if (it->kind == OP_READ && it->outcome == OUTCOME_OK && it->invoked >= trouble &&
            (first == NULL || it < first) && seems_stale(sorted, facts->operation_count, i)) {
            first = it;
        }
    }
    free((void *)sorted);
    return first;
}

void facts_choose_key(struct facts *facts) {
    if (facts->violation != NULL && facts->violation->key_count > 0) {
        facts->has_followed_key = true;
        facts->followed_key = facts->violation->keys[0];
    } else if (facts->stale_share > 0 && facts->operation_count > 0) {
        const struct operation *read = first_stale_read(facts);
        facts->has_followed_key = read != NULL;
        facts->followed_key = read != NULL ? read->key : 0;
    }
}
