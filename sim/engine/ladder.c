#include "sim/engine/ladder.h"

#include "sim/base/sort.h"

#include <string.h>

enum {
    CHUNK_BYTES = 1024, /* also its alignment */
    CHUNK_ENTRIES = CHUNK_BYTES / sizeof(struct queue_entry) - 1,
    CHUNKS_AT_ONCE = 63,
    LEAST_BUCKETS = 64,  /* makes a rung at least this many times finer than the bucket that it comes from */
    MOST_BUCKETS = 1024, /* few enough that the ends of all buckets of a rung stay in the cache */
    FEW = 32,            /* with this many entries or fewer, the ladder costs more than it saves */
    USUAL_ROW = 256,     /* number of entries in a bucket of a lower rung, if entries are spread evenly */
    FEW_SORTED = 24,     /* up to this many entries are sorted by comparing all pairs; they fit in one chunk */
    LEAST_DEALT = 64,    /* a bucket with fewer entries is sorted directly */
    MOST_SORTED = 2048   /* a bucket with more entries is distributed over a new rung */
};

struct chunk {
    struct chunk *before; /* the full chunk before this one; for a free chunk: the next free one */
    uint64_t count;       /* number of entries in all earlier chunks */
    struct queue_entry entries[CHUNK_ENTRIES];
};

/* ---- Buckets ---- */

static struct chunk *chunk_of(struct queue_entry *bucket) {
    return (struct chunk *)(((uintptr_t)bucket - 1) & ~(uintptr_t)(CHUNK_BYTES - 1));
}

static uint32_t bucket_count(struct queue_entry *bucket) {
    const struct chunk *chunk = chunk_of(bucket);
    return (uint32_t)chunk->count + (uint32_t)(bucket - chunk->entries);
}

static void more_chunks(struct ladder *ladder) {
    uint8_t *memory = arena_alloc(ladder->arena, (CHUNKS_AT_ONCE + 1) * CHUNK_BYTES);
    memory += -(uintptr_t)memory & (CHUNK_BYTES - 1);
    for (uint32_t i = CHUNKS_AT_ONCE; i > 0; i--) {
        struct chunk *chunk = (struct chunk *)(memory + (i - 1) * CHUNK_BYTES);
        chunk->before = ladder->free;
        ladder->free = chunk;
    }
}

static struct queue_entry *chunk_begin(struct ladder *ladder, struct queue_entry *full) {
    if (ladder->free == NULL) {
        more_chunks(ladder);
    }
    struct chunk *chunk = ladder->free;
    ladder->free = chunk->before;
    __builtin_prefetch(ladder->free);
    chunk->before = full != NULL ? chunk_of(full) : NULL;
    chunk->count = full != NULL ? bucket_count(full) : 0;
    return chunk->entries;
}

static inline void bucket_add(struct ladder *ladder, struct queue_entry **bucket, struct queue_entry entry) {
    struct queue_entry *next = *bucket;
    if (((uintptr_t)next & (CHUNK_BYTES - 1)) == 0) {
        next = chunk_begin(ladder, next);
    }
    *next = entry;
    *bucket = next + 1;
}

/* ---- Rungs ---- */

struct span {
    uint64_t first, last;
};

static struct span span_of(const struct queue_entry *entries, uint32_t count, struct span span) {
    for (uint32_t i = 0; i < count; i++) {
        uint64_t time = (uint64_t)entries[i].time;
        span.first = time < span.first ? time : span.first;
        span.last = time > span.last ? time : span.last;
    }
    return span;
}

static struct span span_of_bucket(struct queue_entry *bucket) {
    struct span span = {UINT64_MAX, 0};
    uint32_t count = (uint32_t)(bucket - chunk_of(bucket)->entries);
    for (const struct chunk *chunk = chunk_of(bucket); chunk != NULL; chunk = chunk->before) {
        span = span_of(chunk->entries, count, span);
        count = CHUNK_ENTRIES;
    }
    return span;
}

static uint32_t bits_of(uint64_t number) {
    return 64 - (uint32_t)__builtin_clzll(number | 1);
}

/* How far to shift a time within `range`, so that the result is below `places`. */
static uint32_t shift_for(uint64_t range, uint32_t places) {
    uint32_t more = bits_of(range), fewer = bits_of(places);
    uint32_t shift = more > fewer ? more - fewer : 0;
    return shift + ((range >> shift) >= places);
}

/* The maximum number of entries in a bucket. A bucket with an eighth of its rung's entries is too wide: many new
 * entries would then fall within the row's time span, and go to the heap. */
static uint32_t most_sorted(uint32_t entries) {
    uint32_t share = entries / 8;
    return share < LEAST_DEALT ? LEAST_DEALT : share > MOST_SORTED ? MOST_SORTED : share;
}

