/* Writes the external requests as the workloads of the scenario. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/learn/traces/writing.h"
#include "sim/scenario/measured/fit.h"

#include <stdlib.h>

struct gaps { /* between starts */
    double mean, variation;
};

static struct gaps gaps_of(const struct durations *starts) {
    double mean = 0, squares = 0;
    uint32_t count = starts->count - 1;
    for (uint32_t i = 0; i < count; i++) {
        mean += (double)(starts->items[i + 1] - starts->items[i]) / count;
    }
    for (uint32_t i = 0; i < count; i++) {
        double off = (double)(starts->items[i + 1] - starts->items[i]) - mean;
        squares += off * off / count;
    }
    return (struct gaps){.mean = mean, .variation = mean > 0 ? squares / (mean * mean) : 0};
}

/* A closed loop: clients wait for a reply and then pause for a nearly constant time, so they send as fast as they are
 * served. */
static bool is_closed(const struct learned_load *load) {
    if (load->overlaps || load->gaps.count < 10) {
        return false;
    }
    double usual = (double)fit_quantile(load->gaps.items, load->gaps.count, 0.5);
    double high = (double)fit_quantile(load->gaps.items, load->gaps.count, 0.95);
    return high <= 1.5 * usual;
}

enum { RAMP_PARTS = 20, RAMP_LEAST = 20 };

/* Traces lack the requests that were still open when tracing stopped. So the end of the traced time is left out, unless
 * too little would remain. */
static struct durations complete_starts(const struct learned *learned, const struct learned_load *load) {
    struct durations starts = load->starts;
    sim_time longest = load->latencies.count > 0 ? load->latencies.items[load->latencies.count - 1] : 0;
    sim_time given_up = load->failures.count > 0 ? load->failures.items[load->failures.count - 1] : 0;
    sim_time last = learned->until - (given_up > longest ? given_up : longest);
    while (starts.count > 0 && starts.items[starts.count - 1] > last) {
        starts.count--;
    }
    return starts.count > load->starts.count / 2 ? starts : load->starts;
}

/* The load over time, if it changes more than independent arrivals do. */
static void write_ramp(struct writing *writing, const struct durations *starts) {
    const struct learned *learned = writing->learned;
    uint32_t counts[RAMP_PARTS] = {0};
    double takes = (double)(starts->items[starts->count - 1] - learned->from) + 1;
    double mean = (double)starts->count / RAMP_PARTS;
    double squares = 0;
    for (uint32_t i = 0; i < starts->count; i++) {
        counts[(uint32_t)((double)(starts->items[i] - learned->from) / takes * RAMP_PARTS)]++;
    }
    for (uint32_t i = 0; i < RAMP_PARTS; i++) {
        squares += (counts[i] - mean) * (counts[i] - mean) / RAMP_PARTS;
    }
    if (mean < RAMP_LEAST || squares < 4 * mean) {
        return;
    }
    text_add(writing->out, ",\n    \"ramp\": [");
    for (uint32_t i = 0; i < RAMP_PARTS; i++) {
        char text[64];
        sim_time at = writing->warmup + (sim_time)(takes * (i + 0.5) / RAMP_PARTS / 1e6) * SIM_MILLISECOND;
        text_add(writing->out, "%s[\"%s\", %.3g]", i > 0 ? ", " : "", units_write_duration(text, sizeof text, at),
                 counts[i] / mean);
    }
    text_add(writing->out, "]");
}

static void write_arrivals(struct writing *writing, const struct learned_load *load) {
    struct text *out = writing->out;
    if (is_closed(load)) {
        text_add(out, "    \"clients\": %u, \"arrivals\": {\"closed\": {\"think\": ", load->clients);
        fit_write(load->gaps.items, load->gaps.count, out);
        text_add(out, "}}");
        return;
    }
    double rate = 1;
    const char *kind = "poisson";
    struct durations starts = complete_starts(writing->learned, load);
    if (starts.count > 1) {
        struct gaps gaps = gaps_of(&starts);
        rate = gaps.mean > 0 ? 1e9 / gaps.mean / writing->share : 1;
        kind = gaps.variation < 0.1 ? "uniform" : kind;
    }
    text_add(out, "    \"clients\": %u, \"arrivals\": {\"%s\": \"%.4g/s\"}", load->clients > 1 ? load->clients : 100,
             kind, rate > 1e-4 ? rate : 1e-4);
    write_ramp(writing, &starts);
}

/* Whether each client sticks to one of several nodes. */
static bool is_sticky(const struct learned_load *load, const struct learned_service *target) {
    return target->nodes > 1 && load->gaps.count >= 20 && load->stays >= 0.99 * load->gaps.count;
}

static void write_load(struct writing *writing, const struct learned_load *load, const char *indent) {
    struct text *out = writing->out;
    char text[64];
    sim_time longest = load->latencies.count > 0 ? load->latencies.items[load->latencies.count - 1] : 0;
    text_add(out, "%s// From ", indent);
    write_count(out, load->starts.count, "request");
    text_add(out, "; in the traces, they take ");
    write_quantiles(out, &load->latencies);
    text_add(out, load->errors > 0 ? ", and %u fail.\n" : ".\n", load->errors);
    text_add(out, "    \"kind\": \"requests\", \"target\": \"%s\",\n", writing->names[load->target]);
    write_arrivals(writing, load);
    /* The time after which clients gave up. If none did, a round number of seconds shows that it is a guess. */
    const struct durations *failures = &load->failures;
    bool is_known = failures->count > 0;
    sim_time deadline = is_known ? failures->items[failures->count / 2] : (10 * longest / SIM_SECOND + 1) * SIM_SECOND;
    text_add(out, ",\n    \"deadline\": \"%s\"", units_write_duration(text, sizeof text, deadline));
    if (is_sticky(load, &writing->learned->services[load->target])) {
        text_add(out, ", \"route\": \"sticky\"");
    } else {
        write_route(out, &writing->learned->services[load->target]);
    }
    write_retries(out, &load->retries);
    if (is_known) {
        text_add(out, " // after this time, %u clients gave up\n", failures->count);
    } else {
        text_add(out, " // unknown: ten times the longest request\n");
    }
}

void write_loads(struct writing *writing) {
    const struct learned *learned = writing->learned;
    struct text *out = writing->out;
    char **names = memory_new(learned->load_count, sizeof *names);
    if (learned->load_count == 1) {
        text_add(out, "  \"workload\": {\n");
        write_load(writing, &learned->loads[0], "    ");
        text_add(out, "  }\n");
    } else {
        text_add(out, "  \"workloads\": {\n");
        for (uint32_t i = 0; i < learned->load_count; i++) {
            const struct learned_load *load = &learned->loads[i];
            struct text name = {0};
            text_add(&name, "%s-to-%s",
                     load->client != SPANS_NO_WORD ? writing->spans->words.items[load->client] : "users",
                     writing->names[load->target]);
            names[i] = new_scenario_name(names, i, name.bytes);
            text_free(&name);
            text_add(out, "    \"%s\": {\n", names[i]);
            write_load(writing, load, "    ");
            text_add(out, "    },\n");
        }
        text_add(out, "  }\n");
    }
    for (uint32_t i = 0; i < learned->load_count; i++) {
        free(names[i]);
    }
    free(names);
}
