/* The calls of a service as its "uses", and how a caller routes and retries. */
#include "sim/base/units.h"
#include "sim/scenario/fit.h"
#include "sim/study/learn/writing.h"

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
    text_add(out, ", \"multiplier\": 1, \"jitter\": \"none\"");
    if (timeouts->count > 0) {
        text_add(out, ", \"timeout\": \"%s\"",
                 units_write_duration(text, sizeof text, timeouts->items[timeouts->count / 2]));
    }
    text_add(out, "}");
}

/* Numbers of calls differ between visits: an entry for the first call, one for the second, and so on; those that are
 * equally frequent share one. */
static void write_use(struct writing *writing, const struct learned_service *service, const struct learned_use *use,
                      const char *separator) {
    struct text *out = writing->out;
    const char *name = writing->names[use->service];
    for (uint32_t from = 0, until, entry = 1; from < USE_MOST_CALLS && use->with[from] > 0; from = until, entry++) {
        double sum = 0;
        for (until = from; until < USE_MOST_CALLS && use->with[until] > 0.98 * use->with[from]; until++) {
            sum += use->with[until];
        }
        uint32_t count = until - from;
        double share = sum / count / (service->visits - service->errors);
        if (share < 0.0001 && entry > 1) {
            break;
        }
        text_add(out, "%s\n        \"%s", from == 0 ? separator : ",", name);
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
        text_add(out, "}");
    }
}

void write_uses(struct writing *writing, const struct learned_service *service) {
    struct text *out = writing->out;
    if (service->use_count == 0) {
        return;
    }
    text_add(out, "      // Calls per successful request:");
    for (uint32_t i = 0; i < service->use_count; i++) {
        text_add(out, "%s %.3g of %s (", i == 0 ? "" : ",",
                 (double)service->uses[i].calls / (service->visits - service->errors),
                 writing->names[service->uses[i].service]);
        write_count(out, service->uses[i].calls, "span");
        text_add(out, ")");
    }
    text_add(out, ".\n      \"uses\": {");
    for (uint32_t i = 0; i < service->use_count; i++) {
        write_use(writing, service, &service->uses[i], i == 0 ? "" : ",");
    }
    text_add(out, "\n      },\n");
}
