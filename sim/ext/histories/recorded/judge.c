#include "sim/ext/histories/recorded/judge.h"

#include "sim/base/memory.h"
#include "sim/ext/histories/recorded/groups.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const char *const judge_model_names[JUDGE_MODEL_COUNT] = {
    "register", "cas-register", "multi-register", "kv",   "mutex",     "queue",      "set", "set-full",
    "counter",  "list-append",  "rw-register",    "bank", "long-fork", "unique-ids", "log"};

struct rule {
    bool (*judge)(struct recorded *, const struct judge_options *, struct judgement *, struct read_error *);
    bool knows_keys; /* the judge handles the operations' keys itself */
};

static const struct rule rules[JUDGE_MODEL_COUNT] = {
    [JUDGE_REGISTER] = {judge_registers, true},
    [JUDGE_CAS_REGISTER] = {judge_registers, true},
    [JUDGE_MULTI_REGISTER] = {judge_multi_register, false},
    [JUDGE_KV] = {judge_kv, true},
    [JUDGE_MUTEX] = {judge_mutex, true},
    [JUDGE_QUEUE] = {judge_queue, false},
    [JUDGE_SET] = {judge_set, false},
    [JUDGE_SET_FULL] = {judge_set_full, false},
    [JUDGE_COUNTER] = {judge_counter, false},
    [JUDGE_LIST_APPEND] = {judge_transactions, false},
    [JUDGE_RW_REGISTER] = {judge_transactions, false},
    [JUDGE_BANK] = {judge_bank, false},
    [JUDGE_LONG_FORK] = {judge_long_fork, false},
    [JUDGE_UNIQUE_IDS] = {judge_unique_ids, false},
    [JUDGE_LOG] = {judge_log, false},
};

static bool is_pair(const struct datum *value) {
    return value != NULL && value->kind == DATUM_LIST && value->count == 2;
}

/* [KEY EXPECTED NEW], as some tools write the cas of a key. */
static bool is_flat_cas(const struct recorded *recorded, const struct recorded_operation *operation,
                        const struct datum *value) {
    return value != NULL && value->kind == DATUM_LIST && value->count == 3 &&
           strcmp(recorded_function(recorded, operation), "cas") == 0;
}

/* Splits the pair [KEY VALUE]. A flat cas has no single datum for its value, so that datum is built in `rest`. */
static bool unpack(const struct recorded *recorded, struct recorded_operation *operation, const struct datum **value,
                   struct datum *rest, struct read_error *error) {
    const struct document *document = &recorded->document;
    const struct datum *pair = *value;
    if (datum_is_nil(pair)) {
        return true;
    }
    if (is_flat_cas(recorded, operation, pair)) {
        *rest = *pair;
        rest->first++;
        rest->count--;
        operation->key = datum_at(document, pair, 0);
        *value = rest;
        return true;
    }
    if (!is_pair(pair)) {
        return read_fail(error, pair, "in a history of several keys, the value of an operation is a pair [KEY VALUE]");
    }
    operation->key = datum_at(document, pair, 0);
    *value = datum_at(document, pair, 1);
    return true;
}

bool judge_is_one_of(const char *name, const char *const *names) {
    while (*names != NULL && strcmp(name, *names) != 0) {
        names++;
    }
    return *names != NULL;
}

/* Whether operations with this name take an argument, which may itself be a pair. */
static bool is_giver(const char *name) {
    static const char *const givers[] = {"write",   "w",     "put",  "cas",  "append",   "add",       "txn",
                                         "enqueue", "offer", "push", "send", "transfer", "broadcast", NULL};
    return judge_is_one_of(name, givers);
}

/* Whether the argument is [KEY [EXPECTED NEW]]. It is unlikely to be [EXPECTED NEW], because EXPECTED would be a scalar
 * while all other values are pairs. */
static bool is_keyed_cas(const struct recorded *recorded, const struct recorded_operation *operation) {
    const struct datum *argument = operation->argument;
    return is_pair(argument) && strcmp(recorded_function(recorded, operation), "cas") == 0 &&
           datum_at(&recorded->document, argument, 0)->kind == DATUM_SCALAR &&
           is_pair(datum_at(&recorded->document, argument, 1));
}

