#include "sim/command/report/report.h"

#include "sim/base/units.h"
#include "sim/check/checks.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/command.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/report/costs/report_budget.h"
#include "sim/command/report/costs/report_cores.h"
#include "sim/command/report/costs/report_latency.h"
#include "sim/command/report/costs/report_uses.h"
#include "sim/command/report/report_change.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/report/report_guesses.h"
#include "sim/command/report/report_pacelc.h"
#include "sim/command/report/report_pages.h"
#include "sim/command/report/report_sections.h"
#include "sim/command/report/report_steps.h"
#include "sim/command/report/report_summary.h"
#include "sim/command/report/report_translations.h"
#include "sim/diagnose/curable.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/format/describe.h"
#include "sim/judge/pacelc.h"
#include "sim/machine/inspect/own_invariants.h"
#include "sim/measure/evidence.h"
#include "sim/report/additions.h"
#include "sim/report/answer.h"
#include "sim/report/check_scope.h"
#include "sim/report/expectation.h"
#include "sim/report/findings/cure_hint.h"
#include "sim/report/metric_words.h"
#include "sim/report/pacelc_words.h"
#include "sim/report/reasons.h"
#include "sim/report/story/service_story.h"
#include "sim/run/words/names.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/figure.h"
#include "sim/spacelike/protocol.h"
#include "viz/run/violation/counterexample.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

enum {
    NUMBER_BYTES = 32,
    PICTURE_COLUMNS = 72, /* at most */
    LINE_COLUMNS = 110,   /* longer text is wrapped */
    MOST_ROWS = 6,        /* number of faults and phases shown individually */
    MOST_LABEL = 24       /* longer names of faults and phases are truncated */
};

static const char *const bold = TERMINAL_BOLD, *const dim = TERMINAL_DIM, *const plain = TERMINAL_PLAIN;

static const char *paint(const struct report_style *style, const char *colour) {
    return style->colour ? colour : "";
}

const char *report_verdict(enum verdict verdict, bool colour) {
    static const char *const colours[] = {TERMINAL_GREEN, TERMINAL_RED, TERMINAL_YELLOW};
    static char coloured[3][48];
    static const char *const bare[] = {"holds       ", "violated    ", "inconclusive"};
    const int length = (int)strcspn(bare[verdict], " ");
    snprintf(coloured[verdict], sizeof coloured[verdict], "%s%.*s%s%s", colours[verdict], length, bare[verdict],
             TERMINAL_PLAIN, bare[verdict] + length);
    return colour ? coloured[verdict] : bare[verdict];
}

void report_heading(const struct report_style *style, FILE *to, const char *text) {
    fprintf(to, "\n%s%s%s\n", paint(style, bold), text, paint(style, plain));
}

/* ---- Text ---- */

void report_wrapped(FILE *to, const char *text, size_t column, size_t indent) {
    size_t width = terminal_width(to) < LINE_COLUMNS ? terminal_width(to) : LINE_COLUMNS;
    for (;;) {
        size_t length = describe_line_bytes(text, width > column + 20 ? width - column : 20);
        fprintf(to, "%.*s\n", (int)length, text);
        text += length;
        text += *text == ' ' || *text == '\n';
        if (*text == '\0') {
            return;
        }
        fprintf(to, "%*s", (int)indent, "");
        column = indent;
    }
}

/* ---- Values ---- */

static const char *value_in(const struct run *run, const char *metric, const struct window *window, char *text,
                            size_t size) {
    return window != NULL && metric_print_bounded(text, size, run, metric, window) ? text : "-";
}

/* ---- The story ---- */

static bool has_violation(const struct run *run) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run->result->checks[i].result.verdict == VERDICT_VIOLATED) {
            return true;
        }
    }
    return false;
}

/* A line stays if it has to say how many were left out before it. */
static void drop_routine(struct story *story) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < story->count; i++) {
        if (story->lines[i].rank < STORY_ROUTINE ||
            (story->lines[i].rank == STORY_ROUTINE && story->lines[i].left_out > 0)) {
            story->lines[kept++] = story->lines[i];
        }
    }
    story->count = kept;
}

