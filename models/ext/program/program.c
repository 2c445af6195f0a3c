#include "models/ext/program/program.h"

#include "models/ext/program/model.h"

#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/process/replay/determinism.h"
#include "sim/ext/programs/process/replay/input_log.h"
#include "sim/machine/application.h"
#include "sim/machine/outside.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A message between two nodes: the line as the program wrote it. If it concerns a client's request, as when a follower
 * forwards it to the leader, the request travels with it, so that the receiver can reply. */
struct program_message {
    struct open_request about; /* id 0: none */
    uint32_t length;
    bool is_after_init; /* the sender's has_been_asked */
    char line[];
};

enum { MOST_SHOWN_BYTES = 100 }; /* of one member of such a line, in a transcript */

/* ---- The process ---- */

static struct life *life_of(const struct program_state *state) {
    return node_lasting(state->node)[LIFE];
}

static const struct moment *moment_of(const struct program_state *state) {
    return node_lasting(state->node)[MOMENT];
}

static void set_moment(const struct program_state *state, const struct moment *moment) {
    node_lasting(state->node)[MOMENT] = (void *)(uintptr_t)moment; // NOLINT(performance-no-int-to-ptr)
}

static void begin_life(struct node *node) {
    const struct program_params *params = node_params(node);
    struct text name = {0};
    text_add(&name, "%s-%zu", node_system_name(node), node_index(node) + 1);
    const struct command_line *command = commands_of(node_system_name(node));
    /* A web page brings its own program. */
    struct process_plan plan = {.command = command != NULL ? command->words : NULL,
                                .environment = command != NULL ? command->variables : NULL,
                                .more_variables = order_settings(node)->env,
                                .prepare = order_settings(node)->prepare,
                                .layout = order_settings(node)->layout,
                                .stop_signal = order_settings(node)->stop_signal,
                                .has_races = params->races,
                                .seed = node_system_id(node),
                                .memory_bytes = (uint64_t)params->memory,
                                .seconds = (uint32_t)params->seconds};
    struct host host = {0};
    if (params->role != PROGRAM_NODE) { /* a start script depends on its node, so it is never skipped */
        server_describe(node, &host);
        plan.host = &host;
        plan.command = command != NULL ? command->given : NULL;
        plan.environment = NULL;
    }
    if (params->role == PROGRAM_SERVER && command != NULL) {
        command_plan_server(command, &plan);
    }
    node_lasting(node)[LIFE] = life_new(&plan, name.bytes);
    life_choose_variables(node_lasting(node)[LIFE], outside_variables(node));
    text_free(&name);
}

static void release(void *lasting) {
    life_free(lasting);
}

/* ---- What the program writes ---- */

size_t program_node(const struct program_state *state, const char *name) {
    char *end;
    size_t count = node_count(state->node), index = name[0] == 'n' ? strtoull(name + 1, &end, 10) : count;
    return index < count && name[1] != '\0' && *end == '\0' ? index : count;
}

/* The request that a message concerns: its "src" is the client that sent it. */
static const struct open_request *request_about(const struct program_state *state, const cJSON *message) {
    const char *from = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(message, "src"));
    const cJSON *body = cJSON_GetObjectItemCaseSensitive(message, "body");
    int64_t id;
    uint32_t client;
    return from != NULL && client_number(from, &client) &&
                   json_integer(cJSON_GetObjectItemCaseSensitive(body, "msg_id"), &id)
               ? node_table_find(&state->requests, (uint64_t)id)
               : NULL;
}

static void send_to_node(struct program_state *state, size_t index, const cJSON *message, const char *line,
                         size_t length) {
    const struct open_request *about = request_about(state, message);
    struct program_message *sent = node_alloc(state->node, sizeof *sent + length);
    sent->about = about != NULL ? *about : (struct open_request){0};
    sent->length = (uint32_t)length;
    sent->is_after_init = state->has_been_asked;
    state->has_called_node = true;
    memcpy(sent->line, line, length);
    node_send(state->node, node_peer(state->node, index),
              (struct outgoing){PROGRAM_MESSAGE, (uint32_t)length + 1, sent, sizeof *sent + length});
    node_free(state->node, sent);
}

