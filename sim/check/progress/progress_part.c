#include "sim/check/progress/progress_part.h"

#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/check/progress/progress.h"
#include "sim/measure/evidence.h"

#include <stdlib.h>

/* If failures are independent, one in a billion parts is reported wrongly. */
#define LEAST_SURPRISE 21.0 /* negative logarithm of that probability */

enum { LEAST_ASKED = 10 };

static uint64_t name_of(const struct operation *operation, enum progress_part_kind kind) {
    switch (kind) {
    case PART_OPERATION:
        return operation->kind;
    case PART_KEY:
        return operation->key;
    case PART_CLIENT:
        return operation->process;
    default: /* combines the operation kind and the key in one number */
        return operation->key * OPERATION_COUNT + operation->kind;
    }
}

struct part_sight {
    uint64_t before, served_before, asked, served;
};

static void see(struct part_sight *sight, const struct operation *operation, sim_time since, sim_time until) {
    bool is_served = operation->outcome == OUTCOME_OK;
    if (operation->completed < since) {
        sight->before++;
        sight->served_before += is_served;
        return;
    }
    bool had_time = operation->completed != SIM_NEVER || until - operation->invoked >= PROGRESS_LEAST_CALM;
    sight->served += is_served;
    sight->asked += had_time && operation->invoked >= since + PROGRESS_LEAST_CALM && operation->invoked <= until;
}

static bool is_stuck(const struct part_sight *sight) {
    double failed = (double)(sight->before - sight->served_before + 1) / (double)(sight->before + 2);
    return sight->served == 0 && sight->served_before > 0 && sight->asked >= LEAST_ASKED &&
           -maths_log(failed) * (double)sight->asked >= LEAST_SURPRISE;
}

/* Entries with the same name are adjacent. */
static bool find_among(const struct history *history, const struct sort_entry *entries, uint32_t count, sim_time since,
                       sim_time until, struct progress_part *stuck) {
    for (uint32_t from = 0, to; from < count; from = to) {
        struct part_sight sight = {0};
        for (to = from; to < count && entries[to].key == entries[from].key; to++) {
            see(&sight, &history->operations[entries[to].what], since, until);
        }
        if (is_stuck(&sight)) {
            bool is_pair = stuck->kind == PART_OPERATION_ON_KEY;
            stuck->name = is_pair ? entries[from].key / OPERATION_COUNT : entries[from].key;
            stuck->operation = (enum operation_kind)(is_pair ? entries[from].key % OPERATION_COUNT : 0);
            stuck->asked = sight.asked;
            return true;
        }
    }
    return false;
}

bool progress_find_stuck(const struct history *history, uint16_t workload, sim_time since, sim_time until,
                         struct progress_part *stuck) {
    struct sort_entry *entries = memory_new(2 * (size_t)history->count + 1, sizeof *entries);
    bool is_found = false;
    for (int kind = 0; kind < PART_KIND_COUNT && !is_found; kind++) {
        uint32_t count = 0;
        stuck->kind = (enum progress_part_kind)kind;
        for (uint32_t i = 0; i < history->count; i++) {
            const struct operation *operation = &history->operations[i];
            /* The key of a request is a user, and a rate limiter may reject a user for a long time. */
            bool is_of_key = stuck->kind == PART_KEY || stuck->kind == PART_OPERATION_ON_KEY;
            bool is_user = is_of_key && operation->kind == OP_REQUEST;
            if (operation->workload == workload && evidence_is_asked(operation->kind) && !is_user) {
                entries[count++] = (struct sort_entry){name_of(operation, stuck->kind), i};
            }
        }
        sort_entries(entries, entries + history->count, count);
        is_found = find_among(history, entries, count, since, until, stuck);
    }
    free(entries);
    return is_found;
}
