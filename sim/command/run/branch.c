#include "sim/command/run/branch.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/report/branch_show.h"
#include "sim/command/report/state.h"
#include "sim/evaluate/branches.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/stop.h"
#include "sim/report/summary/summary.h"
#include "sim/run/branch.h"
#include "sim/run/crash.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_BRANCHES = 25, MOST_CHANGES = 32 };

/* ---- Reading ---- */

/* Splits "a=1; b=[2; 3]" at the semicolons outside brackets and strings. Returns the number of changes, each from
 * malloc, or 0 if there are too many. */
static uint32_t split(const char *text, char **changes) {
    uint32_t count = 0;
    while (*text != '\0') {
        int depth = 0;
        bool is_string = false;
        size_t length = 0;
        for (; text[length] != '\0' && (is_string || depth > 0 || text[length] != ';'); length++) {
            if (is_string && text[length] == '\\' && text[length + 1] != '\0') {
                length++;
            } else if (text[length] == '"') {
                is_string = !is_string;
            } else if (!is_string) {
                depth += (text[length] == '[' || text[length] == '{') - (text[length] == ']' || text[length] == '}');
            }
        }
        size_t start = strspn(text, " \t\n"), end = length;
        while (end > start && strchr(" \t\n", text[end - 1]) != NULL) {
            end--;
        }
        if (start < length) {
            if (count == MOST_CHANGES) {
                return 0;
            }
            changes[count++] = memory_part(text + start, end - start);
        }
        text += length + (text[length] == ';');
    }
    return count;
}

static struct scenario *read_branch(const struct branching *branching, const char *text, sim_time at) {
    char *changes[MOST_CHANGES];
    uint32_t count = split(text, changes);
    if (count == 0) {
        usage_error(
            branching->command,
            "--branch \"%s\" changes %s; expected up to %d changes of the form path=value, separated by semicolons",
            text, text[strspn(text, " \t\n;")] == '\0' ? "nothing" : "too much", MOST_CHANGES);
        return NULL;
    }
    struct scenario_options reading = branching->reading;
    reading.changes = (const char *const *)changes;
    reading.change_count = count;
    reading.change_at = at;
    struct scenario *scenario = single_read_only_one(branching->path, &reading);
    for (uint32_t i = 0; i < count; i++) {
        free(changes[i]);
    }
    return scenario;
}

static bool is_in_run(const struct branching *branching, const struct scenario *scenario) {
    char duration[32];
    if (branching->at >= scenario->duration) {
        usage_error(branching->command, "--at %s: expected a time from 0s to less than %s", branching->at_text,
                    units_write_duration(duration, sizeof duration, scenario->duration));
    }
    return branching->at < scenario->duration;
}

/* ---- Running ---- */

static void replay_of(const struct branching *branching, const struct scenario *scenario, uint32_t branch,
                      struct text *out) {
    summary_replay(scenario, branching->reading.sets, branching->reading.set_count, &branching->options, out);
    summary_add_option(out, "--at", branching->at_text);
    if (branch > 0) {
        summary_add_option(out, "--branch", branching->branches[branch - 1]);
    }
}

static bool changes_settings(const char *text) {
    char *changes[MOST_CHANGES];
    const uint32_t count = split(text, changes);
    bool does = false;
    for (uint32_t i = 0; i < count; i++) {
        changes[i][strcspn(changes[i], "= ")] = '\0';
        does |= !text_has_word("seed faults", changes[i]);
        free(changes[i]);
    }
    return does;
}

/* Returns how many have ended before an interruption, or before one that has an error. */
static uint32_t take_futures(const struct branching *branching, const struct scenario *trunk,
                             const struct scenario *const *scenarios, struct future *futures, struct text *error) {
    for (uint32_t i = 0; i <= branching->branch_count; i++) {
        const struct branch branch = {trunk, scenarios[i], futures[i].from,
                                      i > 0 && changes_settings(futures[i].changes)};
        struct run *run = stop_signal() == 0 ? branch_evaluate(branch, &branching->options, error) : nullptr;
        if (run == nullptr || stop_signal() != 0) {
            run_free(run);
            return i;
        }
        [[gnu::cleanup(text_free)]] struct text replay = {};
        replay_of(branching, run->scenario, i, &replay);
        future_take(&futures[i], run, branching->json ? replay.bytes : nullptr);
        run_free(run);
    }
    return branching->branch_count + 1;
}