static uint32_t service_named(const char *name) {
    uint32_t service = 0;
    while (service < SERVICE_COUNT && strcmp(service_names[service], name) != 0) {
        service++;
    }
    return service;
}

void program_warn(const struct program_state *state, const char *mistake) {
    struct text note = {0};
    text_add(&note, "the program on %s %s%s%s", node_system_name(state->node), mistake,
             state->has_written ? ":\n  " : "", state->last_said);
    program_note(note.bytes);
    text_free(&note);
}

void program_end(struct program_state *state, const char *reason) {
    struct text report = {0};
    text_add(&report, "the program on %s %s", state->name, reason);
    state->has_ended = true;
    application_set_lack(state->node, NULL);
    node_probe(state->node, PROBE_MEASURE, PROGRAM_EXIT, 1, 0);
    node_report_exit(state->node, report.bytes);
    if (commands_of(node_system_name(state->node)) == NULL) {
        program_note(report.bytes); /* a web page shows the report beside the program's source */
    }
    text_free(&report);
}

/* Messages that loop or multiply would keep a run busy for hours. */
static void count_message(struct program_state *state) {
    const struct program_params *params = node_params(state->node);
    sim_time now = node_monotonic(state->node);
    if (now - state->count_began >= SIM_SECOND) {
        state->count_began = now;
        state->sent = 0;
    }
    if (++state->sent > params->messages) {
        struct text reason = {0};
        text_add(&reason,
                 "was stopped because it flooded the network: more than %" PRId64 " messages within a second\n"
                 "the last one: %s\n"
                 "likely causes: it forwards messages that it has seen before, answers replies, or retries without "
                 "waiting; if it "
                 "needs that many, raise the parameter \"messages\"",
                 params->messages, state->last_said);
        program_end(state, reason.bytes);
        text_free(&reason);
    }
}

/* A node may forward a message unchanged, so any known name will do. */
static bool has_source(const struct program_state *state, const cJSON *message) {
    const char *from = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(message, "src"));
    uint32_t client;
    return from != NULL && (program_node(state, from) < node_count(state->node) || client_number(from, &client) ||
                            service_named(from) < SERVICE_COUNT);
}

static void handle_line(struct program_state *state, const char *line, size_t length) {
    cJSON *message = json_of_line(line, length);
    const char *to = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(message, "dest"));
    const cJSON *body = cJSON_GetObjectItemCaseSensitive(message, "body");
    uint32_t client;
    size_t shown = length < sizeof state->last_said - 1 ? length : sizeof state->last_said - 1;
    memcpy(state->last_said, line, shown);
    state->last_said[shown] = '\0';
    state->has_written = true;
    if (to == NULL && cJSON_IsObject(message) && cJSON_GetObjectItemCaseSensitive(message, "probe") != NULL) {
        program_probe(state, message);
    } else if (to == NULL || !cJSON_IsObject(body)) {
        node_probe(state->node, PROBE_MEASURE, PROGRAM_UNREADABLE, 1, 0);
        program_warn(state, "writes a line that is not a message; expected a JSON object with \"dest\" and \"body\" "
                            "(write other text to standard error)");
    } else if (!has_source(state, message)) {
        protocol_reject(state, "the node's name in \"src\"");
    } else if (program_node(state, to) < node_count(state->node)) {
        send_to_node(state, program_node(state, to), message, line, length);
        count_message(state);
    } else if (client_number(to, &client)) {
        clients_reply(state, client, body);
    } else if (service_named(to) < SERVICE_COUNT) {
        count_message(state); /* count first, because an error gets an immediate reply */
        state->has_called_service = true;
        services_request(state, service_named(to), body);
    } else {
        program_warn(state,
                     "sends a message to an unknown \"dest\"; expected a node such as \"n0\", a client or a service");
    }
    cJSON_Delete(message);
}

/* ---- Input to the program ---- */

