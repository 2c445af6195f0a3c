/* Nodes in the cluster view: role, log, and the inputs that wait for their cores. */
#include "viz/charts/chart.h"
#include "viz/charts/cluster/cluster_view_internal.h"
#include "viz/charts/node_mark.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { LOG_CELLS = 12, CELL_WIDTH = 7, CELL_HEIGHT = 9 };

/* A state that has just changed fades into the new one. */
static void draw_glyph(const struct cluster_view *view, uint32_t id) {
    const struct moment_node *node = &view->moment->nodes[id];
    const struct moment_fade *fade = view->moment->fade;
    struct point at = view->layout->places[id];
    double share = fade != NULL ? fade->shares[id] : 1;
    /* Small dots may let the lines behind them show through. */
    if (view->facts->node_count <= CLUSTER_VIEW_MOST_HOVERS) {
        canvas_circle(view->canvas, at.x, at.y, view->layout->radius, pen_fill(INK_PAPER, 1));
    }
    if (share < 1) {
        node_mark_draw(view->canvas, at, view->layout->radius, &(struct node_mark){.look = fade->before[id]},
                       1 - share);
    }
    node_mark_draw(view->canvas, at, view->layout->radius, &(struct node_mark){.look = node->look}, share);
    if (node->given_up_by + node->doubted_by > 0) {
        struct pen ring = pen_line(INK_VERMILION, fmin(2, view->layout->radius / 4));
        ring.dash = node->given_up_by > 0 ? 0 : 3;
        canvas_circle(view->canvas, at.x, at.y, view->layout->radius + 3, ring);
    }
}

static uint64_t term_at(const struct moment_node *node, uint64_t index) {
    uint64_t term = 0;
    for (uint32_t i = node->part_count; i-- > 0;) {
        if (node->parts[i].first <= index) {
            term = node->parts[i].term;
            break;
        }
    }
    return term;
}

/* "1,204": an index is exact, so its digits are grouped instead of rounded. */
static void print_index(char *text, size_t size, uint64_t index) {
    char digits[24];
    int length = snprintf(digits, sizeof digits, "%llu", (unsigned long long)index);
    size_t used = 0;
    for (int i = 0; i < length && used + 2 < size; i++) {
        if (i > 0 && (length - i) % 3 == 0) {
            text[used++] = ',';
        }
        text[used++] = digits[i];
    }
    text[used] = '\0';
}

/*
 * Draws the newest log entries as cells. All nodes of a system show the same indices, so that lagging nodes stand out.
 * A log that is longer than that shows its own end. Committed entries are filled, and terms have different shades.
 */
static void draw_log(const struct cluster_view *view, struct point at, const struct moment_node *node,
                     uint64_t newest) {
    struct canvas *canvas = view->canvas;
    newest = node->end > newest ? node->end : newest;
    uint64_t first = newest > LOG_CELLS ? newest - LOG_CELLS + 1 : 1;
    double width = LOG_CELLS * CELL_WIDTH;
    char index[32];
    print_index(index, sizeof index, node->end);
    double text = canvas_measure(canvas, TYPE_AXIS, index) + 5, left = at.x - (width + text) / 2;
    double top = at.y + view->layout->radius + 23;
    cluster_view_ground(view, at.x, top + CELL_HEIGHT / 2.0, width + text, CELL_HEIGHT + 4);
    canvas_rect(canvas, (struct rect){left, top, width, CELL_HEIGHT}, pen_fill(INK_GRID, 0.5));
    for (uint64_t i = first; i < first + LOG_CELLS && i <= node->end; i++) {
        struct rect cell = {left + (double)(i - first) * CELL_WIDTH, top, CELL_WIDTH - 1, CELL_HEIGHT};

        if (i <= node->commit) {
            canvas_rect(canvas, cell, pen_fill(term_tint(term_at(node, i)).ink, 0.6));
        } else {
            struct rect outline = {cell.x + 0.5, cell.y + 0.5, cell.width - 1, cell.height - 1};
            canvas_rect(canvas, outline, pen_line(INK_FAINT, 1));
        }
    }
    canvas_text(canvas, left + width + 4, top + CELL_HEIGHT / 2.0, ANCHOR_START, TYPE_AXIS, INK_FAINT, index);
}

