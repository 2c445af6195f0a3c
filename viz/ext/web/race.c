/* The whole window in the page (page/race.js). It has a worker, and thus a module, of its own. */
#include "sim/base/web/range.h"
#include "sim/format/json_write.h"
#include "viz/ext/web/drawing.h"
#include "viz/ext/web/page.h"
#include "viz/ext/web/window.h"
#include "viz/session/usual_scenario.h"
#include "viz/widgets/widgets.h"

#include <string.h>

static struct {
    struct player *player;
    struct canvas *canvas; /* as drawn last */
    double scale;          /* pixels of the page per unit */
    bool is_pressed, has_changed, is_leaving;
    struct text answer;
} shown;

/* `text` may be "" for the usual race. `names` has up to two designs, each on a line. Returns why it cannot be opened,
 * or "". */
PAGE_CALLS(race_open) const char *race_open(const char *path, char *text, char *names) {
    const struct player_options options = {.models = window_models(), .works_later = true, .has_back = true};
    struct text usual = {0};
    char *first = strtok(names, "\n");
    range_expect_two_runs();
    text_add(&usual, "%s", usual_scenario);
    const struct document_version version = {.text = text[0] != '\0' ? text : usual.bytes,
                                             .designs = {first, first != NULL ? strtok(NULL, "\n") : NULL}};
    text_free(&shown.answer);
    shown.player = player_open(path, &version, &options, &shown.answer);
    text_free(&usual);
    if (shown.player == NULL) {
        return shown.answer.bytes;
    }
    if (first != NULL || !player_has_requirements(shown.player)) { /* else it opens on their table */
        player_show_tab(shown.player, TAB_NODES);
    }
    return "";
}

enum page_input { PAGE_DOWN, PAGE_MOVE, PAGE_UP, PAGE_KEY, PAGE_CHARACTER, PAGE_WHEEL_UP, PAGE_WHEEL_DOWN, PAGE_SWIPE };

/* For a key or a character, `x` is its number. For a swipe, `y` is how far the finger has moved down. */
PAGE_CALLS(race_input) void race_input(enum page_input input, double x, double y) {
    if (shown.canvas == NULL) {
        return;
    }
    const struct point at = {x / shown.scale, y / shown.scale};
    if (input == PAGE_DOWN) {
        player_click(shown.player, shown.canvas, at.x, at.y);
    } else if (input == PAGE_MOVE) {
        shown.has_changed = (shown.is_pressed ? player_drag : player_point)(shown.player, shown.canvas, at.x, at.y) ||
                            shown.has_changed;
    } else if (input == PAGE_UP) {
        player_release(shown.player, shown.canvas);
    } else if (input == PAGE_KEY || input == PAGE_CHARACTER) {
        shown.is_leaving =
            !(input == PAGE_KEY ? player_press(shown.player, (enum player_key)x) : player_type(shown.player, (char)x));
    } else if (input == PAGE_SWIPE) {
        player_scroll(shown.player, at.x, at.y);
    } else {
        player_wheel(shown.player, shown.canvas, at.x, at.y, input == PAGE_WHEEL_UP ? 1 : -1);
    }
    shown.is_pressed = input == PAGE_DOWN || (shown.is_pressed && input != PAGE_UP);
}

/* The whole text of the field that the user types into. */
PAGE_CALLS(race_type) const char *race_type(const char *text) {
    if (player_is_typing(shown.player)) {
        player_select_text(shown.player);
        player_press(shown.player, PLAYER_ERASE);
        for (; *text != '\0'; text++) {
            player_type(shown.player, *text);
        }
    }
    return "";
}

/* Without a key, it is an item of an array. */
static void put_target(struct json_writer *json, const char *key, const struct canvas_target *target) {
    struct text words = {0}, content = {0};
    player_describe(shown.player, target, &words);
    if (words.length > 0) {
        json_begin_object(json, key);
        json_put_number(json, "left", target->rect.x * shown.scale);
        json_put_number(json, "top", target->rect.y * shown.scale);
        json_put_number(json, "width", target->rect.width * shown.scale);
        json_put_number(json, "height", target->rect.height * shown.scale);
        json_put_bool(json, "isMap", player_is_stroke_area(shown.player, target));
        json_put_bool(json, "isDragged", player_is_dragged(shown.player, target));
        json_put_string(json, "words", words.bytes);
        if (player_field(shown.player, target, &content) != FIELD_NONE) {
            json_put_string(json, "content", content.length > 0 ? content.bytes : "");
        }
        json_end(json);
    }
    text_free(&content);
    text_free(&words);
}

