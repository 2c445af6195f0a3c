/* The model definition of the log, and the dispatch of events to the other files. */
#include "models/log/log.h"

#include <stdio.h>

void lg_send(struct node *node, disk_ticket ticket, node_id to, uint32_t type, const void *body, size_t body_bytes,
             uint32_t encoded_bytes) {
    node_send_after(
        node, ticket, to,
        (struct outgoing){.type = type, .encoded_bytes = encoded_bytes, .body = body, .body_bytes = body_bytes});
}

void lg_measure(struct node *node, enum lg_metric metric, int64_t value) {
    node_probe(node, PROBE_MEASURE, metric, (uint64_t)value, 0);
}

/* ---- Boot ---- */

/* If applications have no nodes of their own, they run beside the brokers. */
static void boot(struct node *node, struct lg_node *lg, bool is_first) {
    const struct lg_params *params = lg_params(node);
    lg->brokers = lg_voter_count(params);
    lg->self = (uint32_t)node_index(node);
    lg->partitions = (uint32_t)params->partitions;
    lg->is_broker = lg->self < lg->brokers;
    lg->is_application = !lg->is_broker || node_count(node) == lg->brokers;
    lg->boot = is_first ? 1 : (uint64_t)node_draw(node, LG_STREAM_BOOT, 2, INT64_MAX);
    if (lg->is_application) {
        lg_library_boot(node, lg);
    }
    if (lg->is_broker) {
        lg_broker_boot(node, lg);
        node_arm_periodic(node, LG_TIMER_GROUPS, lg_beat_interval(params));
        node_arm_periodic(node, LG_TIMER_CLEAN, params->clean_every);
    }
}

/* A broker that starts with a lost disk is a new incarnation, which the controllers have to learn about. */
static void start(struct node *node, void *state) {
    struct lg_node *lg = state;
    boot(node, lg, node_monotonic(node) == 0);
    if (lg->is_broker) {
        lg_quorum_start(node, lg);
    }
}

static void recover(struct node *node, void *state) {
    struct lg_node *lg = state;
    boot(node, lg, false);
    if (lg->is_broker) {
        lg_quorum_recover(node, lg);
        lg_broker_recover(node, lg);
    }
}

/* ---- Dispatch ---- */

static void on_fetch_reply(struct node *node, struct lg_node *lg, const struct message *message) {
    const struct lg_fetch_reply *reply = message->body;
    uint32_t from = (uint32_t)node_peer_index(node, message->from);
    (reply->member != 0 ? lg_on_consumed : lg_on_fetched)(node, lg, reply, from);
}

