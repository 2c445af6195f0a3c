#include "viz/run/violation/step_rows.h"

#include "sim/base/memory.h"
#include "sim/check/linear/witness.h"
#include "sim/report/reasons.h"
#include "sim/report/story/steps_words.h"
#include "sim/run/transcript/step_words.h"
#include "sim/run/words/names.h"

#include <assert.h>
#include <stdlib.h>

struct lane_nodes {
    node_id nodes[STEP_ROWS_LANES]; /* ascending */
    uint32_t count;
};

static uint8_t lane_of_node(const struct lane_nodes *lanes, node_id node) {
    for (uint32_t i = 0; i < lanes->count; i++) {
        if (lanes->nodes[i] == node) {
            return (uint8_t)i;
        }
    }
    return STEP_ROW_NONE;
}

static void add_lane(struct lane_nodes *lanes, node_id node) {
    if (lane_of_node(lanes, node) != STEP_ROW_NONE) {
        return;
    }
    uint32_t at = lanes->count++;
    for (; at > 0 && lanes->nodes[at - 1] > node; at--) {
        lanes->nodes[at] = lanes->nodes[at - 1];
    }
    lanes->nodes[at] = node;
}

/* Among a few nodes, one that takes none of the steps still matters for what it holds. */
static struct lane_nodes lanes_of_causes(const struct causes *causes) {
    enum { FEW_LANES = 9 };
    struct lane_nodes lanes = {.count = 0};
    uint64_t holders = 0;
    for (uint32_t i = 0; i < causes->count; i++) {
        add_lane(&lanes, causes->steps[i]->node);
        holders |= causes->after[i].known;
    }
    for (node_id node = 0; node < CAUSES_MOST_HOLDERS && lanes.count < FEW_LANES; node++) {
        if ((holders >> node & 1) != 0) {
            add_lane(&lanes, node);
        }
    }
    return lanes;
}

struct row_making {
    const struct run *run;
    const struct causes *causes;
    struct lane_nodes lanes;
    struct step_rows *rows;
    uint8_t row_of_step[CAUSES_MOST];
    uint32_t newest; /* version that a node has held so far */
};

/* ---- Values ---- */

/* A value of 0 is missing as soon as any write is acknowledged. */
static bool misses_a_write(const struct row_making *making, int64_t value, sim_time at) {
    const struct history *history = load_history(making->run->load);
    sim_time since = value == 0 ? -1 : SIM_NEVER;
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        if (it->key != making->causes->topic.key || it->kind != OP_WRITE || it->outcome != OUTCOME_OK) {
            continue;
        }
        if (it->value == value) {
            if (value == 0) {
                return false; /* it may be this deletion */
            }
            since = it->completed;
        } else if (it->invoked > since && it->completed <= at) {
            return true;
        }
    }
    return false;
}

/* A script may choose its values, and witness_version knows only those that clients choose. */
static uint32_t version_of_value(const struct row_making *making, int64_t value) {
    const struct history *history = load_history(making->run->load);
    if (value == 0 || making->run->player == NULL) {
        return witness_version(history, value);
    }
    uint32_t version = 0;
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        const bool is_write = it->kind == OP_WRITE && it->key == making->causes->topic.key;
        version += is_write;
        if (is_write && it->value == value) {
            return version;
        }
    }
    return 0;
}

static struct shown_value show_value(const struct row_making *making, int64_t value, sim_time at) {
    const uint32_t version = version_of_value(making, value);
    if (version == 0 && value != 0) {
        return (struct shown_value){VALUE_UNKNOWN, 0};
    }
    if (misses_a_write(making, value, at)) {
        return (struct shown_value){VALUE_MISSING, version};
    }
    return (struct shown_value){version > 0 && version >= making->newest ? VALUE_NEWEST : VALUE_OLDER, version};
}

static struct shown_value show_carried(const struct row_making *making, int64_t value, sim_time at) {
    return value != 0 ? show_value(making, value, at) : (struct shown_value){VALUE_UNKNOWN, 0};
}

static void show_held(struct row_making *making, const struct held_values *held, sim_time at,
                      struct shown_value *shown) {
    for (node_id node = 0; node < CAUSES_MOST_HOLDERS; node++) {
        const uint32_t version = (held->known >> node & 1) != 0 ? version_of_value(making, held->values[node]) : 0;
        making->newest = version > making->newest ? version : making->newest;
    }
    for (uint32_t lane = 0; lane < making->lanes.count; lane++) {
        const node_id node = making->lanes.nodes[lane];
        const uint64_t bit = node < CAUSES_MOST_HOLDERS ? UINT64_C(1) << node : 0;
        shown[lane] = (struct shown_value){(held->down & bit) != 0 ? VALUE_DOWN : VALUE_UNKNOWN, 0};
        if ((held->known & bit) != 0) {
            shown[lane] = show_value(making, held->values[node], at);
        }
        making->rows->has_values = making->rows->has_values || shown[lane].version > 0;
    }
}

