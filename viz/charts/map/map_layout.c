/* The cards of a race stand where they are on the earth, as long as each fits there. Other cards stand on a ring.
 * Links bend around them. */
#include "viz/charts/map/land.h"
#include "viz/charts/map/map.h"

#include <math.h>

enum {
    LEAST_SPAN_DEGREES = 44,  /* the land is too coarse for a closer view */
    WRAPS_FROM_DEGREES = 240, /* the other way round is at most half as long */
    ROUNDS = 200,
    LABEL_WIDTH = 58,
    LABEL_HEIGHT = 22
};

/* ---- First positions ---- */

struct coordinates map_coordinates(const struct projection *projection, struct point at) {
    return (struct coordinates){projection->north - at.y / projection->y_scale,
                                projection->west + at.x / projection->x_scale};
}

static double east_of(double west, double longitude) {
    return fmod(longitude - west + 720, 360);
}

/* The westernmost longitude of the narrowest view. The usual view, with the Atlantic in it, wins if it is not much
 * wider. */
static double choose_west(const struct map *map, double *span) {
    const double pacific_penalty = 70;
    double best = 0, least = INFINITY;
    for (const struct map_place *first = map->places; first < map->places + map->count; first++) {
        double width = 0;
        for (const struct map_place *it = map->places; it < map->places + map->count; it++) {
            width = fmax(width, east_of(first->location.longitude, it->location.longitude));
        }
        const double cost = width + (first->location.longitude + width > 180 ? pacific_penalty : 0);
        if (cost < least) {
            least = cost;
            best = first->location.longitude;
            *span = width;
        }
    }
    return best;
}

static void project(struct map *map, struct rect room) {
    double span = 0, south = 90, north = -90;
    const double west = choose_west(map, &span);
    for (const struct map_place *it = map->places; it < map->places + map->count; it++) {
        south = fmin(south, it->location.latitude);
        north = fmax(north, it->location.latitude);
    }
    const double middle = (north + south) / 2;
    const double stretch = span > 120 ? 1.2 : fmin(1 / cos(middle * M_PI / 180), 1.6);
    const double x_scale = fmin(fmin(room.width / fmax(span, 1), map->width / LEAST_SPAN_DEGREES),
                                room.height / fmax(north - south, 1) / stretch);
    const double y_scale = x_scale * stretch;
    /* The places are in the middle, unless that would show more of the empty Arctic. */
    const double centred = middle + (room.y + room.height / 2) / y_scale;
    const double highest = fmax(LAND_NORTHMOST, north + room.y / y_scale);
    const bool is_crowded = map->count > MAP_FEW_PLACES && map->height > map->width; /* they spread both ways */
    const double top = is_crowded ? centred : fmin(centred, highest);
    map->projection = (struct projection){west + span / 2 - map->width / 2 / x_scale, top, x_scale, y_scale};
    for (struct map_place *it = map->places; it < map->places + map->count; it++) {
        const double east = west + east_of(west, it->location.longitude) - map->projection.west;
        it->at = it->on_earth = (struct point){east * x_scale, (top - it->location.latitude) * y_scale};
    }
}

/* ---- Making room ---- */

/* Returns whether they overlapped. */
static bool push_apart(struct map_place *one, struct map_place *other, struct point gap) {
    const double x = other->at.x - one->at.x;
    const double y = other->at.y + other->box.y + other->box.height / 2 - one->at.y - one->box.y - one->box.height / 2;
    const double across = (one->box.width + other->box.width) / 2 + gap.x - fabs(x);
    const double down = (one->box.height + other->box.height) / 2 + gap.y - fabs(y);
    if (across <= 0 || down <= 0) {
        return false;
    }
    const double distance = hypot(x, y), step = fmin(fmin(across, down) / 2 + 0.1, 3);
    const struct point move =
        distance > 0 ? (struct point){x / distance * step, y / distance * step} : (struct point){1, 0};
    one->at = (struct point){one->at.x - move.x, one->at.y - move.y};
    other->at = (struct point){other->at.x + move.x, other->at.y + move.y};
    return true;
}

