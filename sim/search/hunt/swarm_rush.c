/* Operations that are aimed at a sequence of faults.
 *
 * Some harm shows only to operations at the right moment: a transaction that has just begun when its node is paused, or
 * a write and then a read in the rest of a lease. A steady load seldom has them. It also prevents some of that harm,
 * because a node that misses a write cannot be elected. So here clients are nearly silent, except around the climax. */
#include "sim/base/sort.h"
#include "sim/base/units.h"
#include "sim/format/json.h"
#include "sim/search/hunt/swarm_steps.h"

#include <assert.h>
#include <string.h>

enum { MOST_RUSHES = 24, MOST_OF_A_RUSH = 24 };

static cJSON *workload_of(const struct swarm *swarm) {
    return cJSON_GetObjectItemCaseSensitive(swarm->root, "workload");
}

bool swarm_reads_by_lease(const struct swarm *swarm) {
    cJSON *reads = swarm_parameter(swarm, "reads");
    bool is_by_lease = cJSON_IsString(reads) && strcmp(reads->valuestring, "lease") == 0;
    cJSON_Delete(reads);
    return is_by_lease;
}

static bool is_of_kind(const cJSON *workload, const char *name) {
    const char *kind = cJSON_GetStringValue(json_get(workload, "kind"));
    return kind != NULL && strcmp(kind, name) == 0;
}

bool swarm_has_transactions(const struct swarm *swarm) {
    return is_of_kind(workload_of(swarm), "rows") || is_of_kind(workload_of(swarm), "append");
}

/* The operations of a rush are few, so they all read or write the same key. */
static void keep_to_one_key(cJSON *workload) {
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "mix");
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "keys");
    cJSON_AddNumberToObject(cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), "uniform"), "count", 1);
}

/* Draws the times of operations: some at once just before `climax`, or none, and the others spread out after it. */
static size_t draw_rush(struct sequence *sequence, sim_time climax, sim_time *times) {
    struct draw *draw = &sequence->draw;
    const double operation_ms = 1e3 * sequence->swarm->operation_s;
    int64_t count = draw_between(draw, MOST_OF_A_RUSH / 2, MOST_OF_A_RUSH);
    int64_t early = swarm_chance(draw, 0.5) ? count / 2 : 0;
    sim_time lead = swarm_time(draw, operation_ms / 4, 4 * operation_ms), span = sequence_time(sequence, 0.4, 1);
    for (int64_t i = 0; i < count; i++) {
        times[i] = i < early ? climax - (lead < climax ? lead : climax) : climax + draw_between(draw, 0, span);
    }
    return (size_t)count;
}

void sequence_aim_clients(struct sequence *sequence, const struct sequence_rhythm *rhythm) {
    assert(sequence->message == NULL && rhythm->count > 0); /* the times of the steps are known */
    sim_time times[MOST_RUSHES * MOST_OF_A_RUSH];
    size_t count = 0;
    for (int64_t i = 0; i < rhythm->count && i < MOST_RUSHES; i++) {
        count += draw_rush(sequence, rhythm->begins + i * rhythm->every + sequence->climax, times + count);
    }
    sort_integers(times, count);
    cJSON *workload = workload_of(sequence->swarm);
    if (is_of_kind(workload, "kv")) {
        keep_to_one_key(workload);
    }
    /* A client that has given up, or has asked again, does not see a late reply. */
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "retries");
    json_set_time(workload, "deadline", (sim_time)swarm_round(3e9 * sequence->swarm->scale));
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "arrivals");
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "extra_operations");
    cJSON_AddStringToObject(cJSON_AddObjectToObject(workload, "arrivals"), "poisson", "2/s");
    cJSON *besides = cJSON_AddArrayToObject(workload, "extra_operations");
    for (size_t i = 0; i < count; i++) {
        char text[40];
        units_write_duration(text, sizeof text, times[i] / SIM_MICROSECOND * SIM_MICROSECOND);
        cJSON_AddItemToArray(besides, cJSON_CreateString(text));
    }
    sequence->swarm->is_overloaded = sequence->swarm->is_rare = true;
}
