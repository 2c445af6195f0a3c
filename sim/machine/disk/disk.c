/* Disk: an append log and named records. Writes wait in order until a sync covers them; a crash drops the rest.
 *
 * One sync runs at a time, and covers everything that was written before it began. A sync begins at the end of the
 * handler that wrote, or when the previous sync ends. All writes up to that point share the sync (group commit). The
 * sync waits for earlier reads, and then takes the sync time plus the time to write its bytes. A write to a full disk
 * is queued like any other, and fails when the sync that covers it ends. disk_cache.c handles disks that delay their
 * syncs, and disk_read.c handles reads. */
#include "sim/base/hash.h"
#include "sim/machine/internal.h"
#include "sim/machine/toolkit/shared_entry.h"

#include <assert.h>
#include <string.h>

static struct disk *disk_new(struct node *node) {
    struct cluster *cluster = node->cluster;
    struct disk *disk = arena_alloc(cluster->arena, sizeof *disk);
    timer_init(&disk->booting, EVENT_BOOTED, node->id, 0, 0);
    timer_init(&disk->sync, EVENT_SYNCED, node->id, 0, 0);
    disk_cache_init(disk, node->id);
    disk->slow = 1;
    disk->draw_key = draw_key(world_seed(cluster->world), DRAW_DISK, cluster->name_hashes[node->id]);
    uint32_t records = 0;
    while (node->system->model->records != NULL && node->system->model->records[records] != NULL) {
        records++;
    }
    disk->records = arena_alloc(cluster->arena, records * sizeof *disk->records);
    disk->record_count = disk->record_capacity = disk->named_count = records;
    disk_read_init(node, disk);
    return disk;
}

struct disk *disk_of(struct node *node) {
    if (node->disk == NULL) {
        node->disk = disk_new(node);
    }
    return node->disk;
}

/* ---- Blocks ---- */

struct disk_block disk_block_new(struct node *node, const void *bytes, size_t size) {
    assert(size <= UINT32_MAX);
    struct disk_block block = {.bytes = arena_take(node->cluster->arena, size), .size = (uint32_t)size};
    if (size > 0) {
        memcpy(block.bytes, bytes, size);
    }
    return block;
}

void disk_block_free(struct node *node, struct disk_block *block) {
    if (block->is_shared) {
        shared_entry_release(node->cluster->arena, block->bytes);
    } else {
        arena_free(node->cluster->arena, block->bytes, block->size);
    }
    *block = (struct disk_block){0};
}

/* ---- Writing ---- */

/* Once a write has failed, later ones fail too until the model has been notified. So a model that waits for a later
 * ticket may trust that everything before it is durable. */
static bool is_failing(const struct disk *disk) {
    return disk->fulls > 0 || disk->untold > 0;
}

static void fail_write(struct node *node, disk_ticket ticket) {
    struct disk *disk = disk_of(node);
    disk->untold++;
    step_tell_write_end(node, ticket, WRITE_FAILED);
    node->cluster->occurrences[disk->full_by].disk_writes++;
    if (disk->failed_count > 0 && disk->failed[disk->failed_count - 1].last == ticket - 1) {
        disk->failed[disk->failed_count - 1].last = ticket;
        return;
    }
    disk->failed = arena_array_reserve(node->cluster->arena, disk->failed, disk->failed_count, &disk->failed_capacity,
                                       sizeof *disk->failed);
    disk->failed[disk->failed_count++] = (struct ticket_range){ticket, ticket};
}

bool disk_has_failed(const struct disk *disk, disk_ticket ticket) {
    for (uint32_t i = disk->failed_count; i > 0 && disk->failed[i - 1].last >= ticket; i--) {
        if (disk->failed[i - 1].first <= ticket) {
            return true;
        }
    }
    return false;
}

static disk_ticket enqueue_write(struct node *node, struct disk_write write) {
    struct disk *disk = disk_of(node);
    write.block.extra = disk->extra;
    disk->extra = 0;
    arena_fifo_push(node->cluster->arena, &disk->pending, write);
    const uint64_t bytes = disk->is_in_place ? 0 : (uint64_t)write.block.size + write.block.extra;
    if (node->cluster->work != NULL && write.kind == WRITE_APPEND && !disk->is_in_place) {
        work_append(node, bytes);
    }
    disk->is_in_place = false;
    disk->unsynced_bytes += bytes;
    if (disk_is_cached(node)) {
        disk_cache_add(node, bytes);
    }
    struct traffic *traffic = &node->cluster->traffic[node->system_index];
    traffic->disk_writes++;
    traffic->disk_bytes += bytes;
    disk->last++;
    if (node->cluster->marks_steps) {
        step_tell_write(node, fifo_at(&disk->pending, disk->pending.count - 1));
    }
    if (disk->is_stalled_sync) {
        faults_count_writes(node->cluster, node->id, FAULT_STALL_DISK, 1);
    }
    cluster_wait_begins(node->cluster, WAIT_WRITE);
    if (is_failing(disk)) {
        fail_write(node, disk->last);
    }
    return disk->last;
}

