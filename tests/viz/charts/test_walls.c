/* The wall of a partition is a closed ring, which no live message crosses, and at which lost ones end. The test knows
 * only the lines that are drawn, and intersects them. */
#include "sim/base/memory.h"
#include "tests/support/amount.h"
#include "viz/charts/map/map_wall.h"
#include "viz/charts/stage/stage_internal.h"

#include <check.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_REGIONS = 8, SAMPLES = 96 };

static const struct {
    const char *name;
    struct coordinates at;
} cities[MOST_REGIONS] = {{"Virginia", {38.9, -77.4}}, {"Oregon", {45.8, -119.7}}, {"Ireland", {53.3, -6.3}},
                          {"Tokyo", {35.7, 139.7}},    {"Frankfurt", {50.1, 8.7}}, {"Sao Paulo", {-23.5, -46.6}},
                          {"Singapore", {1.3, 103.8}}, {"Sydney", {-33.9, 151.2}}};

static const struct rect origin = {0, 0, 0, 0};

struct layout {
    struct map *map;
    struct wall_end ends[WALL_MOST_ENDS];
    uint32_t count;
};

/* Each region has a user. The first one has `nodes` nodes, and the others have one. */
static struct layout lay_out(uint32_t regions, uint32_t nodes, double width, double height) {
    struct canvas *ruler = canvas_new(CANVAS_PNG, 1, 1, THEME_LIGHT, "");
    struct layout it = {.map = memory_new(1, sizeof *it.map)};
    for (; it.map->count < regions; it.map->count++) {
        struct map_place *place = &it.map->places[it.map->count];
        *place = (struct map_place){
            .location = cities[it.map->count].at, .nodes = it.map->count == 0 ? nodes : 1, .clients = 1};
        snprintf(place->label, sizeof place->label, "%s", cities[it.map->count].name);
    }
    it.map->wants_buttons = width < 1000;
    ck_assert(map_lay_out(it.map, ruler, (struct rect){0, 0, width, height}, 60));
    for (uint32_t place = 0; place < regions; place++) {
        for (uint32_t rank = 0; rank < it.map->places[place].nodes; rank++) {
            it.ends[it.count++] = (struct wall_end){.place = place, .at = map_node_point(it.map, place, rank)};
        }
        it.ends[it.count++] = (struct wall_end){.place = place, .at = map_user_point(it.map, place), .is_user = true};
    }
    canvas_free(ruler);
    return it;
}

static double turn(struct point a, struct point b, struct point c) {
    return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

static uint32_t count_crossings(const struct point *outline, uint32_t count, struct point a, struct point b) {
    const double left = fmin(a.x, b.x) - 8, right = fmax(a.x, b.x) + 8;
    uint32_t crossings = 0;
    for (const struct point *it = outline; it < outline + count; it += 3) {
        if (it->x >= left && it->x <= right) {
            crossings += (turn(a, b, it[0]) > 0) != (turn(a, b, it[1]) > 0) &&
                         (turn(it[0], it[1], a) > 0) != (turn(it[0], it[1], b) > 0);
        }
    }
    return crossings;
}

static bool is_near(struct point a, struct point b, double distance) {
    return fabs(a.x - b.x) < distance && fabs(a.y - b.y) < distance;
}

/* Follows the pieces from the first one. All of them must be needed to come back to its start. */
static bool is_one_ring(const struct point *outline, uint32_t count) {
    bool *is_used = memory_new(count, sizeof *is_used);
    struct point at = outline[1];
    uint32_t used = 1;
    is_used[0] = true;
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t piece = i - i % 3;
        if (!is_used[piece] && is_near(outline[i], at, 1e-3)) {
            is_used[piece] = true;
            at = outline[piece + 1 - i % 3];
            used++;
            i = 0;
        }
    }
    free(is_used);
    return used == count / 3 && is_near(at, outline[0], 1e-3);
}

static void check_way(const struct layout *it, const struct point *outline, uint32_t count, const struct way *way,
                      const char *name) {
    const bool is_live = way->from.is_behind == way->to.is_behind;
    const struct point end = way_point(it->map, origin, way, way->reach);
    struct point last = way->from.at;
    bool ends_at_wall = false;
    ck_assert_msg((way->reach == 1) == is_live, "%s: from %u to %u", name, way->from.place, way->to.place);
    for (int i = 1; i <= SAMPLES; i++) {
        const struct point at = way_point(it->map, origin, way, way->reach * i / SAMPLES);
        if (is_live || !is_near(at, end, 6)) {
            ck_assert_msg(count_crossings(outline, count, last, at) == 0, "%s: from %u to %u crosses at %.0f,%.0f",
                          name, way->from.place, way->to.place, at.x, at.y);
        }
        last = at;
    }
    for (uint32_t i = 0; i < count; i++) {
        ends_at_wall = ends_at_wall || is_near(outline[i], end, 7);
    }
    ck_assert_msg(is_live ? is_near(end, way->to.at, 1e-6) : ends_at_wall, "%s: from %u to %u ends at %.0f,%.0f", name,
                  way->from.place, way->to.place, end.x, end.y);
}

static void check_ring(const struct layout *it, struct walls *walls, const char *name) {
    uint32_t count;
    struct point *outline = walls_outline(walls, 0, &count);
    ck_assert_msg(is_one_ring(outline, count), "%s: no single ring", name);
    for (const struct wall_end *end = it->ends; end < it->ends + it->count; end++) {
        const uint32_t crossings = count_crossings(outline, count, end->at, (struct point){end->at.x + 0.37, -1000});
        ck_assert_msg((crossings % 2 == 1) == end->is_behind, "%s: place %u is on the wrong side", name, end->place);
        for (const struct wall_end *other = it->ends; other < end; other++) {
            if (!other->is_user && (!end->is_user || other == it->ends)) {
                const struct way way = walls_way(walls, *end, *other);
                check_way(it, outline, count, &way, name);
            }
        }
    }
    free(outline);
}

