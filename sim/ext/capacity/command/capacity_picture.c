#include "sim/ext/capacity/command/capacity_picture.h"

#include "sim/base/memory.h"
#include "sim/command/base/page.h"
#include "sim/command/base/picture_options.h"
#include "sim/command/base/progress.h"
#include "sim/scenario/designs.h"
#include "viz/ext/capacity/load_curves.h"

#include <stdlib.h>
#include <string.h>

_Static_assert((int)DESIGNS_MOST <= (int)LOAD_CURVES_MOST, "each design has a curve");

struct measured {
    struct load_curve curves[LOAD_CURVES_MOST];
    uint32_t count;
    struct text errors;
};

static bool add_curve(struct measured *measured, const struct scenario *scenario, const struct capacity *capacity,
                      struct phrase name) {
    struct load_curve *curve = &measured->curves[measured->count++];
    progress_print("curve %u", measured->count);
    const bool is_good = curve_measure(scenario, built_in_models(), capacity, curve, &measured->errors);
    curve->name = name;
    return is_good;
}

static bool add_points(struct measured *measured, const struct found_capacities *found) {
    bool is_good = true;
    for (uint64_t point = 0; point < found->count && point < LOAD_CURVES_MOST && is_good; point++) {
        struct phrase name = {""};
        for (uint32_t i = 0; i < found->grid->axis_count; i++) {
            const char *path = found->grid->axes[i].path, *dot = strrchr(path, '.');
            name = phrase_of("%s%s%s=%s", name.text, i > 0 ? ", " : "", dot != NULL ? dot + 1 : path,
                             grid_value(found->grid, point, i));
        }
        is_good = add_curve(measured, found->scenarios[point], &found->capacities[point], name);
    }
    return is_good;
}

static bool measure(struct measured *measured, const struct found_capacities *found) {
    const struct design_capacities *designs = found->designs;
    if (designs->count == 0) {
        return add_points(measured, found);
    }
    for (const struct capacity_range *it = designs->ranges; it < designs->ranges + designs->count; it++) {
        struct load_curve *curve = &measured->curves[measured->count++];
        progress_print("curve %u", measured->count);
        if (!curve_measure_range(it, built_in_models(), curve, &measured->errors)) {
            return false;
        }
        curve->name = phrase_of("%s", it->scenario->designs.count > 0 ? designs_chosen_name(it->scenario) : "");
    }
    return true;
}

enum exit_status capacity_write_pictures(const struct invocation *line, const struct found_capacities *found) {
    enum { WIDTH = 1280, HEIGHT = 800, MARGIN = 22 };
    const double scale = 1.25;
    struct measured *measured = memory_new(1, sizeof *measured);
    struct phrase title =
        phrase_of("%s: latency against load", found->designs->count > 1 ? "Designs" : found->scenarios[0]->title);
    bool is_good = measure(measured, found);
    progress_clear();
    if (!is_good) {
        fprintf(stderr, "spacelike %s: no picture: %s", line->command, measured->errors.bytes);
    }
    if (found->count > LOAD_CURVES_MOST) {
        title = phrase_of("%s, for the first %d points", title.text, LOAD_CURVES_MOST);
    }
    for (int form = 0; form < PICTURE_FORMS && is_good; form++) {
        const char *path = picture_path(line, (enum canvas_form)form);
        if (path != NULL) {
            struct canvas *canvas = canvas_new_scaled((enum canvas_form)form, WIDTH * scale, HEIGHT * scale, scale,
                                                      picture_theme(line), title.text);
            load_curves_draw(canvas, (struct rect){MARGIN, MARGIN, WIDTH - 2 * MARGIN, HEIGHT - 2 * MARGIN}, title.text,
                             measured->curves, measured->count);
            is_good = page_write_picture(line->command, path, canvas);
        }
    }
    text_free(&measured->errors);
    free(measured);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}
