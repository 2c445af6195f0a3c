/* Finds out whether slow syncs cause elections, by repeating the run with syncs that take no time. */
#include "sim/account/findings/detectors.h"

#include "sim/account/design_facts.h"
#include "sim/base/memory.h"
#include "sim/run/retrial.h"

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

static double measure_elections(const struct run_symptom *symptom, const struct run *run) {
    return retrial_leader_changes(run, *(const uint32_t *)symptom->context);
}

struct phrase slow_sync_words(const struct run *run, uint32_t system) {
    const double syncs_in_a_row = 3; /* a write can wait for others */
    const struct scenario *scenario = run->scenario;
    const struct system_config *config = &scenario->systems[system];
    const sim_time timeout = least_election_timeout(config);
    const double longest_wait = syncs_in_a_row * slow_disk_factor(scenario) * estimate_longest(&config->disk_sync);
    if (timeout == 0 || longest_wait < (double)timeout || run->was_stopped) {
        return (struct phrase){""};
    }
    struct system_config *systems = memory_new(scenario->system_count, sizeof *systems);
    memcpy(systems, scenario->systems, scenario->system_count * sizeof *systems);
    systems[system].disk_sync = dist_constant(0);
    struct scenario fast = *scenario;
    fast.systems = systems;
    struct retrials retrials = retrials_of(run);
    const struct run_symptom symptom = {
        .measure = measure_elections, .context = &system, .amount = retrial_leader_changes(run, system)};
    double remaining = 0;
    const enum blame blame = retrial_blame(&retrials, &fast, &symptom, &remaining);
    free(systems);
    if (blame != BLAME_GUILTY) {
        return (struct phrase){""};
    }
    return phrase_of("the disks of %s cause elections, because waits for syncs outlast the election timeout of %s: "
                     "the run has %.0f, and with fast disks %s",
                     config->name, phrase_time(timeout).text, symptom.amount,
                     remaining > 0 ? phrase_count(remaining).text : "none");
}
