#include "sim/trace/path_terms.h"

#include "sim/base/memory.h"

#include <string.h>

static bool is_together(const struct path_places *map, node_id one, node_id other) {
    return map->of(map->context, one) == map->of(map->context, other);
}

static bool has_client(const struct path_places *map, const struct path_term *term) {
    return term->one >= map->node_count || term->other >= map->node_count;
}

static bool is_same_term(const struct path_places *map, const struct path_term *a, const struct path_term *b) {
    if (!a->is_far || !b->is_far) {
        return a->is_far == b->is_far && strcmp(path_term_wait(a), path_term_wait(b)) == 0;
    }
    const bool is_same_way = is_together(map, a->one, b->one) && is_together(map, a->other, b->other);
    const bool is_way_back = is_together(map, a->one, b->other) && is_together(map, a->other, b->one);
    return (is_same_way || is_way_back) && has_client(map, a) == has_client(map, b);
}

struct path_term *path_terms_of(const struct path_segments *path, const struct path_places *map, uint32_t *count) {
    struct path_term *terms = memory_new(path->count, sizeof *terms);
    *count = 0;
    for (uint32_t i = 0; i < path->count; i++) {
        const struct path_segment *it = &path->items[i];
        struct path_term term = {.part = it->part, .reason = it->reason, .one = it->node, .other = it->peer};
        term.is_far = it->part == PART_NETWORK && !is_together(map, it->node, it->peer);
        uint32_t index = 0;
        while (index < *count && !is_same_term(map, &terms[index], &term)) {
            index++;
        }
        if (index < *count) {
            term = terms[index];
        } else {
            ++*count;
        }
        term.messages += it->part == PART_NETWORK;
        term.time += it->until - it->from;
        for (; index > 0 && terms[index - 1].time < term.time; index--) {
            terms[index] = terms[index - 1];
        }
        terms[index] = term;
    }
    return terms;
}

const char *path_term_wait(const struct path_term *term) {
    static const char *const waits[PART_COUNT] = {
        [PART_CORE] = "a free core", [PART_SERVICE] = "processing",     [PART_NETWORK] = "the local network",
        [PART_DISK] = "disks",       [PART_BATCH] = "other work",       [PART_LEADER] = "an election",
        [PART_RETRY] = "a retry",    [PART_CONNECTION] = "a connection"};
    return term->reason != NULL ? term->reason : waits[term->part];
}

struct phrase path_term_trips(const struct path_term *term) {
    if (term->messages % 2 != 0) {
        return term->messages == 1 ? phrase_of("a message") : phrase_of("%u messages", term->messages);
    }
    return term->messages == 2 ? phrase_of("a round trip") : phrase_of("%u round trips", term->messages / 2);
}
