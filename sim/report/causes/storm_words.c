#include "sim/report/causes/storm_words.h"

#include "sim/measure/clients/retry_storm.h"
#include "sim/run/words/names.h"

struct phrase retry_storm_words(const struct run *run, uint32_t system) {
    struct retry_storm storm;
    char since[32];
    if (!measures_retry_storm(run->measures, system, &storm)) {
        return phrase_of("%s", "");
    }
    return phrase_of(
        "retries keep %s overloaded: the last fault or peak ended at %s, but each request still reaches it "
        "%.1f times as often as before, and %s is %.0f%% busy (before: %.0f%%)",
        run->scenario->systems[system].name, units_print_moment(since, sizeof since, storm.since), storm.repeats,
        names_node(run->scenario, storm.node).text, 100 * storm.busy, 100 * storm.busy_before);
}
