/* Writes the calls of a service as its "uses", and how a caller routes and retries. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/learn/traces/writing.h"
#include "sim/scenario/measured/fit.h"

#include <stdlib.h>

enum { MOST_COUNT = 1000 }; /* largest count of one use in a scenario */

void write_route(struct text *out, const struct learned_service *called) {
    text_add(out, called->policy == POLICY_IN_TURN ? ", \"route\": \"round-robin\"" : "");
}

void write_retries(struct text *out, const struct learned_retries *retries) {
    const struct durations *timeouts = &retries->timeouts;
    char text[64];
    if (retries->pauses.count == 0) {
        return;
    }
    text_add(out, ", \"retries\": {\"attempts\": %u, \"backoff\": ", retries->most + 1);
    fit_write(retries->pauses.items, retries->pauses.count, out);
    text_add(out, ", \"multiplier\": %g, \"jitter\": \"none\"", retries->multiplier);
    if (timeouts->count > 0) {
        text_add(out, ", \"timeout\": \"%s\"",
                 units_write_duration(text, sizeof text, timeouts->items[timeouts->count / 2]));
    }
    text_add(out, "}");
}

/* The calls from number `from` up to the returned number share an entry. Calls share one if they are about equally
 * frequent, and later calls are grouped more coarsely. */
static uint32_t end_of_entry(const struct call_counts *counts, uint32_t from) {
    uint32_t until = from + 1;
    while (until < counts->most && until - from < MOST_COUNT &&
           (counts->with[until] > 0.98 * counts->with[from] || until < from + from / 4)) {
        until++;
    }
    return until;
}

/* The number of calls varies between visits, so this writes one entry for the first call, one for the second, and so
 * on. `path` is the name of the path, or NULL. */
static void write_use(struct writing *writing, const struct learned_service *service, const struct learned_use *use,
                      const struct call_counts *counts, const char *path) {
    struct text *out = writing->out;
    const char *name = writing->names[use->service];
    for (uint32_t from = 0, until, entry = 1; from < counts->most; from = until, entry++) {
        double sum = 0;
        until = end_of_entry(counts, from);
        for (uint32_t i = from; i < until; i++) {
            sum += counts->with[i];
        }
        uint32_t count = until - from;
        double share = sum / count / service->calling;
        if (share < 0.0001 && entry > 1) {
            break;
        }
        text_add(out, "        \"%s%s%s", path != NULL ? path : "", path != NULL ? ":" : "", name);
        text_add(out, entry > 1 ? "-%u\": " : "\": ", entry);
        text_add(out, "{\"system\": \"%s\"", name);
        if (share < 1) {
            text_add(out, ", \"share\": %.4g", share);
        }
        if (count > 1) {
            text_add(out, ", \"count\": %u", count);
        }
        write_route(out, &writing->learned->services[use->service]);
        if (use->waited > 0) {
            text_add(out, ", \"pool\": %u", use->pool);
        }
        write_retries(out, &use->retries);
        text_add(out, "},\n");
    }
}

static void write_paths(struct writing *writing, const struct learned_service *service) {
    char **names = memory_new(service->path_count, sizeof *names);
    for (uint32_t i = 0; i < service->path_count; i++) {
        const struct learned_path *path = &service->paths[i];
        const char *operation =
            path->operation != SPANS_NO_WORD ? writing->spans->words.items[path->operation] : "path";
        names[i] = new_scenario_name(names, i, operation);
        text_add(writing->out, "        // %s: ", names[i]);
        write_count(writing->out, path->visits, "request");
        text_add(writing->out, "\n");
        for (uint32_t use = 0; use < service->use_count; use++) {
            write_use(writing, service, &service->uses[use], &path->counts[use], names[i]);
        }
    }
    for (uint32_t i = 0; i < service->path_count; i++) {
        free(names[i]);
    }
    free(names);
}

void write_uses(struct writing *writing, const struct learned_service *service) {
    struct text *out = writing->out;
    if (service->use_count == 0) {
        return;
    }
    if (service->part == VISIT_ROUTER && service->calling > service->visits) {
        text_add(out, "      // Requests that timed out do not show their node. They are assigned to the nodes with "
                      "slow requests.\n");
    }
    text_add(out, "      // Calls per successful request:");
    for (uint32_t i = 0; i < service->use_count; i++) {
        text_add(out, "%s %.3g of %s (", i == 0 ? "" : ",", (double)service->uses[i].calls / service->calling,
                 writing->names[service->uses[i].service]);
        write_count(out, service->uses[i].calls, service->part == VISIT_BATCH ? "call" : "span");
        text_add(out, ")");
    }
    text_add(out, ".\n      \"uses\": {\n");
    if (service->shares == SHARES_PATHS) {
        write_paths(writing, service);
    }
    for (uint32_t i = 0; i < service->use_count && service->shares != SHARES_PATHS; i++) {
        write_use(writing, service, &service->uses[i], &service->uses[i].counts, NULL);
    }
    text_add(out, "      },\n");
}
