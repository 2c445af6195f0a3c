/* Writes a first scenario from manifests alone. They say which services exist and which refer to each other, but
 * nothing about times and load. These are assumed, and the scenario says so. */
#include "sim/base/memory.h"
#include "sim/base/name_table.h"
#include "sim/learn/manifests/deploy.h"
#include "sim/learn/manifests/scenario_edit.h"
#include "sim/scenario/read/reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* With a service time of 1 ms and one core, the busiest service is at most half busy. */
enum {
    MOST_VISITS_PER_SECOND = 500,
    USUAL_RATE = 100,
    MOST_CALLS_PER_REQUEST = 100,
    MOST_ENTRIES = 8,
    MOST_CALL_DEPTH = 30
};

enum search_state { NOT_SEEN, ON_PATH, FINISHED };

struct outlined {
    char name[120];
    uint32_t *calls, call_count; /* its calls, except those that would close a cycle */
    uint32_t depth;              /* calls in the longest chain that begins here */
    enum search_state state;
    bool is_called, is_entry, is_behind_exposed;
    double visits; /* number of visits if each entry gets one request */
};

struct outline {
    const struct manifests *manifests;
    struct outlined *services;
    uint32_t *finished, finished_count; /* services in post-order: each comes after those that it calls */
    uint32_t entry_count;
    bool calls_one; /* each request calls only one dependency, to limit the number of calls */
    struct text dropped;
};

/* ---- Names ---- */

static bool is_reserved(const char *name) {
    for (const char *const *word = reader_target_words; *word != NULL; word++) {
        if (strcmp(*word, name) == 0) {
            return true;
        }
    }
    return false;
}

static void choose_names(struct outline *outline) {
    struct name_table taken = {0};
    for (uint32_t i = 0; i < outline->manifests->count; i++) {
        struct outlined *service = &outline->services[i];
        int length = snprintf(service->name, sizeof service->name, "%.80s", outline->manifests->services[i]->name);
        for (uint32_t number = 2; is_reserved(service->name) || name_table_get(&taken, service->name) != NULL;
             number++) {
            snprintf(service->name + length, sizeof service->name - (size_t)length, "-%u", number);
        }
        name_table_put(&taken, service->name, service);
    }
    name_table_free(&taken);
}

/* ---- Calls ---- */

/* Calls must not form a cycle, or the stations would call each other forever. */
static void follow_calls(struct outline *outline, uint32_t index) {
    const struct deployed *deployed = outline->manifests->services[index];
    struct outlined *service = &outline->services[index];
    if (service->state != NOT_SEEN) {
        return;
    }
    service->state = ON_PATH;
    service->calls = memory_new(deployed->call_count, sizeof *service->calls);
    for (uint32_t i = 0; i < deployed->call_count; i++) {
        struct outlined *called = &outline->services[deployed->calls[i]];
        follow_calls(outline, deployed->calls[i]);
        if (called->state == ON_PATH || called->depth == MOST_CALL_DEPTH) {
            text_add(&outline->dropped, "%s%s to %s", outline->dropped.length > 0 ? ", " : "", service->name,
                     called->name);
            continue;
        }
        service->calls[service->call_count++] = deployed->calls[i];
        service->depth = called->depth >= service->depth ? called->depth + 1 : service->depth;
        called->is_called = true;
    }
    service->state = FINISHED;
    outline->finished[outline->finished_count++] = index;
}

/* Databases often publish a port for developers. So clients call an exposed service only if no other exposed service
 * leads to it. Among these, services that make calls are preferred. */
static void choose_entries(struct outline *outline) {
    const struct manifests *manifests = outline->manifests;
    uint32_t best = 0, *ranks = memory_new(manifests->count, sizeof *ranks);
    for (uint32_t i = manifests->count; i-- > 0;) {
        uint32_t index = outline->finished[i];
        const struct outlined *service = &outline->services[index];
        bool is_exposed = manifests->services[index]->is_exposed, is_first = is_exposed && !service->is_behind_exposed;
        for (uint32_t k = 0; k < service->call_count; k++) {
            outline->services[service->calls[k]].is_behind_exposed |= is_exposed || service->is_behind_exposed;
        }
        ranks[index] = is_first                  ? (service->call_count > 0 ? 4 : 3)
                       : service->is_called      ? 0
                       : service->call_count > 0 ? 2
                                                 : 1;
        best = ranks[index] > best ? ranks[index] : best;
    }
    for (uint32_t i = 0; i < manifests->count && outline->entry_count < MOST_ENTRIES; i++) {
        outline->services[i].is_entry = ranks[i] == best;
        outline->entry_count += ranks[i] == best;
    }
    free(ranks);
}

/* Returns the visits of the busiest service. */
static double count_visits(struct outline *outline) {
    double most = 1;
    for (uint32_t i = 0; i < outline->manifests->count; i++) {
        outline->services[i].visits = outline->services[i].is_entry;
    }
    for (uint32_t i = outline->manifests->count; i-- > 0;) {
        const struct outlined *service = &outline->services[outline->finished[i]];
        for (uint32_t k = 0; k < service->call_count; k++) {
            outline->services[service->calls[k]].visits +=
                service->visits / (outline->calls_one ? service->call_count : 1);
        }
        most = service->visits > most ? service->visits : most;
    }
    return most;
}

