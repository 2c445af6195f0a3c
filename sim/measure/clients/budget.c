#include "sim/measure/clients/budget.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/load/quota.h"

#include <stdlib.h>

static const struct {
    double factor;
    uint32_t parts; /* the long window is the period divided by this; the short one is a twelfth of the long one */
} alarms[BUDGET_ALARMS] = {{14.4, 720}, {6, 120}, {1, 10}};

enum { SHORT_PARTS = 12, FEW = 10, FEWEST_BAD = 2 /* a single bad operation never raises an alarm */ };

static const double least_incident = 0.01;

/* An operation that ended. */
struct answer {
    sim_time at, invoked;
    bool is_bad;
};

struct answers {
    struct answer *items;
    uint32_t count;
    sim_time from;   /* earliest time at which one of the operations may have been invoked */
    double may_fail; /* share that may fail */
};

sim_time budget_window(const struct objective_config *objective, uint32_t alarm, bool is_short) {
    return objective->period / (sim_time)(alarms[alarm].parts * (is_short ? SHORT_PARTS : 1));
}

/* ---- Answers ---- */

bool budget_is_bad(const struct objective_config *objective, const struct operation *operation) {
    return (operation->outcome != OUTCOME_OK && !operation_is_left_out(operation)) ||
           (objective->within > 0 && operation->completed - operation->invoked > objective->within);
}

static int by_time(const void *a, const void *b) {
    const struct answer *x = a, *y = b;
    return compare_then(compare_signed(x->at, y->at), compare_signed(x->invoked, y->invoked));
}

static struct answers answers_of(const struct evidence *evidence, uint32_t workload) {
    const struct objective_config *objective = &evidence->config->workloads[workload].objective;
    const struct history *history = evidence->history;
    struct answers answers = {.items = memory_new((size_t)history->count + 1, sizeof *answers.items),
                              .from = evidence->config->warmup,
                              .may_fail = 1 - objective->share};
    struct interval after = {evidence->config->warmup, SIM_NEVER};
    struct window window = {NULL, &after, 1};
    struct filter filter = {evidence, &window, FILTER_ANY, workload, FILTER_ANY};
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (it->completed != SIM_NEVER && filter_matches_operation(&filter, i)) {
            answers.items[answers.count++] = (struct answer){it->completed, it->invoked, budget_is_bad(objective, it)};
        }
    }
    qsort(answers.items, answers.count, sizeof *answers.items, by_time);
    return answers;
}

/* ---- Periods ---- */

static void add_point(struct budget *budget, sim_time at, double left, uint32_t *capacity) {
    budget->points = memory_reserve(budget->points, budget->point_count, capacity, sizeof *budget->points);
    budget->points[budget->point_count++] = (struct budget_point){at, left};
}

/* The end of the run may cut off the last period: the remainder is assumed to have the same request rate. */
static void measure_periods(struct budget *budget, const struct answers *answers, sim_time from, sim_time until,
                            sim_time period) {
    uint32_t first = 0, capacity = 0;
    budget->period_count = (uint32_t)((until - from + period - 1) / period);
    budget->period_left = memory_new(budget->period_count, sizeof *budget->period_left);
    budget->left = 1;
    for (uint32_t p = 0; p < budget->period_count; p++) {
        sim_time begins = from + (sim_time)p * period, ends = until - begins < period ? until : begins + period;
        uint32_t end = first, bad = 0;
        while (end < answers->count && (answers->items[end].at < ends || p + 1 == budget->period_count)) {
            end++;
        }
        double may_fail = answers->may_fail * (end - first) * (double)period / (double)(ends - begins), left = 1;
        add_point(budget, begins, left, &capacity);
        for (; first < end; first++) {
            budget->asked++;
            if (answers->items[first].is_bad) {
                left = 1 - ++bad / may_fail;
                add_point(budget, answers->items[first].at, left, &capacity);
            }
        }
        budget->bad += bad;
        budget->period_left[p] = left;
        budget->left = left < budget->left ? left : budget->left;
    }
}