static void report_events(const struct run *run, const struct report_style *style, FILE *to) {
    struct story *story = malloc(sizeof *story);
    if (story == NULL) {
        return;
    }
    struct counterexample *violation =
        style->decided_at == 0 && counterexample_has_story(run) ? counterexample_of(run) : NULL;
    if (violation != NULL) {
        *story = violation->story;
    } else {
        service_story_tell(run, style->report, (struct story_wish){.decided_at = style->decided_at}, story);
    }
    free(violation);
    if (!style->is_whole && style->decided_at == 0 && !has_violation(run)) {
        drop_routine(story);
    }
    if (story->count > 0) {
        report_heading(style, to, "What happened");
    }
    /* Times of a day or more need a wider column. */
    int width = story->count > 0 && story->lines[story->count - 1].at >= 86400 * SIM_SECOND ? 14 : 10;
    for (uint32_t i = 0; i < story->count; i++) {
        const struct story_line *line = &story->lines[i];
        char at[NUMBER_BYTES];
        if (line->left_out > 0) {
            fprintf(to, "  %*s%s(%u more event%s)%s\n", width + 2, "", paint(style, dim), line->left_out,
                    line->left_out == 1 ? "" : "s", paint(style, plain));
        }
        fprintf(to, "  %*s  %s", width, units_print_moment(at, sizeof at, line->at),
                line->is_violation ? paint(style, TERMINAL_RED) : "");
        /* The report has the whole explanation of a violation in another place. */
        const char *rest = line->lead_bytes > 0 ? strstr(line->text, "; ") : NULL;
        const struct phrase text = phrase_of("%.*s", rest != NULL ? (int)(rest - line->text) : INT_MAX, line->text);
        report_wrapped(to, text.text, (size_t)width + 4, (size_t)width + 4);
        fprintf(to, "%s", line->is_violation ? paint(style, plain) : "");
    }
    free(story);
}

void report_story(const struct run *run, const struct report_style *style, FILE *to) {
    report_events(run, style, to);
    additions_report(AFTER_STORY, run, style, to);
    report_steps(run, style, to);
}

/* ---- The picture: one line shows operations over time, and each fault and phase has its own line ---- */

static uint32_t sum(const uint32_t counts[OPERATION_COUNT]) {
    uint32_t total = 0;
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        total += evidence_is_asked((uint32_t)kind) ? counts[kind] : 0;
    }
    return total;
}

/* Marks a period of time, at least one column wide. */
static void mark(char line[PICTURE_COLUMNS], int columns, sim_time from, sim_time until, sim_time duration) {
    double each = (double)duration / columns;
    int first = (int)((double)from / each), last = until < duration ? (int)((double)until / each) : columns;
    for (int column = first; column < columns && (column < last || column == first); column++) {
        line[column] = '=';
    }
}

static void print_marks(FILE *to, int width, const char *name, const char *line, int columns) {
    int length = columns;
    while (length > 0 && line[length - 1] == ' ') {
        length--;
    }
    const struct phrase label = phrase_of("%.*s", text_fit(name, width), name);
    fprintf(to, "  %-*s  %.*s\n", text_field(label.text, width), label.text, length, line);
}

/* Lines for the first MOST_ROWS phases and the first MOST_ROWS faults. */
static void report_marks(const struct run *run, FILE *to, int width, int columns) {
    const struct scenario *scenario = run->scenario;
    char line[PICTURE_COLUMNS];
    for (uint32_t i = 0; i < scenario->phase_count && i < MOST_ROWS; i++) {
        const struct phase_config *phase = &scenario->phases[i];
        memset(line, ' ', sizeof line);
        mark(line, columns, phase->at, phase->at + phase->length, scenario->duration);
        print_marks(to, width, phase->name, line, columns);
    }
    for (uint32_t f = 0; f < scenario->fault_count && f < MOST_ROWS; f++) {
        memset(line, ' ', sizeof line);
        bool is_any = false;
        for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
            const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
            if (occurrence->fault == f) {
                bool is_moment = scenario->faults[f].length == 0;
                mark(line, columns, occurrence->start, is_moment ? occurrence->start : occurrence->end,
                     scenario->duration);
                is_any = true;
            }
        }
        if (is_any) {
            print_marks(to, width, scenario->faults[f].name, line, columns);
        }
    }
}

