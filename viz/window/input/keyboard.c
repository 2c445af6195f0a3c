/* What the keys do. */
#include "viz/window/player_internal.h"

#include <stdio.h>
#include <string.h>

/* Esc leads from a gallery's run back to the gallery, whether that run is ready or not. */
static void stop_run(struct player *player) {
    const bool is_from_gallery = player->options.gallery.kind != NULL && player->changes.is_opening;
    changes_undo(player);
    player_notify(player, "stopped: back to the previous run");
    if (is_from_gallery) {
        player->changes.is_opening = false;
        player_show_tab(player, TAB_COMPARE);
    }
}

/* Closes what is open; false: nothing was open. */
static bool escape(struct player *player) {
    bool *const open[] = {&player->view.shows_help, &player->search.is_open, &player->pointer.is_linking,
                          &player->follow.shows_way, &player->follow.has_chosen};
    for (size_t i = 0; i < sizeof open / sizeof open[0]; i++) {
        if (*open[i]) {
            *open[i] = false;
            return true;
        }
    }
    if (staging_forget_key(player)) {
        return true;
    }
    if (player->session->need != SESSION_READY && player->session->document->now > 0) {
        stop_run(player);
        return true;
    }
    if (player->options.gallery.kind != NULL && player->view.tab != TAB_COMPARE) {
        player_show_tab(player, TAB_COMPARE);
        return true;
    }
    bool is_inside = player->view.system != CLUSTER_VIEW_ALL && !player->view.is_part;
    if (is_inside) {
        player->view.system = CLUSTER_VIEW_ALL;
        staging_renew(player);
        player->view.shows_architecture = loaded_run_architecture(player->loaded, 0) != NULL;
        player->view.tab = TAB_NODES;
    }
    return is_inside || player_asks_before_leaving(player);
}

static void search(struct player *player, enum player_key key) {
    size_t length = strlen(player->search.words);
    if (key == PLAYER_SEARCH) {
        player->search.is_open = true;
        player->search.words[0] = player->search.found[0] = '\0';
    } else if (key == PLAYER_ERASE && !player->search.is_open) {
        changes_undo(player);
    } else if (key == PLAYER_ERASE && length > 0) {
        player->search.words[length - 1] = '\0';
    } else if (key == PLAYER_ENTER && length > 0 && !staging_find_key(player, player->search.words)) {
        find_words(player);
    }
}

/* Applies a fault to the node on the page. */
static void break_it(struct player *player, enum player_key key, bool is_in_menu) {
    struct user_action action = menu_action(player, key, is_in_menu);
    if (action.node >= player->loaded->facts->node_count) {
        return;
    }
    if (action.kind == ACTION_SLOW) {
        player->pointer.is_linking = true;
        snprintf(player->notice, sizeof player->notice, "click the other end of the link");
    } else {
        changes_act(player, &action);
    }
}

bool player_is_typing(const struct player *player) {
    return player->builder.typed_field >= 0 || player->files.dialog != NULL;
}

void player_select_text(struct player *player) {
    (player->files.dialog != NULL ? &player->files.dialog->name : &player->builder.typing)->is_selected = true;
    player->has_news = true;
}

/* False: no question, dialog or field takes the keys. */
static bool press_in_form(struct player *player, enum player_key key) {
    if (player->tools.question != QUESTION_NONE || player->files.dialog != NULL) {
        if (key == PLAYER_ESCAPE) {
            tools_use(player, TOOL_STAY);
        } else if (key == PLAYER_ENTER && player->tools.question == QUESTION_NONE) {
            files_accept(player);
        } else if (key == PLAYER_ERASE && player->tools.question == QUESTION_NONE) {
            typing_erase(&player->files.dialog->name);
        }
        return true;
    }
    if (player->builder.typed_field < 0) {
        return false;
    }
    if (key == PLAYER_ERASE) {
        builder_type(player, '\b');
    } else if (key == PLAYER_ENTER || key == PLAYER_SWITCH || key == PLAYER_ESCAPE) {
        const int64_t field = player->builder.typed_field;
        builder_end_typing(player, key != PLAYER_ESCAPE);
        player->builder.typed_field = player->is_refusal ? field : -1; /* the user can correct it */
    }
    return true;
}

