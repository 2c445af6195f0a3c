/* The load of a hunt: operations, rates, timeouts and retries. */
#include "sim/base/maths.h"
#include "sim/base/sort.h"
#include "sim/format/json.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* In some seeds, clients that write also delete, because tombstones are kept, purged and replaced differently from
 * values. */
static double draw_deletions(const struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "deletions");
    return swarm_chance(&draw, 0.3) ? 0.5 : 0;
}

/* Sets the mix for a model that does not serve all operations in the drawn mix. It uses the default of half reads and
 * half writes. If the model lacks one of these, all operations that it serves get equal shares. */
static void mix_what_is_served(uint32_t known, cJSON *workload) {
    uint32_t served = known & OPERATIONS_ON_KEYS;
    double share = 1.0 / __builtin_popcount(served);
    bool has_both = (known & 1u << OP_READ) != 0 && (known & 1u << OP_WRITE) != 0;
    cJSON *mix = !has_both ? cJSON_AddObjectToObject(workload, "mix") : NULL;
    for (uint32_t kind = 0; mix != NULL && kind < OPERATION_COUNT; kind++) {
        if ((served & 1u << kind) != 0) {
            cJSON_AddNumberToObject(mix, operation_name((enum operation_kind)kind), share);
        }
    }
}

/* Operations only interfere when several are in progress, and a load that a system can sustain seldom has three at a
 * time. So in some seeds, many begin at the same moment. */
static void add_rushes(struct swarm *swarm, cJSON *workload) {
    enum { MOST_RUSHES = 40 };
    struct draw draw = swarm_topic(swarm, "rushes");
    swarm->is_overloaded = true;
    sim_time moments[MOST_RUSHES] = {0};
    int64_t rushes = draw_between(&draw, 10, MOST_RUSHES), size = draw_between(&draw, 4, 16);
    for (int64_t i = 0; i < rushes; i++) {
        moments[i] =
            SWARM_FAULTS_BEGIN + (sim_time)draw_below(&draw, (uint64_t)(swarm->faults_end - SWARM_FAULTS_BEGIN));
    }
    sort_integers(moments, (size_t)rushes);
    cJSON *besides = cJSON_AddArrayToObject(workload, "extra_operations");
    for (int64_t rush = 0; rush < rushes; rush++) {
        char text[32];
        snprintf(text, sizeof text, "%lldms", (long long)(moments[rush] / SIM_MILLISECOND));
        for (int64_t i = 0; i < size; i++) {
            cJSON_AddItemToArray(besides, cJSON_CreateString(text));
        }
    }
}

/* In some seeds the state does not fit into one message or page, or many clients write the same keys at once. */
static void draw_bulk(struct swarm *swarm, cJSON *workload, int64_t *keys) {
    struct draw draw = swarm_topic(swarm, "bulk");
    uint64_t drawn = draw_below(&draw, 5), which = swarm->edge != NULL ? 0 : swarm->profile->is_small ? 1 : drawn;
    if (which == 1) {
        char text[32];
        snprintf(text, sizeof text, "%dB", (int)swarm_log_uniform(&draw, 64, 4096));
        cJSON_AddStringToObject(workload, "value_size", text);
        *keys = draw_between(&draw, 8, 60);
    } else if (which == 2) {
        add_rushes(swarm, workload);
    }
}

