#include "viz/window/toolbar.h"

#include <math.h>

enum { BUTTON_HEIGHT = 30, BUTTON_PADDING = 12, GAP = 6, EDGE = 8, PADDING = 20, LEADING = 18, NARROW = 520 };

double toolbar_scale(double width, double height) {
    return fmax(fmin(width / 1600, height / 900), 1);
}

double toolbar_player_scale(double width, double height) {
    return sqrt(toolbar_scale(width, height));
}

const char *toolbar_tool_name(enum tool tool, const char *other) {
    static const char *const names[TOOL_COUNT] = {[TOOL_BACK] = "Back",
                                                  [TOOL_UNDO] = "Undo",
                                                  [TOOL_SAVE] = "Save",
                                                  [TOOL_HELP] = "Help",
                                                  [TOOL_SAVE_AND_LEAVE] = "Save and leave",
                                                  [TOOL_DISCARD] = "Discard",
                                                  [TOOL_STAY] = "Stay"};
    return tool == TOOL_OTHER ? other : names[tool];
}

/* ---- Buttons ---- */

double button_width(struct canvas *canvas, const char *label) {
    return canvas_measure(canvas, TYPE_BODY, label) + 2 * BUTTON_PADDING;
}

void button_draw(struct canvas *canvas, struct rect box, const char *label, enum button_look look) {
    const enum ink ink = look == BUTTON_MAIN ? INK_ON_BLUE : look == BUTTON_OFF ? INK_FAINT : INK_TEXT;
    canvas_rounded(canvas, box, 7, pen_fill(look == BUTTON_MAIN ? INK_BLUE : INK_PAPER, 1));
    if (look != BUTTON_MAIN) {
        canvas_rounded(canvas, box, 7, pen_line(INK_LINE, 1));
    }
    canvas_text(canvas, box.x + box.width / 2, box.y + box.height / 2, ANCHOR_MIDDLE, TYPE_BODY, ink, label);
    if (look == BUTTON_OFF) {
        canvas_rounded(canvas, box, 7, pen_fill(INK_PAPER, 0.55));
    }
}

static void draw_tool(struct canvas *canvas, struct rect box, enum tool tool, const char *label,
                      enum button_look look) {
    button_draw(canvas, box, label, look);
    if (look != BUTTON_OFF) {
        canvas_target(canvas,
                      &(struct canvas_target){.rect = box, .kind = TARGET_ITEM, .node = TOOLBAR_ITEM, .at = tool});
    }
}

double toolbar_width(struct canvas *canvas, const struct toolbar *toolbar) {
    double width = 0;
    for (enum tool tool = TOOL_BACK; tool <= TOOL_HELP; tool++) {
        const char *label = toolbar_tool_name(tool, toolbar->other);
        width += label != NULL ? button_width(canvas, label) + GAP : 0;
    }
    return width;
}

struct rect toolbar_draw(struct canvas *canvas, struct rect area, const struct toolbar *toolbar) {
    const bool works[] = {[TOOL_BACK] = toolbar->can_go_back,
                          [TOOL_OTHER] = true,
                          [TOOL_UNDO] = toolbar->can_undo,
                          [TOOL_SAVE] = toolbar->can_save,
                          [TOOL_HELP] = true};
    const double top = area.y + (area.height - BUTTON_HEIGHT) / 2;
    const double squeeze = fmax(toolbar_width(canvas, toolbar) - area.width, 0) / (TOOL_HELP + 1);
    double left = area.x, right = area.x + area.width;
    for (int tool = TOOL_HELP; tool >= TOOL_BACK; tool--) {
        const char *label = toolbar_tool_name((enum tool)tool, toolbar->other);
        if (label == NULL) {
            continue;
        }
        const double width = button_width(canvas, label) - squeeze;
        draw_tool(canvas, (struct rect){tool == TOOL_BACK ? left : right - width, top, width, BUTTON_HEIGHT},
                  (enum tool)tool, label, works[tool] ? BUTTON_PLAIN : BUTTON_OFF);
        if (tool == TOOL_BACK) {
            left += width;
        } else {
            right -= width + GAP;
        }
    }
    return (struct rect){left + 16, area.y, right - left - 26, area.height};
}

/* ---- Cards ---- */

static void draw_card(struct canvas *canvas, struct rect box, enum ink frame) {
    canvas_rounded(canvas, box, 10, pen_fill(INK_PAPER, 1));
    canvas_rounded(canvas, box, 10, pen_line(frame, 1.2));
    /* It hides the targets below it. */
    canvas_target(canvas, &(struct canvas_target){
                              .rect = box, .kind = TARGET_ITEM, .node = TOOLBAR_ITEM, .at = TOOL_STAY, .until = 1});
}

