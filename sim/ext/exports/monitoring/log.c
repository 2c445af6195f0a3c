#include "sim/ext/exports/monitoring/log.h"

#include "sim/base/memory.h"
#include "sim/ext/exports/monitoring/epoch.h"
#include "sim/judge/result.h"

#include <stdlib.h>
#include <time.h>

/* ---- Lines ---- */

/* RFC 3339, in UTC. */
static void add_date(struct json_writer *json, sim_time wall) {
    sim_time second = wall / SIM_SECOND - (wall % SIM_SECOND < 0);
    time_t unix_time = (time_t)(EPOCH_S + second);
    struct tm date = {0};
    gmtime_r(&unix_time, &date);
    json_put_format(json, "ts", "%04d-%02d-%02dT%02d:%02d:%02d.%09dZ", date.tm_year + 1900, date.tm_mon + 1,
                    date.tm_mday, date.tm_hour, date.tm_min, date.tm_sec, (int)(wall - second * SIM_SECOND));
}

/* Writes the fields that all lines have. */
static void begin_line(struct run_log *log, sim_time wall, const char *host, const char *level, const char *message) {
    log->marks = memory_grow(log->marks, log->mark_count, sizeof *log->marks);
    log->marks[log->mark_count++] = (struct log_mark){world_now(log->run->world), log->text.length};
    json_begin_object(&log->json, NULL);
    add_date(&log->json, wall);
    json_put_string(&log->json, "host", host);
    json_put_string(&log->json, "level", level);
    json_put_string(&log->json, "message", message);
}

static void begin_line_of(struct run_log *log, node_id endpoint, const char *level, const char *message) {
    const struct cluster *cluster = log->run->cluster;
    begin_line(log, cluster_wall(cluster, endpoint), cluster_name(cluster, endpoint), level, message);
}

/* ---- Nodes ---- */

static void on_booted(void *context, node_id node, bool is_restart) {
    struct run_log *log = context;
    (void)is_restart;     /* a process does not know whether it was restarted */
    log->leads[node] = 0; /* nor does it know whether it was leader before */
    begin_line_of(log, node, "info", "booted");
    json_end(&log->json);
}

static void on_role(struct run_log *log, node_id node, enum node_role role, uint64_t term) {
    uint64_t leads = role == ROLE_LEADER ? term + 1 : 0;
    if (leads == log->leads[node]) {
        return;
    }
    log->leads[node] = leads;
    begin_line_of(log, node, "info", leads != 0 ? "became leader" : "stepped down");
    json_put_count(&log->json, "term", term);
    json_end(&log->json);
}

static void on_probe(void *context, const struct probe *probe) {
    if (probe->kind == PROBE_ROLE) {
        on_role(context, probe->node, (enum node_role)probe->a, probe->b);
    }
}

/* ---- Clients ---- */

/* Adds the reason of a failed call, and the first node that refused or did not reply; after redirects, the last node
 * that was called. */
static void add_reason(struct run_log *log, const struct call *call, const struct reply *reply) {
    sim_time passed = world_now(log->run->world) - call->invoked;
    node_id node = call->failed;
    if (call->attempts == 0) {
        json_put_string(&log->json, "reason", "not sent");
    } else if (passed >= call->caller->policy->deadline) {
        json_put_string(&log->json, "reason", "deadline exceeded");
    } else if (node == NODE_NONE) {
        json_put_string(&log->json, "reason", "only redirects");
        node = call->asked;
    } else {
        json_put_string(&log->json, "reason", reply->status == REPLY_FAIL ? "refused" : "outcome unknown");
    }
    if (node != NODE_NONE) {
        json_put_string(&log->json, "node", cluster_name(log->run->cluster, node));
    }
}

static void on_failure(void *context, const struct call *call, const struct reply *reply) {
    struct run_log *log = context;
    begin_line_of(log, call->caller->endpoint, "warning", "request failed");
    json_put_string(&log->json, "operation", operation_name(call->request.kind));
    json_put_count(&log->json, "key", call->request.key);
    json_put_string(&log->json, "status", reply->status == REPLY_FAIL ? "failed" : "unknown");
    json_put_count(&log->json, "attempts", call->attempts);
    add_reason(log, call, reply);
    json_end(&log->json);
}

/* ---- The whole ---- */

void log_begin(struct run_log *log, struct run *run) {
    uint32_t nodes = cluster_node_count(run->cluster);
    *log = (struct run_log){.run = run, .json = {.out = &log->text}, .leads = memory_new(nodes, sizeof *log->leads)};
    for (node_id node = 0; node < nodes; node++) {
        if (cluster_is_up(run->cluster, node)) { /* it booted before the log began */
            uint64_t term;
            enum node_role role = cluster_role(run->cluster, node, &term);
            on_booted(log, node, false);
            on_role(log, node, role, term);
        }
    }
    cluster_observe(run->cluster, (struct cluster_observer){.context = log, .probe = on_probe, .booted = on_booted});
    load_on_failure(run->load, on_failure, log);
}

void log_conclude(struct run_log *log) {
    static const char *const levels[] = {
        [VERDICT_HOLDS] = "info", [VERDICT_VIOLATED] = "error", [VERDICT_INCONCLUSIVE] = "warning"};
    const struct run *run = log->run;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        enum verdict verdict = check->result.verdict;
        begin_line(log, run->ended, "checker", levels[verdict], "judged");
        json_put_string(&log->json, "check", check->label);
        json_put_string(&log->json, "verdict", verdict_name(verdict));
        json_put_count(&log->json, "looked_at", check->result.looked_at);
        json_end(&log->json);
    }
}

void log_free(struct run_log *log) {
    text_free(&log->text);
    free(log->marks);
    free(log->leads);
}
