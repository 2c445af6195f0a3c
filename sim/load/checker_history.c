/* The history as checkers need it, with changes that no client made. A key with a lifetime expires at some time after
 * that lifetime. A checker sees the expiry as an extra operation by a separate client, which may or may not have
 * happened. This operation has no sequence number. A compare-and-set that was refused because of the key's version says
 * nothing about the key's value. */
#include "sim/load/internal.h"

#include <stdlib.h>

/* A value, and the earliest time at which it may have expired. */
struct lease {
    uint64_t key;
    int64_t value;
    sim_time until;
    uint32_t operation;
    /* The value is the result of an increment or append. It inherits the previous value's lifetime, and may occur
     * again. */
    bool is_counted;
    bool has_lifetime; /* by its own workload */
    bool is_sure;      /* the write or renewal certainly happened */
};

static struct lease lease_of(const struct load *load, uint32_t index) {
    const struct operation *operation = &load_judged(load)->operations[index];
    bool is_counted = operation_kinds[operation->kind].accumulates;
    sim_time lifetime = load->config->workloads[operation->workload].lifetime;
    return (struct lease){.key = operation->key,
                          .value = is_counted ? operation->result : operation->value,
                          .until = operation->invoked + (is_counted ? 0 : lifetime),
                          .operation = index,
                          .is_counted = is_counted,
                          .has_lifetime = lifetime > 0,
                          .is_sure = operation->outcome == OUTCOME_OK};
}

static bool has_lease(const struct load *load, const struct operation *operation) {
    bool changes = operation->kind != OP_READ && (operation->kind != OP_WRITE || operation->value != 0);
    bool is_refused = operation->kind == OP_CAS && operation->outcome == OUTCOME_OK && operation->result == 0;
    const bool may_expire =
        load->config->workloads[operation->workload].lifetime > 0 || operation_kinds[operation->kind].accumulates;
    return may_expire && changes && operation->outcome != OUTCOME_FAIL && !is_refused;
}

static int compare(int64_t a, int64_t b) {
    return (a > b) - (a < b);
}

/* Orders leases so that, among those with the same value, the relevant lease comes first. That is the last lease that
 * certainly began or, if there is none, the earliest lease. */
static int compare_leases(const void *left, const void *right) {
    const struct lease *a = left, *b = right;
    int order = compare((int64_t)a->key, (int64_t)b->key);
    order = order != 0 ? order : compare(a->is_counted, b->is_counted);
    order = order != 0 ? order : compare(a->value, b->value);
    order = order != 0 ? order : compare(b->is_sure, a->is_sure);
    return order != 0 ? order : a->is_sure ? compare(b->until, a->until) : compare(a->until, b->until);
}

static int compare_ends(const void *left, const void *right) {
    const struct lease *a = left, *b = right;
    if (a->until != b->until) {
        return a->until < b->until ? -1 : 1;
    }
    return (a->operation > b->operation) - (a->operation < b->operation);
}

/* One lease for each value that can have expired by now, ordered by end. The array is as long as the history. */
static struct lease *find_leases(const struct load *load, uint32_t *count) {
    const struct history *history = load_judged(load);
    struct lease *leases = arena_alloc(load->arena, history->count * sizeof *leases);
    uint32_t all = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (has_lease(load, operation)) {
            leases[all++] = lease_of(load, i);
        }
    }
    qsort(leases, all, sizeof *leases, compare_leases);
    *count = 0;
    bool key_expires = false;
    for (uint32_t i = 0, key_end = 0; i < all; i++) {
        if (i == key_end) {
            for (key_expires = false; key_end < all && leases[key_end].key == leases[i].key; key_end++) {
                key_expires |= leases[key_end].has_lifetime;
            }
        }
        bool is_first = i == 0 || leases[i].is_counted || leases[i].key != leases[i - 1].key ||
                        leases[i].value != leases[i - 1].value;
        if (is_first && key_expires && leases[i].until <= world_now(load->world)) {
            leases[(*count)++] = leases[i];
        }
    }
    qsort(leases, *count, sizeof *leases, compare_ends);
    return leases;
}

/* The result of an increment without a reply is unknown, so its expiry may remove any value. */
static struct operation expiry_of(const struct load *load, const struct lease *lease, uint32_t number) {
    bool is_known = lease->is_sure || !lease->is_counted;
    return (struct operation){.invoked = lease->until,
                              .completed = SIM_NEVER,
                              .key = lease->key,
                              .expected = lease->value,
                              .process = load->client_count + number,
                              .served_by = NODE_NONE,
                              .kind = is_known ? OP_CAS : OP_WRITE,
                              .outcome = OUTCOME_INFO,
                              .workload = load_judged(load)->operations[lease->operation].workload,
                              .is_expiry = true};
}

static bool needs_more(const struct load *load) {
    for (uint32_t i = 0; i < load->config->workload_count; i++) {
        const struct workload_config *workload = &load->config->workloads[i];
        if (workload->lifetime > 0 || workload->compare == COMPARED_BY_VERSION) {
            return true;
        }
    }
    return false;
}

const struct history *load_checker_history(struct load *load) {
    if (!needs_more(load)) {
        return load_judged(load);
    }
    if (load->for_checkers.operations != NULL) {
        return &load->for_checkers;
    }
    uint32_t lease_count, next = 0;
    struct lease *leases = find_leases(load, &lease_count);
    load->for_checkers.arena = load->arena;
    for (uint32_t i = 0; i <= load_judged(load)->count; i++) {
        const struct operation *operation = i < load_judged(load)->count ? &load_judged(load)->operations[i] : NULL;
        for (; next < lease_count && (operation == NULL || leases[next].until < operation->invoked); next++) {
            history_add(&load->for_checkers, expiry_of(load, &leases[next], next));
        }
        if (operation != NULL) {
            uint32_t added = history_add(&load->for_checkers, *operation);
            if (operation->is_by_version && operation->outcome == OUTCOME_OK && operation->result == 0) {
                load->for_checkers.operations[added].outcome = OUTCOME_FAIL;
            }
        }
    }
    return &load->for_checkers;
}