static uint64_t hash_of(const char *line, size_t length) {
    uint64_t hash = length;
    for (size_t i = 0; i < length; i += sizeof(uint64_t)) {
        uint64_t word = 0;
        memcpy(&word, line + i, length - i < sizeof word ? length - i : sizeof word);
        hash = probe_hash(hash, word);
    }
    return hash;
}

/* Forwards the program's output, and schedules the next time that it wakes without input. */
void program_follow(struct program_state *state) {
    struct process *process = life_process(life_of(state));
    const char *line;
    size_t length;
    server_count_calls(state);
    while (process != NULL && !state->has_ended && (line = process_read(process, &length)) != NULL) {
        node_fold(state->node, hash_of(line, length));
        twins_compare(state->name, life_of(state), line, length, process);
        handle_line(state, line, length);
    }
    if (process != NULL) {
        assertions_follow(state, process);
    }
    limits_follow(state, process);
    bool is_gone = process == NULL || process_end_reason(process) != NULL;
    state->has_ended = state->has_ended || (is_gone && state->is_stopping);
    if (is_gone && !state->has_ended) {
        struct text reason = {0};
        life_explain_end(life_of(state), &reason);
        const bool has_succeeded = process != NULL && process_has_succeeded(process);
        const bool is_excused = !has_succeeded && limits_take_end(state, reason.bytes);
        if (!is_excused && !order_takes_end(state, has_succeeded, reason.bytes)) {
            program_end(state, reason.bytes);
        }
        text_free(&reason);
    }
    server_follow(state);
    order_follow(state);
    sim_time next = !state->has_ended ? process_wakes_at(process) : SIM_NEVER, now = node_monotonic(state->node);
    if (next == SIM_NEVER) {
        node_cancel(state->node, PROGRAM_WAKE);
    } else {
        node_arm(state->node, PROGRAM_WAKE, next > now ? next - now : 1);
    }
}

void program_give(struct program_state *state, const char *line, size_t length) {
    struct node *node = state->node;
    if (!state->has_ended) {
        server_notice_disk(state);
        server_watch_calls(state);
        set_moment(state,
                   life_go_on(life_of(state), moment_of(state), line, length, node_monotonic(node), node_wall(node)));
        program_follow(state);
    }
}

/* ---- Start-up ---- */

/* Requests get different numbers after a restart, so that late replies to earlier ones are recognised. */
enum { REQUESTS_IN_A_LIFE = 1000000 };

void program_start(struct program_state *state) {
    struct node *node = state->node;
    if (node_lasting(node)[LIFE] == NULL) {
        begin_life(node);
    }
    state->has_ended = state->has_probed = false;
    state->stage = STAGE_INIT;
    state->before_start = node_disk_last(node);
    order_notice_start(state);
    server_watch_calls(state);
    set_moment(state, life_start(life_of(state), moment_of(state), node_monotonic(node), node_wall(node)));
    if (life_process(life_of(state)) != NULL && !process_gets_own_files(life_process(life_of(state)))) {
        program_note(
            "this machine allows no mount namespace, so programs have no /tmp, /var, /run or /dev/shm of their own");
    }
    state->count_began = node_monotonic(node);
    state->last_id = (uint64_t)(life_starts(moment_of(state)) - 1) * REQUESTS_IN_A_LIFE;
    state->may_repeat = life_starts(moment_of(state)) > 1;
    program_follow(state);
    if (program_speaks_maelstrom(node)) {
        startup_begin(state);
    }
}

static void on_start(struct node *node, void *memory) {
    struct program_state *state = memory;
    state->node = node;
    snprintf(state->name, sizeof state->name, "%s/%zu", node_system_name(node), node_index(node) + 1);
    server_attach(node);
    server_boot(state);
    order_begin(state);
}

/* ---- Events ---- */

/* In Maelstrom, no node hears of requests or topologies before all have finished "init". A program that talks to other
 * nodes while it starts may need their messages to finish, and so may one that restarts. */
static bool is_early(const struct program_state *state, const struct program_message *message) {
    return state->stage != STAGE_READY && message->is_after_init && !state->has_called_node &&
           life_starts(moment_of(state)) == 1;
}

