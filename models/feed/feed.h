/* The news feed of a social network, and what its parts share.
 *
 * A post is stored, and then pushed through a queue to the timelines of its author's followers. The posts of
 * celebrities are not pushed. A page merges the reader's timeline with the lists of those celebrities.
 *
 * Read the files in this order:
 *   feed.c, ask.c          tasks, and their requests to other systems
 *   post.c                 posts and retractions
 *   fan_out_job.c, push.c  a post's way to the timelines
 *   load.c, merge.c        a page
 *   follow.c, graph.c      changes to the follower graph
 * bugs.c has the wrong versions of the rules.
 *
 * All durable data is in the systems that the feed uses, as lists and values by key:
 *
 *     use        key                         value
 *     timelines  feed_key(TIMELINE, user)    numbers of the posts that were pushed to the user, and the user's own
 *     posts      a post's number             the post; 0 before it is posted, FEED_RETRACTED after it was retracted
 *     posts      feed_key(POSTS, user)       numbers of the user's posts
 *     follows    feed_key(FOLLOWEES, user)   changes since the run began: authors followed and unfollowed
 *     follows    feed_key(FOLLOWERS, user)   the same for the user's followers
 *     queue      FEED_QUEUE                  numbers of posts that have to be pushed
 *     cache      feed_key(PAGE, user)        the user's page, for a short time
 *
 * The keys of lists are all below those of posts, so one system may serve for several uses.
 *
 * A store without transactions keeps all of these, except pages, as sets that merge. The set of a post has its value,
 * and after a retraction also the negative value. */
#ifndef MODELS_FEED_FEED_H
#define MODELS_FEED_FEED_H

#include "models/feed/bugs.h"
#include "sim/spacelike/invariants.h"

enum feed_fanout { FEED_PUSH, FEED_PULL, FEED_HYBRID, FEED_RATES };
enum feed_acknowledge { FEED_TOGETHER, FEED_EACH };

struct feed_params {
    int32_t fanout;      /* enum feed_fanout */
    int32_t acknowledge; /* enum feed_acknowledge */
    int64_t threshold, cap, batch, window, workers, backfill, follow_limit;
    sim_time fresh, extend_every;
    int32_t bug; /* enum feed_bug */
};

enum feed_use { FEED_TIMELINES, FEED_POSTS, FEED_FOLLOWS, FEED_JOBS, FEED_CACHE, FEED_USES };
enum feed_list { FEED_LIST_TIMELINE, FEED_LIST_POSTS, FEED_LIST_FOLLOWEES, FEED_LIST_FOLLOWERS, FEED_LIST_PAGE };
enum { FEED_QUEUE = POSTS_QUEUE };
enum { FEED_RETRACTED = -1 };
enum { FEED_TIMER_AGAIN, FEED_TIMER_EXTEND };
enum { FEED_DELIVERY, FEED_LAST, FEED_WAIT, FEED_WRITES, FEED_READS, FEED_HITS, FEED_WORK };

/* ---- Numbers and keys (post_id.c) ---- */

/* Posts and changes to the follower graph are numbered. A number consists of the time, the user, and a few low bits
 * that distinguish simultaneous actions of that user. The time comes from the client, so that a retry through another
 * node gets the same number. */
struct feed_numbers {
    uint32_t user_bits, own_bits; /* own bits: those below the unit of time */
    uint32_t old_posts;           /* per user; they have the lowest numbers */
};

#define FEED_LONGEST_RUN (SIM_SECOND * 3600 * 156) /* numbers have no room for a later time */

void feed_numbers_init(struct feed_numbers *numbers, uint32_t users);
int64_t feed_number(const struct feed_numbers *numbers, sim_time at, uint64_t user, uint64_t low);
int64_t feed_old_number(const struct feed_numbers *numbers, uint64_t user, uint32_t index);
int64_t feed_old_post(const struct feed_numbers *numbers, int64_t number); /* its value; 0: it is not an old post */
uint64_t feed_number_user(const struct feed_numbers *numbers, int64_t number);
bool feed_number_is_odd(int64_t number);                                        /* tests the lowest of the low bits */
bool feed_number_is_of_run(const struct feed_numbers *numbers, int64_t number); /* false: an old post, or a list */
uint64_t feed_key(enum feed_list list, uint64_t user);

/* ---- Requests in progress ---- */

struct feed_read {      /* a read of one key, at a system that the feed uses */
    uint16_t use, kind; /* OP_READ or OP_ELEMENTS */
    uint32_t place;
    uint64_t key;
    int64_t value; /* the value that was read */
};

struct feed_change {
    uint64_t other;
    int64_t number; /* number of the last change; odd: a follow, even: an unfollow */
};

/* A task is a client's request, or a post that is being pushed to its author's followers. It continues when all replies
 * have arrived. */
