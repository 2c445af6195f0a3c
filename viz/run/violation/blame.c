#include "viz/run/violation/blame.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/machine/inspect/idle_watcher.h"
#include "viz/run/stage/stage_item.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct run_options blame_options(const struct run *run) {
    return (struct run_options){.tie_salt = run->options.tie_salt, .catches_assertions = true};
}

static struct run *repeat(const struct run *run, const struct scenario *scenario) {
    const struct run_options options = blame_options(run);
    return evaluation_begin(scenario, &options, &evaluation_of_rows);
}

static struct step_sentence sentence_at(sim_time at, struct phrase words) {
    struct step_sentence sentence = {.at = at};
    snprintf(sentence.text, sizeof sentence.text, "%.*s", (int)sizeof sentence.text - 1, words.text);
    return sentence;
}

void blame_set_step(struct illegal_step *step, const struct step_rule *rule, node_id node, sim_time at,
                    struct phrase deed) {
    *step =
        (struct illegal_step){.rule = rule, .danger = "", .node = node, .culprit = node, .deed = sentence_at(at, deed)};
}

void blame_add_fact(struct illegal_step *step, sim_time at, struct phrase words) {
    assert(step->fact_count < ILLEGAL_STEP_FACTS);
    step->facts[step->fact_count++] = sentence_at(at, words);
}

/* ---- Senders ---- */

struct sending_search {
    const struct run *again;
    node_id from, to;
    sim_time earliest; /* arrival that counts */
    struct sent_packet {
        const struct packet *packet;
        sim_time at;
    } * sent; /* those to `to` that still exist */
    uint32_t count, capacity;
    struct blamed_sending found;
};

static uint32_t find_packet(const struct sending_search *search, const struct packet *packet) {
    uint32_t index = 0;
    while (index < search->count && search->sent[index].packet != packet) {
        index++;
    }
    return index;
}

static void note_send(void *context, const struct packet *packet, node_id to, disk_ticket awaited) {
    struct sending_search *search = context;
    (void)awaited;
    if (to == search->to && find_packet(search, packet) == search->count) {
        search->sent = memory_reserve(search->sent, search->count, &search->capacity, sizeof *search->sent);
        search->sent[search->count++] = (struct sent_packet){packet, world_now(search->again->world)};
    }
}

static void forget_packet(void *context, const struct packet *packet) {
    struct sending_search *search = context;
    const uint32_t index = find_packet(search, packet);
    if (index < search->count) {
        search->sent[index] = search->sent[--search->count];
    }
}

static void note_delivery(void *context, const struct message_notice *notice) {
    struct sending_search *search = context;
    if (notice->to != search->to || (search->from != NODE_NONE && notice->from != search->from) ||
        world_now(search->again->world) < search->earliest || find_packet(search, notice->packet) == search->count) {
        return;
    }
    struct text words = {0};
    packet_add_words(search->again->cluster, notice->packet, NULL, &words);
    search->found = (struct blamed_sending){search->sent[find_packet(search, notice->packet)].at, notice->from,
                                            notice->type, phrase_of("%s", words.bytes)};
    text_free(&words);
}

struct blamed_sending blame_find_sending(const struct run *run, node_id from, node_id to, struct interval arrival) {
    struct run *again = repeat(run, run->scenario);
    struct sending_search search = {
        .again = again, .from = from, .to = to, .earliest = arrival.from, .found = {.from = NODE_NONE}};
    struct step_watcher watcher = idle_watcher(&search);
    watcher.sends = note_send;
    watcher.forgets = forget_packet;
    cluster_watch_steps(again->cluster, &watcher);
    cluster_observe(again->cluster, (struct cluster_observer){.context = &search, .delivered = note_delivery});
    run_advance(again, arrival.until, UINT64_MAX);
    run_free(again);
    free(search.sent);
    return search.found;
}

sim_time blame_reply_time(const struct run *run, const struct operation *operation) {
    const struct blamed_sending reply =
        blame_find_sending(run, operation->served_by, run->scenario->node_count + operation->process,
                           (struct interval){operation->completed, operation->completed});
    return reply.from != NODE_NONE ? reply.at : operation->completed;
}

/* ---- Illegal steps ---- */

struct step_search {
    const struct operation *read;
    node_id client;              /* of that read */
    node_id reader;              /* that serves a read in the current event; NODE_NONE: none does */
    bool has_replied;            /* the read's server has, in the current event */
    struct illegal_step latest;  /* illegal read of that server, since the read began */
    struct illegal_step of_read; /* the last one before its reply */
};

