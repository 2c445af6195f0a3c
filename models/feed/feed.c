/* The news feed of a social network. Posts are either pushed to the followers' timelines when they are written, or
 * gathered when a page is loaded. The hybrid design chooses by the author's number of followers.
 *
 * Not modelled: replies, scrolling, ranking, advertisements, media and blocked users. Followers who return after a long
 * absence do not get their timelines back. */
#include "models/feed/feed.h"

#include "sim/spacelike/fields.h"

#include <assert.h>

#define SETS (1u << OP_PUT | 1u << OP_ELEMENTS)

const struct feed_params *feed_params(const struct node *node) {
    return node_params(node);
}

void feed_measure(struct node *node, uint32_t metric, int64_t value) {
    node_probe(node, PROBE_MEASURE, metric, (uint64_t)(value > 0 ? value : 0), 0);
}

sim_time feed_age(const struct node *node, int64_t post) {
    return node_read_stopwatch(node, (uint64_t)post);
}

void feed_measure_work(struct node *node, uint32_t metric, int64_t value) {
    feed_measure(node, metric, value);
    feed_measure(node, FEED_WORK, value);
}

/* ---- Boot ---- */

/* Dependencies that the scenario assigns to the same system count as one, so that one request covers all of them. */
static void find_uses(const struct node *node, struct feed *feed) {
    node_id first[FEED_USES];
    for (uint32_t use = 0; use < FEED_USES; use++) {
        struct use_info info = node_use_info(node, use);
        size_t count;
        first[use] = info.nodes > 0 ? node_use(node, info.name, &count) : NODE_NONE;
        feed->used[use] = (struct feed_used){.use = use,
                                             .places = info.is_spread || info.nodes == 0 ? (uint32_t)info.nodes : 1,
                                             .has_sets = (info.operations & (SETS | 1u << OP_TRANSACTION)) == SETS,
                                             .asks_followers = info.asks_followers};
        for (uint32_t i = 0; i < use; i++) {
            if (first[i] == first[use] && feed->used[i].asks_followers == info.asks_followers) {
                feed->used[use].use = feed->used[i].use;
            }
        }
    }
}

/* Users are numbered by follower count, the highest first. */
static uint64_t count_celebrities(const struct feed *feed, int64_t threshold) {
    uint64_t low = 0, high = feed->graph != NULL ? graph_users(feed->graph) : 0;
    while (low < high) {
        uint64_t middle = low + (high - low) / 2;
        const size_t count = graph_follower_count(feed->graph, middle + 1);
        low = count >= (size_t)threshold ? middle + 1 : low;
        high = count >= (size_t)threshold ? high : middle;
    }
    return low;
}

static void start(struct node *node, void *state) {
    struct feed *feed = state;
    const struct feed_params *params = feed_params(node);
    feed->graph = node_inputs(node)->graph;
    feed_numbers_init(&feed->numbers, feed->graph != NULL ? graph_users(feed->graph) : 1 << 26);
    feed->numbers.old_posts = feed->graph != NULL ? graph_old_posts(feed->graph) : 0;
    find_uses(node, feed);
    feed->pulled = params->fanout == FEED_HYBRID ? count_celebrities(feed, params->threshold)
                   : params->fanout == FEED_PULL ? UINT64_MAX
                                                 : 0;
    feed_receive(node, feed);
}

/* ---- Handlers ---- */

void feed_go_on(struct node *node, struct feed *feed, struct feed_task *task) {
    assert(task->open == 0); /* a step begins when the last one is complete */
    if (task->job != NULL) {
        feed_job_go_on(node, feed, task);
        return;
    }
    switch (task->request.kind) {
    case OP_POST:
        feed_post_go_on(node, feed, task);
        break;
    case OP_LOAD:
        feed_load_go_on(node, feed, task);
        break;
    case OP_RETRACT:
        feed_retract_go_on(node, feed, task);
        break;
    default:
        feed_follow_go_on(node, feed, task);
    }
}

/* Whether the users in the request exist, its time fits into a number, and a retracted post belongs to the user who
 * retracts it. */
