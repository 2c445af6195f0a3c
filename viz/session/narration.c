/* What the window says: answers, why they took that long, and faults. All of it comes from the recording. */
#include "viz/session/narration.h"
#include "sim/analysis/design_facts.h"
#include "sim/base/memory.h"
#include "sim/trace/path_terms.h"
#include "viz/run/message_names.h"
#include "viz/run/story_words.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_CLAUSES = 3 };

struct phrase stopwatch_words(sim_time time) {
    const double ms = (double)time / 1e6;
    if (ms >= 999.5) {
        return phrase_of("%.2f s", ms / 1e3);
    }
    return phrase_of("%.*f ms", ms < 0.995 ? 2 : ms < 9.95 ? 1 : 0, ms);
}

const char *side_place_label(const struct side *side, node_id endpoint) {
    return side->recording->places[side->recording->place_of[endpoint]].label;
}

bool side_is_feed(const struct side *side) {
    return side->scenario->workloads[0].kind == WORKLOAD_FEED;
}

/* "A", "A and B", "A, B and C". `set` has a bit for each place. */
static struct phrase list_places(const struct side *side, uint32_t set) {
    struct phrase list = {""};
    for (uint32_t place = 0; place < side->recording->place_count; place++) {
        if ((set >> place & 1) != 0) {
            const char *separator = set >> place == 1 ? " and " : ", ";
            list = phrase_of("%s%s%s", list.text, list.text[0] != '\0' ? separator : "",
                             side->recording->places[place].label);
        }
    }
    return list;
}

/* ---- Faults ---- */

/* A bit for each node that the endpoint cannot talk to. */
static uint64_t cuts_of(const struct side *side, const struct recorded_fault *fault, node_id endpoint) {
    const uint32_t nodes = side->scenario->node_count;
    const uint64_t *cuts = endpoint < nodes ? fault->cuts : fault->client_cuts;
    return cuts != NULL ? cuts[endpoint < nodes ? endpoint : endpoint - nodes] : 0;
}

static bool stops(const struct side *side, const struct recorded_fault *fault, node_id from, node_id to) {
    return to < side->scenario->node_count && (cuts_of(side, fault, from) >> to & 1) != 0;
}

bool side_is_behind_wall(const struct side *side, const struct recorded_fault *fault, node_id endpoint) {
    if (endpoint < side->scenario->node_count) {
        return (fault->nodes >> endpoint & 1) != 0;
    }
    return (cuts_of(side, fault, endpoint) & ~fault->nodes) != 0;
}

bool side_is_cut_at(const struct side *side, sim_time at, node_id one, node_id other) {
    for (uint32_t i = 0; i < side->recording->fault_count; i++) {
        const struct recorded_fault *fault = &side->recording->faults[i];
        if (recorded_fault_is_active(fault, at) && (stops(side, fault, one, other) || stops(side, fault, other, one))) {
            return true;
        }
    }
    return false;
}

/* ---- Answers ---- */

const struct recorded_request *narration_last_request(const struct side *side, uint32_t place) {
    const struct recording *recording = side->recording;
    for (uint32_t i = recording->request_count; i-- > 0;) {
        const struct recorded_request *request = &recording->requests[i];
        if (request->at <= side->now && (place == MOST_PLACES || side->recording->place_of[request->client] == place)) {
            return request;
        }
    }
    return NULL;
}

static const char *noun_of(const struct recorded_request *request) {
    static const char *const nouns[] = {
        [OP_READ] = "read", [OP_WRITE] = "write", [OP_POST] = "post", [OP_LOAD] = "page"};
    return nouns[request->kind];
}

/* "wrote 7", "saw post 2" */
static struct phrase deed_of(const struct recorded_request *request) {
    static const char *const verbs[] = {
        [OP_READ] = "read", [OP_WRITE] = "wrote", [OP_POST] = "posted", [OP_LOAD] = "saw post"};
    if (request->kind == OP_LOAD && request->number == 0) {
        return phrase_of("loaded a page");
    }
    return phrase_of("%s %u", verbs[request->kind], request->number);
}

