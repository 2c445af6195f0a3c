/* The sections of a run's report. It begins as the terminal does: the verdict or the violation, and the table. One
 * picture and the findings follow. Further charts are folded away. */
#include "viz/report/html.h"

#include "sim/analysis/service/table.h"
#include "sim/report/answer.h"
#include "sim/report/check_scope.h"
#include "sim/report/check_words.h"
#include "sim/report/expectation.h"
#include "sim/report/goals.h"
#include "sim/report/headline.h"
#include "sim/report/metric_words.h"
#include "sim/report/reasons.h"
#include "sim/run/words/names.h"
#include "viz/canvas/axis.h"
#include "viz/charts/chart.h"
#include "viz/report/additions.h"
#include "viz/report/html_account.h"
#include "viz/report/html_figures.h"
#include "viz/report/html_finding.h"
#include "viz/report/html_log.h"
#include "viz/report/html_page.h"
#include "viz/report/html_parameters.h"
#include "viz/run/excerpt.h"
#include "viz/run/place_words.h"
#include "viz/run/replay/scene.h"
#include "viz/run/violation/witness_run.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_UNFOLDED_FAULTS = 10 };
enum { MOST_FAULTS = 60, MOST_VIOLATIONS = 3, MOST_WINDOWS = 8, MOST_METRICS = 2000, MOST_RESOLVED = 200000 };

struct report {
    const struct html_source *source;
    const struct run *run;
    struct facts *facts;
    struct text *out;
    bool has_picture; /* the page has its one picture, so further ones are folded away */
};

static bool may_replay(const struct report *report) {
    return report->source == NULL || !report->source->skips_replays;
}

/* ---- Head ---- */

/* The next violation in time after `after`, or the first if `after` is NULL. Ties follow the order of the checks. */
static const struct run_check *next_violation(const struct run *run, const struct run_check *after) {
    const struct run_check *next = NULL;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        bool is_later = after == NULL || check->result.at > after->result.at ||
                        (check->result.at == after->result.at && check > after);
        if (check->result.verdict == VERDICT_VIOLATED && is_later &&
            (next == NULL || check->result.at < next->result.at)) {
            next = check;
        }
    }
    return next;
}

/* `body` is the rest of the page, which may lack some sections. */
static void add_head(const struct report *report, const char *body) {
    static const struct page_link sections[] = {
        {"findings", "Findings"},  {"timeline", "Over time"}, {"first-error", "The evidence"},
        {"design", "The design"},  {"plots", "Latency"},      {"machines", "Nodes"},
        {"checks", "Checks"},      {"metrics", "Metrics"},    {"parameters", "Parameters"},
        {"origin", "Run it again"}};
    const struct run *run = report->run;
    const struct scenario *scenario = run->scenario;
    char events[AXIS_LABEL_BYTES], simulated[AXIS_LABEL_BYTES];
    text_add(report->out, "<header class=\"of-run\">\n");
    page_head(report->out, scenario->title, scenario->question, NULL);
    const uint32_t warnings = findings_count_warnings(&report->source->report->findings);
    struct text words = {0};
    const char *answer = answer_beside_violation(run, &words), *as_expected = fact_verdict_note(report->facts);
    if (answer != NULL) {
        page_paragraph(report->out, "faint", answer);
    }
    text_free(&words);
    const enum verdict colour = result_verdict(run->result) == VERDICT_HOLDS && warnings > 0
                                    ? VERDICT_INCONCLUSIVE
                                    : result_verdict(run->result);
    text_add(
        report->out,
        "<p><span class=\"verdict %s\">%s</span><span class=\"faint\">seed %llu, %s simulated, %s events</span></p>\n",
        verdict_name(as_expected != NULL ? VERDICT_VIOLATED : colour),
        phrase_of("%s%s", as_expected != NULL ? as_expected : verdict_name(result_verdict(run->result)),
                  findings_warning_words(warnings).text)
            .text,
        (unsigned long long)run->seed,
        format_value(simulated, sizeof simulated, UNIT_SECONDS, fact_seconds(run->ended)),
        format_value(events, sizeof events, UNIT_COUNT, (double)run->events));
    const struct run_finding *worst = findings_find_worst(&report->source->report->findings);
    if (worst != NULL && worst->fact.level == FINDING_WARNING) {
        page_paragraph(report->out, "",
                       phrase_of("%s.", phrase_capital(finding_brief(worst, 0).text, run->scenario).text).text);
    }
    struct page_link links[sizeof sections / sizeof sections[0]];
    uint32_t count = 0;
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        if (strstr(body, phrase_of("<section id=\"%s\">", sections[i].id).text) != NULL) {
            links[count++] = sections[i];
        }
    }
    page_contents(report->out, links, count);
    text_add(report->out, "</header>\n");
}

