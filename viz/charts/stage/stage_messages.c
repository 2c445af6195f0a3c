/* Messages in flight. Those of other systems, and of clients without a card, come from just beside their node. */
#include "sim/base/memory.h"
#include "viz/charts/messages/message_key.h"
#include "viz/charts/node_mark.h"
#include "viz/charts/stage/stage_internal.h"
#include "viz/run/message_names.h"

#include <math.h>
#include <stdlib.h>

enum { MOST_DRAWN = 48, MOST_NAMED = 14, STUB = 46, BEFORE_WALL = 7 };

struct time_series {
    struct way way;
    double start, end; /* the shares of the way at the edges of its nodes */
    double reach;      /* the share at which the message is lost; 1: it is not */
};

static struct wall_end end_of(const struct stage_cluster *it, node_id endpoint, node_id peer) {
    const struct facts *facts = it->view->facts;
    const uint32_t index = stage_index_of(it, endpoint), client = endpoint - facts->node_count;
    if (index < it->count) {
        return it->ends[index];
    }
    if (client < facts->client_count && facts->client_regions != NULL && !it->map.is_ring) {
        const uint32_t place = stage_place_of(it, facts->client_regions[client]);
        if (place != MOST_PLACES) {
            return (struct wall_end){.place = place, .at = map_user_point(&it->map, place), .is_user = true};
        }
    }
    struct wall_end beside = it->ends[stage_index_of(it, peer)];
    beside.at.x += copysign(it->map.radius + STUB, beside.at.x + 1 - it->map.width / 2);
    beside.at.x = fmin(fmax(beside.at.x, 4), it->map.width - 4);
    beside.is_user = true;
    return beside;
}

/* A message in flight when a partition begins is only lost later, but it does not pass the wall. */
static struct time_series course_between(struct stage_cluster *it, const struct message_transit *transit,
                                         struct wall_end from, struct wall_end to) {
    const double length = fmax(hypot(to.at.x - from.at.x, to.at.y - from.at.y), 1);
    const double edge = fmin(node_mark_reach(it->map.radius) / length, 0.45);
    struct time_series course = {walls_way(&it->walls, from, to), from.is_user ? 0 : edge, to.is_user ? 1 : 1 - edge,
                                 1};
    const bool is_lost = transit->fate == FATE_LOST_ON_THE_WAY;
    if (course.way.reach < 1 && (is_lost || stage_is_cut(it->view, transit->from, transit->to))) {
        course.reach = fmax(course.way.reach - BEFORE_WALL / length, 0);
    } else if (is_lost) {
        course.reach = 0.5;
    }
    return course;
}

static struct time_series course_of_message(struct stage_cluster *it, const struct message_transit *transit) {
    return course_between(it, transit, end_of(it, transit->from, transit->to), end_of(it, transit->to, transit->from));
}

static bool is_own(const struct stage_view *view, uint32_t index) {
    return view->is_own != NULL && view->is_own[index];
}

/* A violation or a moment has messages of its own, and the others would distract from it. */
static bool is_shown(const struct stage_cluster *it, uint32_t index) {
    const struct stage_view *view = it->view;
    const struct message_transit *transit = &view->moment->transits[index];
    const bool has_node = stage_index_of(it, transit->from) < it->count || stage_index_of(it, transit->to) < it->count;
    if (!has_node || transit->from == transit->to || view->violation != NULL || view->line != NULL) {
        return false;
    }
    /* A repair belongs to somebody's read, and the user's own key has no other readers. */
    const bool is_of_other_key =
        view->stage != NULL && view->stage->script->wish.is_own_key && strstr(transit->type, ".repair") != NULL;
    return is_own(view, index) || !view->hides_routine ||
           !(message_is_routine(transit->type, view->facts->leadership_count > 0) || is_of_other_key);
}

static uint32_t count_shown(const struct stage_cluster *it) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < it->view->moment->transit_count; i++) {
        count += is_shown(it, i);
    }
    return count;
}

static bool is_dimmed(const struct stage_view *view, uint32_t index) {
    return view->is_own != NULL && !view->is_own[index];
}