/* ---- Sentences ---- */

/* "accept (version 3)", from "accept {key 0, ballot 65, value 1000000003}". */
static void add_short_message(const struct row_making *making, const char *words, int64_t value, struct text *out) {
    const size_t length = strcspn(words, "{(");
    const uint32_t version = version_of_value(making, value);
    text_add(out, "%.*s", (int)(length > 0 && words[length - 1] == ' ' ? length - 1 : length), words);
    if (version > 0) {
        text_add(out, " (version %u)", version);
    }
}

static void add_endpoint(const struct row_making *making, node_id node, struct text *out) {
    names_add(making->run, cluster_name(making->run->cluster, node), false, out);
}

/* The first message of the step, or its answer to a client; NULL: it sends nothing. */
static const struct run_send *main_send(const struct row_making *making, const struct run_step *step) {
    for (const struct run_send *it = step->sends + step->send_count; it-- > step->sends;) {
        if (it->to >= making->run->scenario->node_count) {
            return it;
        }
    }
    return step->sends;
}

static void add_main_send(const struct row_making *making, const struct run_step *step, struct text *out) {
    const struct run_send *send = main_send(making, step);
    uint32_t receivers = 0;
    for (const struct run_send *it = step->sends; it < step->sends + step->send_count; it++) {
        const bool is_alike = strncmp(it->words, send->words, strcspn(send->words, "{(") + 1) == 0;
        receivers += is_alike && it->to < making->run->scenario->node_count;
    }
    add_short_message(making, send->words, send->value, out);
    if (receivers > 1 && send->to < making->run->scenario->node_count) {
        text_add(out, " to %u nodes", receivers);
    } else if (send->to == step->node) {
        text_add(out, " to itself");
    } else {
        text_add(out, " to ");
        add_endpoint(making, send->to, out);
    }
}

static void add_actors(const struct row_making *making, uint32_t lanes, struct text *out) {
    node_id before = NODE_NONE;
    for (uint32_t lane = 0; lane < making->lanes.count; lane++) {
        if ((lanes >> lane & 1) != 0) {
            text_add(out, "%s", names_next(making->run->scenario, before, making->lanes.nodes[lane]).text);
            before = making->lanes.nodes[lane];
        }
    }
}

static struct phrase sentence_of_row(const struct row_making *making, const struct step_row *row,
                                     const struct run_step *step) {
    const bool is_one = (row->lanes & (row->lanes - 1)) == 0;
    const struct shown_value *held = &row->after[lane_of_node(&making->lanes, step->node)];
    struct text text = {0};
    add_actors(making, row->lanes, &text);
    if (step->from != NODE_NONE) {
        text_add(&text, is_one ? " gets " : " get ");
        add_short_message(making, step->input.bytes, step->input_value, &text);
        text_add(&text, step->from == step->node && is_one ? " from itself" : " from ");
        if (step->from != step->node || !is_one) {
            add_endpoint(making, step->from, &text);
        }
    } else if (step->kind == RUN_STEP_CRASH) { /* without the list of its lost writes */
        text_add(&text, " %.*s", (int)strcspn(step->input.bytes, ","), step->input.bytes);
    } else {
        text_add(&text, "%s%s", step->kind >= RUN_STEP_BOOT ? " " : ": ", step->input.bytes);
    }
    if (step->kind == RUN_STEP_BOOT && held->version > 0) {
        text_add(&text, " with version %u", held->version);
    } else if (step->lost_writes > 0) {
        text_add(&text, ", and loses %u write%s", step->lost_writes, step->lost_writes == 1 ? "" : "s");
    } else if (step->send_count > 0 && is_one) {
        text_add(&text, step->from != NODE_NONE || step->kind >= RUN_STEP_BOOT ? ", and sends " : "; it sends ");
        add_main_send(making, step, &text);
    }
    const struct phrase sentence = phrase_of("%s", text.bytes);
    text_free(&text);
    return sentence;
}

/* ---- Rows ---- */

static uint32_t bit_of_node(const struct row_making *making, node_id node) {
    const uint8_t lane = lane_of_node(&making->lanes, node);
    return lane != STEP_ROW_NONE ? UINT32_C(1) << lane : 0;
}

static bool loses_own_write(const struct run_step *step) {
    for (uint32_t i = 0; i < step->write_count; i++) {
        if (step->writes[i].fate == WRITE_LOST || step->writes[i].fate == WRITE_FAILED) {
            return true;
        }
    }
    return false;
}

