/* The events of the space-time diagram, on top of its messages: marks on the lanes, lines across all lanes, and
 * text. */
#include "sim/base/memory.h"
#include "viz/charts/space_time/space_time_internal.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_TAKEN = 256 };

static bool is_past(const struct diagram *diagram, uint32_t slot, sim_time at) {
    return !diagram->slice->has_chosen ||
           (slot < diagram->slice->node_count && diagram->horizons[slot] >= 0 && at <= diagram->horizons[slot]);
}

static bool mark_text(const struct mark *mark, const char *round, char *text, size_t size) {
    switch (mark->kind) {
    case MARK_ROLE:
        if (cluster_role_name(mark->a)[0] == '\0') {
            return false;
        }
        snprintf(text, size, "%s, %s %llu", cluster_role_name(mark->a), round, (unsigned long long)mark->b);
        return true;
    case MARK_CRASH:
        snprintf(text, size, "crash");
        return true;
    case MARK_BOOT:
        snprintf(text, size, mark->a ? "restart" : "start");
        return true;
    default:
        return false; /* there are many votes, and their messages already show them */
    }
}

/*
 * Text in the diagram. It is drawn on top of the lines, so that they do not cross the words, but beneath the marks. No
 * two texts overlap, and there is no text in the gaps between parts.
 */
struct labels {
    struct rect taken[MOST_TAKEN];
    struct {
        struct rect place;
        enum type_style style;
        enum ink ink;
        char text[300];
    } words[MOST_TAKEN];
    uint32_t count;
};

static bool is_free(const struct labels *labels, struct rect place) {
    for (uint32_t i = 0; i < labels->count; i++) {
        if (rect_overlaps(labels->taken[i], place)) {
            return false;
        }
    }
    return labels->count < MOST_TAKEN;
}

static void add_label(struct labels *labels, struct rect place, enum type_style style, enum ink ink, const char *text) {
    uint32_t index = labels->count++;
    labels->taken[index] = labels->words[index].place = place;
    labels->words[index].style = style;
    labels->words[index].ink = ink;
    snprintf(labels->words[index].text, sizeof labels->words[index].text, "%s", text);
}

static void draw_labels(const struct diagram *diagram, const struct labels *labels) {
    for (uint32_t i = 0; i < labels->count; i++) {
        const struct rect place = labels->words[i].place;
        if (labels->words[i].text[0] != '\0') {
            canvas_rect(diagram->canvas, (struct rect){place.x - 2, place.y, place.width + 4, place.height},
                        pen_fill(INK_PAPER, 1));
            canvas_text_within(diagram->canvas, place.x, place.y + place.height / 2, place.width + 1, ANCHOR_START,
                               labels->words[i].style, labels->words[i].ink, labels->words[i].text);
        }
    }
}

/* A mark is hidden if the label of the chosen event already says what happened there. */
static bool is_mark_shown(const struct diagram *diagram, const struct mark *mark, char *text, size_t size) {
    const struct trace_slice *slice = diagram->slice;
    bool is_chosen = slice->has_chosen && mark->node == slice->chosen_node && mark->at == slice->chosen_at;
    return !is_chosen && diagram->lane_of[mark->node] != UINT32_MAX && is_in_view(diagram, mark->at, mark->at) &&
           mark_text(mark, fact_round_name(diagram->facts, mark->node), text, size);
}

static void draw_mark(const struct diagram *diagram, const struct mark *mark) {
    char text[64];
    if (!is_mark_shown(diagram, mark, text, sizeof text)) {
        return;
    }
    double x = lane_x(diagram, diagram->lane_of[mark->node]), y = time_y(diagram, mark->at);
    struct canvas *canvas = diagram->canvas;
    double alpha = is_past(diagram, mark->node, mark->at) ? 1 : 0.5;
    if (mark->kind == MARK_CRASH) {
        canvas_line(canvas, x - 5, y - 5, x + 5, y + 5, pen_line(INK_VERMILION, 2));
        canvas_line(canvas, x - 5, y + 5, x + 5, y - 5, pen_line(INK_VERMILION, 2));
    } else {
        bool is_leader = mark->kind == MARK_ROLE && mark->a == ROLE_LEADER;
        struct pen ring = {.ink = INK_TEXT,
                           .width = 1.5,
                           .alpha = alpha,
                           .dash = mark->kind == MARK_ROLE && mark->a == ROLE_CANDIDATE ? 2.5 : 0};
        canvas_circle(canvas, x, y, 4.5, pen_fill(INK_PAPER, 1));
        canvas_circle(canvas, x, y, 4.5, pen_fill(INK_FAINT, is_leader ? 0.6 : 0));
        canvas_circle(canvas, x, y, 4.5, ring);
    }
}

