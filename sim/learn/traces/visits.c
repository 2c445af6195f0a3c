#include "sim/learn/traces/visits.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/export/trace/critical_path.h"
#include "sim/learn/traces/parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NO_SPAN UINT32_MAX

enum { MOST_CALLERS = 1000 }; /* limit on the callers examined in a chain of calls */

/* Where the children of a span belong. */
struct place {
    uint32_t request; /* the external request; NO_VISIT if there is none yet */
    uint32_t visit;   /* the visit that makes their calls; NO_VISIT if the client makes them */
    uint32_t call;    /* a call in progress for which the service has no span yet; NO_VISIT if none */
};

struct family {
    uint32_t *first, *next; /* child and sibling of each span, in the order in which they begin */
    uint32_t *parents;
};

struct placing {
    struct seen_spans *spans;
    struct visits visits;
    struct place *places; /* one for each span */
};

/* ---- Parents and children ---- */

static uint64_t key_of(uint64_t trace, uint64_t id) {
    return hash_add(trace, id);
}

/* The parent of each span, by its trace and id. */
static uint32_t *find_parents(const struct seen_spans *spans, uint32_t *orphans) {
    uint64_t size = 16;
    while (size < 2 * (uint64_t)spans->count) {
        size *= 2;
    }
    uint32_t *table = memory_new(size, sizeof *table), *parents = memory_new(spans->count, sizeof *parents);
    for (uint32_t i = 0; i < spans->count; i++) {
        uint64_t at = key_of(spans->items[i].trace, spans->items[i].id) & (size - 1);
        while (table[at] != 0) {
            at = (at + 1) & (size - 1);
        }
        table[at] = i + 1;
    }
    for (uint32_t i = 0; i < spans->count; i++) {
        const struct seen_span *span = &spans->items[i];
        uint64_t at = key_of(span->trace, span->parent) & (size - 1);
        parents[i] = NO_SPAN;
        while (span->parent != 0 && table[at] != 0 && parents[i] == NO_SPAN) {
            const struct seen_span *other = &spans->items[table[at] - 1];
            parents[i] = other->id == span->parent && other->trace == span->trace ? table[at] - 1 : NO_SPAN;
            at = (at + 1) & (size - 1);
        }
        *orphans += span->parent != 0 && parents[i] == NO_SPAN;
    }
    free(table);
    return parents;
}

static struct sort_entry *order_spans(const struct seen_spans *spans) {
    struct sort_entry *order = memory_new(spans->count, sizeof *order),
                      *spare = memory_new(spans->count, sizeof *spare);
    for (uint32_t i = 0; i < spans->count; i++) {
        order[i] = (struct sort_entry){.key = sort_key_of(spans->items[i].from), .what = i};
    }
    sort_entries(order, spare, spans->count);
    free(spare);
    return order;
}

static struct family family_of(const struct seen_spans *spans, const struct sort_entry *order, uint32_t *orphans) {
    struct family family = {.first = memory_new(spans->count, sizeof(uint32_t)),
                            .next = memory_new(spans->count, sizeof(uint32_t)),
                            .parents = find_parents(spans, orphans)};
    for (uint32_t i = 0; i < spans->count; i++) {
        family.first[i] = family.next[i] = NO_SPAN;
    }
    for (uint32_t i = spans->count; i-- > 0;) {
        uint32_t span = (uint32_t)order[i].what, parent = family.parents[span];
        if (parent != NO_SPAN) {
            family.next[span] = family.first[parent];
            family.first[parent] = span;
        }
    }
    return family;
}

/* ---- Visits ---- */

/* "store" of "store/2" */
static uint32_t service_of(struct words *words, uint32_t node) {
    char name[256];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(words->items[node], "/"), words->items[node]);
    return words_add(words, name);
}

/* A service that is called while it waits for the same request would call itself forever, if it were one system in a
 * scenario. So its inner part gets a name of its own. */
static uint32_t inner_name(struct placing *placing, uint32_t service, uint32_t caller) {
    struct visits *visits = &placing->visits;
    uint32_t outer = 0, steps = 0;
    for (uint32_t at = caller; at != NO_VISIT && steps < MOST_CALLERS; at = visits->items[at].caller, steps++) {
        outer += visits->items[at].recorded == service;
    }
    if (outer == 0) {
        return service;
    }
    char name[256];
    snprintf(name, sizeof name, outer == 1 ? "%.200s-inner" : "%.200s-inner-%u", placing->spans->words.items[service],
             outer);
    visits->inner++;
    return words_add(&placing->spans->words, name);
}

