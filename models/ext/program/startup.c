/* Introduces a program to its cluster: "init", and for broadcasts "topology". Maelstrom waits for the replies of all
 * nodes before it sends a request (db.clj), so programs rely on that. Here the clients begin at once, and a node holds
 * back what arrives too early. */
#include "models/ext/program/program.h"

#include <string.h>

enum { INIT_ID = 1, TOPOLOGY_ID = 2 };

/* Maelstrom waits 10 s for "init_ok". The node counts periods, so that a long pause uses up only one of them. */
static const sim_time patience_period = 2 * SIM_SECOND;
enum { PATIENCE_PERIODS = 5 };

/* ---- Neighbours ---- */

/* The width of a grid of `count` nodes that is as close to a square as possible. */
static size_t grid_width(size_t count) {
    size_t width = 1;
    while (width * width < count) {
        width++;
    }
    return width;
}

static bool are_neighbours(enum program_topology topology, size_t count, size_t a, size_t b) {
    size_t low = a < b ? a : b, high = a < b ? b : a, width = grid_width(count);
    switch (topology) {
    case TOPOLOGY_GRID:
        return high == low + width || (high == low + 1 && high % width != 0);
    case TOPOLOGY_LINE:
        return high == low + 1;
    case TOPOLOGY_TREE:
        return high > low && (high - 1) / 4 == low;
    default:
        return high != low;
    }
}

static void add_names(struct text *line, const struct program_state *state, size_t of) {
    const struct program_params *params = node_params(state->node);
    size_t count = node_count(state->node);
    const char *comma = "";
    text_add(line, "[");
    for (size_t i = 0; i < count; i++) {
        if (of == count || are_neighbours((enum program_topology)params->topology, count, of, i)) {
            text_add(line, "%s\"n%zu\"", comma, i);
            comma = ",";
        }
    }
    text_add(line, "]");
}

/* ---- The introduction ---- */

static const char *awaited(const struct program_state *state) {
    return state->stage == STAGE_INIT ? "init" : "topology";
}

static void introduce(struct program_state *state, enum program_stage stage) {
    size_t self = node_index(state->node), count = node_count(state->node);
    struct text line = {0};
    state->stage = stage;
    state->periods = 0;
    state->has_been_asked = state->has_been_asked || stage == STAGE_TOPOLOGY;
    text_add(&line, "{\"src\":\"c0\",\"dest\":\"n%zu\",\"body\":{\"type\":\"%s\",", self, awaited(state));
    if (stage == STAGE_INIT) {
        text_add(&line, "\"msg_id\":%d,\"node_id\":\"n%zu\",\"node_ids\":", INIT_ID, self);
        add_names(&line, state, count);
    } else {
        text_add(&line, "\"msg_id\":%d,\"topology\":{", TOPOLOGY_ID);
        for (size_t i = 0; i < count; i++) {
            text_add(&line, "%s\"n%zu\":", i > 0 ? "," : "", i);
            add_names(&line, state, i);
        }
        text_add(&line, "}");
    }
    text_add(&line, "}}");
    program_give(state, line.bytes, line.length);
    text_free(&line);
}

void startup_begin(struct program_state *state) {
    introduce(state, STAGE_INIT);
    if (state->stage != STAGE_READY) {
        node_arm(state->node, PROGRAM_PATIENCE, patience_period);
    }
}

void startup_remind(struct program_state *state) {
    if (state->has_ended) {
        return;
    }
    struct text mistake = {0};
    /* A program that waits for a node, a service or a server may be the victim of a fault. */
    bool may_wait = state->has_called_node || state->has_called_service || program_role(state->node) != PROGRAM_NODE;
    if (++state->periods >= PATIENCE_PERIODS && !may_wait) {
        text_add(&mistake, "was stopped because it did not reply to \"%s\" within 10 s", awaited(state));
        program_end(state, mistake.bytes);
    } else {
        node_arm(state->node, PROGRAM_PATIENCE, patience_period);
    }
    mistake.length = 0;
    text_add(&mistake, "has not replied to \"%s\" for 2 s, and gets no request until it does%s", awaited(state),
             state->has_written ? "; its last line was"
                                : "; end each message with a newline, and flush standard output");
    program_warn(state, mistake.bytes);
    text_free(&mistake);
}

/* ---- Early input ---- */

void startup_hold(struct program_state *state, const struct request *request, const char *line, size_t length) {
    struct early_input *early = node_alloc(state->node, sizeof *early + length);
    *early = (struct early_input){.length = length};
    if (request != NULL) {
        early->request = *request;
    } else {
        memcpy(early->line, line, length);
    }
    *(state->early != NULL ? &state->last_early->next : &state->early) = early;
    state->last_early = early;
}

static void become_ready(struct program_state *state) {
    state->stage = STAGE_READY;
    node_cancel(state->node, PROGRAM_PATIENCE);
    while (state->early != NULL) {
        struct early_input *early = state->early;
        state->early = early->next;
        if (early->length == 0) {
            clients_request(state, &early->request);
        } else {
            state->has_been_asked = true;
            program_give(state, early->line, early->length);
        }
        node_free(state->node, early);
    }
}

void startup_reply(struct program_state *state, int64_t id, const cJSON *body) {
    const struct program_params *params = node_params(state->node);
    bool is_init = state->stage == STAGE_INIT;
    if (id != (is_init ? INIT_ID : TOPOLOGY_ID) || !protocol_accepts(state, is_init ? ASK_INIT : ASK_TOPOLOGY, body)) {
        return;
    }
    if (is_init && params->sets == SETS_BROADCAST) {
        introduce(state, STAGE_TOPOLOGY);
    } else {
        become_ready(state);
    }
}
