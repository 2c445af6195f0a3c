/* Changes of membership that etcd refuses although they are safe, with strict_reconfig. */
#include "models/raft/products/internal.h"

/* etcd's strict-reconfig-check (mayAddMember and mayRemoveMember in etcdserver/server.go). A silent member may always
 * be removed. */
bool rf_is_too_risky(const struct node *node, const struct raft *raft, enum admin_kind kind, uint64_t targets) {
    const uint64_t voters = raft->members.voters, staying = voters & ~targets;
    uint64_t active = UINT64_C(1) << raft->self;
    for (uint32_t i = 0; i < raft->peer_count; i++) {
        const sim_time silence = node_monotonic(node) - (sim_time)raft->peers[i].marks[RF_MARK_HEARD];
        active |= (uint64_t)(silence <= rf_params(node)->election_timeout[1]) << i;
    }
    if (kind != ADMIN_MEMBER_REMOVE) {
        return (targets & ~(voters | raft->members.learners)) != 0 && (voters & ~active) != 0;
    }
    return (targets & voters & active) != 0 &&
           2 * __builtin_popcountll(staying & active) <= __builtin_popcountll(staying);
}
