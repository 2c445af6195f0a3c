/* The menu that a click on a node or a user opens. It says what can be done there. The run waits while the menu is
 * open. */
#include "viz/window/player_internal.h"

#include <ctype.h>
#include <math.h>

enum { ROW = 36 /* enough for a finger */, EDGE = 14, KEY_ROOM = 34, MOST_ROWS = 7 };

void menu_open(struct player *player, const struct canvas_target *target) {
    player->shows_menu = true;
    player->menu_of = *target;
    player->was_playing = player->is_playing;
    player_play(player, false);
}

bool menu_close(struct player *player) {
    bool was_open = player->shows_menu;
    player->shows_menu = false;
    player->is_playing = was_open ? player->was_playing : player->is_playing;
    return was_open;
}

struct user_action menu_action(const struct player *player, enum player_key key, bool is_in_menu) {
    struct user_action action = {.kind = action_of_key(key), .node = player->node, .key = staging_key(player)};
    if (is_in_menu && player->menu_of.kind == TARGET_USER && (key == PLAYER_WRITE || key == PLAYER_READ)) {
        action.node = player->menu_of.node;
        action.is_from_region = true;
        action.region = (uint32_t)player->menu_of.at;
    }
    return action;
}

static bool has_fault_now(const struct player *player) {
    const struct facts *facts = player->loaded->facts;
    bool has = false;
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        has = has || (facts->faults[i].from <= player_now(player) && facts->faults[i].until > player_now(player));
    }
    return has;
}

/* "": the menu lacks this row. */
static struct phrase row_words(const struct player *player, enum player_key key) {
    const struct user_action action = menu_action(player, key, true);
    struct phrase words = {""};
    if (action.is_from_region) {
        return user_action_from_region(player->loaded, &action);
    }
    if (player->menu_of.kind == TARGET_NODE && (key != PLAYER_HEAL || has_fault_now(player))) {
        user_action_offer(player->loaded, action.kind, player->node, words.text, sizeof words.text);
    }
    return words;
}

/* The place near the node that covers the fewest labels; the nearest of several such places. */
static struct rect place_menu(const struct canvas *canvas, struct rect node, double width, double height) {
    enum { STEP = 16, STEPS = 14, PIXELS_FOR_LABEL = 60, PIXELS_FOR_NEAR = 1000 };
    const struct rect near = {node.x - 30, node.y, node.width + 60,
                              node.height + 36}; /* with the text below the node */
    const struct point middle = {node.x + node.width / 2, node.y + node.height / 2};
    struct rect best = {0};
    double least = INFINITY;
    for (int across = STEPS; across >= -STEPS; across--) {
        for (int down = STEPS; down >= -STEPS; down--) {
            const struct rect box = {
                round(fmax(fmin(middle.x - width / 2 + across * STEP, canvas_width(canvas) - 4 - width), 4)),
                round(fmax(fmin(middle.y - height / 2 + down * STEP, canvas_height(canvas) - 4 - height), 4)), width,
                height};
            double cost = hypot(box.x + width / 2 - middle.x, box.y + height / 2 - middle.y);
            cost += rect_overlaps(box, near) ? PIXELS_FOR_NEAR : 0;
            for (uint32_t i = 0; i < canvas_label_count(canvas) && cost < least; i++) {
                cost += rect_overlaps(box, canvas_label(canvas, i)->rect) ? PIXELS_FOR_LABEL : 0;
            }
            if (cost < least) {
                least = cost;
                best = box;
            }
        }
    }
    return best;
}

void menu_draw(struct canvas *canvas, const struct player *player) {
    static const enum player_key offered[MOST_ROWS] = {PLAYER_WRITE, PLAYER_READ, PLAYER_CRASH, PLAYER_SLOW_NODE,
                                                       PLAYER_CUT,   PLAYER_HALT, PLAYER_HEAL};
    enum player_key keys[MOST_ROWS];
    struct phrase texts[MOST_ROWS];
    uint32_t count = 0;
    double widest = 0;
    for (int i = 0; i < MOST_ROWS; i++) {
        texts[count] = row_words(player, offered[i]);
        if (texts[count].text[0] != '\0') {
            texts[count].text[0] = (char)toupper((unsigned char)texts[count].text[0]);
            widest = fmax(widest, canvas_measure(canvas, TYPE_BODY, texts[count].text));
            keys[count++] = offered[i];
        }
    }
    const struct rect box = place_menu(canvas, player->menu_of.rect,
                                       fmin(widest + 2 * EDGE + KEY_ROOM, canvas_width(canvas) - 8), count * ROW);
    canvas_cover(canvas, box);
    canvas_rect(canvas, box, pen_line(INK_FAINT, 1));
    for (uint32_t i = 0; i < count; i++) {
        struct rect row = {box.x, box.y + i * ROW, box.width, ROW};
        char letter[2] = {(char)toupper((unsigned char)key_of(keys[i])), '\0'};
        if (i > 0) {
            canvas_line(canvas, row.x + 1, row.y, row.x + row.width - 1, row.y, pen_line(INK_GRID, 1));
        }
        canvas_text_within(canvas, row.x + EDGE, row.y + ROW / 2.0, row.width - EDGE - KEY_ROOM, ANCHOR_START,
                           TYPE_BODY, INK_TEXT, texts[i].text);
        canvas_text(canvas, row.x + row.width - EDGE - 4, row.y + ROW / 2.0, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT,
                    letter);
        canvas_target(canvas,
                      &(struct canvas_target){.rect = row, .kind = TARGET_ITEM, .node = ITEM_MENU, .at = keys[i]});
    }
}