/* A wall has many targets, of which one is enough. A menu hides all that came before it. */
static void put_targets(struct json_writer *json) {
    uint32_t count, first = 0;
    const struct canvas_target *targets = canvas_targets(shown.canvas, &count);
    for (uint32_t i = 0; i < count; i++) {
        first = targets[i].kind == TARGET_ITEM && targets[i].node == WIDGET_BACKDROP ? i : first;
        struct text content = {0};
        if (player_field(shown.player, &targets[i], &content) == FIELD_TYPED) {
            put_target(json, "typed", &targets[i]);
        }
        text_free(&content);
    }
    json_begin_array(json, "targets");
    for (uint32_t i = first; i < count; i++) {
        if (targets[i].kind != TARGET_WALL || i + 1 == count || targets[i + 1].kind != TARGET_WALL) {
            put_target(json, NULL, &targets[i]);
        }
    }
    json_end(json);
}

static void put_state(struct json_writer *json) {
    const struct session *session = player_session(shown.player);
    const enum wish wish = player_take_wish(shown.player);
    struct text text = {0}, words = {0};
    struct phrase refusal;
    if (wish != WISH_SAVE || !session_text(session, &text, &refusal)) {
        text_add(&text, "%s", document_now(session->document)->text);
    }
    player_describe(shown.player, NULL, &words);
    json_put_bool(json, "saves", wish == WISH_SAVE);
    json_put_bool(json, "leaves", wish == WISH_LEAVE || shown.is_leaving);
    json_put_bool(json, "isChanged", session->document->now > 0);
    json_put_string(json, "text", text.bytes);
    json_begin_array(json, "designs");
    for (uint32_t i = 0; i < session->shown_count && session->shown[i]->designs.count > 0; i++) {
        json_put_string(json, NULL, designs_chosen_name(session->shown[i]));
    }
    json_end(json);
    json_put_string(json, "words", words.bytes);
    json_put_string(json, "trace", phrase_of("%016llx", (unsigned long long)session->runs[0]->run->trace_hash).text);
    shown.is_leaving = false;
    text_free(&text);
    text_free(&words);
}

/* Leaves the picture in drawing.h. `is_stale`: the size or the theme has changed. The whole runs of a change are made
 * once its previews have been drawn. */
PAGE_CALLS(race_frame) const char *race_frame(double seconds, double width, double height, int is_dark, int is_stale) {
    struct json_writer json = {.out = &shown.answer};
    struct rect changed[PLAYER_PLACES];
    if (player_need(shown.player) != SESSION_READY) {
        player_work(shown.player);
    } else {
        shown.has_changed = player_tick(shown.player, seconds) || shown.has_changed;
    }
    drawing_clear();
    const bool is_new = is_stale || player_has_news(shown.player);
    if (is_new) {
        shown.scale = player_scale(width, height);
        canvas_free(shown.canvas);
        shown.canvas = canvas_new(CANVAS_PNG, width / shown.scale,
                                  player_height(shown.player, width / shown.scale, height / shown.scale),
                                  is_dark ? THEME_DARK : THEME_LIGHT, "");
        player_draw(shown.player, shown.canvas);
    } else if (shown.has_changed) {
        player_redraw(shown.player, shown.canvas, changed);
    }
    shown.has_changed = false;
    text_free(&shown.answer);
    json_begin_object(&json, NULL);
    put_state(&json);
    json_put_bool(&json, "isNew", is_new);
    json_put_bool(&json, "isMoving", player_is_moving(shown.player) || player_need(shown.player) != SESSION_READY);
    json_put_number(&json, "scale", shown.scale);
    json_put_number(&json, "height", canvas_height(shown.canvas) * shown.scale);
    put_targets(&json);
    json_end(&json);
    return shown.answer.bytes;
}
