/* The window of spacelike view. */
#include "sim/base/units.h"
#include "sim/command/base/link.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/view/view.h"
#include "sim/run/crash.h"
#include "sim/run/summary.h"

#include <sys/stat.h>

#ifdef SPACELIKE_WINDOW
#include "sim/host/cores.h"
#include "sim/host/workers.h"
#include "sim/scenario/derive.h"
#include "viz/choice/choice_gallery.h"
#include "viz/race/race.h"
#include "viz/race/race_window.h"
#include "viz/run/saved_run.h"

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

/* NULL: it has printed why the text is no scenario. */
static struct document *document_of(const char *path, const char *text, const struct scenario_options *reading) {
    struct text whole = {0}, error = {0};
    struct document *document =
        race_scenario_text(path, text, reading, &whole, &error) ? document_new(path, whole.bytes) : NULL;
    if (document == NULL) {
        fputs(error.bytes, stderr);
    }
    text_free(&whole);
    text_free(&error);
    return document;
}

static enum exit_status show_document(struct screen *screen, struct document *document, struct race_setting setting) {
    struct text error = {0};
    setting.models = built_in_models();
    setting.jobs = cores_given() < MOST_WORKERS ? cores_given() : MOST_WORKERS;
    const bool is_shown = window_show_designs(screen, document, &setting, &error);
    if (!is_shown) {
        fprintf(stderr, "spacelike view: %.*s\n", (int)strcspn(error.bytes, "\n"), error.bytes);
    }
    text_free(&error);
    return is_shown ? EXIT_HELD : EXIT_INPUT;
}

enum exit_status view_designs_in_window(const struct view_order *order, const char *text, bool begins_with_table) {
    const struct scenario_options *reading = &order->reading;
    struct document *document = document_of(order->operand != NULL ? order->operand : "race.json", text, reading);
    struct opened opened = {.screen = NULL};
    enum exit_status status = EXIT_INPUT;
    if (document != NULL && open_window(order, order->operand != NULL ? order->operand : "Spacelike", &opened)) {
        document->moment = order->has_at ? order->at : 0;
        status = show_document(opened.screen, document,
                               (struct race_setting){.begins_with_table = begins_with_table,
                                                     .has_seed = reading->has_seed,
                                                     .seed = reading->seed});
        close_window(order, &opened);
    }
    document_close(document);
    return status;
}

/* The run that the player shows races against the usual designs. */
static void race_from(struct screen *screen, struct player *player) {
    const struct scenario *scenario = player_loaded_run(player)->scenario;
    struct text text = {0};
    derive_print_with_seed(scenario, 0, &text);
    struct document *document =
        document_of(scenario->path, text.bytes, &(struct scenario_options){.models = built_in_models()});
    if (document != NULL) {
        document->moment = player_now(player);
        show_document(screen, document, (struct race_setting){.has_back = true});
    }
    player_play(player, false);
    document_close(document);
    text_free(&text);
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
    struct run_options options = {.tie_salt = tie_salt, .progress = window_progress, .progress_context = opened.screen};
    struct loaded_run *loaded = loaded_run_new(scenario, &options);
    if (loaded != NULL) { /* NULL if the user closed the window during the run */
        struct player_options playing = {
            .models = built_in_models(), .running = options, .offers_race = choice_race_refusal(scenario) == NULL};
        const struct phrase notice = saved != NULL ? saved_run_difference(saved, loaded->run) : (struct phrase){""};
        if (notice.text[0] != '\0') {
            fprintf(stderr, "spacelike view: %s: warning: %s\n", order->operand, notice.text);
            playing.notice = notice.text;
        }
        struct player *player = player_new(loaded, &playing);
        const sim_time linked_at = is_link(order->operand) ? link_moment(order->operand) : -1;
        if (order->has_at || linked_at >= 0) {
            player_seek(player, order->has_at ? order->at : linked_at);
        }
        player_play(player, order->tells_frames && !order->has_at); /* a paused window draws no frames */
        if (order->wants_why) {
            player_press(player, PLAYER_WHY);
        }
        while (window_show(opened.screen, player)) {
            race_from(opened.screen, player);
        }
        player_free(player);
    }
    close_window(order, &opened);
    return EXIT_HELD;
}

static enum exit_status show_scenario(const struct view_order *order) {
    struct scenario *scenario = single_read_only_one(order->operand, &order->reading);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    single_expect_crash(scenario, order->reading.sets, order->reading.set_count, &(struct run_options){0});
    return show(order, scenario, NULL);
}

/* Opens a run that spacelike run --out DIR saved. */
static enum exit_status show_folder(const struct view_order *order) {
    struct saved_run *saved = view_saved_run(order);
    struct scenario *scenario = saved != NULL ? view_saved_scenario(saved) : NULL;
    enum exit_status status = EXIT_INPUT;
    if (scenario != NULL) {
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

enum exit_status view_designs_in_window(const struct view_order *order, const char *text, bool begins_with_table) {
    (void)text, (void)begins_with_table;
    return view_window(order);
}
#endif
