#include "sim/command/sweep/comparison.h"

#include "sim/command/base/terminal/table.h"
#include "sim/command/report/report.h"
#include "sim/measure/measure.h"
#include "sim/measure/metric_name.h"
#include "sim/run/words/phrase.h"
#include "sim/study/choice/enough_seeds.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

enum { NUMBER_BYTES = 32 };

bool comparison_is_about(const struct comparison *comparison, const char *metric, const char *window) {
    for (uint32_t i = 0; i < comparison->subject_count; i++) {
        if (strcmp(comparison->subjects[i].metric, metric) == 0 &&
            strcmp(comparison->subjects[i].window, window) == 0) {
            return true;
        }
    }
    return false;
}

const struct point_summary *comparison_summary(const struct comparison *comparison, uint32_t design) {
    for (uint32_t d = design + 1; d-- > 0;) {
        if (comparison->designs[d].store == comparison->designs[design].store && comparison->summaries[d] != NULL) {
            return &comparison->summaries[d][comparison->designs[design].point];
        }
    }
    return NULL;
}

/* For a design without a value: whether that is a latency which its failures reach. */
static bool is_endless(const struct comparison *comparison, uint32_t design, const char *metric, const char *window) {
    return metric_is_latency_of_kind(metric) &&
           points_metric(comparison_summary(comparison, design), metric_with_quantity(metric, "availability").name,
                         window) != NULL;
}

/* If all designs are feeds, only their own names count. */
bool comparison_has_in(const struct comparison *comparison, const char *metric, const char *window) {
    bool is_own_name = false;
    for (uint32_t d = 0; d < comparison->count; d++) {
        const struct point_metric *found = points_metric(comparison_summary(comparison, d), metric, window);
        if (found == NULL && !is_endless(comparison, d, metric, window)) {
            return false;
        }
        is_own_name = is_own_name || (found != NULL && strcmp(found->name, metric) == 0);
    }
    return is_own_name;
}

bool comparison_has(const struct comparison *comparison, const char *metric) {
    return comparison_has_in(comparison, metric, comparison->window);
}

/* ---- Showing ---- */

void comparison_show_designs(const struct comparison *comparison) {
    for (uint32_t d = 0; d < comparison->count; d++) {
        const struct point_summary *summary = comparison_summary(comparison, d);
        printf("%u  %s\n   %" PRIu64 " of %" PRIu64 " runs hold; ", d + 1, comparison->names[d].bytes, summary->holds,
               summary->runs);
        double hanging = 0;
        struct text error = {0}; /* the table below reads the same store, and reports it */
        compare_hanging_share(&comparison->designs[d], &hanging, &error);
        text_free(&error);
        if (hanging > 0) {
            printf("requests hang at the end of %s of its runs\n", phrase_share(hanging).text);
        } else if (comparison->beaten_by[d] == COMPARE_ON_FRONT) {
            printf("no other design beats it\n");
        } else {
            printf("beaten by %d, which is better in one of the compared metrics and clearly worse in none\n",
                   1 + comparison->beaten_by[d]);
        }
        if (option_given(comparison->line, "--verbose")) {
            points_show_pacelc(summary, "   ", stdout);
        }
    }
    printf("\n");
}

static bool has_direction(const struct comparison *comparison, const char *metric) {
    for (uint32_t i = 0; i < comparison->subject_count; i++) {
        if (comparison->subjects[i].is_opposed && strcmp(comparison->subjects[i].metric, metric) == 0) {
            return false;
        }
    }
    return metric_has_direction(metric);
}

static void cell_difference(const struct comparison *comparison, struct table *table, const char *metric,
                            const struct compared *compared) {
    char size[NUMBER_BYTES], half[NUMBER_BYTES];
    if (!isfinite(compared->difference.high)) {
        table_cell(table, "-");
        return;
    }
    double difference = compared->difference.value;
    if (difference == 0 && compared->difference.high == 0) {
        table_cell(table, "the same");
        return;
    }
    metric_print(size, sizeof size, metric, fabs(difference));
    metric_print(half, sizeof half, metric, compared->difference.high - difference);
    bool is_better = metric_more_is_better(metric) == (difference > 0);
    table_cell(table, "%s%s ± %s %-7s", difference < 0 ? "-" : "+", size, half,
               !compared->is_different              ? ""
               : !has_direction(comparison, metric) ? "differs"
               : is_better                          ? "better"
                                                    : "worse");
}

