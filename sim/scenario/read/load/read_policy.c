/* How a caller calls a system: the settings that workloads share with systems that depend on other systems. */
#include "sim/caller/route.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/read/reader.h"
#include "sim/scenario/read/warnings.h"

#include <string.h>

/* As in enum route_kind, but for the last one. */
static const char *const route_names[] = {"leader",      "nearest", "random",        "sticky",
                                          "round-robin", "key",     "nearest-reads", NULL};
enum { CHOICE_NEAREST_READS = ROUTE_KEY + 1 };
static const char *const jitter_names[] = {"none", "full", NULL};
static const char *const late_reply_names[] = {"accept", "ignore", NULL};

/* Reads one of two choices as a flag, which is set for the second. */
static bool read_either(struct reader *reader, const struct field *field, const cJSON *item, void *to) {
    int32_t index = 0;
    struct field choice = *field;
    choice.type = FIELD_CHOICE;
    choice.offset = 0;
    bool is_good = reader_field(reader, &choice, item, &index);
    *(bool *)to = index == 1;
    return is_good;
}

static const struct field retries_fields[] = {
    {.name = "attempts",
     .type = FIELD_COUNT,
     .offset = offsetof(struct retries_config, attempts),
     .low = 1,
     .high = 1e6,
     .preset = "1",
     .meaning = "Total number of attempts; 1 means no retry"},
    {.name = "backoff",
     .type = FIELD_DIST,
     .offset = offsetof(struct retries_config, backoff),
     .preset = "\"100ms\"",
     .meaning = "Wait before the second attempt"},
    {.name = "multiplier",
     .type = FIELD_REAL,
     .offset = offsetof(struct retries_config, multiplier),
     .low = 1,
     .high = 1000,
     .preset = "2",
     .meaning = "Factor by which the backoff grows after each further attempt"},
    {.name = "jitter",
     .type = FIELD_CUSTOM,
     .offset = offsetof(struct retries_config, full_jitter),
     .read = read_either,
     .choices = jitter_names,
     .preset = "\"full\"",
     .schema = "{\"enum\": [\"none\", \"full\"]}",
     .expected = "\"none\" or \"full\"",
     .meaning = "full: the wait is random, uniform from 0 to the backoff"},
    {.name = "budget",
     .type = FIELD_REAL,
     .offset = offsetof(struct retries_config, budget),
     .low = 0,
     .high = 1e6,
     .preset = "0",
     .meaning = "Long-run limit of retries, as a share of first attempts; 0 means no limit"},
    {.name = "timeout",
     .type = FIELD_DURATION,
     .offset = offsetof(struct retries_config, timeout),
     .low = 1e-9,
     .high = -1,
     .meaning = "Timeout of an attempt. Default: the deadline"},
    {.name = "nearest_again",
     .type = FIELD_FLAG,
     .offset = offsetof(struct retries_config, nearest_again),
     .preset = "false",
     .meaning = "With the route nearest: after a timeout, ask that node once more, unless it was already silent"},
    {.name = NULL}};

const struct object_type retries_type = {
    .name = "retries", .what = "an object such as {\"attempts\": 3, \"backoff\": \"50ms\"}", .fields = retries_fields};

static const struct field breaker_fields[] = {
    {.name = "open_at",
     .type = FIELD_SHARE,
     .offset = offsetof(struct breaker_config, open_at),
     .preset = "0.5",
     .meaning = "Share of recent attempts that must fail before the breaker opens and blocks all requests"},
    {.name = "of_last",
     .type = FIELD_COUNT,
     .offset = offsetof(struct breaker_config, of_last),
     .low = 1,
     .high = 10000,
     .preset = "20",
     .meaning = "Number of recent attempts that count"},
    {.name = "for",
     .type = FIELD_DURATION,
     .offset = offsetof(struct breaker_config, length),
     .low = 1e-9,
     .high = -1,
     .preset = "\"5s\"",
     .meaning = "How long the breaker stays open. Then it admits one attempt, and closes if that succeeds"},
    {.name = NULL}};

const struct object_type breaker_type = {
    .name = "breaker", .what = "an object such as {\"open_at\": 0.5, \"for\": \"5s\"}", .fields = breaker_fields};

