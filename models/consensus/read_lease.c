#include "models/consensus/read_lease.h"

#include "models/consensus/ballot.h"
#include "models/consensus/lease_probes.h"
#include "models/consensus/waits.h"

struct held_read {
    uint64_t index;
    sim_time since;
    struct request *request; /* apart, because under load thousands of reads move up with each entry */
};

void read_lease_begin(const struct node *node, struct read_lease *lease) {
    *lease = (struct read_lease){.void_until = node_monotonic(node)};
}

/* The renewal was sent before the leader began to count, and the margin for drift makes the holder's count end
 * first. */
void read_lease_take(const struct node *node, struct read_lease *lease, const struct grant *grant, int64_t drift_ppm) {
    const sim_time until = grant->asked_at + ballot_lease(grant->length, drift_ppm);
    if (grant->length == 0 || grant->term < lease->term || grant->asked_at <= lease->void_until ||
        until <= node_monotonic(node)) {
        return;
    }
    if (grant->term > lease->term) {
        lease->term = grant->term;
        lease->floor = 0;
        lease->until = 0;
    }
    lease->floor = grant->floor > lease->floor ? grant->floor : lease->floor;
    lease->until = until > lease->until ? until : lease->until;
}

void read_lease_give_up(struct node *node, struct read_lease *lease, const struct message *revocation,
                        uint32_t renewal_type) {
    const struct grant *grant = revocation->body;
    lease->until = 0;
    lease->void_until = node_monotonic(node);
    renewal_send(node, revocation->from, renewal_type, (struct renewal){.revoked_at = grant->revoked_at});
}

bool read_lease_holds(const struct node *node, const struct read_lease *lease, uint64_t applied) {
    return node_monotonic(node) < lease->until && applied >= lease->floor;
}

static bool reads_key(const struct node *node, const struct request *read, uint64_t key) {
    uint32_t count;
    const struct operation_part *parts = node_parts(node, read->kind == OP_TRANSACTION ? read->value : 0, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (parts[i].key == key || parts[i].kind == OP_LOWER) {
            return true;
        }
    }
    return count == 0 && read->key == key;
}

bool read_lease_conflicts(const struct node *node, const struct request *read, uint32_t kind, uint64_t key,
                          int64_t value) {
    if (kind != OP_TRANSACTION) {
        return kind != OP_READ && kind != OP_REQUEST && reads_key(node, read, key);
    }
    uint32_t count;
    const struct operation_part *parts = node_parts(node, value, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (parts[i].kind != OP_READ && reads_key(node, read, parts[i].key)) {
            return true;
        }
    }
    return false;
}

bool read_lease_admit(struct node *node, struct read_lease *lease, const struct request *read, uint64_t index,
                      uint64_t applied) {
    lease_probe_read(node, read, index, lease->term);
    if (index <= applied) {
        return true;
    }
    if (lease->read_count == lease->read_capacity) {
        lease->read_capacity = lease->read_capacity == 0 ? 16 : 2 * lease->read_capacity;
        lease->reads = node_resize(node, lease->reads, lease->read_capacity * sizeof *lease->reads);
    }
    struct request *copy = node_alloc(node, sizeof *copy);
    *copy = *read;
    lease->reads[lease->read_count++] = (struct held_read){index, node_monotonic(node), copy};
    return false;
}

void read_lease_serve(struct node *node, struct read_lease *lease, uint64_t applied, read_handler *answer,
                      void *state) {
    if (applied == lease->served_until) {
        return;
    }
    lease->served_until = applied;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < lease->read_count; i++) {
        if (lease->reads[i].index <= applied) {
            node_wait_ends(node, lease->reads[i].request, WAITS_FOR_WRITES);
            answer(node, state, lease->reads[i].request);
            node_free(node, lease->reads[i].request);
        } else {
            lease->reads[kept++] = lease->reads[i];
        }
    }
    lease->read_count = kept;
}

void read_lease_redirect(struct node *node, struct read_lease *lease, sim_time waited, node_id leader) {
    uint32_t overdue = 0; /* the oldest reads come first */
    while (overdue < lease->read_count && node_monotonic(node) - lease->reads[overdue].since >= waited) {
        node_reply(node, lease->reads[overdue].request, (struct reply){.status = REPLY_REDIRECT, .hint = leader});
        node_free(node, lease->reads[overdue++].request);
    }
    lease->read_count -= overdue;
    for (uint32_t i = 0; overdue > 0 && i < lease->read_count; i++) {
        lease->reads[i] = lease->reads[overdue + i];
    }
}
