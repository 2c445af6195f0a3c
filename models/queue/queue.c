/* The queue model: start-up, the dispatch of events, and the model's definition. */
#include "models/queue/queue.h"

enum { SAMPLES_A_SECOND = 10 };

/* ---- Boot ---- */

static void boot(struct node *node, struct mq_node *mq) {
    const struct mq_params *params = mq_params(node);
    mq->is_alone = params->mirrors == MQ_MIRRORS_NONE;
    durable_log_begin(&mq->log, sizeof(struct mq_entry));
    ballot_begin(&mq->ballot, MQ_RECORD_TERM);
    mq->leader = NODE_NONE;
    mq->due_at = SIM_NEVER;
    mq->published_role = ROLE_COUNT; /* nothing is published yet */
    mq->peer_count = (uint32_t)node_count(node);
    mq->self = (uint32_t)node_index(node);
    mq->peers = node_alloc(node, mq->peer_count * sizeof *mq->peers);
    mq->outbox = node_alloc(node, sizeof(struct mq_append) + MQ_BATCH * sizeof(struct mq_entry));
    if (params->detect_every > 0) {
        mq->detector_phase = node_draw(node, MQ_STREAM_DETECTOR, 0, params->detect_every);
    }
    if (!mq->is_alone) {
        node_probe(node, PROBE_LOG_RESET, 0, 0, 0);
    }
}

/* The first node is the first leader: it waits for no other node. */
void mq_start(struct node *node, void *state) {
    struct mq_node *mq = state;
    boot(node, mq);
    if (mq->is_alone) {
        mq_lead_alone(node, mq);
        return;
    }
    mq_become_follower(node, mq, 0, NODE_NONE);
    if (mq->self == 0) {
        node_arm(node, MQ_TIMER_ELECTION, 0);
    }
}

void mq_recover(struct node *node, void *state) {
    struct mq_node *mq = state;
    boot(node, mq);
    mq_recover_snapshot(node, mq);
    mq_log_recover(node, mq);
    const uint64_t logged = mq_term_at(mq, mq_last(mq)), saved = mq->snapshot != NULL ? mq->snapshot->term : 0;
    ballot_recover(node, &mq->ballot, logged > saved ? logged : saved);
    if (mq->is_alone) {
        mq->committed = mq_last(mq);
        mq_apply(node, mq); /* replays the log without replies or metrics */
        mq_lead_alone(node, mq);
    } else {
        mq_become_follower(node, mq, mq->ballot.term, NODE_NONE);
    }
}

/* ---- Dispatch ---- */

void mq_on_message(struct node *node, void *state, const struct message *message) {
    static void (*const handlers[])(struct node *, struct mq_node *, const struct message *) = {
        [MQ_APPEND] = mq_on_append, [MQ_APPENDED] = mq_on_appended, [MQ_VOTE] = mq_on_vote,
        [MQ_VOTED] = mq_on_voted,   [MQ_SNAPSHOT] = mq_on_snapshot, [MQ_LETTER] = mq_on_letter,
    };
    struct mq_node *mq = state;
    if (mq->role != MQ_HALTED) {
        handlers[message->type](node, mq, message);
    }
}

void mq_measure(struct node *node, const struct mq_node *mq, uint32_t metric, int64_t value) {
    if (mq->role == MQ_LEADER) {
        node_probe(node, PROBE_MEASURE, metric, (uint64_t)value, 0);
    }
}

static sim_time age_of(const struct mq_node *mq, const struct mq_queue *queue, sim_time now) {
    const uint64_t oldest[] = {queue->ready[0].first, queue->ready[1].first, queue->delayed.first,
                               queue->under_way.first};
    sim_time age = 0;
    for (uint32_t i = 0; i < sizeof oldest / sizeof oldest[0]; i++) {
        sim_time own = oldest[i] != 0 ? now - mq_message(mq, oldest[i])->sent : 0;
        age = own > age ? own : age;
    }
    return age;
}

