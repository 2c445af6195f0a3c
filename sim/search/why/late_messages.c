#include "sim/search/why/late_messages.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/workers.h"
#include "sim/run/branch.h"
#include "sim/run/words/names.h"
#include "sim/search/why/late_list.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    MOST_EVENTS = 2000000, /* of all runs together */
    LEAST_RUNS = 8,        /* fewer could not narrow anything down */
    MOST_FACTS = 32,
    /* Branches that must fail with the messages, and by what factor fewer must fail without them. */
    LEAST_FAILURES = 4
};

struct search {
    struct scenario scenario; /* a copy that ends soon after the failure */
    char check[FINGERPRINT_BYTES];
    uint64_t events; /* executed so far */
    struct late_steps found;
};

/* Messages of one type to one node, in the order in which it handled them. */
struct suspects {
    const struct late_message *items;
    uint32_t count;
};

/* ---- Runs without some messages ---- */

struct pending {
    const struct cluster *cluster;
    const struct late_message *message;
    bool is_found;
    uint64_t place;
};

static void match(void *context, sim_time at, uint64_t place, const struct event *event) {
    struct pending *pending = context;
    const struct late_message *message = pending->message;
    node_id from;
    if (at == message->arrived && event->node == message->to && cluster_event_is_delivery(event, &from) &&
        from == message->from && strcmp(cluster_event_summary(pending->cluster, event).name, message->type) == 0) {
        pending->is_found = true;
        pending->place = place;
    }
}

/* The delivery may be scheduled only at its own instant. If earlier losses have changed the run, there may be none. */
static void drop(struct run *run, const struct late_message *message) {
    struct pending pending = {.cluster = run->cluster, .message = message};
    run_until(run, message->arrived - 1);
    do {
        world_each_pending(run->world, match, &pending);
    } while (!pending.is_found && run_advance(run, message->arrived, 1) > 0);
    if (pending.is_found) {
        world_drop(run->world, pending.place);
    }
}

static int by_arrival(const void *a, const void *b) {
    const struct late_message *one = a, *other = b;
    if (one->arrived != other->arrived) {
        return one->arrived < other->arrived ? -1 : 1;
    }
    return (one->from > other->from) - (one->from < other->from);
}

static struct run *begin_run(const struct search *search) {
    const struct run_options options = trial_options(&search->scenario, TRIAL_CHECKER_STEPS);
    return evaluation_begin(&search->scenario, &options, &evaluation_of_rows);
}

/* Runs up to the moment after the last suspect was handled. */
static struct run *run_past(struct search *search, struct suspects suspects, bool drops) {
    assert(suspects.count > 0);
    struct run *run = begin_run(search);
    struct late_message *sorted = memory_new(suspects.count, sizeof *sorted);
    memcpy(sorted, suspects.items, suspects.count * sizeof *sorted);
    qsort(sorted, suspects.count, sizeof *sorted, by_arrival);
    for (uint32_t i = 0; drops && i < suspects.count; i++) {
        drop(run, &sorted[i]);
    }
    free(sorted);
    run_advance(run, suspects.items[suspects.count - 1].handled, UINT64_MAX);
    search->events += world_events(run->world);
    return run;
}

static bool ends_in_failure(struct search *search, struct run *run) {
    char check[FINGERPRINT_BYTES];
    const uint64_t before = world_events(run->world);
    run_until(run, search->scenario.duration);
    evaluation_finish(run);
    search->events += world_events(run->world) - before;
    const struct fingerprint fingerprint = fingerprint_of(run);
    return strcmp(fingerprint_check_name(&fingerprint, check, sizeof check), search->check) == 0;
}

static bool is_needed(struct search *search, struct suspects suspects) {
    if (search->events > MOST_EVENTS) {
        return false;
    }
    struct run *run = run_past(search, suspects, true);
    const bool fails = ends_in_failure(search, run);
    run_free(run);
    return !fails;
}

/* Looks for few suspects in a row that the failure needs, as near to it as possible. Their count is 0 if it finds
 * none. */
