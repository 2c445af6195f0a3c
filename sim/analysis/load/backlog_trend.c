#include "sim/analysis/load/backlog_trend.h"

#include "sim/run/planner.h"

#include <assert.h>
#include <math.h>

enum { STRETCH = 4, MOST_STRETCHES = 3 };

/* A deadline, or the limit of a queue, has ended the growth. It takes one point more, plus three standard errors. */
static bool sheds_more(const struct backlog_growth *before, const struct backlog_growth *after) {
    const double usual = before->shed_share;
    return after->shed_share > usual + 0.01 + 3 * sqrt(usual * (1 - usual) / (before->shed_of + 1));
}

enum backlog_trend backlog_trend_find(const struct run *run, bool is_of_control, const struct backlogs *backlogs,
                                      const struct backlog_growth *growth) {
    if (growth->per_second == 0 || growth->worked_off_at > 0) {
        return BACKLOG_SETTLES;
    }
    if (growth->is_clear && growth->is_of_cores) {
        return BACKLOG_GROWS;
    }
    struct backlog_sighting last = {*growth, backlogs_last_level(backlogs, growth), run->events}, next;
    int64_t factor = STRETCH;
    for (int i = 0; i < MOST_STRETCHES; i++, factor *= STRETCH) {
        const struct rerun longer = {RERUN_LONGER_LOAD, .factor = factor, .without_faults = is_of_control,
                                     .expected_events = STRETCH * last.events, .context = growth};
        if (run_again(run, &longer, &next) != RERUN_RAN) {
            break;
        }
        if (next.growth.is_clear || sheds_more(growth, &next.growth)) {
            return BACKLOG_GROWS;
        }
        if (next.growth.per_second == 0 || next.level < 2 * last.level) {
            return BACKLOG_SETTLES;
        }
        last = next;
    }
    assert(last.growth.per_second > 0);
    return last.growth.is_clear ? BACKLOG_GROWS : BACKLOG_UNKNOWN;
}
