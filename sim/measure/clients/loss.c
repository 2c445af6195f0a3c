#include "sim/measure/clients/loss.h"

#include "sim/base/memory.h"
#include "sim/load/quota.h"
#include "sim/measure/value.h"

#include <assert.h>
#include <stdlib.h>

#define OVERDUE_BY SIM_SECOND

sim_time loss_moment(const struct measures *measures) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < measures->evidence.occurrence_count; i++) {
        const sim_time start = measures->evidence.occurrences[i].start;
        first = start < first ? start : first;
    }
    return first;
}

/* ---- Recovery ---- */

struct request_group {
    uint32_t workload, kind, place, home;
    sim_time normal_sum; /* of the latencies before the loss */
    uint32_t normal_count;
    uint32_t asked, troubled; /* since the loss */
    sim_time longest_delay;   /* of a request, beyond what is normal */
    sim_time served_at;       /* the first success since the last trouble; SIM_NEVER: there is none */
};

struct request_groups {
    struct request_group *items;
    uint32_t count, capacity;
};

static struct request_group *find_group(struct request_groups *groups, struct request_group wanted) {
    for (struct request_group *it = groups->items; it < groups->items + groups->count; it++) {
        if (it->place == wanted.place && it->home == wanted.home && it->kind == wanted.kind &&
            it->workload == wanted.workload) {
            return it;
        }
    }
    groups->items = memory_reserve(groups->items, groups->count, &groups->capacity, sizeof *groups->items);
    groups->items[groups->count] = wanted;
    return &groups->items[groups->count++];
}

static bool is_isolated(const struct cluster_config *config, uint32_t place) {
    for (const struct fault_config *it = config->faults; it < config->faults + config->fault_count; it++) {
        const bool isolates = it->kind == FAULT_PARTITION && it->form == PARTITION_ISOLATE && it->length == SIM_NEVER;
        for (uint32_t i = 0; isolates && i < it->groups[0].count; i++) {
            const struct selector *member = &it->groups[0].members[i];
            if (member->kind == SELECT_REGION && network_is_within(config->network, place, member->index)) {
                return true;
            }
        }
    }
    return false;
}

/* A compare-and-set that finds another value, and a request over its quota, get the reply that they should. */
static bool is_answered(const struct measures *measures, const struct operation *operation) {
    return operation->outcome == OUTCOME_OK || operation_is_left_out(operation) ||
           measures_is_served(measures, operation);
}

static void take_request(const struct measures *measures, struct request_group *group,
                         const struct operation *operation, sim_time loss) {
    const bool is_open = operation->completed == SIM_NEVER, is_ok = !is_open && is_answered(measures, operation);
    const sim_time latency = (is_open ? measures->evidence.ended : operation->completed) - operation->invoked;
    if (operation->completed < loss) {
        group->normal_sum += is_ok ? latency : 0;
        group->normal_count += is_ok;
        return;
    }
    const sim_time normal = group->normal_count > 0 ? group->normal_sum / group->normal_count : 0;
    group->longest_delay = latency - normal > group->longest_delay ? latency - normal : group->longest_delay;
    const bool is_trouble = latency > normal + OVERDUE_BY || (!is_ok && !is_open);
    if (is_trouble) {
        group->troubled++;
        group->served_at = SIM_NEVER;
    }
    if (is_ok && operation->completed < group->served_at) {
        group->served_at = operation->completed;
    }
    group->asked += !is_open || is_trouble;
}

static struct request_groups group_requests(const struct measures *measures, sim_time loss) {
    const struct cluster_config *config = cluster_configuration(measures->cluster);
    const struct history *all = measures_all_operations(measures);
    struct request_groups groups = {0};
    for (const struct operation *it = all->operations; it < all->operations + all->count; it++) {
        const struct workload_config *workload = &measures->evidence.config->workloads[it->workload];
        const bool is_load = it->invoked < workload->until; /* an audit follows it */
        if (!is_load || it->process >= config->client_count ||
            !evidence_is_counted(&measures->evidence, it->kind, it->workload)) {
            continue;
        }
        const struct request_group wanted = {.workload = it->workload,
                                             .kind = it->kind,
                                             .place = config->client_regions[it->process],
                                             .home = keys_home_of(&workload->keys, it->key),
                                             .served_at = SIM_NEVER};
        take_request(measures, find_group(&groups, wanted), it, loss);
    }
    return groups;
}

struct loss_recovery loss_recovery(const struct measures *measures) {
    const struct measures_config *config = measures->evidence.config;
    const sim_time loss = loss_moment(measures);
    struct loss_recovery slowest = {.is_known = false};
    if (loss == SIM_NEVER || (config->is_lean && config->needs != NEEDS_ALL)) {
        return slowest;
    }
    const struct request_groups groups = group_requests(measures, loss);
    for (const struct request_group *it = groups.items; it < groups.items + groups.count; it++) {
        if (it->asked == 0 || is_isolated(cluster_configuration(measures->cluster), it->place)) {
            continue;
        }
        const sim_time until = config->workloads[it->workload].until, ended = measures->evidence.ended;
        const sim_time waited = it->served_at == SIM_NEVER ? SIM_NEVER : it->served_at - loss;
        const sim_time time = it->troubled > 0 ? waited : it->longest_delay;
        assert(time >= 0);
        if (!slowest.is_known || time > slowest.time) {
            slowest = (struct loss_recovery){.is_known = true,
                                             .time = time,
                                             .watched = (until < ended ? until : ended) - loss,
                                             .troubled_share = (double)it->troubled / it->asked,
                                             .place = it->place,
                                             .kind = (enum operation_kind)it->kind};
        }
    }
    free(groups.items);
    return slowest;
}

bool value_rto(const struct query *query, double *value) {
    const struct loss_recovery recovery = loss_recovery(query->measures);
    *value = (double)recovery.time / 1e9;
    return query->is_all && recovery.is_known && recovery.time != SIM_NEVER;
}

/* ---- Damage ---- */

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
        damage->bare_keys += is_bare(measures, &finals, it, values);
        damage->is_known &= finals.of(finals.context, it->system, it->key, true, values) > 0;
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

struct loss_damage loss_damage(const struct measures *measures) {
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

bool value_rpo(const struct query *query, double *value) {
    const struct loss_damage damage = loss_damage(query->measures);
    *value = (double)damage.age / 1e9;
    return query->is_all && damage.is_known && damage.bare_keys == 0;
}