static int widest_name(const struct scenario *scenario, int least) {
    size_t width = (size_t)least;
    for (uint32_t i = 0; i < scenario->fault_count && i < MOST_ROWS; i++) {
        size_t length = text_width(scenario->faults[i].name);
        width = length > width ? length : width;
    }
    for (uint32_t i = 0; i < scenario->phase_count && i < MOST_ROWS; i++) {
        size_t length = text_width(scenario->phases[i].name);
        width = length > width ? length : width;
    }
    return width < MOST_LABEL ? (int)width : MOST_LABEL;
}

static int count_columns(const struct scenario *scenario, FILE *to) {
    int room = (int)terminal_width(to) - widest_name(scenario, 10) - 4;
    return room < PICTURE_COLUMNS ? room : PICTURE_COLUMNS;
}

sim_time report_series_width(const struct scenario *scenario, FILE *to) {
    int columns = count_columns(scenario, to);
    return scenario->duration / columns + (scenario->duration % columns != 0);
}

static void report_picture(const struct run *run, const struct report_style *style, FILE *to) {
    static const char *const bars[] = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
    uint32_t count = 0;
    int label_width = widest_name(run->scenario, 10);
    sim_time duration = run->scenario->duration;
    /* The terminal may have been resized during the run. */
    sim_time width = run->options.series_width > 0 ? run->options.series_width : report_series_width(run->scenario, to);
    int columns = count_columns(run->scenario, to);
    columns = width == report_series_width(run->scenario, to) ? columns : (int)((duration - 1) / width + 1);
    struct series_bucket *buckets = measures_series_counts(run->measures, width, &count);
    uint32_t most = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t ok = sum(buckets[i].ok);
        most = ok > most ? ok : most;
    }
    if (most > 0) {
        char rate[NUMBER_BYTES], label[NUMBER_BYTES + 8], end[NUMBER_BYTES];
        units_print_count(rate, sizeof rate, (double)most / ((double)width / 1e9));
        snprintf(label, sizeof label, "%s/s", rate);
        report_heading(style, to, "Successful operations, by start time");
        fprintf(to, "  %*s  ", label_width, label);
        count = count < (uint32_t)columns ? count : (uint32_t)columns;
        while (count > 0 && sum(buckets[count - 1].ok) == 0) {
            count--; /* no spaces at the end of a line */
        }
        for (uint32_t i = 0; i < count; i++) {
            uint32_t ok = sum(buckets[i].ok);
            fprintf(to, "%s", bars[ok == 0 ? 0 : 1 + (uint64_t)ok * 7 / most]);
        }
        fprintf(to, "\n");
        report_marks(run, to, label_width, columns);
        units_print_duration(end, sizeof end, (double)duration / 1e9);
        fprintf(to, "  %*s  0%*s\n", label_width, "", columns - 1, end);
    }
    free(buckets);
}

/* ---- Other measures ---- */

static bool is_own(const struct run *run, const char *name) {
    uint32_t metric, statistic;
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        if (metric_find_own(name, run->scenario->systems[i].model, &metric, &statistic)) {
            return true;
        }
    }
    return false;
}

/*
 * Whether all samples of a metric are 1, which means that it only counts events. `last` points to the statistic in
 * `name`.
 */
static bool is_always_one(const struct run *run, char *name, char *last, size_t room, const struct window *all) {
    static const char *const ends[] = {".min", ".max"};
    bool is_one = true;
    for (int i = 0; i < 2; i++) {
        double value = 0;
        snprintf(last, room, "%s", ends[i]);
        is_one = is_one && !metric_is_scaled(name) && measures_value(run->measures, name, all, &value) && value == 1;
    }
    return is_one;
}

