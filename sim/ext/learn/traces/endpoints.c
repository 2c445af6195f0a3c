/* Groups the visits into endpoints: by service and operation, and by whether they come from outside. */
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/ext/learn/traces/learning.h"
#include "sim/ext/services/design/design.h"

#include <assert.h>
#include <stdlib.h>

enum { MOST_OF_SERVICE = 40, MOST_OF_ALL = 400 };

struct grouping {
    struct learning *learning;
    const struct visits *visits;
    uint32_t *operations; /* by visit */
    uint32_t *depths;     /* by visit: 0, or its number of callers if its endpoint is part of a cycle */
    uint32_t *firsts;     /* by endpoint: its first visit */
    uint32_t count;
    struct sort_entry *order, *spare;
};

/* ---- Rare operations ---- */

static uint64_t visit_operation(const struct visits *visits, const struct visit *visit) {
    (void)visits;
    return (uint64_t)visit->service << 32 | visit->operation;
}

/* Names that contain a query or a key can be endless. A service keeps its most frequent ones. */
static void merge_rare_operations(struct grouping *grouping) {
    const struct visits *visits = grouping->visits;
    struct sort_entry *order = visits_sort(visits, visit_operation), *groups = grouping->order;
    uint32_t count = 0, other = words_add(visits->words, "other");
    uint32_t systems = grouping->learning->draft.system_count, *kept = memory_new(systems, sizeof *kept);
    for (uint32_t from = 0, until; from < visits->count; from = until) {
        until = end_of_equal_keys(order, from, visits->count);
        groups[count++] = (struct sort_entry){.key = UINT32_MAX - (until - from), .what = from};
    }
    sort_entries(groups, grouping->spare, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct sort_entry *members = &order[groups[i].what];
        const struct visit *first = &visits->items[members[0].what];
        bool is_kept = kept[learning_system(grouping->learning, first)]++ < MOST_OF_SERVICE && i < MOST_OF_ALL;
        for (uint32_t k = 0; k < UINT32_MAX - groups[i].key; k++) {
            grouping->operations[members[k].what] = is_kept ? first->operation : other;
        }
    }
    free(kept);
    free(order);
}

/* ---- Groups ---- */

static bool is_consumer(const struct visits *visits, const struct visit *visit) {
    return visit->caller != NO_VISIT && visits->items[visit->caller].part == VISIT_BROKER;
}

/* A service has one consumer for each topic. */
static uint64_t key_of(const struct grouping *grouping, uint32_t index) {
    const struct visit *visit = &grouping->visits->items[index];
    if (is_consumer(grouping->visits, visit)) {
        return hash_add(key_of(grouping, visit->caller), visit->service);
    }
    uint64_t key = hash_add(hash_add(hash_mix(visit->service), grouping->operations[index]), grouping->depths[index]);
    return hash_add(key, visit->caller == NO_VISIT);
}

/* Numbers the endpoints by their first visit; those for requests from outside come first, and get the plain names. */
static void group(struct grouping *grouping) {
    const struct visits *visits = grouping->visits;
    uint32_t *endpoint_of = grouping->learning->endpoint_of, *first_of = memory_new(visits->count, sizeof *first_of);
    for (uint32_t i = 0; i < visits->count; i++) {
        grouping->order[i] = (struct sort_entry){.key = key_of(grouping, i), .what = i};
    }
    sort_entries(grouping->order, grouping->spare, visits->count);
    for (uint32_t i = 0, first = 0; i < visits->count; i++) {
        first = grouping->order[i].key == grouping->order[first].key ? first : i;
        first_of[grouping->order[i].what] = (uint32_t)grouping->order[first].what;
    }
    grouping->count = 0;
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < visits->count; i++) {
            if ((visits->items[i].caller == NO_VISIT) != (pass == 0)) {
                continue;
            }
            if (first_of[i] == i) {
                grouping->firsts[grouping->count] = i;
                endpoint_of[i] = grouping->count++;
            }
            endpoint_of[i] = endpoint_of[first_of[i]];
        }
    }
    free(first_of);
}

/* Kahn's algorithm. Returns how many endpoints it has put in order; the others are in a cycle, or behind one, and keep
 * a positive count in `callers`. */
