/* Which node the clients ask, how long they wait, and what they do after a failure. */
#include "sim/scenario/defaults/plan.h"

#include <string.h>

#define LEAST_DEADLINE SIM_SECOND
#define LONGEST_BACKOFFS (300 * SIM_MILLISECOND) /* by default, before the second and the third attempt */

/* For clients that have regions. */
static bool asks_nearest(const struct fair_facts *facts, const cJSON *workload) {
    const struct model *model = facts->traits.model;
    const char *route = cJSON_GetStringValue(json_get(workload, "route"));
    if (route != NULL) {
        return text_has_word("nearest nearest-reads", route);
    }
    if (json_get(facts->system, "homes") != NULL) { /* they ask gateways */
        return true;
    }
    return traits_have(&facts->traits, TRAIT_READS_NEARBY) || (!model->has_leader && !model->is_spread);
}

/* If any node answers reads, clients ask the nearest. Without regions, all are equally near, and share the clients. */
static bool uses_all_replicas(const struct fair_facts *facts, bool has_regions) {
    const struct product_driver *driver = facts->product != NULL ? facts->product->driver : NULL;
    const bool has_own_route = driver != NULL && driver->route != NULL;
    const bool spreads_reads = facts->defaults->suits_load;
    return traits_have(&facts->traits, TRAIT_READS_NEARBY) && (has_regions || (spreads_reads && !has_own_route));
}

/* Whether the clients' route is "leader" or "key", which leave a silent node by themselves. */
static bool follows_replies(const struct fair_facts *facts, const cJSON *workload, bool has_regions) {
    const struct model *model = facts->traits.model;
    const char *route = cJSON_GetStringValue(json_get(workload, "route"));
    if (route != NULL) {
        return text_is_same(route, "leader") || (text_is_same(route, "key") && model->replicas == NULL);
    }
    if (json_get(facts->system, "homes") != NULL || (has_regions && asks_nearest(facts, workload))) {
        return false;
    }
    return (model->has_leader || model->is_spread) && !uses_all_replicas(facts, has_regions);
}

/* A client library with a timeout of its own repeats requests by itself, and knows which ones it has sent. A client
 * that gave up sooner would send them again through another one. */
static bool read_delivery_timeout(const struct fair_facts *facts, sim_time *timeout) {
    const struct parameter *parameter = traits_parameter(facts->traits.model, "delivery_timeout");
    if (parameter == NULL || facts->traits.model->acts_at_client == NULL) {
        return false;
    }
    cJSON *preset = cJSON_Parse(parameter->preset);
    const cJSON *given = traits_given(&facts->traits, parameter->name);
    json_read_time(given != NULL ? given : preset, timeout);
    cJSON_Delete(preset);
    return true;
}

/* Without `avoid_down`, the model's route stays, because clients could not leave a node that is down.
 * Depends on: the route, and the product. */
static void decide_avoiding(const struct fair_facts *facts, const cJSON *workload, cJSON *added, struct text *own) {
    const struct product_driver *driver = facts->product != NULL ? facts->product->driver : NULL;
    const bool has_regions = cJSON_IsObject(json_get(workload, "clients"));
    /* Otherwise the clients of homes would spend all attempts on the gateways of a lost region. */
    const bool must_avoid = facts->defaults->avoid_down == 0 && json_get(facts->system, "homes") != NULL;
    const sim_time avoid_down = must_avoid ? SIM_SECOND : facts->defaults->avoid_down;
    if (avoid_down == 0) {
        return;
    }
    if (driver != NULL && driver->route != NULL && !has_regions && json_get(workload, "route") == NULL) {
        cJSON_AddStringToObject(added, "route", driver->route);
        text_add(fair_next_clause(own), "the route is %s", driver->route);
    } else if (follows_replies(facts, workload, has_regions)) {
        return;
    }
    if (json_get(workload, "avoid_down") != NULL) {
        return;
    }
    cJSON_AddItemToObject(added, "avoid_down", fair_time_value(avoid_down));
    if (driver != NULL && driver->words != NULL && json_get(workload, "avoid_after") == NULL &&
        json_get(workload, "local_only") == NULL) {
        text_add(fair_next_clause(own), "%s", driver->words);
    } else {
        fair_say_time(own, "clients avoid down nodes, checked every", avoid_down);
    }
}