static struct suspects narrow(struct search *search, struct suspects all) {
    struct suspects last = {all.items + all.count - 1, 1};
    while (!is_needed(search, last)) {
        if (last.count == all.count) {
            return (struct suspects){NULL, 0};
        }
        last.count = 2 * last.count < all.count ? 2 * last.count : all.count;
        last.items = all.items + all.count - last.count;
    }
    for (uint32_t less = last.count / 2; less > 0; less /= 2) {
        while (less < last.count && is_needed(search, (struct suspects){last.items + less, last.count - less})) {
            last = (struct suspects){last.items + less, last.count - less};
        }
        while (less < last.count && is_needed(search, (struct suspects){last.items, last.count - less})) {
            last.count -= less;
        }
    }
    return last;
}

/* ---- What the receiver made of them ---- */

struct facts {
    struct inspector inspector; /* must be first: the callbacks cast it to this struct */
    const struct cluster *cluster;
    node_id node;
    char names[MOST_FACTS][LATE_NAME_BYTES], values[MOST_FACTS][LATE_NAME_BYTES];
    uint32_t count;
};

static void take_text(struct inspector *to, const char *name, const char *value) {
    struct facts *facts = (struct facts *)to;
    if (facts->count < MOST_FACTS) {
        snprintf(facts->names[facts->count], LATE_NAME_BYTES, "%s", name);
        snprintf(facts->values[facts->count++], LATE_NAME_BYTES, "%s", value);
    }
}

static void take_number(struct inspector *to, const char *name, int64_t value) {
    char text[24];
    snprintf(text, sizeof text, "%" PRId64, value);
    take_text(to, name, text);
}

static void take_node(struct inspector *to, const char *name, node_id value) {
    take_text(to, name, value == NODE_NONE ? "nobody" : cluster_name(((struct facts *)to)->cluster, value));
}

static void take_members(struct inspector *to, const char *name, uint64_t bits) {
    const struct facts *facts = (struct facts *)to;
    char text[LATE_NAME_BYTES];
    take_text(to, name, cluster_print_members(facts->cluster, facts->node, bits, text, sizeof text));
}

static const char *value_of(const struct facts *facts, const char *name) {
    for (uint32_t i = 0; i < facts->count; i++) {
        if (strcmp(facts->names[i], name) == 0) {
            return facts->values[i];
        }
    }
    return "-";
}

/* Models list their most important facts first. */
static void compare(const struct facts *with, const struct facts *without, struct late_step *step) {
    for (uint32_t i = 0; i < with->count && step->change_count < LATE_MOST_CHANGES; i++) {
        const char *other = value_of(without, with->names[i]);
        if (strcmp(with->values[i], other) != 0) {
            struct late_change *change = &step->changes[step->change_count++];
            memcpy(change->fact, with->names[i], sizeof change->fact);
            memcpy(change->with, with->values[i], sizeof change->with);
            snprintf(change->without, sizeof change->without, "%.*s", LATE_NAME_BYTES - 1, other);
        }
    }
}

/* Notes the receiver's facts after the step, and returns how many branches from there fail. Frees the run. */
static uint32_t count_failures(struct search *search, struct run *run, node_id receiver, struct facts *facts) {
    *facts = (struct facts){
        .inspector = {.number = take_number, .text = take_text, .node = take_node, .members = take_members},
        .cluster = run->cluster,
        .node = receiver};
    cluster_inspect(run->cluster, facts->node, &facts->inspector);
    struct snapshot *snapshot = run_save(run, NULL);
    uint32_t failures = 0;
    for (uint32_t branch = 1; branch <= LATE_BRANCHES; branch++) {
        run_restore(run, snapshot);
        run_choose_future(run, branch);
        failures += ends_in_failure(search, run);
    }
    snapshot_free(snapshot);
    run_free(run);
    return failures;
}

static struct phrase endpoint_name(const struct run *run, node_id endpoint) {
    if (endpoint < run->scenario->node_count) {
        return names_node(run->scenario, endpoint);
    }
    return phrase_of("%s", cluster_name(run->cluster, endpoint));
}