static void measure_queues(struct node *node, struct mq_node *mq) {
    const struct node_table *queues = &mq->broker.tables[MQ_QUEUES];
    for (uint32_t i = 0; i < queues->count; i++) {
        const struct mq_queue *queue = &((const struct mq_queue *)queues->entries)[i];
        if (!mq_is_retaining(mq, queue)) {
            mq_measure(node, mq, MQ_METRIC_DEPTH, (int64_t)(mq_waiting(queue) + queue->under_way.count));
            mq_measure(node, mq, MQ_METRIC_AGE, age_of(mq, queue, mq_time(node, mq)));
        }
    }
    node_arm(node, MQ_TIMER_MEASURE, SIM_SECOND / SAMPLES_A_SECOND);
}

void mq_on_timer(struct node *node, void *state, uint32_t timer) {
    static void (*const handlers[])(struct node *, struct mq_node *) = {
        [MQ_TIMER_ELECTION] = mq_election_timeout, [MQ_TIMER_HEARTBEAT] = mq_heartbeat, [MQ_TIMER_DUE] = mq_due_timeout,
        [MQ_TIMER_MEASURE] = measure_queues,       [MQ_TIMER_ROOM] = mq_let_in,
    };
    handlers[timer](node, state);
}

void mq_handle_request(struct node *node, void *state, const struct request *request) {
    struct mq_node *mq = state;
    if (mq->role != MQ_HALTED) {
        mq_on_request(node, mq, request);
    }
}

/* A node that cannot write cannot promise anything: it does not know what its disk holds until it reads it again. */
void mq_on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct mq_node *mq = state;
    (void)ticket;
    if (failed || mq->role == MQ_HALTED) {
        mq_become_halted(node, mq);
        return;
    }
    mq_snapshot_synced(node, mq);
    mq_count_own_vote(node, mq);
    if (mq->role == MQ_LEADER) {
        mq_advance(node, mq);
    }
}

/* ---- Views ---- */

void mq_inspect(const void *state, struct inspector *to) {
    static const char *const roles[] = {
        [MQ_FOLLOWER] = "follower", [MQ_CANDIDATE] = "candidate", [MQ_LEADER] = "leader", [MQ_HALTED] = "halted"};
    const struct mq_node *mq = state;
    const struct node_table *tables = mq->broker.tables;
    uint64_t under_way = 0;
    for (uint32_t i = 0; i < tables[MQ_QUEUES].count; i++) {
        under_way += ((const struct mq_queue *)tables[MQ_QUEUES].entries)[i].under_way.count;
    }
    to->text(to, "role", roles[mq->role]);
    to->number(to, "term", (int64_t)mq->ballot.term);
    to->node(to, "leader", mq->leader);
    to->number(to, "last index", (int64_t)mq_last(mq));
    to->number(to, "committed", (int64_t)mq->committed);
    to->number(to, "applied", (int64_t)mq->applied);
    to->number(to, "first index", (int64_t)mq->log.first);
    to->number(to, "snapshot", mq->snapshot != NULL ? (int64_t)mq->snapshot->index : 0);
    to->number(to, "queues", tables[MQ_QUEUES].count);
    to->number(to, "messages", tables[MQ_MESSAGES].count);
    to->number(to, "messages under way", (int64_t)under_way);
    to->number(to, "waiting consumers", tables[MQ_POLLS].count);
    to->number(to, "waiting senders", mq->sender_count);
}

/* ---- The table ---- */

static const struct message_type messages[] = {
    [MQ_APPEND] = {"queue.append", "log entries, or a heartbeat if there are none"},
    [MQ_APPENDED] = {"queue.appended", "how far the log matches and is on disk"},
    [MQ_VOTE] = {"queue.vote", "a candidate asks for a vote"},
    [MQ_VOTED] = {"queue.voted", "a durable vote, or a refusal"},
    [MQ_SNAPSHOT] = {"queue.snapshot",
                     "the contents of the queues, for a node that needs entries that the log no longer has"},
    [MQ_LETTER] = {"queue.letter", "a dead letter, sent to the node that has the dead-letter queue"},
    {NULL, NULL},
};

