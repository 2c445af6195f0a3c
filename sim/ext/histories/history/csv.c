/* The operations of one of Spacelike's own runs, as `spacelike run --out` writes them to ops.csv:
 *
 *   index,process,kind,key,value,expected,result,invoked_ns,completed_ns,outcome,attempts,served_by,workload
 *
 * Columns are found by name. If one operation completes in the nanosecond in which another is invoked, they count as
 * concurrent. */
#include "sim/ext/histories/history/recorded.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/format/csv.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum column {
    COLUMN_PROCESS,
    COLUMN_KIND,
    COLUMN_KEY,
    COLUMN_VALUE,
    COLUMN_EXPECTED,
    COLUMN_RESULT,
    COLUMN_INVOKED,
    COLUMN_COMPLETED,
    COLUMN_OUTCOME,
    COLUMN_COUNT
};

static const char *const column_names[COLUMN_COUNT + 1] = {
    "process", "kind", "key", "value", "expected", "result", "invoked_ns", "completed_ns", "outcome"};

enum { MOST_HEADER_BYTES = 4096, HISTORY_BYTES_PER_BYTE = 32 }; /* a line of 13 fields has at least 25 bytes */

/* Whether the first line names one of our columns that no other format has. */
static bool has_own_column(const char *bytes, size_t length) {
    char *line = memory_part(bytes, length < MOST_HEADER_BYTES ? length : MOST_HEADER_BYTES);
    line[strcspn(line, "\r\n{[")] = '\0';
    const bool has_it = strstr(line, column_names[COLUMN_INVOKED]) != NULL;
    free(line);
    return has_it;
}

/* A file also counts as a table if its first line has at least two words between commas, semicolons or tabs, whatever
 * the columns. */
bool recorded_is_csv(const char *bytes, size_t length) {
    char *start = memory_part(bytes, length < MOST_HEADER_BYTES ? length : MOST_HEADER_BYTES), separator;
    const char *header = csv_skip_titles(start, &separator);
    const bool has_title = header > start && has_own_column(header, strlen(header));
    free(start);
    if (has_title) {
        return true;
    }
    uint32_t separators = 0;
    size_t word = 0;
    for (size_t i = 0; i < length && bytes[i] != '\n' && bytes[i] != '\r'; i++) {
        bool is_separator = bytes[i] == ',' || bytes[i] == ';' || bytes[i] == '\t';
        bool is_letter = isalpha((unsigned char)bytes[i]) || bytes[i] == '"' || (word > 0 && bytes[i] == '_');
        if (is_separator ? word == 0
                         : !is_letter && (word == 0 || strchr(" -.()/", bytes[i]) == NULL) &&
                               !(word > 0 && isdigit((unsigned char)bytes[i]))) {
            return has_own_column(bytes, length);
        }
        separators += is_separator;
        word = is_separator ? 0 : word + 1;
    }
    return separators > 0;
}

static bool read_kind(struct csv_table *table, struct operation *operation) {
    const char *name = csv_table_text(table, COLUMN_KIND);
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        const struct operation_description *row = &operation_kinds[kind];
        if ((row->family == FAMILY_REGISTERS || row->family == FAMILY_REQUESTS) && strcmp(name, row->name) == 0) {
            operation->kind = (uint8_t)kind;
            return true;
        }
    }
    if (strcmp(name, operation_name(OP_TRANSACTION)) == 0) {
        return csv_table_fail(table, COLUMN_KIND,
                              "another kind; to check transactions, use transactions.edn, which is next to this table");
    }
    operation->is_expiry = strcmp(name, EXPIRY_NAME) == 0;
    return operation->is_expiry || csv_table_fail(table, COLUMN_KIND, "read, write, cas, increment, append or request");
}

static bool read_outcome(struct csv_table *table, struct operation *operation) {
    for (int outcome = OUTCOME_OK; outcome <= OUTCOME_INFO; outcome++) {
        if (strcmp(csv_table_text(table, COLUMN_OUTCOME), outcome_name((enum outcome)outcome)) == 0) {
            operation->outcome = (uint8_t)outcome;
            return true;
        }
    }
    return csv_table_fail(table, COLUMN_OUTCOME, "ok, fail or info");
}

static void read_operation(struct csv_table *table, struct history *history) {
    struct operation operation = {.served_by = NODE_NONE, .completed = SIM_NEVER};
    const bool has_end = *csv_table_text(table, COLUMN_COMPLETED) != '\0';
    int64_t process;
    if (!read_kind(table, &operation) || !read_outcome(table, &operation) ||
        !csv_table_integer(table, COLUMN_PROCESS, &process) ||
        !csv_table_unsigned(table, COLUMN_KEY, UINT64_MAX, &operation.key) ||
        !csv_table_integer(table, COLUMN_VALUE, &operation.value) ||
        !csv_table_integer(table, COLUMN_EXPECTED, &operation.expected) ||
        !csv_table_integer(table, COLUMN_RESULT, &operation.result) ||
        !csv_table_integer(table, COLUMN_INVOKED, &operation.invoked) ||
        (has_end && !csv_table_integer(table, COLUMN_COMPLETED, &operation.completed))) {
        return;
    }
    if (operation.outcome != OUTCOME_INFO && (!has_end || operation.completed < operation.invoked)) {
        csv_table_fail(table, COLUMN_COMPLETED, "a time after the invocation, because the outcome is ok or fail");
        return;
    }
    if (operation.is_expiry) {
        operation.kind = operation.expected != 0 ? OP_CAS : OP_WRITE;
    }
    operation.process = (uint32_t)process;
    operation.sequence = table->place.line;
    history_add(history, operation);
}

