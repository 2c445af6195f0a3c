/* The timeline: faults, leaders, and the effects on clients, over one time axis. */
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "viz/charts/charts.h"
#include "viz/charts/timeline/request_lanes.h"
#include "viz/charts/timeline/timeline_internal.h"
#include "viz/run/excerpt.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { AXIS_HEIGHT = 22, ROW_GAP = 10, END_ROOM = 76, FIGURE_ROOM = 230, KEY_HEIGHT = 18, LEAST_FOR_KEY = 150 };
#define LEAST_STRETCH 0.3

static struct rect row_rect(const struct timeline *line, double top, double height) {
    return (struct rect){line->plot.x, top, line->plot.width, height};
}

static void name_row(const struct timeline *line, double left, struct rect row, const char *name, const char *more) {
    double middle = row.y + row.height / 2, room = line->plot.x - left - 6;
    bool has_more = more != NULL && row.height >= 26 && canvas_measure(line->canvas, TYPE_AXIS, more) <= room;
    canvas_text_within(line->canvas, left, has_more ? middle - 7 : middle, room, ANCHOR_START, TYPE_BODY, INK_TEXT,
                       name);
    if (has_more) {
        canvas_text_within(line->canvas, left, middle + 8, room, ANCHOR_START, TYPE_AXIS, INK_FAINT, more);
    }
}

/* Leaves the text out if the row above has taken its place. */
static void name_end(const struct timeline *line, double y, enum ink ink, const char *text) {
    const struct rect place = {line->plot.x + line->plot.width + 6, y - 6, END_ROOM - 8, 12};
    for (uint32_t i = 0; i < canvas_label_count(line->canvas); i++) {
        if (rect_overlaps(canvas_label(line->canvas, i)->rect, place)) {
            return;
        }
    }
    canvas_text_within(line->canvas, place.x, y, place.width, ANCHOR_START, TYPE_AXIS, ink, text);
}

/* ---- Throughput ---- */

/* The slices are wider than the ribbon's. With few operations per slice, the curve would show noise instead of the
 * rate. */
static void draw_throughput(const struct timeline *line, struct rect row) {
    double duration = fact_seconds(line->facts->duration), most = 0;
    struct slices slices = slices_of(duration, line->plot.width / 8);
    double *rates = fact_success_rates(line->facts, slices);
    for (uint32_t c = 0; c < slices.count; c++) {
        most = fmax(most, rates[c]);
    }
    /* After the load has ended, a rate of zero is not an outage, so the curve stops. */
    double ends = fact_seconds(line->facts->load_ends - line->facts->begins);
    for (uint32_t c = 0; c < slices.count; c++) {
        rates[c] = c * slices.seconds >= ends && rates[c] == 0 ? (double)NAN : rates[c];
    }
    double left = row.x + fmax(ends, 0) / duration * row.width, right = row.x + row.width;
    if (ends < duration && right - left > canvas_measure(line->canvas, TYPE_AXIS, "no load") + 8 && row.height >= 13) {
        canvas_text(line->canvas, (left + right) / 2, row.y + row.height / 2, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT,
                    "no load");
    }
    double base = snap(row.y + row.height);
    canvas_line(line->canvas, row.x, base, row.x + row.width, base, pen_line(INK_GRID, 1));
    if (most > 0) {
        struct chart chart = {
            .canvas = line->canvas, .plot = row, .x = line->time, .y = axis_exact(UNIT_RATE, NULL, 0, most * 1.05)};
        char text[AXIS_LABEL_BYTES];
        chart_slices(&chart, slices, rates, pen_line(INK_TEXT, 1));
        name_end(line, chart_y(&chart, most), INK_FAINT, format_value(text, sizeof text, UNIT_RATE, most));
    }
    if (row.height >= 26) { /* the label goes above its line, to avoid the next row's labels */
        name_end(line, base - 7, INK_FAINT, "0");
    }
    free(rates);
}

/* ---- Backlog ---- */

