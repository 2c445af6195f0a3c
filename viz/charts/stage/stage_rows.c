/* The protocol's own state, beside the nodes: rows of cells, versions, tallies and bars. */
#include "viz/charts/stage/stage_view.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

enum { HEADING = 26, LEGEND = 26, LINE = 26, TALLEST_ROW = 36, LEAST_TEXT_ROW = 14, COLUMN_GAP = 14, MOST_TALLIES = 4 };

struct rows {
    struct canvas *canvas;
    const struct facts *facts;
    const struct moment *moment;
    const struct stage *stage;
    double left, right, y, bottom;
    double name_width;
};

static uint32_t count_items(const struct stage *stage, enum stage_mark_kind kind) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < stage->count; i++) {
        count += stage->items[i].kind == kind;
    }
    return count;
}

/* If the text is too long, its last parts are left out; parts are separated by a middle dot. */
static void say(const struct rows *rows, double x, double y, enum type_style style, enum ink ink, const char *text) {
    char shown[3 * STAGE_TEXT_BYTES];
    snprintf(shown, sizeof shown, "%s", text);
    for (size_t end = strlen(shown); end-- > 0;) {
        if (strncmp(shown + end, " · ", strlen(" · ")) == 0 &&
            canvas_measure(rows->canvas, style, shown) > rows->right - x) {
            shown[end] = '\0';
        }
    }
    if (shown[0] != '\0') {
        canvas_text_within(rows->canvas, x, y, rows->right - x, ANCHOR_START, style, ink, shown);
    }
}

static void draw_heading(struct rows *rows, const struct stage_item *item) {
    say(rows, rows->left, rows->y + 10, TYPE_STRONG, INK_TEXT, item->title);
    rows->y += HEADING;
}

static void draw_legend(struct rows *rows, const struct stage_item *item) {
    if (rows->y + LEGEND <= rows->bottom + 1) {
        say(rows, rows->left, rows->y + 10, TYPE_AXIS, INK_FAINT, item->legend);
    }
    rows->y += LEGEND;
}

static void draw_name(const struct rows *rows, node_id node, double height) {
    const struct moment_look *look = &rows->moment->nodes[node].look;
    if (height < LEAST_TEXT_ROW) {
        return;
    }
    canvas_text_within(rows->canvas, rows->left, rows->y + height / 2, rows->name_width - 6, ANCHOR_START,
                       look->is_up && look->role == ROLE_LEADER ? TYPE_SMALL_STRONG : TYPE_AXIS, INK_TEXT,
                       rows->facts->nodes[node].name);
    if (!look->is_up) {
        say(rows, rows->left + rows->name_width, rows->y + height / 2, TYPE_AXIS, INK_VERMILION, "down");
    }
}

/* ---- Cells ---- */

static double column_x(const struct rows *rows, uint32_t column, double width) {
    bool is_after_gap = rows->stage->columns[column] != rows->stage->columns[0] + column;
    return rows->left + rows->name_width + column * width + (is_after_gap ? COLUMN_GAP : 0);
}

static void draw_indices(struct rows *rows, double width) {
    double free_from = 0;
    for (uint32_t c = 0; c < STAGE_COLUMNS; c++) {
        char text[24];
        snprintf(text, sizeof text, "%" PRIu64, rows->stage->columns[c]);
        double x = column_x(rows, c, width) + width / 2, half = canvas_measure(rows->canvas, TYPE_AXIS, text) / 2;
        if (x - half >= free_from && x + half <= rows->right) {
            canvas_text(rows->canvas, x, rows->y + 6, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT, text);
            free_from = x + half + 5;
        }
    }
    rows->y += 16;
}

/* Whether another node has a different cell in the same column, and that one is final. With `by_leader`, only a
 * leader counts. */
static bool is_contradicted(const struct rows *rows, const struct stage_item *cell, bool by_leader) {
    const struct stage *stage = rows->stage;
    for (uint32_t i = 0; i < stage->count; i++) {
        const struct stage_item *other = &stage->items[i];
        bool counts = !by_leader || rows->moment->nodes[other->node].look.role == ROLE_LEADER;
        if (counts && other->kind == STAGE_CELL && other->index == cell->index && !other->is_hollow &&
            other->members != 0 && cell->members != 0 && other->members != cell->members) {
            return true;
        }
    }
    return false;
}

