/* A storage engine that serves clients: reads wait for pages that are not in memory, and writes wait for the log.
 *
 * A write goes to the log, is acknowledged when that is durable, and changes its page later. So readers see only
 * durable data, and a restart replays the end of the log. Not modelled: transactions over several keys, compression,
 * processor time for merges (`service` is the time of requests). */
#include "models/ext/storage/storage.h"

#include <assert.h>
#include <string.h>

/* ---- Queues ---- */

void *storage_queue_add(struct node *node, struct storage_queue *queue, size_t bytes) {
    if (queue->first + queue->count == queue->capacity && queue->first > queue->count) {
        memmove(queue->items, (char *)queue->items + queue->first * bytes, queue->count * bytes);
        queue->first = 0;
    }
    queue->items = storage_reserve(node, queue->items, queue->first + queue->count, &queue->capacity, bytes);
    return (char *)queue->items + (queue->first + queue->count++) * bytes;
}

static void queue_remove(struct storage_queue *queue) {
    queue->first++;
    queue->first = --queue->count == 0 ? 0 : queue->first;
}

static struct storage_write *write_at(const struct storage *st, uint32_t number) {
    return (struct storage_write *)st->writes.items + st->writes.first + number;
}

static struct storage_answer *answer_at(const struct storage *st, uint32_t number) {
    return (struct storage_answer *)st->answers.items + st->answers.first + number;
}

/* ---- Replies ---- */

/* Replies when all pages that the request needed are in memory. */
static void reply_after_reads(struct node *node, struct storage *st, const struct request *request,
                              struct reply reply) {
    struct storage_cost cost = storage_cost_end(node, st);
    if (request->from == NODE_NONE) {
        return;
    }
    reply.hint = NODE_NONE;
    if (request->kind == OP_READ) {
        node_probe(node, PROBE_MEASURE, STORAGE_READ_PAGES, cost.pages, 0);
        node_probe(node, PROBE_MEASURE, STORAGE_READ_MISSES, cost.misses, 0);
    }
    if (cost.wait == 0) {
        node_reply(node, request, reply);
        return;
    }
    storage_queue_add(node, &st->answers, sizeof(struct storage_answer));
    uint32_t at = st->answers.count - 1;
    for (; at > 0 && answer_at(st, at - 1)->read > cost.wait; at--) { /* reads complete in order */
        *answer_at(st, at) = *answer_at(st, at - 1);
    }
    *answer_at(st, at) = (struct storage_answer){.read = cost.wait, .request = *request, .reply = reply};
}

static void on_disk_read(struct node *node, void *state, uint64_t name) {
    struct storage *st = state;
    (void)name;
    st->read_done++;
    assert(st->read_done <= st->read_last);
    while (st->answers.count > 0 && answer_at(st, 0)->read <= st->read_done) {
        node_reply(node, &answer_at(st, 0)->request, answer_at(st, 0)->reply);
        queue_remove(&st->answers);
    }
    storage_job_on_read(node, st, st->read_done);
}

/* ---- Writes ---- */

struct log_record {
    uint64_t session, sequence, settled, key;
    int64_t value, expected;
    uint32_t kind, value_bytes;
};

static struct reply apply(struct node *node, struct storage *st, const struct request *request) {
    struct reply reply;
    st->position++;
    if (stored_state_recall(&st->clients, request, &reply)) {
        return reply;
    }
    const struct storage_row *row = request->kind != OP_WRITE ? storage_row_get(st, request->key) : NULL;
    int64_t before = row != NULL ? row->value : 0;
    struct operation_effect effect = operation_apply(request->kind, before, request->value, request->expected);
    if (request->kind == OP_APPEND) {
        node_list_append(node, before, request->value);
    }
    if (effect.writes) {
        struct storage_row changed = {request->key, effect.after, request->value_bytes, effect.after == 0};
        storage_row_put(node, st, changed);
        st->user_bytes += STORAGE_ROW_HEADER + (uint64_t)request->value_bytes;
    }
    if (request->sequence != 0) {
        struct client_session *session = node_table_add(node, &st->clients.sessions, request->session, sizeof *session);
        session_keep(node, session, request->sequence, effect.result);
        session_settle(session, request->settled);
    }
    return (struct reply){.status = REPLY_OK, .value = effect.result};
}

static void note_stall(struct node *node, struct storage *st, bool is_stalled) {
    sim_time now = node_monotonic(node);
    if (is_stalled && st->stalled_since == 0) {
        st->stalled_since = now;
    } else if (!is_stalled && st->stalled_since != 0) {
        node_probe(node, PROBE_MEASURE, STORAGE_STALL_TIME, (uint64_t)(now - st->stalled_since), 0);
        st->stalled_since = 0;
    }
}

