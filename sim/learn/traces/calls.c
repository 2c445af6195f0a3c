/* Which services a service calls, how often, and through how many connections. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/learning.h"

#include <stdlib.h>

static struct learned_use *use_at(struct learned_service *service, uint32_t called) {
    for (uint32_t i = 0; i < service->use_count; i++) {
        if (service->uses[i].service == called) {
            return &service->uses[i];
        }
    }
    service->uses = memory_grow(service->uses, service->use_count, sizeof *service->uses);
    service->uses[service->use_count] = (struct learned_use){.service = called};
    return &service->uses[service->use_count++];
}

static int compare_uses(const void *a, const void *b) {
    const struct learned_use *one = a, *other = b;
    double first = (double)one->begins / one->calls, second = (double)other->begins / other->calls;
    return first != second ? (first > second) - (first < second)
                           : (one->service > other->service) - (one->service < other->service);
}

void call_counts_add(struct call_counts *counts, uint32_t nth) {
    if (nth == counts->most) {
        counts->with = memory_grow(counts->with, counts->most, sizeof *counts->with);
        counts->with[counts->most++] = 0;
    }
    counts->with[nth]++;
}

/* A request that timed out does not show its node. It most likely went to the same nodes as the slow requests. So it
 * counts towards those nodes in the shares of a router with unequal nodes. */
static void route_timeouts(struct learning *learning, uint32_t count) {
    const struct visits *visits = learning->visits;
    const struct overload *overload = &learning->overload;
    uint64_t owed = 0;
    for (uint32_t i = 0; i < count && overload->slow > 0; i++) {
        const struct visit *visit = &visits->items[learning->order[i].what];
        if (visit->part == VISIT_NODE && visits->requests[visit->request].queued > overload->queued) {
            struct learned_service *router = learning_service(learning, visits->items[visit->caller].service);
            owed += overload->unanswered;
            use_at(router, learning->service_of[visit->service] - 1)->counts.with[0] +=
                (uint32_t)(owed / overload->slow);
            router->calling += (uint32_t)(owed / overload->slow);
            owed %= overload->slow;
        }
    }
}

void learn_calls(struct learning *learning) {
    const struct visits *visits = learning->visits;
    uint32_t count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (visit->caller == NO_VISIT) {
            continue;
        }
        struct learned_service *caller = learning_service(learning, visits->items[visit->caller].service);
        struct learned_use *use = use_at(caller, learning->service_of[visit->service] - 1);
        retries_add(&use->retries, visit);
        use->is_local = visit->is_local;
        /* The shares come from the visits that succeed, because their times matter most. */
        const struct visit *by = &visits->items[visit->caller];
        if (!visit->is_repeated && !by->is_repeated && !by->is_error) {
            learning->order[count++] =
                (struct sort_entry){.key = (uint64_t)visit->caller << 32 | visit->service, .what = i};
            use->begins += visit->called - by->from;
            caller->parallel += visit->is_parallel;
        }
    }
    sort_entries(learning->order, learning->spare, count);
    for (uint32_t i = 0, nth = 0, of_caller = 0; i < count; i++) {
        uint32_t caller = (uint32_t)(learning->order[i].key >> 32);
        const struct visit *visit = &visits->items[learning->order[i].what];
        struct learned_service *service = learning_service(learning, visits->items[caller].service);
        struct learned_use *use = use_at(service, learning->service_of[visit->service] - 1);
        bool is_same_caller = i > 0 && learning->order[i - 1].key >> 32 == caller;
        nth = i > 0 && learning->order[i - 1].key == learning->order[i].key ? nth + 1 : 0;
        of_caller = is_same_caller ? of_caller + 1 : 0;
        service->followers += of_caller > 0;
        service->squares += 2 * of_caller + 1; /* (n + 1)^2 - n^2, where n is the caller's calls so far */
        use->calls++;
        call_counts_add(&use->counts, nth);
    }
    route_timeouts(learning, count);
    for (uint32_t i = 0; i < learning->learned.service_count; i++) {
        struct learned_service *service = &learning->learned.services[i];
        uint32_t kept = 0;
        for (uint32_t k = 0; k < service->use_count; k++) { /* drop a use whose calls were all retried elsewhere */
            if (service->uses[k].calls > 0 && service->uses[k].service != i) {
                service->uses[kept++] = service->uses[k];
            } else {
                retries_free(&service->uses[k].retries);
                free(service->uses[k].counts.with);
            }
        }
        service->use_count = kept;
        if (kept > 1) {
            qsort(service->uses, kept, sizeof *service->uses, compare_uses);
        }
    }
    learn_shares(learning, learning->order, count);
}

/* Finds the most concurrent calls from one node to one service, and how many calls waited for a connection. */
void learn_pools(struct learning *learning) {
    const struct visits *visits = learning->visits;
    struct sort_entry *events = memory_new(2 * (uint64_t)visits->count, sizeof *events);
    struct sort_entry *spare = memory_new(2 * (uint64_t)visits->count, sizeof *spare);
    uint32_t count = 0, now = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        if (visits->items[i].is_exact && visits->items[i].caller != NO_VISIT) {
            events[count++].what = 2 * (uint64_t)i;
            events[count++].what = 2 * (uint64_t)i + 1;
        }
    }
    for (uint32_t pass = 0; pass < 3; pass++) { /* sort by time, ends first; then by caller and service */
        for (uint32_t i = 0; i < count; i++) {
            const struct visit *visit = &visits->items[events[i].what / 2];
            bool is_begin = (events[i].what & 1) != 0;
            events[i].key = pass == 0   ? is_begin
                            : pass == 1 ? sort_key_of(is_begin ? visit->called : visit->returned)
                                        : (uint64_t)visits->items[visit->caller].node << 32 | visit->service;
        }
        sort_entries(events, spare, count);
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct visit *visit = &visits->items[events[i].what / 2];
        struct learned_service *caller = learning_service(learning, visits->items[visit->caller].service);
        struct learned_use *use = use_at(caller, learning->service_of[visit->service] - 1);
        bool is_begin = (events[i].what & 1) != 0;
        now = i > 0 && events[i].key != events[i - 1].key ? 0 : now;
        now = is_begin ? now + 1 : now - (now > 0);
        use->pool = now > use->pool ? now : use->pool;
        use->waited += is_begin && visit->has_waited;
    }
    free(events);
    free(spare);
}
