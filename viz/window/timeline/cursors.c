/* The cursors of the timeline: the playhead and the mouse cursor. They move without redrawing the picture below
 * them. */
#include "sim/format/format_value.h"
#include "viz/run/excerpt.h"
#include "viz/window/player_internal.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { BOX_LINE = 15, BOX_LINES = 9, BOX_EDGE = 8 };

/* Saves the area that will be drawn over, to restore it before the next frame. */
static void keep(struct player *player, struct canvas *canvas, struct rect rect) {
    canvas_keep(canvas, rect, &player->timeline.under[player->timeline.under_count++]);
}

static void draw_playhead(struct player *player, struct canvas *canvas) {
    const struct canvas_target *axis = &player->timeline.axis;
    double x = round(axis_x(axis, player_now(player))) + 0.5, top = axis->rect.y + 3;
    keep(player, canvas, (struct rect){x - 6.5, top - 1, 13, axis->rect.height});
    canvas_line(canvas, x, top + 5, x, axis->rect.y + axis->rect.height, pen_line(INK_TEXT, 1));
    struct point arrow[] = {{x - 5, top}, {x + 5, top}, {x, top + 7}};
    canvas_path(canvas, arrow, 3, true, pen_fill(INK_TEXT, 1));
}

struct box {
    char lines[BOX_LINES][128];
    uint32_t count;
};

static char *next_line(struct box *box) {
    return box->lines[box->count < BOX_LINES ? box->count++ : BOX_LINES - 1];
}

/* Describes the state at time `at`, and the outcomes of the operations invoked around then. */
static void describe_moment(const struct player *player, sim_time at, sim_time around, struct box *box) {
    const struct facts *facts = player->loaded->facts;
    char text[TIME_BYTES], other[48];
    snprintf(next_line(box), sizeof box->lines[0], "%s", player_print_time(player, at, text));
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        const struct fact_fault *fault = &facts->faults[i];
        bool is_told = strcmp(fact_fault_label(fault), box->lines[box->count - 1]) == 0; /* the fault recurs */
        if (fault->from <= at + around / 2 && fault->until >= at - around / 2 && box->count < 4 && !is_told) {
            snprintf(next_line(box), sizeof box->lines[0], "%s", fact_fault_label(fault));
        }
    }
    for (uint32_t i = 0; i < facts->leadership_count; i++) {
        const struct leadership *leadership = &facts->leaderships[i];
        if (leadership->from <= at && leadership->until > at && leadership->leader < facts->node_count &&
            box->count < 6) {
            snprintf(next_line(box), sizeof box->lines[0], "%s is leader, %s %llu",
                     fact_node_name(facts, leadership->leader), fact_round_name(facts, leadership->leader),
                     (unsigned long long)leadership->term);
        }
    }
    sim_time from = at > around / 2 ? at - around / 2 : 0;
    uint32_t first = excerpt_first_operation(facts, from), end = excerpt_first_operation(facts, from + around);
    uint32_t succeeded = 0;
    double longest = 0;
    for (uint32_t i = first; i < end; i++) {
        if (facts->operations[i].outcome == OUTCOME_OK) {
            succeeded++;
            longest = fmax(longest, fact_seconds(facts->operations[i].completed - facts->operations[i].invoked));
        }
    }
    if (end > first) {
        snprintf(next_line(box), sizeof box->lines[0], "%u of the %u operations that began here succeeded", succeeded,
                 end - first);
    }
    if (succeeded > 0) {
        snprintf(next_line(box), sizeof box->lines[0], "the slowest took %s",
                 format_value(other, sizeof other, UNIT_SECONDS, longest));
    }
    if (facts->course != NULL) {
        snprintf(next_line(box), sizeof box->lines[0], "backlog: %.40s",
                 phrase_count(facts->course->slices[time_series_slice_at(facts->course, at)].backlog).text);
    }
}

static void draw_pointer(struct player *player, struct canvas *canvas) {
    const struct canvas_target *axis = &player->timeline.axis;
    const double pixels = 8;
    struct box box = {.count = 0};
    double x = round(axis_x(axis, player->pointer.at)) + 0.5, width = 0;
    sim_time around = (sim_time)(pixels / axis->rect.width * (double)(axis->until - axis->at)) + 1;
    describe_moment(player, player->pointer.at, around, &box);
    for (uint32_t i = 0; i < box.count; i++) {
        width = fmax(width, canvas_measure(canvas, TYPE_AXIS, box.lines[i]));
    }
    struct rect area = {x + 9.5, round(axis->rect.y) + 16, ceil(width) + 2 * BOX_EDGE, box.count * BOX_LINE + BOX_EDGE};
    if (area.x + area.width > canvas_width(canvas) - 4) {
        area.x = x - 9.5 - area.width;
    }
    struct rect reach = {fmin(x, area.x) - 2, axis->rect.y, 0, fmax(axis->rect.height, area.height + 20) + 2};
    reach.width = fmax(x, area.x + area.width) + 2 - reach.x;
    keep(player, canvas, reach);
    canvas_line(canvas, x, axis->rect.y + 12, x, axis->rect.y + axis->rect.height, pen_line(INK_FAINT, 1));
    canvas_rect(canvas, area, pen_fill(INK_PAPER, 1));
    canvas_rect(canvas, area, pen_line(INK_LINE, 1));
    for (uint32_t i = 0; i < box.count; i++) {
        canvas_text(canvas, area.x + BOX_EDGE, area.y + BOX_EDGE / 2.0 + BOX_LINE * (i + 0.5), ANCHOR_START, TYPE_AXIS,
                    i == 0 ? INK_TEXT : INK_FAINT, box.lines[i]);
    }
}

void cursors_draw(struct player *player, struct canvas *canvas) {
    if (axis_has(&player->timeline.axis, player_now(player))) {
        draw_playhead(player, canvas);
    }
    if (player->pointer.is_on_timeline && axis_has(&player->timeline.axis, player->pointer.at)) {
        draw_pointer(player, canvas);
    }
}

void cursors_erase(struct player *player, struct canvas *canvas) {
    while (player->timeline.under_count > 0) {
        canvas_put_back(canvas, &player->timeline.under[--player->timeline.under_count]);
    }
}
