#include "sim/command/hunt/hunt_page.h"

#include "sim/command/base/pages/playable.h"
#include "sim/command/hunt/unjudged.h"
#include "sim/evaluate/evaluate.h"
#include "sim/report/summary/summary.h"
#include "viz/report/html_cases.h"

#include <string.h>

enum { MOST_TOLD = 3 }; /* number of failures whose story is shown */

/* A run that crashes the program is not repeated for the page, because it would crash this process too. */
static void add_prey(const struct hunt_options *options, const struct html_prey *prey, bool is_first, bool is_told,
                     struct text *out) {
    struct html_prey told = *prey;
    struct text errors = {0};
    struct scenario_options reading = {.models = options->swarm->models};
    struct scenario *scenario = is_told ? scenario_read(prey->path, &reading, &errors) : NULL;
    struct run_options running = {0};
    struct run *run =
        scenario != NULL && trial_reaches_end(scenario) ? evaluate(scenario, &running, &evaluation_of_rows) : NULL;
    told.run = run;
    html_hunt_prey(&told, is_first, out);
    run_free(run);
    scenario_free(scenario);
    text_free(&errors);
}

static void add_player(const struct hunt_options *options, const struct html_prey *preys, uint32_t count,
                       struct text *out) {
    const struct scenario_options reading = {.models = options->swarm->models};
    struct playable playable = {0};
    struct text errors = {0};
    for (uint32_t i = 0; i < count && i < PLAYABLE_MOST; i++) {
        struct scenario *scenario = scenario_read(preys[i].path, &reading, &errors);
        if (scenario != NULL) {
            playable_add_run(&playable, preys[i].path, scenario, 0);
        }
        scenario_free(scenario);
    }
    playable_add_to_report("hunt", &playable, out);
    playable_free(&playable);
    text_free(&errors);
}

static void describe_draw(const struct hunt_options *options, const struct hunt_finding *finding, struct text *out) {
    struct text errors = {0};
    struct scenario *scenario = finding->is_walk ? NULL : swarm_draw(options->swarm, finding->seed, &errors);
    text_add(out, "%s", "");
    if (scenario != NULL) {
        swarm_describe(scenario, out);
    }
    scenario_free(scenario);
    text_free(&errors);
}

enum exit_status hunt_page_write(const struct hunt_page *page, const struct hunt_options *options,
                                 const struct hunt_result *result) {
    struct html_prey preys[HUNT_MOST_FINDINGS];
    struct text drawn[HUNT_MOST_FINDINGS] = {{0}}, out = {0}, title = {0}, unjudged = {0};
    for (uint32_t i = 0; i < result->finding_count; i++) {
        const struct hunt_finding *finding = &result->findings[i];
        describe_draw(options, finding, &drawn[i]);
        preys[i] = (struct html_prey){.seed = finding->seed,
                                      .seeds = finding->seeds,
                                      .fingerprint = finding->trial.fingerprint.text,
                                      .detail = finding->trial.detail,
                                      .drawn = drawn[i].bytes,
                                      .path = page->scenarios[i],
                                      .folder = program_folder(),
                                      .options = summary_plugins()};
    }
    text_add(&title, "Hunt: %s", page->operand);
    unjudged_describe(options, result, &unjudged);
    struct html_hunt hunt = {.title = title.bytes,
                             .unjudged = unjudged.length > 0 ? unjudged.bytes : NULL,
                             .runs = result->totals.runs,
                             .failed = result->totals.failed,
                             .inconclusive = result->totals.inconclusive,
                             .simulated_s = result->totals.simulated_s,
                             .wall_s = result->totals.wall_s,
                             .preys = preys,
                             .prey_count = result->finding_count};
    html_hunt_begin(&hunt, &out);
    for (uint32_t i = 0; i < result->finding_count; i++) {
        char check[64];
        fingerprint_check_name(&result->findings[i].trial.fingerprint, check, sizeof check);
        add_prey(options, &preys[i], i == 0, i < MOST_TOLD && strcmp(check, "crash") != 0, &out);
    }
    struct page_origin origin = page_origin_of(page->again, result->totals.wall_s);
    html_hunt_end(&origin, &out);
    if (page->has_player) {
        add_player(options, preys, result->finding_count, &out);
    }
    enum exit_status status = page_try_write(page->path, &out, page->say_to, page->errors) ? EXIT_HELD : EXIT_INPUT;
    for (uint32_t i = 0; i < result->finding_count; i++) {
        text_free(&drawn[i]);
    }
    text_free(&out);
    text_free(&title);
    text_free(&unjudged);
    return status;
}
