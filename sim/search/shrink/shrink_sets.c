/* Finds the smallest set of faults. After delta debugging, each remaining fault is necessary, but another set may be
 * smaller. */
#include "sim/format/json.h"
#include "sim/search/shrink/shrink_internal.h"

enum { MOST_FAULTS = 8 }; /* 255 smaller sets */

static bool try_only(struct shrink *shrink, uint32_t kept, int count) {
    cJSON *candidate = shrink_copy(shrink), *faults = cJSON_GetObjectItemCaseSensitive(candidate, "faults");
    for (int i = count - 1; i >= 0; i--) {
        if ((kept >> i & 1) == 0) {
            cJSON_DeleteItemFromArray(faults, i);
        }
    }
    return shrink_try(shrink, candidate);
}

bool shrink_sets(struct shrink *shrink) {
    int count = cJSON_GetArraySize(json_get(shrink->best, "faults"));
    uint64_t more_seeds = shrink->more_seeds;
    bool is_smaller = false;
    shrink->sets_tried = 0;
    if (count > MOST_FAULTS) {
        return false;
    }
    shrink->progress.step = "sets of faults";
    shrink->more_seeds = 0;
    for (int size = 0; size < count && !is_smaller; size++) {
        for (uint32_t kept = 0; kept < 1u << count && !is_smaller && !shrink->is_over; kept++) {
            if (__builtin_popcount(kept) == size) {
                is_smaller = try_only(shrink, kept, count);
                shrink->sets_tried++;
            }
        }
    }
    shrink->more_seeds = more_seeds;
    return is_smaller;
}
