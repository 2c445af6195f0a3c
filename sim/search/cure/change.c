#include "sim/search/cure/change.h"

#include "sim/analysis/design_facts.h"
#include "sim/base/units.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/cure/restate.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>

#define CLIENTS_SIZE 8.0 /* within a rank, the system's settings come first */
#define RANK_SIZE 100.0  /* more than the size of any single change */

/* ---- Values ---- */

int64_t change_round(int64_t value) {
    int64_t decade = 1;
    while (value / decade >= 10) {
        decade *= 10;
    }
    const double digits = (double)value / (double)decade;
    if (digits < 1.5) {
        return decade;
    }
    if (digits < 3.2) {
        return 2 * decade;
    }
    return digits < 7 ? 5 * decade : 10 * decade;
}

uint32_t change_ladder(int64_t value, int64_t values[LADDER_MOST]) {
    static const int64_t factors[] = {2, 5, 20, 100};
    uint32_t count = 0;
    for (size_t i = 0; i < sizeof factors / sizeof factors[0] && value > 0; i++) {
        if (value < INT64_MAX / 10 / factors[i]) {
            values[count++] = change_round(value * factors[i]);
        }
        if (value >= factors[i]) {
            values[count++] = change_round(value / factors[i]);
        }
    }
    assert(count <= LADDER_MOST);
    return count;
}

int64_t change_limit_value(const struct finding_limit *limit, int step) {
    static const int64_t factors[LIMIT_VALUES] = {1, 2, 5};
    assert(step < LIMIT_VALUES);
    return factors[step] * limit->helping;
}

/* Doublings, and the rest of the factor: a logarithm that is the same on every machine. */
double change_distance(int64_t from, int64_t to) {
    if (from <= 0 || to <= 0) {
        return 2; /* something is turned on or off */
    }
    double factor = from < to ? (double)to / (double)from : (double)from / (double)to, doublings = 0;
    for (; factor >= 2; factor /= 2) {
        doublings++;
    }
    return doublings + factor - 1;
}

const char *change_time(struct arena *arena, sim_time time) {
    char text[48];
    return arena_text(arena, units_write_duration(text, sizeof text, time));
}

const char *change_workload_path(struct arena *arena, const struct workload_config *workload) {
    return workload->name[0] == '\0' ? "workload" : arena_format(arena, "workloads.%s", workload->name);
}

/* ---- Lists ---- */

struct change change_of_system(struct arena *arena, const struct scenario *scenario, uint32_t system, const char *key,
                               const char *words) {
    const char *name = scenario->systems[system].name;
    const bool is_called = system == scenario->workloads[0].target;
    return (struct change){.words = is_called ? words : arena_format(arena, "%s: %s", name, words),
                           .products = "",
                           .family = arena_format(arena, "systems.%s.%s", name, key),
                           .system = system,
                           .rank = RANK_HARDWARE,
                           .is_likely = true};
}

void change_add_set(struct arena *arena, struct change *change, const char *set) {
    /* Copies of the change share the old list. */
    const char **sets = (const char **)arena_alloc(arena, (change->set_count + (size_t)1) * sizeof *sets);
    for (uint32_t i = 0; i < change->set_count; i++) {
        sets[i] = change->sets[i];
    }
    sets[change->set_count++] = set;
    change->sets = sets;
}

void changes_add(struct changes *changes, const struct change *change) {
    if (change->set_count == 0 || change->is_foreign) {
        return;
    }
    for (uint32_t i = 0; i < changes->count; i++) {
        if (text_is_same(changes->items[i].words, change->words)) {
            return;
        }
    }
    changes->items =
        arena_array_reserve(changes->arena, changes->items, changes->count, &changes->capacity, sizeof *change);
    struct change *added = &changes->items[changes->count++];
    *added = *change;
    added->steps = 1;
    added->products = change->products != NULL ? change->products : "";
}

bool change_comes_before(const struct change *one, const struct change *other) {
    if (one->steps != other->steps) {
        return one->steps < other->steps;
    }
    return one->rank != other->rank ? one->rank < other->rank : one->size < other->size;
}

bool change_overlaps(const struct change *one, const struct change *other) {
    for (uint32_t i = 0; i < one->set_count; i++) {
        for (uint32_t k = 0; k < other->set_count; k++) {
            if (strncmp(one->sets[i], other->sets[k], strcspn(one->sets[i], "=") + 1) == 0) {
                return true;
            }
        }
    }
    return false;
}

