#include "sim/check/message/delivery.h"

#include "sim/base/compare.h"
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/machine/outside.h"
#include "sim/measure/messages/messages.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Message outcomes ---- */

static bool is_wrong(const struct message_fate *fate, enum delivery_promise promise) {
    return promise == DELIVERY_AT_LEAST_ONCE  ? fate->state == MESSAGE_LOST
           : promise == DELIVERY_AT_MOST_ONCE ? fate->handled > 1
                                              : fate->is_late;
}

static bool is_judged(const struct message_fate *fate, enum delivery_promise promise) {
    return promise == DELIVERY_AT_LEAST_ONCE ? fate->state < MESSAGE_UNCLEAR : fate->handled > 0;
}

static void accuse(const struct cluster *cluster, const struct history *history, const struct messages *messages,
                   const struct message_fate *fate, enum delivery_promise promise, struct check_result *result) {
    const struct operation *sent = &history->operations[fate->sent];
    static const enum violation_kind kinds[] = {[DELIVERY_AT_LEAST_ONCE] = VIOLATION_LOST,
                                                [DELIVERY_AT_MOST_ONCE] = VIOLATION_REPEATED,
                                                [DELIVERY_IN_ORDER] = VIOLATION_ORDER};
    uint64_t group = messages->groups[fate->group].number;
    char at[VERDICT_TIME_BYTES];
    verdict_violate(result, kinds[promise],
                    fate->handled > 0 ? history->operations[fate->at].completed : world_now(cluster_world(cluster)));
    verdict_name_sending(result, sent);
    if (fate->handled > 0) {
        verdict_name_reply(result, &history->operations[fate->at]);
    }
    snprintf(result->detail, sizeof result->detail,
             "message %" PRId64 ", which %s sent to topic %" PRIu64 " at %s, was ", sent->value,
             verdict_client(cluster, sent), sent->key, verdict_time(at, sent->invoked));
    if (promise == DELIVERY_AT_LEAST_ONCE) {
        verdict_add(result, "acknowledged, but group %" PRIu64 " never handled it, and no node has it now", group);
    } else if (promise == DELIVERY_AT_MOST_ONCE) {
        verdict_add(result, "handled %u times by group %" PRIu64, fate->handled, group);
    } else {
        verdict_add(result, "handled by group %" PRIu64 " after a newer one from the same client, for the same key",
                    group);
    }
}

static void accuse_stranger(const struct cluster *cluster, const struct history *history,
                            const struct message_group *group, struct check_result *result) {
    const struct operation *work = &history->operations[group->stranger];
    char at[VERDICT_TIME_BYTES];
    verdict_violate(result, VIOLATION_WRONG, work->invoked);
    verdict_name_sending(result, work);
    snprintf(result->detail, sizeof result->detail,
             "%s received message %" PRId64 " at %s, but no client sent it, or the send had failed",
             verdict_client(cluster, work), work->value, verdict_time(at, work->invoked));
}

static void find_lost(const struct cluster *cluster, const struct history *history, const struct messages *messages,
                      uint32_t system, struct check_result *result);

/* Handled messages that follow another one of their group, client and key. */
static uint64_t count_successors(const struct history *history, const struct messages *messages, uint32_t system) {
    struct sort_entry *entries = memory_new(messages->count, 2 * sizeof *entries);
    uint32_t count = 0, successors = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        const struct operation *sent = &history->operations[fate->sent];
        if (messages->groups[fate->group].system == system && fate->handled > 0) {
            entries[count++].key =
                hash_add(hash_add(hash_add(0, fate->group), sent->process), (uint64_t)sent->expected);
        }
    }
    sort_entries(entries, entries + count, count);
    for (uint32_t i = 1; i < count; i++) {
        successors += entries[i].key == entries[i - 1].key;
    }
    free(entries);
    return successors;
}

