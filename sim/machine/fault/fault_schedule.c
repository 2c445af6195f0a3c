/* When faults begin and end: at fixed or random times. */
#include "sim/base/hash.h"
#include "sim/machine/internal.h"

static uint64_t fault_hash(const struct fault_config *config) {
    return hash_text(config->name);
}

static struct draw draw_time(struct cluster *cluster, const struct fault_config *config, uint64_t number) {
    return draw_at(world_key(cluster->world, draw_key(world_seed(cluster->world), DRAW_FAULT_TIME, fault_hash(config))),
                   number);
}

static sim_time draw_exponential(struct draw *draw, sim_time mean) {
    struct dist dist = {.kind = DIST_EXPONENTIAL, .a = (double)mean};
    return dist_draw(&dist, draw);
}

static void schedule_start(struct cluster *cluster, uint32_t fault, sim_time at) {
    cluster->fault_states[fault].next = at;
    world_schedule(cluster->world, at,
                   (struct event){.kind = EVENT_FAULT_START,
                                  .small = cluster->fault_states[fault].redraws,
                                  .node = NODE_NONE,
                                  .word = fault});
}

static void schedule_end(struct cluster *cluster, struct active_fault *active, sim_time at) {
    active->until = at;
    world_schedule(
        cluster->world, at,
        (struct event){.kind = EVENT_FAULT_END,
                       .small = cluster->fault_states[cluster->occurrences[active->occurrence].fault].redraws,
                       .node = NODE_NONE,
                       .word = active->occurrence});
}

/* Whether all occurrences of the fault have begun. */
static bool is_over(const struct fault_config *config, uint64_t started) {
    return started > 0 && (config->schedule == FAULT_ONCE || (config->count != 0 && started >= config->count));
}

static sim_time draw_jitter(const struct fault_config *config, struct draw *draw) {
    if (config->drawn_jitter != NULL) {
        return dist_draw(config->drawn_jitter, draw);
    }
    return config->jitter > 0 ? draw_between(draw, 0, config->jitter) : 0;
}

/* Schedules the start of occurrence `number` of a fault, given the previous start (without its jitter). */
void fault_schedule_next(struct cluster *cluster, uint32_t fault, sim_time before, uint64_t number) {
    const struct fault_config *config = &cluster->config->faults[fault];
    struct draw draw = draw_time(cluster, config, number);
    if (config->schedule == FAULT_RANDOM) {
        sim_time gap = draw_exponential(&draw, config->mean_gap);
        schedule_start(cluster, fault, (before > config->at ? before : config->at) + gap);
        return;
    }
    struct fault_state *state = &cluster->fault_states[fault];
    state->next = SIM_NEVER;
    if (is_over(config, number)) {
        return;
    }
    sim_time start;
    if (config->drawn_every != NULL) {
        state->since = before > config->at ? before : config->at;
        start = state->since;
        start = number > 0 || config->waits_first ? time_add(start, dist_draw(config->drawn_every, &draw)) : start;
    } else {
        start = time_add(config->at + (sim_time)number * config->every, draw_jitter(config, &draw));
    }
    schedule_start(cluster, fault, start > before ? start : before);
}

void faults_start(struct cluster *cluster) {
    for (uint32_t i = 0; i < cluster->config->fault_count; i++) {
        fault_schedule_next(cluster, i, 0, 0);
    }
}

void faults_add(struct cluster *cluster, uint32_t first) {
    uint32_t count = cluster->config->fault_count;
    cluster->fault_states = arena_grow(cluster->arena, cluster->fault_states, first * sizeof *cluster->fault_states,
                                       count * sizeof *cluster->fault_states);
    for (uint32_t i = first; i < count; i++) {
        fault_schedule_next(cluster, i, world_now(cluster->world), 0);
    }
}

/* If the fault has one occurrence per node, `node` is this occurrence's node, so that each length is drawn
 * independently. Otherwise it is NODE_NONE. */
static struct draw draw_for_length(struct cluster *cluster, const struct fault_config *config, uint64_t number,
                                   node_id node) {
    if (node == NODE_NONE) {
        return draw_time(cluster, config, ~number);
    }
    uint64_t name = hash_add(fault_hash(config), cluster->name_hashes[node]);
    return draw_at(world_key(cluster->world, draw_key(world_seed(cluster->world), DRAW_FAULT_TIME, name)), ~number);
}

static sim_time length_of(struct cluster *cluster, const struct fault_config *config, uint64_t number, node_id node) {
    enum fault_span span = fault_kinds[config->kind].span;
    if (span == FAULT_INSTANT) {
        return 0;
    }
    if (config->schedule != FAULT_RANDOM && config->drawn_length == NULL) {
        return span == FAULT_BLINKS && config->length == SIM_NEVER ? 0 : config->length;
    }
    struct draw draw = draw_for_length(cluster, config, number, node);
    return config->schedule == FAULT_RANDOM ? draw_exponential(&draw, config->mean_length)
                                            : dist_draw(config->drawn_length, &draw);
}