struct change change_join(struct arena *arena, const struct change *first, const struct change *second) {
    struct change both = *first;
    for (uint32_t i = 0; i < second->set_count; i++) {
        change_add_set(arena, &both, second->sets[i]);
    }
    for (uint32_t i = 0; i < second->half_count; i++) {
        both.halves[both.half_count++] = second->halves[i];
    }
    const bool has_two_names = first->products[0] != '\0' && second->products[0] != '\0';
    both.words = arena_format(arena, "%s, and %s", first->words, second->words);
    both.products = arena_format(arena, "%s%s%s", first->products, has_two_names ? "; " : "", second->products);
    const bool is_in_order = strcmp(first->family, second->family) < 0;
    both.family = arena_format(arena, "%s %s", is_in_order ? first->family : second->family,
                               is_in_order ? second->family : first->family);
    both.steps += second->steps;
    const struct change *major = first->rank > second->rank ? first : second, *minor = major == first ? second : first;
    const double weight =
        major->rank == RANK_HARDWARE ? RANK_SIZE * RANK_SIZE : 1; /* fewer machines, whatever the setting */
    both.rank = major->rank;
    both.size = weight * major->size + RANK_SIZE * (int)minor->rank + minor->size;
    both.needs = first->needs != NULL ? first->needs : second->needs;
    assert(first->delay == 0 && second->delay == 0);
    assert(both.steps <= CHANGE_MOST_STEPS);
    return both;
}

/* ---- Clients ---- */

struct callers {
    struct changes *changes;
    const struct workload_config *workload;
    const char *path;
    const cJSON *written;
};

static struct change change_clients(const struct callers *callers, const char *key, const char *value, double size) {
    struct arena *arena = callers->changes->arena;
    const char *name = callers->workload->name;
    const bool is_written =
        json_get(callers->written, arena_format(arena, "%.*s", (int)strcspn(key, "."), key)) != NULL;
    struct change change = {.words = arena_format(arena, "%s%s %s %s", name[0] != '\0' ? name : "clients'",
                                                  name[0] != '\0' ? ":" : "", key, value),
                            .family = arena_format(arena, "%s.%s", callers->path, key),
                            .system = callers->workload->target,
                            .size = CLIENTS_SIZE + size,
                            .is_likely = true,
                            .rank = is_written ? RANK_WRITTEN : RANK_CLIENTS};
    change_add_set(arena, &change, arena_format(arena, "%s=%s", change.family, value));
    return change;
}

static void add_of_clients(const struct callers *callers, const char *key, const char *value) {
    const struct change change = change_clients(callers, key, value, 1);
    changes_add(callers->changes, &change);
}

static void add_retries(const struct callers *callers) {
    enum { USUAL_ATTEMPTS = 3 };
    struct arena *arena = callers->changes->arena;
    const struct call_policy *policy = &callers->workload->policy;
    if (policy->retries.attempts > 1) {
        add_of_clients(callers, "retries.budget", "0.1");
        add_of_clients(callers, "retries.attempts", "1");
        add_of_clients(callers, "retries.attempts", "10");
    } else {
        struct change change = change_clients(callers, "retries.attempts", "3", 1);
        if (policy->retries.timeout == SIM_NEVER && policy->deadline != SIM_NEVER) {
            const char *timeout = change_time(arena, change_round(policy->deadline / (USUAL_ATTEMPTS + 1)));
            change_add_set(arena, &change, arena_format(arena, "%s.retries.timeout=%s", callers->path, timeout));
            change.words = arena_format(arena, "%s, timeout %s", change.words, timeout);
        }
        changes_add(callers->changes, &change);
    }
    int64_t times[LADDER_MOST];
    const uint32_t count = policy->retries.timeout != SIM_NEVER ? change_ladder(policy->retries.timeout, times) : 0;
    for (uint32_t i = 0; i < count; i++) {
        struct change change = change_clients(callers, "retries.timeout", change_time(arena, times[i]),
                                              change_distance(policy->retries.timeout, times[i]));
        change.halves[change.half_count++] =
            arena_format(arena, "%s=%s", change.family, change_time(arena, times[i] / 2));
        changes_add(callers->changes, &change);
    }
}

/* A longer deadline changes what counts as success. So it comes after the system's settings, and it never meets an
 * expectation. */
static void add_limit_of_clients(const struct callers *callers, const struct run_finding *finding) {
    struct arena *arena = callers->changes->arena;
    const char *key = finding->limit.parameter;
    const bool is_deadline = text_is_same(key, "deadline"), is_count = text_is_same(key, "retries.attempts");
    for (int step = 0; step < LIMIT_VALUES && !(is_deadline && finding->fact.kind == FINDING_VIOLATED); step++) {
        const int64_t value = change_limit_value(&finding->limit, step);
        const char *text = is_count ? arena_format(arena, "%lld", (long long)value) : change_time(arena, value);
        struct change change = change_clients(callers, key, text, step);
        change.is_of_limit = true;
        if (!is_deadline && change.rank == RANK_WRITTEN) {
            change.rank = RANK_LIMIT;
        } else {
            change.rank = RANK_CLIENTS;
        }
        if (!is_count) {
            change.halves[change.half_count++] =
                arena_format(arena, "%s=%s", change.family, change_time(arena, value / 2));
        }
        changes_add(callers->changes, &change);
    }
}