struct feed_task {
    uint64_t id;
    struct request request;
    uint32_t step; /* the meaning depends on the kind of request */
    uint32_t open; /* missing replies */
    bool has_failed;
    struct feed_read *reads;
    uint32_t read_count, read_capacity, asked; /* asked: number of reads already sent; feed_ask_reads sends the rest */
    uint32_t answer_bytes;                     /* size of the posts in a page load */
    int64_t result;                            /* result of the last write */
    struct feed_change *changes;               /* ordered by `other` */
    uint32_t change_count;
    uint32_t lists;       /* in a page load: the first `lists` reads are lists, the rest are posts */
    int64_t below;        /* in a page load: posts with this number or higher have been examined */
    struct feed_job *job; /* NULL: a client's request */
    bool is_waiting;      /* the task waits for feed_work_again */
};

struct feed_used {
    uint32_t use;        /* the first dependency that is served by the same system */
    uint32_t places;     /* number of nodes that its keys are spread over; 1: not spread */
    bool has_sets;       /* it has sets that merge, and no transactions */
    bool asks_followers; /* a read of a single key may come from a follower */
};

struct feed {
    struct feed_numbers numbers;
    const struct graph *graph;
    uint64_t pulled; /* users up to this number are celebrities: their posts are fetched, not pushed */
    struct feed_used used[FEED_USES];
    uint64_t last_id;
    struct node_table tasks;   /* struct feed_task */
    struct node_table batches; /* struct feed_batch: in flight to timelines */
    uint64_t receiving;        /* the pending request to the queue for jobs; 0: none */
    uint64_t acknowledging;    /* the last acknowledgement, if unanswered; 0: none */
    int64_t received;          /* the queue's last reply */
    uint32_t jobs;             /* jobs in progress at this node */
    int64_t *found;            /* scratch buffer for feed_newest */
    size_t found_capacity;
};

const struct feed_params *feed_params(const struct node *node);
void feed_measure(struct node *node, uint32_t metric, int64_t value);
void feed_measure_work(struct node *node, uint32_t metric, int64_t value); /* writes and reads */
/* The true time since a post was written; 0 for an old post. It is only for metrics and pictures. */
sim_time feed_age(const struct node *node, int64_t post);

/* Called when everything that the task waited for has arrived. */
void feed_go_on(struct node *node, struct feed *feed, struct feed_task *task);

/* ---- Requests to other systems (ask.c) ---- */

struct feed_task *feed_task_add(struct node *node, struct feed *feed, const struct request *request);
/* Ends the task, and sends `reply` to its client if it has one. */
void feed_task_end(struct node *node, struct feed *feed, struct feed_task *task, struct reply reply);
void feed_read_add(struct node *node, struct feed *feed, struct feed_task *task, enum feed_use use, uint64_t key);
/* Sends the reads that were added since the last call, in one request per node that holds some of the keys. */
void feed_ask_reads(struct node *node, struct feed *feed, struct feed_task *task);
/* Sends a write that `task` waits for. */
void feed_ask_write(struct node *node, struct feed *feed, struct feed_task *task, enum feed_use use,
                    const struct request *write);
/* Appends to lists on the same node. Returns the number of replies, which have the tag `tag`. */
uint32_t feed_ask_appends(struct node *node, struct feed *feed, const struct operation_part *appends, uint32_t count,
                          sim_time deadline, uint64_t tag);
uint32_t feed_place(const struct feed *feed, enum feed_use use, uint64_t key);
uint64_t feed_tag(uint64_t id); /* builds the tag for the requests of a task or batch */
uint64_t feed_id_of(uint64_t tag);
/* Records the reply; true if it was the last one that the task waits for. */
bool feed_take_answer(struct node *node, struct feed_task *task, const struct reply *reply);

/* ---- The follower graph (graph.c) ---- */

/* Returns the user's followers at the start of the run. */
const uint32_t *feed_followers(const struct feed *feed, uint64_t user, size_t *count);
const uint32_t *feed_followees(const struct feed *feed, uint64_t user, size_t *count);
bool feed_followed_at_first(const struct feed *feed, uint64_t user, uint64_t other);
bool feed_is_user(const struct feed *feed, uint64_t user);
/* Whether posts are pushed to the user; otherwise, the user's page is read from the lists of all followees. */
bool feed_has_timeline(const struct node *node, const struct feed *feed, uint64_t user);
/* For a reader with a timeline: whether this author's posts are pushed to it; otherwise each page fetches them. */
bool feed_is_pushed(const struct node *node, const struct feed *feed, uint64_t author, uint64_t reader);
/* Reduces a list of changes to the final state. */
void feed_take_changes(struct node *node, struct feed *feed, struct feed_task *task, int64_t list);
const struct feed_change *feed_find_change(const struct feed_task *task, uint64_t other); /* NULL: none */
bool feed_follows(const struct feed *feed, const struct feed_task *load, uint64_t other);

/* ---- Operations of clients ---- */

