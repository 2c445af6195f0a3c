/* The failover `lease`, as in Patroni (patroni/ha.py): the leader is the node whose number is in a key of another
 * system. The key expires unless the leader renews it. A leader that cannot renew it steps down, even if all its
 * followers are well.
 *
 * Each write of the key names the version that it replaces, so a late or stale message cannot give the lease to two
 * nodes. Patroni's replicas watch the key; here they read it at each heartbeat while they hear no leader. */
#include "models/leader/leader.h"

enum { READ, TAKE, PASS, READ_LIST, WRITE_LIST }; /* the tags of calls; the list is that of standby.c */

/* Patroni, dcs/etcd.py, _calculate_timeouts: a call gets so much of retry_timeout that a renewal can try each node of
 * the store, or a small store three times. */
static sim_time call_timeout(const struct node *node) {
    const struct leader_params *params = leader_params(node);
    const size_t nodes = node_use_info(node, LEADER_USE_LEASE).nodes;
    const sim_time retrying =
        params->fence_after > params->renew_every ? params->fence_after - params->renew_every : params->renew_every;
    return retrying / (sim_time)(nodes > 3 ? nodes : 3);
}

static void call(struct node *node, struct leader_node *ld, struct request request, uint64_t tag) {
    const uint64_t keys = UINT64_C(1) << 59;
    const bool is_of_list = tag == READ_LIST || tag == WRITE_LIST;
    ld->lease.called_at = node_monotonic(node);
    request.key = KEYS_RESERVED + (node_system_id(node) + (is_of_list ? keys / 2 : 0)) % keys;
    request.deadline = ld->lease.called_at + call_timeout(node);
    ld->lease.call = node_rpc(node, LEADER_USE_LEASE, &request, tag);
}

static void write_list(struct node *node, struct leader_node *ld, uint64_t list) {
    ld->standbys.written = list;
    call(node, ld, (struct request){.kind = OP_CAS, .value = (int64_t)list, .version = ld->standbys.version},
         WRITE_LIST);
}

static void write_holder(struct node *node, struct leader_node *ld, uint32_t holder, uint64_t tag) {
    call(node, ld,
         (struct request){.kind = OP_CAS,
                          .value = holder + 1,
                          .version = ld->lease.version,
                          .lifetime = leader_params(node)->failover_timeout[0]},
         tag);
}

static void try_again(struct node *node, const struct leader_node *ld) {
    node_arm(node, ld->role == LEADER_LEADER ? LEADER_TIMER_RENEW : LEADER_TIMER_FAILOVER,
             leader_params(node)->heartbeat);
}

void leader_read_lease(struct node *node, struct leader_node *ld) {
    if (ld->lease.call == 0) {
        call(node, ld, (struct request){.kind = OP_READ}, READ);
    }
}

void leader_take_lease(struct node *node, struct leader_node *ld) {
    if (ld->lease.call == 0) {
        write_holder(node, ld, ld->self, TAKE);
    }
}

void leader_pass_lease(struct node *node, struct leader_node *ld, uint32_t successor) {
    write_holder(node, ld, successor, PASS);
}

void leader_leave_lease(struct node *node, struct leader_node *ld) {
    node_cancel(node, LEADER_TIMER_RENEW);
    if (ld->lease.call != 0) {
        node_rpc_cancel(node, ld->lease.call);
        ld->lease.call = 0;
    }
}

static void step_down(struct node *node, struct leader_node *ld) {
    node_probe(node, PROBE_MEASURE, LEADER_METRIC_LEASE_LOST, 1, 0);
    leader_become_follower(node, ld, ld->epoch, NODE_NONE);
}

/* Before a follower takes a free lease, it gives the others one heartbeat to object. */
static void compete(struct node *node, struct leader_node *ld) {
    if (!ld->lease.is_free) { /* it is this node's */
        leader_take_lease(node, ld);
        return;
    }
    ld->lease.is_outranked = false;
    leader_suspect(node, ld);
    try_again(node, ld);
}

