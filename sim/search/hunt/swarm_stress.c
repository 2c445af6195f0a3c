/* The loads and faults of the profiles that stress a store: full ports, late messages, long copies, rapid restarts and
 * long idle times. The usual mix seldom reaches these, because its runs are light, small and short. */
#include "sim/format/json.h"
#include "sim/scenario/model_traits.h"
#include "sim/search/hunt/swarm_steps.h"

#include <assert.h>
#include <stdio.h>

static cJSON *part_of(const struct swarm *swarm, const char *key) {
    cJSON *part = cJSON_GetObjectItemCaseSensitive(swarm->root, key);
    assert(part != NULL);
    return part;
}

static cJSON *renew(cJSON *object, const char *key) {
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    return cJSON_AddObjectToObject(object, key);
}

static void set_amount(cJSON *object, const char *key, double amount, const char *unit) {
    char text[40];
    snprintf(text, sizeof text, "%.0f%s", swarm_round(amount), unit);
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    cJSON_AddStringToObject(object, key, text);
}

/* Clients that read and write, and keep their drawn routes, deadlines and retries. Their backlog may outlast the run,
 * so it does not judge progress. */
static cJSON *set_clients(struct swarm *swarm, struct draw *draw, int64_t clients, double rate, double keys) {
    cJSON *workload = part_of(swarm, "workload"), *mix = renew(workload, "mix");
    const double reads = swarm_chance(draw, 0.7) ? 0.5 : 0.8;
    cJSON_AddNumberToObject(mix, "read", reads);
    cJSON_AddNumberToObject(mix, "write", reads == 0.5 ? 0.5 : 0.2);
    cJSON_ReplaceItemInObjectCaseSensitive(workload, "clients", cJSON_CreateNumber((double)clients));
    set_amount(renew(workload, "arrivals"), "poisson", rate, "/s");
    cJSON_AddNumberToObject(renew(renew(workload, "keys"), "uniform"), "count", keys);
    json_set_time(workload, "until", swarm->faults_end + SIM_SECOND);
    swarm->is_overloaded = swarm->is_rare = true;
    return workload;
}

/* A transfer that takes longer than its timeout may rightly begin again forever, as with ZooKeeper's initLimit. Only
 * the main models let a transfer outlast their timeouts, so only they must converge here. */
static void set_bandwidth(struct swarm *swarm, double kbit_per_s) {
    set_amount(part_of(swarm, "network"), "bandwidth", kbit_per_s, "kbit/s");
    swarm->has_odd_value = swarm->has_odd_value || !swarm_has_main_model(swarm);
}

/* `length` is that of one occurrence. The caller adds the kind. */
static cJSON *add_repeated(cJSON *faults, const char *name, sim_time at, sim_time every, int64_t count,
                           sim_time length) {
    assert(count > 0);
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", at);
    json_set_time(fault, "every", every);
    cJSON_AddNumberToObject(fault, "count", (double)count);
    json_set_time(fault, "for", length);
    cJSON_AddItemToArray(faults, fault);
    return fault;
}

/* ---- Narrow ports ---- */

/* The load is what one node sends if it passes each written value to all others. */
void stress_draw_narrow_ports(struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "narrow ports");
    const double rate = swarm_log_uniform(&draw, 40, 120), value_bytes = swarm_log_uniform(&draw, 1000, 20000);
    const double load_kbit = rate / 2 * value_bytes * swarm->systems[0].nodes * 8 / 1000;
    const double keys = (double)draw_between(&draw, 4, 40);
    cJSON *workload = set_clients(swarm, &draw, draw_between(&draw, 4, 16), rate, keys);
    set_amount(workload, "value_size", value_bytes, "B");
    set_bandwidth(swarm, load_kbit * swarm_log_uniform(&draw, 1, 5));
    if (swarm_chance(&draw, 0.5)) {
        cJSON_AddNumberToObject(workload, "existing_keys", keys);
    }
}

/* ---- Busy endings ---- */

