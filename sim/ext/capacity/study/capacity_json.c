/* A capacity as JSON. */
#include "sim/ext/capacity/study/capacity.h"
#include "sim/report/design/load_words.h"

static void put_resource(const struct capacity *capacity, uint32_t index, const char *key, struct json_writer *json) {
    const struct resource *resource = &capacity->utilisation.resources[index];
    json_begin_object(json, key);
    json_put_string(json, "name", resource_name(resource).text);
    json_put_string(json, "where", resource_place(resource).text);
    if (resource->number > 0) {
        json_put_count(json, "number", resource->number);
    }
    json_put_number(json, "share", resource->share);
    json_put_number(json, "full_at", capacity->full_at[index]);
    json_end(json);
}

static void put_load(struct json_writer *json, const char *key, double load) {
    if (load > 0) {
        json_put_number(json, key, load);
    } else {
        json_put_null(json, key);
    }
}

void capacity_put_json(const struct capacity *capacity, struct json_writer *json) {
    static const char *const outcomes[] = {
        [CAPACITY_FOUND] = "found", [CAPACITY_NONE] = "none", [CAPACITY_UNLIMITED] = "unlimited"};
    json_put_string(json, "outcome", outcomes[capacity->outcome]);
    json_put_string(json, "unit", capacity->counts_clients ? "clients" : "per second");
    put_load(json, "capacity", capacity->outcome == CAPACITY_FOUND ? capacity->load : 0);
    const bool has_interval = capacity->outcome == CAPACITY_FOUND && capacity->seed_count > 1;
    put_load(json, "low", has_interval ? capacity->load : 0);
    put_load(json, "high", has_interval ? capacity->failed : 0);
    json_put_number(json, "own_load", capacity->own);
    json_put_count(json, "runs", capacity->runs);
    json_put_bool(json, "short_runs", capacity->brief != NULL);
    json_put_count(json, "seeds", capacity->seed_count);
    json_put_number(json, "start_up_s", (double)capacity->start_up / 1e9);
    json_put_seed(json, "seed", capacity->seed);
    put_load(json, "held", capacity->held);
    put_load(json, "failed", capacity->failed);
    json_put_string(json, "failure", capacity->failure.bytes);
    if (capacity->next > 0) {
        put_resource(capacity, capacity->next, "next", json);
    } else {
        json_put_null(json, "next");
    }
    json_begin_array_lines(json, "resources");
    for (uint32_t i = 0; i < capacity->utilisation.count; i++) {
        put_resource(capacity, i, NULL, json);
    }
    json_end(json);
}
