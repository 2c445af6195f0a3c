/* Definitions that the files of this folder share. Private to this folder. */
#ifndef SIM_ENGINE_INTERNAL_H
#define SIM_ENGINE_INTERNAL_H

#include "sim/engine/world.h"

#include <assert.h>
#include <stddef.h>

enum { SNAPSHOT_PAGE = 4096 }; /* the unit that snapshots share; a multiple of the alignment of arenas */

/* State outside the simulated world: a restore leaves it as it is. */
struct world_outside {
    world_watcher watcher;
    void *watcher_context;
    uint64_t running;            /* tie-break position of the last event passed to the watcher */
    struct snapshots *snapshots; /* NULL before the first save */
};

struct world {
    sim_time now;      /* must be the first member: world_now reads it there */
    uint64_t sequence; /* the next sequence number to assign */
    uint64_t hash;
    uint64_t events;
    uint64_t chance; /* randomness of the current branch */
    struct queue queue;
    struct event *slots; /* events, by the slot of a queue entry; slot 0 is never used */
    uint32_t slot_count, slot_capacity;
    uint32_t *free_slots; /* a stack */
    uint32_t free_count, free_capacity;
    uint32_t left_slot; /* slot of the timer that is firing, reserved until it is armed again; 0: none */
    bool is_stopped, is_interrupted;
    world_handler handlers[WORLD_EVENT_KINDS];
    void *contexts[WORLD_EVENT_KINDS];
    world_fetcher fetcher;
    void *fetcher_context;
    world_saver savers[WORLD_SAVERS];
    void *saver_contexts[WORLD_SAVERS];
    uint32_t saver_count;
    struct world_options options;
    uint64_t mixed_salt; /* hash_mix(options.tie_salt) */
    struct arena state, inputs, streams[WORLD_STREAMS];
    uint32_t stream_count;
    size_t stream_end;        /* end of the part of the range that is not yet assigned to streams, in bytes */
    struct range range;       /* holds all arenas; if it has no base, each arena has its own range */
    bool is_running;          /* inside world_run */
    struct queue_entry *held; /* by slot; `order` 0: its event is not held */
    uint32_t held_capacity;
    struct world_outside outside;
};

static_assert(offsetof(struct world, now) == 0, "world_now reads the first member");

/* Frees all snapshots of a world. */
void snapshots_free_all(struct world *world);

#endif