/* Prints the metrics that models define, one per row. For a metric that only counts, prints its rate. */
static void report_own(const struct run *run, const struct report_style *style, const struct window *all, FILE *to) {
    static const char *const columns[] = {"count", "mean", "p99", "max", "variation"};
    static const char *const headings[] = {"", "samples", "mean or rate", "p99", "max", "unevenness"};
    enum { MEAN = 1, P99, MAX }; /* indices of the columns */
    struct table table = {0};
    for (uint32_t i = 0; i < measures_metric_count(run->measures); i++) {
        char name[128], text[NUMBER_BYTES];
        snprintf(name, sizeof name, "%s", measures_metric_name(run->measures, i));
        char *last = strrchr(name, '.');
        double count = 0;
        if (!is_own(run, name) || strcmp(last, ".count") != 0 || !measures_value(run->measures, name, all, &count) ||
            count == 0) {
            continue;
        }
        for (size_t h = 0; table.row_count == 0 && h < sizeof headings / sizeof headings[0]; h++) {
            table_cell(&table, "%s", headings[h]);
        }
        if (table.row_count == 0) {
            table_end_row(&table);
        }
        size_t room = (size_t)(name + sizeof name - last);
        bool is_counter = is_always_one(run, name, last, room, all);
        table_cell(&table, "%.*s", (int)(last - name), name);
        for (size_t c = 0; c < sizeof columns / sizeof columns[0]; c++) {
            snprintf(last, room, ".%s", columns[c]);
            if (is_counter && c == MEAN) {
                units_print_count(text, sizeof text, count / ((double)window_length(all) / 1e9));
                table_cell(&table, "%s/s", text);
            } else {
                bool is_shown = !is_counter || (c != P99 && c != MAX);
                table_cell(&table, "%s", is_shown ? value_in(run, name, all, text, sizeof text) : "");
            }
        }
        table_end_row(&table);
    }
    if (table.row_count > 0) {
        report_heading(style, to, "Model metrics (unevenness: deviation between nodes, divided by the mean)");
        table_print(&table, 2, to);
    }
}

/* Prints a value per workload, if several have one: "  news 7.6 ms, slow 1.1 min". */
static void report_by_workload(const struct run *run, const char *name, const struct window *all, FILE *to) {
    const struct scenario *scenario = run->scenario;
    uint32_t shown = 0;
    for (uint32_t i = 0; scenario->workload_count > 1 && i < scenario->workload_count; i++) {
        char own[256], text[NUMBER_BYTES];
        snprintf(own, sizeof own, "%s/%s", scenario->workloads[i].name, name);
        if (metric_print_bounded(text, sizeof text, run, own, all)) {
            fprintf(to, "%s%s %s", shown++ == 0 ? "   " : ", ", scenario->workloads[i].name, text);
        }
    }
}

/* Prints the metrics that have a value, one per line. */
static void report_metrics(const struct run *run, const struct report_style *style, const char *heading,
                           const char *const *names, bool by_workload, FILE *to) {
    const struct window *all = measures_find_window(run->measures, "all");
    bool is_first = true;
    for (; *names != NULL; names++) {
        char text[NUMBER_BYTES];
        if (metric_print_bounded(text, sizeof text, run, *names, all)) {
            if (is_first) {
                report_heading(style, to, heading);
            }
            is_first = false;
            fprintf(to, "  %-35s %s", metric_label(*names), text);
            if (by_workload) {
                report_by_workload(run, *names, all, to);
            }
            fprintf(to, "\n");
        }
    }
}

/* Prints the metrics requested with --metric. */
void report_wanted(const struct run *run, const struct report_style *style, FILE *to) {
    const struct window *all = measures_find_window(run->measures, "all");
    for (uint32_t i = 0; style->metrics != NULL && style->metrics[i] != NULL; i++) {
        char text[NUMBER_BYTES];
        if (i == 0) {
            report_heading(style, to, "Metrics of the whole run");
        }
        fprintf(to, "  %-35s %s%s\n", style->metrics[i], value_in(run, style->metrics[i], all, text, sizeof text),
                metric_is_per_million(style->metrics[i]) ? " per million" : "");
    }
}

