/* Parameters, and their valid combinations. */
#include "models/log/parameters.h"

const struct lg_params *lg_params(const struct node *node) {
    return node_params(node);
}

bool lg_has_bug(const struct node *node, enum lg_bug bug) {
    return lg_params(node)->bug == (int32_t)bug;
}

static const char *const acks_choices[] = {"none", "leader", "all", NULL};
static const char *const acks_meanings[] = {
    "the producer waits for no reply (acks=0)",
    "the partition's leader has the message (acks=1)",
    "all in-sync replicas have the message (acks=all)",
    NULL,
};

static const char *const rebalance_choices[] = {"eager", "cooperative", NULL};
static const char *const rebalance_meanings[] = {
    "all members give up all partitions, and no member gets messages until every member has joined again",
    "members keep their partitions, and give up only those that move to others (KIP-429)",
    NULL,
};

static const char *const bug_choices[] = {"none",
                                          "K02",
                                          "K04",
                                          "K05",
                                          "K06",
                                          "K07",
                                          "K08",
                                          "early-done",
                                          "early-failure",
                                          "compacted-producer",
                                          "expired-producer",
                                          "moved-epoch",
                                          "deposed-leader",
                                          "old-assignment",
                                          "marker-sequence",
                                          NULL};
static const char *const bug_meanings[] = {
    "the protocol as published",
    "a replica with a new leader drops all records that it does not know to be committed (before KIP-101)",
    "a producer whose sequence numbers are rejected sends everything in flight again, with new ones",
    "a message that arrives after the end of its transaction becomes part of the producer's next one (before KIP-890)",
    "offsets are committed when messages are handed out, before they are processed",
    "the partitions of a transaction are kept only in memory, and it commits before its messages are replicated",
    "offsets are committed for any consumer, even one that is no longer a member",
    "a coordinator calls a transaction done before its decision is committed",
    "a coordinator reports an abort before it is committed",
    "a follower does not learn of a producer whose records compaction has removed",
    "a follower does not learn of a producer whose records have expired",
    "a follower takes the first record that is left of an epoch for its start",
    "a producer renumbers its batches when a deposed leader lacks an earlier one",
    "a consumer takes the replies to an earlier join for those to its newest",
    "truncating a transaction's marker resets its producer's sequence",
    NULL,
};

/* Defaults of Kafka: Apache Kafka 4, Configuration, kafka.apache.org/documentation/#configuration; Eligible Leader
 * Replicas, kafka.apache.org/41/operations/eligible-leader-replicas. */
