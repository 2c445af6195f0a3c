#include "viz/charts/latency_heat.h"

#include "sim/base/memory.h"

#include <math.h>
#include <stdlib.h>

enum { LEVELS = 6 };

static uint32_t count_cells(const struct chart *chart, const struct sample *samples, size_t count, struct slices slices,
                            uint32_t rows, uint32_t *cells) {
    uint32_t most = 0;
    for (size_t i = 0; i < count; i++) {
        double place = axis_place(&chart->y, fmax(samples[i].value, chart->y.low)) * rows;
        double slice = samples[i].at / slices.seconds;
        if (slice < 0) {
            continue;
        }
        uint32_t row = place >= rows ? rows - 1 : place > 0 ? (uint32_t)place : 0;
        uint32_t column = slice >= slices.count ? slices.count - 1 : (uint32_t)slice;
        uint32_t *cell = &cells[(size_t)row * slices.count + column];
        *cell += 1;
        most = *cell > most ? *cell : most;
    }
    return most;
}

/*
 * A cell's shade: 0 if it is empty, otherwise 1 to LEVELS. The scale is logarithmic, so ten times as many operations
 * always darken a cell by the same amount.
 */
static uint32_t level_of(uint32_t count, uint32_t most) {
    if (count == 0) {
        return 0;
    }
    double share = most > 1 ? log(count) / log(most) : 1;
    return 1 + (uint32_t)fmin(share * LEVELS, LEVELS - 1);
}

/* Neighbouring cells of the same level form one stroke, and all strokes of a level one path, to keep pages small. */
static void draw_level(const struct chart *chart, const uint32_t *cells, struct slices slices, uint32_t rows,
                       uint32_t most, uint32_t level, struct heat_look look) {
    struct point *strokes = memory_new((size_t)rows * slices.count * 3 + 1, sizeof *strokes);
    double height = chart->plot.height / rows;
    size_t used = 0;
    for (uint32_t row = 0; row < rows; row++) {
        double y = chart->plot.y + chart->plot.height - (row + 0.5) * height;
        for (uint32_t from = 0; from < slices.count;) {
            uint32_t until = from;
            while (until < slices.count && level_of(cells[(size_t)row * slices.count + until], most) == level) {
                until++;
            }
            if (until > from) {
                strokes[used++] = (struct point){chart_x(chart, fmax(from * slices.seconds, chart->x.low)), y};
                strokes[used++] = (struct point){chart_x(chart, fmin(until * slices.seconds, chart->x.high)), y};
                strokes[used++] = (struct point){(double)NAN, (double)NAN};
            }
            from = until > from ? until : from + 1;
        }
    }
    if (used > 0) {
        struct pen pen = {
            .ink = look.ink, .width = height, .alpha = 0.2 + (look.darkest - 0.2) * (level - 1) / (LEVELS - 1)};
        canvas_path(chart->canvas, strokes, used, false, pen);
    }
    free(strokes);
}

void latency_heat_draw(const struct chart *chart, const struct sample *samples, size_t count, struct slices slices,
                       struct heat_look look) {
    uint32_t rows = (uint32_t)fmax(round(chart->plot.height / look.cell), 1);
    uint32_t *cells = memory_new((size_t)rows * slices.count + 1, sizeof *cells);
    uint32_t most = count_cells(chart, samples, count, slices, rows, cells);
    canvas_clip(chart->canvas, chart->plot);
    for (uint32_t level = 1; level <= LEVELS; level++) {
        draw_level(chart, cells, slices, rows, most, level, look);
    }
    canvas_unclip(chart->canvas);
    free(cells);
}
