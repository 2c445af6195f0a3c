#include "sim/analysis/analysis.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <stddef.h>
#include <stdlib.h>

/* Busy times are counted exactly, so few looks do. The threads and pools of services need many. */
static constexpr uint32_t usual_looks = 200;

static sim_time next_look(const struct analysis *analysis) {
    const sim_time at_utilisation = utilisation_next(analysis->utilisation_watch),
                   at_backlogs = backlogs_next(analysis->backlogs);
    return at_utilisation < at_backlogs ? at_utilisation : at_backlogs;
}

static void look(struct run_watcher *watcher) {
    struct analysis *analysis = (struct analysis *)((char *)watcher - offsetof(struct analysis, watcher));
    if (watcher->at == utilisation_next(analysis->utilisation_watch)) {
        utilisation_step(analysis->utilisation_watch);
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
    analysis->utilisation_watch =
        utilisation_begin(run, run->scenario->design != nullptr ? UTILISATION_MOST_LOOKS : usual_looks);
    analysis->backlogs = backlogs_new(run);
    analysis->watcher = (struct run_watcher){next_look(analysis), look};
    run->watcher = &analysis->watcher;
    return analysis;
}

static void end_watch(struct analysis *analysis) {
    analysis->utilisation = utilisation_end(analysis->utilisation_watch);
    analysis->utilisation_watch = nullptr;
    analysis->run->watcher = nullptr;
}

void analysis_take_run(struct analysis *analysis) {
    end_watch(analysis);
    table_take_run(analysis->table, analysis->run);
    if (run_is_whole(analysis->run)) {
        analysis->growth = backlogs_find_growth(analysis->backlogs, false);
    } else { /* the shares would be of a time that never came */
        utilisation_free(&analysis->utilisation);
    }
}

void analysis_end(struct analysis *analysis) {
    const struct run *run = analysis->run;
    assert(analysis->utilisation_watch == nullptr && analysis->table != nullptr);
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
    if (analysis->utilisation_watch != nullptr) {
        end_watch(analysis);
    }
    if (analysis->table != nullptr) {
        table_abandon(analysis->table);
    }
    utilisation_free(&analysis->utilisation);
    control_free(&analysis->control);
    backlogs_free(analysis->backlogs);
    free(analysis);
}

bool analysis_has_ended(const struct analysis *analysis) {
    return analysis->table == nullptr;
}

bool analysis_has_control(const struct analysis *analysis) {
    return analysis->control.backlogs != nullptr;
}

double analysis_cost_of(const struct run *run) {
    double cost;
    const struct window *all = measures_find_window(run->measures, "all");
    return run->scenario->tariffs != NULL && measures_value(run->measures, "cost.per_million_ops", all, &cost) ? cost
                                                                                                               : 0;
}
