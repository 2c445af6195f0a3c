/* The bar at the top: the scenario, the time and the verdict. A page has its own, so a part of a page has none. */
#include "sim/format/format_value.h"
#include "viz/window/player_internal.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum {
    BAR = 40,
    STATE_ROOM = 440, /* for everything but the title; with less, the title is above the rest */
    MOST_LINES = 4
};

static struct toolbar toolbar_of(const struct player *player) {
    return (struct toolbar){.can_go_back = player->options.has_back || player->system != CLUSTER_VIEW_ALL,
                            .can_undo = player->loaded != player->runs[0],
                            .can_save = true,
                            .other = player->options.offers_race ? "Map and settings" : NULL};
}

/* The room for the title and the state between the buttons; 0: the buttons have a row of their own. */
static double room_between(struct canvas *canvas, const struct player *player, double width) {
    const struct toolbar toolbar = toolbar_of(player);
    const double room = width - toolbar_width(canvas, &toolbar) - 20;
    return room >= STATE_ROOM + canvas_measure(canvas, TYPE_STRONG, player->loaded->facts->title) + 2 ? room : 0;
}

/* The lines that the title takes above the rest; 0: it is beside it. */
static uint32_t title_lines(struct canvas *canvas, const struct player *player, double width) {
    uint32_t lines = canvas_paragraph_lines(canvas, width, TYPE_STRONG, player->loaded->facts->title);
    bool is_beside = canvas_measure(canvas, TYPE_STRONG, player->loaded->facts->title) <= width - STATE_ROOM;
    return is_beside ? 0 : lines < MOST_LINES ? lines : MOST_LINES;
}

double bar_height(struct canvas *canvas, const struct player *player, double width) {
    if (player->is_part) {
        return 0;
    }
    return room_between(canvas, player, width) > 0 ? BAR : 2 * BAR + LINE * title_lines(canvas, player, width);
}

/* Only the digits that can be read at this speed, or that the user has asked for by stepping or zooming. */
const char *player_print_time(const struct player *player, sim_time at, char text[TIME_BYTES]) {
    double step = fact_seconds(player->visible.until - player->visible.from) / 1000;
    step = player->is_playing ? player_speed(player) / 5 : player->has_stepped ? 1e-6 : fmin(step, 1e-3);
    int digits = (int)fmin(fmax(ceil(-log10(step) - 1e-9), 0), 9);
    if (at >= 86400 * SIM_SECOND) {
        return units_print_moment(text, TIME_BYTES, at);
    }
    int length = snprintf(text, TIME_BYTES, "%.*f", digits, fact_seconds(at));
    while (!player->is_playing && strchr(text, '.') != NULL && strchr("0.", text[length - 1]) != NULL) {
        text[--length] = '\0';
    }
    snprintf(text + length, TIME_BYTES - (size_t)length, " s");
    return text;
}

/* Draws the sign of what a click does, to the left of `right`. */
static void draw_button(struct canvas *canvas, const struct player *player, double right, double y) {
    double x = right - 11;
    if (player->is_playing) {
        canvas_rect(canvas, (struct rect){x, y - 6, 4, 12}, pen_fill(INK_TEXT, 1));
        canvas_rect(canvas, (struct rect){x + 7, y - 6, 4, 12}, pen_fill(INK_TEXT, 1));
    } else {
        canvas_path(canvas, (const struct point[]){{x, y - 7}, {x + 12, y}, {x, y + 7}}, 3, true,
                    pen_fill(INK_TEXT, 1));
    }
    canvas_target(canvas,
                  &(struct canvas_target){
                      .rect = {x - 14, y - 19, 40, 38}, .kind = TARGET_ITEM, .node = ITEM_KEY, .at = PLAYER_PAUSE});
}

static void draw_state(struct canvas *canvas, const struct player *player, struct rect area) {
    char time[TIME_BYTES], speed[48], whole[128], shorter[64];
    uint32_t lines = title_lines(canvas, player, area.width);
    double bottom = area.y + area.height, middle = bottom - BAR / 2.0, right = area.x + area.width;
    double left = lines > 0 ? area.x : right - STATE_ROOM + 20;
    enum ink ink;
    const char *verdict = fact_verdict(player->loaded->facts, &ink), *title = player->loaded->facts->title;
    const struct phrase warnings = findings_warning_words(
        area.width >= STATE_ROOM ? findings_count_warnings(&player->loaded->account.findings) : 0);
    const struct phrase words = phrase_of("%s%s", verdict, warnings.text);
    const double width = canvas_measure(canvas, TYPE_STRONG, words.text) + 24;
    const struct rect drawn = {right - width, middle - 15, width, 30};
    canvas_rounded(canvas, drawn, 7, pen_fill(ink, 0.1));
    canvas_rounded(canvas, drawn, 7, pen_line(ink, 1));
    canvas_text(canvas, drawn.x + 12, middle, ANCHOR_START, TYPE_STRONG, ink, words.text);
    canvas_target(canvas, &(struct canvas_target){.rect = drawn, .kind = TARGET_ITEM, .node = ITEM_VERDICT});
    draw_button(canvas, player, left + 12, middle);
    struct rect clock = canvas_text(canvas, left + 26, middle, ANCHOR_START, TYPE_BODY, INK_TEXT,
                                    player_print_time(player, player_now(player), time));
    format_value(speed, sizeof speed, UNIT_SECONDS, player_speed(player));
    snprintf(whole, sizeof whole, "%s per second", speed);
    snprintf(shorter, sizeof shorter, "%s/s", speed);
    double from = fmax(clock.x + clock.width + 14, left + 92);
    const char *said =
        canvas_first_fitting(canvas, drawn.x - 10 - from, TYPE_BODY, (const char *const[]){whole, shorter, NULL});
    if (said[0] != '\0' && (player->is_playing || !player->is_paced)) {
        canvas_text(canvas, from, middle, ANCHOR_START, TYPE_BODY, INK_FAINT, said);
    }
    if (lines > 0) {
        canvas_paragraph(canvas, area.x, area.y + 15, area.width, LINE, lines, TYPE_STRONG, INK_TEXT, title);
    } else {
        bool is_large = canvas_measure(canvas, TYPE_TITLE, title) <= area.width - STATE_ROOM;
        canvas_text(canvas, area.x, middle, ANCHOR_START, is_large ? TYPE_TITLE : TYPE_STRONG, INK_TEXT, title);
    }
}

void bar_draw(struct canvas *canvas, const struct player *player, struct rect area) {
    if (player->is_part) {
        return;
    }
    const struct toolbar toolbar = toolbar_of(player);
    const struct rect between = toolbar_draw(canvas, (struct rect){area.x, area.y, area.width, BAR}, &toolbar);
    const struct rect below = {area.x, area.y + BAR, area.width, area.height - BAR};
    const double bottom = area.y + area.height - 0.5;
    draw_state(canvas, player, room_between(canvas, player, area.width) > 0 ? between : below);
    canvas_line(canvas, area.x, bottom, area.x + area.width, bottom, pen_line(INK_LINE, 0.5));
}