/* Returns whether the cards stand apart. Few places leave room for the round trip between them. */
static bool spread(struct map *map) {
    const struct point gap = {map->count > MAP_FEW_PLACES ? 18 : fmin(map->width * 0.1, 64), MAP_ANSWER_HEIGHT};
    bool has_moved = true;
    for (uint32_t round = 0; round < ROUNDS && has_moved; round++) {
        has_moved = false;
        for (uint32_t a = 0; a < map->count; a++) {
            for (uint32_t b = a + 1; b < map->count; b++) {
                has_moved = push_apart(&map->places[a], &map->places[b], gap) || has_moved;
            }
        }
        for (struct map_place *it = map->places; it < map->places + map->count; it++) {
            it->at.x = fmax(fmin(it->at.x, map->width - it->box.width / 2), it->box.width / 2);
            it->at.y = fmax(fmin(it->at.y, map->height - MAP_ANSWER_HEIGHT - it->box.height - it->box.y), -it->box.y);
        }
    }
    return !has_moved;
}

/* ---- Links ---- */

static struct point on_parabola(struct point from, struct point middle, struct point to, double share) {
    const double bulge = 4 * share * (1 - share);
    return (struct point){from.x + (to.x - from.x) * share + (middle.x - (from.x + to.x) / 2) * bulge,
                          from.y + (to.y - from.y) * share + (middle.y - (from.y + to.y) / 2) * bulge};
}

struct point map_along(const struct map *map, uint32_t a, uint32_t b, struct point from, struct point to,
                       double share) {
    if (a != b && map->links[a][b].wraps) {
        const double beyond = to.x + (to.x < from.x ? map->width : -map->width);
        return (struct point){fmod(from.x + (beyond - from.x) * share + map->width, map->width),
                              from.y + (to.y - from.y) * share};
    }
    struct point middle = {(from.x + to.x) / 2, (from.y + to.y) / 2};
    const struct point one = map->places[a].at, other = map->places[b].at;
    if (a != b) {
        middle.x += map->links[a][b].middle.x - (one.x + other.x) / 2;
        middle.y += map->links[a][b].middle.y - (one.y + other.y) / 2;
    }
    /* A level way arches over the other nodes of its row. */
    const bool passes_node = a == b ? fabs(to.x - from.x) > 1.5 * map_node_cell(map, a, from).width
                                    : (from.x - one.x) * (to.x - from.x) < 0 || (to.x - other.x) * (to.x - from.x) > 0;
    if (passes_node && !map->is_ring && fabs(from.y - middle.y) < map->radius) {
        middle.y -= map->radius + (a == b ? 12 : 28);
    }
    if (a == b && !map->is_ring && !map->is_race && from.x == to.x) { /* around the names in a column */
        middle.x += copysign(fmin(fabs(to.y - from.y) * 0.4, 90), map->width / 2 - from.x);
    }
    return on_parabola(from, middle, to, share);
}

static struct rect with_answer(const struct map_place *place) {
    const struct rect box = place->box;
    return (struct rect){box.x - 6, box.y, box.width + 12, box.height + MAP_ANSWER_HEIGHT};
}

/* How badly a link with this middle runs through other places, or leaves the map. */
static double crossing_cost(const struct map *map, uint32_t a, uint32_t b, struct point middle) {
    enum { SAMPLES = 24 };
    double cost = 0;
    for (uint32_t i = 1; i < SAMPLES; i++) {
        const struct point at = on_parabola(map->places[a].at, middle, map->places[b].at, (double)i / SAMPLES);
        const struct rect spot = {at.x - 8, at.y - 8, 16, 16};
        cost += !rect_contains((struct rect){0, 0, map->width, map->height}, spot);
        for (uint32_t k = 0; k < map->count; k++) {
            cost += k != a && k != b && rect_overlaps(with_answer(&map->places[k]), spot);
        }
    }
    return cost;
}

static struct rect label_box(struct point at) {
    return (struct rect){at.x - LABEL_WIDTH / 2.0, at.y - LABEL_HEIGHT / 2.0, LABEL_WIDTH, LABEL_HEIGHT};
}

