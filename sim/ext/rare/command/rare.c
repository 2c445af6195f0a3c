/* spacelike rare: estimates how often operations fail if failures are very rare. */
#include "sim/ext/rare/study/rare.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/base/terminal/table.h"
#include "sim/format/json_write.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/statistics/statistics.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { MOST_SEEDS = 100000, MOST_DESIGNS = 26 };

/* A design, and the results of its runs. */
struct study {
    const struct scenario *scenario;
    struct rare_plan plan;
    uint64_t first, count; /* seeds */
    uint64_t left;         /* number of seeds not run, because the command was interrupted */
    struct rare_result *results;
    uint32_t crashed;
    double seconds;        /* processor time, including the time for planning */
    struct estimate share; /* share of failed operations */
    int stopped;           /* the signal that stopped it after the first `count` seeds; 0: complete */
};

/* A worker's result for one seed. */
struct seed_result {
    struct rare_result result;
    double seconds;
};

static double computing_seconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

static int run_seed(void *context, uint64_t task, struct text *out) {
    const struct study *study = context;
    struct scenario scenario = *study->scenario;
    scenario.seed = study->first + task;
    double started = computing_seconds();
    struct seed_result done = {.result = rare_run(&scenario, &study->plan)};
    done.seconds = computing_seconds() - started;
    text_add_bytes(out, (const char *)&done, sizeof done);
    return 0;
}

static bool record_result(void *context, const struct worker_result *result) {
    struct study *study = context;
    struct seed_result done;
    if (result->length == sizeof done) {
        memcpy(&done, result->bytes, sizeof done);
        study->results[result->task] = done.result;
        study->seconds += done.seconds;
    } else {
        study->crashed++;
    }
    progress_print("seed %" PRIu64, study->first + result->task);
    return true;
}

/*
 * The share of failed operations over all seeds, as a ratio of two means. Its interval is computed from each seed's
 * deviation from that ratio.
 */
static struct estimate share_of(const struct study *study) {
    double failed = 0, all = 0, *off = calloc(study->count, sizeof *off);
    for (uint64_t i = 0; i < study->count; i++) {
        failed += study->results[i].failed;
        all += study->results[i].all;
    }
    double share = failed / all, mean = all / (double)study->count;
    for (uint64_t i = 0; i < study->count; i++) {
        off[i] = share + (study->results[i].failed - share * study->results[i].all) / mean;
    }
    struct estimate estimate = statistics_mean_t(off, study->count, 0.95);
    estimate.low = estimate.low > 0 ? estimate.low : 0;
    free(off);
    return estimate;
}

/* ---- Output ---- */

static double minutes_a_year(double share) {
    return share * 365.25 * 24 * 60;
}

static void print_levels(const struct study *study) {
    printf("\n  %s   copies at this level   reached, all seeds\n", study->plan.queue_step > 0 ? "queue" : "faults");
    for (uint32_t level = 1; level < RARE_LEVELS; level++) {
        uint64_t reached = 0;
        for (uint64_t i = 0; i < study->count; i++) {
            reached += study->results[i].reached[level];
        }
        if (reached == 0) {
            return;
        }
        printf("  %6u   %20u   %18" PRIu64 "\n", level * (study->plan.queue_step > 0 ? study->plan.queue_step : 1),
               study->plan.copies[level], reached);
    }
}

/* The width of an interval shrinks with the square root of the computing time. */
static double seconds_for_a_tenth(const struct study *study) {
    double off = (study->share.high - study->share.value) / study->share.value / 0.1;
    return study->seconds * off * off;
}

/* NAN if the scenario has no prices. */
static double cost_per_hour(const struct study *study) {
    double sum = study->scenario->tariffs != NULL ? 0 : (double)NAN;
    for (uint64_t i = 0; i < study->count; i++) {
        sum += study->results[i].cost_per_hour;
    }
    return sum / (double)study->count;
}

static void print_scope(void) {
    printf("  rare counts only failed operations. It does not look for lost writes, stale reads, stops, backlogs or\n"
           "  violated checks; spacelike test does.\n");
}

