#include "sim/learn/traces/spans_read.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/format/json_pull.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LONGEST_SPAN (INT64_C(10) * 24 * 3600 * SIM_SECOND) /* a longer span must have a wrong timestamp */

enum { KEY_BYTES = 64, WORD_BYTES = 200 };

struct reading {
    struct seen_spans *spans;
    struct json_pull pull;
    bool is_inside; /* an object that may hold traces */
};

/* ---- Words ---- */

static uint32_t append_word(struct words *words, const char *text) {
    uint32_t number = name_table_number(&words->numbers, text);
    if (number != UINT32_MAX) {
        return number;
    }
    words->items = memory_grow(words->items, words->count, sizeof *words->items);
    words->items[words->count] = memory_text(text);
    return name_table_add(&words->numbers, words->items[words->count++]);
}

uint32_t words_add(struct words *words, const char *text) {
    if (words->count == 0) {
        append_word(words, "");
    }
    return append_word(words, text);
}

void words_free(struct words *words) {
    for (uint32_t i = 0; i < words->count; i++) {
        free(words->items[i]);
    }
    free(words->items);
    name_table_free(&words->numbers);
    *words = (struct words){0};
}

static void read_list(struct reading *reading, void (*read)(struct reading *reading)) {
    if (json_pull_enter(&reading->pull, '[')) {
        while (json_pull_element(&reading->pull)) {
            read(reading);
        }
    }
}

/* ---- Attributes ---- */

/* The facts that we look for in the attributes of a span, a resource or a process. If several names give the same fact,
 * the first in this list wins. */
struct facts {
    char service[WORD_BYTES], node[WORD_BYTES], peer[WORD_BYTES], part[16];
    uint32_t node_rank, peer_rank; /* 0 means not found yet; otherwise the lowest rank wins */
    int kind;                      /* enum seen_kind; -1 if not given */
    bool is_error;
};

/* Attribute names from OpenTelemetry's semantic conventions, including older versions, and from Jaeger. */
static const char *const node_names[] = {
    "service.instance.id", "k8s.pod.name", "container.id", "host.name", "host.id", "hostname", "ip", NULL};
static const char *const peer_names[] = {"spacelike.peer",
                                         "peer.service",
                                         "service.peer.name",
                                         "db.system.name",
                                         "db.system",
                                         "messaging.system",
                                         "rpc.service",
                                         "server.address",
                                         "net.peer.name",
                                         "peer.hostname",
                                         "http.host",
                                         "peer.address",
                                         NULL};

static void note(const char *const *names, const char *name, const char *value, uint32_t *rank, char *to) {
    for (uint32_t i = 0; names[i] != NULL; i++) {
        if (strcmp(names[i], name) == 0 && *value != '\0' && (*rank == 0 || i + 1 < *rank)) {
            *rank = i + 1;
            memcpy(to, value, strlen(value) + 1);
        }
    }
}

static int kind_named(const char *name) {
    static const char *const server[] = {"server", "consumer", "SPAN_KIND_SERVER", "SPAN_KIND_CONSUMER", "2",
                                         "5",      NULL};
    static const char *const client[] = {"client", "producer", "SPAN_KIND_CLIENT", "SPAN_KIND_PRODUCER", "3",
                                         "4",      NULL};
    for (uint32_t i = 0; server[i] != NULL; i++) {
        if (strcmp(name, server[i]) == 0 || strcmp(name, client[i]) == 0) {
            return strcmp(name, server[i]) == 0 ? SEEN_SERVER : SEEN_CLIENT;
        }
    }
    return SEEN_INTERNAL;
}