static void add_story(const struct report *report, const char *id) {
    page_section(report->out, id, "What happened");
    html_story(&report->facts->story, report->out);
    page_section_end(report->out);
}

/* ---- Plots ---- */

static void begin_charts(const struct report *report, const char *id, const char *heading) {
    if (report->has_picture) {
        page_fold(report->out, id, heading);
    } else {
        page_section(report->out, id, heading);
    }
}

static void end_charts(const struct report *report) {
    if (report->has_picture) {
        page_fold_end(report->out);
    } else {
        page_section_end(report->out);
    }
}

static void add_timeline(const struct report *report, const char *id) {
    double height = fmax(timeline_height(report->facts) * 1.25, 120);
    begin_charts(report, id, "Over time");
    const sim_time start = chart_start(report->facts);
    struct facts *excerpt = start > 0 ? excerpt_of(report->facts, start, report->facts->duration) : NULL;
    figure_timeline(report->out, excerpt != NULL ? excerpt : report->facts, height);
    excerpt_free(excerpt);
    if (id != NULL) { /* a page with many runs has no room for their logs */
        html_log_whole(report->facts->log, report->out);
    }
    end_charts(report);
}

/* Adds a section for these figures unless there are none, and frees them. */
static void add_figures(const struct report *report, const char *id, const char *heading, struct text *figures) {
    if (figures->bytes != NULL && strstr(figures->bytes, "<figure") != NULL) {
        begin_charts(report, id, heading);
        text_add_bytes(report->out, figures->bytes, figures->length);
        end_charts(report);
    }
    text_free(figures);
}

static void add_plots(const struct report *report) {
    struct text figures = {0}, *out = &figures;
    text_add(out, "<div class=\"pair\">\n");
    figure_of_run(out, report->facts, latency_draw, PAGE_HALF, 420, "distribution of latency");
    figure_of_run(out, report->facts, tail_draw, PAGE_HALF, 420, "tail of latency");
    text_add(out, "</div>\n");
    figure_of_run(out, report->facts, availability_draw, PAGE_WIDTH, 260, "availability");
    figure_of_run(out, report->facts, staleness_draw, PAGE_WIDTH, 300, "staleness");
    if (messages_are_there(report->facts)) {
        figure_of_run(out, report->facts, messages_draw, PAGE_WIDTH, 520,
                      "message backlog, and how long messages took");
        figure_of_run(out, report->facts, message_places_draw, PAGE_WIDTH, 300, "where messages wait");
        figure_of_run(out, report->facts, message_lives_draw, PAGE_WIDTH, 360, "history of the slowest messages");
    }
    if (report->facts->pacelc_count > 0) {
        figure_tall(out, report->facts, pacelc_draw, 250.0 * report->facts->pacelc_count,
                    440.0 * report->facts->pacelc_count, "PACELC");
    }
    add_figures(report, "plots", "Latency and availability in the whole run", out);
    if (report->run->scenario->design == NULL && next_violation(report->run, NULL) == NULL && may_replay(report)) {
        html_usual_nodes(report->run, report->facts, out);
    }
    text_add(out, "<div class=\"pair\">\n");
    double height = fmin(fmax(elections_height(report->facts), load_height(report->facts)), 340);
    figure_of_run(out, report->facts, elections_draw, PAGE_HALF, height, "times without a leader");
    figure_of_run(out, report->facts, load_draw, PAGE_HALF, height, "load of each node");
    text_add(out, "</div>\n");
    add_figures(report, "machines", "Nodes", out);
}