const struct parameter lg_parameters[] = {
    SPACELIKE_PARAM_COUNT(struct lg_params, brokers, "3", 1, LG_MOST_BROKERS,
                          "Number of brokers, which are the first nodes. The others are applications, which clients "
                          "call. If there are no others, applications run on the brokers' machines."),
    SPACELIKE_PARAM_COUNT(struct lg_params, topics, "1", 1, 1000, "Topics, numbered from 1."),
    SPACELIKE_PARAM_COUNT(struct lg_params, partitions, "6", 1, 1000, "Partitions of each topic."),
    SPACELIKE_PARAM_COUNT(struct lg_params, replication, "3", 1, LG_MOST_BROKERS,
                          "Brokers that have a copy of a partition. Kafka: 1, unless the topic sets another number."),
    SPACELIKE_PARAM_COUNT(struct lg_params, min_insync, "2", 1, LG_MOST_BROKERS,
                          "With acks all, messages are rejected while fewer replicas than this are in sync. Kafka: 1."),
    SPACELIKE_PARAM_CHOICE(struct lg_params, acks, "all", acks_choices, acks_meanings,
                           "What a producer waits for before a message counts as sent."),
    SPACELIKE_PARAM_FLAG(struct lg_params, unclean_election, "false",
                         "If no replica that has all committed messages is up, another one may lead: messages are "
                         "lost, but new ones can be sent."),
    SPACELIKE_PARAM_FLAG(struct lg_params, eligible_replicas, "true",
                         "Nothing is committed while fewer than min_insync replicas are in sync, so any that were in "
                         "sync may still lead (KIP-966; Kafka: in clusters created since 4.1). Otherwise, the last one "
                         "in sync leads again after a crash, whatever its disk has lost."),
    SPACELIKE_PARAM_DURATION_RANGE(
        struct lg_params, controller_timeout, "150ms", "300ms", 1e-6, 3600,
        "Time without a controller after which a broker starts an election; drawn at random each time. Kafka: 2 s."),
    SPACELIKE_PARAM_DURATION(struct lg_params, heartbeat, "50ms", 1e-6, 86400,
                             "Time between heartbeats of the controller and of each broker. Kafka: 2 s."),
    SPACELIKE_PARAM_DURATION(
        struct lg_params, broker_timeout, "300ms", 1e-6, 86400,
        "Time without a heartbeat after which the controller considers a broker failed. Kafka: 9 s."),
    SPACELIKE_PARAM_DURATION(
        struct lg_params, election_time, "0s", 0, 60,
        "Time that the controller takes to choose the next leader of one partition; it handles one partition at a "
        "time. Kafka with ZooKeeper: 5 ms (Rao 2015); newer versions choose all at once."),
    SPACELIKE_PARAM_DURATION(struct lg_params, replica_lag, "500ms", 1e-6, 86400,
                             "Time without catching up after which a replica is no longer in sync. Kafka: 30 s."),
    SPACELIKE_PARAM_DURATION(struct lg_params, fetch_wait, "100ms", 1e-6, 86400,
                             "How long a fetch request may wait for new messages. Kafka: 500 ms."),
    SPACELIKE_PARAM_DURATION(struct lg_params, preferred_after, "5s", 0, 86400,
                             "How often the first replica of a partition becomes its leader again, if it is in sync; "
                             "0s: never. Kafka: 5 min."),
    SPACELIKE_PARAM_FLAG(
        struct lg_params, idempotence, "true",
        "Producers number their messages, so that none is appended twice or out of order; only with acks all."),
    SPACELIKE_PARAM_COUNT(
        struct lg_params, batch, "64", 1, 10000,
        "Maximum number of messages in a producer's batch for a partition. A batch also ends at 1 MiB."),
    SPACELIKE_PARAM_COUNT(struct lg_params, in_flight, "5", 1, 5,
                          "Maximum number of batches for a partition that a producer has in flight."),
    SPACELIKE_PARAM_DURATION(struct lg_params, linger, "0ms", 0, 60,
                             "How long a producer waits for more messages before it sends a batch that is not full. "
                             "Kafka: 5 ms; 0 before 4.0."),
    SPACELIKE_PARAM_DURATION(
        struct lg_params, request_timeout, "200ms", 1e-6, 86400,
        "Time without a reply after which a request is sent again. Kafka: 30 s, because TCP repeats lost packets."),
    SPACELIKE_PARAM_DURATION(struct lg_params, retry_after, "20ms", 1e-6, 86400,
                             "Time after which a rejected request is sent again. Kafka: 100 ms."),
    SPACELIKE_PARAM_DURATION(struct lg_params, delivery_timeout, "10s", 1e-6, 86400,
                             "Time after which a producer gives up a message that is not acknowledged. Kafka: 2 min."),
    SPACELIKE_PARAM_DURATION(struct lg_params, transaction_timeout, "2s", 1e-6, 86400,
                             "Time after which an unfinished transaction is aborted; until then, no consumer can read "
                             "the messages after it. Kafka: 1 min."),
    SPACELIKE_PARAM_CHOICE(struct lg_params, rebalance, "eager", rebalance_choices, rebalance_meanings,
                           "What a group does when a member joins or leaves."),
    SPACELIKE_PARAM_DURATION(struct lg_params, session_timeout, "1s", 1e-6, 86400,
                             "Time without a heartbeat after which a consumer is no longer a member. Kafka: 45 s. "
                             "Heartbeats come four times as often, and at least every 3 s."),
    SPACELIKE_PARAM_DURATION(
        struct lg_params, rebalance_timeout, "10s", 1e-6, 86400,
        "How long a rebalance waits for members that are still processing messages. Kafka: 5 min."),
    SPACELIKE_PARAM_DURATION(
        struct lg_params, poll_interval, "10s", 1e-6, 86400,
        "Time after which a consumer leaves its group if its client requests no messages. Kafka: 5 min."),
    SPACELIKE_PARAM_DURATION(struct lg_params, commit_interval, "0s", 0, 3600,
                             "Time between commits of acknowledged offsets; clients do not wait for these. 0s: each "
                             "offset is committed immediately, and clients wait for it. Kafka: 5 s."),
    SPACELIKE_PARAM_DURATION(struct lg_params, retention, "0s", 0, 1e9,
                             "Age at which messages are deleted, read or not; 0s: never. Kafka: 7 days."),
    SPACELIKE_PARAM_FLAG(struct lg_params, compaction, "false",
                         "Keep only the newest message of each key, instead of deleting messages by age."),
    SPACELIKE_PARAM_DURATION(struct lg_params, clean_every, "5s", 1e-6, 86400,
                             "How often a broker looks for messages to delete. Kafka: 5 min."),
    SPACELIKE_PARAM_CHOICE(struct lg_params, bug, "none", bug_choices, bug_meanings,
                           "Breaks one rule of the protocol on purpose, so that you can watch a checker find the bug."),
    SPACELIKE_PARAM_COUNT(struct lg_params, tie_breakers, "0", 0, 3,
                          "Number of nodes after the brokers that are only controllers: they vote together with the "
                          "brokers, but have no partitions (Kafka: process.roles=controller)."),
    SPACELIKE_PARAM_BYTES(struct lg_params, fetch_size, "1MiB", 1, 1e9,
                          "Most bytes of one partition in a reply to a consumer, which has 50 MiB at most. A larger "
                          "batch comes alone (Kafka: max.partition.fetch.bytes)."),
    SPACELIKE_PARAM_BYTES(
        struct lg_params, replica_fetch_size, "1MiB", 1, 1e9,
        "Likewise in a reply to a follower, which has 10 MiB at most (Kafka: replica.fetch.max.bytes)."),
    SPACELIKE_PARAM_FLAG(struct lg_params, controlled_shutdown, "false",
                         "Whether a broker that is asked to stop first gives its partitions to other leaders. "
                         "Otherwise they wait for broker_timeout. Kafka: true."),
    {.name = NULL},
};

