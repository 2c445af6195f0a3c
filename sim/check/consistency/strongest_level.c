#include "sim/check/consistency/strongest_level.h"

#include "sim/base/memory.h"
#include "sim/check/consistency/consistency.h"
#include "sim/check/linear/linear.h"
#include "sim/measure/time/interval.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static_assert(LEVEL_COUNT <= 32, "a set of levels has 32 bits");

const char *level_name(enum consistency_level level) {
    static const char *const names[LEVEL_COUNT] = {"divergent",          "eventual",   "session",     "causal",
                                                   "sequential-per-key", "sequential", "linearizable"};
    return names[level];
}

/* ---- The history that a window is judged by ---- */

/* Turns an operation outside the window into a plain write; false if it changed nothing. An unanswered increment or
 * append stays as it is, because the value that it made is unknown. */
static bool as_write(struct operation *operation) {
    bool is_answered = operation->outcome == OUTCOME_OK;
    switch ((enum operation_kind)operation->kind) {
    case OP_WRITE:
        return true;
    case OP_CAS:
        operation->kind = OP_WRITE;
        return !is_answered || operation->result == 1;
    case OP_INCREMENT:
    case OP_APPEND:
        if (is_answered) {
            operation->kind = OP_WRITE;
            operation->value = operation->result;
        }
        return true;
    default:
        return false;
    }
}

static bool says_something(const struct operation *operation) {
    return operation->outcome == OUTCOME_OK && operation->kind != OP_WRITE &&
           operation_kinds[operation->kind].family == FAMILY_REGISTERS;
}

/* Returns the history to judge, from malloc; operations keep their order. */
static struct history project(const struct level_question *question, uint64_t *answers) {
    struct history part = {0};
    part.operations = memory_new(question->history->count + (size_t)1, sizeof *part.operations);
    *answers = 0;
    for (uint32_t i = 0; i < question->history->count; i++) {
        struct operation operation = question->history->operations[i];
        bool is_known = operation.workload < question->workload_count;
        bool is_own = is_known && question->workloads[operation.workload];
        bool is_other = is_known && !is_own && question->writers != NULL && question->writers[operation.workload];
        if (operation.outcome == OUTCOME_FAIL || operation.kind == OP_REQUEST || (!is_own && !is_other)) {
            continue;
        }
        bool is_inside = is_own && window_has(question->window, operation.invoked);
        if (is_inside || as_write(&operation)) {
            *answers += is_inside && says_something(&operation);
            part.operations[part.count++] = operation;
        }
    }
    return part;
}

/* ---- Levels, from the strongest down ---- */

static void judge_sessions(const struct history *part, struct level_result *result, bool *hold, bool *are_decided) {
    static const char *const relations[SESSION_GUARANTEE_COUNT] = {
        "missed an earlier write of the same client", "returned an older version than an earlier read",
        "saw a client's writes out of order", "saw a write, but not what its writer had read earlier"};
    struct session_result sessions[SESSION_GUARANTEE_COUNT];
    *are_decided = session_check(part, UINT16_MAX, 0, NULL, sessions);
    *hold = *are_decided;
    for (int i = 0; i < SESSION_GUARANTEE_COUNT; i++) {
        result->sessions[i] = sessions[i].check.verdict;
        result->violations[i] = sessions[i].violations;
        if (sessions[i].violations > 0 && *hold) {
            snprintf(result->why, sizeof result->why, "%" PRIu64 " read%s %s", sessions[i].violations,
                     sessions[i].violations == 1 ? "" : "s", relations[i]);
        }
        *hold = *hold && sessions[i].check.verdict == VERDICT_HOLDS;
    }
}

