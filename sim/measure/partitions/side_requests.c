#include "sim/measure/partitions/side_requests.h"

#include "sim/base/memory.h"
#include "sim/load/load.h"
#include "sim/measure/clients/operations.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* The state of a side in the current stretch. */
struct place {
    bool has_clients;
    bool is_over;  /* its further requests began too late */
    uint32_t last; /* the last operation that was looked at, plus 1 */
};

struct finder {
    const struct partition_sides *sides;
    const struct evidence *evidence;
    const struct client_attempts *attempts;
    uint32_t *first_attempt, *next_attempt; /* lists by operation and by attempt: an index plus 1; 0 ends them */
    sim_time usual_reply;
    const struct side_stretch *stretch;
    struct place *places;
    struct side_requests found;
};

static void link_attempts(struct finder *finder) {
    const struct history *history = finder->evidence->history;
    finder->first_attempt = memory_new((size_t)history->count + 1, sizeof *finder->first_attempt);
    finder->next_attempt = memory_new(finder->attempts->count, sizeof *finder->next_attempt);
    for (uint32_t i = finder->attempts->count; i-- > 0;) {
        const uint32_t operation = history_find(history, HISTORY_FIRST_ID + finder->attempts->items[i].operation);
        finder->next_attempt[i] = finder->first_attempt[operation];
        finder->first_attempt[operation] = i + 1;
    }
}

/* The attempt that a link leads to; NULL if there is none, or if it comes after the stretch. */
static const struct client_attempt *attempt_at(const struct finder *finder, uint32_t link) {
    if (link == 0 || finder->attempts->items[link - 1].sent >= finder->stretch->until) {
        return NULL;
    }
    return &finder->attempts->items[link - 1];
}

static const struct client_attempt *attempt_after(const struct finder *finder, const struct client_attempt *attempt) {
    return attempt_at(finder, finder->next_attempt[attempt - finder->attempts->items]);
}

static bool is_answered(const struct finder *finder, const struct operation *operation) {
    return operations_answer(finder->evidence, operation) == ANSWER_SERVED &&
           operation->completed <= finder->stretch->until;
}

static bool is_too_late(const struct finder *finder, const struct operation *operation, sim_time asked_at) {
    const struct side_stretch *stretch = finder->stretch;
    const sim_time waited = stretch->until - asked_at;
    return operation->completed > stretch->until &&
           (waited < (stretch->until - stretch->from) / 2 || waited < finder->usual_reply);
}

static void add_request(struct finder *finder, struct side_request request, sim_time asked_at) {
    const struct operation *operation = &finder->evidence->history->operations[request.operation];
    struct place *place = &finder->places[request.place];
    if (place->last == request.operation + 1) {
        return;
    }
    place->last = request.operation + 1;
    place->is_over = place->is_over || is_too_late(finder, operation, operation->invoked);
    if (place->is_over || is_too_late(finder, operation, asked_at) ||
        (request.is_served && operation->invoked < finder->stretch->from)) {
        return;
    }
    request.stretch = (uint32_t)(finder->stretch - finder->sides->stretches);
    finder->found.items = memory_grow(finder->found.items, finder->found.count, sizeof request);
    finder->found.items[finder->found.count++] = request;
}

static bool found_only_down_nodes(const struct finder *finder, uint32_t operation) {
    bool found_down = false;
    for (const struct client_attempt *it = attempt_at(finder, finder->first_attempt[operation]); it != NULL;
         it = attempt_after(finder, it)) {
        if (it->target == ATTEMPT_REACHABLE) {
            return false;
        }
        found_down = found_down || it->target == ATTEMPT_DOWN;
    }
    return found_down;
}

