/* A reply that is merged from many lists, and the machines that have those lists. */
#include "viz/charts/node_mark.h"
#include "viz/charts/stage/stage_internal.h"
#include "viz/run/excerpt.h"
#include "viz/run/page_lanes.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

enum { MOST_MACHINES = 64, MOST_PARTS = 64 };

static void draw_source(struct canvas *canvas, struct rect row, uint64_t lists, enum ink ink, const char *name) {
    const double step = fmin(row.width / fmax((double)lists, 1), 9);
    if (step < 2) {
        canvas_rect(canvas, (struct rect){row.x, row.y, row.width, row.height - STAGE_LINE}, pen_fill(ink, 1));
    }
    for (uint64_t i = 0; i < lists && step >= 2; i++) {
        canvas_rect(canvas, (struct rect){row.x + (double)i * step, row.y, step * 0.7, row.height - STAGE_LINE},
                    pen_fill(ink, 1));
    }
    stage_draw_label(canvas, row,
                     (struct stage_label){{row.x, row.y + row.height - 7}, ANCHOR_START, TYPE_AXIS, INK_TEXT, false},
                     name);
}

static void draw_parts(struct canvas *canvas, struct rect box, const struct stage_item *merge) {
    const uint64_t count = merge->whole < MOST_PARTS ? merge->whole : MOST_PARTS;
    const double step = fmin((box.width - 8) / fmax((double)count, 1), 20);
    canvas_rounded(canvas, box, 4, pen_line(merge->failed != 0 ? INK_VERMILION : INK_LINE, 1.5));
    for (uint64_t i = 0; i < count; i++) {
        enum ink ink = (merge->members >> i & 1) != 0 ? INK_BLUE : INK_ORANGE;
        ink = (merge->failed >> i & 1) != 0 ? INK_VERMILION : ink;
        canvas_rect(canvas, (struct rect){box.x + 5 + (double)i * step, box.y + 5, step * 0.8, box.height - 10},
                    pen_fill(ink, 1));
    }
}

static struct phrase note_of(const struct facts *facts, const struct stage_item *merge) {
    enum { MOST_LOOKED_AT = 4096 };
    if (merge->note[0] != '\0' || merge->is_hollow) {
        return phrase_of("%s", merge->note[0] != '\0' ? merge->note : "the lists are being read");
    }
    const char *name = fact_node_name(facts, merge->node);
    const uint32_t count = excerpt_first_operation(facts, merge->at + 1);
    for (uint32_t i = count; i-- > 0 && count - i <= MOST_LOOKED_AT;) {
        if (stage_item_is_about(merge, &facts->operations[i], facts->node_count)) {
            const struct judged_page *page = page_of_load(facts, &facts->operations[i]);
            if (page != NULL && page->has[PAGE_STALE]) {
                return phrase_of("stale by %s: it lacks %u post%s", phrase_time(page_staleness(page)).text,
                                 page->missing, page->missing == 1 ? "" : "s");
            }
            return phrase_of("merged by %s after %s", name, phrase_time(merge->at - facts->operations[i].invoked).text);
        }
    }
    return phrase_of("merged by %s", name);
}

const struct operation *stage_wrong_page(const struct stage_view *view) {
    return view->violation != NULL && view->stage->script->has_spreads ? view->violation->page : NULL;
}

static const struct stage_item *merge_of_page(const struct stage_view *view, const struct operation *page) {
    const struct stage_span marks = view->stage->plain;
    for (uint32_t i = marks.count; i-- > 0 && marks.items[i]->at >= page->invoked;) {
        if (marks.items[i]->kind == STAGE_MERGE && stage_item_is_about(marks.items[i], page, view->facts->node_count)) {
            return marks.items[i];
        }
    }
    return NULL;
}

