#include "tests/runs/toy_giver.h"

enum { MOST = 10 };
enum ids { COUNTED, DOUBLED, FALLING, SCATTERED, LONG };

struct toy_giver_params {
    int32_t ids, limit;
};

struct toy_giver {
    uint64_t given;
    sim_time last[MOST]; /* ring buffer of the times at which the only user was last admitted */
    uint64_t let_in, in_window;
    sim_time window;
};

static void start(struct node *node, void *state) {
    struct toy_giver *giver = state;
    (void)node;
    for (uint32_t i = 0; i < MOST; i++) {
        giver->last[i] = -SIM_SECOND;
    }
}

static struct operation_part make_id(struct toy_giver *giver, int32_t kind) {
    int64_t number = (int64_t)++giver->given;
    struct operation_part id = {.kind = OP_ID, .key = kind == LONG, .value = number};
    if (kind == DOUBLED && number == 11) {
        id.value = 10;
    } else if (kind == FALLING) {
        id.value = 1000000 - number;
    } else if (kind == SCATTERED) {
        id.value = (int64_t)(probe_hash(0, (uint64_t)number) >> 1);
    }
    return id;
}

static bool lets_in(const struct node *node, struct toy_giver *giver, bool by_window) {
    sim_time now = node_monotonic(node);
    if (by_window) {
        giver->in_window = now / SIM_SECOND != giver->window ? 0 : giver->in_window;
        giver->window = now / SIM_SECOND;
        return giver->in_window++ < MOST;
    }
    sim_time *oldest = &giver->last[giver->let_in % MOST];
    bool is_in = *oldest <= now - SIM_SECOND;
    if (is_in) {
        *oldest = now;
        giver->let_in++;
    }
    return is_in;
}

static void request(struct node *node, void *state, const struct request *asked) {
    const struct toy_giver_params *params = node_params(node);
    struct toy_giver *giver = state;
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    if (asked->kind == OP_ID) {
        struct operation_part id = make_id(giver, params->ids);
        reply.value = node_parts_add(node, &id, 1);
    } else if (!lets_in(node, giver, params->limit != 0)) {
        reply.status = REPLY_FAIL;
    }
    node_reply(node, asked, reply);
}

static const char *const kinds[] = {"counted", "doubled", "falling", "scattered", "long", NULL};
static const char *const limits[] = {"any", "window", NULL};
static const struct parameter parameters[] = {
    {"ids", PARAM_CHOICE, offsetof(struct toy_giver_params, ids), "\"counted\"", 0, 0, kinds, kinds, "which"},
    {"limit", PARAM_CHOICE, offsetof(struct toy_giver_params, limit), "\"any\"", 0, 0, limits, limits, "how"},
    {.name = NULL}};
static const struct message_type messages[] = {{NULL, NULL}};
static const struct claim claims[] = {{NULL, NULL, NULL}};

const struct model toy_giver_model = {
    .abi = SPACELIKE_ABI,
    .name = "toy-giver",
    .summary = "issues ids and limits rates",
    .source = "this test",
    .state_bytes = sizeof(struct toy_giver),
    .params_bytes = sizeof(struct toy_giver_params),
    .parameters = parameters,
    .messages = messages,
    .claims = claims,
    .operations = 1u << OP_ID | 1u << OP_REQUEST,
    .start = start,
    .request = request,
};