static void report_others(const struct run *run, const struct report_style *style, FILE *to) {
    static const char *const of_messages[] = {"messages.sent",         "messages.lost",
                                              "messages.doubled",      "messages.begun_again",
                                              "messages.reordered",    "messages.waiting",
                                              "messages.delivery.p50", "messages.delivery.p99",
                                              "messages.delivery.max", NULL};
    static const char *const others[] = {"election.count",     "election.time.max",
                                         "write.lost",         "convergence.time",
                                         "messages_per_op",    "cost.per_million_ops",
                                         "detection.time.max", "detection.all.time.max",
                                         "detection.false",    NULL};
    static const char *const of_outages[] = {"outage.count", "outage.longest", NULL};
    static const char *const of_given[] = {
        "ids.doubled", "ids.late.share",   "ids.late.max",        "ids.missing.share", "ids.far.share",
        "ids.bytes",   "limit.over.share", "limit.refused.share", "limit.burst",       NULL};
    static const char *const of_sets[] = {"sets.stale", "sets.stale.share", "sets.visible.p99", "sets.visible.max",
                                          NULL};
    static const char *const of_orders[] = {"orders.lost", "orders.doubled", "orders.stuck", NULL};
    report_metrics(run, style, "Orders", of_orders, true, to);
    report_metrics(run, style, "Messages", of_messages, true, to);
    report_metrics(run, style, "Ids and rate limits", of_given, true, to);
    report_metrics(run, style, "Sets", of_sets, true, to);
    if (run->scenario->fault_count == 0) { /* the table has the stops of faults */
        report_metrics(run, style, "Outages", of_outages, true, to);
    }
    report_cores(run, style, to);
    report_metrics(run, style, "Other measures of the whole run", others, false, to);
    report_own(run, style, measures_find_window(run->measures, "all"), to);
}

/* ---- Checks and expectations ---- */

/* Each line of the detail keeps its own indentation. */
static void report_detail(const char *detail, FILE *to) {
    const size_t indent = 18;
    char line[VERDICT_DETAIL_BYTES];
    while (*detail != '\0') {
        size_t length = strcspn(detail, "\n"), own = strspn(detail, " ");
        snprintf(line, sizeof line, "%.*s", (int)length, detail);
        fprintf(to, "%*s", (int)indent, "");
        report_wrapped(to, line, indent, indent + own + 2);
        detail += length + (detail[length] == '\n');
    }
}

static const char *counted_by(const struct run_check *check) {
    const struct check *row = check_find(check->name);
    const bool is_of_requests = row->about == CHECK_ABOUT_EFFECTS || strcmp(row->name, "all-or-none") == 0;
    return check->about != NULL && is_of_requests ? "requests" : row->counts;
}

/* The line of its expectation says why a check had nothing to judge. A design's violation has a section of its own. */
static bool is_told_elsewhere(const struct run *run, const struct run_check *check) {
    const bool has_story = cause_added(run, (struct cause_question){.kind = CAUSE_OF_CHECK, .check = check}).has_story;
    return has_story || (check->is_vacuous && check->about != NULL);
}

static void print_check(const struct run *run, const struct run_check *check, int width,
                        const struct report_style *style, FILE *to) {
    char looked_at[NUMBER_BYTES], evidence[NUMBER_BYTES + 40] = "nothing to check";
    units_print_count(looked_at, sizeof looked_at, (double)check->result.looked_at);
    if (check->result.looked_at > 0) {
        snprintf(evidence, sizeof evidence, "%s %s checked", looked_at, counted_by(check));
    }
    const char *role = check->is_claim ? "; a claim" : "";
    if (check->violation_expected) {
        role = "; a violation is expected here";
    } else if (check->result.verdict == VERDICT_VIOLATED && !check->is_claim && !run_check_is_unexpected(check)) {
        role = "; follows from the expected violation";
    }
    fprintf(to, "  %s  %-*s  %s%s%s%s\n", report_verdict(check->result.verdict, style->colour),
            text_field(check->label, width), check->label, paint(style, dim), evidence, paint(style, plain), role);
    report_detail(check_detail_with_names(run, check).text, to);
}

static void print_all_checks(const struct run *run, const struct report_style *style, FILE *to) {
    struct text words = {0};
    size_t width = 0;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        width = text_width(run->result->checks[i].label) > width ? text_width(run->result->checks[i].label) : width;
    }
    report_heading(style, to, "Checks");
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        print_check(run, &run->result->checks[i], (int)width, style, to);
    }
    if (run->result->check_count == 0) {
        fprintf(to, "  none: the scenario asks for none, and its models report nothing for invariants\n");
    }
    check_scope_add_unchecked(run, &words);
    if (words.length > 0) {
        fprintf(to, "  not checked   ");
        report_wrapped(to, words.bytes, 16, 18);
    }
    text_free(&words);
}

