/* Slow syncs: whether they cause elections, which a run with syncs that take no time shows, and whether they are
 * slower than a product's makers advise. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/blame.h"
#include "sim/analysis/design_facts.h"
#include "sim/analysis/requests.h"
#include "sim/base/compare.h"
#include "sim/base/draw.h"
#include "sim/base/memory.h"

#include <math.h>
#include <stdlib.h>

/* A time that few samples exceed, ns. It only decides whether further runs are worth their cost, so it is generous. */
static double estimate_longest(const struct dist *dist) {
    const double light_tail = 10, heavy_tail = 100;
    double longest = 0;
    switch (dist->kind) {
    case DIST_CONSTANT:
    case DIST_UNIFORM:
        return fmax(dist->a, dist->b);
    case DIST_EMPIRICAL:
    case DIST_MIXTURE:
        for (uint32_t i = 0; i < dist->count; i++) {
            longest = fmax(longest, dist->kind == DIST_MIXTURE ? estimate_longest(&dist->parts[i]) : dist->values[i]);
        }
        return longest;
    case DIST_SHIFTED:
        return dist->a + estimate_longest(&dist->parts[0]);
    case DIST_NORMAL:
    case DIST_EXPONENTIAL:
        return light_tail * dist_mean(dist);
    default:
        return heavy_tail * dist_mean(dist);
    }
}

static void read_elections(const struct run *run, const struct rerun *rerun, void *count) {
    *(double *)count = run_leader_changes(run, rerun->system);
}

static void add_slow_syncs(const struct run *run, uint32_t system) {
    const double syncs_in_a_row = 3; /* a write can wait for others */
    const struct scenario *scenario = run->scenario;
    const struct system_config *config = &scenario->systems[system];
    const sim_time timeout = least_election_timeout(config);
    const double longest_wait =
        syncs_in_a_row * slow_disk_factor(scenario, config) * estimate_longest(&config->disk_sync);
    if (timeout == 0 || longest_wait < (double)timeout || run->was_stopped) {
        return;
    }
    double remaining = 0;
    const struct rerun fast = {RERUN_FAST_DISKS, .system = system, .read = read_elections};
    if (blame_test(run, fast, run_leader_changes(run, system), &remaining) == BLAME_GUILTY) {
        finding_add(run, (struct finding){.kind = FINDING_SLOW_SYNCS, .index = system, .figure = remaining});
    }
}

/* ---- The advice of a product ---- */

static int compare_times(const void *one, const void *other) {
    return compare_signed(*(const sim_time *)one, *(const sim_time *)other);
}

/* A measured distribution has its own values. Others are sampled, alike for every seed. */
static sim_time find_p99(const struct dist *dist) {
    enum { SAMPLES = 2000 };
    const uint32_t count = dist->kind == DIST_EMPIRICAL ? dist->count : dist_is_constant(dist) ? 1 : SAMPLES;
    sim_time *times = memory_new(count, sizeof *times);
    for (uint32_t i = 0; i < count; i++) {
        struct draw draw = draw_at(0, i);
        times[i] = dist->kind == DIST_EMPIRICAL ? (sim_time)dist->values[i] : dist_draw(dist, &draw);
    }
    qsort(times, count, sizeof *times, compare_times);
    const sim_time p99 = times[(uint64_t)(count - 1) * 99 / 100];
    free(times);
    return p99;
}

static void add_advised_sync(const struct run *run, uint32_t system) {
    const struct system_config *config = &run->scenario->systems[system];
    const struct product *product = system_product(run->scenario, config, nullptr);
    const sim_time p99 = product != nullptr && product->advised_sync > 0 ? find_p99(&config->disk_sync) : 0;
    if (p99 > 0 && p99 > product->advised_sync) {
        finding_add(run, (struct finding){.kind = FINDING_DISK_TOO_SLOW, .index = system, .time = p99});
    }
}

void detect_disks(const struct run *run, uint32_t system) {
    add_slow_syncs(run, system);
    add_advised_sync(run, system);
}
