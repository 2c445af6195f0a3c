#include "sim/run/script/player.h"

#include "sim/machine/manual/manual.h"
#include "sim/run/branch.h"
#include "sim/run/crash.h"
#include "sim/run/script/clients.h"
#include "sim/run/script/pending.h"

#include <assert.h>

enum { MOST_MOVES = 200000 /* of one step */ };

/* Requests and faults are no events. They wait this long, so that they clearly come after the step before them. */
static const sim_time moment = SIM_MICROSECOND;

struct script_player {
    struct run *run;
    uint32_t next; /* in the scenario's script */
    bool skips;    /* steps that are not possible */
    struct script_step step;
    bool has_step;
    uint32_t step_moves;       /* that the step itself has made */
    uint32_t moves;            /* since the last step began, with those that have followed by themselves */
    enum step_outcome outcome; /* of the last step */
    sim_time clock;            /* of the last move. The world's time is later after a pause in the middle of a wait */
    sim_time run_until;
    bool *is_cut; /* by node */
    struct pending_index *pending;
    struct script_clients *clients;
    struct script_branch branch;  /* that the run has taken */
    struct script_branch planned; /* that script_player_take will take */
};

/* ---- The next move ---- */

enum move_kind { MOVE_EVENT, MOVE_ENTRY, MOVE_DROP, MOVE_COPY, MOVE_AT_NODE };

struct player_move {
    enum move_kind kind;
    bool is_of_step; /* or it follows by itself */
    sim_time at;
    struct pending_item item;
};

static bool find_move(const struct script_player *player, uint32_t sorts, sim_time until, struct player_move *move) {
    *move = (struct player_move){.kind = MOVE_EVENT};
    if (!pending_find_earliest(player->pending, sorts, until, &move->item)) {
        return false;
    }
    move->at = move->item.at;
    return true;
}

static bool find_automatic_move(const struct script_player *player, struct player_move *move) {
    return find_move(player, 1u << PENDING_BY_ITSELF, SIM_NEVER, move);
}

static bool find_named_move(const struct script_player *player, struct player_move *move) {
    const struct script_step *step = &player->step;
    struct pending_item item;
    if (!pending_find_named(player->pending, step, &item)) {
        return false;
    }
    const enum move_kind kind = step->kind == SCRIPT_DROP        ? MOVE_DROP
                                : step->kind == SCRIPT_DUPLICATE ? MOVE_COPY
                                : item.has_key                   ? MOVE_ENTRY
                                                                 : MOVE_EVENT;
    *move = (struct player_move){.kind = kind, .at = item.at, .item = item};
    return true;
}

static bool is_possible_at_node(const struct script_player *player) {
    const struct script_step *step = &player->step;
    switch (step->kind) {
    case SCRIPT_KILL:
    case SCRIPT_CRASH:
    case SCRIPT_TEAR:
    case SCRIPT_STOP:
        return cluster_is_up(player->run->cluster, step->node);
    case SCRIPT_RESTART:
        return manual_can_restart(player->run->cluster, step->node);
    case SCRIPT_REQUEST:
    case SCRIPT_RETRY:
        return script_clients_obstacle(player->clients, step) == NULL;
    default:
        return !script_is_of_operator(step) || manual_can_ask(player->run->cluster, step->node);
    }
}

/* False: the step is over, or not possible. */
static bool find_move_of_step(const struct script_player *player, struct player_move *move) {
    const struct script_step *step = &player->step;
    const bool is_first = player->step_moves == 0;
    switch (step->kind) {
    case SCRIPT_RUN:
        return find_move(player, UINT32_MAX, player->run_until, move);
    case SCRIPT_SETTLE:
        return find_move(player, 1u << PENDING_BETWEEN_NODES, SIM_NEVER, move);
    case SCRIPT_DELIVER:
    case SCRIPT_DROP:
        return (is_first || step->name == NULL) && find_named_move(player, move);
    case SCRIPT_DUPLICATE:
    case SCRIPT_TIMEOUT:
    case SCRIPT_SYNC:
        return is_first && find_named_move(player, move);
    default:
        *move = (struct player_move){.kind = MOVE_AT_NODE, .at = player->clock};
        move->at += step->kind == SCRIPT_REQUEST || script_is_fault(step) ? moment : 0;
        return is_first && is_possible_at_node(player);
    }
}

