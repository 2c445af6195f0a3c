#include "sim/ext/teaching/practice/design.h"

#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/workers.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

/* A worker process's result for one run. */
struct seed_result {
    bool is_possible, has_failed;
    uint32_t node_count;
    struct {
        bool is_missed, has_value;
        double value;
        char detail[DESIGN_DETAIL_BYTES];
    } goals[CHALLENGE_MOST_GOALS];
    char broken[DESIGN_DETAIL_BYTES];
    char problem[DESIGN_DETAIL_BYTES];
};

struct judging {
    const struct design_order *order;
    const struct challenge_design *design;
    struct judged_design *judged;
};

/* ---- Settings ---- */

uint32_t design_sets(const struct challenge *challenge, const struct challenge_design *design, const char **sets) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < challenge->choice_count; i++) {
        const struct challenge_option *option = &challenge->choices[i].options[design->options[i]];
        for (uint32_t j = 0; j < option->set_count && count < DESIGN_MOST_SETS; j++) {
            sets[count++] = option->sets[j];
        }
    }
    return count;
}

struct scenario *design_read(const struct scenario *scenario, const struct model_list *models,
                             const struct challenge_design *design, uint64_t seed, struct text *errors) {
    const char *sets[DESIGN_MOST_SETS];
    const struct scenario_options reading = {.models = models,
                                             .sets = sets,
                                             .set_count = design_sets(scenario->challenge, design, sets),
                                             .has_seed = true,
                                             .seed = seed};
    return scenario_parse(scenario->resolved, strlen(scenario->resolved), scenario->path, &reading, errors);
}

/* ---- One run, in a worker ---- */

static void copy_line(char *to, const char *text) {
    snprintf(to, DESIGN_DETAIL_BYTES, "%.*s", (int)strcspn(text, "\n"), text);
}

bool design_misses(const struct run_expectation *judged) {
    return judged->verdict != VERDICT_HOLDS || judged->is_gone;
}

static void judge_run(const struct run *run, struct seed_result *result) {
    for (uint32_t i = 0; i < run->result->expectation_count && i < CHALLENGE_MOST_GOALS; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        result->goals[i].is_missed = design_misses(judged);
        result->goals[i].has_value = judged->has_value;
        result->goals[i].value = judged->value;
        copy_line(result->goals[i].detail, reason_words(&judged->reason).text);
        result->has_failed = result->has_failed || result->goals[i].is_missed;
    }
    for (uint32_t i = 0; i < run->result->check_count && result->broken[0] == '\0'; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (run_check_is_unexpected(check) && !check->was_asked) {
            const struct check_detail detail = check_detail(run, check);
            snprintf(result->broken, sizeof result->broken, "%s: %.*s", check->label, detail.first_line, detail.text);
            result->has_failed = true;
        }
    }
}

static int run_seed(void *context, uint64_t task, struct text *out) {
    const struct judging *judging = context;
    const struct design_order *order = judging->order;
    struct seed_result result = {0};
    struct text errors = {0};
    struct scenario *scenario =
        design_read(order->scenario, order->models, judging->design, order->first_seed + task, &errors);
    if (scenario != NULL) {
        struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
        result.is_possible = true;
        result.node_count = scenario->node_count;
        judge_run(run, &result);
        run_free(run);
    } else {
        copy_line(result.problem, errors.bytes);
    }
    text_add_bytes(out, (const char *)&result, sizeof result);
    scenario_free(scenario);
    text_free(&errors);
    return 0;
}

/* ---- All runs ---- */

/* How far the value is outside its bound; negative if it is inside. */
static double badness(const struct expectation *expectation, double value) {
    return expectation->has_equal   ? fabs(value - expectation->equal)
           : !expectation->has_low  ? value - expectation->high
           : !expectation->has_high ? expectation->low - value
                                    : fmax(expectation->low - value, value - expectation->high);
}

static void add_goal(const struct expectation *expectation, const struct seed_result *result, uint32_t index,
                     uint64_t seed, bool is_first, struct judged_goal *goal) {
    bool is_missed = result->goals[index].is_missed, has_value = result->goals[index].has_value;
    bool is_worse = is_first || (is_missed && goal->missed == 0) ||
                    (is_missed == (goal->missed > 0) && has_value && goal->has_value &&
                     badness(expectation, result->goals[index].value) > badness(expectation, goal->value));
    if (is_worse) {
        goal->seed = seed;
        goal->has_value = has_value;
        goal->value = result->goals[index].value;
        memcpy(goal->detail, result->goals[index].detail, sizeof goal->detail);
    }
    goal->missed += is_missed;
}

