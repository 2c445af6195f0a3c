/* Below the bar: the violation or the verdict of the run, its findings, the goals, and the buttons of the view. */
#include "sim/account/simulated.h"
#include "viz/charts/finding_list.h"
#include "viz/charts/violation.h"
#include "viz/window/player_internal.h"

#include <math.h>
#include <string.h>

enum { WIDE = 700, LOW = 540, BUTTON = 28, BUTTON_GAP = 6, EDGE = 4, MARK = 15, GOAL_GAP = 18 };

/* The headline is laid out twice: once for its height, and once to draw it. */
struct writer {
    struct canvas *canvas;
    const struct loaded_run *loaded;
    struct rect area;
    bool draws;
    double y; /* the middle of the next line */
};

/* A low window keeps its room for the nodes. */
static uint32_t lines_for_details(const struct canvas *canvas) {
    return (uint32_t)fmin(fmax(floor((canvas_height(canvas) - 400) / 200), 0), 2);
}

/* ---- The verdict and the findings ---- */

/* Takes its room from the right of the area. */
static void write_button(struct writer *writer, const char *label, enum item item, int64_t key) {
    const double width = button_width(writer->canvas, label);
    const struct rect box = {writer->area.x + writer->area.width - width, writer->area.y + EDGE, width, BUTTON};
    writer->area.width -= width + BUTTON_GAP;
    if (writer->draws) {
        button_draw(writer->canvas, box, label, BUTTON_PLAIN);
        canvas_target(writer->canvas,
                      &(struct canvas_target){.rect = box, .kind = TARGET_ITEM, .node = item, .at = key});
    }
}

static void write_buttons(struct writer *writer, const struct player *player) {
    const struct stage_script *script = player->script;
    const bool has_nodes = script != NULL && !script->has_spreads && !player->shows_space_time;
    write_button(writer, player->shows_space_time ? "Back to the nodes" : "Space-time diagram", ITEM_DIAGRAM, 0);
    if (has_nodes) {
        write_button(writer, player->shows_routine ? "Less traffic" : "All traffic", ITEM_ROUTINE, 0);
    }
    if (writer->loaded->violation_count > 0) {
        write_button(writer, "Why?", ITEM_KEY, PLAYER_WHY);
    }
    writer->area.width -= GOAL_GAP;
}

/* A click on the lines since `top` goes to the run's main moment. */
static void add_target(const struct writer *writer, double top) {
    const struct rect rect = {writer->area.x, top - LINE / 2.0, writer->area.width, writer->y - top};
    if (writer->draws && rect.height > 0) {
        canvas_target(writer->canvas,
                      &(struct canvas_target){
                          .rect = rect, .kind = TARGET_ITEM, .node = ITEM_MOMENT, .at = ending_moment(writer->loaded)});
    }
}

static bool has_trouble(const struct loaded_run *loaded) {
    const struct findings *findings = &loaded->account.findings;
    return loaded->violation_count > 0 || findings->count > findings_count(findings, FINDING_NOTE);
}

static void write_strong(struct writer *writer, enum ink ink, const char *text) {
    const double room = writer->area.width;
    const uint32_t lines = canvas_paragraph_lines(writer->canvas, room, TYPE_STRONG, text);
    if (writer->draws) {
        canvas_paragraph(writer->canvas, writer->area.x, writer->y, room, LINE, lines, TYPE_STRONG, ink, text);
    }
    writer->y += LINE * lines;
}

/* It tells the first violation in plain words, also one that the scenario expects, which is no finding. */
static void write_verdict(struct writer *writer) {
    const struct loaded_run *loaded = writer->loaded;
    const struct findings *findings = &loaded->account.findings;
    enum ink ink;
    struct phrase verdict = phrase_of("%s%s", fact_verdict(loaded->facts, &ink),
                                      findings_warning_words(findings_count_warnings(findings)).text);
    if (loaded->violation_count > 0) {
        verdict = phrase_of("%s: %s", fact_verdict(loaded->facts, &ink), loaded->violations[0].words);
    }
    write_strong(writer, ink, verdict.text);
}

static void write_violation(struct writer *writer) {
    const struct loaded_run *loaded = writer->loaded;
    const struct rect area = {writer->area.x, writer->y - LINE / 2.0, writer->area.width, 0};
    writer->y += violation_draw_words(writer->canvas, area, loaded->counterexample, !writer->draws);
}

/* A run may violate several checks. They are named as far as there is room. */
static void write_more_violations(struct writer *writer) {
    const struct loaded_run *loaded = writer->loaded;
    if (loaded->violation_count < 2 || lines_for_details(writer->canvas) == 0) {
        return;
    }
    struct phrase words = phrase_of("%u violations; V goes to the next", loaded->violation_count);
    for (uint32_t i = 0; i < loaded->violation_count; i++) {
        const struct phrase longer = phrase_of("%s%s %s", words.text, i == 0 ? ":" : " ·", loaded->violations[i].words);
        if (canvas_measure(writer->canvas, TYPE_AXIS, longer.text) > writer->area.width) {
            break;
        }
        words = longer;
    }
    if (writer->draws) {
        canvas_text(writer->canvas, writer->area.x, writer->y, ANCHOR_START, TYPE_AXIS, INK_FAINT, words.text);
    }
    writer->y += LINE;
}

static void write_findings(struct writer *writer) {
    const struct findings *findings = &writer->loaded->account.findings;
    struct finding_groups groups = findings_group(&findings, 1);
    const uint32_t lines = 1 + 2 * lines_for_details(writer->canvas);
    const struct rect area = {writer->area.x, writer->y - LINE / 2.0, writer->area.width, lines * (LINE + 1.0)};
    writer->y +=
        finding_list_draw(writer->canvas, area,
                          (struct listed_findings){.groups = &groups,
                                                   .pool_count = 1,
                                                   .only_measures = !writer->draws,
                                                   .skips_violations = writer->loaded->counterexample != NULL});
    finding_groups_free(&groups);
}

