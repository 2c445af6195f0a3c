#include "sim/learn/traces/learn.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/learning.h"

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

static void add_times(struct learned_service *service, const struct visit *visit) {
    if (visit->part == VISIT_LOCK) {
        durations_add(&service->held, visit->until - visit->from - visit->in_calls);
    } else if (visit->is_exact) {
        durations_add(&service->work, visit->work);
        durations_add(&service->held, visit->held - visit->connecting);
        if (visit->calls > 0) {
            durations_add(&service->reply_work, visit->reply_work / visit->calls);
        }
    } else if (visit->is_unseen) {
        durations_add(&service->held, visit->until - visit->from - visit->connecting);
    }
}

/* Callers come before the services that they call. */
static void find_services(struct learning *learning) {
    const struct visits *visits = learning->visits;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (visit->caller != NO_VISIT) {
            learning_service(learning, visits->items[visit->caller].service);
        }
        struct learned_service *service = learning_service(learning, visit->service);
        service->recorded = visit->recorded;
        service->part = visit->part != VISIT_WHOLE ? (enum visit_part)visit->part : service->part;
        service->visits += !visit->is_repeated || visit->is_error; /* each attempt may fail */
        if (visit->is_repeated) {
            continue;
        }
        service->is_exact = service->is_exact || visit->is_exact;
        service->is_unseen = visit->is_unseen;
        service->hidden += visit->has_hidden;
        service->connections += visit->connecting > 0;
        service->connects = visit->connecting > service->connects ? visit->connecting : service->connects;
        add_times(service, visit);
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
            retries_finish(&learned->services[i].uses[k].retries);
        }
    }
    for (uint32_t i = 0; i < learned->load_count; i++) {
        durations_sort(&learned->loads[i].latencies);
        durations_sort(&learned->loads[i].failures);
        durations_sort(&learned->loads[i].starts);
        durations_sort(&learned->loads[i].gaps);
        retries_finish(&learned->loads[i].retries);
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
    learn_failures(&learning);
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
            free(learned->services[i].uses[k].counts.with);
        }
        learned_paths_free(&learned->services[i]);
        free(learned->services[i].uses);
    }
    for (uint32_t i = 0; i < learned->load_count; i++) {
        free(learned->loads[i].latencies.items);
        free(learned->loads[i].failures.items);
        free(learned->loads[i].refusals.items);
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
