#include "sim/evaluate/branches.h"

struct run *branch_evaluate(struct branch branch, const struct run_options *options, struct text *error) {
    /* A control run would have the changed settings from the start. */
    const struct evaluation_plan plan = {.control = branch.changes_settings ? CONTROL_NEVER : CONTROL_IF_AFFORDABLE,
                                         .confirms_effects = true,
                                         .later_scenario = branch.changed};
    struct run *run = evaluation_begin(branch.trunk, options, &plan);
    run_until(run, branch.at);
    if (run->is_warm) {
        measures_note(run->measures); /* so that a window can begin or end at this moment */
    }
    if (branch.changed != nullptr && !run_change(run, branch.changed, error)) {
        run_free(run);
        return nullptr;
    }
    run_until(run, run->scenario->duration);
    evaluation_finish(run);
    return run;
}