struct check_result delivery_check(const struct cluster *cluster, const struct history *history,
                                   const struct measures *measures, uint32_t system, enum delivery_promise promise) {
    struct check_result result = {.verdict = VERDICT_HOLDS, .at = -1};
    const struct messages *messages = measures_messages(measures);
    uint64_t wrong = 0, unclear = 0, cut = 0;
    for (uint32_t i = 0; i < messages->count; i++) {
        const struct message_fate *fate = &messages->fates[i];
        if (messages->groups[fate->group].system != system) {
            continue;
        }
        result.looked_at += is_judged(fate, promise);
        result.harmless += promise == DELIVERY_AT_LEAST_ONCE && fate->state == MESSAGE_WAITS;
        unclear += fate->state == MESSAGE_UNCLEAR;
        cut += fate->cut > 0 && fate->cut + fate->handled > 1;
        if (is_wrong(fate, promise) && wrong++ == 0) {
            accuse(cluster, history, messages, fate, promise, &result);
        }
    }
    if (promise == DELIVERY_IN_ORDER) {
        verdict_set_chances(&result, count_successors(history, messages, system));
    }
    result.count = wrong;
    if (wrong > 1) {
        verdict_add(&result, "; %" PRIu64 " such messages in total", wrong);
    }
    for (uint32_t g = 0; promise == DELIVERY_AT_MOST_ONCE && g < messages->group_count; g++) {
        const struct message_group *group = &messages->groups[g];
        if (group->system == system && group->strangers > 0 && result.verdict == VERDICT_HOLDS) {
            accuse_stranger(cluster, history, group, &result);
        }
    }
    if (promise == DELIVERY_AT_MOST_ONCE && result.verdict == VERDICT_HOLDS && cut > 0) {
        result.verdict = VERDICT_INCONCLUSIVE;
        snprintf(result.detail, sizeof result.detail,
                 "a crash interrupted the processing of %" PRIu64
                 " messages, which then started again: it is unknown how far it had got",
                 cut);
    }
    if (promise == DELIVERY_AT_LEAST_ONCE && wrong == 0 && unclear > 0) {
        bool is_opaque = cluster_system(cluster, system)->model->holds == NULL;
        result.verdict = VERDICT_INCONCLUSIVE;
        snprintf(result.detail, sizeof result.detail, "%" PRIu64 " acknowledged messages were not handled, and %s",
                 unclear,
                 is_opaque ? "the system does not show whether it still has them"
                           : "a node that may have them is unreachable");
        if (is_opaque) {
            find_lost(cluster, history, messages, system, &result);
        }
    }
    return result;
}

/* ---- Places ---- */

struct place {
    uint64_t log;
    int64_t number, message;
    uint32_t receipt, part; /* index in the history, and among its parts */
};

static int compare_places(const void *a, const void *b) {
    const struct place *one = a, *other = b;
    int order = compare_then(compare_unsigned(one->log, other->log), compare_signed(one->number, other->number));
    order = compare_then(order, compare_unsigned(one->receipt, other->receipt));
    return compare_then(order, compare_unsigned(one->part, other->part));
}

static int compare_messages(const void *a, const void *b) {
    const struct place *one = a, *other = b;
    return compare_then(compare_signed(one->message, other->message), compare_places(a, b));
}

static struct place *collect_places(const struct cluster *cluster, const struct history *history, uint16_t workload,
                                    uint32_t *count) {
    struct place *places = NULL;
    *count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *receipt = &history->operations[i];
        uint32_t parts = 0;
        const struct operation_part *part =
            receipt->workload == workload && receipt->kind == OP_RECEIVE && receipt->outcome == OUTCOME_OK
                ? cluster_parts(cluster, receipt->result, &parts)
                : NULL;
        for (uint32_t k = 0; k < parts; k++) {
            if (part[k].expected != 0) {
                places = memory_grow(places, *count, sizeof *places);
                places[(*count)++] = (struct place){part[k].key, part[k].expected, part[k].value, i, k};
            }
        }
    }
    return places;
}