static bool is_sound(const struct feed *feed, const struct request *request) {
    bool is_about_two = request->kind == OP_FOLLOW || request->kind == OP_UNFOLLOW;
    if ((is_about_two || request->kind == OP_POST) && request->clock > FEED_LONGEST_RUN) {
        return false;
    }
    return feed_is_user(feed, request->key) && (!is_about_two || feed_is_user(feed, (uint64_t)request->value)) &&
           (request->kind != OP_RETRACT || (feed_number_is_of_run(&feed->numbers, request->expected) &&
                                            feed_number_user(&feed->numbers, request->expected) == request->key));
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct feed *feed = state;
    if (is_sound(feed, request)) {
        feed_go_on(node, feed, feed_task_add(node, feed, request));
    } else {
        node_reply(node, request, (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE});
    }
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    struct feed *feed = state;
    uint64_t id = feed_id_of(reply->call);
    struct feed_task *task = node_table_find(&feed->tasks, id);
    if (id != 0 && id == feed->receiving) {
        feed_received(node, feed, reply);
    } else if (id != 0 && id == feed->acknowledging) {
        feed_acknowledged(node, feed);
    } else if (task == NULL) {
        feed_push_answered(node, feed, id, reply);
    } else if (feed_take_answer(node, task, reply)) {
        feed_go_on(node, feed, task);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    if (timer == FEED_TIMER_EXTEND) {
        feed_extend(node, state);
    } else {
        feed_work_again(node, state);
    }
}

static void inspect(const void *state, struct inspector *to) {
    const struct feed *feed = state;
    if (to->mark != NULL) {
        feed_mark_stage(feed, to);
        return;
    }
    to->number(to, "requests in progress", feed->tasks.count - feed->jobs);
    to->number(to, "posts being pushed", feed->jobs);
    to->number(to, "batches in flight", feed->batches.count);
    to->number(to, "celebrities", feed->pulled == UINT64_MAX ? -1 : (int64_t)feed->pulled);
}

static const struct model_layout layouts[] = {
    {.kind = LAYOUT_FACTS,
     .fields = FACT_WORDS("requests in progress", "posts being pushed", "batches in flight", "celebrities")},
    {0},
};

/* ---- Description ---- */

static const struct message_type messages[] = {{NULL, NULL}};
static const char *const timers[] = {"again", "extend", NULL};
static const char *const no_names[] = {NULL};
static const char *const promises[] = {"cap", "backfill", "acknowledge", "follow_limit", NULL};

/* A store that does not remember its replies answers a repeated request as if it were new. */
static const struct companion companions[] = {
    {FEED_POSTS, "fanout=push", "memory", "persist=always copies=0 wait=0 most_keys=0 remember=false restart_delay=0s"},
    {FEED_JOBS, "fanout=push", "queue", "visibility=5s prefetch=0 max_deliveries=0 length=100000"},
    {.model = NULL},
};
static const struct model_metric metrics[] = {
    {"delivery.time", "Time from posting until the store has written a batch of timelines."},
    {"last.time", "Time from posting until the store has written the last timeline; a replica gets it later. In all "
                  "three times, a post that still waits counts with its age."},
    {"wait.time", "Time from posting until a node begins to push the post."},
    {"writes", "Timelines that a post is pushed to; 0 if readers fetch it."},
    {"reads", "Lists and posts that are read for a page."},
    {"hit.share", "Pages that came from the cache."},
    {"work", "Work in total: timelines written for posts, and lists and posts read for pages."},
    {NULL, NULL},
};
static const struct metric_story stories[] = {
    {FEED_WRITES, "{system} copies a post into as many as {peak} timelines"},
    {0, NULL},
};

#define STORE (1u << OP_READ | 1u << OP_APPEND | 1u << OP_TRANSACTION)
static const struct model_use uses[] = {
    {.name = "timelines",
     .meaning = "The store of timelines: the posts that were pushed to each user.",
     .operations = STORE,
     .other_operations = SETS},
    {.name = "posts",
     .meaning = "The store of posts, and of each author's list of them.",
     .operations = STORE | 1u << OP_WRITE | 1u << OP_CAS,
     .other_operations = SETS},
    {.name = "follows",
     .meaning = "The store of changes to who follows whom.",
     .operations = STORE,
     .other_operations = SETS},
    {.name = "queue",
     .meaning = "The queue of posts that are still to be pushed, or an array with one for each region.",
     .operations = 1u << OP_SEND | 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE,
     .is_per_region = true},
    {.name = "cache",
     .meaning = "A cache that keeps pages for a short time.",
     .operations = 1u << OP_READ | 1u << OP_WRITE,
     .is_optional = true},
    {.name = NULL},
};

static void usage(const void *state, const void *given,
                  void (*tell)(void *context, const char *name, uint32_t number, double share), void *context) {
    const struct feed *feed = state;
    const struct feed_params *params = given;
    tell(context, "workers", 0, (double)feed->jobs / (double)params->workers);
}

static const char *const rare_states[] = {
    "a job is delivered again while it runs",
    "a job cannot read the followers",
    "a long job keeps its post from other nodes",
    "a batch is sent again",
    "a retry finds the number of its post taken",
    "a page reads older posts in place of retracted ones",
    "a follow copies older posts while a push runs",
    "a page comes from the cache",
    NULL,
};

static const struct model_trait traits[] = {
    {TRAIT_TIMESTAMPS, NULL, NULL},
    {TRAIT_BEARS_STALE_READS, NULL, NULL},
    {TRAIT_MAIN, "fanout", NULL},
    {TRAIT_MAIN, "threshold", "fanout=hybrid"},
    {TRAIT_MAIN, "workers", NULL},
    {TRAIT_DECISIVE, "fanout", NULL},
    {TRAIT_DECISIVE, "threshold", "fanout=hybrid"},
    {TRAIT_DECISIVE, "workers", "fanout=push|hybrid"},
    {TRAIT_DECISIVE, "batch", "fanout=push|hybrid"},
    {TRAIT_DECISIVE, "window", "fanout=push|hybrid"},
    {TRAIT_NONE, NULL, NULL},
};

const struct model feed_model = {
    .abi = SPACELIKE_ABI,
    .name = "feed",
    .summary = "the news feed of a social network: fan-out on write, on read, or both",
    .source = "Krikorian, Timelines at Scale, QCon 2012; Silberstein and others, Feeding Frenzy, SIGMOD 2010",
    .state_bytes = sizeof(struct feed),
    .params_bytes = sizeof(struct feed_params),
    .parameters = feed_parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .rare_states = rare_states,
    .claims = feed_claims,
    .boundaries = feed_boundaries,
    .metrics = metrics,
    .stories = stories,
    .operations = 1u << OP_POST | 1u << OP_LOAD | 1u << OP_FOLLOW | 1u << OP_UNFOLLOW | 1u << OP_RETRACT,
    .check_params = feed_check_params,
    .check_use = feed_check_use,
    .claim_stands = feed_claim_stands,
    .plan_survival = feed_plan_survival,
    .promises = promises,
    .companions = companions,
    .usage = usage,
    .start = start,
    .request = on_request,
    .reply = on_reply,
    .timer = on_timer,
    .inspect = inspect,
    .layouts = layouts,
    .uses = uses,
    .traits = traits,
    .longest_run = FEED_LONGEST_RUN,
};
