/* Finds slow corners: generated runs that cost far more than is usual for their model. Too much time for an event
 * points to a handler or a check whose work grows with a backlog. Too many events for a request point to a storm of
 * messages. */
#include "sim/ext/bench/command/bench.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/workers.h"
#include "sim/report/run_report.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>

enum {
    MOST_TIME_FACTOR = 5,
    MOST_EVENTS_FACTOR = 20,
    REPETITIONS = 2, /* of a run that seems slow, because other programs can slow it down */
    MOST_SECONDS = 5 /* of the processor, for one run */
};

/* Both are infinite for a run that did not end. */
struct corner_cost {
    double event_ns, request_events;
};

struct corner_batch {
    uint64_t first;
    struct corner_cost *costs; /* from that case on */
};

/* ---- In a worker ---- */

static void end_process_after(int seconds) {
    setitimer(ITIMER_PROF, &(struct itimerval){.it_value.tv_sec = seconds}, NULL);
}

/* Does what `spacelike run` does, except for printing. */
static int run_case(void *context, uint64_t task, struct text *out) {
    const struct corner_batch *batch = context;
    struct text command = {0};
    struct scenario *scenario = corner_scenario(batch->first + task, &command);
    struct run_report *report = memory_new(1, sizeof *report);
    graph_of(&scenario->graph);
    end_process_after(MOST_SECONDS);
    const double start = bench_seconds();
    struct run *run = evaluate(scenario, &(struct run_options){.keep = KEEP_STEPS | KEEP_ONLY_METRICS}, NULL);
    run_report_take(run, NULL, report);
    const struct load_ended ended = load_ended(run->load);
    const double events = (double)world_events(run->world), requests = (double)(ended.ok + ended.fail + ended.unknown);
    const struct corner_cost cost = {(bench_seconds() - start) * 1e9 / fmax(events, 1), events / fmax(requests, 1)};
    end_process_after(0);
    text_add_bytes(out, (const char *)&cost, sizeof cost);
    run_free(run);
    free(report);
    scenario_free(scenario);
    text_free(&command);
    return 0;
}

/* ---- In the parent ---- */

static bool keep_least(void *context, const struct worker_result *result) {
    struct corner_cost cost, *kept = &((struct corner_batch *)context)->costs[result->task];
    if (result->status == 0 && result->length == sizeof cost) {
        memcpy(&cost, result->bytes, sizeof cost);
        *kept = cost.event_ns < kept->event_ns ? cost : *kept;
    }
    return true;
}

/* The medians of the cases that have the model of the first one. */
static struct corner_cost find_medians(const struct corner_cost *costs, uint64_t count) {
    double *times = memory_new(count, sizeof *times), *events = memory_new(count, sizeof *events);
    size_t taken = 0;
    for (uint64_t i = 0; i < count; i += CORNER_MODELS, taken++) {
        times[taken] = costs[i].event_ns;
        events[taken] = costs[i].request_events;
    }
    qsort(times, taken, sizeof *times, compare_doubles);
    qsort(events, taken, sizeof *events, compare_doubles);
    const struct corner_cost medians = {times[taken / 2], events[taken / 2]};
    free(times);
    free(events);
    return medians;
}

static void tell_corner(struct bench *bench, uint64_t number, struct corner_cost factors) {
    struct text command = {0};
    scenario_free(corner_scenario(number, &command));
    cJSON *group = json_object_at(json_object_at(bench->figures, "corners"), phrase_of("%" PRIu64, number).text);
    cJSON_AddStringToObject(group, "command", command.bytes);
    if (isfinite(factors.event_ns)) {
        bench_add(group, "time_ratio", 1, factors.event_ns);
        bench_add(group, "events_ratio", 1, factors.request_events);
        bench_say(bench,
                  "seed %" PRIu64 ", %s: %.1f times the time for an event, %.1f times the events for a request\n",
                  number, corner_model(number), factors.event_ns, factors.request_events);
    } else {
        bench_say(bench, "seed %" PRIu64 ", %s: it crashed, or did not end within %d processor seconds\n", number,
                  corner_model(number), MOST_SECONDS);
    }
    bench_say(bench, "  %s\n", command.bytes);
    text_free(&command);
}

/* Judges the cases that have the model of the first one, and returns the number of slow corners. */
static uint64_t judge_model(struct bench *bench, struct corner_batch batch, uint64_t count) {
    const struct corner_cost medians = find_medians(batch.costs, count);
    struct corner_cost most = {0, 0};
    uint64_t corners = 0;
    for (uint64_t i = 0; i < count; i += CORNER_MODELS) {
        struct corner_cost *cost = &batch.costs[i];
        for (int k = 0; k < REPETITIONS && isfinite(cost->event_ns); k++) {
            if (cost->event_ns > MOST_TIME_FACTOR * medians.event_ns) {
                workers_run(1, 1, run_case, keep_least, &(struct corner_batch){batch.first + i, cost});
            }
        }
        const struct corner_cost factors = {cost->event_ns / medians.event_ns,
                                            cost->request_events / medians.request_events};
        if (factors.event_ns <= MOST_TIME_FACTOR && factors.request_events <= MOST_EVENTS_FACTOR) {
            most = (struct corner_cost){fmax(most.event_ns, factors.event_ns),
                                        fmax(most.request_events, factors.request_events)};
        } else {
            tell_corner(bench, batch.first + i, factors);
            corners++;
        }
    }
    if (isfinite(medians.event_ns)) {
        cJSON *group = json_object_at(bench->figures, corner_model(batch.first));
        bench_add(group, "ns_per_event", 0, medians.event_ns);
        bench_add(group, "events_per_request", 1, medians.request_events);
        bench_say(
            bench, "%-6s median %4.0f ns an event (up to %.1f times that), %4.1f events a request (up to %.1f times)\n",
            corner_model(batch.first), medians.event_ns, most.event_ns, medians.request_events, most.request_events);
    }
    return corners;
}

enum exit_status bench_corners(struct bench *bench, struct seed_range cases) {
    const uint64_t count = cases.last - cases.first + 1;
    struct corner_batch batch = {cases.first, memory_new(count, sizeof *batch.costs)};
    uint64_t corners = 0;
    for (uint64_t i = 0; i < count; i++) {
        batch.costs[i] = (struct corner_cost){(double)INFINITY, (double)INFINITY};
    }
    bench_say(bench, "%s; processor times\n", build_description());
    workers_run(count, 1, run_case, keep_least, &batch);
    for (uint64_t i = 0; i < CORNER_MODELS; i++) {
        corners += judge_model(bench, (struct corner_batch){cases.first + i, batch.costs + i}, count - i);
    }
    bench_say(bench, "%" PRIu64 " slow corner%s in %" PRIu64 " runs\n", corners, corners == 1 ? "" : "s", count);
    free(batch.costs);
    return corners > 0 ? EXIT_BROKE : EXIT_HELD;
}
