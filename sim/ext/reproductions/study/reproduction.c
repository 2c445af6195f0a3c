#include "sim/ext/reproductions/study/reproduction.h"

#include "sim/base/memory.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* ---- One figure ---- */

static struct estimate share_above(const struct point_metric *metric, double limit) {
    uint64_t above = 0;
    for (size_t i = 0; i < metric->count; i++) {
        above += metric->values[i] > limit;
    }
    return statistics_share(above, metric->count, REPRODUCTION_LEVEL);
}

/* The root of the mean square. The mean of the runs' roots would be too low. */
static struct estimate root_mean_square(const struct point_metric *metric) {
    double *squares = memory_new(metric->count, sizeof *squares);
    for (size_t i = 0; i < metric->count; i++) {
        squares[i] = metric->values[i] * metric->values[i];
    }
    struct estimate mean = statistics_mean_t(squares, metric->count, REPRODUCTION_LEVEL);
    free(squares);
    return (struct estimate){sqrt(mean.value), sqrt(fmax(mean.low, 0)), sqrt(mean.high)};
}

static struct estimate estimate_of(const struct figure *figure, const struct point_metric *metric) {
    switch (figure->statistic) {
    case STATISTIC_RMS:
        return root_mean_square(metric);
    case STATISTIC_QUANTILE:
        return statistics_quantile_interval(metric->values, metric->count, figure->quantile, REPRODUCTION_LEVEL);
    case STATISTIC_MAX:
        return (struct estimate){metric->values[metric->count - 1], NAN, NAN};
    case STATISTIC_SHARE:
        return share_above(metric, figure->above);
    default:
        return statistics_mean_t(metric->values, metric->count, REPRODUCTION_LEVEL);
    }
}

static bool is_precise(const struct figure *figure, const struct estimate *ours) {
    double half = fmax(ours->high - ours->value, ours->value - ours->low);
    double scale = ours->value != 0 ? fabs(ours->value) : 0.2; /* a value of 0 is a share: 0% of the runs */
    return isfinite(half) && half <= figure->precision * scale;
}

/* If two or three runs happen to give equal values, that does not show how much others may differ. */
static bool is_too_narrow(const struct estimate *ours, uint64_t runs) {
    const uint64_t enough = 8;
    return ours->low == ours->high && runs < enough;
}

static enum agreement judge(const struct figure *figure, const struct estimate *ours, uint64_t runs) {
    bool is_inside = ours->low <= figure->given && figure->given <= ours->high;
    if (figure->comparison == COMPARISON_BESIDE || !figure->has_given) {
        return FINDING_BESIDE;
    }
    if (isnan(ours->low) || isnan(ours->high)) {
        return FINDING_OPEN; /* without an interval there is no finding */
    }
    switch (figure->comparison) {
    case COMPARISON_EQUAL:
        return is_inside                   ? (is_precise(figure, ours) ? FINDING_AGREES : FINDING_OPEN)
               : is_too_narrow(ours, runs) ? FINDING_OPEN
                                           : FINDING_CONTRADICTS;
    case COMPARISON_DIFFERS:
        return !is_inside ? FINDING_AGREES : is_precise(figure, ours) ? FINDING_CONTRADICTS : FINDING_OPEN;
    case COMPARISON_ABOVE:
        return ours->low > figure->given ? FINDING_AGREES : is_inside ? FINDING_OPEN : FINDING_CONTRADICTS;
    default:
        return ours->high < figure->given ? FINDING_AGREES : is_inside ? FINDING_OPEN : FINDING_CONTRADICTS;
    }
}

static bool take_seed(void *context, bool is_header, int columns, const struct store_cell *cells) {
    if (!is_header && columns == 1 && cells[0].text != NULL) {
        *(uint64_t *)context = strtoull(cells[0].text, NULL, 10);
    }
    return true;
}

/* Finds an example to look at: the first run whose value is not above the limit. */
static bool find_example(const struct figure *figure, struct store *store, uint64_t *seed, struct text *error) {
    struct text sql = {0};
    text_add(&sql,
             "SELECT MIN(seed) FROM metrics WHERE metric='%s' AND window='%s' AND point=%" PRIu64 " AND value<=%.17g",
             figure->metric, figure->window, figure->point, figure->above);
    bool is_good = store_query(store, sql.bytes, take_seed, seed, error);
    text_free(&sql);
    return is_good;
}