static void on_message(struct node *node, void *state, const struct message *message) {
    static void (*const handlers[])(struct node *, struct lg_node *, const struct message *) = {
        [LG_VOTE] = lg_on_vote,       [LG_VOTE_REPLY] = lg_on_vote_reply,
        [LG_IMAGE] = lg_on_image,     [LG_IMAGE_REPLY] = lg_on_image_reply,
        [LG_ALTER] = lg_on_alter,     [LG_METADATA] = lg_on_metadata,
        [LG_PRODUCE] = lg_on_produce, [LG_METADATA_REPLY] = lg_on_metadata_reply,
        [LG_FETCH] = lg_on_fetch,     [LG_PRODUCE_REPLY] = lg_on_produced,
        [LG_JOIN] = lg_on_join,       [LG_FETCH_REPLY] = on_fetch_reply,
        [LG_SYNC] = lg_on_sync,       [LG_JOIN_REPLY] = lg_on_joined,
        [LG_BEAT] = lg_on_beat,       [LG_SYNC_REPLY] = lg_on_synced,
        [LG_LEAVE] = lg_on_leave,     [LG_BEAT_REPLY] = lg_on_beat_reply,
        [LG_COMMIT] = lg_on_commit,   [LG_COMMIT_REPLY] = lg_on_committed,
        [LG_BEGIN] = lg_on_begin,     [LG_BEGIN_REPLY] = lg_on_begun,
        [LG_END] = lg_on_end,         [LG_END_REPLY] = lg_on_ended,
        [LG_MARK] = lg_on_mark,       [LG_MARK_REPLY] = lg_on_marked,
    };
    struct lg_node *lg = state;
    if (!lg->is_halted) {
        handlers[message->type](node, lg, message);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    static void (*const handlers[])(struct node *, struct lg_node *) = {
        [LG_TIMER_CONTROLLER] = lg_controller_timeout,
        [LG_TIMER_REPLICAS] = lg_look_after_replicas,
        [LG_TIMER_FOLLOW] = lg_follow_again,
        [LG_TIMER_ANSWER] = lg_answer_late,
        [LG_TIMER_GROUPS] = lg_look_after_groups,
        [LG_TIMER_PRODUCER] = lg_producer_timeout,
        [LG_TIMER_CONSUMERS] = lg_consumers_timeout,
        [LG_TIMER_CLEAN] = lg_clean,
        [LG_TIMER_TRANSACTIONS] = lg_look_after_transactions,
        [LG_TIMER_TRANSACTOR] = lg_transactor_timeout,
    };
    struct lg_node *lg = state;
    if (!lg->is_halted) {
        handlers[timer](node, lg);
    }
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct lg_node *lg = state;
    if (!lg->is_halted) {
        lg_on_request(node, lg, request);
    }
}

/* A client asks for the leaders as soon as a broker closes its connection (NetworkClient.java). */
static void on_closed(struct node *node, void *state, node_id peer) {
    struct lg_node *lg = state;
    const size_t index = node_peer_index(node, peer);
    if (lg->is_application && !lg->is_halted && index < lg->brokers) {
        lg_ask_others(node, lg, (uint32_t)index);
    }
}

/* A broker that cannot write stops, as Kafka's does. It does not know what its disk holds until it reads it again. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct lg_node *lg = state;
    (void)ticket;
    if (failed && !lg->is_halted) {
        lg->is_halted = true;
        lg->quorum.role = LG_FOLLOWER;
        node_probe(node, PROBE_ROLE, ROLE_NONE, lg->quorum.term, 0);
    } else if (!lg->is_halted) {
        lg_broker_synced(node, lg);
        lg_quorum_synced(node, lg);
    }
}

/* ---- Views ---- */

static void inspect_broker(const struct lg_node *lg, struct inspector *to) {
    static const char *const roles[] = {[LG_FOLLOWER] = "follower",
                                        [LG_PROSPECT] = "prospect",
                                        [LG_CANDIDATE] = "candidate",
                                        [LG_CONTROLLER] = "leader"};
    uint32_t led = 0, followed = 0, insync = 0;
    int64_t messages = 0, uncommitted = 0;
    for (uint32_t p = 0; p < lg->broker.partition_count; p++) {
        const struct lg_partition *partition = &lg->broker.partitions[p];
        led += partition->is_leader;
        followed += partition->is_follower;
        messages += partition->count;
        insync += partition->is_leader ? (uint32_t)__builtin_popcount(partition->insync) : 0;
        uncommitted += partition->is_leader ? (int64_t)(partition->end - partition->high_watermark) : 0;
    }
    to->text(to, "controller role", lg->is_halted ? "halted" : roles[lg->quorum.role]);
    to->number(to, "controller term", (int64_t)lg->quorum.term);
    to->number(to, "partitions led", led);
    to->number(to, "partitions followed", followed);
    to->number(to, "in-sync replicas of those led", insync);
    to->number(to, "records", messages);
    to->number(to, "uncommitted records", uncommitted);
    to->number(to, "groups", lg->broker.groups.count);
}

/* A partition has one consumer in each group, and is busy while that consumer works on its messages. */
static void usage(const void *state, const void *given,
                  void (*tell)(void *context, const char *name, uint32_t number, double share), void *context) {
    const struct lg_node *lg = state;
    (void)given;
    for (uint32_t i = 0; i < lg->library.consumers.count; i++) {
        const struct lg_consumer *consumer = &((const struct lg_consumer *)lg->library.consumers.entries)[i];
        for (uint32_t k = 0; k < consumer->owned_count && consumer->answer != 0 && !consumer->has_poll; k++) {
            if (consumer->owned[k].delivered > consumer->owned[k].done) {
                tell(context, "partition", consumer->owned[k].partition + 1, 1);
            }
        }
    }
}

static void mark_stage(const struct lg_node *lg, struct inspector *to) {
    uint32_t led = 0;
    char text[96];
    for (uint32_t p = 0; p < lg->broker.partition_count; p++) {
        const struct lg_partition *partition = &lg->broker.partitions[p];
        led += partition->is_leader;
        if (partition->is_leader || partition->is_follower) {
            snprintf(text, sizeof text, "%llu", (unsigned long long)partition->end);
            to->mark(to,
                     &(struct stage_mark){.kind = STAGE_CELL,
                                          .text = text,
                                          .note = partition->is_leader ? "leads" : NULL,
                                          .title = "Partitions",
                                          .legend = "number: end of its log · shade: leader epoch · hollow: follower",
                                          .index = p + 1,
                                          .colour = partition->epoch + 1,
                                          .is_hollow = !partition->is_leader});
        }
    }
    if (lg->quorum.role == LG_CONTROLLER) {
        snprintf(text, sizeof text, "%s is the controller", to->name(to, lg->self));
        to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                          .text = text,
                                          .note = "It chooses a leader for each partition.",
                                          .index = lg->quorum.term});
    }
    snprintf(text, sizeof text, "%u", led);
    to->mark(to, &(struct stage_mark){.kind = STAGE_BADGE,
                                      .text = text,
                                      .note = lg->quorum.role == LG_CONTROLLER ? "controller" : NULL,
                                      .legend = "number: partitions that it leads",
                                      .colour = led > 0,
                                      .is_hollow = true});
}