/* The messages of a batch wait for each other while their timeout runs. More consumers are more machines. */
static void add_consumers(const struct callers *callers) {
    struct arena *arena = callers->changes->arena;
    const struct consumers_config *consumers = &callers->workload->consumers;
    for (uint32_t batch = consumers->batch / 2; batch > 0; batch = batch > 1 && batch < 4 ? 1 : batch / 4) {
        const struct change change = change_clients(callers, "batch", arena_format(arena, "%u", batch),
                                                    change_distance(consumers->batch, batch));
        changes_add(callers->changes, &change);
    }
    for (uint32_t times = 2; times <= 8; times *= 2) {
        struct change change =
            change_clients(callers, "consumers", arena_format(arena, "%u", times * consumers->count), times);
        change.rank = RANK_HARDWARE;
        change.size = (double)times / 8;
        changes_add(callers->changes, &change);
    }
}

/* Retries that were filled in suit the network already. `finding` is NULL unless it names a limit of these clients. */
static void add_clients(struct changes *changes, const struct workload_config *workload, const cJSON *written,
                        const struct run_finding *finding) {
    const struct callers callers = {changes, workload, change_workload_path(changes->arena, workload), written};
    if (finding != NULL) {
        add_limit_of_clients(&callers, finding);
    }
    if (json_get(written, "retries") != NULL || workload->policy.retries.attempts == 1) {
        add_retries(&callers);
    }
    if (workload->consumers.count > 0) { /* a broker's own protocol finds its nodes */
        add_consumers(&callers);
        return;
    }
    if (workload->policy.route != ROUTE_NEAREST) {
        add_of_clients(&callers, "route", "nearest");
    }
    if (workload->policy.route != ROUTE_LEADER) {
        add_of_clients(&callers, "route", "leader");
    }
    if (workload->policy.avoid_down == 0) {
        add_of_clients(&callers, "avoid_down", "1s");
    }
    if (workload->policy.avoid_after > SIM_SECOND) {
        add_of_clients(&callers, "avoid_after", "1s");
    }
    if (workload->policy.local_only) {
        add_of_clients(&callers, "local_only", "false");
    }
}

/* Two findings are about the election timeout. A heartbeat can wait for a few syncs in a row. */
static struct finding_limit limit_of_stalls(const struct scenario *scenario, const struct run_finding *finding) {
    const double syncs = 4;
    struct finding_limit limit = finding->limit;
    const bool is_of_timeout = finding->fact.kind == FINDING_SLOW_SYNCS ||
                               (finding->fact.kind == FINDING_NEEDLESS_FAILOVER && limit.helping == 0);
    for (uint32_t i = 0; i < scenario->system_count && is_of_timeout; i++) {
        const struct system_config *system = &scenario->systems[i];
        const struct model_trait *trait = traits_next(
            &(struct traits){.model = system->model, .params = system->params}, TRAIT_ELECTION_TIMEOUT, NULL);
        if (trait != NULL && i == finding->fact.index) {
            const double stall = fmin(syncs * slow_disk_factor(scenario, system) * dist_mean(&system->disk_sync),
                                      (double)scenario->duration);
            limit = (struct finding_limit){
                .owner = i, .helping = change_round((int64_t)fmax(stall, 2 * (double)least_election_timeout(system)))};
            snprintf(limit.parameter, sizeof limit.parameter, "%s", trait->parameter);
        }
    }
    return limit;
}

void changes_add_all(struct changes *changes, const struct scenario *scenario, const struct run_finding *finding) {
    const struct finding_limit named = limit_of_stalls(scenario, finding), *limit = named.helping > 0 ? &named : NULL;
    cJSON *written = cJSON_Parse(scenario->designs.written);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const bool has_limit = limit != NULL && !limit->is_of_clients && limit->owner == i;
        changes_add_parameters(changes, scenario, i, json_get(json_get(written, "systems"), scenario->systems[i].name),
                               has_limit ? limit : NULL);
        changes_add_machines(changes, scenario, i);
        changes_add_devices(changes, scenario, i);
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const bool has_limit = limit != NULL && limit->is_of_clients && limit->owner == i;
        add_clients(changes, &scenario->workloads[i], cJSON_GetArrayItem(json_get(written, "workloads"), (int)i),
                    has_limit ? finding : NULL);
    }
    if (finding->fact.kind == FINDING_SLOW_SYNCS) {
        changes_add_new_disks(changes, scenario);
    }
    restate_changes(changes, scenario);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        changes_add_of_product(changes, scenario, i);
    }
    cJSON_Delete(written);
}