static void label_mark(const struct diagram *diagram, const struct mark *mark, struct labels *labels) {
    char text[64];
    if (!is_mark_shown(diagram, mark, text, sizeof text)) {
        return;
    }
    double x = lane_x(diagram, diagram->lane_of[mark->node]), y = time_y(diagram, mark->at);
    double width = canvas_measure(diagram->canvas, TYPE_AXIS, text), room = diagram->plot.width / diagram->lanes - 17;
    bool is_last = x + 12 + width > diagram->plot.x + diagram->plot.width;
    struct rect label = {is_last ? x - 12 - width : x + 12, y - 6.5, width, 13};
    bool has_room =
        width <= room && label.y > diagram->plot.y - 4 && label.y + 12 < diagram->plot.y + diagram->plot.height;
    if (has_room && is_free(labels, label)) {
        add_label(labels, label, TYPE_AXIS, INK_TEXT, text);
    }
}

/* The label goes at the start of the pause, or at the top of the lane. */
static void label_pause(const struct diagram *diagram, const struct pause *pause, struct labels *labels) {
    sim_time from = pause->from > diagram->slice->from ? pause->from : diagram->slice->from;
    if (diagram->lane_of[pause->node] == UINT32_MAX || !is_in_view(diagram, from, from)) {
        return;
    }
    double width = canvas_measure(diagram->canvas, TYPE_AXIS, "paused");
    double x = lane_x(diagram, diagram->lane_of[pause->node]) + 12;
    double y = fmax(time_y(diagram, from), diagram->plot.y) + 3;
    struct rect label = {x + width > diagram->plot.x + diagram->plot.width ? x - 24 - width : x, y, width, 12};
    if (is_free(labels, label)) {
        add_label(labels, label, TYPE_AXIS, INK_TEXT, "paused");
    }
}

static bool is_chosen_shown(const struct diagram *diagram) {
    return diagram->slice->has_chosen && diagram->lane_of[slot_of(diagram, diagram->slice->chosen_node)] != UINT32_MAX;
}

static void draw_chosen(const struct diagram *diagram) {
    if (is_chosen_shown(diagram)) {
        double x = lane_x(diagram, diagram->lane_of[slot_of(diagram, diagram->slice->chosen_node)]);
        double y = time_y(diagram, diagram->slice->chosen_at);
        canvas_circle(diagram->canvas, x, y, 6, pen_fill(INK_VERMILION, 1));
        canvas_circle(diagram->canvas, x, y, 9, pen_line(INK_VERMILION, 1.5));
    }
}

static void label_chosen(const struct diagram *diagram, struct labels *labels) {
    const struct trace_slice *slice = diagram->slice;
    if (!is_chosen_shown(diagram)) {
        return;
    }
    double x = lane_x(diagram, diagram->lane_of[slot_of(diagram, slice->chosen_node)]);
    const char *text = slice->chosen_label != NULL ? slice->chosen_label : "this event";
    double width = canvas_measure(diagram->canvas, TYPE_STRONG, text);
    double right = diagram->plot.x + diagram->plot.width, left = x + 14;
    if (left + width > right && x - 14 - width > diagram->plot.x) {
        left = x - 14 - width;
    }
    width = fmin(width, left > x ? fmax(right - left, 40) : width);
    double middle = fmax(time_y(diagram, slice->chosen_at), diagram->plot.y + 9); /* below the names of the nodes */
    add_label(labels, (struct rect){left, middle - 9, width, 18}, TYPE_STRONG, INK_TEXT, text);
}

static bool has_mark(const struct trace_slice *slice, const struct trace_slice_event *event) {
    char text[64];
    for (uint32_t i = 0; i < slice->mark_count; i++) {
        if (slice->marks[i].node == event->node && slice->marks[i].at == event->at &&
            mark_text(&slice->marks[i], "", text, sizeof text)) {
            return true;
        }
    }
    return false;
}

/* Events that conflict with the chosen one are ringed. The ring needs no label if a mark says what happened. */
static bool is_other_shown(const struct diagram *diagram, const struct trace_slice_event *other) {
    bool is_chosen = other->node == diagram->slice->chosen_node && other->at == diagram->slice->chosen_at;
    return diagram->lane_of[slot_of(diagram, other->node)] != UINT32_MAX && is_in_view(diagram, other->at, other->at) &&
           !is_chosen;
}

static void draw_other(const struct diagram *diagram, const struct trace_slice_event *other) {
    if (is_other_shown(diagram, other)) {
        canvas_circle(diagram->canvas, lane_x(diagram, diagram->lane_of[slot_of(diagram, other->node)]),
                      time_y(diagram, other->at), 9, pen_line(INK_VERMILION, 1.5));
    }
}

static void label_other(const struct diagram *diagram, const struct trace_slice_event *other, struct labels *labels) {
    const char *text = other->label[0] != '\0' ? other->label : "conflicts with it";
    if (!is_other_shown(diagram, other) || has_mark(diagram->slice, other)) {
        return;
    }
    double width = canvas_measure(diagram->canvas, TYPE_AXIS, text);
    double x = lane_x(diagram, diagram->lane_of[slot_of(diagram, other->node)]), y = time_y(diagram, other->at);
    bool is_last = x + 14 + width > diagram->plot.x + diagram->plot.width;
    struct rect label = {is_last ? x - 14 - width : x + 14, y - 6, width, 12};
    if (is_free(labels, label)) {
        add_label(labels, label, TYPE_AXIS, INK_TEXT, text);
    }
}