static bool has_too_many_calls(const struct outline *outline) {
    double sum = 0;
    for (uint32_t i = 0; i < outline->manifests->count; i++) {
        sum += outline->services[i].visits;
    }
    return sum > MOST_CALLS_PER_REQUEST * outline->entry_count;
}

/* ---- The text ---- */

static void write_assumptions(const struct outline *outline, uint32_t rate, struct text *out) {
    struct text lines = {0};
    text_add(&lines, "Each service works for 1 ms per request, and a message takes 0.5 ms.\n");
    text_add(&lines, "A service calls the services that it depends on, or whose address is in its environment: %s.\n",
             outline->calls_one ? "one of them for each request" : "each once per request, one after another");
    text_add(&lines, "Clients send %u requests per second to", rate);
    for (uint32_t i = 0, count = 0; i < outline->manifests->count; i++) {
        if (outline->services[i].is_entry) {
            text_add(&lines, "%s %s",
                     count++ > 0                ? ","
                     : outline->entry_count > 1 ? " each of"
                                                : "",
                     outline->services[i].name);
        }
    }
    text_add(&lines, ", and wait for 5 s.\nA service without a CPU limit has one core, and one without a replica count "
                     "has one node.\n");
    text_add(&lines, "Callers have no timeouts and do not retry, unless a VirtualService says so.\n");
    if (outline->dropped.length > 0) {
        text_add(&lines, "Left out, because they close a cycle or make a very long chain: the calls of %.2000s.\n",
                 outline->dropped.bytes);
    }
    text_add(out,
             "// A scenario to start from, with the names, replicas, limits and probes of %u service%s.\n//\n"
             "// Manifests do not specify the following, so it is assumed. Correct it, or also pass traces to "
             "spacelike learn:\n",
             outline->manifests->count, outline->manifests->count == 1 ? "" : "s");
    scenario_edit_comment(out, "// - ", "//   ", lines.bytes);
    text_free(&lines);
}

static void write_station(const struct outline *outline, const struct outlined *service, struct text *out) {
    bool shares = outline->calls_one && service->call_count > 1;
    text_add(
        out,
        "    \"%s\": {\n      \"model\": \"station\", \"nodes\": 1, \"cores\": 1,\n"
        "      \"service\": {\"request\": {\"exponential\": {\"mean\": \"1ms\"}}, \"reply\": \"0ms\"}, // assumed\n",
        service->name);
    text_add(out, "%s", shares ? "      \"params\": {\"shares\": \"exclusive\"},\n" : "");
    for (uint32_t i = 0; i < service->call_count; i++) {
        const char *called = outline->services[service->calls[i]].name;
        text_add(out, "%s        \"%s\": {\"system\": \"%s\"", i == 0 ? "      \"uses\": { // assumed\n" : "", called,
                 called);
        if (shares) {
            text_add(out, ", \"share\": %.4g", 1.0 / service->call_count);
        }
        text_add(out, "},\n%s", i + 1 == service->call_count ? "      },\n" : "");
    }
    text_add(out, "    },\n");
}

static void write_workloads(const struct outline *outline, uint32_t rate, struct text *out) {
    bool is_one = outline->entry_count == 1;
    text_add(out, "  \"%s\": { // assumed\n", is_one ? "workload" : "workloads");
    for (uint32_t i = 0; i < outline->manifests->count; i++) {
        const char *name = outline->services[i].name;
        if (!outline->services[i].is_entry) {
            continue;
        }
        text_add(out, "    ");
        if (!is_one) {
            text_add(out, "\"users-to-%s\": {", name);
        }
        text_add(out,
                 "\"kind\": \"requests\", \"target\": \"%s\", \"clients\": 100, \"arrivals\": {\"poisson\": \"%u/s\"}, "
                 "\"deadline\": \"5s\"%s\n",
                 name, rate, is_one ? "" : "},");
    }
    text_add(out, "  }\n");
}

void deploy_outline(const struct manifests *manifests, const char *files, struct text *out) {
    struct outline outline = {.manifests = manifests,
                              .services = memory_new(manifests->count, sizeof *outline.services),
                              .finished = memory_new(manifests->count, sizeof *outline.finished)};
    struct text title = {0};
    choose_names(&outline);
    for (uint32_t i = 0; i < 2 * manifests->count; i++) { /* start at exposed services, so that their calls are kept */
        if (i >= manifests->count || manifests->services[i]->is_exposed) {
            follow_calls(&outline, i % manifests->count);
        }
    }
    choose_entries(&outline);
    count_visits(&outline);
    outline.calls_one = has_too_many_calls(&outline);
    uint32_t rate = (uint32_t)(MOST_VISITS_PER_SECOND / count_visits(&outline));
    rate = rate > USUAL_RATE ? USUAL_RATE : rate > 0 ? rate : 1;
    write_assumptions(&outline, rate, out);
    text_add(&title, "Learned from %s", files);
    text_add(out, "{\n  \"title\": ");
    text_add_json(out, title.bytes);
    text_add(out, ",\n  \"duration\": \"30s\",\n\n  \"network\": {\"latency\": \"0.5ms\"},\n\n  \"systems\": {\n");
    for (uint32_t i = 0; i < manifests->count; i++) {
        write_station(&outline, &outline.services[i], out);
        free(outline.services[i].calls);
    }
    text_add(out, "  },\n\n");
    write_workloads(&outline, rate, out);
    text_add(out, "}\n");
    text_free(&title);
    text_free(&outline.dropped);
    free(outline.services);
    free(outline.finished);
}
