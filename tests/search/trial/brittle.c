#include "tests/search/trial/brittle.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>

enum reason {
    ON_NOTHING,
    ON_START,
    ON_CRASH,
    ON_SILENCE,
    ON_LATENCY,
    ON_DISK,
    ON_ASKED,
    ON_RUNS,
    ON_ABORT,
    ON_SYNC,
    ON_ODD,
    ON_UNWATCHED
};
enum { TIMER_PING, TIMER_BACK, TIMER_LATE, TIMER_SLOW };
enum { MESSAGE_PING, MESSAGE_ASKED };

struct params {
    int64_t before;
    int32_t on;
    int64_t after;
};

struct state {
    sim_time heard;
    uint32_t asked;
    bool was_late;
};

static int64_t runs; /* in this process */

static void lead(struct node *node) {
    node_probe(node, PROBE_ROLE, ROLE_LEADER, 1, 0);
}

/* Whether the first node has counted the event that `after` selects. */
static bool is_due(const struct params *params) {
    return params->after > 0 && runs % params->after == 0;
}

/* Whether the processor time of this process has a limit. Removes it, so that the next run needs its own. */
static bool take_time_limit(void) {
    struct itimerval before;
    setitimer(ITIMER_PROF, &(struct itimerval){0}, &before);
    return before.it_value.tv_sec > 0;
}

static void start_first(struct node *node, const struct params *params) {
    lead(node);
    node_arm(node, TIMER_PING, 10 * SIM_MILLISECOND);
    runs += params->on == ON_RUNS || params->on == ON_ABORT;
    if ((params->on == ON_ABORT && is_due(params)) || (params->on == ON_UNWATCHED && !take_time_limit())) {
        abort();
    }
}

/* The sync and the timer race: whichever comes first determines the outcome. */
static void append_slowly(struct node *node) {
    node_log_append(node, "x", 1);
    node_arm(node, TIMER_SLOW, 7 * SIM_MILLISECOND);
}

static void start(struct node *node, void *state) {
    const struct params *params = node_params(node);
    (void)state;
    if (params->on == ON_CRASH) {
        return; /* a node that has restarted leads */
    }
    if (node_index(node) == 0) {
        start_first(node, params);
    } else if (params->on == ON_START || (params->on == ON_RUNS && is_due(params)) ||
               (params->on == ON_ODD && node_count(node) % 2 == 1)) {
        lead(node);
    } else if (params->on == ON_LATENCY) {
        node_arm(node, TIMER_LATE, 25 * SIM_MILLISECOND);
    } else if (params->on == ON_DISK) {
        append_slowly(node);
    }
}

static void recover(struct node *node, void *state) {
    const struct params *params = node_params(node);
    (void)state;
    if (params->on == ON_CRASH) {
        node_arm(node, TIMER_BACK, 20 * SIM_MILLISECOND);
    }
    if (params->on == ON_ABORT && params->after == 0) {
        abort();
    }
}

static void timer(struct node *node, void *state, uint32_t which) {
    const struct outgoing ping = {.type = MESSAGE_PING, .encoded_bytes = 10};
    if (which == TIMER_BACK) {
        lead(node);
    } else if (which == TIMER_PING) {
        for (size_t i = 1; i < node_count(node); i++) {
            node_send(node, node_peer(node, i), ping);
        }
        /* With the reason "latency", only one message is sent, so that it alone determines the outcome. */
        if (((const struct params *)node_params(node))->on != ON_LATENCY) {
            node_arm(node, TIMER_PING, 10 * SIM_MILLISECOND);
        }
    } else {
        ((struct state *)state)->was_late = true;
    }
}

/* The second node counts all requests of the clients. */
static void count_request(struct node *node, struct state *own) {
    const struct params *params = node_params(node);
    if (++own->asked == 3 && params->on == ON_ASKED) {
        lead(node);
    }
}

