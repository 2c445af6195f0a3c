/* spacelike hunt: tries random faults from random seeds until something breaks. */
#include "sim/command/hunt/hunt.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/command/base/command.h"
#include "sim/command/base/decisions_format.h"
#include "sim/command/base/github.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/hunt/as_written.h"
#include "sim/command/hunt/assumed.h"
#include "sim/command/hunt/fixed.h"
#include "sim/command/hunt/hunt_findings.h"
#include "sim/command/hunt/hunt_github.h"
#include "sim/command/hunt/hunt_page.h"
#include "sim/command/hunt/hunt_print.h"
#include "sim/command/hunt/unjudged.h"
#include "sim/command/report/report_findings.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/judge/findings/detectors.h"
#include "sim/judge/findings/levels.h"
#include "sim/report/summary/summary.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/script/script.h"
#include "sim/search/hunt/goal.h"
#include "sim/search/hunt/hunt.h"
#include "sim/search/trial/additions.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

struct arguments {
    const char *duration, *seeds, *out, *report, *fixed;
    struct text again; /* the command as it was given */
    const char **sets, **expects;
    uint32_t set_count, expect_count;
    bool beyond, goals, json, player, verbose;
    struct hunt_outcome *outcome; /* in a job, it takes the place of the report; otherwise NULL */
    const struct findings *known; /* as in struct hunt_order */
};

/* A job has the error in its own report, before all else that the hunt says. */
static void tell_error(const struct arguments *arguments, const char *lines) {
    if (arguments->outcome != NULL) {
        text_add(&arguments->outcome->lines, "%s", lines);
    } else {
        fflush(stdout);
        fprintf(stderr, "spacelike hunt: %s", lines);
    }
}

/* ---- Progress ---- */

static bool show_progress(void *context, const struct hunt_progress *hunt) {
    (void)context;
    if (!progress_is_due()) {
        return true;
    }
    char events[32], failures[96] = "";
    units_print_count(events, sizeof events, (double)hunt->events / hunt->wall_s);
    if (hunt->failed + hunt->inconclusive > 0) {
        snprintf(failures, sizeof failures, ", %" PRIu64 " failed in %u ways, %" PRIu64 " inconclusive", hunt->failed,
                 hunt->findings, hunt->inconclusive);
    }
    progress_print("%" PRIu64 " runs%s; %.3g runs, %.3g simulated seconds and %s events per second", hunt->runs,
                   failures, (double)hunt->runs / hunt->wall_s, hunt->simulated_s / hunt->wall_s, events);
    return true;
}

/* A run of programs takes seconds, and their hunt takes long. So a file or the log of a CI job gets a line at times. */
static bool log_progress(void *context, const struct hunt_progress *hunt) {
    enum { EVERY_S = 30 };
    double *shown_at = context;
    if (hunt->wall_s - *shown_at >= EVERY_S) {
        *shown_at = hunt->wall_s;
        fprintf(stderr, "after %.0f s: %" PRIu64 " runs, %" PRIu64 " failed, %" PRIu64 " inconclusive\n", hunt->wall_s,
                hunt->runs, hunt->failed, hunt->inconclusive);
    }
    return true;
}

/* ---- Saving ---- */

static void add_safe(struct text *out, const char *name) {
    for (; *name != '\0'; name++) {
        bool is_good = (*name >= 'a' && *name <= 'z') || (*name >= 'A' && *name <= 'Z') ||
                       (*name >= '0' && *name <= '9') || *name == '.' || *name == '_';
        char c = is_good ? *name : '-';
        text_add_bytes(out, &c, 1);
    }
}

/* "hunt-raft-bug-R01", "hunt-leader-crash" */
static void default_folder(const char *operand, const struct arguments *arguments, struct text *out) {
    const char *base = strrchr(operand, '/') != NULL ? strrchr(operand, '/') + 1 : operand;
    char name[128];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(base, "."), base);
    text_add(out, "hunt-");
    add_safe(out, name);
    for (uint32_t i = 0; i < arguments->set_count; i++) {
        text_add(out, "-");
        add_safe(out, arguments->sets[i]);
    }
}

static void path_of(const char *folder, const struct hunt_finding *finding, struct text *out) {
    static const char goal[] = "expected ";
    char check[64];
    text_add(out, "%s/", folder);
    fingerprint_check_name(&finding->trial.fingerprint, check, sizeof check);
    if (strncmp(check, goal, strlen(goal)) == 0) { /* keep the goal's first word: "write.availability" */
        memmove(check, check + strlen(goal), strlen(check + strlen(goal)) + 1);
        check[strcspn(check, " ")] = '\0';
    }
    add_safe(out, check);
    text_add(out, "-%" PRIu64 "%s", finding->seed, finding->is_walk ? SCRIPT_ENDING : ".json");
}