/* Whether values are pairs of key and value. Such pairs are recognised by their tag. If the tags are lost, every value
 * must be a pair, and some operation must clearly include a key: either a cas with a key, or an operation that takes no
 * argument (a read, a dequeue) but has [KEY nil]. */
static bool is_keyed(const struct recorded *recorded) {
    bool has_key = false, has_other = false;
    for (uint32_t i = 0; i < recorded->count; i++) {
        const struct recorded_operation *operation = &recorded->operations[i];
        const struct datum *argument = operation->argument;
        if ((argument != NULL && argument->is_tuple) || (operation->result != NULL && operation->result->is_tuple)) {
            return true;
        }
        bool reads = !is_giver(recorded_function(recorded, operation));
        bool is_ok = operation->outcome == OUTCOME_OK;
        if (is_flat_cas(recorded, operation, argument)) {
            has_key = true;
            continue;
        }
        has_other |= operation->key != NULL || (!is_pair(argument) && (reads || !datum_is_nil(argument))) ||
                     (is_ok && !is_pair(operation->result));
        has_key |= (reads && is_pair(argument) && datum_is_nil(datum_at(&recorded->document, argument, 1))) ||
                   is_keyed_cas(recorded, operation);
    }
    return has_key && !has_other;
}

static bool unpack_keys(struct recorded *recorded, struct read_error *error) {
    recorded->pairs = memory_new((size_t)recorded->count * 2, sizeof *recorded->pairs);
    for (uint32_t i = 0; i < recorded->count; i++) {
        struct recorded_operation *operation = &recorded->operations[i];
        bool is_value = is_pair(operation->result) || is_flat_cas(recorded, operation, operation->result);
        if (operation->outcome != OUTCOME_OK && !is_value) {
            operation->result = NULL; /* other operations may have anything as their result: `:timed-out` */
        }
        struct datum *rest = &recorded->pairs[2 * i];
        if (!unpack(recorded, operation, &operation->result, rest, error) ||
            !unpack(recorded, operation, &operation->argument, rest + 1, error)) {
            return false;
        }
    }
    return true;
}

struct place {
    uint32_t *position; /* where an operation was invoked or completed */
};

static int compare_places(const void *left, const void *right) {
    uint32_t a = *((const struct place *)left)->position, b = *((const struct place *)right)->position;
    return (a > b) - (a < b);
}

/* Renumbers the events of some operations from 1, in the same order, so that a judge's work by position grows with the
 * key's history and not with the file. `places` has room for two per operation. */
static void renumber(struct recorded *recorded, struct place *places) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < recorded->count; i++) {
        struct recorded_operation *operation = &recorded->operations[i];
        if (operation->invoked != POSITION_BEFORE) {
            places[count++].position = &operation->invoked;
        }
        if (operation->completed != POSITION_NEVER) {
            places[count++].position = &operation->completed;
        }
    }
    qsort(places, count, sizeof *places, compare_places);
    for (uint32_t i = 0; i < count; i++) {
        *places[i].position = i + 1;
    }
    recorded->event_count = count;
}

/* Notes about single keys. Only the notes of the first keys, and the first doubt, are kept. */
struct key_notes {
    struct text text;
    uint32_t kept, dropped;
    bool has_doubt;
};

static void note_key(struct recorded *recorded, const struct datum *key, struct key_notes *notes,
                     struct judgement *judgement) {
    enum { MOST_KEPT = 4 };
    bool is_doubt = judgement->verdict == VERDICT_INCONCLUSIVE && !notes->has_doubt;
    if (judgement->note.length > 0 && (notes->kept < MOST_KEPT || is_doubt)) {
        char shown[48];
        text_add(&notes->text, "%skey %s: %s", notes->kept++ > 0 ? "\n" : "",
                 values_show(&recorded->document.values, datum_value(&recorded->document, key), shown, sizeof shown),
                 judgement->note.bytes);
    } else {
        notes->dropped += judgement->note.length > 0;
    }
    notes->has_doubt |= is_doubt;
    judgement->note.length = 0;
}