/* ---- The same operations as data --------------------------------------------------------------------------------- */

static int compare_invocations(const void *left, const void *right) {
    const struct operation *a = left, *b = right;
    return compare_then(compare_signed(a->invoked, b->invoked), compare_unsigned(a->sequence, b->sequence));
}

/* Keys are unsigned, unlike other numbers. */
static struct datum key_datum(struct recorded *recorded, uint32_t line, uint64_t key) {
    char text[24];
    int length = snprintf(text, sizeof text, "%" PRIu64, key);
    value_id value = values_add(&recorded->document.values, VALUE_KIND_INTEGER, text, (size_t)length);
    return (struct datum){.line = line, .column = 1, .value = value};
}

static struct datum integer_datum(struct recorded *recorded, uint32_t line, int64_t integer) {
    return (struct datum){.line = line, .column = 1, .value = values_add_integer(&recorded->document.values, integer)};
}

/* Indices of an operation's data in the document. Pointers would not do, since the data may move as more is added. */
struct places {
    uint32_t function, key, value; /* `value` is the result of a read, or the argument of another operation */
};

static struct places add_data(struct recorded *recorded, const struct operation *operation) {
    struct document *document = &recorded->document;
    uint32_t line = operation->sequence;
    const char *name = operation_name((enum operation_kind)operation->kind);
    struct datum function = {
        .line = line, .column = 1, .value = values_add(&document->values, VALUE_KIND_KEYWORD, name, strlen(name))};
    struct datum key = key_datum(recorded, line, operation->key);
    struct datum value = integer_datum(recorded, line, operation->value);
    struct datum result = integer_datum(recorded, line, operation->result);
    if (operation->kind == OP_CAS) {
        struct datum pair[2] = {integer_datum(recorded, line, operation->expected), value};
        value = (struct datum){
            .kind = DATUM_LIST, .line = line, .column = 1, .first = document_add(document, pair, 2), .count = 2};
    }

    struct places places;
    places.function = document_add(document, &function, 1);
    places.key = document_add(document, &key, 1);
    places.value = document_add(document, operation->kind == OP_READ ? &result : &value, 1);
    return places;
}

struct moment {
    sim_time time;
    uint32_t operation;
    bool is_completion;
};

static int compare_moments(const void *left, const void *right) {
    const struct moment *a = left, *b = right;
    if (a->time != b->time) {
        return a->time < b->time ? -1 : 1;
    }
    if (a->is_completion != b->is_completion) {
        /* At the same instant, invocations come first, so the operations count as concurrent. */
        return a->is_completion ? 1 : -1;
    }
    return (a->operation > b->operation) - (a->operation < b->operation);
}

static void give_positions(struct recorded *recorded) {
    struct moment *moments = memory_new((size_t)recorded->count * 2, sizeof *moments);
    uint32_t count = 0;
    for (uint32_t i = 0; i < recorded->count; i++) {
        const struct operation *operation = &recorded->history->operations[i];
        moments[count++] = (struct moment){operation->invoked, i, false};
        if (operation->outcome != OUTCOME_INFO) {
            moments[count++] = (struct moment){operation->completed, i, true};
        }
    }
    qsort(moments, count, sizeof *moments, compare_moments);
    for (uint32_t i = 0; i < count; i++) {
        struct recorded_operation *operation = &recorded->operations[moments[i].operation];
        *(moments[i].is_completion ? &operation->completed : &operation->invoked) = i + 1;
    }
    recorded->event_count = count;
    free(moments);
}

static void add_operations(struct recorded *recorded) {
    struct history *history = recorded->history;
    struct places *places = memory_new(history->count, sizeof *places);
    for (uint32_t i = 0; i < history->count; i++) {
        places[i] = add_data(recorded, &history->operations[i]);
    }
    const struct datum *data = recorded->document.data;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        bool is_read = operation->kind == OP_READ;
        recorded_add(recorded, (struct recorded_operation){
                                   .process = values_add_integer(&recorded->document.values, operation->process),
                                   .outcome = (enum outcome)operation->outcome,
                                   .completed = POSITION_NEVER,
                                   .function = &data[places[i].function],
                                   .key = &data[places[i].key],
                                   .argument = is_read ? NULL : &data[places[i].value],
                                   .result = is_read ? &data[places[i].value] : NULL,
                                   .event = &data[places[i].function]});
    }
    give_positions(recorded);
    free(places);
}

bool recorded_read_csv(struct recorded *recorded, const char *bytes, size_t length, struct read_error *error) {
    arena_init(&recorded->arena, "history of a file", length * HISTORY_BYTES_PER_BYTE + (1 << 20));
    recorded->history = arena_alloc(&recorded->arena, sizeof *recorded->history);
    recorded->history->arena = &recorded->arena;
    struct text text = {0};
    struct csv_table table;
    text_add_bytes(&text, bytes, length);
    csv_table_open(&table, text.bytes, length, column_names);
    while (csv_table_next(&table)) {
        read_operation(&table, recorded->history);
    }
    text_free(&text);
    if (!csv_table_close(&table, NULL, NULL)) {
        return read_fail(error, &(struct datum){.line = table.place.line, .column = table.place.column}, "%s",
                         table.problem);
    }
    if (recorded->history->count > 0) {
        qsort(recorded->history->operations, recorded->history->count, sizeof *recorded->history->operations,
              compare_invocations);
        add_operations(recorded);
    }
    return true;
}
