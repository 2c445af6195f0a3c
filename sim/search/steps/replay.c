#include "sim/search/steps/replay.h"

#include "sim/base/memory.h"
#include "sim/base/visible.h"
#include "sim/check/checks.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/stop.h"
#include "sim/machine/inspect/step_watcher.h"
#include "sim/report/reasons.h"
#include "sim/run/script/pending.h"
#include "sim/run/script/player.h"
#include "sim/scenario/derive.h"

#include <stdlib.h>

enum { STEPS_BETWEEN_LOOKS = 2048 }; /* so a short replay always ends */
enum { MOST_COMPARED = 300 /* messages, from the newest one back */, MOST_COMMENT_BYTES = 100 };

/* A step that was taken in this replay. */
struct replayed_step {
    uint64_t sequence; /* the first one that it could give to an event */
    uint32_t id;
    sim_time began;
};

struct step_replay {
    struct scenario *scenario;
    struct run *run;
    struct snapshot *start;
    const char *check;
    struct pending_items pending;
    struct replayed_step *steps;
    uint32_t count, capacity;
    uint32_t *places, place_capacity; /* by id: the step's index in `steps`, if that has this id */
};

/* ---- The scenario ---- */

struct step_replay *replay_new(const struct scenario *parent, const cJSON *tree, const char *check) {
    cJSON *whole = cJSON_Duplicate(tree, true);
    cJSON_AddStringToObject(whole, "duration", "1h");
    cJSON_AddStringToObject(whole, "warmup", "0s");
    cJSON_AddArrayToObject(whole, "steps");
    if (check_find(check) != NULL && !check_find(check)->is_always) {
        derive_add_check(whole, check);
    }
    struct scenario *scenario =
        scenario_of_tree(whole, parent->path, &(struct scenario_options){.models = parent->origin.models});
    cJSON_Delete(whole);
    if (scenario == NULL) {
        return NULL;
    }
    struct step_replay *replay = memory_new(1, sizeof *replay);
    const struct run_options options = {
        .checks = CHECKS_NO_CLAIMS, .stop_at_violation = true, .catches_assertions = true};
    *replay = (struct step_replay){
        .scenario = scenario, .run = evaluation_begin(scenario, &options, &evaluation_of_rows), .check = check};
    run_advance(replay->run, 0, UINT64_MAX); /* ends the warm-up */
    script_player_take(replay->run->player, NULL);
    replay->start = run_save(replay->run, NULL);
    return replay;
}

void replay_adopt_parts(struct step_replay *replay, const struct cluster *owner) {
    uint32_t count;
    const struct operation_part *parts;
    for (int64_t number = 1; (parts = cluster_parts(owner, number, &count)) != NULL && count > 0; number++) {
        cluster_parts_add(replay->run->cluster, parts, count);
    }
    replay->start = run_save(replay->run, replay->start);
}

void replay_free(struct step_replay *replay) {
    if (replay != NULL) {
        run_free(replay->run);
        scenario_free(replay->scenario);
        free(replay->pending.items);
        free(replay->steps);
        free(replay->places);
        free(replay);
    }
}

/* ---- Which message or entry a step means ---- */

static uint32_t origin_of_item(const struct step_replay *replay, const struct pending_item *item) {
    uint32_t low = 0, high = replay->count; /* the steps from `high` on have begun later */
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (replay->steps[middle].sequence <= item->since) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return high > 0 ? replay->steps[high - 1].id : 1;
}

static uint64_t content_of_item(const struct step_replay *replay, const struct pending_item *item) {
    return trace_content(replay->run->cluster, event_packet(&item->event));
}

/* The sequences that the step with this id has given to events; an empty range: it was not taken. */
static void sequences_of_step(const struct step_replay *replay, uint32_t id, uint64_t *from, uint64_t *until) {
    const uint32_t place = id < replay->place_capacity ? replay->places[id] : UINT32_MAX;
    const bool was_taken = place < replay->count && replay->steps[place].id == id;
    const uint32_t next = was_taken ? place + 1 : 0;
    *from = was_taken ? replay->steps[place].sequence : 0;
    *until = !was_taken && id != 1 ? 0 : next < replay->count ? replay->steps[next].sequence : UINT64_MAX;
}

