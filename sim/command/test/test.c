/* spacelike test: runs every scenario under the given paths and checks its expectations; TAP on stdout. */
#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/check/checks.h"
#include "sim/command/base/command.h"
#include "sim/command/base/github.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/paths.h"
#include "sim/command/base/requirements.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/test/job.h"
#include "sim/command/test/test_results.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/evaluate/evaluate.h"
#include "sim/evaluate/seed_sensitivity.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/judge/expectations.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/report/story/steps_words.h"
#include "sim/report/summary/summary.h"
#include "sim/run/crash.h"
#include "sim/run/script/review.h"
#include "sim/run/words/names.h"
#include "sim/study/cases/case_seeds.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_SEEDS = 1000000 };

/* ---- Points ---- */

static struct test_point *add_point(struct test *test, const char *path) {
    test->points = memory_grow(test->points, test->point_count, sizeof *test->points);
    struct test_point *point = &test->points[test->point_count++];
    *point = (struct test_point){
        .path = path, .about = test->about_count - 1, .sets = test->sets, .expectation = UINT32_MAX};
    return point;
}

struct adding {
    struct test *test;
    const char *path;
    const struct test_addition *addition;
};

static void add_design(void *context, uint64_t number, char *label) {
    const struct adding *adding = context;
    struct test_point *point = add_point(adding->test, adding->path);
    point->addition = adding->addition;
    point->added_test = number;
    point->design_label = label;
}

/* Returns false unless the scenario has tests of its own, as a challenge does. */
static bool add_own_tests(struct test *test, const char *path, const struct scenario *scenario) {
    for (const struct test_addition *const *it = test_additions; *it != NULL; it++) {
        struct adding adding = {test, path, *it};
        if ((*it)->list(scenario, test->with_all_designs, add_design, &adding)) {
            return true;
        }
    }
    return false;
}

/* `scenario` is NULL if it cannot be read. */
static void add_runs(struct test *test, const char *path, const struct scenario *scenario, bool has_seeds,
                     uint64_t first, uint64_t last) {
    if (scenario == NULL || !has_seeds) {
        add_point(test, path);
    }
    for (uint64_t seed = first; has_seeds && scenario != NULL && seed <= last; seed++) {
        struct test_point *point = add_point(test, path);
        point->has_seed = true;
        point->seed = seed;
        point->first = first;
        if (seed == UINT64_MAX) {
            break;
        }
    }
    for (uint32_t i = 0; scenario != NULL && i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->seed_last != 0 || (has_seeds && expectation->kind == EXPECT_SOMETIMES)) {
            struct test_point *point = add_point(test, path);
            point->expectation = i;
            point->first = first;
            point->last = last;
        }
    }
}

/* Each case has the points that a file of its own would have. */
static void add_cases(struct test *test, const char *path, const struct scenario *scenario, bool has_seeds,
                      uint64_t first, uint64_t last) {
    if (scenario == NULL || !cases_has_requirements(scenario) ||
        cases_chosen(test->sets.items, test->sets.count) != NULL) {
        add_runs(test, path, scenario, has_seeds, first, last);
        return;
    }
    uint32_t count;
    struct scenario_case *cases = cases_list(scenario, &count);
    for (uint32_t i = 0; i < count; i++) {
        struct scenario *derived = cases_derive(scenario, &cases[i], scenario->seed, NULL);
        const size_t before = test->point_count;
        add_runs(test, path, derived, has_seeds, first, last);
        for (struct test_point *it = test->points + before; it < test->points + test->point_count; it++) {
            it->named_case = memory_text(cases[i].name);
            it->sets.items = (const char **)memory_new(test->sets.count + 2, sizeof *it->sets.items);
            for (uint32_t k = 0; k < test->sets.count; k++) {
                it->sets.items[k] = test->sets.items[k];
            }
            it->sets.items[it->sets.count++] = it->case_setting = memory_format(CASE_SETTING "%s", cases[i].name);
        }
        scenario_free(derived);
    }
    free(cases);
}

static void add_named_designs(struct test *test, const char *path, const struct named_designs *designs, bool has_seeds,
                              uint64_t first, uint64_t last) {
    for (uint32_t i = 0; i < designs->count; i++) {
        const struct scenario_options reading = {.models = built_in_models(),
                                                 .sets = test->sets.items,
                                                 .set_count = test->sets.count,
                                                 .design = designs->names[i]};
        struct scenario *scenario = scenario_read(path, &reading, NULL);
        const size_t before = test->point_count;
        add_cases(test, path, scenario, has_seeds, first, last);
        for (size_t added = before; added < test->point_count; added++) {
            test->points[added].named_design = memory_text(designs->names[i]);
        }
        scenario_free(scenario);
    }
}

