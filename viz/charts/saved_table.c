#include "viz/charts/saved_table.h"

#include "sim/analysis/service/cells.h"
#include "viz/charts/chart.h"
#include "viz/run/saved/saved_summary.h"

#include <math.h>

enum { LINE = 19, GAP = 10, PERIOD = 3 * LINE + GAP, NAME_WIDTH = 110, NARROWEST = 120, WIDEST = 260 };

struct grid {
    struct canvas *canvas;
    struct rect area;
    int columns; /* regions that have room */
    double column_width;
};

static void draw_in_column(const struct grid *grid, int column, double y, enum ink ink, const char *text) {
    canvas_text_within(grid->canvas, grid->area.x + NAME_WIDTH + column * grid->column_width, y,
                       grid->column_width - GAP, ANCHOR_START, TYPE_BODY, ink, text);
}

static struct phrase cell_words(const cJSON *cell) {
    const double failed = saved_amount(cell, "failed"), median_s = saved_amount(cell, "median_s");
    if (failed >= 1) {
        return phrase_of("not served");
    }
    if (failed > 0) {
        const struct phrase share = phrase_of("%s not served", phrase_share(failed).text);
        return isnan(median_s) ? share : phrase_of("%s; %s", share.text, phrase_seconds(median_s).text);
    }
    return isnan(median_s) ? phrase_of("-") : phrase_seconds(median_s);
}

static struct phrase period_words(const cJSON *period) {
    struct phrase words = phrase_capital(saved_text(period, "during"), NULL);
    const double stop_s = saved_amount(period, json_get(period, "stop_s") != NULL ? "stop_s" : "pause_s");
    if (stop_s > 0 && cJSON_IsTrue(json_get(period, "stop_open"))) {
        words = phrase_of("%s · a stop of at least %s", words.text, phrase_seconds(stop_s).text);
    } else if (stop_s >= SHORT_STOP_S) {
        words = phrase_of("%s · a stop of %s", words.text, phrase_seconds(stop_s).text);
    } else if (stop_s > 0) {
        words = phrase_of("%s · a stop of <%g s", words.text, SHORT_STOP_S);
    }
    if (saved_amount(period, "stale") > 0) {
        words = phrase_of("%s · %s stale", words.text, phrase_share(saved_amount(period, "stale")).text);
    }
    return words;
}

static void draw_period(const struct grid *grid, double y, const struct facts *facts, const cJSON *period) {
    static const char *const keys[] = {[GROUP_READS] = "reads", [GROUP_WRITES] = "writes"};
    canvas_text_within(grid->canvas, grid->area.x, y, grid->area.width, ANCHOR_START, TYPE_STRONG, INK_TEXT,
                       period_words(period).text);
    for (int group = GROUP_READS; group <= GROUP_WRITES; group++) {
        const char *name = fact_group_name(facts, (enum fact_group)group);
        y += LINE;
        canvas_text_within(grid->canvas, grid->area.x, y, NAME_WIDTH - GAP, ANCHOR_START, TYPE_BODY, INK_FAINT,
                           name != NULL ? name : keys[group]);
        for (int column = 0; column < grid->columns; column++) {
            const cJSON *cell = cJSON_GetArrayItem(json_get(period, keys[group]), column);
            draw_in_column(grid, column, y, saved_amount(cell, "failed") > 0 ? INK_VERMILION : INK_TEXT,
                           cell_words(cell).text);
        }
    }
}

void saved_table_draw(struct canvas *canvas, struct rect area, const struct facts *facts, const cJSON *summary) {
    const cJSON *service = json_get(summary, "service"), *period;
    const cJSON *regions = json_get(service, "regions"), *periods = json_get(service, "periods");
    const int count = cJSON_GetArraySize(regions);
    if (count == 0) {
        chart_empty(canvas, area, NULL, "this run was saved without a table of service");
        return;
    }
    struct grid grid = {canvas, area, (int)fmax(fmin(count, (area.width - NAME_WIDTH) / NARROWEST), 1), 0};
    grid.column_width = fmin((area.width - NAME_WIDTH) / grid.columns, WIDEST);
    double y = area.y + GAP;
    canvas_text(canvas, area.x, y, ANCHOR_START, TYPE_BODY, INK_FAINT, "median");
    for (int column = 0; column < grid.columns; column++) {
        draw_in_column(&grid, column, y, INK_FAINT, saved_text(cJSON_GetArrayItem(regions, column), "place"));
    }
    y += LINE + GAP;
    bool is_cut = grid.columns < count;
    cJSON_ArrayForEach(period, periods) {
        if (y + PERIOD > area.y + area.height) {
            is_cut = true;
        } else if (!cJSON_IsFalse(json_get(period, "happened"))) {
            draw_period(&grid, y, facts, period);
            y += PERIOD;
        }
    }
    if (is_cut) {
        canvas_text_within(canvas, area.x, y, area.width, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                           "summary.json has the rest of the table");
    }
}