static bool save(const struct hunt_options *options, const struct hunt_finding *finding, const char *folder,
                 struct text *path, struct text *error) {
    struct text scenario = {0}, decisions = {0}, usual = {0};
    char check[64], name[128], record[128];
    hunt_scenario(options, finding, &scenario);
    path_of(folder, finding, &usual);
    /* never overwrite an earlier finding, or one that the user has edited */
    output_unused_path(usual.bytes, &scenario, path);
    snprintf(name, sizeof name, "%s", strrchr(path->bytes, '/') + 1);
    snprintf(record, sizeof record, "%.*s.decisions", (int)strlen(name) - 5, name);
    fingerprint_check_name(&finding->trial.fingerprint, check, sizeof check);
    struct output_file files[] = {{name, scenario}, {record, {0}}};
    bool has_decisions = !finding->is_walk && strcmp(check, "crash") != 0 &&
                         decisions_of_text(scenario.bytes, scenario.length, options->swarm->models,
                                           &finding->trial.fingerprint, &decisions);
    if (has_decisions) {
        decisions_add_format(&decisions);
    }
    files[1].content = decisions;
    bool is_saved = outputs_write_results(folder, files, has_decisions ? 2 : 1, error);
    text_free(&scenario);
    text_free(&decisions);
    text_free(&usual);
    return is_saved;
}

/* The findings that were saved while the hunt went on, so that they survive if it is killed. */
struct saving {
    const struct hunt_options *options;
    const char *folder;
    uint64_t seeds[HUNT_MOST_FINDINGS];
    struct text paths[HUNT_MOST_FINDINGS];
    uint32_t count;
};

static void save_at_once(void *context, const struct hunt_finding *finding) {
    struct saving *saving = context;
    struct text *path = &saving->paths[saving->count], error = {0};
    if (stop_signal() == 0 && save(saving->options, finding, saving->folder, path, &error)) {
        progress_clear();
        fprintf(stderr, "seed %" PRIu64 " fails; saved as %s\n", finding->seed, path->bytes);
        saving->seeds[saving->count++] = finding->seed;
    } else {
        text_free(path); /* the end of the hunt tries again */
    }
    text_free(&error);
}

static bool save_unless_saved(const struct saving *saving, const struct hunt_finding *finding, struct text *path,
                              struct text *error) {
    for (uint32_t i = 0; i < saving->count; i++) {
        if (saving->seeds[i] == finding->seed) {
            text_add(path, "%s", saving->paths[i].bytes);
            return true;
        }
    }
    return save(saving->options, finding, saving->folder, path, error);
}

/* ---- Hunts of programs ---- */

static void save_seed(const struct hunt_options *options, uint64_t seed, const char *folder, const char *name,
                      FILE *say_to) {
    struct text errors = {0}, text = {0}, usual = {0}, path = {0};
    struct scenario *drawn = swarm_draw(options->swarm, seed, &errors);
    text_add(&text, "%s", drawn != NULL ? drawn->resolved : "");
    text_add(&usual, "%s/%s-%" PRIu64 ".json", folder, name, seed);
    output_unused_path(usual.bytes, &text, &path);
    if (drawn != NULL && output_write(folder, &(struct output_file){strrchr(path.bytes, '/') + 1, text}, 1, &errors)) {
        fprintf(say_to, "  seed %" PRIu64 " is saved as %s\n", seed, path.bytes);
    } else if (drawn != NULL) {
        fprintf(stderr, "spacelike hunt: %s", errors.bytes);
    }
    scenario_free(drawn);
    text_free(&errors);
    text_free(&text);
    text_free(&usual);
    text_free(&path);
}

/* A run of programs is slow and says more than a model's, so such a seed is worth a look. */
static void save_doubts(const struct hunt_options *options, const struct hunt_result *result, const char *folder,
                        FILE *say_to) {
    enum { MOST_SAVED = 5 };
    const bool has_programs = options->given != NULL && scenario_has_programs(options->given);
    for (uint32_t i = 0; has_programs && i < result->doubt_count && i < MOST_SAVED; i++) {
        save_seed(options, result->doubts[i].seed, folder, "inconclusive", say_to);
    }
    for (uint32_t i = 0; i < result->hidden_count; i++) {
        save_seed(options, result->hidden[i].seed, folder, "hidden-exit", say_to);
    }
}

