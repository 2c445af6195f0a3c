/* The colours of marks, and the marks in and around a node. */
#include "viz/charts/stage/stage_view.h"

#include <math.h>

enum ink stage_ink(uint64_t colour) {
    static const enum ink inks[] = {INK_BLUE, INK_GREEN, INK_ORANGE, INK_INDIGO, INK_BROWN, INK_SKY, INK_OLIVE};
    return colour == 0 ? INK_FAINT : inks[(colour - 1) % (sizeof inks / sizeof inks[0])];
}

enum ink stage_version_ink(const struct stage *stage, const struct stage_item *version) {
    uint64_t newest = stage_highest(stage, STAGE_VERSION)->index;
    if (newest == 0) {
        return INK_FAINT;
    }
    return version->index == newest ? INK_GREEN : INK_PURPLE;
}

static void draw_text_if_it_fits(struct canvas *canvas, struct point at, double most, const char *text) {
    enum type_style style = canvas_measure(canvas, TYPE_STRONG, text) <= most - 4 ? TYPE_STRONG : TYPE_AXIS;
    if (text[0] != '\0' && canvas_measure(canvas, style, text) <= most) {
        canvas_text(canvas, at.x, at.y, ANCHOR_MIDDLE, style, INK_TEXT, text);
    }
}

void stage_draw_box(struct canvas *canvas, struct rect box, enum ink ink, bool is_hollow, const char *text) {
    struct pen outline = pen_line(ink, 1.5);
    if (is_hollow) {
        outline.dash = 3;
    } else {
        canvas_rounded(canvas, box, 3, pen_fill(ink, 0.45));
    }
    canvas_rounded(canvas, box, 3, outline);
    if (box.height >= 13) {
        draw_text_if_it_fits(canvas, (struct point){box.x + box.width / 2, box.y + box.height / 2}, box.width - 2,
                             text);
    }
}

void stage_draw_in_node(struct canvas *canvas, const struct stage *stage, node_id node, struct point at,
                        double radius) {
    const double turn = 6.283185307179586;
    const struct stage_item *countdown = stage_find(stage, STAGE_COUNTDOWN, node);
    if (countdown != NULL && countdown->index > 0 && countdown->whole > 0) {
        double share = fmin((double)countdown->index / (double)countdown->whole, 1);
        canvas_arc(canvas, at.x, at.y, radius + 4, -turn / 4, (share - 0.25) * turn, pen_line(INK_FAINT, 3));
        double reach = radius + 8;
        canvas_target(canvas, &(struct canvas_target){.rect = {at.x - reach, at.y - reach, 2 * reach, 2 * reach},
                                                      .kind = TARGET_COUNTDOWN,
                                                      .node = node});
    }
    const struct stage_item *version = stage_find(stage, STAGE_VERSION, node);
    const struct stage_item *item = version != NULL ? version : stage_find(stage, STAGE_BADGE, node);
    if (item == NULL || item->text[0] == '\0') {
        return;
    }
    enum ink ink = version != NULL ? stage_version_ink(stage, version) : stage_ink(item->colour);
    canvas_circle(canvas, at.x, at.y, radius - 1.5, pen_fill(INK_PAPER, 1));
    canvas_circle(canvas, at.x, at.y, radius - 1.5, pen_fill(ink, item->is_hollow ? 0.15 : 0.45));
    const char *text = item->text;
    if (version != NULL && canvas_measure(canvas, TYPE_AXIS, text) > 2 * radius - 2) {
        text = ink == INK_PURPLE ? "old" : "new";
    }
    if (radius >= 8) {
        draw_text_if_it_fits(canvas, at, 2 * radius - 2, text);
    }
}
