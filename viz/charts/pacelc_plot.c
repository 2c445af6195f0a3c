#include "viz/charts/pacelc_plot.h"

#include "sim/study/choice/best.h"
#include "sim/study/choice/words.h"
#include "viz/canvas/paragraph.h"
#include "viz/charts/design_marks.h"
#include "viz/charts/finding_list.h"

#include <math.h>

enum {
    GAP = 14,
    PADDING = 12,
    PANEL_HEIGHT = 500,
    STACKED_HEIGHT = 380,
    LEAST_SIDE_BY_SIDE = 620,
    LEAST_FOR_NOTES = 330, /* height of a panel */
    NOTE_HEIGHT = 46
};

static const struct point nowhere = {(double)NAN, (double)NAN};

/* ---- Figures ---- */

/* 0 if no client makes such requests. */
static double slowest_median(const struct choice *choice, const struct choice_row *row, enum access access) {
    return choice_has_access(choice, access) ? choice_worst(choice, &row->periods[NORMAL_PERIOD], access).median_s : 0;
}

struct pacelc_spots pacelc_spots_of(const struct choice *choice) {
    struct pacelc_spots spots = {.period = choice_worst_period(choice)};
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct choice_row *row = &choice->rows[i];
        const struct row_period *fault = &row->periods[spots.period];
        spots.normally[i] = spots.in_fault[i] = nowhere;
        if (row->runs > 0) {
            spots.normally[i] =
                (struct point){slowest_median(choice, row, ACCESS_READ), slowest_median(choice, row, ACCESS_WRITE)};
        }
        if (row->runs > 0 && spots.period != NORMAL_PERIOD && fault->has_happened) {
            spots.in_fault[i] = (struct point){1 - fault->worst_region_failed, fmax(fault->stale, 0)};
        }
    }
    return spots;
}

/* A stored table may have any number. */
static struct point greatest_of(const struct point *spots, uint32_t count) {
    struct point most = {0, 0};
    for (uint32_t i = 0; i < count; i++) {
        if (isfinite(spots[i].x) && isfinite(spots[i].y)) {
            most = (struct point){fmax(most.x, spots[i].x), fmax(most.y, spots[i].y)};
        }
    }
    return most;
}

static bool has_times(const struct choice *choice, const struct pacelc_spots *spots) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (spots->normally[i].x + spots->normally[i].y > 0 || !isnan(spots->in_fault[i].x)) {
            return true;
        }
    }
    return false;
}

/* ---- A panel ---- */

struct panel {
    struct phrase heading, x_title, y_title;
    struct chart_axis x, y;
    struct phrase note; /* below the plot */
    enum ink note_ink;
};

/* ", in the slowest region" */
static struct phrase where_words(const struct choice *choice, const char *which) {
    if (choice->setting.region_count < 2) {
        return (struct phrase){""};
    }
    return phrase_of(", in the %s %s", which, choice_place_noun(&choice->setting));
}

static struct chart begin_panel(struct canvas *canvas, struct rect area, const struct panel *panel) {
    area = (struct rect){area.x + PADDING, area.y + PADDING / 2.0, area.width - 2 * PADDING, area.height - PADDING};
    if (area.height >= LEAST_FOR_NOTES) {
        area.height -= NOTE_HEIGHT;
        paragraph_draw(canvas, (struct rect){area.x, area.y + area.height + 2, area.width, 0},
                       (struct paragraph){panel->note.text, TYPE_AXIS, panel->note_ink, 3, false});
    }
    const double top = 6 + paragraph_draw(canvas, area,
                                          (struct paragraph){panel->heading.text, TYPE_STRONG, INK_TEXT,
                                                             area.height > 200 ? 2 : 1, false});
    area.y += top;
    area.height -= top;
    struct chart_frame frame = {.x = design_marks_axis(panel->x, area.width - 70),
                                .y = design_marks_axis(panel->y, area.height - 54),
                                .has_x_grid = true};
    frame.x.title = panel->x_title.text;
    frame.y.title = panel->y_title.text;
    return chart_begin(canvas, area, &frame);
}

