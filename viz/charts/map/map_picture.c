#include "viz/charts/map/map_picture.h"

#include "sim/base/memory.h"
#include "sim/scenario/regions.h"
#include "viz/charts/cluster/cluster_view_internal.h"
#include "viz/charts/map/map.h"
#include "viz/charts/map/map_wall.h"
#include "viz/charts/message_key.h"
#include "viz/charts/node_mark.h"
#include "viz/charts/stage/stage_internal.h"
#include "viz/run/message_names.h"

#include <assert.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static_assert(MOST_PLACES <= 32 && MAP_MOST_NODES <= 64, "a set of places has 32 bits, and one of nodes 64");

enum {
    FOOT = 22,
    LEAST_WIDTH = 280,
    LEAST_HEIGHT = 190,
    ROOM_FOR_PLACE = 11000,
    ROOM_FOR_NODE = 1500,
    MOST_DRAWN = 80,
    LEAST_NAME_WIDTH = 92,
    MOST_NAME_WIDTH = 120
};

struct sheet {
    const struct stage_view *view;
    struct rect area;
    struct map map;
    uint32_t regions[MOST_PLACES]; /* by place */
    node_id nodes[MAP_MOST_NODES]; /* those that are shown */
    uint32_t node_count;
    struct walls walls;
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

/* Its place is MOST_PLACES if it is not shown. */
static struct wall_end spot_of(const struct sheet *sheet, node_id endpoint) {
    const struct facts *facts = sheet->view->facts;
    for (uint32_t i = 0; i < sheet->node_count; i++) {
        if (sheet->nodes[i] == endpoint) {
            const uint32_t place = place_of_region_index(sheet, facts->nodes[endpoint].region);
            return (struct wall_end){.place = place,
                                     .at = map_node_point(&sheet->map, 0, place, sheet->map.rank[0][i])};
        }
    }
    const uint32_t client = endpoint - facts->node_count;
    struct wall_end user = {.place = MOST_PLACES, .is_user = true};
    if (endpoint >= facts->node_count && client < facts->client_count && facts->client_regions != NULL) {
        user.place = place_of_region_index(sheet, facts->client_regions[client]);
    }
    if (user.place != MOST_PLACES) {
        user.at = map_user_point(&sheet->map, user.place);
    }
    return user;
}

static struct point on_canvas(const struct sheet *sheet, struct point at) {
    return (struct point){sheet->area.x + at.x, sheet->area.y + at.y};
}

/* The room for a name at each node; 0: the map is too crowded for that. */
static double choose_name_width(const struct sheet *sheet) {
    const struct stage_view *view = sheet->view;
    double width = LEAST_NAME_WIDTH;
    for (uint32_t i = 0; i < sheet->node_count; i++) {
        width =
            fmax(width, canvas_measure(view->canvas, TYPE_STRONG, fact_node_name(view->facts, sheet->nodes[i])) + 12);
        if (sheet->map.rank[0][i] >= MAP_NODES_IN_ROW) {
            return 0;
        }
    }
    const double rows = sheet->area.height >= 420 ? 1.6 : 1;
    const bool fits = (sheet->node_count + 0.4 * sheet->map.count) * width <= rows * sheet->area.width;
    return fits && width <= MOST_NAME_WIDTH && sheet->area.width >= 4 * width ? width : 0;
}

/* ---- Partitions ---- */

static bool is_active(const struct sheet *sheet, const struct fact_fault *fault) {
    const sim_time now = sheet->view->moment->at;
    return fault->from <= now && (now < fault->until || fault->until == sheet->view->facts->duration);
}

/* A user is behind the wall if the first client of its place cannot reach the other side. */
static void add_wall(struct sheet *sheet, const struct fact_fault *fault) {
    const struct facts *facts = sheet->view->facts;
    struct wall_end ends[WALL_MOST_ENDS];
    uint64_t among = 0, behind;
    uint32_t count = 0, has_user = 0;
    for (uint32_t i = 0; i < sheet->node_count; i++) {
        among |= UINT64_C(1) << sheet->nodes[i];
    }
    if (!fact_makes_sides(fault, among, &behind)) {
        return;
    }
    for (; count < sheet->node_count; count++) {
        ends[count] = spot_of(sheet, sheet->nodes[count]);
        ends[count].is_behind = (behind >> sheet->nodes[count] & 1) != 0;
    }
    for (uint32_t client = 0; client < facts->client_count && facts->client_regions != NULL; client++) {
        if (client > 0 && facts->client_regions[client] == facts->client_regions[client - 1]) {
            continue;
        }
        struct wall_end user = spot_of(sheet, facts->node_count + client);
        if (user.place != MOST_PLACES && (has_user >> user.place & 1) == 0) {
            has_user |= 1u << user.place;
            user.is_behind = fault->client_cuts != NULL && (fault->client_cuts[client] & among & ~behind) != 0;
            ends[count++] = user;
        }
    }
    walls_add(&sheet->walls, ends, count);
}

/* A cut link that no wall accounts for has a cross. */
static void draw_partitions(struct sheet *sheet) {
    const struct stage_view *view = sheet->view;
    const struct moment *moment = view->moment;
    for (const struct fact_fault *it = view->facts->faults; it < view->facts->faults + view->facts->fault_count; it++) {
        if (it->cuts != NULL && is_active(sheet, it)) {
            add_wall(sheet, it);
        }
    }
    for (uint32_t i = 0; i < sheet->walls.count; i++) {
        walls_draw(view->canvas, &sheet->walls, i, sheet->area, pen_line(INK_VERMILION, 3),
                   (struct canvas_target){.kind = TARGET_WALL});
    }
    for (uint32_t a = 0; a < sheet->node_count && moment->cuts != NULL; a++) {
        for (uint32_t b = 0; b < a; b++) {
            const size_t one = sheet->nodes[a], other = sheet->nodes[b];
            if (!moment->cuts[one * moment->node_count + other] && !moment->cuts[other * moment->node_count + one]) {
                continue;
            }
            const struct way way =
                walls_way(&sheet->walls, spot_of(sheet, sheet->nodes[a]), spot_of(sheet, sheet->nodes[b]));
            if (way.reach == 1) {
                way_draw(view->canvas, &sheet->map, sheet->area, &way, 1, (struct pen){INK_FAINT, 1.2, 0.5, 4});
                cross_draw(view->canvas, way_point(&sheet->map, sheet->area, &way, 0.5), 6, pen_line(INK_VERMILION, 3));
            }
        }
    }
}

/* ---- Messages ---- */

/* A message in flight when a partition begins is only lost later. Some partitions spare the clients. */
static bool is_stopped(const struct sheet *sheet, const struct message_transit *transit) {
    const struct facts *facts = sheet->view->facts;
    const node_id node = transit->from < transit->to ? transit->from : transit->to;
    const node_id other = transit->from < transit->to ? transit->to : transit->from;
    if (transit->fate == FATE_LOST_ON_THE_WAY || other < facts->node_count) {
        return true;
    }
    for (const struct fact_fault *it = facts->faults; it < facts->faults + facts->fault_count; it++) {
        if (it->client_cuts != NULL && is_active(sheet, it) && node < facts->node_count &&
            (it->client_cuts[other - facts->node_count] >> node & 1) != 0) {
            return true;
        }
    }
    return false;
}

static void draw_message(struct sheet *sheet, const struct message_key *key, uint32_t index) {
    const struct stage_view *view = sheet->view;
    const struct message_transit *transit = &view->moment->transits[index];
    const struct wall_end from = spot_of(sheet, transit->from), to = spot_of(sheet, transit->to);
    if (from.place == MOST_PLACES || to.place == MOST_PLACES) {
        return;
    }
    const bool is_own = view->is_own != NULL && view->is_own[index], is_dimmed = view->is_own != NULL && !is_own;
    const struct way way = walls_way(&sheet->walls, from, to);
    struct message_look look = message_key_look(key, transit->type);
    double reach = transit->fate == FATE_LOST_ON_THE_WAY ? 0.5 : 1;
    if (way.reach < 1 && is_stopped(sheet, transit)) {
        reach = way.reach;
    }
    look.ink = is_dimmed ? INK_LINE : look.ink;
    way_draw(view->canvas, &sheet->map, sheet->area, &way, reach,
             (struct pen){look.ink, is_own ? 2.5 : 1, is_own ? 1 : 0.4, 0});
    const double passed = (double)(view->moment->at - transit->sent) / fmax((double)(transit->ends - transit->sent), 1);
    const struct point at = way_point(&sheet->map, sheet->area, &way, fmin(passed, reach));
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

static void draw_messages(struct sheet *sheet) {
    const struct stage_view *view = sheet->view;
    struct message_transit *shown = memory_new(view->moment->transit_count, sizeof *shown);
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->moment->transit_count; i++) {
        if (stage_shows_message(view, i)) {
            shown[count++] = view->moment->transits[i];
        }
    }
    struct message_key key = message_key_of(view->facts, shown, count);
    free(shown);
    message_key_fit(view->canvas, &key, sheet->area.width);
    for (uint32_t i = 0, number = 0; i < view->moment->transit_count; i++) {
        const bool is_own = view->is_own != NULL && view->is_own[i];
        if (stage_shows_message(view, i) && (number++ % (count / MOST_DRAWN + 1) == 0 || is_own)) {
            draw_message(sheet, &key, i);
        }
    }
    message_key_draw(view->canvas, &key, sheet->area.x, sheet->area.y + sheet->area.height + FOOT / 2.0 + 2);
}

/* ---- Nodes ---- */

/* As in the race, a number in a node is a value. A node without one may show the first letters of its system. */
static void draw_node(const struct sheet *sheet, node_id id) {
    const struct stage_view *view = sheet->view;
    const struct wall_end spot = spot_of(sheet, id);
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
    canvas_hover(view->canvas, box, "%s", fact_node_name(view->facts, id));
    canvas_target(view->canvas, &(struct canvas_target){.rect = box, .kind = TARGET_NODE, .node = id});
}

/* "leader · term 3"; "": there is nothing to say. */
static struct phrase role_of(const struct stage_view *view, node_id id) {
    const struct moment_node *node = &view->moment->nodes[id];
    if (!node->look.is_up || node->look.is_paused) {
        return phrase_of("%s", node->look.is_up ? "paused" : "down");
    }
    if (node->look.role == ROLE_NONE) {
        return (struct phrase){""};
    }
    return phrase_of("%s · %s %" PRIu64, cluster_role_name(node->look.role), fact_round_name(view->facts, id),
                     node->term);
}

static void draw_name(const struct sheet *sheet, double x, uint32_t place, const char *name) {
    const struct point top = on_canvas(sheet, (struct point){x, sheet->map.places[place].box.y + 10});
    stage_draw_label(sheet->view->canvas, sheet->area,
                     (struct stage_label){top, ANCHOR_MIDDLE, TYPE_STRONG, INK_TEXT, true}, name);
}

static void name_node(const struct sheet *sheet, node_id id) {
    const struct stage_view *view = sheet->view;
    const struct wall_end spot = spot_of(sheet, id);
    const struct point below = on_canvas(sheet, (struct point){spot.at.x, spot.at.y + sheet->map.radius + 13});
    const struct stage_label label = {below, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT, true};
    draw_name(sheet, spot.at.x, spot.place, fact_node_name(view->facts, id));
    if (!stage_draw_label(view->canvas, sheet->area, label, role_of(view, id).text)) {
        stage_draw_label(view->canvas, sheet->area, label, cluster_role_name(view->moment->nodes[id].look.role));
    }
}

/* The notes of the nodes, and their roles if these do not stand at the nodes. Lines that find no room below the place
 * are left out. */
static void draw_states(const struct sheet *sheet, uint32_t place) {
    const struct stage_view *view = sheet->view;
    const struct map_place *it = &sheet->map.places[place];
    const struct point below = {it->box.x + it->box.width / 2, it->box.y + it->box.height + 17};
    struct stage_label label = {on_canvas(sheet, below), ANCHOR_MIDDLE, TYPE_AXIS, INK_TEXT, true};
    for (uint32_t i = 0; i < sheet->node_count && it->nodes[0] <= MAP_NODES_IN_ROW; i++) {
        const node_id id = sheet->nodes[i];
        if (view->facts->nodes[id].region != sheet->regions[place]) {
            continue;
        }
        const char *name = fact_node_name(view->facts, id);
        const bool is_named = strcmp(name, it->label) == 0;
        const struct phrase role = role_of(view, id);
        label.ink = INK_TEXT;
        if (sheet->map.name_width == 0) {
            const struct phrase state =
                is_named ? role : phrase_of("%s%s%s", name, role.text[0] != '\0' ? " · " : "", role.text);
            label.at.y += stage_draw_label(view->canvas, sheet->area, label, state.text) ? STAGE_LINE : 0;
        }
        struct phrase note = view->stage != NULL ? stage_node_note(view, id, &label.ink) : (struct phrase){""};
        if (note.text[0] != '\0' && !is_named && sheet->map.name_width > 0) {
            note = phrase_of("%s: %s", name, note.text);
        }
        label.at.y += stage_draw_label(view->canvas, sheet->area, label, note.text) ? STAGE_LINE : 0;
    }
}

static void draw_places(const struct sheet *sheet) {
    struct canvas *canvas = sheet->view->canvas;
    for (uint32_t i = 0; i < sheet->node_count && sheet->map.name_width > 0; i++) {
        name_node(sheet, sheet->nodes[i]);
    }
    for (uint32_t place = 0; place < sheet->map.count; place++) {
        const struct map_place *it = &sheet->map.places[place];
        if (sheet->map.name_width == 0 || it->nodes[0] == 0) {
            draw_name(sheet, it->at.x, place, it->label);
        }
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
        sheet->map.name_width = choose_name_width(sheet);
        sheet->walls.map = &sheet->map;
        map_lay_out(&sheet->map, view->canvas, sheet->area.width, sheet->area.height);
        land_draw(view->canvas, &sheet->map, sheet->area);
        draw_partitions(sheet);
        draw_messages(sheet);
        draw_places(sheet);
    }
    walls_free(&sheet->walls);
    free(sheet);
    return fits;
}