static void draw_node_text(const struct cluster_view *view, uint32_t id) {
    const struct moment_node *node = &view->moment->nodes[id];
    struct canvas *canvas = view->canvas;
    struct point at = view->layout->places[id];
    const char *name = fact_node_name(view->facts, id);
    double y = at.y + view->layout->radius + 12;
    if (view->layout->detail != DETAIL_FULL || !node->look.is_up || node->look.role == ROLE_NONE) {
        double most = view->layout->block_width;
        const char *slash = strrchr(view->facts->nodes[id].name, '/');
        name = most <= CLUSTER_VIEW_NUMBERS_WIDTH && slash != NULL ? slash + 1 : name;
        cluster_view_ground(view, at.x, y, fmin(canvas_measure(canvas, TYPE_SMALL_STRONG, name), most - 4), 14);
        canvas_text_within(canvas, at.x, y, most - 4, ANCHOR_MIDDLE, TYPE_SMALL_STRONG, INK_TEXT, name);
        return;
    }
    char term[32];
    snprintf(term, sizeof term, "%s %llu", fact_round_name(view->facts, id), (unsigned long long)node->term);
    double width = canvas_measure(canvas, TYPE_SMALL_STRONG, name), more = canvas_measure(canvas, TYPE_AXIS, term);
    double most = view->layout->block_width - more - 8;
    width = fmin(width, most);
    double left = at.x - (width + 6 + more) / 2;
    cluster_view_ground(view, at.x, y, width + 6 + more, 14);
    canvas_text_within(canvas, left, y, most, ANCHOR_START, TYPE_SMALL_STRONG, INK_TEXT, name);
    canvas_text(canvas, left + width + 6, y, ANCHOR_START, TYPE_AXIS, INK_FAINT, term);
}

/* The end of the log with the most committed entries. The longest log may be that of a node that is cut off. */
static uint64_t newest_of_system(const struct cluster_view *view, uint32_t system) {
    uint64_t newest = 0, commit = 0;
    for (uint32_t i = 0; i < view->facts->node_count; i++) {
        const struct moment_node *node = &view->moment->nodes[i];
        if (view->facts->nodes[i].system == system &&
            (node->commit > commit || newest == 0 || (node->commit == commit && node->end < newest))) {
            newest = node->end;
            commit = node->commit;
        }
    }
    return newest;
}

bool cluster_view_has_queue(const struct cluster_view *view, uint32_t id) {
    return view->moment->nodes[id].cores > 0 && view->facts->nodes[id].queue.utilisation >= 0.05;
}

/* The cores are on the right, filled if busy, and the inputs that wait for them are on the left. */
static void draw_queue(const struct cluster_view *view, struct point at, uint32_t id) {
    const struct moment_node *node = &view->moment->nodes[id];
    enum { CORE = 6, CORES_HIGH = 4, MOST_CORES = 12, MOST_WAITING = 7, STEP = 5 };
    struct canvas *canvas = view->canvas;
    double radius = view->layout->radius, aside = radius + (node->look.role == ROLE_LEADER ? 10 : 6);
    bool is_full = view->layout->detail == DETAIL_FULL;
    if (!cluster_view_has_queue(view, id) || !node->look.is_up || view->layout->detail == DETAIL_DOTS) {
        return;
    }
    uint32_t cores = node->cores <= MOST_CORES ? node->cores : MOST_CORES;
    uint32_t busy = (uint32_t)ceil((double)node->busy * cores / node->cores);
    uint32_t shown = node->waiting < MOST_WAITING ? node->waiting : MOST_WAITING;
    double high = fmin(cores, CORES_HIGH);
    for (uint32_t i = 0; i < cores && (is_full || i < CORES_HIGH); i++) {
        double column = floor((double)i / CORES_HIGH), row = i % CORES_HIGH;
        struct rect core = {at.x + aside + column * (CORE + 2), at.y + (row - high / 2) * (CORE + 2), CORE, CORE};
        canvas_rect(canvas, core, i < busy ? pen_fill(INK_TEXT, 0.85) : pen_line(INK_FAINT, 1));
    }
    char count[16];
    snprintf(count, sizeof count, "%u", node->waiting);
    if (is_full && node->waiting > MOST_WAITING) {
        canvas_text(canvas, at.x - aside + 2, at.y - 13, ANCHOR_END, TYPE_SMALL_STRONG, INK_TEXT, count);
    }
    if (!is_full && node->waiting > 2) { /* there is no room for the queue */
        snprintf(count, sizeof count, "%u", node->waiting < 1000 ? node->waiting : 999);
        canvas_text(canvas, at.x - aside + 2, at.y, ANCHOR_END, TYPE_SMALL_STRONG, INK_TEXT, count);
        return;
    }
    for (uint32_t i = 0; i < shown; i++) {
        double x = at.x - aside - 2 - i * STEP;
        canvas_line(canvas, x, at.y - 5, x, at.y + 5, pen_line(INK_TEXT, 2.5));
    }
}

