/* The sections of a run's report: the question, the events, the cost, and the violations with their causes. */
#include "viz/report/html.h"

#include "sim/run/words/answer.h"
#include "sim/run/words/expectation.h"
#include "sim/run/words/sentence.h"
#include "viz/canvas/axis.h"
#include "viz/report/html_design.h"
#include "viz/report/html_figures.h"
#include "viz/report/html_log.h"
#include "viz/report/html_page.h"
#include "viz/report/html_parameters.h"
#include "viz/run/scene.h"
#include "viz/run/witness_run.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { MOST_FAULTS = 60, MOST_VIOLATIONS = 3, MOST_WINDOWS = 8, MOST_METRICS = 2000, MOST_RESOLVED = 200000 };

struct report {
    const struct html_source *source;
    const struct run *run;
    const struct facts *facts;
    struct text *out;
};

/* ---- Head ---- */

/* The next violation in time after `after`, or the first if `after` is NULL. Ties follow the order of the checks. */
static const struct run_check *next_violation(const struct run *run, const struct run_check *after) {
    const struct run_check *next = NULL;
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct run_check *check = &run->checks[i];
        bool is_later = after == NULL || check->result.at > after->result.at ||
                        (check->result.at == after->result.at && check > after);
        if (check->result.verdict == VERDICT_VIOLATED && is_later &&
            (next == NULL || check->result.at < next->result.at)) {
            next = check;
        }
    }
    return next;
}

static void add_sentence(const struct report *report) {
    const struct course course = course_of(report->run);
    const struct sentence sentence = sentence_of(report->run, &course, NULL);
    struct text words = {0};
    sentence_add(&sentence, &words);
    page_paragraph(report->out, "finding", words.bytes);
    text_free(&words);
}

static void add_head(const struct report *report) {
    static const struct page_link sections[] = {
        {"design", "The design"}, {"story", "What happened"},   {"timeline", "Over time"},
        {"plots", "Clients"},     {"machines", "Machines"},     {"checks", "Checks"},
        {"metrics", "Measures"},  {"parameters", "Parameters"}, {"origin", "Run it again"}};
    const struct run *run = report->run;
    const struct scenario *scenario = run->scenario;
    char events[AXIS_LABEL_BYTES], simulated[AXIS_LABEL_BYTES];
    text_add(report->out, "<header>\n");
    struct text answer = {0};
    page_head(report->out, scenario->title, scenario->question, answer_of_run(run, &answer));
    text_free(&answer);
    const char *as_expected = fact_verdict_note(report->facts);
    text_add(report->out,
             "<p><span class=\"verdict %s\">%s</span><span class=\"faint\">seed %llu, %s simulated, %s events</span>",
             verdict_name(as_expected != NULL ? VERDICT_VIOLATED : run->verdict),
             as_expected != NULL ? as_expected : verdict_name(run->verdict), (unsigned long long)run->seed,
             format_value(simulated, sizeof simulated, UNIT_SECONDS, fact_seconds(run->ended)),
             format_value(events, sizeof events, UNIT_COUNT, (double)run->events));
    if (next_violation(run, NULL) != NULL) {
        text_add(report->out, " <a href=\"#first-error\">jump to the first error</a>");
    }
    text_add(report->out, "</p>\n");
    add_sentence(report);
    uint32_t skipped = scenario->design == NULL;
    page_contents(report->out, sections + skipped, (uint32_t)(sizeof sections / sizeof sections[0]) - skipped);
    text_add(report->out, "</header>\n");
}

/* ---- Story ---- */

static void add_story(const struct report *report, const char *id) {
    static const char *const columns[] = {"time", "what happened"};
    const struct story *story = &report->facts->story;
    page_section(report->out, id, "What happened");
    if (story->count == 0) {
        page_paragraph(report->out, "faint", "Only normal load.");
        page_section_end(report->out);
        return;
    }
    page_table(report->out, columns, 2);
    for (uint32_t i = 0; i < story->count; i++) {
        const struct story_line *line = &story->lines[i];
        char at[32];
        if (line->left_out > 0) {
            char text[64];
            snprintf(text, sizeof text, "(%u more events)", line->left_out);
            page_row(report->out);
            page_cell(report->out, fact_seconds(line->at) - 1e-9, "");
            page_cell(report->out, (double)NAN, text);
            page_row_end(report->out);
        }
        units_print_moment(at, sizeof at, line->at);
        text_add(report->out, "<tr%s>", line->is_violation ? " class=\"violated\"" : "");
        page_cell(report->out, fact_seconds(line->at), at);
        page_cell(report->out, (double)NAN, line->text);
        page_row_end(report->out);
    }
    page_table_end(report->out);
    page_section_end(report->out);
}

