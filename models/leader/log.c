/* The log in memory and on disk, with one record per entry, and recovery after a crash. Its beginning is never
 * trimmed. */
#include "models/leader/leader.h"

#include <assert.h>

const struct leader_entry *leader_entry_at(const struct leader_node *ld, uint64_t index) {
    return &((const struct leader_entry *)ld->log.entries)[index - 1];
}

uint64_t leader_epoch_at(const struct leader_node *ld, uint64_t index) {
    return index == 0 ? 0 : leader_entry_at(ld, index)->epoch;
}

uint64_t leader_entry_hash(const struct leader_entry *entry) {
    const uint64_t words[] = {entry->session, entry->sequence,           entry->key,        (uint64_t)entry->value,
                              entry->kind,    (uint64_t)entry->expected, entry->value_bytes};
    uint64_t hash = probe_hash_words(probe_hash(0, entry->epoch), words, sizeof words / sizeof words[0]);
    hash = entry->compares_version ? probe_hash(hash, 1) : hash;
    return entry->has_lifetime ? probe_hash(hash, (uint64_t)entry->lifetime) : hash;
}

static size_t size_of(const struct leader_entry *entry) {
    return entry->has_lifetime ? sizeof *entry : offsetof(struct leader_entry, lifetime);
}

static void publish_last(struct node *node, const struct leader_node *ld) {
    const struct leader_entry *entry = leader_entry_at(ld, ld->log.count);
    node_probe(node, PROBE_APPEND, ld->log.count, entry->epoch, leader_entry_hash(entry));
}

void leader_append(struct node *node, struct leader_node *ld, const struct leader_entry *entry) {
    /* Only a leader creates entries, in its own epoch, and only followers copy them. */
    assert(ld->role == LEADER_LEADER ? entry->epoch == ld->epoch : ld->role == LEADER_FOLLOWER);
    node_disk_extra(node, entry->value_bytes);
    durable_log_append(node, &ld->log, entry, size_of(entry));
    publish_last(node, ld);
}

void leader_truncate(struct node *node, struct leader_node *ld, uint64_t last) {
    assert(ld->role != LEADER_LEADER); /* other nodes follow the leader's log, so a leader never truncates it */
    node_probe(node, PROBE_TRUNCATE, last + 1, 0, 0);
    ld->truncated += ld->log.count - last;
    durable_log_truncate(node, &ld->log, last + 1);
    if (ld->applied_index > last) { /* the node had applied entries that a failover has since discarded */
        leader_rebuild(node, ld, last);
    }
    assert(ld->applied_index <= ld->log.count); /* the state has no trace of the removed entries */
}

void leader_recover_log(struct node *node, struct leader_node *ld) {
    struct leader_entry entry;
    size_t bytes;
    durable_log_begin(&ld->log, sizeof entry);
    node_probe(node, PROBE_LOG_RESET, 0, 0, 0);
    while ((bytes = durable_log_read(node, &ld->log, &entry, sizeof entry)) > 0 && bytes == size_of(&entry)) {
        *(struct leader_entry *)durable_log_restore(node, &ld->log, ld->log.count + 1) = entry;
        publish_last(node, ld);
    }
    durable_log_recovered(node, &ld->log);
}

bool leader_log_synced(const struct node *node, struct leader_node *ld) {
    uint64_t before = ld->log.durable;
    durable_log_advance(node, &ld->log);
    return ld->log.durable > before;
}