/* For a node without a log, shows its state in a line below its name. */
static void say_state(const struct cluster_view *view, struct point at, uint32_t id) {
    const struct moment_node *node = &view->moment->nodes[id];
    char text[80] = "", shorter[48] = "";
    if (node->given_up_by > 0) {
        snprintf(text, sizeof text, "considered failed by %u", node->given_up_by);
        snprintf(shorter, sizeof shorter, "considered failed");
    } else if (node->doubted_by > 0) {
        snprintf(text, sizeof text, "suspected by %u", node->doubted_by);
    } else if (cluster_view_has_queue(view, id) && node->look.is_up) {
        snprintf(text, sizeof text, "%u of %u busy, %u waiting", node->busy, node->cores, node->waiting);
        snprintf(shorter, sizeof shorter, "%u busy, %u waiting", node->busy, node->waiting);
    } else if (node->asked > 0) {
        snprintf(text, sizeof text, "%u in flight", node->asked);
    }
    const char *said = canvas_first_fitting(view->canvas, view->layout->block_width - 4, TYPE_AXIS,
                                            (const char *const[]){text, shorter, NULL});
    if (said[0] != '\0') {
        double y = at.y + view->layout->radius + 28;
        cluster_view_ground(view, at.x, y, canvas_measure(view->canvas, TYPE_AXIS, said), 13);
        canvas_text(view->canvas, at.x, y, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT, said);
    }
}

void cluster_view_draw_nodes(const struct cluster_view *view) {
    for (uint32_t i = 0; i < view->facts->node_count; i++) {
        const struct moment_node *node = &view->moment->nodes[i];
        struct point at = view->layout->places[i];
        if (!cluster_view_layout_shows(view->layout, view->facts, i)) {
            continue;
        }
        draw_glyph(view, i);
        if (view->layout->detail != DETAIL_DOTS) {
            draw_node_text(view, i);
        }
        draw_queue(view, at, i);
        if (view->layout->detail == DETAIL_FULL && !node->has_log) {
            say_state(view, at, i);
        }
        if (view->layout->detail == DETAIL_FULL && node->has_log && node->look.is_up) {
            draw_log(view, at, node, newest_of_system(view, view->facts->nodes[i].system));
        }
        double radius = view->layout->radius + 6;
        canvas_target(view->canvas,
                      &(struct canvas_target){.rect = {at.x - radius, at.y - radius, 2 * radius, 2 * radius},
                                              .kind = TARGET_NODE,
                                              .node = i});
        if (view->facts->node_count > CLUSTER_VIEW_MOST_HOVERS) {
            continue;
        }
        canvas_hover(view->canvas, (struct rect){at.x - radius, at.y - radius, 2 * radius, 2 * radius},
                     "%s: %s%s\n%s %llu, commit %llu of %llu\n%u operations waiting for it, %u of %u cores busy, %u "
                     "inputs waiting",
                     fact_node_name(view->facts, i), node->look.is_up ? cluster_role_name(node->look.role) : "down",
                     node->look.is_paused ? ", paused" : "", fact_round_name(view->facts, i),
                     (unsigned long long)node->term, (unsigned long long)node->commit, (unsigned long long)node->end,
                     node->asked, node->busy, node->cores, node->waiting);
    }
}