static void draw_mix(struct swarm *swarm, struct draw *draw, cJSON *workload) {
    static const double mixes[][OP_KIND_COUNT] = {
        /* read, write, cas, increment, append */
        {0.5, 0.5, 0, 0, 0},       {0.25, 0, 0, 0.75, 0}, {0.2, 0.4, 0.4, 0, 0}, {0.5, 0, 0, 0, 0.5},
        {0.2, 0.4, 0.2, 0.1, 0.1}, {0.8, 0.2, 0, 0, 0},   {0.97, 0.03, 0, 0, 0},
    };
    uint32_t known = swarm->options->model->operations;
    if ((known & OPERATIONS_ON_KEYS) == 0) {
        cJSON_AddStringToObject(workload, "kind", "requests");
        return;
    }
    const double *mix = mixes[draw_below(draw, sizeof mixes / sizeof mixes[0])];
    cJSON *drawn = cJSON_CreateObject();
    double sum = 0;
    for (uint32_t kind = 0; kind < OP_KIND_COUNT; kind++) {
        if (mix[kind] > 0 && (known & 1u << kind) != 0) {
            double deleted = kind == OP_WRITE ? mix[kind] * draw_deletions(swarm) : 0;
            cJSON_AddNumberToObject(drawn, operation_name((enum operation_kind)kind), mix[kind] - deleted);
            if (deleted > 0) {
                cJSON_AddNumberToObject(drawn, "delete", deleted);
            }
            sum += mix[kind];
        }
    }
    cJSON_AddStringToObject(workload, "kind", "kv");
    if (sum > 0.999) {
        cJSON_AddItemToObject(workload, "mix", drawn);
    } else {
        cJSON_Delete(drawn);
        mix_what_is_served(known, workload);
    }
    int64_t count = draw_between(draw, 1, swarm->edge != NULL ? 2 : 8);
    draw_bulk(swarm, workload, &count);
    /* In some seeds, each write goes to a new key, and reads go to the newest keys, so no later write hides a lost
     * one. */
    struct draw once = swarm_topic(swarm, "keys");
    bool is_about_losses = swarm->wanted != NULL && strcmp(swarm->wanted->check, "no-lost-writes") == 0;
    bool is_once = swarm->edge == NULL && swarm_chance(&once, is_about_losses ? 0.6 : 0.2);
    cJSON *keys = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), is_once ? "latest" : "uniform");
    cJSON_AddNumberToObject(keys, "count", (double)count);
}

/* The most operations that one unit of work may take. A model that lists its calls to dependencies may need all of them
 * for one unit. */
static double steps_of(const struct model *model) {
    bool does_work = (model->operations & 1u << OP_REQUEST) != 0;
    int most = model->home != NULL ? 4 : 1; /* a transaction locks, decides and unlocks, and may wait for others */
    /* A third of the operations are posts, which go to several followers. */
    most = (model->operations & 1u << OP_LOAD) != 0 ? 2 : most;
    for (const struct model_use *use = model->uses; does_work && use != NULL && use->name != NULL; use++) {
        int steps = __builtin_popcount(use->operations);
        most = steps > most ? steps : most;
    }
    return most;
}

/* The mean time that an operation waits for lost messages. At worst, a round needs the reply of every node, and is
 * repeated only at the next heartbeat; the operations of a batch share that wait. */
static double wait_for_losses_s(const struct swarm *swarm) {
    cJSON *batch = swarm_parameter(swarm, "batch"), *heartbeat = swarm_parameter(swarm, "heartbeat");
    double loss = cJSON_GetNumberValue(json_get(json_get(swarm->root, "network"), "loss"));
    sim_time period = 0;
    bool is_known = cJSON_IsNumber(batch) && batch->valuedouble >= 1 && json_read_time(heartbeat, &period);
    double wait_s = is_known ? loss * 2 * (swarm->systems[0].nodes - 1) * (double)period / 1e9 / batch->valuedouble : 0;
    cJSON_Delete(batch);
    cJSON_Delete(heartbeat);
    return wait_s;
}

/* The load stays below what a system can serve one operation at a time. The backlog of the faults must clear after
 * them; otherwise a lack of progress would prove nothing. Runs that do not judge this may have more load. Ids are
 * requested faster, so that several fall into one tick of a clock. Returns the operations per second. */