static void take_attribute(struct facts *facts, const char *key, const char *value) {
    if (strcmp(key, "service.name") == 0) {
        memcpy(facts->service, value, strlen(value) + 1);
    } else if (strcmp(key, "spacelike.part") == 0) {
        snprintf(facts->part, sizeof facts->part, "%.*s", (int)sizeof facts->part - 1, value);
    } else if (strcmp(key, "span.kind") == 0) {
        facts->kind = kind_named(value);
    } else if (strcmp(key, "error") == 0) {
        facts->is_error = strcmp(value, "true") == 0;
    }
    note(node_names, key, value, &facts->node_rank, facts->node);
    note(peer_names, key, value, &facts->peer_rank, facts->peer);
}

/* {"stringValue": "x"} in OTLP, or the value itself in Jaeger's tags. */
static void read_value(struct json_pull *pull, char *value) {
    char key[KEY_BYTES];
    if (json_pull_peek(pull) != '{') {
        json_pull_text(pull, value, WORD_BYTES);
    } else if (json_pull_enter(pull, '{')) {
        while (json_pull_member(pull, key, sizeof key)) {
            json_pull_text(pull, value, WORD_BYTES);
        }
    }
}

/* [{"key": "service.name", "value": ...}, ...] */
static void read_attributes(struct json_pull *pull, struct facts *facts) {
    char key[KEY_BYTES], name[KEY_BYTES], value[WORD_BYTES];
    if (!json_pull_enter(pull, '[')) {
        return;
    }
    while (json_pull_element(pull)) {
        name[0] = value[0] = '\0';
        if (!json_pull_enter(pull, '{')) {
            continue;
        }
        while (json_pull_member(pull, key, sizeof key)) {
            if (strcmp(key, "key") == 0) {
                json_pull_text(pull, name, sizeof name);
            } else if (strcmp(key, "value") == 0) {
                read_value(pull, value);
            } else {
                json_pull_skip(pull);
            }
        }
        take_attribute(facts, name, value);
    }
}

/* ---- Spans ---- */

/* Ids are in hex, whose letters may be upper or lower case; some programs write base64. 0: none. */
static uint64_t read_id(struct json_pull *pull) {
    char text[KEY_BYTES];
    json_pull_text(pull, text, sizeof text);
    for (char *at = text; *at != '\0'; at++) {
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at + ('a' - 'A') : *at);
    }
    return text[strspn(text, "0")] == '\0' ? 0 : hash_text(text) | 1;
}

static enum seen_kind kind_of_part(const char *part, enum seen_kind otherwise) {
    static const struct {
        const char *name;
        enum seen_kind kind;
    } parts[] = {{"call", SEEN_CALL},       {"core", SEEN_WAIT},   {"service", SEEN_SERVICE},
                 {"network", SEEN_NETWORK}, {"retry", SEEN_RETRY}, {"connection", SEEN_CONNECTION}};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (strcmp(part, parts[i].name) == 0) {
            return parts[i].kind;
        }
    }
    return *part == '\0' ? otherwise : SEEN_OTHER;
}

static void add_span(struct seen_spans *spans, struct seen_span span, const struct facts *facts, int kind) {
    if (span.trace == 0 || span.id == 0 || span.from <= 0 || span.until < span.from ||
        span.until - span.from > LONGEST_SPAN || spans->count >= SPANS_MOST) {
        spans->skipped++;
        return;
    }
    span.peer = words_add(&spans->words, facts->peer);
    span.kind =
        (uint8_t)kind_of_part(facts->part, facts->kind >= 0 ? (enum seen_kind)facts->kind : (enum seen_kind)kind);
    span.is_error = span.is_error || facts->is_error;
    spans->items = memory_grow(spans->items, spans->count, sizeof *spans->items);
    spans->items[spans->count++] = span;
}

/* {"code": 2}, or a name */
static void read_status(struct json_pull *pull, struct seen_span *span) {
    char key[KEY_BYTES], code[KEY_BYTES];
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        json_pull_text(pull, code, sizeof code);
        if (strcmp(key, "code") == 0) {
            span->is_ok = strcmp(code, "1") == 0 || strcmp(code, "STATUS_CODE_OK") == 0;
            span->is_error = strcmp(code, "2") == 0 || strcmp(code, "STATUS_CODE_ERROR") == 0;
        } else if (strcmp(key, "message") == 0) {
            span->is_unanswered = strcmp(code, "unanswered") == 0 || strcmp(code, "unknown") == 0;
        }
    }
}

