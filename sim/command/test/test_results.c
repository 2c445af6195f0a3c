#include "sim/command/test/test_results.h"

#include "sim/base/memory.h"
#include "sim/command/base/github.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/pages/playable.h"
#include "sim/command/base/stopped.h"
#include "sim/command/sweep/requirement_show.h"
#include "sim/command/test/junit.h"
#include "sim/format/json_write.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/report/expectation.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "viz/report/html_account.h"
#include "viz/report/html_cases.h"

#include <stdlib.h>
#include <string.h>

bool test_was_stopped(const struct test_point *point) {
    return point->skipped != NULL && text_is_same(point->skipped, TEST_STOPPED);
}

char *test_label_of(const struct test_point *point) {
    struct text label = {0};
    text_add(&label, "%s", "");
    if (point->named_design != NULL) {
        text_add(&label, "\"%s\"%s", point->named_design,
                 point->has_seed || point->expectation != UINT32_MAX || point->named_case != NULL ? " " : "");
    }
    if (point->named_case != NULL) {
        text_add(&label, "%s%s", point->named_case, point->has_seed || point->expectation != UINT32_MAX ? " " : "");
    }
    if (point->design_label != NULL) {
        text_add(&label, "%s", point->design_label);
    } else if (point->has_seed) {
        text_add(&label, "seed %llu", (unsigned long long)point->seed);
    } else if (point->expectation != UINT32_MAX) {
        text_add(&label, "expectation %u over its seeds", point->expectation + 1);
    }
    return label.bytes;
}

struct scenario *test_read_scenario(const struct test_point *point, bool has_seed, uint64_t seed, struct text *errors) {
    struct scenario_options options = {
        .models = built_in_models(), .has_seed = has_seed, .seed = seed, .design = point->named_design};
    options.sets = point->sets.items;
    options.set_count = point->sets.count;
    return scenario_read(point->path, &options, errors);
}

struct scenario *test_read_reported(const struct test_point *point, struct text *errors) {
    return point->findings != NULL ? test_read_scenario(point, true, point->findings->seed, errors)
                                   : test_read_scenario(point, point->has_seed, point->seed, errors);
}

/* ---- Pools ---- */

static bool is_same_design(const struct test_point *a, const struct test_point *b) {
    return a->about == b->about && (a->named_design == NULL || strcmp(a->named_design, b->named_design) == 0);
}

struct test_pools test_pools_of(const struct test *test) {
    struct test_pools pools = {0};
    struct findings *pool = memory_new(1, sizeof *pool);
    const size_t count = test->point_count - test->step_count;
    for (size_t first = 0, end = 0; first < count; first = end) {
        const struct test_point *point = &test->points[first];
        memset(pool, 0, sizeof *pool);
        for (; end < count && is_same_design(point, &test->points[end]); end++) {
            if (test->points[end].findings != NULL) {
                findings_pool(pool, test->points[end].findings);
            }
        }
        char *name = point->named_design != NULL ? memory_format("%s \"%s\"", point->path, point->named_design)
                                                 : memory_text(point->path);
        pools.items = memory_grow(pools.items, pools.count, sizeof *pools.items);
        pools.items[pools.count++] = (struct test_pool){name, first, end - first, findings_copy(pool)};
    }
    free(pool);
    return pools;
}

void test_pools_free(struct test_pools *pools) {
    for (uint32_t i = 0; i < pools->count; i++) {
        free(pools->items[i].name);
        free(pools->items[i].findings);
    }
    free(pools->items);
}

/* ---- JUnit ---- */

