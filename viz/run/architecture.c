#include "viz/run/architecture.h"

#include "sim/base/memory.h"
#include "sim/caller/node_calls.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/format_value.h"
#include "sim/load/feed_sample.h"
#include "sim/measure/evidence.h"
#include "sim/report/design/system_words.h"
#include "viz/run/additions.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LEAST_WAITING = 10 }; /* fewer calls than this may be in progress by chance */

/* ---- Counters at a given time of a run ---- */

struct architecture_reading {
    sim_time at;
    struct node_call_counts *calls; /* by system, then by dependency */
    sim_time *core_times;           /* by node */
    uint64_t *served;               /* likewise */
    struct moment_look *looks;      /* likewise */
    uint64_t *sent;                 /* messages by system; counted again from 0 after the warm-up */
    bool is_warm;
};

struct architecture_reading *architecture_read(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    uint32_t uses = 0, next = 0;
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        uses += scenario->systems[s].use_count;
    }
    struct architecture_reading *reading = memory_new(1, sizeof *reading);
    reading->at = world_now(run->world);
    reading->calls = memory_new(uses, sizeof *reading->calls);
    reading->core_times = memory_new(scenario->node_count, sizeof *reading->core_times);
    reading->served = memory_new(scenario->node_count, sizeof *reading->served);
    reading->looks = memory_new(scenario->node_count, sizeof *reading->looks);
    reading->sent = memory_new(scenario->system_count, sizeof *reading->sent);
    reading->is_warm = run->is_warm;
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        reading->sent[s] = cluster_traffic_of_systems(run->cluster)[s].messages_sent;
        for (uint32_t i = 0; i < scenario->systems[s].use_count; i++) {
            reading->calls[next++] = node_calls_counts(run->cluster, s, i);
        }
    }
    for (node_id node = 0; node < scenario->node_count; node++) {
        uint64_t term;
        reading->core_times[node] = cluster_core_time(run->cluster, node);
        reading->served[node] = cluster_served(run->cluster, node);
        reading->looks[node] = (struct moment_look){.is_up = cluster_is_up(run->cluster, node),
                                                    .is_paused = cluster_is_paused(run->cluster, node),
                                                    .role = cluster_role(run->cluster, node, &term)};
        if (scenario->systems[cluster_system_of(run->cluster, node)].nodes == 1) {
            reading->looks[node].role = ROLE_NONE; /* it leads nobody */
        }
    }
    return reading;
}

void architecture_reading_free(struct architecture_reading *reading) {
    if (reading != NULL) {
        free(reading->calls);
        free(reading->core_times);
        free(reading->served);
        free(reading->looks);
        free(reading->sent);
        free(reading);
    }
}

void architecture_add_note(struct architecture_part *part, bool is_bad, const char *value, const char *words) {
    if (part->note_count < ARCHITECTURE_MOST_NOTES) {
        struct architecture_note *note = &part->notes[part->note_count++];
        snprintf(note->text, sizeof note->text, "%s%s", value, words);
        note->is_bad = is_bad;
        note->is_about_leader = false;
    }
}

static void add_no_leader(struct architecture_part *part) {
    if (part->note_count < ARCHITECTURE_MOST_NOTES) {
        part->notes[part->note_count++] =
            (struct architecture_note){"no leader", .is_bad = true, .is_about_leader = true};
    }
}

/* ---- Calls ---- */

double architecture_seconds(const struct architecture *architecture) {
    return fact_seconds(architecture->until - architecture->from);
}

struct architecture_call *architecture_call_between(struct architecture *architecture, uint32_t from, uint32_t to) {
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        if (architecture->calls[i].from == from && architecture->calls[i].to == to) {
            return &architecture->calls[i];
        }
    }
    architecture->calls = memory_grow(architecture->calls, architecture->call_count, sizeof *architecture->calls);
    struct architecture_call *call = &architecture->calls[architecture->call_count++];
    *call = (struct architecture_call){.from = from, .to = to};
    return call;
}

static bool add_line_of_extension(struct architecture *architecture, const struct run *run, uint32_t system,
                                  uint32_t use) {
    FOR_ADDITIONS(it, picture_additions, add_line) {
        if ((*it)->add_line(architecture, run, system, use)) {
            return true;
        }
    }
    return false;
}

