#include "sim/command/hunt/failing.h"

#include "sim/base/memory.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/report/report.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/report/reasons.h"
#include "sim/run/words/names.h"
#include "sim/scenario/derive.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/*
 * Writes an "expect=[...]" setting that requires the checks with expected violations to hold, so that the run counts as
 * failed. Returns false if no violation is expected.
 */
static bool expect_to_hold(const struct scenario *scenario, struct text *set) {
    if (!scenario_expects_violation(scenario)) {
        return false;
    }
    cJSON *tree = derive_tree(scenario);
    cJSON *expect = cJSON_GetObjectItemCaseSensitive(tree, "expect");
    for (cJSON *item = expect->child; item != NULL; item = item->next) {
        cJSON_DeleteItemFromObjectCaseSensitive(item, "is");
    }
    text_add(set, "expect=");
    json_print(expect, set);
    cJSON_Delete(tree);
    return true;
}

enum failure { FAILS_NOT, FAILS_TO_BE_VIOLATED, FAILS_OTHERWISE };

static enum failure failure_of(const struct scenario *scenario) {
    struct trial trial = trial_of_scenario(scenario, true);
    bool is_check = trial.expectation >= 0 && scenario->expectations[trial.expectation].kind == EXPECT_CHECK;
    return trial.fingerprint.text[0] == '\0' ? FAILS_NOT : is_check ? FAILS_TO_BE_VIOLATED : FAILS_OTHERWISE;
}

struct scenario *failing_read_as_written(const struct invocation *line) {
    struct scenario_options reading = options_reading(line);
    reading.keeps_origin = true;
    const char **sets = memory_new((size_t)reading.set_count + 1, sizeof *sets);
    memcpy(sets, reading.sets, reading.set_count * sizeof *sets);
    reading.sets = sets;
    struct scenario *scenario = single_read_case(line->command, line->operands[0], &reading);
    struct text set = {0};
    enum failure failure = scenario != NULL && expect_to_hold(scenario, &set) ? failure_of(scenario) : FAILS_OTHERWISE;
    if (failure != FAILS_OTHERWISE) {
        if (!option_exists(line, "--json") || !option_given(line, "--json")) {
            printf(failure == FAILS_NOT
                       ? "%s expects a violation, which counts as a failure here\n"
                       : "%s expects a violation that does not happen; `spacelike run` reports that as violated\n",
                   line->operands[0]);
        }
        sets[reading.set_count++] = set.bytes;
        scenario_free(scenario);
        scenario = single_read_case(line->command, line->operands[0], &reading);
    }
    text_free(&set);
    free(sets);
    return scenario;
}

struct scenario *failing_expect_claim(struct scenario *scenario) {
    struct scenario *expecting = scenario != NULL ? trial_expect_broken_claim(scenario) : NULL;
    if (expecting == NULL) {
        return scenario;
    }
    scenario_free(scenario);
    return expecting;
}

enum exit_status failing_doubt(const char *command, const struct trial *trial) {
    if (trial->lacks_memory) {
        fprintf(stderr, "spacelike %s: no verdict, because the run had too little memory\n", command);
        return EXIT_OWN_FAULT;
    }
    if (trial->is_inconclusive) {
        fprintf(stderr, "spacelike %s: no verdict, because %s is inconclusive: %s\n", command, trial->open_check,
                trial->open_why);
        return EXIT_INCONCLUSIVE;
    }
    if (trial->is_untested) {
        fprintf(stderr, "spacelike %s: no verdict, because no request succeeded, or none was sent; run says more\n",
                command);
        return EXIT_INCONCLUSIVE;
    }
    if (trial->lacks_chance) {
        fprintf(stderr, "spacelike %s: no verdict, because an expectation had no chance to fail; run says why\n",
                command);
        return EXIT_INCONCLUSIVE;
    }
    return EXIT_HELD;
}

struct guess_verdict failing_judge(void *context, const struct scenario *variant, bool is_rough) {
    (void)is_rough;
    const bool *has_failed = context;
    struct trial trial = trial_of_scenario(variant, true);
    bool fails = trial.fingerprint.text[0] != '\0';
    if (!trial.is_readable || (!fails && trial.is_inconclusive)) {
        return (struct guess_verdict){.change = GUESS_NOT_JUDGED};
    }
    return fails == *has_failed ? (struct guess_verdict){.change = GUESS_SAME}
           : fails              ? (struct guess_verdict){GUESS_WORSE, "The run fails"}
                                : (struct guess_verdict){GUESS_BETTER, "The run holds"};
}