static void draw_backlog(const struct timeline *line, struct rect row) {
    const struct time_series *course = line->facts->course;
    const double base = snap(row.y + row.height);
    double most = 1;
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        most = fmax(most, course->slices[i].backlog);
    }
    canvas_line(line->canvas, row.x, base, row.x + row.width, base, pen_line(INK_GRID, 1));
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        const double left = fmax(timeline_x(line, time_series_time(course, i) - line->facts->begins), row.x);
        const double right =
            fmin(timeline_x(line, time_series_time(course, i + 1) - line->facts->begins), row.x + row.width);
        const double height = fmax(course->slices[i].backlog / most * (row.height - 1), 1);
        if (right > left && course->slices[i].backlog > 0) {
            canvas_rect(line->canvas, (struct rect){round(left), base - height, round(right) - round(left), height},
                        pen_fill(INK_ORANGE, 0.7));
        }
    }
    name_end(line, row.y + 7, INK_FAINT, phrase_count(most).text);
}

/* ---- Requests ---- */

static struct lanes_view view_of_lanes(const struct timeline *line, double left, struct rect row) {
    const struct facts *facts = line->facts;
    return (struct lanes_view){.marks = facts->marks,
                               .plot = row,
                               .from = facts->begins,
                               .until = facts->begins + facts->duration,
                               .name_room = row.x - left,
                               .figure_room = line->is_compact ? 0 : line->end_room,
                               .is_compact = line->is_compact};
}

static void draw_requests(const struct timeline *line, double left, struct rect row) {
    const struct lanes_view view = view_of_lanes(line, left, row);
    const double warm = timeline_x(line, line->facts->warmup) - row.x;
    request_lanes_draw(line->canvas, &view);
    if (warm > canvas_measure(line->canvas, TYPE_AXIS, "warm-up") + 8 && row.height >= 13) {
        canvas_text(line->canvas, row.x + warm / 2, row.y + fmin(row.height / 2, 9), ANCHOR_MIDDLE, TYPE_AXIS,
                    INK_FAINT, "warm-up");
    }
}

static void draw_legend(const struct timeline *line, struct rect place, struct rect row) {
    const struct lanes_view view = view_of_lanes(line, place.x, row);
    const char *names[GROUP_COUNT];
    for (uint32_t group = 0; group < GROUP_COUNT; group++) {
        const bool exists = group < GROUP_FIRST_ENDPOINT + line->facts->endpoint_count;
        names[group] = exists ? fact_group_name(line->facts, (enum fact_group)group) : NULL;
    }
    request_lanes_key(line->canvas, place, &view, names);
}

/* ---- The whole ---- */

void timeline_draw_axis(const struct timeline *line) {
    struct tick ticks[AXIS_MOST_TICKS];
    double base = line->plot.y + line->plot.height, begins = fact_seconds(line->facts->begins);
    struct chart_axis run = axis_exact(UNIT_SECONDS, NULL, begins, begins + fact_seconds(line->facts->duration));
    uint32_t count = axis_ticks(&run, line->plot.width, 76, ticks);
    canvas_line(line->canvas, line->plot.x, snap(base), line->plot.x + line->plot.width, snap(base),
                pen_line(INK_LINE, 1));
    for (uint32_t i = 0; i < count; i++) {
        double x = snap(line->plot.x + axis_place(&run, ticks[i].value) * line->plot.width);
        canvas_line(line->canvas, x, base, x, base + 4, pen_line(INK_LINE, 1));
        canvas_text(line->canvas, x, base + 13, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT, ticks[i].label);
    }
}

static void draw_playhead(const struct timeline *line, sim_time at) {
    double x = snap(timeline_x(line, at)), base = line->plot.y + line->plot.height;
    canvas_line(line->canvas, x, line->plot.y - 4, x, base, pen_line(INK_TEXT, 1));
    struct point arrow[] = {{x - 5, line->plot.y - 9}, {x + 5, line->plot.y - 9}, {x, line->plot.y - 2}};
    canvas_path(line->canvas, arrow, 3, true, pen_fill(INK_TEXT, 1));
}