/* `nth` counts from 1. */
static struct pending_item nth_message(const struct step_replay *replay, struct script_step step, uint32_t nth) {
    struct pending_item item = {0};
    script_give(&step, SCRIPT_NTH, nth);
    pending_find_named(script_player_pending(replay->run->player), &step, &item);
    return item;
}

static bool has_content(const struct step_replay *replay, const struct traced_step *wanted, uint32_t nth) {
    const struct pending_item item = nth_message(replay, wanted->step, nth);
    return content_of_item(replay, &item) == wanted->content;
}

/* Returns its nth=; 0: there is none. */
static uint32_t match_message(const struct step_replay *replay, const struct traced_step *wanted, bool takes_others) {
    struct pending_index *pending = script_player_pending(replay->run->player);
    uint64_t from, until;
    sequences_of_step(replay, wanted->origin, &from, &until);
    const uint32_t first = pending_count_before(pending, &wanted->step, from) + 1;
    uint32_t nth = pending_count_before(pending, &wanted->step, until);
    if (nth >= first) {
        while (nth > first && !has_content(replay, wanted, nth)) {
            nth--;
        }
        return nth;
    }
    const uint32_t count = pending_count_before(pending, &wanted->step, UINT64_MAX);
    for (nth = count; nth > 0 && count - nth < MOST_COMPARED; nth--) {
        if (has_content(replay, wanted, nth)) {
            return nth;
        }
    }
    return takes_others ? count : 0;
}

static uint32_t rank_of_entry(const struct step_replay *replay, uint32_t index) {
    const struct pending_item *items = replay->pending.items;
    uint32_t rank = 0;
    while (rank < index && origin_of_item(replay, &items[index - rank - 1]) == origin_of_item(replay, &items[index])) {
        rank++;
    }
    return rank;
}

/* Keys may be numbers that count earlier requests, so the step that has armed an entry tells more. */
static uint32_t match_entry(const struct step_replay *replay, const struct traced_step *wanted, bool takes_others) {
    const struct pending_items *pending = &replay->pending;
    uint32_t found = pending->count, best = 0;
    for (uint32_t i = 0; i < pending->count; i++) {
        const bool has_origin = origin_of_item(replay, &pending->items[i]) == wanted->origin;
        const bool has_key = pending->items[i].key == wanted->step.options[SCRIPT_KEY];
        const bool has_rank = has_origin && rank_of_entry(replay, i) <= wanted->rank;
        const uint32_t score = 8u * has_origin + 4u * has_key + 2u * has_rank + takes_others;
        if (score > 0 && score >= best) {
            best = score;
            found = i;
        }
    }
    return found;
}

/* Fills in `step` for the player, and tells `traced` what it now stands for. False: it is not possible. */
static bool bind_step(struct step_replay *replay, const struct replay_order *order, struct traced_step *traced,
                      struct script_step *step) {
    *step = traced->step;
    if (step->from != NODE_NONE) {
        const uint32_t nth = match_message(replay, traced, order->takes_others);
        if (nth == 0) {
            return false;
        }
        const struct pending_item item = nth_message(replay, *step, nth);
        traced->origin = origin_of_item(replay, &item);
        traced->content = content_of_item(replay, &item);
        if (nth > 1) {
            script_give(step, SCRIPT_NTH, nth);
        }
        return true;
    }
    if (step->kind != SCRIPT_TIMEOUT || !script_has(step, SCRIPT_KEY)) {
        return true;
    }
    step->given = 0;
    pending_list(script_player_pending(replay->run->player), step, &replay->pending);
    const uint32_t index = match_entry(replay, traced, order->takes_others);
    if (index == replay->pending.count) {
        return false;
    }
    const struct pending_item *item = &replay->pending.items[index];
    traced->origin = origin_of_item(replay, item);
    if (item->has_key) {
        traced->rank = rank_of_entry(replay, index);
        script_give(step, SCRIPT_KEY, item->key);
        traced->step = *step;
    }
    return true;
}

/* ---- Playing ---- */

