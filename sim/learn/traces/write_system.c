/* Writes a service as a system of the scenario. */
#include "sim/base/units.h"
#include "sim/learn/traces/writing.h"
#include "sim/scenario/measured/fit.h"

/* If no request waited for a core, the scenario has this many times as many cores as were seen busy. With only those
 * cores, one more request would have to wait, and no trace shows that. */
enum { UNLIMITED = 10, MOST_CORES = 100000 };

/* `,\n      "KEY": DISTRIBUTION`, with a comment on its source. */
static void add_times(struct writing *writing, const char *before, const char *key, const struct durations *durations) {
    text_add(writing->out, "%s\"%s\": ", before, key);
    if (durations_are_zero(durations)) {
        text_add(writing->out, "\"0ms\"");
    } else {
        fit_write(durations->items, durations->count, writing->out);
    }
}

static bool has_work(const struct learned_service *service) {
    return !durations_are_zero(&service->work) || !durations_are_zero(&service->reply_work);
}

static void write_service_times(struct writing *writing, const struct learned_service *service) {
    struct text *out = writing->out;
    if (has_work(service)) {
        text_add(out, "      // Time at a core, from ");
        write_count(out, service->work.count, "span");
        text_add(out, " (");
        write_quantiles(out, &service->work);
        text_add(out, ")");
        text_add(out, service->alone > 0
                          ? ": only the spans that overlapped with fewer other spans than there are cores.\n"
                          : ".\n");
        if (service->hidden > 0) {
            text_add(out,
                     "      // %u of these times include work that has no span, but that the request waited behind.\n",
                     service->hidden);
        }
        add_times(writing, "      \"service\": {", "request", &service->work);
        add_times(writing, ", ", "reply", &service->reply_work);
        text_add(out, "},\n");
    }
}

/* Parameters are collected, so that their comments can come first. */
static struct text *next_param(struct text *params, const char *name) {
    text_add(params, "%s\"%s\": ", params->length > 0 ? ", " : "", name);
    return params;
}

static void add_waits(struct text *out, const struct learned_service *service, struct text *params) {
    char text[64];
    if (!durations_are_zero(&service->held)) {
        text_add(out, "      // \"waits\": time without a core, from ");
        write_count(out, service->held.count, "span");
        text_add(out, " (");
        write_quantiles(out, &service->held);
        text_add(out, "). %s\n",
                 service->is_unseen ? "This service has no spans of its own, so these times are the ones its callers "
                                      "saw. The scenario uses them at every load."
                                    : "The scenario uses these times at every load.");
        fit_write(service->held.items, service->held.count, next_param(params, "waits"));
    }
    if (service->connections > 0) {
        sim_time connects = (service->connects + SIM_MICROSECOND - 1) / SIM_MICROSECOND * SIM_MICROSECOND;
        text_add(out, "      // \"connects\": the first request of a caller took this much longer, %u times.\n",
                 service->connections);
        text_add(next_param(params, "connects"), "\"%s\"", units_write_duration(text, sizeof text, connects));
    }
    if (service->part == VISIT_LOCK) {
        text_add(next_param(params, "workers"), "1");
    }
}

static void add_plan(struct text *out, const struct learned_service *service, struct text *params) {
    static const char *const shares[] = {"independent", "nested", "exclusive", "paths"};
    if (2 * service->parallel > service->followers) {
        if (service->part != VISIT_BATCH && service->part != VISIT_ROUND) {
            text_add(out, "      // \"plan\": %u of %u calls began before the previous call had ended.\n",
                     service->parallel, service->followers);
        }
        text_add(next_param(params, "plan"), "\"all\"");
    }
    if (service->shares != SHARES_INDEPENDENT) {
        text_add(
            out,
            service->shares == SHARES_PATHS
                ? "      // \"shares\": a request makes one group of calls (same name before the colon), or none.\n"
                : "      // \"shares\": this rule best matches how the number of calls varies in the traces.\n");
        text_add(next_param(params, "shares"), "\"%s\"", shares[service->shares]);
    }
}

