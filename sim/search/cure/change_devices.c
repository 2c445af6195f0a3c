/* Changes of a system's disks and ports. The slowest device that is enough comes first, so a cure says how fast it must
 * be. */
#include "sim/search/cure/change.h"

#include "sim/analysis/design_facts.h"

#include <math.h>

/* About the best that one can buy. */
#define FASTEST_SYNC (SIM_MILLISECOND / 10)
#define FASTEST_DISK 5e9  /* bytes a second */
#define FASTEST_PORT 1e11 /* bits a second */
/* A disk that is this good is only suspected under a fault that slows it. */
#define GOOD_SYNC SIM_MILLISECOND
#define GOOD_DISK 5e8

enum { MOST_SPEEDS = 10 };

struct devices {
    struct changes *changes;
    const struct scenario *scenario;
    uint32_t system;
};

static struct change set_key(const struct devices *devices, const char *key, const char *value) {
    struct arena *arena = devices->changes->arena;
    struct change change =
        change_of_system(arena, devices->scenario, devices->system, key, arena_format(arena, "%s %s", key, value));
    change_add_set(arena, &change, arena_format(arena, "%s=%s", change.family, value));
    return change;
}

/* Any of them is a smaller change than another node. */
static void add_speed(const struct devices *devices, struct change change, const char *needs, int step) {
    change.needs = needs;
    change.size = (double)step / MOST_SPEEDS / 2;
    changes_add(devices->changes, &change);
}

/* Constant times below the mean, so the new disk has no slow outliers either. */
static void add_syncs(const struct devices *devices) {
    struct arena *arena = devices->changes->arena;
    const struct system_config *system = &devices->scenario->systems[devices->system];
    const double factor = slow_disk_factor(devices->scenario, system);
    const sim_time mean = (sim_time)fmin(dist_mean(&system->disk_sync), SIM_SECOND);
    if (mean <= GOOD_SYNC && factor <= 1) {
        return;
    }
    sim_time time = change_round(mean) < mean ? change_round(mean) : change_round(change_round(mean) / 2);
    for (int step = 0; step < MOST_SPEEDS && time >= FASTEST_SYNC; step++, time = change_round(time / 2)) {
        const char *needs = arena_format(arena, "It needs faster disks for %s: at most %s for every sync", system->name,
                                         phrase_time(time).text);
        if (factor > 1) {
            needs = arena_format(arena, "%s, and %s while the fault slows them", needs,
                                 phrase_seconds(factor * (double)time / 1e9).text);
        }
        add_speed(devices, set_key(devices, "disk.sync", change_time(arena, time)), needs, step);
    }
}

/* `now` and `most` are in `unit`. 0 is unlimited. */
static void add_rates(const struct devices *devices, const char *key, const char *noun, const char *unit, double now,
                      double most) {
    static const char *const prefixes[] = {"", "k", "M", "G"};
    struct arena *arena = devices->changes->arena;
    if (now < 1 || now >= most) {
        return;
    }
    int64_t rate = change_round((int64_t)(2 * now));
    for (int step = 0; step < MOST_SPEEDS && (double)rate <= most; step++, rate = change_round(2 * rate)) {
        long long digits = rate;
        size_t prefix = 0;
        for (; digits >= 1000 && prefix + 1 < sizeof prefixes / sizeof prefixes[0]; prefix++) {
            digits /= 1000;
        }
        add_speed(devices, set_key(devices, key, arena_format(arena, "%lld%s%s", digits, prefixes[prefix], unit)),
                  arena_format(arena, "It needs %s of %lld %s%s for %s", noun, digits, prefixes[prefix], unit,
                               devices->scenario->systems[devices->system].name),
                  step);
    }
}

void changes_add_devices(struct changes *changes, const struct scenario *scenario, uint32_t system) {
    const struct devices devices = {changes, scenario, system};
    const struct system_config *config = &scenario->systems[system];
    const double port =
        config->port_bits_per_second > 0 ? config->port_bits_per_second : scenario->network.base.bits_per_second;
    add_syncs(&devices);
    add_rates(&devices, "bandwidth", "ports", "bit/s", port, FASTEST_PORT);
    if (config->disk_bits_per_second / 8 < GOOD_DISK) {
        add_rates(&devices, "disk.throughput", "disks", "B/s", config->disk_bits_per_second / 8, FASTEST_DISK);
    }
    if (config->disk_delay > 0) {
        struct change change = set_key(&devices, "disk.when", "always");
        change.rank = RANK_MAIN;
        change.is_switch = true;
        changes_add(changes, &change);
    }
}

void changes_add_new_disks(struct changes *changes, const struct scenario *scenario) {
    const char *kind = fault_kind_name(FAULT_SLOW_DISK);
    struct change change = {.words = "disks without the stall",
                            .family = "faults",
                            .system = scenario->workloads[0].target,
                            .needs = "It needs disks that never stall: the fault no longer slows them",
                            .rank = RANK_HARDWARE,
                            .size = 1,
                            .is_likely = true,
                            .ends_stall = true};
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_SLOW_DISK && scenario->faults[i].sync > 0) {
            change_add_set(changes->arena, &change, arena_format(changes->arena, "faults.%u.%s.sync=null", i, kind));
        }
        if (scenario->faults[i].kind == FAULT_SLOW_DISK) {
            change_add_set(changes->arena, &change, arena_format(changes->arena, "faults.%u.%s.times=1", i, kind));
        }
    }
    if (change.set_count > 0 && !finding_list_has(&scenario->allowed, FINDING_IDLE_FAULT)) {
        const char *names = "";
        for (uint32_t i = 0; i < scenario->allowed.count; i++) {
            names = arena_format(changes->arena, "%s\"%s\",", names, finding_kinds[scenario->allowed.kinds[i]].name);
        }
        change_add_set(changes->arena, &change, arena_format(changes->arena, "allow=[%s\"idle-fault\"]", names));
    }
    changes_add(changes, &change);
}