static uint32_t add_visit(struct placing *placing, const struct place *place, const struct seen_span *span,
                          uint32_t service, uint32_t node) {
    struct visits *visits = &placing->visits;
    uint32_t name = inner_name(placing, service, place->visit);
    visits->items = memory_grow(visits->items, visits->count, sizeof *visits->items);
    visits->items[visits->count] = (struct visit){.service = name,
                                                  .recorded = service,
                                                  .node = node,
                                                  .operation = span->name,
                                                  .caller = place->visit,
                                                  .request = place->request,
                                                  .called = span->from,
                                                  .returned = span->until,
                                                  .from = span->from,
                                                  .until = span->until,
                                                  .has_failed = span->is_error,
                                                  .is_error = span->is_error};
    if (place->request != NO_VISIT && visits->requests[place->request].first == NO_VISIT) {
        visits->requests[place->request].first = visits->count;
    }
    return visits->count++;
}

static void add_way(struct visits *visits, uint32_t from, uint32_t to, sim_time takes) {
    visits->ways = memory_grow(visits->ways, visits->way_count, sizeof *visits->ways);
    visits->ways[visits->way_count++] = (struct way){.from = from, .to = to, .takes = takes};
}

static void add_busy(struct visits *visits, uint32_t visit, sim_time from, sim_time until) {
    visits->busy = memory_grow(visits->busy, visits->busy_count, sizeof *visits->busy);
    visits->busy[visits->busy_count++] = (struct busy){.visit = visit, .from = from, .until = until};
}

static void add_wait(struct visits *visits, uint32_t visit, sim_time from, sim_time until) {
    visits->waits = memory_grow(visits->waits, visits->wait_count, sizeof *visits->waits);
    visits->waits[visits->wait_count++] = (struct busy){.visit = visit, .from = from, .until = until};
}

/* The caller's span minus the service's span is the network's round-trip time. */
static void add_ways_around(struct visits *visits, const struct visit *visit) {
    sim_time both = (visit->returned - visit->called) - (visit->until - visit->from);
    uint32_t caller = visit->caller == NO_VISIT ? SPANS_NO_WORD : visits->items[visit->caller].service;
    add_way(visits, caller, visit->service, both > 0 ? both / 2 : 0);
    add_way(visits, visit->service, caller, both > 0 ? both - both / 2 : 0);
}

static struct place begin_request(struct placing *placing, const struct seen_span *span, bool has_client) {
    struct visits *visits = &placing->visits;
    visits->requests = memory_grow(visits->requests, visits->request_count, sizeof *visits->requests);
    visits->requests[visits->request_count] = (struct outside){.client = has_client ? span->service : SPANS_NO_WORD,
                                                               .node = has_client ? span->node : SPANS_NO_WORD,
                                                               .name = span->name,
                                                               .from = span->from,
                                                               .until = span->until,
                                                               .first = NO_VISIT,
                                                               .is_error = span->is_error,
                                                               .is_unanswered = span->is_unanswered,
                                                               .has_client = has_client};
    return (struct place){.request = visits->request_count++, .visit = NO_VISIT, .call = NO_VISIT};
}

/* ---- Spans of any system ---- */

/* Handles a span that a service recorded itself. */
static struct place enter_service(struct placing *placing, struct place place, const struct seen_span *span) {
    struct visits *visits = &placing->visits;
    if (place.call != NO_VISIT && visits->items[place.call].is_unseen) {
        struct visit *visit = &visits->items[place.call];
        visit->service = inner_name(placing, span->service, visit->caller);
        visit->recorded = span->service;
        visit->node = span->node;
        visit->operation = span->name;
        visit->from = span->from;
        visit->until = span->until;
        visit->has_failed = visit->is_error = visit->has_failed || span->is_error;
        visit->is_unseen = false;
        add_ways_around(visits, visit);
        place.visit = place.call;
    } else {
        uint32_t added = add_visit(placing, &place, span, span->service, span->node);
        const struct outside *request = &visits->requests[place.request];
        if (place.visit == NO_VISIT && request->has_client) {
            visits->items[added].called = request->from;
            visits->items[added].returned = request->until;
            add_ways_around(visits, &visits->items[added]);
        }
        place.visit = added;
    }
    place.call = NO_VISIT;
    return place;
}

/* Handles a call to another service, which may or may not record its own span. */
static struct place begin_call(struct placing *placing, struct place place, const struct seen_span *span) {
    struct words *words = &placing->spans->words;
    uint32_t called = span->peer;
    if (called == SPANS_NO_WORD) {
        char name[256];
        snprintf(name, sizeof name, "%.200s-dependency", words->items[span->service]);
        called = words_add(words, name);
    }
    place.call = add_visit(placing, &place, span, called, SPANS_NO_WORD);
    placing->visits.items[place.call].is_unseen = true;
    return place;
}

