#include "viz/charts/pacelc_plot.h"

#include "sim/study/choice/best.h"
#include "sim/study/choice/words.h"
#include "viz/canvas/paragraph.h"
#include "viz/charts/design_marks.h"
#include "viz/charts/finding_list.h"

#include <math.h>
#include <stdlib.h>

enum {
    GAP = 14,
    PADDING = 12,
    PANEL_HEIGHT = 500,
    BARE_HEIGHT = 400,
    BARE_HEIGHT_FOR_ROW = 24, /* beyond seven */
    STACKED_HEIGHT = 380,
    LEAST_SIDE_BY_SIDE = 620,
    AXES_WIDTH = 94, /* what a panel needs around its plot */
    AXES_HEIGHT = 90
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
        if (row->runs > 0 && spots.period != NORMAL_PERIOD && fault->has_happened &&
            !best_lacks_requests(choice, row, spots.period)) {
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

/* ---- Without a fault ---- */

static struct phrase time_title(const struct choice *choice, enum access access) {
    if (!choice_has_access(choice, access)) {
        return phrase_of("no client %s", access == ACCESS_READ ? "only reads" : "writes");
    }
    return phrase_of("median %s%s", choice->setting.nouns[access].text, where_words(choice, "slowest").text);
}

/* Returns the rows that have only numbers. */
static uint64_t draw_normally(struct canvas *canvas, struct rect area, struct design_marks *marks) {
    const struct choice *choice = marks->choice;
    const struct longest_way *way = &choice->longest_way;
    const double way_s = isfinite(way->time_s) ? way->time_s : 0, least_s = fmax(way_s, 0.001);
    const struct point most = greatest_of(marks->spots, choice->row_count);
    const struct panel panel = {
        .heading = phrase_of("Normally: %s", choice_has_staleness(choice) ? "low latency, or fresh reads" : "latency"),
        .x_title = time_title(choice, ACCESS_READ),
        .y_title = time_title(choice, ACCESS_WRITE),
        .x = axis_from_zero(UNIT_SECONDS, NULL, fmax(most.x, least_s)),
        .y = axis_from_zero(UNIT_SECONDS, NULL, fmax(most.y, least_s))};
    const struct chart chart = begin_panel(canvas, area, &panel);
    if (way_s > 0) {
        const struct point corners[] = {{chart_x(&chart, 0), chart_y(&chart, 0)},
                                        {chart_x(&chart, way_s), chart_y(&chart, 0)},
                                        {chart_x(&chart, 0), chart_y(&chart, way_s)}};
        canvas_path(canvas, corners, 3, true, pen_fill(INK_PURPLE, 0.22));
    }
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const bool is_stale = choice->rows[i].periods[NORMAL_PERIOD].stale > 0;
        marks->notes[i] =
            is_stale ? phrase_of("%s stale", choice_stale(&choice->rows[i], NORMAL_PERIOD).text) : (struct phrase){""};
        if (choice_needs_clocks(&choice->rows[i])) {
            marks->notes[i] = phrase_of("needs accurate clocks");
        } else if (!is_stale && choice_has_staleness(choice) && !choice_is_never_stale(&choice->rows[i])) {
            marks->notes[i] = phrase_of("can be stale");
        }
    }
    const uint64_t numbered = design_marks_draw(&chart, marks);
    for (uint32_t i = 0; i < choice->row_count; i++) {
        const struct point at = {chart_x(&chart, marks->spots[i].x), chart_y(&chart, marks->spots[i].y)};
        if (isfinite(at.x) && isfinite(at.y)) {
            canvas_hover(canvas, (struct rect){at.x - 8, at.y - 8, 16, 16}, "%s: %s %s, %s %s",
                         choice->rows[i].name.text, choice->setting.nouns[ACCESS_READ].text,
                         choice_time(marks->spots[i].x).text, choice->setting.nouns[ACCESS_WRITE].text,
                         choice_time(marks->spots[i].y).text);
        }
    }
    if (way_s > 0) {
        const struct phrase why = phrase_of("A message takes %s from %s to %s. If a write and a read together take "
                                            "less, the read can miss the write.",
                                            phrase_seconds(way_s).text, way->from.text, way->to.text);
        const struct point above_slope = {chart_x(&chart, way_s / 2),
                                          fmax(chart_y(&chart, way_s / 2) - 44, chart.plot.y)};
        design_marks_explain(&chart, above_slope, INK_PURPLE, "Shaded: too fast to be fresh", why.text);
    }
    return numbered;
}

/* ---- During a fault ---- */

/* Harm that the position of a mark does not show, such as lost writes; "": there is none. */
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
        return "";
    }
    return reads ? "reads only" : "writes only";
}

