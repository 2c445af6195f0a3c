#include "sim/ext/programs/command/paired_scenario.h"

#include "sim/evaluate/evaluate.h"
#include "sim/machine/fault/fault_kind.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"

#include <assert.h>

static cJSON *member(const cJSON *object, const char *key) {
    return cJSON_GetObjectItemCaseSensitive(object, key);
}

static bool drop(cJSON *object, const char *key) { /* false: it has no such key */
    const bool has_key = json_get(object, key) != NULL;
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    return has_key;
}

/* ---- What cannot be compared ---- */

static bool is_comparable(const struct scenario *given, struct text *error) {
    if (given->system_count > 1) {
        text_add(error, "systems: found %u systems; expected only the product, and no \"homes\"", given->system_count);
        return false;
    }
    if (given->workload_count == 0) {
        text_add(error, "found no workload; expected one of the kind \"kv\"");
        return false;
    }
    for (const struct workload_config *it = given->workloads; it < given->workloads + given->workload_count; it++) {
        if (it->kind != WORKLOAD_KV && it->kind != WORKLOAD_REGISTER && it->kind != WORKLOAD_STALENESS) {
            text_add(
                error,
                "workload.kind: the server gets only reads and writes; expected \"kv\", \"register\" or \"staleness\"");
            return false;
        }
    }
    if (given->network.region_count > 0 && given->systems[0].regions == NULL) {
        text_add(error, "systems.%s: its nodes are in no region; expected a \"placement\"", given->systems[0].name);
        return false;
    }
    return true;
}

/* ---- The designs ---- */

static void name_other_parameters(const struct model *model, const struct real_product *product, const cJSON *params,
                                  struct text *differences) {
    cJSON *usual = cJSON_CreateObject();
    const cJSON *it;
    cJSON_AddStringToObject(usual, "like", product->name);
    like_write_out(usual);
    cJSON_ArrayForEach(it, params) {
        const struct parameter *parameter = traits_parameter(model, it->string);
        const char *name = parameter != NULL ? parameter->name : it->string;
        if (!text_has_word(product->parameters, name) &&
            !cJSON_Compare(it, json_get(json_get(usual, "params"), name), true)) {
            text_add(differences, "params.%s: only the model has it\n", it->string);
        }
    }
    cJSON_Delete(usual);
}

/* The real server has one type of message, and brings its own TCP. */
static void split_network(struct paired_scenario *pair, cJSON *model, cJSON *real) {
    cJSON *types = member(member(pair->root, "network"), "messages");
    for (cJSON *it = types != NULL ? types->child : NULL, *next; it != NULL; it = next) {
        next = it->next;
        if (!text_has_word("request reply", it->string)) {
            text_add(&pair->differences, "network.messages.%s: only the model has such messages\n", it->string);
            cJSON *own = designs_object_at(designs_object_at(model, "network"), "messages");
            cJSON_AddItemToArray(own, cJSON_DetachItemViaPointer(types, it)); /* keeps its key */
        }
    }
    designs_put(real, "network", cJSON_Parse("{\"messages\": {\"program.packet\": {\"transport\": \"datagram\"}}}"));
}