static const struct field policy_fields[] = {
    {.name = "deadline",
     .type = FIELD_DURATION,
     .offset = offsetof(struct call_policy, deadline),
     .low = 1e-9,
     .high = -1,
     .preset = "\"1s\"",
     .meaning = "How long a client waits for a reply before the outcome is unknown. A node that calls another system "
                "for a client waits for this time or until the client's deadline, whichever comes first. It keeps "
                "waiting even if the client has already retried"},
    {.name = "route",
     .type = FIELD_CUSTOM,
     .schema =
         "{\"enum\": [\"leader\", \"nearest\", \"random\", \"sticky\", \"round-robin\", \"key\", \"nearest-reads\"]}",
     .choices = route_names,
     .expected = "one of \"leader\", \"nearest\", \"random\", \"sticky\", \"round-robin\", \"key\", \"nearest-reads\"",
     .meaning = "Which node gets a request; key: the node that serves the operation's key, as far as the client knows. "
                "With quorum, it is a random replica of the key, in the caller's region if possible. "
                "nearest-reads: reads go to the nearest node, and writes to the leader. "
                "If the nodes share no data, as stations do not, a key stays at its node even if that fails. "
                "Default: key if the model spreads keys over its nodes, otherwise leader if it has one, otherwise "
                "nearest if both sides are in regions, otherwise random"},
    {.name = "retries",
     .type = FIELD_OBJECT,
     .offset = offsetof(struct call_policy, retries),
     .object = &retries_type,
     .preset = "{}",
     .meaning = "What to do if a request fails"},
    {.name = "hedge",
     .type = FIELD_DURATION,
     .offset = offsetof(struct call_policy, hedge),
     .low = 1e-9,
     .high = -1,
     .meaning = "Hedging: if the first node has not replied after this time, a second node gets the request too; the "
                "first successful reply counts"},
    {.name = "avoid_down",
     .type = FIELD_DURATION,
     .offset = offsetof(struct call_policy, avoid_down),
     .low = 0,
     .high = -1,
     .preset = "\"0s\"",
     .meaning = "If a node does not reply because it is down, paused or cut off from the caller, the caller uses the "
                "other nodes. At this interval it checks whether the node is back, which delays no request. 0 means "
                "that no node is avoided. The routes leader and key leave such a node by themselves"},
    {.name = "avoid_after",
     .type = FIELD_DURATION,
     .offset = offsetof(struct call_policy, avoid_after),
     .low = 0,
     .high = -1,
     .meaning = "With \"avoid_down\": how long a node must be silent before the caller avoids it. A refused connection "
                "counts at once. Default: as the driver of the product in \"like\", otherwise 0, the best case"},
    {.name = "local_only",
     .type = FIELD_FLAG,
     .offset = offsetof(struct call_policy, local_only),
     .meaning = "The caller uses only the nodes in the region of its nearest node, even if they are all down. Default: "
                "as the driver of the product in \"like\", otherwise false"},
    {.name = "by_distance",
     .type = FIELD_FLAG,
     .offset = offsetof(struct call_policy, by_distance),
     .meaning = "After a failure, the caller tries the other nodes of its own region, and then the nearest region that "
                "it has not tried. false: the node with the next number. Default: true with the usual defaults, for "
                "clients in "
                "regions that have the route leader or nearest, and call no product"},
    {.name = "breaker",
     .type = FIELD_OBJECT,
     .object = &breaker_type,
     .offset = offsetof(struct call_policy, breaker),
     .meaning = "Circuit breaker: after too many failures, calls fail immediately for a while, without a request"},
    {.name = "pool",
     .type = FIELD_COUNT,
     .offset = offsetof(struct call_policy, pool),
     .low = 0,
     .high = 1e6,
     .preset = "0",
     .meaning = "Size of the shared connection pool: maximum number of attempts at the same time; others wait. 0 means "
                "no limit"},
    {.name = "cancel",
     .type = FIELD_FLAG,
     .offset = offsetof(struct call_policy, cancels),
     .preset = "false",
     .meaning = "Cancel attempts that time out: the called node drops the request if it still waits for a core, and a "
                "late reply does not count"},
    {.name = "late_replies",
     .type = FIELD_CUSTOM,
     .offset = offsetof(struct call_policy, ignores_late_replies),
     .read = read_either,
     .choices = late_reply_names,
     .schema = "{\"enum\": [\"accept\", \"ignore\"]}",
     .expected = "\"accept\" or \"ignore\"",
     .meaning =
         "What the caller does with a reply to an attempt that has timed out. ignore: as HTTP and gRPC clients do, "
         "although the called node has done the work. accept: the reply ends the call, if that is still "
         "retrying. Default: ignore for the calls that a service makes and with \"cancel\", otherwise accept"},
    {.name = NULL}};

