/* What spacelike test prints on a terminal or for a job, in place of TAP. */
#include "sim/command/test/test_results.h"

#include "sim/command/report/report.h"
#include "sim/command/report/report_findings.h"
#include "sim/diagnose/curable.h"
#include "sim/report/findings/cure_hint.h"
#include "sim/report/summary/summary.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED = 6 }; /* scenarios on one line */

enum { MOST_REASONS = 10 }; /* lines of one failure in a job; enough for the roles of seven nodes */

/* A list of names, of which only the first are shown. */
struct name_list {
    struct text text;
    uint32_t count;
};

static void add_name(struct name_list *list, const char *name) {
    if (list->count++ < MOST_NAMED) {
        text_add(&list->text, "%s%s", list->count > 1 ? ", " : "", name);
    }
}

static void print_names(struct name_list *list, size_t column) {
    if (list->count > MOST_NAMED) {
        text_add(&list->text, ", and %u more", list->count - MOST_NAMED);
    }
    report_wrapped(stdout, list->text.bytes, column, column);
    text_free(&list->text);
}

static bool has_failed(const struct test_point *point) {
    return point->skipped == NULL && point->status != EXIT_HELD;
}

/* The lines of a point's output that say what failed. Its findings are listed later, with those of all others. */
static void print_reasons(const struct test *test, const struct test_point *point, struct text *replay) {
    const char *const replay_mark = "replay: ";
    uint32_t count = 0;
    for (const char *line = point->output; line != NULL && *line != '\0';) {
        const size_t length = strcspn(line, "\n");
        if (strncmp(line, replay_mark, strlen(replay_mark)) == 0) {
            if (test->is_job && count > MOST_REASONS) {
                printf("%16sand %u more lines\n", "", count - MOST_REASONS);
            }
            if (test->is_job) {
                printf("%16s%.*s\n", "", (int)length, line);
            } else if (replay->length == 0) {
                text_add_bytes(replay, line + strlen(replay_mark), length - strlen(replay_mark));
            }
            return;
        }
        if (count++ < MOST_REASONS || !test->is_job) {
            printf("%16s%.*s\n", "", (int)length, line);
        }
        line += length + (line[length] == '\n');
    }
}

static void suggest_cures(const struct test_point *point, struct text *next) {
    const char *const run = "spacelike run";
    struct text errors = {0}, replay = {0};
    if (next->length > 0 || point->findings == NULL) {
        return;
    }
    struct scenario *scenario = test_read_reported(point, &errors);
    if (scenario != NULL && curable_by_settings(scenario, point->findings)) {
        summary_replay(scenario, point->sets.items, point->sets.count, &(struct run_options){0}, &replay);
        if (point->named_design != NULL) {
            summary_add_option(&replay, "--design", point->named_design);
        }
        text_add(next, "%sspacelike why%s --settings", program_folder(), replay.bytes + strlen(run));
    }
    scenario_free(scenario);
    text_free(&replay);
    text_free(&errors);
}

/* Returns whether it failed. */
static bool print_failure(const struct test *test, const struct test_pool *pool, struct text *replay) {
    const struct test_point *first = NULL;
    size_t failed = 0;
    for (const struct test_point *it = &test->points[pool->first]; it < &test->points[pool->first + pool->count];
         it++) {
        if (has_failed(it) && failed++ == 0) {
            first = it;
        }
    }
    if (first == NULL) {
        return false;
    }
    printf("  %s  %s", report_status(first->status, wants_colour(stdout)), pool->name);
    if (pool->count > 1) {
        printf(", in %zu of %zu runs", failed, pool->count);
    }
    if (first->named_case != NULL) {
        printf(". Case %s%s", first->named_case, first->has_seed ? "" : ":");
    }
    if (first->has_seed) {
        printf(". Seed %llu:", (unsigned long long)first->seed);
    }
    printf("\n");
    suggest_cures(first, replay);
    print_reasons(test, first, replay);
    return true;
}

static void print_failed_steps(const struct test *test, struct text *replay) {
    for (size_t i = test->point_count - test->step_count; i < test->point_count; i++) {
        const struct test_point *point = &test->points[i];
        if (has_failed(point) && !point->is_repeat) {
            printf("  %s  %s %s\n", report_status(point->status, wants_colour(stdout)), point->path,
                   point->design_label);
            print_reasons(test, point, replay);
        }
    }
}

