#include "sim/ext/models/check/isolation.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/ext/models/transaction/anomaly.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NO_PROCESS = UINT32_MAX };

struct moment {
    sim_time at;
    uint32_t operation;
    bool is_end;
};

/* Assigns operations to processes that are free; each client has a list of them. */
struct processes {
    uint32_t *free_of; /* by client: the first free process, or NO_PROCESS */
    uint32_t *next;    /* by process: the next free one */
    uint32_t *of;      /* by operation: its process */
    uint32_t count;
};

enum word { TYPE, PROCESS, FUNCTION, VALUE, TXN, INVOKE, OK, FAIL, INFO, READ, WRITE, APPEND, RANGE, WORD_COUNT };

/* Makes the data that a reader would make of the history's text. */
struct writer {
    const struct cluster *cluster;
    const struct history *history;
    struct document *document;
    struct text *out;    /* gets each event as a line; NULL: the document keeps the events */
    bool has_rows;       /* values are single written values, not lists */
    bool doubts_retries; /* a transaction with several attempts is written as one whose outcome is unknown */
    value_id words[WORD_COUNT];
    uint32_t line;       /* number of the event, from 1 */
    struct datum *stack; /* finished events, and then the elements of the lists that are open */
    uint32_t count, capacity;
    int64_t *elements; /* elements of a list, the last one first */
    uint32_t element_capacity;
};

/* At the same instant, beginnings sort before ends, because it is unknown whether a transaction saw another that ended
 * at that instant. */
static int compare_events(const void *left, const void *right) {
    const struct moment *a = left, *b = right;
    int order = compare_then(compare_signed(a->at, b->at), compare_unsigned(a->is_end, b->is_end));
    return compare_then(order, compare_unsigned(a->operation, b->operation));
}

static struct moment *list_events(const struct history *history, uint16_t workload, uint32_t *count) {
    struct moment *events = memory_new(2 * (size_t)history->count + 1, sizeof *events);
    *count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->workload == workload && operation->kind == OP_TRANSACTION) {
            events[(*count)++] = (struct moment){operation->invoked, i, false};
            events[(*count)++] = (struct moment){operation->completed, i, true};
        }
    }
    qsort(events, *count, sizeof *events, compare_events);
    return events;
}

static uint32_t begin(struct processes *processes, const struct history *history, uint32_t operation) {
    uint32_t client = history->operations[operation].process, process = processes->free_of[client];
    if (process == NO_PROCESS) {
        process = processes->count++;
    } else {
        processes->free_of[client] = processes->next[process];
    }
    processes->of[operation] = process;
    return process;
}

/* As in Jepsen, a process that does not know the outcome of its transaction does nothing more. */
static uint32_t end(struct processes *processes, const struct history *history, uint32_t operation) {
    const struct operation *ended = &history->operations[operation];
    uint32_t process = processes->of[operation];
    if (ended->outcome != OUTCOME_INFO) {
        processes->next[process] = processes->free_of[ended->process];
        processes->free_of[ended->process] = process;
    }
    return process;
}

static void push(struct writer *writer, struct datum datum) {
    if (writer->count == writer->capacity) {
        writer->stack = memory_reserve(writer->stack, writer->count, &writer->capacity, sizeof *writer->stack);
    }
    datum.line = writer->line;
    datum.column = 1;
    writer->stack[writer->count++] = datum;
}

static void push_value(struct writer *writer, value_id value) {
    push(writer, (struct datum){.value = value});
}

static void push_integer(struct writer *writer, int64_t integer) {
    push_value(writer, values_add_integer(&writer->document->values, integer));
}

static void push_key(struct writer *writer, uint64_t key) {
    if (key <= INT64_MAX) {
        push_integer(writer, (int64_t)key);
        return;
    }
    char text[TEXT_INTEGER_BYTES];
    size_t length = text_write_unsigned(text, key);
    push_value(writer, values_add(&writer->document->values, VALUE_KIND_NUMBER, text, length));
}

