#include "viz/run/violation/silent_step.h"

#include "sim/evaluate/evaluate.h"
#include "viz/run/stage/stage_item.h"
#include "viz/run/violation/blame.h"

#include <assert.h>
#include <inttypes.h>

/* What a repetition of the run has seen. */
struct watch {
    struct stage_inspector inspector;
    struct run *again;
    node_id node;                 /* whose probes count; NODE_NONE: all */
    uint64_t index;               /* of the entry or slot in question */
    node_id actor;                /* of the last probe in the current event; NODE_NONE: it had none */
    bool has_applied, has_booted; /* in the current event */
    bool is_decided;              /* a node knows that the entry is */
    bool lacks_entry;             /* the node that was inspected last is past it, and does not have it */
    uint64_t log_end, gap;        /* `gap`: the first index that an append has left out; 0: none */
};

static void note_probe(void *context, const struct probe *probe) {
    struct watch *watch = context;
    if (watch->node != NODE_NONE && probe->node != watch->node) {
        return;
    }
    watch->actor = probe->node;
    watch->has_applied |= probe->kind == PROBE_APPLY;
    watch->is_decided |= (probe->kind == PROBE_DECIDE && probe->a == watch->index) ||
                         (probe->kind == PROBE_COMMIT && probe->commit.index >= watch->index);
    if (probe->kind == PROBE_LOG_RESET) {
        watch->has_booted = true;
        watch->log_end = 0;
    } else if (probe->kind == PROBE_TRUNCATE) {
        watch->log_end = probe->truncate.index - 1;
    } else if (probe->kind == PROBE_SNAPSHOT && probe->snapshot.index > watch->log_end) {
        watch->log_end = probe->snapshot.index;
    } else if (probe->kind == PROBE_APPEND) {
        watch->gap = watch->gap == 0 && probe->append.index > watch->log_end + 1 ? watch->log_end + 1 : watch->gap;
        watch->log_end = probe->append.index;
    }
}

static void look_at_cell(struct inspector *to, const struct stage_mark *mark) {
    struct watch *watch = (struct watch *)to;
    watch->lacks_entry |= mark->kind == STAGE_CELL && mark->index == watch->index && mark->colour == 0;
}

static void begin_watch(struct watch *watch, const struct run *run, node_id node, uint64_t index) {
    const struct run_options options = blame_options(run);
    struct run *again = evaluation_begin(run->scenario, &options, &evaluation_of_rows);
    *watch = (struct watch){
        .inspector = stage_inspector_of(again, look_at_cell), .again = again, .node = node, .index = index};
    watch->inspector.base.column = index;
    cluster_observe(again->cluster,
                    (struct cluster_observer){.context = watch, .probe = note_probe, .wants_steps = true});
}

/* Returns the time of the next event, after it has happened; -1: there is none up to `until`. */
static sim_time watch_event(struct watch *watch, sim_time until) {
    watch->actor = NODE_NONE;
    watch->has_applied = watch->has_booted = false;
    const bool has_happened = run_advance(watch->again, SIM_NEVER, 1) > 0; /* a limit would move the clock on */
    return has_happened && world_now(watch->again->world) <= until ? world_now(watch->again->world) : -1;
}

static bool lacks_entry(struct watch *watch, node_id node) {
    assert(cluster_is_up(watch->again->cluster, node));
    watch->lacks_entry = false;
    cluster_inspect(watch->again->cluster, node, &watch->inspector.base);
    return watch->lacks_entry;
}

