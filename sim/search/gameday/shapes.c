#include "sim/search/gameday/shapes.h"

#include "sim/base/draw.h"
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

static_assert(SHAPE_MOST_NODES <= 16, "a set of nodes has 16 bits");

enum { MOST_LINKS = 2 * SHAPE_MOST_LINKS };

bool shape_cuts(const struct shape *shape, uint32_t from, uint32_t to) {
    return (shape->cuts[from] >> to & 1) != 0;
}

bool shape_parts(const struct shape *shape, uint32_t a, uint32_t b) {
    return shape_cuts(shape, a, b) || shape_cuts(shape, b, a);
}

struct shape shape_isolating(uint32_t nodes, uint32_t node) {
    struct shape shape = {{0}};
    for (uint32_t other = 0; other < nodes; other++) {
        shape.cuts[other] = (uint16_t)(1u << node);
    }
    shape.cuts[node] = (uint16_t)(((1u << nodes) - 1) & ~(1u << node));
    return shape;
}

uint32_t shape_links(const struct shape *shape, struct shape_link links[SHAPE_MOST_LINKS]) {
    uint32_t count = 0;
    for (uint32_t a = 0; a < SHAPE_MOST_NODES; a++) {
        for (uint32_t b = 0; b < SHAPE_MOST_NODES; b++) {
            const bool is_both = shape_cuts(shape, b, a);
            if (shape_cuts(shape, a, b) && (a < b || !is_both)) {
                links[count++] = (struct shape_link){a, b, is_both};
            }
        }
    }
    return count;
}

uint32_t shape_link_count(const struct shape *shape) {
    struct shape_link links[SHAPE_MOST_LINKS];
    return shape_links(shape, links);
}

void shape_add_name(const struct shape *shape, const char *letters, struct text *out) {
    struct shape_link links[SHAPE_MOST_LINKS];
    const uint32_t count = shape_links(shape, links);
    for (uint32_t i = 0; i < count; i++) {
        text_add(out, "%s%c%c%c", i > 0 ? " " : "", letters[links[i].from], links[i].is_both ? '-' : '>',
                 letters[links[i].to]);
    }
}

/* ---- Links, and how renamings move them ---- */

/* With one-way cuts, each direction is a link of its own. */
struct links {
    const struct shape_space *space;
    uint32_t count;
    uint8_t from[MOST_LINKS], to[MOST_LINKS], index[SHAPE_MOST_NODES][SHAPE_MOST_NODES];
};

struct renamings {
    uint8_t (*names)[SHAPE_MOST_NODES];
    uint32_t count;
};

static struct links links_of(const struct shape_space *space) {
    struct links links = {.space = space};
    assert(space->nodes >= 2 && space->nodes <= SHAPE_MOST_NODES);
    for (uint32_t a = 0; a < space->nodes; a++) {
        for (uint32_t b = 0; b < space->nodes; b++) {
            if (a < b || (a > b && space->is_one_way)) {
                links.from[links.count] = (uint8_t)a;
                links.to[links.count] = (uint8_t)b;
                links.index[a][b] = (uint8_t)links.count++;
            } else {
                links.index[a][b] = links.index[b][a];
            }
        }
    }
    return links;
}

static void cut_link(const struct links *links, uint32_t link, struct shape *shape) {
    shape->cuts[links->from[link]] |= (uint16_t)(1u << links->to[link]);
    if (!links->space->is_one_way) {
        shape->cuts[links->to[link]] |= (uint16_t)(1u << links->from[link]);
    }
}

static uint32_t move_link(const struct links *links, const uint8_t *names, uint32_t link) {
    return links->index[names[links->from[link]]][names[links->to[link]]];
}

