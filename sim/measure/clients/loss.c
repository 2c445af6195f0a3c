#include "sim/measure/clients/loss.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/measure/value.h"

#include <assert.h>
#include <stdlib.h>

sim_time loss_moment(const struct measures *measures) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < measures->evidence.occurrence_count; i++) {
        const sim_time start = measures->evidence.occurrences[i].start;
        first = start < first ? start : first;
    }
    return first;
}

static void add_lost(struct loss_damage *damage, const struct operation *write, sim_time loss) {
    const sim_time age = write->completed < loss ? loss - write->completed : 1;
    damage->age = age > damage->age ? age : damage->age;
    damage->writes++;
}

static bool has_live_node(const struct cluster *cluster, uint32_t system) {
    const struct system_config *config = cluster_system(cluster, system);
    for (uint32_t i = 0; i < config->nodes - config->client_nodes; i++) {
        if (cluster_is_up(cluster, config->first_node + i)) {
            return true;
        }
    }
    return false;
}

/* A model without `peek` cannot tell which of its nodes have a key. */
static bool is_bare(const struct measures *measures, const struct finals *finals, const struct key_history *key,
                    int64_t *values) {
    const uint32_t home = cluster_home(measures->cluster, key->system, key->key);
    if (home == UINT32_MAX) {
        return false;
    }
    return !has_live_node(measures->cluster, home) ||
           (cluster_system(measures->cluster, home)->model->peek != NULL &&
            finals->of(finals->context, key->system, key->key, false, values) == 0);
}

static void add_keys(const struct measures *measures, sim_time loss, struct loss_damage *damage) {
    const struct finals finals = final_values(measures);
    const struct key_histories *keys = lazy_key_histories(measures);
    int64_t *values = memory_new(finals.most, sizeof *values);
    for (const struct key_history *it = keys->items; it < keys->items + keys->count; it++) {
        if (it->acked_count == 0) {
            continue;
        }
        damage->keys++;
        const uint32_t count = finals.of(finals.context, it->system, it->key, true, values);
        damage->is_known &= count > 0;
        damage->bare_keys += (count == 0 || values[0] == 0) && is_bare(measures, &finals, it, values);
    }
    free(values);
    const struct window always = {NULL, &(struct interval){0, SIM_NEVER}, 1};
    const struct filter all = {&measures->evidence, &always, FILTER_ANY, FILTER_ANY, FILTER_ANY};
    const struct lost_list *lost = lazy_lost(measures, &all);
    for (uint32_t i = 0; i < lost->count; i++) {
        add_lost(damage, &measures->evidence.history->operations[lost->writes[i]], loss);
    }
    struct remains remains;
    const bool is_judged = damage->keys > 0 && lost_writes(&all, keys, &finals, &remains);
    if (is_judged && remains.wrong > lost->count) { /* a counter does not show which increments it lacks */
        damage->writes = remains.wrong;
        damage->is_known = false;
    }
    damage->is_known &= is_judged || damage->keys == 0;
}

static struct loss_damage find_damage(const struct measures *measures) {
    const sim_time loss = loss_moment(measures);
    struct loss_damage damage = {.is_known = loss != SIM_NEVER};
    if (!damage.is_known) {
        return damage;
    }
    add_keys(measures, loss, &damage);
    const bool has_written_keys = damage.keys > 0;
    const struct measures_config *config = measures->evidence.config;
    for (uint32_t i = 0; i < config->workload_count; i++) {
        if (workload_has_messages(&config->workloads[i])) { /* its topic counts as a key */
            damage.keys++;
            damage.bare_keys += !has_live_node(measures->cluster, evidence_keeper_of(&measures->evidence, i));
        }
    }
    const struct messages *messages = measures_messages(measures);
    for (const struct message_fate *it = messages->fates; it < messages->fates + messages->count; it++) {
        if (it->state == MESSAGE_LOST) {
            add_lost(&damage, &measures->evidence.history->operations[it->sent], loss);
        }
        damage.is_known &= it->state != MESSAGE_UNCLEAR;
    }
    damage.is_known &= has_written_keys || messages->count > 0;
    assert(damage.bare_keys <= damage.keys);
    return damage;
}

struct loss_damage loss_damage(const struct measures *measures) {
    if (!measures->lazy->has_damage) {
        measures->lazy->damage = find_damage(measures);
        measures->lazy->has_damage = true;
    }
    return measures->lazy->damage;
}

bool value_rpo(const struct query *query, double *value) {
    const struct loss_damage damage = loss_damage(query->measures);
    *value = (double)damage.age / 1e9;
    return query->is_all && damage.is_known && damage.bare_keys == 0;
}

static int compare_keys(const void *one, const void *other) {
    return compare_unsigned(*(const uint64_t *)one, *(const uint64_t *)other);
}

bool loss_is_overwritten(const struct measures *measures) {
    const struct history *history = measures->evidence.history;
    const sim_time loss = loss_moment(measures);
    uint64_t *keys = memory_new(history->count + (size_t)1, sizeof *keys);
    uint32_t count = 0, next = 0;
    for (; next < history->count && history->operations[next].invoked < loss; next++) {
        keys[count] = history->operations[next].key;
        count += !operation_kinds[history->operations[next].kind].reads;
    }
    qsort(keys, count, sizeof *keys, compare_keys);
    bool is = false;
    for (const struct operation *it = history->operations + next; it < history->operations + history->count && !is;
         it++) {
        is = !operation_kinds[it->kind].reads && bsearch(&it->key, keys, count, sizeof *keys, compare_keys) != NULL;
    }
    free(keys);
    return is;
}
