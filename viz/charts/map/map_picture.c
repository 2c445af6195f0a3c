#include "viz/charts/map/map_picture.h"

#include "sim/base/memory.h"
#include "sim/scenario/regions.h"
#include "viz/charts/cluster/cluster_view_internal.h"
#include "viz/charts/map/map.h"
#include "viz/charts/map/map_wall.h"
#include "viz/charts/message_key.h"
#include "viz/charts/node_mark.h"
#include "viz/charts/stage/stage_internal.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    FOOT = 22,
    LEAST_WIDTH = 280,
    LEAST_HEIGHT = 190,
    ROOM_FOR_PLACE = 11000,
    ROOM_FOR_NODE = 1500,
    MOST_DRAWN = 80
};

struct sheet {
    const struct stage_view *view;
    struct rect area;
    struct map map;
    uint32_t regions[MOST_PLACES]; /* by place */
    node_id nodes[MAP_MOST_NODES]; /* those that are shown */
    uint32_t node_count;
    struct wall wall;
};

/* ---- Places ---- */

/* MOST_PLACES: the region is not on the map. */
static uint32_t place_of_region_index(const struct sheet *sheet, uint32_t region) {
    for (uint32_t place = 0; place < sheet->map.count; place++) {
        if (sheet->regions[place] == region) {
            return place;
        }
    }
    return MOST_PLACES;
}

/* NULL: there is no room for another. */
static struct map_place *add_place(struct sheet *sheet, uint32_t region) {
    const struct facts *facts = sheet->view->facts;
    const uint32_t known = place_of_region_index(sheet, region);
    if (known != MOST_PLACES) {
        return &sheet->map.places[known];
    }
    if (region == CONFIG_NO_REGION || sheet->map.count == MOST_PLACES) {
        return NULL;
    }
    const struct region_location *location = facts->network != NULL ? region_location(facts->network, region) : NULL;
    struct map_place *place = &sheet->map.places[sheet->map.count];
    sheet->regions[sheet->map.count++] = region;
    snprintf(place->label, sizeof place->label, "%.*s", NAME_BYTES - 1, facts->regions[region]);
    if (location != NULL) {
        place->has_location = true;
        place->location = location->at;
    }
    return place;
}

static bool add_places(struct sheet *sheet, uint32_t system) {
    const struct facts *facts = sheet->view->facts;
    for (node_id id = 0; id < facts->node_count; id++) {
        if (system != CLUSTER_VIEW_ALL && facts->nodes[id].system != system) {
            continue;
        }
        struct map_place *place = add_place(sheet, facts->nodes[id].region);
        if (place == NULL || sheet->node_count == MAP_MOST_NODES) {
            return false;
        }
        sheet->map.rank[0][sheet->node_count] = (uint8_t)place->nodes[0]++;
        sheet->nodes[sheet->node_count++] = id;
    }
    for (uint32_t i = 0; i < facts->client_count && facts->client_regions != NULL; i++) {
        struct map_place *place = add_place(sheet, facts->client_regions[i]);
        if (place != NULL) {
            place->clients[0]++;
        }
    }
    const sim_time *round_trips = facts->network != NULL ? facts->network->round_trip : NULL;
    for (uint32_t a = 0; a < sheet->map.count && round_trips != NULL; a++) {
        for (uint32_t b = 0; b < sheet->map.count; b++) {
            sheet->map.round_trips[0][a][b] = round_trips[sheet->regions[a] * facts->region_count + sheet->regions[b]];
        }
    }
    return sheet->node_count > 0;
}

/* Where an endpoint is, relative to the map. */
struct spot {
    uint32_t place; /* MOST_PLACES: it is not shown */
    struct point at;
};