/* `failed` holds a number of calls until it is converted to a share. */
static void add_calls(struct architecture *architecture, uint32_t first_system, const struct run *run,
                      const struct architecture_reading *before, const struct architecture_reading *after) {
    uint32_t next = 0;
    for (uint32_t s = 0; s < run->scenario->system_count; s++) {
        const struct system_config *system = &run->scenario->systems[s];
        for (uint32_t i = 0; i < system->use_count; i++, next++) {
            const struct node_call_counts *from = &before->calls[next], *to = &after->calls[next];
            const bool is_settled = add_line_of_extension(architecture, run, s, i);
            if (!is_settled && system->uses[i].system != UINT32_MAX) {
                struct architecture_call *call =
                    architecture_call_between(architecture, first_system + s, first_system + system->uses[i].system);
                call->rate += (double)(to->calls - from->calls);
                call->failed += (double)(to->failed + to->unknown - from->failed - from->unknown);
                call->waiting += (double)to->open;
                architecture->parts[call->to].asked += (double)(to->calls - to->unasked - from->calls + from->unasked) /
                                                       architecture_seconds(architecture);
            }
        }
    }
}

/* The programs that clients call may connect to any real server. */
static void add_connections(struct architecture *architecture, uint32_t first_system) {
    const struct architecture_part *parts = architecture->parts;
    for (uint32_t from = first_system; from < architecture->part_count; from++) {
        for (uint32_t to = first_system; to < architecture->part_count; to++) {
            if (parts[to].is_server && !parts[from].is_server && strcmp(parts[from].model, parts[to].model) == 0) {
                architecture_call_between(architecture, from, to);
            }
        }
    }
}

/* Returns the total time of the successful operations, in seconds. */
static double add_operations(struct architecture_call *call, const struct architecture *architecture,
                             const struct history *history, uint32_t workload) {
    double time = 0;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked <= architecture->until; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->workload != workload || !evidence_is_asked(operation->kind) ||
            operation->completed <= architecture->from) {
            continue;
        }
        double count = feed_sample_weight(operation);
        call->begun += operation->invoked > architecture->from ? count : 0;
        if (operation->completed > architecture->until) {
            call->waiting += count;
            call->stuck += operation->invoked > architecture->from ? count : 0;
        } else {
            call->rate += count;
            call->failed += operation->outcome != OUTCOME_OK ? count : 0;
            time +=
                operation->outcome == OUTCOME_OK ? count * fact_seconds(operation->completed - operation->invoked) : 0;
        }
    }
    return time;
}

/* Notes the operations that still wait. By Little's law, `usual` operations are normally in progress. */
static void add_waiting(struct architecture_part *clients, struct architecture_call *call, double usual) {
    const bool is_unusual = call->waiting >= LEAST_WAITING && call->waiting > 3 * usual;
    call->stuck = is_unusual ? fmax(call->stuck - usual, 0) : 0;
    char value[AXIS_LABEL_BYTES];
    if (call->waiting >= LEAST_WAITING) {
        architecture_add_note(clients, is_unusual, format_value(value, sizeof value, UNIT_COUNT, call->waiting),
                              " wait");
    }
}

static bool has_operations(const struct history *history, uint32_t workload) {
    for (uint32_t i = 0; i < history->count; i++) {
        if (history->operations[i].workload == workload && evidence_is_asked(history->operations[i].kind)) {
            return true;
        }
    }
    return false;
}

/* The share of rejections among the answers that a workload has got in that time. */
static double rejected_share(const struct architecture *architecture, const struct run *run, uint32_t workload) {
    if (run->scenario->design == NULL) {
        return 0;
    }
    const struct history *history = load_history(run->load);
    double answered = 0, rejected = 0;
    for (uint32_t i = 0; i < history->count && history->operations[i].invoked <= architecture->until; i++) {
        const struct operation *it = &history->operations[i];
        if (it->workload == workload && it->kind == OP_REQUEST && it->outcome == OUTCOME_OK &&
            it->completed > architecture->from && it->completed <= architecture->until) {
            answered++;
            rejected += it->expected != 0;
        }
    }
    return answered > 0 ? rejected / answered : 0;
}

