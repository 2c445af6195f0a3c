/* Writes the message latencies as the network of the scenario. */
#include "sim/learn/traces/writing.h"
#include "sim/scenario/measured/fit.h"

#include <string.h>

/* The next place after `*at` that the traces call `word`; `*at` begins at 0. NULL: there is none. */
static const char *next_place(const struct writing *writing, uint32_t word, uint32_t *at) {
    const struct learned *learned = writing->learned;
    if (word == SPANS_NO_WORD) {
        return (*at)++ == 0 ? "clients" : NULL;
    }
    while (*at < learned->service_count) {
        uint32_t service = (*at)++;
        if (learned->services[service].recorded == word && learned->services[service].visits > 0) {
            return writing->names[service];
        }
    }
    return NULL;
}

/* Whether this route's latency differs so much from that of all messages that the network's latency does not fit it. */
static bool differs(const struct learned_way *way, const struct durations *all) {
    static const double shares[] = {0.1, 0.5, 0.9};
    for (size_t i = 0; i < sizeof shares / sizeof *shares; i++) {
        double usual = (double)fit_quantile(all->items, all->count, shares[i]);
        double own = (double)fit_quantile(way->takes.items, way->takes.count, shares[i]);
        double off = own > usual ? own - usual : usual - own;
        if (off > 0.1 * usual && off > 20e3) {
            return true;
        }
    }
    return false;
}

/* Links in both directions that take no time. */
static void write_instant(struct writing *writing, const char *one, const char *other, const char **separator) {
    for (uint32_t way = 0; way < 2; way++) {
        text_add(writing->out, "%s{\"from\": \"%s\", \"to\": \"%s\", \"latency\": \"0ms\"}", *separator,
                 way == 0 ? one : other, way == 0 ? other : one);
        *separator = ",\n      ";
    }
}

/* Without a client's span, the latency to the first service is unknown, and the traced latencies do not include it. */
static void write_links(struct writing *writing) {
    const struct learned *learned = writing->learned;
    struct text *out = writing->out;
    const char *separator = ", \"links\": [\n      ";
    for (uint32_t i = 0; i < learned->way_count; i++) {
        const struct learned_way *way = &learned->ways[i];
        uint32_t first = 0;
        const char *from = differs(way, &learned->all_ways) ? next_place(writing, way->from, &first) : NULL;
        for (; from != NULL; from = next_place(writing, way->from, &first)) {
            uint32_t second = 0;
            for (const char *to; (to = next_place(writing, way->to, &second)) != NULL;) {
                text_add(out, "%s{\"from\": \"%s\", \"to\": \"%s\", \"latency\": ", separator, from, to);
                fit_write(way->takes.items, way->takes.count, out);
                text_add(out, "}");
                separator = ",\n      ";
            }
        }
    }
    for (uint32_t i = 0; i < learned->load_count; i++) {
        if (learned->loads[i].client == SPANS_NO_WORD) {
            write_instant(writing, "clients", writing->names[learned->loads[i].target], &separator);
        }
    }
    for (uint32_t i = 0; i < learned->service_count; i++) {
        for (uint32_t k = 0; k < learned->services[i].use_count; k++) {
            const struct learned_use *use = &learned->services[i].uses[k];
            if (use->is_local || learned->services[use->service].is_unseen) {
                write_instant(writing, writing->names[i], writing->names[use->service], &separator);
            }
        }
    }
    text_add(out, strchr(separator, '[') != NULL ? "" : "\n    ]");
}

void write_network(struct writing *writing) {
    struct text *out = writing->out;
    const struct durations *all = &writing->learned->all_ways;
    text_add(out, "  // One way. ");
    if (all->count > 0) {
        text_add(out, "From ");
        write_count(out, all->count, "message");
        text_add(out, " (");
        write_quantiles(out, all);
        text_add(out, "). ");
    } else {
        text_add(out, "No span shows it. ");
    }
    text_add(out,
             "0 ms means that the latency is unknown, or included in another time.\n  \"network\": {\"latency\": ");
    if (all->count > 0) {
        fit_write(all->items, all->count, out);
    } else {
        text_add(out, "\"0ms\"");
    }
    write_links(writing);
    text_add(out, "},\n\n");
}
