/* The table of operation kinds, and the effects of key operations on data. */
#include "sim/machine/operation.h"

#include "sim/base/hash.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

static_assert(OPERATION_COUNT <= 32, "a set of operations, such as model.operations, has 32 bits");

/* ---- The table ---- */

/* The request carries the bytes of a value. */
#define WITH_VALUE .is_sized = true, .carries_value = true

const struct operation_description operation_kinds[OPERATION_COUNT] = {
    [OP_READ] = {.name = "read", .plural = "reads", .family = FAMILY_REGISTERS, .reads = true, .is_sized = true},
    [OP_WRITE] = {.name = "write",
                  .plural = "writes",
                  .family = FAMILY_REGISTERS,
                  .value = VALUE_IS_NEW,
                  .writes = true,
                  WITH_VALUE},
    [OP_CAS] = {.name = "cas",
                .plural = "cas",
                .title = "compare-and-sets",
                .family = FAMILY_REGISTERS,
                .value = VALUE_IS_NEW,
                .writes = true,
                WITH_VALUE},
    [OP_INCREMENT] = {.name = "increment",
                      .plural = "increments",
                      .family = FAMILY_REGISTERS,
                      .value = VALUE_IS_1,
                      .writes = true,
                      .accumulates = true,
                      .is_sized = true},
    [OP_APPEND] = {.name = "append",
                   .plural = "appends",
                   .family = FAMILY_REGISTERS,
                   .value = VALUE_IS_NEW,
                   .writes = true,
                   .accumulates = true,
                   WITH_VALUE},
    [OP_REQUEST] = {.name = "request", .plural = "requests", .family = FAMILY_REQUESTS, .is_sized = true},
    [OP_TRANSACTION] = {.name = "transaction",
                        .plural = "transactions",
                        .family = FAMILY_TRANSACTIONS,
                        .value = VALUE_IS_PLANNED,
                        WITH_VALUE},
    [OP_INSERT] =
        {.name = "insert", .plural = "inserts", .family = FAMILY_ORDERED_KEYS, .value = VALUE_IS_NEW, WITH_VALUE},
    [OP_LOWER] = {.name = "lower", .plural = "look-ups", .family = FAMILY_ORDERED_KEYS, .reads = true},
    [OP_SEND] = {.name = "send", .plural = "sends", .family = FAMILY_MESSAGES, .value = VALUE_IS_NEW, WITH_VALUE},
    [OP_RECEIVE] = {.name = "receive",
                    .plural = "polls",
                    .family = FAMILY_MESSAGES,
                    .value = VALUE_IS_PLANNED,
                    .reads = true,
                    .is_of_consumer = true},
    [OP_ACKNOWLEDGE] = {.name = "acknowledge",
                        .plural = "acknowledgements",
                        .family = FAMILY_MESSAGES,
                        .value = VALUE_IS_PLANNED},
    [OP_HANDLE] = {.name = "handle",
                   .plural = "works",
                   .family = FAMILY_MESSAGES,
                   .value = VALUE_IS_PLANNED,
                   .is_of_consumer = true},
    [OP_POST] = {.name = "post", .plural = "posts", .family = FAMILY_FEEDS, .value = VALUE_IS_NEW, WITH_VALUE},
    [OP_LOAD] = {.name = "load", .plural = "loads", .family = FAMILY_FEEDS, .value = VALUE_IS_PLANNED, .reads = true},
    [OP_FOLLOW] = {.name = "follow", .plural = "follows", .family = FAMILY_FEEDS, .value = VALUE_IS_PLANNED},
    [OP_UNFOLLOW] = {.name = "unfollow", .plural = "unfollows", .family = FAMILY_FEEDS, .value = VALUE_IS_PLANNED},
    [OP_RETRACT] = {.name = "retract", .plural = "retractions", .family = FAMILY_FEEDS, .value = VALUE_IS_PLANNED},
    [OP_ID] = {.name = "id", .plural = "ids", .family = FAMILY_IDS},
    [OP_ORDER] = {.name = "order", .plural = "orders", .family = FAMILY_ORDERS, .value = VALUE_IS_PLANNED, WITH_VALUE},
    [OP_ASK_ORDER] = {.name = "page", .plural = "pages", .family = FAMILY_QUESTIONS, .reads = true},
    [OP_ASK_TIMELINE] = {.name = "timeline", .plural = "timelines", .family = FAMILY_QUESTIONS, .reads = true},
    [OP_ASK_FRIENDS] = {.name = "friends", .plural = "friends", .family = FAMILY_QUESTIONS, .reads = true},
    [OP_ASK_PURCHASES] = {.name = "purchases", .plural = "purchases", .family = FAMILY_QUESTIONS, .reads = true},
    [OP_ASK_HOME] = {.name = "home", .plural = "homes", .family = FAMILY_QUESTIONS, .reads = true},
    [OP_ECHO] = {.name = "echo", .plural = "echoes", .family = FAMILY_ECHOES, .value = VALUE_IS_NEW, WITH_VALUE},
    [OP_ADD] = {.name = "add", .plural = "additions", .family = FAMILY_COUNTERS, .value = VALUE_IS_PLANNED},
    [OP_SUM] = {.name = "sum", .plural = "sums", .family = FAMILY_COUNTERS, .reads = true},
    [OP_PUT] = {.name = "put", .plural = "puts", .family = FAMILY_SETS, .value = VALUE_IS_NEW, WITH_VALUE},
    [OP_ELEMENTS] = {.name = "elements", .plural = "set reads", .family = FAMILY_SETS, .reads = true},
};