static void add_result(const struct scenario *scenario, const struct seed_result *result, uint64_t seed,
                       struct judged_design *judged) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        add_goal(&scenario->expectations[i], result, i, seed, judged->runs == 0, &judged->goals[i]);
    }
    if (result->broken[0] != '\0' && (judged->broken[0] == '\0' || seed < judged->broken_seed)) {
        memcpy(judged->broken, result->broken, sizeof judged->broken);
        judged->broken_seed = seed;
    }
    if (result->has_failed && (!judged->has_failed || seed < judged->failed_seed)) {
        judged->failed_seed = seed;
    }
    judged->has_failed = judged->has_failed || result->has_failed;
    judged->node_count = result->node_count;
    judged->runs++;
}

static bool seed_done(void *context, const struct worker_result *worker) {
    struct judging *judging = context;
    const struct design_order *order = judging->order;
    struct judged_design *judged = judging->judged;
    struct seed_result result;
    if (worker->status != 0 || worker->length != sizeof result) {
        judged->has_crashed = true;
        snprintf(judged->problem, sizeof judged->problem, "the run with seed %" PRIu64 " crashed%s%s",
                 order->first_seed + worker->task, worker->note[0] != '\0' ? ": " : "", worker->note);
        return false;
    }
    memcpy(&result, worker->bytes, sizeof result);
    if (!result.is_possible) {
        memcpy(judged->problem, result.problem, sizeof judged->problem);
        return false;
    }
    add_result(order->scenario, &result, order->first_seed + worker->task, judged);
    bool goes_on = order->progress == NULL || order->progress(order->progress_context, judged->runs,
                                                              (uint32_t)(order->last_seed - order->first_seed + 1));
    return goes_on && !(order->stops_early && judged->has_failed);
}

struct design_order design_order_of(const struct scenario *scenario, const struct model_list *models) {
    return (struct design_order){.scenario = scenario,
                                 .models = models,
                                 .first_seed = scenario->challenge->first_seed,
                                 .last_seed = scenario->challenge->last_seed};
}

static void run_here(struct judging *judging, uint64_t runs) {
    bool goes_on = true;
    for (uint64_t i = 0; i < runs && goes_on; i++) {
        struct text out = {0};
        run_seed(judging, i, &out);
        goes_on = seed_done(judging, &(struct worker_result){.task = i, .bytes = out.bytes, .length = out.length});
        text_free(&out);
    }
}

void design_judge(const struct design_order *order, const struct challenge_design *design,
                  struct judged_design *judged) {
    const struct challenge *challenge = order->scenario->challenge;
    struct judging judging = {order, design, judged};
    uint64_t runs = order->last_seed - order->first_seed + 1;
    memset(judged, 0, sizeof *judged);
    judged->price = challenge_price(challenge, design);
    judged->is_too_expensive = challenge->has_budget && judged->price > challenge->budget;
    if (order->is_worker) {
        run_here(&judging, runs);
    } else {
        workers_run(runs, order->jobs, run_seed, seed_done, &judging);
    }
    judged->holds =
        judged->problem[0] == '\0' && !judged->has_failed && !judged->is_too_expensive && judged->runs == runs;
}

/* ---- Words ---- */

void design_words(const struct challenge *challenge, const struct challenge_design *design, struct text *out) {
    size_t before = out->length;
    for (uint32_t i = 0; i < challenge->choice_count; i++) {
        const struct challenge_choice *choice = &challenge->choices[i];
        if (design->options[i] != challenge->start.options[i]) {
            text_add(out, "%s%s: %s", out->length > before ? "; " : "", choice->name,
                     choice->options[design->options[i]].name);
        }
    }
    text_add(out, "%s", out->length > before ? "" : "the starting design");
}

void design_goal_words(const struct expectation *goal, struct text *out) {
    if (goal->goal != NULL) {
        text_add(out, "%s", goal->goal);
    } else {
        expectation_words(goal, out);
    }
}

