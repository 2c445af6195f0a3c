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

bool fan_out_work_is_time(const struct choice *choice) {
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        if (row->runs > 0 && !isnan(row->fan_out.work) && !(row->fan_out.processor_s > 0)) {
            return false;
        }
    }
    return true;
}

/* The class of the readers who follow most, among those with a few pages in every design; else among all with one.
 * FAN_OUT_CLASSES: there is none. */
static uint32_t find_heaviest_readers(const struct choice *choice) {
    const double few = 5;
    uint32_t with_any = FAN_OUT_CLASSES, with_few = FAN_OUT_CLASSES;
    for (uint32_t class = 0; class < FAN_OUT_CLASSES; class ++) {
        double fewest = (double)NAN;
        for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
            if (row->runs > 0 && !isnan(row->fan_out.reads)) {
                fewest = fmin(fewest, row->fan_out.curves[FAN_OUT_PAGES][class].count);
            }
        }
        with_any = fewest > 0 ? class : with_any;
        with_few = fewest >= few ? class : with_few;
    }
    return with_few < FAN_OUT_CLASSES ? with_few : with_any;
}

/* NULL: the row has no such pages. */
static const struct fan_out_class *heaviest_pages(const struct choice *choice, const struct choice_row *row) {
    const uint32_t class = find_heaviest_readers(choice);
    const struct fan_out_class *pages = class < FAN_OUT_CLASSES ? &row->fan_out.curves[FAN_OUT_PAGES][class] : NULL;
    return pages != NULL && pages->count > 0 ? pages : NULL;
}

static bool is_of_delivery(enum fan_out_line line) {
    return line == LINE_DELIVERY || line == LINE_CELEBRITY_DELIVERY || line == LINE_OTHER_DELIVERY;
}

/* The posts that a line is about. */
static struct fan_out_group group_of(const struct fan_out_figures *figures, enum fan_out_line line) {
    if (line >= LINE_CELEBRITY_POSTS) {
        return figures->groups[line >= LINE_OTHER_POSTS ? FAN_OUT_OTHERS : FAN_OUT_CELEBRITIES];
    }
    return (struct fan_out_group){.writes = figures->writes,
                                  .median_s = figures->median_s,
                                  .slowest_s = figures->slowest_s,
                                  .is_slowest_late = figures->is_slowest_late};
}

double fan_out_figure(const struct choice *choice, const struct choice_row *row, enum fan_out_line line) {
    const struct fan_out_figures *figures = &row->fan_out;
    if (row->runs == 0 || !fan_out_is_known(figures) || (line >= FAN_OUT_MAIN_LINES && !(row->feed.celebrities > 0))) {
        return (double)NAN;
    }
    switch (line) {
    case LINE_READS:
        return figures->reads;
    case LINE_WORK:
        return fan_out_work_is_time(choice) && !isnan(figures->work) ? figures->processor_s : figures->work;
    case LINE_HITS:
        return figures->hit_share;
    case LINE_STALE:
        return row->periods[NORMAL_PERIOD].stale;
    case LINE_PAGE_TIME:
        return heaviest_pages(choice, row) != NULL ? heaviest_pages(choice, row)->mean_s : (double)NAN;
    case LINE_CELEBRITY_POSTS:
    case LINE_OTHER_POSTS:
        return group_of(figures, line).posts;
    default:
        return is_of_delivery(line) ? group_of(figures, line).slowest_s : group_of(figures, line).writes;
    }
}

static const struct {
    const char *label, *joint, *detail;
} names[FAN_OUT_LINES] = {
    [LINE_WRITES] = {"timelines written", " ", "for each post"},
    [LINE_READS] = {"items read", " ", "for each page"},
    [LINE_WORK] = {"work", ": ", "items for an average request"},
    [LINE_HITS] = {"pages from the cache", "", ""},
    [LINE_STALE] = {"pages that miss a post", ", ", "and that post's max age"},
    [LINE_PAGE_TIME] = {"time for a page", ", ", ""},
    [LINE_DELIVERY] = {"time until all can see a post", ", ", "median/max"},
    [LINE_CELEBRITY_POSTS] = {"posts by celebrities", "", ""},
    [LINE_CELEBRITY_WRITES] = {"timelines written", " ", "for each"},
    [LINE_CELEBRITY_DELIVERY] = {"time until all can see one", ", ", "median/max"},
    [LINE_OTHER_POSTS] = {"posts by others", "", ""},
    [LINE_OTHER_WRITES] = {"timelines written", " ", "for each"},
    [LINE_OTHER_DELIVERY] = {"time until all can see one", ", ", "median/max"},
};

const char *fan_out_label(const struct choice *choice, enum fan_out_line line) {
    for (uint32_t i = 0; i < choice->row_count; i++) {
        if (!isnan(fan_out_figure(choice, &choice->rows[i], line))) {
            return names[line].label;
        }
    }
    return NULL;
}

struct phrase fan_out_detail(const struct choice *choice, enum fan_out_line line) {
    for (uint32_t i = 0; i < choice->row_count && line == LINE_PAGE_TIME; i++) {
        const struct fan_out_class *pages = heaviest_pages(choice, &choice->rows[i]);
        if (pages != NULL) {
            const double users = round(pages->others);
            return phrase_fill("if the reader follows {} {user|users}", phrase_count(users).text, users == 1, "");
        }
    }
    if (line == LINE_WORK && fan_out_work_is_time(choice)) {
        return phrase_of("processor time for a request");
    }
    return phrase_of("%s", names[line].detail);
}

