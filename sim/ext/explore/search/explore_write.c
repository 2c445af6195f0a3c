/* Writes the path of a failure as a scenario that an ordinary run reproduces: each step gets a time.
 *
 * The nodes' clocks barely advance, so that only the chosen timers fire. Each message has its own fault that delays or
 * drops it, starting when it is sent. Each disk sync has its own fault too. Some paths cannot be expressed in this way:
 * those with a node that gives up waiting, with a duplicate or a change of members, or with rules that depend on time.
 * Such a scenario does not fail when it is tried, and is not written. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/explore/search/explore_internal.h"
#include "sim/format/json.h"
#include "sim/judge/result.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/guess.h"

#include <stdlib.h>
#include <string.h>

enum { MARGIN = 100 }; /* ns by which a fault begins before its moment and ends after it */

enum fate { FATE_NONE, FATE_HAPPENS, FATE_LOST };

/* A message in flight, or a sync in progress. */
struct script_item {
    uint64_t sequence;
    bool is_message;
    node_id from, node;
    sim_time length; /* by itself */
    uint32_t since;  /* move that started it */
    enum fate fate;
    uint32_t move; /* move in which it arrived, was lost or finished */
};

struct script_move {
    struct choice choice;
    const char *timer;
    uint32_t item; /* UINT32_MAX: none */
    sim_time at;   /* in the scenario */
};

struct timed_path {
    const struct run *run;
    struct script_item *items;
    uint32_t item_count;
    struct script_move moves[EXPLORE_STEPS + 1]; /* the first one is the start */
    uint32_t move_count;
    sim_time longest;
    bool is_beyond; /* the path has something that scenarios cannot express */
};

/* ---- Recorded while the path is replayed ---- */

struct timed_path *timed_path_new(const struct run *run) {
    struct timed_path *script = memory_new(1, sizeof *script);
    script->run = run;
    script->move_count = 1;
    script->moves[0].item = UINT32_MAX;
    timed_path_note_pending(script);
    return script;
}

void timed_path_free(struct timed_path *script) {
    free(script->items);
    free(script);
}

static uint32_t find_item(const struct timed_path *script, uint64_t sequence) {
    uint32_t i = script->item_count;
    while (i > 0 && script->items[i - 1].sequence != sequence) {
        i--;
    }
    return i > 0 ? i - 1 : UINT32_MAX;
}

static void note_pending(void *context, sim_time at, uint64_t sequence, const struct event *event) {
    struct timed_path *script = context;
    struct event_summary account = cluster_event_summary(script->run->cluster, event);
    if ((account.kind != EVENT_SUMMARY_MESSAGE && account.kind != EVENT_SUMMARY_DISK) ||
        find_item(script, sequence) != UINT32_MAX) {
        return;
    }
    sim_time now = world_now(script->run->world), length = at > now ? at - now : 0;
    script->items = memory_grow(script->items, script->item_count, sizeof *script->items);
    script->items[script->item_count++] = (struct script_item){.sequence = sequence,
                                                               .is_message = account.kind == EVENT_SUMMARY_MESSAGE,
                                                               .from = account.from,
                                                               .node = event->node,
                                                               .length = length,
                                                               .since = script->move_count - 1};
    script->longest = length > script->longest ? length : script->longest;
}

void timed_path_note_pending(struct timed_path *script) {
    world_each_pending(script->run->world, note_pending, script);
}

static void note_timer(void *context, sim_time at, uint64_t sequence, const struct event *event) {
    struct timed_path *script = context;
    struct script_move *move = &script->moves[script->move_count - 1];
    (void)at;
    if (sequence == move->choice.sequence) {
        move->timer = cluster_event_summary(script->run->cluster, event).name;
    }
}

