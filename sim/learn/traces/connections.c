/* The time to open a connection. If the first request from each caller to each node takes clearly longer than the
 * second one, the difference is the handshake. It is kept separate from other times, because more load does not bring
 * more first requests. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/durations.h"
#include "sim/learn/traces/parts.h"

#include <stdlib.h>

enum { LEAST_CONNECTIONS = 20 };

static uint32_t calling_node(const struct visits *visits, const struct visit *visit) {
    return visit->caller != NO_VISIT ? visits->items[visit->caller].node : visits->requests[visit->request].node;
}

/* The time of a visit that may include a handshake. */
static sim_time own_time(const struct visit *visit) {
    return visit->is_exact ? visit->held : visit->until - visit->from - visit->in_calls;
}

static bool is_first(const struct visits *visits, const struct sort_entry *order, uint32_t at) {
    const struct visit *visit = &visits->items[order[at].what], *last = &visits->items[order[at - (at > 0)].what];
    return at == 0 || visit->node != last->node || calling_node(visits, visit) != calling_node(visits, last);
}

/* The visits of one service, by connection and then by time. */
static void find_at_service(struct visits *visits, const struct sort_entry *order, uint32_t count) {
    struct durations firsts = {0}, seconds = {0};
    for (uint32_t i = 1; i < count; i++) {
        if (is_first(visits, order, i - 1) && !is_first(visits, order, i)) {
            durations_add(&firsts, own_time(&visits->items[order[i - 1].what]));
            durations_add(&seconds, own_time(&visits->items[order[i].what]));
        }
    }
    durations_sort(&firsts);
    durations_sort(&seconds);
    if (firsts.count >= LEAST_CONNECTIONS && durations_quantile(&firsts, 0.2) > durations_quantile(&seconds, 0.8)) {
        sim_time takes = durations_quantile(&firsts, 0.5) - durations_quantile(&seconds, 0.5);
        for (uint32_t i = 0; i < count; i++) {
            struct visit *visit = &visits->items[order[i].what];
            visit->connecting = !is_first(visits, order, i) ? 0 : own_time(visit) < takes ? own_time(visit) : takes;
        }
    }
    free(firsts.items);
    free(seconds.items);
}

void visits_find_connecting(struct visits *visits) {
    struct sort_entry *order = memory_new(visits->count, sizeof *order);
    struct sort_entry *spare = memory_new(visits->count, sizeof *spare);
    uint32_t count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (!visit->is_unanswered && visit->part == VISIT_WHOLE && calling_node(visits, visit) != SPANS_NO_WORD) {
            order[count++].what = i;
        }
    }
    for (uint32_t pass = 0; pass < 3; pass++) { /* the sort is stable, so the last key is the primary one */
        for (uint32_t i = 0; i < count; i++) {
            const struct visit *visit = &visits->items[order[i].what];
            order[i].key = pass == 0   ? sort_key_of(visit->called)
                           : pass == 1 ? (uint64_t)calling_node(visits, visit) << 32 | visit->node
                                       : visit->service;
        }
        sort_entries(order, spare, count);
    }
    for (uint32_t from = 0, until; from < count; from = until) {
        for (until = from; until < count && order[until].key == order[from].key; until++) {
        }
        find_at_service(visits, order + from, until - from);
    }
    free(order);
    free(spare);
}
