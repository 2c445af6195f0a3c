#include "sim/ext/capacity/study/feed_posts.h"

#include "sim/analysis/feed_facts.h"
#include "sim/analysis/load/load_dial.h"
#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/load/keys.h"
#include "sim/report/design/design_words.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define START (10 * SIM_SECOND) /* an idle system takes few events, so it gets ample time for its elections */

static const double class_width = 1.5; /* the most followers in a class, divided by the fewest */

struct class {
    uint64_t first, count; /* authors */
    bool is_fetched;       /* their posts are not pushed, so their followers do not matter */
    double work;           /* the sum of each author's weight times the work of a post */
    double plain_work;     /* the sum of the work alone */
};

struct classes {
    struct class *items; /* the most popular first */
    uint32_t count;
    double weight;
};

bool feed_posts_can_be_weighed(const struct scenario *scenario) {
    const struct load_dial dial = load_dial_of(scenario);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        const enum keys_kind posters = it->feed.posters.kind;
        if (it->kind != WORKLOAD_FEED || it->target != scenario->workloads[0].target || !load_dial_turns(&dial, it) ||
            (posters != KEYS_UNIFORM && posters != KEYS_ZIPF && posters != KEYS_HOTSPOT)) {
            return false;
        }
    }
    return scenario->workload_count > 0 && !dial.counts_clients &&
           system_is_feed(&scenario->systems[scenario->workloads[0].target]);
}

double feed_posts_share(const struct scenario *scenario) {
    double posts = 0;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        posts += scenario->workloads[i].rate * scenario->workloads[i].mix[OP_POST];
    }
    return posts / load_dial_of(scenario).own;
}

/* ---- Classes of authors ---- */

static double weight_of(const struct keys_config *posters, uint64_t rank) {
    if (posters->kind == KEYS_ZIPF) {
        return maths_exp(-posters->exponent * maths_log((double)rank + 1));
    }
    const uint64_t hot = posters->kind == KEYS_HOTSPOT ? keys_hot_count(posters) : posters->count;
    if (hot == posters->count) {
        return 1;
    }
    return rank < hot ? posters->hot_operations / (double)hot
                      : (1 - posters->hot_operations) / (double)(posters->count - hot);
}

static struct classes classify(const struct scenario *scenario, const struct workload_config *workload) {
    enum { ALIKE = 1 << 18 }; /* an author stands for those whose rank is higher by less than one part in so many */
    const struct keys_config *posters = &workload->feed.posters;
    const struct graph *graph = graph_of(&scenario->graph);
    const double fetched = feed_design_of(scenario, &scenario->systems[workload->target]).fetched_authors;
    struct classes classes = {0};
    double most = 0; /* work of a post in the last class */
    for (uint64_t rank = 0, count = 0; rank < posters->count; rank += count) {
        const uint64_t author = posters->first + rank, left = posters->count - rank;
        count = 1 + rank / ALIKE < left ? 1 + rank / ALIKE : left;
        const bool is_fetched = (double)author <= fetched;
        const double work = is_fetched ? 1 : 1 + (double)graph_follower_count(graph, author);
        const double weight = (double)count * weight_of(posters, rank);
        if (classes.count == 0 || classes.items[classes.count - 1].is_fetched != is_fetched ||
            work * class_width < most) {
            classes.items = memory_grow(classes.items, classes.count, sizeof *classes.items);
            classes.items[classes.count++] = (struct class){.first = author, .is_fetched = is_fetched};
            most = work;
        }
        struct class *last = &classes.items[classes.count - 1];
        last->count += count;
        last->work += weight * work;
        last->plain_work += (double)count * work;
        classes.weight += weight;
    }
    return classes;
}

/* ---- Workloads ---- */

static void put(cJSON *object, const char *key, cJSON *value) {
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    cJSON_AddItemToObject(object, key, value);
}

/* Adds a copy of `original` with this rate and an empty mix. Returns it. */
static cJSON *add_workload(cJSON *workloads, const cJSON *original, const char *arrivals, double rate) {
    cJSON *workload = cJSON_Duplicate(original, true), *own = cJSON_CreateObject(), *mix = cJSON_CreateObject();
    cJSON_AddStringToObject(own, arrivals, phrase_of("%.9f/s", rate).text);
    put(workload, "arrivals", own);
    put(workload, "mix", mix);
    put(workload, "audited", cJSON_CreateNumber(1));
    cJSON_AddItemToObject(workloads, phrase_of("part-%d", cJSON_GetArraySize(workloads) + 1).text, workload);
    return workload;
}

