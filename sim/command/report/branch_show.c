#include "sim/command/report/branch_show.h"

#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/terminal/table.h"
#include "sim/format/json_write.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/report/expectation.h"
#include "sim/report/metric_words.h"
#include "sim/report/reasons.h"
#include "sim/report/run_report.h"
#include "sim/report/summary/summary.h"
#include "sim/run/words/names.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_STORY = 8, SENTENCE = 256 };

/* ---- Keeping ---- */

/*
 * Selects the usual metrics and the metrics of each kind of operation. Metrics for the sides of a partition have their
 * own windows.
 */
static bool is_shown(const char *metric) {
    const bool is_of_side =
        !metric_has_owner(metric) && (metric_name_of(metric).first & (METRIC_MAJORITY | METRIC_MINORITY)) != 0;
    return metric_is_usual(metric) ||
           (!is_of_side && ((metric_is_latency_of_kind(metric) && metric_name_of(metric).last == METRIC_P99) ||
                            metric_is_availability_of_kind(metric)));
}

static void take_metrics(struct future *future, const struct run *run) {
    struct interval after = {future->from, run->ended > future->from ? run->ended : future->from + 1};
    struct window window = {.name = NULL, .intervals = &after, .count = 1};
    uint32_t count = measures_metric_count(run->measures);
    future->metrics = memory_new(count + 1, sizeof *future->metrics);
    for (uint32_t i = 0; i < count; i++) {
        const char *name = measures_metric_name(run->measures, i);
        double value;
        if (measures_value(run->measures, name, &window, &value)) {
            struct future_metric *metric = &future->metrics[future->metric_count++];
            *metric = (struct future_metric){.name = memory_text(name), .value = value};
            if (is_shown(name)) {
                metric_print_bounded(metric->shown, sizeof metric->shown, run, name, &window);
            }
        }
    }
}

static void take_checks(struct future *future, const struct run *run) {
    future->checks = memory_new(run->result->check_count + 1, sizeof *future->checks);
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        future->checks[future->check_count++] =
            (struct future_check){memory_text(check->label), check->result.verdict,
                                  check->result.verdict == VERDICT_VIOLATED && !run_check_is_unexpected(check),
                                  memory_text(check_detail_with_names(run, check).text)};
    }
}

static void take_expectations(struct future *future, const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (run->result->expectations[i].verdict != VERDICT_HOLDS) {
            text_add(&future->broken, "%s", future->broken.length > 0 ? "\n" : "");
            expectation_outcome(&run->result->expectations[i], &future->broken);
        }
    }
}

/* What fails the run, or leaves it open, besides its checks and expectations. */
static void take_findings(struct future *future, struct run *run) {
    struct run_report *report = memory_new(1, sizeof *report);
    run_report_take(run, nullptr, report);
    for (const struct run_finding *it = report->findings.items; it < report->findings.items + report->findings.count;
         it++) {
        const bool is_row = it->fact.form == FOUND_CHECK || it->fact.form == FOUND_EXPECTATION;
        if (!is_row && (it->fact.level == FINDING_FAILURE || it->fact.level == FINDING_DOUBT)) {
            text_add(&future->broken, "%s%s", future->broken.length > 0 ? "\n" : "", finding_words(it).text);
        }
    }
    free(report);
}

void future_take(struct future *future, struct run *run, const char *replay) {
    future->verdict = result_verdict(run->result);
    future->trace_hash = run->trace_hash;
    take_metrics(future, run);
    take_checks(future, run);
    take_expectations(future, run);
    take_findings(future, run);
    future->story = memory_new(1, sizeof *future->story);
    story_tell(run, future->story);
    struct summary_host host = {.version = SPACELIKE_VERSION, .build = build_description(), .is_deterministic = -1};
    if (replay != NULL) {
        summary_json(run, replay, &host, &future->summary);
    }
}

void future_free(struct future *future) {
    for (uint32_t i = 0; i < future->metric_count; i++) {
        free(future->metrics[i].name);
    }
    for (uint32_t i = 0; i < future->check_count; i++) {
        free(future->checks[i].name);
        free(future->checks[i].detail);
    }
    free(future->metrics);
    free(future->checks);
    free(future->story);
    text_free(&future->broken);
    text_free(&future->summary);
}