static void inspect(const void *state, struct inspector *to) {
    const struct lg_node *lg = state;
    if (lg->is_broker && to->mark != NULL) {
        mark_stage(lg, to);
    }
    if (lg->is_broker) {
        inspect_broker(lg, to);
    }
    if (lg->is_application) {
        uint32_t owned = 0;
        for (uint32_t i = 0; i < lg->library.consumers.count; i++) {
            owned += ((const struct lg_consumer *)lg->library.consumers.entries)[i].owned_count;
        }
        to->number(to, "messages to send", lg->library.waiting);
        to->number(to, "consumers", lg->library.consumers.count);
        to->number(to, "partitions of consumers", owned);
    }
}

/* Whether this broker may serve the partition: it is the leader or, as far as it knows, could be the next one. A node
 * that is cut off from the controller may be the only such replica left. A restarted broker knows nothing until it
 * hears from the controller. */
static bool may_serve(const struct lg_node *lg, uint32_t partition) {
    const struct lg_lead *lead = &lg->quorum.applied->leads[partition];
    uint32_t next = lead->insync | lead->eligible;
    next = next == 0 ? 1u << lead->last_leader : next;
    return lg->quorum.applied->version == 0 || lead->leader == lg->self || (next >> lg->self & 1) != 0;
}

/* Whether the message belongs to a finished transaction whose marker never arrived here. No consumer will ever get such
 * a message. */
static bool is_stranded(const struct lg_node *lg, const struct lg_partition *partition,
                        const struct lg_record *message) {
    const struct lg_transaction *transaction = node_table_find(&lg->broker.transactions, message->producer);
    if (!message->in_transaction || message->state != LG_TRANSACTION_NONE || transaction == NULL ||
        transaction->epoch < message->producer_epoch ||
        (transaction->epoch == message->producer_epoch && transaction->state < LG_TRANSACTION_COMMITTED)) {
        return false;
    }
    const struct lg_record *marker = message, *end = lg_records_end(partition);
    while (marker < end && (marker->kind != LG_MARKER || marker->producer != message->producer)) {
        marker++;
    }
    return marker == end;
}

/* A group can still get the messages in its partition leader's log that lie after the group's offset. */
static bool holds(const void *state, uint64_t key, uint64_t group, int64_t message) {
    const struct lg_node *lg = state;
    for (uint32_t p = 0; p < lg->broker.partition_count; p++) {
        const struct lg_partition *partition = &lg->broker.partitions[p];
        if (1 + p / lg->partitions != key || !may_serve(lg, p)) {
            continue;
        }
        const struct lg_record *end = lg_records_end(partition);
        for (const struct lg_record *at = lg_find(partition, lg_kept_offset(lg, group, p)); at < end; at++) {
            if (at->kind == LG_MESSAGE && at->value == message && !is_stranded(lg, partition, at)) {
                return true;
            }
        }
    }
    return false;
}

/* The client library is part of the client's program: there is no network between the two. */
static bool acts_at_client(const void *params) {
    (void)params;
    return true;
}

/* ---- Model definition ---- */

