/* Keys, clicks and strokes. A click counts when the button is released, because a stroke may begin anywhere on a map.
 */
#include "viz/race/race_internal.h"

#include <math.h>

enum { LEAST_STROKE = 24 }; /* a shorter movement is a click with an unsteady hand */

bool race_is_map(const struct canvas_target *target) {
    return target->kind == TARGET_ITEM && target->node == RACE_MAP;
}

/* ---- Leaving ---- */

/* The player has had an input. */
static void hear_inside(struct race *race, bool stays) {
    race->has_changed = race->has_new_map = true;
    if (!stays || player_take_wish(race->inside) == WISH_LEAVE) {
        player_free(race->inside);
        race->inside = NULL;
        race_unfold(race, race->is_unfolded);
    }
}

bool race_asks_before_leaving(struct race *race) {
    if (race->inside != NULL && player_asks_before_leaving(race->inside)) {
        race->has_changed = race->has_new_map = true;
        return true;
    }
    if (race->is_asking || document_is_saved(race->document)) {
        return false;
    }
    if (race->inside != NULL) {
        hear_inside(race, false);
    }
    race->is_asking = race->has_changed = true;
    return true;
}

static void leave(struct race *race) {
    if (!race->options.drops_changes || !race_asks_before_leaving(race)) {
        race->wish = WISH_LEAVE;
    }
}

/* False: nothing was open. */
static bool close_all(struct race *race) {
    const bool was_open = race->menu.count > 0 || race->shows_help || race->is_asking || race->notice[0] != '\0';
    race->menu.count = 0;
    race->shows_help = race->is_asking = false;
    race->notice[0] = '\0';
    race->pointed = (struct canvas_target){0};
    race->has_changed = true;
    return was_open;
}

static void use_tool(struct race *race, enum tool tool) {
    static const enum wish wishes[TOOL_COUNT] = {[TOOL_OTHER] = WISH_OTHER,
                                                 [TOOL_SAVE] = WISH_SAVE,
                                                 [TOOL_SAVE_AND_LEAVE] = WISH_SAVE_AND_LEAVE,
                                                 [TOOL_DISCARD] = WISH_DISCARD};
    if (tool == TOOL_SAVE || tool == TOOL_SAVE_AND_LEAVE) {
        race_put_designs_first(race);
    }
    race->wish = wishes[tool];
    race->shows_help = tool == TOOL_HELP;
    if (tool == TOOL_BACK) {
        leave(race);
    } else if (tool == TOOL_UNDO) {
        race_undo(race);
    }
}

/* ---- Keys ---- */

void race_press(struct race *race, enum player_key key) {
    if (race->inside != NULL) {
        hear_inside(race, player_press(race->inside, key));
        return;
    }
    const bool was_open = close_all(race);
    if (key == PLAYER_ESCAPE && !was_open) {
        leave(race);
    } else if (key == PLAYER_PAUSE) {
        race_toggle_play(race);
    } else if (key == PLAYER_NEXT_SEED || key == PLAYER_LAST_SEED) {
        race_step_seed(race, key == PLAYER_NEXT_SEED);
    } else if (key == PLAYER_FORTH || key == PLAYER_BACK) {
        race_seek(race, race_now(race) + (key == PLAYER_FORTH ? SIM_SECOND : -SIM_SECOND) / 2);
    } else if (key == PLAYER_ERASE || key == PLAYER_SAVE || (key == PLAYER_HELP && !was_open)) {
        use_tool(race, key == PLAYER_ERASE ? TOOL_UNDO : key == PLAYER_SAVE ? TOOL_SAVE : TOOL_HELP);
    }
}

void race_type(struct race *race, char character) {
    if (race->inside != NULL) {
        hear_inside(race, player_type(race->inside, character));
    } else if (character == 'q' && race->is_asking) {
        race->wish = WISH_DISCARD;
    } else if (character == 'q') {
        close_all(race);
        leave(race);
    } else {
        race_press(race, key_of_character(character));
    }
}

/* ---- Clicks ---- */

static void act(struct race *race, const struct canvas_target *target, struct point at) {
    const uint32_t side = (uint32_t)target->at, which = (uint32_t)target->until;
    switch (target->node) {
    case TOOLBAR_ITEM:
        use_tool(race, (enum tool)target->at);
        break;
    case RACE_WALL:
        race_heal(race, side, which);
        break;
    case RACE_NODES_STEP:
        race_step_nodes(race, side, which == 1);
        break;
    case RACE_SETTING_STEP:
        race_step_setting(race, side, which / 2, which % 2 == 1);
        break;
    case RACE_LOAD_STEP:
        race_step_load(race, which == 1);
        break;
    case RACE_SEED_STEP:
        race_step_seed(race, which == 1);
        break;
    case RACE_INSIDE:
        race_unfold(race, !race->is_unfolded);
        break;
    case RACE_PLAYER:
        race_open_player(race, side);
        break;
    case RACE_PLAY:
        race_toggle_play(race);
        break;
    case RACE_TIMELINE:
        race_seek(race, (sim_time)((at.x - target->rect.x) / target->rect.width * (double)race_duration(race)));
        break;
    default:
        menu_open_for(race, target, at);
    }
}

