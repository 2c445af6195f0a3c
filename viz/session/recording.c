#include "viz/session/recording.h"

#include "sim/analysis/feed_facts.h"
#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/load/aim.h"
#include "sim/measure/feeds/pages.h"
#include "sim/report/design/fault_words.h"
#include "sim/scenario/places/regions.h"
#include "viz/session/own_messages.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A request while the run goes on. */
struct pursuit {
    uint32_t operation; /* index in the history */
    struct request_steps steps;
    bool is_closed; /* its messages are known */
};

struct recording_watcher {
    const struct scenario *scenario;
    struct recording *recording;
    struct run *run;
    struct steps *steps;
    struct sent_messages sent;
    struct pursuit *pursuits;   /* by request */
    uint32_t first_open, begun; /* the requests between them are being followed */
    uint32_t operations;        /* in the history, after the last event */
    uint64_t key;
    sim_time tail; /* after its end, a request's messages are followed for this long */
    struct recorded_state states[RECORDING_MOST_NODES];
    bool has_fault_changed;
};

/* ---- Keys ---- */

uint64_t recording_own_key(const struct scenario *scenario, enum operation_kind kind) {
    const struct workload_config *workload = &scenario->workloads[0];
    if (workload->kind != WORKLOAD_FEED) {
        return workload->keys.first + workload->keys.count;
    }
    const uint64_t author = workload->feed.posters.first;
    return kind == OP_POST ? author : feed_typical_follower(scenario, author);
}

static void list_requests(struct recording *recording, const struct scenario *scenario) {
    const struct workload_config *workload = &scenario->workloads[0];
    uint32_t writes = 0;
    recording->requests = memory_new(workload->besides_count, sizeof *recording->requests);
    for (uint32_t i = 0; i < workload->besides_count && workload->aims != NULL; i++) {
        const struct aim *aim = &workload->aims[i];
        /* Races that were saved earlier load the page of another follower. */
        if (aim->is_set && (aim->kind == OP_LOAD || aim->key == recording_own_key(scenario, aim->kind))) {
            const bool is_write = aim->kind == OP_WRITE || aim->kind == OP_POST;
            writes += is_write;
            recording->requests[recording->request_count++] =
                (struct recorded_request){.kind = aim->kind,
                                          .client = workload->first_client + aim->client,
                                          .is_write = is_write,
                                          .at = workload->besides[i],
                                          .ended = SIM_NEVER,
                                          .outcome = OUTCOME_INFO,
                                          .number = is_write ? writes : 0};
        }
    }
}

static const struct operation *operation_of(const struct recording_watcher *watcher, uint32_t request) {
    return &load_history(watcher->run->load)->operations[watcher->pursuits[request].operation];
}

/* The number of the write with this value; 0: none has it. */
static uint32_t number_of(const struct recording_watcher *watcher, int64_t value) {
    for (uint32_t i = 0; i < watcher->begun; i++) {
        const struct recorded_request *request = &watcher->recording->requests[i];
        if (request->is_write && request->was_sent && operation_of(watcher, i)->value == value) {
            return request->number;
        }
    }
    return 0;
}

/* ---- Nodes ---- */

static void look_at_node(struct recording_watcher *watcher, node_id node) {
    const struct cluster *cluster = watcher->run->cluster;
    struct recording *recording = watcher->recording;
    struct recorded_state *old = &watcher->states[node];
    uint64_t term;
    int64_t value = 0;
    struct recorded_state state = {.since = world_now(watcher->run->world),
                                   .node = node,
                                   .is_up = cluster_is_up(cluster, node),
                                   .is_paused = cluster_is_paused(cluster, node),
                                   .role = cluster_role(cluster, node, &term),
                                   .value = VALUE_NONE};
    if (state.is_up && watcher->scenario->workloads[0].kind != WORKLOAD_FEED &&
        cluster_peek(cluster, node, watcher->key, &value)) {
        state.value = value != 0 ? (int32_t)number_of(watcher, value) : 0;
        state.has_siblings = value != 0 && cluster_siblings(cluster, node, watcher->key, (int64_t[2]){0}, 2) > 1;
    }
    if (state.is_up != old->is_up || state.is_paused != old->is_paused || state.role != old->role ||
        state.value != old->value || state.has_siblings != old->has_siblings) {
        recording->states = memory_grow(recording->states, recording->state_count, sizeof *recording->states);
        recording->states[recording->state_count++] = *old = state;
    }
}

static void look_at_nodes(struct recording_watcher *watcher) {
    for (node_id node = 0; node < watcher->scenario->node_count; node++) {
        look_at_node(watcher, node);
    }
    watcher->has_fault_changed = false;
}

