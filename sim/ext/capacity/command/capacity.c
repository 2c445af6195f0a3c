/* spacelike capacity: the highest load at which a scenario's expectations hold. */
#include "sim/ext/capacity/study/capacity.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/base/memory.h"
#include "sim/base/shell.h"
#include "sim/base/units.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/picture_options.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/base/terminal/terminal.h"
#include "sim/command/base/varied_replicas.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/report/report_guesses.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/capacity/command/capacity_feeds.h"
#include "sim/ext/capacity/command/capacity_picture.h"
#include "sim/ext/services/design/nesting.h"
#include "sim/host/stop.h"
#include "sim/report/design/load_words.h"
#include "sim/report/design/simulated.h"
#include "sim/study/sweep/grid.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_POINTS = 1000, MOST_SHOWN = 6, WORD_BYTES = 48 };

static const double nearly_full = 0.99, long_full = 0.9, half_full = 0.5;
static const double notable_change = 0.1; /* of a capacity, through a guess */

struct study {
    const struct invocation *line;
    struct grid grid;
    struct seed_range seeds;
    uint64_t last_seed;          /* of the results; after an interruption, it may be before the last of `seeds` */
    struct scenario **scenarios; /* one for each point of the grid */
    struct capacity *capacities;
    struct findings **findings; /* of each point's run at `held`, or else at `failed`; NULL: it was not made */
    uint64_t count, done;
    double wanted;   /* the load that has to hold; 0: none */
    uint64_t enough; /* the first point that takes it; `count`: none */
    struct design_capacities designs;
    struct guess_search guesses; /* for the point that decides the answer */
};

/* The point that takes the load, or else the last one. */
static uint64_t deciding_point(const struct study *study) {
    return study->enough < study->count ? study->enough : study->done - 1;
}

static uint64_t last_used_seed(const struct study *study) {
    uint32_t most = 1;
    for (uint64_t point = 0; point < study->done; point++) {
        most = study->capacities[point].seed_count > most ? study->capacities[point].seed_count : most;
    }
    return study->seeds.first + most - 1;
}

static double described_load(const struct capacity *capacity) {
    return capacity->held > 0 ? capacity->held : capacity->failed;
}

/* ---- Words ---- */

struct word {
    char text[WORD_BYTES];
};

static struct word load_word(const struct capacity *capacity, double load) {
    struct word word = {""};
    load_dial_print(capacity->counts_clients, load, word.text, sizeof word.text);
    return word;
}

static void add_capacity(const struct capacity *capacity, struct text *out) {
    static const char *const bounds[] = {
        [CAPACITY_FOUND] = "", [CAPACITY_NONE] = "below ", [CAPACITY_UNLIMITED] = "at least "};
    text_add(out, "%s%s", bounds[capacity->outcome], load_word(capacity, capacity->load).text);
}

static void add_fullest(const struct capacity *capacity, struct text *out) {
    const struct resource *first = capacity->utilisation.resources;
    if (first == NULL) {
        text_add(out, "nothing that is measured");
    } else {
        text_add(out, "%s", first->share < half_full ? "perhaps " : "");
        resource_words(first, out);
        text_add(out, ", %s%.0f%% busy", first->share < half_full ? "only " : "", 100 * first->share);
    }
}

static void add_point(const struct study *study, uint64_t point, struct text *out) {
    for (uint32_t i = 0; i < study->grid.axis_count; i++) {
        text_add(out, "%s%s=%s", i > 0 ? " " : "", study->grid.axes[i].path, grid_value(&study->grid, point, i));
    }
}

/* ---- One scenario ---- */

static void print_resources(const struct capacity *capacity) {
    struct table table = {.align = "lr"};
    table_cell(&table, "resource (seed %" PRIu64 ")", capacity->seed);
    table_cell(&table, "busy at %s", load_word(capacity, capacity->held).text);
    table_cell(&table, "full at about");
    table_end_row(&table);
    for (uint32_t i = 0; i < capacity->utilisation.count && i < MOST_SHOWN; i++) {
        const struct resource *resource = &capacity->utilisation.resources[i];
        struct text words = {0};
        resource_words(resource, &words);
        if (i == 0 || resource->share >= 0.005) {
            table_cell(&table, "%s", words.bytes);
            table_cell(&table, "%.0f%%", 100 * resource->share);
            /* What fills only near the limit, such as a hot row, cannot be estimated from half the load. */
            const bool is_known = capacity->full_at[i] * resource->share < 100 * capacity->held;
            table_cell(&table, "%s", is_known ? load_word(capacity, capacity->full_at[i]).text : "-");
            table_end_row(&table);
        }
        text_free(&words);
    }
    printf("\n");
    table_print(&table, 2, stdout);
}