/* A row has one mark and one answer for all its nodes. */
static bool react_alike(const struct run_step *one, const struct run_step *other) {
    if ((one->write_count > 0) != (other->write_count > 0) || loses_own_write(one) != loses_own_write(other) ||
        one->send_count != other->send_count) {
        return false;
    }
    return one->send_count == 0 || text_is_same(one->sends[0].words, other->sends[0].words);
}

static bool joins_last_row(const struct row_making *making, uint32_t index) {
    const struct causes *causes = making->causes;
    if (index == 0) {
        return false;
    }
    const struct run_step *step = causes->steps[index], *before = causes->steps[index - 1];
    const struct step_row *row = &making->rows->rows[making->rows->count - 1];
    return step->kind == RUN_STEP_MESSAGE && step->cause != 0 && step->cause == before->cause && !row->is_here &&
           step->number != causes->here && (row->lanes & bit_of_node(making, step->node)) == 0 &&
           text_is_same(step->input.bytes, before->input.bytes) && react_alike(step, before);
}

static void begin_row(struct row_making *making, uint32_t index) {
    const struct causes *causes = making->causes;
    const struct run_step *step = causes->steps[index];
    struct step_row *row = &making->rows->rows[making->rows->count++];
    *row = (struct step_row){.at = step->at,
                             .cause = STEP_ROW_NONE,
                             .from_lane = lane_of_node(&making->lanes, step->from),
                             .kind = step->kind,
                             .is_here = step->number == causes->here};
    causes_add_step(making->run, step, &row->words);
    show_held(making, &causes->before[index], step->at, row->before);
    row->input = show_carried(making, step->input_value, step->at);
    for (uint32_t i = 0; i < index && step->from != NODE_NONE; i++) {
        row->cause = causes->steps[i]->number == step->cause ? making->row_of_step[i] : row->cause;
    }
}

static void add_step_to_rows(struct row_making *making, uint32_t index) {
    const struct run_step *step = making->causes->steps[index];
    if (!joins_last_row(making, index)) {
        begin_row(making, index);
    }
    making->row_of_step[index] = (uint8_t)(making->rows->count - 1);
    struct step_row *row = &making->rows->rows[making->rows->count - 1];
    assert(bit_of_node(making, step->node) != 0);
    row->lanes |= bit_of_node(making, step->node);
    row->writes = row->writes || step->write_count > 0;
    show_held(making, &making->causes->after[index], step->at, row->after);
    row->loses_write = loses_own_write(step);
    for (const struct run_send *send = step->sends; send < step->sends + step->send_count; send++) {
        row->answers = row->answers || send->to >= making->run->scenario->node_count;
        row->lost_to |= step_send_is_lost(send) ? bit_of_node(making, send->to) : 0;
        if (send->arrivals > 0 && bit_of_node(making, send->to) != 0) {
            row->sent_to |= bit_of_node(making, send->to);
            row->output = show_carried(making, send->value, step->at);
        }
    }
    if (row->cause != STEP_ROW_NONE) {
        making->rows->rows[row->cause].sent_to &= ~row->lanes;
    }
    row->sentence = sentence_of_row(making, row, step);
}

static struct phrase footnote_of(const struct causes *causes) {
    const struct phrase retry = causes_retry_words(causes);
    if (causes->left_out == 0) {
        return retry;
    }
    return phrase_of("%s%s%s more step%s left out", retry.text, retry.text[0] != '\0' ? " · " : "",
                     phrase_count((double)causes->left_out).text, causes->left_out == 1 ? " is" : "s are");
}

struct step_rows *step_rows_of(const struct run *run) {
    struct causes *causes = causes_of(run, true);
    if (causes == NULL || causes->count == 0) {
        causes_free(causes);
        return NULL;
    }
    const struct lane_nodes lanes = lanes_of_causes(causes);
    const struct check_detail detail = check_detail_with_names(run, causes->check);
    struct step_rows *rows = memory_new(1, sizeof *rows);
    rows->check = causes->check;
    rows->headline = phrase_of("%s: %s is violated: %.*s", causes_heading(run, causes).text, causes->check->label,
                               detail.first_line, detail.text);
    rows->footnote = footnote_of(causes);
    for (; rows->lane_count < lanes.count; rows->lane_count++) {
        rows->lanes[rows->lane_count] = names_node(run->scenario, lanes.nodes[rows->lane_count]);
    }
    struct row_making making = {.run = run, .causes = causes, .lanes = lanes, .rows = rows};
    for (uint32_t i = 0; i < causes->count; i++) {
        add_step_to_rows(&making, i);
    }
    causes_free(causes);
    return rows;
}

void step_rows_free(struct step_rows *rows) {
    for (uint32_t i = 0; rows != NULL && i < rows->count; i++) {
        text_free(&rows->rows[i].words);
    }
    free(rows);
}
