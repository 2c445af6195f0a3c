/* The append-only file (Redis documentation, "Redis persistence") consists of a base, which is a snapshot of all
 * values, and the changes since then. It is rewritten when it is twice as long as the data requires.
 *
 * Each record has a number, and so does the base. After a crash, the numbers show which records the base already
 * includes. */
#include "models/memory/memory.h"

#include <assert.h>
#include <string.h>

/* A log is only rewritten if it has this many changes, or this size (Redis: auto-aof-rewrite-min-size). */
enum { LEAST_LENGTH = 10000, LEAST_BYTES = 64 << 20 };
enum { HEAD_WORDS = 3 };

struct log_record {
    uint64_t number, count;
    struct memory_change changes[];
};

const struct model_field memory_record_fields[] = {
    TAIL_FIELD(struct log_record, changes, count, .form = FORM_STRUCT, .fields = memory_change_fields),
    {0},
};

struct base {
    uint64_t number; /* number of the last record that the base includes */
    uint64_t count;
    uint64_t words[]; /* for each shard: its home, its floor, the size of its state, and the state */
};

/* ---- The data from before the run ---- */

uint64_t memory_existing_bytes(const struct node *node, const struct memory_node *mem,
                               const struct memory_shard *shard) {
    const struct node_table *values = &shard->state.values;
    const uint64_t all = shard->has_existing ? node_existing_bytes(node, NULL, 0, 0) : 0, share = all / mem->nodes;
    if (share == 0) {
        return 0;
    }
    const uint64_t replaced = all - node_existing_bytes(node, values->entries, values->count, values->entry_bytes);
    return share > replaced ? share - replaced : 0;
}

void memory_weigh_base(struct node *node, struct memory_node *mem) {
    mem->existing_bytes = 0;
    for (uint32_t i = 0; i < mem->held && memory_params(node)->persist != MEMORY_NEVER; i++) {
        mem->existing_bytes += memory_existing_bytes(node, mem, &mem->shards[i]);
    }
    if (node_existing_bytes(node, NULL, 0, 0) > 0) {
        node_disk_checkpoint(node, 0, mem->existing_bytes);
    }
}

/* ---- Writing ---- */

static void rewrite(struct node *node, struct memory_node *mem) {
    memory_write_base(node, mem);
    node_copy(node, (struct copy_order){.to = node_self(node), .bytes = mem->existing_bytes});
}

static void append(struct node *node, struct memory_node *mem, const struct memory_change *changes, uint32_t count) {
    size_t bytes = sizeof(struct log_record) + count * sizeof *changes;
    struct log_record *record = node_alloc(node, bytes);
    size_t value_bytes = 0;
    record->number = ++mem->written;
    record->count = count;
    for (uint32_t i = 0; i < count; i++) {
        record->changes[i] = changes[i];
        value_bytes += changes[i].value_bytes;
    }
    node_disk_extra(node, value_bytes);
    node_log_append(node, record, bytes);
    mem->log_end++;
    node_free(node, record);
}

static uint64_t count_values(const struct memory_node *mem) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < mem->held; i++) {
        count += mem->shards[i].state.values.count;
    }
    return count;
}

void memory_write_change(struct node *node, struct memory_node *mem, const struct memory_change *change) {
    assert(change->offset == memory_find_shard(mem, change->home)->offset); /* changes are logged as they are applied */
    if (mem->is_stuck) {
        return; /* the next base will include this change */
    }
    mem->log_length++;
    mem->log_bytes += change->value_bytes;
    if (memory_params(node)->persist == MEMORY_ALWAYS) {
        append(node, mem, change, 1);
    } else {
        if (mem->unwritten_count == mem->unwritten_capacity) {
            mem->unwritten_capacity = mem->unwritten_capacity > 0 ? 2 * mem->unwritten_capacity : 64;
            mem->unwritten = node_resize(node, mem->unwritten, mem->unwritten_capacity * sizeof *mem->unwritten);
        }
        mem->unwritten[mem->unwritten_count++] = *change;
        if (!node_is_armed(node, MEMORY_TIMER_SYNC)) {
            node_arm_periodic(node, MEMORY_TIMER_SYNC, SIM_SECOND);
        }
    }
    const bool is_long = mem->log_length >= LEAST_LENGTH || mem->log_bytes >= LEAST_BYTES;
    if (is_long && mem->log_bytes >= mem->existing_bytes &&
        mem->log_length + mem->base_length >= 2 * count_values(mem)) {
        rewrite(node, mem);
    }
}