/* Returns the receipt of a different message at the position that was acknowledged for `sent`. Returns NULL if there is
 * none, or if `sent` was also received. */
static const struct place *replacement_of(const struct operation *sent, const struct place *places, uint32_t count) {
    const struct place *found = NULL;
    for (const struct place *place = places; place < places + count; place++) {
        if (place->log == sent->key && place->message == sent->value) {
            return NULL;
        }
        found = found == NULL && place->log == sent->key && place->number == sent->result ? place : found;
    }
    return found;
}

/* Positions that a consumer jumped over: those between `after` and `place`. */
struct jump {
    int64_t after;
    const struct place *place;
};

/* What the consumers of one workload received. */
struct receipts {
    struct place *places; /* in the order of the history */
    struct jump *jumps;
    uint32_t count, jump_count;
};

/* A consumer that restarts begins where others have committed, so only jumps within one session count. */
static void collect_jumps(const struct history *history, struct receipts *receipts) {
    uint32_t clients = 0;
    for (uint32_t i = 0; i < receipts->count; i++) {
        uint32_t client = history->operations[receipts->places[i].receipt].process;
        clients = client >= clients ? client + 1 : clients;
    }
    const struct place **lasts = memory_new(clients, sizeof *lasts);
    receipts->jumps = memory_new(receipts->count, sizeof *receipts->jumps);
    for (const struct place *place = receipts->places; place < receipts->places + receipts->count; place++) {
        const struct operation *receipt = &history->operations[place->receipt];
        const struct place *last = lasts[receipt->process];
        if (last != NULL && history->operations[last->receipt].offset == receipt->offset && last->log == place->log &&
            place->number - 1 > last->number) {
            receipts->jumps[receipts->jump_count++] = (struct jump){last->number, place};
        }
        lasts[receipt->process] = place;
    }
    free(lasts);
}

/* Returns the receipt of a later position than that of `sent`, by a consumer that jumped over it, or by any consumer if
 * nobody received `sent`. Returns NULL if there is none. Maelstrom calls these a skip and a lost write (kafka.clj). */
static const struct place *overtaker_of(const struct operation *sent, const struct receipts *receipts) {
    for (const struct jump *jump = receipts->jumps; jump < receipts->jumps + receipts->jump_count; jump++) {
        if (jump->place->log == sent->key && jump->after < sent->result && sent->result < jump->place->number) {
            return jump->place;
        }
    }
    const struct place *found = NULL;
    for (const struct place *place = receipts->places; place < receipts->places + receipts->count; place++) {
        if (place->log == sent->key && place->message == sent->value) {
            return NULL;
        }
        found = found == NULL && place->log == sent->key && place->number > sent->result ? place : found;
    }
    return found;
}

static void judge_unclear(const struct cluster *cluster, const struct history *history, const struct operation *sent,
                          const struct receipts *receipts, struct check_result *result) {
    const struct place *replacement = replacement_of(sent, receipts->places, receipts->count), *other = replacement;
    if (other == NULL && receipts->jumps != NULL) {
        other = overtaker_of(sent, receipts);
    }
    if (other == NULL) {
        return;
    }
    const struct operation *receipt = &history->operations[other->receipt];
    char at[VERDICT_TIME_BYTES];
    verdict_violate(result, VIOLATION_LOST,
                    receipt->completed > sent->completed ? receipt->completed : sent->completed);
    verdict_name_sending(result, sent);
    verdict_name_reply(result, receipt);
    snprintf(result->detail, sizeof result->detail,
             "message %" PRId64 ", which %s sent to topic %" PRIu64 " at %s, was acknowledged", sent->value,
             verdict_client(cluster, sent), sent->key, verdict_time(at, sent->invoked));
    if (replacement != NULL) {
        verdict_add(result, ", but no consumer received it: %s found message %" PRId64 " at its offset",
                    verdict_client(cluster, receipt), other->message);
    } else { /* a program's position is its offset plus 1 */
        verdict_add(result, " with offset %" PRId64 ", but polls skipped it: %s received offset %" PRId64 " without it",
                    sent->result - 1, verdict_client(cluster, receipt), other->number - 1);
    }
}

