#include "sim/command/hunt/hunt_print.h"

#include "sim/base/units.h"
#include "sim/command/base/command.h"
#include "sim/run/summary.h"
#include "sim/statistics/statistics.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

void hunt_tell_finding(const struct hunt_options *options, const struct hunt_finding *finding, const char *path) {
    struct text errors = {0}, drawn = {0};
    struct scenario *scenario = swarm_draw(options->swarm, finding->seed, &errors);
    const struct fingerprint *fingerprint = &finding->trial.fingerprint;
    printf("\nseed %" PRIu64 " fails: %.*s\n", finding->seed, fingerprint_title(fingerprint), fingerprint->text);
    if (finding->trial.detail[0] != '\0') {
        printf("  %s\n", finding->trial.detail);
    }
    if (finding->seeds > 1) {
        printf("  %" PRIu64 " seeds failed in this way\n", finding->seeds);
    }
    printf("generated scenario:\n");
    if (scenario != NULL) {
        swarm_describe(scenario, &drawn);
        printf("%s", drawn.bytes);
    }
    printf("run it:    %sspacelike run %s%s\n", program_folder(), path, summary_plugins());
    printf("shrink it: %sspacelike shrink %s%s\n", program_folder(), path, summary_plugins());
    scenario_free(scenario);
    text_free(&errors);
    text_free(&drawn);
}

/* With `only_open`, lists only the goals that no run judged or reached. */
static void add_goals(const struct hunt_options *options, const struct hunt_result *result, bool only_open,
                      struct text *out) {
    const char *between = "";
    text_add(out, ", \"%s\": [", only_open ? "open_goals" : "goals");
    for (uint32_t i = 0; i < result->goal_count; i++) {
        struct text words = {0};
        hunt_goal_words(options, result, i, &words);
        if (only_open && result->goals[i].runs == 0) {
            text_add(out, "%s", between);
            text_add_json(out, words.bytes);
            between = ", ";
        } else if (!only_open) {
            text_add(out, "%s{\"goal\": ", between);
            text_add_json(out, words.bytes);
            text_add(out, ", \"runs\": %" PRIu64 "}", result->goals[i].runs);
            between = ", ";
        }
        text_free(&words);
    }
    text_add(out, "]");
}

void hunt_tell_json(const struct hunt_options *options, const struct hunt_result *result, char *const *paths) {
    const struct hunt_progress *totals = &result->totals;
    struct text out = {0};
    text_add(&out,
             "{\"schema\": 1, \"runs\": %" PRIu64 ", \"inconclusive\": %" PRIu64 ", \"failed\": %" PRIu64
             ", \"events\": %" PRIu64 ", \"simulated_s\": ",
             totals->runs, totals->inconclusive, totals->failed, totals->events);
    text_add_json_number(&out, totals->simulated_s);
    text_add(&out, ", \"findings\": [");
    for (uint32_t i = 0; i < result->finding_count; i++) {
        const struct hunt_finding *finding = &result->findings[i];
        char check[64];
        text_add(&out, "%s{\"seed\": %" PRIu64 ", \"seeds\": %" PRIu64 ", \"check\": ", i == 0 ? "" : ", ",
                 finding->seed, finding->seeds);
        text_add_json(&out, fingerprint_check_name(&finding->trial.fingerprint, check, sizeof check));
        text_add(&out, ", \"fingerprint\": ");
        text_add_json(&out, finding->trial.fingerprint.text);
        text_add(&out, ", \"detail\": ");
        text_add_json(&out, finding->trial.detail);
        text_add(&out, ", \"at_s\": ");
        text_add_json_number(&out, (double)finding->trial.failed_at / 1e9);
        text_add(&out, ", \"scenario\": ");
        text_add_json(&out, paths[i]);
        text_add(&out, ", \"host\": {\"wall_s\": ");
        text_add_json_number(&out, finding->wall_s);
        text_add(&out, "}}");
    }
    text_add(&out, "], \"inconclusive_seeds\": [");
    for (uint32_t i = 0; i < result->doubt_count; i++) {
        const struct hunt_doubt *doubt = &result->doubts[i];
        text_add(&out, "%s{\"seed\": %" PRIu64 ", \"check\": ", i == 0 ? "" : ", ", doubt->seed);
        text_add_json(&out, doubt->check);
        text_add(&out, ", \"why\": ");
        text_add_json(&out, doubt->why);
        text_add(&out, "}");
    }
    const char *lack = result->totals.failed == 0 ? hunt_lack(result) : NULL;
    text_add(&out, "], \"idle\": %" PRIu64 ", \"lack\": ", totals->idle);
    if (lack != NULL) {
        text_add_json(&out, lack);
    } else {
        text_add(&out, "null");
    }
    if (options->clean > 0) {
        text_add(&out, ", \"fixed\": {\"clean\": %" PRIu64 ", \"needed\": %" PRIu64 "}", hunt_clean(result),
                 options->clean);
    }
    add_goals(options, result, true, &out);
    add_goals(options, result, false, &out);
    text_add(&out, ", \"reached\": ");
    hunt_coverage_json(&result->reached, &out);
    text_add(&out, ", \"host\": {\"wall_s\": ");
    text_add_json_number(&out, totals->wall_s);
    text_add(&out, "}}\n");
    fwrite(out.bytes, 1, out.length, stdout);
    text_free(&out);
}

