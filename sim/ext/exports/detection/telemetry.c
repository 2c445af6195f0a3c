#include "sim/ext/exports/detection/telemetry.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/ext/exports/detection/alarms.h"
#include "sim/trace/sampling.h"
#include "sim/trace/spans.h"

#include <cjson/cJSON.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct telemetry_hint *telemetry_add_hint(struct telemetry_report *report, const char *source) {
    struct telemetry_hint *hint = &report->hints[report->count++];
    *hint = (struct telemetry_hint){.source = source, .at = SIM_NEVER};
    return hint;
}

/* ---- The log ---- */

static void quote(const cJSON *line, const char *key, const char *separator, struct telemetry_hint *hint) {
    const char *value = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(line, key));
    if (value != NULL) {
        size_t length = strlen(hint->said);
        snprintf(hint->said + length, sizeof hint->said - length, "%s%s", separator, value);
    }
}

/* Finds the first log line after the incident began, whatever its subject. */
static void look_at_log(const struct run_log *log, struct telemetry_report *report) {
    struct telemetry_hint *hint = telemetry_add_hint(report, "log");
    snprintf(hint->watched, sizeof hint->watched, "first line");
    uint32_t i = 0;
    while (i < log->mark_count && log->marks[i].at <= report->begun) {
        i++;
    }
    cJSON *line = i < log->mark_count ? cJSON_Parse(log->text.bytes + log->marks[i].begins) : NULL;
    const char *host = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(line, "host"));
    if (host != NULL && strcmp(host, "checker") != 0) { /* checkers log after the run */
        hint->at = log->marks[i].at;
        quote(line, "host", "", hint);
        quote(line, "message", ": ", hint);
        quote(line, "reason", ", ", hint);
        quote(line, "node", ", ", hint);
    }
    cJSON_Delete(line);
}

/* ---- Traces ---- */

struct looking {
    const struct run *run;
    const struct fault_occurrence *incident;
    struct sampling sampling;
    struct telemetry_hint *head, *tail;
};

/* The longest span without children. */
static const struct span *longest_of(const struct spans *spans) {
    const struct span *longest = &spans->items[0];
    for (uint32_t i = 1; i < spans->count; i++) {
        const struct span *span = &spans->items[i];
        if (span->part != PART_COUNT &&
            (longest->part == PART_COUNT || span->until - span->from > longest->until - longest->from)) {
            longest = span;
        }
    }
    return longest;
}

static void describe(const struct spans *spans, const struct span *span, struct telemetry_hint *hint) {
    const struct span *call = &spans->items[span->parent];
    bool is_caller = span->parent != 0 && call->node == span->node; /* a caller, which waits for the called node */
    char time[32];
    units_print_duration(time, sizeof time, (double)(span->until - span->from) / 1e9);
    snprintf(hint->said, sizeof hint->said, "%s%s%s: %s, %s", span->place, is_caller ? " " : "",
             is_caller ? call->name : "", span->name, time);
}

/* A trace shows the cause if it spent most of its time where the fault struck. */
static void look_at_trace(void *context, const struct critical_path *path) {
    struct looking *looking = context;
    const struct sampling head = {.kind = SAMPLING_HEAD, .share = 0.01};
    struct telemetry_hint *hints[] = {looking->tail,
                                      sampling_keeps(&head, looking->run, path->index) ? looking->head : NULL};
    struct spans spans = spans_of(looking->run, path);
    const struct span *longest = longest_of(&spans);
    bool shows = longest->part != PART_COUNT && (fault_hits_node(looking->incident, longest->node) ||
                                                 fault_hits_node(looking->incident, longest->peer));
    for (size_t i = 0; shows && i < sizeof hints / sizeof hints[0]; i++) {
        if (hints[i] != NULL && hints[i]->at == SIM_NEVER) {
            hints[i]->at = spans.items[0].until;
            describe(&spans, longest, hints[i]);
        }
    }
    free(spans.items);
}

/* Looks at the traces that an operator would open: slow ones, and failures. */
static void look_at_traces(const struct run *run, const struct fault_occurrence *incident, sim_time slow,
                           struct telemetry_report *report) {
    const struct history *history = load_history(run->load);
    struct looking looking = {.run = run, .incident = incident, .sampling = {.kind = SAMPLING_TAIL, .slow = slow}};
    uint32_t *bad = NULL, count = 0;
    char bound[32];
    looking.head = telemetry_add_hint(report, "traces");
    looking.tail = telemetry_add_hint(report, "traces");
    snprintf(looking.head->watched, sizeof looking.head->watched, "1%% of all requests");
    snprintf(looking.tail->watched, sizeof looking.tail->watched, "requests that failed or took %s",
             units_print_duration(bound, sizeof bound, (double)slow / 1e9));
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->completed != SIM_NEVER && operation->completed > incident->start &&
            sampling_keeps(&looking.sampling, run, i)) {
            bad = memory_grow(bad, count, sizeof *bad);
            bad[count++] = i;
        }
    }
    critical_paths_each(run, bad, count, false, look_at_trace, &looking);
    free(bad);
}

/* ---- The whole ---- */

/* Later signs may come from the next fault, so they do not count. */
static void forget_later(const struct cluster *cluster, struct telemetry_report *report) {
    sim_time until = cluster_occurrence_count(cluster) > 1 ? cluster_occurrence(cluster, 1)->start : SIM_NEVER;
    for (uint32_t i = 0; i < report->count; i++) {
        struct telemetry_hint *hint = &report->hints[i];
        if (hint->at >= until) {
            hint->at = SIM_NEVER;
            hint->said[0] = '\0';
        }
    }
}

struct telemetry_report telemetry_report_of(const struct run *run, const struct scrapes *scrapes,
                                            const struct run_log *log, sim_time slow) {
    struct telemetry_report report = {0};
    if (cluster_occurrence_count(run->cluster) == 0) {
        return report;
    }
    const struct fault_occurrence *incident = cluster_occurrence(run->cluster, 0);
    report.fault = run->scenario->faults[incident->fault].name;
    report.begun = incident->start;
    alarms_of_nodes(run, scrapes, &report);
    alarms_of_clients(run, scrapes, slow, &report);
    look_at_log(log, &report);
    look_at_traces(run, incident, slow, &report);
    forget_later(run->cluster, &report);
    return report;
}

void telemetry_json(const struct telemetry_report *report, struct json_writer *json) {
    json_begin_object(json, "seen");
    json_put_string(json, "fault", report->fault);
    if (report->fault != NULL) {
        json_put_seconds(json, "at_s", report->begun);
    }
    json_begin_array_lines(json, "sights");
    for (uint32_t i = 0; report->fault != NULL && i < report->count; i++) {
        const struct telemetry_hint *hint = &report->hints[i];
        json_begin_object(json, NULL);
        json_put_string(json, "source", hint->source);
        json_put_string(json, "watched", hint->watched);
        json_put_number(json, "after_s", hint->at == SIM_NEVER ? NAN : (double)(hint->at - report->begun) / 1e9);
        json_put_string(json, "said", hint->said);
        json_end(json);
    }
    json_end(json);
    json_end(json);
}