/* If the hunt has stopped at this finding, a few more seeds show whether nearly any fault makes the test fail. */
static bool fails_under_any_fault(const struct hunt_options *options, const struct hunt_result *result,
                                  const struct hunt_finding *finding) {
    enum { ENOUGH = 5 };
    uint64_t runs = result->totals.runs, failures = finding->seeds;
    for (uint64_t seed = options->seed_first + runs; runs < ENOUGH && runs - failures <= 1 && stop_signal() == 0;
         seed++) {
        struct text errors = {0};
        struct scenario *drawn = swarm_draw(options->swarm, seed, &errors);
        const struct trial trial = drawn != NULL ? trial_of_scenario(drawn, false) : (struct trial){0};
        failures += fingerprint_is_same(&trial.fingerprint, &finding->trial.fingerprint);
        runs++;
        scenario_free(drawn);
        text_free(&errors);
    }
    return runs >= ENOUGH && failures * 5 >= runs * 4;
}

static void doubt_test(const struct hunt_options *options, const struct hunt_result *result,
                       const struct hunt_finding *finding) {
    if (finding->trial.is_of_load_test && fails_under_any_fault(options, result, finding)) {
        printf(
            "\nThis test fails under nearly any fault. If it is a load generator whose own checks expect no faults,\n"
            "give it the parameter \"verdict\": false, and judge the result with a test whose \"when\" is \"end\".\n");
    }
}

/* ---- Reporting findings ---- */

/* The command that runs the scenario as it is written. */
static void tell_replay(const struct scenario *scenario, const struct arguments *arguments) {
    struct text replay = {0};
    summary_replay(scenario, arguments->sets, arguments->set_count, &(struct run_options){0}, &replay);
    report_next(replay.bytes, stdout);
    text_free(&replay);
}

static bool is_known(const struct findings *known, enum finding_kind kind, const char *subject) {
    for (uint32_t i = 0; known != NULL && i < known->count; i++) {
        const struct run_finding *it = &known->items[i];
        if (it->fact.level == FINDING_FAILURE && it->fact.kind == kind && strcmp(it->subject.text, subject) == 0) {
            return true;
        }
    }
    return false;
}

static void drop_known(const struct findings *known, struct findings *written) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < written->count; i++) {
        if (!is_known(known, written->items[i].fact.kind, written->items[i].subject.text)) {
            written->items[kept++] = written->items[i];
        }
    }
    written->count = kept;
}

static bool finds_only_known(const struct findings *known, const struct hunt_result *result) {
    for (uint32_t i = 0; i < result->finding_count; i++) {
        char check[64] = "";
        fingerprint_check_name(&result->findings[i].trial.fingerprint, check, sizeof check);
        if (!is_known(known, FINDING_VIOLATED, check)) {
            return false;
        }
    }
    return result->finding_count > 0;
}

static void fill_outcome(const struct hunt_options *options, const struct hunt_result *result, char *const *paths,
                         const struct findings *written, const struct arguments *arguments) {
    struct hunt_outcome *outcome = arguments->outcome;
    outcome->runs = result->totals.runs;
    const bool has_more = outcome->lines.length > 0 || findings_count(written, FINDING_FAILURE) > 0;
    outcome->has_told_github = result->finding_count > 0 && !has_more;
    outcome->is_known = finds_only_known(arguments->known, result) && !has_more;
    if (options->given != NULL && !scenario_has_programs(options->given)) {
        outcome->assumed = assumed_words(options);
    }
    for (uint32_t i = 0; i < written->count; i++) {
        if (written->items[i].fact.level == FINDING_FAILURE) {
            text_add(&outcome->lines, "%s: %s\nreplay: ", finding_kinds[written->items[i].fact.kind].name,
                     finding_words(&written->items[i]).text);
            single_replay(options->given, arguments->sets, arguments->set_count, &(struct run_options){0},
                          &outcome->lines);
            text_add(&outcome->lines, "\n");
        }
    }
    for (uint32_t i = 0; i < result->finding_count; i++) {
        hunt_describe_finding(options, &result->findings[i], paths[i], &outcome->lines);
    }
    if (outcome->lines.length == 0 && hunt_lack(result) != NULL) {
        text_add(&outcome->lines, "%s\n", hunt_lack(result));
    }
}

