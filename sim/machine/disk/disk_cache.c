/* Disks with delayed syncs: the operating system caches writes, and syncs them later.
 *
 * A write counts as done as soon as its handler has ended. The first unsynced write starts the delay; when the delay
 * ends, one sync makes all earlier writes durable. A crash of the machine loses the rest.
 *
 * The cache drains at the disk's throughput. If it is full, a write is only done when there is room for it. */
#include "sim/machine/internal.h"

enum { TIMER_OF_CACHE = 1 }; /* value of the field `small` in the cache's timer events */

/* Linux begins to slow writers down midway between dirty_background_ratio and dirty_ratio, at 15% of the available
 * memory (mm/page-writeback.c). That is about this much on a machine with 32 GB. */
static const uint64_t cache_bytes = UINT64_C(4000000000);

void disk_cache_init(struct disk *disk, node_id node) {
    timer_init(&disk->flush, EVENT_SYNCED, node, TIMER_OF_CACHE, 0);
}

bool disk_is_cached(const struct node *node) {
    return node->system->disk_delay > 0;
}

static void drain_cache(struct node *node) {
    struct disk *disk = node->disk;
    const sim_time now = world_now(node->cluster->world);
    const sim_time drained = time_of((double)(now - disk->cached_at) / disk->slow);
    disk->cached = disk->cached > drained ? disk->cached - drained : 0;
    disk->cached_at = now;
}

void disk_cache_add(struct node *node, uint64_t bytes) {
    struct disk *disk = node->disk;
    const sim_time transfer = disk_time_of_bytes(node, bytes);
    drain_cache(node);
    disk->cached = time_add(disk->cached, transfer);
    disk->transfer_time = time_add(disk->transfer_time, time_of((double)transfer * disk->slow));
}

static sim_time wait_for_room(struct node *node) {
    drain_cache(node);
    const sim_time excess = node->disk->cached - disk_time_of_bytes(node, cache_bytes);
    return excess > 0 ? time_of((double)excess * node->disk->slow) : 0;
}

void disk_cache_kick(struct node *node) {
    struct disk *disk = node->disk;
    struct world *world = node->cluster->world;
    if (disk->done != disk->last && disk->syncing == 0) {
        disk->syncing = disk->last;
        timer_arm(world, &disk->sync, time_add(world_now(world), wait_for_room(node)));
    }
    if (disk->durable != disk->last && !timer_is_armed(&disk->flush) && !disk->is_stalled_sync) {
        const sim_time delay = node->system->disk_delay;
        timer_arm(world, &disk->flush,
                  time_add(world_now(world), disk->durable == 0 ? node_own_phase(node, delay) : delay));
    }
}

void disk_cache_flush(struct node *node) {
    struct disk *disk = node->disk;
    struct world *world = node->cluster->world;
    if (disk->flushing == 0) { /* the delay is over */
        disk->flushing = disk->last;
        timer_arm(world, &disk->flush, time_add(world_now(world), disk_begin_sync(node)));
        return;
    }
    if (disk->stalls > 0) {
        disk->is_stalled_sync = true;
        faults_count_writes(node->cluster, node->id, FAULT_STALL_DISK, disk_writes_waiting(node));
        return;
    }
    disk_ticket upto = disk->flushing;
    disk->flushing = 0;
    if (disk->lies == 0) {
        disk_make_durable(node, upto);
    } else if (upto > disk->lied) {
        disk_ticket before = disk->lied > disk->durable ? disk->lied : disk->durable;
        faults_count_writes(node->cluster, node->id, FAULT_LYING_SYNC, upto - before);
        disk->lied = upto;
    }
    disk_cache_kick(node);
}
