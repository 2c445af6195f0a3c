/* The bar at the top: the scenario, the tabs, the verdict and the buttons. And the line of the clock, above the
 * timeline. A page has its own, so a part of a page has neither. */
#include "sim/format/format_value.h"
#include "viz/window/files.h"
#include "viz/window/player_internal.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { BAR = 48, TABS = 36, ONE_ROW_FROM = 1180, EDGE = 16, TAB_GAP = 26 };

double bar_height(const struct player *player, double width) {
    return player->view.is_part ? 0 : width >= ONE_ROW_FROM ? BAR : BAR + TABS;
}

/* Only the digits that can be read at this speed, or that the user has asked for by stepping or zooming. */
const char *player_print_time(const struct player *player, sim_time at, char text[TIME_BYTES]) {
    double step = fact_seconds(player->timeline.visible.until - player->timeline.visible.from) / 1000;
    step = player->playhead.is_playing    ? player_speed(player) / 5
           : player->playhead.has_stepped ? 1e-6
                                          : fmin(step, 1e-3);
    int digits = (int)fmin(fmax(ceil(-log10(step) - 1e-9), 0), 9);
    if (at >= 86400 * SIM_SECOND) {
        return units_print_moment(text, TIME_BYTES, at);
    }
    int length = snprintf(text, TIME_BYTES, "%.*f", digits, fact_seconds(at));
    while (!player->playhead.is_playing && strchr(text, '.') != NULL && strchr("0.", text[length - 1]) != NULL) {
        text[--length] = '\0';
    }
    snprintf(text + length, TIME_BYTES - (size_t)length, " s");
    return text;
}

/* ---- The bar ---- */

static const char both_keep[] = "Both keep their own promises";

struct phrase bar_verdict(const struct player *player, enum ink *ink) {
    const struct session *session = player->session;
    const struct loaded_run *worst = session->runs[0];
    uint32_t warnings = 0;
    *ink = INK_FAINT;
    if (session->need != SESSION_READY) {
        return session->progress > 0 ? phrase_of("simulating: %.0f%%", 100 * fmin(session->progress, 0.99))
                                     : phrase_of("simulating");
    }
    for (uint32_t i = 0; i < session->run_count; i++) {
        const enum verdict verdict = session->runs[i]->facts->verdict;
        const bool is_worse =
            verdict == VERDICT_VIOLATED || (verdict != VERDICT_HOLDS && worst->facts->verdict == VERDICT_HOLDS);
        worst = is_worse ? session->runs[i] : worst;
        warnings += findings_count_warnings(&session->runs[i]->report.findings);
    }
    const char *verdict = fact_verdict(worst->facts, ink);
    const bool both_hold = session->run_count > 1 && worst->facts->verdict == VERDICT_HOLDS;
    *ink = *ink == INK_GREEN && warnings > 0 ? INK_ORANGE : *ink;
    const bool is_of_one =
        session->run_count > 1 && session->runs[0]->facts->verdict != session->runs[1]->facts->verdict;
    const char *which = !is_of_one ? "" : worst == session->runs[0] ? " on the left" : " on the right";
    return phrase_of("%s%s%s", both_hold ? both_keep : verdict, which, findings_warning_words(warnings).text);
}

/* It ends at `right`. Returns where it begins. */
static double draw_verdict(struct canvas *canvas, const struct player *player, double right, double middle,
                           double room) {
    enum ink ink;
    struct phrase words = bar_verdict(player, &ink);
    const char *rest = strncmp(words.text, both_keep, strlen(both_keep)) == 0 ? words.text + strlen(both_keep) : NULL;
    if (canvas_measure(canvas, TYPE_STRONG, words.text) + 24 > room && rest != NULL) {
        words = phrase_of("BOTH HOLD%s", rest);
    }
    if (canvas_measure(canvas, TYPE_STRONG, words.text) + 24 > room) {
        words.text[strcspn(words.text, ",:")] = '\0';
    }
    const double width = canvas_measure(canvas, TYPE_STRONG, words.text) + 24;
    const struct rect box = {right - width, middle - WIDGET_HEIGHT / 2.0, width, WIDGET_HEIGHT};
    if (width > room) {
        return right;
    }
    canvas_rounded(canvas, box, 7, pen_fill(ink, 0.1));
    canvas_rounded(canvas, box, 7, pen_line(ink, 1));
    canvas_text(canvas, box.x + 12, middle, ANCHOR_START, TYPE_STRONG, ink, words.text);
    widget_target(canvas, box, (struct widget_action){ITEM_TAB, TAB_REPORT, 0, "The verdict: open the report"});
    return box.x;
}

