/* Writes a draft as the text of a scenario. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/ext/learn/draft/write_steps.h"
#include "sim/format/describe.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { COMMENT_COLUMNS = 120, MILLION = 1000000 };

/* ---- Comments and values ---- */

/* Names of files and services may contain any bytes, but a scenario may not. */
static void add_printable(struct text *out, const char *bytes, size_t length) {
    size_t bad;
    bool is_utf8 = text_is_utf8(bytes, length, &bad);
    for (size_t i = 0; i < length; i++) {
        unsigned char byte = (unsigned char)bytes[i];
        text_add_bytes(out, byte < ' ' || (byte > '~' && !is_utf8) ? "?" : bytes + i, 1);
    }
}

void write_comment(struct text *out, int indent, const char *lines) {
    const char *hanging = "";
    for (const char *at = lines; at != NULL && *at != '\0';) {
        size_t length = describe_line_bytes(at, COMMENT_COLUMNS - (size_t)indent - strlen("// ") - strlen(hanging));
        text_add(out, "%*s//%s%s", indent, "", length > 0 ? " " : "", hanging);
        add_printable(out, at, length);
        text_add(out, "\n");
        hanging = at[length] != ' ' ? "" : strncmp(at, "- ", 2) == 0 ? "  " : hanging;
        at += length + (at[length] != '\0');
    }
}

static void write_duration(struct text *out, const char *before, sim_time time) {
    char text[64];
    text_add(out, "%s\"%s\"", before, units_write_duration(text, sizeof text, time));
}

/* Four digits, and no exponent, which a quantity may not have. */
static void write_rate(struct text *out, double rate) {
    int decimals = 0;
    double scaled = rate;
    for (; scaled < 1000; scaled *= 10) {
        decimals++;
    }
    for (uint64_t digits = (uint64_t)(scaled + 0.5); decimals > 0 && digits % 10 == 0; digits /= 10) {
        decimals--;
    }
    text_add(out, "\"%.*f/s\"", decimals, rate);
}

/* The name under which callers reach a system. */
static const char *address_of(const struct draft *draft, uint32_t system) {
    return draft->systems[system].front != NULL ? draft->systems[system].front : draft->systems[system].name;
}

/* ---- Network ---- */

static bool differs(const struct durations *own, const struct durations *all) {
    static const double shares[] = {0.1, 0.5, 0.9};
    for (size_t i = 0; i < sizeof shares / sizeof *shares; i++) {
        sim_time usual = durations_quantile(all, shares[i]), off = llabs(durations_quantile(own, shares[i]) - usual);
        if (off > usual / 20 && off > 5 * SIM_MICROSECOND) {
            return true;
        }
    }
    return false;
}

static void write_link(const struct draft *draft, const char *from, const char *to, struct durations *takes,
                       struct text *out) {
    durations_sort(takes);
    if (takes->count > 0 && differs(takes, &draft->latencies)) {
        text_add(out, "    {\"from\": \"%s\", \"to\": \"%s\", \"latency\": ", from, to);
        write_distribution(draft, takes, out);
        text_add(out, "},\n");
    }
}

static void write_links(const struct draft *draft, const char *caller, struct draft_use *use, struct text *out) {
    write_link(draft, caller, address_of(draft, use->system), &use->there, out);
    write_link(draft, address_of(draft, use->system), caller, &use->back, out);
}

static void write_network(struct draft *draft, struct text *out) {
    sim_time zero = 0;
    struct durations instant = {&zero, 1};
    struct text links = {0};
    bool may_loop = false;
    durations_sort(&draft->latencies);
    for (uint32_t i = 0; i < draft->load_count; i++) {
        write_links(draft, "clients", &draft->loads[i].use, &links);
    }
    for (uint32_t i = 0; i < draft->system_count; i++) {
        struct draft_system *system = &draft->systems[i];
        for (uint32_t k = 0; k < system->use_count; k++) {
            write_links(draft, system->name, &system->uses[k], &links);
            may_loop = may_loop || system->uses[k].system < i;
        }
        if (system->front != NULL) {
            write_link(draft, system->front, system->name, &instant, &links);
            write_link(draft, system->name, system->front, &instant, &links);
        }
    }
    text_add(out, "  // One way. 0ms means that the latency is unknown, or part of another time.\n");
    text_add(out, "  \"network\": {\"latency\": ");
    if (durations_quantile(&draft->latencies, 1) > 0) {
        write_distribution(draft, &draft->latencies, out);
    } else {
        text_add(out, "\"%s\"", may_loop ? "1ns" : "0ms"); /* systems may call each other only if that takes time */
    }
    if (links.length > 0) {
        text_add(out, ", \"links\": [\n%s  ]", links.bytes);
    }
    text_add(out, "},\n\n");
    text_free(&links);
}