static void draw_row_of_cells(const struct rows *rows, node_id node, double width, double height) {
    const struct stage *stage = rows->stage;
    const char *note = "";
    double end = rows->left + rows->name_width;
    uint32_t column = 0;
    for (uint32_t i = 0; i < stage->count; i++) {
        const struct stage_item *cell = &stage->items[i];
        if (cell->kind != STAGE_CELL || cell->node != node) {
            continue;
        }
        for (column = 0; column + 1 < STAGE_COLUMNS && stage->columns[column] != cell->index;) {
            column++;
        }
        double margin = height >= 20 ? 3 : 1;
        struct rect box = {column_x(rows, column, width) + 2, rows->y + margin, width - 4, height - 2 * margin};
        stage_draw_box(rows->canvas, box, stage_ink(cell->colour), cell->is_hollow, cell->text);
        note = cell->note[0] != '\0' ? cell->note : note;
        if (is_contradicted(rows, cell, false)) {
            canvas_rounded(rows->canvas, box, 3, pen_line(INK_VERMILION, 2.5));
            bool must_yield = cell->is_hollow && is_contradicted(rows, cell, true);
            note = must_yield ? "will be overwritten" : "conflicts with a final entry";
        }
        end = box.x + box.width;
    }
    if (height >= LEAST_TEXT_ROW && end + 8 + canvas_measure(rows->canvas, TYPE_AXIS, note) <= rows->right) {
        say(rows, end + 8, rows->y + height / 2, TYPE_AXIS, INK_VERMILION, note);
    }
}

static void draw_cells(struct rows *rows, double kept) {
    const struct stage *stage = rows->stage;
    const struct stage_item *first = stage_find(stage, STAGE_CELL, NODE_NONE);
    if (first == NULL) {
        return;
    }
    double width = (rows->right - rows->left - rows->name_width - COLUMN_GAP) / STAGE_COLUMNS;
    draw_heading(rows, first);
    draw_indices(rows, width);
    double height = fmin(fmax((rows->bottom - rows->y - LEGEND - kept) / stage->node_count, 3), TALLEST_ROW);
    for (node_id node = stage->first; node < stage->first + stage->node_count; node++) {
        draw_name(rows, node, height);
        draw_row_of_cells(rows, node, width, height);
        rows->y += height;
    }
    draw_legend(rows, first);
}

/* ---- Versions ---- */

static void draw_versions(struct rows *rows, double kept) {
    const struct stage *stage = rows->stage;
    const struct stage_item *first = stage_find(stage, STAGE_VERSION, NODE_NONE);
    if (first == NULL) {
        return;
    }
    draw_heading(rows, first);
    double height = (rows->bottom - rows->y - LEGEND - kept) / count_items(stage, STAGE_VERSION);
    height = fmin(fmax(height, LEAST_TEXT_ROW + 4), TALLEST_ROW);
    for (uint32_t i = 0; i < stage->count && rows->y + height <= rows->bottom; i++) {
        const struct stage_item *version = &stage->items[i];
        if (version->kind == STAGE_VERSION) {
            struct rect box = {rows->left + rows->name_width, rows->y + 2, 104, height - 4};
            draw_name(rows, version->node, height);
            stage_draw_box(rows->canvas, box, stage_version_ink(stage, version), version->is_hollow, version->text);
            say(rows, box.x + box.width + 10, rows->y + height / 2, TYPE_AXIS, INK_TEXT, version->note);
            rows->y += height;
        }
    }
    draw_legend(rows, first);
}

/* The last operations on the followed key that have ended, oldest first. */
static void draw_answers(struct rows *rows) {
    enum { MOST = 4, HEIGHT = 18 };
    const struct operation *found[MOST];
    uint32_t count = 0;
    for (uint32_t i = rows->facts->operation_count; i-- > 0 && count < MOST;) {
        const struct operation *it = &rows->facts->operations[i];
        if (it->key == rows->stage->key && it->completed <= rows->moment->at &&
            (it->kind == OP_READ || it->kind == OP_WRITE)) {
            found[count++] = it;
        }
    }
    if (count == 0 || rows->y + HEADING + MOST * HEIGHT > rows->bottom) {
        return;
    }
    say(rows, rows->left, rows->y + 10, TYPE_STRONG, INK_TEXT, "What clients were told");
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *it = found[count - 1 - i];
        const char *node = it->served_by < rows->facts->node_count ? rows->facts->nodes[it->served_by].name : "nobody";
        char at[32], text[200];
        units_print_moment(at, sizeof at, it->completed);
        if (it->outcome != OUTCOME_OK) {
            snprintf(text, sizeof text, "%s: a %s did not succeed", at, it->kind == OP_READ ? "read" : "write");
        } else if (it->kind == OP_READ) {
            snprintf(text, sizeof text, "%s: a read through %s returned %" PRId64, at, node, it->result);
        } else {
            snprintf(text, sizeof text, "%s: %s acknowledged a write of %" PRId64, at, node, it->value);
        }
        say(rows, rows->left, rows->y + HEADING + i * HEIGHT + 6, TYPE_AXIS, INK_TEXT, text);
    }
    rows->y += HEADING + MOST * HEIGHT + 4;
}

