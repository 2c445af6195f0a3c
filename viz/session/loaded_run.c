#include "viz/session/loaded_run.h"

#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/report/causes/why_lines.h"
#include "sim/report/check_words.h"
#include "viz/board/note.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LEAST_SYSTEMS = 3, MOST_NODES = 1000 };

/* ---- Violations ---- */

static void add_violation(struct loaded_run *loaded, sim_time at, bool is_expected, const char *words) {
    if (loaded->violation_count < LOADED_RUN_VIOLATIONS) {
        struct violation *violation = &loaded->violations[loaded->violation_count++];
        violation->at = at >= 0 ? at : loaded->run->ended;
        violation->is_expected = is_expected;
        snprintf(violation->words, sizeof violation->words, "%s", words);
    }
}

static void add_checks(struct loaded_run *loaded, bool are_expected) {
    const struct run *run = loaded->run;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (check->result.verdict == VERDICT_VIOLATED && run_check_is_unexpected(check) != are_expected) {
            const struct counterexample *told = loaded->counterexample;
            add_violation(loaded, told != NULL && told->check == check ? told->result.at : check->result.at,
                          are_expected, check_missed_words(run, check, goal_text_of_check(run, check)).text);
        }
    }
}

/* Leaves out checks that already have an entry. Adds expected violations that did not happen. */
static void add_expectations(struct loaded_run *loaded) {
    for (uint32_t i = 0; i < loaded->run->result->expectation_count; i++) {
        const struct run_expectation *judged = &loaded->run->result->expectations[i];
        bool is_told = judged->expectation->kind == EXPECT_CHECK && !judged->expectation->is_violated;
        if (judged->verdict == VERDICT_VIOLATED && !is_told) {
            const struct phrase reached = goal_reached_words(judged);
            add_violation(loaded, -1, false,
                          phrase_of("a goal is missed: %s%s%s", goal_words(loaded->scenario, judged->expectation).text,
                                    reached.text[0] != '\0' ? "; this run has " : "", reached.text)
                              .text);
        }
    }
}

static int by_weight(const void *a, const void *b) {
    const struct violation *one = a, *other = b;
    if (one->is_expected != other->is_expected) {
        return one->is_expected ? 1 : -1;
    }
    return one->at != other->at ? (one->at < other->at ? -1 : 1) : strcmp(one->words, other->words);
}

/* ---- Life ---- */

static void take_words(struct loaded_run *loaded) {
    uint32_t count;
    loaded->course = table_time_series(loaded->run);
    loaded->sentence = sentence_with_notes(loaded->run, loaded->facts->report, &loaded->readings, &loaded->course);
    loaded->counterexample = counterexample_of(loaded->run);
    facts_take_counterexample(loaded->facts, loaded->counterexample);
    loaded->goals = goal_lines(loaded->run, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (loaded->goals[i].is_wish) {
            loaded->goals[loaded->goal_count++] = loaded->goals[i];
        }
    }
}

static bool shows_architecture(const struct scenario *scenario) {
    return scenario->system_count >= LEAST_SYSTEMS && scenario->node_count <= MOST_NODES;
}

static enum rerun_end take_run_before(void *before, const struct run *, const struct run **unchanged) {
    *unchanged = before;
    return RERUN_RAN;
}

