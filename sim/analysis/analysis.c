#include "sim/analysis/analysis.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <stddef.h>
#include <stdlib.h>

/* Busy times are counted exactly, so few looks do. The threads and pools of services need many. */
static constexpr uint32_t usual_looks = 200;

static sim_time next_look(const struct analysis *analysis) {
    const sim_time at_fullness = fullness_next(analysis->fullness_watch),
                   at_backlogs = backlogs_next(analysis->backlogs);
    return at_fullness < at_backlogs ? at_fullness : at_backlogs;
}

static void look(struct run_watcher *watcher) {
    struct analysis *analysis = (struct analysis *)((char *)watcher - offsetof(struct analysis, watcher));
    if (watcher->at == fullness_next(analysis->fullness_watch)) {
        fullness_step(analysis->fullness_watch);
    }
    backlogs_look(analysis->backlogs);
    watcher->at = world_is_stopped(analysis->run->world) ? SIM_NEVER : next_look(analysis);
}

struct analysis *analysis_begin(struct run *run, const struct choice_setting *setting, bool is_compared) {
    struct analysis *analysis = memory_new(1, sizeof *analysis);
    if (setting != nullptr) {
        analysis->setting = *setting;
    } else {
        choice_setting_add(&analysis->setting, run->scenario);
    }
    hit_list_watch(run);
    analysis->run = run;
    analysis->table = table_begin(run, &analysis->setting, is_compared, &analysis->cells);
    analysis->fullness_watch =
        fullness_begin(run, run->scenario->design != nullptr ? FULLNESS_MOST_LOOKS : usual_looks);
    analysis->backlogs = backlogs_new(run);
    analysis->watcher = (struct run_watcher){next_look(analysis), look};
    run->watcher = &analysis->watcher;
    return analysis;
}

static void end_watch(struct analysis *analysis) {
    analysis->fullness = fullness_end(analysis->fullness_watch);
    analysis->fullness_watch = nullptr;
    analysis->run->watcher = nullptr;
}

void analysis_take_run(struct analysis *analysis) {
    end_watch(analysis);
    table_take_run(analysis->table, analysis->run);
    if (run_is_whole(analysis->run)) {
        analysis->growth = backlogs_find_growth(analysis->backlogs, false);
    } else { /* the shares would be of a time that never came */
        fullness_free(&analysis->fullness);
    }
}

void analysis_end(struct analysis *analysis) {
    const struct run *run = analysis->run;
    assert(analysis->fullness_watch == nullptr && analysis->table != nullptr);
    if (run_is_whole(run)) {
        analysis->backlog = control_compare_backlogs(&analysis->control, run, analysis->backlogs, analysis->growth);
    }
    analysis->cost = analysis_has_control(analysis) ? analysis->control.cost : analysis_cost_of(run);
    analysis->hits = hit_list_of(run);
    table_end(analysis->table, run, nullptr);
    analysis->table = nullptr;
}

void analysis_free(struct analysis *analysis) {
    if (analysis == nullptr) {
        return;
    }
    if (analysis->fullness_watch != nullptr) {
        end_watch(analysis);
    }
    if (analysis->table != nullptr) {
        table_abandon(analysis->table);
    }
    fullness_free(&analysis->fullness);
    control_free(&analysis->control);
    backlogs_free(analysis->backlogs);
    free(analysis);
}

bool analysis_has_control(const struct analysis *analysis) {
    return analysis->control.backlogs != nullptr;
}

double analysis_cost_of(const struct run *run) {
    double cost;
    const struct window *all = measures_find_window(run->measures, "all");
    return run->scenario->price_count > 0 && measures_value(run->measures, "cost.per_million_ops", all, &cost) ? cost
                                                                                                               : 0;
}