void timed_path_note_choice(struct timed_path *script, const struct choice *choice) {
    struct script_move *move = &script->moves[script->move_count++];
    *move = (struct script_move){.choice = *choice, .item = UINT32_MAX};
    if (choice->act == ACT_HAPPENS || choice->act == ACT_LOST) {
        move->item = find_item(script, choice->sequence);
        if (move->item != UINT32_MAX) {
            script->items[move->item].fate = choice->act == ACT_LOST ? FATE_LOST : FATE_HAPPENS;
            script->items[move->item].move = script->move_count - 1;
        }
        script->is_beyond = script->is_beyond || move->item == UINT32_MAX;
    } else if (choice->act == ACT_COPIES || choice->act == ACT_CHANGES) {
        script->is_beyond = true;
    } else if (choice->act == ACT_FIRES) {
        world_each_pending(script->run->world, note_timer, script);
        script->is_beyond = script->is_beyond || move->timer == NULL;
    }
}

/* ---- Its times ---- */

static sim_time natural_end(const struct timed_path *script, const struct script_item *item) {
    return script->moves[item->since].at + item->length;
}

/* An urgent move takes its usual time, unless it had to wait for an earlier move. Every other move gets a time of its
 * own. */
static void set_times(struct timed_path *script, sim_time pace) {
    sim_time last = 0;
    for (uint32_t i = 1; i < script->move_count; i++) {
        struct script_move *move = &script->moves[i];
        if (move->choice.is_urgent && move->item != UINT32_MAX) {
            sim_time natural = natural_end(script, &script->items[move->item]);
            move->at = natural < last ? last + 10 * MARGIN : natural;
        } else {
            last += pace;
            move->at = last;
        }
    }
}

static sim_time end_of(const struct timed_path *script) {
    return script->moves[script->move_count - 1].at;
}

/* ---- Its faults ---- */

/* `until` is SIM_NEVER for a fault that lasts to the end, and equals `from` for an instant. */
static cJSON *add_fault(cJSON *faults, sim_time from, sim_time until) {
    cJSON *fault = cJSON_CreateObject();
    json_set_time(fault, "at", from);
    if (until != from && until != SIM_NEVER) {
        json_set_time(fault, "for", until - from);
    }
    cJSON_AddItemToArray(faults, fault);
    return fault;
}

static const char *name_of(const struct timed_path *script, node_id endpoint) {
    bool is_client = endpoint >= cluster_node_count(script->run->cluster);
    return is_client ? "clients" : cluster_name(script->run->cluster, endpoint);
}

static void hold_message(const struct timed_path *script, const struct script_item *item, cJSON *faults) {
    sim_time sent = script->moves[item->since].at;
    cJSON *fault = add_fault(faults, sent > MARGIN ? sent - MARGIN : 0, sent + MARGIN);
    cJSON *degrade = cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_DEGRADE));
    cJSON_AddStringToObject(degrade, "from", name_of(script, item->from));
    cJSON_AddStringToObject(degrade, "to", name_of(script, item->node));
    if (item->fate == FATE_HAPPENS) {
        json_set_time(degrade, "delay", script->moves[item->move].at - sent - item->length);
    } else {
        cJSON_AddNumberToObject(degrade, "loss", 1);
    }
}

/* A sync in progress continues at the disk's new speed. */
static void hold_disk(const struct timed_path *script, const struct script_item *item, cJSON *faults) {
    sim_time begun = script->moves[item->since].at, until = SIM_NEVER;
    if (item->fate == FATE_HAPPENS) {
        until = script->moves[item->move].at - item->length + MARGIN;
    }
    for (uint32_t i = item->since + 1; i < script->move_count && until == SIM_NEVER; i++) {
        const struct script_move *move = &script->moves[i];
        until = move->choice.act == ACT_CRASHES && move->choice.node == item->node ? move->at : SIM_NEVER;
    }
    cJSON *slow = cJSON_AddObjectToObject(add_fault(faults, begun + MARGIN, until), fault_kind_name(FAULT_SLOW_DISK));
    cJSON_AddStringToObject(slow, "of", name_of(script, item->node));
    cJSON_AddNumberToObject(slow, "times", 1e9);
}

static void write_items(const struct timed_path *script, cJSON *faults) {
    for (uint32_t i = 0; i < script->item_count; i++) {
        const struct script_item *item = &script->items[i];
        bool is_free = item->fate == FATE_HAPPENS && script->moves[item->move].at == natural_end(script, item);
        if (!is_free && item->is_message) {
            hold_message(script, item, faults);
        } else if (!is_free && item->length > 0) {
            hold_disk(script, item, faults);
        }
    }
}

