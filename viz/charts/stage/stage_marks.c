/* The colours, boxes and texts that the parts of the stage share. */
#include "viz/charts/node_mark.h"
#include "viz/charts/stage/stage_internal.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

enum { MOST_LEGEND_LINES = 3, LEAST_TEXT_ROW = 13, KEY_BUTTON = 30 };

enum ink stage_version_ink(const struct stage_version *version, sim_time at) {
    if (version->outdated <= at) {
        return INK_PURPLE;
    }
    return version->is_empty ? INK_FAINT : INK_GREEN;
}

enum ink stage_call_ink(const struct stage *stage, const struct stage_call *call) {
    if (call->version == 0) {
        return INK_BLUE;
    }
    return stage->script->wish.is_own_key ? value_ink(call->version) : INK_ORANGE;
}

void stage_draw_inside(struct canvas *canvas, struct point at, double width, double height, const char *text) {
    static const enum type_style styles[] = {TYPE_TITLE, TYPE_STRONG, TYPE_SMALL_STRONG};
    static const double least_heights[] = {40, 18, 12};
    for (size_t i = 0; i < sizeof styles / sizeof styles[0] && text[0] != '\0'; i++) {
        if (height >= least_heights[i] && canvas_measure(canvas, styles[i], text) <= width) {
            canvas_text(canvas, at.x, at.y, ANCHOR_MIDDLE, styles[i], INK_TEXT, text);
            return;
        }
    }
}

void stage_draw_box(struct canvas *canvas, struct rect box, struct pen fill, bool is_hollow, const char *text) {
    const double corner = fmin(4, fmin(box.width, box.height) / 3);
    if (is_hollow) {
        canvas_rounded(canvas, (struct rect){box.x + 0.75, box.y + 0.75, box.width - 1.5, box.height - 1.5}, corner,
                       pen_line(edge_ink_of(fill), 1.2));
    } else {
        canvas_rounded(canvas, box, corner, fill);
    }
    stage_draw_inside(canvas, (struct point){box.x + box.width / 2, box.y + box.height / 2}, box.width - 2,
                      fmin(box.height, 30), text);
}

/* ---- Texts ---- */

bool stage_is_free(const struct canvas *canvas, struct rect rect) {
    for (uint32_t i = canvas_label_count(canvas); i-- > 0;) {
        if (rect_overlaps(rect, canvas_label(canvas, i)->rect)) {
            return false;
        }
    }
    return true;
}

bool stage_draw_label(struct canvas *canvas, struct rect area, struct stage_label label, const char *text) {
    if (text[0] == '\0') {
        return false;
    }
    const double width = canvas_measure(canvas, label.style, text), height = canvas_type_size(label.style) * 1.1;
    const double shares[] = {[ANCHOR_START] = 0, [ANCHOR_MIDDLE] = 0.5, [ANCHOR_END] = 1};
    const double wanted = label.at.x - width * shares[label.anchor];
    const double left = fmax(fmin(wanted, area.x + area.width - width), area.x);
    const struct rect rect = {left, label.at.y - height / 2, width, height};
    const struct rect ground = {left - 3, rect.y - 0.5, width + 6, height + 1};
    const bool has_moved_too_far = label.anchor != ANCHOR_MIDDLE && fabs(left - wanted) > 3;
    if (has_moved_too_far || !rect_contains(area, rect) || !stage_is_free(canvas, ground)) {
        return false;
    }
    if (label.has_ground) {
        canvas_rounded(canvas, ground, 3, pen_fill(INK_PAPER, 0.9));
    }
    canvas_text(canvas, left, label.at.y, ANCHOR_START, label.style, label.ink, text);
    return true;
}

struct rect stage_draw_legend(struct canvas *canvas, struct rect area, uint32_t most_lines, const char *text) {
    static const char joint[] = " · ";
    struct phrase lines[MOST_LEGEND_LINES];
    uint32_t count = 0;
    most_lines = most_lines < MOST_LEGEND_LINES ? most_lines : MOST_LEGEND_LINES;
    while (text[0] != '\0') {
        const char *end = strstr(text, joint);
        const struct phrase part = phrase_of("%.*s", (int)(end != NULL ? (size_t)(end - text) : strlen(text)), text);
        const struct phrase longer = count > 0 ? phrase_of("%s%s%s", lines[count - 1].text, joint, part.text) : part;
        text = end != NULL ? end + strlen(joint) : "";
        if (part.text[0] == '\0') {
            continue;
        }
        if (count > 0 && canvas_measure(canvas, TYPE_AXIS, longer.text) <= area.width) {
            lines[count - 1] = longer;
        } else if (count < most_lines && canvas_measure(canvas, TYPE_AXIS, part.text) <= area.width) {
            lines[count++] = part;
        }
    }
    area.height -= count * STAGE_LINE;
    for (uint32_t i = 0; i < count; i++) {
        canvas_text(canvas, area.x, area.y + area.height + (i + 0.55) * STAGE_LINE, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                    lines[i].text);
    }
    area.height -= count > 0 ? 4 : 0;
    return area;
}