static void print(const struct study *study) {
    const struct estimate *share = &study->share;
    uint64_t events = 0;
    for (uint64_t i = 0; i < study->count; i++) {
        events += study->results[i].events;
    }
    printf("%s   seeds %" PRIu64 " to %" PRIu64 "\n\n", study->scenario->title, study->first,
           study->first + study->count - 1);
    if (share->value > 0) {
        printf("  failed operations      %.3g   (%.3g to %.3g, with 95%% confidence)\n", share->value, share->low,
               share->high);
        printf("  availability           %.2f nines\n", measures_nines(share->value));
        printf("  minutes per year       %.3g   (%.3g to %.3g)\n", minutes_a_year(share->value),
               minutes_a_year(share->low), minutes_a_year(share->high));
    } else {
        printf("  no operation failed; try longer runs, more seeds or fewer nodes\n");
    }
    if (study->scenario->tariffs != NULL) {
        printf("  cost per hour          %.3g\n", cost_per_hour(study));
    }
    print_levels(study);
    printf("\n  %.3g events, %.3g s of processor time", (double)events, study->seconds);
    if (share->value > 0) {
        printf("; an interval of ± 10%% would take %.3g s", seconds_for_a_tenth(study));
    }
    printf("\n");
    bool is_random = study->plan.queue_step > 0;
    for (uint32_t i = 0; i < study->scenario->fault_count; i++) {
        is_random = is_random || fault_is_random(&study->scenario->faults[i]);
    }
    if (!is_random) {
        printf("  no fault happens at a random time (\"random\", or a distribution in the scenario), so --plain gives "
               "the same result\n");
    }
    print_scope();
}