/* For a system whose state cannot be inspected: a message is lost if consumers found another one in its place. Some
 * protocols also promise that each consumer gets all messages of a topic in order. */
static void find_lost(const struct cluster *cluster, const struct history *history, const struct messages *messages,
                      uint32_t system, struct check_result *result) {
    for (uint32_t g = 0; g < messages->group_count && result->verdict != VERDICT_VIOLATED; g++) {
        const struct message_group *group = &messages->groups[g];
        struct receipts receipts = {0};
        if (group->system == system) {
            receipts.places = collect_places(cluster, history, (uint16_t)group->workload, &receipts.count);
        }
        if (receipts.places == NULL) {
            continue;
        }
        if (outside_delivers_in_order(cluster, system)) {
            collect_jumps(history, &receipts);
        }
        for (uint32_t i = 0; i < group->count && result->verdict != VERDICT_VIOLATED; i++) {
            const struct message_fate *fate = &messages->fates[group->first + i];
            const struct operation *sent = &history->operations[fate->sent];
            if (fate->state == MESSAGE_UNCLEAR && sent->outcome == OUTCOME_OK) {
                judge_unclear(cluster, history, sent, &receipts, result);
            }
        }
        free(receipts.places);
        free(receipts.jumps);
    }
}

static void tell_places(const struct place *one, const struct place *other, enum place_promise promise,
                        struct check_result *result) {
    if (promise == PLACES_DIFFER) {
        snprintf(result->detail, sizeof result->detail,
                 "message %" PRId64 " is at offset %" PRId64 " of log %" PRIu64 ", and at offset %" PRId64
                 " of log %" PRIu64,
                 one->message, one->number, one->log, other->number, other->log);
    } else {
        snprintf(result->detail, sizeof result->detail,
                 "at offset %" PRId64 " of log %" PRIu64 ", one reader found message %" PRId64
                 " and another one message %" PRId64,
                 one->number, one->log, one->message, other->message);
    }
}

struct check_result delivery_check_places(const struct cluster *cluster, const struct history *history,
                                          uint16_t workload, enum place_promise promise) {
    struct check_result result = {.verdict = VERDICT_HOLDS, .at = -1};
    uint32_t count;
    struct place *places = collect_places(cluster, history, workload, &count);
    if (count > 0) {
        qsort(places, count, sizeof *places, promise == PLACES_DIFFER ? compare_messages : compare_places);
    }
    result.looked_at = result.harmless = count;
    for (uint32_t i = 1; i < count && result.verdict == VERDICT_HOLDS; i++) {
        const struct place *before = &places[i - 1], *place = &places[i];
        bool is_same_place = before->log == place->log && before->number == place->number;
        bool is_same_message = before->message == place->message;
        result.harmless -= is_same_place != (promise == PLACES_DIFFER);
        if (is_same_place == is_same_message || is_same_place == (promise == PLACES_DIFFER)) {
            continue;
        }
        verdict_violate(&result, promise == PLACES_DIFFER ? VIOLATION_REPEATED : VIOLATION_CONFLICT,
                        history->operations[place->receipt].completed);
        verdict_name_reply(&result, &history->operations[before->receipt]);
        verdict_name_reply(&result, &history->operations[place->receipt]);
        for (uint32_t k = 0; promise == PLACES_DIFFER && k < history->count; k++) {
            if (history->operations[k].kind == OP_SEND && history->operations[k].value == place->message) {
                verdict_name_sending(&result, &history->operations[k]);
            }
        }
        tell_places(before, place, promise, &result);
    }
    free(places);
    return result;
}
