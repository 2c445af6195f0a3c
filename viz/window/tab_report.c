/* The tab Report: for each run, the sections of the terminal's report, from the same words. */
#include "sim/report/answer.h"
#include "sim/report/check_words.h"
#include "sim/report/reasons.h"
#include "sim/run/words/names.h"
#include "sim/study/choice/sections.h"
#include "sim/study/choice/words.h"
#include "viz/canvas/paragraph.h"
#include "viz/charts/finding_list.h"
#include "viz/choice/service_table.h"
#include "viz/window/player_internal.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

enum { MARK = 18, GAP = 10, TIME_ROOM = 76, WIDEST = 980 };

struct writer {
    struct canvas *canvas;
    struct rect area; /* that is still free */
};

static void skip(struct writer *writer, double height) {
    writer->area.y += height;
    writer->area.height -= height;
}

/* Returns where it stands. */
static struct rect write_text(struct writer *writer, double indent, enum type_style style, enum ink ink,
                              const char *text) {
    struct rect box = {writer->area.x + indent, writer->area.y, writer->area.width - indent, 0};
    box.height = paragraph_draw(writer->canvas, box, (struct paragraph){text, style, ink, UINT32_MAX, false});
    skip(writer, box.height);
    return box;
}

static void write_heading(struct writer *writer, const char *heading) {
    skip(writer, GAP);
    write_text(writer, 0, TYPE_STRONG, INK_TEXT, heading);
}

/* Frees the section. */
static void write_section(struct writer *writer, struct section section) {
    if (section.count > 0) {
        write_heading(writer, section.heading);
    }
    for (const struct section_line *it = section.lines; it < section.lines + section.count; it++) {
        struct text line = {0};
        text_add(&line, "%s%s%s", it->label.text, it->label.text[0] != '\0' && it->words.length > 0 ? ": " : "",
                 it->words.length > 0 ? it->words.bytes : "");
        write_text(writer, 0, TYPE_BODY, INK_TEXT, line.bytes);
        text_free(&line);
    }
    section_free(&section);
}

static void add_target(struct canvas *canvas, struct rect rect, sim_time at) {
    canvas_target(canvas, &(struct canvas_target){.rect = rect, .kind = TARGET_ITEM, .node = ITEM_MOMENT, .at = at});
}

/* A violation that the scenario expects is no finding, so violations have lines of their own. */
static void write_findings(struct writer *writer, const struct loaded_run *loaded) {
    if (loaded->violation_count + loaded->report.findings.count > 0) {
        write_heading(writer, "Findings");
    }
    for (const struct violation *it = loaded->violations; it < loaded->violations + loaded->violation_count; it++) {
        const struct phrase words = phrase_of("%s: %s", it->is_expected ? "As expected" : "VIOLATED", it->words);
        add_target(writer->canvas, write_text(writer, 0, TYPE_STRONG, INK_VERMILION, words.text), it->at);
    }
    const struct findings *findings = &loaded->report.findings;
    struct finding_groups groups = findings_group(&findings, 1);
    struct rect box = writer->area;
    box.height = finding_list_draw(
        writer->canvas, box,
        (struct listed_findings){
            .groups = &groups, .pool_count = 1, .has_notes = true, .skips_violations = loaded->counterexample != NULL});
    add_target(writer->canvas, box, ending_moment(loaded));
    skip(writer, box.height);
    finding_groups_free(&groups);
}

static void draw_goal(struct canvas *canvas, double x, double y, enum goal_state state) {
    if (state == GOAL_MET) {
        canvas_path(canvas, (const struct point[]){{x, y}, {x + 3.5, y + 4}, {x + 10, y - 4}}, 3, false,
                    pen_line(INK_GREEN, 1.5));
    } else if (state == GOAL_MISSED) {
        canvas_line(canvas, x + 1, y - 4, x + 9, y + 4, pen_line(INK_VERMILION, 1.5));
        canvas_line(canvas, x + 1, y + 4, x + 9, y - 4, pen_line(INK_VERMILION, 1.5));
    } else {
        canvas_circle(canvas, x + 5, y, 4, pen_line(INK_FAINT, 1.5));
    }
}