/* ---- Plots ---- */

static void add_timeline(const struct report *report, const char *id) {
    double height = fmax(timeline_height(report->facts) * 1.25, 120);
    page_section(report->out, id, "Over time");
    figure_timeline(report->out, report->facts, height);
    if (id != NULL) { /* a page with many runs has no room for their logs */
        html_log_whole(report->facts->log, report->out);
    }
    page_section_end(report->out);
}

static void add_plots(const struct report *report) {
    page_section(report->out, "plots", "Latency and availability");
    figure_of_run(report->out, report->facts, latency_over_time_draw, PAGE_WIDTH, 380, "latency over time");
    text_add(report->out, "<div class=\"pair\">\n");
    figure_of_run(report->out, report->facts, latency_draw, PAGE_HALF, 360, "distribution of latency");
    figure_of_run(report->out, report->facts, tail_draw, PAGE_HALF, 360, "tail of latency");
    text_add(report->out, "</div>\n");
    figure_of_run(report->out, report->facts, availability_draw, PAGE_WIDTH, 260, "availability");
    bool has_staleness = report->facts->stale_share > 0 || report->facts->consistency_count > 0;
    if (has_staleness || report->run->scenario->design == NULL) {
        figure_of_run(report->out, report->facts, staleness_draw, PAGE_WIDTH, has_staleness ? 300 : 90, "staleness");
    }
    if (messages_are_there(report->facts)) {
        figure_of_run(report->out, report->facts, messages_draw, PAGE_WIDTH, 520,
                      "message backlog, and how long messages took");
        figure_of_run(report->out, report->facts, message_places_draw, PAGE_WIDTH, 300, "where messages wait");
        figure_of_run(report->out, report->facts, message_lives_draw, PAGE_WIDTH, 360,
                      "history of the slowest messages");
    }
    if (report->facts->pacelc_count > 0) {
        figure_tall(report->out, report->facts, pacelc_draw, 250.0 * report->facts->pacelc_count,
                    440.0 * report->facts->pacelc_count, "PACELC");
    }
    page_section_end(report->out);
    page_section(report->out, "machines", "Nodes");
    text_add(report->out, "<div class=\"pair\">\n");
    double height = fmin(fmax(elections_height(report->facts), load_height(report->facts)), 340);
    figure_of_run(report->out, report->facts, elections_draw, PAGE_HALF, height, "times without a leader");
    figure_of_run(report->out, report->facts, load_draw, PAGE_HALF, height, "load of each node");
    text_add(report->out, "</div>\n");
    page_section_end(report->out);
}

/* ---- Moments ---- */

static void add_moment(const struct report *report) {
    struct scene_wish wish = {.at = scene_usual_moment(report->facts), .is_about = true, .chosen = NODE_NONE};
    struct scene *scene = scene_new(report->run->scenario, report->run->options.tie_salt, &wish);
    char heading[64];
    snprintf(heading, sizeof heading, "The nodes at %.3f s", fact_seconds(scene->moment->at));
    page_section(report->out, "stage", heading);
    figure_cluster_view(report->out, report->facts, scene->moment);
    page_section_end(report->out);
    scene_free(scene);
}

/* For a run without failures, shows how the first leader after the first fault was elected. Without leaders, shows the
 * possible causes of an event in the middle of the run. */
static void add_usual_slice(const struct report *report) {
    char label[96];
    struct scene_wish wish = scene_usual_slice(report->facts, label, sizeof label);
    struct scene *scene = scene_new(report->run->scenario, report->run->options.tie_salt, &wish);
    if (scene->slice->transit_count > 0 || scene->slice->mark_count > 0) {
        char heading[128];
        snprintf(heading, sizeof heading, "%s%s", wish.label != NULL ? "What led to it: " : "",
                 wish.label != NULL ? label : "Messages in space and time");
        page_section(report->out, "space-time", heading);
        figure_space_time(report->out, report->facts, scene->slice);
        page_section_end(report->out);
    }
    scene_free(scene);
}

/* The operations for which a linearizability check found no valid order. */
static void add_witness(const struct report *report, const struct run_check *check) {
    struct witness witness = {0};
    if (witness_of_check(report->run, check, &witness)) {
        figure_witness(report->out, &witness);
    }
    witness_free(&witness);
}