static void print_one(const struct capacity *capacity) {
    const struct resource *resources = capacity->utilisation.resources;
    struct text out = {0};
    text_add(&out, "Capacity: ");
    add_capacity(capacity, &out);
    text_add(&out, "; the scenario has %s\n", load_word(capacity, capacity->own).text);
    if (capacity->failed > 0) {
        const struct phrase seed = phrase_of(" with seed %" PRIu64, capacity->seed);
        text_add(&out, "Fails at %s%s: %s\n", load_word(capacity, capacity->failed).text,
                 capacity->seed_count > 1 ? seed.text : "", capacity->failure.bytes);
    } else {
        text_add(&out, "A higher load would need too long a run. Do the systems have service times?\n");
    }
    if (capacity->outcome == CAPACITY_FOUND) {
        text_add(&out, "Fills first: ");
        add_fullest(capacity, &out);
        text_add(&out, "\n");
    }
    const double out_of_reach = 1000 * capacity->held;
    const bool has_next = capacity->next > 0 && capacity->full_at[capacity->next] < out_of_reach;
    if (capacity->outcome == CAPACITY_FOUND && has_next && resources[0].share >= half_full) {
        text_add(&out, "Fills next: ");
        resource_words(&resources[capacity->next], &out);
        text_add(&out, ", at about %s\n", load_word(capacity, capacity->full_at[capacity->next]).text);
    }
    for (uint32_t i = 1; i < capacity->utilisation.count; i++) {
        if (resources[i].share >= long_full && isinf(capacity->full_at[i]) && resources[i].kind != RESOURCE_SYNCS) {
            text_add(&out, "Full even at half that load, but no expectation notices: ");
            resource_words(&resources[i], &out);
            text_add(&out, "\n");
        }
    }
    fputs(out.bytes, stdout);
    text_free(&out);
    if (capacity->utilisation.count > 0) {
        print_resources(capacity);
    }
    if (capacity->utilisation.count > 0 && resources[0].share >= nearly_full && resources[0].kind != RESOURCE_SYNCS &&
        !capacity->counts_clients && capacity->brief == NULL) {
        printf("\nnote: a backlog may be growing at this load, so a longer run may find a lower capacity\n");
    }
}

/* ---- Several ---- */

static void print_points(const struct study *study) {
    struct table table = {.align = "l"};
    for (uint32_t i = 0; i < study->grid.axis_count; i++) {
        table_cell(&table, "%s", study->grid.axes[i].path);
    }
    const bool has_replicas = assumed_replicas(study->scenarios[0]) > 0;
    if (has_replicas) {
        table_cell(&table, "assumed n");
    }
    table_cell(&table, "capacity");
    table_cell(&table, "fills first");
    table_end_row(&table);
    for (uint64_t point = 0; point < study->done; point++) {
        const struct capacity *capacity = &study->capacities[point];
        struct text load = {0}, full = {0};
        for (uint32_t i = 0; i < study->grid.axis_count; i++) {
            table_cell(&table, "%s", grid_value(&study->grid, point, i));
        }
        if (has_replicas) {
            table_cell(&table, "%u", assumed_replicas(study->scenarios[point]));
        }
        add_capacity(capacity, &load);
        if (capacity->outcome == CAPACITY_NONE) {
            text_add(&full, "fails: %s", capacity->failure.bytes);
        } else {
            add_fullest(capacity, &full);
        }
        table_cell(&table, "%s", load.bytes);
        table_cell(&table, "%s", full.bytes);
        table_end_row(&table);
        text_free(&load);
        text_free(&full);
    }
    table_print(&table, 2, stdout);
}