/* Replaces the stack's data from `first` on by a list or map of them. */
static void enclose(struct writer *writer, uint32_t first, enum datum_kind kind) {
    assert(first <= writer->count);
    struct datum whole = {.kind = kind, .count = writer->count - first};
    whole.first = document_add(writer->document, writer->stack + first, whole.count);
    writer->count = first;
    push(writer, whole);
}

static void write_list(struct writer *writer, int64_t list) {
    uint32_t count = 0, first = writer->count;
    int64_t element;
    while (cluster_list(writer->cluster, list, &list, &element)) {
        writer->elements = memory_reserve(writer->elements, count, &writer->element_capacity, sizeof *writer->elements);
        writer->elements[count++] = element;
    }
    while (count > 0) {
        push_integer(writer, writer->elements[--count]);
    }
    enclose(writer, first, DATUM_LIST);
}

/* A client that found the last row of a range knows that row, and that there was none after it. */
static void write_range(struct writer *writer, const struct operation_part *asked, const struct operation_part *done) {
    bool has_row = done != NULL && done->value != 0;
    uint32_t bounds = writer->count, rows = bounds + 1;
    if (has_row) {
        push_integer(writer, done->value);
    } else {
        push_key(writer, (uint64_t)asked->expected + 1);
    }
    push_key(writer, asked->key - 1);
    enclose(writer, bounds, DATUM_LIST);
    if (done == NULL) {
        push_value(writer, VALUE_NIL);
        return;
    }
    if (has_row) {
        push_integer(writer, done->value);
        push_integer(writer, done->expected);
        enclose(writer, rows, DATUM_LIST);
    }
    enclose(writer, rows, DATUM_LIST);
}

static void write_part(struct writer *writer, const struct operation_part *asked, const struct operation_part *done) {
    static const enum word names[] = {[OP_READ] = READ, [OP_WRITE] = WRITE, [OP_APPEND] = APPEND, [OP_LOWER] = RANGE};
    push_value(writer, writer->words[names[asked->kind]]);
    if (asked->kind == OP_LOWER) {
        write_range(writer, asked, done);
        return;
    }
    push_key(writer, asked->key);
    if (asked->kind != OP_READ) {
        push_integer(writer, asked->value);
    } else if (done != NULL && !writer->has_rows) {
        write_list(writer, done->value);
    } else if (done != NULL && done->value != 0) {
        push_integer(writer, done->value);
    } else {
        push_value(writer, VALUE_NIL);
    }
}

static void write_parts(struct writer *writer, const struct operation *operation, bool is_done) {
    uint32_t count, done_count = 0, first = writer->count;
    const struct operation_part *asked = cluster_parts(writer->cluster, operation->value, &count);
    const struct operation_part *done = is_done ? cluster_parts(writer->cluster, operation->result, &done_count) : NULL;
    count = is_done && done_count < count ? done_count : count; /* operations without a result were not done */
    for (uint32_t i = 0; i < count; i++) {
        write_part(writer, &asked[i], is_done ? &done[i] : NULL);
        enclose(writer, first + i, DATUM_LIST);
    }
    enclose(writer, first, DATUM_LIST);
}

static void write_event(struct writer *writer, const struct moment *event, uint32_t process) {
    static const enum word ends[] = {[OUTCOME_OK] = OK, [OUTCOME_FAIL] = FAIL, [OUTCOME_INFO] = INFO};
    const struct operation *operation = &writer->history->operations[event->operation];
    bool is_doubted = writer->doubts_retries && operation->attempts > 1 && operation->outcome == OUTCOME_OK;
    enum outcome outcome = is_doubted ? OUTCOME_INFO : (enum outcome)operation->outcome;
    value_id type = writer->words[event->is_end ? ends[outcome] : INVOKE];
    uint32_t first = writer->count;
    writer->line++;
    push_value(writer, writer->words[TYPE]);
    push_value(writer, type);
    push_value(writer, writer->words[PROCESS]);
    push_integer(writer, process);
    push_value(writer, writer->words[FUNCTION]);
    push_value(writer, writer->words[TXN]);
    push_value(writer, writer->words[VALUE]);
    write_parts(writer, operation, event->is_end && outcome == OUTCOME_OK);
    if (writer->out == NULL) {
        enclose(writer, first, DATUM_MAP);
        return;
    }
    text_add(writer->out, "{:type :%s, :process %u, :f :txn, :value ", values_text(&writer->document->values, type),
             process);
    datum_write(writer->document, &writer->stack[writer->count - 1], writer->out);
    text_add(writer->out, ", :time %" PRId64 "}\n", event->at);
    writer->count = writer->document->count = 0;
}