static double draw_arrivals(struct swarm *swarm, struct draw *draw, double clients, cJSON *workload) {
    cJSON *arrivals = cJSON_AddObjectToObject(workload, "arrivals");
    const struct model *model = swarm->options->model;
    double takes_s = swarm->operation_s * steps_of(model),
           waits_s = swarm->is_overloaded ? 0 : wait_for_losses_s(swarm);
    double served = 0.3 / (waits_s > takes_s ? waits_s : takes_s), most = served < 120 ? served : 120;
    most *= swarm->profile->stops_clients_early ? 4 : 1;
    most *= cJSON_HasObjectItem(workload, "posters") ? 8 : 1; /* a burst of follows (draw_feed) */
    most = (model->operations & (1u << OP_ID | OPERATIONS_ON_KEYS)) == 1u << OP_ID ? 1000 : most;
    most = swarm_is_patient(swarm) && most > 20 ? 20 : most; /* these runs are ten times as long as others */
    double rate = swarm_log_uniform(draw, swarm->edge != NULL ? most / 2 : most / 4, most);
    struct draw quiet = swarm_topic(swarm, "quiet");
    if (swarm_is_patient(swarm) && cJSON_HasObjectItem(workload, "consumers") && swarm_chance(&quiet, 0.5)) {
        rate = swarm_log_uniform(&quiet, 0.05, 1); /* consumers wait long for each message */
    }
    swarm->is_rare = rate * (double)(swarm->end - swarm->faults_end) / 1e9 < 10;
    if (swarm_chance(draw, 0.5)) {
        cJSON *think = cJSON_AddObjectToObject(cJSON_AddObjectToObject(arrivals, "closed"), "think");
        json_set_time(cJSON_AddObjectToObject(think, "exponential"), "mean",
                      (sim_time)swarm_round(clients / rate * 1e9));
    } else {
        char text[32];
        snprintf(text, sizeof text, rate < 2 ? "%.1g/s" : "%.0f/s", rate < 2 ? rate : swarm_round(rate));
        cJSON_AddStringToObject(arrivals, "poisson", text);
    }
    return rate;
}

/* An append without a reply may take effect at any later time, and each order of such appends gives another value; so
 * does each order of appends and other changes. A checker can try the orders of only a few. So there are enough keys
 * for each to get only a few changes during the faults. */
static void spread_over_keys(const struct swarm *swarm, double rate, cJSON *workload) {
    const double most_per_key = 8;
    const cJSON *mix = json_get(workload, "mix"), *appends = json_get(mix, "append");
    const cJSON *reads = json_get(mix, "read"), *keys = json_get(workload, "keys");
    if (appends == NULL || keys == NULL) {
        return;
    }
    double share = 1 - (reads != NULL ? reads->valuedouble : 0);
    double operations =
        rate * (double)swarm->faults_end / 1e9 + cJSON_GetArraySize(json_get(workload, "extra_operations"));
    double needed = (double)(int64_t)(share * operations / most_per_key);
    if (needed > json_get(keys->child, "count")->valuedouble) {
        cJSON *spread = cJSON_CreateObject();
        cJSON_AddNumberToObject(cJSON_AddObjectToObject(spread, "uniform"), "count", needed);
        cJSON_ReplaceItemInObjectCaseSensitive(workload, "keys", spread);
    }
}

/* Draws few users, so that many of them follow the same ones. */
static cJSON *add_graph(const struct swarm *swarm, struct draw *draw, int64_t most_users) {
    cJSON *graph = cJSON_AddObjectToObject(cJSON_AddObjectToObject(swarm->root, "inputs"), "graph");
    cJSON *power = cJSON_AddObjectToObject(cJSON_AddObjectToObject(graph, "followers"), "power");
    cJSON_AddNumberToObject(graph, "users", (double)draw_between(draw, 3, most_users));
    cJSON_AddNumberToObject(graph, "seed", (double)draw_between(draw, 1, 1000));
    cJSON_AddNumberToObject(graph, "active", swarm_chance(draw, 0.5) ? 1 : 0.7);
    cJSON_AddNumberToObject(power, "least", (double)draw_between(draw, 1, 5));
    return graph;
}

enum { MANY_USERS = 40, FEW_USERS = 4 };

/* All pages are judged. In some seeds, a few users write so many posts that lists grow longer than a page and a
 * backfill. In others, one user follows so often that the backfills exceed the cap of a timeline. */