static struct rung *rung_begin(struct ladder *ladder, uint64_t start, uint64_t end, uint32_t entries) {
    struct rung *rung = &ladder->rungs[ladder->rung_count++];
    if (rung->buckets == NULL) {
        rung->buckets = arena_alloc(ladder->arena, MOST_BUCKETS * sizeof *rung->buckets);
    }
    /* The first rung extends to the latest entry, which is far later than most. So its first buckets hold many times
     * the average number of entries. */
    uint32_t buckets = ladder->rung_count == 1 ? entries : entries / USUAL_ROW;
    buckets = buckets < LEAST_BUCKETS ? LEAST_BUCKETS : buckets > MOST_BUCKETS ? MOST_BUCKETS : buckets;
    rung->start = start;
    rung->end = end;
    rung->shift = shift_for(end - 1 - start, buckets);
    rung->at = 0;
    rung->most = most_sorted(entries);
    rung->count = (uint32_t)((end - 1 - start) >> rung->shift) + 1;
    return rung;
}

static inline void rung_add(struct ladder *ladder, struct rung *rung, struct queue_entry entry) {
    bucket_add(ladder, &rung->buckets[((uint64_t)entry.time - rung->start) >> rung->shift], entry);
}

/* Distributes the entries of a bucket over a new rung. */
static void deal(struct ladder *ladder, struct queue_entry **from) {
    struct queue_entry *bucket = *from;
    *from = NULL;
    struct span span = span_of_bucket(bucket);
    struct rung *rung = rung_begin(ladder, span.first, span.last + 1, bucket_count(bucket));
    uint32_t count = (uint32_t)(bucket - chunk_of(bucket)->entries);
    for (struct chunk *chunk = chunk_of(bucket), *before; chunk != NULL; chunk = before) {
        before = chunk->before;
        __builtin_prefetch(before);
        for (uint32_t i = 0; i < count; i++) {
            rung_add(ladder, rung, chunk->entries[i]);
        }
        count = CHUNK_ENTRIES;
        chunk->before = ladder->free;
        ladder->free = chunk;
    }
}

void ladder_push(struct ladder *ladder, struct queue_entry entry) {
    for (uint32_t i = ladder->rung_count; i > 0; i--) {
        struct rung *rung = &ladder->rungs[i - 1];
        if ((uint64_t)entry.time < rung->end) {
            rung_add(ladder, rung, entry);
            return;
        }
    }
    bucket_add(ladder, &ladder->top, entry);
}

/* ---- Sorting ---- */

static bool is_sorted(const struct queue_entry *entries, uint32_t count) {
    for (uint32_t i = 1; i < count; i++) {
        if (entry_is_before(&entries[i], &entries[i - 1])) {
            return false;
        }
    }
    return true;
}

/* Sorts by `order`, then stably by time. */
static void sort_ties(struct queue_entry *entries, struct queue_entry *spare, uint32_t count) {
    struct sort_entry *sorted = (struct sort_entry *)entries;
    for (uint32_t i = 0; i < count; i++) {
        sorted[i] = (struct sort_entry){entries[i].order, (uint64_t)entries[i].time};
    }
    sort_entries(sorted, (struct sort_entry *)spare, count);
    for (uint32_t i = 0; i < count; i++) {
        sorted[i] = (struct sort_entry){sorted[i].what, sorted[i].key};
    }
    sort_entries(sorted, (struct sort_entry *)spare, count);
}

static void insertion_sort(struct queue_entry *entries, uint32_t count) {
    for (uint32_t i = 1; i < count; i++) {
        struct queue_entry entry = entries[i];
        uint32_t at = i;
        for (; at > 0 && entry_is_before(&entry, &entries[at - 1]); at--) {
            entries[at] = entries[at - 1];
        }
        entries[at] = entry;
    }
}

/* Sorts by rank: an entry's index is the number of entries that come before it. This needs no branch that a processor
 * would mispredict. */
static void rank_few(const struct queue_entry *from, struct queue_entry *row, uint32_t count) {
    uint32_t places[FEW_SORTED];
    for (uint32_t i = 0; i < count; i++) {
        uint32_t place = i;
        for (uint32_t j = 0; j < i; j++) {
            uint32_t is_before = entry_is_before(&from[i], &from[j]);
            places[j] += is_before;
            place -= is_before;
        }
        places[i] = place;
    }
    for (uint32_t i = 0; i < count; i++) {
        row[places[i]] = from[i];
    }
}

/* Sorts `loose` into `row`: first roughly by time, then by comparing neighbours. */
static void sort_row(struct ladder *ladder, uint32_t count, struct span span) {
    const struct queue_entry *loose = ladder->loose;
    struct queue_entry *row = ladder->row;
    uint32_t *cells = ladder->cells;
    uint32_t shift = shift_for(span.last - span.first, count);
    memset(cells, 0, count * sizeof *cells);
    for (uint32_t i = 0; i < count; i++) {
        cells[((uint64_t)loose[i].time - span.first) >> shift]++;
    }
    uint32_t before = 0, most = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t here = cells[i];
        most = here > most ? here : most;
        cells[i] = before;
        before += here;
    }
    for (uint32_t i = 0; i < count; i++) {
        row[cells[((uint64_t)loose[i].time - span.first) >> shift]++] = loose[i];
    }
    if (most <= 32) {
        insertion_sort(row, count);
    } else if (!is_sorted(row, count)) {
        sort_ties(row, ladder->loose, count);
    }
}