disk_ticket node_log_append(struct node *node, const void *record, size_t bytes) {
    return enqueue_write(node, (struct disk_write){.kind = WRITE_APPEND, .block = disk_block_new(node, record, bytes)});
}

disk_ticket disk_append_shared(struct node *node, void *entry, size_t size) {
    const struct disk_block block = {.bytes = shared_entry_keep(entry), .size = (uint32_t)size, .is_shared = true};
    return enqueue_write(node, (struct disk_write){.kind = WRITE_APPEND, .block = block});
}

disk_ticket node_log_truncate(struct node *node, uint64_t end) {
    return enqueue_write(node, (struct disk_write){.kind = WRITE_TRUNCATE, .number = end});
}

disk_ticket node_log_trim(struct node *node, uint64_t first) {
    return enqueue_write(node, (struct disk_write){.kind = WRITE_TRIM, .number = first});
}

static disk_ticket put_record(struct node *node, uint32_t record, const void *bytes, size_t size) {
    return enqueue_write(
        node, (struct disk_write){.kind = WRITE_PUT, .record = record, .block = disk_block_new(node, bytes, size)});
}

disk_ticket node_record_put(struct node *node, uint32_t record, const void *bytes, size_t size) {
    uint32_t named = disk_of(node)->named_count;
    if (record >= named) { /* larger numbers are pages */
        node_refuse(node, "node_record_put", "record", record, named);
    }
    return put_record(node, record, bytes, size);
}

disk_ticket node_page_put(struct node *node, uint32_t page, const void *bytes, size_t size) {
    return put_record(node, disk_of(node)->named_count + page, bytes, size);
}

void node_disk_extra(struct node *node, size_t extra) {
    disk_of(node)->extra += extra;
}

void node_disk_in_place(struct node *node) {
    disk_of(node)->is_in_place = true;
}

bool node_disk_done(const struct node *node, disk_ticket ticket) {
    const struct disk *disk = node->disk;
    return ticket == 0 || (disk != NULL && ticket <= disk->done && !disk_has_failed(disk, ticket));
}

disk_ticket node_disk_last(const struct node *node) {
    return node->disk == NULL ? 0 : node->disk->last;
}

/* ---- Syncing ---- */

sim_time disk_time_of_bytes(const struct node *node, uint64_t bytes) {
    double speed = node->system->disk_bits_per_second;
    return speed > 0 ? time_of((double)bytes * 8e9 / speed) : 0;
}

uint64_t disk_writes_waiting(const struct node *node) {
    const struct disk *disk = node->disk;
    return disk->last - (disk_is_cached(node) ? disk->durable : disk->done);
}

uint64_t cluster_disk_syncs(const struct cluster *cluster, node_id node) {
    const struct disk *disk = cluster->nodes[node].disk;
    return disk != NULL ? disk->syncs : 0;
}

/* Syncs and copies share the disk's throughput. The fixed time of a sync does not hold up a copy. */
static sim_time queue_transfer(struct node *node, sim_time transfer) {
    struct disk *disk = node->disk;
    const sim_time now = world_now(node->cluster->world), takes = time_of((double)transfer * disk->slow);
    disk->bytes_until = time_add(disk->bytes_until > now ? disk->bytes_until : now, takes);
    return takes;
}

sim_time disk_pass_chunk(struct node *node, uint32_t bytes) {
    struct disk *disk = disk_of(node);
    disk->transfer_time = time_add(disk->transfer_time, queue_transfer(node, disk_time_of_bytes(node, bytes)));
    disk->chunk_until = disk->bytes_until;
    return disk->chunk_until;
}

