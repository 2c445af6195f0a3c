#include "sim/study/choice/feed_edit.h"

#include "sim/analysis/feed_facts.h"
#include "sim/scenario/designs.h"

#include <assert.h>
#include <math.h>

const char *const feed_dial_names[FEED_DIALS] = {"largest celebrity", "loads for a post", "hybrid pulls from"};

/* Beyond these, runs take too long to watch, or have too few posts or loads. */
static const double least_values[FEED_DIALS] = {100, 0.1, 10}, most_values[FEED_DIALS] = {500000, 1000, 1000000};

static const struct system_config *feed_of(const struct scenario *design) {
    return &design->systems[design->workloads[0].target];
}

const struct scenario *feed_dial_design(struct scenario *const *designs, uint32_t count, enum feed_dial dial) {
    const struct scenario *first = designs[0];
    if (dial == DIAL_CELEBRITY) {
        return first->graph.edges == NULL && first->graph.users > 0 ? first : NULL;
    }
    if (dial == DIAL_LOADS) {
        const struct workload_config *workload = first->workloads;
        const bool is_only = first->workload_count == 1 && workload->name[0] == '\0';
        return is_only && workload->mix[OP_LOAD] > 0 && workload->mix[OP_POST] > 0 ? first : NULL;
    }
    for (uint32_t i = 0; i < count; i++) {
        if (feed_threshold(feed_of(designs[i])) > 0 && designs_chosen_name(designs[i]) != NULL) {
            return designs[i];
        }
    }
    return NULL;
}

/* As the scenario states it: without the heavy readers, who all follow that user too. */
static double largest_celebrity(const struct scenario *design) {
    double most = 0;
    for (uint32_t i = 0; i < design->graph.celebrity_count; i++) {
        most = fmax(most, design->graph.celebrities[i]);
    }
    return most;
}

double feed_dial_value(const struct scenario *design, enum feed_dial dial) {
    if (dial == DIAL_LOADS) {
        return design->workloads[0].mix[OP_LOAD] / design->workloads[0].mix[OP_POST];
    }
    if (dial == DIAL_THRESHOLD) {
        return feed_threshold(feed_of(design));
    }
    const double stated = largest_celebrity(design);
    return stated > 0 ? stated + design->graph.heavy_reader_count : 0;
}

/* The next of 1, 2, 3, 5, 10, 20 and so on. */
static double step_from(double value, bool is_more) {
    static const double tenths[] = {1, 2, 3, 5};
    const double rounding = 1.01;
    double below = 0;
    for (uint64_t power = 1; power < UINT64_C(1000000000000); power *= 10) {
        for (size_t i = 0; i < sizeof tenths / sizeof tenths[0]; i++) {
            const double step = tenths[i] * (double)power / 10;
            if (step > value * rounding) {
                return is_more ? step : below;
            }
            below = step * rounding < value ? step : below;
        }
    }
    return below;
}

void feed_dial_turn(struct edit *edit, enum feed_dial dial, bool is_more) {
    assert(dial < FEED_DIALS);
    const struct scenario *design = edit->scenario;
    const double before = feed_dial_value(design, dial);
    const double value = before == 0 && is_more ? step_from(design->graph.users, false) : step_from(before, is_more);
    if (is_more ? value > most_values[dial] : value < least_values[dial]) {
        edit_refuse(edit, "The buttons go no further. You can write any number into the file.");
    } else if (dial == DIAL_CELEBRITY) {
        edit_set_celebrity(edit, fmax(value - design->graph.heavy_reader_count, 1));
    } else if (dial == DIAL_LOADS) {
        edit_set_loads_per_post(edit, value);
    } else {
        designs_put(edit_object(edit, edit_system(edit, design), "params"), "threshold", cJSON_CreateNumber(value));
    }
}