/* An unreadable file also counts as a test point, which fails. */
static void add_points(struct test *test, const char *path, bool has_seeds, uint64_t first, uint64_t last) {
    struct text errors = {0};
    struct scenario *scenario =
        test_read_scenario(&(struct test_point){.path = path, .sets = test->sets}, false, 0, &errors);
    struct about *about = &test->abouts[test->about_count++];
    if (scenario != NULL) {
        fprintf(stderr, "%s", scenario->warnings); /* once for all seeds */
        about->title = strdup(scenario->title);
        about->question = scenario->question != NULL ? strdup(scenario->question) : NULL;
    }
    if (scenario != NULL && test->seed_count > 0) {
        has_seeds = true;
        first = scenario->seed;
        last = first > UINT64_MAX - test->seed_count ? UINT64_MAX : first + test->seed_count - 1;
    }
    bool is_large = scenario != NULL && scenario->is_large && !test->with_large;
    const char *skipped = is_large ? "large; --large runs it" : scenario == NULL ? lack_in_errors(&errors) : NULL;
    if (scenario != NULL && skipped == NULL && add_own_tests(test, path, scenario)) {
        scenario_free(scenario);
        text_free(&errors);
        return;
    }
    if (scenario == NULL || skipped != NULL) {
        add_point(test, path)->skipped = skipped;
    } else if (scenario->designs.count > 0 && scenario->script == NULL) {
        add_named_designs(test, path, &scenario->designs, has_seeds, first, last);
    } else {
        add_cases(test, path, scenario, has_seeds, first, last);
    }
    scenario_free(scenario);
    text_free(&errors);
}

/* ---- In the worker ---- */

static void add_replay(const struct test_point *point, const struct scenario *scenario,
                       const struct run_options *options, struct text *out) {
    text_add(out, "replay: ");
    single_replay(scenario, point->sets.items, point->sets.count, options, out);
    if (scenario->designs.count > 0) {
        summary_add_option(out, "--design", scenario->designs.names[scenario->designs.chosen]);
    }
    text_add(out, "\n");
}

/* Then the lines of that check say all. */
static bool is_told_by_check(const struct run *run, const struct run_expectation *judged) {
    struct text words = {0};
    bool is_told = false;
    expectation_outcome(judged, &words);
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        const bool is_open = judged->verdict == VERDICT_INCONCLUSIVE && it->result.verdict == VERDICT_INCONCLUSIVE &&
                             judged->expectation->kind == EXPECT_CHECK && judged->expectation->about == NULL &&
                             text_is_same(it->name, judged->expectation->subject);
        is_told = is_told || is_open || (run_check_is_unexpected(it) && strcmp(it->label, words.bytes) == 0);
    }
    text_free(&words);
    return is_told;
}

static void add_failures(const struct run *run, const struct findings *findings, struct text *out) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const bool is_left = run->result->expectations[i].weight == WEIGHT_DEFERRED;
        if (run->result->expectations[i].verdict != VERDICT_HOLDS && !is_left &&
            !is_told_by_check(run, &run->result->expectations[i])) {
            text_add(out, "%s: ", verdict_name(run->result->expectations[i].verdict));
            expectation_outcome(&run->result->expectations[i], out);
            text_add(out, "\n");
        }
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (run_check_is_unexpected(check) || ((check->was_asked || check_find(check->name)->must_decide) &&
                                               check->result.verdict == VERDICT_INCONCLUSIVE)) {
            text_add(out, "%s: %s\n%s%s", check->label, verdict_name(check->result.verdict),
                     check_detail_with_names(run, check).text, check_detail(run, check).text[0] != '\0' ? "\n" : "");
        }
    }
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.level == FINDING_FAILURE && it->fact.kind != FINDING_VIOLATED) {
            text_add(out, "%s: %s\n", finding_kinds[it->fact.kind].name, finding_words(it).text);
        }
    }
    const struct phrase advice = missing_evidence_advice(run);
    if (advice.text[0] != '\0') {
        text_add(out, "%s\n", advice.text);
    }
}

