/* Results that are computed from the history on first use. */
#include "sim/base/memory.h"
#include "sim/measure/internal.h"

#include <stdlib.h>

enum { FEW_WINDOWS = 16 }; /* for these, a pass over all samples for each costs less than an index */

const struct key_histories *lazy_key_histories(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_histories) {
        lazy->key_histories = key_histories_make(&measures->evidence);
        lazy->has_histories = true;
    }
    return &lazy->key_histories;
}

struct tally *lazy_tally(const struct measures *measures, const struct window *window) {
    struct lazy_results *lazy = measures->lazy;
    if (lazy->pass == NULL) {
        lazy->pass = pass_new(measures);
    }
    pass_complete(lazy->pass, measures);
    if (window == NULL || tally_fits(lazy->pass->tally, window)) {
        return lazy->pass->tally;
    }
    const struct pass *other = lazy->other_pass;
    if (other == NULL || !tally_fits(other->tally, window) || window->intervals[0].from < other->time.from ||
        window->intervals[window->count - 1].until > other->time.until) {
        pass_free(lazy->other_pass);
        lazy->other_pass = pass_new_for(measures, window);
        pass_complete(lazy->other_pass, measures);
    }
    return lazy->other_pass->tally;
}

struct tally_choice lazy_clients(const struct measures *measures, const struct filter *filter) {
    return (struct tally_choice){.tally = lazy_tally(measures, filter->window),
                                 .window = filter->window,
                                 .source = TALLY_CLIENTS,
                                 .filter = filter};
}

bool lazy_occurs(const struct measures *measures, const struct filter *filter) {
    struct tally_choice ever = {.tally = lazy_tally(measures, NULL), .source = TALLY_CLIENTS, .filter = filter};
    return tally_count(&ever).count > 0;
}

uint64_t lazy_fresh_reads(const struct measures *measures, const struct filter *filter) {
    if (measures->lazy->pass == NULL || !measures->lazy->pass->leaves_out_reads) {
        return 0;
    }
    struct tally_choice choice = lazy_clients(measures, filter);
    return tally_count(&choice).fresh;
}

const struct samples *lazy_trials(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_trials) {
        lazy->trials = staleness_trials(&measures->evidence, lazy_key_histories(measures));
        lazy->has_trials = true;
    }
    return &lazy->trials;
}

const struct judged_pages *measures_pages(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_pages) {
        lazy->pages = pages_judge(measures->cluster, &measures->evidence);
        lazy->has_pages = true;
    }
    return &lazy->pages;
}

/* A load is a read, and each post that it lacks is a version that it is behind. */
static void add_pages(const struct measures *measures, struct judged_read *reads) {
    const struct judged_pages *pages = measures_pages(measures);
    for (uint32_t i = 0; i < pages->count; i++) {
        const struct judged_page *page = &pages->items[i];
        const uint32_t load = (uint32_t)(page->load - measures->evidence.history->operations);
        const sim_time since_post = page->latest != NULL ? page->load->invoked - page->latest->completed : -1;
        reads[load] = staleness_of_read(&measures->evidence, load, page_staleness(page), page->missing, since_post);
    }
}

const struct judged_read *lazy_reads(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (lazy->reads == NULL) {
        lazy->reads = staleness_judge(&measures->evidence, lazy_key_histories(measures));
        add_pages(measures, lazy->reads);
    }
    return lazy->reads;
}

const struct staleness *lazy_staleness(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_staleness) {
        lazy->staleness = staleness_sort(&measures->evidence, lazy_reads(measures));
        if (measures->windows.count > FEW_WINDOWS) {
            samples_index(&lazy->staleness.age, &measures->evidence);
            samples_index(&lazy->staleness.versions, &measures->evidence);
        }
        lazy->has_staleness = true;
    }
    return &lazy->staleness;
}

/* The time within which 99% of the replies come in normal operation; 0: unknown. */
static sim_time usual_reply(const struct measures *measures) {
    const struct filter filter = {&measures->evidence, measures_normal_window(measures, FILTER_ANY), FILTER_ANY,
                                  FILTER_ANY, FILTER_ANY};
    const struct tally_choice choice = lazy_clients(measures, &filter);
    double time_ns;
    return tally_statistic(&choice, 990, &time_ns) ? (sim_time)time_ns : 0;
}

