#include "sim/ext/capacity/study/ranges.h"

#include "sim/base/memory.h"
#include "sim/ext/capacity/study/capacity_bytes.h"
#include "sim/format/json.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/report/design/load_words.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

static struct scenario *with_costs(const struct scenario *scenario, const struct processor_costs *costs,
                                   struct text *errors) {
    cJSON *tree = derive_tree(scenario);
    if (!cJSON_IsObject(json_get(tree, "machine"))) {
        cJSON_ReplaceItemInObjectCaseSensitive(tree, "machine", cJSON_CreateObject());
    }
    cJSON *machine = cJSON_GetObjectItemCaseSensitive(tree, "machine");
    json_set_time(machine, "read", costs->read);
    json_set_time(machine, "write", costs->write);
    json_set_time(machine, "message", costs->message);
    json_set_time(machine, "entry", costs->entry);
    json_set_time(machine, "kilobyte", costs->kilobyte);
    struct scenario *fitted = derive_read(scenario, tree, errors);
    cJSON_Delete(tree);
    return fitted;
}

static void widen(struct capacity_range *range, const struct capacity *found) {
    range->low = fmin(range->low, found->outcome == CAPACITY_NONE ? 0 : found->load);
    range->high = fmax(range->high, found->load);
    range->is_open = range->is_open || found->outcome == CAPACITY_UNLIMITED;
}

/* ---- The searches ---- */

enum { AS_WRITTEN = -1 };

struct range_search {
    const struct scenario *design;
    int fit;                        /* an index of machine_fits, or AS_WRITTEN */
    const struct capacity *written; /* for a fit: the result of its design as it is written */
    bool is_found;
    struct capacity found;
};

struct range_searches {
    const struct range_order *order;
    struct range_search *items;
    uint32_t count, done;
    bool is_at_fits; /* they come second */
};

static void list_searches(struct range_searches *searches) {
    const struct range_order *order = searches->order;
    searches->items = memory_new((size_t)order->count * (MACHINE_FITS + 1), sizeof *searches->items);
    for (uint32_t i = 0; i < order->count; i++) {
        const int fits = machine_has_fitted_costs(order->designs[i]) ? MACHINE_FITS : 0;
        const struct capacity *written =
            i == order->known_design ? order->known : &searches->items[searches->count].found;
        for (int fit = i == order->known_design ? 0 : AS_WRITTEN; fit < fits; fit++) {
            searches->items[searches->count++] =
                (struct range_search){.design = order->designs[i], .fit = fit, .written = written};
        }
    }
}

static bool search_once(const struct range_order *order, const struct range_search *search, struct capacity *found,
                        struct text *errors) {
    struct capacity_options once = order->options;
    once.seed_count = search->fit == AS_WRITTEN ? once.seed_count : 1;
    once.skips_next = true;
    if (!capacity_has_costs(search->design) && capacity_needs_whole_runs(search->design)) {
        once.most_operations = 1e5; /* larger runs would take minutes, and find no limit either */
    }
    if (search->fit == AS_WRITTEN) {
        return capacity_find(search->design, &once, found, errors);
    }
    if (search->written->outcome == CAPACITY_FOUND && search->written->brief == NULL) {
        once.near = search->written->held;
    }
    struct scenario *fitted = with_costs(search->design, &machine_fits[search->fit], errors);
    const bool is_found = fitted != NULL && capacity_find(fitted, &once, found, errors);
    scenario_free(fitted);
    return is_found;
}

static int search_in_worker(void *context, uint64_t task, struct text *out) {
    const struct range_searches *searches = context;
    struct capacity found = {0};
    struct text errors = {0};
    const struct range_search *search = &searches->items[task];
    const bool is_due =
        search->fit == AS_WRITTEN ? !searches->is_at_fits : searches->is_at_fits && search->written->seed_count > 0;
    if (is_due && search_once(searches->order, search, &found, &errors)) {
        capacity_pack(&found, search->design, out);
    }
    capacity_free(&found);
    text_free(&errors);
    return 0;
}

static void count_search(struct range_searches *searches, struct range_search *search) {
    search->is_found = true;
    searches->order->progress(++searches->done, searches->count);
}

static bool take_search(void *context, const struct worker_result *result) {
    struct range_searches *searches = context;
    struct range_search *search = &searches->items[result->task];
    if (result->length > 0) {
        search->found = capacity_unpack(result->bytes, result->length, search->design);
        count_search(searches, search);
    }
    return true;
}

/* ---- Ranges ---- */

/* This process does what no worker has done, so errors and crashes are the same with any number of workers. */
static bool add_search(struct range_searches *searches, struct range_search *search, struct capacity_range *range,
                       struct text *errors) {
    search->written = range->written;
    if (!search->is_found && stop_signal() == 0 && search_once(searches->order, search, &search->found, errors)) {
        count_search(searches, search);
    }
    widen(range, &search->found);
    if (search->fit == AS_WRITTEN) {
        range->own = search->found;
        search->found = (struct capacity){0};
    }
    return search->is_found;
}

uint32_t ranges_find(const struct range_order *order, struct capacity_range *ranges, struct text *errors) {
    assert(order->known_design < order->count && order->options.progress == NULL);
    struct range_searches searches = {.order = order};
    list_searches(&searches);
    for (int round = 0; round < 2 && order->options.workers > 1 && stop_signal() == 0; round++) {
        searches.is_at_fits = round > 0;
        workers_run(searches.count, order->options.workers, search_in_worker, take_search, &searches);
    }
    struct range_search *search = searches.items, *const end = searches.items + searches.count;
    uint32_t count = 0;
    for (uint32_t i = 0; i < order->count; i++) {
        struct capacity_range *range = &ranges[count];
        *range = (struct capacity_range){.scenario = order->designs[i],
                                         .has_fits = machine_has_fitted_costs(order->designs[i]),
                                         .written = i == order->known_design ? order->known : &range->own,
                                         .low = (double)INFINITY};
        if (i == order->known_design) {
            widen(range, order->known);
        }
        bool is_good = true;
        for (; search < end && search->design == order->designs[i]; search++) {
            is_good = is_good && add_search(&searches, search, range, errors);
            capacity_free(&search->found);
        }
        if (is_good) {
            count++;
        } else {
            capacity_free(&range->own);
        }
    }
    assert(search == end);
    free(searches.items);
    return count;
}

bool range_is_above(const struct capacity_range *range, const struct capacity_range *other) {
    return !other->is_open && range->written->counts_clients == other->written->counts_clients &&
           range->low > (1 + RANGE_ERROR) * other->high;
}

/* A load can also fail because of a bound, long before anything is full. */
struct phrase capacity_limit_words(const struct capacity *capacity) {
    const struct resource *first = capacity->utilisation.resources;
    if (capacity->outcome != CAPACITY_FOUND || first == NULL || first->share < 0.5 || first->kind == RESOURCE_SYNCS) {
        return (struct phrase){""};
    }
    struct text words = {0};
    resource_words(first, &words);
    const struct phrase limit = phrase_of("%s", words.bytes);
    text_free(&words);
    return limit;
}

bool range_work(const struct capacity_range *range, struct node_work *work) {
    const struct capacity *written = range->written;
    if (written->counts_clients || written->utilisation.count == 0) {
        return false;
    }
    *work = written->utilisation.rates[written->utilisation.resources[0].node];
    for (int kind = 0; kind < WORK_KINDS; kind++) {
        work->counts[kind] /= written->held;
    }
    return true;
}