static void hover_slices(const struct timeline *line) {
    enum { MOST = 240 };
    double duration = fact_seconds(line->facts->duration);
    struct slices slices = slices_of(duration, MOST);
    struct fact_outcomes *outcomes = fact_slice_outcomes(line->facts, slices);
    double *rates = fact_success_rates(line->facts, slices);
    for (uint32_t c = 0; c < slices.count; c++) {
        struct fact_outcomes outcome = outcomes[c];
        uint32_t total = outcome.ok + outcome.failed + outcome.waited;
        char at[AXIS_LABEL_BYTES], ok[AXIS_LABEL_BYTES], rate[AXIS_LABEL_BYTES];
        double from = slices.seconds * c, length = fmin(slices.seconds, duration - from);
        struct rect column = {line->plot.x + from / duration * line->plot.width, line->plot.y,
                              length / duration * line->plot.width, line->plot.height};
        format_value(at, sizeof at, UNIT_SECONDS, fact_seconds(line->facts->begins) + from);
        if (total == 0) {
            canvas_hover(line->canvas, column, "%s: no request", at);
        } else {
            canvas_hover(line->canvas, column, "%s: %s of %u requests were served\n%s; %u failed, %u waited", at,
                         format_value(ok, sizeof ok, UNIT_SHARE, (double)outcome.ok / total), total,
                         format_value(rate, sizeof rate, UNIT_RATE, rates[c]), outcome.failed, outcome.waited);
        }
    }
    free(rates);
    free(outcomes);
}

enum row_kind {
    ROW_FAULTS,
    ROW_PHASES,
    ROW_LEADERS,
    ROW_LOG,
    ROW_REQUESTS,
    ROW_SIDES,
    ROW_THROUGHPUT,
    ROW_BACKLOG,
    ROW_PAGES,
    ROW_COUNT
};

static double fault_height(const struct facts *facts) {
    double absences = facts->absence_count > 0 ? TIMELINE_ABSENCE_HEIGHT : 0;
    return facts->fault_count > TIMELINE_MOST_BANDS ? 28 + absences
           : facts->fault_count > 0                 ? timeline_fault_height(facts) + absences
                                                    : 2 * absences;
}

/* Consumer crashes are drawn below the other faults. */
static void draw_faults(const struct timeline *line, struct rect row) {
    struct rect below = row;
    if (line->facts->absence_count > 0) {
        below.height = line->facts->fault_count > 0 ? TIMELINE_ABSENCE_HEIGHT : row.height;
        below.y += row.height - below.height;
        row.height -= below.height;
        timeline_draw_absences(line, below);
    }
    if (line->facts->fault_count > 0) {
        timeline_draw_faults(line, row);
    }
}

/* The preferred height of a row; 0 if it would be empty in this run. */
static double wanted_height(const struct facts *facts, enum row_kind kind) {
    switch (kind) {
    case ROW_FAULTS:
        return fault_height(facts);
    case ROW_PHASES:
        return facts->phase_count > 0 ? 18 : 0;
    case ROW_LEADERS:
        return facts->was_led || facts->leadership_count > 0 ? timeline_leader_height(facts) : 0;
    case ROW_LOG:
        return timeline_log_height(facts);
    case ROW_REQUESTS:
        return facts->marks != NULL ? request_lanes_height(facts->marks) : 0;
    case ROW_SIDES: /* several lanes already show who is served */
        return timeline_sides_height(facts);
    case ROW_BACKLOG:
        return facts->course != NULL ? 28 : 0;
    case ROW_THROUGHPUT:
        return facts->operation_count > 0 ? 28 : 0;
    default:
        return facts->pages != NULL ? timeline_pages_height(facts) : 0;
    }
}

double timeline_height(const struct facts *facts) {
    double height = AXIS_HEIGHT + 12 + (facts->marks != NULL ? KEY_HEIGHT : 0);
    for (int kind = 0; kind < ROW_COUNT; kind++) {
        double wanted = wanted_height(facts, (enum row_kind)kind);
        height += wanted > 0 ? wanted + ROW_GAP : 0;
    }
    return height;
}