void memory_write_base(struct node *node, struct memory_node *mem) {
    if (mem->is_stuck) {
        memory_write_anew(node, mem);
        return;
    }
    struct base *base = node_alloc(node, sizeof *base);
    size_t bytes = sizeof *base;
    uint64_t all_value_bytes = 0;
    for (uint32_t i = 0; i < mem->held; i++) {
        size_t size;
        uint64_t value_bytes;
        void *state = stored_state_save(node, &mem->shards[i].state, &size, &value_bytes);
        base = node_resize(node, base, bytes + HEAD_WORDS * sizeof(uint64_t) + size);
        uint64_t head[HEAD_WORDS] = {mem->shards[i].home, mem->shards[i].floor, size};
        memcpy((char *)base + bytes, head, sizeof head);
        memcpy((char *)base + bytes + sizeof head, state, size);
        bytes += sizeof head + size;
        all_value_bytes += value_bytes;
        node_free(node, state);
    }
    base->number = mem->written;
    base->count = mem->held;
    node_disk_extra(node, all_value_bytes);
    mem->base_ticket = node_record_put(node, MEMORY_RECORD_BASE, base, bytes);
    mem->base_end = mem->log_end;
    node_free(node, base);
    mem->base_length = count_values(mem);
    mem->log_length = mem->log_bytes = 0;
    mem->unwritten_count = 0;
    memory_weigh_base(node, mem);
}

/* A crash during a write may keep any part of it, so the old log is removed only when the base is durable. */
void memory_written(struct node *node, struct memory_node *mem) {
    if (mem->base_ticket != 0 && node_disk_done(node, mem->base_ticket)) {
        assert(mem->base_end <= mem->log_end);
        node_write_needs(node, "trims its log", "the base", mem->base_ticket);
        mem->base_ticket = 0;
        node_log_trim(node, mem->base_end);
    }
}

/* Rewrites everything a second after the last failure, or in place of any earlier write: replies wait only for the
 * newest write, so that must not succeed without the failed ones. If this write also fails, the failure is reported
 * again. */
void memory_write_anew(struct node *node, struct memory_node *mem) {
    mem->is_stuck = false;
    if (mem->config != NULL) {
        memory_save_config(node, mem);
    }
    if (memory_params(node)->persist != MEMORY_NEVER) {
        mem->log_end = node_log_end(node);
        if (!node_disk_done(node, mem->cut_ticket)) { /* a restart would not read beyond the damaged record */
            mem->cut_ticket = node_log_truncate(node, mem->cut_at);
            mem->log_end = mem->cut_at;
        }
        rewrite(node, mem);
    }
}

void memory_sync(struct node *node, struct memory_node *mem) {
    if (mem->is_stuck) {
        memory_write_anew(node, mem);
    } else if (mem->unwritten_count > 0) {
        append(node, mem, mem->unwritten, mem->unwritten_count);
        mem->unwritten_count = 0;
    }
}

void memory_write_failed(struct node *node, struct memory_node *mem) {
    mem->is_stuck = true;
    mem->base_ticket = 0;
    node_arm(node, MEMORY_TIMER_SYNC, SIM_SECOND);
}

/* ---- Reading ---- */

static void read_base(struct node *node, struct memory_node *mem) {
    size_t bytes;
    const struct base *base = node_record_get(node, MEMORY_RECORD_BASE, &bytes);
    if (base == NULL || bytes < sizeof *base) {
        return;
    }
    mem->written = base->number;
    size_t at = 0, words = (bytes - sizeof *base) / sizeof(uint64_t);
    for (uint64_t i = 0; i < base->count && at + HEAD_WORDS <= words; i++) {
        uint64_t home = base->words[at], size = base->words[at + 2];
        struct memory_shard *shard = home < mem->nodes ? memory_find_shard(mem, home) : NULL;
        const uint64_t *state = base->words + at + HEAD_WORDS;
        at += HEAD_WORDS;
        if (shard == NULL || size > (words - at) * sizeof(uint64_t) ||
            !stored_state_load(node, &shard->state, state, size)) {
            return; /* the record is damaged */
        }
        shard->floor = (uint32_t)state[-2];
        at += size / sizeof(uint64_t);
    }
}

static bool redo_record(struct node *node, struct memory_node *mem, uint64_t number) {
    size_t bytes;
    const struct log_record *record = node_log_read(node, number, &bytes);
    if (record == NULL || bytes < sizeof *record || record->count > bytes / sizeof record->changes[0] ||
        bytes != sizeof *record + record->count * sizeof record->changes[0]) {
        return false;
    }
    for (uint64_t i = 0; i < record->count && record->number > mem->written; i++) {
        const struct memory_change *change = &record->changes[i];
        struct memory_shard *shard = change->home < mem->nodes ? memory_find_shard(mem, change->home) : NULL;
        if (shard == NULL || change->kind >= OPERATION_COUNT ||
            (1u << change->kind & (OPERATIONS_ON_KEYS | 1u << OP_TRANSACTION)) == 0) {
            return false;
        }
        memory_redo(node, shard, change);
        mem->log_length++;
        mem->log_bytes += change->value_bytes;
    }
    mem->written = record->number > mem->written ? record->number : mem->written;
    return true;
}

void memory_read_disk(struct node *node, struct memory_node *mem) {
    read_base(node, mem);
    mem->base_length = count_values(mem);
    uint64_t number = node_log_first(node), end = node_log_end(node);
    while (number < end && redo_record(node, mem, number)) {
        number++;
    }
    if (number < end) { /* Redis: aof-load-truncated */
        mem->cut_at = number;
        mem->cut_ticket = node_log_truncate(node, number);
    }
    mem->log_end = number;
}
