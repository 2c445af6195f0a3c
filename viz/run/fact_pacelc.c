/* A run's evidence for PACELC: each side of its partitions, and latency and staleness without one. */
#include "sim/run/pacelc.h"
#include "sim/statistics/statistics.h"
#include "viz/run/facts.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

static const struct fact_range unknown = {(double)NAN, (double)NAN, (double)NAN};

/* "store/1, store/2 and 3 more" */
static void name_side(const struct run *run, const struct partition_side *side, char *text, size_t size) {
    enum { SHOWN = 3 };
    size_t used = 0;
    uint32_t shown = side->node_count <= SHOWN ? side->node_count : SHOWN - 1;
    for (uint32_t i = 0; i < shown && used < size; i++) {
        const char *name = cluster_name(run->cluster, side->nodes[i]);
        const char *number = i > 0 && strchr(name, '/') != NULL ? strchr(name, '/') + 1 : name;
        used += (size_t)snprintf(text + used, size - used, "%s%s", i > 0 ? ", " : "", number);
    }
    if (shown < side->node_count && used < size) {
        snprintf(text + used, size - used, " and %u more", side->node_count - shown);
    }
}

/*
 * Uses the kind of operation that this side served worst. Returns false if the side received no operations while it was
 * up.
 */
static bool take_side(const struct run *run, const struct partition_side *from, struct fact_side *side) {
    bool is_asked = false;
    side->served.value = 1;
    for (int kind = 0; kind < OPERATION_COUNT && from->lives; kind++) {
        if (from->asked[kind] > 0) {
            struct estimate share = statistics_share_exact(from->served[kind], from->asked[kind], 0.95);
            if (!is_asked || share.value < side->served.value) {
                side->served = (struct fact_range){share.value, share.low, share.high};
            }
            is_asked = true;
        }
    }
    name_side(run, from, side->nodes, sizeof side->nodes);
    return is_asked;
}

static void take_sides(struct fact_pacelc *fact, const struct run *run, const struct pacelc *pacelc) {
    for (uint32_t i = 0; i < measures_side_count(run->measures) && fact->side_count < FACT_MOST_SIDES; i++) {
        const struct partition_side *from = measures_side(run->measures, i);
        struct fact_side *side = &fact->sides[fact->side_count];
        if (from->system != pacelc->system || !take_side(run, from, side)) {
            continue;
        }
        if (side->served.value < fact->sides[0].served.value) {
            struct fact_side worst = *side;
            *side = fact->sides[0];
            fact->sides[0] = worst;
        }
        fact->side_count++;
    }
}

/*
 * Uses the latency of reads, because reads can trade freshness for speed. If there are no reads, uses the other
 * operations.
 */
static void take_latency(struct fact_pacelc *fact, const struct run *run, const struct window *connected) {
    static const char *const kinds[][2] = {{"read", "reads"}, {"write", "writes"}, {"append", "appends"}};
    fact->latency = unknown;
    for (int i = 0; i < 3 && isnan(fact->latency.value); i++) {
        char p50[40], p99[40];
        struct fact_range latency = unknown;
        snprintf(p50, sizeof p50, "%s.latency.p50", kinds[i][0]);
        snprintf(p99, sizeof p99, "%s.latency.p99", kinds[i][0]);
        if (measures_value(run->measures, p50, connected, &latency.value) &&
            measures_value(run->measures, p99, connected, &latency.high)) {
            latency.low = latency.value;
            fact->latency = latency;
            fact->latency_of = kinds[i][1];
        }
    }
}

void facts_take_pacelc(struct facts *facts, struct run *run) {
    if (!pacelc_has_partition(run)) {
        return;
    }
    for (uint32_t i = 0; pacelc_system(run, i) != UINT32_MAX && facts->pacelc_count < FACT_MOST_PACELC; i++) {
        const struct pacelc *pacelc = pacelc_of_run(run, pacelc_system(run, i));
        const struct pacelc_window *connected = &pacelc->windows[PACELC_CONNECTED];
        if (run->scenario->systems[pacelc->system].nodes < 2) {
            continue;
        }
        struct fact_pacelc *fact = &facts->pacelc[facts->pacelc_count++];
        snprintf(fact->system, sizeof fact->system, "%s", run->scenario->systems[pacelc->system].name);
        snprintf(fact->label, sizeof fact->label, "%s", pacelc->verdict.label);
        snprintf(fact->partition_why, sizeof fact->partition_why, "%s", pacelc->verdict.partition_why);
        snprintf(fact->else_why, sizeof fact->else_why, "%s", pacelc->verdict.else_why);
        fact->stale = unknown;
        if (connected->reads > 0) {
            fact->stale = (struct fact_range){(double)connected->stale_reads / (double)connected->reads,
                                              connected->stale_low, connected->stale_high};
        }
        take_sides(fact, run, pacelc);
        take_latency(fact, run, connected->window);
    }
}