static void add_causes(const struct test_point *point, const struct run *run, struct text *out) {
    enum { COLUMNS = 120 };
    struct causes *causes = causes_of(run, false);
    if (causes != NULL) {
        struct text replay = {0};
        add_replay(point, run->scenario, &run->options, &replay);
        replay.bytes[replay.length - 1] = '\0';
        text_add(out, "%s\n", causes_heading(run, causes).text);
        causes_add_lines(run, causes, replay.bytes + strlen("replay: "), COLUMNS, out);
        text_free(&replay);
    }
    causes_free(causes);
}

/* Judges what a run does not: whether the steps are possible, and have the expected words. */
static enum exit_status review_script(const struct test_point *point, struct scenario *scenario, struct text *out) {
    struct script_review review = script_review(scenario);
    const struct text *problem = review.error.length > 0 ? &review.error : &review.unmet;
    if (review.skipped_count > 0) {
        text_add(out, "%s", review.skipped.bytes);
    }
    if (problem->length > 0) {
        text_add(out, "%s", problem->bytes);
        add_replay(point, scenario, &(struct run_options){0}, out);
    }
    const enum exit_status status = review.error.length > 0 ? EXIT_INPUT : problem->length > 0 ? EXIT_BROKE : EXIT_HELD;
    script_fit_duration(scenario, &review);
    script_review_free(&review);
    return status;
}

static struct run *judge_seed(const struct scenario *scenario, const struct run_options *options,
                              struct run_report *report) {
    struct run *run = evaluate(scenario, options, &(struct evaluation_plan){.confirms_effects = true});
    run_report_take(run, (options->checks & CHECKS_DEFER_SOMETIMES) == 0 ? diagnose_limits(run) : NULL, report);
    return run;
}

/* A point's case, and the design that it is a case of. */
struct point_case {
    struct scenario *design; /* NULL: the point is no case */
    struct scenario_case which;
    struct text results;
};

static struct point_case find_case(const struct test *test, const struct test_point *point) {
    struct point_case found = {};
    struct test_point whole = *point;
    whole.sets = test->sets;
    found.design = point->named_case != NULL ? test_read_scenario(&whole, false, 0, NULL) : NULL;
    if (found.design != NULL && !cases_find(found.design, point->named_case, &found.which)) {
        scenario_free(found.design);
        found.design = NULL;
    }
    return found;
}

/* The case of a loss that its seed with this number, from 0, must run. False: it has had enough seeds. */
static bool choose_next(const struct point_case *it, uint32_t number, struct scenario_case *next) {
    const uint32_t count = (uint32_t)(it->results.length / sizeof(struct case_result));
    struct case_result *results = memcpy(memory_new(count, sizeof *results), it->results.bytes, it->results.length);
    const struct case_seeds seeds = case_seeds_needed(it->design, &it->which, results, count);
    free(results);
    *next = it->which;
    return number < seeds.full || (number < seeds.light && cases_lighten(it->design, next));
}