static const struct future_metric *metric_of(const struct future *future, const char *name) {
    for (uint32_t i = 0; i < future->metric_count; i++) {
        if (strcmp(future->metrics[i].name, name) == 0) {
            return &future->metrics[i];
        }
    }
    return NULL;
}

static const struct future_check *check_of(const struct future *future, const char *name) {
    for (uint32_t i = 0; i < future->check_count; i++) {
        if (strcmp(future->checks[i].name, name) == 0) {
            return &future->checks[i];
        }
    }
    return NULL;
}

/* ---- Comparison ---- */

static char letter(uint32_t future) {
    return (char)('A' + future);
}

static void show_changes(const struct future *futures, uint32_t count, FILE *to) {
    for (uint32_t i = 0; i < count; i++) {
        fprintf(to, "  %c  ", letter(i));
        report_wrapped(to, futures[i].changes != NULL ? futures[i].changes : "unchanged", 5, 5);
    }
}

static const char *verdict_word(enum verdict verdict, bool is_expected) {
    return verdict == VERDICT_HOLDS      ? "holds"
           : verdict == VERDICT_VIOLATED ? is_expected ? "violated (expected)" : "violated"
                                         : "inconclusive";
}

static void add_check_rows(struct table *table, const struct future *futures, uint32_t count) {
    for (uint32_t owner = 0; owner < count; owner++) {
        for (uint32_t c = 0; c < futures[owner].check_count; c++) {
            const char *name = futures[owner].checks[c].name;
            bool is_new = true;
            for (uint32_t i = 0; i < owner; i++) {
                is_new = is_new && check_of(&futures[i], name) == NULL;
            }
            if (!is_new) {
                continue;
            }
            table_cell(table, "%s", name);
            for (uint32_t i = 0; i < count; i++) {
                const struct future_check *check = check_of(&futures[i], name);
                table_cell(table, "%s", check == NULL ? "-" : verdict_word(check->verdict, check->is_expected));
            }
            table_end_row(table);
        }
    }
}

static void add_metric_rows(struct table *table, const struct future *futures, uint32_t count) {
    for (uint32_t owner = 0; owner < count; owner++) {
        for (uint32_t m = 0; m < futures[owner].metric_count; m++) {
            const char *name = futures[owner].metrics[m].name;
            bool is_new = is_shown(name);
            for (uint32_t i = 0; i < owner && is_new; i++) {
                is_new = metric_of(&futures[i], name) == NULL;
            }
            if (!is_new) {
                continue;
            }
            table_cell(table, "%s", name);
            for (uint32_t i = 0; i < count; i++) {
                const struct future_metric *metric = metric_of(&futures[i], name);
                table_cell(table, "%s", metric == NULL ? "-" : metric->shown);
            }
            table_end_row(table);
        }
    }
}

static void show_table(const struct future *futures, uint32_t count, FILE *to) {
    struct table table = {0};
    table_cell(&table, "%s", "");
    for (uint32_t i = 0; i < count; i++) {
        table_cell(&table, "%c", letter(i));
    }
    table_end_row(&table);
    add_metric_rows(&table, futures, count);
    add_check_rows(&table, futures, count);
    table_cell(&table, "verdict");
    for (uint32_t i = 0; i < count; i++) {
        table_cell(&table, "%s", verdict_word(futures[i].verdict, false));
    }
    table_end_row(&table);
    table_print(&table, 2, to);
}

/* ---- Differences ---- */

static bool tells(const struct story *story, const struct story_line *line) {
    for (uint32_t i = 0; i < story->count; i++) {
        if (story->lines[i].at == line->at && strcmp(story->lines[i].text, line->text) == 0) {
            return true;
        }
    }
    return false;
}

