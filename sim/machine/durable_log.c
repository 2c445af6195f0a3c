/* The log of a replica: entries in memory, and a record of each in the disk's log. */
#include "sim/machine/internal.h"

#include <assert.h>
#include <string.h>

enum { FIRST_CAPACITY = 64 };

static const disk_ticket never_written = UINT64_MAX; /* no write has this ticket, so it is never done */

void durable_log_begin(struct durable_log *log, size_t entry_bytes) {
    *log = (struct durable_log){.first = 1, .entry_bytes = entry_bytes};
}

uint64_t durable_log_last(const struct durable_log *log) {
    return log->first + log->count - 1;
}

void *durable_log_at(const struct durable_log *log, uint64_t index) {
    bool is_here = index >= log->first && index - log->first < log->count;
    return is_here ? (char *)log->entries + (index - log->first) * log->entry_bytes : NULL;
}

disk_ticket durable_log_ticket(const struct durable_log *log, uint64_t index) {
    assert(index - log->first < log->count);
    return log->places[index - log->first].ticket;
}

uint64_t durable_log_record(const struct durable_log *log, uint64_t index) {
    return index - log->first < log->count ? log->places[index - log->first].record : log->next_record;
}

/* ---- Entries in memory ---- */

/* The space beyond the entries is not zeroed: durable_log_make does that when it is needed. */
static void *move_array(struct node *node, void *array, size_t used_bytes, size_t bytes) {
    void *moved = node_take(node, bytes);
    if (used_bytes > 0) {
        memcpy(moved, array, used_bytes);
    }
    node_free(node, array);
    return moved;
}

static void reserve(struct node *node, struct durable_log *log, uint64_t count) {
    if (count <= log->capacity) {
        return;
    }
    uint64_t capacity = log->capacity == 0 ? FIRST_CAPACITY : log->capacity;
    while (capacity < count) {
        capacity *= 2;
    }
    log->entries = move_array(node, log->entries, log->count * log->entry_bytes, capacity * log->entry_bytes);
    log->places = move_array(node, log->places, log->count * sizeof *log->places, capacity * sizeof *log->places);
    log->capacity = capacity;
}

void *durable_log_make(struct node *node, struct durable_log *log, uint64_t index) {
    assert(index >= log->first);
    uint64_t count = index + 1 - log->first;
    if (count > log->count) {
        reserve(node, log, count);
        memset((char *)log->entries + log->count * log->entry_bytes, 0, (count - log->count) * log->entry_bytes);
        for (; log->count < count; log->count++) {
            log->places[log->count] = (struct durable_place){.ticket = never_written, .record = UINT64_MAX};
        }
    }
    return (char *)log->entries + (index - log->first) * log->entry_bytes;
}

void durable_log_cut(struct durable_log *log, uint64_t index) {
    if (index - log->first < log->count) {
        log->count = index - log->first;
        log->durable = log->durable < index ? log->durable : index - 1;
    }
}

void durable_log_drop(struct durable_log *log, uint64_t index) {
    if (index < log->first) {
        return;
    }
    uint64_t gone = index + 1 - log->first;
    log->count = log->count > gone ? log->count - gone : 0;
    if (log->count > 0) {
        memmove(log->entries, (char *)log->entries + gone * log->entry_bytes, log->count * log->entry_bytes);
        memmove(log->places, log->places + gone, log->count * sizeof *log->places);
    }
    log->first = index + 1;
    log->durable = log->durable > index ? log->durable : index;
}

void durable_log_restart(struct durable_log *log, uint64_t index) {
    log->first = index + 1;
    log->count = 0;
    log->durable = index;
}

/* ---- Records on disk ---- */

void durable_log_write(struct node *node, struct durable_log *log, uint64_t index, const void *record, size_t bytes) {
    assert(index - log->first < log->count); /* the entry was added before */
    log->places[index - log->first] =
        (struct durable_place){.ticket = node_log_append(node, record, bytes), .record = log->next_record++};
}

void durable_log_append(struct node *node, struct durable_log *log, const void *entry, size_t bytes) {
    assert(bytes <= log->entry_bytes);
    uint64_t index = durable_log_last(log) + 1;
    memcpy(durable_log_make(node, log, index), entry, bytes);
    durable_log_write(node, log, index, entry, bytes);
}

void durable_log_truncate(struct node *node, struct durable_log *log, uint64_t index) {
    assert(index >= log->first); /* entries that a snapshot has replaced cannot return */
    uint64_t record = durable_log_record(log, index);
    if (record < log->next_record) { /* otherwise, none of the removed entries was written */
        node_log_truncate(node, record);
        log->next_record = record;
    }
    durable_log_cut(log, index);
}

void durable_log_trim(struct node *node, const struct durable_log *log) {
    uint64_t needed = log->next_record;
    for (uint64_t i = 0; i < log->count; i++) {
        needed = log->places[i].record < needed ? log->places[i].record : needed;
    }
    node_log_trim(node, needed);
}

void durable_log_advance(const struct node *node, struct durable_log *log) {
    uint64_t last = durable_log_last(log);
    while (log->durable < last && node_disk_done(node, durable_log_ticket(log, log->durable + 1))) {
        log->durable++;
    }
}

/* ---- Recovery ---- */

size_t durable_log_read(const struct node *node, const struct durable_log *log, void *record, size_t room) {
    size_t bytes = 0;
    const void *read = node_log_read(node, log->next_record, &bytes);
    if (read == NULL || bytes > room) {
        return 0;
    }
    memcpy(record, read, bytes);
    if (bytes < room) {
        memset((char *)record + bytes, 0, room - bytes);
    }
    return bytes;
}

void *durable_log_restore(struct node *node, struct durable_log *log, uint64_t index) {
    assert(node->disk != NULL && log->next_record >= node->disk->first && log->next_record < node->disk->end);
    if (log->capacity == 0) { /* reserves room for all remaining records, because most of them are entries */
        reserve(node, log, node->disk->end - log->next_record);
    }
    void *entry = durable_log_make(node, log, index);
    log->places[index - log->first] = (struct durable_place){.record = log->next_record++};
    return entry;
}

void durable_log_recovered(struct node *node, struct durable_log *log) {
    if (log->next_record < node_log_end(node)) {
        node_log_truncate(node, log->next_record);
    }
    log->durable = durable_log_last(log);
}