static struct place place_span(struct placing *placing, struct place place, const struct seen_span *span) {
    bool is_elsewhere = place.visit == NO_VISIT || placing->visits.items[place.visit].recorded != span->service;
    if (span->kind == SEEN_CLIENT && place.request == NO_VISIT) {
        return begin_request(placing, span, true);
    }
    if (place.request == NO_VISIT) {
        return enter_service(placing, begin_request(placing, span, false), span);
    }
    if (span->kind == SEEN_SERVER && (is_elsewhere || place.call != NO_VISIT)) {
        return enter_service(placing, place, span);
    }
    if (span->kind == SEEN_CLIENT && place.visit != NO_VISIT && place.call == NO_VISIT) {
        return begin_call(placing, place, span);
    }
    return place;
}

/* ---- Spans of our own traces ---- */

/* A trace follows what a request waited for, even into the calls of other requests. Those calls are not its own
 * visits. */
static struct place begin_own_call(struct placing *placing, struct place place, const struct seen_span *span) {
    struct visits *visits = &placing->visits;
    if (place.visit != NO_VISIT && visits->items[place.visit].recorded != span->service) {
        return place;
    }
    place.visit = add_visit(placing, &place, span, service_of(&placing->spans->words, span->peer), span->peer);
    struct visit *visit = &visits->items[place.visit];
    visit->is_exact = true;
    visit->operation = visits->requests[place.request].name;
    visit->is_error = span->is_error && !span->is_unanswered;
    visit->has_failed = !span->is_ok && !span->is_unanswered;
    if (visit->caller != NO_VISIT) {
        visit->has_waited = visits->items[visit->caller].waits_to_call;
        visits->items[visit->caller].waits_to_call = false;
    }
    return place;
}

/* The request and the reply of a visit cross the network. Other messages are part of its time. */
static void add_message(struct placing *placing, struct visit *visit, const struct seen_span *span) {
    uint32_t to = service_of(&placing->spans->words, span->peer);
    bool is_request = span->from == visit->called, is_reply = span->until == visit->returned;
    bool is_outside = visit->caller == NO_VISIT;
    if (to != span->service && (is_request || is_reply)) {
        visit->has_messages = true;
        add_way(&placing->visits, is_outside && is_request ? SPANS_NO_WORD : span->service,
                is_outside && !is_request ? SPANS_NO_WORD : to, span->until - span->from);
    } else {
        visit->held += span->until - span->from;
    }
}

static void add_segment(struct placing *placing, const struct place *place, const struct seen_span *span) {
    struct visits *visits = &placing->visits;
    if (place->visit == NO_VISIT) {
        return;
    }
    const char *name = placing->spans->words.items[span->name];
    bool is_there = span->node == visits->items[place->visit].node;
    bool is_read = is_there && strcmp(name, SEGMENT_DISK_READ) == 0;
    bool waits_to_read = is_there && strcmp(name, SEGMENT_DISK_QUEUE) == 0;
    uint32_t index = is_read || waits_to_read ? visits_add_read(visits, place->visit, span) : place->visit;
    struct visit *visit = &visits->items[index];
    sim_time takes = span->until - span->from;
    if (span->kind == SEEN_RETRY) { /* the span covers a call that timed out, or a pause between two calls */
        if (span->peer == visit->node && span->from == visit->called) {
            visit->is_repeated = visit->is_unanswered = visit->has_failed = true;
        }
    } else if (span->kind == SEEN_CONNECTION) {
        visit->waits_to_call = true;
        visits->requests[visit->request].queued += takes;
    } else if (span->kind == SEEN_NETWORK) {
        add_message(placing, visit, span);
    } else if ((span->kind == SEEN_SERVICE && is_there) || is_read) {
        add_busy(visits, index, span->from, span->until);
        *(strncmp(name, "reply", 5) == 0 ? &visit->reply_work : &visit->work) += takes;
    } else if ((span->kind == SEEN_WAIT && is_there) || waits_to_read) {
        add_wait(visits, index, span->from, span->until);
        visits->requests[visit->request].queued += takes;
    } else {
        visit->held += takes;
    }
}

/* A message that takes no time has no span. */
static void add_instant_ways(struct visits *visits) {
    for (uint32_t i = 0; i < visits->count; i++) {
        if (visits->items[i].is_exact && !visits->items[i].has_messages && !visits->items[i].is_unanswered) {
            add_ways_around(visits, &visits->items[i]);
        }
    }
}

/* ---- All spans ---- */