static void show_story(const struct future *future, char name, const struct future *unchanged, FILE *to) {
    uint32_t shown = 0, left = 0, missing = 0;
    for (uint32_t i = 0; i < future->story->count; i++) {
        const struct story_line *line = &future->story->lines[i];
        if (line->at < future->from || tells(unchanged->story, line)) {
            continue;
        }
        if (shown < MOST_STORY || line->is_violation) {
            char at[32];
            fprintf(to, "  %c  %10s  ", shown == 0 ? name : ' ', units_print_moment(at, sizeof at, line->at));
            report_wrapped(to, line->text, 17, 17);
            shown++;
        } else {
            left++;
        }
    }
    for (uint32_t i = 0; i < unchanged->story->count; i++) {
        const struct story_line *line = &unchanged->story->lines[i];
        missing += line->at >= unchanged->from && !tells(future->story, line);
    }
    if (left > 0) {
        fprintf(to, "     and %u more\n", left);
    }
    if (missing > 0) {
        bool is_one = missing == 1;
        fprintf(to, "  %c  %u event%s of A %s missing here, or happen%s at another time\n", shown == 0 ? name : ' ',
                missing, is_one ? "" : "s", is_one ? "is" : "are", is_one ? "s" : "");
    }
    if (shown + missing == 0) {
        fprintf(to, "  %c  %s\n", name,
                future->trace_hash == unchanged->trace_hash
                    ? "nothing: it is the same run, event for event"
                    : "the same faults, leaders and violations; the table shows what else differs");
    }
}

static void show_broken(const struct future *futures, uint32_t count, const struct report_style *style, FILE *to) {
    bool is_any = false;
    for (uint32_t i = 0; i < count; i++) {
        for (const char *line = futures[i].broken.bytes; line != NULL && *line != '\0';) {
            size_t length = strcspn(line, "\n");
            if (!is_any) {
                report_heading(style, to, "What fails");
            }
            is_any = true;
            char sentence[SENTENCE];
            snprintf(sentence, sizeof sentence, "%.*s", (int)length, line);
            fprintf(to, "  %c  ", letter(i));
            report_wrapped(to, sentence, 5, 5);
            line += length + (line[length] == '\n');
        }
        for (uint32_t c = 0; c < futures[i].check_count; c++) {
            const struct future_check *check = &futures[i].checks[c];
            if (check->verdict == VERDICT_VIOLATED && !check->is_expected) {
                struct text sentence = {0};
                text_add(&sentence, "%s: %.*s", check->name, (int)strcspn(check->detail, "\n"), check->detail);
                if (!is_any) {
                    report_heading(style, to, "What fails");
                }
                is_any = true;
                fprintf(to, "  %c  ", letter(i));
                report_wrapped(to, sentence.bytes, 5, 5);
                text_free(&sentence);
            }
        }
    }
}

void futures_show(const struct scenario *scenario, const struct future *futures, uint32_t count,
                  const struct report_style *style, FILE *to) {
    char heading[80];
    fprintf(to, "%s   seed %llu\n%u branches from %.9g s to %.9g s\n\n", scenario->title,
            (unsigned long long)scenario->seed, count, (double)futures[0].from / 1e9, (double)scenario->duration / 1e9);
    show_changes(futures, count, to);
    snprintf(heading, sizeof heading, "From %.9g s", (double)futures[0].from / 1e9);
    report_heading(style, to, heading);
    show_table(futures, count, to);
    report_heading(style, to, "Differences from A");
    for (uint32_t i = 1; i < count; i++) {
        show_story(&futures[i], letter(i), &futures[0], to);
    }
    show_broken(futures, count, style, to);
}

/* ---- As JSON ---- */

static void future_json(const struct future *future, uint32_t index, struct json_writer *json) {
    json_begin_object_lines(json, NULL);
    json_put_format(json, "name", "%c", letter(index));
    json_put_string(json, "changes", future->changes);
    json_put_string(json, "verdict", verdict_word(future->verdict, false));
    json_put_format(json, "trace_hash", "%016llx", (unsigned long long)future->trace_hash);
    json_begin_object(json, "metrics");
    for (uint32_t i = 0; i < future->metric_count; i++) {
        json_put_number(json, future->metrics[i].name, future->metrics[i].value);
    }
    json_end(json);
    json_begin_array(json, "story");
    for (uint32_t i = 0; i < future->story->count; i++) {
        const struct story_line *line = &future->story->lines[i];
        if (line->at >= future->from) {
            json_begin_object(json, NULL);
            json_put_seconds(json, "at_s", line->at);
            json_put_string(json, "what", line->text);
            json_end(json);
        }
    }
    json_end(json);
    json_put_raw(json, "summary", future->summary.bytes);
    json_end(json);
}

void futures_json(const struct future *futures, uint32_t count, const char *state, FILE *to) {
    struct json_writer json = {.file = to};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_raw(&json, "state", state);
    json_begin_array_lines(&json, "branches");
    for (uint32_t i = 0; i < count; i++) {
        future_json(&futures[i], i, &json);
    }
    json_end(&json);
    json_end(&json);
}