/* Logs grow apart quickly under such a load. Even latencies let a small loss of speed show. */
void stress_draw_busy_load(struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "busy load");
    const double rate = swarm_log_uniform(&draw, 30, 300), keys = (double)(int64_t)swarm_log_uniform(&draw, 5, 100);
    cJSON *workload = set_clients(swarm, &draw, 6, rate, keys);
    if (swarm->options->model->has_lifetimes && swarm_chance(&draw, 0.6)) {
        json_set_time(workload, "lifetime", swarm_time(&draw, 300 * swarm->scale, 3000 * swarm->scale));
    }
    cJSON *network = part_of(swarm, "network");
    cJSON *latency =
        cJSON_GetObjectItemCaseSensitive(cJSON_GetObjectItemCaseSensitive(network, "latency"), "lognormal");
    cJSON_ReplaceItemInObjectCaseSensitive(latency, "sigma", cJSON_CreateNumber(0.3));
    if (swarm_chance(&draw, 0.7)) {
        cJSON_ReplaceItemInObjectCaseSensitive(network, "loss", cJSON_CreateNumber(0));
    }
    cJSON *system = cJSON_GetObjectItemCaseSensitive(part_of(swarm, "systems"), swarm->systems[0].name);
    json_set_time(cJSON_GetObjectItemCaseSensitive(system, "disk"), "sync",
                  swarm_time(&draw, 0.5 * swarm->scale, 5 * swarm->scale));
}

/* ---- Late messages ---- */

void stress_draw_crowd(struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "crowd");
    set_clients(swarm, &draw, 32, 120, (double)draw_between(&draw, 2, 8));
    cJSON *latency = cJSON_GetObjectItemCaseSensitive(part_of(swarm, "network"), "latency");
    cJSON_ReplaceItemInObjectCaseSensitive(cJSON_GetObjectItemCaseSensitive(latency, "lognormal"), "sigma",
                                           cJSON_CreateNumber(swarm_chance(&draw, 0.5) ? 2 : 1.2));
}

/* The messages that are sent in brief moments arrive much later, but still within the storm. */
void stress_draw_late_messages(struct swarm *swarm, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "late messages");
    const double storm_ms = (double)(swarm->faults_end - SWARM_FAULTS_BEGIN) / 1e6;
    const sim_time delay = swarm_time(&draw, storm_ms / 200, storm_ms / 5);
    const sim_time every = swarm_time(&draw, storm_ms / 100, storm_ms / 20);
    const int64_t count = (swarm->faults_end - SWARM_FAULTS_BEGIN - delay) / every;
    if (swarm_is_allowed(swarm, FAULT_DEGRADE)) {
        cJSON *fault = add_repeated(faults, "late", SWARM_FAULTS_BEGIN, every, count, every / 20);
        json_set_time(cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_DEGRADE)), "delay", delay);
    }
    swarm->is_focused = swarm_chance(&draw, 0.3);
}

/* ---- Long copies ---- */

/* A node that has never been a member needs all the data. */
static void leave_last_node_out(const struct swarm *swarm) {
    const struct swarm_system *hunted = &swarm->systems[0];
    const struct traits traits = {.model = hunted->model};
    cJSON *system = cJSON_GetObjectItemCaseSensitive(part_of(swarm, "systems"), hunted->name);
    cJSON *params = cJSON_GetObjectItemCaseSensitive(system, "params");
    uint32_t left = hunted->nodes - 1;
    for (const struct model_trait *it = NULL; (it = traits_next(&traits, TRAIT_MEMBERS, it)) != NULL; left = 0) {
        cJSON_DeleteItemFromObjectCaseSensitive(params, it->parameter);
        cJSON_AddNumberToObject(params, it->parameter, left);
    }
}

/* A few keys get most operations, so that they change during a copy. */
void stress_draw_much_data(struct swarm *swarm) {
    const double bandwidth_mbit = 50;
    struct draw draw = swarm_topic(swarm, "much data");
    const double copy_s = swarm->scale * swarm_log_uniform(&draw, 0.2, 1.2);
    const double value_bytes = swarm_log_uniform(&draw, 2000, 10000);
    const double keys = swarm_round(copy_s * bandwidth_mbit * 1e6 / 8 / value_bytes);
    const double rate = swarm_log_uniform(&draw, 60, 120);
    cJSON *workload = set_clients(swarm, &draw, draw_between(&draw, 4, 12), rate, keys);
    cJSON *zipf = renew(renew(workload, "keys"), "zipf");
    cJSON_AddNumberToObject(zipf, "count", keys);
    cJSON_AddNumberToObject(zipf, "exponent", 1);
    cJSON_AddNumberToObject(workload, "existing_keys", keys);
    set_amount(workload, "value_size", value_bytes, "B");
    set_bandwidth(swarm, 1000 * bandwidth_mbit);
    if (swarm_chance(&draw, 0.85) && swarm->systems[0].nodes > 1 && !swarm_keeps_presets(swarm)) {
        leave_last_node_out(swarm);
    }
}