void feed_post_go_on(struct node *node, struct feed *feed, struct feed_task *task);    /* post.c */
void feed_retract_go_on(struct node *node, struct feed *feed, struct feed_task *task); /* post.c */
/* Follow.c; also handles unfollow. */
void feed_follow_go_on(struct node *node, struct feed *feed, struct feed_task *task);
enum { FEED_FOLLOW_BEGIN, FEED_FOLLOW_CHANGED, FEED_FOLLOW_READ, FEED_FOLLOW_FILLED, FEED_FOLLOW_WAITED }; /* steps */
void feed_follow_record(struct node *node, struct feed *feed, struct feed_task *task);
bool feed_follow_needs_posts(const struct node *node, const struct feed *feed, const struct request *request);
void feed_follow_read_posts(struct node *node, struct feed *feed, struct feed_task *task);
bool feed_follow_fill(struct node *node, struct feed *feed, struct feed_task *task);
void feed_load_go_on(struct node *node, struct feed *feed, struct feed_task *task); /* load.c */
/* Finds up to `most` posts in the lists of a page load, newest first. It considers only posts by current followees with
 * numbers below `load->below` (merge.c). */
uint32_t feed_newest(struct node *node, struct feed *feed, const struct feed_task *load, int64_t *numbers,
                     uint32_t most);
/* Finds the `most` newest posts of one list, newest first, and each once. */
uint32_t feed_newest_of_list(struct node *node, struct feed *feed, int64_t list, int64_t *numbers, uint32_t most);

/* ---- Pages in the cache, if there is one (page.c) ---- */

bool feed_page_ask(struct node *node, struct feed *feed, struct feed_task *load);    /* false: there is no cache */
bool feed_page_answer(struct node *node, struct feed *feed, struct feed_task *load); /* false: the page is not cached */
/* Stores a page in the cache. `parts` must have room for one more part. */
void feed_page_keep(struct node *node, struct feed *feed, const struct feed_task *load, struct operation_part *parts,
                    uint32_t count);
void feed_page_drop(struct node *node, struct feed *feed, uint64_t user);

/* ---- Pushing (fan_out_job.c, push.c) ---- */

void feed_receive(struct node *node, struct feed *feed); /* asks the queue for jobs, if there is room */
void feed_received(struct node *node, struct feed *feed, const struct reply *reply);
void feed_acknowledge(struct node *node, struct feed *feed, int64_t received);
void feed_acknowledged(struct node *node, struct feed *feed);
void feed_extend(struct node *node, struct feed *feed); /* keeps the unacknowledged posts from other nodes */
void feed_job_go_on(struct node *node, struct feed *feed, struct feed_task *task);
/* Called when all followers have the post. */
void feed_job_pushed(struct node *node, struct feed *feed, struct feed_task *task);

struct feed_job {
    struct operation_part received; /* as the queue delivered it */
    bool is_through;                /* every follower has been added to a batch */
    const uint32_t *followers;      /* as of the beginning of the run */
    size_t follower_count, next;    /* next: position in the followers, and then in the changes */
    uint32_t *rooms, *filled;       /* one batch per place */
    uint32_t flushed;               /* places whose last batch has been sent */
    uint32_t under_way;             /* batches in flight */
    uint64_t readers, reached, told;
};

void feed_push_begin(struct node *node, struct feed *feed, struct feed_task *task);
void feed_push_on(struct node *node, struct feed *feed, struct feed_task *task);
bool feed_push_answered(struct node *node, struct feed *feed, uint64_t id, const struct reply *reply);
void feed_push_again(struct node *node, struct feed *feed); /* sends the failed batches again */
void feed_work_again(struct node *node, struct feed *feed); /* continues all waiting tasks */
void feed_try_later(struct node *node);

extern const struct parameter feed_parameters[];
extern const struct claim feed_claims[];
extern const struct boundary feed_boundaries[];
bool feed_plan_survival(const void *params, struct survival_plan *plan); /* survival.c */
const char *feed_check_params(const void *params, size_t nodes);
const char *feed_check_use(const void *params, uint32_t use, const struct model *used);
bool feed_claim_stands(const struct claim *claim, const void *params, size_t nodes);

extern const struct model feed_model;

/* ---- stage.c ---- */
void feed_mark_stage(const struct feed *feed, struct inspector *to);
/* These tell the stage what happens, if somebody watches it. */
enum feed_fate { FEED_QUEUED, FEED_FETCHED, FEED_NOT_STORED, FEED_NOT_QUEUED };
void feed_mark_post(const struct node *node, const struct feed *feed, const struct request *request, int64_t post,
                    enum feed_fate fate);
void feed_mark_push(const struct node *node, const struct feed *feed, const struct feed_job *job);
/* `posts` is NULL until the page is complete. */
void feed_tell_push(const struct node *node, const struct feed *feed, const struct feed_job *job); /* to the story */
void feed_tell_acknowledgement(const struct node *node, int64_t received);
void feed_mark_page(const struct node *node, const struct feed *feed, const struct feed_task *load,
                    const struct operation_part *posts, uint32_t count);
void feed_mark_unread(const struct node *node, const struct feed_task *load); /* a list may have newer posts */

#endif
