/* Warnings about settings that are valid but probably not intended; they do not stop a run. */
#include "sim/scenario/read/warnings.h"

#include "sim/check/progress/stability.h"
#include "sim/scenario/common_name.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/translations.h"
#include "sim/scenario/read/additions.h"
#include "sim/scenario/read/unused_parameters.h"
#include "sim/scenario/real_server.h"
#include "sim/scenario/results.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* Begins a warning with the position of `item`, as in "shop.json:12:5: ". If `item` is NULL, the warning is about the
 * whole scenario. */
void warning_place(const struct reader *reader, const cJSON *item, struct text *doubts) {
    struct json_place place = json_place_of(&reader->source->places, item);
    if (item == NULL || reader->source->problems.files[place.file].is_option) {
        text_add(doubts, "%s: ", reader->scenario->path);
    } else {
        text_add(doubts, "%s:%" PRIu32 ":%" PRIu32 ": ", reader->source->problems.files[place.file].name,
                 place.key_line, place.key_column);
    }
}

static void add_line(const struct reader *reader, const cJSON *item, const char *level, const char *what) {
    struct text doubts = {0};
    text_add(&doubts, "%s", reader->scenario->warnings != NULL ? reader->scenario->warnings : "");
    warning_place(reader, item, &doubts);
    text_add(&doubts, "%s: %s\n", level, what);
    reader->scenario->warnings = arena_text(reader->arena, doubts.bytes);
    text_free(&doubts);
}

void note_reading(const struct reader *reader, const cJSON *item, const char *format, ...) {
    char what[1024];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(what, sizeof what, format, arguments);
    va_end(arguments);
    add_line(reader, item, "note", what);
}

void warn_of_no_effect(const struct reader *reader, const cJSON *item, const char *format, ...) {
    if (json_get(reader->source->tree, "challenge") != NULL) {
        return;
    }
    char what[1024];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(what, sizeof what, format, arguments);
    va_end(arguments);
    add_line(reader, item, "warning", what);
}

static const cJSON *item_of_workload(const struct reader *reader, const struct workload_config *workload) {
    const cJSON *tree = reader->source->tree;
    return workload->name[0] == '\0' ? json_get(tree, "workload")
                                     : json_get(json_get(tree, "workloads"), workload->name);
}

static bool is_any_placed(const struct scenario *scenario) {
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        if (system_is_placed(&scenario->systems[s])) {
            return true;
        }
    }
    return false;
}

bool system_is_placed(const struct system_config *system) {
    for (uint32_t i = 0; system->regions != NULL && i < system->nodes; i++) {
        if (system->regions[i] != CONFIG_NO_REGION) {
            return true;
        }
    }
    return false;
}

/* Zones of one region count as one. */
static uint32_t count_regions(const struct network_config *network, const struct system_config *system) {
    uint32_t count = 0;
    for (uint32_t region = 0; system->regions != NULL && region < network->region_count; region++) {
        uint32_t node = 0;
        while (node < system->nodes && network_region_of(network, system->regions[node]) != region) {
            node++;
        }
        count += node < system->nodes;
    }
    return count;
}

/* The row of its model's table for a dependency; the last row may describe several. */
static const struct model_use *row_of(const struct system_config *system, uint32_t use) {
    const struct model_use *row = system->model->uses;
    while (use-- > 0 && row[1].name != NULL) {
        row++;
    }
    return row;
}

/* The single system to which this one forwards all its requests, or UINT32_MAX. `count`: number of its dependencies. */
static uint32_t passes_to(const struct system_config *system, uint32_t *count) {
    uint32_t next = UINT32_MAX;
    *count = 0;
    for (uint32_t i = 0; system->model->uses != NULL && i < system->use_count; i++) {
        const struct use_config *use = &system->uses[i];
        if (use->system != UINT32_MAX) {
            next = row_of(system, i)->is_passed_on && use->share >= 1 ? use->system : UINT32_MAX;
            (*count)++;
        }
    }
    return *count == 1 ? next : UINT32_MAX;
}