const struct side_table *lazy_sides(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_sides) {
        struct side_table *sides = &lazy->sides;
        if (measures->sides->stretch_count > 0) {
            sides->requests = side_requests_find(measures->sides, &measures->evidence,
                                                 load_recorded_attempts(measures->load), usual_reply(measures));
        }
        sides->items =
            partition_sides_measure(measures->sides, &measures->evidence, &sides->requests, lazy_reads(measures));
        sides->count = measures->sides->count;
        lazy->has_sides = true;
    }
    return &lazy->sides;
}

bool lazy_is_held(const void *context, uint32_t system, uint64_t topic, uint64_t group, int64_t message,
                  bool *is_known) {
    const struct cluster *cluster = context;
    const struct system_config *config = cluster_system(cluster, system);
    *is_known = true;
    for (node_id node = config->first_node; node < config->first_node + config->nodes; node++) {
        bool can_tell, holds = cluster_holds(cluster, node, topic, group, message, &can_tell);
        if (holds) {
            return true;
        }
        *is_known = *is_known && can_tell;
    }
    return false;
}

const struct pending_items *measures_pending_items(const struct measures *measures) {
    return &measures->recorder->pending_items;
}

const struct budget *measures_budget(const struct measures *measures, uint32_t workload) {
    struct lazy_results *lazy = measures->lazy;
    if (lazy->budgets == NULL) {
        lazy->budgets = memory_new(measures->evidence.config->workload_count, sizeof *lazy->budgets);
    }
    if (lazy->budgets[workload] == NULL) {
        lazy->budgets[workload] = memory_new(1, sizeof **lazy->budgets);
        struct evidence all = measures->evidence;
        all.history = measures_all_operations(measures);
        *lazy->budgets[workload] = budget_measure(&all, workload);
    }
    return lazy->budgets[workload];
}

/* A producer that does not wait for its broker has acknowledged the last messages of a run before any node has them. */
static bool is_under_way(const void *cluster, const struct operation *sent) {
    if (sent->outcome != OUTCOME_OK || sent->served_by >= cluster_node_count(cluster)) {
        return false;
    }
    const struct system_config *system = cluster_system(cluster, cluster_system_of(cluster, sent->served_by));
    const double age = (double)(world_now(cluster_world(cluster)) - sent->completed);
    for (node_id peer = system->first_node; peer < system->first_node + system->nodes; peer++) {
        if (peer != sent->served_by && age < 2 * cluster_mean_latency(cluster, sent->served_by, peer)) {
            return true;
        }
    }
    return false;
}

const struct messages *measures_messages(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_messages) {
        struct message_holders holders = {measures->cluster, lazy_is_held, is_under_way};
        lazy->messages = messages_trace(&measures->evidence, &holders);
        lazy->has_messages = true;
    }
    return &lazy->messages;
}

/* The index of one of the run's own windows; for any other window, the index after them. */
static uint32_t place_of_window(const struct measures *measures, const struct window *window) {
    uint32_t place = 0;
    while (place < measures->windows.count && &measures->windows.items[place] != window) {
        place++;
    }
    return place;
}

static bool is_alike(const struct filter *a, const struct filter *b) {
    return a->kind == b->kind && a->workload == b->workload && a->system == b->system;
}

static void forget_choices(struct choices *choices, uint32_t windows) {
    for (uint32_t i = 0; choices->items != NULL && i <= windows; i++) {
        chosen_free(&choices->items[i]);
    }
    free(choices->items);
    free(choices->are_made);
    *choices = (struct choices){0};
}

const struct chosen *lazy_choose(const struct measures *measures, const struct samples *samples,
                                 const struct filter *filter) {
    struct choices *choices = &measures->lazy->choices;
    uint32_t windows = measures->windows.count, place = place_of_window(measures, filter->window);
    if (choices->items == NULL || choices->samples != samples || !is_alike(&choices->filter, filter)) {
        forget_choices(choices, windows);
        *choices = (struct choices){.filter = *filter,
                                    .samples = samples,
                                    .items = memory_new(windows + 1, sizeof *choices->items),
                                    .are_made = memory_new(windows + 1, sizeof *choices->are_made)};
    }
    if (!choices->are_made[place] || place == windows) {
        chosen_free(&choices->items[place]);
        choices->items[place] = samples_choose(samples, filter);
        choices->items[place].zeros = lazy_fresh_reads(measures, filter);
        choices->are_made[place] = true;
    }
    return &choices->items[place];
}