sim_time disk_begin_sync(struct node *node) {
    struct disk *disk = disk_of(node);
    struct draw draw = draw_at(world_key(node->cluster->world, disk->draw_key), disk->draws++);
    sim_time transfer = disk_time_of_bytes(node, disk->unsynced_bytes);
    sim_time sync = time_add(dist_draw(&node->system->disk_sync, &draw), transfer);
    disk->unsynced_bytes = 0;
    node->cluster->traffic[node->system_index].disk_syncs++;
    disk->syncs++;
    if (disk->slow != 1.0 && sync > 0) {
        sync = time_of((double)sync * disk->slow);
        faults_count_writes(node->cluster, node->id, FAULT_SLOW_DISK, disk_writes_waiting(node));
    }
    transfer = queue_transfer(node, transfer);
    if (!disk_is_cached(node)) { /* a cache counts its bytes when it gets them */
        disk->transfer_time = time_add(disk->transfer_time, transfer);
    }
    disk->sync_time = time_add(disk->sync_time, sync);
    if (disk->chunk_until > world_now(node->cluster->world)) {
        sync = time_add(sync, disk->chunk_until - world_now(node->cluster->world));
    }
    const sim_time log_left = node->cores != NULL ? node->cores->log_until - world_now(node->cluster->world) : 0;
    sync = time_add(disk_reads_left(node), sync);
    sync = sync > log_left ? sync : log_left;
    cluster_tell_work(node, true, sync);
    return sync;
}

void disk_kick_used(struct node *node) {
    struct disk *disk = node->disk;
    disk->is_in_place = false;
    if (disk_is_cached(node)) {
        disk_cache_kick(node);
        return;
    }
    disk_ticket made = disk->lies > 0 ? disk->done : disk->durable;
    if (made == disk->last || disk->syncing != 0) {
        return;
    }
    disk->syncing = disk->last;
    timer_arm(node->cluster->world, &disk->sync, time_add(world_now(node->cluster->world), disk_begin_sync(node)));
}

void disk_log_truncate(struct node *node, uint64_t end) {
    struct disk *disk = disk_of(node);
    while (disk->end > end && disk->end > disk->first) {
        disk->end--;
        disk_block_free(node, &disk->log[disk->end - disk->first]);
    }
    if (disk->checkpoint.first > disk->end) {
        disk->checkpoint.first = disk->end;
    }
}

void disk_log_trim(struct node *node, uint64_t first) {
    struct disk *disk = disk_of(node);
    uint64_t upto = first < disk->end ? first : disk->end;
    if (upto <= disk->first) {
        return;
    }
    uint64_t count = upto - disk->first;
    for (uint64_t i = 0; i < count; i++) {
        disk_block_free(node, &disk->log[i]);
    }
    memmove(disk->log, disk->log + count, (disk->end - upto) * sizeof *disk->log);
    disk->first = upto;
}

void disk_log_set(struct node *node, uint64_t number, struct disk_block block) {
    struct disk *disk = disk_of(node);
    while (disk->end <= number) {
        disk->log = arena_array_reserve(node->cluster->arena, disk->log, (uint32_t)(disk->end - disk->first),
                                        &disk->log_capacity, sizeof *disk->log);
        disk->log[disk->end++ - disk->first] = (struct disk_block){.is_unreadable = true};
    }
    disk->log[number - disk->first] = block;
}

struct disk_block *disk_record(struct node *node, uint32_t record) {
    struct disk *disk = disk_of(node);
    while (disk->record_count <= record) {
        disk->records = arena_array_reserve(node->cluster->arena, disk->records, disk->record_count,
                                            &disk->record_capacity, sizeof *disk->records);
        disk->records[disk->record_count++] = (struct disk_block){0};
    }
    return &disk->records[record];
}

static void apply_write(struct node *node, struct disk_write *write) {
    struct disk *disk = disk_of(node);
    switch (write->kind) {
    case WRITE_APPEND:
        disk_log_set(node, disk->end, write->block);
        checkpoint_note_append(node, (uint64_t)write->block.size + write->block.extra);
        break;
    case WRITE_TRUNCATE:
        disk_log_truncate(node, write->number);
        break;
    case WRITE_TRIM:
        disk_log_trim(node, write->number);
        break;
    case WRITE_PUT:
        disk_block_free(node, disk_record(node, write->record));
        disk->records[write->record] = write->block;
        break;
    case WRITE_SYNCED:
        break;
    }
    disk->is_lost = false;
}

