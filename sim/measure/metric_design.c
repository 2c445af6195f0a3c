/* The values of a design's metrics. A request, and what it causes, counts in the window in which it began. */
#include "sim/base/memory.h"
#include "sim/measure/design_metrics.h"
#include "sim/measure/effects.h"
#include "sim/measure/operations.h"
#include "sim/measure/published.h"
#include "sim/measure/table_data.h"
#include "sim/measure/value.h"

#include <stdlib.h>

/* Values, each with the time that decides its window. */
struct timed_values {
    struct samples samples; /* only `value` and `invoked` are set; ascending by value */
    uint32_t quantity, subject;
    bool is_made;
};

/* Metrics are asked for in the order of their names, so the last endpoint and the last values are kept. */
struct design_results {
    struct effects *effects; /* by table; `changes` is NULL until it is computed */
    uint32_t table_count;
    struct endpoint_choice endpoint;
    enum operation_kind kind; /* of the operations in `history`; those of consumers have no endpoint */
    struct history history;
    struct evidence evidence;
    struct samples latency, completions;
    struct timed_values values;
    struct endpoint_choice reader; /* the endpoint that `staleness` is about */
    struct staleness staleness;
};

static struct design_results *results_of(const struct measures *measures) {
    if (measures->lazy->design == NULL) {
        struct design_results *results = measures->lazy->design = memory_new(1, sizeof *results);
        results->table_count = journal_of(measures->cluster)->design->table_count;
        results->effects = memory_new(results->table_count, sizeof *results->effects);
    }
    return measures->lazy->design;
}

static void forget_endpoint(struct design_results *results) {
    free(results->history.operations);
    samples_free(&results->latency);
    samples_free(&results->completions);
}

void design_results_free(struct design_results *results) {
    if (results == NULL) {
        return;
    }
    for (uint32_t i = 0; i < results->table_count; i++) {
        effects_release(&results->effects[i]);
    }
    forget_endpoint(results);
    samples_free(&results->values.samples);
    staleness_free(&results->staleness);
    free(results->effects);
    free(results);
}

const struct effects *measures_effects(const struct measures *measures, uint32_t table) {
    struct effects *effects = &results_of(measures)->effects[table];
    if (effects->changes == NULL) {
        *effects = effects_make(measures, table);
    }
    return effects;
}

/* ---- Endpoints ---- */

static struct design_results *choose_operations(const struct measures *measures, enum operation_kind kind,
                                                struct endpoint_choice choice) {
    struct design_results *results = results_of(measures);
    if (results->kind != kind || results->endpoint.endpoint != choice.endpoint ||
        results->endpoint.system != choice.system) {
        forget_endpoint(results);
        results->endpoint = choice;
        results->kind = kind;
        results->history = kind == OP_REQUEST ? requests_history(measures, choice)
                                              : published_history(journal_of(measures->cluster), kind);
        results->evidence = measures->evidence;
        results->evidence.history = &results->history;
        results->latency = operations_latency(&results->evidence);
        results->completions = outages_completions(&results->evidence);
    }
    return results;
}

static bool statistic_of(const struct chosen *chosen, uint32_t statistic, enum unit unit, double *value) {
    int64_t quantile = 0;
    bool has_any = statistic > 1000 ? chosen_mean(chosen, value) : chosen_quantile(chosen, statistic, &quantile);
    *value = (statistic > 1000 ? *value : (double)quantile) / (unit == UNIT_SECONDS ? 1e9 : 1);
    return has_any;
}

static int64_t sum_of(const struct chosen *chosen) {
    int64_t sum = 0;
    for (uint32_t i = 0; i < chosen->count; i++) {
        sum += chosen->values[i];
    }
    return sum;
}

static bool value_of_operations(const struct design_results *results, const struct metric *row,
                                const struct filter *filter, double *value) {
    if (row->value == value_availability || row->value == value_throughput) {
        return (row->value == value_availability ? operations_availability : operations_throughput)(filter, value);
    }
    if (row->value == value_latency) {
        struct chosen chosen = samples_choose(&results->latency, filter);
        bool has_any = statistic_of(&chosen, row->argument, row->unit, value);
        chosen_free(&chosen);
        return has_any;
    }
    struct outage_walk walk = outage_walk_make(filter, &results->completions, results->evidence.config->outage_after);
    struct outages outages = {0};
    bool has_any = outages_measure(&walk, filter->window, &outages);
    outage_walk_free(&walk);
    *value = (double)outages.longest / 1e9;
    return has_any;
}

