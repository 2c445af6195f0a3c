#include "sim/ext/capacity/command/capacity_picture.h"

#include "sim/base/memory.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/picture_options.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/host/workers.h"
#include "sim/report/design/simulated.h"
#include "sim/scenario/designs.h"
#include "viz/ext/capacity/load_rows.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

_Static_assert((int)DESIGNS_MOST <= (int)LOAD_CURVES_MOST, "each design has a curve");

struct measured {
    const struct found_capacities *found;
    struct load_curve curves[LOAD_CURVES_MOST];
    bool is_measured[LOAD_CURVES_MOST];
    uint32_t count;
    struct text errors;
};

static const struct capacity *capacity_of(const struct found_capacities *found, uint64_t index) {
    return found->designs->count > 0 ? found->designs->ranges[index].written : &found->capacities[index];
}

/* Of a design, or else of a point. */
static bool measure_curve(const struct measured *measured, uint64_t index, struct load_curve *curve,
                          struct text *errors) {
    const struct found_capacities *found = measured->found;
    const struct scenario *scenario =
        found->designs->count > 0 ? found->designs->ranges[index].scenario : found->scenarios[index];
    return (measured->count == 1 ? curve_measure : curve_measure_near_limit)(scenario, built_in_models(),
                                                                             capacity_of(found, index), curve, errors);
}

static int measure_in_worker(void *context, uint64_t task, struct text *out) {
    struct load_curve curve;
    struct text errors = {0};
    if (measure_curve(context, task, &curve, &errors)) {
        text_add_bytes(out, (const char *)&curve, sizeof curve);
    }
    text_free(&errors);
    return 0;
}

static bool take_curve(void *context, const struct worker_result *result) {
    struct measured *measured = context;
    progress_print("curve %" PRIu64, result->task + 1);
    if (result->length == sizeof measured->curves[0]) {
        memcpy(&measured->curves[result->task], result->bytes, result->length);
        measured->is_measured[result->task] = true;
    }
    return true;
}

static struct phrase name_of_point(const struct grid *grid, uint64_t point) {
    struct phrase name = {""};
    for (uint32_t i = 0; i < grid->axis_count; i++) {
        const char *path = grid->axes[i].path, *dot = strrchr(path, '.');
        name = phrase_of("%s%s%s=%s", name.text, i > 0 ? ", " : "", dot != NULL ? dot + 1 : path,
                         grid_value(grid, point, i));
    }
    return name;
}

static void add_work(struct load_curve *curve, const struct capacity_range *range) {
    struct node_work work;
    if (curve->fills_first.text[0] != '\0' && range_work(range, &work)) {
        const double requests = work.counts[WORK_READS] + work.counts[WORK_WRITES];
        curve->work = phrase_of("%.0f%% of requests", 100 * (requests < 1 ? requests : 1));
        curve->messages = phrase_of("%.2f messages for each", work.counts[WORK_MESSAGES]);
    }
}

static void label_curve(const struct found_capacities *found, uint32_t index, struct load_curve *curve) {
    curve->fills_first = capacity_limit_words(capacity_of(found, index));
    if (found->designs->count == 0) {
        curve->name = name_of_point(found->grid, index);
        return;
    }
    const struct capacity_range *range = &found->designs->ranges[index];
    curve->name = phrase_of("%s", range->scenario->designs.count > 0 ? designs_chosen_name(range->scenario) : "");
    curve_take_range(curve, range);
    add_work(curve, range);
}

/* This process measures what no worker has, so errors are the same with any number of workers. */
static bool measure(struct measured *measured, const struct found_capacities *found, uint32_t workers) {
    const uint64_t count = found->designs->count > 0 ? found->designs->count : found->count;
    measured->found = found;
    measured->count = count < LOAD_CURVES_MOST ? (uint32_t)count : LOAD_CURVES_MOST;
    if (workers > 1 && measured->count > 1) {
        workers_run(measured->count, workers, measure_in_worker, take_curve, measured);
    }
    for (uint32_t i = 0; i < measured->count; i++) {
        if (!measured->is_measured[i]) {
            progress_print("curve %u", i + 1);
            if (!measure_curve(measured, i, &measured->curves[i], &measured->errors)) {
                return false;
            }
        }
        label_curve(found, i, &measured->curves[i]);
    }
    return true;
}

static struct phrase conditions_words(const struct found_capacities *found, const struct load_curve *curve) {
    const struct scenario *scenario = found->scenarios[0];
    struct phrase words =
        phrase_of("p99 of %s%s", curve->timed.text, curve->has_regions ? ", in the slowest region" : "");
    if (!scenario->machine.is_ideal) {
        words = phrase_of("%s · %s", assumed_unmark(simulated_machine(scenario).text).text, words.text);
    }
    if (curve->low > 0) {
        words = phrase_of("%s · your software can differ severalfold", words.text);
    }
    if (found->count > LOAD_CURVES_MOST) {
        words = phrase_of("%s · the first %d points", words.text, LOAD_CURVES_MOST);
    }
    return words;
}

static struct canvas *draw(const struct measured *measured, const struct found_capacities *found, enum canvas_form form,
                           enum theme theme) {
    enum { WIDTH = 1280, PANELS_HEIGHT = 756, MARGIN = 22 };
    const double scale = 1.25;
    const bool has_rows = measured->count > 1;
    const struct phrase conditions = conditions_words(found, measured->curves);
    const struct load_rows rows = {measured->curves, measured->count, conditions.text};
    const struct phrase title =
        has_rows ? load_rows_title(&rows) : phrase_of("%s: latency against load", found->scenarios[0]->title);
    const struct rect area = {MARGIN, MARGIN, WIDTH - 2 * MARGIN, has_rows ? load_rows_height(&rows) : PANELS_HEIGHT};
    struct canvas *canvas =
        canvas_new_scaled(form, WIDTH * scale, (area.height + 2 * MARGIN) * scale, scale, theme, title.text);
    if (has_rows) {
        load_rows_draw(canvas, area, &rows);
    } else {
        load_curves_draw(canvas, area, title.text, measured->curves);
    }
    return canvas;
}

enum exit_status capacity_write_pictures(const struct invocation *line, const struct found_capacities *found) {
    struct measured *measured = memory_new(1, sizeof *measured);
    bool is_good = measure(measured, found, options_workers(line));
    progress_clear();
    if (!is_good) {
        fprintf(stderr, "spacelike %s: no picture: %s", line->command, measured->errors.bytes);
    }
    for (int form = 0; form < PICTURE_FORMS && is_good; form++) {
        const char *path = picture_path(line, (enum canvas_form)form);
        if (path != NULL) {
            is_good = page_write_picture(line->command, path,
                                         draw(measured, found, (enum canvas_form)form, picture_theme(line)));
        }
    }
    text_free(&measured->errors);
    free(measured);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}
