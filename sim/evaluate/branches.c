#include "sim/evaluate/branches.h"

#include "sim/base/interrupt.h"

#include <assert.h>

bool branches_run(struct run *run, const struct scenario *const *scenarios, uint32_t count, branch_teller tell,
                  void *context, struct text *error) {
    assert(run->analysis == nullptr); /* it could not be restored */
    if (run->is_warm) {
        measures_note(run->measures); /* so that a window can begin or end at this moment */
    }
    struct snapshot *start = run_save(run, NULL);
    bool is_good = true;
    for (uint32_t i = 0; i < count && is_good && !interrupt_is_asked(); i++) {
        if (i > 0) {
            run_restore(run, start);
        }
        is_good = scenarios[i] == NULL || run_change(run, scenarios[i], error);
        if (is_good) {
            run_until(run, run->scenario->duration);
            evaluation_finish(run);
            tell(context, run, i);
        }
    }
    snapshot_free(start);
    return is_good;
}