static void print_answer(const struct study *study) {
    struct text out = {0};
    text_add(&out, "\n%s ", load_word(&study->capacities[0], study->wanted).text);
    if (study->grid.axis_count == 0) {
        text_add(&out, study->enough == 0 ? "is within the capacity" : "is not certainly within the capacity");
    } else if (study->enough < study->count) {
        text_add(&out, "needs ");
        add_point(study, study->enough, &out);
    } else {
        text_add(&out, "is not certainly within any of these capacities");
    }
    printf("%s\n", out.bytes);
    text_free(&out);
}

static void print_notes(const struct study *study) {
    sim_time start_up = 0;
    char time[48];
    for (uint64_t point = 0; point < study->done; point++) {
        start_up = study->capacities[point].start_up > start_up ? study->capacities[point].start_up : start_up;
    }
    if (!study->capacities[0].has_goals) {
        printf("\nnote: the scenario's \"expect\" sets no limit on latency or failures. So this is the highest load "
               "that the system\nkeeps up with, however slow its replies are\n");
    }
    if (study->grid.axis_count > 0 && machine_has_fitted_costs(study->scenarios[0])) {
        printf(
            "\nnote: these capacities use the middle estimate of processor costs. Without --vary, you get a range\n");
    }
    if (study->capacities[0].brief != NULL) {
        printf("\nnote: this limit comes from short runs, which can miss rare events such as snapshots. To use whole "
               "runs, add a\nlimit on a metric to \"expect\"\n");
    }
    if (design_has_cache(study->scenarios[0]->design)) {
        printf("\nnote: caches start empty; a warm one may carry more. To fill it first, begin with a phase of low "
               "load\n");
    }
    if (start_up > 0) {
        printf("\nnote: up to %s at the start do not count, while leaders are elected; \"warmup\" sets "
               "this time\n",
               units_print_duration(time, sizeof time, (double)start_up / 1e9));
    }
}

static void print_findings(const struct study *study) {
    for (uint64_t point = 0; point < study->done; point++) {
        const struct capacity *capacity = &study->capacities[point];
        if (study->findings[point] != NULL && study->findings[point]->count > 0) {
            struct text where = {0};
            text_add(&where, "%s", study->grid.axis_count > 0 ? " with " : "");
            add_point(study, point, &where);
            printf("\nFindings at %s%s\n", load_word(capacity, described_load(capacity)).text, where.bytes);
            report_finding_lines(study->findings[point], 2, stdout);
            text_free(&where);
        }
    }
}

static void print(const struct study *study) {
    printf("%s   ", study->designs.count > 1 ? study->scenarios[0]->path : study->scenarios[0]->title);
    if (study->seeds.first < last_used_seed(study)) {
        printf("seeds %" PRIu64 "-%" PRIu64 "\n\n", study->seeds.first, last_used_seed(study));
    } else {
        printf("seed %" PRIu64 "\n\n", study->seeds.first);
    }
    const struct scenario *scenario = study->scenarios[0];
    if (!scenario->machine.is_ideal) {
        const struct phrase machine = simulated_machine(scenario);
        printf("  machine  %s%s\n\n", machine.text, strchr(machine.text, '*') != NULL ? " (" SIMULATED_KEY ")" : "");
    }
    if (study->designs.count > 0) {
        design_capacities_print(&study->designs);
        printf("\n%s in detail%s\n", study->designs.count > 1 ? "The first design" : "The design",
               machine_has_fitted_costs(scenario) ? ", with the middle estimate of processor costs" : "");
    }
    if (study->grid.axis_count == 0) {
        print_one(&study->capacities[0]);
    } else {
        print_points(study);
    }
    print_findings(study);
    if (study->wanted > 0 && (study->enough < study->count || study->done == study->count)) {
        print_answer(study);
    }
    print_notes(study);
    report_guess_search(study->scenarios[deciding_point(study)], &study->guesses, study->line);
}

static void put_settings(const struct study *study, uint64_t point, const char *key, struct json_writer *json) {
    json_begin_object(json, key);
    for (uint32_t i = 0; i < study->grid.axis_count; i++) {
        json_put_string(json, study->grid.axes[i].path, grid_value(&study->grid, point, i));
    }
    json_end(json);
}