static void write_moves(const struct timed_path *script, cJSON *faults) {
    for (uint32_t i = 1; i < script->move_count; i++) {
        const struct script_move *move = &script->moves[i];
        const char *node = name_of(script, move->choice.node);
        if (move->choice.act == ACT_FIRES) {
            cJSON *fire =
                cJSON_AddObjectToObject(add_fault(faults, move->at, move->at), fault_kind_name(FAULT_FIRE_TIMER));
            cJSON_AddStringToObject(fire, "of", node);
            cJSON_AddStringToObject(fire, "timer", move->timer);
        } else if (move->choice.act == ACT_CRASHES) {
            sim_time until = SIM_NEVER;
            for (uint32_t k = i + 1; k < script->move_count && until == SIM_NEVER; k++) {
                const struct choice *later = &script->moves[k].choice;
                until =
                    later->act == ACT_RESTARTS && later->node == move->choice.node ? script->moves[k].at : SIM_NEVER;
            }
            cJSON_AddStringToObject(add_fault(faults, move->at, until), fault_kind_name(FAULT_CRASH), node);
        }
    }
}

/* ---- Its clients ---- */

/* Drops the requests that clients send at this time, when it is another client's turn. */
static void silence(sim_time at, cJSON *faults) {
    cJSON *degrade =
        cJSON_AddObjectToObject(add_fault(faults, at - MARGIN, at + MARGIN), fault_kind_name(FAULT_DEGRADE));
    cJSON_AddStringToObject(degrade, "from", "clients");
    cJSON_AddNumberToObject(degrade, "loss", 1);
}

/* Clients take turns at the times of a trace. Idle clients take their turn right before the next one. Returns false if
 * no client acts. */
static bool write_arrivals(const struct timed_path *script, const struct workload_config *workload, cJSON *to,
                           cJSON *faults) {
    cJSON *trace = cJSON_CreateArray();
    uint32_t turn = 0;
    for (uint32_t i = 1; i < script->move_count; i++) {
        const struct choice *choice = &script->moves[i].choice;
        uint32_t client = choice->node - workload->first_client;
        if (choice->act != ACT_BEGINS || choice->node < workload->first_client || client >= workload->clients) {
            continue;
        }
        uint32_t skipped = (client + workload->clients - turn) % workload->clients;
        for (uint32_t left = skipped + 1; left > 0; left--) {
            char text[40];
            sim_time at = script->moves[i].at - (left - 1) * 10 * MARGIN;
            cJSON_AddItemToArray(trace, cJSON_CreateString(units_write_duration(text, sizeof text, at)));
            if (left > 1) {
                silence(at, faults);
            }
        }
        turn = (client + 1) % workload->clients;
    }
    cJSON_AddItemToObject(cJSON_AddObjectToObject(to, "arrivals"), "trace", trace);
    return cJSON_GetArraySize(trace) > 0;
}

/* ---- The whole ---- */

static void drop(cJSON *object, const char *const *keys) {
    for (; *keys != NULL; keys++) {
        cJSON_DeleteItemFromObjectCaseSensitive(object, *keys);
    }
}

static void write_network(cJSON *network) {
    static const char *const keys[] = {"loss", "duplicate", "bandwidth", "ordered", "transport", NULL};
    cJSON *item;
    drop(network, keys);
    cJSON_ArrayForEach(item, cJSON_GetObjectItemCaseSensitive(network, "links")) {
        drop(item, keys);
    }
    cJSON_ArrayForEach(item, cJSON_GetObjectItemCaseSensitive(network, "messages")) {
        drop(item, keys);
    }
}