/* Adds the judgement of a key, except for its note, and frees it. */
static void merge(struct judgement *all, struct judgement *one) {
    all->looked_at += one->looked_at;
    all->verdict = one->verdict == VERDICT_INCONCLUSIVE ? one->verdict : all->verdict;
    for (uint32_t i = 0; i < one->finding_count; i++) {
        struct history_finding *finding = &one->findings[i];
        struct text *out = judgement_find(all, finding->name, finding->breaks);
        for (uint32_t k = 0; k < all->finding_count; k++) {
            all->findings[k].count += strcmp(all->findings[k].name, finding->name) == 0 ? finding->count - 1 : 0;
        }
        if (out != NULL) {
            *out = finding->example;
            finding->example = (struct text){0};
        }
    }
    if (all->witness.count == 0) {
        struct witness witness = all->witness;
        all->witness = one->witness;
        one->witness = witness;
    }
    judgement_free(one);
}

/* Judges each key's operations as if they were the whole history. */
static bool judge_by_key(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
                         struct read_error *error) {
    struct recorded_operation *all = recorded->operations;
    uint32_t count = recorded->count, event_count = recorded->event_count;
    uint32_t *keys = memory_new(count, sizeof *keys);
    struct recorded_operation *some = memory_new(count, sizeof *some);
    struct place *places = memory_new((size_t)count * 2, sizeof *places);
    struct key_notes notes = {0};
    for (uint32_t i = 0; i < count; i++) {
        keys[i] = datum_value(&recorded->document, all[i].key);
    }
    uint32_t key_count = groups_number(keys, count);
    struct groups groups = groups_make(keys, count, key_count);
    bool is_judged = true;
    recorded->operations = some;
    for (uint32_t g = 0; g < key_count && is_judged; g++) {
        recorded->count = 0;
        for (uint32_t i = groups.first[g]; i < groups.first[g + 1]; i++) {
            some[recorded->count++] = all[groups.members[i]];
        }
        renumber(recorded, places);
        struct judgement one = {0};
        is_judged = rules[options->model].judge(recorded, options, &one, error);
        note_key(recorded, some[0].key, &notes, &one);
        merge(judgement, &one);
    }
    if (notes.dropped > 0) {
        text_add(&notes.text, "\nand similar notes on %u other keys", notes.dropped);
    }
    text_free(&judgement->note);
    judgement->note = notes.text;
    recorded->operations = all;
    recorded->count = count;
    recorded->event_count = event_count;
    groups_free(&groups);
    free(places);
    free(some);
    free(keys);
    return is_judged;
}

static bool has_keys(const struct recorded *recorded) {
    for (uint32_t i = 0; i < recorded->count; i++) {
        if (recorded->operations[i].key != NULL) {
            return true;
        }
    }
    return false;
}

/* Adds the notes that the verdict alone would not convey. */
static void note_odd_history(const struct recorded *recorded, struct judgement *judgement) {
    uint32_t strays = 0, succeeded = 0;
    for (uint32_t i = 0; i < recorded->count; i++) {
        strays += recorded->operations[i].invoked == POSITION_BEFORE;
        succeeded += recorded->operations[i].outcome == OUTCOME_OK;
    }
    const char *separator = judgement->note.length > 0 ? "\n" : "";
    if (strays > 0) {
        text_add(&judgement->note,
                 "%s%u completion%s no invocation in the file: these operations count as started before all others.",
                 separator, strays, strays == 1 ? " has" : "s have");
    }
    if (recorded->count == 0) {
        judgement_doubt(judgement, "The history has no operations.");
    } else if (succeeded == 0 && judgement_has_held(judgement)) {
        judgement_doubt(judgement, "No operation succeeded: there is nothing to judge.");
    }
}