/* Clients that are idle in this part of the run keep their box, so that the others do not move. */
static void add_clients(struct architecture *architecture, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *workload = &scenario->workloads[w];
        struct architecture_call call = {.from = architecture->part_count, .to = workload->target};
        double time = add_operations(&call, architecture, load_history(run->load), w);
        if (has_operations(load_history(run->load), w)) {
            struct architecture_part *part = &architecture->parts[architecture->part_count++];
            *part = (struct architecture_part){.name = workload->name[0] != '\0' ? workload->name : "clients",
                                               .count = workload->clients,
                                               .rejected = rejected_share(architecture, run, w)};
            if (part->rejected > 0) {
                char share[AXIS_LABEL_BYTES];
                architecture_add_note(
                    part, false,
                    format_value(share, sizeof share, UNIT_SHARE, part->rejected * (1 - call.failed / call.rate)),
                    " rejected");
            }
            add_waiting(part, &call, time / architecture_seconds(architecture));
            *architecture_call_between(architecture, call.from, call.to) = call;
        }
    }
    for (uint32_t i = 0; i < architecture->call_count; i++) { /* systems come after all clients */
        architecture->calls[i].to += architecture->part_count;
    }
}

static void make_rates(struct architecture *architecture) {
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        struct architecture_call *call = &architecture->calls[i];
        call->failed = call->rate > 0 ? call->failed / call->rate : 0;
        call->rate /= architecture_seconds(architecture);
        call->begun /= architecture_seconds(architecture);
        call->stuck /= architecture_seconds(architecture);
    }
}

double architecture_succeeded(const struct architecture_call *call) {
    const double served = (1 - call->failed) * call->rate;
    if (call->stuck > 0) {
        return served / fmax(call->begun, served + call->stuck);
    }
    return call->rate > 0 ? served / call->rate : 0;
}

bool architecture_waits(const struct architecture_call *call) {
    return call->waiting >= LEAST_WAITING && call->waiting > call->rate;
}

bool architecture_fails(const struct architecture_call *call) {
    return call->failed >= 0.01;
}

static bool is_callers_fault(const struct architecture *architecture, const struct architecture_call *call) {
    const struct architecture_part *to = &architecture->parts[call->to];
    return architecture->parts[call->from].is_saturated && !to->is_saturated && to->served >= 0.9 * to->asked;
}

bool architecture_is_cause(const struct architecture *architecture, uint32_t part) {
    bool is_troubled = false;
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        const struct architecture_call *call = &architecture->calls[i];
        if (call->from == part && architecture->parts[call->to].is_server) {
            return false; /* these calls may fail unseen */
        }
        if ((call->from == part || call->to == part) && (architecture_waits(call) || architecture_fails(call)) &&
            !is_callers_fault(architecture, call)) {
            if (call->from == part) {
                return false;
            }
            is_troubled = true;
        }
    }
    return is_troubled;
}

/* ---- Key facts of a system ---- */

const char *architecture_print_share(char *text, size_t size, double share) {
    if (share >= 0.001 && share <= 0.985) {
        snprintf(text, size, "%.2g%%", share * 100);
        return text;
    }
    if (share > 0 && share < 0.001) {
        snprintf(text, size, "< 0.1%%");
        return text;
    }
    return format_value(text, size, UNIT_SHARE, share);
}

/* The most informative metrics of each model. */
static const struct {
    const char *model, *metric, *words;
    enum unit unit;
} model_notes[] = {
    {"cache", "cache.hit.share.mean", " hits", UNIT_SHARE},
    {"balancer", "balancer.servers.mean", " in service", UNIT_COUNT},
    {"queue", "queue.depth.max", " waiting at most", UNIT_COUNT},
    {"log", "log.lag.max", " behind at most", UNIT_COUNT},
    {"feed", "feed.hit.share.mean", " hits", UNIT_SHARE},
    {"lock", "lock.wait.time.p50", " wait for a lock", UNIT_SECONDS},
    {"saga", "saga.settle.time.p50", " per order", UNIT_SECONDS},
    {"outbox", "outbox.delivery.time.p50", " to deliver", UNIT_SECONDS},
    {"transactions", "transactions.wait.time.p50", " wait for a lock", UNIT_SECONDS},
};

static bool find_backlog(const struct run *run, uint32_t system, const struct window *window, double *greatest) {
    FOR_ADDITIONS(it, picture_additions, find_backlog) {
        if ((*it)->find_backlog(run, system, window, greatest)) {
            return true;
        }
    }
    return false;
}

