/* The PACELC chart for the systems of one run. */
#include "viz/charts/charts.h"
#include "viz/charts/pacelc_plot.h"

#include <math.h>
#include <stdio.h>

void pacelc_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    enum { MOST = FACT_MOST_PACELC * FACT_MOST_SIDES, NAME = 160 };
    struct pacelc_mark served[MOST], without[FACT_MOST_PACELC];
    char names[MOST][NAME], systems[FACT_MOST_PACELC][NAME], note[200], latency[40] = "";
    struct pacelc_plot plot = {.note = note,
                               .latency = latency,
                               .served = served,
                               .without = without,
                               .why_empty = "this run had no partition, or no clients during it"};
    bool is_one = facts->pacelc_count == 1;
    for (uint32_t i = 0; i < facts->pacelc_count; i++) {
        const struct fact_pacelc *fact = &facts->pacelc[i];
        for (uint32_t s = 0; s < fact->side_count; s++) {
            char *name = names[plot.served_count];
            snprintf(name, NAME, "%s%s%s", is_one ? "" : fact->system, is_one ? "" : ": ", fact->sides[s].nodes);
            served[plot.served_count++] =
                (struct pacelc_mark){.name = name, .served = fact->sides[s].served, .is_aside = s > 0};
        }
        if (!isnan(fact->latency.value) && !isnan(fact->stale.value)) {
            snprintf(systems[i], NAME, "%s %s", fact->system, fact->label);
            without[plot.without_count++] =
                (struct pacelc_mark){.name = systems[i], .stale = fact->stale, .latency = fact->latency};
            snprintf(latency, sizeof latency, "p50 of %s", fact->latency_of);
        }
    }
    if (is_one) {
        snprintf(note, sizeof note, "%s is %s in this run; lines: 95%% intervals (latency: up to p99)",
                 facts->pacelc[0].system, facts->pacelc[0].label);
        plot.partition_why = facts->pacelc[0].partition_why;
        plot.else_why = facts->pacelc[0].else_why;
    } else {
        snprintf(note, sizeof note, "PACELC of this run; lines: 95%% intervals (latency: up to p99)");
    }
    pacelc_plot(canvas, area, &plot);
}