/* A saved scenario has fixed faults, so it may fail at another time or node than the run that was reported. */
static void tell_explanation(const struct run *run, const char *told) {
    const struct run_check *check = run_first_failure(run);
    if (check == NULL || check_detail(run, check).text[0] == '\0') {
        return;
    }
    const struct check_detail named = check_detail_with_names(run, check);
    const char *detail = named.text, *line = strchr(detail, '\n');
    if (line != NULL && (told == NULL || strncmp(detail, told, strlen(told)) != 0)) {
        printf("  %s%.*s\n", told != NULL ? "in the saved scenario: " : "", (int)(line - detail), detail);
    }
    for (; line != NULL; line = strchr(line + 1, '\n')) {
        printf("  %.*s\n", (int)strcspn(line + 1, "\n"), line + 1);
    }
}

/* The read that the counterexample is about; NULL: it is about something else. */
static const struct operation *find_read(const struct run *run, const struct check_result *result) {
    const struct history *history = load_history(run->load);
    const struct verdict_event *event = &result->events[0];
    for (uint32_t i = 0; i < history->count && result->event_count > 0 && event->is_client; i++) {
        const struct operation *it = &history->operations[i];
        if (it->kind == OP_READ && it->process == event->who && it->completed == event->at) {
            return it;
        }
    }
    return NULL;
}

/* The last role that the node has published by this time. */
static struct probe find_role(const struct run *run, node_id node, sim_time at) {
    struct probe_reader reader = probes_read(&run->probes, cluster_node_count(run->cluster));
    struct probe probe, role = {.a = ROLE_NONE};
    while (probes_next(&reader, &probe) && probe.at <= at) {
        if (probe.kind == PROBE_ROLE && probe.node == node) {
            role = probe;
        }
    }
    probes_end(&reader);
    return role;
}

static void tell_answerer(const struct run *run) {
    static const char *const roles[ROLE_COUNT] = {[ROLE_FOLLOWER] = "a follower",
                                                  [ROLE_CANDIDATE] = "a candidate",
                                                  [ROLE_LEADER] = "the leader",
                                                  [ROLE_LEARNER] = "a learner"};
    const struct run_check *check = run_first_failure(run);
    const struct operation *read = check != NULL ? find_read(run, &check->result) : NULL;
    if (read == NULL || read->served_by == NODE_NONE) {
        return;
    }
    const struct probe role = find_role(run, read->served_by, read->completed);
    printf("  %s answered this read.", names_node(run->scenario, read->served_by).text);
    if (role.a < ROLE_COUNT && roles[role.a] != NULL) {
        printf(" When the answer arrived, it was %s in term %llu.", roles[role.a], (unsigned long long)role.b);
    }
    printf("\n");
}

static void tell_repair(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_config *fault = &run->scenario->faults[cluster_occurrence(run->cluster, i)->fault];
        if (strcmp(fault->name, "repair") == 0 && fault_harms(fault->kind, HARM_DOWN)) {
            printf("\nThe fault \"repair\" is the hunt's last step: it restarts every node after the other faults.\n");
            return;
        }
    }
}

void failing_tell_story(const char *path, const char *told) {
    struct scenario_options reading = {.models = built_in_models()};
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, &reading, &errors);
    if (scenario != NULL) {
        struct run_options options = {.keep = KEEP_STEPS | KEEP_SAMPLES,
                                      .checks = CHECKS_NO_CLAIMS,
                                      .stop_at_violation = true,
                                      .catches_assertions = true};
        struct report_style style = {.colour = wants_colour(stdout)};
        struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
        tell_explanation(run, told);
        tell_answerer(run);
        report_story(run, &style, stdout);
        tell_repair(run);
        additions_act((struct command_moment){.kind = MOMENT_FAILURE_TOLD, .run = run, .to = stdout});
        run_free(run);
    }
    scenario_free(scenario);
    text_free(&errors);
}
