/* Looks up items by name in constant time, because files can have many anchors, keys and variables. */
#ifndef SIM_LEARN_MANIFESTS_NAME_TABLE_H
#define SIM_LEARN_MANIFESTS_NAME_TABLE_H

#include <stdint.h>

struct name_entry {
    const char *name; /* NULL: the entry is free */
    const void *thing;
};

/* An all-zero struct is an empty table. It does not copy the names. */
struct name_table {
    struct name_entry *entries;
    uint32_t count, size;
};

/* Replaces an earlier item of that name. */
void name_table_put(struct name_table *table, const char *name, const void *thing);
const void *name_table_get(const struct name_table *table, const char *name); /* NULL: none */
void name_table_free(struct name_table *table);

#endif
