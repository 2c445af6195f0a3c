/* A cluster view of very many nodes: each is a cell whose colour shows a single property. */
#include "sim/base/memory.h"
#include "viz/charts/chart.h"
#include "viz/charts/cluster/cluster_view_internal.h"
#include "viz/charts/node_mark.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { FEWEST = 150 };

/*
 * The colour shows which nodes are suspected. If none are, it shows when each node first reported a model metric, or
 * failing that, how many inputs wait for its cores.
 */
enum heat_kind { HEAT_NONE, HEAT_DOUBTS, HEAT_REPORTS, HEAT_QUEUES };

struct heat {
    enum heat_kind kind;
    uint32_t count; /* number of nodes with a value */
    uint32_t most;  /* largest number of members that suspect a node, or of inputs that wait at one */
    double *times;  /* times of reports, ascending; seconds */
};

bool cluster_view_is_heat_map(const struct cluster_view_layout *layout, const struct facts *facts) {
    return layout->detail == DETAIL_DOTS && facts->node_count >= FEWEST;
}

static uint32_t doubts_of(const struct moment_node *node) {
    return node->doubted_by + node->given_up_by;
}

static struct heat choose_heat(const struct moment *moment) {
    struct heat heat = {.times = memory_new(moment->node_count, sizeof *heat.times)};
    uint32_t doubted = 0, most_doubts = 0, reported = 0, waiting = 0, most_waiting = 0;
    for (uint32_t i = 0; i < moment->node_count; i++) {
        const struct moment_node *node = &moment->nodes[i];
        uint32_t doubts = doubts_of(node);
        doubted += doubts > 0;
        most_doubts = doubts > most_doubts ? doubts : most_doubts;
        waiting += node->waiting > 0;
        most_waiting = node->waiting > most_waiting ? node->waiting : most_waiting;
        if (node->reported_at >= 0) {
            heat.times[reported++] = fact_seconds(node->reported_at);
        }
    }
    sort_numbers(heat.times, reported);
    heat.kind = doubted > 0 ? HEAT_DOUBTS : reported > 0 ? HEAT_REPORTS : waiting > 0 ? HEAT_QUEUES : HEAT_NONE;
    heat.count = heat.kind == HEAT_DOUBTS ? doubted : heat.kind == HEAT_REPORTS ? reported : waiting;
    heat.most = heat.kind == HEAT_DOUBTS ? most_doubts : most_waiting;
    return heat;
}

/* The share of reports that came at `time` or earlier. */
static double rank_of(const struct heat *heat, double time) {
    uint32_t low = 0, high = heat->count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (heat->times[middle] < time) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return (double)low / heat->count;
}

static struct pen pen_of(const struct heat *heat, const struct moment_node *node) {
    uint32_t doubts = doubts_of(node);
    if (heat->kind == HEAT_DOUBTS && doubts > 0) {
        return pen_fill(INK_VERMILION, 0.25 + 0.75 * doubts / heat->most);
    }
    if (heat->kind == HEAT_REPORTS && node->reported_at >= 0) {
        return pen_fill(INK_BLUE, 1 - 0.75 * rank_of(heat, fact_seconds(node->reported_at)));
    }
    if (heat->kind == HEAT_QUEUES && node->waiting > 0) {
        return pen_fill(INK_BLUE, 0.25 + 0.75 * node->waiting / heat->most);
    }
    return pen_fill(INK_GRID, 0.7);
}

static void say_meaning(const struct heat *heat, uint32_t nodes, char *text, size_t size) {
    char half[AXIS_LABEL_BYTES], last[AXIS_LABEL_BYTES];
    text[0] = '\0';
    if (heat->kind == HEAT_DOUBTS) {
        snprintf(text, size, "red: suspected or considered failed; stronger: by more nodes (%u, by at most %u)",
                 heat->count, heat->most);
    } else if (heat->kind == HEAT_REPORTS) {
        snprintf(text, size, "stronger: reached earlier; half of them by %s, %u of %u by %s",
                 format_value(half, sizeof half, UNIT_SECONDS, heat->times[(heat->count - 1) / 2]), heat->count, nodes,
                 format_value(last, sizeof last, UNIT_SECONDS, heat->times[heat->count - 1]));
    } else if (heat->kind == HEAT_QUEUES) {
        snprintf(text, size, "stronger: more inputs wait for cores (%u nodes, at most %u)", heat->count, heat->most);
    }
}

void cluster_view_draw_heat_map(const struct cluster_view *view, char *meaning, size_t size) {
    const struct moment *moment = view->moment;
    struct heat heat = choose_heat(moment);
    double half = view->layout->radius * 1.4;
    for (uint32_t i = 0; i < moment->node_count; i++) {
        const struct moment_node *node = &moment->nodes[i];
        if (!cluster_view_layout_shows(view->layout, view->facts, i)) {
            continue;
        }
        struct point at = view->layout->places[i];
        struct rect cell = {at.x - half, at.y - half, 2 * half, 2 * half};
        canvas_rect(view->canvas, cell, pen_of(&heat, node));
        if (!node->look.is_up) {
            cross_draw(view->canvas, at, half * 0.7, pen_line(INK_TEXT, fmax(half / 4, 1)));
        } else if (node->look.role == ROLE_LEADER) {
            canvas_rect(view->canvas, cell, pen_line(INK_TEXT, 1.5));
        }
        canvas_target(view->canvas, &(struct canvas_target){.rect = cell, .kind = TARGET_NODE, .node = i});
    }
    say_meaning(&heat, moment->node_count, meaning, size);
    free(heat.times);
}