/* False: all that the last step has set off is done. */
static bool find_next_move(struct script_player *player, struct player_move *move) {
    const bool is_running = player->has_step && player->step.kind == SCRIPT_RUN;
    const bool has_just_begun = player->has_step && player->moves == 0;
    if (!is_running && !has_just_begun && find_automatic_move(player, move)) {
        return true;
    }
    if (player->has_step && find_move_of_step(player, move)) {
        const struct pending_item *item = &move->item;
        const bool is_message = move->kind != MOVE_AT_NODE && item->sort == PENDING_BETWEEN_NODES;
        if (is_message && player->is_cut[item->from] != player->is_cut[item->event.node]) {
            move->kind = MOVE_DROP;
        }
        move->at = move->kind == MOVE_DROP ? player->clock : move->at;
        move->is_of_step = true;
        return true;
    }
    if (player->has_step && player->step_moves == 0 && !is_running && player->step.kind != SCRIPT_SETTLE) {
        player->outcome = STEP_IMPOSSIBLE;
    }
    player->has_step = false;
    return is_running && find_automatic_move(player, move);
}

/* ---- Making a move ---- */

static void act_at_node(struct script_player *player) {
    const struct script_step *step = &player->step;
    struct cluster *cluster = player->run->cluster;
    if (step->kind == SCRIPT_REQUEST || step->kind == SCRIPT_RETRY) {
        script_clients_send(player->clients, step);
    } else if (step->kind >= SCRIPT_KILL && step->kind <= SCRIPT_WIPE) {
        pending_set_stalled(player->pending, step->node, false);
        manual_harm(cluster, step->node, (enum outside_harm)(step->kind - SCRIPT_KILL),
                    script_option_or(step, SCRIPT_DRAW, 1));
    } else if (step->kind == SCRIPT_RESTART) {
        cluster_restart(cluster, step->node);
    } else if (step->kind == SCRIPT_STOP) {
        manual_stop(cluster, step->node);
        if (!cluster_is_up(cluster, step->node)) {
            pending_set_stalled(player->pending, step->node, false);
        }
    } else if (script_is_of_operator(step)) {
        manual_ask(cluster, step->node, (enum admin_kind)(step->kind - SCRIPT_MEMBER_ADD), step->targets);
    } else if (step->kind == SCRIPT_STALL || step->kind == SCRIPT_UNSTALL) {
        pending_set_stalled(player->pending, step->node, step->kind == SCRIPT_STALL);
    } else if (step->kind == SCRIPT_CUT) {
        player->is_cut[step->node] = true;
    } else if (step->kind == SCRIPT_HEAL) {
        memset(player->is_cut, 0, player->run->scenario->node_count * sizeof *player->is_cut);
    } else if (step->kind == SCRIPT_SKIP) {
        player->skips = true;
    }
}

static void make_move(struct script_player *player, const struct player_move *move) {
    struct run *run = player->run;
    world_pass_time(run->world, move->at);
    player->clock = world_now(run->world);
    player->step_moves += move->is_of_step;
    player->moves++;
    if (move->kind == MOVE_EVENT) {
        world_execute(run->world, pending_take(player->pending, &move->item));
    } else if (move->kind == MOVE_ENTRY) {
        pending_take(player->pending, &move->item);
        manual_fire_entry(run->cluster, &move->item.event, move->item.key);
    } else if (move->kind == MOVE_DROP) {
        manual_drop_message(run->cluster, &move->item.event, pending_take(player->pending, &move->item));
    } else if (move->kind == MOVE_COPY) {
        manual_deliver_copy(run->cluster, &move->item.event);
    } else {
        act_at_node(player);
    }
    if (player->moves == MOST_MOVES) {
        player->outcome = STEP_ENDLESS;
    }
}