void design_result_words(const struct expectation *goal, const struct judged_goal *judged, struct text *out) {
    const struct run_expectation result = {.expectation = goal,
                                           .has_value = judged->has_value,
                                           .value = judged->value,
                                           .reason = {REASON_QUOTED, .names = {judged->detail}}};
    expectation_result(&result, out);
}

/* 12345.5 as "12,345.5" */
static void add_grouped(struct text *out, double amount) {
    char digits[40];
    snprintf(digits, sizeof digits, "%.*f", amount == floor(amount) ? 0 : 2, amount);
    size_t whole = strcspn(digits, ".");
    for (size_t i = 0; digits[i] != '\0'; i++) {
        text_add(out, i > 0 && i < whole && (whole - i) % 3 == 0 ? ",%c" : "%c", digits[i]);
    }
}

void design_price_words(const struct challenge *challenge, double price, struct text *out) {
    text_add(out, "%s", challenge->unit == NULL ? "$" : "");
    add_grouped(out, price);
    if (challenge->unit != NULL) {
        size_t length = strlen(challenge->unit);
        bool is_singular = price == 1 && length > 2 && challenge->unit[length - 1] == 's'; /* "1 week", but "1 ms" */
        text_add(out, " %.*s", (int)(length - is_singular), challenge->unit);
    }
}

void design_budget_words(const struct challenge *challenge, struct text *out) {
    design_price_words(challenge, challenge->budget, out);
    text_add(out, "%s", challenge->unit == NULL ? " a month" : "");
}

void design_cost_words(const struct scenario *scenario, const struct judged_design *judged, struct text *out) {
    const struct challenge *challenge = scenario->challenge;
    const bool has_prices = challenge_has_prices(challenge);
    double more = has_prices ? judged->price - challenge_price(challenge, &challenge->start)
                             : (double)judged->node_count - (double)scenario->node_count;
    if (has_prices) {
        design_price_words(challenge, judged->price, out);
        text_add(out, "%s, ", challenge->unit == NULL ? " a month" : "");
    } else {
        text_add(out, "%" PRIu32 " machine%s, ", judged->node_count, judged->node_count == 1 ? "" : "s");
    }
    if (more == 0) {
        text_add(out, "as at the start");
    } else if (has_prices && challenge->unit == NULL) {
        design_price_words(challenge, fabs(more), out);
        text_add(out, " %s than at the start", more > 0 ? "more" : "less");
    } else {
        add_grouped(out, fabs(more));
        text_add(out, " %s than at the start", more > 0 ? "more" : "fewer");
    }
}

const char *design_comment(const struct challenge *challenge, const struct challenge_design *design) {
    const size_t bytes = challenge->choice_count * sizeof design->options[0];
    for (uint32_t i = 0; i < challenge->solution_count + challenge->trap_count; i++) {
        const struct challenge_design *known =
            i < challenge->solution_count ? &challenge->solutions[i] : &challenge->traps[i - challenge->solution_count];
        if (memcmp(known->options, design->options, bytes) == 0) {
            return known->why;
        }
    }
    return NULL;
}

/* ---- All designs ---- */

bool design_contains(const struct challenge *challenge, const struct challenge_design *design,
                     const struct challenge_design *solution) {
    for (uint32_t i = 0; i < challenge->choice_count; i++) {
        const struct challenge_option *options = challenge->choices[i].options;
        uint32_t own = design->options[i], theirs = solution->options[i];
        if (theirs != challenge->start.options[i] && own != theirs && options[own].price <= options[theirs].price) {
            return false;
        }
    }
    return challenge_price(challenge, design) >= challenge_price(challenge, solution);
}

uint64_t design_count(const struct challenge *challenge) {
    uint64_t count = 1;
    for (uint32_t i = 0; i < challenge->choice_count; i++) {
        count *= challenge->choices[i].option_count;
    }
    return count;
}

struct challenge_design design_of_number(const struct challenge *challenge, uint64_t number) {
    struct challenge_design design = {.why = NULL};
    for (uint32_t i = 0; i < challenge->choice_count; i++) {
        design.options[i] = (uint32_t)(number % challenge->choices[i].option_count);
        number /= challenge->choices[i].option_count;
    }
    return design;
}
