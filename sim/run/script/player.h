/* Plays a script: a run in which nothing happens until a step says so. Disks, cores, and the messages of a node to
 * itself and of clients go on by themselves. Other messages and all timers wait.
 *
 * Time follows the order. An event that happens before its time moves the clock forward, and those that were due
 * earlier are late. So a script shows nothing that slow messages and slow nodes could not do. */
#ifndef SIM_RUN_SCRIPT_PLAYER_H
#define SIM_RUN_SCRIPT_PLAYER_H

#include "sim/run/run.h"
#include "sim/scenario/script/script.h"

struct script_player; /* part of the world */

struct script_player *script_player_new(struct run *run); /* for run_prepare */

struct pending_index *script_player_pending(const struct script_player *player);
const struct script_clients *script_player_clients(const struct script_player *player);

/* A change of the scenario in the middle of a run (run_change). */
struct script_branch {
    const struct scenario *from, *to; /* NULL: there is none */
    sim_time at;
};
void script_player_note_branch(struct script_player *player, const struct scenario *to); /* just before it */
struct script_branch script_player_branch(const struct script_player *player);
void script_player_plan_branch(struct script_player *player, struct script_branch branch); /* for script_player_take */

/* Takes the place of world_run. After the last step, or after one that fails, only the time passes. */
uint64_t script_player_advance(struct script_player *player, sim_time until, uint64_t most);

enum step_outcome {
    STEP_TAKEN,
    STEP_IMPOSSIBLE,
    STEP_ENDLESS, /* events keep following it by themselves */
    STEP_TOO_LATE /* it would end after the scenario's duration */
};
/* For a caller that brings the steps itself, instead of script_player_advance. Plays one with all that follows by
 * itself. NULL: plays only the latter. */
enum step_outcome script_player_take(struct script_player *player, const struct script_step *step);

#endif
