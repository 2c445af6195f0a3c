#include "sim/trace/spans.h"

#include "sim/base/memory.h"
#include "sim/trace/additions.h"

#include <stdio.h>
#include <string.h>

const char *const span_status_names[] = {
    [SPAN_OPEN] = "open",       [SPAN_OK] = "ok",
    [SPAN_FAILED] = "failed",   [SPAN_REDIRECTED] = "redirected",
    [SPAN_UNKNOWN] = "unknown", [SPAN_UNANSWERED] = "unanswered",
    [SPAN_CRASHED] = "crashed",
};

const char *span_category(const struct span *span) {
    static const char *const roles[] = {[SPAN_OF_PATH] = "call",
                                        [SPAN_OF_ENDPOINT] = "endpoint",
                                        [SPAN_OF_CONSUMER] = "consumer",
                                        [SPAN_OF_STEP] = "step"};
    return span->part == PART_COUNT ? roles[span->role] : part_names[span->part];
}

struct growing {
    const struct cluster *cluster;
    struct spans spans;
    uint32_t top;  /* the innermost call in progress */
    uint32_t base; /* the span to which the present path belongs: the operation, or the parent of a side call */
    uint32_t side_call;
};

static struct span *add(struct growing *growing, struct span span) {
    struct spans *spans = &growing->spans;
    span.place = cluster_name(growing->cluster, span.node);
    span.side_call = span.lane = growing->side_call;
    span.parent = spans->count == 0 ? UINT32_MAX : growing->top;
    span.depth = spans->count == 0 ? 0 : spans->items[growing->top].depth + 1;
    spans->items = memory_grow(spans->items, spans->count, sizeof *spans->items);
    spans->items[spans->count++] = span;
    return &spans->items[spans->count - 1];
}

/* ---- Calls ---- */

static void begin_call(struct growing *growing, sim_time at, node_id node, node_id peer) {
    struct span *call =
        add(growing, (struct span){.part = PART_COUNT, .from = at, .until = at, .node = node, .peer = peer});
    snprintf(call->name, sizeof call->name, "asks %s", cluster_name(growing->cluster, peer));
    growing->top = growing->spans.count - 1;
}

/* Ends the innermost call of `node`, and the unanswered calls within it. */
static void end_call(struct growing *growing, sim_time at, node_id node, enum span_status status) {
    uint32_t ended = growing->top;
    while (ended != growing->base && growing->spans.items[ended].node != node) {
        ended = growing->spans.items[ended].parent;
    }
    while (ended != growing->base && growing->top >= ended) {
        struct span *call = &growing->spans.items[growing->top];
        call->until = at;
        call->status = growing->top == ended ? status : SPAN_UNANSWERED;
        growing->top = call->parent;
    }
}

static enum span_status status_of(int reply) {
    switch (reply) {
    case REPLY_OK:
        return SPAN_OK;
    case REPLY_FAIL:
        return SPAN_FAILED;
    case REPLY_REDIRECT:
        return SPAN_REDIRECTED;
    default:
        return SPAN_UNKNOWN;
    }
}

/* ---- Segments ---- */

static void name_segment(const struct cluster *cluster, const struct path_segment *segment, char *name, size_t size) {
    const char *about = segment->name != NULL ? segment->name : "";
    const char *space = segment->name != NULL ? " " : "";
    if (segment->reason != NULL) {
        snprintf(name, size, "waits for %s", segment->reason);
        return;
    }
    switch (segment->part) {
    case PART_NETWORK:
        snprintf(name, size, "%s to %s", segment->name != NULL ? segment->name : "message",
                 cluster_name(cluster, segment->peer));
        break;
    case PART_CORE:
        snprintf(name, size, "%s%swaits for a core", about, space);
        break;
    case PART_SERVICE:
        snprintf(name, size, "%s%sin service", about, space);
        break;
    case PART_DISK:
        snprintf(name, size, "%s", segment->name != NULL ? about : "disk");
        break;
    case PART_BATCH:
        snprintf(name, size, segment->name != NULL ? "waits for the timer %s" : "waits for other work", about);
        break;
    case PART_LEADER:
        snprintf(name, size, "waits for a leader");
        break;
    case PART_RETRY:
        snprintf(name, size, segment->peer != NODE_NONE ? "no answer" : "waits before it tries again");
        break;
    default:
        snprintf(name, size, "waits for a connection");
        break;
    }
}

static void add_segment(struct growing *growing, const struct path_segment *segment) {
    if (segment->until == segment->from) {
        return;
    }
    struct span *span = add(growing, (struct span){.part = segment->part,
                                                   .from = segment->from,
                                                   .until = segment->until,
                                                   .node = segment->node,
                                                   .peer = segment->peer});
    name_segment(growing->cluster, segment, span->name, sizeof span->name);
}