static void place_all(struct placing *placing, const struct family *family, const struct sort_entry *order) {
    const struct seen_spans *spans = placing->spans;
    uint32_t *stack = memory_new(spans->count, sizeof *stack);
    for (uint32_t i = 0; i < spans->count; i++) {
        uint32_t depth = 0, root = (uint32_t)order[i].what;
        if (family->parents[root] != NO_SPAN) {
            continue;
        }
        for (stack[depth++] = root; depth > 0;) {
            uint32_t at = stack[--depth], parent = family->parents[at];
            const struct seen_span span = spans->items[at];
            struct place place = parent != NO_SPAN
                                     ? placing->places[parent]
                                     : (struct place){.request = NO_VISIT, .visit = NO_VISIT, .call = NO_VISIT};
            if (span.kind == SEEN_CALL && place.request != NO_VISIT) {
                place = begin_own_call(placing, place, &span);
            } else if (span.kind < SEEN_CALL) {
                place = place_span(placing, place, &span);
            } else {
                add_segment(placing, &place, &span);
            }
            placing->places[at] = place;
            if (family->next[at] != NO_SPAN && at != root) { /* the next sibling, after everything within this one */
                stack[depth++] = family->next[at];
            }
            if (family->first[at] != NO_SPAN) {
                stack[depth++] = family->first[at];
            }
        }
    }
    free(stack);
}

/* ---- Relations between the calls of one visit ---- */

struct calls {
    sim_time covered; /* the time until which the visit has waited for calls */
    uint32_t last;    /* its latest call */
};

/* The next call of a visit, or of a client. */
static void relate_call(struct visits *visits, uint32_t index, struct calls *of) {
    struct visit *visit = &visits->items[index], *last = of->last != NO_VISIT ? &visits->items[of->last] : NULL;
    visit->is_parallel = last != NULL && visit->called < of->covered;
    if (last != NULL && last->has_failed && last->service == visit->service && !visit->is_parallel) {
        last->is_repeated = true;
        visit->attempt = (uint16_t)(last->attempt + (last->attempt < UINT16_MAX));
        visit->is_retry = last->is_error || last->is_unanswered;
        visit->paused = visit->called - last->returned;
        visit->timeout = last->is_unanswered ? last->returned - last->called : 0;
    }
    of->last = index;
    if (visit->caller != NO_VISIT) {
        struct visit *caller = &visits->items[visit->caller];
        sim_time from = visit->called > of->covered ? visit->called : of->covered;
        sim_time until = visit->returned < caller->until ? visit->returned : caller->until;
        if (!caller->is_exact && from > of->covered && from <= caller->until) {
            add_busy(visits, visit->caller, of->covered, from);
        }
        caller->calls++;
        caller->in_calls += until > from ? until - from : 0;
        caller->is_error = caller->is_error && !visit->is_error;
    }
    of->covered = visit->returned > of->covered ? visit->returned : of->covered;
}

static void relate_calls(struct visits *visits) {
    struct calls *calls = memory_new(visits->count, sizeof *calls);
    struct calls *clients = memory_new(visits->request_count, sizeof *clients);
    struct sort_entry *order = memory_new(visits->count, sizeof *order);
    struct sort_entry *spare = memory_new(visits->count, sizeof *spare);
    visits_find_timeouts(visits);
    for (uint32_t i = 0; i < visits->count; i++) {
        order[i] = (struct sort_entry){.key = sort_key_of(visits->items[i].called), .what = i};
        calls[i] = (struct calls){.covered = visits->items[i].from, .last = NO_VISIT};
    }
    for (uint32_t i = 0; i < visits->request_count; i++) {
        clients[i].last = NO_VISIT;
    }
    sort_entries(order, spare, visits->count);
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[order[i].what];
        relate_call(visits, (uint32_t)order[i].what,
                    visit->caller != NO_VISIT ? &calls[visit->caller] : &clients[visit->request]);
    }
    for (uint32_t i = 0; i < visits->count; i++) {
        if (!visits->items[i].is_exact && calls[i].covered < visits->items[i].until) {
            add_busy(visits, i, calls[i].covered, visits->items[i].until);
        }
    }
    free(spare);
    free(order);
    free(clients);
    free(calls);
}

struct visits visits_of(struct seen_spans *spans) {
    struct placing placing = {
        .spans = spans, .visits.words = &spans->words, .places = memory_new(spans->count, sizeof *placing.places)};
    struct sort_entry *order = order_spans(spans);
    struct family family = family_of(spans, order, &placing.visits.orphans);
    place_all(&placing, &family, order);
    add_instant_ways(&placing.visits);
    visits_keep_disk_bursts(&placing.visits);
    visits_find_locks(&placing.visits);
    relate_calls(&placing.visits);
    visits_find_connecting(&placing.visits);
    visits_find_rounds(&placing.visits);
    free(family.first);
    free(family.next);
    free(family.parents);
    free(order);
    free(placing.places);
    return placing.visits;
}

void visits_free(struct visits *visits) {
    free(visits->items);
    free(visits->requests);
    free(visits->ways);
    free(visits->busy);
    free(visits->waits);
    *visits = (struct visits){0};
}
