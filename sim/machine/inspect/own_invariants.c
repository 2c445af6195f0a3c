#include "sim/machine/inspect/own_invariants.h"

#include "sim/base/hash.h"
#include "sim/base/visible.h"
#include "sim/machine/internal.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

/* Keys in the order of their first appearance, with an index by open addressing. */
struct key_set {
    uint64_t *keys;
    uint32_t *places; /* the number of a key, plus 1; 0: free */
    uint32_t count, capacity, place_count;
};

/* An invariant's memories, by the number of the key; with `ignores_key` there is one. */
struct own_memories {
    void **of_key; /* NULL: none yet */
    uint32_t capacity;
};

enum own_moment { AFTER_STEP, AFTER_CRASH, AT_END };

struct own_invariants {
    struct own_system {
        struct own_verdict *verdicts;  /* by invariant */
        struct own_memories *memories; /* likewise */
        uint32_t started;              /* so many nodes, from the first one on, have started */
        struct key_set keys;           /* of all its steps so far */
    } * systems;
    uint64_t *step_keys;
    uint32_t step_key_count, step_key_capacity;
};

struct observer {
    struct node *node; /* that has taken the step */
    uint32_t invariant;
    bool has_key;
    uint64_t key;
    const bool *is_harmed; /* by node, at the end of a run; else NULL */
    bool *has_looked;      /* the check has got the state of a node; nullptr for node_violate */
};

static uint32_t count_invariants(const struct model *model) {
    uint32_t count = 0;
    while (model->invariants != NULL && model->invariants[count].name != NULL) {
        count++;
    }
    return count;
}

/* The count, if there is none of this name. */
static uint32_t find_invariant(const struct model *model, const char *name) {
    const uint32_t count = count_invariants(model);
    uint32_t index = 0;
    while (index < count && !text_is_same(model->invariants[index].name, name)) {
        index++;
    }
    return index;
}

void own_invariants_init(struct cluster *cluster) {
    for (uint32_t s = 0; s < cluster->config->system_count; s++) {
        const uint32_t count = count_invariants(cluster->config->systems[s].model);
        if (count == 0) {
            continue;
        }
        if (cluster->own_invariants == NULL) {
            cluster->own_invariants = arena_alloc(cluster->arena, sizeof *cluster->own_invariants);
            cluster->own_invariants->systems =
                arena_alloc(cluster->arena, cluster->config->system_count * sizeof(struct own_system));
            cluster->marks_steps = true;
        }
        cluster->own_invariants->systems[s].verdicts = arena_alloc(cluster->arena, count * sizeof(struct own_verdict));
        cluster->own_invariants->systems[s].memories = arena_alloc(cluster->arena, count * sizeof(struct own_memories));
    }
}

const struct own_verdict *cluster_own_verdict(const struct cluster *cluster, uint32_t system, const char *invariant) {
    const struct model *model = cluster->config->systems[system].model;
    const uint32_t index = find_invariant(model, invariant);
    return index < count_invariants(model) ? &cluster->own_invariants->systems[system].verdicts[index] : NULL;
}

/* ---- Keys ---- */

static uint32_t *place_of_key(const struct key_set *set, uint64_t key) {
    uint32_t at = (uint32_t)hash_mix(key) & (set->place_count - 1);
    while (set->places[at] != 0 && set->keys[set->places[at] - 1] != key) {
        at = (at + 1) & (set->place_count - 1);
    }
    return &set->places[at];
}

static void key_set_add(struct arena *arena, struct key_set *set, uint64_t key) {
    if (2 * set->count >= set->place_count) {
        arena_free(arena, set->places, set->place_count * sizeof *set->places);
        set->place_count = set->place_count == 0 ? 16 : 2 * set->place_count;
        set->places = arena_alloc(arena, set->place_count * sizeof *set->places);
        for (uint32_t i = 0; i < set->count; i++) {
            *place_of_key(set, set->keys[i]) = i + 1;
        }
    }
    uint32_t *place = place_of_key(set, key);
    if (*place == 0) {
        set->keys = arena_array_reserve(arena, set->keys, set->count, &set->capacity, sizeof *set->keys);
        set->keys[set->count++] = key;
        *place = set->count;
    }
}

void own_invariants_add_key(struct node *node, uint64_t key) {
    struct own_invariants *all = node->cluster->own_invariants;
    struct own_system *system = &all->systems[node->system_index];
    if (system->verdicts == NULL || (all->step_key_count > 0 && all->step_keys[all->step_key_count - 1] == key)) {
        return;
    }
    key_set_add(node->cluster->arena, &system->keys, key);
    all->step_keys = arena_array_reserve(node->cluster->arena, all->step_keys, all->step_key_count,
                                         &all->step_key_capacity, sizeof *all->step_keys);
    all->step_keys[all->step_key_count++] = key;
}

