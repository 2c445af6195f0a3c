/* The users of a feed, and the users whose data clients request from a database. */
#include "sim/base/maths.h"
#include "sim/load/keys.h"
#include "sim/scenario/read/reader.h"

/* Keys are users: all users of the graph, unless the scenario names some. */
static void take_users(struct reader *reader, const cJSON *item, const char *name, struct keys_config *keys) {
    uint32_t users = reader->scenario->graph.users;
    const cJSON *given = json_get(item, name), *inner = given == NULL ? NULL : given->child;
    bool has_count = inner != NULL && json_get(inner, "count") != NULL,
         has_first = inner != NULL && json_get(inner, "from") != NULL;
    keys->first = has_first ? keys->first : 1;
    keys->count = has_count ? keys->count : users - (keys->first < users ? keys->first - 1 : 0);
    if (keys->first < 1 || keys->first + keys->count - 1 > users) {
        reader_fail(reader, given, "the graph has users 1 to %u; expected keys in this range", users);
    }
}

/* The sum of n^-exponent for n from 1 to `count`. Later terms differ little, so each stands for a few neighbours. */
static double sum_of_weights(uint64_t count, double exponent) {
    enum { FINENESS = 256 };
    double sum = 0;
    for (uint64_t n = 1, width; n <= count; n += width) {
        width = 1 + (n / FINENESS < count - n ? n / FINENESS : count - n);
        sum += (double)width * maths_exp(-exponent * maths_log((double)n + (double)(width - 1) / 2));
    }
    return sum;
}

/* `activity.rate` is that of all its users together. */
static void add_activity(struct reader *reader, struct graph_activity activity) {
    if (activity.count > 0) {
        struct graph_activity *added = reader_alloc(reader, 1, sizeof *added);
        *added = activity;
        added->rate /= sum_of_weights(activity.count, activity.exponent);
        added->next = reader->scenario->graph.activities;
        reader->scenario->graph.activities = added;
    }
}

/* Tells the graph how often each user loads or posts. A workload without a rate counts by its clients. */
static void note_rates(struct reader *reader, const struct workload_config *workload, enum operation_kind kind,
                       const struct keys_config *keys) {
    double rate = workload->mix[kind] * (workload->rate > 0 ? workload->rate : workload->clients);
    if (kind == OP_LOAD) { /* only the rates of active users matter, and they take over the others' loads */
        rate /= 1 - (1 - reader->scenario->graph.active) * workload->feed.inactive_skips;
    }
    struct graph_activity all = {.kind = kind, .first = keys->first, .count = keys->count, .rate = rate};
    if (keys->kind == KEYS_ZIPF) {
        all.exponent = keys->exponent;
    } else if (keys->kind == KEYS_HOTSPOT && keys_hot_count(keys) < keys->count) {
        struct graph_activity hot = all;
        hot.count = keys_hot_count(keys);
        hot.rate *= keys->hot_operations;
        add_activity(reader, hot);
        all.first += hot.count;
        all.count -= hot.count;
        all.rate -= hot.rate;
    }
    add_activity(reader, all);
}

void read_feed(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    if (!workload_kinds[workload->kind].has_users) {
        return;
    }
    if (reader->scenario->graph.users == 0) {
        if (reader->scenario->graph.built != NULL) {
            return; /* that problem is reported elsewhere */
        }
        reader_fail(reader, json_get(item, "kind"),
                    "the follower graph is missing; expected \"inputs\": {\"graph\": {...}} in the scenario");
        return;
    }
    workload->feed.inactive_skips = 1 - reader->scenario->defaults.inactive_loads;
    take_users(reader, item, "keys", &workload->keys);
    workload->feed.posters = workload->keys;
    if (json_get(item, "posters") != NULL) {
        workload->feed.posters.first = 1;
        read_keys(reader, json_get(item, "posters"), "posters", &workload->feed.posters);
        take_users(reader, item, "posters", &workload->feed.posters);
    }
    if (workload->kind == WORKLOAD_FEED && reader->source->problems.count == 0) {
        note_rates(reader, workload, OP_LOAD, &workload->keys);
        note_rates(reader, workload, OP_POST, &workload->feed.posters);
    }
}
