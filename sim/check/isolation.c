#include "sim/check/isolation.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/check/transaction/anomaly.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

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

struct writer {
    const struct cluster *cluster;
    const struct history *history;
    struct text *out;
    bool has_rows;       /* values are single written values, not lists */
    bool doubts_retries; /* a transaction with several attempts is written as one whose outcome is unknown */
    bool has_times;      /* the judge needs only the order of the events */
    int64_t *elements;   /* elements of a list, the last one first */
    uint32_t capacity;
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

static void write_list(struct writer *writer, int64_t list) {
    uint32_t count = 0;
    int64_t element;
    while (cluster_list(writer->cluster, list, &list, &element)) {
        if (count == writer->capacity) {
            writer->capacity = writer->capacity == 0 ? 64 : 2 * writer->capacity;
            writer->elements = memory_resize(writer->elements, writer->capacity, sizeof *writer->elements);
        }
        writer->elements[count++] = element;
    }
    text_add(writer->out, "[");
    while (count > 0) {
        count--;
        text_add(writer->out, count > 0 ? "%" PRId64 " " : "%" PRId64, writer->elements[count]);
    }
    text_add(writer->out, "]");
}

/* A client that found the last row of a range knows that row, and that there was none after it. */
static void write_range(struct writer *writer, const struct operation_part *asked, const struct operation_part *done) {
    uint64_t first = (uint64_t)asked->expected + 1, last = asked->key - 1;
    if (done == NULL) {
        text_add(writer->out, "[:range [%" PRIu64 " %" PRIu64 "] nil]", first, last);
    } else if (done->value == 0) {
        text_add(writer->out, "[:range [%" PRIu64 " %" PRIu64 "] []]", first, last);
    } else {
        text_add(writer->out, "[:range [%" PRId64 " %" PRIu64 "] [[%" PRId64 " %" PRId64 "]]]", done->value, last,
                 done->value, done->expected);
    }
}

static void write_part(struct writer *writer, const struct operation_part *asked, const struct operation_part *done) {
    static const char *const names[] = {[OP_READ] = "r", [OP_WRITE] = "w", [OP_APPEND] = "append"};
    if (asked->kind == OP_LOWER) {
        write_range(writer, asked, done);
        return;
    }
    text_add(writer->out, "[:%s %" PRIu64 " ", names[asked->kind], asked->key);
    if (asked->kind != OP_READ) {
        text_add(writer->out, "%" PRId64, asked->value);
    } else if (done != NULL && !writer->has_rows) {
        write_list(writer, done->value);
    } else if (done != NULL && done->value != 0) {
        text_add(writer->out, "%" PRId64, done->value);
    } else {
        text_add(writer->out, "nil");
    }
    text_add(writer->out, "]");
}

static void write_parts(struct writer *writer, const struct operation *operation, bool is_done) {
    uint32_t count, done_count = 0;
    const struct operation_part *asked = cluster_parts(writer->cluster, operation->value, &count);
    const struct operation_part *done = is_done ? cluster_parts(writer->cluster, operation->result, &done_count) : NULL;
    count = is_done && done_count < count ? done_count : count; /* operations without a result were not done */
    text_add(writer->out, "[");
    for (uint32_t i = 0; i < count; i++) {
        text_add(writer->out, "%s", i > 0 ? " " : "");
        write_part(writer, &asked[i], is_done ? &done[i] : NULL);
    }
    text_add(writer->out, "]");
}

static void write_event(struct writer *writer, const struct moment *event, uint32_t process) {
    static const char *const ends[] = {[OUTCOME_OK] = "ok", [OUTCOME_FAIL] = "fail", [OUTCOME_INFO] = "info"};
    const struct operation *operation = &writer->history->operations[event->operation];
    bool is_doubted = writer->doubts_retries && operation->attempts > 1 && operation->outcome == OUTCOME_OK;
    enum outcome outcome = is_doubted ? OUTCOME_INFO : (enum outcome)operation->outcome;
    bool is_done = event->is_end && outcome == OUTCOME_OK;
    text_add(writer->out, "{:type :%s, :process %u, :f :txn, :value ", event->is_end ? ends[outcome] : "invoke",
             process);
    write_parts(writer, operation, is_done);
    if (writer->has_times) {
        text_add(writer->out, ", :time %" PRId64, event->at);
    }
    text_add(writer->out, "}\n");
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

static void write_history(const struct cluster *cluster, const struct history *history, uint16_t workload,
                          bool doubts_retries, bool has_times, struct text *out) {
    struct writer writer = {.cluster = cluster,
                            .history = history,
                            .out = out,
                            .has_rows = has_rows(cluster, history, workload),
                            .doubts_retries = doubts_retries,
                            .has_times = has_times};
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
    free(writer.elements);
    free(processes.free_of);
    free(processes.next);
    free(processes.of);
    free(events);
}

void isolation_write(const struct cluster *cluster, const struct history *history, uint16_t workload,
                     struct text *out) {
    write_history(cluster, history, workload, false, true, out);
}

/* Describes the first anomaly, and names the others. */
static void describe_anomaly(const struct judgement *judgement, struct check_result *result) {
    const struct finding *finding = &judgement->findings[0];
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
static void name_transactions(const struct history *history, uint16_t workload, const struct finding *finding,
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
    struct text written = {0};
    /* A dirty read may show an attempt that was rolled back. That says nothing about the order of the one that
     * committed. */
    write_history(cluster, history, workload, level == LEVEL_READ_UNCOMMITTED, false, &written);
    bool is_judged = written.length > 0 && recorded_read(&recorded, written.bytes, written.length, &error) &&
                     judge(&recorded, &options, judgement, &error);
    if (written.length == 0) {
        text_add(problem, "there were no transactions");
    } else if (!is_judged) {
        text_add(problem, "cannot judge the history: line %u: %s", error.line, error.text);
    }
    recorded_free(&recorded);
    text_free(&written);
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
