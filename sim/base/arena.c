#include "sim/base/arena.h"

#include <assert.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Free blocks of this size are mostly the old copies of growing arrays, which nothing will use again. */
enum { LARGE_BLOCK = 1 << 20 };

/* Size classes: 16, 32, 48, 64, 96, 128, 192, 256, ...: two for each power of two, so that at most a third is
 * wasted. */
static size_t class_bytes(unsigned class) {
    if (class < 4) {
        return 16 * (size_t)(class + 1);
    }
    unsigned power = (class - 4) / 2;
    return ((class - 4) % 2 == 0 ? (size_t)96 : (size_t)128) << power;
}

static inline unsigned class_of(size_t bytes) {
    static const uint8_t by_sixteen[] = {0, 0, 1, 2, 3, 4, 4, 5, 5, 6, 6, 6, 6, 7, 7, 7, 7};
    if (bytes <= 256) {
        return by_sixteen[(bytes + 15) / 16];
    }
    /* 2^power < bytes <= 2^(power+1). */
    unsigned power = 63u - (unsigned)__builtin_clzll((unsigned long long)(bytes - 1));
    size_t half = (size_t)3 << (power - 1);
    return 4 + 2 * (power - 6) + (bytes <= half ? 0 : 1);
}

static void die(const struct arena *arena, size_t bytes) {
    fprintf(stderr,
            "spacelike: out of memory for %s: %zu more bytes do not fit, with %zu of %zu in use; use fewer nodes and "
            "clients, or a shorter duration\n",
            arena->name, bytes, arena->used, arena->reserved);
    exit(4);
}

/* ---- Arenas ---- */

void arena_init_in(struct arena *arena, const char *name, struct range range, size_t start, size_t bytes) {
    size_t mapped = range.mapped > start ? range.mapped - start : 0;
    *arena = (struct arena){
        .name = name, .reserved = bytes, .base = range.base + start, .mapped = mapped < bytes ? mapped : bytes};
}

void arena_init(struct arena *arena, const char *name, size_t bytes) {
    arena_init_in(arena, name, range_reserve(name, NULL, bytes), 0, bytes);
}

void arena_free_all(struct arena *arena) {
    if (arena->base == NULL) {
        return;
    }
    bool is_cleared = range_is_worth_clearing(arena->used);
    if (is_cleared) {
        memset(arena->base, 0, arena->used);
    }
    range_give_back((struct range){arena->base, arena->reserved, arena->mapped}, is_cleared);
    arena->base = NULL;
}

static void map_up_to(struct arena *arena, size_t end) {
    if (end > arena->reserved) {
        die(arena, end - arena->used);
    }
    arena->mapped = range_map(arena->name, (struct range){arena->base, arena->reserved, arena->mapped}, end);
}

/* A freed block of the class, or NULL. */
static inline void *take_free(struct arena *arena, unsigned class) {
    if (class >= ARENA_CLASSES || arena->free_lists[class] == NULL) {
        return NULL;
    }
    void *memory = arena->free_lists[class];
    memcpy(&arena->free_lists[class], memory, sizeof(void *));
    return memory;
}

static __attribute__((noinline)) void *take_new(struct arena *arena, unsigned class, size_t bytes) {
    if (class >= ARENA_CLASSES) {
        die(arena, bytes);
    }
    size_t size = class_bytes(class);
    size_t alignment = size % 64 == 0 ? 64 : size > 64 ? 32 : 16; /* 96 bytes fill two cache lines either way */
    size_t start = (arena->used + alignment - 1) & ~(alignment - 1);
    if (start + size > arena->mapped) {
        map_up_to(arena, start + size);
    }
    arena->used = start + size;
    return arena->base + start; /* this memory is still zero, because reused memory comes only from the free lists */
}

void *arena_alloc(struct arena *arena, size_t bytes) {
    unsigned class = class_of(bytes);
    void *memory = take_free(arena, class);
    return memory != NULL ? memset(memory, 0, bytes) : take_new(arena, class, bytes);
}

/* An array of a few megabytes with room to grow. With large pages, much of that room would take memory. */
static void *fill_slowly(void *block, size_t bytes) {
    if (bytes >= LARGE_BLOCK && bytes < (size_t)32 * LARGE_BLOCK) {
        range_prefer_small_pages(block, class_bytes(class_of(bytes)));
    }
    return block;
}

void *arena_take(struct arena *arena, size_t bytes) {
    unsigned class = class_of(bytes);
    void *memory = take_free(arena, class);
    return memory != NULL ? memory : fill_slowly(take_new(arena, class, bytes), bytes);
}

void arena_free(struct arena *arena, void *memory, size_t bytes) {
    if (memory == NULL) {
        return;
    }
    unsigned class = class_of(bytes);
    assert(class < ARENA_CLASSES); /* no block of this size was ever allocated */
    memcpy(memory, &arena->free_lists[class], sizeof(void *));
    arena->free_lists[class] = memory;
    if (bytes >= LARGE_BLOCK) {
        range_discard((uint8_t *)memory + sizeof(void *), class_bytes(class) - sizeof(void *));
    }
}