static enum exit_status report(const struct hunt_options *options, const struct hunt_result *result,
                               const struct saving *saving, const char *operand, const struct arguments *arguments,
                               const struct findings *written) {
    const bool json = arguments->json, prints = !json && arguments->outcome == NULL;
    char *paths[HUNT_MOST_FINDINGS] = {NULL};
    struct text errors = {0};
    bool is_open = hunt_lack(result) != NULL || hunt_has_open_goal(result) || !proof_is_complete(options, result) ||
                   unjudged_lacks_probes(options, result) || unjudged_has_open_check(options, result);
    enum exit_status status = result->finding_count > 0 ? EXIT_BROKE : is_open ? EXIT_INCONCLUSIVE : EXIT_HELD;
    if (findings_count(written, FINDING_FAILURE) > 0) {
        status = EXIT_BROKE;
    }
    struct findings *findings = memory_new(1, sizeof *findings);
    hunt_findings(options, result, status == EXIT_HELD && result->totals.failed == 0 && hunt_clean(result) > 0,
                  findings);
    if (status == EXIT_HELD && hunt_findings_miss_guarantee(options, result)) {
        status = EXIT_INCONCLUSIVE;
    }
    for (uint32_t i = 0; i < written->count; i++) {
        findings_pool_one(findings, &written->items[i]);
    }
    if (prints) {
        hunt_tell(options, result, arguments->verbose);
    }
    save_doubts(options, result, saving->folder, prints ? stdout : stderr);
    if (prints && options->clean > 0 && result->finding_count == 0) {
        proof_tell(options, result);
    }
    for (uint32_t i = 0; i < result->finding_count; i++) {
        struct text path = {0};
        if (!save_unless_saved(saving, &result->findings[i], &path, &errors)) {
            status = exit_worse(status, EXIT_INPUT);
        }
        paths[i] = path.bytes;
        if (prints) {
            hunt_tell_finding(options, &result->findings[i], path.bytes, arguments->verbose);
            doubt_test(options, result, &result->findings[i]);
        }
    }
    if (arguments->outcome == NULL && json) {
        hunt_tell_json(options, result, paths, findings);
    }
    if (github_is_here() && result->finding_count > 0 && !finds_only_known(arguments->known, result)) {
        hunt_tell_github(options, result, operand, paths, json);
    }
    if (arguments->report != NULL && status != EXIT_INPUT) {
        struct hunt_page page = {.operand = operand,
                                 .scenarios = paths,
                                 .again = arguments->again.bytes,
                                 .path = arguments->report,
                                 .has_player = arguments->player,
                                 .say_to = prints ? stdout : stderr,
                                 .errors = &errors};
        status = exit_worse(status, hunt_page_write(&page, options, result));
    }
    if (errors.length > 0) {
        tell_error(arguments, errors.bytes);
    }
    text_free(&errors);
    if (arguments->outcome != NULL) {
        fill_outcome(options, result, paths, written, arguments);
    }
    if (prints) {
        const uint64_t runs = result->totals.runs;
        report_findings(findings, findings_find(written, FINDING_VIOLATED) == NULL, stdout);
        printf("\n");
        if (written->count > 0) {
            tell_replay(options->given, arguments);
        }
        report_last_status(status, last_line_of(findings, NULL),
                           phrase_of(" · %s run%s", phrase_count((double)runs).text, runs == 1 ? "" : "s").text,
                           stdout);
    }
    free(findings);
    for (uint32_t i = 0; i < result->finding_count; i++) {
        free(paths[i]);
    }
    return status;
}

/* ---- Reading the goals ---- */

/* Errors in a goal refer to a generated scenario, so their line and column are left out. */
static void complain(const char *errors) {
    static const char place[] = ": expect.";
    const char *goal = strstr(errors, place), *what = goal != NULL ? strstr(goal + strlen(place), ": ") : NULL;
    if (what != NULL) {
        fprintf(stderr, "spacelike hunt: --expect%.*s\n", (int)strcspn(what, "\n"), what);
    } else {
        fprintf(stderr, "%s", errors);
    }
}

static enum exit_status plan_proof(const struct arguments *arguments, const struct swarm_options *swarm,
                                   struct hunt_options *options) {
    const struct proof_order order = {.command = "hunt",
                                      .found = arguments->fixed,
                                      .model = swarm->model,
                                      .sets = arguments->sets,
                                      .set_count = arguments->set_count,
                                      .tells = !arguments->json};
    enum exit_status status = proof_plan(&order, &options->clean);
    options->seed_last = options->clean;
    return status;
}