bool design_consumers_value(const struct measures *measures, const struct metric *row, enum operation_kind kind,
                            const struct window *window, double *value) {
    const struct design_results *results = choose_operations(measures, kind, (struct endpoint_choice){0});
    struct filter filter = {&results->evidence, window, kind, FILTER_ANY, FILTER_ANY};
    return value_of_operations(results, row, &filter, value);
}

/* ---- Values with times ---- */

static void add_value(struct samples *samples, sim_time at, int64_t value) {
    samples->items = memory_reserve(samples->items, samples->count, &samples->capacity, sizeof *samples->items);
    samples->items[samples->count++] = (struct sample){.value = value, .invoked = at, .kind = OP_REQUEST};
}

static void add_answers(const struct measures *measures, const struct design_metric *metric, bool are_ages,
                        struct samples *samples) {
    const struct history *history = &choose_operations(measures, OP_REQUEST, metric->endpoint)->history;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        sim_time born = requests_start(measures, (uint64_t)it->result);
        bool is_chosen =
            it->outcome == OUTCOME_OK && (metric->workload == DESIGN_NONE || it->workload == metric->workload);
        if (is_chosen && (!are_ages || born != SIM_NEVER)) {
            add_value(samples, it->invoked, are_ages ? it->completed - born : it->expected);
        }
    }
}

/* For each request, the number of its effects, or 1 if it has several. */
static void add_effects(const struct effects *effects, bool are_repeats, struct samples *samples) {
    for (uint32_t i = 0; i < effects->request_count; i++) {
        const struct request_effects *it = &effects->requests[i];
        int64_t count = are_repeats ? it->least > 1 : it->least;
        if (count > 0 && it->started != SIM_NEVER) {
            add_value(samples, it->started, count);
        }
    }
}

/* Requests that still wait count with their age. Otherwise a backlog that never drains would not show. */
static void add_delays(const struct measures *measures, const struct effects *effects, struct samples *samples) {
    for (uint32_t i = 0; i < effects->request_count; i++) {
        const struct request_effects *it = &effects->requests[i];
        if (it->started != SIM_NEVER && it->first != SIM_NEVER) {
            add_value(samples, it->started, it->first - it->started);
        }
    }
    for (uint32_t i = 0; i < effects->pending_count; i++) {
        const struct request_effects *it = effects_of(effects, effects->pending[i]);
        sim_time started = requests_start(measures, effects->pending[i]);
        if (started != SIM_NEVER && (it == NULL || it->first == SIM_NEVER)) {
            add_value(samples, started, measures->evidence.ended - started);
        }
    }
}

/* Marks the handlers whose every `ok` leads to the table: through steps that are in no branch. */
static void mark_certain(const struct service_design *design, uint32_t table, bool *handlers) {
    bool tables[DESIGN_MOST_TABLES] = {false};
    tables[table] = true;
    for (bool has_grown = true; has_grown;) {
        has_grown = false;
        for (uint32_t i = 0; i < design->step_count; i++) {
            const struct design_step *step = &design->steps[i];
            uint32_t taken;
            if (!step_leads_to(step, handlers, tables) || !step_is_certain(design, step, &taken)) {
                continue;
            }
            const struct handler *handler = &design->handlers[step->handler];
            bool *flag = taken != DESIGN_NONE     ? &tables[taken]
                         : handler->endpoint == 0 ? &tables[handler->table]
                                                  : &handlers[step->handler];
            has_grown = has_grown || !*flag;
            *flag = true;
        }
    }
}

/* With `asked`, only its requests count. False: no endpoint that counts always leads to the table. */
static bool add_lost(const struct measures *measures, uint32_t table, const bool *asked, struct samples *samples) {
    const struct service_design *design = journal_of(measures->cluster)->design;
    bool handlers[DESIGN_MOST_HANDLERS] = {false}, has_any = false;
    mark_certain(design, table, handlers);
    for (uint32_t h = 0; h < design->handler_count; h++) {
        if (!handlers[h] || (asked != NULL && !asked[h])) {
            continue;
        }
        has_any = true;
        const struct effects *effects = measures_effects(measures, table);
        struct endpoint_choice choice = {design->handlers[h].endpoint, design->handlers[h].system};
        uint32_t count = 0;
        struct judged_request *requests = requests_of(measures, choice, &count);
        for (uint32_t i = 0; i < count; i++) {
            const struct request_effects *found = effects_of(effects, requests[i].id);
            if (requests[i].is_owed && (found == NULL || found->most < 1) &&
                !effects_are_pending(effects, requests[i].id)) {
                add_value(samples, requests[i].started, (int64_t)requests[i].id);
            }
        }
        free(requests);
    }
    return has_any;
}

