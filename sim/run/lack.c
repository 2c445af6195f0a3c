#include "sim/run/lack.h"

#include "sim/run/cut_off_doubt.h"

bool lack_is_untested(const struct run *run) {
    if (run->scenario->expectation_count > 0 || run->was_stopped || run->verdict == VERDICT_VIOLATED) {
        return false;
    }
    const struct load_ended ended = load_ended(run->load);
    return ended.ok == 0 && (ended.fail + ended.unknown > 0 || cut_off_doubt_requests(run).hanging > 0);
}

const char *lack_of_run(const struct run *run) {
    if (run->options.skips_claims || !lack_is_untested(run)) {
        return NULL;
    }
    return "Nothing was tested, because no request succeeded. Look at the load, the timeouts and the faults. If "
           "this is what the scenario should show, say so in \"expect\".";
}