static void note_read(void *context, const struct probe *probe) {
    struct step_search *search = context;
    search->reader = probe->kind == PROBE_LEASE_READ ? probe->node : search->reader;
}

static void note_reply(void *context, const struct message_notice *notice) {
    struct step_search *search = context;
    search->has_replied |=
        search->read != NULL && notice->from == search->read->served_by && notice->to == search->client;
}

static void take_steps(struct step_search *search, struct run *again, struct illegal_step *first) {
    for (int check = STEP_CHECK_RAFT; check < STEP_CHECK_END; check++) {
        const struct illegal_step *found = steps_take_illegal(again->invariants[0], (enum step_check)check);
        if (found == NULL) {
            continue;
        }
        if (check != STEP_CHECK_LEASE || found->node != search->reader) {
            *first = first->rule == NULL || first->rule == found->rule ? *found : *first;
        } else if (search->read != NULL && found->node == search->read->served_by &&
                   found->deed.at >= search->read->invoked) {
            search->latest = *found;
        }
    }
    if (search->has_replied) {
        search->of_read = search->latest;
    }
    search->has_replied = false;
    search->reader = NODE_NONE;
}

static bool find_step(const struct run *run, const struct scenario *original, sim_time harm,
                      const struct operation *read, struct illegal_step *step) {
    struct expectation steps = {.kind = EXPECT_CHECK, .subject = "raft-steps"}; /* any of them switches on all rules */
    struct scenario scenario = *original;
    scenario.expectations = &steps;
    scenario.expectation_count = 1;
    struct run *again = repeat(run, &scenario);
    struct step_search search = {
        .read = read, .client = read != NULL ? scenario.node_count + read->process : NODE_NONE, .reader = NODE_NONE};
    cluster_observe(
        again->cluster,
        (struct cluster_observer){.context = &search, .probe = note_read, .wants_steps = true, .sent = note_reply});
    step->rule = NULL;
    while (run_advance(again, harm, 1) > 0) {
        take_steps(&search, again, step);
    }
    run_free(again);
    if (step->rule == NULL) {
        *step = search.of_read;
    }
    return step->rule != NULL;
}

bool blame_find_step(const struct run *run, sim_time harm, const struct operation *read, struct illegal_step *step) {
    return find_step(run, run->scenario, harm, read, step);
}

/* ---- Early replies ---- */

struct entry_search {
    struct stage_inspector inspector;
    struct probe *commits; /* each one that is higher than all before it */
    uint32_t commit_count;
    const struct operation *operation;
    uint64_t index; /* of its entry; 0: none is found */
    bool may_be_committed, has_cells;
};

static uint64_t commit_before(const struct entry_search *search, sim_time at) {
    uint32_t count = search->commit_count;
    while (count > 0 && search->commits[count - 1].at >= at) {
        count--;
    }
    return count > 0 ? search->commits[count - 1].a : 0;
}

static void note_commit(void *context, const struct probe *probe) {
    struct entry_search *search = context;
    if (probe->kind == PROBE_COMMIT && probe->a > commit_before(search, SIM_NEVER)) {
        search->commits = memory_grow(search->commits, search->commit_count, sizeof *search->commits);
        search->commits[search->commit_count++] = *probe;
    }
}

/* A retry may be in the log twice. A cell without a term is in a snapshot, and may hold anything. */
static void look_at_cell(struct inspector *to, const struct stage_mark *mark) {
    struct entry_search *search = (struct entry_search *)to;
    const struct operation *wanted = search->operation;
    if (mark->kind != STAGE_CELL || mark->index < to->column) {
        return;
    }
    const struct request *request = mark->request;
    search->has_cells = true;
    if (mark->colour == 0) {
        search->may_be_committed = true;
    } else if (request != NULL && request->kind == wanted->kind && request->key == wanted->key &&
               request->value == wanted->value) {
        search->index = mark->index;
        search->may_be_committed |= !mark->is_hollow || mark->index <= commit_before(search, SIM_NEVER);
    }
}

static bool is_early(struct entry_search *search, struct run *again, const struct operation *operation) {
    assert(operation->served_by != NODE_NONE);
    run_advance(again, operation->completed, UINT64_MAX);
    search->operation = operation;
    search->index = 0;
    search->may_be_committed = false;
    search->inspector.base.column = commit_before(search, operation->invoked) + 1;
    do {
        search->has_cells = false;
        cluster_inspect(again->cluster, operation->served_by, &search->inspector.base);
        search->inspector.base.column += STAGE_MOST_CELLS;
    } while (search->has_cells && !search->may_be_committed);
    return search->index > 0 && !search->may_be_committed;
}

