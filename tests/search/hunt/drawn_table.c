#include "tests/search/hunt/drawn_table.h"

#include "sim/base/hash.h"
#include "sim/format/json.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ROOM = 1 << 14, PLACE_BYTES = 200 };

struct row {
    char place[PLACE_BYTES];
    uint32_t count;
    bool has_number;
    double least, most, sum;
};

struct drawn_table {
    uint64_t hash;
    struct row rows[ROOM]; /* ordered by the hash of their places; unused rows have a count of 0 */
};

struct drawn_table *drawn_table_new(void) {
    return calloc(1, sizeof(struct drawn_table));
}

static void add(struct drawn_table *table, const char *place, const double *number) {
    uint64_t at = hash_text(place) % ROOM;
    while (table->rows[at].count > 0 && strcmp(table->rows[at].place, place) != 0) {
        at = (at + 1) % ROOM;
    }
    struct row *row = &table->rows[at];
    snprintf(row->place, sizeof row->place, "%s", place);
    if (number != NULL) {
        row->least = row->count == 0 || *number < row->least ? *number : row->least;
        row->most = row->count == 0 || *number > row->most ? *number : row->most;
        row->sum += *number;
        row->has_number = true;
    }
    row->count++;
}

/* "store/3" is recorded as the number 3 at the place "store/#". */
static void add_word(struct drawn_table *table, const char *place, const char *word) {
    char text[PLACE_BYTES];
    size_t digits = strcspn(word, "0123456789");
    char *end = NULL;
    double number = word[digits] != '\0' ? strtod(word + digits, &end) : 0;
    if (end == NULL) {
        snprintf(text, sizeof text, "%s = %s", place, word);
    } else {
        snprintf(text, sizeof text, "%s = %.*s#%s", place, (int)digits, word, end);
    }
    add(table, text, end != NULL ? &number : NULL);
}

static void add_item(struct drawn_table *table, const char *place, const cJSON *item) {
    int64_t time;
    double number = item->valuedouble;
    if (cJSON_IsNumber(item)) {
        add(table, place, &number);
    } else if (json_read_time(item, &time)) {
        number = (double)time / 1e6;
        add(table, place, &number);
    } else if (cJSON_IsString(item)) {
        add_word(table, place, item->valuestring);
    } else if (item->child == NULL) {
        add_word(table, place, cJSON_IsTrue(item) ? "true" : cJSON_IsFalse(item) ? "false" : "nothing");
    }
    for (const cJSON *child = item->child; child != NULL; child = child->next) {
        char below[PLACE_BYTES];
        snprintf(below, sizeof below, "%s%s%s", place, place[0] != '\0' && child->string != NULL ? "." : "",
                 child->string != NULL ? child->string : "[]");
        add_item(table, below, child);
    }
}

void drawn_table_add(struct drawn_table *table, const char *scenario) {
    cJSON *root = cJSON_Parse(scenario);
    table->hash = hash_add(table->hash, hash_text(scenario));
    add_item(table, "", root);
    cJSON_Delete(root);
}

static int by_place(const void *left, const void *right) {
    const struct row *a = left, *b = right;
    return strcmp(a->place, b->place);
}

void drawn_table_print(struct drawn_table *table, struct text *out) {
    qsort(table->rows, ROOM, sizeof *table->rows, by_place);
    for (uint32_t i = 0; i < ROOM; i++) {
        const struct row *row = &table->rows[i];
        if (row->has_number) {
            text_add(out, "%s: %u, from %.6g to %.6g, mean %.6g\n", row->place, row->count, row->least, row->most,
                     row->sum / row->count);
        } else if (row->count > 0) {
            text_add(out, "%s: %u\n", row->place, row->count);
        }
    }
    text_add(out, "hash: %016" PRIx64 "\n", table->hash);
    free(table);
}
