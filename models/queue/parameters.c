/* The parameters of queues and of topics, and the claims of both models. */
#include "models/queue/parameters.h"

#include <string.h>

static const char *const mirror_choices[] = {"none", "quorum", NULL};
static const char *const mirror_meanings[] = {
    "each queue is on one node, and unavailable while that node is down",
    "all nodes have all queues, and elect another leader as long as a majority is up", NULL};
static const char *const confirm_choices[] = {"received", "durable", NULL};
static const char *const confirm_meanings[] = {
    "the broker has the message in memory", "the message is on disk; with mirrors, on the disks of a majority", NULL};
static const char *const delivery_choices[] = {"at_least_once", "at_most_once", NULL};
static const char *const delivery_meanings[] = {
    "a message stays until it is acknowledged, and is delivered again after `visibility`",
    "a message is deleted when it is delivered", NULL};
static const char *const late_ack_choices[] = {"reject", "ignore", "accept", NULL};
static const char *const late_ack_meanings[] = {
    "the consumer gets an error, and the message stays (RabbitMQ: unknown delivery tag)",
    "the consumer is told that it succeeded, but the message stays (SQS: DeleteMessage with an older receipt handle)",
    "the message is deleted, although another consumer has it (Redis Streams: XACK)", NULL};
static const char *const full_choices[] = {"refuse", "wait", "drop", "dead_letter", NULL};
static const char *const full_meanings[] = {
    "the message is rejected; a topic rejects it for all groups if any group is full",
    "the sender waits for the reply until there is room in all groups", "the oldest waiting message is dropped",
    "the oldest waiting message becomes a dead letter", NULL};
static const char *const subscriber_choices[] = {"durable", "volatile", NULL};
static const char *const subscriber_meanings[] = {
    "a group gets all messages from its first request on, including those sent while it has no consumers",
    "a group gets messages while it has consumers, and starts empty again after a leader change", NULL};

static const char *const bugs[] = {"none", "M01", NULL};
static const char *const bug_meanings[] = {
    "no bug", "a message that was not acknowledged in time is not delivered again, although it is still in the queue",
    NULL};

const struct mq_params *mq_params(const struct node *node) {
    return node_params(node);
}

/* Behaviour of products: RabbitMQ 4, rabbitmq.com/docs/quorum-queues, /consumers, /confirms and /maxlength; Amazon SQS,
 * API Reference, ReceiveMessage, DeleteMessage and SetQueueAttributes; redis.io/commands/xack. */
#define SHARED_PARAMETERS                                                                                              \
    SPACELIKE_PARAM_CHOICE(struct mq_params, mirrors, "quorum", mirror_choices, mirror_meanings,                       \
                           "Copies of a queue."),                                                                      \
        SPACELIKE_PARAM_CHOICE(struct mq_params, confirm, "durable", confirm_choices, confirm_meanings,                \
                               "What is guaranteed when a sender gets its confirmation."),                             \
        SPACELIKE_PARAM_CHOICE(struct mq_params, delivery, "at_least_once", delivery_choices, delivery_meanings,       \
                               "How often a consumer may get a message."),                                             \
        SPACELIKE_PARAM_DURATION(struct mq_params, visibility, "30s", 0.001, 43200,                                    \
                                 "Time until a message that was not acknowledged is delivered again. SQS: 30 s; "      \
                                 "RabbitMQ: 30 min."),                                                                 \
        SPACELIKE_PARAM_CHOICE(struct mq_params, late_ack, "reject", late_ack_choices, late_ack_meanings,              \
                               "What happens if a slow consumer acknowledges a message that has been delivered again " \
                               "since."),                                                                              \
        SPACELIKE_PARAM_COUNT(struct mq_params, prefetch, "0", 0, 65535,                                               \
                              "Maximum unacknowledged messages per consumer; 0: no limit."),                           \
        SPACELIKE_PARAM_COUNT(struct mq_params, max_deliveries, "0", 0, 1000,                                          \
                              "Deliveries without acknowledgement after which a message becomes a dead letter; 0: no " \
                              "limit. RabbitMQ's quorum queues: 21 since 4.0, before that no limit."),                 \
        SPACELIKE_PARAM_COUNT(                                                                                         \
            struct mq_params, dead_letters, "0", 0, 1e15,                                                              \
            "With max_deliveries or dead_letter: key of the dead-letter queue; 0: dead letters are dropped."),         \
        SPACELIKE_PARAM_FLAG(struct mq_params, ordered, "false",                                                       \
                             "Messages with the same order key are delivered one after the other: the next one when "  \
                             "the one before is acknowledged."),                                                       \
        SPACELIKE_PARAM_COUNT(struct mq_params, length, "100000", 1, 1e7,                                              \
                              "Most messages in a queue, or for each group of a topic, not counting those in "         \
                              "flight."),                                                                              \
        SPACELIKE_PARAM_CHOICE(struct mq_params, full, "refuse", full_choices, full_meanings,                          \
                               "What happens when a queue is full. RabbitMQ: drop."),                                  \
        SPACELIKE_PARAM_FLAG(struct mq_params, once_only, "true",                                                      \
                             "The broker recognises a message that its sender repeats because no reply came. "         \
                             "Otherwise the retry becomes a second message."),                                         \
        SPACELIKE_PARAM_DURATION(struct mq_params, poll, "20s", 0, 3600,                                               \
                                 "Longest wait of a consumer for new messages. SQS: 0 s, and at most 20 s "            \
                                 "(WaitTimeSeconds)."),                                                                \
        SPACELIKE_PARAM_DURATION_RANGE(struct mq_params, election_timeout, "150ms", "300ms", 1e-6, 3600,               \
                                       "With mirrors: time without a leader after which a node stands for election; "  \
                                       "drawn again each time."),                                                      \
        SPACELIKE_PARAM_DURATION(struct mq_params, heartbeat, "50ms", 1e-6, 3600,                                      \
                                 "Longest time between two messages from a leader to another node."),                  \
        SPACELIKE_PARAM_COUNT(struct mq_params, snapshot_every, "10000", 1, 1e9,                                       \
                              "Entries after which the log is compacted, if it has more of them than there are "       \
                              "messages."),                                                                            \
        SPACELIKE_PARAM_CHOICE(struct mq_params, bug, "none", bugs, bug_meanings,                                      \
                               "Breaks one rule on purpose, so that you can watch a checker find the bug.")

