#include "sim/measure/tally.h"

#include "sim/base/memory.h"
#include "sim/load/quota.h"
#include "sim/measure/clients/operations.h"
#include "sim/measure/quantile.h"
#include "sim/measure/spread.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { FEW_VALUES = 2048 }; /* these take no more memory than their buckets would */

struct slice {
    sim_time from; /* a border */
    struct tally_counts counts;
    sim_time last_completed;
    struct spread values;
    __int128 area; /* of a level, up to the group's `since` */
    int64_t greatest;
};

/* An operation that a fault caught in flight is added twice, and each window takes one of the two (evidence_counts_at).
 */
enum booking { BOOKED_ONCE, BOOKED_AT_INVOCATION, BOOKED_AT_FAULT };
enum { BOOKING_SHIFT = 30 }; /* its place in a group's key, above the source */

struct group {
    uint64_t key; /* the booking, and the subject without its detail */
    enum booking booking;
    struct tally_subject subject;
    struct slice *slices; /* ascending */
    uint32_t slice_count, slice_capacity;
    uint32_t recent;          /* the slice that was used last */
    struct interval its_time; /* all of this time belongs to that slice */
    uint64_t value_count;
    struct waits waits;
    struct tally_open *open;
    uint32_t open_count, open_capacity;
    int64_t level;
    sim_time since;
    bool is_walked; /* it is part of the tally's `walks` */
};

struct tally {
    uint32_t most_exact;
    sim_time outage_after;
    sim_time *borders; /* ascending, from 0 */
    uint32_t border_count, border_capacity;
    sim_time latest;      /* the latest time at which something counts; -1: none */
    struct group *groups; /* ascending by key and detail */
    uint32_t group_count, group_capacity;
    /* Those of the last choice, because metrics ask about one choice in many windows. */
    struct outage_walk *walks;
    uint32_t walk_count;
    bool has_walks;
};

/* ---- The whole ---- */

struct tally *tally_new(uint32_t most_exact, sim_time outage_after) {
    struct tally *tally = memory_new(1, sizeof *tally);
    *tally = (struct tally){.most_exact = most_exact, .outage_after = outage_after, .latest = -1};
    tally->borders = memory_reserve(NULL, 0, &tally->border_capacity, sizeof *tally->borders);
    tally->borders[tally->border_count++] = 0;
    return tally;
}

static void free_walks(struct tally *tally) {
    for (uint32_t i = 0; i < tally->walk_count; i++) {
        outage_walk_free(&tally->walks[i]);
    }
    free(tally->walks);
}

void tally_free(struct tally *tally) {
    if (tally == NULL) {
        return;
    }
    for (uint32_t g = 0; g < tally->group_count; g++) {
        for (uint32_t i = 0; i < tally->groups[g].slice_count; i++) {
            spread_free(&tally->groups[g].slices[i].values);
        }
        free(tally->groups[g].slices);
        free(tally->groups[g].open);
        waits_free(&tally->groups[g].waits);
    }
    free_walks(tally);
    free(tally->groups);
    free(tally->borders);
    free(tally);
}

size_t tally_bytes(const struct tally *tally) {
    size_t bytes = tally->border_capacity * sizeof *tally->borders + tally->group_capacity * sizeof *tally->groups;
    for (uint32_t g = 0; g < tally->group_count; g++) {
        const struct group *group = &tally->groups[g];
        bytes += group->slice_capacity * sizeof *group->slices + group->waits.capacity * sizeof *group->waits.items +
                 group->waits.calm.capacity * sizeof *group->waits.calm.items;
        for (uint32_t i = 0; i < group->slice_count; i++) {
            bytes += spread_bytes(&group->slices[i].values);
        }
    }
    return bytes;
}

/* ---- Borders ---- */

/* The index of the last border at or before a time, which is at least 0. */
static uint32_t border_before(const struct tally *tally, sim_time at) {
    uint32_t low = 0;
    for (uint32_t high = tally->border_count; low + 1 < high;) {
        uint32_t middle = low + (high - low) / 2;
        *(tally->borders[middle] <= at ? &low : &high) = middle;
    }
    return low;
}

static bool is_border(const struct tally *tally, sim_time at) {
    return at <= 0 || at == SIM_NEVER || tally->borders[border_before(tally, at)] == at;
}

