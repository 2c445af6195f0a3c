#include "sim/base/name_table.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static struct name_entry *find_entry(const struct name_table *table, const char *name) {
    uint32_t at = (uint32_t)hash_text(name) & (table->size - 1);
    while (table->entries[at].name != NULL && strcmp(table->entries[at].name, name) != 0) {
        at = (at + 1) & (table->size - 1);
    }
    return &table->entries[at];
}

static void grow_table(struct name_table *table) {
    struct name_table old = *table;
    table->size = old.size == 0 ? 16 : 2 * old.size;
    table->entries = memory_new(table->size, sizeof *table->entries);
    for (uint32_t i = 0; i < old.size; i++) {
        if (old.entries[i].name != NULL) {
            *find_entry(table, old.entries[i].name) = old.entries[i];
        }
    }
    free(old.entries);
}

static struct name_entry *take_entry(struct name_table *table, const char *name) {
    if (2 * table->count >= table->size) {
        grow_table(table);
    }
    struct name_entry *entry = find_entry(table, name);
    table->count += entry->name == NULL;
    entry->name = name;
    return entry;
}

void name_table_put(struct name_table *table, const char *name, const void *thing) {
    take_entry(table, name)->thing = thing;
}

const void *name_table_get(const struct name_table *table, const char *name) {
    return table->size == 0 ? NULL : find_entry(table, name)->thing;
}

uint32_t name_table_add(struct name_table *table, const char *name) {
    uint32_t number = table->count;
    take_entry(table, name)->number = number;
    assert(table->count > number);
    return number;
}

uint32_t name_table_number(const struct name_table *table, const char *name) {
    const struct name_entry *entry = table->size > 0 ? find_entry(table, name) : NULL;
    return entry != NULL && entry->name != NULL ? entry->number : UINT32_MAX;
}

void name_table_free(struct name_table *table) {
    free(table->entries);
    *table = (struct name_table){0};
}
