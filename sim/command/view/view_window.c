/* The window of spacelike view. */
#include "sim/base/units.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/link.h"
#include "sim/command/view/view.h"
#include "sim/report/summary/summary.h"
#include "sim/run/crash.h"

#include <string.h>
#include <sys/stat.h>

#ifdef SPACELIKE_WINDOW
#include "sim/host/cores.h"
#include "sim/host/workers.h"
#include "viz/run/saved/saved_run.h"
#include "viz/window/sdl/window.h"

static void tell_frames(const struct frames *drawn, const struct frames *shown) {
    printf("%llu frames: drawn in %.1f ms (median; 99th percentile %.1f ms), displayed after %.1f ms (%.1f ms)\n",
           (unsigned long long)drawn->count, frames_quantile(drawn, 0.5), frames_quantile(drawn, 0.99),
           frames_quantile(shown, 0.5), frames_quantile(shown, 0.99));
    printf("95%% of them were drawn within %.1f ms, and displayed within %.1f ms\n", frames_quantile(drawn, 0.95),
           frames_quantile(shown, 0.95));
}

/* A window, and what it records. */
struct opened {
    struct frames drawn, shown;
    struct window_options options;
    struct screen *screen;
};

static bool open_window(const struct view_order *order, const char *title, struct opened *opened) {
    struct text error = {0};
    opened->options = (struct window_options){.title = title,
                                              .width = (int)order->width,
                                              .height = (int)order->height,
                                              .theme = order->theme,
                                              .seconds = (double)order->closes_after / 1e9,
                                              .drawn = order->tells_frames ? &opened->drawn : NULL,
                                              .shown = order->tells_frames ? &opened->shown : NULL};
    opened->screen = window_open(&opened->options, &error);
    if (opened->screen == NULL) {
        fprintf(stderr, "spacelike view: %s%s\n", error.bytes,
                order->operand != NULL ? "--png FILE, --svg FILE or --pdf FILE draws without a window"
                                       : "\"spacelike page\" writes a web page that has the race too");
    }
    text_free(&error);
    return opened->screen != NULL;
}

static void close_window(const struct view_order *order, struct opened *opened) {
    window_close(opened->screen);
    if (order->tells_frames) {
        tell_frames(&opened->drawn, &opened->shown);
    }
}

static struct player_options options_of(const struct view_order *order, const struct opened *opened,
                                        uint64_t tie_salt) {
    return (struct player_options){
        .models = built_in_models(),
        .running = {.tie_salt = tie_salt, .progress = window_progress, .progress_context = opened->screen},
        .works_later = true,
        .examples = scenario_folder(),
        .jobs = cores_given() < MOST_WORKERS ? cores_given() : MOST_WORKERS,
        .compares_one_seed = order->reading.has_seed};
}

static void play(const struct view_order *order, struct screen *screen, struct player *player) {
    const sim_time linked_at = order->operand != NULL && is_link(order->operand) ? link_moment(order->operand) : -1;
    if (order->has_at || linked_at >= 0) {
        player_seek(player, order->has_at ? order->at : linked_at);
        player_show_tab(player, TAB_NODES);
    }
    if (order->tells_frames && !order->has_at) { /* a paused window draws no frames */
        player_show_tab(player, TAB_NODES);
        player_play(player, true);
    }
    if (order->wants_why) {
        player_show_tab(player, TAB_NODES);
        player_press(player, PLAYER_WHY);
    }
    window_show(screen, player);
    player_free(player);
}

/* Takes the scenario. Its first two designs stand side by side. */
static enum exit_status show_designs(const struct view_order *order, struct scenario *scenario) {
    struct opened opened = {.screen = NULL};
    struct text text = {0}, error = {0};
    enum exit_status status = EXIT_INPUT;
    document_text_of(scenario, 0, &text);
    if (open_window(order, order->operand != NULL ? order->operand : "Spacelike", &opened)) {
        const struct player_options options = options_of(order, &opened, 0);
        const struct document_version first = {.text = text.bytes, .is_changed = scenario->is_changed};
        struct player *player = player_open(scenario->path, &first, &options, &error);
        if (player != NULL) {
            play(order, opened.screen, player);
        }
        fputs(error.length > 0 ? error.bytes : "", stderr);
        status = error.length > 0 ? EXIT_INPUT : EXIT_HELD;
        close_window(order, &opened);
    }
    scenario_free(scenario);
    text_free(&text);
    text_free(&error);
    return status;
}