static void print_totals(const struct hunt_result *result) {
    const struct hunt_progress *totals = &result->totals;
    char wall[32];
    units_print_duration(wall, sizeof wall, totals->wall_s);
    printf("%" PRIu64 " runs, %.4g simulated hours, %s (%.3g runs per second): ", totals->runs,
           totals->simulated_s / 3600, wall, (double)totals->runs / (totals->wall_s + 1e-9));
    const char *lack = hunt_lack(result);
    if (totals->failed == 0 && lack != NULL) {
        printf("nothing was tested, because %s", lack);
    } else if (totals->failed == 0 && hunt_clean(result) == 0) {
        printf("none failed, but none could be judged completely");
    } else if (totals->failed == 0) {
        struct estimate rate = statistics_share_exact(0, hunt_clean(result), 0.95);
        printf("none failed, so with 95%% confidence fewer than one seed in %.0f fails", floor(1 / rate.high));
    } else {
        printf("%" PRIu64 " failed, in %u way%s", totals->failed, result->finding_count,
               result->finding_count == 1 ? "" : "s");
    }
    printf("; %" PRIu64 " inconclusive", totals->inconclusive);
    if (totals->idle > 0) {
        printf(", %" PRIu64 " with nothing to judge", totals->idle);
    }
    printf("\n");
}

static void print_goals(const struct hunt_options *options, const struct hunt_result *result) {
    for (uint32_t i = 0; i < result->goal_count; i++) {
        const struct hunt_goal *goal = &result->goals[i];
        struct text words = {0};
        hunt_goal_words(options, result, i, &words);
        if (goal->runs == 0) {
            printf(goal->is_state ? "  no run reached this: %s\n" : "  no run could check %s: there were no samples\n",
                   words.bytes);
        } else if (!goal->is_state && goal->runs < result->totals.runs) {
            printf("  %" PRIu64 " runs could check %s\n", goal->runs, words.bytes);
        }
        text_free(&words);
    }
}

static void print_reached(const struct hunt_options *options, const struct hunt_result *result) {
    const struct model *model = options->swarm->model;
    bool has_leaders = model == NULL || model->has_leader || model->uses != NULL;
    struct text out = {0};
    hunt_coverage_describe(&result->reached, has_leaders, &out);
    fwrite(out.bytes != NULL ? out.bytes : "", 1, out.length, stdout);
    text_free(&out);
}

/* Prints the inconclusive seeds for each check, with the reason for the first seed. */
static void print_doubts(const struct hunt_result *result) {
    enum { MOST_SEEDS = 12 };
    for (uint32_t i = 0; i < result->doubt_count; i++) {
        const struct hunt_doubt *first = &result->doubts[i];
        bool is_told = false;
        for (uint32_t j = 0; j < i && !is_told; j++) {
            is_told = strcmp(result->doubts[j].check, first->check) == 0;
        }
        if (is_told) {
            continue;
        }
        uint32_t count = 0;
        printf("  %s is inconclusive with seed", first->check);
        for (uint32_t j = i; j < result->doubt_count; j++) {
            if (strcmp(result->doubts[j].check, first->check) == 0 && count++ < MOST_SEEDS) {
                printf("%s %" PRIu64, count == 1 ? "" : ",", result->doubts[j].seed);
            }
        }
        if (count > MOST_SEEDS) {
            printf(" and %u more", count - MOST_SEEDS);
        }
        printf("%s%s\n", first->why[0] != '\0' ? "; the first: " : "", first->why);
    }
}

void hunt_tell(const struct hunt_options *options, const struct hunt_result *result) {
    print_totals(result);
    print_doubts(result);
    print_goals(options, result);
    if (result->totals.failed == 0) {
        print_reached(options, result);
    }
}