/* ---- Requests ---- */

static void find_operation(struct recording_watcher *watcher, uint32_t index) {
    const struct history *history = load_history(watcher->run->load);
    struct recorded_request *request = &watcher->recording->requests[index];
    const struct operation *operation = &history->operations[history->count - 1];
    if (operation->invoked == request->at && operation->kind == request->kind &&
        operation->process + watcher->scenario->node_count == request->client &&
        operation->key == recording_own_key(watcher->scenario, request->kind)) {
        request->was_sent = true;
        request->operation = history->count - 1;
        watcher->pursuits[index] =
            (struct pursuit){.operation = history->count - 1, .steps = {.root = steps_last(watcher->steps)}};
        watcher->begun++;
    }
}

static void end_request(struct recording_watcher *watcher, uint32_t index) {
    struct recorded_request *request = &watcher->recording->requests[index];
    struct request_steps *steps = &watcher->pursuits[index].steps;
    const struct operation *operation = operation_of(watcher, index);
    request->ended = operation->completed;
    request->outcome = operation->outcome;
    request->attempts = operation->attempts;
    steps->end = steps_last(watcher->steps);
    steps->is_on_path = memory_new((size_t)(steps->end - steps->root + 1), sizeof *steps->is_on_path);
    request->path = critical_path_find(watcher->steps, watcher->run->cluster, request->client, steps->root, steps->end,
                                       (struct known_waits){0}, steps->is_on_path);
}

static void close_request(struct recording_watcher *watcher, uint32_t index) {
    struct pursuit *pursuit = &watcher->pursuits[index];
    own_messages_find(watcher->steps, &pursuit->steps, &watcher->sent, watcher->scenario->node_count,
                      &watcher->recording->requests[index]);
    free(pursuit->steps.is_on_path);
    pursuit->is_closed = true;
}

static void follow_requests(struct recording_watcher *watcher, sim_time now) {
    for (uint32_t i = watcher->first_open; i < watcher->begun; i++) {
        const struct recorded_request *request = &watcher->recording->requests[i];
        if (watcher->pursuits[i].is_closed) {
            continue;
        }
        if (request->ended == SIM_NEVER && operation_of(watcher, i)->completed != SIM_NEVER) {
            end_request(watcher, i);
        }
        if (request->ended != SIM_NEVER && now > request->ended + watcher->tail) {
            close_request(watcher, i);
        }
    }
    while (watcher->first_open < watcher->begun && watcher->pursuits[watcher->first_open].is_closed) {
        watcher->first_open++;
    }
}

static void on_event_ended(void *context) {
    struct recording_watcher *watcher = context;
    const struct recording *recording = watcher->recording;
    const struct step *step = steps_at(watcher->steps, steps_last(watcher->steps));
    const uint32_t operations = load_history(watcher->run->load)->count, known = recording->state_count;
    while (watcher->begun < recording->request_count && recording->requests[watcher->begun].at < step->at) {
        watcher->pursuits[watcher->begun++].is_closed = true; /* it was not sent */
    }
    if (operations > watcher->operations) {
        watcher->operations = operations;
        steps_note_invocation(watcher->steps);
        if (watcher->begun < recording->request_count) {
            find_operation(watcher, watcher->begun);
        }
    }
    if (watcher->has_fault_changed || step->account.kind == EVENT_SUMMARY_FAULT) {
        look_at_nodes(watcher);
    } else if (step->account.node < watcher->scenario->node_count) {
        look_at_node(watcher, step->account.node);
    }
    if (step->in_new_role != NODE_NONE) {
        look_at_node(watcher, step->in_new_role);
    }
    for (uint32_t i = known; i < recording->state_count; i++) { /* the world's clock is at the next event already */
        recording->states[i].since = step->at;
    }
    follow_requests(watcher, step->at);
    if (watcher->first_open == watcher->begun) {
        steps_forget(watcher->steps, steps_last(watcher->steps) + 1);
        watcher->sent.count = 0;
    }
}

static void on_sent(void *context, const struct message_notice *notice) {
    struct recording_watcher *watcher = context;
    sent_messages_add(&watcher->sent, watcher->run->cluster, notice, steps_last(watcher->steps));
}

static void on_lost(void *context, const struct message_notice *notice) {
    struct recording_watcher *watcher = context;
    sent_messages_lose(&watcher->sent, notice);
}