void storage_go_on(struct node *node, struct storage *st) {
    while (st->writes.count > 0 && write_at(st, 0)->is_durable && !storage_is_stalled(st)) {
        struct storage_write write = *write_at(st, 0);
        /* Write-ahead logging: a page changes, and readers see that, only when the log has the change. */
        assert(write.has_failed != node_disk_done(node, write.ticket));
        queue_remove(&st->writes);
        reply_after_reads(node, st, &write.request,
                          write.has_failed ? (struct reply){.status = REPLY_FAIL} : apply(node, st, &write.request));
        storage_keep_order(node, st);
    }
    note_stall(node, st, st->writes.count > 0 && write_at(st, 0)->is_durable);
}

static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct storage *st = state;
    st->is_torn = st->is_torn || (failed && ticket == st->cut);
    for (uint32_t i = 0; i < st->writes.count && write_at(st, i)->ticket <= ticket; i++) {
        struct storage_write *write = write_at(st, i);
        if (!write->is_durable) {
            write->is_durable = true;
            write->has_failed = failed && write->ticket == ticket;
        }
    }
    storage_job_on_disk(node, st, ticket, failed);
    storage_go_on(node, st);
}

static void begin_write(struct node *node, struct storage *st, const struct request *request) {
    struct log_record record = {
        .session = request->session,
        .sequence = request->sequence,
        .settled = request->settled,
        .key = request->key,
        .value = request->value,
        .expected = request->expected,
        .kind = (uint32_t)request->kind,
        .value_bytes = request->value_bytes,
    };
    if (st->is_torn) { /* if this fails, so do all writes after it */
        st->cut = node_log_truncate(node, st->sound_end);
        st->is_torn = false;
    }
    node_disk_extra(node, request->value_bytes);
    disk_ticket ticket = node_log_append(node, &record, sizeof record);
    st->written += sizeof record + request->value_bytes;
    node_probe(node, PROBE_MEASURE, STORAGE_LOG_BYTES, sizeof record + request->value_bytes, 0);
    struct storage_write *write = storage_queue_add(node, &st->writes, sizeof *write);
    *write = (struct storage_write){.request = *request, .ticket = ticket};
}

void storage_write_again(struct node *node, struct storage *st, const struct storage_row *row) {
    struct request request = {.from = NODE_NONE,
                              .kind = OP_WRITE,
                              .key = row->key,
                              .value = row->value,
                              .value_bytes = storage_field_bytes(row->bytes)};
    begin_write(node, st, &request);
}

/* ---- Handlers ---- */

void storage_request(struct node *node, struct storage *st, const struct request *request) {
    struct reply reply = {.status = REPLY_OK};
    bool asks = (1u << request->kind & OPERATIONS_THAT_ASK) != 0;
    bool is_everywhere = asks || request->key >= data_key(TABLE_USERS, 0, 0);
    size_t place = is_everywhere ? st->self : node_place(request->key, st->nodes);
    if (place != st->self) {
        node_reply(node, request, (struct reply){.status = REPLY_REDIRECT, .hint = node_peer(node, place)});
    } else if (request->kind == OP_READ || asks) {
        reply = storage_answer(node, st, request);
        reply.token = st->cost.pages; /* reports the query's cost, as databases do on request */
        reply_after_reads(node, st, request, reply);
    } else if (stored_state_recall(&st->clients, request, &reply)) {
        reply_after_reads(node, st, request, reply);
    } else {
        begin_write(node, st, request);
    }
}

static void on_request(struct node *node, void *state, const struct request *request) {
    if (!storage_field_waits(node, state, request)) {
        storage_request(node, state, request);
    }
}

static void redo(struct node *node, struct storage *st) {
    for (uint64_t number = st->position; number < node_log_end(node); number++) {
        size_t bytes;
        const void *found = node_log_read(node, number, &bytes);
        struct log_record record;
        if (found == NULL || bytes != sizeof record) { /* torn by a crash, and never acknowledged */
            st->is_torn = true;
            st->sound_end = number;
            return;
        }
        memcpy(&record, found, sizeof record);
        struct request request = {
            .kind = (enum operation_kind)record.kind,
            .session = record.session,
            .sequence = record.sequence,
            .settled = record.settled,
            .key = record.key,
            .value = record.value,
            .expected = record.expected,
            .value_bytes = record.value_bytes,
        };
        apply(node, st, &request);
    }
}

static void start(struct node *node, void *state) {
    struct storage *st = state;
    st->params = node_params(node);
    st->nodes = node_count(node);
    st->self = node_index(node);
    st->fresh.is_in_memory = st->frozen.is_in_memory = true;
    if (!storage_root_load(node, st)) {
        storage_load(node, st);
    }
    redo(node, st);
    storage_cost_end(node, st); /* requests wait until these pages are read */
    storage_keep_order(node, st);
    st->user_bytes = 0;
    node_arm(node, STORAGE_TIMER_MEASURE, SIM_SECOND);
    storage_field_arm(node, st);
}

