#include "sim/ext/mcp/assumed.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/mcp/defaults.h"
#include "sim/host/stop.h"
#include "sim/run/crash.h"
#include "sim/run/run.h"
#include "sim/scenario/derive.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

enum { STEPS = 32, BUSY_SECONDS = 8, REAL_SECONDS = 30 };

enum effect { EFFECT_UNKNOWN, EFFECT_NONE, EFFECT_SOME };

struct search {
    const struct scenario *scenario;
    struct defaults defaults;
    uint64_t hashes[STEPS]; /* of the unchanged run, after each step */
    int steps;              /* how far runs go */
    enum effect *effects;   /* one for each default: what the values tried so far have shown */
};

/* ---- In a worker, which may crash or run out of time ---- */

/* The hash of a run's events does not cover the values that clients read. */
static uint64_t hash_at(struct run *run, int step) {
    sim_time duration = run->scenario->duration;
    run_advance(run, step + 1 == STEPS ? duration : duration / STEPS * (step + 1), UINT64_MAX);
    uint64_t hash = world_hash(run->world);
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; step + 1 == STEPS && i < history->count; i++) {
        hash = hash_add(hash_add(hash, history->operations[i].outcome), (uint64_t)history->operations[i].result);
    }
    return hash;
}

/* Gives each default of `group` its other value number `round`. Ends at the first difference, which mostly comes early.
 * EFFECT_UNKNOWN: the scenario refuses the values. */
static enum effect try_values(const struct search *search, const size_t *group, size_t count, int round) {
    const struct scenario *usual = search->scenario;
    const struct run_options options = {0};
    const char **sets = memory_new(count, sizeof *sets);
    for (size_t i = 0; i < count; i++) {
        sets[i] = search->defaults.items[group[i]].others.items[round];
    }
    struct scenario *changed = derive_with_settings(usual, sets, (uint32_t)count, NULL);
    struct run *run = changed != NULL ? evaluation_begin(changed, &options, &evaluation_of_rows) : NULL;
    enum effect effect = run != NULL ? EFFECT_NONE : EFFECT_UNKNOWN;
    for (int step = 0; step < search->steps && effect == EFFECT_NONE; step++) {
        effect = hash_at(run, step) == search->hashes[step] ? EFFECT_NONE : EFFECT_SOME;
    }
    run_free(run);
    scenario_free(changed);
    free(sets);
    return effect;
}

/* Only a whole run shows that a value has no effect, so many values share a run. If it differs, they are halved. */
static void try_group(struct search *search, const size_t *group, size_t count, int round, struct worker_line *line) {
    enum effect effect = try_values(search, group, count, round);
    if (effect != EFFECT_NONE && count > 1) {
        try_group(search, group, count / 2, round, line);
        try_group(search, group + count / 2, count - count / 2, round, line);
        return;
    }
    for (size_t i = 0; i < count && (effect == EFFECT_SOME || search->steps == STEPS); i++) {
        enum effect *known = &search->effects[group[i]];
        *known = effect != EFFECT_UNKNOWN ? effect : *known;
        if (*known == EFFECT_NONE && round + 1 == search->defaults.items[group[i]].others.count) {
            worker_line_write(line, (const char *)&group[i], sizeof group[i]);
        }
    }
}

static void try_all(struct search *search, struct worker_line *line) {
    size_t *group = memory_new(search->defaults.count, sizeof *group), count = 1;
    for (int round = 0; count > 0; round++) {
        count = 0;
        for (size_t i = 0; i < search->defaults.count; i++) {
            if (search->effects[i] != EFFECT_SOME && round < search->defaults.items[i].others.count) {
                group[count++] = i;
            }
        }
        if (count > 0) {
            try_group(search, group, count, round, line);
        }
    }
    free(group);
}

/* Writes the index of each default without an effect, as soon as that is known. */
static int find_idle(const void *context, uint64_t task, struct worker_line *line) {
    struct search search = *(const struct search *)context;
    const struct run_options options = {0};
    (void)task;
    crash_after(BUSY_SECONDS, REAL_SECONDS);
    struct run *run = evaluation_begin(search.scenario, &options, &evaluation_of_rows);
    for (int step = 0; step < STEPS; step++) {
        search.hashes[step] = hash_at(run, step);
    }
    run_free(run);
    search.effects = memory_new(search.defaults.count, sizeof *search.effects);
    search.steps = 1; /* most effects show at once, and finding these first saves whole runs */
    try_all(&search, line);
    search.steps = STEPS;
    try_all(&search, line);
    free(search.effects);
    return 0;
}

/* ---- In the call's process ---- */

/* Returns false if some defaults were not tried to the end. */
static bool mark_idle(const struct search *search, bool *is_idle) {
    struct text indexes = {0};
    stop_watch(); /* if the call's time is up, the report is still good */
    struct worker_process *worker = worker_process_new(find_idle, search, 0);
    bool has_ended = false, has_news = false;
    while (!has_ended && stop_signal() == 0) {
        has_ended = worker_process_wait(&worker, &has_news, 1, 100) > 0 && worker_process_read(worker, &indexes);
    }
    if (!has_ended) {
        worker_process_kill(worker, SIGKILL);
    }
    struct worker_end end = worker_process_end(worker);
    worker_process_free(worker);
    stop_end();
    for (size_t at = 0, index; at + sizeof index <= indexes.length; at += sizeof index) {
        memcpy(&index, indexes.bytes + at, sizeof index);
        is_idle[index] = true;
    }
    text_free(&indexes);
    return end.signal == 0 && end.status == 0;
}

static void print_defaults(const struct scenario *scenario) {
    struct search search = {.scenario = scenario, .defaults = defaults_of(scenario)};
    bool *is_idle = memory_new(search.defaults.count, sizeof *is_idle);
    bool is_complete = mark_idle(&search, is_idle);
    size_t listed = 0;
    for (size_t i = 0; i < search.defaults.count; i++) {
        if (!is_idle[i]) {
            printf("%s%s", listed++ == 0 ? "\nAssumed, because the scenario does not say: " : ", ",
                   search.defaults.items[i].setting);
        }
    }
    printf("\n%s", is_complete ? "" : "Not all of these were tried with other values, so some may not matter.\n");
    if (listed < search.defaults.count) {
        printf("Defaults left out, because this run was the same with other values: %zu. They may matter under other "
               "faults or loads.\n",
               search.defaults.count - listed);
    }
    free(is_idle);
    defaults_free(&search.defaults);
}

void assumed_print(const char *path, const struct scenario_options *reading) {
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, reading, &errors);
    if (scenario != NULL) {
        print_defaults(scenario);
    }
    scenario_free(scenario);
    text_free(&errors);
}