/* The links are made in the order of `b`, and then of `a`. */
static double label_cost(const struct map *map, uint32_t a, uint32_t b, struct point at) {
    double cost = 0;
    for (uint32_t k = 0; k < map->count; k++) {
        cost += 3 * rect_overlaps(map->places[k].box, label_box(at));
        cost += map->is_race && rect_overlaps(with_answer(&map->places[k]), label_box(at));
    }
    for (uint32_t y = 0; y <= b; y++) {
        for (uint32_t x = 0; x < (y < b ? y : a); x++) {
            const bool is_shown_too = map->count <= MAP_FEW_PLACES || x == a || x == b || y == a || y == b;
            cost += 2 * (is_shown_too && rect_overlaps(label_box(map->links[x][y].label), label_box(at)));
        }
    }
    return cost;
}

static void make_link(struct map *map, uint32_t a, uint32_t b) {
    static const double bends[] = {0, 0.07, -0.07, 0.14, -0.14, 0.22, -0.22, 0.3, -0.3, 0.4, -0.4};
    static const double shares[] = {0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74};
    const struct point from = map->places[a].at, to = map->places[b].at;
    const double upwards = to.x >= from.x ? 1 : -1;
    double least = INFINITY;
    if (map->projection.x_scale > 0 &&
        fabs(map->places[a].on_earth.x - map->places[b].on_earth.x) > WRAPS_FROM_DEGREES * map->projection.x_scale) {
        const struct point west = from.x < to.x ? from : to;
        map->links[a][b] = map->links[b][a] = (struct map_link){.label = {LABEL_WIDTH / 2.0, west.y}, .wraps = true};
        return;
    }
    for (size_t i = map->projection.x_scale > 0; i < sizeof bends / sizeof bends[0] && least > 0; i++) {
        const struct point middle = {(from.x + to.x) / 2 + (to.y - from.y) * bends[i] * upwards,
                                     (from.y + to.y) / 2 - (to.x - from.x) * bends[i] * upwards};
        const double crossing = crossing_cost(map, a, b, middle);
        for (size_t k = 0; k < sizeof shares / sizeof shares[0]; k++) {
            const struct point label = on_parabola(from, middle, to, shares[k]);
            const double cost = crossing + label_cost(map, a, b, label);
            if (cost < least) {
                least = cost;
                map->links[a][b] = map->links[b][a] = (struct map_link){middle, label, false};
            }
        }
    }
}

/* ---- The whole ---- */

/* Returns whether each card is near its place. Zones of one city never are. */
static bool place_on_earth(struct map *map, double name_width) {
    enum { NEAR = 24, ABOVE = 35, BELOW = 75 };
    map->radius = map->width < 420 || map->count > 6 ? 14 : 18;
    map->name_width = name_width * 0.85 + 8;
    map->is_on_earth = true;
    map->lines = 1;
    map->columns = 3;
    map_measure_cards(map);
    const double side = fmin(map->width * 0.13, 84), top = map->radius + ABOVE;
    project(map, (struct rect){side, top, map->width - 2 * side, fmax(map->height - top - map->radius - BELOW, 20)});
    bool fits = spread(map);
    for (const struct map_place *it = map->places; it < map->places + map->count; it++) {
        const struct point place = {it->on_earth.x - it->at.x, it->on_earth.y - it->at.y};
        const struct point edge = rect_nearest(it->box, place);
        fits = fits && it->has_location && hypot(edge.x - place.x, edge.y - place.y) <= NEAR;
    }
    return fits;
}

bool map_lay_out(struct map *map, struct canvas *ruler, struct rect area, double name_width) {
    map->width = area.width;
    map->height = area.height;
    for (struct map_place *it = map->places; it < map->places + map->count; it++) {
        it->label_width = fmin(canvas_measure(ruler, TYPE_STRONG, it->label), 140);
    }
    const bool fits = (map->is_race && place_on_earth(map, name_width)) || map_place_on_ring(map, name_width);
    if (!fits && map->is_race) { /* it has no other drawing */
        map_crowd(map);
    }
    for (struct map_place *it = map->places; it < map->places + map->count; it++) {
        it->box.x += it->at.x;
        it->box.y += it->at.y;
    }
    for (uint32_t b = 0; b < map->count; b++) {
        for (uint32_t a = 0; a < b; a++) {
            make_link(map, a, b);
        }
    }
    return fits;
}
