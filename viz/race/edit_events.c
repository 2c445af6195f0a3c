/* The user's requests and faults. They happen at the present moment, in all designs. */
#include "viz/race/edit.h"

#include "sim/machine/operation.h"

#include <string.h>

#define ROOM_AHEAD (8 * SIM_SECOND) /* with less of the load left, the run is made longer */
#define MORE_TIME (20 * SIM_SECOND)
#define LONGEST_ELECTION (10 * SIM_SECOND)
#define AFTER_ELECTION SIM_SECOND /* clients find the new leader meanwhile */
#define LONGEST_WAIT (4 * SIM_SECOND)

/* The next whole millisecond, which reads well in the file. */
static sim_time moment_of(const struct race *race) {
    return (race_now(race) / SIM_MILLISECOND + 1) * SIM_MILLISECOND;
}

static sim_time load_end(const struct race *race) {
    const sim_time until = race->sides[0].scenario->workloads[0].until;
    return until < race_duration(race) ? until : race_duration(race);
}

static void begin_event(struct race *race, struct edit *edit) {
    edit_begin(race, edit);
    if (moment_of(race) + ROOM_AHEAD <= load_end(race)) {
        return;
    }
    const sim_time more = MORE_TIME + (race_now(race) > load_end(race) ? race_duration(race) - load_end(race) : 0);
    designs_put(edit->root, "duration", edit_time(race_duration(race) + more));
    if (json_get(edit_workload(edit), "until") != NULL) {
        designs_put(edit_workload(edit), "until", edit_time(load_end(race) + more));
    }
}

/* The next election, or the handover that follows it at once; SIM_NEVER: there is none. */
static sim_time last_election(const struct side *side, sim_time after) {
    const sim_time first = race_next_election(side, after), second = race_next_election(side, first);
    return second != SIM_NEVER && second - first < AFTER_ELECTION + SCORED_TIME ? second : first;
}

/* Until clients have given up or an election has ended, and the scores show only the time since then. */
sim_time race_fault_time(const struct race *race) {
    const sim_time deadline = race->sides[0].scenario->workloads[0].policy.deadline;
    sim_time wait = deadline < LONGEST_WAIT ? deadline : LONGEST_WAIT;
    for (uint32_t side = 0; side < race->side_count; side++) {
        const sim_time election = last_election(&race->sides[side], race_now(race)) - race_now(race);
        if (election < LONGEST_ELECTION && election + AFTER_ELECTION > wait) {
            wait = election + AFTER_ELECTION;
        }
        const sim_time overwrite = race_overwrite(race, side, race_now(race) + LONGEST_ELECTION).at - race_now(race);
        wait = overwrite > wait ? overwrite : wait;
    }
    return SCORED_TIME + wait;
}

static void commit_fault(struct edit *edit) {
    if (edit_commit(edit)) {
        race_play_on(edit->race, RACE_FOLLOWS_FAULT);
    }
}

/* ---- Requests ---- */

void race_send(struct race *race, uint32_t place, bool is_write) {
    const struct scenario *scenario = race->sides[0].scenario;
    const struct workload_config *workload = &scenario->workloads[0];
    const enum operation_kind of_store = is_write ? OP_WRITE : OP_READ, of_feed = is_write ? OP_POST : OP_LOAD;
    const enum operation_kind kind = race_is_feed(race) ? of_feed : of_store;
    struct edit edit;
    begin_event(race, &edit);
    if (moment_of(race) < workload->from) {
        edit_refuse(&edit, phrase_of("The users begin at %s.", phrase_clock(workload->from).text).text);
        return;
    }
    cJSON *entry = cJSON_CreateObject();
    cJSON_AddItemToObject(entry, "at", edit_time(moment_of(race)));
    cJSON_AddStringToObject(entry, "operation", operation_kinds[kind].name);
    cJSON_AddNumberToObject(entry, "key", (double)race_key(scenario, kind));
    cJSON_AddStringToObject(entry, "from", race->map->places[place].name);
    int earlier = 0;
    for (uint32_t i = 0; i < workload->besides_count; i++) {
        earlier += workload->besides[i] <= moment_of(race);
    }
    edit_insert(edit_array(edit_workload(&edit), edit_requests_key(&edit)), earlier, entry);
    race->focus = place;
    edit_commit(&edit);
}

/* ---- Faults ---- */