static bool draw_feed(const struct swarm *swarm, cJSON *workload) {
    static const double usual[] = {0.4, 0.35, 0.1, 0.1, 0.05}, prolific[] = {0.25, 0.6, 0.07, 0.07, 0.01};
    static const double restless[] = {0.1, 0.25, 0.55, 0.09, 0.01};
    static const char *const names[] = {"load", "post", "follow", "unfollow", "retract"};
    struct draw draw = swarm_topic(swarm, "users");
    if ((swarm->options->model->operations & 1u << OP_LOAD) == 0) {
        return false;
    }
    struct draw posts = swarm_topic(swarm, "many posts");
    const bool is_prolific = swarm_chance(&posts, 0.15);
    struct draw follows = swarm_topic(swarm, "many follows");
    const bool is_restless = !is_prolific && swarm_chance(&follows, 0.1);
    const double *shares = is_prolific ? prolific : is_restless ? restless : usual;
    cJSON *graph = add_graph(swarm, &draw, is_prolific || is_restless ? FEW_USERS : MANY_USERS);
    if (is_restless) {
        cJSON_AddItemToObject(workload, "keys", cJSON_Parse("{\"uniform\": {\"count\": 1}}"));
        cJSON_AddItemToObject(workload, "posters", cJSON_Parse("{\"uniform\": {\"count\": 3}}"));
    }
    if (swarm_chance(&posts, 0.2)) { /* from before the run */
        cJSON_AddNumberToObject(graph, "posts", (double)draw_between(&posts, 1, 30));
    }
    cJSON_AddStringToObject(workload, "kind", "feed");
    json_set_time(workload, "until", swarm->end - swarm->quiet_period);
    cJSON *mix = cJSON_AddObjectToObject(workload, "mix");
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        cJSON_AddNumberToObject(mix, names[i], shares[i]);
    }
    return true;
}

/* Draws a query workload: always for models that serve nothing else, and in half of the seeds for models that serve
 * whole pages. */
static bool draw_questions(const struct swarm *swarm, cJSON *workload) {
    uint32_t served = swarm->options->model->operations;
    bool answers = (served & 1u << OP_ASK_ORDER) != 0 && (served & 1u << OP_READ) == 0;
    struct draw draw = swarm_topic(swarm, "questions");
    bool shows = (served & 1u << OP_ASK_HOME) != 0 && swarm_chance(&draw, 0.5);
    if (answers || shows) {
        add_graph(swarm, &draw, MANY_USERS);
        cJSON_AddStringToObject(workload, "kind", "questions");
    }
    if (shows) {
        cJSON_AddNumberToObject(cJSON_AddObjectToObject(workload, "mix"), "home", 1);
    }
    return answers || shows;
}

/* Draws an id workload: always for models that serve nothing else, and in some seeds for stores that also issue ids. */
static bool draw_ids(const struct swarm *swarm, cJSON *workload) {
    uint32_t served = swarm->options->model->operations;
    struct draw draw = swarm_topic(swarm, "ids");
    bool gives = (served & 1u << OP_ID) != 0 && ((served & OPERATIONS_ON_KEYS) == 0 || swarm_chance(&draw, 0.2));
    if (gives) {
        cJSON_AddStringToObject(workload, "kind", "ids");
    }
    return gives;
}

/* Draws a workload of counters, sets or echoes, one kind per seed. */
static bool draw_replicated_data(const struct swarm *swarm, cJSON *workload) {
    static const struct {
        const char *name;
        enum operation_kind kind;
        uint64_t weight;
    } kinds[] = {{"counter", OP_SUM, 4}, {"set", OP_ELEMENTS, 4}, {"echo", OP_ECHO, 1}};
    enum { KINDS = sizeof kinds / sizeof kinds[0] };
    struct draw draw = swarm_topic(swarm, "replicated data");
    const uint32_t served = swarm->has_sets ? 1u << OP_ELEMENTS : swarm_replicated_operations(swarm->options->model);
    uint64_t weight = 0;
    for (uint32_t i = 0; i < KINDS; i++) {
        weight += (served & 1u << kinds[i].kind) != 0 ? kinds[i].weight : 0;
    }
    if (weight == 0) {
        return false;
    }
    uint64_t drawn = draw_below(&draw, weight);
    uint32_t which = 0;
    for (;; which++) {
        uint64_t own = (served & 1u << kinds[which].kind) != 0 ? kinds[which].weight : 0;
        if (drawn < own) {
            break;
        }
        drawn -= own;
    }
    cJSON_AddStringToObject(workload, "kind", kinds[which].name);
    if (kinds[which].kind == OP_SUM && swarm_chance(&draw, 0.5)) {
        cJSON_AddNumberToObject(workload, "negative", 0.5);
    }
    if (kinds[which].kind != OP_ECHO) {
        json_set_time(workload, "until", swarm->end - swarm->quiet_period);
        cJSON *keys = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), "uniform");
        cJSON_AddNumberToObject(keys, "count", (double)draw_between(&draw, 1, 3));
    }
    return true;
}

