/* Finds the operations in conflict: a set from which no operation can be left out. Uses delta debugging by halves
 * (Zeller and Hildebrandt, 2002). It looks at the last completions first, since the conflict is nearly always there. */
#include "sim/base/compare.h"
#include "sim/base/interrupt.h"
#include "sim/check/linear/linear_explain.h"
#include "sim/check/linear/linear_search.h"

#include <stdlib.h>
#include <string.h>

enum { FIRST_WINDOW = 16, WINDOW_GROWTH = 4, SHRINK_BYTES = 256 << 20, SHRINK_STEPS = 20000000 };

struct candidate {
    sim_time completed;
    uint32_t at;    /* index in `operations` */
    uint32_t order; /* 0: tried first */
};

static int compare_candidates(const void *left, const void *right) {
    const struct candidate *a = left, *b = right;
    int order = compare_then(compare_unsigned(a->order, b->order), compare_signed(a->completed, b->completed));
    return compare_then(order, compare_unsigned(a->at, b->at));
}

struct shrink {
    const struct history *history;
    const uint32_t *operations;
    uint32_t count;
    int64_t initial;
    bool *relaxed;
    struct candidate *candidates; /* operations not relaxed yet, by completion */
    uint32_t candidate_count;
    uint64_t steps_left; /* step budget for the searches and their plans; at 0, relaxing stops */
};

static bool still_fails(struct shrink *shrink) {
    struct linear_search *search =
        linear_search_new(shrink->history, shrink->operations, shrink->count, shrink->relaxed, shrink->initial);
    bool fails = search != NULL &&
                 linear_search_advance(search, linear_explain_steps(shrink->count), SHRINK_BYTES) == LINEAR_REFUTED;
    uint64_t steps = shrink->count + (search != NULL ? search->steps : 0);
    shrink->steps_left -= steps < shrink->steps_left ? steps : shrink->steps_left;
    linear_search_free(search);
    return fails;
}

/* Relaxes the candidates from `first` up to `end` if the remaining operations still fail. */
static bool try_relaxing(struct shrink *shrink, uint32_t first, uint32_t end) {
    if (shrink->steps_left == 0 || interrupt_is_overdue()) {
        return false;
    }
    for (uint32_t i = first; i < end; i++) {
        shrink->relaxed[shrink->candidates[i].at] = true;
    }
    if (still_fails(shrink)) {
        memmove(shrink->candidates + first, shrink->candidates + end,
                (shrink->candidate_count - end) * sizeof *shrink->candidates);
        shrink->candidate_count -= end - first;
        return true;
    }
    for (uint32_t i = first; i < end; i++) {
        shrink->relaxed[shrink->candidates[i].at] = false;
    }
    return false;
}

void linear_shrink(const struct history *history, const uint32_t *operations, uint32_t count, int64_t initial,
                   uint32_t culprit, bool *relaxed) {
    struct shrink shrink = {history, operations, count, initial, relaxed, NULL, 0, SHRINK_STEPS};
    shrink.candidates = malloc(((size_t)count + 1) * sizeof *shrink.candidates);
    if (shrink.candidates == NULL) {
        return; /* no operation is relaxed */
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *operation = &history->operations[operations[i]];
        /* Relaxed increments and appends could make any value at any time, and a search with them would not end. */
        bool shifts = operation_kinds[operation->kind].accumulates;
        if (!relaxed[i] && operation->outcome == OUTCOME_OK && operations[i] != culprit && !shifts) {
            shrink.candidates[shrink.candidate_count++] = (struct candidate){operation->completed, i, 0};
        }
    }
    qsort(shrink.candidates, shrink.candidate_count, sizeof *shrink.candidates, compare_candidates);
    for (uint32_t window = FIRST_WINDOW; window < shrink.candidate_count; window *= WINDOW_GROWTH) {
        if (try_relaxing(&shrink, 0, shrink.candidate_count - window)) {
            break;
        }
    }
    /* Writes explain a conflict best, so reads are relaxed first. */
    for (uint32_t i = 0; i < shrink.candidate_count; i++) {
        shrink.candidates[i].order = history->operations[operations[shrink.candidates[i].at]].kind != OP_READ;
    }
    qsort(shrink.candidates, shrink.candidate_count, sizeof *shrink.candidates, compare_candidates);
    for (uint32_t size = (shrink.candidate_count + 1) / 2; size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
        for (uint32_t first = 0; first < shrink.candidate_count;) {
            uint32_t end = first + size < shrink.candidate_count ? first + size : shrink.candidate_count;
            first = try_relaxing(&shrink, first, end) ? first : end;
        }
    }
    free(shrink.candidates);
}