static void add_model_note(struct architecture_part *part, const struct architecture *architecture,
                           const struct run *run, uint32_t system) {
    struct interval part_of_run = {architecture->from, architecture->until + 1};
    struct window window = {.intervals = &part_of_run, .count = 1};
    for (size_t i = 0; i < sizeof model_notes / sizeof model_notes[0]; i++) {
        double value;
        char text[AXIS_LABEL_BYTES];
        if (strcmp(model_notes[i].model, part->model) == 0 &&
            (find_backlog(run, system, &window, &value) ||
             measures_value_of(run->measures, system, model_notes[i].metric, &window, &value))) {
            bool is_share = model_notes[i].unit == UNIT_SHARE;
            architecture_add_note(part, false,
                                  is_share ? architecture_print_share(text, sizeof text, value)
                                           : format_value(text, sizeof text, model_notes[i].unit, value),
                                  model_notes[i].words);
        }
    }
}

/* For a system with service times, adds the share of time that its cores were busy. */
static void add_busy(struct architecture_part *part, const struct architecture *architecture, const struct run *run,
                     const struct architecture_reading *before, const struct architecture_reading *after) {
    double busy = 0, cores = 0;
    char text[AXIS_LABEL_BYTES];
    for (node_id node = part->first_node; node < part->first_node + part->count; node++) {
        struct queue_line line = cluster_queue_line(run->cluster, node);
        cores += line.has_service ? line.cores : 0;
        const double time = fact_seconds(after->core_times[node] - before->core_times[node]);
        busy += time;
        if (line.has_service && time / line.cores / architecture_seconds(architecture) > part->most_busy) {
            part->most_busy = time / line.cores / architecture_seconds(architecture);
            part->busiest = node;
        }
    }
    if (cores > 0) {
        double share = busy / cores / architecture_seconds(architecture);
        part->busy = share;
        part->is_saturated = share >= 0.95;
        architecture_add_note(part, part->is_saturated, architecture_print_share(text, sizeof text, share), " busy");
    }
}

static bool has_leader(const struct architecture_part *part) {
    bool is_led = false;
    for (uint32_t i = 0; i < part->count; i++) {
        is_led = is_led || (part->looks[i].is_up && part->looks[i].role == ROLE_LEADER);
    }
    return is_led;
}

/* If the warm-up ends between the readings, uses the time after it, or else the time before the first reading. */
static double sent_rate(const struct scenario *scenario, uint32_t system, const struct architecture_reading *before,
                        const struct architecture_reading *after) {
    if (before->is_warm == after->is_warm) {
        return (double)(after->sent[system] - before->sent[system]) / fact_seconds(after->at - before->at);
    }
    sim_time since = after->at - scenario->warmup;
    return since > 0        ? (double)after->sent[system] / fact_seconds(since)
           : before->at > 0 ? (double)before->sent[system] / fact_seconds(before->at)
                            : 0;
}

static void add_systems(struct architecture *architecture, const struct run *run,
                        const struct architecture_reading *before, const struct architecture_reading *after) {
    struct phrase *kinds = system_kind_words(run->scenario);
    for (uint32_t s = 0; s < run->scenario->system_count; s++) {
        const struct system_config *system = &run->scenario->systems[s];
        struct architecture_part *part = &architecture->parts[architecture->part_count++];
        uint64_t served = 0;
        for (uint32_t i = 0; i < system->nodes; i++) {
            served += after->served[system->first_node + i] - before->served[system->first_node + i];
        }
        *part = (struct architecture_part){.name = system->name,
                                           .model = system->model->name,
                                           .looks = &architecture->looks[system->first_node],
                                           .first_node = system->first_node,
                                           .count = system->nodes,
                                           .served = (double)served / architecture_seconds(architecture)};
        snprintf(part->kind, sizeof part->kind, "%.63s", kinds[s].text);
        if (fact_is_real_server(run->scenario, s)) {
            part->is_server = true;
            part->served = sent_rate(run->scenario, s, before, after);
            architecture_add_note(part, false, "messages sent", "");
        }
        if (system->model->has_leader && system->nodes > 1 && !has_leader(part)) {
            add_no_leader(part);
        }
        if (run->ended > 0) {
            add_model_note(part, architecture, run, s);
        }
        add_busy(part, architecture, run, before, after);
    }
    free(kinds);
}