/* Defaults are written out, because those of a design would differ from those of textbook systems. */
static void split_system(const struct scenario *given, const struct real_product *product,
                         struct paired_scenario *pair) {
    const struct system_config *config = &given->systems[0];
    cJSON *system = member(pair->root, "systems")->child, *designs = designs_object_at(pair->root, "designs");
    cJSON *model = designs_object_at(designs, "model"), *real = designs_object_at(designs, "real");
    cJSON *modelled = designs_object_at(designs_object_at(model, "systems"), config->name);
    name_other_parameters(config->model, product, json_get(system, "params"), &pair->differences);
    for (cJSON *it = system->child, *next; it != NULL; it = next) {
        next = it->next;
        if (text_has_word("cores service queue", it->string)) {
            text_add(&pair->differences, "%s: a real server takes no processor time\n", it->string);
        }
        if (!text_has_word("nodes placement disk clock bandwidth", it->string)) {
            cJSON_AddItemToArray(modelled, cJSON_DetachItemViaPointer(system, it));
        }
    }
    if (!given->machine.is_ideal) {
        text_add(&pair->differences, "machine: a real server gets its port, but takes no processor time\n");
    }
    if (json_get(json_get(system, "disk"), "read") != NULL) {
        text_add(&pair->differences, "disk.read: a real server reads its files in no time\n");
    }
    if (json_get(json_get(system, "disk"), "sync") == NULL) {
        json_set_time(designs_object_at(system, "disk"), "sync", 0);
    }
    designs_put(system, "nodes", cJSON_CreateNumber(config->nodes));
    designs_put(
        designs_object_at(real, "systems"), config->name,
        cJSON_Parse("{\"model\": \"program\", \"params\": {\"role\": \"server\", \"takes_operations\": true}}"));
    split_network(pair, model, real);
}

/* ---- Clients ---- */

static void keep_reads_and_writes(const struct workload_config *config, cJSON *workload, struct text *changes) {
    bool has_others = config->deletions > 0;
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        has_others = has_others || (kind != OP_READ && kind != OP_WRITE && config->mix[kind] > 0);
    }
    if (config->read_modify_write) {
        designs_put(workload, "ycsb", cJSON_CreateString("A"));
        text_add(changes, "ycsb: it is \"A\", because the server gets only reads and writes\n");
    } else if (has_others) {
        cJSON *mix = designs_put(workload, "mix", cJSON_CreateObject());
        cJSON_AddNumberToObject(mix, "read", config->mix[OP_READ]);
        cJSON_AddNumberToObject(mix, "write", 1 - config->mix[OP_READ]);
        text_add(changes, "mix: all operations but reads are plain writes\n");
    }
    drop(workload, "compare");
    if (drop(workload, "lifetime")) {
        text_add(changes, "lifetime: values do not expire\n");
    }
}

/* Writes out what follows from the model or from the product's driver. */
static void write_policy(const struct workload_config *config, cJSON *workload, struct text *changes) {
    const struct call_policy *policy = &config->policy;
    const sim_time never = SIM_SECOND * 3600 * 24; /* a scenario has no word for it */
    if (policy->route == ROUTE_LEADER || policy->route == ROUTE_KEY) {
        const char *route = cJSON_IsObject(json_get(workload, "clients")) ? "nearest" : "sticky";
        designs_put(workload, "route", cJSON_CreateString(route));
        text_add(changes, "route: it is \"%s\", because the server does not send clients to its leader\n", route);
    }
    if (policy->avoid_down > 0 && policy->avoid_after > 0) {
        json_set_time(workload, "avoid_after", policy->avoid_after < never ? policy->avoid_after : never);
    }
    json_set_time(workload, "avoid_down", policy->avoid_down);
    json_set_time(workload, "deadline", policy->deadline);
    designs_put(workload, "by_distance", cJSON_CreateBool(policy->by_distance));
    designs_object_at(workload, "retries");
}

static void share_clients(const struct scenario *given, struct paired_scenario *pair) {
    const uint32_t value_bytes = given->workloads[0].value_bytes;
    sim_time deadline = 0;
    cJSON *workload = NULL;
    for (const struct workload_config *it = given->workloads; it < given->workloads + given->workload_count; it++) {
        workload = designs_next_workload(pair->root, workload);
        assert(workload != NULL);
        keep_reads_and_writes(it, workload, &pair->changes);
        write_policy(it, workload, &pair->changes);
        designs_put(workload, "existing_keys", cJSON_CreateNumber(0));
        if (it->value_bytes != value_bytes) {
            text_add(&pair->differences, "workloads.%s.value_size: all values of the server have %u bytes\n", it->name,
                     value_bytes);
        }
        deadline = it->policy.deadline > deadline ? it->policy.deadline : deadline;
    }
    text_add(&pair->changes, "existing_keys: the store starts empty\n");
    real_add_number(pair->env, "VALUE_BYTES", value_bytes);
    real_add_number(pair->env, "DEADLINE_MS", (deadline - 1) / SIM_MILLISECOND + 1);
}