static void add_violation(const struct report *report, const struct run_check *check, const char *id) {
    char heading[128], at[32];
    snprintf(heading, sizeof heading, "%s is violated", check->label);
    page_section(report->out, id, heading);
    bool has_moment = check->result.at >= 0 && check->result.at < report->facts->duration;
    if (has_moment) {
        snprintf(at, sizeof at, "At %.6f s.", fact_seconds(check->result.at));
        page_paragraph(report->out, "faint", at);
    } else if (check->result.at >= 0) {
        page_paragraph(report->out, "faint", "Checked at the end of the run.");
    }
    page_pre(report->out, check->result.detail, VERDICT_DETAIL_BYTES);
    add_witness(report, check);
    html_log_around(report->facts->log, has_moment ? check->result.at : report->facts->duration, report->out);
    if (!html_request_story(report->run, check, report->out) && has_moment) {
        bool is_of_history = check->system == UINT32_MAX;
        struct scene_wish wish = {.at = check->result.at,
                                  .chosen = is_of_history ? scene_culprit(report->facts, check->result.at) : NODE_NONE,
                                  .chosen_is_now = is_of_history,
                                  .label = heading,
                                  .wants_slice = true};
        scene_add_violation_context(&wish, report->facts, &check->result);
        struct scene *scene = scene_new(report->run->scenario, report->run->options.tie_salt, &wish);
        figure_space_time(report->out, report->facts, scene->slice);
        figure_cluster_view(report->out, report->facts, scene->moment);
        scene_free(scene);
    }
    page_section_end(report->out);
}

static void add_violations(const struct report *report) {
    const struct run *run = report->run;
    const struct run_check *first = next_violation(run, NULL);
    uint32_t shown = 1;
    if (run->scenario->design == NULL && (first == NULL || first->result.at >= report->facts->duration)) {
        add_moment(report);
        add_usual_slice(report);
    }
    if (first == NULL) {
        return;
    }
    add_violation(report, first, "first-error");
    for (const struct run_check *next = next_violation(run, first); next != NULL && shown < MOST_VIOLATIONS; shown++) {
        add_violation(report, next, NULL);
        next = next_violation(run, next);
    }
}

/* ---- Tables ---- */

static void add_checks(const struct report *report) {
    static const char *const columns[] = {"check", "verdict", "judged", "finding"};
    static const char *const expected[] = {"expectation", "verdict"};
    const struct run *run = report->run;
    page_section(report->out, "checks", "Checks");
    bool has_found = false;
    for (uint32_t i = 0; i < run->check_count; i++) {
        has_found = has_found || run->checks[i].violation_expected || run->checks[i].result.detail[0] != '\0';
    }
    page_table(report->out, columns, has_found ? 4 : 3);
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct run_check *check = &run->checks[i];
        char judged[AXIS_LABEL_BYTES];
        page_row(report->out);
        page_cell(report->out, (double)NAN, check->label);
        page_cell_verdict(report->out, check->result.verdict);
        page_cell(report->out, (double)check->result.looked_at,
                  format_value(judged, sizeof judged, UNIT_COUNT, (double)check->result.looked_at));
        if (has_found) {
            page_cell(report->out, (double)NAN,
                      check->violation_expected ? "this violation is expected" : check->result.detail);
        }
        page_row_end(report->out);
    }
    page_table_end(report->out);
    if (run->expectation_count > 0) {
        text_add(report->out, "<h3>Expectations</h3>\n");
        page_table(report->out, expected, 2);
        for (uint32_t i = 0; i < run->expectation_count; i++) {
            page_row(report->out);
            struct text words = {0};
            expectation_outcome(&run->expectations[i], &words);
            page_cell(report->out, (double)NAN, words.bytes);
            text_free(&words);
            if (run->expectations[i].is_gone) {
                page_cell(report->out, (double)NAN, "gone");
            } else {
                page_cell_verdict(report->out, run->expectations[i].verdict);
            }
            page_row_end(report->out);
        }
        page_table_end(report->out);
    }
    page_section_end(report->out);
}

