#include "viz/run/replay/playback.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/run/words/names.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { KEPT_TRANSITS = 1 << 14, MOST_CHECKPOINTS = 64, LEAST_CHECKPOINTS = 4 };

#define MOST_CHECKPOINT_BYTES ((size_t)256 << 20) /* for all checkpoints together */

/* A saved state of the run, used for seeking backwards. */
struct checkpoint {
    struct snapshot *snapshot;
    struct tracer_notes *notes;
    uint64_t events;
};

struct playback {
    const struct scenario *scenario;
    struct run *run;
    struct tracer *tracer;
    sim_time now; /* the requested time, which may be after the run's last event */
    /* Ordered by time; the first one is at the start, and is always kept. */
    struct checkpoint checkpoints[MOST_CHECKPOINTS];
    uint32_t checkpoint_count;
    sim_time checkpoint_gap; /* minimum time between checkpoints */
};

/* ---- Checkpoints ---- */

static void drop_checkpoint(struct checkpoint *checkpoint) {
    snapshot_free(checkpoint->snapshot);
    tracer_notes_free(checkpoint->notes);
}

/* Removes every second checkpoint, and doubles the minimum time between them. */
static void thin_out(struct playback *playback) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < playback->checkpoint_count; i++) {
        if (i % 2 == 0) {
            playback->checkpoints[count++] = playback->checkpoints[i];
        } else {
            drop_checkpoint(&playback->checkpoints[i]);
        }
    }
    playback->checkpoint_count = count;
    playback->checkpoint_gap *= 2;
}

static bool is_full(const struct playback *playback) {
    size_t bytes = world_snapshot_bytes(playback->run->world);
    for (uint32_t i = 0; i < playback->checkpoint_count; i++) {
        bytes += tracer_notes_bytes(playback->checkpoints[i].notes);
    }
    return playback->checkpoint_count == MOST_CHECKPOINTS ||
           (playback->checkpoint_count > LEAST_CHECKPOINTS && bytes > MOST_CHECKPOINT_BYTES);
}

static void save_checkpoint(struct playback *playback) {
    while (is_full(playback)) {
        thin_out(playback);
    }
    const struct checkpoint *last =
        playback->checkpoint_count > 0 ? &playback->checkpoints[playback->checkpoint_count - 1] : NULL;
    playback->checkpoints[playback->checkpoint_count++] =
        (struct checkpoint){.snapshot = run_save(playback->run, last != NULL ? last->snapshot : NULL),
                            .notes = tracer_save(playback->tracer),
                            .events = world_events(playback->run->world)};
}

/* Restores a checkpoint and removes the later ones, because data that the run only appends to has been rolled back. */
static void return_to(struct playback *playback, uint32_t index) {
    while (playback->checkpoint_count > index + 1) {
        drop_checkpoint(&playback->checkpoints[--playback->checkpoint_count]);
    }
    run_restore(playback->run, playback->checkpoints[index].snapshot);
    tracer_restore(playback->tracer, playback->checkpoints[index].notes);
    playback->now = snapshot_at(playback->checkpoints[index].snapshot);
}

static sim_time next_checkpoint_at(const struct playback *playback) {
    return snapshot_at(playback->checkpoints[playback->checkpoint_count - 1].snapshot) + playback->checkpoint_gap;
}

/* ---- Life ---- */

struct playback *playback_new(const struct scenario *scenario, uint64_t tie_salt) {
    return playback_new_with(scenario, tie_salt, true);
}

struct playback *playback_new_with(const struct scenario *scenario, uint64_t tie_salt, bool has_checkpoints) {
    struct playback *playback = memory_new(1, sizeof *playback);
    struct run_options options = {.tie_salt = tie_salt};
    playback->scenario = scenario;
    playback->run = evaluation_begin(scenario, &options, &evaluation_of_rows);
    playback->tracer = tracer_new(playback->run, 0, KEPT_TRANSITS);
    playback->checkpoint_gap = scenario->duration / (has_checkpoints ? MOST_CHECKPOINTS : 1) + 1;
    save_checkpoint(playback);
    return playback;
}

void playback_free(struct playback *playback) {
    if (playback != NULL) {
        for (uint32_t i = 0; i < playback->checkpoint_count; i++) {
            drop_checkpoint(&playback->checkpoints[i]);
        }
        tracer_free(playback->tracer);
        run_free(playback->run);
        free(playback);
    }
}

/* ---- Time ---- */

void playback_seek(struct playback *playback, sim_time at) {
    at = at < 0 ? 0 : at < playback->scenario->duration ? at : playback->scenario->duration;
    if (at < playback->now) {
        uint32_t index = playback->checkpoint_count - 1;
        while (index > 0 && snapshot_at(playback->checkpoints[index].snapshot) > at) {
            index--;
        }
        return_to(playback, index);
    }
    for (sim_time next = next_checkpoint_at(playback); next <= at; next = next_checkpoint_at(playback)) {
        run_advance(playback->run, next, UINT64_MAX);
        save_checkpoint(playback);
    }
    run_advance(playback->run, at, UINT64_MAX);
    playback->now = at;
}

