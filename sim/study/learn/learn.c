#include "sim/study/learn/learn.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/study/learn/learning.h"

#include <stdlib.h>

/* ---- Services ---- */

struct learned_service *learning_service(struct learning *learning, uint32_t word) {
    struct learned *learned = &learning->learned;
    if (learning->service_of[word] == 0) {
        learned->services = memory_grow(learned->services, learned->service_count, sizeof *learned->services);
        learned->services[learned->service_count] = (struct learned_service){.word = word, .cores = 1, .nodes = 1};
        learning->service_of[word] = ++learned->service_count;
    }
    return &learned->services[learning->service_of[word] - 1];
}

static void find_services(struct learning *learning) {
    for (uint32_t i = 0; i < learning->visits->count; i++) {
        const struct visit *visit = &learning->visits->items[i];
        struct learned_service *service = learning_service(learning, visit->service);
        service->recorded = visit->recorded;
        if (visit->is_repeated) { /* each attempt may fail */
            service->visits += visit->is_error;
            service->errors += visit->is_error;
            continue;
        }
        service->visits++;
        service->errors += visit->is_error;
        service->is_exact = service->is_exact || visit->is_exact;
        service->is_unseen = visit->is_unseen;
        if (visit->is_exact) {
            durations_add(&service->work, visit->work);
            durations_add(&service->reply_work, visit->reply_work);
            durations_add(&service->held, visit->held);
        } else if (visit->is_unseen) {
            durations_add(&service->held, visit->until - visit->from);
        }
    }
}

/* ---- Network ---- */

static void learn_ways(struct learning *learning) {
    const struct visits *visits = learning->visits;
    struct learned *learned = &learning->learned;
    struct sort_entry *order = memory_new(visits->way_count, sizeof *order);
    struct sort_entry *spare = memory_new(visits->way_count, sizeof *spare);
    for (uint32_t i = 0; i < visits->way_count; i++) {
        order[i] = (struct sort_entry){.key = (uint64_t)visits->ways[i].from << 32 | visits->ways[i].to, .what = i};
    }
    sort_entries(order, spare, visits->way_count);
    for (uint32_t i = 0; i < visits->way_count; i++) {
        const struct way *way = &visits->ways[order[i].what];
        if (i == 0 || order[i].key != order[i - 1].key) {
            learned->ways = memory_grow(learned->ways, learned->way_count, sizeof *learned->ways);
            learned->ways[learned->way_count++] = (struct learned_way){.from = way->from, .to = way->to};
        }
        durations_add(&learned->ways[learned->way_count - 1].takes, way->takes);
        durations_add(&learned->all_ways, way->takes);
    }
    free(order);
    free(spare);
}

/* ---- All of it ---- */

static void sort_all(struct learned *learned) {
    for (uint32_t i = 0; i < learned->service_count; i++) {
        durations_sort(&learned->services[i].work);
        durations_sort(&learned->services[i].reply_work);
        durations_sort(&learned->services[i].held);
        for (uint32_t k = 0; k < learned->services[i].use_count; k++) {
            retries_sort(&learned->services[i].uses[k].retries);
        }
    }
    for (uint32_t i = 0; i < learned->load_count; i++) {
        durations_sort(&learned->loads[i].latencies);
        durations_sort(&learned->loads[i].failures);
        durations_sort(&learned->loads[i].starts);
        durations_sort(&learned->loads[i].gaps);
        retries_sort(&learned->loads[i].retries);
    }
    for (uint32_t i = 0; i < learned->way_count; i++) {
        durations_sort(&learned->ways[i].takes);
    }
    durations_sort(&learned->all_ways);
}

struct learned learn_from(const struct seen_spans *spans, const struct visits *visits) {
    struct learning learning = {.spans = spans,
                                .visits = visits,
                                .service_of = memory_new(spans->words.count, sizeof(uint32_t)),
                                .order = memory_new(visits->count, sizeof(struct sort_entry)),
                                .spare = memory_new(visits->count, sizeof(struct sort_entry))};
    find_services(&learning);
    learn_capacity(&learning);
    learn_pools(&learning);
    learn_calls(&learning);
    learn_policies(visits, learning.service_of, &learning.learned);
    learn_loads(&learning);
    learn_ways(&learning);
    sort_all(&learning.learned);
    free(learning.service_of);
    free(learning.order);
    free(learning.spare);
    return learning.learned;
}

void learned_free(struct learned *learned) {
    for (uint32_t i = 0; i < learned->service_count; i++) {
        free(learned->services[i].work.items);
        free(learned->services[i].reply_work.items);
        free(learned->services[i].held.items);
        for (uint32_t k = 0; k < learned->services[i].use_count; k++) {
            retries_free(&learned->services[i].uses[k].retries);
        }
        free(learned->services[i].uses);
    }
    for (uint32_t i = 0; i < learned->load_count; i++) {
        free(learned->loads[i].latencies.items);
        free(learned->loads[i].failures.items);
        free(learned->loads[i].starts.items);
        free(learned->loads[i].gaps.items);
        retries_free(&learned->loads[i].retries);
    }
    for (uint32_t i = 0; i < learned->way_count; i++) {
        free(learned->ways[i].takes.items);
    }
    free(learned->services);
    free(learned->loads);
    free(learned->ways);
    free(learned->all_ways.items);
    *learned = (struct learned){0};
}