const struct parameter mq_queue_parameters[] = {
    SHARED_PARAMETERS,
    SPACELIKE_PARAM_DURATION(struct mq_params, delay, "0s", 0, 86400,
                             "Time from sending a message until it can be delivered."),
    SPACELIKE_PARAM_SHARE(struct mq_params, urgent, "0", 0, 1,
                          "Share of messages that are delivered before all others."),
    SPACELIKE_PARAM_FLAG(
        struct mq_params, notices_closed, "false",
        "Whether nodes react to a closed connection, as in RabbitMQ: the messages of a consumer whose "
        "process has ended return at once, and a leader whose process has ended is replaced within six heartbeats."),
    SPACELIKE_PARAM_DURATION(struct mq_params, detect_every, "0s", 0, 3600,
                             "With mirrors: how often a failure detector looks for a silent leader. `election_timeout` "
                             "begins only then; 0s: it begins at the leader's last message. RabbitMQ: 5 s."),
    {.name = NULL},
};

const struct parameter mq_pubsub_parameters[] = {
    SHARED_PARAMETERS,
    SPACELIKE_PARAM_CHOICE(struct mq_params, subscribers, "durable", subscriber_choices, subscriber_meanings,
                           "Which messages a group of subscribers gets."),
    SPACELIKE_PARAM_DURATION(struct mq_params, absence, "10s", 0, 86400,
                             "With volatile: time without a request after which a group is removed."),
    SPACELIKE_PARAM_COUNT(struct mq_params, retained, "1000", 0, 1e6,
                          "Number of a topic's newest messages that a durable group gets with its first request."),
    {.name = NULL},
};

const char *const mq_queue_promises[] = {"mirrors", "confirm", "delivery", "full", "once_only", "ordered", NULL};
const char *const mq_pubsub_promises[] = {"mirrors", "confirm",     "delivery", "full", "once_only",
                                          "ordered", "subscribers", "retained", NULL};

#define NO_LOSS                                                                                                        \
    "confirm is received; or full is drop or dead_letter; or max_deliveries is not 0; or delivery is at_most_once; "   \
    "or subscribers is volatile, or retained below 1000"