/* ---- Moments ---- */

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
        begin_charts(report, "space-time", heading);
        figure_space_time(report->out, report->facts, scene->slice);
        end_charts(report);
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

/* For the first violation of a report, which has an `id`, the first screen has shown the request or the nodes. */
static void add_violation(const struct report *report, const struct run_check *check, const char *id) {
    const struct run *run = report->run;
    const struct phrase heading = phrase_of("%s is violated", check->label);
    const struct phrase missed = check_missed_words(run, check, goal_text_of_check(run, check));
    begin_charts(report, id, phrase_capital(missed.text, run->scenario).text);
    bool has_moment = check->result.at >= 0 && check->result.at < report->facts->duration;
    page_paragraph(report->out, "faint",
                   has_moment ? phrase_of("%s at %.6f s.", heading.text, fact_seconds(check->result.at)).text
                   : check->result.at >= 0 ? phrase_of("%s at the end of the run.", heading.text).text
                                           : phrase_of("%s.", heading.text).text);
    const struct check_detail detail = check_detail_with_names(run, check);
    page_pre(report->out, detail.text, sizeof detail.text);
    add_witness(report, check);
    html_log_around(report->facts->log, has_moment ? check->result.at : report->facts->duration, report->out);
    bool is_told = !may_replay(report);
    FOR_ADDITIONS(it, html_additions, violation) {
        is_told = is_told || (*it)->violation(run, check, id != NULL, report->out);
    }
    struct step_rows *steps = !is_told && id != NULL ? step_rows_of(run) : NULL;
    if (steps != NULL && steps->check == check) {
        figure_steps(report->out, steps);
    } else if (!is_told && has_moment) {
        bool is_of_history = check->system == UINT32_MAX;
        struct scene_wish wish = {.at = check->result.at,
                                  .chosen = is_of_history ? scene_culprit(report->facts, check->result.at) : NODE_NONE,
                                  .chosen_is_now = is_of_history,
                                  .label = heading.text,
                                  .wants_slice = true};
        scene_add_violation_context(&wish, report->facts, &check->result);
        struct scene *scene = scene_new(report->run->scenario, report->run->options.tie_salt, &wish);
        figure_space_time(report->out, report->facts, scene->slice);
        if (id == NULL || run->scenario->design != NULL) {
            figure_cluster_view(report->out, report->facts, scene->moment);
        }
        scene_free(scene);
    }
    step_rows_free(steps);
    end_charts(report);
}

static void add_violations(const struct report *report) {
    const struct run *run = report->run;
    const struct run_check *first = run_explained_violation(run);
    uint32_t shown = 1;
    const bool has_no_moment = first == NULL || first->result.at >= report->facts->duration;
    if (run->scenario->design == NULL && has_no_moment && may_replay(report)) {
        add_usual_slice(report);
    }
    if (first == NULL) {
        return;
    }
    add_violation(report, first, "first-error");
    for (const struct run_check *next = next_violation(run, NULL); next != NULL && shown < MOST_VIOLATIONS;
         next = next_violation(run, next)) {
        if (next != first) {
            add_violation(report, next, NULL);
            shown++;
        }
    }
}

/* ---- Tables ---- */