/* Puts the words at the first of these offsets from a point that is free, or nowhere. */
static void name_nearby(const struct chart *chart, struct point at, enum ink ink, const char *words) {
    const double width = canvas_measure(chart->canvas, TYPE_SMALL_STRONG, words), gap = DESIGN_MARK_RADIUS + 8;
    const struct point offsets[] = {{gap, 0}, {-gap - width, 0}, {DESIGN_MARK_RADIUS - width, -gap - 6}, {0, -gap - 6}};
    for (size_t i = 0; i < sizeof offsets / sizeof offsets[0]; i++) {
        const struct rect place = {at.x + offsets[i].x, at.y + offsets[i].y - 8, width, 16};
        if (design_marks_leave_free(chart, place)) {
            canvas_text(chart->canvas, place.x, place.y + 8, ANCHOR_START, TYPE_SMALL_STRONG, ink, words);
            return;
        }
    }
}

/* ---- Without a fault ---- */

static struct phrase time_title(const struct choice *choice, enum access access) {
    if (!choice_has_access(choice, access)) {
        return phrase_of("no client %s", access == ACCESS_READ ? "only reads" : "writes");
    }
    return phrase_of("median %s%s", choice->setting.nouns[access].text, where_words(choice, "slowest").text);
}

static void draw_normally(struct canvas *canvas, struct rect area, const struct choice *choice,
                          const struct point *spots) {
    const struct longest_way *way = &choice->longest_way;
    const double way_s = isfinite(way->time_s) ? way->time_s : 0;
    const struct point most = greatest_of(spots, choice->row_count);
    const double least_s = fmax(way_s, fmax(most.x, most.y) / 10);
    struct panel panel = {
        .heading = phrase_of("Normally: %s", choice_has_staleness(choice) ? "latency, or fresh reads" : "latency"),
        .x_title = time_title(choice, ACCESS_READ),
        .y_title = time_title(choice, ACCESS_WRITE),
        .x = axis_from_zero(UNIT_SECONDS, NULL, fmax(most.x, least_s)),
        .y = axis_from_zero(UNIT_SECONDS, NULL, fmax(most.y, least_s)),
        .note_ink = INK_PURPLE};
    if (way_s > 0) {
        panel.note = phrase_of("Shaded: a message takes %s from %s to %s. If a write and a read together take less, "
                               "the read can miss the write.",
                               phrase_seconds(way_s).text, way->from.text, way->to.text);
    }
    const struct chart chart = begin_panel(canvas, area, &panel);
    if (way_s > 0) {
        const struct point corners[] = {{chart_x(&chart, 0), chart_y(&chart, 0)},
                                        {chart_x(&chart, way_s), chart_y(&chart, 0)},
                                        {chart_x(&chart, 0), chart_y(&chart, way_s)}};
        canvas_path(canvas, corners, 3, true, pen_fill(INK_PURPLE, 0.22));
    }
    design_marks_draw(&chart, choice, spots);
    if (way_s > 0) {
        name_nearby(&chart, (struct point){chart_x(&chart, way_s / 2) - 6, chart_y(&chart, way_s / 2)}, INK_PURPLE,
                    "too fast to be fresh");
    }
}

/* ---- During a fault ---- */

/* Harm that the position of a mark does not show, such as lost writes; NULL: there is none. */
static const char *harm_words(const struct choice *choice, const struct row_period *period) {
    const bool reads = choice_worst(choice, period, ACCESS_READ).failed < NOT_SERVED_SHARE;
    const bool writes = choice_worst(choice, period, ACCESS_WRITE).failed < NOT_SERVED_SHARE;
    if (period->lost_writes > 0) {
        return "loses writes";
    }
    if (period->split_keys > 0) {
        return "conflicting writes";
    }
    if (reads == writes || !choice_has_access(choice, ACCESS_READ) || !choice_has_access(choice, ACCESS_WRITE)) {
        return NULL;
    }
    return reads ? "reads only" : "writes only";
}