/* ---- Incidents ---- */

static void end_incident(struct budget *budget, struct budget_incident incident, double spent, uint32_t *capacity) {
    if (spent >= least_incident) {
        incident.spent = spent;
        budget->incidents =
            memory_reserve(budget->incidents, budget->incident_count, capacity, sizeof *budget->incidents);
        budget->incidents[budget->incident_count++] = incident;
    }
}

/* `whole`: number of bad operations that use up a period's budget. */
static void find_incidents(struct budget *budget, const struct answers *answers, sim_time gap, double whole) {
    struct budget_incident incident = {.from = SIM_NEVER, .noticed = SIM_NEVER};
    uint32_t bad = 0, capacity = 0;
    for (uint32_t i = 0; i < answers->count; i++) {
        const struct answer *answer = &answers->items[i];
        if (!answer->is_bad) {
            continue;
        }
        if (bad > 0 && answer->at - incident.until > gap) {
            end_incident(budget, incident, bad / whole, &capacity);
            bad = 0;
        }
        incident.from = bad == 0 ? answer->at : incident.from;
        incident.until = answer->at;
        bad++;
    }
    if (bad > 0) {
        end_incident(budget, incident, bad / whole, &capacity);
    }
}

/* ---- Alarms ---- */

/* The operations in a sliding window, which always ends at an operation. */
struct sliding {
    sim_time length;
    uint32_t first, bad;
};

/* The time before the run counts as if it had the same request rate, with only good operations. Otherwise every alarm
 * would fire in the first minutes. */
static bool burns(struct sliding *sliding, const struct answers *answers, uint32_t last, double factor) {
    const struct answer *items = answers->items;
    sliding->bad += items[last].is_bad;
    for (; items[sliding->first].at <= items[last].at - sliding->length; sliding->first++) {
        sliding->bad -= items[sliding->first].is_bad;
    }
    double count = last + 1 - sliding->first;
    sim_time known = items[last].at - answers->from;
    count *= known > 0 && known < sliding->length ? (double)sliding->length / (double)known : 1;
    return sliding->bad >= FEWEST_BAD && sliding->bad > factor * answers->may_fail * count;
}

static void ring(struct budget *budget, const struct answers *answers, const struct objective_config *objective,
                 uint32_t kind, uint32_t *capacity) {
    struct sliding slow = {.length = budget_window(objective, kind, false)},
                   fast = {.length = budget_window(objective, kind, true)};
    struct budget_alarm *alarm = NULL;
    for (uint32_t i = 0; i < answers->count; i++) {
        bool is_slow = burns(&slow, answers, i, alarms[kind].factor),
             is_fast = burns(&fast, answers, i, alarms[kind].factor);
        if (!is_slow || !is_fast) {
            alarm = NULL;
            continue;
        }
        if (alarm == NULL) {
            budget->alarms = memory_reserve(budget->alarms, budget->alarm_count, capacity, sizeof *budget->alarms);
            alarm = &budget->alarms[budget->alarm_count++];
            *alarm = (struct budget_alarm){
                .kind = kind, .window = slow.length, .from = answers->items[i].at, .is_false = true};
        }
        alarm->until = answers->items[i].at;
    }
}

static int by_beginning(const void *a, const void *b) {
    const struct budget_alarm *x = a, *y = b;
    return compare_then(compare_signed(x->from, y->from), compare_unsigned(x->kind, y->kind));
}

/* Matches each alarm with the incidents in its long window. */
static void match(struct budget *budget) {
    for (uint32_t a = 0; a < budget->alarm_count; a++) {
        struct budget_alarm *alarm = &budget->alarms[a];
        sim_time since = alarm->from - alarm->window;
        for (uint32_t i = 0; i < budget->incident_count; i++) {
            struct budget_incident *incident = &budget->incidents[i];
            if (incident->from <= alarm->until && incident->until > since) {
                sim_time noticed = alarm->from > incident->from ? alarm->from : incident->from;
                alarm->is_false = false;
                incident->noticed = noticed < incident->noticed ? noticed : incident->noticed;
            }
        }
    }
}

