#include "viz/window/player_internal.h"

#include "sim/base/memory.h"
#include "viz/window/region_names.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Playback speed in steps: 0 is real time, and three steps make a factor of ten. */
enum { SLOWEST = -18, FASTEST = 21 };

/* ---- Life ---- */

static node_id first_leader(const struct facts *facts, sim_time at) {
    for (uint32_t i = 0; i < facts->leadership_count; i++) {
        if (facts->leaderships[i].from <= at && facts->leaderships[i].until > at) {
            return facts->leaderships[i].leader;
        }
    }
    return 0;
}

struct player *player_new(struct loaded_run *loaded, const struct player_options *options) {
    struct player *player = memory_new(1, sizeof *player);
    player->options = *options;
    player->loaded = player->runs[player->run_count++] = loaded;
    if (!options->keeps_region_names) {
        region_names_replace(loaded);
    }
    loaded_run_show(loaded);
    player->fade = fade_new(loaded->facts->node_count);
    player->is_paced = true;
    player->system = CLUSTER_VIEW_ALL;
    staging_renew(player);
    player->message = MESSAGE_NONE;
    visible_range_all(player);
    const struct counterexample *violation = loaded->counterexample;
    player_seek(player, violation != NULL ? violation->at : player->pace.opening);
    player->node = first_leader(loaded->facts, player_now(player));
    player->shows_architecture =
        loaded_run_architecture(loaded, 0) != NULL && stage_main_system(loaded->run) == UINT32_MAX;
    if (violation != NULL) {
        player->page = PAGE_STORY;
    } else if (loaded->violation_count > 0 || loaded->facts->verdict == VERDICT_VIOLATED) {
        player->page = PAGE_REPORT;
    }
    return player;
}

void player_free(struct player *player) {
    if (player != NULL) {
        for (uint32_t i = 0; i < player->run_count; i++) {
            loaded_run_free(player->runs[i]);
        }
        stage_script_free(player->script);
        stroke_free(&player->stroke);
        cursors_erase(player, NULL);
        follow_forget(player);
        fade_free(player->fade);
        free(player);
    }
}

void player_title(const struct player *player, char *text, size_t size) {
    snprintf(text, size, "%s, seed %llu, %.6f s%s%s", player->loaded->facts->title,
             (unsigned long long)player->loaded->scenario->seed, fact_seconds(player_now(player)),
             player->is_asking || player->notice[0] != '\0' ? ": " : "",
             player->is_asking ? TOOLBAR_QUESTION : player->notice);
}

void player_follow_own_key(struct player *player, uint64_t key) {
    player->wish = (struct stage_wish){.has_key = true, .key = key, .is_own_key = true};
    staging_renew(player);
}

const struct loaded_run *player_loaded_run(const struct player *player) {
    return player->loaded;
}

sim_time player_now(const struct player *player) {
    return (sim_time)player->at;
}

const struct counterexample *player_violation_now(const struct player *player) {
    const struct counterexample *it = player->loaded->counterexample;
    return it != NULL && it->at == player_now(player) && !player->is_playing && !player->is_part ? it : NULL;
}

bool player_has_news(const struct player *player) {
    return player->has_news;
}

bool player_is_playing(const struct player *player) {
    return player->is_playing;
}

bool player_is_moving(const struct player *player) {
    return player->is_playing || fade_is_on(player->fade);
}

static double speed_of(int speed) {
    static const double steps[] = {1, 2, 5};
    int step = speed - SLOWEST; /* step 0 is a microsecond per second */
    int power = step / 3 - 6;
    return steps[step % 3] * pow(10, power);
}

double player_speed(const struct player *player) {
    return player->is_paced ? pace_speed(&player->pace, player_now(player)) : speed_of(player->speed);
}

void player_show_system(struct player *player, const char *name) {
    const struct scenario *scenario = player->loaded->scenario;
    menu_close(player);
    player->system = CLUSTER_VIEW_ALL;
    for (uint32_t s = 0; s < scenario->system_count && name != NULL; s++) {
        if (strcmp(scenario->systems[s].name, name) == 0) {
            player->system = s;
            player->node = scenario->systems[s].first_node;
        }
    }
    staging_renew(player);
    player->page = PAGE_STATE;
    player->is_part = player->system != CLUSTER_VIEW_ALL;
    player->shows_architecture = player->shows_space_time = player->shows_way = false;
    player->has_news = true;
}

/* ---- Time ---- */

