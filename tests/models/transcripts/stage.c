#include "tests/models/transcripts/stage.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/check/checks.h"
#include "sim/run/run.h"
#include "sim/run/transcript/recorder.h"
#include "sim/run/transcript/step_words.h"

#include <assert.h>
#include <stdlib.h>

enum { MOST_EVENTS = 1000000, MOST_CLIENTS = 8 }; /* of one command; of a script */

struct script_stage {
    struct run *run;
    struct step_recorder *recorder;
    struct text steps;
    uint64_t cut, stalled; /* sets of nodes */
    uint64_t calls, sequences[MOST_CLIENTS];
    struct request last; /* for `retry` */
    node_id last_client;
    int64_t last_post; /* the system's number for it */
};

/* ---- Steps ---- */

static enum step_detail choose_all(void *context, const struct run_step *step) {
    (void)context, (void)step;
    return DETAIL_WORDS;
}

static void take_step(void *context, struct run_step *step) {
    struct script_stage *stage = context;
    const struct step_style style = {.run = stage->run};
    struct text lines = {0};
    step_add_lines(&style, step, &lines);
    step_add_actor(&style, step->node, &stage->steps);
    for (const char *line = lines.bytes; *line != '\0'; line = strchr(line, '\n') + 1) {
        text_add(&stage->steps, "%*s%.*s\n", line == lines.bytes ? 2 : 11, "", (int)strcspn(line, "\n"), line);
    }
    text_free(&lines);
    run_step_free(step);
}

static void note_reply(void *context, node_id client, const struct reply *reply) {
    struct script_stage *stage = context;
    (void)client;
    if (stage->last.kind == OP_POST && reply->status == REPLY_OK) {
        stage->last_post = reply->value;
    }
}

static void watch_stage(void *context, struct run *run) {
    struct script_stage *stage = context;
    stage->run = run;
    stage->recorder = step_recorder_new(
        run->cluster, &(struct step_recorder_order){.context = stage, .choose = choose_all, .take = take_step});
}

/* ---- Events ---- */

enum wish_kind { WISH_AUTOMATIC, WISH_MESSAGE, WISH_TIMER, WISH_ANY };

/* Which pending events to take. NODE_NONE and NULL stand for any. */
struct wish {
    enum wish_kind kind;
    node_id from, to;
    const char *name; /* of a timer, or of a message without its model */
    sim_time until;
};

struct finding {
    const struct script_stage *stage;
    struct wish wish;
    bool is_found, is_lost;
    sim_time at;
    uint64_t order;
};

static bool has_node(uint64_t set, node_id node) {
    return node < 64 && (set >> node & 1) != 0;
}

static bool is_wished(const struct finding *finding, const struct event *event, const struct event_summary *summary,
                      bool is_between_nodes) {
    const struct wish *wish = &finding->wish;
    const char *name = summary->name != NULL ? summary->name : "";
    name = strchr(name, '.') != NULL ? strchr(name, '.') + 1 : name;
    const bool is_named = (wish->name == NULL || strcmp(wish->name, name) == 0) &&
                          (wish->to == NODE_NONE || wish->to == event->node) &&
                          (wish->from == NODE_NONE || wish->from == summary->from);
    const bool is_timer = summary->kind == EVENT_SUMMARY_TIMER || summary->kind == EVENT_SUMMARY_CALLER;
    switch (wish->kind) {
    case WISH_AUTOMATIC:
        return !is_between_nodes && !is_timer;
    case WISH_MESSAGE:
        return is_between_nodes && is_named;
    case WISH_TIMER:
        return summary->kind == EVENT_SUMMARY_TIMER && is_named;
    default:
        return true;
    }
}

