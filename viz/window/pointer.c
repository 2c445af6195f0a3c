/* Actions of the pointer: clicks, drags, and the wheel. */
#include "sim/base/memory.h"
#include "viz/window/player_internal.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

static sim_time time_at(const struct canvas_target *target, double x) {
    double share = fmin(fmax((x - target->rect.x) / target->rect.width, 0), 1);
    return target->at + (sim_time)(share * (double)(target->until - target->at));
}

/* ---- Clicks ---- */

static void choose_node(struct player *player, const struct canvas_target *target) {
    node_id node = target->node;
    if (player->is_linking && node != player->node) {
        struct user_action action = {.kind = ACTION_SLOW, .node = player->node, .other = node};
        player->is_linking = false;
        run_branches_do(player, &action);
        return;
    }
    player->node = node;
    if (player->page != PAGE_BREAK && panel_page(player) != PAGE_STATE) { /* the state shows what a fault does */
        player->page = PAGE_NODE;
    }
    uint32_t system = player->loaded->facts->nodes[node].system;
    if (player->shows_architecture && player->loaded->scenario->systems[system].nodes > 1) { /* opens the box */
        player->shows_architecture = false;
        player->page = PAGE_STATE;
        player->system = system;
        staging_renew(player);
        snprintf(player->notice, sizeof player->notice, "Esc: back to all systems");
    } else {
        menu_open(player, target);
    }
}

/* Selects a past or future event at an endpoint, usually the arrival of a message. */
static void choose_event(struct player *player, const struct canvas_target *target) {
    struct canvas_target event = *target; /* a copy, because redrawing during a search may change the target */
    bool is_node = event.node < player->loaded->facts->node_count;
    bool is_flight = player->is_playing && player->flights.count > 0; /* its times are not those of its message */
    player_play(player, false);
    if (is_flight && !player->shows_space_time) {
        return;
    }
    if (!follow_choose(player, event.node, event.at) && is_node) {
        player->node = event.node;
        player->page = PAGE_NODE;
    }
    if (player->shows_space_time && !player->shows_way && event.at <= player_now(player)) {
        player->frozen_at = player_now(player);
        player->has_chosen = true;
        player->chosen_node = event.node;
        player->chosen_at = event.at;
    }
}

static void choose_item(struct player *player, const struct canvas_target *target) {
    switch ((enum item)target->node) {
    case ITEM_PAGE:
        player->shows_causes = player->shows_causes && player->page != (enum page)target->at; /* a second click */
        player->page = (enum page)target->at;
        break;
    case ITEM_VERDICT:
        player->shows_report = player->page != PAGE_REPORT || !player->shows_report;
        player->page = player->shows_report ? PAGE_REPORT : PAGE_STATE;
        break;
    case ITEM_DIAGRAM:
        player->shows_space_time = !player->shows_space_time;
        player->shows_architecture = player->shows_way = false;
        break;
    case ITEM_ROUTINE:
        player->shows_routine = !player->shows_routine;
        break;
    case ITEM_MOMENT:
        player->is_playing = false;
        player_seek(player, target->at);
        break;
    case ITEM_RUN:
        run_branches_show(player, (uint32_t)target->at);
        break;
    case ITEM_KEY:
    case ITEM_MENU:
        player_press(player, (enum player_key)target->at);
        break;
    case ITEM_TOOL:
        tools_use(player, (enum tool)target->at);
        break;
    case ITEM_LINK:
        follow_show(player, (uint32_t)target->at);
        break;
    case ITEM_CLUSTER_VIEW:
        player->drag = DRAG_LINE;
        break;
    }
}