bool playback_step(struct playback *playback) {
    if (run_advance(playback->run, playback->scenario->duration, 1) == 0) {
        return false;
    }
    playback->now = world_now(playback->run->world);
    return true;
}

bool playback_step_back(struct playback *playback) {
    uint64_t events = world_events(playback->run->world);
    uint32_t index = playback->checkpoint_count - 1;
    if (events == 0) {
        return false;
    }
    while (index > 0 && playback->checkpoints[index].events >= events) {
        index--;
    }
    return_to(playback, index);
    run_advance(playback->run, playback->scenario->duration, events - 1 - playback->checkpoints[index].events);
    playback->now = world_now(playback->run->world);
    return true;
}

uint32_t playback_checkpoint_count(const struct playback *playback) {
    return playback->checkpoint_count;
}

sim_time playback_now(const struct playback *playback) {
    return playback->now;
}

struct moment *playback_moment(const struct playback *playback) {
    struct moment *moment = tracer_moment(playback->tracer);
    moment->at = playback->now;
    return moment;
}

struct stage *playback_stage(const struct playback *playback, const struct moment *moment,
                             const struct stage_script *script) {
    return stage_new(playback->run, moment, script);
}

struct trace_slice *playback_slice(const struct playback *playback, sim_time until, sim_time span, uint32_t most) {
    return tracer_slice(playback->tracer, until, span, most);
}

/* ---- Inspection ---- */

struct lines {
    struct inspector base; /* must be first: the callbacks cast it to this struct */
    const struct scenario *scenario;
    node_id node;
    struct text *out;
};

static void add_number(struct inspector *to, const char *name, int64_t value) {
    struct lines *lines = (struct lines *)to;
    text_add(lines->out, "%s: %" PRId64 "\n", name, value);
}

static void add_text(struct inspector *to, const char *name, const char *value) {
    struct lines *lines = (struct lines *)to;
    text_add(lines->out, "%s: %s\n", name, value);
}

static void add_node(struct inspector *to, const char *name, node_id value) {
    struct lines *lines = (struct lines *)to;
    text_add(lines->out, "%s: %s\n", name, value == NODE_NONE ? "nobody" : names_node(lines->scenario, value).text);
}

static void add_members(struct inspector *to, const char *name, uint64_t bits) {
    struct lines *lines = (struct lines *)to;
    text_add(lines->out, "%s: %s\n", name, names_members(lines->scenario, lines->node, bits).text);
}

void playback_inspect(const struct playback *playback, node_id node, struct text *out) {
    struct lines lines = {.base = {.number = add_number, .text = add_text, .node = add_node, .members = add_members},
                          .scenario = playback->run->scenario,
                          .node = node,
                          .out = out};
    cluster_inspect(playback->run->cluster, node, &lines.base);
}

struct timer_search {
    const struct cluster *cluster;
    node_id node;
    const char *wanted, *const *table, *found;
    uint32_t place; /* index in the table of the timer that was found */
    sim_time due;
};

static void look_at_timer(void *context, sim_time at, uint64_t order, const struct event *event) {
    struct timer_search *search = context;
    (void)order;
    if (event->node != search->node || !cluster_event_is_own(event)) {
        return;
    }
    struct event_summary account = cluster_event_summary(search->cluster, event);
    if (account.kind != EVENT_SUMMARY_TIMER || (search->wanted != NULL && strcmp(account.name, search->wanted) != 0)) {
        return;
    }
    for (uint32_t i = 0; search->table[i] != NULL && (search->found == NULL || i < search->place); i++) {
        if (strcmp(search->table[i], account.name) == 0) {
            search->found = account.name;
            search->place = i;
            search->due = at;
        }
    }
}

const char *playback_timer(const struct playback *playback, node_id node, const char *name, sim_time *due) {
    const struct cluster *cluster = playback->run->cluster;
    const struct model *model = cluster_system(cluster, cluster_system_of(cluster, node))->model;
    struct timer_search search = {.cluster = cluster, .node = node, .wanted = name, .table = model->timers};
    if (model->timers != NULL && cluster_is_up(cluster, node)) {
        world_each_pending(playback->run->world, look_at_timer, &search);
    }
    *due = search.due;
    return search.found;
}

bool playback_is_up(const struct playback *playback, node_id node) {
    return cluster_is_up(playback->run->cluster, node);
}

bool playback_is_paused(const struct playback *playback, node_id node) {
    return cluster_is_paused(playback->run->cluster, node);
}

node_id playback_leader(const struct playback *playback, uint32_t system) {
    return cluster_leader(playback->run->cluster, system);
}

double playback_latency(const struct playback *playback, node_id from, node_id to) {
    return cluster_mean_latency(playback->run->cluster, from, to);
}

uint64_t playback_hash(const struct playback *playback) {
    return world_hash(playback->run->world);
}