static void on_fault(void *context, uint32_t occurrence, bool starts) {
    struct recording_watcher *watcher = context;
    (void)occurrence, (void)starts;
    watcher->has_fault_changed = true;
}

/* ---- After the run ---- */

/* By operation: READ_AGE_UNJUDGED, READ_AGE_FRESH, or more for a stale read or page. free() the result. */
static sim_time *judge_reads(const struct run *run) {
    sim_time *ages = measures_read_ages(run->measures);
    const struct history *history = load_history(run->load);
    if (run->scenario->workloads[0].kind == WORKLOAD_FEED) {
        const struct judged_pages *pages = measures_pages(run->measures);
        uint32_t index = 0;
        for (const struct judged_page *page = pages->items; page < pages->items + pages->count; page++) {
            while (index < history->count && (history->operations[index].process != page->load->process ||
                                              history->operations[index].sequence != page->load->sequence)) {
                index++;
            }
            if (index < history->count) {
                ages[index] = page->has[PAGE_STALE] ? 0 : READ_AGE_FRESH;
            }
        }
    }
    return ages;
}

static void take_answers(const struct recording_watcher *watcher, const sim_time *ages) {
    for (uint32_t i = 0; i < watcher->begun; i++) {
        struct recorded_request *request = &watcher->recording->requests[i];
        if (request->is_write || request->outcome != OUTCOME_OK) {
            continue;
        }
        const int64_t result = operation_of(watcher, i)->result;
        request->is_stale = ages[watcher->pursuits[i].operation] > READ_AGE_FRESH;
        if (request->kind == OP_READ) {
            request->number = number_of(watcher, result);
            continue;
        }
        uint32_t count = 0;
        const struct operation_part *posts = cluster_parts(watcher->run->cluster, result, &count);
        for (uint32_t k = 0; k < count && request->number == 0; k++) {
            request->number = number_of(watcher, posts[k].value);
        }
    }
}

static void take_period(struct recorded_fault *fault, const struct scenario *scenario, const struct run_cells *cells) {
    const struct fault_periods periods = periods_find(scenario);
    const uint32_t index = periods_index(scenario, &periods, &scenario->faults[fault->index]);
    fault->period_ends = SIM_NEVER;
    if (cells == NULL || index == periods.count || 1 + index >= cells->period_count) {
        return;
    }
    const struct period_cells *period = &cells->periods[1 + index];
    fault->stop = period->stop;
    fault->stale = period->stale;
    fault->period_ends = period->time.until;
    bool is_any_spared = false;
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        const struct cell *read = &period->cells[region][ACCESS_READ], *write = &period->cells[region][ACCESS_WRITE];
        const bool is_cut_off = read->is_cut_off || write->is_cut_off;
        const bool has_stopped = fmax(read->stop.length_s, write->stop.length_s) >= NOTICED_STOP_S;
        fault->cuts_off_users |= is_cut_off;
        fault->stopped_lanes |= (uint32_t)has_stopped << region;
        is_any_spared |= !has_stopped && !is_cut_off && read->asked + write->asked > 0;
    }
    fault->stopped_lanes = is_any_spared ? fault->stopped_lanes : 0;
}

static void take_faults(struct recording *recording, const struct run *run, const struct run_cells *cells) {
    const uint32_t nodes = run->scenario->node_count;
    recording->fault_count = cluster_occurrence_count(run->cluster);
    recording->faults = memory_new(recording->fault_count, sizeof *recording->faults);
    for (uint32_t i = 0; i < recording->fault_count; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        struct recorded_fault *fault = &recording->faults[i];
        *fault = (struct recorded_fault){.index = it->fault,
                                         .from = it->start,
                                         .until = it->end,
                                         .cuts = it->cuts,
                                         .client_cuts = it->client_cuts,
                                         .words = fault_state_words(run, it)};
        take_period(fault, run->scenario, cells);
        for (uint32_t k = 0; k < it->target_count; k++) {
            fault->nodes |= it->targets[k] < nodes ? UINT64_C(1) << it->targets[k] : 0;
        }
    }
}

/* ---- The whole ---- */

