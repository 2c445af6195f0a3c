/* Snapshots of a world: saved once, restored any number of times. They serve time travel and what-if branches.
 *
 * A snapshot can only be restored into its own world, in its own process. A restore undoes everything since the save,
 * including random draws: the same events follow as after the save. So, to try something:
 *
 *     struct snapshot *now = world_save(world, NULL);
 *     world_run(world, until, UINT64_MAX);           the run without the change
 *     world_restore(world, now);
 *     ... change something, and run again:           the run with the change
 *
 * A snapshot saves the bytes in use of the state (without free blocks of the arena), the length of each stream, and
 * the memory that savers pass to snapshot_keep. It shares equal pages with an earlier snapshot, so a series of
 * snapshots costs only what changed between them. Inputs and memory outside the world's range are not saved. A watcher
 * or observer that keeps its own data in such memory must restore that data itself.
 *
 * Call these functions between two calls of world_run, not from a handler, watcher or observer. */
#ifndef SIM_ENGINE_SNAPSHOT_H
#define SIM_ENGINE_SNAPSHOT_H

#include "sim/engine/world.h"

struct snapshot; /* belongs to its world, and cannot outlive it */

/* `like`: an earlier snapshot of this world to share equal pages with; NULL: none. Takes about as long as reading the
 * state once. */
struct snapshot *world_save(struct world *world, const struct snapshot *like);

/* The snapshot stays valid. The watcher stays registered, because it is not part of the world. */
void world_restore(struct world *world, const struct snapshot *snapshot);

void snapshot_free(struct snapshot *snapshot); /* NULL is allowed; snapshots can be freed in any order */

sim_time snapshot_at(const struct snapshot *snapshot);
size_t snapshot_bytes(const struct snapshot *snapshot);     /* size of the saved state */
size_t snapshot_own_bytes(const struct snapshot *snapshot); /* size of the pages that are not shared with `like` */
size_t world_snapshot_bytes(const struct world *world);     /* size of all snapshots; shared pages count once */

/* For savers: saves `bytes` at `memory`, in a stream, as they are now. */
void snapshot_keep(struct snapshot *snapshot, void *memory, size_t bytes);

#endif