static bool describe(struct search *search, struct suspects suspects, struct late_step *step) {
    const struct late_message *last = &suspects.items[suspects.count - 1];
    struct facts with, without;
    *step = (struct late_step){
        .count = suspects.count, .sent = last->sent, .handled = last->handled, .lateness = last->lateness};
    struct run *run = run_past(search, suspects, false);
    snprintf(step->node, sizeof step->node, "%s", cluster_name(run->cluster, last->to));
    snprintf(step->sender, sizeof step->sender, "%s", cluster_name(run->cluster, last->from));
    step->node_name = endpoint_name(run, last->to);
    step->sender_name = endpoint_name(run, last->from);
    step->fail_with = count_failures(search, run, last->to, &with);
    if (step->fail_with < LEAST_FAILURES) {
        return false;
    }
    step->fail_without = count_failures(search, run_past(search, suspects, true), last->to, &without);
    memcpy(step->message, last->type, sizeof step->message);
    compare(&with, &without, step);
    return step->fail_without * LEAST_FAILURES <= step->fail_with;
}

/* ---- The search ---- */

static bool is_alike(const struct late_message *one, const struct late_message *other) {
    return one->to == other->to && strcmp(one->type, other->type) == 0;
}

/* Moves the last message of the list, and all that are like it, to `taken`. */
static struct suspects take_last_kind(struct late_list *list, struct late_message *taken) {
    const struct late_message last = list->items[list->count - 1];
    uint32_t kept = 0, count = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        if (is_alike(&list->items[i], &last)) {
            taken[count++] = list->items[i];
        } else {
            list->items[kept++] = list->items[i];
        }
    }
    list->count = kept;
    return (struct suspects){taken, count};
}

static void add_step(struct late_steps *found, const struct late_step *step) {
    uint32_t place = found->count++;
    for (; place > 0 && found->steps[place - 1].handled > step->handled; place--) {
        found->steps[place] = found->steps[place - 1];
    }
    found->steps[place] = *step;
}

/* Each step is sent at once, because a model may crash in a run that lacks a message of an ordered connection. */
static int search_steps(void *context, uint64_t task, struct worker_parts *parts) {
    struct search *search = context;
    (void)task;
    trial_watch();
    struct run *listed = begin_run(search);
    const uint64_t most = MOST_EVENTS / LEAST_RUNS;
    struct late_list list = late_list_of(listed, most);
    const bool is_short = world_events(listed->world) < most;
    run_free(listed); /* WebAssembly has no room for it beside a run with snapshots */
    const struct trial trial = is_short ? trial_of(&search->scenario, TRIAL_CHECKER_STEPS) : (struct trial){0};
    const bool has_failed = trial.fingerprint.text[0] != '\0' && trial.expectation < 0;
    while (list.count > 0 && (!has_failed || list.items[list.count - 1].handled > trial.failed_at)) {
        list.count--;
    }
    fingerprint_check_name(&trial.fingerprint, search->check, sizeof search->check);
    if (trial.failed_at + SIM_SECOND < search->scenario.duration && !trial.may_mend) {
        search->scenario.duration = trial.failed_at + SIM_SECOND; /* with other delays, it may come a little later */
    }
    struct late_message *taken = memory_new(list.count + (size_t)1, sizeof *taken);
    for (uint32_t found = 0; list.count > 0 && found < LATE_MOST_STEPS;) {
        const struct suspects needed = narrow(search, take_last_kind(&list, taken));
        struct late_step step;
        if (needed.count > 0 && describe(search, needed, &step)) {
            worker_part(parts, (const char *)&step, sizeof step);
            found++;
        }
    }
    free(taken);
    free(list.items);
    return 0;
}

static bool receive_step(void *context, uint64_t task, const char *bytes, size_t length) {
    struct search *search = context;
    struct late_step step;
    (void)task;
    assert(length == sizeof step && search->found.count < LATE_MOST_STEPS);
    memcpy(&step, bytes, length);
    add_step(&search->found, &step);
    return true;
}

static bool end_search(void *context, const struct worker_result *result) {
    (void)context, (void)result;
    return true;
}

struct late_steps late_steps_find(const struct scenario *scenario) {
    struct search search = {.scenario = *scenario};
    const struct worker_part_task task = {
        .run = search_steps, .part = receive_step, .done = end_search, .context = &search};
    if (!scenario_has_programs(scenario)) {
        workers_run_parts(1, 1, &task);
    }
    return search.found;
}
