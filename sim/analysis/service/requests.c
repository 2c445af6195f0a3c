#include "sim/analysis/service/requests.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/load/feed_sample.h"
#include "sim/load/judged.h"
#include "sim/load/keys.h"
#include "sim/measure/cut_off.h"
#include "sim/measure/evidence.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define USUAL_PATIENCE SIM_SECOND /* of a client whose attempts have no timeout */

enum { MOST_ENTRIES = 1 << 15 }; /* of a list in a streaming run */

struct request_collector {
    const struct run *run;
    uint32_t column_count;
    uint32_t *columns, *foreign_columns; /* by region; the last is for clients without one */
    struct run_requests requests;
};

/* ---- Lists ---- */

void request_list_add(struct request_list *list, const struct noted_request *request) {
    const sim_time occupied = request->completed - request->invoked + request->think;
    if (list->count == list->capacity) {
        list->items = memory_reserve(list->items, list->count, &list->capacity, sizeof *list->items);
    }
    list->items[list->count++] = *request;
    if (occupied > list->longest) {
        list->longest = occupied;
    }
}

/* The number of requests that begin before this time. */
static uint32_t count_before(const struct request_list *list, sim_time at) {
    uint32_t low = 0, high = list->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (list->items[middle].invoked < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

struct request_list request_list_around(const struct request_list *list, struct interval time) {
    assert(time.from <= time.until);
    struct request_list part = *list;
    if (list->count > 0) {
        const uint32_t first = count_before(list, time.from - list->longest);
        part.items += first;
        part.count = count_before(list, time.until) - first;
    }
    return part;
}

static bool is_alike(const struct noted_request *a, const struct noted_request *b) {
    return a->has_failed == b->has_failed && a->has_timed_out == b->has_timed_out && a->is_closed == b->is_closed &&
           a->is_open == b->is_open && a->hangs == b->hangs && (a->weight == 0) == (b->weight == 0);
}

static void merge_or_append(struct request_list *list, const struct noted_request *request) {
    for (uint32_t i = list->count; i-- > 0;) {
        struct noted_request *earlier = &list->items[i];
        if (earlier->number >> list->thinning != request->number >> list->thinning) {
            break;
        }
        if (is_alike(earlier, request)) {
            earlier->count += request->count;
            earlier->weight += request->weight;
            return;
        }
    }
    request_list_add(list, request);
}

static void add_thinned(struct request_list *list, struct noted_request request) {
    while (list->count == MOST_ENTRIES) {
        list->thinning++;
        list->count = 0;
        for (uint32_t i = 0; i < MOST_ENTRIES; i++) {
            const struct noted_request again = list->items[i];
            merge_or_append(list, &again);
        }
    }
    request.number = list->taken++;
    merge_or_append(list, &request);
}

static int compare_invocations(const void *left, const void *right) {
    const struct noted_request *a = left, *b = right;
    return compare_then(compare_signed(a->invoked, b->invoked),
                        compare_then(compare_signed(a->completed, b->completed), compare_signed(a->age, b->age)));
}

/* ---- One request ---- */

static bool is_request(const struct run *run, const struct operation *operation) {
    if (measures_is_decided(run->measures, operation)) {
        return true;
    }
    return operation->completed == SIM_NEVER && evidence_is_asked(operation->kind);
}

static bool is_of_consumer(enum operation_kind kind) {
    return kind == OP_RECEIVE || kind == OP_ACKNOWLEDGE || kind == OP_HANDLE;
}

static bool is_other(enum operation_kind kind) {
    return operation_kinds[kind].family == FAMILY_FEEDS && kind != OP_LOAD && kind != OP_POST;
}

static struct noted_request note_request(const struct run *run, const struct operation *operation) {
    const struct workload_config *workload = &run->scenario->workloads[operation->workload];
    const sim_time timeout = workload->policy.retries.timeout;
    const bool is_open = !measures_is_decided(run->measures, operation);
    const bool is_closed = workload->arrivals == ARRIVALS_CLOSED;
    const sim_time now = world_now(run->world), completed = operation->completed < now ? operation->completed : now;
    return (struct noted_request){.invoked = operation->invoked,
                                  .completed = completed,
                                  .think = is_closed ? (sim_time)dist_mean(&workload->think) : 0,
                                  .count = 1,
                                  .weight = feed_sample_weight(operation),
                                  .is_closed = is_closed,
                                  .has_failed = !is_open && !measures_is_served(run->measures, operation),
                                  .is_open = is_open,
                                  .hangs = is_open && now - operation->invoked > CUT_OFF_ENDLESS_WAIT,
                                  .has_timed_out = completed - operation->invoked >
                                                   (timeout != SIM_NEVER ? timeout : USUAL_PATIENCE)};
}

/* Returns `column_count` if the table leaves the operation out. */
static uint32_t column_of(const struct request_collector *collector, const struct operation *operation) {
    const struct run *run = collector->run;
    const struct scenario *scenario = run->scenario;
    if (operation->invoked < scenario->warmup || operation->workload >= scenario->workload_count ||
        is_of_consumer(operation->kind) || !is_request(run, operation)) {
        return collector->column_count;
    }
    const uint32_t region = cluster_region_of(run->cluster, scenario->node_count + operation->process);
    const uint32_t index = region < scenario->network.region_count ? region : scenario->network.region_count;
    if (keys_is_foreign(&scenario->workloads[operation->workload].keys, region, operation->key)) {
        return collector->foreign_columns[index];
    }
    return collector->columns[index];
}

/* NULL: the table leaves the operation out. */
static struct request_list *list_for(struct request_collector *collector, const struct operation *operation,
                                     uint32_t column) {
    if (column == collector->column_count) {
        return NULL;
    }
    struct run_requests *requests = &collector->requests;
    return is_other(operation->kind) ? &requests->others : &requests->of[column][access_of(operation->kind)];
}

/* For a streaming run. */
static void take_operation(void *context, const struct operation *operation, bool is_fresh) {
    struct request_collector *collector = context;
    const uint32_t column = column_of(collector, operation);
    struct request_list *list = list_for(collector, operation, column);
    if (list == NULL) {
        return;
    }
    const struct noted_request request = note_request(collector->run, operation);
    add_thinned(list, request);
    if (is_fresh) {
        add_thinned(&collector->requests.judged[column], request);
    }
}

/* For any other run. It counts first, so that no list has to move. */
static void take_history(struct request_collector *collector) {
    const struct history *history = load_history(collector->run->load);
    uint8_t *columns = memory_new(history->count, sizeof *columns);
    for (uint32_t i = 0; i < history->count; i++) {
        columns[i] = (uint8_t)column_of(collector, &history->operations[i]);
        struct request_list *list = list_for(collector, &history->operations[i], columns[i]);
        if (list != NULL) {
            list->capacity++;
        }
    }
    for (uint32_t i = 0; i < history->count; i++) {
        struct request_list *list = list_for(collector, &history->operations[i], columns[i]);
        if (list == NULL) {
            continue;
        }
        if (list->items == NULL) {
            list->items = memory_resize(NULL, list->capacity, sizeof *list->items);
        }
        struct noted_request request = note_request(collector->run, &history->operations[i]);
        request.operation = i;
        request_list_add(list, &request);
    }
    free(columns);
}

static void add_judged(struct request_list *judged, const struct noted_request *read, sim_time age) {
    request_list_add(judged, read);
    judged->items[judged->count - 1].is_stale = age >= 0;
    judged->items[judged->count - 1].age = age >= 0 ? age : 0;
}

/* If the whole history is judged, its reads are in the lists already. */
static void copy_judged_reads(struct request_collector *collector) {
    sim_time *ages = measures_judged_ages(collector->run->measures);
    for (uint32_t column = 0; column < collector->column_count; column++) {
        const struct request_list *reads = &collector->requests.of[column][ACCESS_READ];
        struct request_list *judged = &collector->requests.judged[column];
        judged->items = memory_resize(NULL, reads->count, sizeof *judged->items);
        judged->capacity = reads->count;
        for (uint32_t i = 0; i < reads->count; i++) {
            if (ages[reads->items[i].operation] != READ_AGE_UNJUDGED) {
                add_judged(judged, &reads->items[i], ages[reads->items[i].operation]);
            }
        }
    }
    free(ages);
}

/* Only the end of a run shows which reads are stale. */
static void take_judged_reads(struct request_collector *collector) {
    const struct history *history = load_judged(collector->run->load);
    sim_time *ages = measures_judged_ages(collector->run->measures);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        const uint32_t column =
            ages[i] != READ_AGE_UNJUDGED ? column_of(collector, operation) : collector->column_count;
        if (column < collector->column_count) {
            struct noted_request read = note_request(collector->run, operation);
            read.operation = i;
            add_judged(&collector->requests.judged[column], &read, ages[i]);
        }
    }
    free(ages);
    for (uint32_t column = 0; column < collector->column_count; column++) {
        struct request_list *list = &collector->requests.judged[column];
        if (list->taken > 0) { /* it also has fresh reads that the history lacks */
            qsort(list->items, list->count, sizeof *list->items, compare_invocations);
        }
    }
}

/* ---- A run ---- */

struct request_collector *requests_begin(const struct run *run, const struct choice_setting *setting) {
    const uint32_t count = run->scenario->network.region_count;
    struct request_collector *collector = memory_new(1, sizeof *collector);
    collector->run = run;
    collector->column_count = setting->region_count;
    collector->columns = memory_new((size_t)count + 1, sizeof *collector->columns);
    collector->foreign_columns = memory_new((size_t)count + 1, sizeof *collector->foreign_columns);
    for (uint32_t i = 0; i <= count; i++) {
        const uint32_t region = i < count ? i : CONFIG_NO_REGION;
        collector->columns[i] = choice_region_index(setting, run->scenario, region);
        collector->foreign_columns[i] = choice_foreign_index(setting, run->scenario, region);
    }
    if (run_is_streaming(run)) {
        measures_give_operations(run->measures, (struct operation_taker){take_operation, collector});
    }
    return collector;
}

void requests_end(struct request_collector *collector, struct run_requests *requests) {
    const struct run *run = collector->run;
    if (!run_is_streaming(run)) {
        take_history(collector);
    }
    if (!run_is_streaming(run) && load_judged(run->load) == load_history(run->load)) {
        copy_judged_reads(collector);
    } else {
        take_judged_reads(collector);
    }
    *requests = collector->requests;
    memset(&collector->requests, 0, sizeof collector->requests);
    requests_abandon(collector);
}

void requests_abandon(struct request_collector *collector) {
    requests_free(&collector->requests);
    free(collector->columns);
    free(collector->foreign_columns);
    free(collector);
}

static uint64_t count_failed(const struct request_list *whole, struct interval time) {
    const struct request_list list = request_list_around(whole, time);
    uint64_t failed = 0;
    for (const struct noted_request *it = list.items; it < list.items + list.count; it++) {
        failed += it->has_failed && it->invoked >= time.from ? it->count : 0;
    }
    return failed;
}

uint64_t requests_count_failed(const struct run_requests *requests, struct interval time) {
    uint64_t failed = count_failed(&requests->others, time);
    for (uint32_t cell = 0; cell < CHOICE_MOST_REGIONS * ACCESS_COUNT; cell++) {
        failed += count_failed(&requests->of[cell / ACCESS_COUNT][cell % ACCESS_COUNT], time);
    }
    return failed;
}

static uint32_t copy_within(const struct request_list *list, const struct intervals *times, struct request_list *copy) {
    for (const struct interval *time = times->items; time < times->items + times->count; time++) {
        const struct request_list part = request_list_around(list, *time);
        for (const struct noted_request *it = part.items; it < part.items + part.count; it++) {
            if (it->invoked >= time->from && it->completed < time->until) {
                request_list_add(copy, it);
            }
        }
    }
    return copy->count;
}

uint64_t requests_copy_within(const struct run_requests *requests, const struct intervals *times,
                              struct run_requests *copy) {
    memset(copy, 0, sizeof *copy);
    uint64_t count = copy_within(&requests->others, times, &copy->others);
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        count += copy_within(&requests->of[region][ACCESS_READ], times, &copy->of[region][ACCESS_READ]);
        count += copy_within(&requests->of[region][ACCESS_WRITE], times, &copy->of[region][ACCESS_WRITE]);
        copy_within(&requests->judged[region], times, &copy->judged[region]);
    }
    return count;
}