void player_seek(struct player *player, sim_time at) {
    playback_seek(player->loaded->playback, at);
    player->at = (double)playback_now(player->loaded->playback);
    player->has_chosen = player->has_stepped = player->has_ended = false;
    const struct counterexample *violation = player->loaded->counterexample;
    const bool is_cause = violation != NULL && at >= violation->causes.lines[0].at && at <= violation->at;
    player->shows_causes = is_cause && (player->shows_causes || at == violation->at);
    player->flights.count = 0;
    visible_range_follow(player);
}

/* At the end of the run, playing starts again at the opening. */
void player_play(struct player *player, bool is_playing) {
    if (is_playing && (player->has_ended || player_now(player) >= player->loaded->facts->duration)) {
        player_seek(player, player->pace.opening);
    }
    player->is_playing = is_playing;
    player->shows_causes = player->shows_causes && !is_playing;
    player->has_chosen = player->has_chosen && !is_playing;
    player->has_stepped = player->has_stepped && !is_playing;
    player->flights.count = 0;
}

static void step(struct player *player, bool is_back) {
    player->is_playing = false;
    player->has_chosen = false;
    player->has_stepped = true;
    player->has_ended = false;
    if (is_back) {
        playback_step_back(player->loaded->playback);
    } else {
        playback_step(player->loaded->playback);
    }
    player->at = (double)playback_now(player->loaded->playback);
    visible_range_follow(player);
}

static void pause_at_violation(struct player *player, sim_time since) {
    const struct counterexample *it = player->loaded->counterexample;
    if (it != NULL && !player->is_part && since < it->at && it->at <= player_now(player)) {
        player_play(player, false);
        player_seek(player, it->at);
        player->has_news = true;
    }
}

bool player_tick(struct player *player, double seconds) {
    bool fades = fade_pass(player->fade, seconds);
    player->panel_age += seconds;
    why_look(player, seconds);
    if (!player->is_playing) {
        return fades;
    }
    double end = (double)player->loaded->facts->duration;
    sim_time since = player_now(player);
    player->at = fmin(player->is_paced ? (double)pace_advance(&player->pace, since, seconds)
                                       : player->at + seconds * player_speed(player) * 1e9,
                      end);
    own_request_pause(player, since);
    pause_at_violation(player, since);
    playback_seek(player->loaded->playback, player_now(player));
    player->played += seconds;
    if (player->is_playing && !player->shows_architecture && !player->shows_space_time) {
        struct trace_slice *slice = playback_slice(player->loaded->playback, player_now(player), 0, SHOWN_TRANSITS);
        flights_pass(&player->flights, seconds, since, slice);
        trace_slice_free(slice);
    }
    visible_range_follow(player);
    if (player->is_playing && player->at >= end) {
        ending_show(player);
    }
    return true;
}

/* ---- Keys ---- */

/* Goes to the next step above or below the current speed, which then stays. */
static void change_speed(struct player *player, bool is_faster) {
    double now = player_speed(player);
    int speed = is_faster ? SLOWEST : FASTEST;
    while (is_faster ? speed < FASTEST && speed_of(speed) <= now : speed > SLOWEST && speed_of(speed) >= now) {
        speed += is_faster ? 1 : -1;
    }
    player->speed = speed;
    player->is_paced = false;
}

/* Closes what is open; false: nothing was open. */
static bool escape(struct player *player) {
    bool *const open[] = {&player->is_asking,  &player->shows_help, &player->is_searching,
                          &player->is_linking, &player->shows_way,  &player->has_chosen};
    for (size_t i = 0; i < sizeof open / sizeof open[0]; i++) {
        if (*open[i]) {
            *open[i] = false;
            return true;
        }
    }
    if (!player->options.has_back && staging_forget_key(player)) {
        return true;
    }
    bool is_inside = player->system != CLUSTER_VIEW_ALL && !player->is_part;
    if (is_inside) {
        player->system = CLUSTER_VIEW_ALL;
        staging_renew(player);
        player->shows_architecture = true;
        player->shows_space_time = false;
    }
    return is_inside || player_asks_before_leaving(player);
}

static void search(struct player *player, enum player_key key) {
    size_t length = strlen(player->search);
    if (key == PLAYER_SEARCH) {
        player->is_searching = true;
        player->search[0] = player->found[0] = '\0';
    } else if (key == PLAYER_ERASE && !player->is_searching) {
        run_branches_drop(player);
    } else if (key == PLAYER_ERASE && length > 0) {
        player->search[length - 1] = '\0';
    } else if (key == PLAYER_ENTER && length > 0 && !staging_find_key(player, player->search)) {
        find_words(player, false);
    }
}

