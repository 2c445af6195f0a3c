#include "sim/analysis/service/stops.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* A set of cells is a set of bits: region * ACCESS_COUNT + access. */
enum { CELLS = CHOICE_MOST_REGIONS * ACCESS_COUNT };
_Static_assert(CELLS == 32 && ACCESS_COUNT == 2, "cells_of_kind has the bits of all cells");

static uint32_t cells_of_kind(int kind) {
    return kind == OUTAGE_OF_ALL ? UINT32_MAX : UINT32_C(0x55555555) << kind;
}

static struct request_list *list_of(struct run_requests *requests, uint32_t cell) {
    return &requests->of[cell / ACCESS_COUNT][cell % ACCESS_COUNT];
}

static struct stops *stops_of(struct run_stops *stops, uint32_t cell) {
    return &stops->of_cell[cell / ACCESS_COUNT][cell % ACCESS_COUNT];
}

/* A request can fail before it is due. */
static sim_time overdue_from(const struct noted_request *request) {
    return request->due < request->completed ? request->due : request->completed;
}

/* ---- Finding ---- */

/* The requests that become overdue in a gap. All zero: there are none. */
struct overdue {
    sim_time from, until; /* `until` may be after the gap's end */
    /* From the gap's last failure until the first request is overdue that does not fail in it; 0: there is none. */
    struct interval idle;
};

/* The times between successes. Gap i ends at ends[i], and the last one never does. The arrays have room for the
 * successes of all cells, and serve one set of cells after the other. */
struct gaps {
    sim_time *ends;
    struct overdue *overdue; /* by gap; all zero between two sets */
    uint32_t count;
    /* Time is divided into `parts` of 2^shift ns, the last of which has no end. By part: the gaps that end before it.
     */
    uint32_t *ended, parts;
    unsigned shift;
};

static struct gaps gaps_new(struct run_requests *requests) {
    size_t most = 1;
    for (uint32_t cell = 0; cell < CELLS; cell++) {
        most += list_of(requests, cell)->count;
    }
    return (struct gaps){.ends = memory_resize(NULL, most, sizeof(sim_time)),
                         .overdue = memory_new(most, sizeof(struct overdue)),
                         .ended = memory_resize(NULL, most + 1, sizeof(uint32_t))};
}

static void gaps_free(struct gaps *gaps) {
    free(gaps->ends);
    free(gaps->overdue);
    free(gaps->ended);
}

static void index_gaps(struct gaps *gaps) {
    const uint32_t successes = gaps->count - 1;
    const sim_time last = successes > 0 ? gaps->ends[successes - 1] : 0;
    gaps->shift = 0;
    while (last >> gaps->shift > successes) {
        gaps->shift++;
    }
    gaps->parts = (uint32_t)(last >> gaps->shift) + 1;
    memset(gaps->ended, 0, ((size_t)gaps->parts + 1) * sizeof *gaps->ended);
    for (uint32_t i = 0; i < successes; i++) {
        gaps->ended[(gaps->ends[i] >> gaps->shift) + 1]++;
    }
    for (uint32_t i = 0; i < gaps->parts; i++) {
        gaps->ended[i + 1] += gaps->ended[i];
    }
}

static void find_gaps(struct gaps *gaps, struct run_requests *requests, uint32_t cells) {
    uint32_t count = 0;
    for (uint32_t left = cells; left != 0; left &= left - 1) {
        const struct request_list *list = list_of(requests, (uint32_t)__builtin_ctz(left));
        for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
            if (!it->has_failed && !it->is_open) {
                gaps->ends[count++] = it->completed;
            }
        }
    }
    sort_integers(gaps->ends, count);
    gaps->ends[count] = SIM_NEVER;
    gaps->count = count + 1;
    index_gaps(gaps);
}

