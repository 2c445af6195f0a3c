#include "sim/ext/learn/traces/compare.h"

#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/caller/node_calls.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/learn/traces/learn.h"
#include "sim/ext/services/design/journal.h"
#include "sim/run/run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { RUN_PER_TRACED = 20, LEAST_REQUESTS = 2000, MOST_REQUESTS = 20000, MOST_VISITS = 200000, MOST_SEEDS = 50 };
enum { LEAST_FOR_P50 = 20, LEAST_FOR_P99 = 100, MOST_TOLD = 5, NAME_COLUMNS = 34 };

enum side { TRACES, SCENARIO, SIDES };
enum figure { RATE, SUCCESS, P50, P99, FIGURES };

/* All requests, an endpoint, or the calls from one system to another, which have only a rate. */
struct row {
    struct {
        double count, ended;
        struct durations served;
    } of[SIDES];
    bool is_outside;
};

struct comparing {
    const struct learning *learning;
    const struct draft *draft;
    struct row all, *endpoints, **uses; /* uses: by system and use */
    double seconds[SIDES];
    struct comparison *result;
    struct text differences;
    uint32_t difference_count;
};

static void count_request(struct row *row, enum side side, bool has_ended, bool is_ok, sim_time takes) {
    row->of[side].count++;
    row->of[side].ended += has_ended;
    if (has_ended && is_ok) {
        durations_add(&row->of[side].served, takes);
    }
}

/* ---- The traces ---- */

static void count_traces(struct comparing *comparing) {
    const struct learning *learning = comparing->learning;
    const struct visits *visits = learning->visits;
    for (uint32_t i = 0; i < visits->request_count; i++) {
        const struct outside *request = &visits->requests[i];
        bool is_ok = !request->is_error && !request->is_unanswered;
        if (request->first != NO_VISIT) {
            struct row *row = &comparing->endpoints[learning->endpoint_of[request->first]];
            row->is_outside = true;
            count_request(row, TRACES, true, is_ok, request->until - request->from);
            count_request(&comparing->all, TRACES, true, is_ok, request->until - request->from);
        }
    }
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        if (visit->caller == NO_VISIT || (visit->is_left_out && !visit->is_unanswered)) {
            continue;
        }
        uint32_t caller = learning_system(learning, &visits->items[visit->caller]);
        const struct draft_system *system = &comparing->draft->systems[caller];
        sim_time takes =
            visit->until - visit->from + visit->queued_before - (visit->is_exact ? visit->there + visit->back : 0);
        count_request(&comparing->endpoints[learning->endpoint_of[i]], TRACES, !visit_is_blank(visit), !visit->is_error,
                      takes);
        for (uint32_t k = 0; k < system->use_count; k++) {
            comparing->uses[caller][k].of[TRACES].count += system->uses[k].system == learning_system(learning, visit);
        }
    }
    comparing->seconds[TRACES] = learning->requests / learning->rate;
}

/* ---- The scenario ---- */

static uint32_t system_in(const struct service_design *design, const char *name) {
    return design_find_system(design, name, strlen(name));
}

/* The whole endpoint of each handler; free() the result. */
static uint32_t *match_handlers(const struct draft *draft, const struct service_design *design) {
    uint32_t *wholes = memory_new(design->handler_count, sizeof *wholes);
    for (uint32_t i = 0; i < draft->endpoint_count; i++) {
        const struct draft_endpoint *endpoint = &draft->endpoints[i];
        const struct draft_endpoint *topic = endpoint->topic != DRAFT_NONE ? &draft->endpoints[endpoint->topic] : NULL;
        const struct service *service = design->services[system_in(design, draft->systems[endpoint->system].name)];
        char *name = topic != NULL ? memory_format("%s.%s", draft->systems[topic->system].name, topic->name)
                                   : memory_text(endpoint->name);
        for (uint32_t k = 0; service != NULL && k < service->handler_count; k++) {
            if (strcmp(design->handlers[service->first_handler + k].name, name) == 0) {
                wholes[service->first_handler + k] = endpoint->whole;
            }
        }
        free(name);
    }
    return wholes;
}

