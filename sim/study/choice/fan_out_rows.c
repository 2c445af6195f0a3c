#include "sim/study/choice/fan_out_rows.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/statistics/statistics.h"
#include "sim/study/choice/words.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* ---- Words ---- */

bool choice_has_fan_out(const struct choice *choice) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice->rows[i].runs > 0 && fan_out_is_known(&choice->rows[i].fan_out)) {
            return true;
        }
    }
    return false;
}

static double figure_of(const struct fan_out_figures *figures, enum fan_out_line line) {
    const double values[FAN_OUT_LINES] = {figures->writes, figures->reads, figures->work, figures->hit_share,
                                          figures->slowest_s};
    return values[line];
}

const char *fan_out_label(const struct choice *choice, enum fan_out_line line) {
    static const char *const labels[FAN_OUT_LINES] = {"timelines written for each post", "items read for each page",
                                                      "work: items for an average request", "pages from the cache",
                                                      "last follower has a post, median/max"};
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (choice->rows[i].runs > 0 && !isnan(figure_of(&choice->rows[i].fan_out, line))) {
            return labels[line];
        }
    }
    return NULL;
}

struct phrase fan_out_cell(const struct fan_out_figures *figures, enum fan_out_line line) {
    const double value = figure_of(figures, line);
    if (isnan(value)) {
        return phrase_of("-");
    }
    if (line == LINE_DELIVERY && figures->is_slowest_late) {
        return phrase_of("%s/unfinished after %s", choice_time(figures->median_s).text, choice_time(value).text);
    }
    if (line == LINE_DELIVERY) {
        return choice_times(figures->median_s, value);
    }
    if (figures->is_slowest_late && (line == LINE_WRITES || line == LINE_WORK)) { /* a post is still being pushed */
        return phrase_of("at least %s", phrase_count(value).text);
    }
    return line == LINE_HITS ? phrase_share(value) : phrase_count(value);
}

/* ---- Pooling ---- */

static const struct fan_out_figures *figures_of(const struct choice_row *row, uint32_t run) {
    return &row->seeds[run].figures->account.cells.fan_out;
}

/* The runs' values of the double at `offset`, without NAN, ascending. Returns their number. */
static uint32_t collect(const struct choice_row *row, size_t offset, double *values) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->runs; i++) {
        memcpy(&values[count], (const char *)figures_of(row, i) + offset, sizeof *values);
        count += isnan(values[count]) ? 0 : 1;
    }
    qsort(values, count, sizeof *values, compare_doubles);
    return count;
}

static double mean_of(const struct choice_row *row, size_t offset, double *values) {
    const uint32_t count = collect(row, offset, values);
    return count > 0 ? statistics_mean(values, count) : (double)NAN;
}

static double median_of(const struct choice_row *row, size_t offset, double *values) {
    const uint32_t count = collect(row, offset, values);
    return count > 0 ? values[(count - 1) / 2] : (double)NAN;
}

static double noise_of(const struct choice_row *row, size_t offset, double *values) {
    const uint32_t count = collect(row, offset, values);
    if (count < 2) {
        return 0;
    }
    const struct estimate mean = statistics_mean_t(values, count, 0.95);
    return (mean.high - mean.low) / 2;
}

#define OF(field) offsetof(struct fan_out_figures, field)

void fan_out_pool(struct choice_row *row) {
    double *values = memory_new(row->runs, sizeof *values);
    struct fan_out_figures *pooled = &row->fan_out;
    *pooled = fan_out_none();
    pooled->writes = mean_of(row, OF(writes), values);
    pooled->reads = mean_of(row, OF(reads), values);
    pooled->work = mean_of(row, OF(work), values);
    pooled->hit_share = mean_of(row, OF(hit_share), values);
    pooled->median_s = median_of(row, OF(median_s), values);
    pooled->slowest_s = median_of(row, OF(slowest_s), values);
    row->work_noise = noise_of(row, OF(work), values);
    row->delivery_noise_s = noise_of(row, OF(slowest_s), values);
    free(values);
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct fan_out_figures *one = figures_of(row, i);
        if (one->is_slowest_late && one->slowest_s >= pooled->slowest_s) { /* a median must not hide it */
            pooled->is_slowest_late = true;
            pooled->slowest_s = one->slowest_s;
        }
        for (int curve = 0; curve < FAN_OUT_CURVES; curve++) {
            for (int class = 0; class < FAN_OUT_CLASSES; class ++) {
                fan_out_class_add(&pooled->curves[curve][class], one->curves[curve][class]);
            }
        }
    }
}