/* Chooses the folder for findings. Prints a message and returns false if it is not writable. */
static bool choose_folder(const char *operand, const struct arguments *arguments, struct text *folder) {
    struct text error = {0};
    if (arguments->out != NULL) {
        text_add(folder, "%s", arguments->out);
        return true; /* options_read has already checked the folder */
    }
    default_folder(operand, arguments, folder);
    bool is_good = output_check_folder(folder->bytes, &error);
    if (!is_good) {
        tell_error(arguments, error.bytes);
    }
    text_free(&error);
    return is_good;
}

/* Prints the command for the remaining seeds. If an option is given twice, the last one counts. */
static void tell_rest(const struct arguments *arguments, const struct hunt_options *options, uint64_t next) {
    stopped_tell("stopped before seed %" PRIu64, next);
    if (arguments->fixed == NULL && next <= options->seed_last) {
        bool has_end = arguments->duration != NULL || arguments->seeds != NULL;
        stopped_go_on("--seeds", "%" PRIu64 "-%" PRIu64 "%s", next, options->seed_last, has_end ? "" : " --for 5min");
    }
}

static enum exit_status hunt(const char *operand, const struct arguments *arguments, const struct hunt_options *asked,
                             const struct swarm_options *swarm) {
    struct text errors = {0}, folder = {0};
    struct scenario *first = swarm_draw(swarm, asked->seed_first, &errors);
    if (first == NULL) {
        complain(errors.bytes != NULL ? errors.bytes : "cannot generate a scenario\n");
        text_free(&errors);
        return EXIT_INPUT;
    }
    scenario_free(first);
    text_free(&errors);
    struct hunt_options options = *asked;
    enum exit_status status = arguments->fixed != NULL ? plan_proof(arguments, swarm, &options) : EXIT_HELD;
    if (status != EXIT_HELD || !choose_folder(operand, arguments, &folder)) {
        text_free(&folder);
        return status != EXIT_HELD ? status : EXIT_INPUT;
    }
    struct hunt_result *result = memory_new(1, sizeof *result);
    double shown_at = 0;
    struct saving saving = {.options = &options, .folder = folder.bytes};
    options.swarm = swarm;
    options.found = save_at_once;
    options.found_context = &saving;
    const bool has_programs = options.given != NULL && scenario_has_programs(options.given);
    options.progress = is_terminal(stderr) ? show_progress : has_programs ? log_progress : NULL;
    options.progress_context = &shown_at;
    struct findings *written = memory_new(1, sizeof *written);
    stop_watch();
    if (options.given != NULL) {
        as_written_find(options.given, arguments->goals, written);
        drop_known(arguments->known, written);
    }
    hunt_run(&options, result);
    int stopped = stop_end();
    progress_clear();
    if (result->bad_setup[0] != '\0' && result->finding_count == 0) {
        tell_error(arguments, phrase_of("%.398s\n", result->bad_setup).text);
        status = EXIT_INPUT;
    } else {
        status = report(&options, result, &saving, operand, arguments, written);
    }
    free(written);
    stopped = arguments->outcome != NULL ? 0 : stopped; /* a job has results to write first */
    if (stopped != 0) {
        tell_rest(arguments, &options, result->next_seed);
    }
    for (uint32_t i = 0; i < saving.count; i++) {
        text_free(&saving.paths[i]);
    }
    text_free(&folder);
    free(result->doubts);
    assertion_tally_free(&result->assertions);
    free(result);
    stop_as(stopped);
    return status;
}

/* Reads the goals of --expect and --goals. On failure, prints a message and returns false. */
static bool read_goals(const struct arguments *arguments, const struct scenario *scenario, cJSON *goals) {
    for (uint32_t i = 0; i < arguments->expect_count; i++) {
        struct text error = {0};
        cJSON *goal = goal_read(arguments->expects[i], &error);
        const char *wrong =
            goal == NULL ? error.bytes
            : cJSON_HasObjectItem(goal, "fault")
                ? "a hunt generates its own faults; expected a metric, a label, a check or \"sometimes\""
            : cJSON_HasObjectItem(goal, "seeds") ? "a hunt judges each seed separately; expected no \"seeds\""
                                                 : NULL;
        if (wrong != NULL) {
            usage_error("hunt", "--expect %s: %s", arguments->expects[i], wrong);
            text_free(&error);
            cJSON_Delete(goal);
            return false;
        }
        cJSON_AddItemToArray(goals, goal);
    }
    uint32_t left_out = scenario != NULL && arguments->goals ? goal_take(scenario->resolved, goals) : 0;
    if (left_out > 0) {
        fprintf(stderr,
                "spacelike hunt: skipping %u expectations that depend on the scenario's own faults, times or seeds, "
                "which a hunt replaces\n",
                left_out);
    }
    if (arguments->goals && cJSON_GetArraySize(goals) == 0) {
        usage_error("hunt", "--goals: the scenario has no expectations of metrics or labels that other faults could "
                            "break; add some with --expect");
        return false;
    }
    return true;
}

