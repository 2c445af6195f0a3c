#include "sim/report/causes/skew_words.h"

#include "sim/diagnose/blame.h"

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

struct phrase skew_words(const struct run *run, uint32_t system) {
    const struct system_config *config = &run->scenario->systems[system];
    const sim_time skew = largest_skew(run, config);
    const double lost = skew > 0 ? run_lost_writes(run) : 0;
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