/* ---- Causes ---- */

/* Adds to `shares` for each fault that was active during the operation; returns the number of such faults. */
static uint32_t blame(const struct evidence *evidence, const struct answer *answer, double part, double *shares) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < evidence->occurrence_count; i++) {
        const struct fault_occurrence *it = &evidence->occurrences[i];
        if (it->start <= answer->at && it->end >= answer->invoked) {
            count++;
            if (shares != NULL) {
                shares[it->fault] += part;
            }
        }
    }
    return count;
}

/* The last fault that ended before `before`, but not before `since`; if there is none, the index after all faults. */
static uint32_t last_fault(const struct evidence *evidence, sim_time before, sim_time since) {
    uint32_t fault = evidence->config->fault_count;
    for (uint32_t i = 0; i < evidence->occurrence_count; i++) {
        const struct fault_occurrence *it = &evidence->occurrences[i];
        if (it->end >= since && it->end < before) {
            since = it->end;
            fault = it->fault;
        }
    }
    return fault;
}

static void find_causes(struct budget *budget, const struct evidence *evidence, const struct answers *answers,
                        sim_time gap) {
    sim_time since = 0, last = INT64_MIN / 2;
    budget->spent_by = memory_new((size_t)evidence->config->fault_count + 1, sizeof *budget->spent_by);
    for (uint32_t i = 0; i < answers->count; i++) {
        const struct answer *answer = &answers->items[i];
        if (!answer->is_bad) {
            continue;
        }
        since = answer->at - last > gap ? answer->invoked - gap : since;
        last = answer->at;
        uint32_t count = blame(evidence, answer, 0, NULL);
        if (count > 0) {
            blame(evidence, answer, 1.0 / count, budget->spent_by);
        } else {
            budget->spent_by[last_fault(evidence, answer->invoked, since)]++;
        }
    }
    for (uint32_t i = 0; i <= evidence->config->fault_count && budget->bad > 0; i++) {
        budget->spent_by[i] /= (double)budget->bad;
    }
}

/* ---- The whole budget ---- */

struct budget budget_measure(const struct evidence *evidence, uint32_t workload) {
    const struct objective_config *objective = &evidence->config->workloads[workload].objective;
    struct answers answers = answers_of(evidence, workload);
    struct budget budget = {0};
    sim_time from = evidence->config->warmup, until = evidence->ended > from ? evidence->ended : from + 1;
    /* At low request rates, bad operations that are further apart still count as one incident. */
    sim_time gap = budget_window(objective, 0, true), apart = (until - from) / (answers.count / FEW + 1);
    gap = gap > apart ? gap : apart;
    gap = gap > evidence->config->outage_after ? gap : evidence->config->outage_after;
    measure_periods(&budget, &answers, from, until, objective->period);
    double whole = answers.may_fail * (double)budget.asked * (double)objective->period / (double)(until - from);
    uint32_t capacity = 0;
    find_incidents(&budget, &answers, gap, whole);
    for (uint32_t kind = 0; kind < BUDGET_ALARMS; kind++) {
        ring(&budget, &answers, objective, kind, &capacity);
    }
    if (budget.alarm_count > 0) {
        qsort(budget.alarms, budget.alarm_count, sizeof *budget.alarms, by_beginning);
    }
    match(&budget);
    find_causes(&budget, evidence, &answers, gap);
    free(answers.items);
    return budget;
}

void budget_free(struct budget *budget) {
    free(budget->spent_by);
    free(budget->period_left);
    free(budget->points);
    free(budget->incidents);
    free(budget->alarms);
    *budget = (struct budget){0};
}