static bool is_measured(const struct draft *draft, sim_time at) {
    return at >= draft->warmup && at < draft->warmup + draft->measured;
}

static void count_clients(struct comparing *comparing, const struct run *run) {
    const struct draft *draft = comparing->draft;
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        const struct draft_load *load = &draft->loads[operation->workload];
        const char *name = run->scenario->design->endpoints[operation->offset - 1];
        bool has_ended = operation->completed != SIM_NEVER, is_ok = operation->outcome == OUTCOME_OK;
        for (uint32_t k = 0; k < load->mix_count && is_measured(draft, operation->invoked); k++) {
            if (strcmp(draft->endpoints[load->mix[k].endpoint].name, name) == 0) {
                sim_time takes = operation->completed - operation->invoked;
                count_request(&comparing->endpoints[load->mix[k].endpoint], SCENARIO, has_ended, is_ok, takes);
                count_request(&comparing->all, SCENARIO, has_ended, is_ok, takes);
            }
        }
    }
}

static void count_handlers(struct comparing *comparing, const struct run *run) {
    const struct journal *journal = journal_of(run->cluster);
    uint32_t *wholes = match_handlers(comparing->draft, journal->design);
    for (uint32_t i = 0; i < journal->task_count; i++) {
        const struct task_record *task = &journal->tasks[i];
        struct row *row = &comparing->endpoints[wholes[task->handler]];
        /* The traces have one span for a whole batch. */
        const bool is_batched =
            task->origin == TASK_MESSAGE && comparing->draft->endpoints[wholes[task->handler]].batch > 1;
        if (task->origin != TASK_BACKGROUND && !is_batched && !row->is_outside &&
            is_measured(comparing->draft, task->arrived)) {
            count_request(row, SCENARIO, task->ended != SIM_NEVER, task->result == RESULT_OK,
                          task->ended - task->arrived);
        }
    }
    free(wholes);
}

/* Adds the attempts so far, or with `sign` -1 subtracts them. The uses of the draft are the first of their system. */
static void count_calls(struct comparing *comparing, const struct run *run, double sign) {
    for (uint32_t i = 0; i < comparing->draft->system_count; i++) {
        const struct draft_system *system = &comparing->draft->systems[i];
        for (uint32_t k = 0; k < system->use_count; k++) {
            struct node_call_counts counts =
                node_calls_counts(run->cluster, system_in(run->scenario->design, system->name), k);
            comparing->uses[i][k].of[SCENARIO].count += sign * (double)counts.attempts;
        }
    }
}

