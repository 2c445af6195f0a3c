/* Learns disk reads from our own traces. A disk has its own queue, so each read is a visit to a separate part of the
 * service. */
#include "sim/base/memory.h"
#include "sim/study/learn/parts.h"

#include <stdlib.h>

enum { PERIODS = 10 };

uint32_t visits_add_read(struct visits *visits, uint32_t reader, const struct seen_span *span) {
    const struct visit by = visits->items[reader], *last = &visits->items[visits->count - 1];
    if (last->part != VISIT_DISK || last->caller != reader || last->work > 0) {
        visits_append(visits, (struct visit){.service = visits_name_part(visits, by.service, "disk"),
                                             .node = visits_name_part(visits, by.node, "disk"),
                                             .recorded = by.recorded,
                                             .operation = by.operation,
                                             .part = VISIT_DISK,
                                             .is_local = true,
                                             .is_exact = true,
                                             .has_messages = true,
                                             .caller = reader,
                                             .request = by.request,
                                             .called = span->from,
                                             .from = span->from});
    }
    struct visit *read = &visits->items[visits->count - 1];
    read->returned = read->until = span->until;
    return visits->count - 1;
}

static uint32_t period_of(const struct busy *wait, sim_time first, sim_time last) {
    double period = (double)(wait->from - first) / (double)(last - first) * PERIODS;
    return period < 0 ? 0 : period < PERIODS ? (uint32_t)period : PERIODS - 1;
}

void visits_keep_disk_bursts(struct visits *visits) {
    struct waiting {
        double in_period[PERIODS], sum;
    } *services = memory_new(visits->words->count, sizeof *services);
    sim_time first = INT64_MAX, last = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        first = visits->items[i].from < first ? visits->items[i].from : first;
        last = visits->items[i].until >= last ? visits->items[i].until + 1 : last;
    }
    for (uint32_t i = 0; i < visits->wait_count; i++) {
        const struct busy *wait = &visits->waits[i];
        struct waiting *service = &services[visits->items[wait->visit].service];
        service->in_period[period_of(wait, first, last)] += (double)(wait->until - wait->from);
        service->sum += (double)(wait->until - wait->from);
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < visits->wait_count; i++) {
        const struct busy wait = visits->waits[i];
        struct visit *visit = &visits->items[wait.visit];
        const struct waiting *service = &services[visit->service];
        if (visit->part == VISIT_DISK &&
            service->in_period[period_of(&wait, first, last)] > 3 * service->sum / PERIODS) {
            visit->held += wait.until - wait.from;
        } else {
            visits->waits[kept++] = wait;
        }
    }
    visits->wait_count = kept;
    free(services);
}