/* A pair of places without endpoints keeps the figure of the network's table. */
static void take_round_trips(struct loaded_run *loaded) {
    const struct scenario *scenario = loaded->scenario;
    const uint32_t count = scenario->network.region_count;
    node_id *firsts = memory_new(count + (size_t)1, sizeof *firsts); /* plus 1 */
    for (node_id id = scenario->endpoint_count; id-- > 0;) {
        const uint32_t region = cluster_region_of(loaded->run->cluster, id);
        firsts[region != CONFIG_NO_REGION ? region : count] = id + 1;
    }
    loaded->longest_round_trip = (sim_time)fmin(
        2 * cluster_mean_latency(loaded->run->cluster, 0, scenario->endpoint_count - 1), (double)scenario->duration);
    loaded->round_trips =
        scenario->network.round_trip != NULL ? memory_new((size_t)count * count, sizeof(sim_time)) : NULL;
    for (uint32_t i = 0; i < count * count && loaded->round_trips != NULL; i++) {
        const node_id one = firsts[i / count], other = firsts[i % count];
        loaded->round_trips[i] = scenario->network.round_trip[i];
        if (one > 0 && other > 0 && one != other && scenario->network.link_count > 0) {
            const double time = cluster_mean_latency(loaded->run->cluster, one - 1, other - 1) +
                                cluster_mean_latency(loaded->run->cluster, other - 1, one - 1);
            loaded->round_trips[i] = (sim_time)fmin(time, (double)scenario->duration);
        }
        if (one > 0 && other > 0 && loaded->round_trips[i] > loaded->longest_round_trip) {
            loaded->longest_round_trip = loaded->round_trips[i];
        }
    }
    free(firsts);
}

/* Returns the watcher; NULL: the run needs none. */
static struct recording_watcher *watch(struct loaded_run *loaded, struct scenario *scenario, struct run *run) {
    loaded->scenario = scenario;
    loaded->run = run;
    loaded->stage_log = stage_log_new(run);
    take_round_trips(loaded);
    if ((scenario->designs.count == 0 && !recording_has_requests(scenario)) || !recording_is_possible(scenario)) {
        return NULL;
    }
    return recording_begin(run, 2 * loaded->longest_round_trip + 10 * SIM_MILLISECOND);
}

/* It runs a little further than it is drawn, to see the ends of the requests and messages under way. */
static sim_time preview_end(sim_time until) {
    return until + SIM_SECOND / 2;
}

bool loaded_run_has_preview(const struct scenario *scenario, sim_time until) {
    return preview_end(until) < scenario->duration / 4 * 3 && !scenario_has_programs(scenario) &&
           !shows_architecture(scenario);
}

struct loaded_run *loaded_run_preview(struct scenario *scenario, const struct run_options *options, sim_time until) {
    struct loaded_run *loaded = memory_new(1, sizeof *loaded);
    struct run_options running = *options;
    running.keep |= KEEP_LOGS; /* for the story */
    struct run *run = evaluation_begin(scenario, &running, &evaluation_of_rows);
    run_stop_judging(run);
    loaded->is_preview = true;
    struct recording_watcher *watcher = watch(loaded, scenario, run);
    run_until(run, preview_end(until));
    if (!run->was_stopped) {
        run_finish_measures(run);
    }
    loaded->recording = watcher != NULL ? recording_end(watcher, NULL) : NULL;
    if (run->was_stopped) {
        loaded_run_free(loaded);
        return NULL;
    }
    loaded->facts = facts_of_preview(run);
    world_shrink(run->world);
    return loaded;
}

static struct loaded_run *load(struct scenario *scenario, const struct run_options *options, const struct run *before,
                               const struct loaded_run **loading) {
    struct run_options running = *options;
    running.keep |= KEEP_STEPS; /* the story needs probes of votes */
    struct loaded_run *loaded = memory_new(1, sizeof *loaded);
    const struct evaluation_plan plan = {
        .confirms_effects = true, .find_unchanged = before != NULL ? take_run_before : NULL, .context = (void *)before};
    struct run *run = evaluation_begin(scenario, &running, &plan);
    struct recording_watcher *watcher = watch(loaded, scenario, run);
    *loading = loaded;
    readings_take(&loaded->readings, run);
    *loading = NULL;
    if (run->was_stopped) {
        loaded->recording = watcher != NULL ? recording_end(watcher, NULL) : NULL;
        loaded_run_free(loaded);
        return NULL;
    }
    evaluation_finish(run);
    run_report_take(run, NULL, &loaded->report);
    loaded->recording = watcher != NULL ? recording_end(watcher, &loaded->report) : NULL;
    if (result_has_reason(run->result, REASON_EFFECT_INTERRUPTED)) { /* by the user */
        loaded_run_free(loaded);
        return NULL;
    }
    loaded->facts = facts_of_run(run);
    facts_take_report(loaded->facts, run, &loaded->report);
    take_words(loaded);
    world_shrink(run->world);
    add_checks(loaded, false);
    add_expectations(loaded);
    add_checks(loaded, true);
    const struct counterexample *step = loaded->counterexample;
    if (step != NULL && step->is_of_step && step->at != step->result.at) {
        add_violation(loaded, step->at, !run_check_is_unexpected(step->check), "a step breaks a rule");
    }
    if (loaded->violation_count > 0) {
        qsort(loaded->violations, loaded->violation_count, sizeof *loaded->violations, by_weight);
    }
    return loaded;
}