/* The label of a design's step begins with the name of that design. */
static bool is_step_of(const struct test_point *step, const struct test_point *run) {
    if (step->about != run->about) {
        return false;
    }
    if (run->named_design == NULL || step->design_label[0] != '"') {
        return true;
    }
    const size_t length = strlen(run->named_design);
    return strncmp(step->design_label + 1, run->named_design, length) == 0 && step->design_label[1 + length] == '"';
}

static bool has_failed_step(const struct test *test, const struct test_pool *pool) {
    for (size_t i = test->point_count - test->step_count; i < test->point_count; i++) {
        if (has_failed(&test->points[i]) && is_step_of(&test->points[i], &test->points[pool->first])) {
            return true;
        }
    }
    return false;
}

/* ---- What the verdict is about ---- */

/* "scenario", or "design" if all runs are those of designs. */
static const char *pool_noun(const struct test *test, const struct test_pools *pools) {
    for (uint32_t i = 0; i < pools->count; i++) {
        if (test->points[pools->items[i].first].named_design == NULL) {
            return "scenario";
        }
    }
    return pools->count > 0 ? "design" : "scenario";
}

enum stage { STAGE_OF_RUNS, STAGE_OF_BASELINE, STAGE_OF_HUNTS, STAGES };

/* The pool's first point of this stage that has the verdict of the whole test; NULL: there is none. */
static const struct test_point *find_decisive(const struct test *test, const struct test_pool *pool, enum stage stage) {
    const size_t from = stage == STAGE_OF_RUNS ? pool->first : test->point_count - test->step_count;
    const size_t end = stage == STAGE_OF_RUNS ? pool->first + pool->count : test->point_count;
    for (const struct test_point *it = &test->points[from]; it < &test->points[end]; it++) {
        if (!has_failed(it) || it->status != test->worst) {
            continue;
        }
        if (stage == STAGE_OF_RUNS ||
            (is_step_of(it, &test->points[pool->first]) && (it->brief != NULL) == (stage == STAGE_OF_BASELINE))) {
            return it;
        }
    }
    return NULL;
}

static struct phrase reason_of(const struct test_point *point) {
    if (point->findings == NULL) {
        return phrase_of("%s", point->brief != NULL ? point->brief : "");
    }
    const struct last_line line = last_line_of(point->findings, NULL);
    return point->status == EXIT_BROKE ? line.failure : line.undecided;
}

/* "1 of 3 designs is worse than its baseline: write.latency.p99 in \"c\"". "": no scenario has the verdict. */
static struct phrase verdict_words(const struct test *test, const struct test_pools *pools, uint32_t ran) {
    static const char *const broken[STAGES] = {"{fails|fail}", "{is|are} worse than {its|their} baseline",
                                               "{fails|fail} in a hunt"};
    static const char *const open[STAGES] = {"{has|have} no verdict",
                                             "{has|have} no verdict against {its|their} baseline",
                                             "{has|have} no verdict in a hunt"};
    for (enum stage stage = 0; stage < STAGES; stage++) {
        struct phrase reason = {""};
        uint32_t count = 0;
        for (const struct test_pool *pool = pools->items; pool < pools->items + pools->count; pool++) {
            const struct test_point *point = find_decisive(test, pool, stage), *run = &test->points[pool->first];
            if (point == NULL || count++ > 0) {
                continue;
            }
            reason = reason_of(point);
            if (ran > 1) {
                reason = phrase_of("%s%s\"%s\"", reason.text, reason.text[0] != '\0' ? " in " : "",
                                   run->named_design != NULL ? run->named_design : run->path);
            }
        }
        if (count > 0) {
            const char *verb = test->worst == EXIT_BROKE ? broken[stage] : open[stage];
            const char *noun = pool_noun(test, pools);
            const struct phrase who =
                ran == 1 ? phrase_of("the %s", noun) : phrase_of("%u of %u %ss", count, ran, noun);
            return phrase_of("%s %s%s%s", who.text, phrase_fill(verb, "", count == 1, "").text,
                             reason.text[0] != '\0' ? ": " : "", reason.text);
        }
    }
    return (struct phrase){""};
}