/* ---- Judging ---- */

/* A node that has lost power before it could start is not waited for. */
static bool has_system_started(const struct node *node, struct own_system *system) {
    for (; system->started < node->system->nodes; system->started++) {
        const struct node *next = cluster_node(node->cluster, node_peer(node, system->started));
        if (next->boots == 0 && !next->is_dark) {
            return false;
        }
    }
    return true;
}

static bool runs_at(const struct model_invariant *invariant, enum own_moment moment) {
    if (invariant->runs_at_end) {
        return moment == AT_END;
    }
    return moment == AFTER_STEP || (moment == AFTER_CRASH && invariant->runs_after_crash);
}

static void judge_invariants(struct node *node, enum own_moment moment, const bool *is_harmed) {
    struct own_invariants *all = node->cluster->own_invariants;
    struct own_system *system = &all->systems[node->system_index];
    const struct model_invariant *invariants = node->system->model->invariants;
    const uint64_t *keys = all->step_key_count > 0 ? all->step_keys : system->keys.keys;
    const uint32_t key_count = all->step_key_count > 0 ? all->step_key_count : system->keys.count;
    const bool is_judged = system->verdicts != NULL && has_system_started(node, system);
    for (uint32_t i = 0; is_judged && invariants[i].name != NULL; i++) {
        if (!runs_at(&invariants[i], moment)) {
            continue;
        }
        struct own_verdict *verdict = &system->verdicts[i];
        bool has_looked = false;
        struct observer observer = {.node = node,
                                    .invariant = i,
                                    .has_key = !invariants[i].ignores_key,
                                    .is_harmed = is_harmed,
                                    .has_looked = &has_looked};
        const uint32_t count = observer.has_key ? key_count : 1;
        node_enter(node, "invariants", invariants[i].name);
        for (uint32_t k = 0; k < count && invariants[i].check != NULL && verdict->problem == NULL; k++) {
            observer.key = observer.has_key ? keys[k] : 0;
            invariants[i].check(&observer, observer.key);
        }
        node_leave(node);
        verdict->steps += has_looked || invariants[i].check == NULL;
    }
    all->step_key_count = 0;
}

void own_invariants_judge(struct node *node) {
    judge_invariants(node, AFTER_STEP, NULL);
}

void own_invariants_judge_crash(struct node *node) {
    judge_invariants(node, AFTER_CRASH, NULL);
}

void cluster_judge_own_at_end(struct cluster *cluster, const bool *is_harmed) {
    for (uint32_t s = 0; cluster->own_invariants != NULL && s < cluster->config->system_count; s++) {
        judge_invariants(cluster_node(cluster, cluster->config->systems[s].first_node), AT_END, is_harmed);
    }
}

/* ---- Memories ---- */

void *observer_memory(struct observer *all) {
    struct cluster *cluster = all->node->cluster;
    struct own_system *system = &cluster->own_invariants->systems[all->node->system_index];
    struct own_memories *memories = &system->memories[all->invariant];
    const size_t bytes = all->node->system->model->invariants[all->invariant].memory_bytes;
    if (bytes == 0) {
        node_refuse(all->node, "observer_memory", "an invariant that needs memory_bytes of at least", 1, 0);
    }
    const uint32_t number = all->has_key ? *place_of_key(&system->keys, all->key) - 1 : 0;
    while (number >= memories->capacity) {
        memories->of_key = (void **)arena_array_reserve(cluster->arena, (void *)memories->of_key, memories->capacity,
                                                        &memories->capacity, sizeof(void *));
    }
    if (memories->of_key[number] == NULL) {
        memories->of_key[number] = arena_alloc(cluster->arena, bytes);
    }
    return memories->of_key[number];
}

static uint64_t digest_memories(const struct own_system *system, const struct model_invariant *invariant,
                                const struct own_memories *memories) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < memories->capacity; i++) {
        if (memories->of_key[i] != NULL) {
            const uint64_t key = invariant->ignores_key ? 0 : system->keys.keys[i];
            sum += hash_add(hash_bytes(memories->of_key[i], invariant->memory_bytes), key);
        }
    }
    return sum;
}

uint64_t cluster_digest_own_memories(const struct cluster *cluster) {
    uint64_t hash = 0;
    for (uint32_t s = 0; cluster->own_invariants != NULL && s < cluster->config->system_count; s++) {
        const struct own_system *system = &cluster->own_invariants->systems[s];
        const struct model_invariant *invariants = cluster->config->systems[s].model->invariants;
        for (uint32_t i = 0; system->verdicts != NULL && invariants[i].name != NULL; i++) {
            if (invariants[i].memory_bytes > 0) {
                hash = hash_add(hash, digest_memories(system, &invariants[i], &system->memories[i]));
            }
        }
    }
    return hash;
}