static void on_message(struct node *node, void *memory, const struct message *message) {
    struct program_state *state = memory;
    const struct program_message *received = message->body;
    state->node = node;
    if (message->type == PROGRAM_PACKET) {
        server_receive(state, message);
        return;
    }
    if (received->about.id != 0 && node_table_find(&state->requests, received->about.id) == NULL) {
        struct open_request *about =
            node_table_add(node, &state->requests, received->about.id, sizeof(struct open_request));
        *about = received->about;
        state->may_repeat = true;
    }
    if (is_early(state, received)) {
        startup_hold(state, NULL, received->line, received->length);
    } else {
        state->has_been_asked = state->has_been_asked || received->is_after_init;
        program_give(state, received->line, received->length);
    }
}

static void on_timer(struct node *node, void *memory, uint32_t timer) {
    struct program_state *state = memory;
    state->node = node;
    if (timer == PROGRAM_POLL) {
        clients_poll(state);
    } else if (timer == PROGRAM_PATIENCE) {
        startup_remind(state);
    } else if (timer == PROGRAM_RESTART) {
        program_start(state);
    } else if (application_member(node)->is_waiting) {
        order_try(state);
    } else {
        program_give(state, NULL, 0);
    }
}

#define NO_OPERATIONS                                                                                                  \
    "which takes no operations; expected a workload whose \"target\" is a system with the role \"client\""

static void on_request(struct node *node, void *memory, const struct request *request) {
    struct program_state *state = memory;
    state->node = node;
    if (!program_speaks_maelstrom(node)) {
        program_warn(state,
                     program_role(node) == PROGRAM_TEST ? "is a test, " NO_OPERATIONS : "is a server, " NO_OPERATIONS);
        node_reply(node, request, (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE});
        return;
    }
    if (state->stage == STAGE_READY) {
        clients_request(state, request);
    } else if (!state->has_ended) {
        startup_hold(state, request, NULL, 0);
    }
}

static void on_reply(struct node *node, void *memory, const struct reply *reply) {
    struct program_state *state = memory;
    state->node = node;
    services_reply(state, reply);
}

static void inspect(const void *memory, struct inspector *to) {
    const struct program_state *state = memory;
    to->text(to, "state", state->has_ended ? "ended" : "running");
    program_inspect_role(state, to);
    to->number(to, "open requests", state->requests.count);
    to->text(to, "last line", state->last_said);
}

/* ---- Description ---- */

static const char *const set_choices[] = {"add", "broadcast", NULL};
static const char *const set_meanings[] = {
    "as in Maelstrom's workload g-set",
    "as in Maelstrom's broadcast workload, in which nodes are also told their neighbours", NULL};
static const char *const topologies[] = {"grid", "line", "tree", "total", NULL};
static const char *const topology_meanings[] = {"rows and columns", "one after the other",
                                                "each node has up to four children", "all know each other", NULL};

static const char *const survival_choices[] = {"crashes", "partitions", NULL};
static const char *const survival_meanings[] = {
    "whatever happens to a machine", "partitions, pauses and lost messages, as in Maelstrom, but no crashes", NULL};

static const char *const roles[] = {"node", "server", "client", "test", NULL};
static const char *const role_meanings[] = {
    "it speaks Maelstrom's protocol, has no sockets, and keeps all that it writes to files",
    "it speaks TCP or UDP, and a power failure loses what it has not synced",
    "it turns the workload's operations into calls of servers",
    "it may end, faults spare it, and its exit status is the check tests-pass", NULL};

static const char *const turns[] = {"start", "during", "end", NULL};
static const char *const turn_meanings[] = {"before any fault, like a migration", "with the faults, as the load",
                                            "after the duration, when everything has healed", NULL};