static bool show_row(const struct comparison *comparison, struct table *table, const char *metric, const char *window,
                     struct text *error) {
    struct compared results[COMPARISON_DESIGNS];
    bool is_usual = strcmp(window, comparison->window) == 0;
    if (!compare_metric(comparison->designs, comparison->count, metric, window, comparison->level, results, error)) {
        return false;
    }
    table_cell(table, "%s%s%s", metric, is_usual ? "" : " in ", is_usual ? "" : window);
    for (uint32_t d = 0; d < comparison->count; d++) {
        const struct point_metric *own = points_metric(comparison_summary(comparison, d), metric, window);
        const bool fails = results[d].runs == 0 && is_endless(comparison, d, metric, window);
        table_cell(table, "%s", fails ? "too many fail" : own != nullptr ? points_mean_words(own).text : "-");
        if (d > 0) {
            cell_difference(comparison, table, metric, &results[d]);
        }
    }
    table_end_row(table);
    return true;
}

/* First the metrics in the scenarios' expectations, then those that clients notice, then the rest. */
static bool show_rows(const struct comparison *comparison, struct table *table, const char *const *metrics,
                      uint32_t count, bool with_subjects, struct text *error) {
    bool is_good = true;
    for (uint32_t i = 0; i < comparison->subject_count && with_subjects && is_good; i++) {
        const struct subject *subject = &comparison->subjects[i];
        if (comparison_has_in(comparison, subject->metric, subject->window)) {
            is_good = show_row(comparison, table, subject->metric, subject->window, error);
        }
    }
    for (int importance = METRIC_OF_CLIENTS; importance <= METRIC_UNUSUAL; importance++) {
        for (uint32_t m = 0; m < count && is_good; m++) {
            bool is_shown = with_subjects && comparison_is_about(comparison, metrics[m], comparison->window);
            if ((int)metric_importance(metrics[m]) == importance && !is_shown) {
                is_good = show_row(comparison, table, metrics[m], comparison->window, error);
            }
        }
    }
    return is_good;
}

static void show_notes(const struct comparison *comparison) {
    struct text notes = {0};
    text_add(&notes,
             "Each value is a mean over the seeds. All intervals hold together with 95%% confidence. \"Better\" and "
             "\"worse\" mean that the interval excludes 0. Percentages differ in percentage points.");
    if (enough_seeds_words(comparison->choice).text[0] != '\0') {
        text_add(&notes, " A difference uses only the seeds that both designs have.");
    }
    if (comparison_prints_all_metrics(comparison)) {
        text_add(&notes, " %s",
                 comparison->objective_count > 0 ? "Designs are compared by"
                                                 : "The designs share no metric by which one could beat another");
        for (uint32_t o = 0; o < comparison->objective_count; o++) {
            text_add(&notes, "%s %s%s", o > 0 ? "," : "", comparison->objectives[o],
                     metric_has_direction(comparison->objectives[o]) ? "" : " (less counts as better)");
        }
        text_add(&notes, ".");
    }
    printf("\n");
    report_wrapped(stdout, notes.bytes, 0, 0);
    text_free(&notes);
}

bool comparison_show_table(const struct comparison *comparison, const struct sweep_plan *plan,
                           const char *const *metrics, uint32_t count, struct text *error) {
    struct table table = {0};
    char window[80];
    table_cell(&table, "%s", measures_window_words(comparison->window, window, sizeof window));
    for (uint32_t d = 0; d < comparison->count; d++) {
        table_cell(&table, "design %u", d + 1);
        if (d > 0) {
            table_cell(&table, "%u - 1        ", d + 1);
        }
    }
    table_end_row(&table);
    if (!show_rows(comparison, &table, metrics, count, plan->metric_count == 0, error)) {
        return false;
    }
    table_print(&table, 0, stdout);
    show_notes(comparison);
    return true;
}