void player_click(struct player *player, const struct canvas *canvas, double x, double y) {
    const struct canvas_target *target = canvas_target_at(canvas, x, y);
    player->drag = DRAG_NOTHING;
    player->notice[0] = '\0';
    if (player->shows_help) {
        player->shows_help = false;
    } else if (player->shows_menu && (target == NULL || target->kind != TARGET_ITEM || target->node != ITEM_MENU)) {
        menu_close(player);
    } else if (target == NULL) {
        return;
    } else if (target->kind == TARGET_NODE) {
        choose_node(player, target);
    } else if (target->kind == TARGET_USER) {
        menu_open(player, target);
    } else if (target->kind == TARGET_COUNTDOWN) {
        staging_end_countdown(player, target->node);
    } else if (target->kind == TARGET_MESSAGE && player->page != PAGE_MESSAGE) {
        staging_drop_message(player, target);
    } else if (target->kind == TARGET_WALL) {
        run_branches_do(player, &(struct user_action){.kind = ACTION_JOIN});
    } else if (target->kind == TARGET_KEY) {
        staging_step_key(player, target->at < 0);
    } else if (target->kind == TARGET_EVENT || target->kind == TARGET_MESSAGE) {
        choose_event(player, target);
    } else if (target->kind == TARGET_TIME) {
        player->drag = DRAG_PLAYHEAD;
        player->drag_y = y;
        player_seek(player, time_at(target, x));
    } else {
        choose_item(player, target);
    }
    if (player->drag == DRAG_LINE) {
        stroke_add(&player->stroke, x, y);
    }
}

/* ---- Drags ---- */

/* Returns a flag per node that says whether the line drawn so far cuts it off. free() the result. */
static bool *cut_off(const struct player *player, const struct canvas *canvas, uint32_t *count) {
    uint32_t nodes = player->loaded->facts->node_count;
    bool *is_cut = memory_new(nodes, sizeof *is_cut);
    *count = stroke_cut(&player->stroke, canvas, nodes, is_cut);
    return is_cut;
}

bool player_drag(struct player *player, const struct canvas *canvas, double x, double y) {
    if (player->drag == DRAG_PLAYHEAD) {
        const struct canvas_target *target = canvas_target_at(canvas, x, player->drag_y);
        if (target != NULL && target->kind == TARGET_TIME) {
            player_seek(player, time_at(target, x));
        }
    } else if (player->drag == DRAG_LINE) {
        uint32_t count;
        player_play(player, false);
        stroke_add(&player->stroke, x, y);
        free(cut_off(player, canvas, &count));
        snprintf(player->notice, sizeof player->notice, "cuts off %u of %u nodes", count,
                 player->loaded->facts->node_count);
    }
    return player->drag != DRAG_NOTHING;
}

void player_release(struct player *player, const struct canvas *canvas) {
    const double least = 20; /* shorter movements are clicks with an unsteady hand */
    if (player->drag == DRAG_LINE && stroke_length(&player->stroke) >= least) {
        uint32_t count;
        bool *is_cut = cut_off(player, canvas, &count);
        struct user_action action = {.kind = ACTION_CUT, .is_cut = is_cut};
        if (count > 0) {
            run_branches_do(player, &action);
        } else {
            snprintf(player->notice, sizeof player->notice, "all nodes are on the same side of the line");
        }
        free(is_cut);
    }
    stroke_free(&player->stroke);
    player->drag = DRAG_NOTHING;
}

/* ---- Moving without a button ---- */

bool player_point(struct player *player, const struct canvas *canvas, double x, double y) {
    const struct canvas_target *target = canvas_target_at(canvas, x, y);
    bool had_pointer = player->has_pointer;
    player->has_pointer = target != NULL && target->kind == TARGET_TIME && !player->shows_help && !player->shows_menu;
    if (player->has_pointer) {
        player->pointed = time_at(target, x);
    }
    return had_pointer || player->has_pointer;
}

void player_wheel(struct player *player, const struct canvas *canvas, double x, double y, double steps) {
    const struct canvas_target *target = canvas_target_at(canvas, x, y);
    if (target != NULL && target->kind == TARGET_TIME) {
        visible_range_zoom(player, pow(0.8, steps), (x - target->rect.x) / target->rect.width);
    }
}