static void add_renamings(const struct shape_space *space, uint8_t *names, uint32_t node, uint32_t taken,
                          struct renamings *all) {
    if (node == space->nodes) {
        all->names = memory_grow(all->names, all->count, sizeof *all->names);
        memcpy(all->names[all->count++], names, sizeof *all->names);
        return;
    }
    for (uint32_t name = 0; name < space->nodes; name++) {
        if ((taken >> name & 1) == 0 && space->kinds[name] == space->kinds[node]) {
            names[node] = (uint8_t)name;
            add_renamings(space, names, node + 1, taken | 1u << name, all);
        }
    }
}

static struct renamings renamings_of(const struct shape_space *space) {
    struct renamings all = {0};
    uint8_t names[SHAPE_MOST_NODES] = {0};
    add_renamings(space, names, 0, 0, &all);
    return all;
}

/* Names the nodes from `node` on. */
static bool can_rename(const struct shape_space *space, const struct shape *one, const struct shape *other,
                       uint8_t *names, uint32_t node, uint32_t taken) {
    if (node == space->nodes) {
        return true;
    }
    for (uint32_t name = 0; name < space->nodes; name++) {
        bool fits = (taken >> name & 1) == 0 && space->kinds[name] == space->kinds[node];
        for (uint32_t earlier = 0; earlier < node && fits; earlier++) {
            fits = shape_cuts(one, node, earlier) == shape_cuts(other, name, names[earlier]) &&
                   shape_cuts(one, earlier, node) == shape_cuts(other, names[earlier], name);
        }
        names[node] = (uint8_t)name;
        if (fits && can_rename(space, one, other, names, node + 1, taken | 1u << name)) {
            return true;
        }
    }
    return false;
}

bool shape_is_same(const struct shape_space *space, const struct shape *one, const struct shape *other) {
    int difference = 0;
    for (uint32_t node = 0; node < space->nodes; node++) {
        difference += __builtin_popcount(one->cuts[node]) - __builtin_popcount(other->cuts[node]);
    }
    uint8_t names[SHAPE_MOST_NODES] = {0};
    return difference == 0 && can_rename(space, one, other, names, 0, 0);
}

/* Burnside's lemma: the mean number of sets that a renaming leaves as they are. Such a set has whole cycles of links.
 */
double shapes_count(const struct shape_space *space) {
    const struct links links = links_of(space);
    const struct renamings all = renamings_of(space);
    double sum = 0;
    for (uint32_t i = 0; i < all.count; i++) {
        bool is_seen[MOST_LINKS] = {false};
        int cycles = 0;
        for (uint32_t first = 0; first < links.count; first++) {
            cycles += !is_seen[first];
            for (uint32_t link = first; !is_seen[link]; link = move_link(&links, all.names[i], link)) {
                is_seen[link] = true;
            }
        }
        sum += ldexp(1, cycles);
    }
    free(all.names);
    return sum / all.count - 1;
}

/* ---- Lists ---- */

/* Whether a renaming that agrees with `names` from the node `named` on makes the set of links a greater number. The
 * highest links are those between the last nodes, so most renamings are ruled out before they are complete. */
static bool has_greater(const struct links *links, uint32_t set, uint8_t *names, uint32_t named, uint32_t taken) {
    for (uint32_t link = links->count; link-- > 0 && links->from[link] >= named && links->to[link] >= named;) {
        const uint32_t own = set >> link & 1, moved = set >> move_link(links, names, link) & 1;
        if (own != moved) {
            return moved > own;
        }
    }
    for (uint32_t name = 0; named > 0 && name < links->space->nodes; name++) {
        if ((taken >> name & 1) == 0 && links->space->kinds[name] == links->space->kinds[named - 1]) {
            names[named - 1] = (uint8_t)name;
            if (has_greater(links, set, names, named - 1, taken | 1u << name)) {
                return true;
            }
        }
    }
    return false;
}

/* Orderly generation (Read, 1978): if no renaming makes a set greater, the same holds without its lowest link. `whole`
 * is such a set of links that work, and only links below `end` are added. Their numbers fall, so those of the cut
 * links rise. */