/* ---- Systems ---- */

/* The members that a use and a workload have in common, each after a comma. */
static void write_policy(const struct draft *draft, struct draft_use *use, struct text *out) {
    if (use->deadline > 0) {
        write_duration(out, ", \"deadline\": ", use->deadline);
    }
    if (use->keeps_deadline) {
        text_add(out, ", \"pass_deadline\": false");
    }
    if (use->route != NULL) {
        text_add(out, ", \"route\": \"%s\"", use->route);
    }
    if (use->pool > 0) {
        text_add(out, ", \"pool\": %u", use->pool);
    }
    if (use->attempts <= 1 && use->timeout == 0) {
        return;
    }
    text_add(out, ", \"retries\": {\"attempts\": %u", use->attempts > 1 ? use->attempts : 1);
    if (use->pauses.count > 0) {
        text_add(out, ", \"backoff\": ");
        write_distribution(draft, &use->pauses, out);
        text_add(out, ", \"multiplier\": %g, \"jitter\": \"none\"", use->multiplier);
    } else if (use->attempts > 1) {
        text_add(out, ", \"backoff\": \"25ms\"");
    }
    if (use->timeout > 0) {
        write_duration(out, ", \"timeout\": ", use->timeout);
    }
    text_add(out, "}");
}

static bool is_called_in_turn(const struct draft *draft, uint32_t system) {
    bool is = false;
    for (uint32_t i = 0; i < draft->system_count; i++) {
        for (uint32_t k = 0; k < draft->systems[i].use_count; k++) {
            is = is || (draft->systems[i].uses[k].system == system && draft->systems[i].uses[k].route != NULL);
        }
    }
    for (uint32_t i = 0; i < draft->load_count; i++) {
        const struct draft_use *use = &draft->loads[i].use;
        is = is || (use->system == system && use->route != NULL && strcmp(use->route, "round-robin") == 0);
    }
    return is;
}

static void write_service(struct draft *draft, uint32_t index, struct text *out) {
    struct draft_system *system = &draft->systems[index];
    text_add(out, "      \"model\": \"service\", \"nodes\": %u, \"cores\": %u,", system->nodes, system->cores);
    if (system->threads > 0) {
        text_add(out, " \"params\": {\"threads\": %u},", system->threads);
    }
    text_add(out, "\n%s", system->use_count > 0 ? "      \"uses\": {\n" : "");
    for (uint32_t i = 0; i < system->use_count; i++) {
        struct draft_use *use = &system->uses[i];
        text_add(out, "        \"%s\": {\"system\": \"%s\"", draft->systems[use->system].name,
                 address_of(draft, use->system));
        write_policy(draft, use, out);
        text_add(out, "},\n");
    }
    text_add(out, "%s", system->use_count > 0 ? "      },\n" : "");
    write_handlers(draft, index, out);
}

/* Each delivery in the traces counts once. So a message does not come again, whether its consumer is slow or fails. */
static void write_broker(const struct draft_system *system, struct text *out) {
    const sim_time usual = 30 * SIM_SECOND, most = SIM_SECOND * 12 * 3600; /* of the model's `visibility` */
    sim_time visibility = (10 * system->longest_consumer / SIM_SECOND + 1) * SIM_SECOND;
    text_add(out, "      \"model\": \"pubsub\", \"params\": {\"mirrors\": \"none\", \"confirm\": \"received\"");
    if (visibility > usual) {
        write_duration(out, ", \"visibility\": ", visibility < most ? visibility : most);
    }
    text_add(out, "%s},\n", system->has_failing_consumer ? ", \"max_deliveries\": 1" : "");
}