static enum exit_status run_scenario_point(const struct test *test, const struct test_point *point, struct text *out) {
    const bool with_hash = test->with_hashes;
    char case_setting[sizeof CASE_SETTING + CASE_NAME_BYTES];
    struct scenario *scenario = test_read_scenario(point, point->has_seed, point->seed, out);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    const enum exit_status reviewed = scenario->script != NULL ? review_script(point, scenario, out) : EXIT_HELD;
    if (reviewed != EXIT_HELD) {
        scenario_free(scenario);
        return reviewed;
    }
    struct run_options options = {.keep = KEEP_ONLY_METRICS,
                                  .checks = (point->has_seed ? CHECKS_DEFER_SOMETIMES : 0) |
                                            (point->has_seed ? CHECKS_DEFER_OWN_SEEDS : 0),
                                  .catches_assertions = true};
    struct run_report *report = memory_new(1, sizeof *report);
    struct run *run = judge_seed(scenario, &options, report);
    const struct seed_sensitivity sensitivity =
        with_hash ? (struct seed_sensitivity){0} : seed_sensitivity_try(run, NULL, NULL);
    if (sensitivity.has_failed) {
        text_add(out, "%s\n", seed_sensitivity_words(&sensitivity).text);
        run_free(run);
        scenario->seed = sensitivity.last_seed;
        run = judge_seed(scenario, &options, report);
    }
    struct point_case of = find_case(test, point);
    struct scenario_case next;
    if (of.design != NULL) {
        case_results_take(of.design, &of.which, run, report, &of.results);
    }
    /* Each seed has another moment of a loss, so each needs its own scenario. */
    const bool chooses_seeds = of.design != NULL && of.which.kind == CASE_LOSS && !point->has_seed && !with_hash;
    for (uint32_t i = 1; chooses_seeds && result_verdict(run->result) == VERDICT_HOLDS && choose_next(&of, i, &next);
         i++) {
        /* The command that replays a failure is made from the point's settings. */
        snprintf(case_setting, sizeof case_setting, CASE_SETTING "%s", next.name);
        point->sets.items[point->sets.count - 1] = case_setting;
        struct scenario *later = test_read_scenario(point, true, scenario->seed + 1, NULL);
        if (later != NULL) {
            run_free(run);
            scenario_free(scenario);
            scenario = later;
            run = judge_seed(scenario, &options, report);
            case_results_take(of.design, &next, run, report, &of.results);
        }
    }
    scenario_free(of.design);
    struct text results = of.results;
    enum exit_status status = exit_of_verdict(result_verdict(run->result));
    const struct failed_assertion *failed = cluster_failed_assertion(run->cluster);
    if (failed != NULL) {
        status = EXIT_OWN_FAULT;
        text_add(out, "%s" CRASH_PLACE "%s\n", failed->report, failed->place);
        findings_begin(&report->findings, run->seed); /* they would be those of a run that is cut off */
    } else if (status != EXIT_HELD) {
        add_failures(run, &report->findings, out);
    }
    if (status != EXIT_HELD) {
        add_causes(point, run, out);
        add_replay(point, run->scenario, &run->options, out);
    }
    if (point->case_setting != NULL) {
        point->sets.items[point->sets.count - 1] = point->case_setting;
    }
    findings_add_lines(&report->findings, out);
    if (with_hash) {
        text_add(out, "trace %016llx\n", (unsigned long long)run->trace_hash);
    }
    text_add_bytes(out, "", 1); /* the results of a case follow the text, and then the findings */
    text_add_bytes(out, (const char *)&results.length, sizeof results.length);
    text_add_bytes(out, results.length > 0 ? results.bytes : "", results.length);
    text_free(&results);
    text_add_bytes(out, (const char *)&report->findings, findings_bytes(&report->findings));
    free(report);
    run_free(run);
    scenario_free(scenario);
    return status;
}

/* Whether a run with this seed gives the verdict that the expectation names. An inconclusive run does not count. */
static enum exit_status run_seed_of_share(const struct test_point *point, uint64_t seed, bool *is_kept,
                                          struct text *out) {
    struct scenario *scenario = test_read_scenario(point, true, seed, out);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    const struct expectation *expectation = &scenario->expectations[point->expectation];
    struct run_options options = {.checks = CHECKS_NO_CLAIMS};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    *is_kept = expectation_verdict_in(run, expectation) == VERDICT_HOLDS;
    run_free(run);
    scenario_free(scenario);
    return EXIT_HELD;
}

static void add_share_failure(const struct expectation *expectation, uint64_t kept, uint64_t runs, struct text *out) {
    if (expectation->kind == EXPECT_SOMETIMES) {
        text_add(out, "%s was reached with none of the %llu seeds\n", expectation->subject, (unsigned long long)runs);
    } else {
        text_add(out, "%s %s for %llu of %llu seeds, expected a share of at least %g\n", expectation->subject,
                 expectation->is_violated ? "is violated" : "holds", (unsigned long long)kept, (unsigned long long)runs,
                 expectation->share);
    }
}

/*
 * Checks the share of seeds for which a check has the expected verdict. A "sometimes" state only has to be reached with
 * one seed.
 */
static enum exit_status run_share_point(const struct test_point *point, struct text *out) {
    struct scenario *scenario = test_read_scenario(point, false, 0, out);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    struct expectation expectation = scenario->expectations[point->expectation];
    bool has_own = expectation.seed_last != 0, needs_one = expectation.kind == EXPECT_SOMETIMES;
    uint64_t runs = 0, kept = 0, last = has_own ? expectation.seed_last : point->last;
    for (uint64_t seed = has_own ? expectation.seed_first : point->first;; seed++) {
        bool is_kept = false;
        if (run_seed_of_share(point, seed, &is_kept, out) != EXIT_HELD) {
            scenario_free(scenario);
            return EXIT_INPUT;
        }
        kept += is_kept;
        runs++;
        if (seed >= last || (needs_one && is_kept)) {
            break;
        }
    }
    bool is_enough = needs_one ? kept > 0 : (double)kept >= expectation.share * (double)runs;
    if (!is_enough) {
        add_share_failure(&expectation, kept, runs, out);
        text_add(out, "replay: ");
        command_add(out, "test", point->path);
        single_add_sets((struct option_list){point->sets.items, point->sets.count - (point->named_case != NULL)}, out);
        if (!has_own) {
            text_add(out, " --seeds %llu-%llu", (unsigned long long)point->first, (unsigned long long)point->last);
        }
        text_add(out, "%s\n", summary_plugins());
    }
    scenario_free(scenario);
    return is_enough ? EXIT_HELD : EXIT_BROKE;
}

