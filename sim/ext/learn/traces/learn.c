#include "sim/ext/learn/traces/learn.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/ext/learn/traces/compare.h"
#include "sim/ext/learn/traces/queues.h"
#include "sim/ext/learn/traces/recordings.h"
#include "sim/ext/services/design/design.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

/* A scenario that differs from the traces is learned again with more detail. That makes it longer, so it has to halve
 * the distance. */
static const struct detail {
    enum fit_form form;
    double ratio; /* as in struct learning */
} details[] = {{FIT_NAMED, 0}, {FIT_VALUES, 0}, {FIT_VALUES, 3}, {FIT_VALUES, 1.7}, {FIT_VALUES, 1.3}};

struct traces {
    const struct seen_spans *spans;
    struct recordings recordings;
    uint32_t jobs; /* spans that were added for the jobs of queues */
    struct visits visits;
    bool has_own;
};

/* ---- In words ---- */

static void note_count(struct text *out, uint64_t count, const char *what) {
    if (count > 0) {
        text_add(out, "%s: %" PRIu64 ".\n", what, count);
    }
}

static void note_renamed(const struct draft *draft, struct text *out) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < draft->system_count; i++) {
        count += !draft_is_ascii(draft->systems[i].service);
    }
    for (uint32_t i = 0; i < draft->endpoint_count; i++) {
        count += draft->endpoints[i].original != NULL;
    }
    note_count(out, count, "Names with letters outside ASCII, which the scenario keeps in comments");
}

/* How unclear spans were read; a sentence on each line. */
static void write_notes(const struct traces *traces, const struct learning *learning, struct text *out) {
    const struct visits *visits = &traces->visits;
    char time[32];
    note_count(out, traces->recordings.copies, "Spans that are in the files more than once, and count once");
    if (traces->recordings.pauses > 0) {
        text_add(out, "The files hold %u recordings. The %s between them do not count for the rate.\n",
                 traces->recordings.pauses + 1,
                 units_print_duration(time, sizeof time, (double)traces->recordings.unrecorded / 1e9));
    }
    note_count(out, traces->spans->skipped, "Spans without an id or a valid time, which are left out");
    note_count(out, traces->spans->count - visits->placed, "Spans whose parents form a cycle, which are left out");
    note_count(out, visits->orphans, "Spans whose parent is not in the files, which count as requests from outside");
    note_count(out, visits->request_count - learning->requests,
               "Requests of clients for which no service has a span, which are left out");
    note_count(out, traces->jobs, "Jobs in Redis, which are matched with their worker's calls by order alone");
    note_count(out, visits->inner,
               "Calls of a service that was waiting for the same request, which go to \"...-inner\"");
    note_count(out, visits->answers,
               "Errors that only the caller marked and then carried on from, such as a 404, which count as answers");
    note_count(out, visits->unawaited,
               "Spans that end after their caller, which count as background work unless the clocks differ");
    note_count(out, visits->hidden, "Waits for a core behind rare work without a span, which count as fixed times");
    note_renamed(&learning->draft, out);
    if (learning->requests == 1) {
        text_add(out, "One request shows no rate; 1/s is assumed.\n");
    }
}

static void write_preface(const struct traces *traces, struct learning *learning, const struct text *notes) {
    struct text *out = &learning->draft.preface;
    uint32_t spans = traces->spans->count - traces->jobs;
    text_add(out, "Learned from %u span%s of %u request%s.\n%s", spans, spans == 1 ? "" : "s", learning->requests,
             learning->requests == 1 ? "" : "s", notes->length > 0 ? notes->bytes : "");
    if (learning->ratio > 0) {
        text_add(
            out,
            "Slow requests are slow in several places. So endpoints have variants: \"get-slow2\" takes about %g x %g "
            "times as long as \"get\".\n",
            learning->ratio, learning->ratio);
    }
    text_add(out, "\nWhat the traces cannot tell, so check it yourself:\n"
                  "- The values under \"guesses\", at the end.\n"
                  "- Timeouts, retries, queue limits and circuit breakers that no request reached.\n"
                  "- Whether a service can do without a call that never failed. Here, it cannot.\n"
                  "- Nodes that were idle, and which data requests use.\n"
                  "- What did not happen during the recording: a cache that expires, or a node that restarts.\n");
    text_add(out, "%s",
             traces->has_own
                 ? "- Queues for syncs and for single keys. Their times count as \"wait\", and do not grow with "
                   "the load.\n- Background work, and (without --trace-calls all) parallel calls other than "
                   "the slowest. It counts only where a request waited behind it.\n"
                 : "- Whether a service works or waits between its calls. That time counts as \"compute\".\n");
    if (learning->share == 1) {
        text_add(out, "- Whether the traces cover all requests. If not, use --share 10%% for one in ten.\n");
    }
}

/* ---- One draft ---- */

static void fill_draft(const struct traces *traces, const struct learn_order *order, struct learning *learning,
                       struct text *notes) {
    text_add(&learning->draft.title, "Learned from %s", order->files);
    learn_systems(learning);
    learn_uses(learning);
    learn_endpoints(learning);
    learn_paths(learning);
    learn_balancers(learning);
    learn_loads(learning);
    write_notes(traces, learning, notes);
    write_preface(traces, learning, notes);
    if (order->adjust != NULL) {
        order->adjust(order->context, &learning->draft, notes);
    }
}