/* "linearizable, no-lost-writes, and 11 more": those that the scenario names, or else the first two. */
static void print_held_checks(const struct run *run, const struct report_style *style, FILE *to) {
    enum { LEAST_NAMED = 2, MOST_NAMED = 6 };
    struct text words = {0}, scope = {0};
    uint32_t named = 0, held = 0;
    for (int is_asked = 1; is_asked >= 0; is_asked--) {
        for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count;
             it++) {
            if (it->result.verdict != VERDICT_HOLDS || it->was_asked != is_asked || it->about != NULL ||
                check_scope_is_incidental(run, it)) {
                continue;
            }
            if (named < (is_asked ? MOST_NAMED : LEAST_NAMED)) {
                text_add(&words, "%s%s", named++ > 0 ? ", " : "", it->label);
            }
            held++;
        }
    }
    if (held > named) {
        text_add(&words, ", and %u more", held - named);
    }
    check_scope_add_systems(run, &scope);
    if (held > 0) {
        text_add(&words, "%s%s%s", scope.length > 0 ? " (" : "", scope.length > 0 ? scope.bytes : "",
                 scope.length > 0 ? ")" : "");
        fprintf(to, "  %s  ", report_verdict(VERDICT_HOLDS, style->colour));
        report_wrapped(to, words.bytes, 16, 18);
    }
    text_free(&words);
    text_free(&scope);
}

static bool misses_a_bound(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        if (judged->expectation->kind == EXPECT_METRIC && !judged->expectation->is_effect &&
            judged->verdict == VERDICT_VIOLATED) {
            return true;
        }
    }
    return false;
}

/* Whether the line of its check says all that there is to say about an expectation. */
static bool is_told_by_check(const struct run *run, const struct run_expectation *judged) {
    const struct expectation *it = judged->expectation;
    if (it->kind != EXPECT_CHECK || it->about != NULL || it->goal != NULL || it->within != 0 || it->seed_last != 0) {
        return false;
    }
    const enum verdict met = it->is_violated ? VERDICT_VIOLATED : VERDICT_HOLDS;
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        bool agrees = check->result.verdict == met;
        if (judged->verdict == VERDICT_VIOLATED) {
            agrees = run_check_is_unexpected(check);
        } else if (judged->verdict == VERDICT_INCONCLUSIVE) {
            agrees = check->result.verdict == VERDICT_INCONCLUSIVE;
        }
        if (text_is_same(check->name, it->subject) && agrees && !judged->is_gone && !is_told_elsewhere(run, check)) {
            return true;
        }
    }
    return false;
}

static void print_expectations(const struct run *run, const struct report_style *style, FILE *to) {
    for (const struct run_expectation *it = run->result->expectations;
         it < run->result->expectations + run->result->expectation_count; it++) {
        if (!style->is_whole && is_told_by_check(run, it)) {
            continue;
        }
        struct text text = {0};
        expectation_outcome(it, &text);
        fprintf(to, "  %s  ", it->is_gone ? "gone        " : report_verdict(it->verdict, style->colour));
        report_wrapped(to, text.bytes, 16, 18);
        text_free(&text);
    }
    if (run->scenario->is_changed && misses_a_bound(run)) {
        fprintf(to, "  note: ");
        report_wrapped(to, expectation_effect_hint, 8, 8);
    }
}

static void print_conditions(const struct run *run, FILE *to) {
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        const char *condition = check_scope_condition(run, it);
        if (condition != nullptr) {
            fprintf(to, "  condition     ");
            report_wrapped(to, phrase_of("%s is guaranteed as long as %s", it->label, condition).text, 16, 18);
        }
    }
}