/* For a verdict that no scenario has: that of a model's hunt, or of something that is gone. */
static struct phrase step_words(const struct test *test) {
    for (size_t i = test->point_count - test->step_count; i < test->point_count; i++) {
        const struct test_point *it = &test->points[i];
        if (!has_failed(it) || it->status != test->worst) {
            continue;
        }
        if (it->brief != NULL) {
            return phrase_of("%s", it->brief);
        }
        return phrase_of("%s %s %s", it->path, it->status == EXIT_BROKE ? "fails" : "has no verdict", it->design_label);
    }
    return (struct phrase){""};
}

/* ---- The whole ---- */

static struct phrase worst_words(const struct test_pools *pools) {
    const struct run_finding *worst = NULL;
    for (uint32_t i = 0; i < pools->count; i++) {
        const struct run_finding *own = findings_find_worst(pools->items[i].findings);
        worst = own != NULL && (worst == NULL || finding_is_worse(&own->fact, &worst->fact)) ? own : worst;
    }
    return worst != NULL && worst->fact.level == FINDING_WARNING ? finding_brief(worst, 0) : (struct phrase){""};
}

/* One line for each kind of finding; `spacelike run` has their sentences. Returns the number of warnings. */
static uint32_t print_findings(const struct test_pools *pools) {
    bool has_heading = false;
    uint32_t warnings = 0;
    for (int row = 0; row < FINDING_LEVELS * FINDING_KINDS; row++) {
        const enum finding_level level = (enum finding_level)(row / FINDING_KINDS);
        const enum finding_kind kind = (enum finding_kind)(row % FINDING_KINDS);
        struct name_list names = {0};
        for (uint32_t i = 0; i < pools->count && kind != FINDING_VIOLATED && kind != FINDING_UNDECIDED; i++) {
            const struct run_finding *finding = findings_find(pools->items[i].findings, kind);
            if (finding != NULL && finding->fact.level == level) {
                add_name(&names, pools->items[i].name);
            }
        }
        if (names.count == 0) {
            continue;
        }
        if (!has_heading) {
            report_heading(&(struct report_style){.colour = wants_colour(stdout)}, stdout, "Findings");
        }
        has_heading = true;
        warnings += level == FINDING_WARNING;
        print_names(&names, (size_t)printf("  %-7s  %-19s  ", finding_level_names[level], finding_kinds[kind].name));
    }
    return warnings;
}

void test_print_summary(const struct test *test) {
    struct test_pools pools = test_pools_of(test);
    struct name_list held = {0}, skipped = {0};
    struct text replay = {0};
    uint32_t failed = 0;
    for (const struct test_pool *pool = pools.items; pool < pools.items + pools.count; pool++) {
        if (print_failure(test, pool, &replay) || has_failed_step(test, pool)) {
            failed++;
        } else {
            add_name(test->points[pool->first + pool->count - 1].skipped != NULL ? &skipped : &held, pool->name);
        }
    }
    print_failed_steps(test, &replay);
    for (size_t i = test->point_count - test->step_count; i < test->point_count; i++) {
        if (test->points[i].skipped != NULL) {
            add_name(&skipped, phrase_of("%s %s", test->points[i].path, test->points[i].design_label).text);
        }
    }
    if (held.count > 0) {
        printf("  %s  ", report_verdict(VERDICT_HOLDS, wants_colour(stdout)));
        print_names(&held, 16);
    }
    if (skipped.count > 0) {
        print_names(&skipped, (size_t)printf("  skipped       "));
    }
    const uint32_t warnings = print_findings(&pools), ran = failed + held.count;
    printf("\n");
    if (test->notes.length > 0) {
        printf("%s\n", test->notes.bytes);
    }
    if (replay.length > 0) {
        printf("next: %s\n", replay.bytes);
    }
    struct phrase about = verdict_words(test, &pools, ran), count = {""};
    if (about.text[0] == '\0' || test->worst == EXIT_INPUT || test->worst == EXIT_OWN_FAULT) {
        about = step_words(test);
        count = phrase_of(" · %s%u %s%s", failed > 0 ? phrase_of("%u of ", failed).text : "", ran,
                          pool_noun(test, &pools), ran == 1 ? "" : "s");
    }
    const struct last_line line = {
        .failure = about, .undecided = about, .worst = worst_words(&pools), .warnings = warnings};
    report_last_status(test->worst, line,
                       phrase_of("%s%s", count.text, test->totals.length > 0 ? test->totals.bytes : "").text, stdout);
    text_free(&replay);
    test_pools_free(&pools);
}