static void check_partition(const struct layout *it, const char *name) {
    struct walls walls = {.map = it->map};
    ck_assert(walls_add(&walls, it->ends, it->count, NULL, 0));
    check_ring(it, &walls, name);
    walls_free(&walls);
}

/* In a column, and in the whole window. Of more than five regions, a sample of all ways to divide them. */
START_TEST(no_live_message_crosses_the_ring_around_regions) {
    const uint32_t regions = (uint32_t)_i, step = regions <= 5 ? 1 : regions == 6 ? 3 : 7;
    for (int size = 0; size < 2; size++) {
        struct layout it = lay_out(regions, 1, size == 0 ? 640 : 1200, size == 0 ? 340 : 440);
        for (uint32_t behind = 1; behind + 1 < 1u << regions; behind += step) {
            char name[64];
            for (uint32_t i = 0; i < it.count; i++) {
                it.ends[i].is_behind = (behind >> it.ends[i].place & 1) != 0;
            }
            snprintf(name, sizeof name, "regions %#x of %u, size %d", behind, regions, size);
            check_partition(&it, name);
        }
        free(it.map);
    }
}
END_TEST

START_TEST(a_ring_can_divide_a_region) {
    struct layout it = lay_out(3, 3, 640, 340);
    for (uint32_t behind = 1; behind < 31; behind += amount_is_few() ? 7 : 1) {
        char name[32];
        for (uint32_t i = 0, node = 0; i < it.count; i++) {
            it.ends[i].is_behind = !it.ends[i].is_user && (behind >> node++ & 1) != 0;
        }
        snprintf(name, sizeof name, "nodes %#x", behind);
        check_partition(&it, name);
    }
    free(it.map);
}
END_TEST

/* The nodes in `behind` are a group, and each node in `alone` is one. Both have a bit for each node. */
static void check_stage(struct canvas *canvas, uint32_t regions, uint32_t count, uint32_t behind, uint32_t alone) {
    struct moment_node nodes[STAGE_MOST_NODES];
    struct fact_node named[STAGE_MOST_NODES];
    bool cuts[STAGE_MOST_NODES * STAGE_MOST_NODES];
    for (uint32_t i = 0; i < count; i++) {
        nodes[i] = (struct moment_node){.look.is_up = true};
        named[i] = (struct fact_node){.name = "store/1", .region = i % regions};
        for (uint32_t k = 0; k < count; k++) {
            const bool is_one_alone = i != k && ((alone >> i | alone >> k) & 1) != 0;
            cuts[i * count + k] = (behind >> i & 1) != (behind >> k & 1) || is_one_alone;
        }
    }
    const struct moment moment = {.nodes = nodes, .node_count = count, .cuts = cuts};
    const char *const names[] = {"Virginia", "Oregon", "Ireland"};
    const struct facts facts = {.nodes = named, .node_count = count, .regions = names, .region_count = regions};
    const struct stage_view view = {.canvas = canvas, .facts = &facts, .moment = &moment};
    struct stage_cluster *cluster = stage_cluster_new(&view, 0, (struct rect){0, 0, 930, 450}, true);
    struct layout it = {.map = &cluster->map, .count = count};
    for (uint32_t i = 0; i < count; i++) {
        it.ends[i] = cluster->ends[i];
        it.ends[i].is_behind = (behind >> i & 1) != 0;
    }
    stage_plan_walls(cluster);
    if (alone == 0) {
        ck_assert_uint_eq(cluster->walls.count, 1);
        check_ring(&it, &cluster->walls, phrase_of("nodes %#x of %u in %u regions", behind, count, regions).text);
    }
    for (uint32_t pair = 0; pair < count * count && alone != 0; pair++) {
        const struct way way = walls_way(&cluster->walls, it.ends[pair / count], it.ends[pair % count]);
        ck_assert_msg((way.reach < 1) == cuts[pair], "nodes %#x and %#x: pair %u", behind, alone, pair);
    }
    stage_cluster_free(cluster);
}

/* Each minority of three, five and seven nodes, in one to three places. Of five nodes, also with a third group. */
START_TEST(each_group_of_a_stage_has_its_ring) {
    struct canvas *canvas = canvas_new(CANVAS_PNG, 8, 8, THEME_LIGHT, "");
    for (uint32_t count = 3; count <= (amount_is_few() ? 3 : 7); count += 2) {
        for (uint32_t behind = 1; behind < 1u << count; behind++) {
            if (2 * (uint32_t)__builtin_popcount(behind) < count) {
                check_stage(canvas, (uint32_t)_i, count, behind, 0);
            }
            if (count == 5 && behind % 2 == 0) {
                check_stage(canvas, (uint32_t)_i, count, behind, 1);
            }
        }
    }
    canvas_free(canvas);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("walls");
    TCase *tests = tcase_create("walls");
    tcase_set_timeout(tests, 600);
    tcase_add_loop_test(tests, no_live_message_crosses_the_ring_around_regions, 2,
                        amount_is_few() ? 4 : MOST_REGIONS + 1);
    tcase_add_test(tests, a_ring_can_divide_a_region);
    tcase_add_loop_test(tests, each_group_of_a_stage_has_its_ring, 1, 4);
    suite_add_tcase(suite, tests);
    return suite;
}

#include "tests/support/check_main.h"
