#include "sim/analysis/load/backlog_trend.h"

#include "sim/base/interrupt.h"
#include "sim/base/memory.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/run/crash.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { STRETCH = 4, MOST_STRETCHES = 3, MOST_EVENTS = 2000000 /* of one longer run */ };

/* What one run shows. */
struct sighting {
    struct backlog_growth growth;
    double level; /* at the end, of the backlog in question */
    uint64_t events;
};

/* Whatever lasts to the end of the load lasts `factor` times as long. Free its workloads and phases. */
static struct scenario stretch_scenario(const struct scenario *scenario, int64_t factor) {
    const struct interval loaded = backlogs_time(scenario);
    const sim_time more = (factor - 1) * (loaded.until - loaded.from);
    struct workload_config *workloads = memory_new(scenario->workload_count, sizeof *workloads);
    struct phase_config *phases = memory_new(scenario->phase_count, sizeof *phases);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        struct workload_config *it = &workloads[i];
        *it = scenario->workloads[i];
        it->from += it->from >= loaded.until ? more : 0;
        it->until += it->until >= loaded.until && it->until != SIM_NEVER ? more : 0;
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        struct phase_config *it = &phases[i];
        *it = scenario->phases[i];
        if (it->at >= loaded.until) {
            it->at += more;
        } else if (it->length >= scenario->duration - it->at) {
            it->length = factor * scenario->duration - it->at;
        }
    }
    struct scenario longer = *scenario;
    longer.duration = factor * scenario->duration; /* a final audit takes a share of it */
    longer.workloads = workloads;
    longer.phases = phases;
    longer.answer = NULL;
    longer.expectation_count = 0;
    longer.is_changed = false;
    return longer;
}

/* A trace of arrivals cannot go on, and real programs are too slow. */
static bool can_stretch(const struct scenario *scenario, int64_t factor, const struct sighting *last) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].trace_count > 0) {
            return false;
        }
    }
    const bool fits = STRETCH * last->events <= MOST_EVENTS && scenario->duration < SIM_NEVER / STRETCH / factor;
    return fits && !scenario_has_programs(scenario) && !interrupt_is_asked() && range_can_spare(room_for_run());
}

/* Retries can make an overloaded run much larger than its length suggests. */
static bool is_within_budget(void *context, const struct run_progress *progress) {
    (void)context;
    return progress->events <= UINT64_C(2) * MOST_EVENTS;
}

/* False: the run did not get to the end of its load. */
static bool watch_longer_run(const struct run *own, bool is_of_twin, int64_t factor,
                             const struct backlog_growth *growth, struct sighting *sighting) {
    const struct scenario longer = stretch_scenario(own->scenario, factor);
    const struct run_options options = {
        .tie_salt = own->options.tie_salt, .is_lean = true, .skips_claims = true, .progress = is_within_budget};
    struct run *run = run_prepare(&longer, &options);
    struct backlogs *backlogs = backlogs_new(run);
    if (is_of_twin) {
        cluster_cancel_faults(run->cluster);
    }
    run_stop_judging(run);
    backlogs_follow(backlogs, run);
    const bool is_whole = backlogs_next(backlogs) == SIM_NEVER;
    if (is_whole) {
        run_finish_measures(run);
        sighting->growth = backlogs_find_growth(backlogs, false);
        sighting->level = backlogs_last_level(backlogs, growth);
        sighting->events = world_events(run->world);
    }
    backlogs_free(backlogs);
    run_free(run);
    crash_about(own->cluster);
    free((void *)longer.workloads);
    free((void *)longer.phases);
    return is_whole;
}

/* A deadline, or the limit of a queue, has ended the growth. It takes one point more, plus three standard errors. */
static bool sheds_more(const struct backlog_growth *before, const struct backlog_growth *after) {
    const double usual = before->shed_share;
    return after->shed_share > usual + 0.01 + 3 * sqrt(usual * (1 - usual) / (before->shed_of + 1));
}

enum backlog_trend backlog_trend_find(const struct run *run, bool is_of_twin, const struct backlogs *backlogs,
                                      const struct backlog_growth *growth) {
    if (growth->words.text[0] == '\0') {
        return BACKLOG_SETTLES;
    }
    if (growth->is_clear && growth->is_of_cores) {
        return BACKLOG_GROWS;
    }
    struct sighting last = {*growth, backlogs_last_level(backlogs, growth), run->events}, next;
    int64_t factor = STRETCH;
    for (int i = 0; i < MOST_STRETCHES && can_stretch(run->scenario, factor, &last); i++, factor *= STRETCH) {
        if (!watch_longer_run(run, is_of_twin, factor, growth, &next)) {
            break;
        }
        if (next.growth.is_clear || sheds_more(growth, &next.growth)) {
            return BACKLOG_GROWS;
        }
        if (next.growth.words.text[0] == '\0' || next.level < 2 * last.level) {
            return BACKLOG_SETTLES;
        }
        last = next;
    }
    assert(last.growth.words.text[0] != '\0');
    return last.growth.is_clear ? BACKLOG_GROWS : BACKLOG_UNKNOWN;
}
