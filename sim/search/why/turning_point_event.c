/* Branches that start just before the event also draw different random numbers while it is handled. If the same event
 * happens in branches that hold, its random draws were decisive, not the event itself. The effects of the draws show
 * this: a message takes longer or is lost, or a timer waits for a different time. */
#include "sim/search/why/turning_point_event.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/report/additions.h"
#include "sim/report/story/story.h"
#include "sim/run/branch.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- The next event ---- */

struct happening {
    const struct cluster *cluster;
    sim_time at;
    node_id node;
    uint64_t first; /* its effects have this sequence or a later one */
    bool is_arrival;
    char text[TURNING_TEXT];
};

static void describe_event(const struct cluster *cluster, sim_time at, const struct event *event, char *text,
                           size_t size) {
    FOR_ADDITIONS(it, wording_additions, describe_event) {
        if ((*it)->describe_event(cluster, at, event, text, size)) {
            return;
        }
    }
    cluster_describe(cluster, at, event, text, size);
}

static void describe(void *context, sim_time now, const struct event *event, uint64_t hash) {
    struct happening *happening = context;
    (void)hash;
    happening->at = now;
    happening->node = event->node;
    happening->is_arrival = load_is_arrival(event);
    describe_event(happening->cluster, now, event, happening->text, sizeof happening->text);
}

static void name_step(const struct step_watch *steps, struct happening *happening) {
    size_t used = strlen(happening->text);
    snprintf(happening->text + used, sizeof happening->text - used, "; %s", steps->words.text);
}

/* Adds the operation to the text, because it is only drawn when it begins. */
static void name_operation(const struct run *run, const struct operation *operation, struct happening *happening) {
    char asked[64];
    happening->node = cluster_node_count(run->cluster) + operation->process;
    if (run->scenario->workloads[operation->workload].kind == WORKLOAD_API) {
        snprintf(asked, sizeof asked, "%.32s of key %" PRIu64, run->scenario->services.endpoints[operation->offset - 1],
                 (uint64_t)operation->key);
    } else {
        operation_print((enum operation_kind)operation->kind, operation->key, asked, sizeof asked);
    }
    snprintf(happening->text, sizeof happening->text, "%.9f s  %s starts an operation: %s",
             (double)operation->invoked / 1e9, cluster_name(run->cluster, happening->node), asked);
}

/* Adds the fault's targets to the text, because they may be random, too. */
static void name_fault(const struct run *run, const struct fault_occurrence *occurrence, struct happening *happening) {
    size_t used = strlen(happening->text);
    char does[160];
    happening->node = occurrence->target_count > 0 ? occurrence->targets[0] : NODE_NONE;
    story_fault(run, occurrence, does, sizeof does);
    snprintf(happening->text + used, sizeof happening->text - used, " and %s", does);
}

static void watch_steps(const struct run *run, struct step_watch *watch) {
    FOR_ADDITIONS(it, wording_additions, watch_steps) {
        (*it)->watch_steps(run, watch);
    }
}

/* The next event; false if there is none. */
static bool step(struct run *run, struct happening *happening) {
    uint32_t operations = load_history(run->load)->count, faults = cluster_occurrence_count(run->cluster);
    *happening = (struct happening){.cluster = run->cluster, .first = world_next_sequence(run->world)};
    struct step_watch steps = {.run = run};
    world_watch(run->world, describe, happening);
    watch_steps(run, &steps);
    bool has_happened = run_advance(run, run->scenario->duration, 1) > 0;
    watch_steps(run, NULL);
    world_watch(run->world, NULL, NULL);
    if (happening->is_arrival && load_history(run->load)->count > operations) {
        name_operation(run, &load_history(run->load)->operations[operations], happening);
    } else if (cluster_occurrence_count(run->cluster) > faults) {
        name_fault(run, cluster_occurrence(run->cluster, faults), happening);
    } else if (steps.words.text[0] != '\0') {
        name_step(&steps, happening);
    }
    return has_happened;
}

/* ---- Its effects ---- */

