/* The next operation of a client: its kind, its key, and any operation that follows it. */
#include "sim/load/internal.h"

void load_remember(struct client *client, const struct operation *operation, uint32_t version) {
    struct seen *seen = &client->seen[operation->key % SEEN_KEYS];
    if (operation->kind == OP_READ || operation_kinds[operation->kind].accumulates) {
        *seen = (struct seen){operation->key, operation->result};
    } else if (operation->kind == OP_WRITE || (operation->kind == OP_CAS && operation->result == 1)) {
        *seen = (struct seen){operation->key, operation->value};
    } else {
        return;
    }
    if (client->versions != NULL) {
        client->versions[operation->key % SEEN_KEYS] = version;
    }
}

enum operation_kind load_choose_kind(const struct workload_config *workload, struct draw *draw) {
    double u = draw_unit(draw);
    enum operation_kind last = OP_READ;
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        if (workload->mix[kind] > 0) {
            last = (enum operation_kind)kind;
            u -= workload->mix[kind];
            if (u < 0) {
                break;
            }
        }
    }
    return last;
}

enum operation_kind load_plan_kind(const struct workload_config *workload, const struct plan *plan, struct draw *draw) {
    return plan->is_probe ? plan->kind : load_choose_kind(workload, draw);
}

static int64_t last_seen(const struct client *client, uint64_t key) {
    const struct seen *seen = &client->seen[key % SEEN_KEYS];
    return seen->key == key ? seen->value : 0;
}

/* A cas on an empty key expects the value 0, not a version: a free key may have been emptied many times. */
static void plan_cas(const struct workload_config *workload, const struct client *client, struct draw *draw,
                     struct plan *plan) {
    plan->expected = last_seen(client, plan->key);
    double special = workload->insertions + workload->renewals;
    double u = special > 0 ? draw_unit(draw) * workload->mix[OP_CAS] : special;
    if (u < workload->insertions) {
        plan->expected = 0;
    } else if (u < special) {
        plan->renews = plan->expected != 0;
    }
    plan->version = client->versions != NULL && plan->expected != 0 ? client->versions[plan->key % SEEN_KEYS] : 0;
}

uint64_t load_draw_key(struct load *load, const struct client *client, struct draw *draw, bool is_insert) {
    const struct workload_config *workload = load_workload_of(load, client);
    if (workload->keys.kind == KEYS_HOMES) {
        return keys_choose_by_home(&workload->keys, load_origin_of(load, client), draw);
    }
    return workload->keys.first + keys_choose(&load->states[client->workload].keys, draw, is_insert);
}

/* ---- Operations by kind of workload ---- */

void load_plan_request(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    plan->kind = OP_REQUEST;
    plan->key = load_draw_key(load, client, draw, false);
}

void load_plan_endpoint(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    const struct workload_config *workload = load_workload_of(load, client);
    double left = draw_unit(draw);
    for (uint32_t i = 0; i < workload->endpoint_mix_count && left >= 0 && !plan->is_probe; i++) {
        plan->endpoint = workload->endpoint_mix[i] > 0 ? (uint16_t)(i + 1) : plan->endpoint;
        left -= workload->endpoint_mix[i];
    }
    load_plan_request(load, client, draw, plan);
}

void load_plan_id(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    (void)load;
    (void)client;
    (void)draw;
    plan->kind = OP_ID;
}

void load_plan_counted(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    enum { MOST = 5 };
    load_plan_on_keys(load, client, draw, plan);
    if (plan->kind == OP_ADD) {
        bool is_negative = draw_unit(draw) < load_workload_of(load, client)->negative;
        plan->parts = draw_between(draw, 1, MOST) * (is_negative ? -1 : 1);
    }
}

void load_plan_trial(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    uint32_t offsets = load_workload_of(load, client)->after_count;
    plan->kind = OP_WRITE;
    plan->offset = (uint16_t)(offsets > 0 ? client->trials++ % offsets + 1 : 0);
    plan->key = load_draw_key(load, client, draw, true);
}

void load_plan_on_keys(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    const struct workload_config *workload = load_workload_of(load, client);
    plan->kind = load_plan_kind(workload, plan, draw);
    plan->key = plan->is_probe && workload->probes.are_by_home
                    ? keys_choose_of_home(&workload->keys, plan->home, draw)
                    : load_draw_key(load, client, draw, plan->kind == OP_WRITE);
    if (plan->kind == OP_WRITE && workload->deletions > 0) {
        plan->deletes = draw_unit(draw) * workload->mix[OP_WRITE] < workload->deletions;
    }
    if (plan->kind == OP_CAS) {
        plan_cas(workload, client, draw, plan);
    }
    if (workload->read_modify_write && plan->kind == OP_WRITE) {
        plan->kind = OP_READ;
        plan->is_half = true;
    }
}

struct plan load_new_plan(struct load *load, struct client *client, struct plan plan) {
    struct draw draw = draw_at(world_key(load->world, client->operation_key), client->draws++);
    workload_kinds[load_workload_of(load, client)->kind].plan(load, client, &draw, &plan);
    if (load_workload_of(load, client)->probes.reads_back) {
        load_aim_at_own_key(load, client, &plan);
    }
    return plan;
}

/* ---- Operations that follow another ---- */

bool load_plan_read_after(const struct workload_config *workload, const struct plan *done,
                          const struct operation *operation, struct plan *plan, sim_time *wait) {
    plan->kind = OP_READ;
    plan->offset = done->offset;
    *wait = workload->after_count > 0 ? workload->after[done->offset - 1] : 0;
    return operation->kind == OP_WRITE;
}

bool load_plan_swap(const struct workload_config *workload, const struct plan *done, const struct operation *operation,
                    struct plan *plan, sim_time *wait) {
    (void)workload;
    (void)wait;
    plan->kind = OP_CAS;
    plan->expected = operation->result;
    return done->is_half;
}
