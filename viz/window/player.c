#include "viz/window/player_internal.h"

#include "sim/base/memory.h"
#include "sim/scenario/cases.h"
#include "viz/window/builder/examples.h"

#include <stdio.h>
#include <stdlib.h>

static struct player *begin(const struct player_options *options, struct session_options *for_session) {
    struct player *player = memory_new(1, sizeof *player);
    player->options = *options;
    player->options.running.progress = NULL; /* only the session's runs can be interrupted */
    player->view.system = CLUSTER_VIEW_ALL;
    player->follow.message = MESSAGE_NONE;
    player->pointer.region = CONFIG_NO_REGION;
    player->changes.sent.kind = ACTION_COUNT;
    player->builder.typed_field = -1;
    player->changes.is_opening = true;
    *for_session = (struct session_options){
        options->models, options->running, options->works_later, options->keeps_region_names, changes_on_runs, player};
    return player;
}

struct player *player_new(struct loaded_run *loaded, const struct player_options *options) {
    struct session_options for_session;
    struct player *player = begin(options, &for_session);
    player->session = session_of_run(&for_session, loaded);
    if (player->session == NULL) {
        loaded_run_free(loaded);
        player_free(player);
        return NULL;
    }
    changes_on_runs(player);
    return player;
}

struct player *player_open(const char *path, const struct document_version *first, const struct player_options *options,
                           struct text *error) {
    struct session_options for_session;
    struct player *player = begin(options, &for_session);
    player->session = session_new(&for_session, path, first, error);
    if (player->session == NULL || !session_work(player->session, 0)) {
        player_free(player);
        return NULL;
    }
    if (player_has_requirements(player)) {
        player_show_tab(player, TAB_COMPARE);
    }
    return player;
}

void player_free(struct player *player) {
    if (player != NULL) {
        compare_free(player);
        files_close(player);
        examples_free(player->builder.examples);
        columns_free(player);
        follow_forget(player);
        session_free(player->session);
        stroke_free(&player->pointer.stroke);
        cursors_erase(player, NULL);
        text_free(&player->files.saved);
        free(player->tools.dropped);
        free(player->files.replaced);
        free(player);
    }
}

void player_notify(struct player *player, const char *notice) {
    snprintf(player->notice, sizeof player->notice, "%s", notice);
    player->is_refusal = false;
    player->has_news = true;
}

void player_refuse(struct player *player, const char *why) {
    player_notify(player, why);
    player->is_refusal = true;
}

bool player_is_covered(const struct player *player) {
    return player->menus.open.count > 0 || player->view.shows_help || player->files.dialog != NULL ||
           player->tools.question != QUESTION_NONE;
}

const struct session *player_session(const struct player *player) {
    return player->session;
}

const struct loaded_run *player_loaded_run(const struct player *player) {
    return player->loaded;
}

const struct counterexample *player_violation_at(const struct player *player, sim_time at) {
    const struct counterexample *it = player->loaded->counterexample;
    return it != NULL && it->at == at && !player->playhead.is_playing && !player->view.is_part ? it : NULL;
}

/* Another moment of the story may have the same time. */
const struct counterexample *player_violation_now(const struct player *player) {
    const struct counterexample *it = player_violation_at(player, player_now(player));
    const struct story_line *line = story_moment_now(player);
    return it != NULL && (line == NULL || it->story.count == 0 || counterexample_is_told_by(it, line)) ? it : NULL;
}

bool player_has_news(const struct player *player) {
    return player->has_news;
}

bool player_is_moving(const struct player *player) {
    const bool fades =
        fade_is_on(player->columns[0].fade) || fade_is_on(player->columns[player->session->run_count - 1].fade);
    return player->playhead.is_playing || fades || compare_is_filling(player);
}

/* The clock waits for the runs of a change. */
bool player_tick(struct player *player, double seconds) {
    bool fades = false;
    for (uint32_t i = 0; i < player->session->run_count; i++) {
        fades = fade_pass(player->columns[i].fade, seconds) || fades;
    }
    player->drawn.panel_age += seconds;
    why_look(player, seconds);
    compare_tick(player, seconds);
    if (player->session->need != SESSION_READY && player->session->progress != player->told_progress) {
        player->told_progress = player->session->progress;
        player->has_news = true;
    }
    if (!player->playhead.is_playing || player->session->need != SESSION_READY || player_is_covered(player)) {
        return fades;
    }
    playhead_advance(player, seconds);
    return true;
}

bool player_has_requirements(const struct player *player) {
    return cases_has_requirements(player->session->shown[0]);
}
