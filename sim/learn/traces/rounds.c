/* Services that call in rounds: several calls at once, and the next ones when all of these have ended.
 *
 * A station makes its calls either one after another or all at once. So each round of several calls becomes a visit of
 * its own, which the service calls in turn. Rounds of about the same size share a name. That preserves a correlation: a
 * request that makes one large round often makes a second one. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/learn/traces/parts.h"

#include <stdio.h>
#include <stdlib.h>

/* A service needs rounds if it has both kinds of calls below, each at least once in this many visits. */
enum { RARE = 50 };

struct order_of_calls { /* of one service */
    uint32_t visits;
    uint32_t parallel, in_turn; /* counts of calls, excluding the first call of each visit */
    bool has_pool;
};

/* Each entry of "uses" has a pool of its own, so rounds would multiply the connections. */
static bool needs_rounds(const struct order_of_calls *service) {
    return !service->has_pool && service->parallel > service->visits / RARE &&
           service->in_turn > service->visits / RARE;
}

/* The calls that count, by caller and then by time. */
static struct sort_entry *sort_calls(const struct visits *visits, uint32_t *count) {
    struct sort_entry *calls = memory_new(visits->count, sizeof *calls),
                      *spare = memory_new(visits->count, sizeof *spare);
    *count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        if (visits->items[i].caller != NO_VISIT && !visits->items[i].is_repeated) {
            calls[(*count)++] = (struct sort_entry){.key = sort_key_of(visits->items[i].called), .what = i};
        }
    }
    sort_entries(calls, spare, *count);
    for (uint32_t i = 0; i < *count; i++) {
        calls[i].key = visits->items[calls[i].what].caller;
    }
    sort_entries(calls, spare, *count);
    free(spare);
    return calls;
}

/* "shop-round-of-4-to-7" */
static uint32_t name_round(struct visits *visits, uint32_t service, uint32_t count) {
    uint64_t least = 2;
    while (2 * least <= count) {
        least *= 2;
    }
    char part[64];
    snprintf(part, sizeof part, "round-of-%u-to-%u", (uint32_t)least, (uint32_t)(2 * least - 1));
    return visits_name_part(visits, service, part);
}

static void add_round(struct visits *visits, const struct sort_entry *calls, uint32_t count) {
    struct visit *caller = &visits->items[calls[0].key];
    struct visit round = {.service = name_round(visits, caller->service, count),
                          .recorded = caller->recorded,
                          .operation = caller->operation,
                          .part = VISIT_ROUND,
                          .is_local = true,
                          .is_exact = caller->is_exact,
                          .calls = count,
                          .caller = (uint32_t)calls[0].key,
                          .request = caller->request,
                          .called = visits->items[calls[0].what].called};
    round.from = round.until = round.called;
    for (uint32_t i = 0; i < count; i++) {
        struct visit *call = &visits->items[calls[i].what];
        call->caller = visits->count;
        call->is_parallel = i > 0;
        round.until = call->returned > round.until ? call->returned : round.until;
    }
    round.returned = round.until;
    round.in_calls = round.until - round.from;
    round.reply_work = caller->reply_work / caller->calls * (count - 1); /* the caller keeps the work for one reply */
    caller->reply_work -= round.reply_work;
    caller->calls -= count - 1;
    visits_append(visits, round);
}

void visits_find_rounds(struct visits *visits) {
    uint32_t count;
    struct sort_entry *calls = sort_calls(visits, &count);
    struct order_of_calls *services = memory_new(visits->words->count, sizeof *services);
    for (uint32_t i = 0; i < count; i++) {
        const struct visit *call = &visits->items[calls[i].what];
        struct order_of_calls *service = &services[visits->items[call->caller].service];
        bool is_first = i == 0 || calls[i].key != calls[i - 1].key;
        service->visits += is_first;
        service->parallel += !is_first && call->is_parallel;
        service->in_turn += !is_first && !call->is_parallel;
        service->has_pool = service->has_pool || call->has_waited;
    }
    for (uint32_t from = 0, until; from < count; from = until) {
        until = from + 1;
        while (until < count && calls[until].key == calls[from].key && visits->items[calls[until].what].is_parallel) {
            until++;
        }
        if (until - from > 1 && needs_rounds(&services[visits->items[calls[from].key].service])) {
            add_round(visits, calls + from, until - from);
        }
    }
    free(services);
    free(calls);
}