struct own_answer narration_answer(const struct side *side, const struct recorded_request *request) {
    const sim_time now = side->now;
    const struct phrase time = stopwatch_words((now < request->ended ? now : request->ended) - request->at);
    if (side_overwrite(side, now).write == request) {
        return (struct own_answer){phrase_of("wrote %u: overwritten", request->number), INK_VERMILION};
    }
    if (!request->was_sent) {
        return (struct own_answer){phrase_of("%s not recorded", noun_of(request)), INK_FAINT};
    }
    if (now < request->ended) {
        return (struct own_answer){phrase_of("%s waits … %s", noun_of(request), time.text), INK_TEXT};
    }
    if (request->outcome != OUTCOME_OK) {
        const char *end = request->outcome == OUTCOME_FAIL ? "failed" : "timed out";
        return (struct own_answer){phrase_of("%s %s, %s", noun_of(request), end, time.text), INK_VERMILION};
    }
    if (request->is_stale) {
        return (struct own_answer){phrase_of("%s: stale, %s", deed_of(request).text, time.text), INK_PURPLE};
    }
    return (struct own_answer){phrase_of("%s in %s", deed_of(request).text, time.text), INK_GREEN};
}

/* ---- Why it took that long ---- */

static uint32_t place_in(const void *place_of, node_id endpoint) {
    return ((const uint8_t *)place_of)[endpoint];
}

/* "the leader in Virginia", "Tokyo" */
static struct phrase end_words(const struct side *side, const struct recorded_state *states, node_id endpoint) {
    const struct scenario *scenario = side->scenario;
    const char *label = side_place_label(side, endpoint);
    if (endpoint >= scenario->node_count) {
        return phrase_of("%s", endpoint_region(scenario, endpoint) == CONFIG_NO_REGION ? "the user" : label);
    }
    if (states[endpoint].role != ROLE_LEADER || side_is_feed(side)) {
        return phrase_of("%s", label);
    }
    return phrase_of("the leader %s%s", endpoint_region(scenario, endpoint) != CONFIG_NO_REGION ? "in " : "", label);
}

static struct phrase clause_words(const struct side *side, const struct recorded_state *states,
                                  const struct path_term *clause) {
    const struct phrase time = stopwatch_words(clause->time);
    if (!clause->is_far) {
        return phrase_of("%s for %s", time.text, path_term_wait(clause));
    }
    const struct phrase what = path_term_trips(clause);
    return phrase_of("%s for %s from %s to %s", time.text, what.text, end_words(side, states, clause->one).text,
                     end_words(side, states, clause->other).text);
}

/* "waited 92 ms for a round trip from ... to ..., and 1.0 ms for disks" */
static struct phrase wait_words(const struct side *side, const struct recorded_request *request) {
    struct recorded_state states[RECORDING_MOST_NODES];
    uint32_t count, told = 0;
    const struct path_places map = {place_in, side->recording->place_of, side->scenario->node_count};
    struct path_term *clauses = path_terms_of(&request->path, &map, &count);
    bool has_left = false;
    recording_states(side->recording, request->ended, states);
    for (uint32_t i = 0; i < count; i++) {
        has_left = has_left || clauses[i].is_far;
        told += i < MOST_CLAUSES && clauses[i].time * 20 > request->ended - request->at; /* less than 5% is left out */
    }
    struct phrase list = {""};
    for (uint32_t i = 0; i < told; i++) {
        const char *separator = i == 0 ? "" : i + 1 < told ? ", " : ", and ";
        list = phrase_of("%s%s%s", list.text, separator, clause_words(side, states, &clauses[i]).text);
    }
    free(clauses);
    if (told == 0) {
        return phrase_of("waited for nothing");
    }
    if (has_left) {
        return phrase_of("waited %s", list.text);
    }
    return phrase_of("waited only within %s: %s", side_place_label(side, request->client), list.text);
}

/* Whether all nodes are up, and none holds this write or a later one. */
static bool is_gone(const struct side *side, const struct recorded_request *write, sim_time at) {
    struct recorded_state states[RECORDING_MOST_NODES];
    bool is_visible = false;
    recording_states(side->recording, at, states);
    for (node_id node = 0; node < side->scenario->node_count; node++) {
        if (!states[node].is_up || states[node].value >= (int32_t)write->number) {
            return false;
        }
        is_visible = is_visible || states[node].value != VALUE_NONE;
    }
    return is_visible;
}