static struct measured measure_figure(const struct figure *figure, const struct point_summary *summary) {
    struct measured measured = {.ours = {NAN, NAN, NAN}, .finding = FINDING_OPEN};
    if (figure->statistic == STATISTIC_HELD) {
        for (uint32_t i = 0; i < summary->check_count; i++) {
            const struct point_check *check = &summary->checks[i];
            if (strcmp(check->kind, "check") == 0 && strcmp(check->name, figure->metric) == 0) {
                measured.runs = check->judged;
                measured.ours = statistics_share(check->held, check->judged, REPRODUCTION_LEVEL);
            }
        }
    } else {
        const struct point_metric *metric = points_metric(summary, figure->metric, figure->window);
        if (metric != NULL && metric->count > 0) {
            measured.runs = metric->count;
            measured.ours = estimate_of(figure, metric);
        }
    }
    if (measured.runs > 0) {
        measured.finding = judge(figure, &measured.ours, measured.runs);
    }
    return measured;
}

/* ---- All figures ---- */

static const struct point_summary *find_point(const struct point_summary *summaries, uint64_t count, uint64_t point) {
    for (uint64_t i = 0; i < count; i++) {
        if (summaries[i].point == point) {
            return &summaries[i];
        }
    }
    return NULL;
}

bool reproduction_measure(const struct reproduction *reproduction, struct store *const *stores,
                          struct measured *measured, struct text *error) {
    static const struct point_summary nothing;
    bool is_good = true;
    for (uint32_t e = 0; e < reproduction->experiment_count && is_good; e++) {
        struct point_summary *summaries = NULL;
        uint64_t count = 0;
        is_good = points_read(stores[e], &summaries, &count, error);
        for (uint32_t i = 0; i < reproduction->figure_count && is_good; i++) {
            const struct figure *figure = &reproduction->figures[i];
            if (figure->experiment == e) {
                const struct point_summary *summary = find_point(summaries, count, figure->point);
                measured[i] = measure_figure(figure, summary != NULL ? summary : &nothing);
                is_good = figure->row == NULL || find_example(figure, stores[e], &measured[i].example, error);
            }
        }
        points_free(summaries, count);
    }
    return is_good;
}

enum agreement reproduction_finding(const struct reproduction *reproduction, const struct measured *measured) {
    bool is_contradicted = false, is_open = false, agrees = false;
    for (uint32_t i = 0; i < reproduction->figure_count; i++) {
        is_contradicted = is_contradicted || measured[i].finding == FINDING_CONTRADICTS;
        is_open = is_open || measured[i].finding == FINDING_OPEN;
        agrees = agrees || measured[i].finding == FINDING_AGREES;
    }
    return is_contradicted ? FINDING_CONTRADICTS : is_open ? FINDING_OPEN : agrees ? FINDING_AGREES : FINDING_BESIDE;
}

bool figure_has_bound(const struct figure *figure) {
    return figure->comparison == COMPARISON_ABOVE || figure->comparison == COMPARISON_BELOW;
}

static void count_value(struct score *score, double given, const struct measured *measured, bool agrees) {
    const struct estimate *ours = &measured->ours;
    score->given++;
    score->inside += agrees || (ours->low <= given && given <= ours->high);
    const double off = given != 0 ? (ours->value - given) / fabs(given) : 0;
    if (fabs(off) > fabs(score->furthest)) {
        score->furthest = off;
    }
}

struct score reproduction_score(const struct reproduction *reproduction, const struct measured *measured) {
    struct score score = {0};
    for (uint32_t i = 0; i < reproduction->figure_count; i++) {
        const struct figure *figure = &reproduction->figures[i];
        const bool passes = measured[i].finding == FINDING_AGREES;
        const bool agrees = passes && figure->comparison == COMPARISON_EQUAL;
        score.contradict += measured[i].finding == FINDING_CONTRADICTS;
        if (figure_has_bound(figure)) {
            score.bounds++;
            score.bounds_held += passes;
        } else if (figure->has_given) {
            count_value(&score, figure->given, &measured[i], agrees);
        }
    }
    return score;
}

uint64_t reproduction_common_runs(const struct reproduction *reproduction, const struct measured *measured) {
    for (uint32_t i = 1; i < reproduction->figure_count; i++) {
        if (measured[i].runs != measured[0].runs) {
            return 0;
        }
    }
    return measured[0].runs;
}

const char *finding_word(enum agreement finding) {
    static const char *const words[] = {[FINDING_AGREES] = "agrees",
                                        [FINDING_CONTRADICTS] = "contradicts",
                                        [FINDING_OPEN] = "open: too few runs",
                                        [FINDING_BESIDE] = "beside"};
    return words[finding];
}

const char *figure_finding_words(const struct figure *figure, enum agreement finding) {
    if (finding != FINDING_AGREES || figure->comparison == COMPARISON_EQUAL) {
        return finding_word(finding);
    }
    return figure_has_bound(figure) ? "bound holds" : "differs, explained";
}