/* Returns where they begin. */
static double draw_tools(struct canvas *canvas, const struct player *player, double right) {
    const char *const labels[] = {[TOOL_BACK] = player->options.has_back ? "Back" : NULL,
                                  [TOOL_OPEN] = files_exist ? "Open" : NULL,
                                  [TOOL_UNDO] = "Undo",
                                  [TOOL_SAVE_AS] = files_exist ? "Save as…" : "Save",
                                  [TOOL_HELP] = "Help"};
    for (int tool = TOOL_HELP; tool >= TOOL_BACK; tool--) {
        if (labels[tool] != NULL) {
            const double width = button_width(canvas, labels[tool]);
            const bool is_off = tool == TOOL_UNDO && player->session->document->now == 0;
            button_draw(canvas, (struct rect){right - width, (BAR - WIDGET_HEIGHT) / 2.0, width, WIDGET_HEIGHT},
                        labels[tool], is_off ? WIDGET_OFF : WIDGET_PLAIN,
                        (struct widget_action){.item = ITEM_TOOL, .at = tool});
            right -= width + 6;
        }
    }
    return right - 6;
}

/* Returns where they end. */
static double draw_tabs(struct canvas *canvas, const struct player *player, struct rect line) {
    const char *const names[TAB_COUNT] = {
        "System", "Nodes", "Messages", player->options.gallery.kind != NULL ? player->options.gallery_name : "Compare",
        "Report"};
    for (enum tab tab = player->drawn.layout.has_side ? TAB_NODES : TAB_SYSTEM; tab < TAB_COUNT; tab++) {
        line.x = tab_draw(canvas, line, names[tab], player->view.tab == tab,
                          (struct widget_action){.item = ITEM_TAB, .at = tab});
        line.x += line.width < 420 ? TAB_GAP / 2.0 : TAB_GAP;
    }
    return line.x;
}

/* The title of a design begins with its name. */
const char *bar_title(const struct player *player) {
    const struct scenario *scenario = player->session->shown[0];
    const char *joint = scenario->designs.count > 0 ? strstr(scenario->title, " · ") : NULL;
    return joint != NULL ? joint + strlen(" · ") : scenario->designs.count > 1 ? "Designs" : scenario->title;
}

static void draw_title(struct canvas *canvas, const struct player *player, double width) {
    const struct document *document = player->session->document;
    const char *path = document->saved_as != NULL ? document->saved_as : document->path, *slash = strrchr(path, '/');
    const char *file = strstr(path, "://") != NULL ? "from a link" : slash != NULL ? slash + 1 : path;
    const struct phrase state = phrase_of("%s · not saved", file);
    const char *const states[] = {document_is_saved(document) ? file : state.text,
                                  document_is_saved(document) ? "" : "not saved", NULL};
    const char *title = bar_title(player);
    const bool fits = canvas_measure(canvas, TYPE_STRONG, title) <= width;
    if (width < 90) {
        return;
    }
    const uint32_t lines = canvas_paragraph(canvas, EDGE, fits ? 16 : 10, width, 13, 3,
                                            fits ? TYPE_STRONG : TYPE_SMALL_STRONG, INK_TEXT, title);
    canvas_text(canvas, EDGE, fits ? 34 : 37, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                lines < 3 ? canvas_first_fitting(canvas, width, TYPE_AXIS, states) : "");
}

