/* The latest pages that the readers of each region have got. */
#include "viz/charts/node_mark.h"
#include "viz/charts/stage/stage_internal.h"
#include "viz/run/excerpt.h"
#include "viz/run/page_lanes.h"

#include <math.h>

enum { MOST_PAGES = 20, MOST_LOOKED_AT = 4096, NAME_WIDTH = 72, NOTE_WIDTH = 52, ROW_HEIGHT = 28 };

struct latest_pages {
    const struct judged_page *pages[MOST_PAGES]; /* the newest first; NULL: the load has failed */
    uint32_t count, stale, failed;
};

static void find_latest(const struct stage_view *view, const struct page_lanes *lanes, struct latest_pages *rows) {
    const uint32_t end = excerpt_first_operation(view->facts, view->stage->at + 1);
    for (uint32_t i = end; i-- > 0 && end - i <= MOST_LOOKED_AT;) {
        const struct operation *load = &view->facts->operations[i];
        if (load->kind != OP_LOAD || load->completed > view->stage->at) {
            continue;
        }
        struct latest_pages *row = &rows[page_lanes_find(lanes, view->facts, load)];
        if (row->count == MOST_PAGES) {
            continue;
        }
        const struct judged_page *page = page_of_load(view->facts, load);
        if (page != NULL || load->outcome != OUTCOME_OK) {
            row->pages[row->count++] = page;
            row->failed += page == NULL;
            row->stale += page != NULL && page->has[PAGE_STALE];
        }
    }
}

static void draw_row(struct canvas *canvas, struct rect area, const char *name, const struct latest_pages *row) {
    const double step = (area.width - NAME_WIDTH - NOTE_WIDTH) / MOST_PAGES, y = area.y + area.height / 2;
    const double right = area.x + area.width - NOTE_WIDTH, height = area.height * 0.7;
    for (uint32_t i = 0; i < row->count; i++) {
        const struct rect box = {right - (i + 1) * step, y - height / 2, step * 0.75, height};
        if (row->pages[i] == NULL) {
            cross_draw(canvas, (struct point){box.x + box.width / 2, y}, fmin(box.width, height) / 2,
                       pen_line(INK_VERMILION, 1.5));
        } else if (row->pages[i]->has[PAGE_STALE]) { /* its top is missing */
            canvas_rect(canvas, (struct rect){box.x, y, box.width, height / 2}, pen_fill(INK_PURPLE, 1));
            canvas_rect(canvas, box, pen_line(INK_PURPLE, 1));
        } else {
            canvas_rect(canvas, box, pen_fill(INK_GREEN, 1));
        }
    }
    if (area.height < STAGE_LINE) {
        return;
    }
    canvas_text_within(canvas, area.x, y, NAME_WIDTH - 4, ANCHOR_START, TYPE_AXIS, INK_TEXT, name);
    const struct phrase note =
        row->failed > row->stale ? phrase_of("%u fail", row->failed) : phrase_of("%u stale", row->stale);
    canvas_text(canvas, right + 4, y, ANCHOR_START, TYPE_AXIS, INK_TEXT, note.text);
}

void stage_draw_pages(const struct stage_view *view, struct rect area) {
    const struct page_lanes lanes = page_lanes_of(view->facts);
    struct latest_pages rows[PAGE_MOST_LANES] = {0};
    find_latest(view, &lanes, rows);
    area = stage_draw_heading(view, area, lanes.count > 1 ? "The latest pages, by region" : "The latest pages", false);
    area = stage_draw_legend(view->canvas, area, 1, "half full: stale · cross: failed");
    const double height = fmin(area.height / lanes.count, ROW_HEIGHT);
    for (uint32_t i = 0; i < lanes.count; i++) {
        draw_row(view->canvas, (struct rect){area.x, area.y + i * height, area.width, height}, lanes.names[i],
                 &rows[i]);
    }
}
