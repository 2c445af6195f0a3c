#include "viz/charts/stage/stage_view.h"

#include <math.h>
#include <stdio.h>

enum { SIDE_BY_SIDE_FROM = 700, LEAST_HEIGHT = 240, STACKED_FROM = 440, HEAD = 54, GAP = 24, FOOT = 16 };

static const struct stage *choose_stage(const struct moment *moment, uint32_t system) {
    for (uint32_t i = 0; moment != NULL && i < moment->stage_count; i++) {
        if (moment->stages[i].count > 0 && (system == CLUSTER_VIEW_ALL || system == i)) {
            return &moment->stages[i];
        }
    }
    return NULL;
}

static void draw_sentence(struct canvas *canvas, struct rect area, const struct stage *stage) {
    const struct stage_item *sentence = stage_highest(stage, STAGE_SENTENCE);
    if (sentence == NULL) {
        return;
    }
    bool fits = canvas_measure(canvas, TYPE_TITLE, sentence->text) <= area.width;
    canvas_text_within(canvas, area.x, area.y + 11, area.width, ANCHOR_START, fits ? TYPE_TITLE : TYPE_SMALL_STRONG,
                       INK_TEXT, sentence->text);
    fits = canvas_measure(canvas, TYPE_BODY, sentence->note) <= area.width;
    canvas_paragraph(canvas, area.x, area.y + (fits ? 34 : 29), area.width, 14, 2, fits ? TYPE_BODY : TYPE_AXIS,
                     INK_FAINT, sentence->note);
}

static void draw_legend(struct canvas *canvas, struct rect area, const struct stage *stage) {
    const struct stage_item *badge = stage_find(stage, STAGE_BADGE, NODE_NONE);
    const struct stage_item *countdown = stage_find(stage, STAGE_COUNTDOWN, NODE_NONE);
    const char *first = badge != NULL ? badge->legend : "", *second = countdown != NULL ? countdown->legend : "";
    char both[2 * STAGE_TEXT_BYTES + 8];
    snprintf(both, sizeof both, "%s%s%s", first, first[0] != '\0' && second[0] != '\0' ? " · " : "", second);
    const char *text = canvas_first_fitting(canvas, area.width, TYPE_AXIS, (const char *const[]){both, first, NULL});
    if (text[0] != '\0') {
        canvas_text(canvas, area.x, area.y + area.height + FOOT / 2.0, ANCHOR_START, TYPE_AXIS, INK_FAINT, text);
    }
}

void stage_draw(struct canvas *canvas, struct rect area, const struct facts *facts, const struct moment *moment,
                uint32_t system) {
    const struct stage *stage = choose_stage(moment, system);
    if (stage == NULL || area.height < LEAST_HEIGHT) {
        cluster_view_draw_system(canvas, area, facts, moment, system);
        return;
    }
    draw_sentence(canvas, area, stage);
    struct rect nodes = {area.x, area.y + HEAD, area.width, area.height - HEAD}, rows = nodes;
    if (area.width >= SIDE_BY_SIDE_FROM) {
        nodes.width = floor(area.width * 0.5);
        rows.x += nodes.width + GAP;
        rows.width -= nodes.width + GAP;
    } else if (area.height >= STACKED_FROM) {
        nodes.height = floor(nodes.height * 0.58);
        rows.y += nodes.height + 8;
        rows.height -= nodes.height + 8;
    }
    nodes.height -= FOOT;
    struct moment shown = *moment;
    shown.shown_stage = stage;
    cluster_view_draw_system(canvas, nodes, facts, &shown, system);
    draw_legend(canvas, nodes, stage);
    if (area.width >= SIDE_BY_SIDE_FROM || area.height >= STACKED_FROM) {
        stage_draw_rows(canvas, rows, facts, moment, stage);
    }
}