bool silent_step_find_repeat(const struct run *run, const struct operation *read, struct illegal_step *step) {
    static const struct step_rule rule = {.source = "Ongaro's dissertation 6.3",
                                          .words = "a node applies a command once, however often its client sends it"};
    const struct history *history = load_history(run->load);
    const struct operation *write = history->operations;
    while (write < history->operations + history->count &&
           !(write->kind == OP_WRITE && write->key == read->key && write->value == read->result)) {
        write++;
    }
    if (write == history->operations + history->count || write->attempts < 2 || write->value == 0 ||
        read->served_by >= run->scenario->node_count) {
        return false;
    }
    struct watch watch;
    sim_time first = -1, again = -1;
    bool is_replaced = false;
    begin_watch(&watch, run, read->served_by, 0);
    for (sim_time at; (at = watch_event(&watch, read->completed)) >= 0;) {
        int64_t value;
        first = watch.has_booted ? -1 : first; /* a restart applies the log again */
        if (!watch.has_applied || !cluster_peek(watch.again->cluster, watch.node, read->key, &value)) {
            continue;
        }
        again = value == write->value && first >= 0 && is_replaced ? at : again;
        first = value == write->value && first < 0 ? at : first;
        is_replaced = value != write->value;
    }
    run_free(watch.again);
    if (again < 0 || first < 0 || first > again) {
        return false;
    }
    const char *name = cluster_name(run->cluster, read->served_by);
    blame_set_step(step, &rule, read->served_by, again,
                   phrase_of("%s writes %" PRId64 " to key %" PRIu64 " again, although a later write has replaced it",
                             name, write->value, read->key));
    blame_add_fact(step, first, phrase_of("%s writes %" PRId64 " to key %" PRIu64, name, write->value, read->key));
    blame_add_fact(step, -1, phrase_of("Its client has retried the write, so it is in the log more than once"));
    return true;
}

static bool has_bad_disk(const struct run *run, node_id node) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_harms(run->scenario->faults[it->fault].kind, HARM_DISK) && fault_hits_node(it, node)) {
            return true;
        }
    }
    return false;
}

bool silent_step_find_trim(const struct run *run, node_id node, sim_time harm, struct illegal_step *step) {
    static const struct step_rule rule = {.source = "Ongaro's dissertation 5.1",
                                          .words = "a node drops entries only when their snapshot is on disk"};
    if (has_bad_disk(run, node)) { /* that may have lost the snapshot */
        return false;
    }
    struct watch watch;
    begin_watch(&watch, run, node, 0);
    run_advance(watch.again, harm, UINT64_MAX);
    run_free(watch.again);
    const uint64_t gap = watch.gap;
    if (gap == 0) {
        return false;
    }
    sim_time dropped = -1;
    bool has_entry = false, has_restarted = false;
    begin_watch(&watch, run, node, gap);
    for (sim_time at; (at = watch_event(&watch, harm)) >= 0;) {
        has_restarted |= watch.has_booted;
        if (watch.log_end >= gap && (has_entry || watch.actor == node) && cluster_is_up(watch.again->cluster, node)) {
            const bool had_entry = has_entry && !watch.has_booted;
            has_entry = !lacks_entry(&watch, node);
            dropped = had_entry && !has_entry ? at : dropped;
            has_restarted = has_restarted && dropped != at;
        }
    }
    run_free(watch.again);
    if (dropped < 0 || !has_restarted) {
        return false;
    }
    blame_set_step(step, &rule, node, dropped,
                   phrase_of("%s drops entry %" PRIu64 " from its log, before its snapshot is on disk",
                             cluster_name(run->cluster, node), gap));
    blame_add_fact(step, -1, phrase_of("A restart will find neither the entry, nor a snapshot with it"));
    step->evidence = (struct step_evidence){.entries = {{node, gap}}, .entry_count = 1};
    return true;
}

bool silent_step_find_skip(const struct run *run, uint64_t slot, sim_time harm, struct illegal_step *step) {
    static const struct step_rule rule = {.source = "van Renesse and Altinbuken 2015",
                                          .words = "a replica applies the slots in order, and skips none"};
    struct watch watch;
    sim_time at;
    begin_watch(&watch, run, NODE_NONE, slot);
    while ((at = watch_event(&watch, harm)) >= 0 && !watch.is_decided) {
        if (watch.actor != NODE_NONE && cluster_is_up(watch.again->cluster, watch.actor) &&
            lacks_entry(&watch, watch.actor)) {
            break;
        }
    }
    run_free(watch.again);
    if (!watch.lacks_entry) {
        return false;
    }
    blame_set_step(step, &rule, watch.actor, at,
                   phrase_of("%s skips slot %" PRIu64 ", although no node has decided it",
                             cluster_name(run->cluster, watch.actor), slot));
    blame_add_fact(step, -1, phrase_of("It has no value for slot %" PRIu64 ", but treats it as decided", slot));
    step->evidence = (struct step_evidence){.entries = {{NODE_NONE, slot}}, .entry_count = 1};
    return true;
}