/* In a file without times, only session guarantees can be judged. */
static bool judge_sessions(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
                           struct read_error *error) {
    struct judge_options weaker = *options;
    if (options->model != JUDGE_RW_REGISTER) {
        return read_fail(error, &(struct datum){.line = 1, .column = 1},
                         "transactions in sessions without times need --model rw-register");
    }
    weaker.level = level_has_time(options->level) ? LEVEL_STRONG_SESSION_SERIALIZABLE : options->level;
    bool is_judged = judge_transactions(recorded, &weaker, judgement, error);
    if (is_judged && weaker.level != options->level && judgement->finding_count == 0) {
        judgement_doubt(judgement, "The file has no times, so %s cannot be checked; %s can.",
                        judge_level_names[options->level], judge_level_names[weaker.level]);
    }
    return is_judged;
}

static bool judge_by_rule(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
                          struct read_error *error) {
    const struct rule *rule = &rules[options->model];
    return recorded->has_no_times                    ? judge_sessions(recorded, options, judgement, error)
           : !rule->knows_keys && has_keys(recorded) ? judge_by_key(recorded, options, judgement, error)
                                                     : rule->judge(recorded, options, judgement, error);
}

bool judge(struct recorded *recorded, const struct judge_options *options, struct judgement *judgement,
           struct read_error *error) {
    memset(judgement, 0, sizeof *judgement);
    if ((options->is_keyed || is_keyed(recorded)) && !unpack_keys(recorded, error)) {
        return false;
    }
    bool is_judged = judge_by_rule(recorded, options, judgement, error);
    note_odd_history(recorded, judgement);
    if (judgement->finding_count > 0) {
        judgement->verdict = VERDICT_VIOLATED;
    }
    return is_judged;
}

bool judgement_has_held(const struct judgement *judgement) {
    return judgement->verdict == VERDICT_HOLDS && judgement->finding_count == 0;
}

void judgement_free(struct judgement *judgement) {
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        text_free(&judgement->findings[i].example);
    }
    free(judgement->findings);
    text_free(&judgement->note);
    witness_free(&judgement->witness);
    memset(judgement, 0, sizeof *judgement);
}

struct text *judgement_find(struct judgement *judgement, const char *name, const char *breaks) {
    for (uint32_t i = 0; i < judgement->finding_count; i++) {
        if (strcmp(judgement->findings[i].name, name) == 0) {
            judgement->findings[i].count++;
            return NULL;
        }
    }
    judgement->findings = memory_reserve(judgement->findings, judgement->finding_count, &judgement->finding_capacity,
                                         sizeof *judgement->findings);
    struct history_finding *finding = &judgement->findings[judgement->finding_count++];
    *finding = (struct history_finding){.name = name, .breaks = breaks, .count = 1};
    return &finding->example;
}

void judgement_doubt(struct judgement *judgement, const char *format, ...) {
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    judgement->verdict = VERDICT_INCONCLUSIVE;
    text_add(&judgement->note, "%s%s", judgement->note.length > 0 ? "\n" : "", text);
}

bool judge_read_scalar(struct recorded *recorded, const char *text, value_id *value, struct read_error *error) {
    struct document document;
    bool is_read = document_read(&document, text, strlen(text), SYNTAX_EDN, error) && document.root_count == 1 &&
                   document.data[document.first].kind == DATUM_SCALAR;
    if (is_read) {
        const struct value *scalar = &document.values.items[document.data[document.first].value];
        const char *bytes = values_text(&document.values, document.data[document.first].value);
        *value = values_add(&recorded->document.values, scalar->kind, bytes, scalar->length);
    } else {
        read_fail(error, NULL, "found the initial value \"%.60s\"; expected one such as 0, nil, :a or \"text\"", text);
    }
    document_free(&document);
    return is_read;
}

bool judge_fail_function(struct recorded *recorded, uint32_t index, const char *expected, struct read_error *error) {
    const struct recorded_operation *operation = &recorded->operations[index];
    const struct datum *where = operation->function != NULL ? operation->function : operation->event;
    const char *name = recorded_function(recorded, operation);
    if (name[0] == '\0') {
        return read_fail(error, where, "an operation of this model needs an :f: %s", expected);
    }
    return read_fail(error, where, "this model has no :f \"%.40s\"; expected %s", name, expected);
}
