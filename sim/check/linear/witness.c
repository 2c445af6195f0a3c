#include "sim/check/linear/witness.h"

#include "sim/base/compare.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool witness_begin(struct witness *witness, uint32_t room) {
    *witness = (struct witness){.bars = calloc((size_t)room + 1, sizeof *witness->bars)};
    return witness->bars != NULL;
}

void witness_free(struct witness *witness) {
    free(witness->bars);
    memset(witness, 0, sizeof *witness);
}

/* ---- Choosing the operations to show ----------------------------------------------------------------------------- */

/* Low ranks are shown first. Ties go to the later position in the order, or to the later start. */
struct rank {
    uint32_t class, bar;
    uint32_t place;
    sim_time from;
};

static int compare_ranks(const void *left, const void *right) {
    const struct rank *a = left, *b = right;
    int order = compare_then(compare_unsigned(a->class, b->class), compare_unsigned(b->place, a->place));
    return compare_then(order, compare_then(compare_signed(b->from, a->from), compare_unsigned(a->bar, b->bar)));
}

static bool is_below(const struct witness_bar *a, const struct witness_bar *b) {
    return compare_then(compare_signed(a->from, b->from), strcmp(a->client, b->client)) > 0;
}

/* Inserts a bar among `count` sorted bars. Bars of one client that begin together keep the order of their ranks; with
 * qsort, that would depend on the C library. */
static void insert_bar(struct witness_bar *bars, uint32_t count, const struct witness_bar *bar) {
    for (; count > 0 && is_below(&bars[count - 1], bar); count--) {
        bars[count] = bars[count - 1];
    }
    bars[count] = *bar;
}

void witness_choose(struct witness *witness, uint32_t most) {
    struct rank *ranks = malloc(((size_t)witness->count + 1) * sizeof *ranks);
    struct witness_bar *kept = malloc(((size_t)most + 1) * sizeof *kept);
    const struct witness_bar *culprit = NULL;
    if (ranks == NULL || kept == NULL) {
        goto end;
    }
    for (uint32_t i = 0; i < witness->count; i++) {
        culprit = witness->bars[i].is_culprit ? &witness->bars[i] : culprit;
    }
    for (uint32_t i = 0; i < witness->count; i++) {
        const struct witness_bar *bar = &witness->bars[i];
        bool is_beside = culprit != NULL && bar->to > culprit->from && bar->from < culprit->to;
        uint32_t class = bar->is_culprit ? 0 : bar->is_in_conflict ? 1 : is_beside ? 2 : bar->place > 0 ? 3 : 4;
        ranks[i] = (struct rank){class, i, bar->place, bar->from};
    }
    qsort(ranks, witness->count, sizeof *ranks, compare_ranks);
    uint32_t count = witness->count < most ? witness->count : most;
    while (count > 1 && ranks[count - 1].class == 4) {
        count--; /* never answered and in no conflict: not worth showing */
    }
    for (uint32_t i = 0; i < count; i++) {
        insert_bar(kept, i, &witness->bars[ranks[i].bar]);
    }
    memcpy(witness->bars, kept, count * sizeof *kept);
    witness->left_out += witness->count - count;
    witness->count = count;
end:
    free(ranks);
    free(kept);
}

/* ---- Pictures of a history --------------------------------------------------------------------------------------- */

enum { VALUE_BYTES = 24, OWN_VALUES = 1000000000 };

/* Values of Spacelike's own clients identify their writers (sim/load/operation.c); those of recorded histories may be
 * anything. */
static bool has_own_values(const struct history *history) {
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->kind == OP_WRITE && operation->value != 0) {
            return operation->value == (int64_t)(operation->process + 1) * OWN_VALUES + operation->sequence;
        }
    }
    return false;
}

uint32_t witness_version(const struct history *history, int64_t value) {
    if (value <= OWN_VALUES || !has_own_values(history)) {
        return 0;
    }
    const struct operation *write = history->operations, *end = history->operations + history->count;
    while (write < end && (write->kind != OP_WRITE || write->value != value)) {
        write++;
    }
    uint32_t version = 0;
    for (const struct operation *it = history->operations; write < end && it <= write; it++) {
        version += it->kind == OP_WRITE && it->key == write->key && !it->is_expiry;
    }
    return version;
}

