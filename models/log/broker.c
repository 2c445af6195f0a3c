/* A broker's partitions take the roles that the controllers have agreed on. */
#include "models/log/log.h"

#include <assert.h>
#include <string.h>

void *lg_outbox(struct node *node, struct lg_node *lg, size_t bytes) {
    struct lg_broker *broker = &lg->broker;
    if (bytes > broker->outbox_bytes) {
        broker->outbox_bytes = 2 * bytes;
        broker->outbox = node_resize(node, broker->outbox, broker->outbox_bytes);
    }
    return broker->outbox;
}

enum { FIRST_RECORDS = 8 }; /* initial capacity of a partition */

void lg_broker_boot(struct node *node, struct lg_node *lg) {
    const struct lg_params *params = lg_params(node);
    struct lg_broker *broker = &lg->broker;
    broker->partition_count = lg_partition_count(params);
    broker->calls = lg->boot; /* replies to calls from before a crash must not match new calls */
    broker->partitions = node_alloc(node, broker->partition_count * sizeof *broker->partitions);
    for (uint32_t p = 0; p < broker->partition_count; p++) {
        struct lg_partition *partition = &broker->partitions[p];
        partition->number = p;
        partition->leader = LG_NOBODY;
        if ((lg_replicas(params, p) >> lg->self & 1) != 0) {
            partition->replicas = node_alloc(node, lg->brokers * sizeof *partition->replicas);
            partition->capacity = FIRST_RECORDS;
            partition->records = node_alloc(node, partition->capacity * sizeof *partition->records);
        }
    }
    node_arm_periodic(node, LG_TIMER_REPLICAS, params->replica_lag / 2);
    node_arm(node, LG_TIMER_FOLLOW, params->request_timeout);
}

/* ---- Roles ---- */

/* Followers have not fetched yet in this epoch: until they do, the leader knows nothing about them. */
static void lead(struct node *node, const struct lg_node *lg, struct lg_partition *partition) {
    partition->is_leader = true;
    partition->led_from = partition->end;
    if (partition->epoch > 1 && !lg_is_internal(lg_params(node), partition->number)) {
        node_probe(node, PROBE_MEASURE, LG_METRIC_LED, 1, 1);
    }
    partition->proposed = 0;
    for (uint32_t b = 0; b < lg->brokers; b++) {
        partition->replicas[b] = (struct lg_replica_state){.caught_up_at = node_monotonic(node)};
    }
}

/* The broker keeps the records that it knows to be committed; the new leader decides about the rest. */
static void follow(struct node *node, struct lg_node *lg, struct lg_partition *partition) {
    partition->is_follower = true;
    partition->paused_until = 0;
    lg->broker.fetchers[partition->leader].is_asking = false; /* the fetch in flight does not include this partition */
    if (lg_has_bug(node, LG_BUG_K02)) {
        lg_truncate(node, lg, partition, partition->high_watermark);
    }
}

static void take_role(struct node *node, struct lg_node *lg, struct lg_partition *partition,
                      const struct lg_lead *given) {
    bool was_leader = partition->is_leader;
    partition->is_leader = partition->is_follower = false;
    partition->epoch = given->epoch;
    partition->leader = given->leader;
    if (lg->broker.is_registered && given->leader == lg->self) {
        lead(node, lg, partition);
    } else if (lg->broker.is_registered && given->leader != LG_NOBODY) {
        follow(node, lg, partition);
    }
    if (was_leader) {
        lg_drop_waiters(node, partition);
    }
    assert(partition->waiter_count ==
           0); /* the next epoch may commit other records at the offsets that they wait for */
}

void lg_apply_image(struct node *node, struct lg_node *lg) {
    const struct lg_image *image = lg->quorum.applied;
    struct lg_broker *broker = &lg->broker;
    bool is_registered = image->boots[lg->self] == lg->boot && (image->alive >> lg->self & 1) != 0;
    bool is_new = is_registered != broker->is_registered;
    broker->is_registered = is_registered;
    for (uint32_t p = 0; p < broker->partition_count; p++) {
        struct lg_partition *partition = &broker->partitions[p];
        const struct lg_lead *given = &image->leads[p];
        if (partition->replicas == NULL || (partition->version == given->version && !is_new)) {
            continue;
        }
        bool has_other_role = partition->epoch != given->epoch || is_new;
        if (given->leader == lg->self && partition->insync != given->insync) {
            lg_measure(node, LG_METRIC_INSYNC, __builtin_popcount(given->insync));
        }
        partition->version = given->version;
        partition->insync = given->insync;
        partition->proposed = 0;
        if (has_other_role) {
            take_role(node, lg, partition, given);
        }
        /* A restarted broker may have lost data, so it takes no role before the controllers know of the restart. */
        assert(is_registered || (!partition->is_leader && !partition->is_follower));
        if (partition->is_leader) {
            lg_advance(node, lg, partition);
        }
    }
    for (uint32_t b = 0; b < lg->brokers; b++) {
        if (b != lg->self) {
            lg_follow(node, lg, b);
        }
    }
}

/* ---- Disk ---- */

void lg_broker_synced(struct node *node, struct lg_node *lg) {
    struct lg_broker *broker = &lg->broker;
    lg_finish_trim(node, broker);
    while (broker->writes.count > 0) {
        const struct lg_write write = *fifo_at(&broker->writes, 0);
        if (!node_disk_done(node, write.ticket)) {
            return;
        }
        fifo_drop(&broker->writes, 1);
        struct lg_partition *partition = &broker->partitions[write.partition];
        partition->written = write.end > partition->written ? write.end : partition->written;
        assert(partition->written <= partition->end); /* a write from before a truncation does not count beyond it */
        if (partition->is_leader) {
            lg_advance(node, lg, partition);
        }
    }
}
