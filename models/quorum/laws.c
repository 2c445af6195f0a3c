/* The marks and assertions for the laws (spacelike/laws.h). */
#include "models/quorum/quorum.h"

#include <inttypes.h>
#include <stdio.h>

const struct model_field quorum_marks[] = {
    FIELD_AS(struct quorum, view.epoch, .is_durable = true, .grows = true),
    {0},
};

struct shown_cell {
    uint64_t versions, digest;
};

static const struct model_field cell_marks[] = {
    FIELD_AS(struct shown_cell, versions, .is_durable = true),
    FIELD_AS(struct shown_cell, digest, .is_durable = true),
    {0},
};

static void show_cells(const struct node *node, const char *name, const struct node_table *table) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct quorum_cell *cell = quorum_cell_at(table, i);
        const struct shown_cell shown = {cell->data->count, quorum_digest(cell->data)};
        node_show_entry(node, name, cell->key, cell_marks, &shown);
    }
}

static void list_durable(const struct node *node, const void *state) {
    const struct quorum *quorum = state;
    show_cells(node, "keys", &quorum->table);
    for (uint32_t home = 0; quorum->hints != NULL && home < quorum->nodes; home++) {
        char name[32];
        snprintf(name, sizeof name, "hints for node %u", home + 1);
        show_cells(node, name, &quorum->hints[home]);
    }
}

static void after_step(const struct node *node, const void *state) {
    const struct quorum *quorum = state;
    NODE_LAW(node, LAW_DERIVED, quorum->logged == quorum->table.count + quorum->hint_count,
             "has %" PRIu64 " keys and hints, but a restart would find %" PRIu64 " in its log",
             quorum->table.count + quorum->hint_count, quorum->logged);
}

const struct model_laws quorum_laws = {
    .asserted = 1u << LAW_VOUCHING | 1u << LAW_DERIVED | 1u << LAW_REPLIES | 1u << LAW_ORDER,
    .after_step = after_step,
    .list_durable = list_durable,
};