static void draw_row(const struct timeline *line, double left, enum row_kind kind, struct rect row) {
    char faults[32];
    snprintf(faults, sizeof faults, "%u in total", line->facts->fault_count);
    static const struct {
        const char *name, *more;
        void (*draw)(const struct timeline *line, struct rect row);
    } rows[ROW_COUNT] = {[ROW_FAULTS] = {"faults", NULL, draw_faults},
                         [ROW_PHASES] = {"phases", NULL, timeline_draw_phases},
                         [ROW_LEADERS] = {"leader", NULL, timeline_draw_leaders},
                         [ROW_LOG] = {"logs", "a lane per node", timeline_draw_log},
                         [ROW_THROUGHPUT] = {"throughput", "succeeded", draw_throughput},
                         [ROW_BACKLOG] = {"backlog", "messages", draw_backlog}};
    static void (*const with_names[ROW_COUNT])(const struct timeline *line, double left, struct rect row) = {
        [ROW_REQUESTS] = draw_requests, [ROW_SIDES] = timeline_draw_sides, [ROW_PAGES] = timeline_draw_pages};
    if (with_names[kind] != NULL) {
        with_names[kind](line, left, row);
        return;
    }
    bool is_many = kind == ROW_FAULTS && line->facts->fault_count > TIMELINE_MOST_BANDS;
    bool has_absences = kind == ROW_FAULTS && line->facts->absence_count > 0;
    name_row(line, left, row, rows[kind].name, is_many ? faults : has_absences ? "consumers in red" : rows[kind].more);
    rows[kind].draw(line, row);
}

static double row_gap(double stretch) {
    return fmin(fmax(ROW_GAP * stretch, 6), 18);
}

/* Rows of named bars have a fixed height; rows of curves share the remaining space. */
static double row_height(const struct facts *facts, enum row_kind kind, double stretch) {
    double wanted = wanted_height(facts, kind), height = wanted * stretch;
    if ((kind == ROW_FAULTS || kind == ROW_LEADERS || kind == ROW_PHASES || kind == ROW_SIDES) && wanted > 0) {
        const double least = kind == ROW_FAULTS    ? 0.88
                             : kind == ROW_LEADERS ? 0.81
                                                   : 0.75; /* simultaneous ones need that for their names */
        return fmin(fmax(height, wanted * least), wanted * 1.4);
    }
    return kind == ROW_REQUESTS ? height : fmin(height, 2 * wanted);
}

static double rows_height(const struct facts *facts, double stretch) {
    double height = 2;
    for (int kind = 0; kind < ROW_COUNT; kind++) {
        double own = row_height(facts, (enum row_kind)kind, stretch);
        height += own > 0 ? own + row_gap(stretch) : 0;
    }
    return height;
}