static const struct parameter parameters[] = {
    SPACELIKE_PARAM_CHOICE(struct program_params, role, "node", roles, role_meanings, "What kind of program it is."),
    SPACELIKE_PARAM_FLAG(
        struct program_params, takes_operations, "false",
        "Whether a server also gets the workload's operations, as a client does. Only standard error is then its log."),
    SPACELIKE_PARAM_CHOICE(struct program_params, when, "during", turns, turn_meanings, "When a test runs."),
    SPACELIKE_PARAM_FLAG(
        struct program_params, verdict, "true",
        "Whether the exit status of a test counts; false suits a load generator that expects no faults."),
    SPACELIKE_PARAM_FLAG(struct program_params, races, "false",
                         "At each system call, the seed chooses which thread or process runs next, and may hold one "
                         "back for up to 0.1 s."),
    SPACELIKE_PARAM_CHOICE(struct program_params, sets, "add", set_choices, set_meanings,
                           "Messages with which clients put elements into a set and read it."),
    SPACELIKE_PARAM_CHOICE(struct program_params, topology, "grid", topologies, topology_meanings,
                           "Neighbours that the program is told about, if sets are \"broadcast\"."),
    SPACELIKE_PARAM_CHOICE(struct program_params, survives, "crashes", survival_choices, survival_meanings,
                           "Faults that the program is designed to tolerate; hunts try no others."),
    SPACELIKE_PARAM_BYTES(struct program_params, memory, "1GiB", 1 << 20, 0x1p40,
                          "Memory that the program may use on each node."),
    SPACELIKE_PARAM_COUNT(struct program_params, seconds, "10", 1, 3600,
                          "Seconds of processor time that the program may use for one message."),
    SPACELIKE_PARAM_COUNT(
        struct program_params, messages, "10000", 1, 1e9,
        "Messages that the program may send to nodes and services in one simulated second, on each node."),
    {0},
};

static const char *check_params(const void *given, size_t nodes) {
    const struct program_params *params = given;
    (void)nodes;
    if (params->role != PROGRAM_TEST && (params->when != WHEN_DURING || !params->verdict)) {
        return "when and verdict are only for the role \"test\"";
    }
    if (params->role != PROGRAM_SERVER && params->takes_operations) {
        return "takes_operations is only for the role \"server\"";
    }
    return NULL;
}

/* The members of the body, without those that only match replies to their requests. */
static void describe(const struct message *message, struct message_words *words) {
    const struct program_message *sent = message->body;
    cJSON *json = message->type == PROGRAM_MESSAGE ? cJSON_ParseWithLength(sent->line, sent->length) : NULL;
    const cJSON *member;
    struct text fields = {0};
    cJSON_ArrayForEach(member, cJSON_GetObjectItemCaseSensitive(json, "body")) {
        int64_t key;
        if (member->string == NULL || text_has_word("msg_id in_reply_to", member->string)) {
            continue;
        }
        if (strcmp(member->string, "type") == 0 && cJSON_IsString(member)) {
            snprintf(words->name, sizeof words->name, "%s", member->valuestring);
            continue;
        }
        if (strcmp(member->string, "key") == 0 && json_integer(member, &key)) {
            words->has_key = true;
            words->key = (uint64_t)key;
        }
        char *value = cJSON_PrintUnformatted(member);
        const bool is_long = value != NULL && strlen(value) > MOST_SHOWN_BYTES;
        text_add(&fields, "%s%s %.*s%s", fields.length > 0 ? ", " : "", member->string, (int)MOST_SHOWN_BYTES,
                 value != NULL ? value : "", is_long ? "..." : "");
        cJSON_free(value);
    }
    const bool is_cut = fields.length >= sizeof words->fields;
    snprintf(words->fields, sizeof words->fields, "%.*s%s", (int)sizeof words->fields - 4,
             fields.length > 0 ? fields.bytes : "", is_cut ? "..." : "");
    text_free(&fields);
    cJSON_Delete(json);
}

static const struct message_type messages[] = {{"program.message", "a line that a program wrote to another node"},
                                               {"program.packet", "a TCP or UDP packet of a server or its client"},
                                               {0}};
static const char *const records[] = {"sync", NULL};
static const char *const timers[] = {"wake", "poll", "patience", "restart", NULL};