/* ---- Tallies and bars ---- */

static void draw_tally(const struct rows *rows, const struct stage_item *tally) {
    double y = rows->y + LINE / 2.0, x = rows->left + rows->name_width;
    double step = fmin(16, (rows->right - x) * 0.35 / rows->stage->node_count);
    enum ink ink = stage_ink(tally->colour);
    char text[2 * STAGE_TEXT_BYTES + 64];
    if (tally->index != 0) {
        snprintf(text, sizeof text, "%" PRIu64, tally->index);
        stage_draw_box(rows->canvas, (struct rect){x, rows->y + 3, 40, LINE - 6}, ink, tally->is_hollow, text);
        x += 48;
    }
    for (uint32_t i = 0; i < rows->stage->node_count; i++) {
        bool has_given = (tally->members >> i & 1) != 0;
        canvas_circle(rows->canvas, x + step / 2, y, step * 0.36, has_given ? pen_fill(ink, 1) : pen_line(ink, 1));
        x += step;
    }
    snprintf(text, sizeof text, "%s: %d, needs %" PRIu64 "%s%s", tally->text, __builtin_popcountll(tally->members),
             tally->whole, tally->note[0] != '\0' ? " · " : "", tally->note);
    say(rows, x + 8, y, TYPE_AXIS, INK_TEXT, text);
}

static void draw_bar(const struct rows *rows, const struct stage_item *bar) {
    double x = rows->left + rows->name_width;
    struct rect box = {x, rows->y + 6, (rows->right - x) * 0.28, LINE - 12};
    struct pen pen = pen_fill(stage_ink(bar->colour), bar->is_hollow ? 0.4 : 1);
    char text[2 * STAGE_TEXT_BYTES + 64];
    x += box.width + 8;
    if (bar->whole == 0) { /* one stroke for each piece */
        for (uint32_t i = 0; i < bar->index && 3.0 * i + 2 <= box.width; i++) {
            canvas_rect(rows->canvas, (struct rect){box.x + 3.0 * i, box.y, 2, box.height}, pen);
        }
        snprintf(text, sizeof text, "%s: %" PRIu64 " %s", bar->text, bar->index, bar->note);
    } else {
        canvas_rect(rows->canvas, box, pen_fill(INK_GRID, 1));
        box.width *= fmin((double)bar->index / (double)bar->whole, 1);
        canvas_rect(rows->canvas, box, pen);
        snprintf(text, sizeof text, "%s: %" PRIu64 " of %" PRIu64 " %s", bar->text, bar->index, bar->whole, bar->note);
    }
    say(rows, x, rows->y + LINE / 2.0, TYPE_AXIS, INK_TEXT, text);
}

static void draw_list(struct rows *rows, enum stage_mark_kind kind) {
    const struct stage_item *first = stage_find(rows->stage, kind, NODE_NONE);
    if (first == NULL || rows->y + HEADING + LINE > rows->bottom + 1) {
        return;
    }
    draw_heading(rows, first);
    uint32_t left = count_items(rows->stage, kind);
    for (uint32_t i = 0; i < rows->stage->count; i++) {
        const struct stage_item *item = &rows->stage->items[i];
        if (item->kind != kind) {
            continue;
        }
        if (left > 1 && rows->y + 2 * LINE > rows->bottom + 1) {
            char text[32];
            snprintf(text, sizeof text, "%u more", left);
            say(rows, rows->left, rows->y + LINE / 2.0, TYPE_AXIS, INK_FAINT, text);
            rows->y += LINE;
            return;
        }
        draw_name(rows, item->node, LINE);
        if (kind == STAGE_TALLY) {
            draw_tally(rows, item);
        } else {
            draw_bar(rows, item);
        }
        rows->y += LINE;
        left--;
    }
    draw_legend(rows, first);
}

void stage_draw_rows(struct canvas *canvas, struct rect area, const struct facts *facts, const struct moment *moment,
                     const struct stage *stage) {
    struct rows rows = {canvas, facts, moment, stage, area.x, area.x + area.width, area.y, area.y + area.height, 0};
    const char *longest = facts->nodes[stage->first + stage->node_count - 1].name;
    rows.name_width = fmin(canvas_measure(canvas, TYPE_SMALL_STRONG, longest) + 12, area.width * 0.3);
    /* Rows keep their height while tallies come and go. */
    double kept = fmin(HEADING + MOST_TALLIES * LINE, area.height * 0.25);
    draw_cells(&rows, kept);
    draw_versions(&rows, kept);
    if (stage_find(stage, STAGE_VERSION, NODE_NONE) != NULL) {
        draw_answers(&rows);
    }
    draw_list(&rows, STAGE_TALLY);
    draw_list(&rows, STAGE_BAR);
}
