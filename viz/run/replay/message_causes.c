#include "viz/run/replay/message_causes.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/trace/steps.h"
#include "viz/run/replay/message_texts.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_MESSAGES = 1 << 17, MOST_STEPS_BACK = 64 };

/* Recording starts this long before the requested period, because causes may lie there. */
static const sim_time prelude = 2 * SIM_SECOND;

/* The message that an event delivered. */
struct arrival {
    step_name step;
    uint32_t message;
};

struct search {
    struct run *run;
    struct steps *steps;
    struct caused_message *messages;
    step_name *senders; /* beside messages */
    bool *has_ended;    /* likewise */
    uint32_t count;
    struct arrival *arrivals; /* by step */
    uint32_t arrival_count;
    uint32_t open; /* all messages before this index have arrived */
};

/* ---- Recording ---- */

static void on_sent(void *context, const struct message_notice *notice) {
    struct search *search = context;
    if (search->count == MOST_MESSAGES || steps_last(search->steps) == 0) {
        return;
    }
    bool is_lost = notice->arrives == SIM_NEVER;
    sim_time now = world_now(search->run->world);
    double usual = is_lost ? cluster_mean_latency(search->run->cluster, notice->from, notice->to) : 0;
    search->messages = memory_grow(search->messages, search->count, sizeof *search->messages);
    search->senders = memory_grow(search->senders, search->count, sizeof *search->senders);
    search->has_ended = memory_grow(search->has_ended, search->count, sizeof *search->has_ended);
    search->senders[search->count] = steps_last(search->steps);
    search->has_ended[search->count] = is_lost;
    search->messages[search->count++] = (struct caused_message){
        .transit = {.sent = now,
                    .ends = is_lost ? now + (usual < 1e18 ? (sim_time)usual : 0) : notice->arrives,
                    .from = notice->from,
                    .to = notice->to,
                    .type = notice->type,
                    .shown_type = message_type_shown(search->run->cluster, notice),
                    .bytes = notice->encoded_bytes,
                    .fate = is_lost ? FATE_LOST_ON_THE_WAY : FATE_ARRIVES},
        .words = message_words_new(search->run, notice),
        .cause = MESSAGE_NONE};
}

/* The matching message that was due now, or else the oldest that is overdue: it has waited at the receiver's port, or
 * behind a lost segment. MESSAGE_NONE: it was sent before recording started. */
static uint32_t take_open(struct search *search, const struct message_notice *notice) {
    const sim_time now = world_now(search->run->world);
    while (search->open < search->count &&
           (search->has_ended[search->open] || search->messages[search->open].transit.ends + prelude < now)) {
        search->open++;
    }
    uint32_t found = MESSAGE_NONE;
    for (uint32_t i = search->open; i < search->count; i++) {
        const struct message_transit *transit = &search->messages[i].transit;
        if (search->has_ended[i] || transit->from != notice->from || transit->to != notice->to ||
            strcmp(transit->type, notice->type) != 0) {
            continue;
        }
        if (transit->ends == now) {
            found = i;
            break;
        }
        found = found == MESSAGE_NONE && transit->ends < now ? i : found;
    }
    if (found != MESSAGE_NONE) {
        search->has_ended[found] = true;
    }
    return found;
}

static void on_delivered(void *context, const struct message_notice *notice) {
    struct search *search = context;
    uint32_t message = take_open(search, notice);
    if (message != MESSAGE_NONE) {
        search->arrivals = memory_grow(search->arrivals, search->arrival_count, sizeof *search->arrivals);
        search->arrivals[search->arrival_count++] = (struct arrival){steps_last(search->steps), message};
    }
}

static void on_lost(void *context, const struct message_notice *notice) {
    struct search *search = context;
    uint32_t message = notice->arrives == SIM_NEVER ? MESSAGE_NONE : take_open(search, notice);
    if (message != MESSAGE_NONE) {
        search->messages[message].transit.fate = FATE_LOST_AT_ARRIVAL;
    }
}

static void on_event_ended(void *context) {
    (void)context; /* nothing is filtered out */
}

/* ---- Causes ---- */

static uint32_t delivered_in(const struct search *search, step_name step) {
    uint32_t low = 0, high = search->arrival_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (search->arrivals[middle].step < step) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < search->arrival_count && search->arrivals[low].step == step ? search->arrivals[low].message
                                                                             : MESSAGE_NONE;
}

static const char *root_of(const struct step *step) {
    switch (step->account.kind) {
    case EVENT_SUMMARY_TIMER:
        return step->account.name;
    case EVENT_SUMMARY_FAULT:
        return "a fault";
    case EVENT_SUMMARY_CALLER:
        return "a client";
    default:
        return NULL;
    }
}

/*
 * Traces back through waits for a core, a disk or a port, to the arrival or timer that started the work. If a sync
 * covers several writes, the write that started it counts.
 */
static void find_cause(const struct search *search, uint32_t index) {
    struct caused_message *message = &search->messages[index];
    step_name name = search->senders[index];
    for (int i = 0; i < MOST_STEPS_BACK && name != 0 && steps_has(search->steps, name); i++) {
        const struct step *step = steps_at(search->steps, name);
        if (step->held != WAIT_NONE) {
            name = step->since;
            continue;
        }
        message->caused = step->at;
        message->cause = delivered_in(search, name);
        message->root = root_of(step);
        if (message->cause != MESSAGE_NONE || message->root != NULL) {
            return;
        }
        name = steps_scheduler(search->steps, step);
    }
}

/* ---- The whole ---- */

struct message_causes *message_causes_new(const struct scenario *scenario, const struct run_options *options,
                                          sim_time from, sim_time until) {
    struct search search = {.run = evaluation_begin(scenario, options, &evaluation_of_rows)};
    struct message_causes *causes = NULL;
    run_until(search.run, from > prelude ? from - prelude : 0);
    if (!search.run->was_stopped) {
        search.steps = steps_new(search.run->cluster, on_event_ended, NULL);
        cluster_observe(
            search.run->cluster,
            (struct cluster_observer){.context = &search, .sent = on_sent, .delivered = on_delivered, .lost = on_lost});
        run_advance(search.run, until, UINT64_MAX);
        for (uint32_t i = 0; i < search.count; i++) {
            find_cause(&search, i);
        }
        causes = memory_new(1, sizeof *causes);
        *causes =
            (struct message_causes){.messages = search.messages, .count = search.count, .from = from, .until = until};
    }
    free(search.senders);
    free(search.has_ended);
    free(search.arrivals);
    steps_free(search.steps);
    run_free(search.run);
    return causes;
}

void message_causes_free(struct message_causes *causes) {
    if (causes != NULL) {
        for (uint32_t i = 0; i < causes->count; i++) {
            free(causes->messages[i].words);
        }
        free(causes->messages);
        free(causes);
    }
}

uint32_t message_causes_find(const struct message_causes *causes, node_id to, sim_time ends) {
    for (uint32_t i = 0; i < causes->count; i++) {
        if (causes->messages[i].transit.to == to && causes->messages[i].transit.ends == ends) {
            return i;
        }
    }
    return MESSAGE_NONE;
}

uint32_t message_causes_effect(const struct message_causes *causes, uint32_t cause, uint32_t index) {
    for (uint32_t i = index == MESSAGE_NONE ? cause + 1 : index + 1; i < causes->count; i++) {
        if (causes->messages[i].cause == cause) {
            return i;
        }
    }
    return MESSAGE_NONE;
}
