/* Looks up items or numbers by name in constant time. The table is on the C heap, so it is not for the state of a run.
 */
#ifndef SIM_BASE_NAME_TABLE_H
#define SIM_BASE_NAME_TABLE_H

#include <stdint.h>

struct name_entry {
    const char *name; /* NULL: the entry is free */
    union {
        const void *thing;
        uint32_t number;
    };
};

/* An all-zero struct is an empty table. It does not copy the names. */
struct name_table {
    struct name_entry *entries;
    uint32_t count, size;
};

/* Replaces an earlier item of that name. */
void name_table_put(struct name_table *table, const char *name, const void *thing);
const void *name_table_get(const struct name_table *table, const char *name); /* NULL: none */

/* A table holds items or numbers, not both. This gives a new name the next number, from 0, and returns that. */
uint32_t name_table_add(struct name_table *table, const char *name);
uint32_t name_table_number(const struct name_table *table, const char *name); /* UINT32_MAX: none */

void name_table_free(struct name_table *table);

#endif