/* Cycles through the views: architecture (if there are several systems), cluster view, space-time diagram. */
static void switch_view(struct player *player) {
    if (!player->is_part && player->system != CLUSTER_VIEW_ALL) {
        player->system = CLUSTER_VIEW_ALL;
        staging_renew(player);
    }
    if (player->shows_way) {
        player->shows_way = false;
    } else if (player->shows_architecture) {
        player->shows_architecture = false;
    } else {
        player->shows_space_time = !player->shows_space_time;
        player->shows_architecture =
            !player->shows_space_time && !player->is_part && loaded_run_architecture(player->loaded, 0) != NULL;
    }
}

static void look(struct player *player, enum player_key key) {
    const struct system_config *only =
        player->system != CLUSTER_VIEW_ALL ? &player->loaded->scenario->systems[player->system] : NULL;
    uint32_t first = only != NULL ? only->first_node : 0,
             nodes = only != NULL ? only->nodes : player->loaded->facts->node_count;
    switch (key) {
    case PLAYER_SWITCH:
        switch_view(player);
        break;
    case PLAYER_NEXT:
        player->node = player->node + 1 > first && player->node + 1 < first + nodes ? player->node + 1 : first;
        player->page = PAGE_NODE;
        break;
    case PLAYER_BREAK:
        player->page = PAGE_BREAK;
        break;
    case PLAYER_PAGE:
        player->page = panel_page(player);
        do {
            player->page = (enum page)((player->page + 1) % PAGE_COUNT);
        } while (!panel_has_page(player, player->page));
        break;
    default:
        player->shows_help = !player->shows_help;
        break;
    }
}

/* Applies a fault to the node on the page. */
static void break_it(struct player *player, enum player_key key, bool is_in_menu) {
    struct user_action action = menu_action(player, key, is_in_menu);
    if (action.node >= player->loaded->facts->node_count) {
        return;
    }
    if (action.kind == ACTION_SLOW) {
        player->is_linking = true;
        snprintf(player->notice, sizeof player->notice, "click the other end of the link");
    } else {
        run_branches_do(player, &action);
    }
}

bool player_press(struct player *player, enum player_key key) {
    player->notice[0] = '\0';
    player->is_asking = player->is_asking && key == PLAYER_ESCAPE;
    bool had_menu = key != PLAYER_NOTHING && menu_close(player);
    if (had_menu && key == PLAYER_ESCAPE) {
        return true;
    }
    if (action_of_key(key) != ACTION_COUNT) {
        break_it(player, key, had_menu);
        player->is_playing = (player->is_playing || had_menu) &&
                             player_now(player) < player->loaded->facts->duration; /* to show what the fault does */
        return true;
    }
    sim_time leap = (player->visible.until - player->visible.from) / 50;
    leap = leap > 0 ? leap : 1;
    switch (key) {
    case PLAYER_NOTHING:
        break;
    case PLAYER_PAUSE:
        player_play(player, had_menu || !player->is_playing);
        break;
    case PLAYER_FASTER:
    case PLAYER_SLOWER:
        change_speed(player, key == PLAYER_FASTER);
        break;
    case PLAYER_PACE:
        player->is_paced = true;
        break;
    case PLAYER_FORTH:
    case PLAYER_BACK:
        player_seek(player, player_now(player) + (key == PLAYER_FORTH ? leap : -leap));
        break;
    case PLAYER_STEP:
    case PLAYER_STEP_BACK:
        step(player, key == PLAYER_STEP_BACK);
        break;
    case PLAYER_CLOSER:
    case PLAYER_FARTHER: {
        double length = (double)(player->visible.until - player->visible.from);
        visible_range_zoom(player, key == PLAYER_CLOSER ? 0.5 : 2,
                           (player->at - (double)player->visible.from) / length);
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
        find_story(player, key == PLAYER_LAST_STORY);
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
        run_branches_seed(player, key == PLAYER_LAST_SEED);
        break;
    case PLAYER_SAVE:
        run_branches_save(player);
        break;
    case PLAYER_ESCAPE:
        return escape(player);
    default:
        look(player, key);
        break;
    }
    return true;
}

bool player_type(struct player *player, char character) {
    size_t length = strlen(player->search);
    if (player->is_searching) {
        if (length + 1 < sizeof player->search && character >= ' ') {
            player->search[length] = character;
            player->search[length + 1] = '\0';
        }
        return true;
    }
    if (character >= '1' && character <= '9') {
        run_branches_show(player, (uint32_t)(character - '1'));
    }
    return character == 'q' ? player_asks_before_leaving(player) : player_press(player, key_of_character(character));
}
