#include "sim/analysis/service/pairs.h"

#include <math.h>

/* The request of `control` that begins at this time; NULL: none. `next` is where the search begins, and moves on. */
static const struct noted_request *take_pair(const struct request_list *control, sim_time invoked, uint32_t *next) {
    while (*next < control->count && control->items[*next].invoked < invoked) {
        ++*next;
    }
    if (*next == control->count || control->items[*next].invoked != invoked) {
        return NULL;
    }
    return &control->items[(*next)++];
}

static sim_time due_without_pair(const struct noted_request *request, const struct cell *normal) {
    if (!isnan(normal->served_p99_s)) {
        return request->invoked + (sim_time)(normal->served_p99_s * 1e9);
    }
    return normal->failed > 0 ? SIM_NEVER : request->invoked;
}

static void compare_outcomes(struct request_list *list, const struct request_list *control, const struct cell *normal) {
    uint32_t next = 0;
    for (struct noted_request *it = list->items; it < list->items + list->count; it++) {
        const struct noted_request *pair = take_pair(control, it->invoked, &next);
        if (pair == NULL) {
            it->due = due_without_pair(it, normal);
        } else if (pair->has_failed || pair->is_open) {
            it->due = SIM_NEVER;
            it->is_like_control = pair->has_failed || !it->has_failed;
        } else {
            it->due = pair->completed;
            it->is_like_control = !it->has_failed && it->completed <= pair->completed;
        }
    }
}

static void compare_ages(struct request_list *list, const struct request_list *control) {
    uint32_t next = 0;
    for (struct noted_request *it = list->items; it < list->items + list->count; it++) {
        const struct noted_request *pair = take_pair(control, it->invoked, &next);
        it->is_like_control = pair != NULL && pair->is_stale && it->age <= pair->age;
    }
}

void pairs_compare(struct run_requests *requests, const struct run_requests *control,
                   const struct period_cells *normal) {
    static const struct run_requests none = {.others.count = 0};
    if (control == NULL) {
        control = &none;
    }
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            compare_outcomes(&requests->of[region][access], &control->of[region][access],
                             &normal->cells[region][access]);
        }
        compare_ages(&requests->judged[region], &control->judged[region]);
    }
    compare_outcomes(&requests->others, &control->others, &normal->others);
}