static struct phrase stale_words(const struct side *side, const struct recorded_request *read) {
    const struct recording *recording = side->recording;
    const struct recorded_request *newest = NULL;
    for (const struct recorded_request *it = recording->requests; it < read; it++) {
        if (it->is_write && it->outcome == OUTCOME_OK && it->ended < read->at && it->number != read->number) {
            newest = newest == NULL || it->ended > newest->ended ? it : newest;
        }
    }
    if (read->kind == OP_LOAD && (newest == NULL || newest->number < read->number)) {
        return phrase_of("The page lacks a post that had been acknowledged.");
    }
    if (newest == NULL) {
        return phrase_of("A newer write had been acknowledged.");
    }
    return phrase_of("%s %u had been acknowledged %s earlier%s.", read->kind == OP_LOAD ? "Post" : "The write of",
                     newest->number, phrase_time(read->at - newest->ended).text,
                     is_gone(side, newest, read->ended) ? ", and no node holds it now" : "");
}

/* ---- Why it has no answer ---- */

static uint32_t leader_count(const struct side *side, const struct recorded_state *states, node_id *leader) {
    const struct system_config *system = &side->scenario->systems[side->scenario->workloads[0].target];
    uint32_t count = 0;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        if (states[node].is_up && states[node].role == ROLE_LEADER) {
            *leader = node;
            count++;
        }
    }
    return count;
}

sim_time side_next_election(const struct side *side, sim_time after) {
    const struct facts *facts = side->facts;
    for (const struct leadership *it = facts->leaderships; it < facts->leaderships + facts->leadership_count; it++) {
        if (it->from > after && facts->nodes[it->leader].system == side->scenario->workloads[0].target) {
            return it->from;
        }
    }
    return SIM_NEVER;
}

/* A model may have a leader only with some settings. */
static bool is_led(const struct side *side) {
    return side_next_election(side, -1) != SIM_NEVER;
}

/* What has stopped the request's messages until now; "": nothing has. */
static struct phrase loss_words(const struct side *side, const struct recorded_request *request) {
    uint32_t cut = 0, down = 0, lost = 0;
    for (const struct recorded_message *message = request->messages;
         message < request->messages + request->message_count; message++) {
        if (message->ends > side->now || message->sent > request->ended) {
            continue;
        }
        struct recorded_state states[RECORDING_MOST_NODES];
        const uint32_t place = 1u << side->recording->place_of[message->to];
        recording_states(side->recording, message->ends, states);
        if (message->is_lost && (side_is_cut_at(side, message->sent, message->from, message->to) ||
                                 side_is_cut_at(side, message->ends, message->from, message->to))) {
            cut |= place;
        } else if (message->to < side->scenario->node_count &&
                   (!states[message->to].is_up || states[message->to].is_paused)) {
            down |= place;
        } else if (message->is_lost) {
            lost |= place;
        }
    }
    const struct phrase by_cut = phrase_of("The cut stopped its messages to %s. ", list_places(side, cut).text);
    const struct phrase by_crash = phrase_of("It met a stopped node in %s. ", list_places(side, down).text);
    const struct phrase by_chance = phrase_of("The network lost its messages to %s. ", list_places(side, lost).text);
    return phrase_of("%s%s%s", cut != 0 ? by_cut.text : "", down != 0 ? by_crash.text : "",
                     lost != 0 ? by_chance.text : "");
}

/* Whether a leader was there for the request's client; "": one was, or none is needed. */
static struct phrase leader_trouble(const struct side *side, const struct recorded_request *request) {
    const sim_time at = side->now < request->ended ? side->now : request->ended;
    struct recorded_state states[RECORDING_MOST_NODES];
    node_id leader = NODE_NONE;
    recording_states(side->recording, at, states);
    const uint32_t leaders = leader_count(side, states, &leader);
    if (leaders == 0 && is_led(side)) {
        return phrase_of("No node leads. ");
    }
    if (leaders == 1 && side_is_cut_at(side, at, request->client, leader)) {
        return phrase_of("It cannot reach %s. ", end_words(side, states, leader).text);
    }
    return (struct phrase){""};
}