static uint32_t order_endpoints(struct grouping *grouping, uint32_t *callers) {
    const struct visits *visits = grouping->visits;
    struct learning *learning = grouping->learning;
    struct sort_entry *calls = grouping->order;
    uint32_t count = 0, ordered = 0, *first = memory_new((size_t)grouping->count + 1, sizeof *first);
    for (uint32_t i = 0; i < visits->count; i++) {
        if (visits->items[i].caller != NO_VISIT) {
            calls[count] =
                (struct sort_entry){learning->endpoint_of[visits->items[i].caller], learning->endpoint_of[i]};
            first[calls[count].key + 1]++;
            callers[calls[count++].what]++;
        }
    }
    sort_entries(calls, grouping->spare, count);
    for (uint32_t i = 0; i < grouping->count; i++) {
        first[i + 1] += first[i];
        if (callers[i] == 0) {
            learning->order[ordered++] = i;
        }
    }
    for (uint32_t i = 0; i < ordered; i++) {
        for (uint32_t k = first[learning->order[i]]; k < first[learning->order[i] + 1]; k++) {
            if (--callers[calls[k].what] == 0) {
                learning->order[ordered++] = (uint32_t)calls[k].what;
            }
        }
    }
    free(first);
    return ordered;
}

/* Two endpoints may call each other in different requests. A scenario has no cycles, so these get one endpoint for each
 * depth. */
static void break_cycles(struct grouping *grouping) {
    const struct visits *visits = grouping->visits;
    uint32_t *callers = memory_new(visits->count, sizeof *callers);
    if (order_endpoints(grouping, callers) < grouping->count) {
        for (uint32_t i = 0; i < visits->count; i++) {
            for (uint32_t at = i; at != NO_VISIT && callers[grouping->learning->endpoint_of[i]] > 0;
                 at = visits->items[at].caller) {
                grouping->depths[i]++;
            }
        }
        group(grouping);
        free(callers);
        callers = memory_new(visits->count, sizeof *callers);
        uint32_t ordered = order_endpoints(grouping, callers);
        assert(ordered == grouping->count);
        (void)ordered;
    }
    free(callers);
}

/* Each message of a batch keeps a thread. */
static void make_room_for(struct draft_system *system, uint32_t batch) {
    const uint32_t most = DESIGN_MOST_IN_FLIGHT;
    struct draft_guess *guess = &system->threads_guess;
    system->threads = system->threads < most / batch ? system->threads * batch : most;
    guess->least = guess->least < most / batch ? guess->least * batch : most;
    guess->most = guess->most < most / batch ? guess->most * batch : most;
}

/* A batch gets the mean size, and waits as long as a first message ever did. */
static void learn_batches(struct learning *learning) {
    const struct visits *visits = learning->visits;
    struct draft *draft = &learning->draft;
    uint64_t *runs = memory_new(draft->endpoint_count, sizeof *runs),
             *messages = memory_new(draft->endpoint_count, sizeof *messages);
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        const uint32_t index = learning->endpoint_of[i];
        if (is_consumer(visits, visit)) {
            const sim_time waited = visit->from - visits->items[visit->caller].called;
            runs[index]++;
            messages[index] += visit->messages > 0 ? visit->messages : 1;
            if (waited > draft->endpoints[index].within) {
                draft->endpoints[index].within = waited;
            }
        }
    }
    for (uint32_t i = 0; i < draft->endpoint_count; i++) {
        struct draft_endpoint *endpoint = &draft->endpoints[i];
        endpoint->batch = runs[i] > 0 ? (uint32_t)((messages[i] + runs[i] / 2) / runs[i]) : 0;
        if (endpoint->batch > 1) {
            make_room_for(&draft->systems[endpoint->system], endpoint->batch);
        }
    }
    free(runs);
    free(messages);
}

void learn_endpoints(struct learning *learning) {
    const struct visits *visits = learning->visits;
    struct grouping grouping = {.learning = learning,
                                .visits = visits,
                                .operations = memory_new(visits->count, sizeof *grouping.operations),
                                .depths = memory_new(visits->count, sizeof *grouping.depths),
                                .firsts = memory_new(visits->count, sizeof *grouping.firsts),
                                .order = memory_new(visits->count, sizeof *grouping.order),
                                .spare = memory_new(visits->count, sizeof *grouping.spare)};
    learning->endpoint_of = memory_new(visits->count, sizeof *learning->endpoint_of);
    learning->order = memory_new(visits->count, sizeof *learning->order);
    merge_rare_operations(&grouping);
    group(&grouping);
    break_cycles(&grouping);
    for (uint32_t i = 0; i < grouping.count; i++) {
        const struct visit *first = &visits->items[grouping.firsts[i]];
        uint32_t added = draft_add_endpoint(&learning->draft, learning_system(learning, first),
                                            visits->words->items[grouping.operations[grouping.firsts[i]]]);
        learning->draft.endpoints[added].topic =
            is_consumer(visits, first) ? learning->endpoint_of[first->caller] : DRAFT_NONE;
    }
    learn_batches(learning);
    learning->whole_count = grouping.count;
    free(grouping.operations);
    free(grouping.depths);
    free(grouping.firsts);
    free(grouping.order);
    free(grouping.spare);
}