void stage_draw_merge(const struct stage_view *view, struct rect area) {
    const struct operation *wrong = stage_wrong_page(view);
    const struct stage_item *merge = wrong != NULL ? merge_of_page(view, wrong) : stage_merge_of(view->stage);
    struct canvas *canvas = view->canvas;
    if (merge == NULL) {
        return;
    }
    area = stage_draw_heading(view, area, phrase_of("The %s, at %.3f s", merge->text, fact_seconds(merge->at)).text,
                              false);
    area = stage_draw_legend(canvas, area, 1, "orange: pushed in advance · blue: fetched now");
    const double height = fmin(area.height / 2, 44), left = fmin(area.width * 0.42, 220);
    const struct rect page = {area.x + left + 44, area.y + height - 20, area.width - left - 46, 32};
    draw_source(canvas, (struct rect){area.x, area.y, left, height - 2}, merge->title[0] != '\0', INK_ORANGE,
                merge->title[0] != '\0' ? merge->title : "nothing was pushed");
    draw_source(canvas, (struct rect){area.x, area.y + height, left, height - 2}, merge->index, INK_BLUE,
                phrase_of("%" PRIu64 " %s", merge->index, merge->legend).text);
    const double y = page.y + page.height / 2, x = page.x - 8;
    const struct point arrow[] = {{x - 26, y}, {x, y}, {NAN, NAN}, {x - 6, y - 5}, {x, y}, {x - 6, y + 5}};
    canvas_path(canvas, arrow, sizeof arrow / sizeof arrow[0], false, pen_line(INK_FAINT, 1.5));
    draw_parts(canvas, page, merge);
    const bool lacks_post = wrong != NULL && view->violation->result.kind != VIOLATION_WRONG;
    const struct phrase note = lacks_post ? phrase_of("the post is not on it") : note_of(view->facts, merge);
    stage_draw_label(canvas, area,
                     (struct stage_label){{page.x, page.y + page.height + 11},
                                          ANCHOR_START,
                                          TYPE_AXIS,
                                          merge->failed != 0 || lacks_post ? INK_VERMILION : INK_FAINT,
                                          false},
                     note.text);
}

/* ---- Machines ---- */

static void draw_machine(const struct stage_view *view, node_id id, struct point at, double radius) {
    const struct moment_node *node = &view->moment->nodes[id];
    struct moment_look look = node->look;
    look.role = ROLE_NONE;
    const char *slash = strrchr(view->facts->nodes[id].name, '/');
    node_mark_draw(view->canvas, at, radius,
                   &(struct node_mark){.look = look, .text = slash != NULL ? slash + 1 : NULL}, 1);
    if (look.is_up && !look.is_paused && node->waiting > 2) {
        canvas_circle(view->canvas, at.x, at.y, radius, pen_fill(INK_VERMILION, 0.35));
    }
    canvas_target(view->canvas, &(struct canvas_target){.rect = {at.x - radius, at.y - radius, 2 * radius, 2 * radius},
                                                        .kind = TARGET_NODE,
                                                        .node = id});
}

/* One row for each system, and one column for each side of a partition. */
void stage_draw_machines(const struct stage_view *view, struct rect area) {
    const struct facts *facts = view->facts;
    node_id nodes[MOST_MACHINES];
    uint32_t groups[MOST_MACHINES];
    if (facts->node_count > MOST_MACHINES) {
        return;
    }
    for (node_id id = 0; id < facts->node_count; id++) {
        nodes[id] = id;
    }
    const uint32_t found = stage_find_groups(view->moment, nodes, facts->node_count, groups),
                   sides = found > 0 ? found : 1;
    area = stage_draw_heading(view, area, sides > 1 ? "Machines, on the sides of a partition" : "Machines", false);
    area = stage_draw_legend(view->canvas, area, 1, "red: inputs wait · cross: down");
    const double names = fmin(area.width * 0.25, 70), width = (area.width - names) / sides;
    const double height = fmin(area.height / facts->system_count, 32);
    for (uint32_t system = 0; system < facts->system_count; system++) {
        const double y = area.y + (system + 0.5) * height;
        uint32_t count = 0;
        for (node_id id = 0; id < facts->node_count; id++) {
            count += facts->nodes[id].system == system;
        }
        stage_draw_label(view->canvas, (struct rect){area.x, area.y, names - 4, area.height},
                         (struct stage_label){{area.x, y}, ANCHOR_START, TYPE_AXIS, INK_TEXT, false},
                         facts->systems[system]);
        const double step = fmin((width - 16) / fmax(count, 1), height);
        uint32_t placed[MOST_MACHINES] = {0};
        for (node_id id = 0; id < facts->node_count; id++) {
            const uint32_t side = found > 0 ? groups[id] : 0;
            if (facts->nodes[id].system == system) {
                draw_machine(view, id,
                             (struct point){area.x + names + side * width + 8 + (placed[side]++ + 0.5) * step, y},
                             fmax(step * 0.43, 1));
            }
        }
    }
    for (uint32_t side = 1; side < sides; side++) {
        const double x = area.x + names + side * width;
        canvas_line(view->canvas, x, area.y, x, area.y + height * facts->system_count, pen_line(INK_VERMILION, 4));
    }
}