/* The levels of consistency.h; true if one holds. */
static bool judge_orders(const struct level_question *question, const struct history *part,
                         struct level_result *result) {
    static const struct {
        enum consistency_level level;
        enum consistency_model model;
    } orders[] = {{LEVEL_SEQUENTIAL, CONSISTENCY_SEQUENTIAL},
                  {LEVEL_SEQUENTIAL_PER_KEY, CONSISTENCY_SEQUENTIAL_PER_KEY},
                  {LEVEL_CAUSAL, CONSISTENCY_CAUSAL}};
    struct consistency_options options = {
        .max_steps = question->max_steps, .only_verdict = true, .is_not_linearizable = true};
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++) {
        const uint32_t bit = 1u << orders[i].level;
        const bool is_implied = (result->held & 1u << LEVEL_SEQUENTIAL) != 0;
        enum verdict verdict =
            is_implied ? VERDICT_HOLDS : consistency_check(part, UINT16_MAX, orders[i].model, &options).verdict;
        if (verdict == VERDICT_HOLDS && result->held == 0) {
            result->level = orders[i].level;
        }
        result->judged |= bit;
        result->held |= verdict == VERDICT_HOLDS ? bit : 0;
        result->open |= verdict == VERDICT_INCONCLUSIVE ? bit : 0;
    }
    return result->held != 0;
}

static void judge_below(const struct level_question *question, const struct history *part,
                        const struct check_result *linear, struct level_result *result) {
    bool hold, are_decided;
    result->is_decided = true;
    int first_line = (int)strcspn(linear->detail, "\n");
    snprintf(result->why, sizeof result->why, "not linearizable: %.*s", first_line > 200 ? 200 : first_line,
             linear->detail);
    bool is_ordered = judge_orders(question, part, result);
    judge_sessions(part, result, &hold, &are_decided);
    result->judged |= 1u << LEVEL_SESSION;
    result->held |= hold ? 1u << LEVEL_SESSION : 0;
    if (is_ordered) {
        return;
    }
    if (hold) {
        result->level = LEVEL_SESSION;
        return;
    }
    result->judged |= question->knows_end ? 1u << LEVEL_EVENTUAL | 1u << LEVEL_DIVERGENT : 0;
    if (are_decided && question->knows_end) {
        result->level = question->agrees_at_end ? LEVEL_EVENTUAL : LEVEL_DIVERGENT;
        result->held |= 1u << result->level;
    } else {
        result->is_decided = false;
        snprintf(result->why, sizeof result->why, "%s",
                 are_decided
                     ? "reads violate session guarantees, and it is unknown whether the replicas agree at the end"
                     : "this machine has run out of memory");
    }
}

/* Without replies every level holds trivially, so the level is undecided. */
static struct level_result without_answers(struct history *part) {
    struct level_result result = {.why = "no reply reveals anything about the data"};
    for (int i = 0; i < SESSION_GUARANTEE_COUNT; i++) {
        result.sessions[i] = VERDICT_INCONCLUSIVE;
    }
    free(part->operations);
    return result;
}

struct level_result level_judge(const struct level_question *question) {
    struct level_result result = {.level = LEVEL_LINEARIZABLE, .judged = 1u << LEVEL_LINEARIZABLE};
    struct history part = project(question, &result.answers);
    if (result.answers == 0) {
        return without_answers(&part);
    }
    struct linear_options options = {.max_steps = question->max_steps};
    struct check_result linear = {.verdict = VERDICT_HOLDS};
    if (!question->is_linearizable) {
        linear = linear_check(&part, UINT16_MAX, &options, NULL);
    }
    if (linear.verdict == VERDICT_INCONCLUSIVE) {
        snprintf(result.why, sizeof result.why, "the linearizability checker ran out of its budget");
        result.open = result.judged;
    } else if (linear.verdict == VERDICT_HOLDS) {
        bool hold, are_decided;
        result.is_decided = true;
        result.held = result.judged;
        /* These are implied, except for a client's concurrent operations. */
        judge_sessions(&part, &result, &hold, &are_decided);
    } else {
        judge_below(question, &part, &linear, &result);
    }
    free(part.operations);
    return result;
}

enum verdict level_judge_linearizable(const struct level_question *question) {
    if (question->is_linearizable) {
        return VERDICT_HOLDS;
    }
    uint64_t answers;
    struct history part = project(question, &answers);
    struct linear_options options = {.max_steps = question->max_steps};
    const enum verdict verdict = answers > 0 ? linear_check(&part, UINT16_MAX, &options, NULL).verdict : VERDICT_HOLDS;
    free(part.operations);
    return verdict;
}