const struct claim mq_claims[] = {
    {"at-least-once", SPACELIKE_BENIGN_FAULTS, NO_LOSS},
    {"at-most-once", SPACELIKE_BENIGN_FAULTS, "delivery is not at_most_once; or once_only is false"},
    {"message-order", SPACELIKE_BENIGN_FAULTS,
     "ordered is false; or delivery is at_most_once; or max_deliveries is not 0; or once_only is false; or "
     "subscribers is volatile"},
    {"no-stuck-messages", SPACELIKE_BENIGN_FAULTS,
     "delivery is at_most_once; or visibility is above 30s, or delay above 20s; or subscribers is volatile; or dead "
     "letters wait in a queue of their own (dead_letters is not 0, and max_deliveries is not 0 or full is "
     "dead_letter)"},
    {"no-missed-messages", SPACELIKE_BENIGN_FAULTS,
     "confirm is received; or full is drop or dead_letter; or max_deliveries is not 0; or delivery is at_most_once"},
    {"election-safety", SPACELIKE_BENIGN_FAULTS, NULL},
    {"leader-append-only", SPACELIKE_BENIGN_FAULTS, NULL},
    {"log-matching", SPACELIKE_BENIGN_FAULTS, NULL},
    {"leader-completeness", SPACELIKE_BENIGN_FAULTS, NULL},
    {"state-machine-safety", SPACELIKE_BENIGN_FAULTS, NULL},
    {"progress", SPACELIKE_BENIGN_FAULTS,
     "messages and syncs take as long as election_timeout; or full is refuse or wait, and length is below 10000; or "
     "a queue's detect_every is above election_timeout"},
    {"promises-kept", SPACELIKE_BENIGN_FAULTS, NULL},
    {NULL, NULL, NULL},
};

const struct boundary mq_boundaries[] = {
    {"at-least-once", "crash partition", "confirm=received",
     "Messages that only the leader has are lost when it fails."},
    {"at-least-once", NULL, "full=drop length=1", "The oldest messages make way."},
    {"at-least-once", "lose-disk", "mirrors=none", "The only copy is gone."},
    {"at-most-once", "crash", NULL, "A message that was handled but not acknowledged is delivered again."},
    {"message-order", NULL, "ordered=false", "Consumers that work in parallel finish messages out of order."},
    {"leader-completeness", "lose-disk", NULL, "A node that lost its log votes for one that lacks an entry."},
    {"leader-completeness", "lying-sync crash", NULL, "A copy that counted as durable is gone after a crash."},
    {NULL, NULL, NULL, NULL},
};

/* Consumers of the original queue never get dead letters; other consumers may or may not read them later. */
static bool keeps_dead_letters(const struct mq_params *params) {
    return params->dead_letters != 0 && (params->max_deliveries > 0 || params->full == MQ_FULL_DEAD_LETTER);
}

bool mq_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct mq_params *params = given;
    bool is_kept = params->full == MQ_FULL_REFUSE || params->full == MQ_FULL_WAIT;
    (void)nodes;
    if (strcmp(claim->check, "at-least-once") == 0) {
        return is_kept && params->confirm == MQ_CONFIRM_DURABLE && params->max_deliveries == 0 &&
               params->delivery == MQ_AT_LEAST_ONCE && params->subscribers == MQ_DURABLE;
    }
    if (strcmp(claim->check, "no-missed-messages") == 0) {
        return is_kept && params->confirm == MQ_CONFIRM_DURABLE && params->max_deliveries == 0 &&
               params->delivery == MQ_AT_LEAST_ONCE;
    }
    if (strcmp(claim->check, "at-most-once") == 0) {
        return params->delivery == MQ_AT_MOST_ONCE && params->once_only;
    }
    if (strcmp(claim->check, "message-order") == 0) {
        return params->ordered && params->delivery == MQ_AT_LEAST_ONCE && params->max_deliveries == 0 &&
               params->once_only && params->subscribers == MQ_DURABLE;
    }
    if (strcmp(claim->check, "no-stuck-messages") == 0) {
        return params->delivery == MQ_AT_LEAST_ONCE && params->visibility <= 30 * SIM_SECOND &&
               params->delay <= 20 * SIM_SECOND && params->subscribers == MQ_DURABLE && !keeps_dead_letters(params);
    }
    if (strcmp(claim->check, "progress") == 0) { /* a full queue accepts nothing until a consumer comes */
        return (!is_kept || params->length >= 10000) && params->detect_every <= params->election_timeout[1];
    }
    return true;
}

/* A new group begins with the retained messages. */
bool mq_pubsub_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct mq_params *params = given;
    return mq_claim_stands(claim, given, nodes) &&
           (params->retained >= 1000 || strcmp(claim->check, "at-least-once") != 0);
}

const char *mq_check_params(const void *given, size_t nodes) {
    const struct mq_params *params = given;
    if (nodes > MQ_MOST_NODES) {
        return "at most 64 nodes";
    }
    if (params->heartbeat >= params->election_timeout[0]) {
        return "heartbeat must be shorter than election_timeout, or nodes start elections against a working leader";
    }
    return NULL;
}