static void add_message_comment(const struct step_replay *replay, const struct script_step *step, struct text *out) {
    struct text words = {0};
    const struct pending_item item = nth_message(replay, *step, (uint32_t)script_option_or(step, SCRIPT_NTH, 1));
    pending_add_words(replay->run, &item, &words);
    const char *fields = strchr(words.bytes, '{');
    if (fields != NULL && fields[1] != '}') {
        size_t length = strlen(fields);
        const bool is_long = length > MOST_COMMENT_BYTES;
        for (length = is_long ? MOST_COMMENT_BYTES : length; is_long && length > 1 && fields[length] != ' '; length--) {
        }
        text_add(out, "  # %.*s%s", (int)length, fields, is_long ? " ..." : "");
    }
    text_free(&words);
}

static void note_replayed(struct step_replay *replay, struct replayed_step step) {
    if (step.id >= replay->place_capacity) {
        const uint32_t before = replay->place_capacity;
        replay->place_capacity = 2 * step.id;
        replay->places = memory_resize(replay->places, replay->place_capacity, sizeof *replay->places);
        memset(replay->places + before, 0, (replay->place_capacity - before) * sizeof *replay->places);
    }
    replay->places[step.id] = replay->count;
    replay->steps = memory_reserve(replay->steps, replay->count, &replay->capacity, sizeof step);
    replay->steps[replay->count++] = step;
}

static void replay_step(struct step_replay *replay, const struct replay_order *order, struct traced_step traced) {
    struct run *run = replay->run;
    struct script_step step;
    struct text comment = {0};
    if (!bind_step(replay, order, &traced, &step)) {
        return;
    }
    if (order->lines != NULL && step.from != NODE_NONE) {
        add_message_comment(replay, &step, &comment);
    }
    world_pass_time(run->world, traced.at);
    const struct replayed_step taken = {world_next_sequence(run->world), traced.id, world_now(run->world)};
    enum step_outcome outcome = script_player_take(run->player, &step);
    if (outcome == STEP_IMPOSSIBLE && step.kind == SCRIPT_REQUEST) {
        step.kind = SCRIPT_RETRY;
        step.part_count = 0;
        step.given &= 1u << SCRIPT_CLIENT | 1u << SCRIPT_SEQUENCE;
        script_give(&step, SCRIPT_CLIENT, script_option_or(&step, SCRIPT_CLIENT, 1));
        outcome = script_player_take(run->player, &step);
    }
    if (outcome == STEP_TAKEN) {
        note_replayed(replay, taken);
        trace_add(order->taken, &traced);
    } else if (outcome != STEP_IMPOSSIBLE) {
        world_stop(run->world);
    }
    if (outcome == STEP_TAKEN && order->lines != NULL) {
        script_add_step(replay->scenario, &step, order->lines);
        text_add(order->lines, "%s\n", comment.length > 0 ? comment.bytes : "");
    }
    text_free(&comment);
}

const struct run_check *replay_find_violated(const struct run *run, const char *check) {
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (it->result.verdict == VERDICT_VIOLATED && text_is_same(it->name, check)) {
            return it;
        }
    }
    return NULL;
}

bool replay_fails(struct step_replay *replay, const struct replay_order *order) {
    struct run *run = replay->run;
    run_restore(run, replay->start);
    replay->count = order->taken->count = 0;
    for (uint32_t i = 0; i < order->trace->count && !world_is_stopped(run->world); i++) {
        if ((i + 1) % STEPS_BETWEEN_LOOKS == 0 && stop_signal() != 0) {
            return false;
        }
        replay_step(replay, order, order->trace->steps[i]);
    }
    world_stop(run->world);
    evaluation_finish(run);
    const struct run_check *violated = replay_find_violated(run, replay->check);
    if (violated == NULL) {
        return false;
    }
    const struct check *check = check_find(replay->check);
    const bool is_of_step = check != NULL && check->evidence == CHECK_PROBES && order->lines == NULL;
    while (is_of_step && order->taken->count > 1 &&
           replay->steps[order->taken->count - 1].began > violated->result.at) {
        order->taken->count--;
    }
    if (order->detail != NULL) {
        const struct check_detail detail = check_detail(run, violated);
        text_add(order->detail, "%.*s", detail.first_line, detail.text);
        visible_make_line(order->detail->bytes, order->detail->length);
    }
    return true;
}