void tally_add_border(struct tally *tally, sim_time at) {
    if (at <= tally->latest || is_border(tally, at)) {
        return;
    }
    uint32_t place = border_before(tally, at) + 1;
    tally->borders = memory_reserve(tally->borders, tally->border_count, &tally->border_capacity, sizeof at);
    memmove(&tally->borders[place + 1], &tally->borders[place], (tally->border_count++ - place) * sizeof at);
    tally->borders[place] = at;
    for (uint32_t g = 0; g < tally->group_count; g++) {
        tally->groups[g].its_time = (struct interval){0};
    }
}

bool tally_fits(const struct tally *tally, const struct window *window) {
    bool fits = true;
    for (uint32_t i = 0; i < window->count && fits; i++) {
        fits = is_border(tally, window->intervals[i].from) && is_border(tally, window->intervals[i].until);
    }
    return fits;
}

/* ---- Adding ---- */

/* Orders the groups of one key. */
static uint64_t rank_of(const struct tally_subject *subject) {
    return (uint64_t)subject->detail << 16 | (uint32_t)subject->home << 8 | subject->is_foreign;
}

static struct group *group_of(struct tally *tally, struct tally_subject subject, enum booking booking) {
    uint64_t key = (uint64_t)subject.region << 32 | (uint32_t)booking << BOOKING_SHIFT |
                   (uint32_t)subject.source << 24 | (uint32_t)subject.kind << 16 | subject.workload;
    uint32_t low = 0;
    for (uint32_t high = tally->group_count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        struct group *group = &tally->groups[middle];
        if (group->key == key && rank_of(&group->subject) == rank_of(&subject)) {
            return group;
        }
        if (group->key < key || (group->key == key && rank_of(&group->subject) < rank_of(&subject))) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    tally->groups = memory_reserve(tally->groups, tally->group_count, &tally->group_capacity, sizeof *tally->groups);
    memmove(&tally->groups[low + 1], &tally->groups[low], (tally->group_count++ - low) * sizeof *tally->groups);
    tally->groups[low] = (struct group){.key = key, .booking = booking, .subject = subject};
    return &tally->groups[low];
}

/* The index of the first slice that begins at or after a time. */
static uint32_t first_slice(const struct group *group, sim_time from) {
    uint32_t low = 0;
    for (uint32_t high = group->slice_count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (group->slices[middle].from < from) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static void find_slice(const struct tally *tally, struct group *group, sim_time at) {
    assert(at >= 0 && at < SIM_NEVER);
    uint32_t border = border_before(tally, at);
    sim_time from = tally->borders[border];
    uint32_t place = group->recent = first_slice(group, from);
    group->its_time =
        (struct interval){from, border + 1 < tally->border_count ? tally->borders[border + 1] : SIM_NEVER};
    if (place == group->slice_count || group->slices[place].from != from) {
        group->slices =
            memory_reserve(group->slices, group->slice_count, &group->slice_capacity, sizeof *group->slices);
        memmove(&group->slices[place + 1], &group->slices[place],
                (group->slice_count++ - place) * sizeof *group->slices);
        group->slices[place] = (struct slice){.from = from};
    }
}

static struct slice *slice_at(struct tally *tally, struct group *group, sim_time at) {
    if (at < group->its_time.from || at >= group->its_time.until) {
        find_slice(tally, group, at);
    }
    tally->latest = at > tally->latest ? at : tally->latest;
    return &group->slices[group->recent];
}

static void add_value(const struct tally *tally, struct group *group, struct slice *slice, int64_t value) {
    spread_add(&slice->values, value);
    if (++group->value_count <= tally->most_exact) {
        return;
    }
    bool is_first = group->value_count == (uint64_t)tally->most_exact + 1;
    struct slice *end = is_first ? group->slices + group->slice_count : slice + 1;
    for (slice = is_first ? group->slices : slice; slice < end; slice++) {
        if (slice->values.capacity > FEW_VALUES) {
            spread_round(&slice->values);
        }
    }
}

static void count_operation(struct tally *tally, struct group *group, sim_time at, const struct evidence *evidence,
                            const struct operation *operation, bool is_fresh) {
    struct slice *slice = slice_at(tally, group, at);
    struct tally_counts *counts = &slice->counts;
    enum operation_answer answer = operations_answer(evidence, operation);
    uint32_t all = operation->stands_for > 0 ? operation->stands_for : 1;
    bool is_ok = operation->outcome == OUTCOME_OK;
    counts->count++;
    counts->ok += is_ok;
    counts->open += answer == ANSWER_OPEN;
    counts->failed += operation->outcome == OUTCOME_FAIL;
    counts->asked += answer == ANSWER_SERVED || answer == ANSWER_NONE ? all : 0;
    counts->served += answer == ANSWER_SERVED ? all : 0;
    counts->done += is_ok ? all : 0;
    counts->attempts += operation->attempts;
    counts->changes += operation_changes((enum operation_kind)operation->kind, operation->expected);
    counts->fresh += is_fresh;
    counts->last_invoked = operation->invoked > counts->last_invoked ? operation->invoked : counts->last_invoked;
    if (is_ok) {
        add_value(tally, group, slice, operation->completed - operation->invoked);
    }
    const sim_time end = operation->completed != SIM_NEVER ? operation->completed : evidence->ended;
    const sim_time waited = end > operation->invoked ? end - operation->invoked : 0;
    if (answer == ANSWER_NONE) {
        counts->failing_us += (uint64_t)waited / 1000;
    } else if (answer == ANSWER_OPEN && evidence_is_asked(operation->kind)) {
        group->open = memory_reserve(group->open, group->open_count, &group->open_capacity, sizeof *group->open);
        group->open[group->open_count++] = (struct tally_open){at, waited, all};
    }
}

/* Outages are periods of time, so all waits go to one group, however the operations are booked. */
void tally_add_operation(struct tally *tally, struct tally_subject subject, const struct evidence *evidence,
                         const struct operation *operation, bool is_fresh) {
    struct group *group = group_of(tally, subject, BOOKED_ONCE);
    struct slice *slice = slice_at(tally, group, operation->invoked);
    slice->last_completed = operation->completed > slice->last_completed ? operation->completed : slice->last_completed;
    if (!operation_is_left_out(operation)) {
        const struct wait wait = {operation->invoked, operation->completed, operation->outcome == OUTCOME_OK};
        waits_add(&group->waits, wait, tally->outage_after);
    }
    tally->has_walks = false;
    const sim_time at = evidence_counts_at(evidence, operation);
    if (at == operation->invoked) {
        count_operation(tally, group, at, evidence, operation, is_fresh);
        return;
    }
    count_operation(tally, group_of(tally, subject, BOOKED_AT_INVOCATION), operation->invoked, evidence, operation,
                    is_fresh);
    count_operation(tally, group_of(tally, subject, BOOKED_AT_FAULT), at, evidence, operation, is_fresh);
}

void tally_add_value(struct tally *tally, struct tally_subject subject, sim_time at, int64_t value) {
    struct group *group = group_of(tally, subject, BOOKED_ONCE);
    struct slice *slice = slice_at(tally, group, at);
    slice->counts.count++;
    add_value(tally, group, slice, value);
}

void tally_add_event(struct tally *tally, struct tally_subject subject, sim_time at) {
    slice_at(tally, group_of(tally, subject, BOOKED_ONCE), at)->counts.count++;
}

void tally_set_level(struct tally *tally, struct tally_subject subject, sim_time at, int64_t level) {
    struct group *group = group_of(tally, subject, BOOKED_ONCE);
    while (group->level != 0 && group->since < at) {
        struct slice *slice = slice_at(tally, group, group->since);
        sim_time until = group->its_time.until < at ? group->its_time.until : at;
        slice->area += (__int128)group->level * (until - group->since);
        slice->greatest = group->level > slice->greatest ? group->level : slice->greatest;
        group->since = until;
    }
    tally->latest = at - 1 > tally->latest ? at - 1 : tally->latest;
    group->since = at;
    group->level = level;
}

/* ---- Reading ---- */

static bool is_in_scope(const struct request_scope *scope, const struct tally_subject *subject) {
    if (scope->places != NULL && (subject->region == CONFIG_NO_REGION || !scope->places[subject->region])) {
        return false;
    }
    if (scope->keys == SCOPE_KEYS_OF_HOME) {
        return subject->home == scope->home + 1;
    }
    return scope->keys == SCOPE_ALL_KEYS ||
           (subject->home > 0 && subject->is_foreign == (scope->keys == SCOPE_FOREIGN_KEYS));
}

static bool is_chosen(const struct tally_choice *choice, const struct group *group) {
    const struct tally_subject *subject = &group->subject;
    const bool is_named = choice->window != NULL && choice->window->name != NULL;
    return subject->source == choice->source && group->booking != (is_named ? BOOKED_AT_INVOCATION : BOOKED_AT_FAULT) &&
           (choice->filter == NULL || filter_has_kind(choice->filter, subject->kind, subject->workload)) &&
           (choice->detail == NULL || *choice->detail == subject->detail) &&
           (choice->region == NULL || *choice->region == subject->region) &&
           (choice->scope == NULL || is_in_scope(choice->scope, subject)) &&
           (choice->details == NULL || choice->details[subject->detail]) &&
           (choice->workloads == NULL || choice->workloads[subject->workload]);
}

/* Goes through the slices of a choice. The other members start as zero. */
struct cursor {
    const struct tally_choice *choice;
    uint32_t group, interval; /* the next interval of this group */
    uint32_t slice, end;      /* the slices that are left of the interval before it */
};

static struct slice *next_slice(struct cursor *cursor) {
    static const struct interval always = {0, SIM_NEVER};
    const struct window window =
        cursor->choice->window != NULL ? *cursor->choice->window : (struct window){NULL, &always, 1};
    const struct tally *tally = cursor->choice->tally;
    for (; cursor->group < tally->group_count; cursor->group++, cursor->interval = 0) {
        const struct group *group = &tally->groups[cursor->group];
        while (cursor->slice >= cursor->end && cursor->interval < window.count && is_chosen(cursor->choice, group)) {
            cursor->slice = first_slice(group, window.intervals[cursor->interval].from);
            cursor->end = first_slice(group, window.intervals[cursor->interval++].until);
        }
        if (cursor->slice < cursor->end) {
            return &group->slices[cursor->slice++];
        }
    }
    return NULL;
}

struct tally_counts tally_count(const struct tally_choice *choice) {
    struct tally_counts sum = {0};
    struct cursor cursor = {.choice = choice};
    for (const struct slice *slice; (slice = next_slice(&cursor)) != NULL;) {
        sum.count += slice->counts.count;
        sum.ok += slice->counts.ok;
        sum.failed += slice->counts.failed;
        sum.open += slice->counts.open;
        sum.asked += slice->counts.asked;
        sum.served += slice->counts.served;
        sum.done += slice->counts.done;
        sum.attempts += slice->counts.attempts;
        sum.changes += slice->counts.changes;
        sum.fresh += slice->counts.fresh;
        sum.failing_us += slice->counts.failing_us;
        sum.last_invoked =
            slice->counts.last_invoked > sum.last_invoked ? slice->counts.last_invoked : sum.last_invoked;
    }
    return sum;
}

struct tally_open *tally_list_open(const struct tally_choice *choice, uint32_t *count) {
    struct tally_open *list = NULL;
    uint32_t capacity = 0;
    *count = 0;
    for (uint32_t g = 0; g < choice->tally->group_count; g++) {
        const struct group *group = &choice->tally->groups[g];
        for (uint32_t i = 0; i < group->open_count && is_chosen(choice, group); i++) {
            if (window_has(choice->window, group->open[i].at)) {
                list = memory_reserve(list, *count, &capacity, sizeof *list);
                list[(*count)++] = group->open[i];
            }
        }
    }
    return list;
}

/* `served` and `failed` count all that the operations stand for. Without failures, `served` may be 0. */
static double find_statistic(const struct tally_choice *choice, struct spread *more, uint32_t statistic,
                             uint64_t served, uint64_t failed) {
    struct cursor cursor = {.choice = choice};
    struct spread **spreads = NULL;
    uint32_t spread_count = 0;
    uint64_t count = 0;
    __int128 sum = 0;
    bool is_exact = true;
    for (struct slice *slice; (slice = next_slice(&cursor)) != NULL;) {
        spreads = memory_grow(spreads, spread_count, sizeof(struct spread *));
        spreads[spread_count++] = &slice->values;
        count += slice->values.count;
        sum += slice->values.sum;
        is_exact = is_exact && choice->tally->groups[cursor.group].value_count <= choice->tally->most_exact;
    }
    if (more != NULL) {
        spreads = memory_grow(spreads, spread_count, sizeof(struct spread *));
        spreads[spread_count++] = more;
        count += more->count;
        sum += more->sum;
    }
    double value = failed > 0 ? __builtin_inf() : __builtin_nan("");
    if (count > 0 && statistic > 1000 && failed == 0) {
        value = (double)sum / (double)count;
    } else if (count > 0 && statistic <= 1000) {
        const uint64_t rank = quantile_rank_with_failures(count, failed > 0 ? served : count, failed, statistic);
        value = rank <= count ? (double)spreads_at_rank(spreads, spread_count, rank, is_exact) : value;
    }
    free(spreads);
    return value;
}

bool tally_statistic(const struct tally_choice *choice, uint32_t statistic, double *value) {
    const double found = find_statistic(choice, NULL, statistic, 0, 0);
    *value = __builtin_isnan(found) ? 0 : found;
    return !__builtin_isnan(found);
}

double tally_latency(const struct tally_choice *choice, struct spread *more, uint32_t statistic) {
    const struct tally_counts counts = tally_count(choice);
    assert(counts.done <= counts.asked);
    const uint64_t served = counts.done + (more != NULL ? more->count : 0);
    return find_statistic(choice, more, statistic, served, counts.asked - counts.done);
}

/* Whether an operation that was invoked before the end of one of the intervals ended after its beginning. */
static bool was_asked(const struct group *group, const struct window *window) {
    sim_time last = 0;
    for (uint32_t i = 0, slice = 0; i < window->count; i++) {
        for (; slice < group->slice_count && group->slices[slice].from < window->intervals[i].until; slice++) {
            last = group->slices[slice].last_completed > last ? group->slices[slice].last_completed : last;
        }
        if (slice > 0 && last > window->intervals[i].from) {
            return true;
        }
    }
    return false;
}

/* Lists the waits of the walked groups with this kind of operation and endpoint; NULL: of all. Returns their number. */
static uint32_t list_waits(struct tally *tally, const struct tally_subject *like, struct waits **sets) {
    uint32_t count = 0;
    for (struct group *it = tally->groups; it < tally->groups + tally->group_count; it++) {
        if (it->is_walked && (like == NULL || (it->subject.kind == like->kind && it->subject.detail == like->detail))) {
            sets[count++] = &it->waits;
        }
    }
    return count;
}

/* One walk has all requests, because each kind alone may be too rare to show an outage. */
static void make_walks(struct tally *tally) {
    struct waits **sets = memory_new(tally->group_count, sizeof(struct waits *));
    const uint32_t all = list_waits(tally, NULL, sets);
    free_walks(tally);
    tally->walks = memory_new(all + 1, sizeof *tally->walks);
    tally->walks[0] = outage_walk_make(sets, all, tally->outage_after);
    tally->walk_count = 1;
    for (const struct group *it = tally->groups; it < tally->groups + tally->group_count; it++) {
        const uint32_t count = it->is_walked ? list_waits(tally, &it->subject, sets) : 0;
        if (count > 0 && count < all && sets[0] == &it->waits) {
            tally->walks[tally->walk_count++] = outage_walk_make(sets, count, tally->outage_after);
        }
    }
    tally->has_walks = true;
    free(sets);
}

bool tally_outages(const struct tally_choice *choice, struct outages *outages) {
    struct tally *tally = choice->tally;
    bool is_asked = false;
    for (uint32_t g = 0; g < tally->group_count; g++) {
        struct group *group = &tally->groups[g];
        bool is_part = group->booking == BOOKED_ONCE && is_chosen(choice, group);
        tally->has_walks = tally->has_walks && group->is_walked == is_part;
        group->is_walked = is_part;
        is_asked = is_asked || (is_part && was_asked(group, choice->window));
    }
    if (!tally->has_walks) {
        make_walks(tally);
    }
    *outages = outages_measure(tally->walks, tally->walk_count, choice->window);
    return is_asked;
}

void tally_level(const struct tally_choice *choice, double *area, int64_t *greatest) {
    struct cursor cursor = {.choice = choice};
    __int128 sum = 0;
    *greatest = 0;
    for (const struct slice *slice; (slice = next_slice(&cursor)) != NULL;) {
        sum += slice->area;
        *greatest = slice->greatest > *greatest ? slice->greatest : *greatest;
    }
    for (uint32_t g = 0; g < choice->tally->group_count; g++) { /* the last level still holds */
        const struct group *group = &choice->tally->groups[g];
        for (uint32_t i = 0; i < choice->window->count && is_chosen(choice, group); i++) {
            const struct interval *it = &choice->window->intervals[i];
            if (it->until > group->since) {
                sum += (__int128)group->level * (it->until - (it->from > group->since ? it->from : group->since));
                *greatest = group->level > *greatest ? group->level : *greatest;
            }
        }
    }
    *area = (double)sum;
}