enum exit_status test_write_junit(const struct test *test, const char *path) {
    struct junit_case *cases = memory_new(test->point_count + 1, sizeof *cases);
    struct text out = {0}, error = {0};
    for (size_t i = 0; i < test->point_count; i++) {
        const struct test_point *point = &test->points[i];
        cases[i] = (struct junit_case){.path = point->path,
                                       .label = test_label_of(point),
                                       .wall_s = point->wall_s,
                                       .skipped = point->skipped,
                                       .has_failed = point->status != EXIT_HELD,
                                       .is_error = point->status == EXIT_INPUT,
                                       .output = point->output != NULL ? point->output : ""};
    }
    junit_write(cases, test->point_count, &out);
    bool is_written = output_write_file(stopped_result_path(path), &out, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike test: %s", error.bytes);
    }
    for (size_t i = 0; i < test->point_count; i++) {
        free(cases[i].label);
    }
    free(cases);
    text_free(&out);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

/* ---- For GitHub ---- */

/* Finds the position in the scenario of the first expectation that the output reports as not met. */
static void find_expectation(const struct test_point *point, struct github_failure *failure) {
    struct text errors = {0};
    struct scenario *scenario = test_read_scenario(point, point->has_seed, point->seed, &errors);
    for (uint32_t i = 0; scenario != NULL && i < scenario->expectation_count && failure->line == 0; i++) {
        struct text words = {0};
        expectation_words(&scenario->expectations[i], &words);
        if (strstr(failure->output, words.bytes) != NULL || point->expectation == i) {
            failure->line = scenario->expectations[i].line;
            failure->column = scenario->expectations[i].column;
        }
        text_free(&words);
    }
    scenario_free(scenario);
    text_free(&errors);
}

/* Notes are folded, and GitHub drops a summary above 1 MiB. */
static void add_findings_to_summary(const struct test *test, bool are_notes) {
    enum { MOST_ROWS = 200 };
    struct test_pools pools = test_pools_of(test);
    struct text rows = {0}, out = {0};
    size_t count = 0;
    for (const struct test_pool *pool = pools.items; pool < pools.items + pools.count; pool++) {
        for (uint32_t i = 0; i < pool->findings->count; i++) {
            const struct run_finding *it = &pool->findings->items[i];
            if ((it->fact.level == FINDING_NOTE) == are_notes && count++ < MOST_ROWS) {
                struct text sentence = {0};
                finding_add_sentence(it, pool->findings->runs, &sentence);
                github_add_row(&rows,
                               (const char *[]){finding_level_names[it->fact.level], finding_kinds[it->fact.kind].name,
                                                pool->name, sentence.bytes},
                               4);
                text_free(&sentence);
            }
        }
    }
    if (count > 0) {
        if (are_notes) {
            text_add(&out, "\n<details><summary>%zu note%s</summary>\n", count, count == 1 ? "" : "s");
        }
        text_add(&out, "\n| level | finding | scenario | what was found |\n|---|---|---|---|\n%s", rows.bytes);
        if (count > MOST_ROWS) {
            text_add(&out, "| and %zu more | | | |\n", count - MOST_ROWS);
        }
        text_add(&out, "%s", are_notes ? "\n</details>\n" : "");
        github_add_to_summary(&out);
    }
    text_free(&rows);
    text_free(&out);
    test_pools_free(&pools);
}

/* The points from `first` to `end` are those of one file. */
static void add_requirement_table(const struct test *test, const struct test_point *first, const struct test_point *end,
                                  struct text *out) {
    struct scenario *designs[DESIGNS_MOST];
    const struct scenario_options reading = {
        .models = built_in_models(), .sets = test->sets.items, .set_count = test->sets.count, .keeps_origin = true};
    struct scenario *file = scenario_read(first->path, &reading, NULL);
    const uint32_t count = file != NULL ? derive_each_design(file, designs, NULL) : 0;
    if (count > 0 && requirement_table_refusal(designs, count) == NULL) {
        struct requirement_table *table = requirement_table_new(designs, count);
        bool is_whole = true;
        for (const struct test_point *it = first; it < end; it++) {
            uint32_t row = 0;
            while (it->named_design != NULL && !text_is_same(it->named_design, table->rows[row].name.text)) {
                row++;
            }
            requirement_table_add(table, row, it->case_results.bytes, it->case_results.length);
            is_whole = is_whole && it->case_results.length > 0;
        }
        if (is_whole) {
            requirement_table_finish(table);
            text_add(out, "\n### Requirements of ");
            github_add_text(out, first->path);
            text_add(out, "\n\n");
            requirement_add_markdown(table, out);
        }
        requirement_table_free(table);
    }
    derive_free_designs(designs, count);
    scenario_free(file);
}

static void add_tables_to_summary(const struct test *test) {
    const struct test_point *const last = test->points + test->point_count - test->step_count;
    struct text tables = {0};
    for (const struct test_point *first = test->points, *end = first; first < last; first = end) {
        while (end < last && end->about == first->about) {
            end++;
        }
        if (first->named_case != NULL) {
            add_requirement_table(test, first, end, &tables);
        }
    }
    if (tables.length > 0) {
        github_add_to_summary(&tables);
    }
    text_free(&tables);
}

/* The cases of one design that miss the same requirement have one cause. */
struct failed_cases {
    const struct test_point *first;
    size_t more;
};

/* True: the failure number `count` is told by an earlier one, and is gone. */
static bool merge_case(struct failed_cases *failed, struct github_failure *failures, size_t count,
                       const struct test_point *point) {
    for (size_t i = 0; i < count && point->named_case != NULL; i++) {
        if (test_points_share_design(failed[i].first, point) && failed[i].first->status == point->status &&
            failures[i].line == failures[count].line && failures[i].column == failures[count].column) {
            failed[i].more++;
            free((char *)(uintptr_t)failures[count].label); // NOLINT(performance-no-int-to-ptr)
            return true;
        }
    }
    failed[count].first = point;
    return false;
}

void test_tell_github(const struct test *test) {
    struct github_failure *failures = memory_new(test->point_count + 1, sizeof *failures);
    struct failed_cases *failed = memory_new(test->point_count + 1, sizeof *failed);
    const size_t points = test->point_count - test->step_count; /* the steps of a job tell of themselves */
    size_t count = 0, cases = 0, passed = 0;
    for (size_t i = 0; i < points; i++) {
        const struct test_point *point = &test->points[i];
        cases += point->skipped == NULL;
        passed += point->skipped == NULL && point->status == EXIT_HELD;
        if (point->skipped == NULL && point->status != EXIT_HELD) {
            failures[count] = (struct github_failure){.path = point->path,
                                                      .label = test_label_of(point),
                                                      .output = point->output != NULL ? point->output : ""};
            find_expectation(point, &failures[count]);
            count += !merge_case(failed, failures, count, point);
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (failed[i].more > 0) {
            char *own = (char *)(uintptr_t)failures[i].label; // NOLINT(performance-no-int-to-ptr)
            failures[i].label = memory_format("%s, and %zu more like it", own, failed[i].more);
            free(own);
        }
    }
    free(failed);
    struct text heading = {0};
    text_add(&heading, "Spacelike: %zu of %zu passed", passed, cases);
    if (cases < points) {
        text_add(&heading, ", %zu skipped", points - cases);
    }
    if (stop_signal() != 0 || stop_has_happened()) {
        text_add(&heading, " (partial: it was stopped)");
    }
    github_tell(heading.bytes, failures, count, test->is_json);
    add_tables_to_summary(test);
    add_findings_to_summary(test, false);
    add_findings_to_summary(test, true);
    text_free(&heading);
    for (size_t i = 0; i < count; i++) {
        free((char *)(uintptr_t)failures[i].label); // NOLINT(performance-no-int-to-ptr)
    }
    free(failures);
}

/* ---- As a page ---- */

static void add_player(const struct test *test, struct text *page) {
    struct playable playable = {0};
    struct text errors = {0};
    for (size_t i = 0, added = 0; i < test->point_count && added < PLAYABLE_MOST; i++) {
        const struct test_point *point = &test->points[i];
        bool is_run = point->skipped == NULL && point->status != EXIT_HELD && point->expectation == UINT32_MAX &&
                      point->design_label == NULL;
        struct scenario *scenario = is_run ? test_read_reported(point, &errors) : NULL;
        if (scenario != NULL) {
            char *label = test_label_of(point);
            struct text name = {0};
            text_add(&name, "%s%s%s", point->path, label[0] != '\0' ? " " : "", label);
            playable_add_run(&playable, name.bytes, scenario, 0);
            added++;
            free(label);
            text_free(&name);
        }
        scenario_free(scenario);
    }
    playable_add_to_report("test", &playable, page);
    playable_free(&playable);
    text_free(&errors);
}

/* Returns the number of warnings. */
static uint32_t add_findings_section(const struct test *test, struct text *out) {
    struct test_pools pools = test_pools_of(test);
    const struct findings **lists = (const struct findings **)memory_new(pools.count + 1, sizeof(void *));
    const char **names = (const char **)memory_new(pools.count + 1, sizeof(void *));
    uint32_t warnings = 0;
    for (uint32_t i = 0; i < pools.count; i++) {
        lists[i] = pools.items[i].findings;
        names[i] = pools.items[i].name;
        warnings += findings_count_warnings(lists[i]);
    }
    html_findings(lists, names, pools.count, out);
    free((void *)lists);
    free((void *)names);
    test_pools_free(&pools);
    return warnings;
}

enum exit_status test_write_report(const struct test *test, const char *path, const char *again, double wall_s) {
    static const enum case_state states[] = {[EXIT_HELD] = CASE_PASSED,
                                             [EXIT_BROKE] = CASE_FAILED,
                                             [EXIT_INPUT] = CASE_UNREADABLE,
                                             [EXIT_INCONCLUSIVE] = CASE_INCONCLUSIVE,
                                             [EXIT_OWN_FAULT] = CASE_FAILED};
    struct html_case *cases = memory_new(test->point_count + 1, sizeof *cases);
    char **labels = memory_new(test->point_count + 1, sizeof *labels);
    struct text page = {0};
    for (size_t i = 0; i < test->point_count; i++) {
        const struct test_point *point = &test->points[i];
        labels[i] = test_label_of(point);
        cases[i] = (struct html_case){.path = point->path,
                                      .title = test->abouts[point->about].title,
                                      .question = test->abouts[point->about].question,
                                      .label = labels[i],
                                      .state = point->skipped != NULL ? CASE_SKIPPED : states[point->status],
                                      .wall_s = point->wall_s,
                                      .output = point->output};
    }
    struct page_origin origin = page_origin_of(again, wall_s);
    struct text findings = {0};
    const uint32_t warnings = add_findings_section(test, &findings);
    html_test_report(cases, test->point_count, findings.length > 0 ? findings.bytes : "", warnings, &origin, &page);
    text_free(&findings);
    if (test->has_player) {
        add_player(test, &page);
    }
    enum exit_status status = page_write("test", path, &page, stderr); /* stdout is TAP */
    text_free(&page);
    for (size_t i = 0; i < test->point_count; i++) {
        free(labels[i]);
    }
    free(cases);
    free(labels);
    return status;
}

/* ---- As JSON ---- */

static void put_point(struct json_writer *json, const struct test_point *point) {
    static const char *const verdicts[] = {[EXIT_HELD] = "holds",
                                           [EXIT_BROKE] = "violated",
                                           [EXIT_INPUT] = "unreadable",
                                           [EXIT_INCONCLUSIVE] = "inconclusive",
                                           [EXIT_OWN_FAULT] = "crashed"};
    char *label = test_label_of(point);
    json_begin_object(json, NULL);
    json_put_string(json, "scenario", point->path);
    json_put_string(json, "label", label);
    if (point->has_seed) {
        json_put_seed(json, "seed", point->seed);
    }
    json_put_string(json, "verdict", point->skipped != NULL ? "skipped" : verdicts[point->status]);
    json_put_string(json, "detail", point->skipped != NULL ? point->skipped : point->output);
    json_put_number(json, "wall_s", point->wall_s);
    if (point->findings != NULL) {
        findings_put(point->findings, json);
    }
    json_end(json);
    free(label);
}

void test_print_json(const struct test *test, bool is_stopped) {
    struct json_writer json = {.file = stdout};
    size_t skipped = 0;
    for (size_t i = 0; i < test->point_count; i++) {
        skipped += test->points[i].skipped != NULL;
    }
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_count(&json, "passed", test->point_count - skipped - test->failed);
    json_put_count(&json, "failed", test->failed);
    json_put_count(&json, "skipped", skipped);
    json_put_bool(&json, "stopped", is_stopped);
    json_begin_array_lines(&json, "tests");
    for (size_t i = 0; i < test->point_count; i++) {
        put_point(&json, &test->points[i]);
    }
    json_end(&json);
    json_end(&json);
}
