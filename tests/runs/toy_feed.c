#include "tests/runs/toy_feed.h"

enum { MOST = 4096 };
enum wrong { NOTHING, LOSES, DOUBLES, TURNS, INVENTS, KEEPS, CLINGS };

struct toy_feed_params {
    int32_t wrong;
};

struct toy_feed {
    struct operation_part *posts;   /* posts in order: `key` is the author, and `expected` the post's number, from 1 */
    struct operation_part *changes; /* OP_FOLLOW, OP_UNFOLLOW: user `key` follows or unfollows user `value` */
    uint32_t post_count, change_count;
};

static void start(struct node *node, void *state) {
    struct toy_feed *feed = state;
    feed->posts = node_alloc(node, MOST * sizeof *feed->posts);
    feed->changes = node_alloc(node, MOST * sizeof *feed->changes);
}

static bool follows(const struct node *node, const struct toy_feed *feed, uint64_t user, uint64_t other, bool clings) {
    size_t count;
    const uint32_t *followees = graph_followees(node_inputs(node)->graph, user, &count);
    bool does = user == other;
    for (size_t i = 0; i < count; i++) {
        does = does || followees[i] == other;
    }
    for (uint32_t i = 0; i < feed->change_count; i++) {
        const struct operation_part *change = &feed->changes[i];
        if (change->key == user && (uint64_t)change->value == other && (change->kind == OP_FOLLOW || !clings)) {
            does = change->kind == OP_FOLLOW;
        }
    }
    return does;
}

static uint32_t make_page(const struct node *node, const struct toy_feed *feed, const struct request *load,
                          struct operation_part *page) {
    const struct toy_feed_params *params = node_params(node);
    uint32_t most = load->value > 0 ? (uint32_t)load->value : 20, count = 0;
    for (uint32_t i = feed->post_count; i-- > 0 && count < most;) {
        const struct operation_part *post = &feed->posts[i];
        bool is_there = post->value != 0 && !(params->wrong == LOSES && post->expected % 40 == 7);
        if (is_there && follows(node, feed, load->key, post->key, params->wrong == CLINGS)) {
            page[count++] = *post;
            if (params->wrong == DOUBLES && post->expected % 40 == 7 && count < most) {
                page[count++] = *post;
            }
        }
    }
    for (uint32_t i = 0; params->wrong == TURNS && i < count / 2; i++) {
        struct operation_part swapped = page[i];
        page[i] = page[count - 1 - i];
        page[count - 1 - i] = swapped;
    }
    if (params->wrong == INVENTS && count > 0) {
        page[0].value = 17;
    }
    return count;
}

static void request(struct node *node, void *state, const struct request *asked) {
    const struct toy_feed_params *params = node_params(node);
    struct toy_feed *feed = state;
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    struct operation_part page[PARTS_MOST], part = {asked->kind, asked->key, asked->value, 0};
    if (asked->kind == OP_LOAD) {
        reply.value = node_parts_lend(node, page, make_page(node, feed, asked, page));
    } else if (asked->kind == OP_POST && feed->post_count < MOST) {
        reply.value = part.expected = feed->post_count + 1;
        feed->posts[feed->post_count++] = part;
    } else if (asked->kind == OP_RETRACT && params->wrong != KEEPS) {
        feed->posts[asked->expected - 1].value = 0;
    } else if ((asked->kind == OP_FOLLOW || asked->kind == OP_UNFOLLOW) && feed->change_count < MOST) {
        feed->changes[feed->change_count++] = part;
    }
    node_reply(node, asked, reply);
}

static const char *const wrongs[] = {"nothing", "loses", "doubles", "turns", "invents", "keeps", "clings", NULL};
static const struct parameter parameters[] = {{"wrong", PARAM_CHOICE, offsetof(struct toy_feed_params, wrong),
                                               "\"nothing\"", 0, 0, wrongs, wrongs, "the kind of mistake"},
                                              {.name = NULL}};
static const struct message_type messages[] = {{NULL, NULL}};
static const struct claim claims[] = {{NULL, NULL, NULL}};

const struct model toy_feed_model = {
    .abi = SPACELIKE_ABI,
    .name = "toy-feed",
    .summary = "a feed that remembers everything",
    .source = "this test",
    .state_bytes = sizeof(struct toy_feed),
    .params_bytes = sizeof(struct toy_feed_params),
    .parameters = parameters,
    .messages = messages,
    .claims = claims,
    .operations = 1u << OP_POST | 1u << OP_LOAD | 1u << OP_FOLLOW | 1u << OP_UNFOLLOW | 1u << OP_RETRACT,
    .start = start,
    .request = request,
};