enum exit_status view_text_in_window(const struct view_order *order, const char *path, const char *text) {
    struct text error = {0};
    struct scenario *scenario = scenario_parse(text, strlen(text), path, &order->reading, &error);
    fputs(error.length > 0 ? error.bytes : "", stderr);
    text_free(&error);
    return scenario != NULL ? show_designs(order, scenario) : EXIT_INPUT;
}

/* `saved` is the run that the scenario is to repeat, or NULL. */
static enum exit_status show(const struct view_order *order, struct scenario *scenario, const struct saved_run *saved) {
    const uint64_t tie_salt = saved != NULL ? saved->tie_salt : 0;
    struct opened opened = {.screen = NULL};
    const struct phrase title = phrase_of("%s", scenario->title); /* the player may replace the scenario */
    if (!open_window(order, title.text, &opened)) {
        scenario_free(scenario);
        return EXIT_INPUT;
    }
    struct player_options options = options_of(order, &opened, tie_salt);
    struct loaded_run *loaded = loaded_run_new(scenario, &options.running);
    if (loaded != NULL) { /* NULL if the user closed the window during the run */
        const struct phrase notice = saved != NULL ? saved_run_difference(saved, loaded->run) : (struct phrase){""};
        if (notice.text[0] != '\0') {
            fprintf(stderr, "spacelike view: %s: warning: %s\n", order->operand, notice.text);
            options.notice = notice.text;
        }
        struct player *player = player_new(loaded, &options);
        if (player != NULL) {
            play(order, opened.screen, player);
        }
    }
    close_window(order, &opened);
    return EXIT_HELD;
}

static enum exit_status show_scenario(const struct view_order *order) {
    struct scenario_options reading = order->reading;
    reading.keeps_origin = true; /* the window keeps its comments */
    struct scenario *scenario = single_read_only_one(order->operand, &reading);
    if (scenario == NULL || !options_suit_scenario(order->line, scenario)) {
        scenario_free(scenario);
        return EXIT_INPUT;
    }
    single_expect_crash(scenario, order->reading.sets, order->reading.set_count, &(struct run_options){0});
    const bool names_design = designs_count_changes(reading.sets, reading.set_count) < reading.set_count;
    return scenario->designs.count > 1 && !names_design && !order->wants_why ? show_designs(order, scenario)
                                                                             : show(order, scenario, NULL);
}

/* Opens a run that spacelike run --out DIR saved. */
static enum exit_status show_folder(const struct view_order *order) {
    struct saved_run *saved = view_saved_run(order);
    struct scenario *scenario = saved != NULL ? view_saved_scenario(saved) : NULL;
    enum exit_status status = EXIT_INPUT;
    if (scenario != NULL && !options_suit_scenario(order->line, scenario)) {
        scenario_free(scenario);
    } else if (scenario != NULL) {
        single_expect_crash(scenario, (const char *const *)saved->sets, saved->set_count,
                            &(struct run_options){.tie_salt = saved->tie_salt});
        status = show(order, scenario, saved);
    }
    saved_run_free(saved);
    return status;
}

enum exit_status view_window(const struct view_order *order) {
    struct stat status;
    if (stat(order->operand, &status) == 0 && S_ISDIR(status.st_mode)) {
        return show_folder(order);
    }
    return show_scenario(order);
}
#else
enum exit_status view_window(const struct view_order *order) {
    return usage_error(order->command,
                       "this program was built without SDL2, and has no window; --png FILE, --svg FILE or "
                       "--pdf FILE draws without one");
}

enum exit_status view_text_in_window(const struct view_order *order, const char *path, const char *text) {
    (void)path, (void)text;
    return view_window(order);
}
#endif