void fault_schedule_end(struct cluster *cluster, struct active_fault *active, uint64_t number, node_id node) {
    sim_time length = length_of(cluster, active->config, number, node);
    if (length != SIM_NEVER) {
        cluster->fault_states[cluster->occurrences[active->occurrence].fault].active++;
        schedule_end(cluster, active, time_add(world_now(cluster->world), length));
    }
}

void cluster_cancel_faults(struct cluster *cluster) {
    assert(cluster->active_count == 0 && cluster->waiting_faults == 0);
    cluster->are_faults_cancelled = true;
    for (uint32_t i = 0; i < cluster->config->fault_count; i++) {
        cluster->fault_states[i].redraws++; /* so its scheduled start is ignored */
    }
}

void cluster_end_occurrence(struct cluster *cluster, uint32_t index, sim_time at) {
    assert(cluster->occurrences[index].end == SIM_NEVER && at >= world_now(cluster->world));
    struct active_fault *active = cluster->active;
    while (active->occurrence != index) {
        active++;
    }
    assert(active->until == SIM_NEVER);
    cluster->fault_states[cluster->occurrences[index].fault].active++;
    schedule_end(cluster, active, at);
}

/* ---- Redrawing ---- */

/* Redraws the jitter of the next start. If part of the jitter has already passed, it draws from the remaining part. */
static void redraw_jitter(struct cluster *cluster, uint32_t fault) {
    const struct fault_config *config = &cluster->config->faults[fault];
    struct fault_state *state = &cluster->fault_states[fault];
    sim_time first = config->at + (sim_time)state->started * config->every, now = world_now(cluster->world);
    sim_time passed = now > first ? now - first : 0;
    if (!is_over(config, state->started) && passed < config->jitter) {
        struct draw draw = draw_time(cluster, config, state->started);
        state->redraws++;
        schedule_start(cluster, fault, first + draw_between(&draw, passed, config->jitter));
    }
}

/* Redraws the end of a duration that began at `since`, given that it has not ended yet. If such long durations are too
 * rare to be drawn, the planned end stays. */
static sim_time redraw_end(struct cluster *cluster, const struct dist *dist, struct draw draw, sim_time since,
                           sim_time planned) {
    enum { TRIES = 1000 };
    for (int i = 0; i < TRIES; i++) {
        sim_time end = time_add(since, dist_draw(dist, &draw));
        if (end > world_now(cluster->world)) {
            return end;
        }
    }
    return planned;
}

static void redraw_start(struct cluster *cluster, uint32_t fault) {
    const struct fault_config *config = &cluster->config->faults[fault];
    struct fault_state *state = &cluster->fault_states[fault];
    const struct dist jitter = {.kind = DIST_UNIFORM, .b = (double)config->jitter};
    struct draw draw = draw_time(cluster, config, state->started);
    sim_time start = state->next;
    state->redraws++;
    if (start == SIM_NEVER) {
        return;
    }
    if (config->drawn_every == NULL) {
        start = redraw_end(cluster, config->drawn_jitter != NULL ? config->drawn_jitter : &jitter, draw,
                           config->at + (sim_time)state->started * config->every, start);
    } else if (state->started > 0 || config->waits_first) {
        start = redraw_end(cluster, config->drawn_every, draw, state->since, start);
    }
    schedule_start(cluster, fault, start);
}

void faults_redraw(struct cluster *cluster) {
    const uint64_t later = UINT64_C(1) << 32; /* offset that keeps these draw numbers above those of occurrences */
    sim_time now = world_now(cluster->world);
    for (uint32_t i = 0; i < cluster->config->fault_count; i++) {
        if (!fault_is_random(&cluster->config->faults[i])) {
            redraw_jitter(cluster, i);
        } else if (cluster->config->faults[i].schedule != FAULT_RANDOM) {
            redraw_start(cluster, i);
        } else {
            /* Exponential times are memoryless: the remaining time has the same distribution as a new one. */
            cluster->fault_states[i].redraws++;
            fault_schedule_next(cluster, i, now, cluster->fault_states[i].started);
        }
    }
    for (uint32_t i = 0; i < cluster->active_count; i++) {
        struct active_fault *active = &cluster->active[i];
        const struct fault_config *config = active->config;
        uint64_t number = later + active->occurrence;
        if (config->schedule == FAULT_RANDOM) {
            schedule_end(cluster, active, now + length_of(cluster, config, number, NODE_NONE));
        } else if (fault_is_random(config) && active->until != SIM_NEVER) {
            sim_time start = cluster->occurrences[active->occurrence].start, end = active->until;
            struct draw draw = draw_for_length(cluster, config, number, NODE_NONE);
            end = config->drawn_length != NULL ? redraw_end(cluster, config->drawn_length, draw, start, end) : end;
            schedule_end(cluster, active, end > now ? end : now);
        }
    }
}