/* A fault strikes the node that gets the copy, or one that may send it. */
static void interrupt_copy(struct sequence *sequence, const char *receiver, sim_time after) {
    static const enum fault_kind kinds[] = {FAULT_PARTITION,  FAULT_CRASH,      FAULT_CRASH,
                                            FAULT_TORN_WRITE, FAULT_STALL_DISK, FAULT_PAUSE};
    const struct swarm *swarm = sequence->swarm;
    const enum fault_kind kind = kinds[draw_below(&sequence->draw, sizeof kinds / sizeof kinds[0])];
    char other[96];
    swarm_draw_node(swarm, &sequence->draw, other, sizeof other);
    const char *sender = swarm_has_leader(swarm) ? "leader" : other;
    const char *node = swarm_chance(&sequence->draw, 0.6) ? receiver : sender;
    if (swarm_is_allowed(swarm, kind)) {
        sequence_add_any(sequence, kind, node, after, sequence_time(sequence, 0.05, 3));
    }
}

/* The last node joins, or returns after a long absence. */
void stress_draw_copies(struct swarm *swarm, cJSON *faults) {
    struct sequence sequence = {.swarm = swarm,
                                .name = "copy",
                                .draw = swarm_topic(swarm, "copy"),
                                .unit = swarm->faults_end / SEQUENCE_UNITS_A_STORM,
                                .begins_at_once = true,
                                .is_frequent = true};
    char last[96];
    snprintf(last, sizeof last, "%s/%u", swarm->systems[0].name, swarm->systems[0].nodes);
    const bool can_join = swarm_is_allowed(swarm, FAULT_MEMBER_ADD) && swarm_is_allowed(swarm, FAULT_MEMBER_REMOVE);
    const sim_time away = sequence_time(&sequence, 1.5, 5);
    if (can_join && swarm_chance(&sequence.draw, 0.9)) {
        sequence_strike(&sequence, FAULT_MEMBER_REMOVE, last, 0, away);
        sequence_strike(&sequence, FAULT_MEMBER_ADD, last, away, sequence_time(&sequence, 6, 16));
    } else if (swarm_is_allowed(swarm, FAULT_PARTITION)) {
        sequence_cut_both_ways(&sequence, last, "all", 0, away);
    }
    sim_time after = away + sequence_time(&sequence, 0.3, 1.5);
    if (swarm_is_allowed(swarm, FAULT_PARTITION) && swarm_chance(&sequence.draw, 0.7)) {
        const sim_time length = sequence_time(&sequence, 4, 14); /* the sender gives up on the node, or moves on */
        sequence_cut_both_ways(&sequence, last, "all", after, length);
        after += length + sequence_time(&sequence, 0.3, 2);
    }
    interrupt_copy(&sequence, last, after);
    swarm->is_focused = swarm_chance(&sequence.draw, 0.7);
    sequence_finish(&sequence, faults);
}

/* ---- Rapid restarts ---- */

enum { MOST_RESTARTS = 400 };

/* About as long as an operation takes, so that most operations meet a restart. */
static sim_time time_between_restarts(const struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "time between restarts");
    const double operation_ms = swarm->operation_s > 0 ? 1e3 * swarm->operation_s : 20; /* unknown in a scenario */
    return 2 * SIM_MILLISECOND + swarm_time(&draw, operation_ms / 3, operation_ms);
}

static sim_time begin_of_restarts(const struct swarm *swarm) {
    return SWARM_FAULTS_BEGIN + (swarm->faults_end - SWARM_FAULTS_BEGIN) / 10;
}

static int64_t count_restarts(const struct swarm *swarm) {
    const int64_t fitting = (swarm->faults_end - begin_of_restarts(swarm)) / time_between_restarts(swarm);
    return fitting < MOST_RESTARTS ? fitting : MOST_RESTARTS;
}

/* Clients come only during the restarts, which keeps the history of their one key short enough to judge. */
void stress_draw_contention(struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "contention");
    const double rate = swarm_log_uniform(&draw, 0.2, 0.6) / swarm->operation_s;
    cJSON *workload = set_clients(swarm, &draw, draw_between(&draw, 3, 8), rate, 1);
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "route");
    cJSON_AddStringToObject(workload, "route", "round-robin");
    json_set_time(workload, "from", begin_of_restarts(swarm));
    json_set_time(workload, "until", begin_of_restarts(swarm) + count_restarts(swarm) * time_between_restarts(swarm));
}

/* The other nodes form two sides that only this one connects, so quorums overlap in nothing but what it remembers. */
static void make_bridge(const struct swarm *swarm, uint32_t bridge, cJSON *faults) {
    const struct swarm_system *system = &swarm->systems[0];
    const sim_time length = count_restarts(swarm) * time_between_restarts(swarm);
    cJSON *fault = add_repeated(faults, "bridge", begin_of_restarts(swarm), length, 1, length);
    cJSON *groups = cJSON_AddArrayToObject(cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_PARTITION)), "groups");
    cJSON_AddItemToArray(groups, cJSON_CreateArray());
    cJSON_AddItemToArray(groups, cJSON_CreateArray());
    for (uint32_t i = 1; i < system->nodes; i++) {
        char name[96];
        snprintf(name, sizeof name, "%s/%u", system->name, (bridge + i) % system->nodes + 1);
        cJSON_AddItemToArray(cJSON_GetArrayItem(groups, (int)(i % 2)), cJSON_CreateString(name));
    }
}

