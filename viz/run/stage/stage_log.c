#include "viz/run/stage/stage_log.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"

#include <stdlib.h>

enum { MOST_KEYED = 250000, MOST_MARKS = 350000 }; /* 40 MB in all */
enum { ALL_MERGES = 40000, LATER_MERGES = 32 };    /* after the first 40,000, one request in 32 keeps its merges */

static bool is_aimed_at(const struct scenario *scenario, uint64_t key) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; it->aims != NULL && i < it->besides_count; i++) {
            if (it->aims[i].is_set && it->aims[i].key == key) {
                return true;
            }
        }
    }
    return false;
}

/* The stage shows one merge at a time, so a sample is enough. */
static bool keeps_merge(struct stage_log *log, const struct stage_mark *mark) {
    if (log->merges++ < ALL_MERGES || mark->request == NULL || mark->failed != 0) {
        return true;
    }
    return mark->request->sequence % LATER_MERGES == 0 || is_aimed_at(log->inspector.run->scenario, mark->request->key);
}

static void add_mark(struct inspector *to, const struct stage_mark *mark) {
    struct stage_log *log = (struct stage_log *)to;
    const struct run *run = log->inspector.run;
    const node_id node = node_self(to->self);
    if (stage_system_of(run, node)->nodes > STAGE_MOST_NODES) {
        return;
    }
    if (mark->has_key && log->has_only_key && mark->key != log->only_key) {
        return;
    }
    if (mark->kind == STAGE_MERGE && !keeps_merge(log, mark)) {
        return;
    }
    if (log->marks.count < (mark->has_key ? MOST_KEYED : MOST_MARKS)) {
        stage_items_add(&log->marks, run, node, mark);
    } else if (mark->has_key) {
        log->is_cut_short = true;
    }
}

static void on_crash(void *context, node_id node) {
    struct stage_log *log = context;
    if (stage_system_of(log->inspector.run, node)->nodes <= STAGE_MOST_NODES) {
        log->outages = memory_grow(log->outages, log->outage_count, sizeof *log->outages);
        log->outages[log->outage_count++] =
            (struct stage_outage){world_now(log->inspector.run->world), SIM_NEVER, node};
    }
}

static void on_boot(void *context, node_id node, bool is_restart) {
    struct stage_log *log = context;
    (void)is_restart;
    for (uint32_t i = log->outage_count; i-- > 0;) {
        struct stage_outage *outage = &log->outages[i];
        if (outage->node == node && outage->until != SIM_NEVER) {
            return;
        }
        if (outage->node == node) {
            outage->until = world_now(log->inspector.run->world);
        }
    }
}

struct stage_log *stage_log_new(struct run *run) {
    struct stage_log *log = memory_new(1, sizeof *log);
    log->inspector = stage_inspector_of(run, add_mark);
    cluster_watch_stage(run->cluster, &log->inspector.base);
    cluster_observe(run->cluster, (struct cluster_observer){.context = log, .crashed = on_crash, .booted = on_boot});
    return log;
}

struct stage_log *stage_log_repeat(const struct run *run, uint64_t only_key) {
    struct run *again =
        evaluation_begin(run->scenario, &(struct run_options){.tie_salt = run->options.tie_salt}, &evaluation_of_rows);
    struct stage_log *log = stage_log_new(again);
    log->has_only_key = true;
    log->only_key = only_key;
    run_advance(again, run->ended, UINT64_MAX);
    run_free(again);
    log->inspector.run = NULL;
    return log;
}

void stage_log_free(struct stage_log *log) {
    if (log != NULL) {
        stage_items_free(&log->marks);
        free(log->outages);
        free(log);
    }
}