static enum exit_status run_design_point(const struct test_point *point, struct text *out) {
    struct scenario *scenario = test_read_scenario(point, false, 0, out);
    enum exit_status status = scenario != NULL ? point->addition->run(scenario, point->added_test, out) : EXIT_INPUT;
    scenario_free(scenario);
    return status;
}

static int run_point(void *context, uint64_t index, struct text *out) {
    struct test *test = context;
    const struct test_point *point = &test->points[index];
    if (point->skipped != NULL) {
        return EXIT_HELD;
    }
    return (int)(point->addition != NULL            ? run_design_point(point, out)
                 : point->expectation == UINT32_MAX ? run_scenario_point(test, point, out)
                                                    : run_share_point(point, out));
}

/* ---- In the parent ---- */

/* A "#" in a name would start a directive of TAP. */
static void print_point_name(const struct test_point *point, FILE *to) {
    char *label = test_label_of(point),
         *name = memory_format("%s%s%s", point->path, label[0] != '\0' ? " " : "", label);
    for (const char *at = name; *at != '\0'; at++) {
        fprintf(to, "%s%c", *at == '#' || *at == '\\' ? "\\" : "", *at == '\n' ? ' ' : *at);
    }
    free(name);
    free(label);
}

static bool prints_tap(const struct test *test) {
    return !test->is_json && !test->is_terminal;
}

/* The cases of one design do not repeat each other's findings. */
static void print_point(struct test *test, size_t index) {
    const struct test_point *point = &test->points[index];
    if (!prints_tap(test)) {
        return;
    }
    if (point->named_case == NULL || index == 0 || !test_points_share_design(point - 1, point)) {
        text_free(&test->told);
    }
    printf("%s %zu - ", point->status == EXIT_HELD ? "ok" : "not ok", index + 1);
    print_point_name(point, stdout);
    printf("%s%s\n", point->skipped != NULL ? " # SKIP " : "", point->skipped != NULL ? point->skipped : "");
    for (const char *line = point->output; line != NULL && *line != '\0';) {
        size_t length = strcspn(line, "\n");
        char *whole = memory_format("\n%.*s\n", (int)length, line);
        if (test->told.length == 0 || strstr(test->told.bytes, whole) == NULL) {
            printf("# %s", whole + 1);
        }
        free(whole);
        line += length + (line[length] == '\n');
    }
    if (point->findings != NULL) {
        text_add(&test->told, "\n");
        findings_add_lines(point->findings, &test->told);
    }
    fflush(stdout);
}

static void print_points(struct test *test) {
    for (; test->printed < test->point_count && test->points[test->printed].is_done; test->printed++) {
        print_point(test, test->printed);
    }
}

/*
 * Prints the command that continues the tests. It starts at the next seed of the last scenario, or repeats that whole
 * scenario if an expectation covers all its seeds.
 */
static void tell_next(const struct test_point *first, const struct test_point *last, bool has_range) {
    struct text path = {0};
    shell_word(&path, first->path);
    if (has_range && first->has_seed && last->has_seed && first->about == last->about) {
        stopped_go_on("--seeds", "%llu-%llu --from %s", (unsigned long long)first->seed, (unsigned long long)last->seed,
                      path.bytes);
    } else {
        stopped_go_on("--from", "%s", path.bytes);
    }
    text_free(&path);
}

/* After an interruption: prints the points that were completed out of order, and the command that continues with the
 * first missing one. */