bool player_press(struct player *player, enum player_key key) {
    enum { SCROLL_STEP = 60 };
    player_notify(player, "");
    if (press_in_form(player, key)) {
        return true;
    }
    if ((key == PLAYER_CAUSE || key == PLAYER_EFFECT) && player->view.tab >= TAB_COMPARE) {
        player->view.scrolled += key == PLAYER_EFFECT ? SCROLL_STEP : -SCROLL_STEP;
        return true;
    }
    bool had_menu = key != PLAYER_NOTHING && menu_close(player);
    if (had_menu && key == PLAYER_ESCAPE) {
        return true;
    }
    if (action_of_key(key) != ACTION_COUNT) {
        break_it(player, key, had_menu);
        player->playhead.is_playing =
            (player->playhead.is_playing || (had_menu && player->playhead.clock != CLOCK_WAITS)) &&
            player_now(player) < player->playhead.duration; /* to show what the fault does */
        return true;
    }
    sim_time leap = (player->timeline.visible.until - player->timeline.visible.from) / 50;
    leap = leap > 0 ? leap : 1;
    switch (key) {
    case PLAYER_NOTHING:
        break;
    case PLAYER_PAUSE:
        player_play(player, had_menu || !player->playhead.is_playing);
        break;
    case PLAYER_FASTER:
    case PLAYER_SLOWER:
        playhead_change_speed(player, key == PLAYER_FASTER);
        break;
    case PLAYER_PACE:
        player->playhead.clock = CLOCK_PACED;
        break;
    case PLAYER_FORTH:
    case PLAYER_BACK:
        player_seek(player, player_now(player) + (key == PLAYER_FORTH ? leap : -leap));
        break;
    case PLAYER_STEP:
    case PLAYER_STEP_BACK:
        playhead_step(player, key == PLAYER_STEP_BACK);
        break;
    case PLAYER_CLOSER:
    case PLAYER_FARTHER: {
        double length = (double)(player->timeline.visible.until - player->timeline.visible.from);
        visible_range_zoom(player, key == PLAYER_CLOSER ? 0.5 : 2,
                           (player->playhead.at - (double)player->timeline.visible.from) / length);
        break;
    }
    case PLAYER_EARLIER:
    case PLAYER_LATER:
        visible_range_move(player, key == PLAYER_LATER ? 0.1 : -0.1);
        break;
    case PLAYER_ALL:
        visible_range_all(player);
        break;
    case PLAYER_NEXT_STORY:
    case PLAYER_LAST_STORY:
        story_step(player, key == PLAYER_LAST_STORY);
        break;
    case PLAYER_NEXT_FAULT:
    case PLAYER_LAST_FAULT:
        find_fault(player, key == PLAYER_LAST_FAULT);
        break;
    case PLAYER_NEXT_VIOLATION:
    case PLAYER_LAST_VIOLATION:
        find_violation(player, key == PLAYER_LAST_VIOLATION);
        break;
    case PLAYER_NEXT_KEY:
    case PLAYER_LAST_KEY:
        staging_step_key(player, key == PLAYER_LAST_KEY);
        break;
    case PLAYER_WHY:
        why_ask(player);
        break;
    case PLAYER_NO_WHY:
        why_abandon(player);
        break;
    case PLAYER_SEARCH:
    case PLAYER_ENTER:
    case PLAYER_ERASE:
        search(player, key);
        break;
    case PLAYER_CAUSE:
        follow_cause(player);
        break;
    case PLAYER_EFFECT:
        follow_effect(player);
        break;
    case PLAYER_WAY:
        follow_way(player);
        break;
    case PLAYER_NEXT_SEED:
    case PLAYER_LAST_SEED:
        changes_step_seed(player, key == PLAYER_LAST_SEED);
        break;
    case PLAYER_SAVE:
        player->tools.errand = ERRAND_NONE;
        files_save(player);
        break;
    case PLAYER_OPEN:
        tools_use(player, TOOL_OPEN);
        break;
    case PLAYER_ESCAPE:
        return escape(player);
    default:
        view_press(player, key);
        break;
    }
    return true;
}

bool player_type(struct player *player, char character) {
    size_t length = strlen(player->search.words);
    player->has_news = true;
    if (player->tools.question != QUESTION_NONE) {
        return character != 'q' || player_asks_before_leaving(player) || player->tools.question == QUESTION_REPLACE;
    }
    if (player->files.dialog != NULL) {
        typing_add(&player->files.dialog->name, character);
        return true;
    }
    if (player->builder.typed_field >= 0) {
        builder_type(player, character);
        return true;
    }
    if (player->search.is_open) {
        if (length + 1 < sizeof player->search.words && character >= ' ') {
            player->search.words[length] = character;
            player->search.words[length + 1] = '\0';
        }
        return true;
    }
    if (character >= '1' && character <= '9') {
        changes_select(player, (uint32_t)(character - '1'));
    }
    return character == 'q' ? player_asks_before_leaving(player) : player_press(player, key_of_character(character));
}