const struct operation *blame_find_early_reply(const struct run *run, const struct operation *const *operations,
                                               uint32_t count, struct illegal_step *step) {
    static const struct step_rule rule = {.source = "Raft 5.3",
                                          .words = "a node reports a write as done only after its entry is committed"};
    struct run *again = repeat(run, run->scenario);
    struct entry_search search = {.inspector = stage_inspector_of(again, look_at_cell)};
    cluster_observe(again->cluster, (struct cluster_observer){.context = &search, .probe = note_commit});
    const struct operation *found = NULL;
    for (uint32_t i = 0; i < count && found == NULL; i++) {
        found = is_early(&search, again, operations[i]) ? operations[i] : NULL;
    }
    run_free(again);
    if (found != NULL) {
        char asked[64];
        operation_print((enum operation_kind)found->kind, found->key, asked, sizeof asked);
        blame_set_step(step, &rule, found->served_by, blame_reply_time(run, found),
                       phrase_of("%s acknowledges a %s that is not committed",
                                 cluster_name(run->cluster, found->served_by), asked));
        blame_add_fact(step, -1,
                       phrase_of("It is entry %" PRIu64 " of this log, but no node has committed beyond entry %" PRIu64,
                                 search.index, commit_before(&search, SIM_NEVER)));
    }
    free(search.commits);
    return found;
}

/* ---- Faults ---- */

static bool has_same_operations(struct run *again, const struct symptom *symptom) {
    run_advance(again, symptom->at, UINT64_MAX);
    const struct history *history = load_history(again->load);
    uint32_t same = 0;
    for (uint32_t k = 0; k < history->count; k++) {
        const struct operation *it = &history->operations[k];
        for (uint32_t i = 0; i < symptom->operation_count; i++) {
            const struct operation *own = symptom->operations[i];
            const bool ends_alike =
                it->completed == own->completed && it->outcome == own->outcome && it->result == own->result;
            same += it->process == own->process && it->sequence == own->sequence &&
                    (ends_alike || own->completed > symptom->at);
        }
    }
    return same == symptom->operation_count;
}

static bool has_same_result(struct run *again, const struct run_check *check) {
    run_until(again, again->scenario->duration);
    evaluation_finish(again);
    for (const struct run_check *it = again->result->checks; it < again->result->checks + again->result->check_count;
         it++) {
        if (it->result.verdict == VERDICT_VIOLATED && it->result.at == check->result.at &&
            strcmp(it->result.detail, check->result.detail) == 0) {
            return true;
        }
    }
    return false;
}

/* Expectations may refer to a fault, so it stays in the scenario, but never begins. */
static bool appears_without(const struct run *run, const struct symptom *symptom, const bool *is_spared) {
    struct scenario scenario = *run->scenario;
    struct fault_config *faults = memory_new(scenario.fault_count, sizeof *faults);
    for (uint32_t i = 0; i < scenario.fault_count; i++) {
        faults[i] = scenario.faults[i];
        faults[i].at = is_spared[i] ? SIM_NEVER / 4 : faults[i].at;
    }
    scenario.faults = faults;
    bool appears;
    if (symptom->deed.text[0] != '\0') {
        struct illegal_step step;
        appears = find_step(run, &scenario, symptom->read != NULL ? symptom->read->completed : symptom->at,
                            symptom->read, &step) &&
                  step.deed.at == symptom->at && strcmp(step.deed.text, symptom->deed.text) == 0;
    } else {
        struct run *again = repeat(run, &scenario);
        appears =
            symptom->operation_count > 0 ? has_same_operations(again, symptom) : has_same_result(again, symptom->check);
        run_free(again);
    }
    free(faults);
    return appears;
}

/* The latest faults are tried first, because a story has room only for them. */
void blame_spare_faults(const struct run *run, const struct symptom *symptom, bool *is_spared) {
    enum { MOST_REPEATS = 8, MOST_EVENTS = 4000000 /* of all repeats after the first: a few seconds */ };
    bool *is_tried = memory_new(run->scenario->fault_count + (size_t)1, sizeof *is_tried);
    uint64_t repeats = 0;
    for (uint32_t i = cluster_occurrence_count(run->cluster);
         i-- > 0 && repeats < MOST_REPEATS && repeats * run->events <= MOST_EVENTS;) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start <= symptom->at && !is_tried[it->fault]) {
            is_tried[it->fault] = is_spared[it->fault] = true;
            is_spared[it->fault] = appears_without(run, symptom, is_spared);
            repeats++;
        }
    }
    free(is_tried);
}
