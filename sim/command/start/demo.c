/* spacelike demo: what seven designs cost, and how one of them breaks if it has a bug. */
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/report/report.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/report/report_service.h"
#include "sim/command/sweep/choice_runs.h"
#include "sim/command/sweep/choice_show.h"
#include "sim/report/sentence.h"
#include "sim/study/choice/words.h"

#include <stdlib.h>

/* `design` may be NULL. Returns NULL after an error message. */
static struct scenario *read_shipped(const char *name, const char *design) {
    struct text path = {0}, errors = {0};
    text_add(&path, "%s/%s", scenario_folder(), name);
    struct scenario *scenario =
        scenario_read(path.bytes, &(struct scenario_options){.models = built_in_models(), .design = design}, &errors);
    if (scenario == NULL) {
        fprintf(stderr, "spacelike demo: %s", errors.bytes != NULL ? errors.bytes : "a scenario is missing\n");
    }
    text_free(&path);
    text_free(&errors);
    return scenario;
}

static void say(const char *words) {
    printf("\n");
    report_wrapped(stdout, words, 0, 0);
}

static void begin_story(const char *question) {
    printf("\n================================================================================\n");
    say(question);
}

/* Each story fits one screen. */
static void tell_choice(const struct choice *choice) {
    say(choice_conditions(choice).text);
    report_period(choice, NORMAL_PERIOD, stdout);
    say("Each design has a node in each region. A stale read misses an acknowledged write. In the column PACELC, EC "
        "means that reads are never stale, and EL that they may be stale but are faster. PA means that every side of a "
        "partition is served, and PC that some side is not. A figure with ~ varies between seeds.");
    begin_story("SECOND STORY. What happens to the same users when Tokyo is cut off?");
    for (uint32_t period = NORMAL_PERIOD + 1; period < choice->period_count; period++) {
        report_period(choice, period, stdout);
    }
    struct finding_groups groups = choice_group_findings(choice), warnings = groups;
    warnings.count = groups.warnings; /* it has no failure, so they come first */
    report_finding_groups(&warnings, choice->row_count, false, stdout);
    printf("  and %u minor findings; run `spacelike compare` to see them\n", groups.count - groups.warnings);
    finding_groups_free(&groups);
}

static enum exit_status compare_designs(const char *name) {
    enum { SEEDS = 2 };
    struct scenario *all[DESIGNS_MOST] = {read_shipped(name, NULL)};
    if (all[0] == NULL) {
        return EXIT_OWN_FAULT;
    }
    const struct named_designs *designs = &all[0]->designs;
    struct choice *choice = choice_new(SEEDS);
    for (uint32_t i = 0; i < designs->count && choice->row_count == i; i++) {
        all[i] = i == 0 ? all[0] : read_shipped(name, designs->names[i]);
        if (all[i] != NULL) {
            choice_add_row(choice, designs->names[i], all[i]);
        }
    }
    const bool is_whole = choice->row_count == designs->count && choice_run_rows(choice, all, 1, SEEDS, 0) == 0;
    for (uint32_t i = 0; i < choice->row_count; i++) {
        scenario_free(all[i]);
    }
    if (is_whole) {
        choice_pool(choice, SEEDS);
        tell_choice(choice);
    }
    choice_free(choice);
    return is_whole ? EXIT_HELD : EXIT_OWN_FAULT;
}

static enum exit_status show_bug(const char *name) {
    struct scenario *scenario = read_shipped(name, NULL);
    if (scenario == NULL) {
        return EXIT_OWN_FAULT;
    }
    struct run *run =
        evaluate(scenario, &(struct run_options){.keep = KEEP_STEPS, .stop_at_violation = true}, &evaluation_of_rows);
    const enum exit_status status = exit_of_verdict(result_verdict(run->result));
    struct sentence sentence;
    if (sentence_of_goals(run, &sentence)) {
        printf("%s: a voter crashes, forgets its vote, and votes again.\n", sentence.lead.text);
    }
    report_story(run, &(struct report_style){.colour = wants_colour(stdout)}, stdout);
    run_free(run);
    scenario_free(scenario);
    return status;
}

static bool can_open_window(void) {
#ifdef SPACELIKE_WINDOW
    const char *x11 = getenv("DISPLAY"), *wayland = getenv("WAYLAND_DISPLAY");
    return (x11 != NULL && x11[0] != '\0') || (wayland != NULL && wayland[0] != '\0');
#else
    return false;
#endif
}

static enum exit_status run_demo(const struct invocation *line) {
    (void)line;
    printf("FIRST STORY. What do Raft, Paxos and quorums cost in three regions of AWS?\n");
    fflush(stdout);
    const enum exit_status first = compare_designs("new/pacelc.jsonc");
    begin_story("THIRD STORY. Would the checks catch a bug? In this Raft, a server replies to a candidate before its "
                "vote is on disk (a real bug: hashicorp/raft#661). The fault \"voter-blinks\" crashes one of three "
                "servers again and again.");
    printf("\n");
    const enum exit_status second = show_bug("raft/vote-not-durable.json");
    printf("\nCompare designs in your regions: %sspacelike new pacelc\n"
           "Run these checks in CI:          %sspacelike new --ci github\n"
           "Look at one run in detail:       %sspacelike run scenarios/raft/leader-partition.json\n",
           program_folder(), program_folder(), program_folder());
    if (can_open_window()) {
        printf("Race two designs:                %sspacelike view\n"
               "Watch a run:                     %sspacelike view scenarios/raft/leader-partition.json\n",
               program_folder(), program_folder());
    } else if (has_extensions) {
        printf("Watch a run in a browser:        %sspacelike page scenarios/raft/leader-partition.json   (then open "
               "lab.html)\n",
               program_folder());
    }
    return exit_worse(first, second);
}

const struct command command_demo = {
    .name = "demo",
    .group = COMMANDS_START,
    .is_main = true,
    .arguments = "",
    .summary = "compare seven designs in three regions, and catch a bug in Raft",
    .about = "Shows what Raft, Paxos and quorums cost in three regions, and what they serve\n"
             "while one region is cut off. Then it runs Raft with a real bug, which elects two\n"
             "leaders in one term.\n",
    .run = run_demo,
};
