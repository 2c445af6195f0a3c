/* A service as a system of the scenario. */
#include "sim/scenario/fit.h"
#include "sim/study/learn/writing.h"

#include <string.h>

/* If no request waited for a core, the scenario has this many times the cores that were seen busy. With exactly these,
 * the next request would wait, which no trace shows. */
enum { UNLIMITED = 10, MOST_CORES = 100000 };

/* `,\n      "KEY": DISTRIBUTION`, and what it comes from. */
static void add_times(struct writing *writing, const char *before, const char *key, const struct durations *durations) {
    text_add(writing->out, "%s\"%s\": ", before, key);
    if (durations_are_zero(durations)) {
        text_add(writing->out, "\"0ms\"");
    } else {
        fit_write(durations->items, durations->count, writing->out);
    }
}

static void write_service_times(struct writing *writing, const struct learned_service *service) {
    struct text *out = writing->out;
    if (!durations_are_zero(&service->work) || !durations_are_zero(&service->reply_work)) {
        text_add(out, "      // Time at a core, from ");
        write_count(out, service->work.count, "span");
        text_add(out, " (");
        write_quantiles(out, &service->work);
        text_add(out, ")");
        text_add(out, service->alone > 0 ? ": those that met fewer others than there are cores.\n" : ".\n");
        add_times(writing, "      \"service\": {", "request", &service->work);
        add_times(writing, ", ", "reply", &service->reply_work);
        text_add(out, "},\n");
    }
}

static void write_params(struct writing *writing, const struct learned_service *service) {
    struct text *out = writing->out;
    bool waits = !durations_are_zero(&service->held), is_parallel = 2 * service->parallel > service->followers;
    static const char *const shares[] = {"independent", "nested", "exclusive"};
    if (!waits && !is_parallel && service->errors == 0 && service->shares == SHARES_INDEPENDENT) {
        return;
    }
    if (waits) {
        text_add(out, "      // \"waits\": time without a core, from ");
        write_count(out, service->held.count, "span");
        text_add(out, " (");
        write_quantiles(out, &service->held);
        text_add(out, "). %s\n",
                 service->is_unseen
                     ? "It has no spans of its own, so this is what its callers saw, and the same at any load."
                     : "It is the same at any load.");
    }
    if (is_parallel) {
        text_add(out, "      // \"plan\": %u of %u calls began before the one before them had ended.\n",
                 service->parallel, service->followers);
    }
    if (service->errors > 0) {
        text_add(out, "      // \"fails\": %u of %u spans have an error that none of their calls had.\n",
                 service->errors, service->visits);
    }
    if (service->shares != SHARES_INDEPENDENT) {
        text_add(out, "      // \"shares\": with this rule, the number of calls varies most like in the traces.\n");
    }
    const char *separator = "";
    text_add(out, "      \"params\": {");
    if (waits) {
        add_times(writing, "", "waits", &service->held);
        separator = ", ";
    }
    if (is_parallel) {
        text_add(out, "%s\"plan\": \"all\"", separator);
        separator = ", ";
    }
    if (service->shares != SHARES_INDEPENDENT) {
        text_add(out, "%s\"shares\": \"%s\"", separator, shares[service->shares]);
        separator = ", ";
    }
    if (service->errors > 0) {
        text_add(out, "%s\"fails\": %.4g", separator, (double)service->errors / service->visits);
    }
    text_add(out, "},\n");
}

/* A service that only passes each request on to one node of another, and looks at how busy these are: NULL if it is
 * none. */
static const char *balancing_of(const struct writing *writing, const struct learned_service *service) {
    if (service->use_count != 1 || service->uses[0].calls != service->visits || service->uses[0].with[1] > 0 ||
        service->errors > 0 || !durations_are_zero(&service->work) || !durations_are_zero(&service->reply_work) ||
        !durations_are_zero(&service->held)) {
        return NULL;
    }
    enum learned_policy policy = writing->learned->services[service->uses[0].service].policy;
    return policy == POLICY_FEWEST_OPEN ? "least_connections" : policy == POLICY_BETTER_OF_TWO ? "power_of_d" : NULL;
}

void write_system(struct writing *writing, uint32_t index) {
    struct text *out = writing->out;
    const struct learned_service *service = &writing->learned->services[index];
    const char *balancing = balancing_of(writing, service);
    text_add(out, "    \"%s\": { // ", writing->names[index]);
    write_count(out, service->visits, "request");
    if (service->nodes_seen > 1 && service->nodes_seen != service->nodes) {
        text_add(out, "; %u nodes served them, but not equally: as unequally as if they were %u", service->nodes_seen,
                 service->nodes);
    }
    text_add(out, service->word != service->recorded && strchr(writing->spans->words.items[service->word], '/') != NULL
                      ? ", which other nodes of its service did not share equally"
                      : "");
    if (balancing != NULL) {
        text_add(out,
                 "\n      // It passes each request on, and prefers nodes with few open requests.\n"
                 "      \"model\": \"balancer\", \"nodes\": %u, \"params\": {\"policy\": \"%s\"},\n"
                 "      \"uses\": {\"servers\": \"%s\"},\n    },\n",
                 service->nodes, balancing, writing->names[service->uses[0].service]);
        return;
    }
    text_add(out, "\n      \"model\": \"station\", \"nodes\": %u,\n", service->nodes);
    if (!durations_are_zero(&service->work)) {
        uint32_t cores = service->is_limited ? service->cores : UNLIMITED * service->cores;
        text_add(out, "      \"cores\": %u, // ", cores < MOST_CORES ? cores : MOST_CORES);
        text_add(out,
                 service->is_limited ? "%u requests at a time are served, others wait\n"
                                     : "unknown: up to %u requests at a time were served, and none waited\n",
                 service->cores);
    }
    write_service_times(writing, service);
    write_params(writing, service);
    write_uses(writing, service);
    text_add(out, "    },\n");
}
