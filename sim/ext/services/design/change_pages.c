#include "sim/ext/services/design/change_pages.h"

#include <assert.h>
#include <string.h>

enum { PAGE_CHANGES = 128, MOST_UNPACKED = 512, NUMBER_BYTES = 10 /* at most, for a packed number */ };

struct change_page {
    void *memory;          /* records, or their packed bytes */
    uint32_t packed_bytes; /* 0: it is not packed */
};

/* A shape has these flags in its lowest byte; then follow `operation`, `together` and `step`. */
enum { IS_KEPT = 1, IS_APPLIED = 2, HAS_CONTENT = 4, VALUE_IS_ID = 8, IS_HANDLED = 16, HAS_RANKS = 32 };

/* ---- Numbers, seven bits in a byte ---- */

static uint8_t *put_number(uint8_t *to, uint64_t number) {
    for (; number >= 128; number >>= 7) {
        *to++ = (uint8_t)(number | 128);
    }
    *to = (uint8_t)number;
    return to + 1;
}

static uint64_t take_number(const uint8_t **from) {
    uint64_t number = 0;
    for (unsigned shift = 0;; shift += 7) {
        uint8_t byte = *(*from)++;
        number |= (uint64_t)(byte & 127) << shift;
        if (byte < 128) {
            return number;
        }
    }
}

/* The sign goes to the lowest bit, so that small differences take few bytes. */
static uint8_t *put_difference(uint8_t *to, uint64_t number, uint64_t before) {
    uint64_t difference = number - before;
    return put_number(to, difference << 1 ^ -(difference >> 63));
}

static uint64_t take_difference(const uint8_t **from, uint64_t before) {
    uint64_t folded = take_number(from);
    return before + (folded >> 1 ^ -(folded & 1));
}

/* ---- Pages ---- */

/* Only messages, elements of lists and the changes that services consume are read again. */
static uint64_t shape_of(const struct change_pages *pages, const struct change_record *change) {
    if (change->number != 0) {
        return IS_KEPT;
    }
    const struct design_table *table = &pages->design->tables[pages->design->steps[change->step].table];
    bool has_content = table->kind == TABLE_TOPIC || table->kind == TABLE_LISTS || table->consumer_count > 0;
    uint64_t flags = (change->times > 0 ? IS_APPLIED : 0) | (has_content ? HAS_CONTENT : 0) |
                     (change->value == (int64_t)change->id ? VALUE_IS_ID : 0) |
                     (change->handled > 1 ? HAS_RANKS : change->handled * IS_HANDLED);
    return flags | (uint64_t)change->operation << 8 | (uint64_t)change->together << 16 | (uint64_t)change->step << 24;
}

static uint32_t index_of_shape(struct change_pages *pages, uint64_t shape) {
    uint32_t *number = number_map_add(&pages->shape_numbers, pages->arena, shape);
    if (*number == 0) {
        *number = pages->shape_numbers.count;
        pages->shapes =
            arena_array_reserve(pages->arena, pages->shapes, *number - 1, &pages->shape_capacity, sizeof shape);
        pages->shapes[*number - 1] = shape;
    }
    return *number - 1;
}

static void pack(struct change_pages *pages, struct change_page *page) {
    uint8_t bytes[PAGE_CHANGES * 5 * NUMBER_BYTES], *to = bytes;
    const struct change_record *changes = page->memory;
    uint64_t id = 0;
    for (const struct change_record *change = changes; change < changes + PAGE_CHANGES; change++) {
        uint64_t shape = shape_of(pages, change);
        to = put_number(to, index_of_shape(pages, shape));
        to = (shape & IS_KEPT) != 0 ? put_number(to, change->number) : to;
        to = (shape & HAS_RANKS) != 0 ? put_number(to, change->handled) : to;
        if ((shape & HAS_CONTENT) != 0) {
            to = put_number(put_difference(to, change->id, id), change->key);
            to = (shape & VALUE_IS_ID) == 0 ? put_number(to, (uint64_t)change->value) : to;
            id = change->id;
        }
    }
    arena_free(pages->arena, page->memory, PAGE_CHANGES * sizeof *changes);
    page->packed_bytes = (uint32_t)(to - bytes);
    /* cppcheck-suppress uninitvar */
    page->memory = memcpy(arena_take(pages->arena, page->packed_bytes), bytes, page->packed_bytes);
}

static struct change_record *open_page(struct change_pages *pages, uint32_t index) {
    pages->unpacked = arena_array_reserve(pages->arena, pages->unpacked, pages->unpacked_count,
                                          &pages->unpacked_capacity, sizeof *pages->unpacked);
    pages->unpacked[pages->unpacked_count++] = index;
    pages->pages[index] =
        (struct change_page){.memory = arena_take(pages->arena, PAGE_CHANGES * sizeof(struct change_record))};
    return pages->pages[index].memory;
}

static void unpack(struct change_pages *pages, uint32_t index) {
    const struct change_page packed = pages->pages[index];
    const uint8_t *from = packed.memory;
    struct change_record *changes = open_page(pages, index);
    uint64_t id = 0;
    for (struct change_record *change = changes; change < changes + PAGE_CHANGES; change++) {
        uint64_t shape = pages->shapes[take_number(&from)];
        *change = (struct change_record){.step = (uint32_t)(shape >> 24),
                                         .times = (shape & IS_APPLIED) != 0,
                                         .together = (uint8_t)(shape >> 16),
                                         .operation = (uint8_t)(shape >> 8)};
        change->number = (shape & IS_KEPT) != 0 ? (uint32_t)take_number(&from) : 0;
        change->handled = (shape & HAS_RANKS) != 0 ? (uint32_t)take_number(&from) : (shape & IS_HANDLED) != 0;
        if ((shape & HAS_CONTENT) != 0) {
            change->id = id = take_difference(&from, id);
            change->key = take_number(&from);
            change->value = (int64_t)((shape & VALUE_IS_ID) != 0 ? id : take_number(&from));
        }
    }
    assert(from == (const uint8_t *)packed.memory + packed.packed_bytes);
    arena_free(pages->arena, packed.memory, packed.packed_bytes);
}

/* All pages are full when this is called. */
static void pack_oldest(struct change_pages *pages) {
    while (pages->unpacked_count - pages->first_unpacked >= MOST_UNPACKED) {
        pack(pages, &pages->pages[pages->unpacked[pages->first_unpacked++]]);
    }
    if (pages->first_unpacked >= MOST_UNPACKED) {
        pages->unpacked_count -= pages->first_unpacked;
        memmove(pages->unpacked, pages->unpacked + pages->first_unpacked, pages->unpacked_count * sizeof(uint32_t));
        pages->first_unpacked = 0;
    }
}

void change_pages_add(struct change_pages *pages, const struct change_record *change) {
    uint32_t index = pages->change_count / PAGE_CHANGES, place = pages->change_count % PAGE_CHANGES;
    if (place == 0) {
        pack_oldest(pages);
        pages->pages =
            arena_array_reserve(pages->arena, pages->pages, index, &pages->page_capacity, sizeof *pages->pages);
        open_page(pages, index);
    }
    ((struct change_record *)pages->pages[index].memory)[place] = *change;
    pages->change_count++;
}

struct change_record *change_pages_at(struct change_pages *pages, uint32_t number) {
    assert(number >= 1 && number <= pages->change_count);
    uint32_t index = (number - 1) / PAGE_CHANGES;
    if (pages->pages[index].packed_bytes != 0) {
        unpack(pages, index);
    }
    return (struct change_record *)pages->pages[index].memory + (number - 1) % PAGE_CHANGES;
}
