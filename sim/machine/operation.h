/* The table of operation kinds. Clients, metrics, checks, reports and pictures get all their information about a kind
 * from its row. An operation's effect on data is defined in spacelike.h and operation_apply.
 *
 * To add a kind, add a constant at the end of enum operation_kind, and a row in operation.c. */
#ifndef SIM_MACHINE_OPERATION_H
#define SIM_MACHINE_OPERATION_H

#include "sim/spacelike.h"

/* The kind of data that an operation concerns. The schema lists operations in this order. */
enum operation_family {
    FAMILY_NONE,
    FAMILY_REGISTERS, /* one key and its value; operation_apply defines their effects */
    FAMILY_ORDERED_KEYS,
    FAMILY_REQUESTS,
    FAMILY_TRANSACTIONS,
    FAMILY_MESSAGES,
    FAMILY_FEEDS,
    FAMILY_IDS,
    FAMILY_ORDERS,
    FAMILY_QUESTIONS,
    FAMILY_ECHOES,
    FAMILY_COUNTERS,
    FAMILY_SETS,
    FAMILY_COUNT
};

/* Where a client gets the `value` of an operation. */
enum operation_value {
    VALUE_IS_0,
    VALUE_IS_1,
    VALUE_IS_NEW,    /* unique among all operations */
    VALUE_IS_PLANNED /* from the workload's plan */
};

struct operation_description {
    const char *name;   /* the name in scenarios, metrics and files: "read" */
    const char *plural; /* "reads" */
    const char *title;  /* the plural in pictures; NULL: `plural` */
    enum operation_family family;
    enum operation_value value;
    bool reads;         /* the operation changes nothing; pictures show it among the reads */
    bool writes;        /* the operation may change the value of its key */
    bool accumulates;   /* the operation computes the new value from the old one, and returns it */
    bool is_sized;      /* clients specify how many bytes the value represents */
    bool carries_value; /* the value's bytes travel with the request */
    /* The operation is a consumer's wait for messages, or its work on one. The system cannot succeed or fail at it, so
     * availability, latency and rates exclude it. */
    bool is_of_consumer;
};

extern const struct operation_description operation_kinds[OPERATION_COUNT]; /* the row of OP_KIND_COUNT is empty */

const char *operation_plural(enum operation_kind kind); /* "reads"; NULL: none */
/* Prints an operation, as in "write of key 4". If the operation has no key of its own, prints only its name. */
void operation_print(enum operation_kind kind, uint64_t key, char *text, size_t size);

/* Whether an operation may change data; `expected` comes from its request. */
bool operation_changes(enum operation_kind kind, int64_t expected);

/* The inverse of operation_append: the list that gives the digest `list` when `value` is appended. A checker uses it to
 * find the list as it was before an acknowledged append. */
int64_t operation_unappend(int64_t list, int64_t value);

#endif