struct phrase fan_out_heading(const struct choice *choice, enum fan_out_line line) {
    return phrase_of("%s%s%s", names[line].label, names[line].joint, fan_out_detail(choice, line).text);
}

struct phrase fan_out_value(const struct choice *choice, const struct choice_row *row, enum fan_out_line line) {
    const double value = fan_out_figure(choice, row, line);
    const bool is_late = group_of(&row->fan_out, line).is_slowest_late;
    if (isnan(value)) {
        return phrase_of("-");
    }
    if (is_of_delivery(line)) {
        return phrase_of("%s%s", is_late || row->fan_out.is_first_copy ? "at least " : "", choice_time(value).text);
    }
    if (line == LINE_STALE) {
        return choice_stale(row, NORMAL_PERIOD);
    }
    if (line == LINE_PAGE_TIME || (line == LINE_WORK && fan_out_work_is_time(choice))) {
        return phrase_of("%s%s", is_late && line == LINE_WORK ? "at least " : "", choice_time(value).text);
    }
    if (is_late && (line == LINE_WRITES || line == LINE_WORK)) { /* a post is still being pushed */
        return phrase_of("at least %s", phrase_count(value).text);
    }
    return line == LINE_HITS ? phrase_share(value) : phrase_count(value);
}

struct phrase fan_out_cell(const struct choice *choice, const struct choice_row *row, enum fan_out_line line) {
    const struct fan_out_group posts = group_of(&row->fan_out, line);
    const struct phrase value = fan_out_value(choice, row, line);
    const double oldest_s = row->periods[NORMAL_PERIOD].oldest_s;
    if (isnan(fan_out_figure(choice, row, line))) {
        return value;
    }
    if (is_of_delivery(line) && posts.is_slowest_late) {
        return phrase_of("%s/unfinished after %s", choice_time(posts.median_s).text, choice_time(posts.slowest_s).text);
    }
    if (is_of_delivery(line)) {
        return phrase_of("%s%s", row->fan_out.is_first_copy ? "at least " : "",
                         choice_times(posts.median_s, posts.slowest_s).text);
    }
    return line == LINE_STALE && oldest_s > 0 ? phrase_of("%s, %s", value.text, phrase_seconds(oldest_s).text) : value;
}

/* ---- Pooling ---- */

static const struct fan_out_figures *figures_of(const struct choice_row *row, uint32_t run) {
    return &row->seeds[run].figures->report.cells.fan_out;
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

static double noise_of(const struct choice_row *row, size_t offset, double level, double *values) {
    return leeway_of_mean(values, collect(row, offset, values), level);
}

/* The greatest of all runs may be a rare one, so other seeds could give as little as the usual run does. */
static double noise_of_greatest(const struct choice_row *row, size_t offset, double level, double *values) {
    const uint32_t count = collect(row, offset, values);
    return count > 0 ? leeway_of_median(values[count - 1], values, count, level).down : 0;
}

#define OF(field) offsetof(struct fan_out_figures, field)

/* A post that has not arrived is worse than any that has. */
static void keep_slowest(struct fan_out_group *pooled, struct fan_out_group one) {
    pooled->slowest_s = fmax(pooled->slowest_s, one.slowest_s);
    pooled->is_slowest_late = pooled->is_slowest_late || one.is_slowest_late;
}

static void pool_group(struct choice_row *row, size_t group, double *values) {
    struct fan_out_group *pooled = &row->fan_out.groups[group];
    double writes = 0, counted = 0;
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct fan_out_group one = figures_of(row, i)->groups[group];
        keep_slowest(pooled, one);
        pooled->posts += one.posts;
        if (!isnan(one.writes)) {
            writes += one.posts * one.writes;
            counted += one.posts;
        }
    }
    pooled->writes = counted > 0 ? writes / counted : (double)NAN;
    pooled->median_s = median_of(row, OF(groups[0].median_s) + group * sizeof *pooled, values);
}

void fan_out_pool(struct choice_row *row, double level) {
    double *values = memory_new(row->runs, sizeof *values);
    struct fan_out_figures *pooled = &row->fan_out;
    *pooled = fan_out_none();
    struct fan_out_group all = pooled->groups[0];
    pooled->writes = mean_of(row, OF(writes), values);
    pooled->reads = mean_of(row, OF(reads), values);
    pooled->work = mean_of(row, OF(work), values);
    pooled->hit_share = mean_of(row, OF(hit_share), values);
    pooled->median_s = median_of(row, OF(median_s), values);
    pooled->processor_s = mean_of(row, OF(processor_s), values);
    row->work_noise = noise_of(row, OF(work), level, values);
    row->processor_noise_s = noise_of(row, OF(processor_s), level, values);
    row->delivery_noise_s = noise_of_greatest(row, OF(slowest_s), level, values);
    for (size_t group = 0; group < FAN_OUT_GROUPS; group++) {
        pool_group(row, group, values);
        keep_slowest(&all, pooled->groups[group]);
    }
    free(values);
    pooled->slowest_s = all.slowest_s;
    pooled->is_slowest_late = all.is_slowest_late;
    for (uint32_t i = 0; i < row->runs; i++) {
        const struct fan_out_figures *one = figures_of(row, i);
        pooled->is_first_copy = pooled->is_first_copy || one->is_first_copy;
        for (int curve = 0; curve < FAN_OUT_CURVES; curve++) {
            for (int class = 0; class < FAN_OUT_CLASSES; class ++) {
                fan_out_class_add(&pooled->curves[curve][class], one->curves[curve][class]);
            }
        }
    }
}