const char *const mq_timers[] = {"election", "heartbeat", "due", "measure", "room", NULL};
const char *const mq_records[] = {"term", "snapshot", NULL};

const struct model_metric mq_metrics[] = {
    [MQ_METRIC_DEPTH] = {"depth", "Messages in a queue, including those in flight; sampled ten times a second."},
    [MQ_METRIC_AGE] = {"age.time", "Time since the oldest message of a queue was sent; sampled ten times a second."},
    [MQ_METRIC_PICKUP] = {"pickup.time", "Time from a message's arrival at the broker until its first delivery."},
    [MQ_METRIC_URGENT_PICKUP] = {"urgent.pickup.time", "The same for urgent messages."},
    [MQ_METRIC_REDELIVERED] = {"redelivered", "Deliveries of messages that had been delivered before."},
    [MQ_METRIC_DEAD] = {"dead", "Messages that became dead letters."},
    [MQ_METRIC_DROPPED] = {"dropped", "Messages that were removed from a full queue."},
    [MQ_METRIC_REFUSED] = {"refused", "Messages that were rejected because a queue was full."},
    [MQ_METRIC_DEAD_KEPT] = {"dead.kept", "Dead letters that go to the dead-letter queue."},
    [MQ_METRIC_DEAD_DROPPED] = {"dead.dropped",
                                "Messages dropped at the delivery limit: there is no dead-letter queue."},
    [MQ_METRIC_LATE_ACKS] = {"late_acks", "Acknowledgements that came after the message was delivered again."},
    {NULL, NULL},
};

const struct metric_story mq_stories[] = {
    {MQ_METRIC_DEAD_KEPT, "{node} moves {sum} message{s} to the dead-letter queue"},
    {MQ_METRIC_DEAD_DROPPED, "{node} drops {sum} message{s} that reached the delivery limit"},
    {MQ_METRIC_DROPPED, "{node} removes {sum} message{s} from a full queue"},
    {MQ_METRIC_REDELIVERED, "{system} delivers {sum} message{s} again"},
    {MQ_METRIC_REFUSED, "{node} rejects {sum} message{s} because a queue is full"},
    {0, NULL},
};

const struct model_trait mq_traits[] = {
    {TRAIT_FIRST_ELECTION, "election_timeout", NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model mq_queue_model = {
    .abi = SPACELIKE_ABI,
    .name = "queue",
    .summary = "a message queue, as RabbitMQ and SQS are: competing consumers, acknowledgements, redelivery, dead "
               "letters, ordering, mirroring with Raft",
    .source = "RabbitMQ, Quorum Queues; Amazon SQS, Developer Guide; Ongaro and Ousterhout 2014",
    .state_bytes = sizeof(struct mq_node),
    .params_bytes = sizeof(struct mq_params),
    .parameters = mq_queue_parameters,
    .messages = messages,
    .layouts = mq_layouts,
    .laws = &mq_laws,
    .timers = mq_timers,
    .records = mq_records,
    .claims = mq_claims,
    .claim_stands = mq_claim_stands,
    .boundaries = mq_boundaries,
    .metrics = mq_metrics,
    .stories = mq_stories,
    .promises = mq_queue_promises,
    .operations = 1u << OP_SEND | 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE,
    .has_leader = true,
    .check_params = mq_check_params,
    .plan_survival = mq_plan_survival,
    .start = mq_start,
    .recover = mq_recover,
    .message = mq_on_message,
    .timer = mq_on_timer,
    .request = mq_handle_request,
    .disk_done = mq_on_disk_done,
    .inspect = mq_inspect,
    .holds = mq_holds,
    .closed = mq_on_closed,
    .notices_closed = mq_notices_closed,
    .traits = mq_traits,
};