static void add_check_table(const struct report *report, bool of_held) {
    static const char *const columns[] = {"check", "verdict", "judged", "finding"};
    const struct run *run = report->run;
    bool has_found = false;
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        if ((check->result.verdict == VERDICT_HOLDS) == of_held) {
            has_found = has_found || check->violation_expected || check_detail(report->run, check).text[0] != '\0';
        }
    }
    page_table(report->out, columns, has_found ? 4 : 3);
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        char judged[AXIS_LABEL_BYTES];
        if ((check->result.verdict == VERDICT_HOLDS) != of_held) {
            continue;
        }
        page_row(report->out);
        page_cell(report->out, (double)NAN, check->label);
        page_cell_verdict(report->out, check->result.verdict);
        page_cell(report->out, (double)check->result.looked_at,
                  format_value(judged, sizeof judged, UNIT_COUNT, (double)check->result.looked_at));
        if (has_found) {
            page_cell(report->out, (double)NAN,
                      check->violation_expected ? "this violation is expected"
                                                : check_detail_with_names(report->run, check).text);
        }
        page_row_end(report->out);
    }
    page_table_end(report->out);
}

static void add_checks(const struct report *report) {
    static const char *const expected[] = {"expectation", "verdict"};
    const struct run *run = report->run;
    uint32_t held = 0;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        held += run->result->checks[i].result.verdict == VERDICT_HOLDS;
    }
    page_section(report->out, "checks", "Checks");
    if (held < run->result->check_count) {
        add_check_table(report, false);
    }
    if (held > 0) {
        text_add(report->out, "<details><summary>%u %s</summary>\n", held, held == 1 ? "check holds" : "checks hold");
        add_check_table(report, true);
        text_add(report->out, "</details>\n");
    }
    const uint32_t excused = check_scope_count_excused(run);
    if (excused > 0) {
        struct text words = {0};
        text_add(&words, "Excused: ");
        check_scope_add_excused(run, &words);
        page_paragraph(report->out, "note", words.bytes);
        text_free(&words);
    }
    if (run->result->unchecked_count > excused) {
        struct text words = {0};
        text_add(&words, "Not checked: ");
        check_scope_add_unchecked(run, &words);
        page_paragraph(report->out, "note", words.bytes);
        text_free(&words);
    }
    if (run->result->expectation_count > 0) {
        text_add(report->out, "<h3>Expectations</h3>\n");
        page_table(report->out, expected, 2);
        for (uint32_t i = 0; i < run->result->expectation_count; i++) {
            page_row(report->out);
            struct text words = {0};
            expectation_outcome(&run->result->expectations[i], &words);
            page_cell(report->out, (double)NAN, words.bytes);
            text_free(&words);
            if (run->result->expectations[i].is_gone) {
                page_cell(report->out, (double)NAN, "gone");
            } else {
                page_cell_verdict(report->out, run->result->expectations[i].verdict);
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
    const bool is_long = facts->fault_count > MOST_UNFOLDED_FAULTS;
    if (is_long) {
        page_fold(report->out, "faults", "Faults");
    } else {
        page_section(report->out, "faults", "Faults");
    }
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
    if (is_long) {
        page_fold_end(report->out);
    } else {
        page_section_end(report->out);
    }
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
    page_fold(report->out, "metrics", "All metrics, by window");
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
            const struct measurement figure = measurement_of_metric(report->run, name, measures_window(measures, w));
            const struct phrase ends = bounds_words(metric_unit(name), &figure.bounds);
            const char *shown = has ? format_measured_value(text, sizeof text, metric_unit(name), value) : "";
            page_cell(report->out, has ? value : (double)NAN, has && ends.text[0] != '\0' ? ends.text : shown);
        }
        page_row_end(report->out);
    }
    page_table_end(report->out);
    page_fold_end(report->out);
}

/* ---- The end ---- */