static void print_json(const struct study *study) {
    const struct estimate *share = &study->share;
    struct json_writer json = {.file = stdout};
    json_begin_object(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", study->scenario->path);
    json_put_seed(&json, "seed_first", study->first);
    json_put_seed(&json, "seed_last", study->first + study->count - 1);
    json_begin_object(&json, "failed_share");
    json_put_number(&json, "value", share->value);
    json_put_number(&json, "low", share->low);
    json_put_number(&json, "high", share->high);
    json_end(&json);
    json_end(&json);
}

/* ---- Several designs ---- */

static void print_table(const struct study *studies, uint32_t count) {
    struct table table = {0};
    static const char *const titles[] = {"",          "minutes per year", "95% interval", "nines", "cost per hour",
                                         "computing", "for ± 10%"};
    for (size_t i = 0; i < sizeof titles / sizeof titles[0]; i++) {
        table_cell(&table, "%s", titles[i]);
    }
    table_end_row(&table);
    for (uint32_t i = 0; i < count; i++) {
        const struct study *study = &studies[i];
        const struct estimate *share = &study->share;
        table_cell(&table, "%s", study->scenario->title);
        table_cell(&table, "%.3g", minutes_a_year(share->value));
        table_cell(&table, "%.3g to %.3g", minutes_a_year(share->low), minutes_a_year(share->high));
        table_cell(&table, share->value > 0 ? "%.2f" : "-", measures_nines(share->value));
        table_cell(&table, study->scenario->tariffs != NULL ? "%.3g" : "-", cost_per_hour(study));
        table_cell(&table, "%.3g s", study->seconds);
        table_cell(&table, share->value > 0 ? "%.3g s" : "-", seconds_for_a_tenth(study));
        table_end_row(&table);
    }
    table_print(&table, 0, stdout);
    print_scope();
}

static uint32_t count_priced(const struct study *studies, uint32_t count) {
    uint32_t priced = 0;
    for (uint32_t i = 0; i < count; i++) {
        priced += studies[i].scenario->tariffs != NULL;
    }
    return priced;
}

/*
 * Whether the design is on the Pareto front of failures and cost. Unless all designs have a cost, only failures count.
 */
static bool is_on_front(const struct study *studies, uint32_t count, const struct study *study) {
    bool has_costs = count_priced(studies, count) == count;
    double share = study->share.value, cost = has_costs ? cost_per_hour(study) : 0;
    for (uint32_t i = 0; i < count; i++) {
        double other_share = studies[i].share.value, other_cost = has_costs ? cost_per_hour(&studies[i]) : 0;
        if (other_share <= share && other_cost <= cost && (other_share < share || other_cost < cost)) {
            return false;
        }
    }
    return true;
}

static void add_metric(const struct study *study, double value, double low, double high, struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_count(json, "runs", study->count);
    json_begin_array(json, "mean");
    json_put_number(json, NULL, value);
    json_put_number(json, NULL, low);
    json_put_number(json, NULL, high);
    json_end(json);
    json_end(json);
}

/* Writes the results in the format of a comparison, so that spacelike view can draw them. */
static void write_comparison(const struct study *studies, uint32_t count, struct text *out) {
    struct json_writer json = {.out = out};
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_number(&json, "level", 0.95);
    json_put_string(&json, "window", "all");
    json_put_strings(&json, "objectives", (const char *[]){"nines", "cost.per_hour"}, 2);
    json_begin_array_lines(&json, "designs");
    for (const struct study *study = studies; study < studies + count; study++) {
        json_begin_object(&json, NULL);
        json_put_string(&json, "name", study->scenario->path);
        json_put_count(&json, "runs", study->count);
        json_put_count(&json, "holds", study->count);
        json_put_bool(&json, "on_front", is_on_front(studies, count, study));
        json_end(&json);
    }
    json_end(&json);
    json_begin_object_lines(&json, "metrics");
    json_begin_array_lines(&json, "nines");
    for (const struct study *study = studies; study < studies + count; study++) {
        const struct estimate *share = &study->share;
        add_metric(study, measures_nines(share->value), measures_nines(share->high), measures_nines(share->low), &json);
    }
    json_end(&json);
    if (count_priced(studies, count) > 0) {
        json_begin_array_lines(&json, "cost.per_hour");
        for (const struct study *study = studies; study < studies + count; study++) {
            double cost = cost_per_hour(study);
            add_metric(study, cost, cost, cost, &json);
        }
        json_end(&json);
    }
    json_end(&json);
    json_end(&json);
}

static void print_comparison(const struct study *studies, uint32_t count) {
    struct text out = {0};
    write_comparison(studies, count, &out);
    fputs(out.bytes, stdout);
    text_free(&out);
}

static enum exit_status save_comparison(const struct study *studies, uint32_t count, const char *path) {
    struct text out = {0}, error = {0};
    write_comparison(studies, count, &out);
    bool is_written = output_write_file(stopped_result_path(path), &out, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike rare: %s", error.bytes);
    }
    text_free(&out);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

/* ---- The command ---- */

static struct rare_plan plan_for(const struct scenario *scenario, const struct invocation *line) {
    struct rare_plan plan = {.queue_step = (uint32_t)option_number(line, "--queue")};
    for (uint32_t level = 0; level < RARE_LEVELS; level++) {
        plan.copies[level] = 1;
    }
    return option_given(line, "--plain") ? plan : rare_plan_for(scenario, plan.queue_step);
}

/* Keeps the seeds before the first unfinished one. */
static void keep_finished(struct study *study) {
    uint64_t asked = study->count;
    study->count = 0;
    while (study->count < asked && study->results[study->count].events > 0) {
        study->count++;
    }
    study->left = asked - study->count;
}

static enum exit_status study_scenario(const struct invocation *line, struct study *study) {
    double started = computing_seconds();
    study->first = option_seeds(line, "--seeds").first;
    study->count = option_seeds(line, "--seeds").last - study->first + 1;
    study->results = calloc(study->count, sizeof *study->results);
    stop_watch();
    stop_abruptly("stopped while planning, before the first seed; no file was changed\n");
    study->plan = plan_for(study->scenario, line);
    stop_unwatch();
    study->seconds = computing_seconds() - started;
    stop_watch();
    workers_run(study->count, options_jobs(line), run_seed, record_result, study);
    study->stopped = stop_end();
    progress_clear();
    if (study->stopped != 0) {
        keep_finished(study);
    }
    double all = 0;
    for (uint64_t i = 0; i < study->count; i++) {
        all += study->results[i].all;
    }
    if (study->crashed > 0) {
        fprintf(stderr, "spacelike rare: %u of %" PRIu64 " runs crashed\n", study->crashed, study->count);
        return EXIT_OWN_FAULT;
    }
    if (all == 0 && study->stopped != 0) {
        return EXIT_INCONCLUSIVE;
    }
    if (all == 0) {
        return usage_error("rare", "%s: no operation finished; expected a workload", study->scenario->path);
    }
    study->share = share_of(study);
    return EXIT_HELD;
}

/* Warns of scenarios without prices, because a trade-off chart needs both failures and costs. */
static void tell_of_prices(const struct study *studies, uint32_t count) {
    uint32_t unpriced = count - count_priced(studies, count);
    if (unpriced > 0) {
        fprintf(stderr,
                "spacelike rare: %u of %u scenarios have no \"prices\", so charts cannot show their cost: spacelike "
                "explain prices\n",
                unpriced, count);
    }
}

/*
 * Several scenarios must run on the same seeds, so the suggested command starts again, with a number of seeds that
 * would have finished by now.
 */
static void tell_stop(const struct study *study, bool is_alone) {
    uint64_t next = study->first + study->count;
    stopped_tell("stopped after %" PRIu64 " of %" PRIu64 " seeds of %s", study->count, study->count + study->left,
                 study->scenario->path);
    if (!is_alone) {
        stopped_begin_again("--seeds", "%" PRIu64 "-%" PRIu64, study->first,
                            study->count > 2 ? next - 1 : study->first + 1);
    } else if (study->left > 1) {
        stopped_go_on("--seeds", "%" PRIu64 "-%" PRIu64, next, next + study->left - 1);
    }
}

static enum exit_status run_rare(const struct invocation *line) {
    const struct scenario_options reading = options_reading(line);
    const uint32_t count = (uint32_t)line->operand_count;
    bool json = option_given(line, "--json");
    struct scenario *scenarios[MOST_DESIGNS] = {NULL};
    struct study studies[MOST_DESIGNS] = {{0}};
    enum exit_status status = EXIT_HELD;
    for (uint32_t i = 0; i < count && status == EXIT_HELD; i++) {
        scenarios[i] = single_read(line->operands[i], &reading);
        studies[i].scenario = scenarios[i];
        status = scenarios[i] == NULL || single_refuses_cases(line->command, scenarios[i]) ? EXIT_INPUT : EXIT_HELD;
    }
    uint32_t studied = 0, last = 0;
    int stopped = 0;
    while (studied < count && status == EXIT_HELD && stopped == 0) {
        last = studied;
        status = study_scenario(line, &studies[studied]);
        stopped = studies[studied++].stopped;
    }
    if (stopped != 0 && (status != EXIT_HELD || studies[studied - 1].count < 2)) { /* too few seeds for an interval */
        studied--;
        status = studied > 0 ? EXIT_HELD : EXIT_INCONCLUSIVE;
    }
    if (status == EXIT_HELD && count == 1) {
        (json ? print_json : print)(&studies[0]);
    } else if (status == EXIT_HELD && json) {
        print_comparison(studies, studied);
    } else if (status == EXIT_HELD) {
        print_table(studies, studied);
    }
    if (status == EXIT_HELD && option_given(line, "--out")) {
        status = save_comparison(studies, studied, option_text(line, "--out"));
        tell_of_prices(studies, studied);
    }
    if (stopped != 0) {
        tell_stop(&studies[last], count == 1);
    }
    for (uint32_t i = 0; i < count; i++) {
        free(studies[i].results);
        scenario_free(scenarios[i]);
    }
    stop_as(stopped);
    return status;
}

static const struct result_kind result_nines = {"a file of nines", "^[{]\"schema\":.*\"objectives\":[[]\"nines\""};

static const struct option_row rows[] = {
    {ROW_SEEDS, .least = 2, .most = MOST_SEEDS, .usual = "1-32", .help = "independent runs, which give the interval"},
    ROWS_MANY_RUNS,
    {.name = "--queue",
     .type = OPTION_NUMBER,
     .value = "N",
     .most = 1000000,
     .help = "copy runs when the longest queue at a node grows by N, not when faults coincide"},
    {.name = "--plain", .help = "never copy runs; shows what normal runs give, and how long they take"},
    {ROW_RESULT("--out", result_nines), .help = "also write nines and costs to a file that spacelike view can draw"},
    {ROW_REPLACE},
    {0},
};

const struct command command_rare = {
    .name = "rare",
    .group = COMMANDS_OTHERS,
    .arguments = "SCENARIO... [options]",
    .summary = "estimate the downtime from rare failures, in minutes a year",
    .about = "Estimates the share of operations that fail, even if normal runs would hardly\n"
             "ever see a failure. Whenever faults with the key \"random\" overlap, rare copies\n"
             "the run, and continues each copy with new random numbers until a fault ends. So\n"
             "it samples dangerous states more often. It weights the copies so that the\n"
             "estimate is unbiased. Operations with an unknown outcome count as failed, and so\n"
             "do failures during the warm-up. Several scenarios are compared side by side.\n",
    .notes = "To draw the trade-off between two designs:\n"
             "  spacelike rare one.json two.json --out nines.json\n"
             "  spacelike view nines.json --chart pareto --metric cost.per_hour \\\n"
             "      --metric nines --png nines.png\n",
    .short_help = {.options = "--seeds --set --design --jobs --json --queue --plain --out"},
    .operands = {.least = 1,
                 .most = MOST_DESIGNS,
                 .missing = "the path of a scenario",
                 .too_many = "at most 26 scenarios"},
    .options = rows,
    .run = run_rare,
    .takes_plugins = true,
};