static void reserve_row(struct ladder *ladder, uint32_t count) {
    if (count <= ladder->capacity) {
        return;
    }
    uint32_t capacity = MOST_SORTED;
    while (capacity < count) {
        capacity *= 2;
    }
    arena_free(ladder->arena, ladder->row, ladder->capacity * sizeof *ladder->row);
    arena_free(ladder->arena, ladder->loose, ladder->capacity * sizeof *ladder->loose);
    arena_free(ladder->arena, ladder->cells, ladder->capacity * sizeof *ladder->cells);
    ladder->row = arena_alloc(ladder->arena, capacity * sizeof *ladder->row);
    ladder->loose = arena_alloc(ladder->arena, capacity * sizeof *ladder->loose);
    ladder->cells = arena_alloc(ladder->arena, capacity * sizeof *ladder->cells);
    ladder->capacity = capacity;
}

/* Empties a bucket into the row, sorted. */
static uint32_t take_row(struct ladder *ladder, struct queue_entry **from) {
    struct queue_entry *bucket = *from;
    *from = NULL;
    uint32_t total = bucket_count(bucket), count = (uint32_t)(bucket - chunk_of(bucket)->entries);
    reserve_row(ladder, total);
    if (total <= FEW_SORTED) {
        struct chunk *chunk = chunk_of(bucket);
        rank_few(chunk->entries, ladder->row, count);
        chunk->before = ladder->free;
        ladder->free = chunk;
        return count;
    }
    struct span span = {UINT64_MAX, 0};
    for (struct chunk *chunk = chunk_of(bucket), *before; chunk != NULL; chunk = before) {
        before = chunk->before;
        __builtin_prefetch(before);
        memcpy(ladder->loose + chunk->count, chunk->entries, count * sizeof *ladder->loose);
        span = span_of(chunk->entries, count, span);
        count = CHUNK_ENTRIES;
        chunk->before = ladder->free;
        ladder->free = chunk;
    }
    sort_row(ladder, total, span);
    return total;
}

uint32_t ladder_next(struct ladder *ladder, uint64_t *horizon) {
    for (;;) {
        if (ladder->rung_count == 0) {
            if (ladder->top == NULL) {
                return 0;
            }
            if (bucket_count(ladder->top) <= FEW) {
                *horizon = UINT64_MAX;
                return take_row(ladder, &ladder->top);
            }
            deal(ladder, &ladder->top);
        }
        struct rung *rung = &ladder->rungs[ladder->rung_count - 1];
        while (rung->at < rung->count && rung->buckets[rung->at] == NULL) {
            rung->at++;
        }
        if (rung->at == rung->count) {
            ladder->rung_count--;
            continue;
        }
        struct queue_entry **bucket = &rung->buckets[rung->at];
        if (rung->shift > 0 && ladder->rung_count < LADDER_RUNGS && bucket_count(*bucket) > rung->most) {
            deal(ladder, bucket);
            continue;
        }
        rung->at++;
        uint64_t end = rung->start + ((uint64_t)rung->at << rung->shift);
        *horizon = rung->at == rung->count ? rung->end : end;
        return take_row(ladder, bucket);
    }
}

bool ladder_push_before(struct ladder *ladder, const struct queue_entry *entries, uint32_t count, uint64_t horizon) {
    while (ladder->rung_count > 0 &&
           ladder->rungs[ladder->rung_count - 1].at == ladder->rungs[ladder->rung_count - 1].count) {
        ladder->rung_count--;
    }
    if (ladder->rung_count == LADDER_RUNGS) {
        return false;
    }
    struct rung *rung = rung_begin(ladder, span_of(entries, count, (struct span){UINT64_MAX, 0}).first, horizon, count);
    for (uint32_t i = 0; i < count; i++) {
        rung_add(ladder, rung, entries[i]);
    }
    return true;
}

/* ---- Looking ---- */

static void bucket_each(struct queue_entry *bucket, entry_visitor visit, void *context) {
    if (bucket == NULL) {
        return;
    }
    uint32_t count = (uint32_t)(bucket - chunk_of(bucket)->entries);
    for (const struct chunk *chunk = chunk_of(bucket); chunk != NULL; chunk = chunk->before) {
        for (uint32_t i = 0; i < count; i++) {
            visit(context, &chunk->entries[i]);
        }
        count = CHUNK_ENTRIES;
    }
}

void ladder_each(const struct ladder *ladder, entry_visitor visit, void *context) {
    for (uint32_t i = 0; i < ladder->rung_count; i++) {
        for (uint32_t j = ladder->rungs[i].at; j < ladder->rungs[i].count; j++) {
            bucket_each(ladder->rungs[i].buckets[j], visit, context);
        }
    }
    bucket_each(ladder->top, visit, context);
}