/* An id counts once, even if it passes several endpoints, or is missing in several tables. */
static void keep_distinct(struct samples *samples) {
    samples_sort(samples);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < samples->count; i++) {
        if (kept == 0 || samples->items[kept - 1].value != samples->items[i].value) {
            samples->items[kept++] = samples->items[i];
        }
    }
    samples->count = kept;
}

static void add_pool_waits(const struct journal *journal, uint32_t pool, struct samples *samples) {
    for (uint32_t i = 0; i < journal->sample_count; i++) {
        if (journal->samples[i].kind == SAMPLE_POOL_WAIT && journal->samples[i].subject == pool) {
            add_value(samples, journal->samples[i].at, journal->samples[i].value);
        }
    }
}

static void add_thread_waits(const struct journal *journal, uint32_t system, struct samples *samples) {
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        if (journal->design->handlers[task->handler].system == system && task->origin <= TASK_TICK &&
            task->began != SIM_NEVER) {
            add_value(samples, task->arrived, task->began - task->arrived);
        }
    }
}

static const struct samples *values_of(const struct measures *measures, const struct design_metric *metric,
                                       uint32_t quantity) {
    struct timed_values *values = &results_of(measures)->values;
    bool is_of_endpoint = metric->table == endpoint_metrics;
    if (values->is_made && values->quantity == quantity && values->subject == metric->subject && !is_of_endpoint) {
        return &values->samples;
    }
    samples_free(&values->samples);
    *values = (struct timed_values){.quantity = quantity, .subject = metric->subject, .is_made = true};
    if (is_of_endpoint) {
        add_answers(measures, metric, quantity == DESIGN_AGE, &values->samples);
    } else if (quantity == DESIGN_DELAY) {
        add_delays(measures, measures_effects(measures, metric->subject), &values->samples);
    } else if (quantity == DESIGN_EFFECTS || quantity == DESIGN_REPEATED) {
        add_effects(measures_effects(measures, metric->subject), quantity == DESIGN_REPEATED, &values->samples);
    } else if (quantity == DESIGN_LOST) {
        add_lost(measures, metric->subject, NULL, &values->samples);
        keep_distinct(&values->samples);
    } else if (quantity == DESIGN_THREAD_WAIT) {
        add_thread_waits(journal_of(measures->cluster), metric->subject, &values->samples);
    } else {
        add_pool_waits(journal_of(measures->cluster), metric->subject, &values->samples);
    }
    samples_sort(&values->samples);
    return &values->samples;
}

/* ---- The data of an endpoint ---- */

static bool value_of_lost(const struct measures *measures, const struct design_metric *metric,
                          const struct window *window, double *value) {
    const struct service_design *design = journal_of(measures->cluster)->design;
    const struct history *all = measures->evidence.history;
    bool *asked = requests_handlers(design, metric->endpoint), has_any = false;
    struct samples lost = {0};
    for (uint32_t i = 0; i < design->table_count; i++) {
        has_any = (design->tables[i].kind <= TABLE_LISTS && add_lost(measures, i, asked, &lost)) || has_any;
    }
    keep_distinct(&lost);
    *value = 0;
    for (uint32_t i = 0; i < lost.count; i++) {
        uint64_t index = (uint64_t)lost.items[i].value - HISTORY_FIRST_ID;
        bool is_its = metric->workload == DESIGN_NONE ||
                      (index < all->count && all->operations[index].workload == metric->workload);
        *value += is_its && window_has(window, lost.items[i].invoked);
    }
    samples_free(&lost);
    free(asked);
    return has_any && window_length(window) > 0;
}