/* The mark stands at the worst region and time, so the note says what all regions get in the whole period. */
static struct phrase fault_note(const struct choice *choice, const struct choice_row *row, uint32_t index) {
    const struct row_period *period = &row->periods[index];
    const char *harm = harm_words(choice, period), *joint = harm[0] != '\0' ? "; " : "";
    if (choice->setting.region_count < 2 || !(period->worst_region_failed > MANY_FAILURES) || isnan(period->failed)) {
        return phrase_of("%s", harm);
    }
    if (period->failed >= 1) {
        return phrase_of("%s%sserves nobody", harm, joint);
    }
    return phrase_of("%s%sserves %s overall%s", harm, joint, phrase_share(1 - period->failed).text,
                     choice->periods[index].has_stretches ? ", while any fault lasts" : "");
}

/* Says why designs have no mark. */
static void explain_missing(const struct chart *chart, const struct design_marks *marks, uint32_t period) {
    const struct choice *choice = marks->choice;
    uint64_t missing = 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        missing |= (uint64_t)(choice->rows[i].runs > 0 && isnan(marks->spots[i].x)) << i;
    }
    if (missing == 0) {
        return;
    }
    struct text names = {0};
    design_marks_add_names(choice, missing, false, &names);
    const bool are_all = (uint32_t)__builtin_popcountll(missing) == choice->row_count;
    const bool has_happened = choice->rows[__builtin_ctzll(missing)].periods[period].has_happened;
    const struct phrase sentence =
        phrase_of("%s %s.", are_all ? "No design has a mark, because" : phrase_of("No mark for %s:", names.bytes).text,
                  has_happened ? "some clients sent no read or no write in this time" : "no fault began");
    const struct point middle = {chart->plot.x + chart->plot.width / 2, chart->plot.y + chart->plot.height / 2};
    design_marks_note(chart, middle, has_happened ? "Too few requests" : "No fault", sentence.text);
    text_free(&names);
}

static uint64_t draw_in_fault(struct canvas *canvas, struct rect area, struct design_marks *marks, uint32_t period) {
    const struct choice *choice = marks->choice;
    const struct period_words *words = &choice->periods[period];
    const bool has_cap = choice->divides_clients[period], has_staleness = choice_has_staleness(choice);
    const struct phrase worst = phrase_of(" (the worst of %u faults)", choice->period_count - 1);
    const struct panel panel = {
        .heading = phrase_of("%s%s: service%s", phrase_capital(words->during.text, NULL).text,
                             choice->period_count > 2 ? worst.text : "", has_staleness ? ", or fresh reads" : ""),
        .x_title = phrase_of("%s%s%s", choice->is_closed ? "clients' time without waiting" : "requests served",
                             where_words(choice, "worst").text, words->has_stretches ? ", at the worst time" : ""),
        .y_title = phrase_of("%s", has_staleness ? "stale reads, of all reads" : "stale reads are not known"),
        .x = axis_exact(UNIT_SHARE, NULL, 0, 1),
        .y = axis_from_zero(UNIT_SHARE, NULL, fmax(greatest_of(marks->spots, choice->row_count).y, 0.01))};
    canvas_rounded(canvas, area, 8, pen_fill(INK_BAND, 0.7));
    const struct chart chart = begin_panel(canvas, area, &panel);
    const struct point ideal = {chart_x(&chart, 1), chart_y(&chart, 0)};
    if (has_cap) {
        canvas_circle(canvas, ideal.x, ideal.y, DESIGN_MARK_RADIUS + 3,
                      (struct pen){.ink = INK_VERMILION, .width = 1.5, .alpha = 1, .dash = 3});
    }
    for (uint32_t i = 0; i < choice->row_count; i++) {
        marks->notes[i] = fault_note(choice, &choice->rows[i], period);
    }
    marks->ring = has_cap ? &(struct marked_point){ideal, INK_VERMILION, "Everybody served, nothing stale",
                                                   "CAP: no design can promise this."}
                          : NULL;
    const uint64_t numbered = design_marks_draw(&chart, marks);
    marks->ring = NULL;
    explain_missing(&chart, marks, period);
    return numbered;
}

/* ---- The frame ---- */