/* Draws a fault as a line across all lanes, with its name above or below the left or right end. */
static void draw_fault(const struct diagram *diagram, const struct fact_fault *fault, sim_time at, const char *what,
                       struct labels *labels) {
    const struct rect *plot = &diagram->plot;
    char text[160];
    if (at < diagram->slice->from || !is_in_view(diagram, at, at)) {
        return;
    }
    snprintf(text, sizeof text, "%s%s", fault->name, what);
    double y = time_y(diagram, at), width = fmin(canvas_measure(diagram->canvas, TYPE_AXIS, text), plot->width / 2);
    for (int place = 0; place < 4; place++) {
        struct rect label = {place % 2 == 0 ? plot->x + plot->width - width : plot->x + 2, place < 2 ? y - 14 : y + 2,
                             width, 13};
        if (label.y >= plot->y && label.y + 13 <= plot->y + plot->height && is_free(labels, label)) {
            canvas_line(diagram->canvas, plot->x, snap(y), plot->x + plot->width, snap(y),
                        (struct pen){.ink = INK_VERMILION, .width = 1, .alpha = 0.7, .dash = 4});
            add_label(labels, label, TYPE_AXIS, INK_TEXT, text);
            return;
        }
    }
}

/* The turning point of a failure: a line across all lanes. If there is room, the text is between two lanes that have
 * no events there. */
static void draw_decision(const struct diagram *diagram, struct labels *labels) {
    const struct trace_slice *slice = diagram->slice;
    const struct rect *plot = &diagram->plot;
    char text[300];
    if (!slice->has_decided || slice->decided_at < slice->from ||
        !is_in_view(diagram, slice->decided_at, slice->decided_at)) {
        return;
    }
    snprintf(text, sizeof text, "decided here%s%s", slice->decided_by != NULL ? ": " : "",
             slice->decided_by != NULL ? slice->decided_by : "");
    double y = time_y(diagram, slice->decided_at), gap = plot->width / diagram->lanes;
    double width = canvas_measure(diagram->canvas, TYPE_SMALL_STRONG, text);
    canvas_line(diagram->canvas, plot->x, snap(y), plot->x + plot->width, snap(y), pen_line(INK_VERMILION, 1.5));
    for (uint32_t place = 0; place < 2 * diagram->lanes; place++) {
        uint32_t lane = place % diagram->lanes;
        bool is_narrow = width + 16 > gap; /* if so, the text goes at the left end and covers what is there */
        double left = is_narrow ? plot->x + 2 : lane_x(diagram, lane) + (gap - width) / 2;
        struct rect label = {left, place < diagram->lanes ? y - 15 : y + 2, fmin(width, plot->width - 4), 13};
        bool is_within = label.x + label.width <= plot->x + plot->width && label.y >= plot->y &&
                         label.y + 13 <= plot->y + plot->height;
        if (is_within && is_free(labels, label)) {
            add_label(labels, label, TYPE_SMALL_STRONG, INK_VERMILION, text);
            return;
        }
    }
}

/* Places the lines of faults and all texts by importance. If there is not enough room, the least important ones are
 * dropped. */
static void arrange_labels(const struct diagram *diagram, const struct facts *facts, struct labels *labels) {
    const struct trace_slice *slice = diagram->slice;
    label_chosen(diagram, labels);
    for (uint32_t i = 0; i < slice->other_count; i++) {
        label_other(diagram, &slice->others[i], labels);
    }
    draw_decision(diagram, labels);
    for (uint32_t i = slice->mark_count; i-- > 0;) { /* newest first */
        label_mark(diagram, &slice->marks[i], labels);
    }
    for (uint32_t i = 0; i < slice->pause_count; i++) {
        label_pause(diagram, &slice->pauses[i], labels);
    }
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        const struct fact_fault *fault = &facts->faults[i];
        bool is_told = slice->has_decided && slice->decided_at == fault->from && slice->decided_by != NULL &&
                       strstr(slice->decided_by, fault->name) != NULL;
        if (!is_told) {
            draw_fault(diagram, fault, fault->from, fact_is_moment(fault) ? "" : " begins", labels);
        }
        if (!fact_is_moment(fault) && fault->until < facts->duration) {
            draw_fault(diagram, fault, fault->until, " ends", labels);
        }
    }
}

void draw_events(const struct diagram *diagram, const struct facts *facts) {
    const struct trace_slice *slice = diagram->slice;
    struct labels *labels = memory_new(1, sizeof *labels);
    labels->count = draw_gaps(diagram, labels->taken);
    arrange_labels(diagram, facts, labels);
    draw_labels(diagram, labels);
    free(labels);
    draw_chosen(diagram);
    for (uint32_t i = 0; i < slice->other_count; i++) {
        draw_other(diagram, &slice->others[i]);
    }
    for (uint32_t i = slice->mark_count; i-- > 0;) {
        draw_mark(diagram, &slice->marks[i]);
    }
}