static struct phrase failure_words(const struct side *side, const struct recorded_request *request) {
    const struct phrase leader = leader_trouble(side, request), loss = loss_words(side, request);
    const char *doubt = request->is_write && request->outcome == OUTCOME_INFO ? "It may still take effect." : "";
    if (leader.text[0] == '\0' && loss.text[0] == '\0') {
        return phrase_of("It %s, and gave up after %u attempt%s. %s", wait_words(side, request).text, request->attempts,
                         request->attempts == 1 ? "" : "s", doubt);
    }
    return phrase_of("%s%s%s", leader.text, loss.text, doubt);
}

static struct phrase waiting_words(const struct side *side, const struct recorded_request *request) {
    const struct phrase leader = leader_trouble(side, request), loss = loss_words(side, request);
    const struct phrase trouble = phrase_of("%s%s", leader.text, loss.text);
    if (trouble.text[0] != '\0' && request->outcome != OUTCOME_OK) { /* a success has not needed what was lost */
        return trouble;
    }
    for (const struct path_segment *it = request->path.items; it < request->path.items + request->path.count; it++) {
        if (it->part == PART_NETWORK && it->from <= side->now && side->now < it->until && it->name != NULL) {
            const bool is_local = side->recording->place_of[it->node] == side->recording->place_of[it->peer];
            return phrase_of("It waits for “%s”, on its way %s %s%s%s.", message_name(it->name).text,
                             is_local ? "within" : "from", side_place_label(side, it->node), is_local ? "" : " to ",
                             is_local ? "" : side_place_label(side, it->peer));
        }
    }
    return trouble;
}

/* ---- The headline ---- */

static void tell_request(const struct side *side, const struct recorded_request *request, struct phrase *headline,
                         struct phrase *sentence) {
    const bool has_region = endpoint_region(side->scenario, request->client) != CONFIG_NO_REGION;
    const char *who = has_region ? side_place_label(side, request->client) : "The user";
    const struct phrase time = stopwatch_words(request->ended - request->at);
    if (!request->was_sent) {
        *headline = phrase_of("The run did not record this %s", noun_of(request));
        *sentence = phrase_of("The workload keeps only a sample of its requests, or does not run at that time.");
    } else if (side->now < request->ended) {
        *headline = phrase_of("%s waits for its %s", who, noun_of(request));
        *sentence = waiting_words(side, request);
    } else if (request->outcome != OUTCOME_OK) {
        *headline = phrase_of("%s’s %s %s after %s", who, noun_of(request),
                              request->outcome == OUTCOME_FAIL ? "failed" : "timed out", time.text);
        *sentence = failure_words(side, request);
    } else if (request->is_stale) {
        *headline = phrase_of("%s %s in %s, but that is stale", who, deed_of(request).text, time.text);
        *sentence = phrase_of("%s The %s %s.", stale_words(side, request).text, noun_of(request),
                              wait_words(side, request).text);
    } else {
        const struct scenario *scenario = side->scenario;
        const bool needs_clocks = request->kind == OP_READ &&
                                  freshness_needs_clocks(scenario, &scenario->systems[scenario->workloads[0].target]);
        *headline = phrase_of("%s %s in %s", who, deed_of(request).text, time.text);
        *sentence = phrase_of("It %s.%s", wait_words(side, request).text,
                              needs_clocks ? " Reads are never stale if clocks are accurate." : "");
    }
}

static struct phrase state_words(const struct side *side) {
    struct recorded_state states[RECORDING_MOST_NODES];
    node_id leader = NODE_NONE;
    recording_states(side->recording, side->now, states);
    const uint32_t leaders = leader_count(side, states, &leader);
    if (!is_led(side)) {
        return phrase_of("%s", side_is_feed(side) ? "" : "This design has no leader. ");
    }
    const sim_time elected = side_next_election(side, side->now);
    if (leaders == 0 && elected != SIM_NEVER) {
        return phrase_of("No node leads. With this seed, one will in %s. ", phrase_time(elected - side->now).text);
    }
    if (leaders != 1) {
        return phrase_of("%s", leaders == 0 ? "No node leads for the rest of this run. " : "Several nodes lead. ");
    }
    const bool has_region = endpoint_region(side->scenario, leader) != CONFIG_NO_REGION;
    return phrase_of("The leader is %s%s. ", has_region ? "in " : "", side_place_label(side, leader));
}