/* Whether the marks of the fault's panel, with their notes, say what the finding does. */
static bool is_shown_by_marks(const struct choice *choice, const struct finding_group *group) {
    const struct pacelc_spots spots = pacelc_spots_of(choice);
    const enum finding_kind kind = group->finding.fact.kind;
    const bool is_of_share = kind == FINDING_REGION_DOWN || kind == FINDING_READS_DOWN || kind == FINDING_WRITES_DOWN ||
                             kind == FINDING_REQUESTS_FAIL || kind == FINDING_CLIENTS_WAIT;
    const bool ends_with_fault = kind == FINDING_OUTAGE && !group->finding.fact.is_bound &&
                                 group->finding.fact.value < choice->periods[spots.period].length_s + OUTAGE_S;
    for (uint32_t i = 0; i < group->count; i++) {
        const struct row_period *it = &choice->rows[group->members[i]].periods[spots.period];
        const bool has_note = kind == FINDING_CONFLICTING_WRITES && it->split_keys > 0 && !(it->lost_writes > 0);
        const bool has_place =
            (is_of_share || (ends_with_fault && it->failed >= 1)) && group->finding.fact.period == spots.period;
        if (isnan(spots.in_fault[group->members[i]].x) || !(has_note || has_place)) {
            return false;
        }
    }
    return group->finding.fact.level == FINDING_WARNING;
}

static void drop_shown(const struct choice *choice, struct finding_groups *groups) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        if (is_shown_by_marks(choice, &groups->items[i])) {
            free(groups->items[i].members);
        } else {
            groups->items[kept++] = groups->items[i];
        }
    }
    groups->count = kept;
}

/* `has_notes`: the plot has a panel for a fault, whose marks have names and notes. */
static double draw_findings(struct canvas *canvas, struct rect area, const struct choice *choice, bool has_notes,
                            bool only_measures) {
    struct finding_groups groups = choice_group_findings(choice);
    if (has_notes) {
        drop_shown(choice, &groups);
    }
    const char *names[DESIGNS_MOST];
    for (uint32_t i = 0; i < choice->row_count; i++) {
        names[i] = choice->rows[i].name.text;
    }
    const double height = finding_list_draw(
        canvas, area, (struct listed_findings){&groups, choice->row_count, false, only_measures, names, false});
    finding_groups_free(&groups);
    return height;
}

/* The legend begins with the key to the rows in `numbered`. An area without height is only measured. */
static double draw_legend(struct canvas *canvas, struct rect area, const struct choice *choice, uint64_t numbered) {
    struct text words = {0};
    design_marks_add_names(choice, numbered, true, &words);
    uint64_t with_clocks = 0; /* those that have no note for it */
    for (uint32_t i = 0; i < choice->row_count; i++) {
        with_clocks |= numbered & (uint64_t)choice_needs_clocks(&choice->rows[i]) << i;
    }
    const struct phrase condition = phrase_of(" (%s: if clocks are accurate)", best_numbers(choice, with_clocks).text);
    text_add(&words, "%sFilled: never stale%s. Hollow: no guarantee. Purple: some reads were stale.%s",
             numbered != 0 ? ". " : "", with_clocks != 0 ? condition.text : "",
             best_ruled_out(choice) != 0 ? " Framed: ruled out by a finding." : "");
    const struct paragraph legend = {words.bytes, TYPE_AXIS, INK_FAINT, UINT32_MAX, true};
    const double height = paragraph_draw(canvas, area, legend);
    if (area.height > 0) {
        const double leading = height / canvas_paragraph_lines(canvas, area.width, TYPE_AXIS, words.bytes);
        canvas_paragraph(canvas, area.x, area.y + leading / 2, area.width, leading,
                         (uint32_t)fmax(area.height / leading + 0.01, 1), TYPE_AXIS, INK_FAINT, words.bytes);
    }
    text_free(&words);
    return height;
}

/* Where the panels and the legend go. */
struct frame {
    struct rect panels[2], legend;
    bool has_names;
};

static void split_panels(struct frame *frame, struct rect area, uint32_t count) {
    struct rect *first = &frame->panels[0], *second = &frame->panels[1];
    *first = *second = area;
    if (count > 1 && area.width >= LEAST_SIDE_BY_SIDE) {
        first->width = second->width = (area.width - GAP) / 2;
        second->x += first->width + GAP;
    } else if (count > 1) {
        first->height = second->height = area.height / 2;
        second->y += first->height;
    }
}

static uint64_t rows_in_key(const struct choice *choice, bool has_names) {
    return has_names ? 0 : (UINT64_C(1) << choice->row_count) - 1;
}

static bool names_fit(struct canvas *ruler, const struct choice *choice, struct rect area, uint32_t panels) {
    struct frame frame;
    split_panels(&frame, area, panels);
    return design_names_fit(ruler, choice, frame.panels[0].width - AXES_WIDTH, frame.panels[0].height - AXES_HEIGHT);
}

static double panels_height(double width, uint32_t panels) {
    return width < LEAST_SIDE_BY_SIDE && panels > 1 ? 2 * STACKED_HEIGHT : PANEL_HEIGHT;
}