static bool draw_orders(const struct swarm *swarm, cJSON *workload) {
    bool takes_them = (swarm->options->model->operations & 1u << OP_ORDER) != 0;
    if (takes_them) {
        cJSON_AddStringToObject(workload, "kind", "payments");
    }
    return takes_them;
}

/* The parameters "most" and "per" of a rate limiter define its limit. */
static bool draw_limited(const struct swarm *swarm, cJSON *workload) {
    struct draw draw = swarm_topic(swarm, "limit");
    if (check_claimed_by(swarm->options->model, "rate-limit") == NULL) {
        return false;
    }
    cJSON *limit = cJSON_AddObjectToObject(workload, "limit");
    cJSON_AddItemToObject(limit, "most", swarm_parameter(swarm, "most"));
    cJSON_AddItemToObject(limit, "per", swarm_parameter(swarm, "per"));
    cJSON_AddStringToObject(workload, "kind", "requests");
    cJSON *keys = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), "uniform");
    cJSON_AddNumberToObject(keys, "count", (double)draw_between(&draw, 1, 3));
    return true;
}

/* Whether the model keeps its data in any number of other systems, so that a transaction may need several of them. */
static bool has_shards(const struct model *model) {
    const struct model_use *use = model->uses;
    while (use != NULL && use->name != NULL && !(use->is_passed_on && strcmp(use->name, "*") == 0)) {
        use++;
    }
    return use != NULL && use->name != NULL;
}

/* In some seeds, draws transactions, keys that expire, or keys whose versions are compared, if the model supports them.
 * A database with isolation levels gets transactions in half of the seeds, and one that spreads its data gets them
 * almost as often. */
static bool draw_transactions(struct swarm *swarm, cJSON *workload) {
    struct draw draw = swarm_topic(swarm, "transactions"), kind = swarm_topic(swarm, "rows");
    uint32_t served = swarm->options->model->operations;
    bool is_isolated = check_claimed_by(swarm->options->model, "snapshot-isolation") != NULL;
    double share = is_isolated ? 0.5 : has_shards(swarm->options->model) ? 0.4 : 0.15;
    bool has_them = (served & 1u << OP_TRANSACTION) != 0 && swarm_chance(&draw, share);
    if (has_them) {
        bool has_rows = (served & 1u << OP_WRITE) != 0 && swarm_chance(&kind, 0.5);
        cJSON_AddStringToObject(workload, "kind", has_rows ? "rows" : "append");
        if (has_rows && (served & 1u << OP_LOWER) != 0) {
            cJSON *mix = cJSON_AddObjectToObject(workload, "mix");
            cJSON_AddNumberToObject(mix, "read", 0.3);
            cJSON_AddNumberToObject(mix, "write", 0.4);
            cJSON_AddNumberToObject(mix, "lower", 0.3);
        }
        cJSON *keys = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), "uniform");
        cJSON_AddNumberToObject(keys, "count", (double)draw_between(&draw, 1, 5));
        add_rushes(swarm, workload);
    }
    return has_them;
}