/* ---- Building the architecture ---- */

struct architecture *architecture_between(const struct run *run, const struct architecture_reading *before,
                                          const struct architecture_reading *after) {
    const struct scenario *scenario = run->scenario;
    struct architecture *architecture = memory_new(1, sizeof *architecture);
    architecture->from = before->at;
    architecture->until = after->at;
    architecture->is_moment = true;
    architecture->parts =
        memory_new((size_t)scenario->workload_count + scenario->system_count, sizeof *architecture->parts);
    architecture->looks = memory_new(scenario->node_count, sizeof *architecture->looks);
    memcpy(architecture->looks, after->looks, scenario->node_count * sizeof *architecture->looks);
    add_clients(architecture, run);
    uint32_t first_system = architecture->part_count;
    add_systems(architecture, run, before, after);
    add_calls(architecture, first_system, run, before, after);
    add_connections(architecture, first_system);
    make_rates(architecture);
    FOR_ADDITIONS(it, picture_additions, finish_architecture) {
        (*it)->finish_architecture(architecture, run);
    }
    return architecture;
}

struct architecture *architecture_of_run(const struct run *run, sim_time moment) {
    sim_time until = run->ended, from = run->scenario->warmup < run->ended ? run->scenario->warmup : 0;
    if (moment >= 0) {
        sim_time least = SIM_SECOND < run->ended ? SIM_SECOND : run->ended;
        /* Rates over a second in which the clients began would be too low, so their first full second stands for it. */
        const struct history *history = load_history(run->load);
        const sim_time first = history->count > 0 ? history->operations[0].invoked : 0;
        const sim_time full = (moment >= first && first >= least ? first : 0) + least;
        until = moment < full ? full : moment;
        until = until < run->ended ? until : run->ended;
        from = until - least;
    }
    struct run_options options = {.tie_salt = run->options.tie_salt,
                                  .progress = run->options.progress,
                                  .progress_context = run->options.progress_context};
    struct run *again = evaluation_begin(run->scenario, &options, &evaluation_of_rows);
    run_until(again, from);
    struct architecture_reading *before = architecture_read(again);
    if (until < run->ended) {
        run_until(again, until);
    }
    struct architecture_reading *after = architecture_read(until < run->ended ? again : run);
    struct architecture *architecture = architecture_between(run, before, after);
    architecture->is_moment = moment >= 0;
    architecture_reading_free(before);
    architecture_reading_free(after);
    run_free(again);
    return architecture;
}

struct architecture *architecture_with_nodes(const struct architecture *architecture, const struct facts *facts,
                                             const struct moment *moment) {
    struct architecture *copy = memory_new(1, sizeof *copy);
    *copy = *architecture;
    copy->parts = memory_new(copy->part_count, sizeof *copy->parts);
    copy->calls = memory_new(copy->call_count, sizeof *copy->calls);
    copy->looks = memory_new(moment->node_count, sizeof *copy->looks);
    for (uint32_t i = 0; i < copy->call_count; i++) {
        copy->calls[i] = architecture->calls[i];
    }
    for (uint32_t i = 0; i < moment->node_count; i++) {
        copy->looks[i] = moment->nodes[i].look;
    }
    for (uint32_t i = 0; i < copy->part_count; i++) {
        const struct architecture_part *from = &architecture->parts[i];
        struct architecture_part *part = &copy->parts[i];
        *part = *from;
        if (part->model == NULL) {
            continue;
        }
        part->looks = &copy->looks[part->first_node];
        part->note_count = 0;
        if (facts->has_leader[facts->nodes[part->first_node].system] && !has_leader(part)) {
            add_no_leader(part);
        }
        for (uint32_t k = 0; k < from->note_count; k++) {
            if (!from->notes[k].is_about_leader) {
                architecture_add_note(part, from->notes[k].is_bad, from->notes[k].text, "");
            }
        }
    }
    return copy;
}

void architecture_free(struct architecture *architecture) {
    if (architecture != NULL) {
        free(architecture->parts);
        free(architecture->calls);
        free(architecture->looks);
        free(architecture);
    }
}