static enum exit_status hunt_for_goals(const char *operand, const struct arguments *arguments,
                                       const struct hunt_options *options, struct swarm_options *swarm) {
    cJSON *goals = cJSON_CreateArray();
    enum exit_status status = EXIT_INPUT;
    if (read_goals(arguments, options->given, goals)) {
        char *text = cJSON_PrintUnformatted(goals);
        swarm->goals = text;
        status = hunt(operand, arguments, options, swarm);
        cJSON_free(text);
    }
    cJSON_Delete(goals);
    return status;
}

/* When a model is hunted, a scenario setting such as "systems.store.params.lease=2s" is shortened to "lease=2s". */
static const char *setting_of_model(const char *setting) {
    static const char before[] = "systems.", middle[] = ".params.";
    const char *end = strchr(setting, '='), *found = strstr(setting, middle);
    bool is_path = strncmp(setting, before, sizeof before - 1) == 0 && found != NULL && found < end;
    return is_path ? found + sizeof middle - 1 : setting;
}

static enum exit_status fail_operand(const char *operand) {
    if (!has_extensions) {
        return extension_error("hunt", "model", operand);
    }
    const struct model_list *models = built_in_models();
    const char **names = memory_new(models->count, sizeof *names);
    for (uint32_t i = 0; i < models->count; i++) {
        names[i] = models->models[i]->name;
    }
    const char *near = text_suggest(operand, names, models->count);
    free(names);
    return near != NULL
               ? usage_error("hunt", "there is no model \"%s\"; did you mean \"%s\"?", operand, near)
               : usage_error("hunt",
                             "\"%s\" is neither a model nor a scenario's path; spacelike models lists the models, and "
                             "--plugin FILE.so adds your own",
                             operand);
}

static enum exit_status hunt_operand(const char *operand, const struct arguments *arguments,
                                     const struct hunt_options *options) {
    struct swarm_options swarm = {.models = built_in_models(),
                                  .model = model_list_find(built_in_models(), operand),
                                  .goes_beyond = arguments->beyond,
                                  .starts = swarm_shipped};
    if (swarm.model != NULL) {
        for (uint32_t i = 0; i < arguments->set_count; i++) {
            arguments->sets[i] = setting_of_model(arguments->sets[i]);
        }
        swarm.params = arguments->sets;
        swarm.param_count = arguments->set_count;
        return arguments->goals ? usage_error("hunt", "--goals needs a scenario; for a model, use --expect")
                                : hunt_for_goals(operand, arguments, options, &swarm);
    }
    if (strchr(operand, '/') == NULL && strchr(operand, '.') == NULL) {
        return fail_operand(operand);
    }
    struct scenario_options reading = {
        .models = built_in_models(), .sets = arguments->sets, .set_count = arguments->set_count};
    struct scenario *scenario = single_read_only_one(operand, &reading);
    enum exit_status status = EXIT_INPUT;
    if (scenario != NULL) {
        FOR_ADDITIONS(it, hunt_additions, prepare) {
            (*it)->prepare(scenario, &swarm);
        }
        swarm.scenario = scenario->resolved;
        swarm.scenario_path = operand;
        swarm.varies_own_faults = swarm.adds_unclaimed = true;
        swarm.keeps_writes = levels_fail_on(scenario, FINDING_WRITES_LOST);
        swarm.keeps_messages = levels_fail_on(scenario, FINDING_WORK_LOST);
        struct hunt_options with_scenario = *options;
        with_scenario.given = scenario;
        swarm.demanded = !swarm.goes_beyond ? swarm_find_demanded(scenario) : 0;
        status = hunt_for_goals(operand, arguments, &with_scenario, &swarm);
        free((void *)swarm.calm);
    }
    scenario_free(scenario);
    return status;
}