void arena_each_free(const struct arena *arena, size_t least, void (*visit)(void *context, void *block, size_t bytes),
                     void *context) {
    for (unsigned class = class_of(least); class < ARENA_CLASSES; class ++) {
        void *block = arena->free_lists[class];
        while (block != NULL) {
            visit(context, block, class_bytes(class));
            memcpy(&block, block, sizeof(void *));
        }
    }
}

/* Extends the last block in place. False if the block is not the last, needs a different alignment, or could move to a
 * free block. Without that last rule, a node that frees all its memory and grows again, as in a restart, would take new
 * memory each time. */
static bool extend(struct arena *arena, void *memory, size_t old_bytes, size_t new_bytes) {
    unsigned old_class = class_of(old_bytes), new_class = class_of(new_bytes);
    if (new_class < old_class || new_class >= ARENA_CLASSES || arena->free_lists[new_class] != NULL) {
        return false;
    }
    size_t start = (size_t)((uint8_t *)memory - arena->base), more = class_bytes(new_class) - class_bytes(old_class);
    if (start + class_bytes(old_class) != arena->used || more > arena->reserved - arena->used ||
        (new_bytes >= 64 && start % 64 != 0)) {
        return false;
    }
    if (arena->used + more > arena->mapped) {
        map_up_to(arena, arena->used + more);
    }
    arena->used += more;
    return true;
}

/* Writes only to pages that need it, so that those which were discarded take no memory before they are used. */
static void clear_sparingly(uint8_t *memory, size_t bytes) {
    enum { PIECE = 4096 };
    for (size_t at = 0; at < bytes; at += PIECE) {
        size_t length = bytes - at < PIECE ? bytes - at : PIECE;
        if (bytes < LARGE_BLOCK / 2 || memory[at] != 0 || memcmp(memory + at, memory + at + 1, length - 1) != 0) {
            memset(memory + at, 0, length);
        }
    }
}

static void *grow(struct arena *arena, void *memory, size_t old_bytes, size_t new_bytes, bool fills_slowly) {
    if (memory != NULL && new_bytes >= old_bytes && class_of(old_bytes) == class_of(new_bytes)) {
        memset((uint8_t *)memory + old_bytes, 0, new_bytes - old_bytes);
        return memory;
    }
    if (memory != NULL && extend(arena, memory, old_bytes, new_bytes)) {
        memset((uint8_t *)memory + old_bytes, 0, class_bytes(class_of(old_bytes)) - old_bytes); /* the rest is zero */
        return memory;
    }
    if (memory == NULL) {
        return arena_alloc(arena, new_bytes);
    }
    size_t kept = old_bytes < new_bytes ? old_bytes : new_bytes;
    uint8_t *moved = take_free(arena, class_of(new_bytes));
    if (moved != NULL) {
        clear_sparingly(moved + kept, new_bytes - kept);
    } else {
        moved = take_new(arena, class_of(new_bytes), new_bytes);
        moved = fills_slowly ? fill_slowly(moved, new_bytes) : moved;
    }
    memcpy(moved, memory, kept);
    arena_free(arena, memory, old_bytes);
    return moved;
}

void *arena_grow(struct arena *arena, void *memory, size_t old_bytes, size_t new_bytes) {
    return grow(arena, memory, old_bytes, new_bytes, false);
}

void *arena_array_reserve(struct arena *arena, void *array, uint32_t count, uint32_t *capacity, size_t element) {
    if (count < *capacity) {
        return array;
    }
    uint64_t wanted = *capacity < 8 ? 8 : (uint64_t)*capacity * 2;
    while (wanted <= count) {
        wanted *= 2;
    }
    if (wanted > UINT32_MAX) {
        /* The last doubling that fits in a 32-bit capacity; it leaves no room for element UINT32_MAX. */
        wanted = UINT32_MAX;
    }
    if (wanted <= count) {
        die(arena, (size_t)count * element);
    }
    array = grow(arena, array, *capacity * element, wanted * element, true);
    *capacity = (uint32_t)wanted;
    return array;
}

char *arena_text(struct arena *arena, const char *text) {
    size_t length = strlen(text) + 1;
    return memcpy(arena_alloc(arena, length), text, length);
}

char *arena_format(struct arena *arena, const char *format, ...) {
    assert(format != NULL); /* gcc with the undefined behaviour sanitizer assumes that it may be NULL */
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(NULL, 0, format, arguments);
    va_end(arguments);
    if (length < 0) {
        /* This happens only for wide characters that cannot be encoded, and none are printed here. */
        return arena_alloc(arena, 1);
    }
    char *text = arena_alloc(arena, (size_t)length + 1);
    va_start(arguments, format);
    vsnprintf(text, (size_t)length + 1, format, arguments);
    va_end(arguments);
    return text;
}