struct effect {
    sim_time at;
    uint64_t order;
    char text[TURNING_TEXT];
};

struct effects {
    const struct cluster *cluster;
    uint64_t first;
    struct effect *items; /* in the order in which they were scheduled */
    uint32_t count;
};

static void collect(void *context, sim_time at, uint64_t order, const struct event *event) {
    struct effects *effects = context;
    if (order >= effects->first && cluster_event_is_own(event)) {
        effects->items = memory_grow(effects->items, effects->count, sizeof *effects->items);
        struct effect *effect = &effects->items[effects->count++];
        *effect = (struct effect){.at = at, .order = order};
        describe_event(effects->cluster, at, event, effect->text, sizeof effect->text);
    }
}

static int by_order(const void *a, const void *b) {
    const struct effect *one = a, *other = b;
    return one->order < other->order ? -1 : one->order > other->order;
}

static int by_time(const void *a, const void *b) {
    const struct effect *one = a, *other = b;
    return one->at != other->at ? (one->at < other->at ? -1 : 1) : by_order(a, b);
}

/* Returns no effects if simultaneous events are not ordered by sequence number. */
static struct effects effects_of(const struct run *run, const struct happening *happening) {
    struct effects effects = {.cluster = run->cluster, .first = happening->first};
    if (run->scenario->tie_salt == 0) {
        world_each_pending(run->world, collect, &effects);
    }
    if (effects.count > 0) {
        qsort(effects.items, effects.count, sizeof *effects.items, by_order);
    }
    return effects;
}

static const char *without_time(const char *text) {
    const char *event = strstr(text, " s  ");
    return event != NULL ? event + 4 : text;
}

static void keep_soonest(struct effects *effects, struct turning_point *turning) {
    if (effects->count > 0) {
        qsort(effects->items, effects->count, sizeof *effects->items, by_time);
    }
    for (uint32_t i = 0; i < effects->count && i < TURNING_BROUGHT; i++) {
        snprintf(turning->consequences[i], sizeof turning->consequences[i], "%s", effects->items[i].text);
    }
}

/* ---- The same event in other branches ---- */

/* One possible effect of the event. `times` has an element for each branch, and a last one for the run. */
struct row {
    char text[TURNING_TEXT];
    sim_time *times; /* time since the event; SIM_NEVER: it does not happen */
};

struct comparison {
    struct row *rows;
    uint32_t count, futures;
    enum turning_outcome *outcomes; /* in the order of `times`; unknown if the event does not happen */
};

/* Effects with the same text are compared in their order: the first with the first. */
static struct row *free_row(struct comparison *comparison, const char *text, uint32_t future) {
    for (uint32_t i = 0; i < comparison->count; i++) {
        struct row *row = &comparison->rows[i];
        if (row->times[future] == SIM_NEVER && strcmp(row->text, text) == 0) {
            return row;
        }
    }
    comparison->rows = memory_grow(comparison->rows, comparison->count, sizeof *comparison->rows);
    struct row *row = &comparison->rows[comparison->count++];
    row->times = memory_new(comparison->futures + (size_t)1, sizeof *row->times);
    snprintf(row->text, sizeof row->text, "%s", text);
    for (uint32_t i = 0; i <= comparison->futures; i++) {
        row->times[i] = SIM_NEVER;
    }
    return row;
}

static void add_effects(struct comparison *comparison, uint32_t future, const struct effects *effects, sim_time at) {
    for (uint32_t i = 0; i < effects->count; i++) {
        free_row(comparison, without_time(effects->items[i].text), future)->times[future] = effects->items[i].at - at;
    }
}

/* Continues until the same event happens at the same time; false if it does not. */
static bool reach(struct run *run, const struct happening *wanted, struct happening *happening) {
    while (step(run, happening) && happening->at <= wanted->at) {
        if (strcmp(happening->text, wanted->text) == 0) {
            return true;
        }
    }
    return false;
}