enum exit_status hunt_for(const struct hunt_order *order, struct hunt_outcome *outcome) {
    char *design = order->design != NULL ? memory_format(DESIGN_SETTING "%s", order->design) : NULL;
    const char **sets = (const char **)memory_new(order->sets.count + 1, sizeof *sets);
    for (uint32_t i = 0; i < order->sets.count; i++) {
        sets[i] = order->sets.items[i];
    }
    sets[order->sets.count] = design;
    struct arguments arguments = {.out = order->out,
                                  .report = order->report,
                                  .sets = sets,
                                  .set_count = order->sets.count + (design != NULL),
                                  .known = order->known,
                                  .json = order->is_stdout_taken,
                                  .outcome = outcome};
    const struct hunt_options options = {.seed_first = order->seeds.first,
                                         .seed_last = order->seeds.last,
                                         .seconds = order->seconds,
                                         .jobs = order->jobs};
    text_add(&arguments.again, "spacelike hunt ");
    shell_word(&arguments.again, order->operand);
    text_add(&arguments.again, " --for %us --seeds %" PRIu64 "-%" PRIu64, order->seconds, order->seeds.first,
             order->seeds.last);
    single_add_sets(order->sets, &arguments.again);
    if (order->design != NULL) {
        summary_add_option(&arguments.again, "--design", order->design);
    }
    text_add(&arguments.again, "%s", summary_plugins());
    const enum exit_status status = hunt_operand(order->operand, &arguments, &options);
    if (status != EXIT_HELD && outcome->lines.length == 0) {
        text_add(&outcome->lines, "%s\nreplay: %s%s\n",
                 status == EXIT_INCONCLUSIVE ? "the hunt could not judge what is claimed or expected"
                                             : "the hunt ended with an error",
                 program_folder(), arguments.again.bytes);
    }
    text_free(&arguments.again);
    free((void *)sets);
    free(design);
    return status;
}

static enum exit_status run_hunt(const struct invocation *line) {
    const double otherwise_s = 300;
    const struct option_list sets = option_list(line, "--set"), expects = option_list(line, "--expect");
    struct arguments arguments = {.duration = option_text(line, "--for"),
                                  .seeds = option_text(line, "--seeds"),
                                  .out = option_text(line, "--out"),
                                  .report = option_text(line, "--report"),
                                  .fixed = option_text(line, "--fixed"),
                                  .sets = sets.items,
                                  .set_count = sets.count,
                                  .expects = expects.items,
                                  .expect_count = expects.count,
                                  .beyond = option_given(line, "--beyond"),
                                  .goals = option_given(line, "--goals"),
                                  .json = option_given(line, "--json"),
                                  .player = option_given(line, "--player"),
                                  .verbose = option_given(line, "--verbose")};
    struct seed_range seeds =
        arguments.seeds != NULL ? option_seeds(line, "--seeds") : (struct seed_range){1, UINT64_MAX};
    bool has_end = arguments.duration != NULL || seeds.last != UINT64_MAX || arguments.fixed != NULL;
    const struct hunt_options options = {.seed_first = seeds.first,
                                         .seed_last = seeds.last,
                                         .seconds =
                                             has_end ? (double)option_duration(line, "--for") / 1e9 : otherwise_s,
                                         .jobs = options_jobs(line),
                                         .finds_all = option_given(line, "--all")};
    page_command(line, &arguments.again);
    enum exit_status status = hunt_operand(line->operands[0], &arguments, &options);
    text_free(&arguments.again);
    return status;
}

static const struct option_row rows[] = {
    {ROW_FOR, .least = 1, .otherwise = "5min, or until all --seeds are done", .help = "time limit"},
    {ROW_SEEDS, .otherwise = "from 1", .help = "try these seeds"},
    {.name = "--fixed",
     .type = OPTION_TEXT,
     .value = "SEED",
     .path = PATH_INPUT,
     .excludes = "--seeds",
     .help = "after a bug fix: run enough seeds to be confident that the bug is gone. SEED is the first seed that "
             "found the bug, or the file that the hunt saved for that seed"},
    ROWS_MANY_RUNS_FOR("change a value of the scenario; for a model, PATH is the name of a parameter", "the first",
                       "print JSON"),
    {.name = "--expect",
     .type = OPTION_TEXT,
     .value = "WORDS",
     .repeats = true,
     .help = "what else has to hold, in the words of reports: 'write.availability in healing at least 90%', 'PA/EL', "
             "'linearizable holds'; or as in a scenario's \"expect\""},
    {.name = "--goals", .help = "for a SCENARIO: also check its expectations of metrics and labels under any faults"},
    {.name = "--all", .help = "continue after a failure, and count distinct failures; each is saved when it is found"},
    {.name = "--beyond", .help = "also use faults under which the model guarantees nothing"},
    {ROW_OUT_FOLDER, .otherwise = "hunt-NAME",
     .help = "where to save failures; other scenarios there are not overwritten"},
    {ROW_REPORT, .help = "write a page with the failures, and the stories of the first three"},
    {ROW_PLAYER},
    {ROW_REPLACE},
    {.name = "--verbose",
     .excludes = "--json",
     .help = "also show the speed, the states that no run reached, and the whole scenario of each failure"},
    {0},
};