static void add_attempts(struct finder *finder, uint32_t index) {
    const struct operation *operation = &finder->evidence->history->operations[index];
    const uint16_t *side_of = finder->stretch->side_of;
    const bool has_reply = is_answered(finder, operation) && operation->served_by != NODE_NONE;
    const struct client_attempt *next;
    for (const struct client_attempt *it = attempt_at(finder, finder->first_attempt[index]); it != NULL; it = next) {
        next = attempt_after(finder, it);
        const uint16_t side = side_of[it->node];
        const bool is_served = has_reply && side_of[operation->served_by] == side;
        const bool is_overtaken = has_reply && !is_served && (next == NULL || next->reason == ATTEMPT_HEDGE);
        if (it->target == ATTEMPT_REACHABLE && side != SIDE_NONE && !finder->places[side].has_clients &&
            !is_overtaken) {
            add_request(finder, (struct side_request){.operation = index, .place = side, .is_served = is_served},
                        it->sent);
        }
    }
}

/* A client that has left its lost region is on no side. */
static uint16_t side_of_client(const struct finder *finder, const struct operation *operation) {
    const struct cluster *cluster = finder->sides->cluster;
    const uint16_t side = partition_sides_of_client(finder->sides, finder->stretch, operation->process);
    const struct workload_config *workload = &finder->evidence->config->workloads[operation->workload];
    if (side == SIDE_NONE || !workload->reconnect.moves) {
        return side;
    }
    const sim_time lost = load_lost_at(cluster, cluster_configuration(cluster)->client_regions[operation->process]);
    return lost != SIM_NEVER && operation->invoked >= lost + workload->reconnect.after ? SIDE_NONE : side;
}

static void add_operation(struct finder *finder, uint32_t index) {
    const struct operation *operation = &finder->evidence->history->operations[index];
    const uint16_t side = side_of_client(finder, operation);
    struct side_request request = {.operation = index,
                                   .place = side,
                                   .is_confined = side != SIDE_NONE,
                                   .is_served = is_answered(finder, operation)};
    if (!request.is_confined) {
        request.place = finder->sides->count + evidence_system_of(finder->evidence, operation->workload);
        add_request(finder, request, operation->invoked);
        if (finder->stretch->side_of != NULL) {
            add_attempts(finder, index);
        }
    } else if (request.is_served || !found_only_down_nodes(finder, index)) {
        add_request(finder, request, operation->invoked);
    }
}

static bool is_in_stretch(const struct finder *finder, const struct operation *operation) {
    return evidence_is_asked(operation->kind) && operation->invoked >= finder->evidence->config->warmup &&
           (operation->invoked >= finder->stretch->from || operation->completed > finder->stretch->from);
}

/* Takes the operations from `first` on that began before the end of the stretch, and returns the next one. */
static uint32_t add_stretch(struct finder *finder, uint32_t first) {
    const struct history *history = finder->evidence->history;
    uint32_t end = first;
    for (; end < history->count && history->operations[end].invoked < finder->stretch->until; end++) {
        if (is_in_stretch(finder, &history->operations[end])) {
            const uint16_t side = side_of_client(finder, &history->operations[end]);
            if (side != SIDE_NONE) {
                finder->places[side].has_clients = true;
            }
        }
    }
    for (uint32_t i = first; i < end; i++) {
        if (is_in_stretch(finder, &history->operations[i])) {
            add_operation(finder, i);
        }
    }
    return end;
}

struct side_requests side_requests_find(const struct partition_sides *sides, const struct evidence *evidence,
                                        const struct client_attempts *attempts, sim_time usual_reply) {
    assert(!sides->is_open);
    const size_t places = (size_t)sides->count + cluster_configuration(sides->cluster)->system_count;
    struct finder finder = {.sides = sides,
                            .evidence = evidence,
                            .attempts = attempts,
                            .usual_reply = usual_reply,
                            .places = memory_new(places, sizeof(struct place))};
    link_attempts(&finder);
    for (uint32_t i = 0, first = 0; i < sides->stretch_count; i++) {
        finder.stretch = &sides->stretches[i];
        memset(finder.places, 0, places * sizeof *finder.places);
        first = add_stretch(&finder, first);
    }
    free(finder.places);
    free(finder.first_attempt);
    free(finder.next_attempt);
    return finder.found;
}