struct loaded_run *loaded_run_new(struct scenario *scenario, const struct run_options *options) {
    return loaded_run_after(NULL, scenario, options);
}

struct loaded_run *loaded_run_load(struct scenario *scenario, const struct run_options *options,
                                   const struct loaded_run **loading) {
    return load(scenario, options, NULL, loading);
}

struct loaded_run *loaded_run_after(const struct run *before, struct scenario *scenario,
                                    const struct run_options *options) {
    const struct loaded_run *loading;
    return load(scenario, options, before, &loading);
}

void loaded_run_show(struct loaded_run *loaded, bool is_alone) {
    if (loaded->playback == NULL) {
        const bool has_checkpoints = !loaded->is_preview && (is_alone || !range_is_scarce());
        loaded->playback = playback_new_with(loaded->scenario, loaded->run->options.tie_salt, has_checkpoints);
    }
}

void loaded_run_hide(struct loaded_run *loaded) {
    playback_free(loaded->playback);
    loaded->playback = NULL;
}

const struct step_rows *loaded_run_steps(struct loaded_run *loaded) {
    const bool has_room = !range_is_scarce() || room_for_state() <= range_affordable(ROOM_FOR_STATE);
    if (!loaded->has_looked_for_steps && has_room && !loaded->is_preview) {
        loaded->steps = step_rows_of(loaded->run);
    }
    loaded->has_looked_for_steps = true;
    return loaded->steps;
}

const char *loaded_run_why(struct loaded_run *loaded) {
    if (!loaded->has_looked_for_causes && !loaded->is_preview) {
        why_lines_add(loaded->run, false, &loaded->why);
    }
    loaded->has_looked_for_causes = true;
    return loaded->why.length > 0 ? loaded->why.bytes : "";
}

void loaded_run_free(struct loaded_run *loaded) {
    if (loaded != NULL) {
        readings_free(&loaded->readings);
        architecture_free(loaded->architecture);
        why_worker_free(loaded->why_worker);
        playback_free(loaded->playback);
        text_free(&loaded->why);
        recording_free(loaded->recording);
        free(loaded->round_trips);
        free(loaded->sent_path.items);
        free(loaded->goals);
        step_rows_free(loaded->steps);
        free(loaded->counterexample);
        facts_free(loaded->facts);
        run_free(loaded->run);
        stage_log_free(loaded->stage_log);
        scenario_free(loaded->scenario);
        free(loaded);
    }
}

/* ---- Verdict and story ---- */

const struct architecture *loaded_run_architecture(struct loaded_run *loaded, sim_time at) {
    if (!shows_architecture(loaded->scenario) || loaded->readings.count < 2) {
        return NULL;
    }
    const sim_time until = at - at % readings_span(&loaded->readings);
    if (loaded->architecture == NULL || until != loaded->architecture_until) {
        architecture_free(loaded->architecture);
        loaded->architecture = readings_architecture(&loaded->readings, loaded->run, until);
        loaded->architecture_until = until;
    }
    return loaded->architecture;
}