struct stale_count lazy_count_stale(const struct measures *measures, const struct filter *filter) {
    if (!measures->lazy->has_staleness && measures->windows.count <= FEW_WINDOWS) { /* a count needs no sorting */
        struct stale_count count = staleness_count(lazy_reads(measures), filter);
        count.judged += lazy_fresh_reads(measures, filter);
        return count;
    }
    const struct chosen *versions = lazy_choose(measures, &lazy_staleness(measures)->versions, filter);
    struct stale_count count = {.judged = versions->count + versions->zeros};
    for (uint32_t i = versions->count; i > 0 && versions->values[i - 1] > 0; i--) {
        count.stale++;
    }
    return count;
}

const struct lost_list *lazy_lost(const struct measures *measures, const struct filter *filter) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_lost || !is_alike(&lazy->lost_filter, filter)) {
        const struct finals finals = final_values(measures);
        free(lazy->lost.writes);
        lazy->lost = lost_list_writes(filter, lazy_key_histories(measures), &finals);
        lazy->lost_filter = *filter;
        lazy->has_lost = true;
    }
    return &lazy->lost;
}

struct model_metrics_answer *lazy_model_metrics(const struct measures *measures, const struct window *window) {
    struct lazy_results *lazy = measures->lazy;
    uint32_t windows = measures->windows.count, place = place_of_window(measures, window);
    lazy->model_metrics =
        lazy->model_metrics == NULL ? memory_new(windows + 1, sizeof *lazy->model_metrics) : lazy->model_metrics;
    if (place == windows) {
        lazy->model_metrics[place] = (struct model_metrics_answer){0};
    }
    return &lazy->model_metrics[place];
}

const struct windows *lazy_windows(const struct measures *measures, uint32_t system) {
    struct lazy_results *lazy = measures->lazy;
    if (lazy->windows == NULL) {
        lazy->windows = memory_new(measures->recorder->system_count, sizeof *lazy->windows);
    }
    if (lazy->windows[system].count == 0) {
        uint32_t asked_systems;
        lazy->windows[system] = measures_make_windows(measures, system, &asked_systems);
    }
    return &lazy->windows[system];
}

const struct held_writes *lazy_held_writes(const struct measures *measures, uint32_t system) {
    struct lazy_results *lazy = measures->lazy;
    if (lazy->held == NULL) {
        lazy->held = memory_new(measures->recorder->system_count, sizeof *lazy->held);
    }
    if (!lazy->held[system].is_made) {
        held_writes_collect(&lazy->held[system], measures->cluster, system);
    }
    return &lazy->held[system];
}

const struct names *lazy_names(const struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (!lazy->has_names) {
        lazy->names = names_make(measures);
        lazy->has_names = true;
    }
    return &lazy->names;
}

void lazy_free(struct measures *measures) {
    struct lazy_results *lazy = measures->lazy;
    if (lazy == NULL) {
        return;
    }
    forget_choices(&lazy->choices, measures->windows.count);
    pass_free(lazy->pass);
    pass_free(lazy->other_pass);
    key_histories_free(&lazy->key_histories);
    samples_free(&lazy->trials);
    free(lazy->reads);
    staleness_free(&lazy->staleness);
    free(lazy->lost.writes);
    free(lazy->pages.items);
    messages_free(&lazy->messages);
    free(lazy->orders);
    if (lazy->design != NULL) {
        lazy->free_design(lazy->design);
    }
    free(lazy->sides.items);
    free(lazy->sides.requests.items);
    free(lazy->model_metrics);
    for (uint32_t i = 0; lazy->budgets != NULL && i < measures->evidence.config->workload_count; i++) {
        if (lazy->budgets[i] != NULL) {
            budget_free(lazy->budgets[i]);
            free(lazy->budgets[i]);
        }
    }
    free(lazy->budgets);
    for (uint32_t i = 0; lazy->windows != NULL && i < measures->recorder->system_count; i++) {
        windows_free(&lazy->windows[i]);
    }
    free(lazy->windows);
    for (uint32_t i = 0; lazy->held != NULL && i < measures->recorder->system_count; i++) {
        held_writes_free(&lazy->held[i]);
    }
    free(lazy->held);
    for (uint32_t i = 0; i < lazy->names.count; i++) {
        free(lazy->names.items[i]);
    }
    free(lazy->names.items);
    free(lazy);
    measures->lazy = NULL;
}