/* Those that are not met come first. */
static void write_goals(struct writer *writer, const struct loaded_run *loaded) {
    static const enum goal_state order[] = {GOAL_MISSED, GOAL_UNKNOWN, GOAL_MET};
    static const char *const ends[] = {[GOAL_MET] = "", [GOAL_MISSED] = ": missed", [GOAL_UNKNOWN] = ": not known"};
    for (size_t turn = 0; turn < sizeof order / sizeof order[0]; turn++) {
        for (uint32_t i = 0; i < loaded->goal_count; i++) {
            const struct goal_line *goal = &loaded->goals[i];
            if (goal->state != order[turn]) {
                continue;
            }
            const struct rect box =
                write_text(writer, MARK, TYPE_BODY, goal->state == GOAL_MISSED ? INK_VERMILION : INK_TEXT,
                           phrase_of("%s%s", goal->words.text, ends[goal->state]).text);
            draw_goal(writer->canvas, box.x - MARK, box.y + LINE / 2.0, goal->state);
        }
    }
}

/* What the verdict is about: the promises of the model, and not that reads are fresh or that users are served. */
static void write_promises(struct writer *writer, const struct run *run) {
    struct text words = {0};
    bool promises_freshness = false;
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        const struct phrase promise = check_met_words(run->scenario, it->name, it->about);
        const bool is_told = words.length > 0 && strstr(words.bytes, promise.text) != NULL;
        promises_freshness = promises_freshness || strcmp(it->name, "linearizable") == 0;
        if (it->result.verdict == VERDICT_HOLDS && !it->was_asked && !is_told) {
            text_add(&words, "%s%s", words.length == 0 ? "The design’s own promises that hold: " : "; ", promise.text);
        }
    }
    if (words.length > 0) {
        const bool has_reads = !isnan(edit_read_share(run->scenario));
        text_add(&words, ".%s",
                 has_reads && !promises_freshness ? " It does not promise that a read sees the latest write." : "");
        write_text(writer, 0, TYPE_BODY, INK_FAINT, words.bytes);
    }
    text_free(&words);
}

static void write_answer(struct writer *writer, const struct loaded_run *loaded, const char *why) {
    const struct scenario *scenario = loaded->scenario;
    const struct sentence *headline = &loaded->sentence;
    const char *design = designs_chosen_name(scenario);
    struct text answer = {0};
    write_text(writer, 0, TYPE_LARGE, INK_FAINT, scenario->question);
    write_text(writer, 0, TYPE_TITLE, INK_TEXT,
               phrase_of("%s%s%s%s", design != NULL ? design : "", design != NULL ? ": " : "", headline->lead.text,
                         headline->rest.text)
                   .text);
    if (strstr(why, headline->cause.text) == NULL) {
        write_text(writer, 0, TYPE_BODY, INK_TEXT, headline->cause.text);
    }
    if (answer_beside_violation(loaded->run, &answer) != NULL) {
        write_heading(writer, scenario->is_changed ? "Answer (for the unchanged scenario)" : "Answer");
        write_text(writer, 0, TYPE_BODY, INK_TEXT, answer.bytes);
    }
    text_free(&answer);
}

static void write_service(struct writer *writer, const struct choice *choice) {
    struct text footnotes = {0};
    skip(writer, GAP);
    const double height =
        service_table_draw(writer->canvas, writer->area, (struct service_table){choice, UINT32_MAX, true, false});
    if (height > 0) {
        skip(writer, height + GAP / 2.0);
        write_text(writer, 0, TYPE_AXIS, INK_FAINT, choice_users(choice).text);
        choice_add_footnotes(choice, ". ", false, &footnotes);
        write_text(writer, 0, TYPE_AXIS, INK_FAINT, footnotes.bytes);
    }
    text_free(&footnotes);
}