static void add_faults(const struct report *report) {
    static const char *const columns[] = {"fault", "from", "until", "touched"};
    const struct facts *facts = report->facts;
    if (facts->fault_count == 0) {
        return;
    }
    page_section(report->out, "faults", "Faults");
    page_table(report->out, columns, 4);
    for (uint32_t i = 0; i < facts->fault_count && i < MOST_FAULTS; i++) {
        const struct fact_fault *fault = &facts->faults[i];
        char from[32], until[32], touched[AXIS_LABEL_BYTES];
        units_print_moment(from, sizeof from, fault->from);
        units_print_moment(until, sizeof until, fault->until);
        page_row(report->out);
        page_cell(report->out, (double)NAN, fault->name);
        page_cell(report->out, fact_seconds(fault->from), from);
        page_cell(report->out, fact_seconds(fault->until), until);
        page_cell(report->out, (double)fault->touched,
                  fault->touched == 0      ? "nothing, so it proves nothing"
                  : fault->what[0] != '\0' ? fault->what
                                           : format_value(touched, sizeof touched, UNIT_COUNT, (double)fault->touched));
        page_row_end(report->out);
    }
    page_table_end(report->out);
    if (facts->fault_count > MOST_FAULTS) {
        text_add(report->out, "<p class=\"faint\">The first %d of %u.</p>\n", MOST_FAULTS, facts->fault_count);
    }
    page_section_end(report->out);
}

static bool has_value(const struct measures *measures, const char *name, uint32_t windows) {
    double value;
    bool has = false;
    for (uint32_t w = 0; w < windows && !has; w++) {
        has = measures_value(measures, name, measures_window(measures, w), &value);
    }
    return has;
}

static void add_metrics(const struct report *report) {
    const struct measures *measures = report->run->measures;
    uint32_t windows = measures_window_count(measures);
    windows = windows < MOST_WINDOWS ? windows : MOST_WINDOWS;
    const char *columns[MOST_WINDOWS + 1] = {"metric"};
    for (uint32_t w = 0; w < windows; w++) {
        columns[w + 1] = measures_window(measures, w)->name;
    }
    page_section(report->out, "metrics", "Metrics by window");
    page_table(report->out, columns, windows + 1);
    for (uint32_t m = 0; m < measures_metric_count(measures) && m < MOST_METRICS; m++) {
        const char *name = measures_metric_name(measures, m);
        if (!has_value(measures, name, windows)) {
            continue;
        }
        page_row(report->out);
        page_cell(report->out, (double)NAN, name);
        for (uint32_t w = 0; w < windows; w++) {
            char text[AXIS_LABEL_BYTES];
            double value;
            bool has = measures_value(measures, name, measures_window(measures, w), &value);
            page_cell(report->out, has ? value : (double)NAN,
                      has ? format_measured_value(text, sizeof text, metric_unit(name), value) : "");
        }
        page_row_end(report->out);
    }
    page_table_end(report->out);
    page_section_end(report->out);
}

/* ---- The end ---- */

static void add_origin(const struct report *report) {
    const char *resolved = report->run->scenario->resolved;
    char hashes[80];
    page_section(report->out, "origin", "Provenance");
    snprintf(hashes, sizeof hashes, "trace %016llx, scenario %016llx", (unsigned long long)report->run->trace_hash,
             (unsigned long long)report->run->scenario->hash);
    page_origin(report->out, &report->source->origin, hashes);
    if (resolved != NULL) {
        text_add(report->out, "<details><summary>The scenario of this run</summary>\n");
        if (strlen(resolved) <= MOST_RESOLVED) {
            page_pre(report->out, resolved, MOST_RESOLVED);
        } else {
            page_paragraph(report->out, "faint", "It is too long for this page; the command above uses it.");
        }
        text_add(report->out, "</details>\n");
    }
    page_section_end(report->out);
}

void html_report(const struct html_source *source, struct text *out) {
    struct facts *facts = facts_of_run(source->run);
    struct report report = {.source = source, .run = source->run, .facts = facts, .out = out};
    page_begin(out, source->run->scenario->title);
    add_head(&report);
    if (source->run->scenario->design != NULL) {
        html_design(source->run, source->fullness, out);
    }
    add_story(&report, "story");
    add_timeline(&report, "timeline");
    add_violations(&report);
    add_plots(&report);
    add_checks(&report);
    add_faults(&report);
    add_metrics(&report);
    html_parameters(source->run->scenario, out);
    add_origin(&report);
    page_end(out);
    facts_free(facts);
}

void html_excerpt(struct run *run, struct text *out) {
    struct facts *facts = facts_of_run(run);
    struct report report = {.run = run, .facts = facts, .out = out};
    const struct run_check *first = next_violation(run, NULL);
    add_story(&report, NULL);
    add_timeline(&report, NULL);
    if (first != NULL) {
        add_violation(&report, first, NULL);
    }
    facts_free(facts);
}