static void consider_event(void *context, sim_time at, uint64_t order, const struct event *event) {
    struct finding *finding = context;
    const struct script_stage *stage = finding->stage;
    const struct event_summary summary = cluster_event_summary(stage->run->cluster, event);
    const uint32_t nodes = stage->run->scenario->node_count;
    node_id from;
    const bool is_between_nodes =
        cluster_event_is_delivery(event, &from) && from < nodes && event->node < nodes && from != event->node;
    const bool is_of_load = summary.kind == EVENT_SUMMARY_CALLER && event->node >= nodes;
    const bool is_stalled = summary.kind == EVENT_SUMMARY_DISK && has_node(stage->stalled, event->node);
    const bool is_earlier = !finding->is_found || at < finding->at || (at == finding->at && order < finding->order);
    if (!is_of_load && !is_stalled && is_earlier && at <= finding->wish.until &&
        is_wished(finding, event, &summary, is_between_nodes)) {
        finding->is_found = true;
        finding->is_lost = is_between_nodes && has_node(stage->cut, from) != has_node(stage->cut, event->node);
        finding->at = at;
        finding->order = order;
    }
}

/* Takes the earliest event that is wished for. False: there is none. */
static bool take_event(struct script_stage *stage, struct wish wish, bool is_dropped) {
    struct finding finding = {.stage = stage, .wish = wish};
    world_each_pending(stage->run->world, consider_event, &finding);
    if (finding.is_found) {
        (is_dropped || finding.is_lost ? world_drop : world_execute)(stage->run->world, finding.order);
    }
    return finding.is_found;
}

static struct wish wish_for(enum wish_kind kind) {
    return (struct wish){.kind = kind, .from = NODE_NONE, .to = NODE_NONE, .until = SIM_NEVER};
}

static void take_automatic_events(struct script_stage *stage) {
    for (uint32_t count = 0; take_event(stage, wish_for(WISH_AUTOMATIC), false); count++) {
        assert(count < MOST_EVENTS);
    }
}

/* Returns their number. */
static uint32_t take_events(struct script_stage *stage, struct wish wish, bool is_dropped) {
    uint32_t count = 0;
    for (; take_event(stage, wish, is_dropped); count++) {
        assert(count < MOST_EVENTS);
        if (wish.kind == WISH_MESSAGE) {
            take_automatic_events(stage);
        }
    }
    return count;
}

/* ---- Commands ---- */

/* "2" is a node of the first system. NODE_NONE: there is no such node. */
static node_id node_named(const struct script_stage *stage, const char *word) {
    for (node_id node = 0; word != NULL && node < stage->run->scenario->node_count; node++) {
        const char *name = cluster_name(stage->run->cluster, node);
        if (strcmp(word, name) == 0 || strcmp(word, strchr(name, '/') + 1) == 0) {
            return node;
        }
    }
    return NODE_NONE;
}

static void send_last_request(struct script_stage *stage, node_id to) {
    stage->last.call = ++stage->calls;
    stage->last.attempt++;
    cluster_request(stage->run->cluster, stage->last_client, to, &stage->last);
}

static const char *send_request(struct script_stage *stage, enum operation_kind kind, node_id to, char *const *words) {
    struct request request = {.kind = kind, .session = 1, .clock = world_now(stage->run->world) + 1};
    request.expected = kind == OP_RETRACT ? stage->last_post : 0;
    for (; *words != NULL; words++) {
        char *value = strchr(*words, '=');
        if (value == NULL) {
            return "expected NAME=NUMBER";
        }
        *value++ = '\0';
        const int64_t number = strtoll(value, NULL, 10);
        if (strcmp(*words, "key") == 0) {
            request.key = (uint64_t)number;
        } else if (strcmp(*words, "value") == 0) {
            request.value = number;
        } else if (strcmp(*words, "expected") == 0) {
            request.expected = number;
        } else if (strcmp(*words, "clock") == 0) {
            request.clock = number;
        } else if (strcmp(*words, "bytes") == 0) {
            request.value_bytes = (uint32_t)number;
        } else if (strcmp(*words, "client") == 0 && number >= 1 && number <= MOST_CLIENTS) {
            request.session = (uint64_t)number;
        } else {
            return "expected key, value, expected, clock, bytes or client";
        }
    }
    request.sequence = ++stage->sequences[request.session - 1];
    stage->last = request;
    stage->last_client = stage->run->scenario->node_count + (node_id)request.session - 1;
    send_last_request(stage, to);
    return NULL;
}

