#include "sim/ext/services/report/failure_words.h"

#include "sim/ext/services/report/lock_words.h"
#include "sim/ext/services/report/request_work.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/findings/tell.h"
#include "sim/scenario/model_traits.h"

#include <stdlib.h>
#include <string.h>

enum { FEW_GROUPS = 3 };

/* {*} is the system, and {} its limit. */
static const struct {
    const char *name, *words;
} reasons[FAILURE_REASON_COUNT] = {
    [FAILURE_ERROR] = {"error", "{*} replies with an error"},
    [FAILURE_CONNECTIONS] = {"connections", "{*} refuses connections beyond its limit{}"},
    [FAILURE_QUEUE_FULL] = {"queue", "the queue of {*} is full"},
    [FAILURE_DEADLOCK] = {"deadlock", "{*} aborts the transaction to end a deadlock"},
    [FAILURE_LOCK] = {"lock", "another transaction has locked the row"},
    [FAILURE_CONFLICT] = {"conflict", "{*} aborts the transaction, which conflicts with a concurrent one"},
    [FAILURE_ENDED] = {"ended", "{*} has ended the transaction meanwhile"},
    [FAILURE_LATE] = {"timeout", "no reply comes from {*} in time"},
    [FAILURE_DOWN] = {"down", "the connection to {*} is refused or reset"},
    [FAILURE_NO_LEADER] = {"leader", "{*} has no leader that serves"},
    [FAILURE_BREAKER] = {"breaker", "the circuit breaker for {*} is open"},
    [FAILURE_POOL] = {"pool", "the pool{} for {*} has no free connection"},
    [FAILURE_THREADS] = {"threads", "{*} has no free thread within its limit{}"},
    [FAILURE_CORES] = {"cores", "work queues for the cores of {*}"},
    [FAILURE_SLOW_STEP] = {"slow", "this step of {*} takes too long"},
    [FAILURE_RETURNED] = {"returned", "the handler of {*} ends there"},
    [FAILURE_CRASH] = {"crashed", "a node of {*} crashes before it answers"},
    [FAILURE_UNREACHED] = {"unreached", "no handler of {*} is reached"},
};

const char *failure_reason_name(enum failure_reason reason) {
    return reasons[reason].name;
}

static int64_t limit_of(const struct service_design *design, const struct failure_group *group) {
    if (group->reason == FAILURE_POOL) {
        return design->services[design->handlers[group->step->handler].system]->pools[group->step->use].size;
    }
    return traits_integer(&design->systems[group->system],
                          group->reason == FAILURE_THREADS ? "threads" : "connections");
}

struct phrase failure_group_words(const struct run *run, const struct failure_group *group) {
    const struct service_design *design = run->scenario->design;
    const int64_t limit = limit_of(design, group);
    const struct phrase none = {""};
    const struct phrase size = limit > 0 ? phrase_of(" of %s", phrase_count((double)limit).text) : none;
    const struct phrase place = group->step != NULL ? phrase_of(" at “%s”", group->step->text) : none;
    const struct phrase fault =
        group->fault != NULL ? phrase_of(", while %s", fault_state_words(run, group->fault).text) : none;
    return phrase_of(
        "%s%s: %s%s.",
        phrase_fill("{} {*} {request fails|requests fail}", phrase_count(group->count).text, group->count == 1,
                    design->endpoints[group->endpoint - 1])
            .text,
        place.text,
        phrase_fill(reasons[group->reason].words, size.text, false, design->systems[group->system].name).text,
        group->reason == FAILURE_CRASH ? "" : fault.text);
}

struct phrase cold_cache_words(const struct run *run, struct interval period) {
    const struct cold_cache cache = failures_cold_cache(run, period);
    if (cache.read == NULL) {
        return phrase_of("%s", "");
    }
    const char *name = run->scenario->design->tables[cache.read->table].name;
    if (cache.misses < 2 * cache.best) {
        return phrase_of("The cache %s never gets warm: %s of its reads miss.", name, phrase_share(cache.misses).text);
    }
    return phrase_of("The cache %s is still cold %s: %s of its reads miss, against %s when it is warm.", name,
                     phrase_span(period.from, period.until).text, phrase_share(cache.misses).text,
                     phrase_share(cache.best).text);
}