/* Whether any client wrote rows or read a range. A workload that only reads single keys finds nothing in either
 * format. */
static bool has_rows(const struct cluster *cluster, const struct history *history, uint16_t workload) {
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        bool is_own = operation->workload == workload && operation->kind == OP_TRANSACTION;
        uint32_t count = 0;
        const struct operation_part *parts = is_own ? cluster_parts(cluster, operation->value, &count) : NULL;
        for (uint32_t k = 0; k < count; k++) {
            if (parts[k].kind != OP_READ) {
                return parts[k].kind != OP_APPEND;
            }
        }
    }
    return false;
}

/* Starts `document`, which the caller frees. */
static void write_history(const struct cluster *cluster, const struct history *history, uint16_t workload,
                          bool doubts_retries, struct document *document, struct text *out) {
    static const char *const words[WORD_COUNT] = {
        [TYPE] = "type",     [PROCESS] = "process", [FUNCTION] = "f", [VALUE] = "value", [TXN] = "txn",
        [INVOKE] = "invoke", [OK] = "ok",           [FAIL] = "fail",  [INFO] = "info",   [READ] = "r",
        [WRITE] = "w",       [APPEND] = "append",   [RANGE] = "range"};
    struct writer writer = {.cluster = cluster,
                            .history = history,
                            .document = document,
                            .out = out,
                            .has_rows = has_rows(cluster, history, workload),
                            .doubts_retries = doubts_retries};
    document_init(document);
    for (int i = 0; i < WORD_COUNT; i++) {
        writer.words[i] = values_add(&document->values, VALUE_KIND_KEYWORD, words[i], strlen(words[i]));
    }
    uint32_t count, clients = 0;
    struct moment *events = list_events(history, workload, &count);
    for (uint32_t i = 0; i < history->count; i++) {
        clients = history->operations[i].process >= clients ? history->operations[i].process + 1 : clients;
    }
    struct processes processes = {.free_of = memory_new((size_t)clients + 1, sizeof(uint32_t)),
                                  .next = memory_new((size_t)history->count + 1, sizeof(uint32_t)),
                                  .of = memory_new((size_t)history->count + 1, sizeof(uint32_t))};
    for (uint32_t i = 0; i < clients; i++) {
        processes.free_of[i] = NO_PROCESS;
    }
    for (uint32_t i = 0; i < count && events[i].at != SIM_NEVER; i++) {
        uint32_t process = (events[i].is_end ? end : begin)(&processes, history, events[i].operation);
        write_event(&writer, &events[i], process);
    }
    document->root_count = writer.count;
    document->first = document_add(document, writer.stack, writer.count);
    free(writer.stack);
    free(writer.elements);
    free(processes.free_of);
    free(processes.next);
    free(processes.of);
    free(events);
}

void isolation_write(const struct cluster *cluster, const struct history *history, uint16_t workload,
                     struct text *out) {
    struct document document;
    write_history(cluster, history, workload, false, &document, out);
    document_free(&document);
}