static const char *pass_messages(struct script_stage *stage, char *const *words) {
    struct wish wish = wish_for(WISH_MESSAGE);
    wish.from = node_named(stage, words[1]);
    wish.to = node_named(stage, words[2]);
    if (wish.to == NODE_NONE) {
        return "expected a sender and a receiver";
    }
    wish.name = words[3];
    return take_events(stage, wish, strcmp(words[0], "drop") == 0) > 0 ? NULL : "no such message is on its way";
}

static const char *act_at_node(struct script_stage *stage, node_id node, char *const *words) {
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        const char *name = operation_name((enum operation_kind)kind);
        if (name != NULL && strcmp(words[0], name) == 0) {
            return send_request(stage, (enum operation_kind)kind, node, words + 2);
        }
    }
    if (text_has_word("deliver drop", words[0])) {
        return pass_messages(stage, words);
    }
    if (strcmp(words[0], "timeout") == 0) {
        const struct wish wish = {WISH_TIMER, NODE_NONE, node, words[2], SIM_NEVER};
        return take_event(stage, wish, false) ? NULL : "that timer is not armed";
    }
    if (strcmp(words[0], "retry") == 0) {
        send_last_request(stage, node);
    } else if (strcmp(words[0], "crash") == 0) {
        cluster_crash(stage->run->cluster, node);
    } else if (strcmp(words[0], "restart") == 0) {
        cluster_restart(stage->run->cluster, node);
    } else if (strcmp(words[0], "stall") == 0) {
        stage->stalled |= UINT64_C(1) << node;
    } else if (strcmp(words[0], "sync") == 0) {
        stage->stalled &= ~(UINT64_C(1) << node);
    } else if (strcmp(words[0], "cut") == 0) {
        stage->cut |= UINT64_C(1) << node;
    } else {
        return "there is no such command";
    }
    return NULL;
}

static const char *act(struct script_stage *stage, char *const *words) {
    struct wish wish = wish_for(WISH_ANY);
    char error[100];
    if (strcmp(words[0], "settle") == 0) {
        take_events(stage, wish_for(WISH_MESSAGE), false);
    } else if (strcmp(words[0], "heal") == 0) {
        stage->cut = 0;
    } else if (strcmp(words[0], "run") == 0) {
        if (words[1] == NULL || !units_read_duration(words[1], &wish.until, error, sizeof error)) {
            return "expected a duration";
        }
        wish.until += world_now(stage->run->world);
        take_events(stage, wish, false);
    } else {
        const node_id node = node_named(stage, words[1]);
        return node != NODE_NONE ? act_at_node(stage, node, words) : "expected a command and a node";
    }
    return NULL;
}

const char *script_stage_do(struct script_stage *stage, char *const *words) {
    text_free(&stage->steps);
    const char *problem = act(stage, words);
    take_automatic_events(stage);
    step_recorder_flush(stage->recorder);
    return problem;
}

/* ---- The whole ---- */

struct script_stage *script_stage_new(const struct scenario *scenario) {
    assert(scenario->node_count <= 64);
    struct script_stage *stage = memory_new(1, sizeof *stage);
    run_prepare(scenario, &(struct run_options){.watch = watch_stage, .watch_context = stage});
    cluster_on_reply(stage->run->cluster, note_reply, stage);
    take_automatic_events(stage);
    step_recorder_flush(stage->recorder);
    return stage;
}

void script_stage_free(struct script_stage *stage) {
    run_free(stage->run);
    step_recorder_free(stage->recorder);
    text_free(&stage->steps);
    free(stage);
}

const char *script_stage_steps(const struct script_stage *stage) {
    return stage->steps.length > 0 ? stage->steps.bytes : "";
}

const char *script_stage_violation(const struct script_stage *stage) {
    for (uint32_t system = 0; system < stage->run->scenario->system_count; system++) {
        for (int kind = 0; kind < INVARIANT_COUNT; kind++) {
            if (invariants_result(stage->run->invariants[system], (enum invariant_kind)kind).verdict ==
                VERDICT_VIOLATED) {
                return invariant_name((enum invariant_kind)kind);
            }
        }
    }
    return NULL;
}