static struct spot spot_of(const struct sheet *sheet, node_id endpoint) {
    const struct facts *facts = sheet->view->facts;
    for (uint32_t i = 0; i < sheet->node_count; i++) {
        if (sheet->nodes[i] == endpoint) {
            const uint32_t place = place_of_region_index(sheet, facts->nodes[endpoint].region);
            return (struct spot){place, map_node_point(&sheet->map, 0, place, sheet->map.rank[0][i])};
        }
    }
    const uint32_t client = endpoint - facts->node_count;
    if (endpoint < facts->node_count || client >= facts->client_count || facts->client_regions == NULL) {
        return (struct spot){.place = MOST_PLACES};
    }
    const uint32_t place = place_of_region_index(sheet, facts->client_regions[client]);
    return (struct spot){place, place != MOST_PLACES ? map_user_point(&sheet->map, place) : (struct point){0, 0}};
}

static struct point on_canvas(const struct sheet *sheet, struct point at) {
    return (struct point){sheet->area.x + at.x, sheet->area.y + at.y};
}

static struct point along(const struct sheet *sheet, struct spot from, struct spot to, double share) {
    return on_canvas(sheet, map_along(&sheet->map, from.place, to.place, from.at, to.at, share));
}

static void draw_way(const struct sheet *sheet, struct spot from, struct spot to, double reach, struct pen pen) {
    struct point curve[MAP_CURVE_POINTS];
    for (int i = 0; i < MAP_CURVE_POINTS; i++) {
        curve[i] = along(sheet, from, to, reach * i / (MAP_CURVE_POINTS - 1));
    }
    map_draw_way(sheet->view->canvas, &sheet->map, curve, pen);
}

/* ---- Partitions ---- */

static bool is_apart(const struct sheet *sheet, uint32_t a, uint32_t b) {
    const struct moment *moment = sheet->view->moment;
    const size_t one = sheet->nodes[a], other = sheet->nodes[b];
    return moment->cuts[one * moment->node_count + other] || moment->cuts[other * moment->node_count + one];
}

/* The smaller side is behind the wall. A user is on the side of the first node in its place. False: the cut links do
 * not make two sides. */
static bool find_wall(struct sheet *sheet) {
    uint32_t far = 0;
    for (uint32_t a = 0; a < sheet->node_count; a++) {
        far += is_apart(sheet, 0, a);
        for (uint32_t b = 0; b < a; b++) {
            if (is_apart(sheet, a, b) != (is_apart(sheet, 0, a) != is_apart(sheet, 0, b))) {
                return false;
            }
        }
    }
    for (uint32_t i = 0; i < sheet->node_count && far > 0; i++) {
        const struct spot spot = spot_of(sheet, sheet->nodes[i]);
        const bool is_behind = is_apart(sheet, 0, i) == (2 * far <= sheet->node_count);
        wall_add(&sheet->wall, on_canvas(sheet, spot.at), is_behind);
        if (sheet->map.rank[0][i] == 0 && sheet->map.places[spot.place].clients[0] > 0) {
            wall_add(&sheet->wall, on_canvas(sheet, map_user_point(&sheet->map, spot.place)), is_behind);
        }
    }
    return true;
}

static void draw_partition(struct sheet *sheet) {
    struct canvas *canvas = sheet->view->canvas;
    if (find_wall(sheet)) {
        wall_draw_line(canvas, &sheet->wall, sheet->area, (struct canvas_target){.kind = TARGET_WALL});
        return;
    }
    for (uint32_t a = 0; a < sheet->node_count; a++) {
        for (uint32_t b = 0; b < a; b++) {
            if (is_apart(sheet, a, b)) {
                const struct spot from = spot_of(sheet, sheet->nodes[a]), to = spot_of(sheet, sheet->nodes[b]);
                const struct point at = along(sheet, from, to, 0.5);
                draw_way(sheet, from, to, 1, (struct pen){INK_FAINT, 1.2, 0.5, 4});
                cross_draw(canvas, at, 6, pen_line(INK_VERMILION, 3));
            }
        }
    }
}

/* ---- Messages ---- */