static void drop_uncounted(struct request_list *list) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        if (request_is_counted(&list->items[i])) {
            list->items[kept++] = list->items[i];
        }
    }
    list->count = kept;
}

void requests_drop_uncounted(struct run_requests *requests) {
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        drop_uncounted(&requests->of[region][ACCESS_READ]);
        drop_uncounted(&requests->of[region][ACCESS_WRITE]);
        drop_uncounted(&requests->judged[region]);
    }
    drop_uncounted(&requests->others);
}

static void carry_items(struct request_list *list, struct parcel *parcel) {
    list->items = parcel_carry_array(parcel, list->items, list->count, sizeof *list->items);
    list->capacity = list->count;
}

void requests_carry(struct run_requests *requests, struct parcel *parcel) {
    parcel_carry(parcel, requests, sizeof *requests);
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        carry_items(&requests->of[region][ACCESS_READ], parcel);
        carry_items(&requests->of[region][ACCESS_WRITE], parcel);
        carry_items(&requests->judged[region], parcel);
    }
    carry_items(&requests->others, parcel);
}

void requests_free(struct run_requests *requests) {
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        free(requests->of[region][ACCESS_READ].items);
        free(requests->of[region][ACCESS_WRITE].items);
        free(requests->judged[region].items);
    }
    free(requests->others.items);
    memset(requests, 0, sizeof *requests);
}