/* The run goes on a little longer, so that slow requests can end. */
static void run_once(struct comparing *comparing, const struct scenario *scenario) {
    const struct draft *draft = comparing->draft;
    struct run *run =
        evaluation_begin(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    run_until(run, draft->warmup);
    count_calls(comparing, run, -1);
    run_until(run, draft->warmup + draft->measured);
    count_calls(comparing, run, 1);
    run_until(run, scenario->duration);
    count_clients(comparing, run);
    count_handlers(comparing, run);
    comparing->seconds[SCENARIO] += (double)draft->measured / 1e9;
    evaluation_finish(run);
    run_free(run);
}

static bool count_scenario(struct comparing *comparing, const struct model_list *models, const struct text *text,
                           struct text *error) {
    const struct learning *learning = comparing->learning;
    const struct draft *draft = comparing->draft;
    char time[64];
    char *longer =
        memory_format("duration=%s", units_write_duration(time, sizeof time, draft->warmup * 5 / 4 + draft->measured));
    const char *const sets[] = {longer};
    struct scenario *scenario =
        scenario_parse(text->bytes, text->length, "the learned scenario",
                       &(struct scenario_options){.models = models, .sets = sets, .set_count = 1}, error);
    free(longer);
    if (scenario == NULL) {
        return false;
    }
    double wanted = (double)RUN_PER_TRACED * learning->requests;
    double affordable = (double)MOST_VISITS * learning->requests / learning->visits->count;
    wanted = wanted < LEAST_REQUESTS ? LEAST_REQUESTS : wanted < MOST_REQUESTS ? wanted : MOST_REQUESTS;
    wanted = wanted < affordable ? wanted : affordable;
    for (uint32_t i = 0; i < MOST_SEEDS && comparing->seconds[SCENARIO] * learning->rate < wanted; i++) {
        run_once(comparing, scenario);
        scenario->seed++;
    }
    scenario_free(scenario);
    return true;
}

/* ---- Judging ---- */

/* Negative if there is no such figure. */
static double figure_of(const struct comparing *comparing, const struct row *row, enum side side, enum figure figure) {
    const struct durations *served = &row->of[side].served;
    if (figure == RATE) {
        return row->of[side].count / comparing->seconds[side];
    }
    if (figure == SUCCESS) {
        return row->of[side].ended > 0 ? served->count / row->of[side].ended : -1;
    }
    return served->count > 0 ? (double)durations_quantile(served, figure == P50 ? 0.5 : 0.99) / 1e9 : -1;
}

/* 0 if the figures agree, or if there are too few requests to tell. */
static double distance_of(const struct row *row, enum figure figure, double traced, double simulated, double seconds) {
    double off = simulated > traced ? simulated - traced : traced - simulated;
    if (traced < 0 || simulated < 0) {
        return 0;
    }
    if (figure == SUCCESS) {
        double error = maths_sqrt(traced * (1 - traced) / row->of[SCENARIO].ended);
        return off > LEARN_SUCCESS_TOLERANCE + 4 * error ? 10 * off : 0;
    }
    uint32_t least = figure == P99 ? LEAST_FOR_P99 : LEAST_FOR_P50;
    bool is_clear = figure == RATE ? off * seconds > 4 * maths_sqrt(traced * seconds)
                                   : row->of[TRACES].served.count >= least && off > 10e-6;
    return is_clear && off > LEARN_TOLERANCE * traced ? off / (traced < simulated ? simulated : traced) : 0;
}

static void add_row(struct comparing *comparing, struct row *row, const char *label, const char *subject) {
    static const char *const names[] = {"the rate", "the success", "p50", "p99"};
    static const enum unit units[] = {UNIT_RATE, UNIT_SHARE, UNIT_SECONDS, UNIT_SECONDS};
    struct text *table = &comparing->result->table;
    double weight = row->is_outside ? row->of[TRACES].count / comparing->learning->requests : 0;
    durations_sort(&row->of[TRACES].served);
    durations_sort(&row->of[SCENARIO].served);
    char *name = memory_part(label, (size_t)text_fit(label, NAME_COLUMNS));
    text_add(table, "%-*s", text_field(name, NAME_COLUMNS), name);
    free(name);
    for (enum figure figure = RATE; figure < FIGURES; figure++) {
        char texts[SIDES][32] = {"-", "-"};
        double values[SIDES];
        for (enum side side = TRACES; side < SIDES; side++) {
            values[side] = figure_of(comparing, row, side, figure);
            if (values[side] >= 0) {
                units_print(texts[side], sizeof texts[side], units[figure], values[side]);
            }
        }
        double distance = distance_of(row, figure, values[TRACES], values[SCENARIO], comparing->seconds[SCENARIO]);
        if (figure == RATE || row->of[TRACES].ended > 0) {
            text_add(table, " %9s %9s%c", texts[TRACES], texts[SCENARIO], distance > 0 ? '!' : ' ');
        }
        comparing->result->distance += distance * (0.02 + weight);
        if (distance > 0 && comparing->difference_count++ < MOST_TOLD) {
            text_add(&comparing->differences, "- %s: %s is %s in the scenario, but %s in the traces.\n", subject,
                     names[figure], texts[SCENARIO], texts[TRACES]);
        }
    }
    table->length -= table->bytes[table->length - 1] == ' ';
    text_add(table, "\n");
}

static void add_rows_of(struct comparing *comparing, uint32_t index) {
    const struct draft *draft = comparing->draft;
    const struct draft_system *system = &draft->systems[index];
    char label[256], subject[256];
    text_add(&comparing->result->table, "%s%s\n", system->name, system->model == MODEL_BROKER ? " (a broker)" : "");
    for (uint32_t i = 0; i < comparing->learning->whole_count; i++) {
        if (draft->endpoints[i].system == index &&
            (system->model == MODEL_SERVICE || comparing->endpoints[i].is_outside)) {
            snprintf(label, sizeof label, "  %s", draft->endpoints[i].name);
            snprintf(subject, sizeof subject, "%s.%s", system->name, draft->endpoints[i].name);
            add_row(comparing, &comparing->endpoints[i], label, subject);
        }
    }
    for (uint32_t i = 0; i < system->use_count; i++) {
        snprintf(label, sizeof label, "  calls %s", draft->systems[system->uses[i].system].name);
        snprintf(subject, sizeof subject, "%s calls %s", system->name, draft->systems[system->uses[i].system].name);
        add_row(comparing, &comparing->uses[index][i], label, subject);
    }
}

static void judge(struct comparing *comparing) {
    struct text *verdict = &comparing->result->verdict, *table = &comparing->result->table;
    uint32_t served = comparing->all.of[TRACES].served.count;
    text_add(table, "%*s %19s  %19s  %19s  %19s\n%*s", NAME_COLUMNS, "", "rate", "success", "p50", "p99", NAME_COLUMNS,
             "");
    for (uint32_t i = 0; i < FIGURES; i++) {
        text_add(table, " %9s %9s%c", "traces", "scenario", i + 1 < FIGURES ? ' ' : '\n');
    }
    add_row(comparing, &comparing->all, "all requests", "All requests");
    for (uint32_t i = 0; i < comparing->draft->system_count; i++) {
        add_rows_of(comparing, i);
    }
    if (comparing->difference_count > 0) {
        text_add(verdict, "The scenario differs from the traces:\n%s", comparing->differences.bytes);
    } else if (served >= LEAST_FOR_P50) {
        text_add(verdict,
                 "The scenario agrees with the traces: rates%s are within %.0f%%, and success within %.0f point.\n",
                 served >= LEAST_FOR_P99 ? ", p50 and p99" : " and p50", 100 * LEARN_TOLERANCE,
                 100 * LEARN_SUCCESS_TOLERANCE);
    }
    if (comparing->difference_count > MOST_TOLD) {
        text_add(verdict, "- %u more figures differ.\n", comparing->difference_count - MOST_TOLD);
    }
    if (served < LEAST_FOR_P99) {
        text_add(verdict, "The traces have too few successful requests to judge %s: %u; expected at least %d.\n",
                 served < LEAST_FOR_P50 ? "the scenario" : "the p99", served, LEAST_FOR_P99);
    }
}

static void free_row(struct row *row) {
    free(row->of[TRACES].served.items);
    free(row->of[SCENARIO].served.items);
}

bool compare_with_traces(const struct learning *learning, const struct model_list *models, const struct text *text,
                         struct comparison *comparison, struct text *error) {
    const struct draft *draft = &learning->draft;
    struct comparing comparing = {.learning = learning,
                                  .draft = draft,
                                  .all.is_outside = true,
                                  .endpoints = memory_new(learning->whole_count, sizeof *comparing.endpoints),
                                  .uses = memory_new(draft->system_count, sizeof *comparing.uses),
                                  .result = comparison};
    for (uint32_t i = 0; i < draft->system_count; i++) {
        comparing.uses[i] = memory_new(draft->systems[i].use_count, sizeof **comparing.uses);
    }
    count_traces(&comparing);
    bool is_valid = count_scenario(&comparing, models, text, error);
    if (is_valid) {
        judge(&comparing);
    }
    for (uint32_t i = 0; i < draft->system_count; i++) {
        free(comparing.uses[i]);
    }
    for (uint32_t i = 0; i < learning->whole_count; i++) {
        free_row(&comparing.endpoints[i]);
    }
    free_row(&comparing.all);
    free(comparing.uses);
    free(comparing.endpoints);
    text_free(&comparing.differences);
    return is_valid;
}

void comparison_free(struct comparison *comparison) {
    text_free(&comparison->verdict);
    text_free(&comparison->table);
}