void disk_make_durable(struct node *node, disk_ticket upto) {
    struct disk *disk = node->disk;
    for (disk_ticket it = disk != NULL && node->cluster->step_watcher != NULL ? disk->durable : upto; it < upto; it++) {
        step_tell_write_end(node, it + 1, WRITE_DURABLE);
    }
    while (disk != NULL && disk->durable < upto) {
        struct disk_write *write = fifo_at(&disk->pending, 0);
        fifo_drop(&disk->pending, 1);
        if (disk_has_failed(disk, ++disk->durable)) {
            disk_block_free(node, &write->block);
        } else {
            apply_write(node, write);
        }
    }
}

/* ---- Sends that wait ---- */

static void drop_held(struct node *node, node_id to, struct packet *packet) {
    step_tell_hindrance(node->cluster, packet, to, HINDRANCE_FAILED_WRITE, NULL);
    node->cluster->occurrences[node->disk->full_by].messages_stopped++;
    packet_release(node->cluster, packet);
}

void disk_send_after(struct node *node, disk_ticket ticket, node_id to, struct packet *packet) {
    struct disk *disk = disk_of(node);
    const struct step_watcher *watcher = node->cluster->step_watcher;
    if (watcher != NULL && !node_disk_done(node, ticket)) {
        watcher->sends(watcher->context, packet, to, ticket);
    }
    if (ticket > disk->done) {
        disk->held = arena_array_reserve(node->cluster->arena, disk->held, disk->held_count, &disk->held_capacity,
                                         sizeof *disk->held);
        disk->held[disk->held_count++] =
            (struct held_send){ticket, to, packet, cluster_wait_begins(node->cluster, WAIT_SEND)};
    } else if (disk_has_failed(disk, ticket)) {
        drop_held(node, to, packet);
    } else {
        process_send(node, to, packet);
    }
}

void disk_release_held(struct node *node) {
    struct disk *disk = node->disk;
    if (node->pauses > 0 || disk == NULL) {
        return;
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < disk->held_count; i++) {
        struct held_send send = disk->held[i];
        if (send.ticket > disk->done) {
            disk->held[kept++] = send;
        } else if (disk_has_failed(disk, send.ticket)) {
            drop_held(node, send.to, send.packet);
        } else {
            cluster_wait_ends(node->cluster, WAIT_SEND, send.cause);
            process_send(node, send.to, send.packet);
        }
    }
    disk->held_count = kept;
    cluster_wait_ends(node->cluster, WAIT_NONE, 0);
}

/* ---- The end of a sync ---- */

/* Calls the model once for each failed write, and once for each series of successful writes between them. */
static void tell_model(struct node *node, disk_ticket from, disk_ticket upto) {
    struct disk *disk = disk_of(node);
    if (node->system->model->disk_done == NULL) {
        disk->untold = 0;
        return;
    }
    while (from <= upto) {
        bool has_failed = disk_has_failed(disk, from);
        disk_ticket ticket = disk->failed_count == 0 ? upto : from;
        while (!has_failed && ticket < upto && !disk_has_failed(disk, ticket + 1)) {
            ticket++;
        }
        core_submit(node, (struct input){.kind = INPUT_DISK, .number = has_failed, .word = ticket});
        from = ticket + 1;
    }
}

/* Named records are files of their own, so their sync leaves the log in the cache. It takes no time here, and faults
 * of the disk do not delay it. */
static void sync_named_records(struct node *node, disk_ticket from, disk_ticket upto) {
    struct disk *disk = node->disk;
    for (disk_ticket ticket = from > disk->durable ? from : disk->durable + 1; ticket <= upto; ticket++) {
        assert(ticket - disk->durable <= disk->pending.count);
        struct disk_write *write = fifo_at(&disk->pending, ticket - disk->durable - 1);
        if (write->kind == WRITE_PUT && write->record < disk->named_count && !disk_has_failed(disk, ticket)) {
            apply_write(node, write);
            *write = (struct disk_write){.kind = WRITE_SYNCED};
            step_tell_write_end(node, ticket, WRITE_DURABLE);
        }
    }
}

void disk_synced(struct node *node) {
    struct disk *disk = disk_of(node);
    bool is_cached = disk_is_cached(node);
    if (disk->stalls > 0 && !is_cached) {
        disk->is_stalled_sync = true;
        faults_count_writes(node->cluster, node->id, FAULT_STALL_DISK, disk->last - disk->done);
        return;
    }
    disk_ticket before = disk->done;
    /* The writes behind a failed one have failed too. If they waited for a sync of their own, each would make further
     * ones fail meanwhile, and a busy disk would never work again. */
    disk->done = disk->fulls == 0 && disk_has_failed(disk, disk->syncing) ? disk->last : disk->syncing;
    disk->syncing = 0;
    if (disk->lies > 0 && !is_cached) {
        faults_count_writes(node->cluster, node->id, FAULT_LYING_SYNC, disk->done - before);
    } else if (!is_cached) {
        disk_make_durable(node, disk->done);
    } else if (node->system->disk_syncs_state) {
        sync_named_records(node, before + 1, disk->done);
    }
    node_probe(node, PROBE_DURABLE, disk->done, disk->failed_count > 0, 0); /* b: some of them may have failed */
    disk_release_held(node);
    disk_kick(node);
    tell_model(node, before + 1, disk->done);
}