static void begin_script_step(struct script_player *player, const struct script_step *step) {
    player->step = *step;
    player->has_step = true;
    player->step_moves = player->moves = 0;
    player->outcome = STEP_TAKEN;
    player->run_until = player->clock + step->span;
}

/* ---- The whole ---- */

struct script_player *script_player_new(struct run *run) {
    struct arena *arena = world_state(run->world);
    const struct scenario *scenario = run->scenario;
    struct script_player *player = arena_alloc(arena, sizeof *player);
    player->run = run;
    player->is_cut = arena_alloc(arena, scenario->node_count * sizeof *player->is_cut);
    player->pending = pending_index_new(run);
    player->clients = script_clients_new(run);
    return player;
}

struct pending_index *script_player_pending(const struct script_player *player) {
    return player->pending;
}

const struct script_clients *script_player_clients(const struct script_player *player) {
    return player->clients;
}

void script_player_note_branch(struct script_player *player, const struct scenario *to) {
    player->branch = (struct script_branch){player->run->scenario, to, world_now(player->run->world)};
}

struct script_branch script_player_branch(const struct script_player *player) {
    return player->branch;
}

void script_player_plan_branch(struct script_player *player, struct script_branch branch) {
    player->planned = branch;
}

static void take_planned_branch(struct script_player *player) {
    struct text error = {0};
    world_pass_time(player->run->world, player->planned.at);
    const bool is_changed = run_change(player->run, player->planned.to, &error);
    assert(is_changed); /* the first run has taken it */
    player->planned.to = NULL;
}

/* False: the script is over. */
static bool find_move_of_script(struct script_player *player, struct player_move *move) {
    const struct script *script = player->run->scenario->script;
    for (;;) {
        if (player->outcome == STEP_TAKEN && find_next_move(player, move)) {
            return true;
        }
        const bool may_go_on = player->outcome == STEP_TAKEN || (player->outcome == STEP_IMPOSSIBLE && player->skips);
        if (!may_go_on || player->next == script->count) {
            return false;
        }
        begin_script_step(player, &script->steps[player->next++]);
    }
}

uint64_t script_player_advance(struct script_player *player, sim_time until, uint64_t most) {
    struct world *world = player->run->world;
    const uint64_t before = world_events(world);
    struct player_move move;
    while (!world_is_stopped(world)) {
        if (!find_move_of_script(player, &move) || move.at > until) {
            world_pass_time(world, until != SIM_NEVER ? until : 0);
            break;
        }
        if (world_events(world) - before == most && move.kind != MOVE_AT_NODE) {
            break;
        }
        make_move(player, &move);
    }
    return world_events(world) - before;
}

static void finish_script_step(void *context) {
    struct script_player *player = context;
    struct player_move move;
    while (!world_is_stopped(player->run->world) && player->outcome == STEP_TAKEN && find_next_move(player, &move)) {
        if (player->planned.to != NULL && move.at > player->planned.at) {
            take_planned_branch(player);
        } else if (move.at >= player->run->scenario->duration) {
            player->outcome = STEP_TOO_LATE;
        } else {
            make_move(player, &move);
        }
    }
}

enum step_outcome script_player_take(struct script_player *player, const struct script_step *step) {
    struct run *run = player->run;
    assert(player->next == 0);
    player->clock = world_now(run->world);
    if (step != NULL) {
        begin_script_step(player, step);
    }
    crash_about(run->cluster);
    crash_in_events(true);
    if (run->options.catches_assertions) {
        crash_catch_assertion(run->cluster, finish_script_step, player);
    } else {
        finish_script_step(player);
    }
    crash_in_events(false);
    return player->outcome;
}