/* ---- What an invariant sees and says ---- */

size_t observer_count(const struct observer *all) {
    return all->node->system->nodes;
}

static const struct node *node_seen_by(const struct observer *all, const char *call, size_t index) {
    if (index >= observer_count(all)) {
        node_refuse(all->node, call, "node", index, observer_count(all));
    }
    return cluster_node(all->node->cluster, node_peer(all->node, index));
}

const void *observer_state(const struct observer *all, size_t index) {
    const struct node *node = node_seen_by(all, "observer_state", index);
    const bool is_harmed = all->is_harmed != NULL && all->is_harmed[node->id];
    *all->has_looked |= node->is_up && !is_harmed;
    return node->is_up && !is_harmed ? node->state : NULL;
}

const char *observer_name(const struct observer *all, size_t index) {
    return cluster_name(all->node->cluster, node_seen_by(all, "observer_name", index)->id);
}

const void *observer_params(const struct observer *all) {
    return node_params(all->node);
}

/* Not inlined, so that a debugger can stop here. */
static SELDOM __attribute__((format(printf, 2, 0))) void violate_own(const struct observer *observer,
                                                                     const char *format, va_list arguments) {
    const struct node *node = observer->node;
    struct cluster *cluster = node->cluster;
    struct own_verdict *verdict = &cluster->own_invariants->systems[node->system_index].verdicts[observer->invariant];
    if (verdict->problem != NULL) {
        return;
    }
    char text[400];
    vsnprintf(text, sizeof text, format, arguments);
    visible_make_line(text, strlen(text));
    *verdict = (struct own_verdict){.steps = verdict->steps + 1,
                                    .problem = arena_text(cluster->arena, text),
                                    .at = world_now(cluster->world),
                                    .node = node->id,
                                    .has_key = observer->has_key,
                                    .key = observer->key};
    const char *name = node->system->model->invariants[observer->invariant].name;
    node_note(node, "violates %s", name);
    cluster_tell_violation(cluster, name);
}

void observer_violate(struct observer *all, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    violate_own(all, format, arguments);
    va_end(arguments);
}

static _Noreturn void refuse_name(const struct node *node, const char *call, const char *name, const char *table) {
    fprintf(stderr, "spacelike: the model %s calls %s with \"%s\", which its table `%s` does not list\n",
            node->system->model->name, call, name, table);
    abort();
}

void node_violate(struct node *node, const char *invariant, const char *format, ...) {
    const struct own_invariants *all = node->cluster->own_invariants;
    struct observer observer = {.node = node, .invariant = find_invariant(node->system->model, invariant)};
    if (observer.invariant == count_invariants(node->system->model)) {
        refuse_name(node, "node_violate", invariant, "invariants");
    }
    observer.has_key = all->step_key_count == 1;
    observer.key = observer.has_key ? all->step_keys[0] : 0;
    va_list arguments;
    va_start(arguments, format);
    violate_own(&observer, format, arguments);
    va_end(arguments);
}

/* ---- Rare states ---- */

void node_reached(struct node *node, const char *state) {
    struct cluster *cluster = node->cluster;
    const char *const *names = node->system->model->rare_states;
    uint32_t index = 0;
    while (names != NULL && names[index] != NULL && !text_is_same(names[index], state)) {
        index++;
    }
    if (names == NULL || names[index] == NULL) {
        refuse_name(node, "node_reached", state, "rare_states");
    }
    if (cluster->rare_counts == NULL) {
        cluster->rare_counts = arena_alloc(cluster->arena, cluster->config->system_count * sizeof(uint64_t *));
    }
    if (cluster->rare_counts[node->system_index] == NULL) {
        uint32_t count = index;
        while (names[count] != NULL) {
            count++;
        }
        cluster->rare_counts[node->system_index] = arena_alloc(cluster->arena, count * sizeof(uint64_t));
    }
    cluster->rare_counts[node->system_index][index]++;
    node_note(node, "rare: %s", state);
}

uint64_t cluster_rare_count(const struct cluster *cluster, uint32_t system, uint32_t state) {
    const bool has_counts = cluster->rare_counts != NULL && cluster->rare_counts[system] != NULL;
    return has_counts ? cluster->rare_counts[system][state] : 0;
}

uint64_t cluster_forgotten_requests(const struct cluster *cluster) {
    return cluster->forgotten_requests;
}