static void doubt_uses(const struct reader *reader, uint32_t system, struct text *doubts) {
    const struct scenario *scenario = reader->scenario;
    const struct system_config *config = &scenario->systems[system];
    const cJSON *item = json_get(json_get(reader->source->tree, "systems"), config->name);
    uint32_t count, others, next = passes_to(config, &count);
    const struct model_use *first = config->model->uses;
    if (first != NULL && count == 0 && first->is_passed_on && strcmp(first->name, "*") != 0) {
        warning_place(reader, item, doubts);
        text_add(doubts,
                 "warning: \"%s\" has no system to forward requests to; name one with \"uses\": {\"%s\": ...}\n",
                 config->name, first->name);
    }
    for (uint32_t hops = 0; next != UINT32_MAX && next != system && hops < scenario->system_count; hops++) {
        next = passes_to(&scenario->systems[next], &others);
    }
    if (next == system) {
        warning_place(reader, item, doubts);
        text_add(doubts, "warning: requests that \"%s\" forwards come back to it, so they loop until their deadline\n",
                 config->name);
    }
}

/* Settings of a file that this one extends, or of the product that the system is "like", are for that design, so they
 * get no warning. */
bool warn_is_inherited(const struct reader *reader, const cJSON *system, const cJSON *item) {
    const cJSON *like = json_get(system, "like");
    struct json_place place = json_place_of(&reader->source->places, item);
    struct json_place of_like = json_place_of(&reader->source->places, like);
    return (place.file != 0 && !reader->source->problems.files[place.file].is_option) ||
           (like != NULL && place.file == of_like.file && place.line == of_like.line && place.column == of_like.column);
}

/* A hunt draws each parameter by itself, so its user has not chosen them. */
static bool is_drawn(const struct reader *reader, const cJSON *item) {
    const char *answer = cJSON_GetStringValue(json_get(reader->source->tree, "answer"));
    return answer_is_of_hunt(answer) &&
           !reader->source->problems.files[json_place_of(&reader->source->places, item).file].is_option;
}

/* A challenge also has settings for the designs that its options lead to. */
static void doubt_parameters(const struct reader *reader, const struct system_config *system, struct text *doubts) {
    const cJSON *item = json_get(json_get(reader->source->tree, "systems"), system->name);
    if (reader->scenario->challenge != NULL) {
        return;
    }
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        const cJSON *given = common_name_given(json_get(item, "params"), system->model->name, it->name);
        int length = 0;
        const char *condition = given != NULL && !warn_is_inherited(reader, item, given) && !is_drawn(reader, given)
                                    ? unused_parameter_condition(system, it, given, &length)
                                    : NULL;
        if (condition != NULL) {
            warning_place(reader, given, doubts);
            text_add(doubts, "warning: \"%s\" of \"%s\" has no effect; it applies only with %.*s\n", given->string,
                     system->name, length, condition);
        }
    }
}

static void doubt_placement(const struct reader *reader, const struct system_config *system, struct text *doubts) {
    const cJSON *item = json_get(json_get(reader->source->tree, "systems"), system->name);
    const cJSON *placement = json_get(item, "placement");
    cJSON *whole = cJSON_Duplicate(item, true);
    like_write_out(whole);
    const uint32_t nodes = (system->nodes - system->client_nodes) * like_servers_per_node(whole);
    cJSON_Delete(whole);
    if (!cJSON_IsArray(placement) || warn_is_inherited(reader, item, placement) ||
        reader->scenario->challenge != NULL) {
        return;
    }
    for (const cJSON *extra = cJSON_GetArrayItem(placement, (int)nodes); extra != NULL; extra = extra->next) {
        const cJSON *first = placement->child;
        uint32_t index = 0;
        for (; !cJSON_Compare(first, extra, true); first = first->next) {
            index++;
        }
        if (index >= nodes) {
            warning_place(reader, placement, doubts);
            text_add(doubts,
                     "warning: \"placement\" lists %d places, but \"%s\" has %u to place, so %s gets no node; "
                     "raise \"nodes\", or shorten the list\n",
                     cJSON_GetArraySize(placement), system->name, nodes, extra->valuestring);
            return;
        }
    }
}

/* Defaults place only the workload's target, which is usually the server's client. */
static void doubt_unplaced_server(const struct reader *reader, const struct system_config *system,
                                  struct text *doubts) {
    const cJSON *item = json_get(json_get(reader->source->tree, "systems"), system->name);
    if (real_server_is(item) && json_get(item, "placement") == NULL && is_any_placed(reader->scenario)) {
        warning_place(reader, item, doubts);
        text_add(doubts,
                 "warning: the servers of \"%s\" are in no region, so they are near each other and near every "
                 "client; give them a \"placement\"\n",
                 system->name);
    }
}

static uint32_t fewest_nodes_in_region(const struct network_config *network, const struct system_config *system) {
    uint32_t fewest = system->nodes;
    for (uint32_t region = 0; system->regions != NULL && region < network->region_count; region++) {
        uint32_t nodes = 0;
        for (uint32_t node = 0; node < system->nodes; node++) {
            nodes += network_region_of(network, system->regions[node]) == region;
        }
        fewest = nodes > 0 && nodes < fewest ? nodes : fewest;
    }
    return fewest;
}