/* Misses add load, so they explain only what load can cause. */
static struct phrase cache_behind(const struct run *run, const struct failure_group *group) {
    _Static_assert(FAILURE_REASON_COUNT <= 32, "a set of reasons has 32 bits");
    const uint32_t of_load = 1u << FAILURE_CONNECTIONS | 1u << FAILURE_QUEUE_FULL | 1u << FAILURE_POOL |
                             1u << FAILURE_THREADS | 1u << FAILURE_CORES;
    return (of_load >> group->reason & 1) != 0 ? cold_cache_words(run, group->period) : phrase_of("%s", "");
}

/* A request that waits for a row keeps a connection and a thread. */
static struct phrase cause_behind(const struct run *run, const struct failure_group *group) {
    const uint32_t of_waits =
        1u << FAILURE_CONNECTIONS | 1u << FAILURE_POOL | 1u << FAILURE_THREADS | 1u << FAILURE_LOCK;
    const struct phrase cache = cache_behind(run, group);
    if (cache.text[0] == '\0' && (of_waits >> group->reason & 1) != 0) {
        return lock_queue_words(run, group->period);
    }
    return cache;
}

void failure_words_add(const struct run *run, bool is_whole, struct text *out) {
    const struct failures failures = failures_in(run, (struct interval){0, SIM_NEVER});
    uint32_t left = failures.total;
    for (uint32_t i = 0; i < failures.count && (is_whole || i < FEW_GROUPS || failures.count == FEW_GROUPS + 1); i++) {
        text_add(out, "%s%s", out->length > 0 ? "\n" : "", failure_group_words(run, &failures.groups[i]).text);
        left -= failures.groups[i].count;
    }
    if (left > 0) {
        text_add(out, "\n%s more fail in other ways.", phrase_count(left).text);
    }
    const struct phrase behind = failures.count > 0 ? cause_behind(run, &failures.groups[0]) : phrase_of("%s", "");
    if (behind.text[0] != '\0') {
        text_add(out, "\n%s", behind.text);
    }
    free(failures.groups);
}

/* Names the period if its failures are not all, so that nobody takes their number for the total. */
static struct phrase period_words(const struct run *run, struct interval period) {
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        const bool has_failed =
            it->outcome != OUTCOME_OK && it->invoked >= run->scenario->warmup && it->completed <= run->ended;
        if (has_failed && (it->invoked < period.from || it->invoked >= period.until)) {
            const struct phrase from = phrase_clock(period.from),
                                until = phrase_clock(period.until < run->ended ? period.until : run->ended);
            if (strcmp(from.text, until.text) == 0) {
                return phrase_of("At %s, ", from.text);
            }
            return phrase_of("From %s to %s, ", from.text, until.text);
        }
    }
    return phrase_of("%s", "");
}

struct phrase failure_cause_words(const struct run *run, struct interval period) {
    const struct failures failures = failures_in(run, period);
    struct phrase words = {""};
    /* Where a fault has hit the system itself, what happens inside it says more. */
    if (failures.count > 0 && failures.groups[0].fault == NULL) {
        struct phrase behind = retry_storm_words(run, failures.groups[0].system);
        if (behind.text[0] == '\0') {
            behind = cause_behind(run, &failures.groups[0]);
        } else {
            behind = phrase_of("%s.", phrase_capital(behind.text, NULL).text);
        }
        words =
            phrase_of("%s%s%s%s", period_words(run, period).text, failure_group_words(run, &failures.groups[0]).text,
                      behind.text[0] != '\0' ? " " : "", behind.text);
    }
    free(failures.groups);
    return words;
}

struct phrase rejection_words(const struct run *run) {
    const struct journal *journal = journal_with_steps(run->cluster);
    for (uint32_t i = 0; journal != NULL && i < journal->step_count; i++) {
        const struct service_design *design = journal->design;
        const struct design_step *step = &design->steps[journal->steps[i].step];
        if (step->kind != STEP_RETURN || step->result != RESULT_REJECTED || step->parent == DESIGN_NONE) {
            continue;
        }
        const struct design_step *outer = &design->steps[step->parent];
        const bool has_found = (outer->kind == STEP_READ || outer->kind == STEP_INSERT) &&
                               step_list_has(outer->body, journal->steps[i].step);
        if (has_found && design->tables[outer->table].filled > 0) {
            return phrase_of("“%s” always finds a row, because the table has rows at the start.", outer->text);
        }
        return phrase_of("The first is rejected after “%s”.", outer->text);
    }
    return phrase_of("%s", "");
}