static void add_shapes(const struct links *links, uint32_t whole, uint32_t end, struct shape *shapes, uint32_t *count) {
    for (uint32_t link = end; link-- > 0;) {
        uint8_t names[SHAPE_MOST_NODES] = {0};
        if (!has_greater(links, whole | 1u << link, names, links->space->nodes, 0)) {
            add_shapes(links, whole | 1u << link, link, shapes, count);
        }
    }
    const uint32_t cut = ~whole & ((1u << links->count) - 1);
    for (uint32_t left = cut; left != 0; left &= left - 1) {
        cut_link(links, (uint32_t)__builtin_ctz(left), &shapes[*count]);
    }
    *count += cut != 0;
}

static uint32_t list_all(const struct links *links, struct shape *shapes) {
    assert(links->count < 32);
    uint32_t count = 0;
    add_shapes(links, 0, links->count, shapes, &count);
    return count;
}

/* A hash that no renaming changes (colour refinement). A few different shapes share one, which a sample can afford. */
static uint64_t hash_shape(const struct shape_space *space, const struct shape *shape) {
    enum { ROUNDS = 3 };
    uint64_t colours[ROUNDS + 1][SHAPE_MOST_NODES] = {{0}}, sum = 0;
    for (uint32_t round = 0; round < ROUNDS; round++) {
        for (uint32_t a = 0; a < space->nodes; a++) {
            uint64_t around = 0;
            for (uint32_t b = 0; b < space->nodes; b++) {
                around +=
                    hash_add(colours[round][b], 4u * (a == b) + 2u * shape_cuts(shape, a, b) + shape_cuts(shape, b, a));
            }
            colours[round + 1][a] = hash_add(around, space->kinds[a]);
            sum += colours[round + 1][a];
        }
    }
    return sum;
}

/* Each shape draws its own share of cut links. Otherwise, nearly all would cut about half of them. */
static uint32_t list_sample(const struct links *links, struct shape *shapes) {
    enum { PLACES = 1 << 22 };
    bool *is_seen = memory_new(PLACES, sizeof *is_seen);
    uint32_t count = 0;
    for (uint32_t i = 0; i < SHAPES_MOST; i++) {
        struct draw draw = draw_at(0, i);
        struct shape shape = {{0}};
        const double share = draw_unit(&draw);
        for (uint32_t link = 0; link < links->count; link++) {
            if (draw_unit(&draw) < share) {
                cut_link(links, link, &shape);
            }
        }
        bool *place = &is_seen[hash_shape(links->space, &shape) % PLACES];
        if (!*place && shape_link_count(&shape) > 0) {
            *place = true;
            shapes[count++] = shape;
        }
    }
    free(is_seen);
    return count;
}

struct shape *shapes_list(const struct shape_space *space, uint32_t *count) {
    const struct links links = links_of(space);
    const double total = shapes_count(space);
    struct shape *found = memory_new((size_t)fmin(total, SHAPES_MOST), sizeof *found);
    *count = total <= SHAPES_MOST ? list_all(&links, found) : list_sample(&links, found);
    assert(total > SHAPES_MOST || *count == total);
    struct sort_entry *order = memory_new(2 * (size_t)*count, sizeof *order);
    for (uint32_t i = 0; i < *count; i++) {
        order[i] = (struct sort_entry){.key = (uint64_t)shape_link_count(&found[i]) * MOST_LINKS, .what = i};
        for (uint32_t node = 0; node < space->nodes; node++) {
            order[i].key += (uint64_t)__builtin_popcount(found[i].cuts[node]);
        }
    }
    sort_entries(order, order + *count, *count);
    struct shape *shapes = memory_new(*count, sizeof *shapes);
    for (uint32_t i = 0; i < *count; i++) {
        shapes[i] = found[order[i].what];
    }
    free(order);
    free(found);
    return shapes;
}
