/* Snapshots: each server regularly saves its state, and drops the transactions before it. It keeps the newest
 * transactions, for learners that lag slightly.
 *
 * ZooKeeper's snapshots are fuzzy: transactions continue while one is written. Here each has the state after one
 * transaction. */
#include "models/ext/zab/zab.h"

#include "sim/spacelike/fields.h"

#include <string.h>

size_t zb_snapshot_bytes(const struct zb_snapshot *snapshot) {
    return sizeof *snapshot + snapshot->image_bytes;
}

enum { COUNTER_WORDS = sizeof(struct zb_counter) / sizeof(uint64_t) };

struct zb_snapshot *zb_make_snapshot(struct node *node, const struct zab *zab) {
    size_t state_bytes, counter_bytes = zab->counters.count * sizeof(struct zb_counter);
    uint64_t value_bytes;
    void *state = stored_state_save(node, &zab->replica, &state_bytes, &value_bytes);
    size_t image_bytes = state_bytes + counter_bytes + zb_sessions_words(zab) * sizeof(uint64_t);
    struct zb_snapshot *snapshot = node_alloc(node, sizeof *snapshot + image_bytes);
    *snapshot = (struct zb_snapshot){.index = zab->applied,
                                     .zxid = zb_zxid_at(zab, zab->applied),
                                     .chain = zab->chain,
                                     .value_bytes = value_bytes,
                                     .state_bytes = state_bytes,
                                     .counters = zab->counters.count,
                                     .image_bytes = image_bytes};
    uint64_t *counters = snapshot->image + state_bytes / sizeof(uint64_t);
    memcpy(snapshot->image, state, state_bytes);
    if (counter_bytes > 0) {
        memcpy(counters, zab->counters.entries, counter_bytes);
    }
    zb_sessions_save(zab, counters + zab->counters.count * COUNTER_WORDS);
    node_free(node, state);
    return snapshot;
}

static uint64_t hash_state(const struct zab *zab) {
    uint64_t counters = 0;
    for (uint32_t i = 0; i < zab->counters.count; i++) {
        const struct zb_counter *counter = &((const struct zb_counter *)zab->counters.entries)[i];
        counters += probe_hash(probe_hash(0, counter->key), counter->inserted);
    }
    return probe_hash(probe_hash(stored_state_hash(&zab->replica), counters), zb_sessions_hash(zab));
}

static void publish(struct node *node, const struct zab *zab) {
    if (zab->applied > 0) {
        node_probe(node, PROBE_SNAPSHOT, zab->applied, zab->chain, hash_state(zab));
    }
}

/* A disk may return damaged data without an error. */
static bool is_sound(const struct zb_snapshot *snapshot, size_t bytes) {
    return bytes >= sizeof *snapshot && bytes == zb_snapshot_bytes(snapshot) &&
           snapshot->state_bytes <= snapshot->image_bytes && snapshot->state_bytes % sizeof(uint64_t) == 0 &&
           snapshot->counters <= (snapshot->image_bytes - snapshot->state_bytes) / sizeof(struct zb_counter);
}

static void load_counters(struct node *node, struct zab *zab, const uint64_t *words, uint64_t count) {
    node_table_clear(node, &zab->counters);
    for (uint64_t i = 0; i < count; i++, words += COUNTER_WORDS) {
        struct zb_counter *counter = node_table_add(node, &zab->counters, words[0], sizeof *counter);
        counter->inserted = words[1];
    }
}

/* Returns false, and changes nothing, if the snapshot is damaged. */
bool zb_adopt_snapshot(struct node *node, struct zab *zab, const struct zb_snapshot *snapshot, size_t bytes) {
    if (!is_sound(snapshot, bytes)) {
        return false;
    }
    const uint64_t *counters = snapshot->image + snapshot->state_bytes / sizeof(uint64_t);
    const uint64_t *sessions = counters + snapshot->counters * COUNTER_WORDS;
    size_t session_words = (size_t)(snapshot->image + snapshot->image_bytes / sizeof(uint64_t) - sessions);
    if (!zb_sessions_are_sound(sessions, session_words) ||
        !stored_state_load(node, &zab->replica, snapshot->image, snapshot->state_bytes)) {
        return false;
    }
    load_counters(node, zab, counters, snapshot->counters);
    zb_sessions_load(node, zab, sessions, session_words);
    zb_note_order_of_all(node, zab);
    node_free(node, zab->snapshot);
    zab->snapshot = node_alloc(node, bytes);
    memcpy(zab->snapshot, snapshot, bytes);
    zb_replace_log(node, zab, snapshot->index, snapshot->zxid);
    zab->chain = snapshot->chain;
    zab->snapshot_due = 0;
    zab->is_trim_due = false;
    publish(node, zab);
    return true;
}