static void draw_in_fault(struct canvas *canvas, struct rect area, const struct choice *choice,
                          const struct pacelc_spots *spots) {
    const struct period_words *words = &choice->periods[spots->period];
    const bool has_cap = choice->divides_clients[spots->period], has_staleness = choice_has_staleness(choice);
    const struct phrase worst = phrase_of(" (the worst of %u faults)", choice->period_count - 1);
    const struct panel panel = {
        .heading = phrase_of("%s%s: service%s", phrase_capital(words->during.text, NULL).text,
                             choice->period_count > 2 ? worst.text : "", has_staleness ? ", or fresh reads" : ""),
        .x_title = phrase_of("%s%s", choice->is_closed ? "clients' time without waiting" : "requests served",
                             where_words(choice, "worst").text),
        .y_title = phrase_of("%s", has_staleness ? "stale reads, of all reads" : "stale reads are not known"),
        .x = axis_exact(UNIT_SHARE, NULL, 0, 1),
        .y = axis_from_zero(UNIT_SHARE, NULL, fmax(greatest_of(spots->in_fault, choice->row_count).y, 0.01)),
        .note = phrase_of("%s", has_cap ? "Dashed ring: everybody is served, and nothing is stale. No design can "
                                          "promise that in a partition (CAP)."
                                        : ""),
        .note_ink = INK_VERMILION};
    canvas_rounded(canvas, area, 8, pen_fill(INK_BAND, 0.7));
    const struct chart chart = begin_panel(canvas, area, &panel);
    const struct point ideal = {chart_x(&chart, 1), chart_y(&chart, 0)};
    if (has_cap) {
        canvas_circle(canvas, ideal.x, ideal.y, DESIGN_MARK_RADIUS + 3,
                      (struct pen){.ink = INK_VERMILION, .width = 1.5, .alpha = 1, .dash = 3});
    }
    design_marks_draw(&chart, choice, spots->in_fault);
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const char *harm = harm_words(choice, &choice->rows[i].periods[spots->period]);
        const struct point at = {chart_x(&chart, spots->in_fault[i].x), chart_y(&chart, spots->in_fault[i].y)};
        const struct canvas_target *disc = canvas_target_at(canvas, at.x, at.y);
        if (harm != NULL && disc != NULL && disc->at == i) {
            name_nearby(&chart, at, INK_TEXT, harm);
        }
    }
    if (has_cap) {
        name_nearby(&chart, ideal, INK_VERMILION, "ruled out by CAP");
    }
}

/* ---- The frame ---- */

static double draw_findings(struct canvas *canvas, struct rect area, const struct choice *choice, bool only_measures) {
    struct finding_groups groups = choice_group_findings(choice);
    const double height =
        finding_list_draw(canvas, area, (struct listed_findings){&groups, choice->row_count, false, only_measures});
    finding_groups_free(&groups);
    return height;
}

static double draw_legend(struct canvas *canvas, struct rect area, const struct choice *choice, bool only_measures) {
    bool has_frames = false;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        has_frames |= choice->rows[i].runs > 0 && best_rules_out(&choice->rows[i]);
    }
    const struct phrase words = phrase_of("Filled: never stale. Purple: some reads were stale. %sA small dot is the "
                                          "true place of the marks linked to it. %s",
                                          has_frames ? "Framed: ruled out by a finding. " : "",
                                          choice_has_labels(choice) ? choice_key(choice).text : "");
    return paragraph_draw(canvas, area, (struct paragraph){words.text, TYPE_AXIS, INK_FAINT, 6, only_measures});
}

/* The height of the plots and the key. */
static double body_height(struct canvas *ruler, const struct choice *choice, double width) {
    const double highest_beside_key = 620;
    struct rect area = {0, 0, width, highest_beside_key};
    const struct rect key = design_key_place(ruler, choice, &area);
    const double key_height = design_key_height(ruler, choice, key.width);
    if (area.width < width) {
        return fmax(PANEL_HEIGHT, key_height);
    }
    const bool is_stacked = width < LEAST_SIDE_BY_SIDE && choice_worst_period(choice) != NORMAL_PERIOD;
    return (is_stacked ? 2 * STACKED_HEIGHT : PANEL_HEIGHT) + key_height + GAP;
}

/* Draws all but the plots, and returns their area. */
static struct rect draw_frame(struct canvas *canvas, struct rect area, const struct choice *choice, const char *title) {
    const double head = chart_head(canvas, area, title, choice_conditions(choice).text);
    area.y += head;
    area.height -= head;
    if (area.height >= PANEL_HEIGHT) {
        area.height -= draw_legend(canvas, area, choice, true) + GAP / 2.0;
        draw_legend(canvas, (struct rect){area.x, area.y + area.height + GAP / 2.0, area.width, 0}, choice, false);
    }
    const double spare = area.height - body_height(canvas, choice, area.width) - GAP;
    struct rect list = {area.x, 0, area.width, fmax(spare, area.height / 6)};
    const double findings = draw_findings(canvas, list, choice, true);
    if (findings > 0) {
        area.height -= findings + GAP;
        list.y = area.y + area.height + GAP;
        draw_findings(canvas, list, choice, false);
    }
    design_key_draw(canvas, design_key_place(canvas, choice, &area), choice);
    return area;
}