uint32_t lg_voter_count(const struct lg_params *params) {
    return (uint32_t)(params->brokers + params->tie_breakers);
}

const char *lg_advise(const void *given, size_t nodes) {
    const struct lg_params *params = given;
    (void)nodes;
    return params->broker_timeout < SIM_SECOND
               ? "these short timeouts detect a failed broker at once; with Kafka's defaults, that takes 9 s"
               : NULL;
}

const char *lg_check_params(const void *given, size_t nodes) {
    const struct lg_params *params = given;
    if ((size_t)params->brokers > nodes) {
        return "brokers must not exceed the number of nodes";
    }
    if (lg_voter_count(params) > nodes || lg_voter_count(params) > LG_MOST_BROKERS) {
        return "brokers plus tie_breakers must not exceed the number of nodes, or 16";
    }
    if (params->topics * params->partitions + params->brokers > LG_MOST_PARTITIONS) {
        return "topics times partitions, plus one internal partition per broker, must not exceed 2048";
    }
    if (params->replication > params->brokers) {
        return "replication must not exceed the number of brokers";
    }
    if (params->min_insync > params->replication) {
        return "min_insync must not exceed the number of replicas, or every message is rejected";
    }
    if (params->heartbeat >= params->controller_timeout[0] || params->heartbeat >= params->broker_timeout) {
        return "heartbeat must be shorter than controller_timeout and broker_timeout, or live brokers are considered "
               "failed";
    }
    if (params->fetch_wait >= params->replica_lag) {
        return "fetch_wait must be shorter than replica_lag, or replicas that have everything fall out of sync";
    }
    return NULL;
}

sim_time lg_beat_interval(const struct lg_params *params) {
    const sim_time longest = 3 * SIM_SECOND; /* Kafka, ConsumerConfig.java: heartbeat.interval.ms */
    return params->session_timeout / 4 < longest ? params->session_timeout / 4 : longest;
}