static void add_origin(const struct report *report) {
    const char *resolved = report->run->scenario->resolved;
    char hashes[80];
    page_section(report->out, "origin", "Provenance");
    snprintf(hashes, sizeof hashes, "trace %016llx, scenario %016llx", (unsigned long long)report->run->trace_hash,
             (unsigned long long)scenario_hash(report->run->scenario));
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

/* `violation` stands at the top of the page, so the list only names it. It may be NULL. */
static void add_findings(const struct report *report, const struct counterexample *violation) {
    struct findings *findings = findings_copy(&report->source->report->findings);
    for (struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (violation != NULL && it->fact.kind == FINDING_VIOLATED && it->fact.form == FOUND_CHECK &&
            &report->source->run->result->checks[it->fact.index] == violation->check) {
            it->detail = (struct phrase){""};
        }
    }
    html_findings((const struct findings *[]){findings}, NULL, 1, report->out);
    free(findings);
}

static void add_first_screen(struct report *report) {
    const struct run *run = report->run;
    const struct run_report *told = report->source->report;
    const struct time_series course = table_time_series(run);
    const struct sentence sentence = headline_of(run, told, &course, NULL);
    struct counterexample *violation = may_replay(report) ? counterexample_of(run) : NULL;
    facts_take_counterexample(report->facts, violation);
    struct choice *choice = choice_of_run(run, told);
    const bool has_services = run->scenario->design != NULL && may_replay(report);
    const bool has_cause = has_services && sentence.tone == TONE_BAD;
    const bool leads_with_findings = violation == NULL && (result_verdict(run->result) != VERDICT_HOLDS || has_cause);
    bool has_story = false;
    if (violation != NULL) {
        html_sentence(
            &(struct sentence){.tone = TONE_BAD, .lead = violation->headline, .cause = violation->explanation},
            report->out);
        page_paragraph(report->out, "faint", violation->rule.text);
    } else if (leads_with_findings) {
        add_findings(report, NULL);
    }
    if (has_cause && !headline_is_finding(&sentence, &told->findings)) {
        html_sentence(&sentence, report->out);
    } else if (has_cause && sentence.cause.text[0] != '\0') { /* no finding traces a cause through services */
        page_paragraph(report->out, "cause", sentence.cause.text);
    }
    html_service(choice, report->out);
    html_translations(run->scenario, report->out);
    if (violation != NULL) {
        html_causes(run, report->facts, violation, report->out);
        has_story = true;
    } else if (has_services) {
        has_story = html_services(run, report->facts, &sentence, report->out);
    } else {
        add_timeline(report, "timeline");
    }
    report->has_picture = true;
    if (!leads_with_findings) {
        add_findings(report, violation);
    }
    html_assumptions(choice, report->out);
    if (!has_story) {
        add_story(report, "story");
    }
    if (violation != NULL || has_services) {
        add_timeline(report, "timeline");
    }
    choice_free(choice);
    free(violation);
}

void html_report(const struct html_source *source, struct text *out) {
    const struct run *run = source->run;
    struct facts *facts = facts_of_run(source->run);
    facts_take_report(facts, run, source->report);
    place_words_in_facts(facts);
    struct text body = {0};
    struct report report = {.source = source, .run = run, .facts = facts, .out = &body};
    add_first_screen(&report);
    add_violations(&report);
    if (run->scenario->design != NULL) {
        FOR_ADDITIONS(it, html_additions, sections) {
            (*it)->sections(run, source->utilisation, &body);
        }
    }
    add_plots(&report);
    add_checks(&report);
    add_faults(&report);
    add_metrics(&report);
    html_parameters(run->scenario, &body);
    add_origin(&report);
    report.out = out;
    page_begin(out, run->scenario->title);
    add_head(&report, body.bytes);
    text_add_bytes(out, body.bytes, body.length);
    page_end(out);
    text_free(&body);
    facts_free(facts);
}

void html_excerpt(struct run *run, struct text *out) {
    struct facts *facts = facts_of_run(run);
    struct report report = {.run = run, .facts = facts, .out = out};
    const struct run_check *first = run_explained_violation(run);
    add_story(&report, NULL);
    add_timeline(&report, NULL);
    if (first != NULL) {
        add_violation(&report, first, NULL);
    }
    facts_free(facts);
}