/* False: there are too many. Clients come first, so that the order of the places does not depend on the design. */
static bool list_places(struct recording *recording, const struct scenario *scenario) {
    recording->place_of = memory_new(scenario->endpoint_count, sizeof *recording->place_of);
    for (uint32_t i = 0; i < scenario->endpoint_count; i++) {
        const node_id endpoint = (i + scenario->node_count) % scenario->endpoint_count;
        const uint32_t region = endpoint_region(scenario, endpoint);
        if (endpoint > scenario->node_count && region == endpoint_region(scenario, endpoint - 1)) {
            recording->place_of[endpoint] = recording->place_of[endpoint - 1];
            continue;
        }
        struct phrase label = endpoint < scenario->node_count ? endpoint_place(scenario, endpoint) : phrase_of("users");
        label = region != CONFIG_NO_REGION ? phrase_of("%s", region_place(&scenario->network, region)) : label;
        uint32_t place = 0;
        while (place < recording->place_count &&
               strncmp(recording->places[place].label, label.text, NAME_BYTES - 1) != 0) {
            place++;
        }
        if (place == MOST_PLACES) {
            return false;
        }
        snprintf(recording->places[place].label, NAME_BYTES, "%.*s", NAME_BYTES - 1, label.text);
        recording->place_count += place == recording->place_count;
        recording->places[place].nodes += endpoint < scenario->node_count;
        recording->place_of[endpoint] = (uint8_t)place;
    }
    return true;
}

bool recording_is_possible(const struct scenario *scenario) {
    const struct workload_config *workload = scenario->workloads;
    if (scenario->workload_count == 0 ||
        !(workload_can_aim(workload, OP_READ) || workload_can_aim(workload, OP_LOAD)) ||
        scenario->node_count > RECORDING_MOST_NODES || scenario_has_programs(scenario)) {
        return false;
    }
    struct recording *recording = memory_new(1, sizeof *recording);
    const bool has_room = list_places(recording, scenario);
    recording_free(recording);
    return has_room;
}

bool recording_has_requests(const struct scenario *scenario) {
    const struct workload_config *workload = scenario->workloads;
    for (uint32_t i = 0; scenario->workload_count > 0 && workload->aims != NULL && i < workload->besides_count; i++) {
        const struct aim *aim = &workload->aims[i];
        if (aim->is_set && aim->key == recording_own_key(scenario, aim->kind)) {
            return true;
        }
    }
    return false;
}

struct recording_watcher *recording_begin(struct run *run, sim_time tail) {
    const struct scenario *scenario = run->scenario;
    assert(recording_is_possible(scenario));
    struct recording *recording = memory_new(1, sizeof *recording);
    struct recording_watcher *watcher = memory_new(1, sizeof *watcher);
    list_places(recording, scenario);
    list_requests(recording, scenario);
    *watcher = (struct recording_watcher){.scenario = scenario,
                                          .recording = recording,
                                          .run = run,
                                          .pursuits = memory_new(recording->request_count, sizeof *watcher->pursuits),
                                          .key = recording_own_key(scenario, OP_WRITE),
                                          .tail = tail};
    watcher->steps = steps_new(run->cluster, on_event_ended, watcher);
    cluster_observe(run->cluster,
                    (struct cluster_observer){.context = watcher, .fault = on_fault, .sent = on_sent, .lost = on_lost});
    look_at_nodes(watcher);
    return watcher;
}

struct recording *recording_end(struct recording_watcher *watcher, const struct run_report *report) {
    struct recording *recording = watcher->recording;
    for (uint32_t i = watcher->first_open; i < watcher->begun; i++) {
        if (!watcher->pursuits[i].is_closed) {
            close_request(watcher, i);
        }
    }
    if (!watcher->run->was_stopped) {
        sim_time *ages = judge_reads(watcher->run);
        take_answers(watcher, ages);
        take_faults(recording, watcher->run, report != NULL ? &report->cells : NULL);
        recording->elections = story_of_elections(watcher->run, &recording->election_count);
        free(ages);
    }
    steps_free(watcher->steps);
    free(watcher->sent.items);
    free(watcher->pursuits);
    free(watcher);
    return recording;
}

void recording_free(struct recording *recording) {
    if (recording == NULL) {
        return;
    }
    for (uint32_t i = 0; i < recording->request_count; i++) {
        free(recording->requests[i].path.items);
        free(recording->requests[i].messages);
    }
    free(recording->elections);
    free(recording->requests);
    free(recording->states);
    free(recording->faults);
    free(recording->place_of);
    free(recording);
}

void recording_states(const struct recording *recording, sim_time at, struct recorded_state *states) {
    for (node_id node = 0; node < RECORDING_MOST_NODES; node++) {
        states[node] = (struct recorded_state){.node = node, .value = VALUE_NONE};
    }
    for (uint32_t i = 0; i < recording->state_count && recording->states[i].since <= at; i++) {
        states[recording->states[i].node] = recording->states[i];
    }
}

bool recorded_fault_is_active(const struct recorded_fault *fault, sim_time at) {
    return fault->from <= at && at < fault->until;
}