static void add_failures(struct text *out, const struct learned_failures *failures, struct text *params) {
    if (failures->errors > 0) {
        text_add(out, "      // \"fails\": %u of %u spans have an error that none of their calls had.\n",
                 failures->errors, failures->attempts);
        text_add(next_param(params, "fails"), "%.4g", failures->fails);
    }
    if (failures->is_late) {
        text_add(next_param(params, "fails_late"), "true");
    }
    if (failures->ignored > 0) {
        text_add(out,
                 "      // \"ignores\": %u of %u requests got no reply in time. No span shows the cause, so the "
                 "scenario uses this share at every load.\n",
                 failures->ignored, failures->attempts);
        text_add(next_param(params, "ignores"), "%.4g", failures->ignores);
    }
    if (failures->errors + failures->ignored > 0 && failures->affected < 1) {
        text_add(out,
                 "      // \"affected\": %u of %u retries failed again, which is more often than first attempts.\n",
                 failures->failed_again, failures->retries);
        text_add(next_param(params, "affected"), "%.4g", failures->affected);
    }
    if (failures->affected_for > 0) {
        char text[64];
        text_add(out, "      // \"affected_for\": retries failed less often after longer pauses.\n");
        text_add(next_param(params, "affected_for"), "\"%s\"",
                 units_write_duration(text, sizeof text, failures->affected_for));
    }
}

static void write_params(struct writing *writing, const struct learned_service *service) {
    struct text params = {0};
    add_waits(writing->out, service, &params);
    add_plan(writing->out, service, &params);
    add_failures(writing->out, &service->failures, &params);
    if (params.length > 0) {
        text_add(writing->out, "      \"params\": {%s},\n", params.bytes);
    }
    text_free(&params);
}

/* Recognises a balancer: a service that only forwards each request to one node of another service, depending on how
 * busy the nodes are. NULL if this service is not one. */
static const char *balancing_of(const struct writing *writing, const struct learned_service *service) {
    if (service->use_count != 1 || service->uses[0].calls != service->visits || service->uses[0].counts.most > 1 ||
        service->failures.errors + service->failures.ignored > 0 || has_work(service) ||
        !durations_are_zero(&service->held)) {
        return NULL;
    }
    enum learned_policy policy = writing->learned->services[service->uses[0].service].policy;
    return policy == POLICY_FEWEST_OPEN ? "least_connections" : policy == POLICY_BETTER_OF_TWO ? "power_of_d" : NULL;
}

static const char *const part_comments[] = {
    [VISIT_WHOLE] = "",
    [VISIT_NODE] = "; the nodes of its service got unequal shares of the load",
    [VISIT_ROUTER] =
        "\n      // Its nodes get unequal shares, as with popular keys. So each node is a separate system,\n"
        "      // and this system chooses between them.",
    [VISIT_BATCH] =
        "\n      // Not a service: each call stands for a batch, of which the traces show only the slowest call.\n"
        "      // The sizes come from the time that this call waited for a core.",
    [VISIT_ROUND] = "\n      // Not a service: a group of parallel calls within its caller's sequence of calls.",
    [VISIT_DISK] = "\n      // Not a service: the disks of its caller, each of which does one read at a time.",
    [VISIT_LOCK] = "\n      // Not a service: the requests of its caller ended one by one, as if they held one lock.\n"
                   "      // This system stands for the work that they do while they hold the lock.",
};

void write_system(struct writing *writing, uint32_t index) {
    struct text *out = writing->out;
    const struct learned_service *service = &writing->learned->services[index];
    const char *balancing = balancing_of(writing, service);
    text_add(out, "    \"%s\": { // ", writing->names[index]);
    write_count(out, service->visits, "request");
    if (service->nodes_seen > 1 && service->nodes_seen != service->nodes) {
        text_add(out, "; %u nodes served them, but unevenly, so they count as %u", service->nodes_seen, service->nodes);
    }
    text_add(out, "%s", part_comments[service->part]);
    if (balancing != NULL) {
        text_add(out,
                 "\n      // It passes each request on, and prefers nodes with few open requests.\n"
                 "      \"model\": \"balancer\", \"nodes\": %u, \"params\": {\"policy\": \"%s\"},\n"
                 "      \"uses\": {\"servers\": \"%s\"},\n    },\n",
                 service->nodes, balancing, writing->names[service->uses[0].service]);
        return;
    }
    text_add(out, "\n      \"model\": \"station\", \"nodes\": %u,\n", service->nodes);
    if (has_work(service)) {
        bool is_limited = service->is_limited || service->part == VISIT_DISK;
        uint32_t cores = is_limited ? service->cores : UNLIMITED * service->cores;
        text_add(out, "      \"cores\": %u, // ", cores < MOST_CORES ? cores : MOST_CORES);
        text_add(out,
                 is_limited ? "%u requests at a time are served, others wait\n"
                            : "unknown: up to %u requests at a time were served, and none waited\n",
                 service->cores);
    }
    write_service_times(writing, service);
    write_params(writing, service);
    write_uses(writing, service);
    text_add(out, "    },\n");
}