/* A click on a line goes to its moment. */
static void write_story(struct writer *writer, const struct loaded_run *loaded) {
    if (loaded->facts->story.count > 0) {
        write_heading(writer, "What happened");
    }
    for (const struct story_line *it = loaded->facts->story.lines;
         it < loaded->facts->story.lines + loaded->facts->story.count; it++) {
        char at[TIME_BYTES];
        const struct rect box =
            write_text(writer, TIME_ROOM, TYPE_BODY, it->is_violation ? INK_VERMILION : INK_TEXT, it->text);
        canvas_text(writer->canvas, box.x - GAP, box.y + LINE / 2.0, ANCHOR_END, TYPE_AXIS, INK_FAINT,
                    units_print_moment(at, sizeof at, it->at));
        add_target(writer->canvas, box, it->at);
    }
}

static void write_lines(struct writer *writer, double indent, const char *lines) {
    for (const char *it = lines; *it != '\0'; it += strspn(it, "\n")) {
        const size_t spaces = strspn(it, " ");
        struct text line = {0};
        text_add(&line, "%.*s", (int)strcspn(it + spaces, "\n"), it + spaces);
        write_text(writer, indent + (spaces > 0 ? MARK : 0), TYPE_BODY, INK_TEXT, line.bytes);
        it += spaces + line.length;
        text_free(&line);
    }
}

static void write_violated_checks(struct writer *writer, const struct run *run) {
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED) {
            const struct rect box =
                write_text(writer, MARK, TYPE_BODY, INK_VERMILION, phrase_of("%s is violated", it->label).text);
            const struct check_detail detail = check_detail_with_names(run, it);
            draw_goal(writer->canvas, box.x - MARK, box.y + LINE / 2.0, GOAL_MISSED);
            write_lines(writer, MARK, detail.text);
        }
    }
}

static void write_run(struct writer *writer, struct loaded_run *loaded, const struct choice *choice) {
    enum ink ink;
    const char *verdict = fact_verdict(loaded->facts, &ink), *why = loaded_run_why(loaded);
    const struct phrase warnings = findings_warning_words(findings_count_warnings(&loaded->report.findings));
    write_text(writer, 0, TYPE_STRONG, ink, phrase_of("%s%s", verdict, warnings.text).text);
    write_answer(writer, loaded, why);
    write_service(writer, choice);
    write_section(writer, section_of_survival(choice, false));
    write_story(writer, loaded);
    if (why[0] != '\0') {
        write_heading(writer, "Why");
        write_lines(writer, 0, why);
    }
    if (loaded->goal_count + loaded->run->result->check_count > 0) {
        write_heading(writer, "Checks");
    }
    write_violated_checks(writer, loaded->run);
    write_goals(writer, loaded);
    write_promises(writer, loaded->run);
    write_findings(writer, loaded);
    write_section(writer, section_of_assumptions(choice));
    skip(writer, GAP);
    write_text(writer, 0, TYPE_BODY, INK_FAINT,
               phrase_of("seed %" PRIu64 " · trace %016" PRIx64, loaded->scenario->seed, loaded->run->trace_hash).text);
    skip(writer, 3 * GAP);
}

/* Returns its height. */
static double write_all(struct canvas *canvas, const struct player *player) {
    enum { MARGIN = 22 };
    struct writer writer = {canvas, {MARGIN, 2 * GAP, fmin(canvas_width(canvas) - 2 * MARGIN, WIDEST), INFINITY}};
    if (player->options.notice != NULL) {
        write_text(&writer, 0, TYPE_STRONG, INK_VERMILION, player->options.notice);
    }
    for (uint32_t i = 0; i < player->session->run_count && player->session->need == SESSION_READY; i++) {
        write_run(&writer, player->session->runs[i], player->columns[i].service);
    }
    if (player->session->need != SESSION_READY) {
        write_text(&writer, 0, TYPE_BODY, INK_FAINT, "The report comes when the run has ended.");
    }
    return writer.area.y;
}

double report_height(const struct player *player, struct canvas *ruler) {
    return write_all(ruler, player);
}

void report_draw(struct canvas *canvas, struct player *player, struct rect area) {
    struct canvas *ruler = canvas_new(CANVAS_MARKUP, area.width, 1, THEME_LIGHT, "");
    player->view.scrolled = scroll_bar_draw(canvas, area, write_all(ruler, player), player->view.scrolled);
    canvas_free(ruler);
    canvas_enter(canvas, area, player->view.scrolled);
    write_all(canvas, player);
    canvas_leave(canvas);
}