uint32_t disk_crash(struct node *node) {
    struct disk *disk = node->disk;
    if (disk == NULL) {
        return 0;
    }
    if (disk->shared_log != NULL) {
        durable_log_restart(disk->shared_log, 0);
        disk->shared_log = NULL;
    }
    uint32_t dropped = disk->pending.count;
    while (disk->pending.count > 0) {
        disk_block_free(node, &fifo_at(&disk->pending, 0)->block);
        fifo_drop(&disk->pending, 1);
    }
    for (uint32_t i = 0; i < disk->held_count; i++) {
        step_tell_hindrance(node->cluster, disk->held[i].packet, disk->held[i].to, HINDRANCE_SENDER_CRASH, NULL);
        packet_release(node->cluster, disk->held[i].packet);
    }
    disk->held_count = 0;
    disk->syncing = disk->flushing = 0;
    disk->is_stalled_sync = false;
    disk->extra = 0;
    disk->bytes_until = disk->chunk_until = disk->cached = 0;
    disk->unsynced_bytes = 0;
    /* Lost writes are never reported: the process that held their tickets crashed. */
    disk->durable = disk->done = disk->last;
    disk->failed_count = disk->untold = 0;
    timer_cancel(&disk->sync);
    timer_cancel(&disk->flush);
    disk_reads_forget(node);
    return dropped;
}

void cluster_forget_logs(struct cluster *cluster) {
    for (node_id id = 0; id < cluster->node_count; id++) {
        struct disk *disk = cluster->nodes[id].disk;
        if (disk != NULL) {
            arena_free(cluster->arena, disk->log, disk->log_capacity * sizeof *disk->log);
            disk->log = NULL;
            disk->log_capacity = 0;
            disk->first = disk->end;
        }
    }
}

/* ---- Reading ---- */

static const void *read_block(const struct disk_block *block, size_t *bytes) {
    *bytes = block->is_unreadable ? 0 : block->size;
    return block->is_unreadable ? NULL : block->bytes;
}

/* Recovery reads records in order, but they are scattered in memory. So each is prefetched shortly before it is
 * needed. */
enum { READ_AHEAD = 16, CACHE_LINE_BYTES = 64, PREFETCHED_BYTES = 4 * CACHE_LINE_BYTES };

static inline __attribute__((always_inline)) void prefetch(const struct disk_block *block) {
    for (size_t at = 0; at < block->size && at < PREFETCHED_BYTES; at += CACHE_LINE_BYTES) {
        __builtin_prefetch((const char *)block->bytes + at);
    }
}

uint64_t node_log_first(const struct node *node) {
    return node->disk == NULL ? 0 : node->disk->first;
}

uint64_t node_log_end(const struct node *node) {
    return node->disk == NULL ? 0 : node->disk->end;
}

const void *node_log_read(const struct node *node, uint64_t number, size_t *bytes) {
    const struct disk *disk = node->disk;
    if (disk == NULL || number < disk->first || number >= disk->end) {
        *bytes = 0;
        return NULL;
    }
    if (disk->end - number > READ_AHEAD) {
        prefetch(&disk->log[number - disk->first + READ_AHEAD]);
    }
    return read_block(&disk->log[number - disk->first], bytes);
}

const void *node_record_get(const struct node *node, uint32_t record, size_t *bytes) {
    static const struct disk_block nothing = {0};
    if (node->disk != NULL && record >= node->disk->named_count) {
        node_refuse(node, "node_record_get", "record", record, node->disk->named_count);
    }
    return read_block(node->disk == NULL ? &nothing : &node->disk->records[record], bytes);
}

const void *node_page_get(const struct node *node, uint32_t page, size_t *bytes) {
    const struct disk *disk = node->disk;
    *bytes = 0;
    return disk == NULL || page >= disk->record_count - disk->named_count
               ? NULL
               : read_block(&disk->records[disk->named_count + page], bytes);
}
