/*
 * Shows the seconds in which two runs differ most, one run below the other: the service that clients got, and the
 * leaders.
 */
#include "viz/charts/charts.h"
#include "viz/charts/ribbon.h"
#include "viz/charts/timeline_internal.h"
#include "viz/run/excerpt.h"

#include <math.h>
#include <stdlib.h>

enum { SLICES = 400, ROW = 30, LEADER_ROW = 16, ROW_GAP = 12, AXIS = 22, NAMES = 62, NARROW_NAMES = 48 };

/* ---- When ---- */

static double served(const struct fact_outcomes *outcomes) {
    uint32_t all = outcomes->ok + outcomes->failed + outcomes->unknown;
    return all > 0 ? (double)outcomes->ok / all : 1;
}

/*
 * Finds the slice after the warm-up in which the success rates differ most, and extends it while they differ by at
 * least a quarter as much. Returns false if clients noticed no difference.
 */
static bool find_difference(const struct facts *const runs[2], sim_time *from, sim_time *until) {
    const double least = 0.02, least_s = 1;
    double duration = fact_seconds(runs[0]->duration < runs[1]->duration ? runs[0]->duration : runs[1]->duration);
    struct slices slices = slices_of(duration, SLICES);
    struct fact_outcomes *outcomes[2];
    double differences[SLICES + 1] = {0};
    uint32_t most = 0;
    for (int run = 0; run < 2; run++) {
        outcomes[run] = fact_slice_outcomes(runs[run], slices);
    }
    uint32_t begin = (uint32_t)ceil(fact_seconds(runs[0]->warmup) / slices.seconds);
    for (uint32_t i = begin; i < slices.count; i++) {
        differences[i] = fabs(served(&outcomes[0][i]) - served(&outcomes[1][i]));
        most = differences[i] > differences[most] ? i : most;
    }
    free(outcomes[0]);
    free(outcomes[1]);
    uint32_t first = most, last = most;
    while (first > 0 && differences[first - 1] > differences[most] / 4) {
        first--;
    }
    while (last + 1 < slices.count && differences[last + 1] > differences[most] / 4) {
        last++;
    }
    double middle = (first + last + 1) * slices.seconds / 2, half = (last + 1 - first) * slices.seconds;
    half = fmax(half, least_s);
    *from = (sim_time)(fmax(middle - half, 0) * 1e9);
    *until = (sim_time)(fmin(middle + half, duration) * 1e9);
    return differences[most] >= least && *from < *until;
}

/* ---- Drawing ---- */

static bool has_leaders(const struct facts *facts) {
    return facts->leadership_count > 0;
}

static double run_height(const struct facts *facts) {
    return ROW + (has_leaders(facts) ? LEADER_ROW : 0);
}

static void draw_run(const struct timeline *line, const char *name, double left) {
    struct slices slices = slices_of(fact_seconds(line->facts->duration), line->plot.width / 3);
    struct fact_outcomes *outcomes = fact_slice_outcomes(line->facts, slices);
    struct rect row = line->plot;
    if (has_leaders(line->facts)) {
        row.height = LEADER_ROW - 2;
        timeline_draw_leaders(line, row);
        row.y += LEADER_ROW;
    }
    row.height = ROW;
    canvas_text_within(line->canvas, left, row.y + ROW / 2.0, row.x - left - 6, ANCHOR_START, TYPE_BODY, INK_TEXT,
                       name);
    ribbon_draw(line->canvas, row, outcomes, slices, fact_seconds(line->facts->duration));
    free(outcomes);
}

double before_after_height(const struct facts *const runs[2]) {
    sim_time from, until;
    return find_difference(runs, &from, &until) ? run_height(runs[0]) + run_height(runs[1]) + 2 * ROW_GAP + AXIS : 0;
}

void before_after_draw(struct canvas *canvas, struct rect area, const struct facts *const runs[2]) {
    static const char *const names[] = {"before", "now"};
    sim_time from, until;
    if (!find_difference(runs, &from, &until)) {
        return;
    }
    double names_room = area.width < 500 ? NARROW_NAMES : NAMES, y = area.y + 4;
    for (int run = 0; run < 2; run++) {
        struct facts *excerpt = excerpt_of(runs[run], from, until);
        struct timeline line = {.canvas = canvas,
                                .facts = excerpt,
                                .plot = {area.x + names_room, y, area.width - names_room - 12, run_height(excerpt)},
                                .time = axis_exact(UNIT_SECONDS, NULL, 0, fact_seconds(excerpt->duration))};
        draw_run(&line, names[run], area.x);
        y += line.plot.height + ROW_GAP;
        if (run == 1) {
            timeline_draw_axis(&line);
        }
        excerpt_free(excerpt);
    }
}