static const char *print_value(const struct history *history, int64_t value, char text[static VALUE_BYTES]) {
    const uint32_t version = witness_version(history, value);
    if (version > 0) {
        snprintf(text, VALUE_BYTES, "version %" PRIu32, version);
    } else if (value == 0 && has_own_values(history)) {
        snprintf(text, VALUE_BYTES, "nothing");
    } else {
        snprintf(text, VALUE_BYTES, "%" PRId64, value);
    }
    return text;
}

static void label(const struct operation *operation, const struct history *history,
                  char text[static WITNESS_LABEL_BYTES]) {
    char value[VALUE_BYTES], expected[VALUE_BYTES];
    bool has_result = operation->outcome == OUTCOME_OK;
    const char *name = operation_name((enum operation_kind)operation->kind);
    if (operation->kind == OP_WRITE && operation->value == 0 && has_own_values(history)) {
        snprintf(text, WITNESS_LABEL_BYTES, "delete");
        return;
    }
    print_value(history, operation->value, value);
    switch ((enum operation_kind)operation->kind) {
    case OP_READ:
        snprintf(text, WITNESS_LABEL_BYTES, "read %s", print_value(history, operation->result, value));
        break;
    case OP_CAS:
        snprintf(text, WITNESS_LABEL_BYTES, "cas %s to %s%s", print_value(history, operation->expected, expected),
                 value, has_result && operation->result == 0 ? ": refused" : "");
        break;
    case OP_INCREMENT:
    case OP_APPEND:
        if (has_result) {
            snprintf(text, WITNESS_LABEL_BYTES, "%s %s: %" PRId64, name, value, operation->result);
            break;
        }
        snprintf(text, WITNESS_LABEL_BYTES, "%s %s", name, value);
        break;
    default:
        snprintf(text, WITNESS_LABEL_BYTES, "%s %s", name, value);
    }
}

/* Whether the sorted numbers include this one. */
static bool holds(const uint32_t *numbers, uint32_t count, uint32_t number) {
    return count > 0 && bsearch(&number, numbers, count, sizeof *numbers, compare_uint32s) != NULL;
}

bool witness_of_history(struct witness *witness, const struct history *history, const struct linear_witness *found) {
    uint32_t *places = calloc((size_t)history->count + 1, sizeof *places);
    if (!witness_begin(witness, found->prefix_count) || places == NULL) {
        free(places);
        return false;
    }
    for (uint32_t i = 0; i < found->path_count; i++) {
        places[found->path[i]] = i + 1;
    }
    for (uint32_t i = 0; i < found->prefix_count; i++) {
        uint32_t index = found->prefix[i];
        const struct operation *operation = &history->operations[index];
        struct witness_bar *bar = &witness->bars[witness->count];
        if (operation->kind == OP_READ && operation->outcome != OUTCOME_OK) {
            continue; /* it says nothing */
        }
        *bar = (struct witness_bar){.from = operation->invoked,
                                    .to = operation->outcome == OUTCOME_OK ? operation->completed : SIM_NEVER,
                                    .place = places[index],
                                    .operation = index,
                                    .kind = operation->kind == OP_READ    ? WITNESS_READ
                                            : operation->kind == OP_WRITE ? WITNESS_WRITE
                                                                          : WITNESS_BOTH,
                                    .is_culprit = index == found->culprit,
                                    .is_in_conflict = holds(found->conflict, found->conflict_count, index)};
        snprintf(bar->client, sizeof bar->client, "client %" PRIu32, operation->process + 1);
        witness->count++;
    }
    witness->has_times = true;
    witness->path_count = found->path_count;
    const struct operation *culprit = &history->operations[found->culprit];
    char labelled[WITNESS_LABEL_BYTES];
    label(culprit, history, labelled);
    snprintf(witness->what, sizeof witness->what, "key %" PRIu64 ", client %" PRIu32 ": %s", found->key,
             culprit->process + 1, labelled);
    char value[VALUE_BYTES];
    snprintf(witness->after, sizeof witness->after, "leaves %s%s", has_own_values(history) ? "" : "the value ",
             print_value(history, found->path_value, value));
    if (has_own_values(history)) {
        snprintf(witness->values, sizeof witness->values, "version 3: what the key's third write wrote");
    }
    witness_choose(witness, WITNESS_MOST_BARS);
    for (struct witness_bar *bar = witness->bars; bar < witness->bars + witness->count; bar++) {
        label(&history->operations[bar->operation], history, bar->label);
    }
    free(places);
    return true;
}