static void print_json(const struct study *study) {
    struct json_writer json = {.file = stdout};
    json_begin_object_lines(&json, NULL);
    json_put_string(&json, "title", study->scenarios[0]->title);
    json_put_seed(&json, "first_seed", study->seeds.first);
    json_put_seed(&json, "last_seed", last_used_seed(study));
    json_put_number(&json, "load", study->wanted > 0 ? study->wanted : (double)NAN);
    if (study->enough < study->count) {
        put_settings(study, study->enough, "enough", &json);
    } else {
        json_put_null(&json, "enough");
    }
    json_begin_array_lines(&json, "points");
    for (uint64_t point = 0; point < study->done; point++) {
        json_begin_object_lines(&json, NULL);
        put_settings(study, point, "settings", &json);
        capacity_put_json(&study->capacities[point], &json);
        if (study->findings[point] != NULL) {
            findings_put(study->findings[point], &json);
        }
        json_end(&json);
    }
    json_end(&json);
    design_capacities_put(&study->designs, &json);
    report_guess_search_json(study->scenarios[deciding_point(study)], &study->guesses, &json);
    json_end(&json);
}

/* ---- Guesses ---- */

/* A variant is worse if it fails at `lower`, and better if it holds at `higher`; 0: that is not asked. */
struct judging {
    const struct capacity *capacity;
    double lower, higher;
    struct text prefix; /* "With systems.web.nodes=3, the" or "The" */
};

static struct guess_verdict judge_variant(void *context, const struct scenario *variant, bool is_rough) {
    (void)is_rough;
    const struct judging *judging = context;
    const uint64_t seed = judging->capacity->seed;
    struct guess_verdict verdict = {.change = GUESS_SAME};
    struct text errors = {0};
    if (judging->lower > 0 && !capacity_holds(variant, built_in_models(), judging->lower, seed, &errors)) {
        verdict.change = GUESS_WORSE;
    } else if (judging->higher > 0 && capacity_holds(variant, built_in_models(), judging->higher, seed, &errors)) {
        verdict.change = GUESS_BETTER;
    }
    bool is_worse = verdict.change == GUESS_WORSE;
    snprintf(verdict.words, sizeof verdict.words, "%.160s capacity is %s %s", judging->prefix.bytes,
             is_worse ? "below" : "at least",
             load_word(judging->capacity, is_worse ? judging->lower : judging->higher).text);
    verdict.change = errors.length > 0 ? GUESS_NOT_JUDGED : verdict.change;
    text_free(&errors);
    return verdict;
}

/* The question is whether the wanted load holds. Without one, or if it is too near the capacity for one seed to tell,
 * the question is whether the capacity changes notably. */
static void try_guesses(struct study *study) {
    const struct scenario *scenario = study->scenarios[deciding_point(study)];
    const struct capacity *capacity = &study->capacities[deciding_point(study)];
    const struct load_dial dial = load_dial_of(scenario);
    struct judging judging = {.capacity = capacity};
    if (study->wanted > 0 && study->wanted <= capacity->held) {
        judging.lower = study->wanted;
    } else if (study->wanted > 0 && capacity->failed > 0 && study->wanted >= capacity->failed) {
        judging.higher = study->wanted;
    } else {
        judging.lower = capacity->held > 0 ? load_dial_round(&dial, capacity->held * (1 - notable_change)) : 0;
        judging.higher = capacity->failed > 0 ? load_dial_round(&dial, capacity->failed * (1 + notable_change)) : 0;
    }
    text_add(&judging.prefix, "%s", study->grid.axis_count > 0 ? "With " : "The");
    add_point(study, deciding_point(study), &judging.prefix);
    text_add(&judging.prefix, "%s", study->grid.axis_count > 0 ? ", the" : "");
    study->guesses = guess_search_run(scenario, &(struct guess_judge){judge_variant, &judging, false});
    text_free(&judging.prefix);
}

/* ---- The command ---- */