static cJSON *mix_in(const cJSON *workload) {
    return cJSON_GetObjectItemCaseSensitive(workload, "mix");
}

static void add_class(cJSON *workloads, const cJSON *original, const struct class *class, double rate) {
    cJSON *workload = add_workload(workloads, original, "uniform", rate), *posters = cJSON_CreateObject();
    cJSON *range = cJSON_AddObjectToObject(posters, "uniform");
    cJSON_AddNumberToObject(range, "from", (double)class->first);
    cJSON_AddNumberToObject(range, "count", (double)class->count);
    cJSON_AddNumberToObject(mix_in(workload), "post", 1);
    put(workload, "posters", posters);
}

/* Each class posts a whole number of times in the measured time. The less popular classes make up for the rounding,
 * and do the work of a class that is too rare to post at all. */
static void add_posts(cJSON *workloads, const cJSON *original, const struct classes *classes, double posts,
                      double measured_s) {
    const double each = posts / classes->weight;
    double left = 0, factor = 1; /* the work of the remaining classes, and what it is multiplied by */
    for (uint32_t i = 0; i < classes->count; i++) {
        left += each * classes->items[i].work;
    }
    for (uint32_t i = 0; i < classes->count; i++) {
        const struct class *class = &classes->items[i];
        const double work = class->plain_work / (double)class->count, due = factor * each * class->work / work;
        const double count = i + 1 < classes->count ? round(due) : due;
        left -= each * class->work;
        if (count > 0) {
            add_class(workloads, original, class, count / measured_s);
        }
        if (left > 0 && !class->is_fetched) {
            const double change = (due - count) * work / left;
            factor = fmax(factor + (count > 0 ? fmin(change, 1) : change), 0.5);
        }
    }
}

static void add_parts(cJSON *workloads, const cJSON *original, const struct scenario *scenario, uint32_t index,
                      struct feed_plan plan) {
    const struct workload_config *workload = &scenario->workloads[index];
    const double rate = plan.load * workload->rate / load_dial_of(scenario).own, rest = 1 - workload->mix[OP_POST];
    if (rest > 1e-9) {
        const char *arrivals = workload->arrivals == ARRIVALS_POISSON ? "poisson" : "uniform";
        cJSON *mix = mix_in(add_workload(workloads, original, arrivals, rate * rest));
        for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
            if (kind != OP_POST && workload->mix[kind] > 0) {
                cJSON_AddNumberToObject(mix, operation_name((enum operation_kind)kind),
                                        fmin(workload->mix[kind] / rest, 1));
            }
        }
    }
    if (workload->mix[OP_POST] > 0) {
        struct classes classes = classify(scenario, workload);
        add_posts(workloads, original, &classes, rate * workload->mix[OP_POST] * plan.measured_s, plan.measured_s);
        free(classes.items);
    }
}

static sim_time whole_milliseconds(double time_s) {
    return (sim_time)ceil(1000 * time_s) * SIM_MILLISECOND;
}

struct scenario *feed_posts_weigh(const struct scenario *scenario, struct feed_plan plan, uint64_t seed) {
    assert(feed_posts_can_be_weighed(scenario) && plan.load > 0 && plan.measured_s > 0);
    const sim_time warmup = START + whole_milliseconds(plan.settling_s);
    const sim_time until = warmup + whole_milliseconds(plan.measured_s);
    cJSON *tree = derive_tree(scenario), *workloads = cJSON_CreateObject();
    cJSON *allowed = cJSON_DetachItemFromObjectCaseSensitive(tree, "allow"); /* its findings are reported */
    derive_drop(tree, KEY_EXPERIMENT | KEY_LOAD_START);
    if (allowed != NULL) {
        put(tree, "allow", allowed);
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        cJSON *original = derive_workload(tree, i);
        cJSON_DeleteItemFromObjectCaseSensitive(original, "extra_operations");
        cJSON_DeleteItemFromObjectCaseSensitive(original, "extra_operations");
        json_set_time(original, "from", START);
        json_set_time(original, "until", until);
        add_parts(workloads, original, scenario, i, plan);
    }
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "workload");
    put(tree, "workloads", workloads);
    json_set_time(tree, "warmup", warmup);
    json_set_time(tree, "duration", 2 * until); /* posts have time to arrive before the final loads */
    derive_set_seed(tree, seed);
    struct scenario *weighed = derive_read(scenario, tree, NULL);
    cJSON_Delete(tree);
    if (weighed != NULL) {
        weighed->seed = seed;
    }
    return weighed;
}
