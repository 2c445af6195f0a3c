/* The requests from outside: which clients send them to which service, and when. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/learning.h"

#include <stdlib.h>

static struct learned_load *load_at(struct learned *learned, uint32_t client, uint32_t target) {
    for (uint32_t i = 0; i < learned->load_count; i++) {
        if (learned->loads[i].client == client && learned->loads[i].target == target) {
            return &learned->loads[i];
        }
    }
    learned->loads = memory_grow(learned->loads, learned->load_count, sizeof *learned->loads);
    learned->loads[learned->load_count] = (struct learned_load){.client = client, .target = target};
    return &learned->loads[learned->load_count++];
}

/* A client that retries until its deadline reports the last error. We infer the deadline if many requests fail after
 * the same time, and the slowest success takes a little less. */
static void find_deadline(struct learned_load *load) {
    const uint32_t least = 10;
    durations_sort(&load->refusals);
    durations_sort(&load->latencies);
    sim_time longest = durations_quantile(&load->refusals, 1), success = durations_quantile(&load->latencies, 1);
    uint32_t from = load->refusals.count;
    while (from > 0 && load->refusals.items[from - 1] > longest - longest / 200) {
        from--;
    }
    bool is_reached = success <= longest && success > longest - longest / 5 &&
                      durations_quantile(&load->latencies, 0.5) < longest / 2;
    for (uint32_t i = from; is_reached && load->refusals.count - from >= least && i < load->refusals.count; i++) {
        durations_add(&load->failures, load->refusals.items[i]);
    }
}

void learn_loads(struct learning *learning) {
    const struct visits *visits = learning->visits;
    struct learned *learned = &learning->learned;
    uint32_t count = 0;
    struct sort_entry *order = memory_new(visits->request_count, sizeof *order);
    struct sort_entry *spare = memory_new(visits->request_count, sizeof *spare);
    for (uint32_t i = 0; i < visits->request_count; i++) {
        const struct outside *request = &visits->requests[i];
        if (request->first == NO_VISIT) {
            learned->lost_requests++;
            continue;
        }
        learned->from = count == 0 || request->from < learned->from ? request->from : learned->from;
        learned->until = request->until > learned->until ? request->until : learned->until;
        order[count++] = (struct sort_entry){.key = request->node, .what = i};
    }
    sort_entries(order, spare, count); /* stable, and requests are in the order in which they begin */
    for (uint32_t i = 0; i < count; i++) {
        const struct outside *request = &visits->requests[order[i].what];
        const struct visit *first = &visits->items[request->first];
        struct learned_load *load = load_at(learned, request->client, learning->service_of[first->service] - 1);
        bool has_last = i > 0 && order[i - 1].key == order[i].key && request->node != SPANS_NO_WORD;
        sim_time gap = has_last ? request->from - visits->requests[order[i - 1].what].until : 0;
        load->clients += !has_last;
        load->errors += request->is_error;
        load->overlaps = load->overlaps || gap < 0;
        if (has_last) {
            durations_add(&load->gaps, gap);
            load->stays += visits->items[visits->requests[order[i - 1].what].first].node == first->node;
        }
        durations_add(&load->starts, request->from);
        durations_add(request->is_unanswered ? &load->failures
                      : request->is_error    ? &load->refusals
                                             : &load->latencies,
                      request->until - request->from);
    }
    free(order);
    free(spare);
    for (uint32_t i = 0; i < learned->load_count; i++) {
        find_deadline(&learned->loads[i]);
    }
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (visit->caller == NO_VISIT && visit->request != NO_VISIT &&
            visits->requests[visit->request].first != NO_VISIT) {
            const struct outside *request = &visits->requests[visit->request];
            struct learned_load *load =
                load_at(learned, request->client, learning->service_of[visits->items[request->first].service] - 1);
            retries_add(&load->retries, visit);
        }
    }
}