static void read_otlp_span(struct reading *reading) {
    struct json_pull *pull = &reading->pull;
    struct seen_span span = {0};
    struct facts facts = {.kind = -1};
    char key[KEY_BYTES], text[WORD_BYTES];
    int kind = SEEN_INTERNAL;
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "traceId") == 0) {
            span.trace = read_id(pull);
        } else if (strcmp(key, "spanId") == 0) {
            span.id = read_id(pull);
        } else if (strcmp(key, "parentSpanId") == 0) {
            span.parent = read_id(pull);
        } else if (strcmp(key, "name") == 0) {
            json_pull_text(pull, text, sizeof text);
            span.name = words_add(&reading->spans->words, text);
        } else if (strcmp(key, "kind") == 0) {
            json_pull_text(pull, text, sizeof text);
            kind = kind_named(text);
        } else if (strcmp(key, "startTimeUnixNano") == 0) {
            json_pull_integer(pull, &span.from);
        } else if (strcmp(key, "endTimeUnixNano") == 0) {
            json_pull_integer(pull, &span.until);
        } else if (strcmp(key, "attributes") == 0) {
            read_attributes(pull, &facts);
        } else if (strcmp(key, "status") == 0) {
            read_status(pull, &span);
        } else {
            json_pull_skip(pull);
        }
    }
    add_span(reading->spans, span, &facts, kind);
}

/* ---- OTLP ---- */

static void read_scope(struct reading *reading) {
    struct json_pull *pull = &reading->pull;
    char key[KEY_BYTES];
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "spans") == 0) {
            read_list(reading, read_otlp_span);
        } else {
            json_pull_skip(pull);
        }
    }
}

static void read_resource(struct json_pull *pull, struct facts *facts) {
    char key[KEY_BYTES];
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "attributes") == 0) {
            read_attributes(pull, facts);
        } else {
            json_pull_skip(pull);
        }
    }
}

/* The resource may follow its spans; then they are named afterwards. */
static void read_resource_spans(struct reading *reading) {
    struct json_pull *pull = &reading->pull;
    struct seen_spans *spans = reading->spans;
    struct facts facts = {.kind = -1};
    uint32_t first = spans->count;
    char key[KEY_BYTES];
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "resource") == 0) {
            read_resource(pull, &facts);
        } else if (strcmp(key, "scopeSpans") == 0 || strcmp(key, "instrumentationLibrarySpans") == 0) {
            read_list(reading, read_scope);
        } else {
            json_pull_skip(pull);
        }
    }
    uint32_t service = words_add(&spans->words, facts.service), node = words_add(&spans->words, facts.node);
    for (uint32_t i = first; i < spans->count; i++) {
        spans->items[i].service = service;
        spans->items[i].node = node;
    }
}

/* ---- Jaeger ---- */

/* [{"refType": "CHILD_OF", "traceID": ..., "spanID": ...}] */
static uint64_t read_references(struct json_pull *pull) {
    uint64_t parent = 0;
    char key[KEY_BYTES];
    if (!json_pull_enter(pull, '[')) {
        return 0;
    }
    while (json_pull_element(pull)) {
        uint64_t id = 0;
        if (json_pull_enter(pull, '{')) {
            while (json_pull_member(pull, key, sizeof key)) {
                if (strcmp(key, "spanID") == 0) {
                    id = read_id(pull);
                } else {
                    json_pull_skip(pull);
                }
            }
        }
        parent = parent != 0 ? parent : id;
    }
    return parent;
}