static void draw_versions(const struct swarm *swarm, cJSON *workload) {
    struct draw draw = swarm_topic(swarm, "versions");
    const struct model *model = swarm->options->model;
    if (model->has_versions && swarm_chance(&draw, 0.3)) {
        cJSON_AddStringToObject(workload, "compare", "version");
    }
    const cJSON *mix = cJSON_GetObjectItemCaseSensitive(workload, "mix");
    bool is_counted = cJSON_HasObjectItem(mix, "increment") || cJSON_HasObjectItem(mix, "append");
    /* Counters that expire are hard to judge. */
    bool is_wanted = swarm->wanted != NULL && strcmp(swarm->wanted->check, "expiry") == 0;
    if (model->has_lifetimes && !is_counted && swarm_chance(&draw, is_wanted ? 1 : 0.3)) {
        json_set_time(workload, "lifetime", swarm_time(&draw, 100 * swarm->scale, 3000 * swarm->scale));
    }
}

/* Longer than any queue keeps a consumer waiting for messages. */
#define LONGEST_POLL (35 * SIM_SECOND)

void swarm_draw_workload(struct swarm *swarm) {
    static const char *const routes[] = {"leader", "random", "sticky", "round-robin"};
    struct draw draw = swarm_topic(swarm, "clients");
    cJSON *workload = cJSON_AddObjectToObject(swarm->root, "workload");
    double clients = (double)draw_between(&draw, 2, 6) * (swarm->profile->has_many_clients ? 8 : 1);
    if (swarm->system_count > 1) {
        cJSON_AddStringToObject(workload, "target", swarm->systems[0].name);
    }
    cJSON_AddNumberToObject(workload, "clients", clients);
    if (swarm->profile->draw_load != NULL) {
        cJSON_AddStringToObject(workload, "kind", "kv"); /* the profile draws its operations */
    } else if (!swarm_draw_messages(swarm, workload) && !draw_feed(swarm, workload) && !draw_ids(swarm, workload) &&
               !draw_replicated_data(swarm, workload) && !draw_orders(swarm, workload) &&
               !draw_questions(swarm, workload) && !draw_limited(swarm, workload) &&
               !draw_transactions(swarm, workload)) {
        draw_mix(swarm, &draw, workload);
        draw_versions(swarm, workload);
    }
    spread_over_keys(swarm, draw_arrivals(swarm, &draw, clients, workload), workload);
    double shortest = swarm->options->model->home != NULL ? 1500 : 300; /* several systems take several rounds */
    json_set_time(workload, "deadline", swarm_time(&draw, shortest * swarm->scale, 3000 * swarm->scale));
    /* A consumer that gives up before an empty queue replies may lose the messages that come next. To detect stuck
     * messages, it must receive all replies. */
    bool waits = swarm_is_patient(swarm) && cJSON_HasObjectItem(workload, "consumers");
    if (waits) {
        json_set_time(workload, "deadline", LONGEST_POLL);
        /* Clients that wait for each reply may all be waiting while the system recovers. */
        swarm->is_rare = swarm->is_rare || json_get(json_get(workload, "arrivals"), "closed") != NULL;
    }
    uint64_t first = swarm->options->model->has_leader ? 0 : 1;
    const char *route = routes[first + draw_below(&draw, 4 - first)];
    if (!cJSON_HasObjectItem(workload, "consumers")) { /* consumers stay at the node that serves them */
        cJSON_AddStringToObject(workload, "route", route);
    }
    bool asks_again = swarm_chance(&draw, 0.7) && !waits;
    /* Consumers with the system's own client library need no retries here: it retries by itself, and knows what it has
     * sent. */
    if (asks_again && !(cJSON_HasObjectItem(workload, "consumers") && swarm->options->model->acts_at_client != NULL)) {
        cJSON *retries = cJSON_AddObjectToObject(workload, "retries");
        cJSON_AddNumberToObject(retries, "attempts", (double)draw_between(&draw, 2, 6));
        json_set_time(retries, "backoff", swarm_time(&draw, 5 * swarm->scale, 100 * swarm->scale));
        json_set_time(retries, "timeout", swarm_time(&draw, 100 * swarm->scale, 600 * swarm->scale));
    }
    swarm_add_readers(swarm);
}