/* Whether the scenario asks for one replica in each region, in the words in which a factor of 1 is translated. */
static bool wants_one_in_each(const struct reader *reader, const struct system_config *system, const cJSON *n,
                              uint32_t regions) {
    cJSON *written = cJSON_Parse(reader->scenario->designs.written), *entries = translations_of(reader->scenario);
    bool is_spread =
        json_get(json_get(json_get(json_get(written, "systems"), system->name), "params"), "placement") != NULL;
    bool is_translated = false;
    for (const cJSON *it = entries != NULL ? entries->child : NULL; it != NULL; it = it->next) {
        const cJSON *params = json_get(json_get(it, "gives"), "params");
        if (text_is_same(json_get(it, "system")->valuestring, system->name)) {
            is_translated = is_translated || json_get(params, "n") != NULL;
            is_spread = is_spread && json_get(params, "placement") == NULL;
        }
    }
    cJSON_Delete(written);
    cJSON_Delete(entries);
    return is_translated || (is_spread && n->valuedouble == regions);
}

/* Cassandra's replication factor counts in each region, so users take "n" for it. The advice must be possible, and
 * must not earn this warning again. */
static void doubt_local_quorum(const struct reader *reader, const struct system_config *system, struct text *doubts) {
    const struct traits traits = {.model = system->model, .params = system->params, .copies = system->nodes};
    const cJSON *item = json_get(json_get(reader->source->tree, "systems"), system->name);
    const cJSON *n = common_name_given(json_get(item, "params"), system->model->name, "n");
    const bool is_local = traits_apply(&traits, "n<copies read_level=local_quorum|each_quorum") ||
                          traits_apply(&traits, "n<copies write_level=local_quorum|each_quorum");
    if (!is_local || !cJSON_IsNumber(n)) {
        return;
    }
    const uint32_t regions = count_regions(&reader->scenario->network, system);
    const bool is_possible = n->valuedouble <= fewest_nodes_in_region(&reader->scenario->network, system) &&
                             n->valuedouble * regions <= traits_parameter(system->model, "n")->high;
    if (n->valuedouble > 1 && n->valuedouble <= regions && is_possible &&
        !wants_one_in_each(reader, system, n, regions)) {
        warning_place(reader, n, doubts);
        text_add(doubts,
                 "warning: \"%s\" counts the replicas of all %u regions together, so a local quorum is one replica; "
                 "for %.0f in each region, write %.0f\n",
                 n->string, regions, n->valuedouble, n->valuedouble * regions);
    }
}

/* Only a voter can lead. */
static void doubt_ranks(const struct reader *reader, const struct system_config *system, struct text *doubts) {
    if (system->model->quorum_rule == NULL || system->model->admin == NULL) {
        return;
    }
    for (uint32_t i = 0; i < reader->scenario->fault_count; i++) {
        if (fault_kinds[reader->scenario->faults[i].kind].acts_on == FAULT_ON_MEMBERS) {
            return;
        }
    }
    const size_t voters = system->model->quorum_rule(system->params, system->nodes).voters;
    bool names_voter = false, names_other = false;
    for (uint32_t i = 0; i < system->nodes; i++) {
        const bool is_named = stability_rank(system, i) != RANK_UNLISTED;
        names_voter = names_voter || (is_named && i < voters);
        names_other = names_other || is_named;
    }
    if (names_other && !names_voter) {
        warning_place(reader, json_get(json_get(json_get(reader->source->tree, "systems"), system->name), "params"),
                      doubts);
        text_add(doubts,
                 "warning: the preferred leaders of \"%s\" have no effect; only its first %zu nodes vote, and none "
                 "of them is named\n",
                 system->name, voters);
    }
}

/* A model decides by itself when it calls a dependency that it has named, and how often. So does a model that looks up
 * where a key or a part of an order is. */
static void doubt_shares(const struct reader *reader, const struct system_config *system, struct text *doubts) {
    const cJSON *uses = json_get(json_get(json_get(reader->source->tree, "systems"), system->name), "uses");
    for (uint32_t i = 0; system->model->uses != NULL && i < system->use_count; i++) {
        const struct use_config *use = &system->uses[i];
        const struct model_use *row = row_of(system, i);
        bool is_obeyed = strcmp(row->name, "*") == 0 && row->order_part == NULL && system->model->home == NULL;
        if (use->system != UINT32_MAX && !is_obeyed && (use->share < 1 || use->count > 1)) {
            const char *key = use->share < 1 ? "share" : "count";
            warning_place(reader, json_get(json_get(uses, use->name), key), doubts);
            text_add(doubts, "warning: \"%s\" has no effect; the model \"%s\" decides when it calls \"%s\"\n", key,
                     system->model->name, use->name);
        }
    }
}

