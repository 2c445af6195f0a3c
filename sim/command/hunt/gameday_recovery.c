#include "sim/command/hunt/gameday_recovery.h"

#include "sim/base/units.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/stopped.h"
#include "sim/command/hunt/why_settings.h"
#include "sim/command/report/report.h"
#include "sim/format/json_write.h"
#include "sim/host/stop.h"
#include "sim/search/gameday/recovery.h"
#include "sim/search/why/setting_search.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

static const char *share_words(char text[32], double share) {
    return share < 0 ? "-" : units_print_share(text, 32, share);
}

static void print_cases(const struct recovery *recovery, uint64_t seeds) {
    int width = 0;
    for (uint32_t i = 0; i < recovery->count; i++) {
        int length = (int)strlen(recovery->cases[i].words);
        width = length > width ? length : width;
    }
    printf("\n  %9s  %*s  %9s  %10s\n", "", width, "", "meanwhile", "afterwards");
    for (uint32_t i = 0; i < recovery->count; i++) {
        const struct recovery_case *one = &recovery->cases[i];
        char during[32], after[32];
        printf("  %-9s  %-*s  %9s  %10s",
               i == 0               ? ""
               : one->collapsed > 0 ? "collapses"
                                    : "recovers",
               width, one->words, share_words(during, one->during), share_words(after, one->after));
        if (one->collapsed > 0 && seeds > 1) {
            printf("  (%u of %" PRIu64 " seeds)", one->collapsed, seeds);
        }
        printf("\n");
    }
    printf("\n");
}

static void print_recovery(const struct scenario *scenario, const struct recovery *recovery, uint64_t seeds) {
    struct text words = {0};
    char share[32];
    printf("%s\n", scenario->title);
    if (!recovery->is_steady) {
        text_add(&words,
                 "Without any fault, %s of the operations succeed in the long run, so faults would prove nothing. "
                 "`spacelike run` shows where they wait.",
                 recovery->cases[0].after < 0 ? "none" : share_words(share, recovery->cases[0].after));
        report_wrapped(stdout, words.bytes, 0, 0);
        text_free(&words);
        return;
    }
    text_add(&words,
             "The scenario has no faults, so gameday injects some into each system, for %d s each. The table shows %s "
             "during the fault and %d s afterwards. Less than %s afterwards is a collapse.",
             (int)(RECOVERY_FAULT_TIME / SIM_SECOND), recovery->metric, (int)(RECOVERY_WAIT / SIM_SECOND),
             share_words(share, recovery->least));
    report_wrapped(stdout, words.bytes, 0, 0);
    print_cases(recovery, seeds);
    if (recovery_worst(scenario, recovery) == NULL) {
        printf("It recovers from each of these faults, with %" PRIu64 " seed%s.\n", seeds, seeds == 1 ? "" : "s each");
        if (!setting_search_applies(scenario)) {
            printf("No caller in the scenario has a timeout or retries. If your real callers do, add them: spacelike "
                   "explain "
                   "retries\n");
        }
    }
    text_free(&words);
}

static void print_json(const struct scenario *scenario, const struct recovery *recovery, uint64_t seeds) {
    struct json_writer json = {.file = stdout};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", scenario->path);
    json_put_count(&json, "seeds", seeds);
    json_put_string(&json, "metric", recovery->metric);
    json_put_number(&json, "at_least", recovery->least);
    json_begin_array_lines(&json, "recovery");
    for (uint32_t i = 0; i < recovery->count; i++) {
        const struct recovery_case *one = &recovery->cases[i];
        json_begin_object(&json, NULL);
        json_put_string(&json, "fault", recovery_kind_name(one->kind));
        json_put_string(&json, "system", i == 0 ? "" : scenario->systems[one->system].name);
        json_put_count(&json, "collapsed", one->collapsed);
        json_put_seed(&json, "seed", one->seed);
        json_put_number(&json, "during", one->during < 0 ? NAN : one->during);
        json_put_number(&json, "after", one->after < 0 ? NAN : one->after);
        json_end(&json);
    }
    json_end(&json);
    json_end(&json);
}

static bool write_collapse(const struct scenario *scenario, const struct recovery *recovery,
                           const struct invocation *line) {
    const struct recovery_case *worst = recovery_worst(scenario, recovery);
    struct text content = {0}, path = {0}, usual = {0};
    recovery_write(scenario, recovery, worst, worst->seed, &content);
    outputs_name_after(scenario->path, "collapse", &usual);
    bool is_written = outputs_write_scenario(line, usual.bytes, &content, &path);
    if (path.length > 0 && !option_given(line, "--json")) {
        printf("Wrote %s, in which %s. ", path.bytes, worst->words);
        command_print(stdout, "To see the collapse: ", "run", path.bytes);
        why_settings_suggest(scenario, path.bytes, NULL);
    }
    text_free(&content);
    text_free(&path);
    text_free(&usual);
    return is_written;
}

enum exit_status gameday_recovery(const struct scenario *scenario, const struct gameday_options *options,
                                  const struct invocation *line) {
    bool json = option_given(line, "--json");
    stop_watch();
    struct recovery recovery = recovery_run(scenario, built_in_models(), options);
    int stopped = stop_end();
    bool has_collapsed = recovery_worst(scenario, &recovery) != NULL;
    enum exit_status status = has_collapsed ? EXIT_BROKE : recovery.is_steady ? EXIT_HELD : EXIT_INCONCLUSIVE;
    if (options->progress != NULL) {
        fprintf(stderr, TERMINAL_CLEAR);
    }
    if (stopped != 0) {
        stopped_tell("stopped before all faults were tried");
        stopped_begin_again("--seeds", "%" PRIu64, options->first);
    } else if (recovery.problem[0] != '\0') {
        fprintf(stderr, "spacelike gameday: no verdict, because %s\n", recovery.problem);
        status = EXIT_OWN_FAULT;
    } else {
        (json ? print_json : print_recovery)(scenario, &recovery, options->last - options->first + 1);
        if (has_collapsed && (option_given(line, "--out") || !json) && !write_collapse(scenario, &recovery, line)) {
            status = EXIT_INPUT;
        }
    }
    recovery_free(&recovery);
    stop_as(stopped);
    return status;
}