double pacelc_plot_height(struct canvas *ruler, const struct choice *choice, double width) {
    const struct rect area = {0, 0, width, INFINITY};
    const double head = width < LEAST_SIDE_BY_SIDE ? 100 : 60;
    return ceil(head + body_height(ruler, choice, width) + draw_findings(ruler, area, choice, true) +
                draw_legend(ruler, area, choice, true) + 2 * GAP);
}

/* Like draw_frame, with only the title and the legend. */
static struct rect draw_title(struct canvas *canvas, struct rect area, const struct choice *choice) {
    const double head = chart_head(canvas, area, PACELC_PLOT_TITLE, NULL);
    const double legend = draw_legend(canvas, area, choice, true);
    draw_legend(canvas, (struct rect){area.x, area.y + area.height - legend, area.width, 0}, choice, false);
    return (struct rect){area.x, area.y + head, area.width, area.height - head - legend - GAP / 2.0};
}

static void draw_panels(struct canvas *canvas, struct rect area, const struct choice *choice, bool is_framed) {
    const struct pacelc_spots spots = pacelc_spots_of(choice);
    if (!has_times(choice, &spots)) {
        chart_empty(canvas, area, PACELC_PLOT_TITLE, is_framed ? "no run has served a request" : "no results yet");
        return;
    }
    struct rect left =
        is_framed ? draw_frame(canvas, area, choice, PACELC_PLOT_TITLE) : draw_title(canvas, area, choice);
    struct rect right = left;
    if (spots.period != NORMAL_PERIOD && area.width >= LEAST_SIDE_BY_SIDE) {
        left.width = right.width = (left.width - GAP) / 2;
        right.x += left.width + GAP;
    } else if (spots.period != NORMAL_PERIOD) {
        left.height = right.height = left.height / 2;
        right.y += left.height;
    }
    draw_normally(canvas, left, choice, spots.normally);
    if (spots.period != NORMAL_PERIOD) {
        draw_in_fault(canvas, right, choice, &spots);
    }
}

void pacelc_plot_draw(struct canvas *canvas, struct rect area, const struct choice *choice) {
    draw_panels(canvas, area, choice, true);
}

void pacelc_plot_draw_bare(struct canvas *canvas, struct rect area, const struct choice *choice) {
    draw_panels(canvas, area, choice, false);
}

/* ---- The front ---- */

void pacelc_front_draw(struct canvas *canvas, struct rect area, const struct choice *choice, uint32_t period) {
    const struct pacelc_spots times = pacelc_spots_of(choice);
    struct point spots[DESIGNS_MOST];
    bool has_failures = false;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        has_failures |= choice->rows[i].periods[period].failed > 0;
    }
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct row_period *it = &choice->rows[i].periods[period];
        spots[i] =
            (struct point){times.normally[i].x + times.normally[i].y, has_failures ? it->failed : fmax(it->stale, 0)};
    }
    const struct point most = greatest_of(spots, choice->row_count);
    const struct panel panel = {
        .heading = phrase_of("Serving most requests, and unbeaten in reads, writes, failures and stale reads: %s",
                             best_numbers(choice, best_front(choice, period)).text),
        .x_title = phrase_of("median read plus median write%s, without a fault", where_words(choice, "slowest").text),
        .y_title = phrase_of("%s %s", has_failures ? "requests that are not served" : "stale reads",
                             choice->periods[period].during.text),
        .x = axis_from_zero(UNIT_SECONDS, NULL, most.x),
        .y = axis_from_zero(UNIT_SHARE, NULL, fmax(most.y, 0.01))};
    const char *title = has_failures ? "Latency against failures" : "Latency against stale reads";
    const struct chart chart = begin_panel(canvas, draw_frame(canvas, area, choice, title), &panel);
    design_marks_draw(&chart, choice, spots);
}