/* Whether the route is one that clients in regions can get by default. */
static bool has_usual_route(const struct fair_facts *facts, const cJSON *workload) {
    if (json_get(workload, "route") == NULL) {
        return true;
    }
    const char *route = cJSON_GetStringValue(json_get(workload, "route"));
    const char *usual = facts->traits.model->is_spread ? "leader nearest key" : "leader nearest nearest-reads";
    return route != NULL && text_has_word(usual, route);
}

/* Otherwise the order of "placement" would decide how long a failover takes.
 * Depends on: the route, the number of nodes, and whether the clients have regions. */
static void decide_next_node(const struct fair_facts *facts, const cJSON *workload, cJSON *added) {
    const bool has_driver = facts->product != NULL && json_get(facts->system, "homes") == NULL; /* gateways have none */
    const bool is_open = has_usual_route(facts, workload) && json_get(workload, "by_distance") == NULL && !has_driver;
    const bool fits = cJSON_IsObject(json_get(workload, "clients")) &&
                      fair_count_of(json_get(facts->system, "nodes")) <= BY_DISTANCE_MOST_NODES;
    if (is_open && fits && facts->defaults->fills_systems) {
        cJSON_AddTrueToObject(added, "by_distance");
    }
}

/* Depends on: the product, and the kind of the workload. */
static void decide_batch(const struct fair_facts *facts, const cJSON *workload, cJSON *added, struct text *own) {
    const struct product_driver *driver = facts->product != NULL ? facts->product->driver : NULL;
    const char *kind = cJSON_GetStringValue(json_get(workload, "kind"));
    if (driver != NULL && driver->batch > 0 && kind != NULL && strcmp(kind, "queue") == 0 &&
        json_get(workload, "batch") == NULL) {
        cJSON_AddNumberToObject(added, "batch", driver->batch);
        text_add(fair_next_clause(own), "consumers take up to %u messages at a time", driver->batch);
    }
}

/* Such clients would drop every reply that takes longer than one attempt. */
static bool drops_late_replies(const cJSON *workload) {
    const char *late = cJSON_GetStringValue(json_get(workload, "late_replies"));
    return cJSON_IsTrue(json_get(workload, "cancel")) || (late != NULL && strcmp(late, "ignore") == 0);
}

/* A deadline of the user's own is used up. Meanwhile, a late reply to any attempt ends the request.
 * Depends on: the timeout, and the deadline. A deadline of three timeouts is the default, even if it is stated. */
static void decide_retries(const struct fair_plan *plan, const cJSON *workload, sim_time deadline, cJSON *retries,
                           struct text *words) {
    const bool is_usual = deadline == FAIR_ATTEMPTS * plan->attempt && deadline >= LEAST_DEADLINE;
    const bool has_deadline = json_get(workload, "deadline") != NULL && !is_usual;
    const bool has_timeout = plan->attempt < deadline && !(has_deadline && drops_late_replies(workload));
    const sim_time timeout = has_timeout ? plan->attempt : deadline;
    cJSON_AddNumberToObject(retries, "attempts", has_deadline ? FAIR_ENDLESS_ATTEMPTS : FAIR_ATTEMPTS);
    if (has_timeout) {
        cJSON_AddItemToObject(retries, "timeout", fair_time_value(timeout));
    }
    if (has_deadline) {
        fair_say_time(words, "until the deadline, attempts of at most", timeout);
    } else if (FAIR_ATTEMPTS * plan->attempt + LONGEST_BACKOFFS <= deadline) {
        fair_say_time(words, "3 attempts of at most", timeout);
    } else {
        fair_say_time(words, "up to 3 attempts of at most", timeout);
        text_add(words, ", cut off at the deadline");
    }
}

/* Whether the stated retries have the attempts and the timeout that would be filled in, and leave the rest open. */
static bool states_usual_retries(const struct fair_plan *plan, const cJSON *retries) {
    const uint32_t attempts = fair_count_of(json_get(retries, "attempts"));
    sim_time timeout = 0;
    json_read_time(json_get(retries, "timeout"), &timeout);
    return (attempts == FAIR_ATTEMPTS || attempts == FAIR_ENDLESS_ATTEMPTS) && timeout == plan->attempt &&
           json_get(retries, "nearest_again") == NULL;
}