const struct object_type policy_type = {
    .name = "policy", .what = "an object that says how to call a system", .fields = policy_fields};

void read_late_replies(struct reader *reader, const cJSON *item, bool is_service, struct call_policy *policy) {
    const cJSON *given = json_get(item, "late_replies");
    if (given == NULL) {
        policy->ignores_late_replies = is_service;
    } else if (policy->cancels && cJSON_IsString(given) && strcmp(given->valuestring, "accept") == 0) {
        size_t mark = reader_enter(reader, "late_replies");
        reader_fail(reader, given, "a cancelled attempt gets no reply; expected \"ignore\", or no \"cancel\"");
        reader_leave(reader, mark);
    }
}

static void follow_driver(const struct reader *reader, const cJSON *item, const char *system,
                          struct call_policy *policy) {
    const struct product *product = like_product(json_get(json_get(reader->source->tree, "systems"), system));
    if (product == NULL || product->driver == NULL) {
        return;
    }
    if (json_get(item, "avoid_after") == NULL) {
        policy->avoid_after = product->driver->avoid_after;
    }
    if (json_get(item, "local_only") == NULL) {
        policy->local_only = product->driver->local_only;
    }
}

/* Like any route by key, this one leaves a node that is down, unless the scenario says otherwise. */
static void route_to_replicas(const cJSON *item, struct call_policy *policy) {
    policy->route = ROUTE_REPLICA;
    if (json_get(item, "avoid_down") == NULL) {
        policy->avoid_down = SIM_SECOND;
    }
}

/* Call it once the systems are known. `is_placed`: the caller is in a region. */
void read_route(struct reader *reader, const cJSON *item, uint32_t target, bool is_placed, struct call_policy *policy) {
    const struct system_config *system = target == UINT32_MAX ? NULL : &reader->systems[target];
    const struct model *model = system == NULL ? NULL : system->model;
    const cJSON *route = json_get(item, "route");
    int32_t which = 0;
    if (route == NULL) {
        bool is_near = is_placed && system != NULL && system_is_placed(system);
        policy->route = model != NULL && model->is_spread    ? ROUTE_KEY
                        : model != NULL && model->has_leader ? ROUTE_LEADER
                        : is_near                            ? ROUTE_NEAREST
                                                             : ROUTE_RANDOM;
    } else if (reader_choice(reader, item, "route", route_names, &which)) {
        policy->writes_to_leader = which == CHOICE_NEAREST_READS;
        policy->route = policy->writes_to_leader ? ROUTE_NEAREST : (enum route_kind)which;
        if (policy->route == ROUTE_KEY && model != NULL && model->replicas != NULL) {
            route_to_replicas(item, policy);
        }
        if ((policy->route == ROUTE_LEADER || policy->writes_to_leader) && model != NULL && !model->has_leader) {
            size_t mark = reader_enter(reader, "route");
            reader_fail(
                reader, route,
                "the model \"%s\" has no leader; expected \"nearest\", \"random\", \"sticky\" or \"round-robin\"",
                model->name);
            reader_leave(reader, mark);
        }
    }
    const cJSON *again = json_get(json_get(item, "retries"), "nearest_again");
    if (cJSON_IsTrue(again) && policy->route != ROUTE_NEAREST) {
        warn_of_no_effect(reader, again, "\"nearest_again\" has no effect, because the route is not \"nearest\"");
    }
    if (policy->avoid_down > 0 && route_learns(policy->route)) {
        warn_of_no_effect(reader, json_get(item, "avoid_down"),
                          "\"avoid_down\" has no effect, because the routes \"leader\" and \"key\" leave a silent node "
                          "by themselves");
    }
    if (policy->avoid_after > 0 && policy->avoid_down == 0) {
        warn_of_no_effect(reader, json_get(item, "avoid_after"),
                          "\"avoid_after\" has no effect without \"avoid_down\"");
    }
    if (policy->local_only && (route_learns(policy->route) || !is_placed)) {
        warn_of_no_effect(reader, json_get(item, "local_only"),
                          "\"local_only\" has no effect; it needs a caller in a region, and a route other than "
                          "\"leader\" and \"key\"");
    }
    if (policy->by_distance && system != NULL && system->nodes > BY_DISTANCE_MOST_NODES) {
        warn_of_no_effect(reader, json_get(item, "by_distance"), "\"by_distance\" has no effect with over 64 nodes");
    }
    if (system != NULL) {
        follow_driver(reader, item, system->name, policy);
    }
}
