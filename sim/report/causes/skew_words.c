#include "sim/report/causes/skew_words.h"

#include "sim/base/memory.h"
#include "sim/scenario/derive.h"

#include <stdlib.h>

static double measure_lost_writes(const struct run_symptom *symptom, const struct run *run) {
    (void)symptom;
    double lost = 0;
    return measures_value(run->measures, "write.lost", measures_find_window(run->measures, "all"), &lost) ? lost : 0;
}

static sim_time skew_at(const struct run *run, const struct system_config *system, sim_time at) {
    sim_time earliest = SIM_NEVER, latest = -SIM_NEVER;
    for (uint32_t i = 0; i < system->nodes; i++) {
        const sim_time wall = cluster_wall_at(run->cluster, system->first_node + i, at);
        earliest = wall < earliest ? wall : earliest;
        latest = wall > latest ? wall : latest;
    }
    return latest - earliest;
}

static sim_time largest_skew(const struct run *run, const struct system_config *system) {
    enum { LOOKS = 50 };
    sim_time largest = 0;
    for (sim_time look = 1; look <= LOOKS; look++) {
        const sim_time skew = skew_at(run, system, run->ended / LOOKS * look);
        largest = skew > largest ? skew : largest;
    }
    return largest;
}

static enum blame blame_clocks(const struct run *run, uint32_t system, double lost, double *remaining) {
    const struct scenario *scenario = run->scenario;
    bool *keeps = memory_new(scenario->fault_count, sizeof *keeps);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        keeps[i] = scenario->faults[i].kind != FAULT_CLOCK_JUMP && scenario->faults[i].kind != FAULT_CLOCK_DRIFT;
    }
    struct scenario *equal = derive_with_faults(scenario, keeps);
    struct system_config *systems = arena_alloc(&equal->arena, scenario->system_count * sizeof *systems);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        systems[i] = scenario->systems[i];
    }
    systems[system].clock_offsets = NULL;
    systems[system].clock_drifts = NULL;
    equal->systems = systems;
    const struct run_symptom symptom = {.measure = measure_lost_writes, .amount = lost};
    const enum blame blame = retrial_blame(run, equal, &symptom, remaining);
    scenario_free(equal);
    free(keeps);
    return blame;
}

struct phrase skew_words(const struct run *run, uint32_t system) {
    const struct system_config *config = &run->scenario->systems[system];
    const sim_time skew = largest_skew(run, config);
    const double lost = skew > 0 ? measure_lost_writes(NULL, run) : 0;
    double remaining = 0;
    const enum blame blame = lost > 0 ? blame_clocks(run, system, lost, &remaining) : BLAME_INNOCENT;
    if (blame == BLAME_INNOCENT) {
        return phrase_of("%s", "");
    }
    const struct phrase loss =
        phrase_fill("{} acknowledged {write is|writes are} lost", phrase_count(lost).text, lost == 1, "");
    const struct phrase clocks = phrase_of("clocks of %s differ by up to %s", config->name, phrase_time(skew).text);
    if (blame == BLAME_UNPROVEN) {
        return phrase_of("%s. The %s.", loss.text, clocks.text);
    }
    return phrase_of("%s, because the %s. With equal clocks, %s.", loss.text, clocks.text,
                     remaining > 0 ? phrase_fill("{} {is|are}", phrase_count(remaining).text, remaining == 1, "").text
                                   : "none is");
}