static void print_rest(struct test *test) {
    size_t done = test->printed;
    const struct test_point *first = &test->points[test->printed];
    for (size_t i = test->printed; i < test->point_count; i++) {
        struct test_point *point = &test->points[i];
        if (point->is_done) {
            print_point(test, i);
            done++;
        } else if (point->skipped == NULL) {
            point->skipped = TEST_STOPPED;
        }
    }
    if (prints_tap(test)) {
        printf("Bail out! stopped after %zu of %zu\n", done, test->point_count);
    }
    stopped_tell("stopped after %zu of %zu, %zu failed", done, test->point_count, test->failed);
    if (done < test->point_count && !test->is_job) {
        tell_next(first, &test->points[test->point_count - 1], test->seed_count == 0);
    }
}

/* For a worker that has crashed. It may have been at a later seed, which `run` then reaches too. */
static void add_replay_of(const struct test_point *point, struct text *out) {
    struct text errors = {0};
    struct scenario *scenario = test_read_scenario(point, point->has_seed, point->seed, &errors);
    if (scenario != NULL && seed_sensitivity_applies(scenario)) {
        text_add(out, "replay: ");
        command_add(out, "run", point->path);
        single_add_sets(point->sets, out);
        if (point->named_design != NULL) {
            summary_add_option(out, "--design", point->named_design);
        }
        text_add(out, "%s\n", summary_plugins());
    } else if (scenario != NULL) {
        add_replay(point, scenario, &(struct run_options){0}, out);
    }
    scenario_free(scenario);
    text_free(&errors);
}

static bool point_done(void *context, const struct worker_result *result) {
    struct test *test = context;
    struct test_point *point = &test->points[result->task];
    point->is_done = true;
    point->wall_s = result->wall_s;
    point->status = result->status < 0 ? EXIT_OWN_FAULT : (enum exit_status)result->status;
    if (result->status < 0) {
        struct text message = {0};
        text_add(&message, "%s%s", result->note, result->note[0] != '\0' ? "\n" : "");
        text_add(&message, "signal %d (%s) ended the run\n", result->signal, strsignal(result->signal));
        add_replay_of(point, &message);
        point->output = message.bytes;
    } else {
        const size_t text_bytes = strlen(result->bytes) + 1;
        point->output = strdup(result->bytes);
        if (result->length > text_bytes) {
            size_t length;
            memcpy(&length, result->bytes + text_bytes, sizeof length);
            const char *results = result->bytes + text_bytes + sizeof length;
            const size_t bytes = result->length - text_bytes - sizeof length - length;
            text_add_bytes(&point->case_results, results, length);
            point->findings = memcpy(memory_new(bytes, 1), results + length, bytes);
        }
    }
    test->failed += point->status != EXIT_HELD;
    test->worst = exit_worse(test->worst, point->status);
    print_points(test);
    if (test->is_terminal && is_terminal(stdout)) {
        progress_print("%zu of %zu runs, %zu failed", test->printed, test->point_count, test->failed);
    }
    return true;
}

/* ---- The command ---- */

static void free_test(struct test *test) {
    for (size_t i = 0; i < test->point_count; i++) {
        free(test->points[i].output);
        free(test->points[i].brief);
        free(test->points[i].findings);
        free(test->points[i].design_label);
        free(test->points[i].named_design);
        free(test->points[i].named_case);
        free(test->points[i].case_setting != NULL ? (void *)test->points[i].sets.items : NULL);
        free(test->points[i].case_setting);
        text_free(&test->points[i].case_results);
    }
    for (size_t i = 0; i < test->about_count; i++) {
        free(test->abouts[i].title);
        free(test->abouts[i].question);
    }
    text_free(&test->notes);
    text_free(&test->told);
    text_free(&test->totals);
    free(test->abouts);
    paths_free(&test->files);
    free(test->points);
}

/* Prints the scenarios that would run, one per line. */
static const char *design_name(const struct test_point *point) {
    return point->named_design != NULL ? point->named_design : "";
}

static enum exit_status list_scenarios(const struct test *test, bool with_designs) {
    for (size_t i = 0; i < test->point_count; i++) {
        const struct test_point *point = &test->points[i];
        if (point->skipped != NULL) {
            continue;
        }
        const bool is_new_file = i == 0 || point->about != test->points[i - 1].about;
        if (with_designs && (is_new_file || strcmp(design_name(point), design_name(&test->points[i - 1])) != 0)) {
            printf("%s\t%s\n", point->path, design_name(point));
        } else if (is_new_file) {
            printf("%s\n", point->path);
        }
    }
    return EXIT_HELD;
}