const char *operation_name(enum operation_kind kind) {
    return (uint32_t)kind < OPERATION_COUNT ? operation_kinds[kind].name : NULL;
}

const char *operation_plural(enum operation_kind kind) {
    return (uint32_t)kind < OPERATION_COUNT ? operation_kinds[kind].plural : NULL;
}

void operation_print(enum operation_kind kind, uint64_t key, char *text, size_t size) {
    if (operation_kinds[kind].family == FAMILY_REGISTERS) {
        snprintf(text, size, "%s of key %" PRIu64, operation_name(kind), key);
    } else {
        snprintf(text, size, "%s", operation_name(kind));
    }
}

/* ---- Effects of operations on data ---- */

/* The value is mixed before it is combined with the list's digest. Small values differ in few bits. Without the mixing,
 * two lists whose digests differ in just those bits would collide. */
static uint64_t append_salt(int64_t value) {
    return hash_mix((uint64_t)value + UINT64_C(0x9e3779b97f4a7c15));
}

int64_t operation_append(int64_t list, int64_t value) {
    return (int64_t)(hash_mix((uint64_t)list ^ append_salt(value)));
}

static bool is_out_of_bounds(int64_t count, int64_t bound) {
    if (bound < OPERATION_AT_LEAST(0) / 2) {
        return count < bound - OPERATION_AT_LEAST(0);
    }
    return bound != 0 && count >= bound;
}

struct operation_effect operation_apply(enum operation_kind kind, int64_t before, int64_t value, int64_t expected) {
    struct operation_effect effect = {.after = before};
    switch (kind) {
    case OP_READ:
        effect.result = before;
        return effect;
    case OP_WRITE:
        effect.after = effect.result = value;
        break;
    case OP_CAS:
        if (before != expected) {
            return effect;
        }
        effect.after = value;
        effect.result = 1;
        break;
    case OP_INCREMENT:
        effect.after = effect.result = (int64_t)((uint64_t)before + (uint64_t)value);
        if (is_out_of_bounds(effect.after, expected)) {
            return (struct operation_effect){.after = before, .result = OPERATION_FULL};
        }
        break;
    case OP_APPEND:
        effect.after = effect.result = operation_append(before, value);
        break;
    default: /* these operations do more than change one key */
        return effect;
    }
    effect.writes = true;
    return effect;
}

/* The inverse of hash_mix. An xor with the number's own upper bits is undone by repeating it. A multiplication is
 * undone by multiplying by the inverse of the odd factor modulo 2^64. */
static uint64_t unmix(uint64_t x) {
    x = x ^ (x >> 31) ^ (x >> 62);
    x *= UINT64_C(0x319642b2d24d8ec3);
    x = x ^ (x >> 27) ^ (x >> 54);
    x *= UINT64_C(0x96de1b173f119089);
    return x ^ (x >> 30) ^ (x >> 60);
}

int64_t operation_unappend(int64_t list, int64_t value) {
    return (int64_t)(unmix((uint64_t)list) ^ append_salt(value));
}

bool operation_changes(enum operation_kind kind, int64_t expected) {
    const uint32_t changes = 1u << OP_WRITE | 1u << OP_CAS | 1u << OP_INCREMENT | 1u << OP_APPEND | 1u << OP_INSERT;
    return (changes & 1u << kind) != 0 || (kind == OP_TRANSACTION && expected == 0);
}