/* A further attempt would only join the same queue. */
static bool is_plain_server(const struct fair_facts *facts, const struct fair_plan *plan) {
    return plan->nodes == 1 && !traits_have(&facts->traits, TRAIT_COPIES);
}

/* The deadline and the retries depend on: the timeout, the route, and the timeout of a client library. */
static void decide_patience(const struct fair_facts *facts, const struct fair_plan *plan, const cJSON *workload,
                            bool is_nearest, cJSON *added, struct text *words) {
    sim_time deadline = FAIR_ATTEMPTS * plan->attempt < LEAST_DEADLINE ? LEAST_DEADLINE : FAIR_ATTEMPTS * plan->attempt;
    const bool has_library = read_delivery_timeout(facts, &deadline);
    if (json_get(workload, "deadline") == NULL) {
        cJSON_AddItemToObject(added, "deadline", fair_time_value(deadline));
        fair_say_time(words, "clients wait up to", deadline);
    }
    json_read_time(json_get(workload, "deadline"), &deadline);
    const cJSON *stated = json_get(workload, "retries");
    if (stated != NULL) {
        if (is_nearest && !has_library && states_usual_retries(plan, stated)) {
            cJSON_AddTrueToObject(cJSON_AddObjectToObject(added, "retries"), "nearest_again");
        }
        return;
    }
    if (json_get(workload, "deadline") != NULL && is_plain_server(facts, plan) && !has_library) {
        return;
    }
    cJSON *retries = cJSON_AddObjectToObject(added, "retries");
    if (has_library) {
        cJSON_AddNumberToObject(retries, "attempts", FAIR_ATTEMPTS);
        text_add(fair_next_clause(words), "only the client library repeats requests");
        return;
    }
    decide_retries(plan, workload, deadline, retries, words);
    if (is_nearest) {
        cJSON_AddTrueToObject(retries, "nearest_again");
    }
}

/* If every node has every key, any route leads to a replica. */
static bool needs_route_by_key(const struct fair_facts *facts, const struct fair_plan *plan, const cJSON *workload) {
    const struct product_driver *driver = facts->product != NULL ? facts->product->driver : NULL;
    if (driver == NULL || !driver->knows_replicas) {
        return false;
    }
    return json_get(workload, "route") == NULL && plan->replicas > 0 && plan->replicas < plan->nodes;
}

/* A setting for reads does not change where writes go. But a node that passes writes on may owe its clients an order
 * between those and their reads, and gateways have no leader. */
static bool writes_to_leader(const struct fair_facts *facts) {
    const struct model *model = facts->traits.model;
    return model->has_leader && !model->is_spread && json_get(facts->system, "homes") == NULL &&
           !traits_apply(&facts->traits, "forwards=true") && !traits_apply(&facts->traits, "reads=local|sync");
}

/* The route depends on: how the model reads, the product, the replicas, and whether the clients have regions. */
cJSON *fair_decide_clients(const struct fair_facts *facts, const struct fair_plan *plan, const cJSON *workload,
                           struct text *own, struct text *shared) {
    cJSON *added = cJSON_CreateObject();
    if (!fair_calls(facts, workload)) {
        return added;
    }
    const bool has_regions = cJSON_IsObject(json_get(workload, "clients"));
    const bool is_by_key = needs_route_by_key(facts, plan, workload);
    if (is_by_key) {
        cJSON_AddStringToObject(added, "route", "key");
        text_add(fair_next_clause(own), "clients ask a replica of the key");
    } else if (uses_all_replicas(facts, has_regions) && json_get(workload, "route") == NULL) {
        const bool is_split = writes_to_leader(facts);
        cJSON_AddStringToObject(added, "route", is_split ? "nearest-reads" : "nearest");
        text_add(fair_next_clause(own), is_split ? "clients read at the nearest node, and write at the leader"
                                                 : "clients ask the nearest node");
    }
    decide_avoiding(facts, workload, added, own);
    decide_next_node(facts, workload, added);
    decide_batch(facts, workload, added, own);
    decide_patience(facts, plan, workload, has_regions && !is_by_key && asks_nearest(facts, workload), added, shared);
    return added;
}