static void add_step(struct growing *growing, const struct path_segment *segment) {
    bool is_message = segment->part == PART_NETWORK && segment->name != NULL;
    if (is_message && strcmp(segment->name, "request") == 0) {
        begin_call(growing, segment->from, segment->node, segment->peer);
    }
    if (segment->part == PART_RETRY) { /* the previous attempt got no reply */
        end_call(growing, segment->from, segment->node, SPAN_UNANSWERED);
    }
    if (segment->part == PART_RETRY && segment->peer != NODE_NONE) {
        begin_call(growing, segment->from, segment->node, segment->peer);
        add_segment(growing, segment);
        end_call(growing, segment->until, segment->node, SPAN_UNANSWERED);
        return;
    }
    add_segment(growing, segment);
    if (is_message && strcmp(segment->name, "reply") == 0) {
        end_call(growing, segment->until, segment->peer, status_of(segment->status));
    }
}

/* Calls that are still open at the end of the path got no reply. */
static void add_path(struct growing *growing, const struct path_segments *segments, uint32_t parent, sim_time until) {
    growing->top = growing->base = parent;
    for (uint32_t i = 0; i < segments->count; i++) {
        add_step(growing, &segments->items[i]);
    }
    while (growing->top != parent) {
        struct span *call = &growing->spans.items[growing->top];
        call->until = until;
        call->status = SPAN_UNANSWERED;
        growing->top = call->parent;
    }
}

/* Whether `node` handles the call of this span. Any node of the called system may do a part of it. */
static bool is_handled_by(const struct cluster *cluster, const struct span *span, node_id node) {
    if (span->peer == NODE_NONE) { /* the operation itself */
        return span->node == node;
    }
    return node < cluster_node_count(cluster) &&
           cluster_system_of(cluster, span->peer) == cluster_system_of(cluster, node);
}

/* An attempt that timed out on the critical path already has its span, even if a reply arrived later. */
static bool is_late_reply(const struct spans *spans, const struct side_call *call, sim_time replied) {
    const struct path_segment *request = call->segments.items, *last = &request[call->segments.count - 1];
    while (request < last && request->part != PART_NETWORK) {
        request++;
    }
    for (uint32_t i = 1; i < spans->count; i++) {
        const struct span *span = &spans->items[i];
        if (span->status == SPAN_UNANSWERED && span->node == call->caller && span->peer == request->peer &&
            span->from == request->from && span->until <= replied) {
            return true;
        }
    }
    return false;
}

/* A side call belongs to the request that its caller was handling all that time. If there is no such request, the call
 * is left out. */
static void add_side_call(struct growing *growing, const struct side_call *call) {
    sim_time from = call->segments.items[0].from, until = call->segments.items[call->segments.count - 1].until;
    if (is_late_reply(&growing->spans, call, until)) {
        return;
    }
    for (uint32_t i = growing->spans.count; i-- > 0;) {
        const struct span *span = &growing->spans.items[i];
        if (span->part == PART_COUNT && span->from <= from && until <= span->until &&
            is_handled_by(growing->cluster, span, call->caller)) {
            growing->side_call++;
            add_path(growing, &call->segments, i, until);
            return;
        }
    }
}

struct spans spans_of(const struct run *run, const struct critical_path *path) {
    static const enum span_status outcomes[] = {
        [OUTCOME_OK] = SPAN_OK, [OUTCOME_FAIL] = SPAN_FAILED, [OUTCOME_INFO] = SPAN_UNKNOWN};
    const struct operation *operation = &load_history(run->load)->operations[path->index];
    bool is_to_endpoint = run->scenario->workloads[operation->workload].kind == WORKLOAD_API;
    struct growing growing = {.cluster = run->cluster, .spans.index = path->index};
    struct span *whole = add(&growing, (struct span){.part = PART_COUNT,
                                                     .status = outcomes[operation->outcome],
                                                     .from = operation->invoked,
                                                     .until = operation->completed,
                                                     .node = run->scenario->node_count + operation->process,
                                                     .peer = NODE_NONE});
    snprintf(whole->name, sizeof whole->name, "%s",
             is_to_endpoint ? run->scenario->services.endpoints[operation->offset - 1]
                            : operation_name((enum operation_kind)operation->kind));
    add_path(&growing, &path->segments, 0, operation->completed);
    for (uint32_t i = 0; i < path->side_calls.count; i++) {
        add_side_call(&growing, &path->side_calls.items[i]);
    }
    if (path->work != NULL) {
        trace_additions[0]->add_spans(run, path->work, &growing.spans);
    }
    return growing.spans;
}