static uint32_t count_handlers(const struct draft *draft) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < draft->endpoint_count; i++) {
        count += draft->endpoints[i].path_count > 0;
    }
    return count;
}

static uint32_t count_services(const struct visits *visits) {
    bool *is_service = memory_new(visits->words->count, sizeof *is_service);
    uint32_t count = 0;
    for (uint32_t i = 0; i < visits->count; i++) {
        count += !is_service[visits->items[i].service];
        is_service[visits->items[i].service] = true;
    }
    free(is_service);
    return count;
}

static void tell_too_many(const struct learn_order *order, uint32_t count, const char *what, struct text *error) {
    text_add(error,
             "%s: the traces need %u %s; expected at most %d, which is the limit of a scenario. Learn from the "
             "traces of fewer services\n",
             order->files, count, what, DESIGN_MOST_HANDLERS);
}

/* Returns the distance from the traces; negative if the scenario is not valid. */
static double learn_once(const struct traces *traces, const struct learn_order *order, struct learning learning,
                         struct learned *learned, struct text *error) {
    struct text notes = {0};
    struct comparison comparison = {0};
    learning.system_of = memory_new(traces->visits.words->count, sizeof *learning.system_of);
    fill_draft(traces, order, &learning, &notes);
    draft_write(&learning.draft, NULL, &learned->scenario);
    if (count_handlers(&learning.draft) > DESIGN_MOST_HANDLERS) {
        tell_too_many(order, count_handlers(&learning.draft), "endpoints", error);
        comparison.distance = -1;
    } else if (order->models != NULL &&
               compare_with_traces(&learning, order->models, &learned->scenario, &comparison, error)) {
        text_free(&learned->scenario);
        draft_write(&learning.draft, comparison.verdict.bytes, &learned->scenario);
        text_add(&learned->report, "%s\n%s\n%s", comparison.verdict.bytes, comparison.table.bytes,
                 notes.length > 0 ? notes.bytes : "");
    } else if (order->models != NULL) {
        comparison.distance = -1;
    }
    comparison_free(&comparison);
    text_free(&notes);
    draft_free(&learning.draft);
    free(learning.system_of);
    free(learning.choices);
    free(learning.endpoint_of);
    free(learning.order);
    return comparison.distance;
}

/* The distance up to which more detail would only fit noise. Our own traces say what each request waited for. Behind a
 * queue, latencies vary much by chance, so only a difference of about a quarter that clients see counts. */
static double noise_of(const struct traces *traces) {
    bool has_queue = false;
    for (uint32_t i = 0; i < traces->visits.limit_count; i++) {
        has_queue = has_queue || traces->visits.limits[i].waited >= CONVINCING_WAITS;
    }
    uint32_t pool_waits = 0;
    for (uint32_t i = 0; i < traces->visits.count; i++) {
        const struct visit *visit = &traces->visits.items[i];
        pool_waits += visit->pool_wait > SIM_MILLISECOND + (visit->until - visit->from) / 10;
    }
    has_queue = has_queue || pool_waits >= CONVINCING_WAITS;
    return traces->has_own ? HUGE_VAL : has_queue ? 0.5 : 0;
}

static bool learn_best(const struct traces *traces, const struct learn_order *order, struct learning learning,
                       struct learned *learned, struct text *error) {
    double best = learn_once(traces, order, learning, learned, error);
    for (size_t i = 1; i < sizeof details / sizeof *details && best > noise_of(traces); i++) {
        struct learned other = {0};
        struct text too_large = {0};
        learning.draft.form = details[i].form;
        learning.ratio = details[i].ratio;
        double distance = learn_once(traces, order, learning, &other, &too_large);
        if (distance >= 0 && distance <= best / 2) {
            learned_free(learned);
            *learned = other;
            best = distance;
        } else {
            learned_free(&other);
        }
        text_free(&too_large);
    }
    return best >= 0;
}

bool learn_traces(struct seen_spans *spans, const struct learn_order *order, struct learned *learned,
                  struct text *error) {
    struct traces traces = {.spans = spans, .recordings = recordings_join(spans)};
    traces.jobs = order->share < 1 ? 0 : queues_link_jobs(spans);
    traces.visits = visits_of(spans, order->share < 1);
    if (count_services(&traces.visits) > DESIGN_MOST_HANDLERS) {
        tell_too_many(order, count_services(&traces.visits), "services", error);
        visits_free(&traces.visits);
        return false;
    }
    for (uint32_t i = 0; i < traces.visits.count; i++) {
        traces.has_own = traces.has_own || traces.visits.items[i].is_exact;
    }
    struct learning learning = {
        .visits = &traces.visits, .lists = visits_list_calls(&traces.visits), .share = order->share};
    learn_rate(&learning);
    bool is_good = learning.requests > 0 && learn_best(&traces, order, learning, learned, error);
    if (learning.requests == 0) {
        text_add(error, "%s: no span shows a service that handles a request; expected server and client spans\n",
                 order->files);
    }
    call_lists_free(&learning.lists);
    visits_free(&traces.visits);
    return is_good;
}

void learned_free(struct learned *learned) {
    text_free(&learned->scenario);
    text_free(&learned->report);
}