void bar_draw(struct canvas *canvas, const struct player *player) {
    const struct rect bar = player->drawn.layout.bar;
    if (player->view.is_part) {
        return;
    }
    const double tools = draw_tools(canvas, player, bar.width - EDGE);
    if (bar.height > BAR) {
        const double tabs = draw_tabs(canvas, player, (struct rect){EDGE, BAR, bar.width, TABS});
        draw_title(canvas, player, tools - EDGE);
        draw_verdict(canvas, player, bar.width - EDGE, BAR + TABS / 2.0 - 2, bar.width - EDGE - tabs);
    } else {
        const double tabs =
            draw_tabs(canvas, player, (struct rect){player->drawn.layout.side.width + 22, 0, bar.width, BAR});
        draw_title(canvas, player, player->drawn.layout.side.width - EDGE - 4);
        draw_verdict(canvas, player, tools, BAR / 2.0, tools - tabs);
    }
    canvas_line(canvas, 0, bar.height - 0.5, bar.width, bar.height - 0.5, pen_line(INK_LINE, 1));
}

/* ---- The line of the clock ---- */

/* Draws the sign of what a click does. */
static void draw_play(struct canvas *canvas, const struct player *player, struct rect box) {
    const double x = box.x + box.width / 2, y = box.y + box.height / 2;
    button_draw(canvas, box, "", WIDGET_PLAIN, (struct widget_action){ITEM_KEY, PLAYER_PAUSE, 0, "Play or pause"});
    if (player->playhead.is_playing) {
        canvas_rect(canvas, (struct rect){x - 5, y - 6, 3.5, 12}, pen_fill(INK_TEXT, 1));
        canvas_rect(canvas, (struct rect){x + 1.5, y - 6, 3.5, 12}, pen_fill(INK_TEXT, 1));
    } else {
        canvas_path(canvas, (const struct point[]){{x - 4, y - 6}, {x + 6, y}, {x - 4, y + 6}}, 3, true,
                    pen_fill(INK_TEXT, 1));
    }
}

struct phrase bar_speed_words(double speed) {
    char text[48];
    return phrase_of("%s per second", format_value(text, sizeof text, UNIT_SECONDS, speed));
}

void bar_draw_clock(struct canvas *canvas, const struct player *player, struct rect line) {
    enum { TIME_ROOM = 96, CHOOSER = 146, SPEED_ROOM = 130 };
    static const char *const names[] = {[CLOCK_PACED] = "automatic", [CLOCK_WAITS] = "waits for you"};
    const struct phrase speed = bar_speed_words(player_speed(player));
    const struct rect chooser = {line.x + WIDGET_HEIGHT + TIME_ROOM + 12, line.y + 3, CHOOSER, line.height - 6};
    const double middle = line.y + line.height / 2, after = chooser.x + CHOOSER + 10, right = line.x + line.width;
    char time[TIME_BYTES];
    const bool has_controls = canvas_shows_controls(canvas);
    canvas_text(canvas, line.x + (has_controls ? WIDGET_HEIGHT + 12 : 0), middle, ANCHOR_START, TYPE_STRONG, INK_TEXT,
                player_print_time(player, player_now(player), time));
    if (has_controls) {
        draw_play(canvas, player, (struct rect){line.x, chooser.y, WIDGET_HEIGHT + 2, chooser.height});
        chooser_draw(canvas, chooser,
                     player->playhead.clock == CLOCK_FIXED ? speed.text : names[player->playhead.clock], WIDGET_PLAIN,
                     (struct widget_action){.item = ITEM_SPEEDS, .words = "Choose the speed"});
    }
    if (has_controls && player->playhead.is_playing && player->playhead.clock != CLOCK_FIXED &&
        after + SPEED_ROOM <= right) {
        canvas_text(canvas, after, middle, ANCHOR_START, TYPE_BODY, INK_FAINT, speed.text);
    }
    if (right - after - SPEED_ROOM > 100 && player->drawn.layout.timeline.height > STRIP_HEIGHT) {
        const double width = fmin(right - after - SPEED_ROOM, 440);
        const struct timeline_runs runs = timeline_panel_runs(player, NULL);
        timeline_runs_key(canvas, (struct rect){right - width, line.y, width, line.height}, &runs);
    }
}
