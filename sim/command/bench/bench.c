/* spacelike bench: measures the speed of this machine and build, and its memory use. */
#include "sim/command/bench/bench.h"

#include "sim/base/text.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

double bench_seconds(void) {
    struct timespec used;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return (double)used.tv_sec + (double)used.tv_nsec * 1e-9;
}

cJSON *bench_group(cJSON *parent, const char *name) {
    cJSON *group = cJSON_GetObjectItemCaseSensitive(parent, name);
    return group != NULL ? group : cJSON_AddObjectToObject(parent, name);
}

void bench_add(cJSON *group, const char *name, int decimals, double value) {
    char text[400];
    snprintf(text, sizeof text, "%.*f", decimals, value);
    cJSON_AddRawToObject(group, name, text);
}

void bench_say(const struct bench *bench, const char *format, ...) {
    if (!bench->json) {
        va_list arguments;
        va_start(arguments, format);
        vprintf(format, arguments);
        va_end(arguments);
        fflush(stdout);
    }
}

struct scenario *bench_scenario(const char *text, const struct model_list *models, const char *set) {
    struct scenario_options reading = {.models = models, .sets = &set, .set_count = set != NULL};
    struct text errors = {0};
    struct scenario *scenario = scenario_parse(text, strlen(text), "bench", &reading, &errors);
    if (scenario == NULL) {
        fprintf(stderr, "%s", errors.bytes);
        exit(EXIT_OWN_FAULT);
    }
    text_free(&errors);
    return scenario;
}

/* One measurement per line. */
static void print_figures(const cJSON *figures) {
    const cJSON *group;
    const char *before = "{";
    cJSON_ArrayForEach(group, figures) {
        char *text = cJSON_PrintUnformatted(group);
        printf("%s\"%s\": %s", before, group->string, text);
        before = ",\n ";
        cJSON_free(text);
    }
    printf("}\n");
}

static void measure_speed(struct bench *bench) {
    bench_say(bench, "%s; processor times, the fastest of several runs\n", build_description());
    bench_engine(bench);
    bench_phold(bench);
    bench_messages(bench);
    bench_systems(bench);
    bench_snapshots(bench);
    bench_memory(bench);
}

static enum exit_status run_bench(int argc, char **argv) {
    struct bench bench = {0};
    const char *other = NULL;
    bool is_growth = false;
    const struct option_spec specs[] = {{.name = "--json", .flag = &bench.json},
                                        {.name = "--quick", .flag = &bench.quick},
                                        {.name = "--growth", .flag = &is_growth},
                                        {.name = "--compare", .takes_value = true, .value = &other},
                                        {.name = NULL}};
    int operands = options_parse(argc, argv, specs);
    if (operands < 0 || (operands > 0 && !is_growth)) {
        return operands < 0 ? EXIT_INPUT : usage_error(argv[0], "unexpected \"%s\"", argv[1]);
    }
    if (other != NULL && is_growth) {
        return usage_error(argv[0], "found --growth and --compare; expected one of them");
    }
    if (other != NULL) {
        return bench_compare(other, bench.quick, bench.json);
    }
    enum exit_status status = EXIT_HELD;
    bench.figures = cJSON_CreateObject();
    if (is_growth) {
        status = bench_growth(&bench, argv + 1, operands);
    } else {
        measure_speed(&bench);
    }
    if (bench.json && bench.figures->child != NULL) {
        print_figures(bench.figures);
    }
    cJSON_Delete(bench.figures);
    return status;
}

const struct command command_bench = {
    .name = "bench",
    .arguments = "[--json] [--quick] [--compare PROGRAM|--growth [CASE...]]",
    .summary = "measure how fast this build is, and how much memory it needs",
    .help = "Measures on one core, with the trace hash on, as in every run:\n"
            "\n"
            "  engine           events at 1024 places, each of which schedules the next:\n"
            "                   queue and event loop, no nodes\n"
            "  phold            events are timers of nodes, ten per node. Each is set again\n"
            "                   when it fires, for 0.1 plus an exponential time with mean\n"
            "                   0.9. Nodes have 64 bytes of state; 1000 to 10,000,000 events\n"
            "                   are pending. The floor is the same handler in a bare loop\n"
            "                   over a first-in-first-out ring of 16-byte entries, without\n"
            "                   order, dispatch or hash\n"
            "  message          nodes forward a message of 32 bytes, and set a timer for\n"
            "                   each; 100 to 100,000 nodes, with four messages per node in\n"
            "                   flight\n"
            "  raft             five nodes of Raft with disks, network and all invariants, at\n"
            "                   2000 and 500 operations per second\n"
            "  station, quorum  operations of an M/M/1 queue, and of a replicated store\n"
            "  linearizability  checking the history of that store\n"
            "  snapshot         the state of five nodes of Raft after 12.5 s at 500\n"
            "                   operations per second: its size, and the times to save and\n"
            "                   restore it. Saving is also timed when an earlier snapshot\n"
            "                   shares most of the state\n"
            "  memory           bytes that a run needs per node, client and operation\n"
            "\n"
            "Timings vary between runs. To compare two builds, use --compare, which runs them\n"
            "alternately.\n"
            "\n"
            "  --json              print JSON\n"
            "  --quick             measure less: seconds instead of minutes\n"
            "  --compare PROGRAM   run another build of Spacelike and this one alternately,\n"
            "                      five times each (three with --quick), and print this one's\n"
            "                      figures divided by the other's: median, minimum and\n"
            "                      maximum\n"
            "  --growth            instead, run each model at one and at ten times its size,\n"
            "                      and print how much more time and memory that takes.\n"
            "                      Further cases have restarts, phases, overload, cancelled\n"
            "                      calls and traces. Each CASE selects the cases whose names\n"
            "                      start with it, such as raft or restarts\n",
    .run = run_bench,
};
