#include "sim/run/lack.h"

#include "sim/run/claims.h"
#include "sim/run/cut_off_doubt.h"

static bool serves_nothing(const struct run *run) {
    const struct load_ended ended = load_ended(run->load);
    return ended.ok == 0 && (ended.fail + ended.unknown > 0 || cut_off_doubt_requests(run).hanging > 0);
}

static bool is_too_large(const struct run *run) {
    for (uint32_t i = 0; i < run->unchecked_count; i++) {
        const struct check *check = check_find(run->unchecked[i].name);
        if (!check->is_always && !claims_can_afford(run, check)) {
            return true;
        }
    }
    return false;
}

const char *lack_of_run(const struct run *run) {
    if (run->scenario->expectation_count > 0 || run->options.skips_claims || run->was_stopped ||
        run->verdict == VERDICT_VIOLATED) {
        return NULL;
    }
    if (serves_nothing(run)) {
        return "Nothing was tested, because no request succeeded. Look at the load, the timeouts and the faults. If "
               "this is what the scenario should show, say so in \"expect\".";
    }
    if (is_too_large(run)) {
        return "The claims were not tested, because a run of this size judges only what \"expect\" names. Name checks "
               "or bounds there, or lower the load or the duration.";
    }
    return NULL;
}
