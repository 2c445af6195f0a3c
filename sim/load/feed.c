/* The users of a feed. They load their pages, post, retract posts, follow and unfollow others. A client acts for a
 * different user each time. After a quiet period at the end, some users load their pages once more: a post that is
 * missing then is permanently lost (sim/check/data/timelines.c). */
#include "sim/load/internal.h"

#include "sim/base/hash.h"
#include "sim/load/feed_sample.h"

enum { KNOWN_POSTS = 64 };

struct feed {
    struct keys posters;
    struct known_post { /* posts that can be retracted */
        uint64_t author;
        int64_t value, number;
    } posts[KNOWN_POSTS];
    uint32_t post_count; /* number of posts so far; `posts` holds the most recent ones */
    uint64_t key, draws; /* key and counter of the feed's random draws */
};

void load_feed_init(struct load *load, uint32_t workload) {
    const struct workload_config *config = &load->config->workloads[workload];
    struct feed *feed = arena_alloc(load->arena, sizeof *feed);
    keys_init(&feed->posters, &config->feed.posters);
    feed->key = draw_key(world_seed(load->world), DRAW_OPERATION, hash_add(hash_text(config->name), workload));
    load->states[workload].feed = feed;
}

static const struct graph *graph_of_load(const struct load *load) {
    return cluster_configuration(load->cluster)->inputs.graph;
}

/* Draws a followee of a random user, so that users with many followers are the likeliest. */
static uint64_t draw_followee(const struct load *load, struct draw *draw, uint64_t user) {
    const struct graph *graph = graph_of_load(load);
    uint32_t users = graph_users(graph);
    size_t count;
    const uint32_t *followees = graph_followees(graph, 1 + draw_below(draw, users), &count);
    uint64_t followee = count > 0 ? followees[draw_below(draw, count)] : 1 + draw_below(draw, users);
    return followee != user ? followee : user % users + 1;
}

static bool plan_retraction(struct feed *feed, struct draw *draw, struct plan *plan) {
    uint32_t known = feed->post_count < KNOWN_POSTS ? feed->post_count : KNOWN_POSTS;
    struct known_post *post = known > 0 ? &feed->posts[draw_below(draw, known)] : NULL;
    if (post == NULL || post->author == 0) {
        return false;
    }
    plan->key = post->author;
    plan->parts = post->value;
    plan->expected = post->number;
    post->author = 0; /* no post is retracted twice */
    return true;
}

static bool skips_load(const struct load *load, const struct workload_config *workload, struct draw *draw,
                       uint64_t user) {
    return workload->feed.inactive_skips > 0 && !graph_is_active(graph_of_load(load), user) &&
           draw_unit(draw) < workload->feed.inactive_skips;
}

void load_feed_plan(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    const struct workload_config *workload = load_workload_of(load, client);
    struct workload_state *state = &load->states[client->workload];
    plan->kind = load_plan_kind(workload, plan, draw);
    bool posts = plan->kind == OP_POST;
    struct keys *keys = posts ? &state->feed->posters : &state->keys;
    plan->key = (posts ? workload->feed.posters.first : workload->keys.first) + keys_choose(keys, draw, false);
    if (plan->kind == OP_RETRACT && !plan_retraction(state->feed, draw, plan)) {
        plan->kind = OP_LOAD;
    }
    if (plan->kind == OP_LOAD) {
        plan->parts = workload->feed.page;
        while (skips_load(load, workload, draw, plan->key)) {
            plan->key = workload->keys.first + keys_choose(keys, draw, false);
        }
    } else if (plan->kind == OP_FOLLOW) {
        plan->parts = (int64_t)draw_followee(load, draw, plan->key);
    } else if (plan->kind == OP_UNFOLLOW) {
        size_t count;
        const uint32_t *followees = graph_followees(graph_of_load(load), plan->key, &count);
        plan->parts = (int64_t)(count > 0 ? followees[draw_below(draw, count)] : draw_followee(load, draw, plan->key));
    }
}

/* ---- Pages ---- */

bool load_feed_keeps(struct load *load, const struct client *client, struct operation *operation) {
    const struct workload_config *workload = load_workload_of(load, client);
    if (operation->kind != OP_LOAD || operation->offset == PAGE_AUDITED || workload->judged >= 1) {
        return true;
    }
    struct feed *feed = load->states[client->workload].feed;
    struct draw draw = draw_at(world_key(load->world, feed->key), feed->draws++);
    const bool is_drawn = draw_below(&draw, feed_sample_step(workload)) == 0;
    operation->stands_for = is_drawn ? feed_sample_step(workload) : FEED_SAMPLE_EXTRA;
    return is_drawn || feed_sample_has_user(workload, world_seed(load->world), operation->key);
}

void load_feed_succeeded(struct load *load, const struct client *client, struct operation *operation) {
    if (operation->kind == OP_POST) {
        struct feed *feed = load->states[client->workload].feed;
        feed->posts[feed->post_count++ % KNOWN_POSTS] =
            (struct known_post){operation->key, operation->value, operation->result};
    } else if (operation->kind == OP_LOAD && operation->sequence > 0) { /* other page loads are not in the history */
        uint32_t count = 0;
        const struct operation_part *parts = cluster_parts(load->cluster, operation->result, &count);
        bool is_lost = operation->result != 0 && count == 0; /* the reply arrived after its parts had expired */
        operation->result = cluster_parts_add(load->cluster, parts, count);
        operation->offset = is_lost ? PAGE_DROPPED : operation->offset != 0 ? operation->offset : PAGE_KEPT;
    }
}

/* ---- The audit ---- */

static uint64_t draw_audited(const struct load *load, const struct graph *graph, struct feed *feed) {
    enum { TRIES = 1000 }; /* if hardly any user is active, the audit takes inactive ones, too */
    uint64_t user = 1;
    for (uint32_t i = 0; i < TRIES; i++) {
        struct draw draw = draw_at(world_key(load->world, feed->key), feed->draws++);
        user = 1 + draw_below(&draw, graph_users(graph));
        if (graph_is_active(graph, user)) {
            break;
        }
    }
    return user;
}

/* Plans the audit, which covers the configured number of users, or all users if there are fewer. They load their pages
 * within the first half of the remaining time. */
void load_feed_start(struct load *load, uint32_t workload) {
    const struct workload_config *config = &load->config->workloads[workload];
    const struct graph *graph = graph_of_load(load);
    uint32_t users = graph_users(graph), count = config->feed.audited < users ? config->feed.audited : users;
    sim_time from = load_audit_at(config, load->config->duration), left = load->config->duration - from;
    for (uint32_t i = 0; i < count; i++) {
        uint64_t user = count == users ? i + 1 : draw_audited(load, graph, load->states[workload].feed);
        struct plan plan = {.kind = OP_LOAD, .key = user, .parts = config->feed.page, .is_audit = true};
        uint32_t client = (uint32_t)(config->first_client - load->first_client) + i % config->clients;
        load_plan(load, client, &plan, from + left / 2 * i / count);
    }
}