static void write_system(struct draft *draft, uint32_t index, struct text *out) {
    const struct draft_system *system = &draft->systems[index];
    const char *probes = system->probes.length > 0 ? system->probes.bytes : "";
    if (system->front != NULL) {
        write_comment(out, 4, system->front_about);
        text_add(out,
                 "    \"%s\": {\n      \"model\": \"balancer\", \"uses\": {\"servers\": \"%s\"},\n"
                 "      \"params\": {\"policy\": \"%s\", \"timeout\": \"1h\",%s},\n    },\n",
                 system->front, system->name, is_called_in_turn(draft, index) ? "round_robin" : "random", probes);
    }
    write_comment(out, 4, system->about.bytes);
    text_add(out, "    \"%s\": {\n", system->name);
    if (system->model == MODEL_BALANCER) {
        text_add(out,
                 "      \"model\": \"balancer\", \"nodes\": %u, \"uses\": {\"servers\": \"%s\"},\n"
                 "      \"params\": {\"policy\": \"%s\",%s},\n",
                 system->nodes, draft->systems[system->uses[0].system].name, system->policy, probes);
    } else if (system->model == MODEL_BROKER) {
        write_broker(system, out);
    } else {
        write_service(draft, index, out);
    }
    text_add(out, "    },\n");
}

/* ---- Workloads ---- */

/* The shares are rounded so that their sum stays 1. */
static void write_mix(const struct draft *draft, const struct draft_load *load, struct text *out) {
    uint64_t total = 0, counted = 0, written = 0;
    for (uint32_t i = 0; i < load->mix_count; i++) {
        total += load->mix[i].requests;
    }
    for (uint32_t i = 0; i < load->mix_count && total > 0; i++) {
        counted += load->mix[i].requests;
        uint64_t part = counted * MILLION / total - written;
        written += part;
        text_add(out, "%s\"%s\": %g", i > 0 ? ", " : "", draft->endpoints[load->mix[i].endpoint].name,
                 (double)part / MILLION);
    }
}

/* After the traced time, the rate is the mean. */
static void write_ramp(const struct draft *draft, const struct draft_load *load, struct text *out) {
    sim_time part = draft->measured / DRAFT_RAMP_POINTS / SIM_MICROSECOND * SIM_MICROSECOND;
    text_add(out, "    \"ramp\": [");
    for (uint32_t i = 0; i < DRAFT_RAMP_POINTS; i++) {
        write_duration(out, "[", draft->warmup + part * i + part / 2);
        text_add(out, ", %.3g], ", load->ramp[i]);
    }
    write_duration(out, "[", draft->warmup + draft->measured + part / 2);
    text_add(out, ", 1]],\n");
}

static void write_load(const struct draft *draft, struct draft_load *load, struct text *out) {
    write_comment(out, 4, load->about.bytes);
    text_add(out, "    \"kind\": \"api\", \"target\": \"%s\", \"mix\": {", address_of(draft, load->use.system));
    write_mix(draft, load, out);
    text_add(out, "},\n");
    if (load->has_ramp) {
        write_ramp(draft, load, out);
    }
    text_add(out, "    \"clients\": %u, \"arrivals\": {", load->clients);
    if (load->pauses.count > 0) {
        text_add(out, "\"closed\": {\"think\": ");
        write_distribution(draft, &load->pauses, out);
        text_add(out, "}");
    } else {
        text_add(out, "\"%s\": ", load->is_uniform ? "uniform" : "poisson");
        write_rate(out, load->rate);
    }
    text_add(out, "}");
    write_policy(draft, &load->use, out);
    text_add(out, "%s\n", load->use.timeout > 0 ? ", \"late_replies\": \"ignore\"" : "");
}

static void write_loads(const struct draft *draft, struct text *out) {
    if (draft->load_count == 1) {
        text_add(out, "  \"workload\": {\n");
        write_load(draft, &draft->loads[0], out);
    } else {
        text_add(out, "  \"workloads\": {\n");
        for (uint32_t i = 0; i < draft->load_count; i++) {
            text_add(out, "    \"%s\": {\n", draft->loads[i].name);
            write_load(draft, &draft->loads[i], out);
            text_add(out, "    },\n");
        }
    }
    text_add(out, "  },\n");
}