static void draw_message(const struct sheet *sheet, const struct message_key *key, uint32_t index) {
    const struct stage_view *view = sheet->view;
    const struct message_transit *transit = &view->moment->transits[index];
    const struct spot from = spot_of(sheet, transit->from), to = spot_of(sheet, transit->to);
    if (from.place == MOST_PLACES || to.place == MOST_PLACES) {
        return;
    }
    const bool is_own = view->is_own != NULL && view->is_own[index], is_dimmed = view->is_own != NULL && !is_own;
    struct message_look look = message_key_look(key, transit->type);
    double reach = 1;
    look.ink = is_dimmed ? INK_LINE : look.ink;
    if (transit->fate == FATE_LOST_ON_THE_WAY) {
        reach = wall_crossing(&sheet->wall, &sheet->map, sheet->area, from.place, to.place, from.at, to.at);
    }
    draw_way(sheet, from, to, reach, (struct pen){look.ink, is_own ? 2.5 : 1, is_own ? 1 : 0.4, 0});
    const double passed = (double)(view->moment->at - transit->sent) / fmax((double)(transit->ends - transit->sent), 1);
    const struct point at = along(sheet, from, to, fmin(passed, reach));
    if (reach < 1 && passed >= reach) {
        cross_draw(view->canvas, at, 4, pen_line(is_dimmed ? INK_LINE : INK_TEXT, 2));
        return;
    }
    message_dot(view->canvas, at.x, at.y, is_own ? 6.5 : 4, look);
    canvas_target(view->canvas, &(struct canvas_target){.rect = {at.x - 8, at.y - 8, 16, 16},
                                                        .kind = view->stage != NULL ? TARGET_MESSAGE : TARGET_EVENT,
                                                        .node = transit->to,
                                                        .at = transit->ends,
                                                        .until = index});
}

static void draw_messages(const struct sheet *sheet) {
    const struct stage_view *view = sheet->view;
    const uint32_t count = view->moment->transit_count, step = count / MOST_DRAWN + 1;
    struct message_key key = message_key_of(view->facts, view->moment->transits, count);
    message_key_fit(view->canvas, &key, sheet->area.width);
    for (uint32_t i = 0; i < count; i++) {
        if (i % step == 0 || (view->is_own != NULL && view->is_own[i])) {
            draw_message(sheet, &key, i);
        }
    }
    message_key_draw(view->canvas, &key, sheet->area.x, sheet->area.y + sheet->area.height + FOOT / 2.0 + 2);
}

/* ---- Nodes ---- */

/* As in the race, a number in a node is a value. A node without one may show the first letters of its system. */
static void draw_node(const struct sheet *sheet, node_id id) {
    const struct stage_view *view = sheet->view;
    const struct spot spot = spot_of(sheet, id);
    const struct point at = on_canvas(sheet, spot.at);
    const double radius = map_node_radius(&sheet->map, spot.place) - 2;
    if (view->stage != NULL) {
        stage_draw_node(view, id, at, radius, false);
        return;
    }
    const struct rect box = {at.x - radius, at.y - radius, 2 * radius, 2 * radius};
    const char *system = view->facts->systems[view->facts->nodes[id].system];
    const struct phrase letters = node_mark_letters(view->canvas, radius, system);
    const struct node_mark mark = {.look = view->moment->nodes[id].look,
                                   .text = view->facts->system_count > 1 ? letters.text : NULL};
    canvas_circle(view->canvas, at.x, at.y, radius, pen_fill(INK_PAPER, 1));
    node_mark_draw(view->canvas, at, radius, &mark, 1);
    canvas_hover(view->canvas, box, "%s", view->facts->nodes[id].name);
    canvas_target(view->canvas, &(struct canvas_target){.rect = box, .kind = TARGET_NODE, .node = id});
}

