/* The clients of queues and logs in a drawn scenario: senders, consumers, and the results of their work. */
#include "sim/format/json.h"
#include "sim/search/hunt/swarm_internal.h"

#include <string.h>

enum { OUTCOME_TOPIC = 2 };

/* Adds a second topic if the model's topics exist from the start. */
static bool make_topic(const struct swarm *swarm) {
    const struct model *model = swarm->options->model;
    const struct parameter *parameter = model->parameters;
    while (parameter != NULL && parameter->name != NULL && strcmp(parameter->name, "topics") != 0) {
        parameter++;
    }
    if (parameter == NULL || parameter->name == NULL) {
        return true;
    }
    if (swarm_is_set(swarm, parameter->name)) {
        return false;
    }
    cJSON *systems = cJSON_GetObjectItemCaseSensitive(swarm->root, "systems");
    cJSON *params = cJSON_GetObjectItemCaseSensitive(systems->child, "params");
    cJSON_DeleteItemFromObjectCaseSensitive(params, parameter->name);
    cJSON_AddNumberToObject(params, parameter->name, OUTCOME_TOPIC);
    return true;
}

/* In some seeds clients send several messages atomically, and consumers produce a result from each message, which is
 * committed together with its acknowledgement. */
static void draw_transactions(const struct swarm *swarm, cJSON *workload) {
    struct draw draw = swarm_topic(swarm, "transactions of messages");
    if ((swarm->options->model->operations & 1u << OP_TRANSACTION) == 0) {
        return;
    }
    if (swarm_chance(&draw, 0.3)) {
        cJSON_AddNumberToObject(workload, "parts", (double)draw_between(&draw, 1, 5));
    }
    if (swarm_chance(&draw, 0.4) && make_topic(swarm)) {
        cJSON_AddNumberToObject(workload, "outcome_topic", OUTCOME_TOPIC);
        cJSON_AddStringToObject(workload, "acknowledge", "with_outcome");
    }
}

/* Consumers acknowledge a message after its work: acknowledging before it may lose messages, whatever the system does.
 */
bool swarm_draw_messages(const struct swarm *swarm, cJSON *workload) {
    struct draw draw = swarm_topic(swarm, "messages");
    const struct model *model = swarm->options->model;
    if ((model->operations & 1u << OP_SEND) == 0 || (model->operations & 1u << OP_RECEIVE) == 0) {
        return false;
    }
    cJSON_AddStringToObject(workload, "kind", swarm_chance(&draw, 0.5) ? "queue" : "log");
    const double consumers = (double)draw_between(&draw, 1, 4);
    cJSON_AddNumberToObject(workload, "consumers", consumers);
    if (model->has_groups && swarm_chance(&draw, 0.4)) {
        cJSON_AddNumberToObject(workload, "groups", 2);
    }
    cJSON *keys = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), "uniform");
    cJSON_AddNumberToObject(keys, "count", (double)draw_between(&draw, 1, 8));
    json_set_time(workload, "work", swarm_time(&draw, 0.1 * swarm->scale, 5 * swarm->scale));
    if (swarm_chance(&draw, 0.4)) {
        cJSON *lives = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "time_to_crash"), "exponential");
        /* Stuck messages only show after a minute in which no consumer of their group crashes. */
        double shortest = swarm_is_patient(swarm) ? 40000 * consumers : 500 * swarm->scale;
        json_set_time(lives, "mean", swarm_time(&draw, shortest, 10 * shortest));
        json_set_time(workload, "downtime", swarm_time(&draw, 10 * swarm->scale, 2000 * swarm->scale));
    }
    draw_transactions(swarm, workload);
    return true;
}

/* The results of consumers need readers, so this adds a second workload. */
void swarm_add_readers(const struct swarm *swarm) {
    cJSON *workload = cJSON_GetObjectItemCaseSensitive(swarm->root, "workload");
    const cJSON *target = json_get(workload, "target");
    if (json_get(workload, "outcome_topic") == NULL) {
        return;
    }
    struct draw draw = swarm_topic(swarm, "readers");
    cJSON *workloads = cJSON_AddObjectToObject(swarm->root, "workloads");
    cJSON_AddItemToObject(workloads, "messages", cJSON_DetachItemViaPointer(swarm->root, workload));
    cJSON *readers = cJSON_AddObjectToObject(workloads, "outcomes");
    cJSON_AddStringToObject(readers, "kind", json_get(workload, "kind")->valuestring);
    if (target != NULL) {
        cJSON_AddStringToObject(readers, "target", target->valuestring);
    }
    cJSON_AddNumberToObject(readers, "topic", OUTCOME_TOPIC);
    cJSON_AddNumberToObject(readers, "clients", 0);
    cJSON_AddNumberToObject(readers, "consumers", (double)draw_between(&draw, 1, 2));
    cJSON_AddStringToObject(readers, "deadline", json_get(workload, "deadline")->valuestring);
}