/* ---- Guesses and pods ---- */

static void write_guess(const struct draft_guess *guess, const char *owner, const char *key, struct text *out) {
    if (guess->why == NULL) {
        return;
    }
    text_add(out, "    {\"setting\": \"%s.%s\", \"range\": ", owner, key);
    if (strcmp(key, "deadline") == 0) {
        write_duration(out, "[", guess->least);
        write_duration(out, ", ", guess->most);
    } else if (strcmp(key, "arrivals.poisson") == 0) {
        text_add(out, "[\"%" PRId64 "/s\", \"%" PRId64 "/s\"", guess->least, guess->most);
    } else {
        text_add(out, "[%" PRId64 ", %" PRId64, guess->least, guess->most);
    }
    text_add(out, "], \"why\": ");
    text_add_json(out, guess->why);
    text_add(out, "},\n");
}

/* Takes over `owner`. */
static void write_guesses_of_use(const struct draft_use *use, char *owner, struct text *out) {
    write_guess(&use->attempts_guess, owner, "retries.attempts", out);
    write_guess(&use->pool_guess, owner, "pool", out);
    write_guess(&use->deadline_guess, owner, "deadline", out);
    free(owner);
}

static void write_guesses(const struct draft *draft, struct text *out) {
    for (uint32_t i = 0; i < draft->system_count; i++) {
        const struct draft_system *system = &draft->systems[i];
        char *owner = memory_format("systems.%s", system->name);
        write_guess(&system->threads_guess, owner, "params.threads", out);
        write_guess(&system->cores_guess, owner, "cores", out);
        for (uint32_t k = 0; k < system->use_count && system->model == MODEL_SERVICE; k++) {
            const struct draft_use *use = &system->uses[k];
            write_guesses_of_use(use, memory_format("%s.uses.%s", owner, draft->systems[use->system].name), out);
        }
        free(owner);
    }
    for (uint32_t i = 0; i < draft->load_count; i++) {
        const struct draft_load *load = &draft->loads[i];
        char *owner = draft->load_count == 1 ? memory_text("workload") : memory_format("workloads.%s", load->name);
        write_guess(&load->rate_guess, owner, "arrivals.poisson", out);
        write_guesses_of_use(&load->use, owner, out);
    }
}

static void write_pods(const struct draft *draft, struct text *out) {
    for (uint32_t i = 0; i < draft->system_count; i++) {
        if (draft->systems[i].pods.length > 0) {
            text_add(out, "    \"%s\": {%s},\n", draft->systems[i].name, draft->systems[i].pods.bytes);
        }
    }
}

static void write_if_any(const char *opening, const struct text *lines, const char *closing, struct text *out) {
    if (lines->length > 0) {
        text_add(out, "\n  %s\n%s  %s,\n", opening, lines->bytes, closing);
    }
}

void draft_write(struct draft *draft, const char *first, struct text *out) {
    struct text guesses = {0}, pods = {0};
    write_comment(out, 0, first);
    text_add(out, "%s", first != NULL ? "//\n" : "");
    write_comment(out, 0, draft->preface.bytes);
    text_add(out, "{\n  \"title\": ");
    text_add_json(out, draft->title.bytes);
    write_duration(out, ",\n  \"defaults\": \"textbook\",\n  \"duration\": ", draft->warmup + draft->measured);
    if (draft->warmup > 0) {
        write_duration(out, ", \"warmup\": ", draft->warmup);
    }
    text_add(out, ",\n\n");
    write_network(draft, out);
    text_add(out, "  \"systems\": {\n");
    for (uint32_t i = 0; i < draft->system_count; i++) {
        write_system(draft, i, out);
    }
    text_add(out, "  },\n\n");
    write_loads(draft, out);
    write_guesses(draft, &guesses);
    write_pods(draft, &pods);
    write_if_any("\"guesses\": [ // if you know a value, set it, and remove its line here", &guesses, "]", out);
    write_if_any("\"expect\": [ // what the traces show", &draft->expectations, "]", out);
    write_if_any("\"pods\": { // where spacelike run --faults-as chaos-mesh sends faults", &pods, "}", out);
    text_add(out, "}\n");
    text_free(&guesses);
    text_free(&pods);
}