/* "store/2 · leader · term 3" */
static struct phrase state_of(const struct stage_view *view, node_id id) {
    const struct moment_node *node = &view->moment->nodes[id];
    const char *name = view->facts->nodes[id].name;
    if (!node->look.is_up || node->look.is_paused) {
        return phrase_of("%s · %s", name, node->look.is_up ? "paused" : "down");
    }
    if (node->look.role == ROLE_NONE) {
        return phrase_of("%s", name);
    }
    return phrase_of("%s · %s · %s %" PRIu64, name, cluster_role_name(node->look.role),
                     fact_round_name(view->facts, id), node->term);
}

/* Lines that find no room below the place are left out. */
static void draw_states(const struct sheet *sheet, uint32_t place) {
    const struct stage_view *view = sheet->view;
    const struct rect box = sheet->map.places[place].box;
    struct stage_label label = {on_canvas(sheet, (struct point){box.x + box.width / 2, box.y + box.height + 8}),
                                ANCHOR_MIDDLE, TYPE_AXIS, INK_TEXT, true};
    for (uint32_t i = 0; i < sheet->node_count && sheet->map.places[place].nodes[0] <= 3; i++) {
        const node_id id = sheet->nodes[i];
        if (view->facts->nodes[id].region != sheet->regions[place]) {
            continue;
        }
        label.ink = INK_TEXT;
        if (!stage_draw_label(view->canvas, sheet->area, label, state_of(view, id).text)) {
            stage_draw_label(view->canvas, sheet->area, label, view->facts->nodes[id].name);
        }
        label.at.y += STAGE_LINE;
        const struct phrase note = view->stage != NULL ? stage_node_note(view, id, &label.ink) : (struct phrase){""};
        label.at.y += stage_draw_label(view->canvas, sheet->area, label, note.text) ? STAGE_LINE : 0;
    }
}

static void draw_places(const struct sheet *sheet) {
    struct canvas *canvas = sheet->view->canvas;
    for (uint32_t place = 0; place < sheet->map.count; place++) {
        const struct map_place *it = &sheet->map.places[place];
        const struct point top = on_canvas(sheet, (struct point){it->box.x + it->box.width / 2, it->box.y + 4});
        const struct rect room = {sheet->area.x, sheet->area.y - 4, sheet->area.width, sheet->area.height};
        stage_draw_label(canvas, room, (struct stage_label){top, ANCHOR_MIDDLE, TYPE_STRONG, INK_TEXT, true},
                         it->label);
        if (it->clients[0] > 0) {
            const struct rect user = map_draw_user(canvas, on_canvas(sheet, map_user_point(&sheet->map, place)));
            canvas_target(canvas,
                          &(struct canvas_target){
                              .rect = user, .kind = TARGET_USER, .node = sheet->nodes[0], .at = sheet->regions[place]});
        }
    }
    for (uint32_t i = sheet->node_count; i-- > 0;) { /* a crown reaches over the next node */
        draw_node(sheet, sheet->nodes[i]);
    }
    for (uint32_t place = 0; place < sheet->map.count; place++) {
        draw_states(sheet, place);
    }
}

/* ---- The whole ---- */

bool map_picture_draw(const struct stage_view *view, uint32_t system, struct rect area) {
    if (view->facts->region_count == 0 || area.width < LEAST_WIDTH || area.height < LEAST_HEIGHT) {
        return false;
    }
    struct sheet *sheet = memory_new(1, sizeof *sheet);
    sheet->view = view;
    sheet->area = (struct rect){area.x, area.y, area.width, area.height - FOOT};
    const bool fits = add_places(sheet, system) &&
                      sheet->map.count * ROOM_FOR_PLACE + sheet->node_count * ROOM_FOR_NODE <= area.width * area.height;
    if (fits) {
        map_lay_out(&sheet->map, view->canvas, sheet->area.width, sheet->area.height);
        land_draw(view->canvas, &sheet->map, sheet->area);
        if (view->moment->cuts != NULL) {
            draw_partition(sheet);
        }
        draw_messages(sheet);
        draw_places(sheet);
    }
    free(sheet);
    return fits;
}