static void write_simulated(struct writer *writer) {
    if (lines_for_details(writer->canvas) < 2) {
        return;
    }
    const struct scenario *scenario = writer->loaded->run->scenario;
    const struct phrase clients = simulated_clients(scenario);
    struct text words = {0};
    text_add(&words, "%s: %s", simulated_kind(scenario).text, simulated_design(scenario).text);
    text_add(&words, "%s%s", clients.text[0] != '\0' ? " · clients: " : "", clients.text);
    text_add(&words, "%s", strchr(words.bytes, '*') != NULL ? " (" SIMULATED_KEY ")" : "");
    const uint32_t lines = canvas_paragraph_lines(writer->canvas, writer->area.width, TYPE_AXIS, words.bytes);
    if (writer->draws) {
        canvas_paragraph(writer->canvas, writer->area.x, writer->y, writer->area.width, LINE, lines, TYPE_AXIS,
                         INK_FAINT, words.bytes);
    }
    writer->y += LINE * lines;
    text_free(&words);
}

/* ---- The goals ---- */

static void draw_goal(struct canvas *canvas, double x, double y, enum goal_state state, const char *words) {
    if (state == GOAL_MET) {
        canvas_path(canvas, (const struct point[]){{x, y}, {x + 3.5, y + 4}, {x + 10, y - 4}}, 3, false,
                    pen_line(INK_GREEN, 1.5));
    } else if (state == GOAL_MISSED) {
        canvas_line(canvas, x + 1, y - 4, x + 9, y + 4, pen_line(INK_VERMILION, 1.5));
        canvas_line(canvas, x + 1, y + 4, x + 9, y - 4, pen_line(INK_VERMILION, 1.5));
    } else {
        canvas_circle(canvas, x + 5, y, 4, pen_line(INK_FAINT, 1.5));
    }
    canvas_text(canvas, x + MARK, y, ANCHOR_START, TYPE_AXIS, state == GOAL_MISSED ? INK_VERMILION : INK_TEXT, words);
}

/* Goals flow into lines. Those that are not met come first, so that they are never the ones left out. */
static void write_goals(struct writer *writer) {
    static const enum goal_state order[] = {GOAL_MISSED, GOAL_UNKNOWN, GOAL_MET};
    static const char *const ends[] = {[GOAL_MET] = "", [GOAL_MISSED] = ": missed", [GOAL_UNKNOWN] = ": not known"};
    const struct loaded_run *loaded = writer->loaded;
    const uint32_t lines = lines_for_details(writer->canvas);
    const double room = writer->area.width - canvas_measure(writer->canvas, TYPE_AXIS, "100 more goals");
    uint32_t line = 1, left_out = 0;
    double x = 0;
    if (lines == 0 || loaded->goal_count == 0) {
        return;
    }
    for (size_t turn = 0; turn < sizeof order / sizeof order[0]; turn++) {
        for (const struct goal_line *goal = loaded->goals; goal < loaded->goals + loaded->goal_count; goal++) {
            if (goal->state != order[turn]) {
                continue;
            }
            const struct phrase words = phrase_of("%s%s", goal->words.text, ends[goal->state]);
            const double width = MARK + canvas_measure(writer->canvas, TYPE_AXIS, words.text) + GOAL_GAP;
            if (left_out == 0 && x + width > room && width <= room && line < lines) {
                line++;
                x = 0;
                writer->y += LINE;
            }
            if (left_out > 0 || x + width > room) {
                left_out++;
                continue;
            }
            if (writer->draws) {
                draw_goal(writer->canvas, writer->area.x + x, writer->y, goal->state, words.text);
            }
            x += width;
        }
    }
    if (writer->draws && left_out > 0) {
        canvas_text(writer->canvas, writer->area.x + x, writer->y, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                    phrase_fill(x > 0 ? "{} more {goal|goals}" : "{} {goal|goals}", phrase_count(left_out).text,
                                left_out == 1, "")
                        .text);
    }
    writer->y += LINE;
}

/* ---- The whole ---- */

/* Returns the height. */
static double write_headline(struct canvas *canvas, const struct player *player, struct rect area, bool draws) {
    struct writer writer = {canvas, player->loaded, area, draws, area.y + EDGE + LINE / 2.0};
    if (player->is_part) { /* the page has its own */
        return 0;
    }
    if (canvas_height(canvas) < LOW && !has_trouble(player->loaded) &&
        player->options.notice == NULL) { /* the nodes need the room */
        return 0;
    }
    const bool has_buttons = area.width >= WIDE;
    const double top = writer.y;
    if (has_buttons) {
        write_buttons(&writer, player);
    }
    if (player->options.notice != NULL) {
        write_strong(&writer, INK_VERMILION, player->options.notice);
    }
    if (player->loaded->counterexample != NULL) {
        write_violation(&writer);
    } else {
        write_verdict(&writer);
    }
    write_more_violations(&writer);
    write_findings(&writer);
    add_target(&writer, top);
    if (player->loaded->counterexample == NULL) {
        write_goals(&writer);
        write_simulated(&writer);
    }
    return ceil(fmax(writer.y - LINE / 2.0 - area.y, has_buttons ? EDGE + BUTTON : 0) + EDGE);
}

double headline_height(struct canvas *canvas, const struct player *player, double width) {
    return write_headline(canvas, player, (struct rect){.width = width}, false);
}

void headline_draw(struct canvas *canvas, const struct player *player, struct rect area) {
    write_headline(canvas, player, area, true);
}