static void draw_key_button(struct canvas *canvas, struct rect box, int step) {
    const double x = box.x + box.width / 2, y = box.y + box.height / 2;
    const struct point arrow[] = {{x - 2 * step, y - 4}, {x + 2 * step, y}, {x - 2 * step, y + 4}};
    canvas_rounded(canvas, box, 4, pen_line(INK_LINE, 1));
    canvas_path(canvas, arrow, 3, false, pen_line(INK_TEXT, 1.5));
    canvas_target(canvas, &(struct canvas_target){.rect = box, .kind = TARGET_KEY, .at = step});
}

struct rect stage_draw_heading(const struct stage_view *view, struct rect area, const char *text, bool has_keys) {
    const double buttons = has_keys && view->has_controls ? 2 * (KEY_BUTTON + 4) + 8 : 0;
    const struct rect drawn = canvas_text_within(view->canvas, area.x, area.y + 10, area.width - buttons, ANCHOR_START,
                                                 TYPE_STRONG, INK_TEXT, text);
    if (buttons > 0) {
        const double x = drawn.x + drawn.width + 12;
        draw_key_button(view->canvas, (struct rect){x, area.y, KEY_BUTTON, 21}, -1);
        draw_key_button(view->canvas, (struct rect){x + KEY_BUTTON + 4, area.y, KEY_BUTTON, 21}, 1);
    }
    return (struct rect){area.x, area.y + STAGE_HEADING, area.width, area.height - STAGE_HEADING};
}

/* ---- Names ---- */

/* The first letters of the name's first word, and the start of each further one: "V2", "SP", "Ir". A zone
 * keeps its letter: "ub2" for "us-east-1b 2". */
static struct phrase abbreviate(const char *name, uint32_t letters) {
    struct phrase text = {""};
    size_t length = 0;
    uint32_t left = letters + (strchr(name, ' ') == NULL);
    bool is_kept = false;
    for (const char *at = name; *at != '\0' && length + 1 < sizeof text.text; at++) {
        if (*at == ' ' || *at == '(') {
            left = 1;
            continue;
        }
        if (((unsigned char)*at & 0xC0) != 0x80) { /* the other bytes of a letter go with its first */
            const bool is_last_number = at[strspn(at, "0123456789")] == '\0';
            is_kept = left > 0 || is_last_number || (at > name && isdigit((unsigned char)at[-1]));
            left -= left > 0;
        }
        if (is_kept) {
            text.text[length++] = *at;
        }
    }
    return text;
}

struct phrase stage_short_name(const struct stage_view *view, node_id node) {
    const struct stage_script *script = view->stage->script;
    const char *name = fact_node_name(view->facts, node);
    const bool is_of_place = strcmp(name, view->facts->nodes[node].name) != 0 && view->facts->system_count == 1;
    for (uint32_t letters = 1; letters <= 3 && is_of_place; letters++) {
        const struct phrase own = abbreviate(name, letters);
        uint32_t alike = 0;
        for (node_id id = script->first; id < script->first + script->node_count; id++) {
            alike += strcmp(abbreviate(fact_node_name(view->facts, id), letters).text, own.text) == 0;
        }
        if (alike == 1) {
            return own;
        }
    }
    return phrase_of("%u", node - script->first + 1);
}

double stage_row_name_width(const struct stage_view *view, struct rect area) {
    const struct stage_script *script = view->stage->script;
    double width = 0;
    for (node_id id = script->first; id < script->first + script->node_count; id++) {
        width = fmax(width, canvas_measure(view->canvas, TYPE_SMALL_STRONG, fact_node_name(view->facts, id)) + 10);
    }
    return width <= area.width * 0.25 ? width : 36;
}

void stage_draw_row_name(const struct stage_view *view, struct rect row, node_id node) {
    const struct moment_look *look = &view->moment->nodes[node].look;
    const struct stage_label label = {.at = {row.x, row.y + row.height / 2},
                                      .style = look->is_up && look->role == ROLE_LEADER ? TYPE_SMALL_STRONG : TYPE_AXIS,
                                      .ink = look->is_up ? INK_TEXT : INK_VERMILION};
    const struct rect room = {row.x, label.at.y - LEAST_TEXT_ROW / 2.0, row.width - 4, LEAST_TEXT_ROW};
    if (!stage_draw_label(view->canvas, room, label, fact_node_name(view->facts, node))) {
        stage_draw_label(view->canvas, room, label, stage_short_name(view, node).text);
    }
}