void zb_write_snapshot(struct node *node, struct zab *zab) {
    node_disk_extra(node, (size_t)zab->snapshot->value_bytes);
    if (zab->is_snapshot_unwritten && zab->is_snapshot_copied) {
        node_disk_in_place(node);
    }
    zab->snapshot_ticket = node_record_put(node, ZB_RECORD_SNAPSHOT, zab->snapshot, zb_snapshot_bytes(zab->snapshot));
    zab->is_snapshot_unwritten = false;
    zab->is_trim_due = true;
}

static uint64_t existing_bytes(const struct node *node, const struct zab *zab) {
    const struct node_table *values = &zab->replica.values;
    return node_existing_bytes(node, values->entries, values->count, values->entry_bytes);
}

/* Leader.lead() begins with ZooKeeperServer.loadData(), which calls takeSnapshot(). Only its time is simulated. A run
 * stands for a system that has been up for long, so its first election is none that the real system would have. */
void zb_begin_leader_snapshot(struct node *node, struct zab *zab) {
    if (!zb_params(node)->leader_snapshots || zab->epochs.current == 0) {
        return;
    }
    uint64_t bytes = existing_bytes(node, zab);
    for (uint32_t i = 0; i < zab->replica.values.count; i++) {
        bytes += ((const struct stored_value *)zab->replica.values.entries)[i].value_bytes;
    }
    node_copy_end(node, node_self(node));
    zab->awaits_snapshot = node_copy(node, (struct copy_order){.to = node_self(node), .bytes = bytes}) == COPY_RUNS;
    if (zab->awaits_snapshot) {
        node_note(node, "it writes a snapshot of %llu bytes before it leads", (unsigned long long)bytes);
    }
}

/* SyncRequestProcessor.shouldSnapshot(): each server draws its own interval, so that they do not all write at once. */
static void plan_snapshot(struct node *node, struct zab *zab, int64_t every) {
    zab->snapshot_due = zab->applied - 1 + (uint64_t)node_draw(node, ZB_STREAM_SNAPSHOT, every / 2 + 1, every);
}

void zb_consider_snapshot(struct node *node, struct zab *zab) {
    const int64_t every = zb_params(node)->snapshot_every;
    if (every == 0) {
        return;
    }
    if (zab->snapshot_due == 0) {
        plan_snapshot(node, zab, every);
    }
    const bool is_due = zab->applied >= zab->snapshot_due;
    /* All servers also report their states at the same transactions, so that a check can compare them. */
    if (is_due || zab->applied % (uint64_t)every == 0) {
        publish(node, zab);
    }
    if (!is_due) {
        return;
    }
    zab->snapshot_due = 0;
    if (zab->is_trim_due) {
        return; /* the previous snapshot is still being written */
    }
    node_free(node, zab->snapshot);
    zab->snapshot = zb_make_snapshot(node, zab);
    node_copy(node, (struct copy_order){.to = node_self(node), .bytes = existing_bytes(node, zab)});
    zb_write_snapshot(node, zab);
    zb_snapshot_progress(node, zab);
}

void zb_snapshot_progress(struct node *node, struct zab *zab) {
    if (!zab->is_trim_due || !node_disk_done(node, zab->snapshot_ticket)) {
        return;
    }
    uint64_t trailing = (uint64_t)zb_params(node)->snapshot_trailing, index = zab->snapshot->index;
    zab->is_trim_due = false;
    node_disk_checkpoint(node, durable_log_record(&zab->log, index + 1), existing_bytes(node, zab));
    zb_drop(zab, index > trailing ? index - trailing : 0);
    node_write_needs(node, "trims its log", "the snapshot", zab->snapshot_ticket);
    durable_log_trim(node, &zab->log);
}