static bool is_name_taken(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (strcmp(scenario->faults[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static void add_fault(struct edit *edit, const char *name, enum fault_kind kind, cJSON *what) {
    struct phrase own_name = phrase_of("%s", name);
    for (int number = 2; is_name_taken(edit->race->sides[0].scenario, own_name.text); number++) {
        own_name = phrase_of("%s-%d", name, number);
    }
    cJSON *fault = cJSON_CreateObject(), *faults = edit_array(edit->root, "faults");
    cJSON_AddStringToObject(fault, "name", own_name.text);
    cJSON_AddItemToObject(fault, "at", edit_time(moment_of(edit->race)));
    cJSON_AddItemToObject(fault, fault_kind_name(kind), what);
    edit_insert(faults, cJSON_GetArraySize(faults), fault);
}

void race_cut(struct race *race, const bool *is_cut) {
    struct edit edit;
    cJSON *partition = cJSON_CreateObject(), *names = cJSON_CreateArray();
    for (uint32_t place = 0; place < race->map->count; place++) {
        if (is_cut[place]) {
            cJSON_AddItemToArray(names, cJSON_CreateString(race->map->places[place].name));
        }
    }
    cJSON_AddItemToObject(partition, "isolate", names);
    begin_event(race, &edit);
    add_fault(&edit, "cut", FAULT_PARTITION, partition);
    commit_fault(&edit);
}

void race_cut_link(struct race *race, uint32_t a, uint32_t b) {
    struct edit edit;
    cJSON *partition = cJSON_CreateObject();
    const char *const ends[] = {race->map->places[a].name, race->map->places[b].name};
    cJSON_AddItemToArray(cJSON_AddArrayToObject(partition, "links"), cJSON_CreateStringArray(ends, 2));
    begin_event(race, &edit);
    add_fault(&edit, "cut", FAULT_PARTITION, partition);
    commit_fault(&edit);
}

/* False: the fault recurs, or waits for something, or only this design has it. */
static bool end_fault(struct edit *edit, uint32_t side, const struct race_fault *fault) {
    const struct scenario *scenario = edit->race->sides[side].scenario;
    const cJSON *own = json_get(json_get(edit->root, "designs"), designs_chosen_name(scenario));
    cJSON *item = cJSON_GetArrayItem(json_get(edit->root, "faults"), (int)fault->index);
    if (scenario->faults[fault->index].schedule != FAULT_ONCE || json_get(own, "faults") != NULL) {
        return false;
    }
    return designs_put(item, "for", edit_time(moment_of(edit->race) - fault->from)) != NULL;
}

void race_heal(struct race *race, uint32_t side, uint32_t fault) {
    struct edit edit;
    begin_event(race, &edit);
    if (end_fault(&edit, side, &race->sides[side].recording->faults[fault])) {
        commit_fault(&edit);
    } else {
        edit_refuse(&edit, "This fault recurs, or belongs to one design. It cannot be ended by hand.");
    }
}

/* A place with one node in each design means that node, whatever its number is there. */
static struct phrase target_of(const struct race *race, uint32_t side, node_id node) {
    const struct map_place *place = &race->map->places[race->map->place_of[side][node]];
    if (place->nodes[0] == 1 && place->nodes[race->side_count - 1] == 1) {
        return phrase_of("%s", place->name);
    }
    return node_name(race->sides[side].scenario, node);
}

/* The name of a design that lacks the node; NULL: all have it. */
static const char *design_without(const struct race *race, const struct scenario *scenario, node_id node) {
    const struct system_config *own = node_system(scenario, node);
    for (uint32_t i = 0; i < race->design_count; i++) {
        bool has_it = false;
        for (uint32_t k = 0; k < race->designs[i]->system_count; k++) {
            const struct system_config *system = &race->designs[i]->systems[k];
            has_it = has_it || (strcmp(system->name, own->name) == 0 && node - own->first_node < system->nodes);
        }
        if (!has_it) {
            return designs_chosen_name(race->designs[i]);
        }
    }
    return NULL;
}

static bool end_crash(struct edit *edit, uint32_t side, node_id node) {
    const struct side *it = &edit->race->sides[side];
    for (uint32_t i = 0; i < it->recording->fault_count; i++) {
        const struct race_fault *fault = &it->recording->faults[i];
        if (race_fault_is_active(fault, race_now(edit->race)) && (fault->nodes >> node & 1) != 0 &&
            it->scenario->faults[fault->index].kind == FAULT_CRASH) {
            return end_fault(edit, side, fault);
        }
    }
    return false;
}

void race_crash_or_restart(struct race *race, uint32_t side, node_id node) {
    const struct scenario *scenario = race->sides[side].scenario;
    struct node_state states[RACE_MOST_NODES];
    struct phrase target = target_of(race, side, node);
    struct edit edit;
    recording_states(race->sides[side].recording, race_now(race), states);
    begin_event(race, &edit);
    if (!states[node].is_up && end_crash(&edit, side, node)) {
        commit_fault(&edit);
        return;
    }
    const bool is_of_node = strcmp(target.text, node_name(scenario, node).text) == 0;
    const char *lacking = is_of_node ? design_without(race, scenario, node) : NULL;
    if (lacking != NULL) { /* all designs get the same faults, so the crash hits the place's nodes together */
        const struct map_place *place = &race->map->places[race->map->place_of[side][node]];
        if (!place->is_region) {
            edit_refuse(&edit,
                        phrase_of("All designs get the same faults, and “%s” has no %s.", lacking, target.text).text);
            return;
        }
        race_notify(race,
                    phrase_of("All designs get the same faults, and “%s” has no %s. So this hits all nodes in %s.",
                              lacking, target.text, place->label)
                        .text);
        target = phrase_of("%s", place->name);
    }
    const enum fault_kind kind = states[node].is_up ? FAULT_CRASH : FAULT_RESTART;
    add_fault(&edit, fault_kind_name(kind), kind, cJSON_CreateString(target.text));
    commit_fault(&edit);
}