/* The stretch factor with which the rows fill `height`, within limits. */
static double stretch_to(const struct facts *facts, double height) {
    double low = LEAST_STRETCH, high = 8;
    for (int i = 0; i < 30; i++) {
        double middle = (low + high) / 2;
        if (rows_height(facts, middle) <= height) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return low;
}

/* A low timeline leaves out the sides, the backlog, the throughput and then the leaders, before its labels would meet.
 */
static void leave_out_rows(struct facts *facts, double height) {
    const double least_stretch = 0.55;
    if (rows_height(facts, least_stretch) > height) {
        facts->sides = NULL;
    }
    if (rows_height(facts, least_stretch) > height) {
        facts->course = NULL;
    }
    if (rows_height(facts, LEAST_STRETCH) > height) {
        facts->operation_count = 0;
    }
    if (rows_height(facts, LEAST_STRETCH) > height) {
        facts->was_led = false;
        facts->leadership_count = 0;
    }
}

void timeline_draw(struct canvas *canvas, struct rect area, const struct facts *all, sim_time playhead) {
    struct facts shown = *all;
    const struct facts *facts = &shown;
    const bool is_wide = area.width >= 1000 && facts->marks != NULL;
    const double key = facts->marks != NULL && area.height >= LEAST_FOR_KEY ? KEY_HEIGHT : 0;
    double left_room = is_wide ? 170 : area.width >= 700 ? 128 : 96;
    struct timeline line = {.canvas = canvas, .facts = all, .end_room = is_wide ? FIGURE_ROOM : END_ROOM};
    if (!is_wide && area.width >= 700 && facts->marks != NULL) {
        line.end_room = FIGURE_ROOM * 0.6;
    }
    line.time = axis_exact(UNIT_SECONDS, NULL, 0, fact_seconds(facts->duration));
    line.plot = (struct rect){area.x + left_room, area.y + 12, fmax(area.width - left_room - line.end_room, 20),
                              fmax(area.height - AXIS_HEIGHT - 12 - key, 20)};
    leave_out_rows(&shown, line.plot.height);
    double stretch = stretch_to(facts, line.plot.height);
    line.plot.height = fmin(line.plot.height, rows_height(facts, stretch)); /* the axis is below the last row */
    timeline_draw_bands(&line);
    hover_slices(&line);
    double y = line.plot.y + 2;
    for (int kind = 0; kind < ROW_COUNT; kind++) {
        double height = row_height(facts, (enum row_kind)kind, stretch);
        if (height > 0) {
            draw_row(&line, area.x, (enum row_kind)kind, row_rect(&line, y, height));
            y += height + row_gap(stretch);
        }
        if (kind == ROW_REQUESTS && key > 0) {
            draw_legend(&line, (struct rect){area.x, line.plot.y + line.plot.height + AXIS_HEIGHT, area.width, key},
                        row_rect(&line, y, height));
        }
    }
    timeline_draw_axis(&line);
    struct rect reach = {line.plot.x, line.plot.y - 12, line.plot.width, line.plot.height + 12};
    canvas_target(
        canvas, &(struct canvas_target){
                    .rect = reach, .kind = TARGET_TIME, .at = facts->begins, .until = facts->begins + facts->duration});
    if (playhead >= 0) {
        draw_playhead(&line, playhead);
    }
}

/* ---- For a window ---- */

enum { TIGHT_GAP = 4, OWN_ROW = 14, LEADER_ROW = 16, MOST_LANES = 8 };

/* Faults and phases are the same for two runs. Two have no room for details. */
static double compact_height(const struct timeline_runs *runs, uint32_t run, enum row_kind kind) {
    const struct facts *facts = runs->facts[run];
    if (kind == ROW_REQUESTS) {
        return facts->marks != NULL ? (REQUEST_LANE_COMPACT + 3) * fmin(facts->marks->lane_count, MOST_LANES) : 0;
    }
    if (kind == ROW_LEADERS && runs->count > 1) {
        return fmax(wanted_height(facts, kind), LEADER_ROW); /* it has the name of the run */
    }
    const bool is_left_out =
        kind == ROW_THROUGHPUT || (kind < ROW_LEADERS && run > 0) || (kind > ROW_LEADERS && runs->count > 1);
    return is_left_out ? 0 : wanted_height(facts, kind);
}

/* The height of the rows that are not lanes of requests, or of those. */
static double sum_compact(const struct timeline_runs *runs, bool are_requests) {
    double height = !are_requests && runs->has_own_row ? OWN_ROW + TIGHT_GAP : 0;
    for (uint32_t i = 0; i < runs->count * ROW_COUNT; i++) {
        const double own = compact_height(runs, i / ROW_COUNT, (enum row_kind)(i % ROW_COUNT));
        height += own > 0 && (i % ROW_COUNT == ROW_REQUESTS) == are_requests ? own + TIGHT_GAP : 0;
    }
    return height;
}

double timeline_runs_height(const struct timeline_runs *runs) {
    return 12 + fmax(sum_compact(runs, false) + sum_compact(runs, true), OWN_ROW) + AXIS_HEIGHT;
}

void timeline_runs_key(struct canvas *canvas, struct rect line, const struct timeline_runs *runs) {
    struct request_marks both = {.lane_count = 0};
    for (uint32_t i = 0; i < runs->count; i++) {
        const struct request_marks *marks = runs->facts[i]->marks;
        both.lane_count += marks != NULL;
        both.knows_staleness |= marks != NULL && marks->knows_staleness;
        both.stale_count += marks != NULL ? marks->stale_count : 0;
        both.stop_count += marks != NULL ? marks->stop_count : 0;
    }
    both.items = &(struct request_mark){0};
    if (both.lane_count > 0) {
        request_lanes_key(canvas, line, &(struct lanes_view){.marks = &both, .until = 1, .is_compact = true}, NULL);
    }
}

static void draw_run_name(const struct timeline *line, double left, struct rect row, const char *whole_name,
                          bool is_first) {
    const double room = line->plot.x - left - 6;
    const char *const names[] = {whole_name, is_first ? "first design" : "second design", NULL};
    const char *name = canvas_first_fitting(line->canvas, room, TYPE_SMALL_STRONG, names);
    const enum type_style style =
        canvas_measure(line->canvas, TYPE_STRONG, name) <= room ? TYPE_STRONG : TYPE_SMALL_STRONG;
    canvas_text_within(line->canvas, left, row.y + row.height / 2, room, ANCHOR_START, style, INK_TEXT, name);
    if (line->facts->was_led || line->facts->leadership_count > 0) {
        timeline_draw_leaders(line, row);
    } else {
        canvas_text(line->canvas, row.x + 5, row.y + row.height / 2, ANCHOR_START, TYPE_AXIS, INK_FAINT, "no leader");
    }
}

/* If it is low, the lanes of requests give way first: the least affected regions then share a lane. */
struct rect timeline_draw_runs(struct canvas *canvas, struct rect area, const struct timeline_runs *runs) {
    const struct facts *first = runs->facts[0];
    const double room = area.height - AXIS_HEIGHT - 12, rest = sum_compact(runs, false),
                 lanes = sum_compact(runs, true);
    const double least_lanes = fmin(lanes, runs->count * (REQUEST_LANE_COMPACT + TIGHT_GAP));
    const double rest_share = fmin((room - least_lanes) / fmax(rest, 1), 1);
    const double lane_share = fmin((room - rest * rest_share) / fmax(lanes, 1), 1.25);
    double names = area.width >= 700 ? 128 : 96;
    for (uint32_t i = 0; i < runs->count && runs->count > 1; i++) {
        const double own = canvas_measure(canvas, TYPE_SMALL_STRONG, runs->names[i]) + 8;
        names = own <= area.width * 0.3 ? fmax(names, own) : names;
    }
    const bool has_figures =
        runs->count == 1 && (first->course != NULL || first->pages != NULL || first->sides != NULL);
    struct timeline line = {
        .canvas = canvas, .facts = first, .end_room = has_figures ? END_ROOM : 38, .is_compact = true};
    line.time = axis_exact(UNIT_SECONDS, NULL, 0, fact_seconds(first->duration));
    line.plot = (struct rect){area.x + names, area.y + 12, fmax(area.width - names - line.end_room, 20), fmax(room, 8)};
    timeline_draw_bands(&line);
    struct rect own_row = {0};
    double y = line.plot.y + 1;
    for (uint32_t i = 0; i < runs->count * ROW_COUNT; i++) {
        const enum row_kind kind = (enum row_kind)(i % ROW_COUNT);
        const double wanted = compact_height(runs, i / ROW_COUNT, kind),
                     share = kind == ROW_REQUESTS ? lane_share : rest_share;
        if (i == ROW_LEADERS && runs->has_own_row) {
            own_row = row_rect(&line, y, (OWN_ROW + TIGHT_GAP) * rest_share - TIGHT_GAP);
            name_row(&line, area.x, own_row, "you", NULL);
            y += own_row.height + TIGHT_GAP;
        }
        const struct rect row = row_rect(&line, y, (wanted + TIGHT_GAP) * share - TIGHT_GAP);
        line.facts = runs->facts[i / ROW_COUNT];
        if (wanted > 0 && kind == ROW_LEADERS && runs->count > 1) {
            draw_run_name(&line, area.x, row, runs->names[i / ROW_COUNT], i < ROW_COUNT);
        } else if (wanted > 0) {
            draw_row(&line, area.x, kind, row);
        }
        y += wanted > 0 ? row.height + TIGHT_GAP : 0;
    }
    line.facts = first;
    timeline_draw_axis(&line);
    canvas_target(canvas, &(struct canvas_target){.rect = {line.plot.x, area.y, line.plot.width, line.plot.height + 12},
                                                  .kind = TARGET_TIME,
                                                  .at = first->begins,
                                                  .until = first->begins + first->duration});
    return own_row;
}

void latency_over_time_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    static const char title[] = "Requests over time";
    if (facts->marks == NULL || facts->marks->count == 0) {
        chart_empty(canvas, area, title, "no request ended after the warm-up");
        return;
    }
    const double head =
        chart_head(canvas, area, title, "each request after the warm-up, at its start and as high as it took long");
    const sim_time start = facts->warmup > chart_start(facts) ? facts->warmup : chart_start(facts);
    struct facts *shown = excerpt_of(facts, start, facts->duration);
    timeline_draw(canvas, (struct rect){area.x, area.y + head - 6, area.width, area.height - head + 6}, shown, -1);
    excerpt_free(shown);
}
