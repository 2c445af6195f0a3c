/* The numbers of PACELC as a summary shows them. */
#include "sim/report/summary/pacelc_json.h"

#include "sim/check/checks.h"
#include "sim/format/json.h"
#include "sim/measure/feeds/pages.h"
#include "sim/statistics/statistics.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { MOST_PERIODS = 100 }; /* of a window, in the summary */

static double metric_in(const struct run *run, uint32_t system, const char *metric, const struct window *window) {
    double value;
    return measures_value_of(run->measures, system, metric, window, &value) ? value : NAN;
}

/* ---- Sides ---- */

static void add_operations_of_side(struct json_writer *json, const struct partition_side *side) {
    json_begin_object(json, "operations");
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        if (side->asked[kind] == 0) {
            continue;
        }
        struct estimate share = statistics_share_exact(side->served[kind], side->asked[kind], 0.95);
        json_begin_object(json, operation_name((enum operation_kind)kind));
        json_put_count(json, "asked", side->asked[kind]);
        json_put_count(json, "served", side->served[kind]);
        json_put_number(json, "availability", share.value);
        json_put_number(json, "availability_low", share.low);
        json_put_number(json, "availability_high", share.high);
        json_put_number(json, "time_share", side->is_by_time ? partition_side_share(side, (uint32_t)kind) : NAN);
        json_put_number(json, "latency_p50", side->latency_p50[kind] < 0 ? NAN : side->latency_p50[kind]);
        json_put_number(json, "latency_p99", side->latency_p99[kind] < 0 ? NAN : side->latency_p99[kind]);
        json_end(json);
    }
    json_end(json);
}

static void add_counts_of_side(struct json_writer *json, const struct partition_side *side) {
    json_put_count(json, "clients", side->clients);
    add_operations_of_side(json, side);
    json_put_count(json, "reads", side->reads);
    json_put_count(json, "stale_reads", side->stale_reads);
    json_put_number(json, "stale_share", side->reads > 0 ? (double)side->stale_reads / (double)side->reads : NAN);
}

static void add_sides(const struct run *run, const struct pacelc *pacelc, struct json_writer *json) {
    json_begin_array_lines(json, "sides");
    for (uint32_t i = 0; i < measures_side_count(run->measures); i++) {
        const struct partition_side *side = measures_side(run->measures, i);
        if (side->system != pacelc->system) {
            continue;
        }
        json_begin_object(json, NULL);
        json_begin_array(json, "nodes");
        for (uint32_t n = 0; n < side->node_count; n++) {
            json_put_string(json, NULL, cluster_name(run->cluster, side->nodes[n]));
        }
        json_end(json);
        json_put_bool(json, "lives", side->lives);
        json_put_bool(json, "by_attempts", side->is_by_attempts);
        add_counts_of_side(json, side);
        json_end(json);
    }
    json_end(json);
    json_begin_object(json, "on_no_side");
    json_put_bool(json, "lives", false);
    add_counts_of_side(json, measures_side_other(run->measures, pacelc->system));
    json_end(json);
}

/* ---- Windows ---- */

static void add_levels(struct json_writer *json, const char *key, uint32_t levels) {
    json_begin_array(json, key);
    for (int level = LEVEL_COUNT; level-- > 0;) {
        if ((levels & 1u << level) != 0) {
            json_put_string(json, NULL, level_name((enum consistency_level)level));
        }
    }
    json_end(json);
}

static void add_level(const struct pacelc_window *of, struct json_writer *json) {
    json_put_string(json, "level", of->is_judged && of->level.is_decided ? level_name(of->level.level) : NULL);
    json_put_string(json, "level_why", of->is_judged ? of->level.why : "it was not checked");
    add_levels(json, "levels_judged", of->level.judged);
    add_levels(json, "levels_held", of->level.held);
    if (of->level.open != 0) {
        add_levels(json, "levels_undecided", of->level.open);
    }
    json_put_count(json, "answers", of->level.answers);
    json_begin_object(json, "sessions");
    for (int i = 0; of->is_judged && i < SESSION_GUARANTEE_COUNT; i++) {
        json_begin_object(json, session_guarantee_name((enum session_guarantee)i));
        json_put_string(json, "verdict", verdict_name(of->level.sessions[i]));
        json_put_count(json, "violations", of->level.violations[i]);
        json_end(json);
    }
    json_end(json);
}

static void add_operations_of_window(const struct run *run, uint32_t system, const struct window *window,
                                     struct json_writer *json) {
    json_begin_object(json, "operations");
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        static const char *const keys[] = {"availability", "latency_p50", "latency_p99", "latency_p999"};
        static const char *const metrics[] = {"availability", "latency.p50", "latency.p99", "latency.p999"};
        const char *operation = operation_name((enum operation_kind)kind);
        char name[64];
        snprintf(name, sizeof name, "%s.availability", operation);
        if (isnan(metric_in(run, system, name, window)) ||
            measures_is_other_name(run->measures, system, (enum operation_kind)kind)) {
            continue;
        }
        json_begin_object(json, operation);
        for (int i = 0; i < 4; i++) {
            snprintf(name, sizeof name, "%s.%s", operation, metrics[i]);
            json_put_number(json, keys[i], metric_in(run, system, name, window));
        }
        json_end(json);
    }
    json_end(json);
}