static bool value_of_staleness(const struct measures *measures, const struct design_metric *metric,
                               const struct window *window, double *value) {
    struct design_results *results = results_of(measures);
    if (results->reader.endpoint != metric->endpoint.endpoint || results->reader.system != metric->endpoint.system) {
        staleness_free(&results->staleness);
        results->reader = metric->endpoint;
        results->staleness = table_data_staleness(measures, metric->endpoint);
    }
    uint32_t statistic = metric->row->argument % DESIGN_STATISTICS, quantity = metric->row->argument - statistic;
    struct filter filter = {&measures->evidence, window, OP_READ, metric->workload, FILTER_ANY};
    struct chosen chosen =
        samples_choose(quantity == DESIGN_STALENESS ? &results->staleness.age : &results->staleness.versions, &filter);
    bool has_any = chosen.count > 0;
    if (quantity == DESIGN_JUDGED) {
        *value = chosen.count;
    } else if (quantity == DESIGN_STALE) {
        uint32_t stale = 0;
        for (uint32_t i = 0; i < chosen.count; i++) {
            stale += chosen.values[i] > 0;
        }
        *value = has_any ? (double)stale / chosen.count : 0;
    } else {
        has_any = statistic_of(&chosen, statistic, metric->row->unit, value);
    }
    chosen_free(&chosen);
    return has_any;
}

/* ---- Rates ---- */

static uint32_t count_before(const struct answer_times *answers, sim_time at) {
    uint32_t low = 0, high = answers->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (answers->times[middle] < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static bool value_of_rate(const struct answer_times *answers, const struct window *window, double *value) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < window->count; i++) {
        count += count_before(answers, window->intervals[i].until) - count_before(answers, window->intervals[i].from);
    }
    sim_time length = window_length(window);
    *value = length > 0 ? count / ((double)length / 1e9) : 0;
    return length > 0;
}

/* ---- Levels: a value that holds from its sample until the next ---- */

static bool value_of_level(const struct journal *journal, enum sample_kind kind, const struct design_metric *metric,
                           const struct window *window, double *value) {
    double area = 0;
    int64_t level = 0, greatest = 0;
    uint32_t at = 0;
    for (uint32_t i = 0; i < window->count; i++) {
        sim_time since = window->intervals[i].from, until = window->intervals[i].until;
        for (; at < journal->sample_count && journal->samples[at].at < until; at++) {
            const struct journal_sample *sample = &journal->samples[at];
            if (sample->kind != kind || sample->subject != metric->subject) {
                continue;
            }
            if (sample->at > since) {
                area += (double)level * (double)(sample->at - since);
                greatest = level > greatest ? level : greatest;
                since = sample->at;
            }
            level = sample->value;
        }
        area += (double)level * (double)(until - since);
        greatest = level > greatest ? level : greatest;
    }
    sim_time length = window_length(window);
    bool is_mean = metric->row->argument % DESIGN_STATISTICS == DESIGN_MEAN;
    *value = is_mean && length > 0 ? area / (double)length : (double)greatest;
    return length > 0;
}

bool design_metric_value(const struct measures *measures, const struct design_metric *metric,
                         const struct window *window, double *value) {
    if (metric->table == operation_metrics) {
        const struct design_results *results = choose_operations(measures, OP_REQUEST, metric->endpoint);
        struct filter filter = {&results->evidence, window, OP_REQUEST, metric->workload, FILTER_ANY};
        return value_of_operations(results, metric->row, &filter, value);
    }
    uint32_t statistic = metric->row->argument % DESIGN_STATISTICS, quantity = metric->row->argument - statistic;
    if (metric->table == endpoint_metrics && quantity != DESIGN_AGE && quantity != DESIGN_REJECTED) {
        return (quantity == DESIGN_LOST ? value_of_lost : value_of_staleness)(measures, metric, window, value);
    }
    if (quantity == DESIGN_BACKLOG || quantity == DESIGN_CONSUMERS) {
        return value_of_level(journal_of(measures->cluster),
                              quantity == DESIGN_BACKLOG ? SAMPLE_BACKLOG : SAMPLE_CONSUMERS, metric, window, value);
    }
    if (statistic == DESIGN_RATE) {
        const struct journal *journal = journal_of(measures->cluster);
        const struct answer_times *tables = quantity == DESIGN_READS ? journal->reads : journal->writes;
        return value_of_rate(&tables[metric->subject], window, value);
    }
    struct filter filter = {&measures->evidence, window, OP_REQUEST, FILTER_ANY, FILTER_ANY};
    struct chosen chosen = samples_choose(values_of(measures, metric, quantity), &filter);
    bool has_value = window_length(window) > 0;
    if (quantity == DESIGN_LOST) {
        *value = chosen.count;
    } else if (quantity == DESIGN_REPEATED || quantity == DESIGN_EFFECTS) {
        *value = (double)sum_of(&chosen);
    } else {
        has_value = statistic_of(&chosen, statistic, metric->row->unit, value);
    }
    chosen_free(&chosen);
    return has_value;
}