static void write_systems(const struct scenario *scenario, cJSON *systems) {
    static const char *const keys[] = {"service", "queue", "cores", "bandwidth", "clock", NULL};
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct dist *sync = &scenario->systems[i].disk_sync;
        cJSON *system = cJSON_GetObjectItemCaseSensitive(systems, scenario->systems[i].name);
        cJSON *disk = cJSON_GetObjectItemCaseSensitive(system, "disk");
        drop(system, keys);
        if (sync->kind == DIST_CONSTANT && sync->a == EXPLORE_SYNC) {
            disk = disk != NULL ? disk : cJSON_AddObjectToObject(system, "disk");
            cJSON_DeleteItemFromObjectCaseSensitive(disk, "sync");
            json_set_time(disk, "sync", EXPLORE_SYNC);
        }
        cJSON_AddNumberToObject(cJSON_AddObjectToObject(system, "clock"), "drift_ppm", -999999);
    }
}

/* Leaves out workloads whose clients do nothing. */
static void write_workloads(const struct timed_path *script, cJSON *root, cJSON *faults) {
    const struct scenario *scenario = script->run->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *config = &scenario->workloads[i];
        bool is_only = config->name[0] == '\0';
        cJSON *parent = is_only ? root : cJSON_GetObjectItemCaseSensitive(root, "workloads");
        const char *name = is_only ? "workload" : config->name;
        cJSON *workload = cJSON_GetObjectItemCaseSensitive(parent, name);
        cJSON_DeleteItemFromObjectCaseSensitive(workload, "arrivals");
        if (!write_arrivals(script, config, workload, faults)) {
            cJSON_DeleteItemFromObjectCaseSensitive(parent, name);
        }
    }
    if (cJSON_GetArraySize(json_get(root, "workloads")) == 0) {
        cJSON_DeleteItemFromObjectCaseSensitive(root, "workloads");
    }
}

static void write_scenario(const struct timed_path *script, const char *check, cJSON *root) {
    /* Extra time, in which the last step completes. */
    const sim_time rest = script->longest > 0 ? script->longest : SIM_MILLISECOND;
    derive_drop(root, KEY_EXPERIMENT | KEY_LOAD_START);
    drop(root, (const char *const[]){"warmup", "duration", "machine", NULL});
    cJSON_AddStringToObject(root, "machine", "ideal");
    json_set_time(root, "duration", end_of(script) + rest);
    cJSON *faults = cJSON_AddArrayToObject(root, "faults");
    write_network(cJSON_GetObjectItemCaseSensitive(root, "network"));
    const cJSON *system = json_get(root, "systems")->child;
    while (system != NULL && json_get(system, "like") == NULL) {
        system = system->next;
    }
    if (system != NULL) {
        derive_use_datagrams(root);
    }
    write_systems(script->run->scenario, cJSON_GetObjectItemCaseSensitive(root, "systems"));
    write_workloads(script, root, faults);
    write_items(script, faults);
    write_moves(script, faults);
    derive_add_check(root, check);
}

/* Whether the scenario breaks the same check as the path. */
static bool is_true(const struct text *text, const struct model_list *models, const char *check) {
    struct text errors = {0};
    const struct scenario_options reading = {.models = models};
    struct scenario *scenario = scenario_parse(text->bytes, text->length, "explored.json", &reading, &errors);
    bool is_broken = false;
    if (scenario != NULL) {
        struct run *run =
            evaluate(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS, .stop_at_violation = true},
                     &evaluation_of_rows);
        for (uint32_t i = 0; i < run->result->check_count; i++) {
            is_broken = is_broken || (run->result->checks[i].result.verdict == VERDICT_VIOLATED &&
                                      strcmp(run->result->checks[i].name, check) == 0);
        }
        run_free(run);
    }
    scenario_free(scenario);
    text_free(&errors);
    return is_broken;
}

bool timed_path_write(struct timed_path *script, const struct model_list *models, const char *check, struct text *out) {
    static const int paces[] = {2, 10, 50};
    bool is_written = false;
    for (size_t i = 0; i < sizeof paces / sizeof paces[0] && !is_written && !script->is_beyond; i++) {
        cJSON *root = derive_tree(script->run->scenario);
        text_free(out);
        *out = (struct text){0};
        set_times(script, paces[i] * (script->longest + SIM_MILLISECOND));
        write_scenario(script, check, root);
        guesses_keep_unchanged(root, script->run->scenario->resolved);
        derive_mark_failure(root);
        json_print(root, out);
        cJSON_Delete(root);
        is_written = is_true(out, models, check);
    }
    return is_written;
}