static void message(struct node *node, void *state, const struct message *received) {
    const struct params *params = node_params(node);
    struct state *own = state;
    sim_time now = node_monotonic(node);
    if (received->type == MESSAGE_ASKED) {
        count_request(node, own);
        return;
    }
    bool was_silent = own->heard > 0 && now - own->heard >= 100 * SIM_MILLISECOND;
    if ((params->on == ON_SILENCE && was_silent) || (params->on == ON_LATENCY && own->heard == 0 && own->was_late)) {
        lead(node);
    }
    if (params->on == ON_SYNC && own->heard == 0) {
        append_slowly(node);
    }
    own->heard = now;
}

static void disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    (void)ticket, (void)failed;
    if (((struct state *)state)->was_late) {
        lead(node);
    }
}

static void request(struct node *node, void *state, const struct request *asked) {
    const struct outgoing one_more = {.type = MESSAGE_ASKED, .encoded_bytes = 10};
    if (node_index(node) == 1) {
        count_request(node, state);
    } else if (node_count(node) > 1) {
        node_send(node, node_peer(node, 1), one_more);
    }
    node_reply(node, asked, (struct reply){.status = REPLY_OK, .hint = NODE_NONE});
}

/* Only the reason "silence" depends on how long ago a message arrived. */
static bool digest(const struct node *node, const void *state, const struct message *received, uint64_t *hash) {
    const struct state *own = state;
    (void)node;
    *hash = received != NULL ? received->type : (own->asked * 2 + own->was_late) * 2 + (own->heard > 0);
    return true;
}

static const char *const reasons[] = {"nothing", "start", "crash", "silence", "latency",   "disk", "asked",
                                      "runs",    "abort", "sync",  "odd",     "unwatched", NULL};
static const struct parameter parameters[] = {
    {.name = "before", .type = PARAM_COUNT, .offset = offsetof(struct params, before), .preset = "0"},
    {.name = "on",
     .type = PARAM_CHOICE,
     .offset = offsetof(struct params, on),
     .preset = "\"nothing\"",
     .choices = reasons,
     .choice_meanings = reasons},
    {.name = "after", .type = PARAM_COUNT, .offset = offsetof(struct params, after), .preset = "1"},
    {.name = NULL}};
static const struct message_type messages[] = {{"brittle.ping", "nothing"}, {"brittle.asked", "nothing"}, {NULL, NULL}};
static const char *const timers[] = {"ping", "back", "late", "slow", NULL};
static const char *const no_names[] = {NULL};
static const struct claim claims[] = {{"election-safety", "crash pause partition", NULL}, {NULL, NULL, NULL}};

const struct model brittle_model = {.abi = SPACELIKE_ABI,
                                    .name = "brittle",
                                    .summary = "has two leaders for one reason",
                                    .source = "none",
                                    .state_bytes = sizeof(struct state),
                                    .params_bytes = sizeof(struct params),
                                    .parameters = parameters,
                                    .messages = messages,
                                    .timers = timers,
                                    .records = no_names,
                                    .claims = claims,
                                    .operations = (1u << OP_KIND_COUNT) - 1,
                                    .start = start,
                                    .recover = recover,
                                    .message = message,
                                    .timer = timer,
                                    .disk_done = disk_done,
                                    .request = request,
                                    .digest = digest};

static const struct model *const all[] = {&brittle_model};
const struct model_list brittle_models = {.models = all, .count = 1};

struct scenario *brittle_scenario(const char *text) {
    const struct scenario_options options = {.models = &brittle_models};
    struct text errors = {0};
    char *json = strdup(text);
    for (char *at = json; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    struct scenario *scenario = scenario_parse(json, strlen(json), "brittle.json", &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    free(json);
    text_free(&errors);
    return scenario;
}

char *brittle_line(const cJSON *item) {
    char *line = cJSON_PrintUnformatted(item);
    for (char *at = line; at != NULL && *at != '\0'; at++) {
        *at = *at == '"' ? '\'' : *at;
    }
    return line;
}