void stress_draw_restarts(struct swarm *swarm, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "restarts");
    const struct swarm_system *system = &swarm->systems[0];
    const enum fault_kind kind = swarm_is_allowed(swarm, FAULT_CRASH) ? FAULT_CRASH : FAULT_KILL_PROCESS;
    swarm->is_focused = true;
    if (!swarm_is_allowed(swarm, kind) || count_restarts(swarm) == 0) {
        return;
    }
    const uint32_t victim = (uint32_t)draw_below(&draw, system->nodes);
    char name[96];
    snprintf(name, sizeof name, "%s/%u", system->name, victim + 1);
    cJSON *fault = add_repeated(faults, "restarts", begin_of_restarts(swarm), time_between_restarts(swarm),
                                count_restarts(swarm), SIM_MILLISECOND);
    cJSON_AddStringToObject(fault, fault_kind_name(kind), name);
    if (system->nodes >= 3 && swarm_is_allowed(swarm, FAULT_PARTITION) && swarm_chance(&draw, 0.8)) {
        make_bridge(swarm, victim, faults);
    }
}

/* ---- Long idle times ---- */

/* The shortest grace that the claims allow, and a time after which each node has purged what is older. */
#define GRACE (60 * SIM_SECOND)
#define IDLE (100 * SIM_SECOND)

static void set_time(cJSON *object, const char *key, sim_time time) {
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    json_set_time(object, key, time);
}

static void add_ramp_point(cJSON *ramp, sim_time at, double factor) {
    char time[40];
    snprintf(time, sizeof time, "%lldms", (long long)(at / SIM_MILLISECOND));
    cJSON *point = cJSON_CreateArray();
    cJSON_AddItemToArray(point, cJSON_CreateString(time));
    cJSON_AddItemToArray(point, cJSON_CreateNumber(factor));
    cJSON_AddItemToArray(ramp, point);
}

/* Clients delete keys during the faults, and come back when the deletions are forgotten. Repairs have to spread each
 * deletion before that. */
void stress_draw_idle_load(struct swarm *swarm) {
    struct draw draw = swarm_topic(swarm, "idle");
    cJSON *system = cJSON_GetObjectItemCaseSensitive(part_of(swarm, "systems"), swarm->systems[0].name);
    cJSON *params = cJSON_GetObjectItemCaseSensitive(system, "params");
    set_time(params, "tombstone_grace", GRACE);
    set_time(params, "anti_entropy", swarm_time(&draw, 200, 400));
    const double rate = swarm_log_uniform(&draw, 20, 100) / swarm->scale;
    cJSON *workload = set_clients(swarm, &draw, draw_between(&draw, 2, 6), rate, swarm_round(rate));
    cJSON *mix = renew(workload, "mix");
    cJSON_AddNumberToObject(mix, "read", 0.5);
    cJSON_AddNumberToObject(mix, "write", 0.25);
    cJSON_AddNumberToObject(mix, "delete", 0.25);
    cJSON *ramp = cJSON_AddArrayToObject(cJSON_GetObjectItemCaseSensitive(workload, "arrivals"), "ramp");
    add_ramp_point(ramp, swarm->faults_end / 2, 1);
    add_ramp_point(ramp, swarm->faults_end, 0);
    add_ramp_point(ramp, swarm->faults_end + IDLE, 0);
    add_ramp_point(ramp, swarm->faults_end + IDLE + SIM_SECOND, 1);
    swarm->end += IDLE;
    set_time(workload, "until", swarm->end - swarm->quiet_period);
    set_time(swarm->root, "duration", swarm->end);
}

/* A restart brings back whatever a node has forgotten only in memory. */
void stress_draw_late_restart(struct swarm *swarm, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "late restart");
    if (swarm_is_allowed(swarm, FAULT_CRASH)) {
        char name[96];
        swarm_draw_node(swarm, &draw, name, sizeof name);
        const sim_time at = swarm->faults_end + IDLE - draw_between(&draw, 1, 20) * SIM_SECOND;
        cJSON *fault = add_repeated(faults, "late-restart", at, SIM_SECOND, 1, 10 * SIM_MILLISECOND);
        cJSON_AddStringToObject(fault, fault_kind_name(FAULT_CRASH), name);
    }
}
