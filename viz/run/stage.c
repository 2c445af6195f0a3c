#include "viz/run/stage.h"

#include "sim/base/memory.h"

#include <stdio.h>
#include <string.h>

enum { MOST_ITEMS = 4096, COLUMNS_BEFORE_GAP = 6 };

struct collector {
    struct inspector base; /* must be first: the callbacks cast it to this struct */
    const struct cluster *cluster;
    struct stage *stage;
    node_id node;
    uint64_t last_column;
    bool wants_only_cells;
};

/* ---- The inspector ---- */

static void skip_number(struct inspector *to, const char *name, int64_t value) {
    (void)to, (void)name, (void)value;
}

static void skip_text(struct inspector *to, const char *name, const char *value) {
    (void)to, (void)name, (void)value;
}

static void skip_node(struct inspector *to, const char *name, node_id value) {
    (void)to, (void)name, (void)value;
}

static const char *name_member(struct inspector *to, size_t member) {
    const struct collector *collector = (const struct collector *)to;
    if (member >= collector->stage->node_count) {
        return "nobody";
    }
    return cluster_name(collector->cluster, collector->stage->first + (node_id)member);
}

/* A text that is too long ends before the first character that does not fit. */
static void copy_text(char to[STAGE_TEXT_BYTES], const char *text) {
    size_t length = text != NULL ? strlen(text) : 0;
    if (length >= STAGE_TEXT_BYTES) {
        length = STAGE_TEXT_BYTES - 1;
        while (length > 0 && ((unsigned char)text[length] & 0xC0) == 0x80) {
            length--;
        }
    }
    snprintf(to, STAGE_TEXT_BYTES, "%.*s", (int)length, text != NULL ? text : "");
}

static void add_mark(struct inspector *to, const struct stage_mark *mark) {
    const struct collector *collector = (const struct collector *)to;
    struct stage *stage = collector->stage;
    bool is_wanted = !collector->wants_only_cells;
    if (mark->kind == STAGE_CELL) {
        is_wanted = mark->index >= to->column && mark->index <= collector->last_column;
    }
    if (!is_wanted || stage->count == MOST_ITEMS) {
        return;
    }
    stage->items = memory_grow(stage->items, stage->count, sizeof *stage->items);
    struct stage_item *item = &stage->items[stage->count++];
    *item = (struct stage_item){.kind = mark->kind,
                                .node = collector->node,
                                .index = mark->kind == STAGE_COUNTDOWN ? 0 : mark->index,
                                .whole = mark->whole,
                                .members = mark->members,
                                .colour = mark->colour,
                                .is_hollow = mark->is_hollow};
    copy_text(item->text, mark->text);
    copy_text(item->note, mark->note);
    copy_text(item->title, mark->title);
    copy_text(item->legend, mark->legend);
}

/* ---- Countdowns ---- */

struct timers {
    const struct run *run;
    struct stage *stage;
};

static void look_at_timer(void *context, sim_time at, uint64_t order, const struct event *event) {
    const struct timers *timers = context;
    struct stage *stage = timers->stage;
    (void)order;
    if (event->node < stage->first || event->node - stage->first >= stage->node_count || !cluster_event_is_own(event)) {
        return;
    }
    struct event_summary summary = cluster_event_summary(timers->run->cluster, event);
    for (uint32_t i = 0; i < stage->count && summary.kind == EVENT_SUMMARY_TIMER; i++) {
        struct stage_item *item = &stage->items[i];
        if (item->kind == STAGE_COUNTDOWN && item->node == event->node && strcmp(item->text, summary.name) == 0) {
            item->index = (uint64_t)(at - world_now(timers->run->world));
        }
    }
}

/* ---- The stage ---- */

/* Returns the number of columns before the gap. */
static uint32_t choose_columns(struct stage *stage, uint64_t low, uint64_t high) {
    bool has_gap = high - low > 8;
    uint64_t first = low > 2 ? low - 2 : 1;
    if (!has_gap && first + 8 > high) {
        first = high > 8 ? high - 8 : 1;
    }
    uint32_t before = has_gap ? COLUMNS_BEFORE_GAP : STAGE_COLUMNS;
    for (uint32_t i = 0; i < STAGE_COLUMNS; i++) {
        stage->columns[i] = i < before ? first + i : high - 3 + (i - before);
    }
    return before;
}

static void ask_nodes(struct collector *collector, uint32_t from, uint32_t until) {
    const struct stage *stage = collector->stage;
    collector->base.column = stage->columns[from];
    collector->last_column = stage->columns[until - 1];
    collector->wants_only_cells = from > 0;
    for (uint32_t i = 0; i < stage->node_count; i++) {
        collector->node = stage->first + i;
        cluster_inspect(collector->cluster, collector->node, &collector->base);
    }
}

struct stage stage_take(const struct run *run, uint32_t system, uint64_t key, uint64_t low, uint64_t high) {
    struct stage stage = {.key = key};
    for (node_id id = cluster_node_count(run->cluster); id-- > 0;) {
        if (cluster_system_of(run->cluster, id) == system) {
            stage.first = id;
            stage.node_count++;
        }
    }
    if (stage.node_count > STAGE_MOST_NODES) {
        return stage;
    }
    struct collector collector = {.base = {.number = skip_number,
                                           .text = skip_text,
                                           .node = skip_node,
                                           .mark = add_mark,
                                           .key = key,
                                           .name = name_member},
                                  .cluster = run->cluster,
                                  .stage = &stage};
    uint32_t before = choose_columns(&stage, low, high);
    ask_nodes(&collector, 0, before);
    if (before < STAGE_COLUMNS) {
        ask_nodes(&collector, before, STAGE_COLUMNS);
    }
    if (stage_find(&stage, STAGE_COUNTDOWN, NODE_NONE) != NULL) {
        world_each_pending(run->world, look_at_timer, &(struct timers){run, &stage});
    }
    return stage;
}

const struct stage_item *stage_find(const struct stage *stage, enum stage_mark_kind kind, node_id node) {
    for (uint32_t i = 0; i < stage->count; i++) {
        if (stage->items[i].kind == kind && (node == NODE_NONE || stage->items[i].node == node)) {
            return &stage->items[i];
        }
    }
    return NULL;
}

const struct stage_item *stage_highest(const struct stage *stage, enum stage_mark_kind kind) {
    const struct stage_item *highest = NULL;
    for (uint32_t i = 0; i < stage->count; i++) {
        if (stage->items[i].kind == kind && (highest == NULL || stage->items[i].index > highest->index)) {
            highest = &stage->items[i];
        }
    }
    return highest;
}