/* Without a single run, there is no evidence that anything holds. */
static enum exit_status tell_counts(const struct test *test) {
    size_t skipped = 0;
    for (size_t i = 0; i < test->point_count; i++) {
        skipped += test->points[i].skipped != NULL;
    }
    size_t ran = test->point_count - skipped;
    if (test->is_terminal && ran > 0) {
        return EXIT_HELD;
    }
    fprintf(stderr, "%zu passed, %zu failed", ran - test->failed, test->failed);
    if (skipped > 0) {
        fprintf(stderr, ", %zu skipped", skipped);
    }
    fprintf(stderr, "%s\n", ran == 0 ? ": nothing was tested" : "");
    return ran == 0 ? EXIT_INCONCLUSIVE : EXIT_HELD;
}

static enum exit_status run_all(struct test *test, const struct invocation *line, const char *again) {
    const char *junit = option_text(line, "--junit"), *report = option_text(line, "--report");
    double start = wall_seconds();
    if (prints_tap(test)) {
        printf("TAP version 13\n1..%zu\n", test->point_count);
    }
    stop_watch();
    workers_run(test->point_count, options_jobs(line), run_point, point_done, test);
    progress_clear();
    const bool has_all_scenarios = stop_signal() == 0;
    if (has_all_scenarios) {
        test->worst = exit_worse(test->worst, tell_counts(test));
    } else {
        print_rest(test);
    }
    if (test->is_job) {
        job_run(test, line);
    }
    const int stopped = stop_end();
    if (stopped != 0 && has_all_scenarios) {
        stopped_tell("stopped after the scenarios");
    }
    if (stopped != 0) {
        test->worst = exit_worse(test->worst, EXIT_INCONCLUSIVE);
    }
    if (test->is_json) {
        test_print_json(test, stopped != 0);
    }
    if (github_is_here() && !test->is_job) {
        test_tell_github(test);
    }
    enum exit_status status = test->worst;
    if (junit != NULL) {
        status = exit_worse(status, test_write_junit(test, junit));
    }
    if (report != NULL) {
        status = exit_worse(status, test_write_report(test, report, again, wall_seconds() - start));
    }
    if (test->is_terminal) {
        test->worst = status;
        test_print_summary(test);
    }
    stop_as(stopped);
    return status;
}

static enum exit_status run_test(const struct invocation *line) {
    const bool has_summary = job_is_asked(line) || (is_terminal(stdout) && !option_given(line, "--hashes"));
    struct test test = {.is_json = option_given(line, "--json"),
                        .files = {.takes_scripts = true},
                        .is_job = job_is_asked(line),
                        .is_terminal = has_summary && !option_given(line, "--json"),
                        .has_player = option_given(line, "--player"),
                        .sets = option_list(line, "--set"),
                        .seed_count = option_number(line, "--seed-count"),
                        .with_large = option_given(line, "--large"),
                        .with_hashes = option_given(line, "--hashes"),
                        .with_all_designs = option_given(line, "--all-designs")};
    const struct seed_range seeds = option_seeds(line, "--seeds");
    const char *from = option_text(line, "--from");
    struct text again = {0};
    page_command(line, &again);
    enum exit_status status = job_check_options(line);
    if (status == EXIT_HELD) {
        status = paths_find(line->command, &test.files, line->operands, line->operand_count);
    }
    status = status == EXIT_HELD && from != NULL ? paths_begin_with(line->command, &test.files, from) : status;
    test.abouts = memory_new(test.files.count + 1, sizeof *test.abouts);
    for (size_t i = 0; i < test.files.count && status == EXIT_HELD; i++) {
        add_points(&test, test.files.paths[i], option_given(line, "--seeds"), seeds.first, seeds.last);
    }
    const bool lists_designs = option_given(line, "--list-designs");
    if (status == EXIT_HELD && (lists_designs || option_given(line, "--list"))) {
        status = list_scenarios(&test, lists_designs);
    } else if (status == EXIT_HELD) {
        status = run_all(&test, line, again.bytes);
    }
    free_test(&test);
    text_free(&again);
    return status;
}

#define NOT_IN_JOBS "--from --list --list-designs --hashes"