static struct pen line_pen(const struct stage_view *view, uint32_t index) {
    if (is_dimmed(view, index)) {
        return (struct pen){.ink = INK_FAINT, .width = 1, .alpha = 0.08};
    }
    const enum ink ink = message_look_of(view->facts, transit_type(&view->moment->transits[index])).ink;
    return is_own(view, index) ? pen_line(ink, 2.5) : (struct pen){.ink = ink, .width = 1, .alpha = 0.5};
}

/* Where the user's last request has been. A cross stays where one of its messages was lost. Lines between cards run
 * below them, and a user's way to a node in the same card would only strike through its texts. */
void stage_draw_trail(struct stage_cluster *it, bool is_on_top) {
    const struct stage_extras *extras = it->view->extras;
    for (uint32_t i = 0; extras != NULL && it->view->line == NULL && i < extras->trail_count; i++) {
        const struct message_transit *transit = &extras->trail[i];
        if (stage_index_of(it, transit->from) == it->count && stage_index_of(it, transit->to) == it->count) {
            continue;
        }
        struct wall_end from = end_of(it, transit->from, transit->to), to = end_of(it, transit->to, transit->from);
        const bool is_local = from.place == to.place, has_user = from.is_user || to.is_user;
        if (is_local && has_user && transit->fate == FATE_ARRIVES) {
            continue;
        }
        if (!is_local && has_user) {
            struct wall_end *user = from.is_user ? &from : &to;
            user->at = it->map.places[user->place].at;
        }
        const struct time_series course = course_between(it, transit, from, to);
        if (is_local == is_on_top) {
            way_draw(it->view->canvas, &it->map, it->area, &course.way, course.reach,
                     (struct pen){extras->trail_ink, 2, 0.8, 0});
        }
        if (course.reach < 1 && is_on_top) {
            cross_draw(it->view->canvas, way_point(&it->map, it->area, &course.way, course.reach), 4,
                       pen_line(INK_TEXT, 2));
        }
    }
}

void stage_draw_message_lines(struct stage_cluster *it) {
    const struct stage_view *view = it->view;
    const uint32_t step = count_shown(it) / MOST_DRAWN + 1;
    for (uint32_t i = 0; i < view->moment->transit_count; i++) {
        if ((i % step == 0 || is_own(view, i)) && is_shown(it, i)) {
            const struct time_series course = course_of_message(it, &view->moment->transits[i]);
            way_draw(view->canvas, &it->map, it->area, &course.way, course.reach, line_pen(view, i));
        }
    }
}

/* Its name, on a rounded label that points where it goes. False: there is no room. */
static bool draw_name(const struct stage_view *view, const struct stage_cluster *it, struct point heading,
                      const char *type, struct rect *box) {
    const struct message_look look = message_look_of(view->facts, type);
    const struct point at = {box->x + box->width / 2, box->y + box->height / 2};
    const struct phrase words = message_name(type);
    const char *name = words.text;
    const double width = canvas_measure(view->canvas, TYPE_AXIS, name) + 22;
    const struct rect pill = {at.x - width / 2, at.y - 9, width, 18};
    if (!rect_contains(it->area, pill) || !stage_is_free(view->canvas, pill)) {
        return false;
    }
    for (uint32_t i = 0; i < it->count; i++) {
        const struct point node = map_on_canvas(it->area, it->ends[i].at);
        const double radius = it->map.radius;
        if (rect_overlaps(pill, (struct rect){node.x - radius, node.y - radius, 2 * radius, 2 * radius})) {
            return false;
        }
    }
    const double length = fmax(hypot(heading.x, heading.y), 1e-6);
    const double x = heading.x / length * 4, y = heading.y / length * 4;
    const struct point tip = {pill.x + 9, at.y};
    const struct point arrow[] = {
        {tip.x + x, tip.y + y}, {tip.x - x - y * 0.8, tip.y - y + x * 0.8}, {tip.x - x + y * 0.8, tip.y - y - x * 0.8}};
    canvas_rounded(view->canvas, pill, 9, pen_fill(INK_PAPER, 1));
    canvas_rounded(view->canvas, pill, 9, pen_fill(look.ink, look.is_hollow ? 0.06 : 0.25));
    canvas_rounded(view->canvas, pill, 9, pen_line(look.ink, 1));
    canvas_path(view->canvas, arrow, 3, true, pen_fill(look.ink, 1));
    canvas_text(view->canvas, pill.x + 16, at.y, ANCHOR_START, TYPE_AXIS, INK_TEXT, name);
    *box = pill;
    return true;
}