static void add_future(struct comparison *comparison, struct run *run, uint32_t future,
                       const struct happening *wanted) {
    struct happening happening;
    run_choose_future(run, future + (uint64_t)1);
    if (!reach(run, wanted, &happening)) {
        comparison->outcomes[future] = FUTURE_UNKNOWN;
        return;
    }
    struct effects effects = effects_of(run, &happening);
    add_effects(comparison, future, &effects, happening.at);
    free(effects.items);
}

/* Measures how well the time of an effect separates failing branches from those that hold, over all pairs of the two.
 * The result is 1 if the effect always comes sooner in the failing ones, or always later, and 0 if neither is more
 * common. Only failing branches from number `first` on count. */
static double tells(const struct comparison *comparison, const struct row *row, uint32_t first) {
    double balance = 0, pairs = 0;
    for (uint32_t i = first; i <= comparison->futures; i++) {
        for (uint32_t k = 0; k < comparison->futures; k++) {
            if (comparison->outcomes[i] == FUTURE_FAILS && comparison->outcomes[k] == FUTURE_HOLDS) {
                balance += (row->times[i] < row->times[k]) - (row->times[i] > row->times[k]);
                pairs++;
            }
        }
    }
    return pairs > 0 ? fabs(balance) / pairs : 0;
}

/* The threshold of significance is twice the standard error (Mann and Whitney 1947). A single failing run can never
 * exceed that, so it only has to be among the most extreme. */
static double enough_to_tell(const struct comparison *comparison, uint32_t first) {
    double fails = 0, holds = 0;
    for (uint32_t i = 0; i <= comparison->futures; i++) {
        fails += i >= first && comparison->outcomes[i] == FUTURE_FAILS;
        holds += comparison->outcomes[i] == FUTURE_HOLDS;
    }
    return fmin(2 * sqrt((fails + holds + 1) / (3 * fails * holds)), 0.9);
}

/* Leaves out a tenth of the times at each end, because some branches hold for other reasons. */
static struct random_effect drawn_of(const struct comparison *comparison, const struct row *row, double telling) {
    struct random_effect drawn = {.after = row->times[comparison->futures], .least = SIM_NEVER, .telling = telling};
    sim_time *times = memory_new(comparison->futures + (size_t)1, sizeof *times);
    uint32_t count = 0;
    snprintf(drawn.text, sizeof drawn.text, "%s", row->text);
    for (uint32_t i = 0; i < comparison->futures; i++) {
        bool has_come = row->times[i] != SIM_NEVER;
        if (comparison->outcomes[i] == FUTURE_HOLDS) {
            times[count] = row->times[i];
            count += has_come;
            drawn.missing += !has_come;
        }
    }
    if (count > 0) {
        qsort(times, count, sizeof *times, compare_int64s);
        drawn.least = times[count / 10];
        drawn.most = times[count - 1 - count / 10];
    }
    free(times);
    return drawn;
}

/* The most informative first. */
static void keep_telling(const struct comparison *comparison, uint32_t first, struct turning_point *turning) {
    const double enough = enough_to_tell(comparison, first);
    for (uint32_t i = 0; i < comparison->count; i++) {
        double telling = tells(comparison, &comparison->rows[i], first);
        uint32_t place = turning->drawn_count;
        while (place > 0 && telling > turning->drawn[place - 1].telling) {
            place--;
        }
        if (telling >= enough && place < TURNING_DRAWN) {
            turning->drawn_count += turning->drawn_count < TURNING_DRAWN;
            memmove(&turning->drawn[place + 1], &turning->drawn[place],
                    (turning->drawn_count - 1 - place) * sizeof turning->drawn[0]);
            turning->drawn[place] = drawn_of(comparison, &comparison->rows[i], telling);
        }
    }
}

