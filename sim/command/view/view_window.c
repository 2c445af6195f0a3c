/* The window of spacelike view. */
#include "sim/base/units.h"
#include "sim/command/base/link.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/view/view.h"
#include "sim/run/crash.h"
#include "sim/run/summary.h"

#include <sys/stat.h>

#ifdef SPACELIKE_WINDOW
#include "viz/run/saved_run.h"
#include "viz/window/window.h"

static void tell_frames(const struct frames *drawn, const struct frames *shown) {
    printf("%llu frames: drawn in %.1f ms (median; 99th percentile %.1f ms), displayed after %.1f ms (%.1f ms)\n",
           (unsigned long long)drawn->count, frames_quantile(drawn, 0.5), frames_quantile(drawn, 0.99),
           frames_quantile(shown, 0.5), frames_quantile(shown, 0.99));
    printf("95%% of them were drawn within %.1f ms, and displayed within %.1f ms\n", frames_quantile(drawn, 0.95),
           frames_quantile(shown, 0.95));
}

static enum exit_status show(const struct view_order *order, struct scenario *scenario, uint64_t tie_salt) {
    struct text error = {0};
    struct frames drawn = {.count = 0}, shown = {.count = 0};
    struct window_options showing = {.title = scenario->title,
                                     .width = (int)order->width,
                                     .height = (int)order->height,
                                     .theme = order->theme,
                                     .seconds = (double)order->closes_after / 1e9,
                                     .drawn = order->tells_frames ? &drawn : NULL,
                                     .shown = order->tells_frames ? &shown : NULL};
    struct screen *screen = window_open(&showing, &error);
    if (screen == NULL) {
        fprintf(stderr, "spacelike view: %s--png FILE, --svg FILE or --pdf FILE draws without a window\n", error.bytes);
        text_free(&error);
        scenario_free(scenario);
        return EXIT_INPUT;
    }
    struct run_options options = {.tie_salt = tie_salt, .progress = window_progress, .progress_context = screen};
    struct loaded_run *loaded = loaded_run_new(scenario, &options);
    if (loaded != NULL) { /* NULL if the user closed the window during the run */
        struct player_options playing = {.models = built_in_models(), .running = options};
        struct player *player = player_new(loaded, &playing);
        const sim_time linked_at = is_link(order->operand) ? link_moment(order->operand) : -1;
        if (order->has_at || linked_at >= 0) {
            player_seek(player, order->has_at ? order->at : linked_at);
        }
        player_play(player, !order->has_at);
        if (order->wants_why) {
            player_press(player, PLAYER_WHY);
        }
        window_show(screen, player);
        player_free(player);
    }
    window_close(screen);
    if (order->tells_frames) {
        tell_frames(&drawn, &shown);
    }
    return EXIT_HELD;
}

static enum exit_status read_and_show(const struct view_order *order, const char *path,
                                      const struct scenario_options *reading, uint64_t tie_salt) {
    struct run_options options = {.tie_salt = tie_salt};
    struct scenario *scenario = single_read_only_one(path, reading);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    single_expect_crash(scenario, reading->sets, reading->set_count, &options);
    return show(order, scenario, tie_salt);
}

/* Opens a run that spacelike run --out DIR saved. */
static enum exit_status show_folder(const struct view_order *order) {
    struct scenario_options reading;
    struct saved_run *saved = view_saved_run(order, &reading);
    if (saved == NULL) {
        return EXIT_INPUT;
    }
    enum exit_status status = read_and_show(order, saved->scenario, &reading, saved->tie_salt);
    saved_run_free(saved);
    return status;
}

enum exit_status view_window(const struct view_order *order) {
    struct stat status;
    if (stat(order->operand, &status) == 0 && S_ISDIR(status.st_mode)) {
        return show_folder(order);
    }
    return read_and_show(order, order->operand, &order->reading, 0);
}
#else
enum exit_status view_window(const struct view_order *order) {
    return usage_error(order->command,
                       "this program was built without SDL2, and has no window; --png FILE, --svg FILE or "
                       "--pdf FILE draws without one");
}
#endif
