/* Writes the scenario as text. Each value has a comment that says how many spans it comes from. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/learn/traces/writing.h"
#include "sim/scenario/measured/fit.h"
#include "sim/scenario/read/reader.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Names ---- */

static bool is_among(const char *const *names, const char *name) {
    while (*names != NULL && strcmp(*names, name) != 0) {
        names++;
    }
    return *names != NULL;
}

/* Whether the name is already in use, or is reserved in scenarios. */
static bool is_taken(char *const *names, uint32_t count, const char *name) {
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(name, names[i]) == 0) {
            return true;
        }
    }
    return is_among(reader_target_words, name) || is_among(reader_window_words, name);
}

char *new_scenario_name(char *const *names, uint32_t count, const char *from) {
    static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    char name[100];
    uint32_t length = 0;
    for (const char *at = from; *at != '\0' && length < 80; at++) {
        bool is_good = strchr(good, *at) != NULL;
        if (is_good || (length > 0 && name[length - 1] != '-')) {
            name[length++] = is_good ? *at : '-';
        }
    }
    name[length] = '\0';
    if (length == 0) {
        memcpy(name, "service", 8);
        length = 7;
    }
    for (uint32_t i = 2; is_taken(names, count, name); i++) {
        snprintf(name + length, sizeof name - length, "-%u", i);
    }
    return memory_text(name);
}

/* ---- Comments ---- */

void write_count(struct text *out, uint64_t count, const char *what) {
    char text[32];
    text_add(out, "%s %s%s", units_print_count(text, sizeof text, (double)count), what, count == 1 ? "" : "s");
}

void write_quantiles(struct text *out, const struct durations *durations) {
    static const struct {
        const char *name;
        double share;
    } quantiles[] = {{"p50", 0.5}, {"p99", 0.99}};
    for (int i = 0; i < 2 && durations->count > 0; i++) {
        char text[32];
        double seconds = (double)fit_quantile(durations->items, durations->count, quantiles[i].share) / 1e9;
        text_add(out, "%s%s %s", i == 0 ? "" : ", ", quantiles[i].name,
                 units_print_duration(text, sizeof text, seconds));
    }
}

/* ---- What a trace cannot tell ---- */

static void write_unknown(const struct writing *writing) {
    struct text *out = writing->out;
    const struct learned *learned = writing->learned;
    const struct visits *visits = writing->visits;
    bool has_own = false, has_others = false;
    for (uint32_t i = 0; i < learned->service_count; i++) {
        has_own = has_own || learned->services[i].is_exact;
        has_others = has_others || (!learned->services[i].is_exact && !learned->services[i].is_unseen);
    }
    text_add(
        out,
        "//\n"
        "// What the traces cannot tell, so check it yourself:\n"
        "// - Timeouts, connection pools, queue limits and circuit breakers, unless the traces show their effects.\n"
        "// - How many nodes and cores there are if some were idle. The real system may handle more load.\n"
        "// - How callers choose one of several nodes, unless they use round robin or a separate balancer.\n"
        "//   Here, they choose at random.\n"
        "// - Which data requests use. Here, each request draws its calls and its times independently.\n"
        "// - What did not happen during the recording: a cache that expires, or a lock that no request waited "
        "for.\n"
        "// - What fails together, and how nodes behave when they restart.\n");
    if (has_own) {
        text_add(
            out,
            "// - Queues for syncs and for single keys. Their times count as \"waits\", and do not grow with the "
            "load.\n"
            "// - Background work, and (without --trace-calls all) parallel calls other than the slowest. Such work\n"
            "//   counts only where a request waited behind it, so nodes may be busier than here.\n");
    }
    if (visits->hidden > 0) {
        text_add(out,
                 "//   %u times, a request waited for a core behind such work, which was rare or came in a burst.\n"
                 "//   That counts as \"waits\", so it does not grow with the load.\n",
                 visits->hidden);
    }
    if (has_others) {
        text_add(out, "// - Whether a service works or waits between its calls: all that time counts as work.\n");
    }
    if (writing->share == 1) {
        text_add(out, "// - Whether the traces cover all requests. If not, use --share 10%% for one in ten.\n");
    }
    if (visits->orphans > 0) {
        text_add(out, "// %u spans name a parent that is not in the files; they count as requests from outside.\n",
                 visits->orphans);
    }
    if (writing->spans->skipped > 0) {
        text_add(out, "// %" PRIu64 " spans without an id or a valid time were left out.\n", writing->spans->skipped);
    }
    if (learned->lost_requests > 0) {
        text_add(out, "// %u requests of clients were left out, because no service shows a span for them.\n",
                 learned->lost_requests);
    }
    if (visits->inner > 0) {
        text_add(out,
                 "// %u times, a service was called while it waited for the same request. These calls go to "
                 "\"...-inner\".\n",
                 visits->inner);
    }
}

/* Traces begin in a busy system, but a run begins with empty queues. The warm-up must be long enough for them to
 * fill. */
static sim_time warmup_of(const struct learned *learned, sim_time takes) {
    sim_time longest = SIM_SECOND;
    for (uint32_t i = 0; i < learned->load_count; i++) {
        const struct durations *latencies = &learned->loads[i].latencies;
        sim_time last = latencies->count > 0 ? latencies->items[latencies->count - 1] : 0;
        longest = last > longest ? last : longest;
    }
    sim_time wanted = 10 * (longest / SIM_SECOND + (longest % SIM_SECOND > 0)) * SIM_SECOND;
    return wanted < takes ? wanted : takes;
}

void learned_write(const struct learned *learned, const struct seen_spans *spans, const struct visits *visits,
                   double share, const char *files, struct text *out) {
    struct writing writing = {.learned = learned, .spans = spans, .visits = visits, .share = share, .out = out};
    char text[64];
    struct text title = {0};
    writing.names = memory_new(learned->service_count, sizeof *writing.names);
    for (uint32_t i = 0; i < learned->service_count; i++) {
        writing.names[i] = new_scenario_name(writing.names, i, spans->words.items[learned->services[i].word]);
    }
    text_add(out, "// Learned from ");
    write_count(out, spans->count, "span");
    text_add(out, " of ");
    write_count(out, visits->request_count, "request");
    text_add(out, ".\n");
    write_unknown(&writing);
    text_add(&title, "Learned from %s", files);
    text_add(out, "{\n  \"title\": ");
    text_add_json(out, title.bytes);
    sim_time takes = ((learned->until - learned->from) / SIM_SECOND + 1) * SIM_SECOND;
    writing.warmup = warmup_of(learned, takes);
    text_add(out, ",\n  \"duration\": \"%s\",", units_write_duration(text, sizeof text, takes + writing.warmup));
    text_add(out, " \"warmup\": \"%s\", // queues fill; nothing is measured yet\n\n",
             units_write_duration(text, sizeof text, writing.warmup));
    write_network(&writing);
    text_add(out, "  \"systems\": {\n");
    for (uint32_t i = 0; i < learned->service_count; i++) {
        if (learned->services[i].failures.attempts > 0) {
            write_system(&writing, i);
        }
    }
    text_add(out, "  },\n\n");
    write_loads(&writing);
    text_add(out, "}\n");
    for (uint32_t i = 0; i < learned->service_count; i++) {
        free(writing.names[i]);
    }
    free(writing.names);
    text_free(&title);
}
