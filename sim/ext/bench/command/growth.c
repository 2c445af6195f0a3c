/* How time and memory grow with the size of a run. Ten times the size should cost about ten times as much; a greater
 * ratio points to a handler, check or metric whose work depends on all that came before. Each run has its own process,
 * so that its memory can be measured. */
#include "sim/ext/bench/command/bench.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/exports/trace/trace_json.h"
#include "sim/host/workers.h"
#include "sim/report/run_report.h"
#include "sim/report/story/story.h"
#include "sim/report/summary/summary.h"

#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

enum { FACTOR = 10, REPETITIONS = 3 };
static const double most_growth = 1.5; /* allowed ratio of time per event; larger runs miss the caches more often */

struct cost {
    double seconds, bytes, events;
};

struct trial {
    const struct growth_case *growth;
    uint32_t size;
    struct cost cost;
    bool has_ended;
};

/* ---- In a worker ---- */

static double peak_bytes(void) {
    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    return (double)usage.ru_maxrss * 1024;
}

static void write_all_traces(const struct run *run) {
    static const char *const all = "head=100%";
    struct choice choice;
    struct text error = {0};
    struct output_stream stream = output_open("/dev/null");
    if (choose_operations(run, &all, 1, 0, &choice, &error)) {
        trace_otlp_lines(run, &choice, NULL, &stream);
    }
    if (!output_close(&stream, &error) || choice.count == 0) {
        abort();
    }
    free(choice.indices);
}

/* With the claims, the findings and the summary in JSON. */
static struct run *execute_fully(const struct scenario *scenario) {
    struct run_report *report = memory_new(1, sizeof *report);
    struct run *run = evaluate(scenario, &(struct run_options){.keep = KEEP_STEPS}, NULL);
    run_report_take(run, NULL, report);
    struct text summary = {0};
    summary_json(run, "", &(struct summary_host){.version = "", .build = "", .is_deterministic = -1}, &summary);
    text_free(&summary);
    free(report);
    return run;
}

/* Does what `spacelike run` does, except for printing. */
static int run_trial(void *context, uint64_t task, struct text *out) {
    const struct trial *trial = context;
    struct story story;
    (void)task;
    double start = bench_seconds(), bytes_before = peak_bytes();
    struct scenario *scenario = growth_scenario(trial->growth, trial->size);
    struct run *run = trial->growth->kind >= GROWTH_BACKLOG
                          ? execute_fully(scenario)
                          : evaluate(scenario, &(struct run_options){.keep = KEEP_STEPS, .checks = CHECKS_NO_CLAIMS},
                                     &evaluation_of_rows);
    story_tell(run, &story);
    if (trial->growth->kind == GROWTH_TRACES) {
        write_all_traces(run);
    }
    struct cost cost = {bench_seconds() - start, peak_bytes() - bytes_before, (double)world_events(run->world)};
    text_add_bytes(out, (const char *)&cost, sizeof cost);
    run_free(run);
    scenario_free(scenario);
    return 0;
}

/* ---- In the parent ---- */

static bool keep_fastest(void *context, const struct worker_result *result) {
    struct trial *trial = context;
    struct cost cost;
    if (result->status == 0 && result->length == sizeof cost) {
        memcpy(&cost, result->bytes, sizeof cost);
        trial->cost = !trial->has_ended || cost.seconds < trial->cost.seconds ? cost : trial->cost;
        trial->has_ended = true;
    }
    return true;
}

static void report(struct bench *bench, const char *name, struct cost small, struct cost large) {
    double time = large.seconds / small.seconds, events = large.events / small.events;
    double memory = small.bytes > 0 ? large.bytes / small.bytes : 0;
    cJSON *group = json_object_at(bench->figures, name);
    char size[32];
    bench_add(group, "seconds", 3, large.seconds);
    bench_add(group, "bytes", 0, large.bytes);
    bench_add(group, "events_ratio", 1, events);
    bench_add(group, "time_ratio", 1, time);
    bench_add(group, "memory_ratio", 1, memory);
    bench_say(bench, "%-22s %7.1f %7.1f %7.1f %8.2f s %10s%s\n", name, events, time, memory, large.seconds,
              units_print_bytes(size, sizeof size, large.bytes),
              time > most_growth * (events > FACTOR ? events : FACTOR) ? "  grows faster" : "");
}

/* Alternates between the two sizes, so that other work on the machine affects both. */
static bool measure(struct bench *bench, const struct growth_case *growth) {
    struct trial small = {.growth = growth, .size = growth_size(growth, bench->quick)};
    struct trial large = {.growth = growth, .size = FACTOR * small.size};
    for (int i = 0; i < (bench->quick ? 1 : REPETITIONS); i++) {
        workers_run(1, 1, run_trial, keep_fastest, &small);
        workers_run(1, 1, run_trial, keep_fastest, &large);
    }
    if (!small.has_ended || !large.has_ended) {
        fprintf(stderr, "spacelike bench: a run of the case %s did not finish\n", growth->name);
        return false;
    }
    report(bench, growth->name, small.cost, large.cost);
    return true;
}

static bool is_chosen(const struct growth_case *growth, char **words, int word_count) {
    for (int i = 0; i < word_count; i++) {
        if (strncmp(growth->name, words[i], strlen(words[i])) == 0) {
            return true;
        }
    }
    return word_count == 0;
}

static bool check_word(char *word) {
    struct text names = {0};
    bool is_known = false;
    for (const struct growth_case *growth = growth_cases; growth->name != NULL; growth++) {
        is_known = is_known || is_chosen(growth, &word, 1);
        text_add(&names, "%s%s", names.length > 0 ? ", " : "", growth->name);
    }
    if (!is_known) {
        usage_error("bench", "found the case \"%s\"; expected the beginning of one of %s", word, names.bytes);
    }
    text_free(&names);
    return is_known;
}

enum exit_status bench_growth(struct bench *bench, char **words, int word_count) {
    for (int i = 0; i < word_count; i++) {
        if (!check_word(words[i])) {
            return EXIT_INPUT;
        }
    }
    bench_say(bench, "%s; processor times\n", build_description());
    bench_say(bench, "%-22s %23s %21s\n", "", "ratios, size 10 to 1", "at size 10");
    bench_say(bench, "%-22s %7s %7s %7s %10s %10s\n", "", "events", "time", "memory", "time", "memory");
    for (const struct growth_case *growth = growth_cases; growth->name != NULL; growth++) {
        if (is_chosen(growth, words, word_count) && !measure(bench, growth)) {
            return EXIT_OWN_FAULT;
        }
    }
    return EXIT_HELD;
}