void report_checks(const struct run *run, const struct report_style *style, FILE *to) {
    const struct phrase advice = missing_evidence_advice(run);
    const char *lack = advice.text[0] != '\0' ? advice.text : NULL;
    if (style->is_whole && run->result->expectation_count > 0) {
        report_heading(style, to, "Expectations");
        print_expectations(run, style, to);
    }
    if (style->is_whole) {
        print_all_checks(run, style, to);
    } else if (run->result->check_count + run->result->expectation_count > 0 || lack != NULL) {
        report_heading(style, to, "Checks");
        for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count;
             it++) {
            if (it->result.verdict != VERDICT_HOLDS && !is_told_elsewhere(run, it)) {
                print_check(run, it, 0, style, to);
            }
        }
        print_expectations(run, style, to);
        print_held_checks(run, style, to);
    }
    print_conditions(run, to);
    if (lack != NULL) {
        fprintf(to, "  %s  ", report_verdict(VERDICT_INCONCLUSIVE, style->colour));
        report_wrapped(to, lack, 16, 16);
    }
    if (style->sensitivity != NULL && !style->sensitivity->has_failed &&
        seed_sensitivity_words(style->sensitivity).text[0] != '\0') {
        fprintf(to, "  %s  %s\n", report_verdict(VERDICT_HOLDS, style->colour),
                seed_sensitivity_words(style->sensitivity).text);
    }
}

/* All tables, for the verbose report. */
static void report_details(const struct run *run, const struct report_style *style, FILE *to) {
    report_latencies(run, style, to);
    report_pages(run, style, to);
    report_others(run, style, to);
    report_budgets(run, style, to);
    report_uses(run, style, to);
}

static void print_title(struct run *run, const struct report_style *style, FILE *to) {
    const struct scenario *scenario = run->scenario;
    const bool has_several = run_called_system(run, 1) != UINT32_MAX;
    fprintf(to, "%s%s%s · seed %llu", paint(style, bold), scenario->title, paint(style, plain),
            (unsigned long long)run->seed);
    for (uint32_t i = 0; run_has_partition(run) && run_called_system(run, i) != UINT32_MAX; i++) {
        const struct system_config *system = &scenario->systems[run_called_system(run, i)];
        const struct phrase label =
            system->nodes > 1 ? pacelc_shown_label(pacelc_of_run(run, run_called_system(run, i))->verdict.label)
                              : (struct phrase){""};
        if (label.text[0] != '\0') {
            fprintf(to, " · PACELC%s%s: %s", has_several ? " of " : "", has_several ? system->name : "", label.text);
        }
    }
    fprintf(to, "\n");
    if (scenario->question != NULL) {
        report_wrapped(to, scenario->question, 0, 0);
    }
}

static void print_verbose(struct run *run, const struct report_style *style, FILE *to) {
    struct text defaults = {0};
    report_picture(run, style, to);
    report_pacelc(run, style, to);
    report_details(run, style, to);
    designs_add_defaults(run->scenario, "", &defaults);
    if (defaults.length > 0) {
        report_heading(style, to, "Defaults");
        fprintf(to, "  ");
        report_wrapped(to, defaults.bytes, 2, 2);
    }
    text_free(&defaults);
}

static void print_answer(const struct run *run, const struct report_style *style, FILE *to) {
    const struct scenario *scenario = run->scenario;
    struct text answer = {0};
    if (answer_beside_violation(run, &answer) != NULL) {
        report_heading(style, to,
                       !scenario->is_changed ? "Answer"
                       : figure_find(scenario->answer) == NULL
                           ? "Answer (for the unchanged scenario)"
                           : "Answer (for the unchanged scenario, with this run's numbers)");
        fprintf(to, "  ");
        report_wrapped(to, answer.bytes, 2, 2);
    }
    text_free(&answer);
}

static void print_forgotten(const struct run *run, FILE *to) {
    const uint64_t count = cluster_forgotten_requests(run->cluster);
    if (count > 0) {
        const struct phrase note = phrase_of(
            "%s attempt%s got the answer \"unknown\", because register_apply had forgotten too much: it keeps "
            "the last %d changes of a key, and more writers than that were active.",
            phrase_count((double)count).text, count == 1 ? "" : "s", REGISTER_KEPT);
        fprintf(to, "\n");
        report_wrapped(to, note.text, 0, 0);
    }
}