struct rect toolbar_draw_card(struct canvas *canvas, struct rect anchor, double width, double height, enum ink frame) {
    struct rect box = {anchor.x + anchor.width / 2 - width / 2, anchor.y + anchor.height + 4, width, height};
    if (box.y + height > canvas_height(canvas) - EDGE) {
        box.y = fmax(anchor.y - 4 - height, EDGE);
    }
    box.x = fmax(fmin(box.x, canvas_width(canvas) - EDGE - width), EDGE);
    draw_card(canvas, box, frame);
    return box;
}

void toolbar_draw_notice(struct canvas *canvas, struct rect area, const char *notice) {
    enum { INSET = 8, SMALL_LEADING = 13 };
    const double width = area.width - 2 * INSET;
    const enum type_style style =
        canvas_measure(canvas, TYPE_STRONG, notice) <= width ? TYPE_STRONG : TYPE_SMALL_STRONG;
    const uint32_t lines =
        (uint32_t)fmin(canvas_paragraph_lines(canvas, width, style, notice), area.height / SMALL_LEADING);
    canvas_rounded(canvas, area, 7, pen_fill(INK_PAPER, 1));
    canvas_rounded(canvas, area, 7, pen_fill(INK_BLUE, 0.16));
    canvas_paragraph(canvas, area.x + INSET, area.y + (area.height - (lines - 1.0) * SMALL_LEADING) / 2, width,
                     SMALL_LEADING, lines, style, INK_TEXT, notice);
}

/* A tall picture scrolls, so the card stands near its top, where the button was. */
static struct rect draw_dialog(struct canvas *canvas, double width, double height) {
    const struct rect all = {0, 0, canvas_width(canvas), canvas_height(canvas)};
    const double top = all.height > all.width ? TOOLBAR_HEIGHT + EDGE : fmax((all.height - height) * 0.4, EDGE);
    const struct rect box = {(all.width - width) / 2, top, width, height};
    canvas_rect(canvas, all, pen_fill(INK_PAPER, 0.7));
    canvas_target(canvas, &(struct canvas_target){
                              .rect = all, .kind = TARGET_ITEM, .node = TOOLBAR_ITEM, .at = TOOL_STAY, .until = 1});
    draw_card(canvas, box, INK_FAINT);
    return box;
}

void toolbar_draw_question(struct canvas *canvas) {
    const struct rect box = draw_dialog(canvas, fmin(360, canvas_width(canvas) - 2 * EDGE), 118);
    double x = box.x + PADDING;
    canvas_text(canvas, x, box.y + 34, ANCHOR_START, TYPE_TITLE, INK_TEXT, TOOLBAR_QUESTION);
    for (enum tool tool = TOOL_SAVE_AND_LEAVE; tool <= TOOL_STAY; tool++) {
        const char *label = toolbar_tool_name(tool, NULL);
        const struct rect button = {x, box.y + box.height - PADDING - BUTTON_HEIGHT, button_width(canvas, label),
                                    BUTTON_HEIGHT};
        draw_tool(canvas, button, tool, label, tool == TOOL_SAVE_AND_LEAVE ? BUTTON_MAIN : BUTTON_PLAIN);
        x += button.width + 2 * GAP;
    }
}

void toolbar_draw_help(struct canvas *canvas, const char *title, const struct help_line *lines) {
    const double width = fmin(760, canvas_width(canvas) - 2 * EDGE), topics = width < NARROW ? 0 : 130;
    const double room = width - 2 * PADDING - topics, heading = topics > 0 ? 0 : LEADING;
    double height = 58 + PADDING;
    for (const struct help_line *line = lines; line->topic != NULL; line++) {
        height += heading + canvas_paragraph_lines(canvas, room, TYPE_BODY, line->words) * LEADING + 10;
    }
    const struct rect box = draw_dialog(canvas, width, height - 18);
    double y = box.y + 66;
    canvas_text_within(canvas, box.x + PADDING, box.y + 30, width - 2 * PADDING, ANCHOR_START,
                       topics > 0 ? TYPE_TITLE : TYPE_STRONG, INK_TEXT, title);
    for (const struct help_line *line = lines; line->topic != NULL; line++) {
        canvas_text(canvas, box.x + PADDING, y, ANCHOR_START, TYPE_STRONG, INK_TEXT, line->topic);
        y += heading;
        y += canvas_paragraph(canvas, box.x + PADDING + topics, y, room, LEADING, UINT32_MAX, TYPE_BODY, INK_TEXT,
                              line->words) *
                 LEADING +
             10;
    }
}

bool toolbar_is_backdrop(const struct canvas_target *target) {
    return target->kind == TARGET_ITEM && target->node == TOOLBAR_ITEM && target->until == 1;
}