/* Returns false if it is a dot without a name. */
static bool draw_message(struct stage_cluster *it, uint32_t index, bool is_named) {
    const struct stage_view *view = it->view;
    const struct message_transit *transit = &view->moment->transits[index];
    const struct time_series course = course_of_message(it, transit);
    const double passed = (double)(view->moment->at - transit->sent) / fmax((double)(transit->ends - transit->sent), 1);
    const double share = fmin(course.start + (course.end - course.start) * fmin(fmax(passed, 0), 1), course.reach);
    const struct point at = way_point(&it->map, it->area, &course.way, share);
    const struct point ahead = way_point(&it->map, it->area, &course.way, share + 0.01);
    struct rect box = {at.x - 8, at.y - 8, 16, 16};
    if (course.reach < 1 && share >= course.reach) {
        cross_draw(view->canvas, at, 5, is_dimmed(view, index) ? pen_line(INK_LINE, 1) : pen_line(INK_VERMILION, 2));
        return true;
    }
    const struct canvas_target *below = canvas_target_at(view->canvas, at.x, at.y);
    if (below != NULL && below->kind == TARGET_SEND) {
        return true; /* it passes behind the button */
    }
    is_named =
        is_named && draw_name(view, it, (struct point){ahead.x - at.x, ahead.y - at.y}, transit_type(transit), &box);
    if (!is_named) {
        if (!stage_is_free(view->canvas, (struct rect){at.x - 3, at.y - 3, 6, 6})) {
            return true; /* it passes behind a text */
        }
        const double radius = fmin(fmax(it->map.radius / 4, 2.5), 5);
        if (is_dimmed(view, index)) {
            canvas_circle(view->canvas, at.x, at.y, radius * 0.6, pen_fill(INK_FAINT, 0.25));
        } else {
            message_dot(view->canvas, at.x, at.y, is_own(view, index) ? radius * 1.5 : radius,
                        message_look_of(view->facts, transit_type(transit)));
        }
    }
    canvas_target(view->canvas,
                  &(struct canvas_target){
                      .rect = box, .kind = TARGET_MESSAGE, .node = transit->to, .at = transit->ends, .until = index});
    return is_named;
}

void stage_draw_messages(struct stage_cluster *it, struct rect *foot) {
    const struct stage_view *view = it->view;
    const uint32_t step = count_shown(it) / MOST_DRAWN + 1;
    const bool has_names = view->is_own == NULL && count_shown(it) <= MOST_NAMED;
    struct message_transit *shown = memory_new(view->moment->transit_count, sizeof *shown);
    uint32_t count = 0;
    bool needs_key = false;
    for (int turn = 0; turn < 2; turn++) { /* the user's own are on top */
        for (uint32_t i = 0; i < view->moment->transit_count; i++) {
            if (is_own(view, i) != (turn == 1) || !is_shown(it, i)) {
                continue;
            }
            shown[count++] = view->moment->transits[i];
            if (turn == 1 || i % step == 0) {
                needs_key |= !draw_message(it, i, (has_names || turn == 1) && it->map.radius >= 12);
            }
        }
    }
    struct message_key key = message_key_of(view->facts, shown, count);
    const double width = needs_key ? message_key_fit(view->canvas, &key, foot->width) : 0;
    if (needs_key && key.type_count > 0) {
        message_key_draw(view->canvas, &key, foot->x + foot->width - width, foot->y + foot->height - 7);
        foot->width -= width + 16;
    }
    free(shown);
}