static void on_read(struct node *node, struct leader_node *ld, const struct reply *reply) {
    bool leads = ld->role == LEADER_LEADER;
    if (leads && reply->version < ld->lease.version) { /* a stale read */
        try_again(node, ld);
        return;
    }
    ld->lease.version = reply->version;
    ld->lease.is_free = reply->value == 0;
    const bool is_taken = !ld->lease.is_free && reply->value != ld->self + 1;
    if (leads && is_taken) {
        step_down(node, ld);
    } else if (leads) {
        leader_take_lease(node, ld);
    } else if (is_taken) {
        try_again(node, ld);
    } else if (leader_names_standbys(leader_params(node))) {
        call(node, ld, (struct request){.kind = OP_READ}, READ_LIST);
    } else {
        compete(node, ld);
    }
}

static void on_taken(struct node *node, struct leader_node *ld) {
    const bool has_list = leader_names_standbys(leader_params(node));
    ld->lease.version++;
    ld->lease.renewed_at = ld->lease.called_at;
    if (ld->role == LEADER_LEADER && has_list) {
        call(node, ld, (struct request){.kind = OP_READ}, READ_LIST);
    } else if (ld->role == LEADER_LEADER) {
        node_arm_periodic(node, LEADER_TIMER_RENEW, leader_params(node)->renew_every);
    } else if (!has_list) {
        leader_stand(node, ld, false);
    } else if (leader_is_listed(ld, ld->self)) {
        write_list(node, ld, UINT64_C(1) << ld->self);
    } else {
        try_again(node, ld);
    }
}

/* ---- With named standbys ---- */

static void plan_renewal(struct node *node, const struct leader_node *ld) {
    const struct leader_params *params = leader_params(node);
    const bool is_soon = leader_is_listing(ld) && params->heartbeat < params->renew_every;
    const sim_time wait =
        ld->lease.renewed_at + (is_soon ? params->heartbeat : params->renew_every) - node_monotonic(node);
    node_arm_periodic(node, LEADER_TIMER_RENEW, wait > 0 ? wait : 0);
}

static void on_list_read(struct node *node, struct leader_node *ld, const struct reply *reply) {
    const bool leads = ld->role == LEADER_LEADER;
    if (leads && reply->version < ld->standbys.version) { /* a stale read */
        try_again(node, ld);
        return;
    }
    ld->standbys.listed = (uint64_t)reply->value;
    ld->standbys.version = reply->version;
    const bool is_listed = leader_is_listed(ld, ld->self);
    if (leads && !is_listed) {
        step_down(node, ld);
    } else if (leads) {
        const uint64_t list = leader_plan_standbys(node, ld);
        if (list != 0) {
            write_list(node, ld, list);
        } else {
            plan_renewal(node, ld);
        }
    } else if (is_listed) {
        compete(node, ld);
    } else {
        if (!ld->standbys.is_barred) {
            node_probe(node, PROBE_MEASURE, LEADER_METRIC_UNLISTED, 1, 0);
        }
        ld->standbys.is_barred = true;
        try_again(node, ld);
    }
}

static void on_list_written(struct node *node, struct leader_node *ld) {
    ld->standbys.listed = ld->standbys.written;
    ld->standbys.version++;
    if (ld->role == LEADER_LEADER) {
        plan_renewal(node, ld);
        leader_on_listed(node, ld);
    } else {
        ld->standbys = (struct leader_standbys){.listed = ld->standbys.listed, .version = ld->standbys.version};
        leader_stand(node, ld, false);
    }
}

/* ---- Replies of the store ---- */

void leader_on_lease_reply(struct node *node, void *state, const struct reply *reply) {
    struct leader_node *ld = state;
    const bool is_ok = reply->status == REPLY_OK;
    ld->lease.call = 0;
    if (is_ok && reply->call == READ) {
        on_read(node, ld, reply);
    } else if (is_ok && reply->call == TAKE && reply->value != 0) {
        on_taken(node, ld);
    } else if (is_ok && reply->call == READ_LIST) {
        on_list_read(node, ld, reply);
    } else if (is_ok && reply->call == WRITE_LIST && reply->value != 0) {
        on_list_written(node, ld);
    } else {
        try_again(node, ld);
    }
}

const char *leader_check_use(const void *given, uint32_t use, const struct model *used) {
    const struct leader_params *params = given;
    (void)use;
    if (params->failover != LEADER_LEASE) {
        return used != NULL ? "it is only used with the failover \"lease\"" : NULL;
    }
    return used != NULL && used->has_versions && used->has_lifetimes
               ? NULL
               : "the failover \"lease\" needs a store with versions and lifetimes, such as etcd";
}