static const struct message_type messages[] = {
    [LG_VOTE] = {"log.vote", "a broker that wants to be controller asks for a vote, or whether it would get one"},
    [LG_VOTE_REPLY] = {"log.vote-reply", "the vote, or a refusal"},
    [LG_IMAGE] = {"log.image", "the controller's heartbeat, with the leaders of partitions if they have changed"},
    [LG_IMAGE_REPLY] = {"log.image-reply", "a broker's heartbeat, which says which image it has on disk"},
    [LG_ALTER] = {"log.alter", "a partition's leader proposes other in-sync replicas"},
    [LG_METADATA] = {"log.metadata", "who leads which partition?"},
    [LG_METADATA_REPLY] = {"log.metadata-reply", "the leaders, as far as this broker knows"},
    [LG_PRODUCE] = {"log.produce", "a producer's batch of messages for a partition"},
    [LG_PRODUCE_REPLY] = {"log.produce-reply", "the batch was appended, or the reason why it was not"},
    [LG_FETCH] = {"log.fetch", "what is new in these partitions? A follower also reports its position"},
    [LG_FETCH_REPLY] = {"log.fetch-reply", "records, and the high watermark"},
    [LG_JOIN] = {"log.join", "a consumer wants to join its group, or to stay in it"},
    [LG_JOIN_REPLY] = {"log.join-reply", "all members have joined: the number of the generation"},
    [LG_SYNC] = {"log.sync", "which partitions are mine?"},
    [LG_SYNC_REPLY] = {"log.sync-reply", "the consumer's partitions, and the offsets from which it reads"},
    [LG_BEAT] = {"log.heartbeat", "a consumer's heartbeat"},
    [LG_BEAT_REPLY] = {"log.heartbeat-reply", "it is still a member, or has to join again"},
    [LG_LEAVE] = {"log.leave", "a consumer leaves its group"},
    [LG_COMMIT] = {"log.commit", "the group has processed these partitions up to these offsets"},
    [LG_COMMIT_REPLY] = {"log.commit-reply", "the offsets are recorded, or rejected"},
    [LG_BEGIN] = {"log.begin", "a transaction begins, in these partitions"},
    [LG_BEGIN_REPLY] = {"log.begin-reply", "it may begin, in this epoch of the producer"},
    [LG_END] = {"log.end", "commit the transaction, or abort it"},
    [LG_END_REPLY] = {"log.end-reply", "the decision is recorded, or rejected"},
    [LG_MARK] = {"log.mark", "the outcome of a transaction, for a partition that it wrote to"},
    [LG_MARK_REPLY] = {"log.mark-reply", "the outcome is recorded in the partition"},
    {NULL, NULL},
};

static const char *const timers[] = {"controller", "replicas",  "follow",       "answer",     "groups", "clean",
                                     "producer",   "consumers", "transactions", "transactor", NULL};

static const struct model_metric metrics[] = {
    [LG_METRIC_LEADERLESS] =
        {"leaderless.time",
         "Time from a partition leader's last message until the controller has chosen the next one."},
    [LG_METRIC_INSYNC] = {"insync", "In-sync replicas of a partition, whenever they change."},
    [LG_METRIC_TRUNCATED] = {"truncated", "Records that a replica dropped because its leader did not have them."},
    [LG_METRIC_BATCH] = {"batch", "Messages in a producer's batch."},
    [LG_METRIC_COMMIT] = {"commit.time",
                          "Time from a batch's arrival at the leader until all in-sync replicas have it."},
    [LG_METRIC_REBALANCE] = {"rebalance.time", "Time from the first member rejoining until all have rejoined."},
    [LG_METRIC_LAG] = {"lag",
                       "Lag: committed messages of a partition that its consumer has not received, at each fetch."},
    [LG_METRIC_LED] = {"led", "A broker becomes leader of a partition in place of another one."},
    [LG_METRIC_EXPELLED] = {"expelled",
                            "A consumer loses its place in the group, because it was silent or did not poll in time."},
    {NULL, NULL},
};
static const struct metric_story stories[] = {
    {LG_METRIC_LED, "{node} becomes leader of {count} partition{s}"},
    {LG_METRIC_TRUNCATED, "{node} discards {sum} record{s} that the new leader lacks"},
    {LG_METRIC_EXPELLED, "a broker of {system} expels an unresponsive consumer from its group"},
    {LG_METRIC_REBALANCE, "{system} rebalances its consumer groups"},
    {0, NULL},
};

static const char *const records[] = {"term", "image", NULL};

static const struct model_trait traits[] = {
    {TRAIT_FIRST_ELECTION, "election_timeout", NULL},
    {TRAIT_FAILOVER_WAIT, "broker_timeout", NULL},
    {TRAIT_TIMEOUT, "request_timeout", NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model lg_model = {
    .abi = SPACELIKE_ABI,
    .name = "log",
    .summary = "a partitioned, replicated log with consumer groups, like Kafka",
    .source = "Kreps, Narkhede and Rao 2011; Kafka's documentation, \"Design\"; KIP-101, KIP-497, KIP-595, KIP-966",
    .state_bytes = sizeof(struct lg_node),
    .params_bytes = sizeof(struct lg_params),
    .parameters = lg_parameters,
    .messages = messages,
    .layouts = lg_layouts,
    .laws = &lg_laws,
    .timers = timers,
    .records = records,
    .claims = lg_claims,
    .claim_stands = lg_claim_stands,
    .boundaries = lg_boundaries,
    .metrics = metrics,
    .stories = stories,
    .promises = lg_promises,
    .operations = 1u << OP_SEND | 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE | 1u << OP_TRANSACTION,
    .has_leader = true,
    .check_params = lg_check_params,
    .plan_survival = lg_plan_survival,
    .advise = lg_advise,
    .acts_at_client = acts_at_client,
    .start = start,
    .recover = recover,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .stop = lg_stop,
    .closed = on_closed,
    .inspect = inspect,
    .usage = usage,
    .holds = holds,
    .has_groups = true,
    .has_offsets = true,
    .traits = traits,
};