/* ---- Times ---- */

static void postpone(cJSON *object, const char *key, sim_time by) {
    sim_time time = 0;
    json_read_time(json_get(object, key), &time);
    if (by > 0) {
        json_set_time(object, key, time + by);
    }
}

/* The load begins at `start`. A real run has no control run, so normal service needs some time before the first fault.
 */
static void wait_for_servers(const struct scenario *given, sim_time start, struct paired_scenario *pair) {
    const sim_time least_calm = 3 * SIM_SECOND;
    sim_time first = given->duration;
    for (uint32_t i = 0; i < given->fault_count; i++) {
        first = given->faults[i].at < first ? given->faults[i].at : first;
    }
    for (uint32_t i = 0; i < given->phase_count; i++) {
        first = given->phases[i].at < first ? given->phases[i].at : first;
    }
    for (uint32_t i = 0; i < given->workload_count; i++) {
        first = given->workloads[i].until < first ? given->workloads[i].until : first;
    }
    const sim_time by = first < start + least_calm ? start + least_calm - first : 0;
    cJSON *it;
    cJSON_ArrayForEach(it, member(pair->root, "faults")) {
        postpone(it, "at", by);
    }
    cJSON_ArrayForEach(it, member(pair->root, "phases")) {
        postpone(it, "at", by);
    }
    for (uint32_t i = 0; (it = designs_next_workload(pair->root, it)) != NULL; i++) {
        const sim_time from = given->workloads[i].from > 0 ? given->workloads[i].from + by : 0;
        json_set_time(it, "from", from > start ? from : start);
        postpone(it, "until", json_get(it, "until") != NULL ? by : 0);
    }
    json_set_time(pair->root, "duration", given->duration + by);
    json_set_time(pair->root, "warmup", given->warmup > start ? given->warmup + by : start);
    text_add(&pair->changes, "from: the load waits until the servers have started, at %s\n", phrase_time(start).text);
    if (by > 0) {
        text_add(&pair->changes, "duration: faults, phases and the end come %s later\n", phrase_time(by).text);
    }
    real_add_number(pair->env, "START_MS", start / SIM_MILLISECOND);
}

/* ---- Faults ---- */

static bool is_valid_for_server(const struct scenario *given, const cJSON *root, const cJSON *fault) {
    cJSON *trial = cJSON_Duplicate(root, true);
    cJSON_AddItemToArray(designs_put(trial, "faults", cJSON_CreateArray()), cJSON_Duplicate(fault, true));
    struct scenario *read = scenario_of_tree(
        trial, given->path, &(struct scenario_options){.models = given->origin.models, .design = "real"});
    const bool is_valid = read != NULL;
    scenario_free(read);
    cJSON_Delete(trial);
    return is_valid;
}

/* Such a fault is valid for any system, but needs the model's help, or its processor time. */
static bool needs_model(enum fault_kind kind) {
    return fault_kinds[kind].acts_on == FAULT_ON_MEMBERS || fault_kinds[kind].acts_on == FAULT_ON_LEADERS ||
           kind == FAULT_REPLACE || kind == FAULT_FIRE_TIMER || kind == FAULT_SLOW_NODE;
}

static void share_faults(const struct scenario *given, struct paired_scenario *pair) {
    cJSON *faults = member(pair->root, "faults"), *next = faults != NULL ? faults->child : NULL;
    assert((uint32_t)cJSON_GetArraySize(faults) == given->fault_count);
    for (uint32_t i = 0; next != NULL; i++) {
        cJSON *fault = next;
        next = fault->next;
        if (needs_model(given->faults[i].kind) || !is_valid_for_server(given, pair->root, fault)) {
            text_add(&pair->changes, "faults.%u: \"%s\" is left out, because it acts only on a model\n", i,
                     given->faults[i].name);
            cJSON_Delete(cJSON_DetachItemViaPointer(faults, fault));
        }
    }
}