static void add_window(const struct run *run, const struct pacelc *pacelc, int which, struct json_writer *json) {
    static const struct {
        const char *key, *metric;
    } numbers[] = {{"read_availability", "read.availability"},
                   {"write_availability", "write.availability"},
                   {"read_latency_p50", "read.latency.p50"},
                   {"write_latency_p50", "write.latency.p50"},
                   {"read_stale_share", "read.stale.share"},
                   {"staleness_p99", "read.staleness.p99"},
                   {"staleness_max", "read.staleness.max"},
                   {"versions_behind_p99", "read.versions_behind.p99"},
                   {"versions_behind_max", "read.versions_behind.max"},
                   {"writes_lost", "write.lost"},
                   {"convergence", "convergence.time"},
                   {"messages_per_op", "messages_per_op"},
                   {"cross_region_bytes_per_op", "cross_region_bytes_per_op"}};
    const struct pacelc_window *of = &pacelc->windows[which];
    sim_time length = 0;
    for (uint32_t k = 0; k < of->window->count; k++) {
        length += of->window->intervals[k].until - of->window->intervals[k].from;
    }
    json_begin_object(json, pacelc_windows[which]);
    json_put_seconds(json, "seconds", length);
    json_begin_array(json, "periods");
    for (uint32_t k = 0; k < of->window->count && k < MOST_PERIODS; k++) {
        json_begin_array(json, NULL);
        json_put_seconds(json, NULL, of->window->intervals[k].from);
        json_put_seconds(json, NULL, of->window->intervals[k].until);
        json_end(json);
    }
    json_end(json);
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        if (which == PACELC_HEALING || strcmp(numbers[i].key, "convergence") != 0) {
            json_put_number(json, numbers[i].key, metric_in(run, pacelc->system, numbers[i].metric, of->window));
        }
    }
    json_put_count(json, "reads", of->reads);
    json_put_count(json, "stale_reads", of->stale_reads);
    json_put_number(json, "stale_low", of->reads > 0 ? of->stale_low : NAN);
    json_put_number(json, "stale_high", of->reads > 0 ? of->stale_high : NAN);
    add_operations_of_window(run, pacelc->system, of->window, json);
    add_level(of, json);
    json_end(json);
}

/* ---- The label ---- */

void pacelc_put_evidence(const struct pacelc_evidence *evidence, const char *key, struct json_writer *json) {
    struct pacelc_evidence counts = *evidence;
    json_begin_object(json, key);
    json_put_number(json, "available_at", evidence->available_at);
    for (const struct pacelc_count *count = pacelc_counts; count->name != NULL; count++) {
        json_put_count(json, count->name, *pacelc_count_in(&counts, count));
    }
    json_end(json);
}

bool pacelc_read_evidence(const char *text, struct pacelc_evidence *evidence) {
    const double most = 0x1p53; /* the whole numbers that JSON keeps exactly */
    cJSON *root = cJSON_Parse(text);
    *evidence = (struct pacelc_evidence){.available_at = cJSON_GetNumberValue(json_get(root, "available_at"))};
    bool is_good = evidence->available_at >= 0 && evidence->available_at <= 1;
    for (const struct pacelc_count *count = pacelc_counts; count->name != NULL && is_good; count++) {
        const cJSON *item = json_get(root, count->name);
        const double value = item == NULL && count->is_optional ? 0 : cJSON_GetNumberValue(item);
        is_good = value >= 0 && value <= most;
        *pacelc_count_in(evidence, count) = is_good ? (uint64_t)value : 0;
    }
    cJSON_Delete(root);
    return is_good;
}

void pacelc_put_label(const struct pacelc_evidence *evidence, struct json_writer *json) {
    const struct pacelc_verdict verdict = pacelc_judge(evidence);
    json_put_string(json, "label", verdict.label);
    json_put_string(json, "under_partition", pacelc_partition_name(verdict.partition));
    json_put_string(json, "else", pacelc_else_name(verdict.otherwise));
    json_put_string(json, "under_partition_why", verdict.partition_why);
    json_put_string(json, "else_why", verdict.else_why);
    pacelc_put_evidence(evidence, "evidence", json);
}

/* ---- The whole ---- */

static void add_system(struct run *run, uint32_t system, struct json_writer *json) {
    const struct pacelc *pacelc = pacelc_with_levels(run, system);
    json_put_string(json, "system", run->scenario->systems[system].name);
    pacelc_put_label(&pacelc->evidence, json);
    json_put_number(json, "available_at", pacelc->evidence.available_at);
    json_put_number(json, "worst_availability", pacelc->worst.sides_judged > 0 ? pacelc->worst.share : NAN);
    json_put_count(json, "sides_judged", pacelc->worst.sides_judged);
    json_put_count(json, "messages_stopped", pacelc->evidence.messages_stopped);
    add_sides(run, pacelc, json);
    for (int which = 0; which < PACELC_WINDOW_COUNT; which++) {
        add_window(run, pacelc, which, json);
    }
}

void pacelc_json(struct run *run, struct json_writer *json) {
    json_begin_object_lines(json, "pacelc");
    if (run_called_system(run, 0) == UINT32_MAX) {
        json_put_null(json, "label");
        json_end(json);
        return;
    }
    add_system(run, run_called_system(run, 0), json);
    if (run_called_system(run, 1) != UINT32_MAX) {
        json_begin_array_lines(json, "others");
        for (uint32_t i = 1; run_called_system(run, i) != UINT32_MAX; i++) {
            json_begin_object_lines(json, NULL);
            add_system(run, run_called_system(run, i), json);
            json_end(json);
        }
        json_end(json);
    }
    json_end(json);
}