/* A plot that is not `is_alone` stands below the table, which has the title and the findings. */
static struct frame draw_frame(struct canvas *canvas, struct rect area, const struct choice *choice, const char *title,
                               uint32_t panels, bool is_alone) {
    const double head = is_alone ? chart_head(canvas, area, title, choice_conditions(choice).text) : 0;
    area.y += head;
    area.height -= head;
    struct frame frame = {.has_names = names_fit(canvas, choice, area, panels)};
    const double key =
        draw_legend(canvas, (struct rect){.width = area.width}, choice, rows_in_key(choice, frame.has_names));
    const double legend = fmin(key, area.height / 3);
    const double spare = area.height - legend - panels_height(area.width, panels) - 2 * GAP;
    struct rect list = {area.x, 0, area.width, fmax(spare, area.height / 6)};
    const bool has_notes = panels > 1 && frame.has_names;
    const double findings = is_alone ? draw_findings(canvas, list, choice, has_notes, true) : 0;
    if (findings > 0) {
        area.height -= findings + GAP;
        list.y = area.y + area.height + GAP;
        draw_findings(canvas, list, choice, has_notes, false);
    }
    area.height -= legend + GAP / 2.0;
    frame.legend = (struct rect){area.x, area.y + area.height + GAP / 2.0, area.width, legend};
    split_panels(&frame, area, panels);
    return frame;
}

double pacelc_plot_height(struct canvas *ruler, const struct choice *choice, double width) {
    const uint32_t panels = choice_worst_period(choice) != NORMAL_PERIOD ? 2 : 1;
    const struct rect area = {0, 0, width, panels_height(width, panels)};
    const double head = width < LEAST_SIDE_BY_SIDE ? 100 : 60;
    const uint64_t numbered = rows_in_key(choice, names_fit(ruler, choice, area, panels));
    return ceil(head + area.height +
                draw_findings(ruler, (struct rect){0, 0, width, INFINITY}, choice, panels > 1 && numbered == 0, true) +
                draw_legend(ruler, (struct rect){.width = width}, choice, numbered) + 2 * GAP);
}

static void draw_panels(struct canvas *canvas, struct rect area, const struct choice *choice, bool is_alone) {
    const struct pacelc_spots spots = pacelc_spots_of(choice);
    const bool has_fault = spots.period != NORMAL_PERIOD;
    if (!has_times(choice, &spots)) {
        chart_empty(canvas, area, PACELC_PLOT_TITLE, is_alone ? "no run has served a request" : "no results yet");
        return;
    }
    const struct frame frame = draw_frame(canvas, area, choice, PACELC_PLOT_TITLE, has_fault ? 2 : 1, is_alone);
    struct design_marks marks = {.choice = choice, .spots = spots.normally, .has_names = frame.has_names};
    uint64_t numbered = draw_normally(canvas, frame.panels[0], &marks);
    if (has_fault) {
        marks.spots = spots.in_fault;
        numbered |= draw_in_fault(canvas, frame.panels[1], &marks, spots.period);
    }
    draw_legend(canvas, frame.legend, choice, numbered);
}

void pacelc_plot_draw(struct canvas *canvas, struct rect area, const struct choice *choice) {
    draw_panels(canvas, area, choice, true);
}

double pacelc_plot_bare_height(const struct choice *choice, double width) {
    const bool is_stacked = width < LEAST_SIDE_BY_SIDE && choice_worst_period(choice) != NORMAL_PERIOD;
    return is_stacked ? 2 * STACKED_HEIGHT : BARE_HEIGHT + BARE_HEIGHT_FOR_ROW * fmax(choice->row_count - 7.0, 0);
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
    const char *title = has_failures ? "Latency against failures" : "Latency against stale reads";
    const struct frame frame = draw_frame(canvas, area, choice, title, 1, true);
    const uint64_t front = best_front(choice, period);
    struct design_marks marks = {.choice = choice, .spots = spots, .has_names = frame.has_names};
    struct text unbeaten = {0};
    design_marks_add_names(choice, front, false, &unbeaten);
    const struct panel panel = {
        .heading = phrase_of("Serving most requests, and unbeaten in reads, writes, failures and stale reads: %s",
                             frame.has_names && front != 0 ? unbeaten.bytes : best_numbers(choice, front).text),
        .x_title = phrase_of("median read plus median write%s, without a fault", where_words(choice, "slowest").text),
        .y_title = phrase_of("%s %s", has_failures ? "requests that are not served" : "stale reads",
                             choice->periods[period].during.text),
        .x = axis_from_zero(UNIT_SECONDS, NULL, most.x),
        .y = axis_from_zero(UNIT_SHARE, NULL, fmax(most.y, 0.01))};
    const struct chart chart = begin_panel(canvas, frame.panels[0], &panel);
    draw_legend(canvas, frame.legend, choice, design_marks_draw(&chart, &marks));
    text_free(&unbeaten);
}