const struct command command_hunt = {
    .name = "hunt",
    .group = COMMANDS_BUGS,
    .is_main = true,
    .arguments = "MODEL|SCENARIO [options]",
    .summary = "try random faults from random seeds until something breaks",
    .about = "Generates a scenario from each seed (nodes, parameters, clients, network, and a\n"
             "mix of faults), runs it, and checks what the model guarantees: invariants,\n"
             "linearizability, no lost writes, correct counters, and progress once the faults\n"
             "are over. The first failure ends the hunt. The hunt saves the failing run as a\n"
             "scenario FILE, and its random decisions as FILE.decisions. spacelike diff FILE\n"
             "compares a later run with these. Of the bugs that we planted in our models, half\n"
             "are found within 20 seeds and nine in ten within 300, but some take thousands.\n"
             "\n"
             "For a SCENARIO, systems, network and workloads stay as they are, and only the\n"
             "faults are generated. The hunt tests the checks in \"expect\", even if the model\n"
             "does not guarantee them. Lost data is a failure, unless the scenario allows it.\n"
             "Liveness checks such as \"progress\" depend on your timeouts and capacity, so they\n"
             "apply only if \"expect\" lists them. If the scenario expects a violation, the hunt\n"
             "ignores that violation; --set expect=[] changes this. The report lists the\n"
             "expectations that the hunt skipped, and how to include them. Every fifth seed\n"
             "uses the scenario's own faults, at other times and on other nodes.\n"
             "\n"
             "For real servers, a run has several rounds of faults, and its load varies too.\n"
             "\n"
             "If the scenario describes services, the hunt also crashes and pauses nodes in\n"
             "the middle of a request. Half of the seeds replace the load with bursts of\n"
             "requests for a few keys.\n",
    .notes = "The report lists protocol states that no run reached (see spacelike explain\n"
             "sometimes). It also lists inconclusive runs, but they do not fail the hunt.\n"
             "\n"
             "Exit status:\n"
             "  0  nothing failed\n"
             "  1  a run failed\n"
             "  3  nothing was tested. For example, no request succeeded, no fault had an\n"
             "     effect, a plug-in does not report the events that a check needs, or no run\n"
             "     had data for --expect\n"
             "\n"
             "examples:\n"
             "  spacelike hunt raft --seeds 1-200\n"
             "  spacelike hunt raft --set bug=R02 --for 2min\n"
             "  spacelike hunt scenarios/raft/healthy.json --seeds 1-50\n"
             "  spacelike hunt raft --expect 'write.availability in healing at least 90%'\n",
    .operands = {.least = 1,
                 .most = 1,
                 .missing = "a model or the path of a scenario",
                 .too_many = "one model or scenario",
                 .print_names = print_model_names},
    .options = rows,
    .short_help = {.options = "--for --seeds --set --design --expect --all --out --report --json",
                   .about = "Searches for bugs. Each seed gives a run with random faults, and the hunt checks\n"
                            "what the model guarantees, such as linearizability and no lost writes. It stops\n"
                            "at the first failure, and saves a scenario that reproduces it.\n"
                            "\n"
                            "For a MODEL, the nodes, parameters, clients and network are random too.\n"
                            "For a SCENARIO, only the faults are random.\n",
                   .notes = "Exit status: 0 if nothing failed, 1 if something did, 3 if nothing was tested.\n"
                            "\n"
                            "examples:\n"
                            "  spacelike hunt raft --seeds 1-200\n"
                            "  spacelike hunt raft --set bug=R02 --for 2min\n"
                            "  spacelike hunt scenarios/raft/healthy.json --seeds 1-50\n"},
    .idle_flags = "--strict",
    .run = run_hunt,
    .takes_plugins = true,
};