/* Reads all points first, so that a mistake in the last one does not come after minutes of work. */
static enum exit_status read_points(struct study *study) {
    const struct option_list axes = option_list(study->line, "--vary");
    struct text error = {0};
    bool is_good = true;
    for (uint32_t i = 0; i < axes.count && is_good; i++) {
        is_good = grid_add(&study->grid, axes.items[i], &error);
    }
    if (is_good && grid_point_count(&study->grid) > MOST_POINTS) {
        text_add(&error, "found %" PRIu64 " points; expected at most %d", grid_point_count(&study->grid), MOST_POINTS);
    }
    if (error.length > 0) {
        usage_error(study->line->command, "--vary: %.*s", (int)strcspn(error.bytes, "\n"), error.bytes);
        text_free(&error);
        return EXIT_INPUT;
    }
    study->enough = study->count = grid_point_count(&study->grid);
    study->scenarios = (struct scenario **)memory_new((size_t)study->count, sizeof(struct scenario *));
    study->capacities = memory_new((size_t)study->count, sizeof *study->capacities);
    study->findings = (struct findings **)memory_new((size_t)study->count, sizeof(struct findings *));
    const struct option_list given = option_list(study->line, "--set");
    struct varied_replicas varied = {0};
    for (uint64_t point = 0; point < study->count && is_good; point++) {
        const char **sets = grid_sets(&study->grid, point, given.items, given.count);
        const struct scenario_options reading = {
            .models = built_in_models(), .sets = sets, .set_count = given.count + study->grid.axis_count};
        study->scenarios[point] = single_read(study->line->operands[0], &reading);
        is_good =
            study->scenarios[point] != NULL && !single_refuses_cases(study->line->command, study->scenarios[point]);
        grid_free_sets(&study->grid, sets, given.count);
        if (is_good) {
            varied_replicas_add(&varied, study->scenarios[point]);
        }
    }
    varied_replicas_finish(&varied);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status read_wanted(struct study *study) {
    const struct load_dial dial = load_dial_of(study->scenarios[0]);
    const char *text = option_text(study->line, "--load"), *command = study->line->command;
    char error[160];
    uint64_t clients = 0;
    if (text == NULL) {
        study->wanted = study->grid.axis_count > 0 ? dial.own : 0;
    } else if (!dial.counts_clients) {
        if (!units_read_rate(text, &study->wanted, error, sizeof error)) {
            return usage_error(command, "--load: %s", error);
        }
    } else if (!option_read_number(command, "--load (the number of clients)", text, &clients)) {
        return EXIT_INPUT;
    } else if (clients == 0) {
        return usage_error(command, "--load: found 0; expected at least 1 client");
    } else {
        study->wanted = (double)clients;
    }
    return EXIT_HELD;
}

static bool show_progress(void *context, uint64_t seed, const char *load) {
    const struct study *study = context;
    progress_print("%" PRIu64 " of %" PRIu64 ": seed %" PRIu64 " at %s", study->done + 1, study->count, seed, load);
    return true;
}

static struct capacity_options options_of(const struct study *study) {
    return (struct capacity_options){.models = built_in_models(),
                                     .workers = options_workers(study->line),
                                     .first_seed = study->seeds.first,
                                     .may_stop_early = !option_given(study->line, "--seeds"),
                                     .seed_count = (uint32_t)(study->seeds.last - study->seeds.first + 1)};
}

static void find_findings(struct study *study) {
    struct run_report *report = memory_new(1, sizeof *report);
    struct text errors = {0}; /* the search has read the same scenarios, so only a signal can be one */
    for (uint64_t point = 0; point < study->done && errors.length == 0; point++) {
        const struct capacity *capacity = &study->capacities[point];
        const struct scenario *tried = capacity->brief != NULL ? capacity->brief : study->scenarios[point];
        if (capacity->findings != NULL && described_load(capacity) == capacity->held) {
            study->findings[point] = findings_copy(capacity->findings);
        } else if (capacity_report(tried, built_in_models(), described_load(capacity), capacity->seed, report,
                                   &errors)) {
            study->findings[point] = findings_copy(&report->findings);
        }
    }
    text_free(&errors);
    free(report);
}

/* People should know this before they wait. */
static void tell_what_comes(const struct study *study) {
    const struct scenario *scenario = study->scenarios[0];
    if (!capacity_has_costs(scenario)) {
        struct text command = {0};
        options_write(study->line, NULL, &command);
        fprintf(stderr,
                "note: processors and ports take no time in this file, so its capacity says little. To give them "
                "costs:\n  %s --set machine=typical\n\n",
                command.bytes);
        text_free(&command);
    } else if (machine_has_fitted_costs(scenario) && capacity_needs_whole_runs(scenario)) {
        fprintf(stderr,
                "note: faults, bounds and changing loads need whole runs, which can take minutes for each design%s\n\n",
                scenario->fault_count > 0 ? ".\nTo leave out the faults, add --set faults=null" : "");
    }
}

static enum exit_status search(struct study *study) {
    tell_what_comes(study);
    if (study->grid.axis_count == 0) {
        capacity_tell_feed_estimates(study->line, study->scenarios[0], study->seeds.first);
    }
    struct capacity_options options = options_of(study);
    options.progress = show_progress;
    options.context = study;
    bool stops_early = option_given(study->line, "--load"), is_good = true, has_any = false;
    struct text errors = {0};
    study->last_seed = study->seeds.last;
    for (; study->done < study->count && is_good && !(stops_early && study->enough < study->count); study->done++) {
        struct capacity *capacity = &study->capacities[study->done];
        is_good = capacity_find(study->scenarios[study->done], &options, capacity, &errors);
        if (!is_good && (study->done > 0 || capacity->seed_count == 0)) {
            break; /* all points of a table have the same seeds */
        }
        if (!is_good) {
            study->last_seed = study->seeds.first + capacity->seed_count - 1;
        }
        has_any = has_any || capacity->outcome != CAPACITY_NONE;
        if (study->wanted > 0 && study->enough == study->count && capacity_is_enough(capacity, study->wanted)) {
            study->enough = study->done;
        }
    }
    is_good = is_good || stop_signal() != 0;
    progress_clear();
    fprintf(stderr, "%s", is_good ? "" : errors.bytes);
    text_free(&errors);
    if (!is_good && study->done < study->count && study->capacities[study->done].lacks_load) {
        study->done = 0;
        return EXIT_INCONCLUSIVE;
    }
    return !is_good ? EXIT_INPUT : (stops_early ? study->enough < study->count : has_any) ? EXIT_HELD : EXIT_BROKE;
}

/* The values of the only axis, from this point on. */
static void tell_remaining_values(const struct study *study) {
    struct text axis = {0}, word = {0};
    text_add(&axis, "%s", study->grid.axes[0].path);
    for (uint64_t point = study->done; point < study->count; point++) {
        text_add(&axis, "%s%s", point == study->done ? "=" : ",", grid_value(&study->grid, point, 0));
    }
    shell_word(&word, axis.bytes);
    stopped_go_on("--vary", "%s", word.bytes);
    text_free(&axis);
    text_free(&word);
}

static void tell_first_loads(const struct study *study) {
    const struct capacity *capacity = &study->capacities[0];
    struct text known = {0};
    text_add(&known, "stopped before the first seed had a result");
    if (capacity->held > 0) {
        text_add(&known, "; %s holds", load_word(capacity, capacity->held).text);
    }
    if (capacity->failed > 0) {
        text_add(&known, "; %s fails", load_word(capacity, capacity->failed).text);
    }
    stopped_tell("%s. A shorter \"duration\" takes less time", known.bytes);
    if (study->seeds.first < study->seeds.last) {
        stopped_begin_again("--seeds", "%" PRIu64, study->seeds.first);
    }
    text_free(&known);
}

static void tell_stop(const struct study *study, bool was_searching) {
    const struct seed_range seeds = study->seeds;
    if (!was_searching) {
        stopped_tell("stopped after the capacity was found, before all guesses and designs were tried");
        stopped_begin_again("--seeds", "%" PRIu64, seeds.first);
    } else if (study->done == 0) {
        tell_first_loads(study);
    } else if (study->last_seed < seeds.last || study->done == study->count) {
        stopped_tell("stopped after %" PRIu64 " of %" PRIu64 " seeds", study->last_seed - seeds.first + 1,
                     seeds.last - seeds.first + 1);
        stopped_begin_again("--seeds", "%" PRIu64 "-%" PRIu64, seeds.first, study->last_seed);
    } else {
        stopped_tell("stopped after %" PRIu64 " of %" PRIu64 " points", study->done, study->count);
        if (study->grid.axis_count == 1) {
            tell_remaining_values(study);
        } else {
            stopped_begin_again("--seeds", "%" PRIu64, seeds.first);
        }
    }
}

static enum exit_status run_capacity(const struct invocation *line) {
    struct study study = {.line = line, .seeds = option_seeds(line, "--seeds")};
    enum exit_status status = pictures_check(line);
    status = status == EXIT_HELD ? read_points(&study) : status;
    status = status == EXIT_HELD ? read_wanted(&study) : status;
    stop_watch();
    status = status == EXIT_HELD ? search(&study) : status;
    const bool was_searching = stop_signal() != 0;
    if (status != EXIT_INPUT && !was_searching && study.done > 0) {
        find_findings(&study);
        try_guesses(&study);
        if (study.grid.axis_count == 0) {
            const struct capacity_options options = options_of(&study);
            design_capacities_find(line, study.scenarios[0], &study.capacities[0], &options, &study.designs);
        }
    }
    const int stopped = stop_end();
    if (status != EXIT_INPUT && study.done > 0) {
        bool doubts = guess_search_doubts(study.scenarios[deciding_point(&study)], &study.guesses);
        status = status == EXIT_HELD && option_given(line, "--load") && doubts ? EXIT_INCONCLUSIVE : status;
        (option_given(line, "--json") ? print_json : print)(&study);
    }
    if (status != EXIT_INPUT && stopped != 0) {
        tell_stop(&study, was_searching);
    }
    if (status != EXIT_INPUT && stopped == 0 && study.done > 0 && pictures_are_wanted(line)) {
        const struct found_capacities found = {&study.grid, study.scenarios, study.capacities, study.done,
                                               &study.designs};
        fflush(stdout);
        status = exit_worse(status, capacity_write_pictures(line, &found));
    }
    for (uint64_t point = 0; point < study.count; point++) {
        free(study.findings[point]);
        capacity_free(&study.capacities[point]);
        scenario_free(study.scenarios[point]);
    }
    design_capacities_free(&study.designs);
    guess_search_free(&study.guesses);
    free(study.capacities);
    free((void *)study.findings);
    free((void *)study.scenarios);
    grid_free(&study.grid);
    stop_as(stopped);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SEEDS, .most = CAPACITY_MOST_SEEDS, .usual = "1-20",
     .help = "the seeds that have to carry the load; of 39 or more, one in 20 may fail"},
    ROWS_MANY_RUNS,
    {.name = "--vary",
     .type = OPTION_TEXT,
     .value = "PATH=VALUES",
     .repeats = true,
     .help = "find the capacity for each of these values, the cheapest first: a,b,c or 1..8"},
    {.name = "--load",
     .type = OPTION_TEXT,
     .value = "RATE",
     .help = "the required load: 5000/s, or a number of closed-loop clients. --vary stops at the first value that "
             "carries it",
     .otherwise = "with --vary, the scenario's own load, without stopping"},
    {ROW_RESULT("--png", result_png),
     .help = "draw latency and failures against the load, or a bar for each design or value"},
    {ROW_RESULT("--svg", result_svg), .help = "the same as SVG"},
    {ROW_RESULT("--pdf", result_pdf), .help = "the same as PDF"},
    {ROW_REPLACE},
    {.name = "--dark", .needs = "--png --svg --pdf", .help = "use a dark background"},
    {0},
};