uint32_t workload_arrivals_outside(const struct workload_config *workload) {
    uint32_t outside = 0;
    for (uint32_t i = 0; i < workload->trace_count; i++) {
        outside += workload->trace[i] < workload->from || workload->trace[i] >= workload->until;
    }
    return outside;
}

static void doubt_arrivals(const struct reader *reader, struct text *doubts) {
    const struct scenario *scenario = reader->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        uint32_t outside = workload_arrivals_outside(workload), late = 0;
        for (uint32_t j = 0; j < workload->besides_count; j++) {
            late += workload->besides[j] < workload->from || workload->besides[j] >= workload->until;
        }
        if (outside + late > 0) {
            warning_place(reader, item_of_workload(reader, workload), doubts);
            text_add(doubts,
                     "warning: ignoring %u of %u arrivals, which are before the workload's start or after its end\n",
                     outside + late, workload->trace_count + workload->besides_count);
        }
    }
}

static void doubt_times(const struct reader *reader, struct text *doubts) {
    const struct scenario *scenario = reader->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        const struct call_policy *policy = &workload->policy;
        if (policy->retries.attempts > 1 && policy->retries.timeout != SIM_NEVER &&
            policy->retries.timeout >= policy->deadline) {
            warning_place(reader, item_of_workload(reader, workload), doubts);
            text_add(doubts,
                     "warning: the %s%s gives each attempt as much time as the whole operation, so lost attempts "
                     "are not repeated; set a \"timeout\" in \"retries\" that is below the \"deadline\"\n",
                     workload->name[0] == '\0' ? "workload" : "workload ", workload->name);
        }
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        const struct phase_config *phase = &scenario->phases[i];
        if (phase->at + phase->length > scenario->duration) {
            warning_place(reader, cJSON_GetArrayItem(json_get(reader->source->tree, "phases"), (int)i), doubts);
            text_add(doubts, "warning: the phase \"%s\" continues after the end of the run\n", phase->name);
        }
    }
}

void find_warnings(struct reader *reader) {
    struct scenario *scenario = reader->scenario;
    struct text doubts = {0};
    warn_of_idle_machines(reader);
    text_add(&doubts, "%s", scenario->warnings != NULL ? scenario->warnings : ""); /* notes from reading */
    if (scenario->network.region_count > 0 && !is_any_placed(scenario)) {
        warning_place(reader, json_get(json_get(reader->source->tree, "network"), "regions"), &doubts);
        text_add(&doubts, "warning: no node is in a region, so the regions have no effect; place nodes with the "
                          "\"placement\" of a system\n");
    }
    for (uint32_t system = 0; system < scenario->system_count; system++) {
        doubt_uses(reader, system, &doubts);
        doubt_placement(reader, &scenario->systems[system], &doubts);
        doubt_unplaced_server(reader, &scenario->systems[system], &doubts);
        doubt_local_quorum(reader, &scenario->systems[system], &doubts);
        doubt_ranks(reader, &scenario->systems[system], &doubts);
        doubt_shares(reader, &scenario->systems[system], &doubts);
        doubt_parameters(reader, &scenario->systems[system], &doubts);
    }
    read_added(reader, &(struct reading_step){.kind = READING_WARNINGS, .warnings = &doubts});
    doubt_times(reader, &doubts);
    doubt_arrivals(reader, &doubts);
    if (scenario->graph.file != NULL) {
        text_add(&doubts, "%s: note: %s has %" PRIu32 " users and %" PRIu64 " edges\n", scenario->path,
                 scenario->graph.file, scenario->graph.users, scenario->graph.edge_count);
    }
    if (scenario->graph.left_out > 0) {
        text_add(&doubts,
                 "%s: warning: ignoring %" PRIu64 " of %" PRIu64
                 " edges, which are duplicates or lead from a user to itself\n",
                 scenario->path, scenario->graph.left_out, scenario->graph.edge_count + scenario->graph.left_out);
    }
    scenario->warnings = doubts.bytes != NULL ? arena_text(&scenario->arena, doubts.bytes) : "";
    text_free(&doubts);
}