/* A click beside something that is open closes it. Only a harmless click goes on to its target. */
static void choose(struct race *race, struct point at) {
    const struct canvas_target target = race->pressed;
    const bool was_covered = race->menu.count > 0 || race->shows_help || race->is_asking;
    if (target.rect.width > 0 && target.node == RACE_CHOICE && target.until < race->menu.count) {
        race->notice[0] = '\0';
        race->has_changed = true;
        race->pointed = (struct canvas_target){0};
        menu_choose(race, (uint32_t)target.until);
        return;
    }
    const bool was_open = close_all(race);
    const bool is_harmless = target.node == TOOLBAR_ITEM || target.node == RACE_USER;
    if (target.rect.width > 0 && target.node != RACE_CHOICE && (!was_covered || is_harmless) &&
        !(was_open && race_is_map(&target))) {
        act(race, &target, at);
    }
}

void race_activate(struct race *race, const struct canvas *canvas, const struct canvas_target *target) {
    const struct point middle = {target->rect.x + target->rect.width / 2, target->rect.y + target->rect.height / 2};
    if (race->inside != NULL) {
        race_click(race, canvas, middle);
        race_release(race, canvas);
    } else {
        race->pressed = *target;
        choose(race, middle);
    }
}

static struct canvas_target target_at(const struct canvas *canvas, struct point at) {
    const struct canvas_target *target = canvas_target_at(canvas, at.x, at.y);
    return target != NULL ? *target : (struct canvas_target){0};
}

void race_click(struct race *race, const struct canvas *canvas, struct point at) {
    race->is_pressed = true;
    if (race->inside != NULL) {
        player_click(race->inside, canvas, at.x, at.y);
        race->has_changed = race->has_new_map = true;
        race->pressed = (struct canvas_target){0};
        return;
    }
    race->pressed = target_at(canvas, at);
    race->pressed_at = at;
    race->drag = race->pressed.node == RACE_TIMELINE ? RACE_DRAGS_PLAYHEAD : RACE_DRAGS_NOTHING;
    for (uint32_t side = 0; side < race->side_count && !race->shows_help && !race->is_asking; side++) {
        const struct side_layout *layout = &race->layout.sides[side];
        const struct rect reach = {layout->map.x - 20, layout->words.y, layout->map.width + 40,
                                   layout->scores.y + layout->scores.height - layout->words.y};
        if (rect_contains(reach, (struct rect){at.x, at.y, 0, 0}) && race->pressed.node != RACE_CHOICE) {
            race->drag = RACE_DRAGS_STROKE;
            race->stroke_side = side;
            stroke_free(&race->stroke);
            stroke_add(&race->stroke, at.x - layout->map.x, at.y - layout->map.y);
        }
    }
}

void race_move(struct race *race, const struct canvas *canvas, struct point at) {
    if (race->inside != NULL) {
        const bool has_changed = race->is_pressed ? player_drag(race->inside, canvas, at.x, at.y)
                                                  : player_point(race->inside, canvas, at.x, at.y);
        race->has_changed = race->has_changed || has_changed;
    } else if (race->drag == RACE_DRAGS_STROKE) {
        const struct rect map = race->layout.sides[race->stroke_side].map;
        stroke_add(&race->stroke, at.x - map.x, at.y - map.y);
        race->has_changed = true;
    } else if (race->drag == RACE_DRAGS_PLAYHEAD) {
        race->pressed_at = at;
        act(race, &race->pressed, at);
    } else if (!race->is_pressed) {
        const struct canvas_target target = target_at(canvas, at), old = race->pointed;
        race->has_changed =
            race->has_changed || target.rect.x != old.rect.x || target.rect.y != old.rect.y || target.node != old.node;
        race->pointed = target;
        if (target.rect.width > 0 && (target.node == RACE_PLACE || target.node == RACE_USER)) {
            race->focus = (uint32_t)target.until;
        }
    }
}

/* The side with fewer nodes is cut off, or else the one with fewer users. */
static void cut_along_stroke(struct race *race) {
    const struct map *map = race->map;
    bool is_cut[MOST_PLACES];
    uint64_t weights[2] = {0, 0};
    for (uint32_t i = 0; i < map->count; i++) {
        const struct map_place *place = &map->places[i];
        is_cut[i] = stroke_has_behind(&race->stroke, place->at);
        weights[is_cut[i]] += ((uint64_t)place->nodes[race->stroke_side] << 32) + place->clients[race->stroke_side];
    }
    if (weights[0] == 0 || weights[1] == 0) {
        race_notify(race, "Everything is on one side of that line. Draw it between two places.");
        return;
    }
    for (uint32_t i = 0; i < map->count && weights[1] > weights[0]; i++) {
        is_cut[i] = !is_cut[i];
    }
    race->pressed.rect = (struct rect){race->pressed_at.x, race->pressed_at.y, 1, 1};
    race_cut(race, is_cut);
}

void race_release(struct race *race, const struct canvas *canvas) {
    if (!race->is_pressed) {
        return;
    }
    race->is_pressed = false;
    if (race->inside != NULL) {
        player_release(race->inside, canvas);
        hear_inside(race, true);
    } else if (stroke_length(&race->stroke) >= LEAST_STROKE) {
        close_all(race);
        cut_along_stroke(race);
    } else {
        choose(race, race->pressed_at);
    }
    race->drag = RACE_DRAGS_NOTHING;
    stroke_free(&race->stroke);
}

void race_wheel(struct race *race, const struct canvas *canvas, struct point at, double steps) {
    if (race->inside != NULL) {
        player_wheel(race->inside, canvas, at.x, at.y, steps);
        hear_inside(race, true);
    }
}