const struct command command_capacity = {
    .name = "capacity",
    .group = COMMANDS_COMPARE,
    .arguments = "SCENARIO [options]",
    .summary = "find the highest load that a design takes, and what is full then",
    .about = "Finds the highest load at which the expectations hold and no backlog grows, in\n"
             "19 of 20 seeds. It names the bottleneck, such as cores, a pool or a disk, and\n"
             "the next one. All workloads are scaled by the same factor, and the faults stay\n"
             "as they are. Each design gets its own capacity.\n"
             "\n"
             "A scenario can mark uncertain values as guesses, each with a range. The command\n"
             "says which guesses change the capacity by 10%, or decide whether --load holds.\n",
    .notes = "Exit status:\n"
             "  1  the system carries no load, or less than --load\n"
             "  3  a guessed value decides whether it carries --load, or the clients send no\n"
             "     request after the warm-up\n"
             "\n"
             "examples:\n"
             "  spacelike capacity docs/samples/capacity.json\n"
             "  spacelike capacity docs/samples/capacity.json --load 600/s \\\n"
             "      --vary systems.web.nodes=1..8\n",
    .short_help = {.options = "--seeds --set --design --vary --load --jobs --json --png"},
    .operands = {ONE_SCENARIO},
    .options = rows,
    .run = run_capacity,
    .takes_plugins = true,
};