void report_run(struct run *run, const struct report_style *style, FILE *to) {
    struct choice *choice = choice_of_run(run, style->report);
    if (style->sensitivity != NULL && style->sensitivity->has_failed) {
        fprintf(to, "%s. This is the report of\n  %s%s\n\n",
                phrase_capital(seed_sensitivity_words(style->sensitivity).text, NULL).text, program_folder(),
                style->replay);
    }
    print_title(run, style, to);
    report_summary(run, choice, style, to);
    report_metrics(run, style, "Rate limits", (const char *const[]){"limit.exceeded.share", NULL}, true, to);
    report_wanted(run, style, to);
    report_change(run, style, to);
    additions_report(AFTER_COMPARISON, run, style, to);
    if (style->is_whole) {
        print_verbose(run, style, to);
    } else if (run->scenario->design != NULL && report_uses_are_troubled(run)) {
        report_uses(run, style, to);
    }
    if (style->print_added != NULL) {
        style->print_added(style, to);
    }
    report_events(run, style, to);
    additions_report(AFTER_EVENTS, run, style, to);
    report_causes(run, style, to);
    report_checks(run, style, to);
    report_steps(run, style, to);
    print_forgotten(run, to);
    report_guesses(run->scenario, to);
    report_run_findings(&style->report->findings, style->is_whole, to);
    report_assumptions(choice, style->is_whole, to);
    report_translations(run->scenario, "  note: ", true, to);
    choice_free(choice);
    print_answer(run, style, to);
    fprintf(to, "\n");
    if (style->is_whole) {
        char events[NUMBER_BYTES], wall[NUMBER_BYTES];
        units_print_count(events, sizeof events, (double)run->events);
        units_print_duration(wall, sizeof wall, style->wall_s);
        fprintf(to, "speed:  %s events in %s, %.0f simulated seconds per second\n", events, wall,
                (double)run->ended / 1e9 / (style->wall_s > 0 ? style->wall_s : 1e-9));
        fprintf(to, "replay: %s%s\n", program_folder(), style->replay);
    }
}

/* Shrinking needs a violated check, or a finding that fails. Neither command takes the options that check Spacelike
 * itself. */
static void print_next(const struct run *run, const struct findings *findings, const char *replay, FILE *to) {
    const char *const prefix = "spacelike run";
    assert(strncmp(replay, prefix, strlen(prefix)) == 0);
    const bool is_plain = run->options.tie_salt == 0 && run->options.linear_steps == 0;
    struct text next = {0};
    const bool fails_by_finding =
        findings_count(findings, FINDING_FAILURE) > 0 && findings_find(findings, FINDING_VIOLATED) == NULL;
    if (run->player != NULL) {
        text_add(&next, "spacelike view%s", replay + strlen(prefix));
    } else if (is_plain && curable_by_settings(run->scenario, findings)) {
        text_add(&next, "spacelike why%s --settings", replay + strlen(prefix));
    } else if (is_plain && (run_first_failure(run) != NULL || fails_by_finding)) {
        text_add(&next, "spacelike shrink%s", replay + strlen(prefix));
    } else if (is_plain && result_verdict(run->result) == VERDICT_HOLDS && !scenario_has_programs(run->scenario)) {
        text_add(&next, "spacelike view%s", replay + strlen(prefix));
    } else {
        text_add(&next, "%s --verbose", replay);
    }
    report_next(next.bytes, to);
    text_free(&next);
}

static struct phrase stop_words(const struct run *run) {
    if (!run->was_stopped || run->ended >= run->scenario->duration) {
        return (struct phrase){""};
    }
    return phrase_of(", until it was stopped at %s of %s", phrase_time(run->ended).text,
                     phrase_time(run->scenario->duration).text);
}

void report_end(const struct run *run, const struct findings *findings, const char *replay, FILE *to) {
    const bool is_as_expected = result_verdict(run->result) == VERDICT_HOLDS && has_violation(run);
    const struct phrase trace =
        phrase_of("%s · trace %016llx", stop_words(run).text, (unsigned long long)run->trace_hash);
    print_next(run, findings, replay, to);
    struct last_line line = last_line_of(findings, run->scenario);
    const struct run_check *violation = run_explained_violation(run);
    if (violation != NULL && (is_as_expected || run_check_is_unexpected(violation))) {
        line.failure = phrase_of("%s fails", violation->label);
    }
    line.is_as_expected = is_as_expected;
    report_last_line(is_as_expected ? VERDICT_VIOLATED : result_verdict(run->result), line, trace.text, to);
}