static uint32_t gap_at(const struct gaps *gaps, sim_time at) {
    assert(at >= 0);
    const uint32_t part = at >> gaps->shift < gaps->parts ? (uint32_t)(at >> gaps->shift) : gaps->parts - 1;
    uint32_t low = gaps->ended[part], high = gaps->ended[part + 1];
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (gaps->ends[middle] <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static void add_overdue(struct gaps *gaps, const struct noted_request *request) {
    const sim_time from = overdue_from(request);
    const uint32_t gap = gap_at(gaps, from);
    const uint32_t last_gap = request->has_failed ? gap_at(gaps, request->completed) : UINT32_MAX;
    struct overdue *overdue = &gaps->overdue[gap];
    if (overdue->until == 0 || from < overdue->from) {
        overdue->from = from;
    }
    if (request->completed > overdue->until) {
        overdue->until = request->completed;
    }
    if (last_gap != gap && (overdue->idle.until == 0 || from < overdue->idle.until)) {
        overdue->idle.until = from;
    }
    if (request->has_failed && request->completed > gaps->overdue[last_gap].idle.from) {
        gaps->overdue[last_gap].idle.from = request->completed;
    }
}

static struct stops take_stops(struct gaps *gaps) {
    struct stops stops = {.items = memory_resize(NULL, gaps->count, sizeof *stops.items)};
    sim_time overdue_until = 0; /* of the requests so far */
    for (uint32_t i = 0; i < gaps->count; i++) {
        const struct overdue overdue = gaps->overdue[i];
        const sim_time last_success = i > 0 ? gaps->ends[i - 1] : 0;
        const bool goes_on = overdue_until > last_success;
        gaps->overdue[i] = (struct overdue){0};
        if (!goes_on && overdue.until == 0) {
            continue;
        }
        struct stop stop = {.from = goes_on ? last_success : overdue.from,
                            .last_success = last_success,
                            .next_success = gaps->ends[i],
                            .has_failure = overdue.idle.from > 0};
        if (stop.has_failure && overdue.idle.from <= overdue.idle.until && overdue_until <= overdue.idle.from) {
            stop.idle = overdue.idle;
        }
        if (overdue.until > overdue_until) {
            overdue_until = overdue.until;
        }
        stop.until = overdue_until < stop.next_success ? overdue_until : stop.next_success;
        assert(stop.last_success <= stop.from && stop.from <= stop.until);
        stops.items[stops.count++] = stop;
    }
    stops.items = memory_resize(stops.items, stops.count, sizeof *stops.items);
    return stops;
}

static struct stops find_stops(struct gaps *gaps, struct run_requests *requests, uint32_t cells, uint8_t left_out) {
    find_gaps(gaps, requests, cells);
    for (uint32_t left = cells; left != 0; left &= left - 1) {
        const struct request_list *list = list_of(requests, (uint32_t)__builtin_ctz(left));
        for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
            if (request_is_overdue(it) && (it->left_out & left_out) == 0) {
                add_overdue(gaps, it);
            }
        }
    }
    return take_stops(gaps);
}

/* The number of stops that end before this time. */
static uint32_t count_before(const struct stops *stops, sim_time at) {
    uint32_t low = 0, high = stops->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (stops->items[middle].until < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* ---- Regions that are not served ---- */

/* The length of its part from this time on. */
static double length_from(const struct stop *stop, sim_time from) {
    const sim_time idle_from = stop->idle.from > from ? stop->idle.from : from;
    const sim_time idle = stop->idle.until > idle_from ? stop->idle.until - idle_from : 0;
    return (double)(stop->until - from - idle) / 1e9;
}

static bool is_long(const struct stop *stop) {
    return length_from(stop, stop->from) >= OUTAGE_S;
}

struct stop *stops_find_lasting(const struct stops *stops, struct interval fault) {
    const sim_time half = (fault.until - fault.from) / 2;
    for (uint32_t i = count_before(stops, fault.from); i < stops->count && stops->items[i].from < fault.until; i++) {
        struct stop *it = &stops->items[i];
        if (it->last_success <= fault.from + half && it->next_success >= fault.until) {
            return it->has_failure || is_long(it) || it->until - it->from >= half ? it : NULL;
        }
    }
    return NULL;
}

static bool has_success(const struct request_list *list, struct interval time) {
    const struct request_list part = request_list_around(list, time);
    for (const struct noted_request *it = part.items; it < part.items + part.count; it++) {
        if (!it->has_failed && !it->is_open && it->invoked >= time.from && it->completed < time.until) {
            return true;
        }
    }
    return false;
}

/* A cell has recovered with the first request after its stop that is not overdue. `next` is the start of the next
 * fault. */
static void leave_out_recovery(const struct request_list *list, const struct stop *stop, sim_time next) {
    if (stop->until >= next) {
        return;
    }
    const struct request_list part = request_list_around(list, (struct interval){stop->until, next});
    for (struct noted_request *it = part.items; it < part.items + part.count; it++) {
        if (it->invoked < stop->until) {
            continue;
        }
        if (!request_is_overdue(it) || it->completed > next) {
            return;
        }
        it->left_out |= stop->left_out;
    }
}

/* A region that is served one kind of request may happen to send none of the other kind. It still shows that a region
 * which gets nothing is alone in that. The arguments are sets of cells. */
static bool are_others_served(uint32_t alike, uint32_t served, uint32_t stopped) {
    const uint32_t beside_served =
        (served & cells_of_kind(ACCESS_READ)) << 1 | (served & cells_of_kind(ACCESS_WRITE)) >> 1;
    if ((served & alike) != 0) {
        return true;
    }
    return (beside_served & alike) != 0 && (beside_served & alike & stopped) == 0;
}

static void leave_out_unserved(struct run_requests *requests, struct interval fault, sim_time next,
                               struct run_stops *stops) {
    struct stop *lasting[CELLS];
    uint32_t served = 0, stopped = 0, sending = 0;
    for (uint32_t cell = 0; cell < CELLS; cell++) {
        lasting[cell] = stops_find_lasting(stops_of(stops, cell), fault);
        sending |= (uint32_t)(list_of(requests, cell)->count > 0) << cell;
        if (lasting[cell] != NULL) {
            stopped |= UINT32_C(1) << cell;
        } else if (has_success(list_of(requests, cell), fault)) {
            served |= UINT32_C(1) << cell;
        }
    }
    for (uint32_t cell = 0; cell < CELLS; cell++) {
        if (lasting[cell] == NULL) {
            continue;
        }
        for (int kind = 0; kind < OUTAGE_KINDS; kind++) {
            if ((cells_of_kind(kind) >> cell & 1) != 0 &&
                are_others_served(cells_of_kind(kind) & sending, served, stopped)) {
                lasting[cell]->left_out |= (uint8_t)(1u << kind);
            }
        }
        leave_out_recovery(list_of(requests, cell), lasting[cell], next);
    }
}

/* ---- The requests of a stop ---- */

static bool is_in_flight(const struct stop *stop, const struct noted_request *request) {
    if (request->has_failed) {
        return request->completed >= stop->from && request->invoked <= stop->until;
    }
    return request->completed > stop->from && request->invoked < stop->until;
}

/* `is_outage`: the stop is one of all regions. */
static void mark_requests(const struct request_list *list, const struct stop *stop, bool is_outage) {
    const struct request_list part = request_list_around(list, (struct interval){stop->from, stop->until + 1});
    const bool stalls = is_long(stop);
    for (struct noted_request *it = part.items; it < part.items + part.count; it++) {
        if (is_in_flight(stop, it)) {
            it->left_out |= stop->left_out;
            it->is_stalled |= stalls && !it->has_failed;
            it->is_in_outage |= is_outage;
        }
    }
}

/* The reads of a cell stand once more among the judged ones. */
static void mark_cell(struct run_requests *requests, uint32_t cell, const struct stop *stop, bool is_outage) {
    mark_requests(list_of(requests, cell), stop, is_outage);
    if (cell % ACCESS_COUNT == ACCESS_READ) {
        mark_requests(&requests->judged[cell / ACCESS_COUNT], stop, is_outage);
    }
}

static void note_region(const struct request_list *list, uint32_t region, struct stop *stop) {
    const sim_time middle = stop->from + (stop->until - stop->from) / 2;
    const struct request_list part = request_list_around(list, (struct interval){middle, stop->until + 1});
    for (const struct noted_request *it = part.items; it < part.items + part.count; it++) {
        if (it->completed >= middle && (it->has_failed || (request_is_overdue(it) && it->due < stop->until))) {
            stop->regions |= 1u << region;
        }
    }
}

static void mark_own_stops(struct run_requests *requests, uint32_t cell, const struct stops *stops) {
    for (const struct stop *stop = stops->items; stop < stops->items + stops->count; stop++) {
        if (is_long(stop) || stop->left_out != 0) {
            mark_cell(requests, cell, stop, false);
        }
    }
}

static void mark_outages(struct run_requests *requests, uint32_t cells, const struct stops *everywhere) {
    for (struct stop *stop = everywhere->items; stop < everywhere->items + everywhere->count; stop++) {
        if (!is_long(stop)) {
            continue;
        }
        for (uint32_t left = cells; left != 0; left &= left - 1) {
            const uint32_t cell = (uint32_t)__builtin_ctz(left);
            mark_cell(requests, cell, stop, true);
            note_region(list_of(requests, cell), cell / ACCESS_COUNT, stop);
        }
    }
}

/* ---- A run ---- */

void stops_find(struct run_requests *requests, const struct intervals *faults, struct run_stops *stops) {
    struct gaps gaps = gaps_new(requests);
    for (uint32_t cell = 0; cell < CELLS; cell++) {
        *stops_of(stops, cell) = find_stops(&gaps, requests, UINT32_C(1) << cell, 0);
    }
    for (uint32_t i = 0; i < faults->count; i++) {
        const sim_time next = i + 1 < faults->count ? faults->items[i + 1].from : SIM_NEVER;
        leave_out_unserved(requests, faults->items[i], next, stops);
    }
    for (uint32_t cell = 0; cell < CELLS; cell++) {
        mark_own_stops(requests, cell, stops_of(stops, cell));
    }
    for (int kind = 0; kind < OUTAGE_KINDS; kind++) {
        stops->everywhere[kind] = find_stops(&gaps, requests, cells_of_kind(kind), (uint8_t)(1u << kind));
        mark_outages(requests, cells_of_kind(kind), &stops->everywhere[kind]);
    }
    gaps_free(&gaps);
}

void stops_free(struct run_stops *stops) {
    for (uint32_t cell = 0; cell < CELLS; cell++) {
        free(stops_of(stops, cell)->items);
    }
    for (int kind = 0; kind < OUTAGE_KINDS; kind++) {
        free(stops->everywhere[kind].items);
    }
}

/* Requests fail, and none succeeds for much longer, but no further one is overdue either. */
static bool is_unsure(const struct stop *stop, struct interval time, double length_s) {
    const sim_time from = stop->last_success > time.from ? stop->last_success : time.from;
    if (!stop->has_failure || stop->next_success == SIM_NEVER) {
        return false;
    }
    return (double)(stop->next_success - from) / 1e9 >= fmax(length_s + OUTAGE_S, 2 * length_s);
}

struct outage stops_longest(const struct stops *stops, struct interval time, sim_time end, uint8_t left_out) {
    struct outage longest = {0};
    for (uint32_t i = count_before(stops, time.from); i < stops->count && stops->items[i].from < time.until; i++) {
        const struct stop *it = &stops->items[i];
        const sim_time from = it->from > time.from ? it->from : time.from;
        const bool is_cut_off_later = it->left_out != 0 && it->until > time.until && time.until < end;
        const double length_s =
            fmin(length_from(it, from), (double)((is_cut_off_later ? time.until : end) - from) / 1e9);
        if ((it->left_out & left_out) == 0 && length_s > longest.length_s) {
            longest = (struct outage){.length_s = length_s,
                                      .from_s = (double)from / 1e9,
                                      .served_s = (double)(it->next_success < end ? it->next_success : end) / 1e9,
                                      .is_open = it->next_success == SIM_NEVER && !is_cut_off_later,
                                      .is_unsure = !is_cut_off_later && is_unsure(it, time, length_s),
                                      .regions = it->regions};
        }
    }
    return longest;
}