/* Describes the first anomaly, and names the others. */
static void describe_anomaly(const struct judgement *judgement, struct check_result *result) {
    const struct history_finding *finding = &judgement->findings[0];
    struct text meaning = {0}, others = {0};
    bool has_words = anomaly_explain(finding->name, &meaning);
    for (uint32_t i = 1; i < judgement->finding_count; i++) {
        text_add(&others, "%s%s (%" PRIu64 ")", i == 1 ? "So did " : ", ", judgement->findings[i].name,
                 judgement->findings[i].count);
    }
    snprintf(result->detail, sizeof result->detail, "%s happened %" PRIu64 " time%s; %s forbids it%s%s.\n%s%s%s",
             finding->name, finding->count, finding->count == 1 ? "" : "s", finding->breaks, has_words ? ": " : "",
             has_words ? meaning.bytes : "", others.length > 0 ? others.bytes : "", others.length > 0 ? ".\n" : "",
             finding->example.bytes != NULL ? finding->example.bytes : "");
    text_free(&meaning);
    text_free(&others);
}

/* The transaction that ended last comes first, because it has completed the anomaly. */
static void name_transactions(const struct history *history, uint16_t workload, const struct history_finding *finding,
                              struct check_result *result) {
    uint32_t count;
    struct moment *events = list_events(history, workload, &count);
    const struct operation *named[VERDICT_EVENTS], *last = NULL;
    for (uint32_t i = 0; i < finding->invocation_count; i++) {
        assert(finding->invocations[i] >= 1 && finding->invocations[i] <= count);
        named[i] = &history->operations[events[finding->invocations[i] - 1].operation];
        if (named[i]->outcome == OUTCOME_OK && (last == NULL || named[i]->completed > last->completed)) {
            last = named[i];
        }
    }
    if (last != NULL) {
        verdict_name_reply(result, last);
    }
    for (uint32_t i = 0; i < finding->invocation_count; i++) {
        verdict_name_reply(result, named[i]);
    }
    result->key_count = 0; /* a transaction's own `key` is none of the anomaly's */
    for (uint32_t i = 0; i < finding->key_count; i++) {
        verdict_name_key(result, (uint64_t)finding->keys[i]);
    }
    free(events);
}

bool isolation_judge(const struct cluster *cluster, const struct history *history, uint16_t workload,
                     enum judge_level level, struct judgement *judgement, struct text *problem) {
    struct judge_options options = {
        .model = has_rows(cluster, history, workload) ? JUDGE_RW_REGISTER : JUDGE_LIST_APPEND, .level = level};
    struct recorded recorded = {0};
    struct read_error error = {0};
    /* A dirty read may show an attempt that was rolled back. That says nothing about the order of the one that
     * committed. */
    write_history(cluster, history, workload, level == LEVEL_READ_UNCOMMITTED, &recorded.document, NULL);
    bool is_empty = recorded.document.root_count == 0;
    bool is_judged =
        !is_empty && recorded_read_events(&recorded, &error) && judge(&recorded, &options, judgement, &error);
    if (is_empty) {
        text_add(problem, "there were no transactions");
    } else if (!is_judged) {
        text_add(problem, "cannot judge the history: line %u: %s", error.line, error.text);
    }
    recorded_free(&recorded);
    return is_judged;
}

struct check_result isolation_check(const struct cluster *cluster, const struct history *history, uint16_t workload,
                                    enum judge_level level) {
    struct check_result result = {.verdict = VERDICT_INCONCLUSIVE, .at = -1};
    struct judgement judgement = {0};
    struct text problem = {0};
    if (!isolation_judge(cluster, history, workload, level, &judgement, &problem)) {
        snprintf(result.detail, sizeof result.detail, "%s", problem.bytes);
    } else {
        result.verdict = judgement.verdict;
        result.looked_at = judgement.looked_at;
        if (judgement.verdict == VERDICT_VIOLATED && judgement.finding_count > 0) {
            verdict_violate(&result, VIOLATION_ORDER, world_now(cluster_world(cluster)));
            result.count = judgement.findings[0].count;
            name_transactions(history, workload, &judgement.findings[0], &result);
            describe_anomaly(&judgement, &result);
        } else if (judgement.note.length > 0 && judgement.verdict == VERDICT_INCONCLUSIVE) {
            snprintf(result.detail, sizeof result.detail, "%s", judgement.note.bytes);
        }
    }
    judgement_free(&judgement);
    text_free(&problem);
    return result;
}