/* Its times are in microseconds. Until the processes are known, its service is the process's name. */
static void read_jaeger_span(struct reading *reading) {
    struct json_pull *pull = &reading->pull;
    struct seen_span span = {0};
    struct facts facts = {.kind = -1};
    char key[KEY_BYTES], text[WORD_BYTES];
    int64_t start = 0, duration = 0;
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "traceID") == 0) {
            span.trace = read_id(pull);
        } else if (strcmp(key, "spanID") == 0) {
            span.id = read_id(pull);
        } else if (strcmp(key, "references") == 0) {
            span.parent = read_references(pull);
        } else if (strcmp(key, "operationName") == 0) {
            json_pull_text(pull, text, sizeof text);
            span.name = words_add(&reading->spans->words, text);
        } else if (strcmp(key, "startTime") == 0) {
            json_pull_integer(pull, &start);
        } else if (strcmp(key, "duration") == 0) {
            json_pull_integer(pull, &duration);
        } else if (strcmp(key, "tags") == 0) {
            read_attributes(pull, &facts);
        } else if (strcmp(key, "processID") == 0) {
            json_pull_text(pull, text, sizeof text);
            span.service = words_add(&reading->spans->words, text);
        } else {
            json_pull_skip(pull);
        }
    }
    const int64_t most = INT64_MAX / 4 / SIM_MICROSECOND;
    if (start > 0 && start < most && duration >= 0 && duration < most) {
        span.from = start * SIM_MICROSECOND;
        span.until = (start + duration) * SIM_MICROSECOND;
    }
    add_span(reading->spans, span, &facts, SEEN_INTERNAL);
}

/* {"p1": {"serviceName": "shop", "tags": [...]}}: names the spans from `first` on. */
struct process {
    uint32_t id, service, node;
};

static struct process *read_processes(struct reading *reading, uint32_t *count) {
    struct json_pull *pull = &reading->pull;
    struct words *words = &reading->spans->words;
    struct process *processes = NULL;
    char id[KEY_BYTES], key[KEY_BYTES];
    *count = 0;
    if (!json_pull_enter(pull, '{')) {
        return NULL;
    }
    while (json_pull_member(pull, id, sizeof id)) {
        struct facts facts = {.kind = -1};
        if (json_pull_enter(pull, '{')) {
            while (json_pull_member(pull, key, sizeof key)) {
                if (strcmp(key, "serviceName") == 0) {
                    json_pull_text(pull, facts.service, sizeof facts.service);
                } else if (strcmp(key, "tags") == 0) {
                    read_attributes(pull, &facts);
                } else {
                    json_pull_skip(pull);
                }
            }
        }
        processes = memory_grow(processes, *count, sizeof *processes);
        processes[(*count)++] = (struct process){.id = words_add(words, id),
                                                 .service = words_add(words, facts.service),
                                                 .node = words_add(words, facts.node)};
    }
    return processes;
}

static int compare_processes(const void *a, const void *b) {
    const struct process *one = a, *other = b;
    return (one->id > other->id) - (one->id < other->id);
}

static void name_spans(struct seen_spans *spans, uint32_t first, struct process *processes, uint32_t count) {
    if (count > 1) {
        qsort(processes, count, sizeof *processes, compare_processes);
    }
    for (uint32_t i = first; i < spans->count; i++) {
        struct seen_span *span = &spans->items[i];
        const struct process wanted = {.id = span->service};
        const struct process *found =
            count == 0 ? NULL : bsearch(&wanted, processes, count, sizeof *processes, compare_processes);
        span->service = found != NULL ? found->service : SPANS_NO_WORD;
        span->node = found != NULL ? found->node : SPANS_NO_WORD;
    }
}

/* ---- Files ---- */