static const struct option_row rows[] = {
    {ROW_SEEDS, .most = MOST_SEEDS, .help = "run each scenario with each of these seeds instead"},
    {.name = "--seed-count",
     .type = OPTION_NUMBER,
     .value = "N",
     .least = 1,
     .most = MOST_SEEDS,
     .excludes = "--seeds",
     .help = "run each scenario with N seeds, from its own seed on"},
    {ROW_FILE("--from", PATH_INPUT), .help = "start with this scenario"},
    {ROW_SET_FOR("change a value of each scenario, in all steps"), .excludes = "--list --list-designs"},
    {ROW_ANY_JOBS},
    {.name = "--list",
     .excludes = "--junit --report --hashes --json",
     .help = "only print the scenarios that would run"},
    {.name = "--list-designs",
     .excludes = "--list --junit --report --hashes --json",
     .help = "like --list, with a line for each design: the file, a tab, and the design's name if it has one"},
    {.name = "--large", .help = "also run the scenarios of \"size\": \"large\""},
    {.name = "--all-designs", .help = "for challenges, also run designs besides solutions and traps"},
    {.name = "--hashes",
     .help =
         "run each seed alone, and print its trace hash; compare two outputs to see which runs a change has affected"},
    {ROW_RESULT("--junit", result_junit), .help = "also write the results as JUnit XML"},
    {ROW_REPORT, .help = "also write a page that lists the scenarios with their verdicts"},
    {ROW_PLAYER},
    {ROW_REPLACE},
    {ROW_JSON_FOR("print the results as JSON instead of TAP")},
    {ROW_FILE("--baseline", PATH_INPUT), .heading = "The further steps of a CI job", .excludes = NOT_IN_JOBS,
     .help = "also compare the metrics with this file of baseline save"},
    {.name = "--hunt",
     .type = OPTION_DURATION,
     .value = "TIME",
     .excludes = NOT_IN_JOBS,
     .help = "also hunt for this long, shared by all scenarios, designs and models of plug-ins; each gets at least a "
             "second, and 0s is no hunt"},
    {.name = "--hunt-seeds",
     .type = OPTION_RANGE,
     .value = "A-B",
     .usual = "1-1000000",
     .needs = "--hunt",
     .help = "the seeds of each hunt"},
    {.name = "--models",
     .type = OPTION_TEXT,
     .value = "NAMES",
     .needs = "--hunt",
     .help = "also hunt these models over their parameters: 'raft paxos'"},
    {ROW_OUT_FOLDER, .needs = "--hunt", .otherwise = "hunt-NAME, without pages",
     .help = "where each hunt saves its failures and its page"},
    {0},
};

const struct command command_test = {
    .name = "test",
    .group = COMMANDS_RUN,
    .is_main = true,
    .arguments = "PATH... [options]",
    .summary = "run scenarios, and check their expectations",
    .about = "Runs every scenario (.json or .jsonc) and script (.steps) under the paths, and\n"
             "checks its expectations and its models' guarantees. If another seed might\n"
             "violate an expectation, test tries up to 20 seeds, unless you give seeds. Other\n"
             "JSON files in folders are skipped. A terminal gets a summary, and a pipe or a\n"
             "file gets TAP. The exit status is 0 if everything held, and 3 if nothing ran.\n"
             "\n"
             "A challenge of spacelike practice passes if, with each of its seeds, the\n"
             "solutions reach the goals, and the starting design and the wrong fixes (\"traps\")\n"
             "miss them.\n"
             "\n"
             "For a CI job, --baseline also compares the metrics with saved ones, and --hunt\n"
             "also tries random faults. All steps share one summary, one exit status and one\n"
             "JUnit file. With these options, a missing path is an error, even if a bundled\n"
             "scenario has that name.\n",
    .notes = "On GitHub's runners, failures are marked at their line, and listed in the job's\n"
             "summary.\n"
             "\n"
             "examples:\n"
             "  spacelike test scenarios/ --seeds 1-100 --junit results.xml\n"
             "  spacelike test scenarios/ --baseline scenarios.baseline --hunt 5min\n",
    .operands = {.least = 1, .most = INT_MAX, .missing = "a scenario or a folder with scenarios"},
    .options = rows,
    .short_help = {.options = "--seeds --set --jobs --list --junit --report --json --baseline --hunt",
                   .about = "Runs every scenario under the paths. It checks the scenario's expectations and\n"
                            "the guarantees of its models. A terminal gets a summary, and a pipe or a file\n"
                            "gets TAP. The exit status is 0 if everything held, and 3 if nothing ran.\n"},
    .idle_flags = "--strict --hunt-strict",
    .run = run_test,
    .takes_plugins = true,
    .takes_scripts = true,
};