/* ---- Seeds ---- */

static node_id find_leader(const struct scenario *model, uint64_t seed, sim_time at) {
    struct scenario seeded = *model;
    seeded.seed = seed;
    struct run *run = evaluation_begin(&seeded, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    run_until(run, at);
    const node_id leader = cluster_leader(run->cluster, 0);
    run_free(run);
    return leader;
}

/* The leader's place decides each region's latency, and few seeds do not average that out. */
static void choose_seeds(const struct scenario *model, sim_time start, struct paired_scenario *pair) {
    enum { SEEDS = 3, MOST_TRIED = 1000 };
    pair->leader = find_leader(model, model->seed, start);
    pair->first_seed = pair->last_seed = model->seed;
    for (uint64_t first = 1, seed = 1; seed <= MOST_TRIED && pair->last_seed - pair->first_seed + 1 < SEEDS; seed++) {
        if (find_leader(model, seed, start) != pair->leader) {
            first = seed + 1;
        } else if (seed - first > pair->last_seed - pair->first_seed) {
            pair->first_seed = first;
            pair->last_seed = seed;
        }
    }
}

/* ---- The whole ---- */

static void drop_judgements(struct paired_scenario *pair) {
    static const char *const keys[] = {"expect", "answer", "vary", "guesses"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (drop(pair->root, keys[i])) {
            text_add(&pair->changes, "%s: it is left out, because it was written for the model\n", keys[i]);
        }
    }
}

static struct scenario *read_design(const struct scenario *given, const cJSON *root, const char *design,
                                    struct text *error) {
    struct text text = {0}, problems = {0};
    json_print(root, &text);
    struct scenario *read =
        scenario_parse(text.bytes, text.length, design,
                       &(struct scenario_options){.models = given->origin.models, .design = design}, &problems);
    if (read == NULL) {
        text_add(error, "a setting cannot be carried over; expected a scenario without it:\n%.*s",
                 (int)problems.length - 1, problems.bytes);
    }
    text_free(&text);
    text_free(&problems);
    return read;
}

static void name_hosts(const struct system_config *system, struct paired_scenario *pair) {
    struct text hosts = {0};
    for (uint32_t i = 0; i < system->nodes; i++) {
        text_add(&hosts, "%s%s-%u", i > 0 ? " " : "", system->name, i + 1);
    }
    cJSON_AddStringToObject(pair->env, "HOSTS_db", hosts.bytes); /* a starter's script knows its system as "db" */
    cJSON_AddStringToObject(pair->env, "FIRST_LEADER", phrase_of("%s-%u", system->name, pair->leader + 1).text);
    text_free(&hosts);
}

bool paired_scenario_make(const struct scenario *given, const struct real_product *product,
                          struct paired_scenario *pair, struct text *error) {
    *pair = (struct paired_scenario){
        .root = cJSON_Parse(given->resolved), .env = cJSON_CreateObject(), .leader = NODE_NONE};
    if (!is_comparable(given, error)) {
        return false;
    }
    const sim_time start = product->translate(&given->systems[0], pair->env, &pair->differences);
    split_system(given, product, pair);
    share_clients(given, pair);
    wait_for_servers(given, start, pair);
    drop_judgements(pair);
    share_faults(given, pair);
    struct scenario *real = read_design(given, pair->root, "real", error);
    struct scenario *model = real != NULL ? read_design(given, pair->root, "model", error) : NULL;
    if (model != NULL) {
        choose_seeds(model, start, pair);
    }
    if (pair->leader != NODE_NONE) {
        name_hosts(&given->systems[0], pair);
    } else if (model != NULL) {
        text_add(error, "the model has no leader after %s; expected one before the load begins",
                 phrase_time(start).text);
    }
    scenario_free(real);
    scenario_free(model);
    return pair->leader != NODE_NONE;
}

void paired_scenario_free(struct paired_scenario *pair) {
    cJSON_Delete(pair->root);
    cJSON_Delete(pair->env);
    text_free(&pair->differences);
    text_free(&pair->changes);
}