/* The newest fault that has begun or ended since `since`, preferably one that lasts; NULL: none. */
static const struct recorded_fault *newest_fault(const struct side *side, sim_time since) {
    const struct recording *recording = side->recording;
    const struct recorded_fault *active = NULL, *ended = NULL;
    bool is_news = false;
    for (const struct recorded_fault *it = recording->faults; it < recording->faults + recording->fault_count; it++) {
        if (recorded_fault_is_active(it, side->now)) {
            active = it;
            is_news = is_news || it->from > since;
        } else if (it->from < it->until && it->until <= side->now && it->until > since) {
            ended = ended == NULL || it->until > ended->until ? it : ended;
            is_news = true;
        }
    }
    if (!is_news) {
        return NULL;
    }
    return active != NULL ? active : ended;
}

/* The newest first. */
static struct phrase active_faults(const struct side *side) {
    const struct recording *recording = side->recording;
    struct phrase words = {""};
    for (uint32_t i = recording->fault_count; i-- > 0;) {
        if (recorded_fault_is_active(&recording->faults[i], side->now)) {
            words = phrase_of("%s%s%s", words.text, words.text[0] != '\0' ? ". " : "",
                              phrase_capital(recording->faults[i].words.text, side->scenario).text);
        }
    }
    return words;
}

/* The last two moments of elections after `since`, as sentences; "": there are none. */
static struct phrase election_words(const struct side *side, sim_time since) {
    enum { MOST = 2 };
    const struct recording *recording = side->recording;
    struct phrase words = {""};
    for (uint32_t i = recording->election_count, told = 0; i-- > 0 && told < MOST;) {
        const struct story_line *line = &recording->elections[i];
        if (line->at > since && line->at <= side->now) {
            words = phrase_of("%s.%s%s", story_sentence(side->facts, line).text, told++ > 0 ? " " : "", words.text);
        }
    }
    return words;
}

static void tell_fault(const struct side *side, const struct recorded_fault *fault, const char *invitation,
                       struct phrase *headline, struct phrase *sentence) {
    const bool was_cut = side->scenario->faults[fault->index].kind == FAULT_PARTITION;
    const bool is_active = recorded_fault_is_active(fault, side->now);
    const char *end = was_cut ? "The network is whole again" : "The fault is over";
    const struct phrase election = election_words(side, is_active ? fault->from : fault->until);
    *headline = is_active ? active_faults(side) : phrase_of("%s", end);
    *sentence = election.text[0] != '\0' ? election : phrase_of("%s%s.", state_words(side).text, invitation);
}

void narration_of(const struct side *side, struct phrase *headline, struct phrase *sentence) {
    const struct recorded_request *request = narration_last_request(side, MOST_PLACES);
    const struct recorded_fault *fault = newest_fault(side, request != NULL ? request->ended : -1);
    const char *invitation = side_is_feed(side) ? "Click Post or Load" : "Click Write or Read";
    const struct overwrite overwrite = side_overwrite(side, side->now);
    if (request != NULL && overwrite.at > request->ended && newest_fault(side, overwrite.at) == NULL) {
        narration_of_overwrite(side, &overwrite, headline, sentence);
    } else if (fault != NULL) {
        tell_fault(side, fault, invitation, headline, sentence);
    } else if (request != NULL) {
        const bool is_over = request->ended <= side->now;
        const struct phrase election = is_over ? election_words(side, request->at) : (struct phrase){""};
        tell_request(side, request, headline, sentence);
        *sentence = election.text[0] != '\0' ? election : *sentence;
    } else {
        *headline = phrase_of("%s", invitation);
        *sentence = phrase_of("%s%s", state_words(side).text,
                              side_is_feed(side) ? "One user follows the other."
                                                 : "Each node shows the value that it holds for your key.");
    }
}