static int64_t factor(uint64_t bytes, uint64_t of) {
    return (int64_t)(bytes * 1000000 / of * 1000); /* in billionths */
}

static void measure(struct node *node, struct storage *st) {
    if (st->user_bytes > 0) {
        node_probe(node, PROBE_MEASURE, STORAGE_WRITE_FACTOR, (uint64_t)factor(st->written, st->user_bytes), 0);
    }
    if (st->live_bytes > 0) {
        uint64_t bytes = (uint64_t)(st->slot_end - st->free_slots.count) * (uint64_t)st->params->page;
        node_probe(node, PROBE_MEASURE, STORAGE_SPACE_FACTOR, (uint64_t)factor(bytes, st->live_bytes), 0);
    }
    st->written = st->user_bytes = 0;
    node_arm(node, STORAGE_TIMER_MEASURE, SIM_SECOND);
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    if (timer == STORAGE_TIMER_MEASURE) {
        measure(node, state);
    } else if (timer == STORAGE_TIMER_FIELD) {
        storage_field_begin(node, state);
    } else {
        storage_job_on_timer(node, state, timer);
    }
}

/* ---- Views ---- */

static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct storage *st = state;
    const struct storage_row *row = storage_row_find(st, key);
    *value = row != NULL ? row->value : 0;
    return node_place(key, st->nodes) == st->self;
}

static void inspect(const void *state, struct inspector *to) {
    const struct storage *st = state;
    to->number(to, "runs", st->run_count);
    to->number(to, "pages on disk", (int64_t)st->slot_end - st->free_slots.count);
    to->number(to, "pages in the cache", (int64_t)st->cached);
    to->number(to, "answers that wait for the disk", st->answers.count);
    to->number(to, "writes that wait", st->writes.count);
    to->text(to, "in the background", st->merge.is_active ? "merges runs" : st->flush.is_active ? "writes pages" : "-");
}

/* ---- Description ---- */

static const struct message_type messages[] = {{NULL, NULL}};
static const char *const timers[] = {"measure", "merge", "again", "field", NULL};
static const char *const records[] = {"root", NULL};
static const char *const promises[] = {"data", NULL};
static const struct model_metric metrics[] = {
    {"read.pages", "Pages that a read looked at."},
    {"read.misses", "Pages that a read had to get from the disk."},
    {"write.amplification.factor", "Bytes written to the disk for each byte that clients wrote, second by second."},
    {"space.amplification.factor", "Bytes on the disk for each byte of the current rows."},
    {"log.bytes", "Bytes written to the log."},
    {"flush.bytes", "Bytes written when buffered changes are flushed to disk."},
    {"merge.bytes", "Bytes written by merges of runs."},
    {"stall.time", "Time during which writes stalled because the disk could not keep up."},
    {"field.time", "Time to rewrite the table in which posts get one more field."},
    {"write_backs", "Changed pages that were written when they were evicted from a cache smaller than `buffer_pages`."},
    {NULL, NULL},
};
static const struct metric_story stories[] = {
    {STORAGE_STALL_TIME, "{node} stalls writes for up to {peak}, because its disk cannot keep up"},
    {STORAGE_FIELD_TIME, "{} to rewrite the table with the new field"},
    {0, NULL},
};

static const struct model_laws laws = {.asserted = 1u << LAW_ORDER};

const struct model storage_model = {
    .abi = SPACELIKE_ABI,
    .name = "storage",
    .summary = "a storage engine on one disk: B-tree or LSM tree, log, page cache, compaction",
    .source = "Comer, The Ubiquitous B-Tree, 1979; O'Neil and others, The Log-Structured Merge-Tree, 1996",
    .state_bytes = sizeof(struct storage),
    .params_bytes = sizeof(struct storage_params),
    .parameters = storage_parameters,
    .messages = messages,
    .timers = timers,
    .records = records,
    .claims = storage_claims,
    .boundaries = storage_boundaries,
    .laws = &laws,
    .metrics = metrics,
    .stories = stories,
    .operations =
        OPERATIONS_ON_KEYS | 1u << OP_ASK_ORDER | 1u << OP_ASK_TIMELINE | 1u << OP_ASK_FRIENDS | 1u << OP_ASK_PURCHASES,
    .promises = promises,
    .check_params = storage_check_params,
    .start = start,
    .recover = start,
    .request = on_request,
    .timer = on_timer,
    .disk_done = on_disk_done,
    .disk_read = on_disk_read,
    .inspect = inspect,
    .peek = peek,
    .has_bounds = true,
    .is_spread = true,
};