static const struct model_metric metrics[] = {{"exits", "Programs that exited by themselves, or had to be stopped."},
                                              {"unreadable", "Lines on standard output that are not messages."},
                                              {0}};
static const struct metric_story stories[] = {{PROGRAM_EXIT, "the program on {node} ends"},
                                              {PROGRAM_UNREADABLE, "{node} writes {sum} line{s} that are not messages"},
                                              {0}};

/* Maelstrom's nodes never crash, so many programs for it keep everything in memory. Such programs make claims only
 * under Maelstrom's faults. Other programs claim nothing, and a hunt tries any faults on them. */
#define MAELSTROM_FAULTS "partition pause slow-node drop-messages"
#define ANY_FAULTS "the parameter survives keeps its default, with which hunts try all faults"
static const struct claim claims[] = {
    {"echoes", MAELSTROM_FAULTS, ANY_FAULTS},
    {"unique-ids", MAELSTROM_FAULTS, ANY_FAULTS},
    {"set-complete", MAELSTROM_FAULTS, ANY_FAULTS},
    {"counter-converges", MAELSTROM_FAULTS, ANY_FAULTS},
    {"linearizable", MAELSTROM_FAULTS, ANY_FAULTS},
    {"at-least-once", MAELSTROM_FAULTS, ANY_FAULTS},
    {"read-committed", MAELSTROM_FAULTS, ANY_FAULTS},
    {"strict-serializable", MAELSTROM_FAULTS, ANY_FAULTS},
    {0},
};

static bool claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct program_params *params = given;
    (void)claim, (void)nodes;
    return params->survives == SURVIVES_PARTITIONS;
}

static struct quorum_rule quorum_rule(const void *given, size_t nodes) {
    const struct program_params *params = given;
    return (struct quorum_rule){.voters = params->role == PROGRAM_NODE || params->role == PROGRAM_SERVER ? nodes : 0};
}

#define KEY_VALUE (1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS)
static const struct model_use uses[] = {
    {.name = "lin-kv", .meaning = "A linearizable key-value store.", .operations = KEY_VALUE, .is_optional = true},
    {.name = "seq-kv",
     .meaning = "A sequentially consistent key-value store.",
     .operations = KEY_VALUE,
     .is_optional = true},
    {.name = "lww-kv",
     .meaning = "A key-value store in which the last write wins.",
     .operations = KEY_VALUE,
     .is_optional = true},
    {.name = "lin-tso",
     .meaning = "A source of increasing numbers.",
     .operations = 1u << OP_INCREMENT,
     .is_optional = true},
    {0},
};

static const struct model_trait traits[] = {
    {TRAIT_LACKS_OPERATIONS, "delete insert append", NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model program_model = {
    .abi = SPACELIKE_ABI,
    .name = "program",
    .traits = traits,
    .summary = "your own program on each node, in any language, with the JSON protocol of Maelstrom",
    .source = "jepsen-io/maelstrom, doc/protocol.md",
    .state_bytes = sizeof(struct program_state),
    .params_bytes = sizeof(struct program_params),
    .parameters = parameters,
    .claims = claims,
    .claim_stands = claim_stands,
    .quorum_rule = quorum_rule,
    .messages = messages,
    .describe = describe,
    .timers = timers,
    .records = records,
    .metrics = metrics,
    .stories = stories,
    .uses = uses,
    .operations = KEY_VALUE | 1u << OP_APPEND | 1u << OP_TRANSACTION | 1u << OP_ID | 1u << OP_SEND | 1u << OP_RECEIVE |
                  1u << OP_ACKNOWLEDGE | 1u << OP_ECHO | 1u << OP_ADD | 1u << OP_SUM | 1u << OP_PUT | 1u << OP_ELEMENTS,
    .has_groups = true,
    .has_small_values = true,
    .start = on_start,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .reply = on_reply,
    .disk_done = server_disk_done,
    .stop = server_stop,
    .inspect = inspect,
    .check_params = check_params,
    .check_system = command_lacks,
    .release = release,
    .id_text = word_text,
};