static enum exit_status run_branches(const struct branching *branching, struct run *run,
                                     const struct scenario *const *scenarios) {
    uint32_t count = branching->branch_count + 1;
    struct text error = {0}, state = {0};
    struct future *futures = memory_new(count, sizeof *futures);
    enum exit_status status = EXIT_INPUT;
    sim_time at = world_now(run->world);
    for (uint32_t i = 0; i < count; i++) {
        futures[i].from = at;
        futures[i].changes = i == 0 ? NULL : branching->branches[i - 1];
    }
    state_json(run, &(struct json_writer){.out = &state, .is_part = true});
    stop_watch();
    const uint32_t finished = take_futures(branching, run->scenario, scenarios, futures, &error);
    if (error.length == 0) {
        progress_clear();
        status = EXIT_HELD;
        for (uint32_t i = 0; i < finished; i++) {
            status = exit_worse(status, exit_of_verdict(futures[i].verdict));
        }
        if (finished > 0 && branching->json) {
            futures_json(futures, finished, state.bytes, stdout);
        } else if (finished > 0) {
            struct report_style style = {.colour = wants_colour(stdout)};
            futures_show(run->scenario, futures, finished, &style, stdout);
        }
        if (finished < count) {
            stopped_tell("stopped after %u of %u branches, including the unchanged one", finished, count);
        }
    } else {
        progress_clear();
        usage_error(branching->command, "--branch: %.*s", (int)strcspn(error.bytes, "\n"), error.bytes);
    }
    for (uint32_t i = 0; i < count; i++) {
        future_free(&futures[i]);
    }
    free(futures);
    text_free(&error);
    text_free(&state);
    stop_unwatch();
    return status;
}

static void show_state(const struct branching *branching, const struct run *run) {
    if (branching->json) {
        state_json(run, &(struct json_writer){.file = stdout});
        return;
    }
    struct report_style style = {.colour = wants_colour(stdout)};
    struct text replay = {0};
    state_show(run, &style, stdout);
    replay_of(branching, run->scenario, 0, &replay);
    printf("\nreplay: %s%s\n", program_folder(), replay.bytes);
    text_free(&replay);
}

static enum exit_status run_at(const struct branching *branching, const struct scenario *const *scenarios,
                               const struct scenario *base, sim_time at) {
    struct text replay = {0};
    replay_of(branching, base, 0, &replay);
    crash_replay(replay.bytes);
    text_free(&replay);
    struct run *run = evaluation_begin(base, &branching->options, &evaluation_of_rows);
    run_until(run, at);
    enum exit_status status = EXIT_HELD;
    if (branching->branch_count > 0) {
        status = run_branches(branching, run, scenarios);
    } else {
        progress_clear();
        show_state(branching, run);
        if (branching->out != NULL) {
            FILE *to = branching->json ? stderr : stdout;
            status = additions_act(
                (struct command_moment){.kind = MOMENT_STATE_SAVED, .name = branching->out, .run = run, .to = to});
        }
    }
    run_free(run);
    return status;
}

/* A script ends with its steps, whose times depend on the changes. A branch takes no longer than the unchanged steps
 * and the changed ones together. */
static void share_duration(struct scenario *base, struct scenario **branches, uint32_t count) {
    sim_time longest = 0;
    for (uint32_t i = 0; i < count; i++) {
        longest = branches[i]->duration > longest ? branches[i]->duration : longest;
    }
    base->duration += longest;
    for (uint32_t i = 0; i < count; i++) {
        branches[i]->duration = base->duration;
    }
}

enum exit_status branch_run(const struct branching *branching) {
    struct scenario *scenarios[MOST_BRANCHES + 1] = {NULL}; /* the first stays NULL: it is the branch without changes */
    enum exit_status status = EXIT_INPUT;
    sim_time at = branching->at;
    if (branching->branch_count > MOST_BRANCHES) {
        return usage_error(branching->command, "found %u branches; expected at most %d", branching->branch_count,
                           MOST_BRANCHES);
    }
    struct scenario *base = single_read_only_one(branching->path, &branching->reading);
    bool is_good = base != NULL && options_suit_scenario(branching->line, base) && is_in_run(branching, base);
    if (is_good && branching->out != NULL && (branching->branch_count > 0 || !scenario_has_programs(base))) {
        usage_error(branching->command, "--at takes --out only for a scenario with programs, and without --branch");
        is_good = false;
    }
    for (uint32_t i = 0; i < branching->branch_count && is_good; i++) {
        scenarios[i + 1] = read_branch(branching, branching->branches[i], at);
        is_good = scenarios[i + 1] != NULL;
    }
    if (is_good && base->script != NULL) {
        share_duration(base, scenarios + 1, branching->branch_count);
    }
    if (is_good) {
        status = run_at(branching, (const struct scenario *const *)scenarios, base, at);
    }
    for (uint32_t i = 0; i < branching->branch_count; i++) {
        scenario_free(scenarios[i + 1]);
    }
    scenario_free(base);
    return status;
}