static void compare(struct turning_point *turning, struct run *run, const struct snapshot *before,
                    const struct happening *happening, const struct effects *effects,
                    const enum turning_outcome *outcomes) {
    struct comparison comparison = {.futures = turning->futures};
    comparison.outcomes = memory_new(turning->futures + (size_t)1, sizeof *comparison.outcomes);
    memcpy(comparison.outcomes, outcomes, turning->futures * sizeof *outcomes);
    comparison.outcomes[turning->futures] = FUTURE_FAILS;
    add_effects(&comparison, turning->futures, effects, happening->at);
    for (uint32_t i = 0; i < turning->futures; i++) {
        if (outcomes[i] != FUTURE_UNKNOWN) {
            run_restore(run, before);
            add_future(&comparison, run, i, happening);
        }
        turning->holding += outcomes[i] == FUTURE_HOLDS;
        turning->happens += comparison.outcomes[i] == FUTURE_HOLDS;
    }
    if (turning_is_chance(turning)) {
        keep_telling(&comparison, 0, turning);
    }
    bool is_sure = turning->moments[turning->after].failed * 10 >= turning->futures * 9;
    /* The other branches fail for other reasons. */
    if (turning_is_chance(turning) && turning->drawn_count == 0 && is_sure) {
        keep_telling(&comparison, turning->futures, turning);
    }
    for (uint32_t i = 0; i < comparison.count; i++) {
        free(comparison.rows[i].times);
    }
    free(comparison.rows);
    free(comparison.outcomes);
}

/* ---- The whole ---- */

/* Names the decisive effect, if only one effect separates the branches. */
static void name_chance(struct turning_point *turning) {
    const struct random_effect *drawn = &turning->drawn[0];
    char after[32];
    if (turning->drawn_count != 1) {
        snprintf(turning->chance, sizeof turning->chance, "the random outcome of: %s", without_time(turning->event));
    } else if (drawn->after == SIM_NEVER) {
        snprintf(turning->chance, sizeof turning->chance, "%s never happens", drawn->text);
    } else {
        units_print_duration(after, sizeof after, (double)drawn->after / 1e9);
        snprintf(turning->chance, sizeof turning->chance, "%s after %s", drawn->text, after);
    }
}

void turning_name_event(struct turning_point *turning, struct run *run, const struct snapshot *before,
                        const enum turning_outcome *outcomes) {
    struct happening happening;
    run_restore(run, before);
    step(run, &happening);
    struct effects effects = effects_of(run, &happening);
    snprintf(turning->event, sizeof turning->event, "%s", happening.text);
    turning->node = happening.node;
    compare(turning, run, before, &happening, &effects, outcomes);
    if (turning_is_chance(turning)) {
        name_chance(turning);
    }
    keep_soonest(&effects, turning);
    free(effects.items);
}

bool turning_is_chance(const struct turning_point *turning) {
    return turning->happens * 2 > turning->holding;
}

const char *turning_event(const struct turning_point *turning) {
    if (turning->event[0] == '\0') {
        return NULL;
    }
    return turning->chance[0] != '\0' ? turning->chance : without_time(turning->event);
}

static void print_range(char *text, size_t size, sim_time least, sim_time most) {
    char from[32], to[32];
    units_print_duration(from, sizeof from, (double)least / 1e9);
    units_print_duration(to, sizeof to, (double)most / 1e9);
    if (strcmp(from, to) == 0) {
        snprintf(text, size, "after %s", from);
    } else {
        snprintf(text, size, "after %s to %s", from, to);
    }
}

void turning_tell_drawn(const struct turning_point *turning, uint32_t index, char *text, size_t size) {
    const struct random_effect *drawn = &turning->drawn[index];
    char here[80] = "never", there[80] = "never", missing[48] = "";
    if (drawn->after != SIM_NEVER) {
        print_range(here, sizeof here, drawn->after, drawn->after);
    }
    if (drawn->least != SIM_NEVER) {
        print_range(there, sizeof there, drawn->least, drawn->most);
    }
    if (drawn->missing > 0 && drawn->least != SIM_NEVER) {
        snprintf(missing, sizeof missing, ", or never (%u of %u)", drawn->missing, turning->happens);
    }
    snprintf(text, size, "%s: %s; in most branches that do not fail, %s%s", drawn->text, here, there, missing);
}
