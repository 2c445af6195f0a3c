/* Opens a saved run and its scenario, for pictures and for the window. */
#include "sim/base/memory.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/view/view.h"
#include "sim/scenario/designs.h"
#include "viz/run/saved/saved_run.h"
#include "viz/run/saved/saved_summary.h"

#include <stdlib.h>

struct saved_run *view_saved_run(const struct view_order *order) {
    if (order->reading.has_seed || order->reading.set_count > 0) {
        usage_error(order->command, "--seed and --set need a scenario; this is a saved run");
        return NULL;
    }
    struct text error = {0};
    struct saved_run *saved = saved_run_read(order->operand, &error);
    if (saved == NULL) {
        fprintf(stderr, "%s", error.bytes);
    }
    text_free(&error);
    return saved;
}

struct scenario *view_saved_scenario(const struct saved_run *saved) {
    const bool is_stored = saved->timeline.tree != NULL; /* such a scenario already has the settings */
    const struct scenario_options reading = {.models = built_in_models(),
                                             .sets = (const char *const *)saved->sets,
                                             .set_count = is_stored ? 0 : saved->set_count,
                                             .has_seed = true,
                                             .seed = saved->seed};
    char *path = is_stored ? memory_format("%s/" SAVED_SCENARIO, saved->folder) : memory_text(saved->scenario);
    struct scenario *scenario = single_read_only_one(path, &reading);
    free(path);
    if (scenario != NULL && is_stored) { /* its text does not say these */
        scenario->path = arena_text(&scenario->arena, saved->scenario);
        scenario->title = arena_text(&scenario->arena, saved_text(saved->summary.tree, "title"));
        scenario->is_changed = designs_count_changes((const char *const *)saved->sets, saved->set_count) > 0;
    }
    return scenario;
}