/* An object with traces of any kind. */
static void read_object(struct reading *reading) {
    struct json_pull *pull = &reading->pull;
    uint32_t first = reading->spans->count, process_count = 0;
    struct process *processes = NULL;
    bool is_jaeger = false;
    char key[KEY_BYTES];
    if (!json_pull_enter(pull, '{')) {
        return;
    }
    while (json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "resourceSpans") == 0 || strcmp(key, "batches") == 0) { /* batches: Grafana Tempo */
            read_list(reading, read_resource_spans);
        } else if (strcmp(key, "data") == 0 && !reading->is_inside) {
            reading->is_inside = true;
            read_list(reading, read_object);
            reading->is_inside = false;
        } else if (strcmp(key, "spans") == 0) {
            read_list(reading, read_jaeger_span);
            is_jaeger = true;
        } else if (strcmp(key, "processes") == 0 && processes == NULL) {
            processes = read_processes(reading, &process_count);
        } else {
            json_pull_skip(pull);
        }
    }
    if (is_jaeger) {
        name_spans(reading->spans, first, processes, process_count);
    }
    free(processes);
}

static bool fail_at(const char *name, const char *text, const struct json_pull *pull, struct text *error) {
    size_t line = 1;
    const char *begin = text;
    for (const char *at = text; at < pull->problem_at; at++) {
        if (*at == '\n') {
            line++;
            begin = at + 1;
        }
    }
    text_add(error, "%s:%zu:%zu: %s\n", name, line, (size_t)(pull->problem_at - begin) + 1, pull->problem);
    return false;
}

bool spans_read_text(struct seen_spans *spans, const char *name, const char *text, size_t length, struct text *error) {
    struct reading reading = {.spans = spans, .pull = json_pull_of(text, length)};
    uint32_t before = spans->count;
    while (json_pull_more(&reading.pull)) {
        if (strchr("{[", json_pull_peek(&reading.pull)) == NULL) {
            reading.pull.problem = "expected JSON: { or [";
            reading.pull.problem_at = reading.pull.at;
            break;
        }
        if (json_pull_peek(&reading.pull) == '[') {
            read_list(&reading, read_object);
        } else {
            read_object(&reading);
        }
    }
    if (reading.pull.problem != NULL) {
        return fail_at(name, text, &reading.pull, error);
    }
    if (spans->count >= SPANS_MOST) {
        text_add(error, "%s: there are more than %d spans; expected fewer, such as ten minutes of traces\n", name,
                 SPANS_MOST);
        return false;
    }
    if (spans->count == before) {
        text_add(error,
                 "%s: found no span with an id and a time; expected traces of OpenTelemetry (OTLP as JSON, with "
                 "\"resourceSpans\") or Jaeger (JSON, with \"data\")\n",
                 name);
        return false;
    }
    return true;
}

void spans_skip(struct seen_spans *spans, sim_time part) {
    struct sort_entry *order = memory_new(spans->count, sizeof *order),
                      *spare = memory_new(spans->count, sizeof *spare);
    bool *is_kept = memory_new(spans->count, sizeof *is_kept);
    sim_time first = INT64_MAX;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < spans->count; i++) {
        order[i] = (struct sort_entry){.key = spans->items[i].trace, .what = i};
        first = spans->items[i].from < first ? spans->items[i].from : first;
    }
    sort_entries(order, spare, spans->count);
    for (uint32_t from = 0, until; from < spans->count; from = until) {
        sim_time begin = INT64_MAX;
        for (until = from; until < spans->count && order[until].key == order[from].key; until++) {
            const struct seen_span *span = &spans->items[order[until].what];
            begin = span->from < begin ? span->from : begin;
        }
        for (uint32_t i = from; i < until; i++) {
            is_kept[order[i].what] = begin - first >= part;
        }
    }
    for (uint32_t i = 0; i < spans->count; i++) {
        if (is_kept[i]) {
            spans->items[kept++] = spans->items[i];
        }
    }
    spans->count = kept;
    free(is_kept);
    free(order);
    free(spare);
}

void seen_spans_free(struct seen_spans *spans) {
    free(spans->items);
    words_free(&spans->words);
    *spans = (struct seen_spans){0};
}
