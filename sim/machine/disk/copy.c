/* Copies of much data from one node's disk to another's (node_copy).
 *
 * A copy is a stream of chunks. The next chunk leaves when the last one has passed both disks, both ports and the link.
 * It does not wait for acknowledgements, as with a window that is large enough for the round trip. A chunk takes about
 * a millisecond, so other messages and syncs wait no longer for it. A lost chunk is sent again.
 *
 * restore.c uses the same chunks for a node that has not started yet.
 *
 * Not modelled: congestion control, and the processor time of a copy. */
#include "sim/machine/disk/copy.h"

#include "sim/machine/internal.h"

#include <assert.h>

enum { LEAST_CHUNK_BYTES = 1500, MOST_CHUNK_BYTES = 1 << 24 };
enum { PROMPT_RESENDS = 3 }; /* after more losses in a row, the link is probably cut */
#define NO_RECORD UINT32_MAX

enum { THROTTLED_CHUNK_TIMES = 10 }; /* nothing waits behind a throttle, so its chunks may take longer */
static const sim_time chunk_time = SIM_MILLISECOND, retry_pause = 50 * SIM_MILLISECOND;

struct copy {
    struct copy *next;
    node_id from;
    struct copy_order order; /* without bytes: the copy has ended */
    struct timer timer;      /* armed while the copy runs */
    uint32_t record;         /* NO_RECORD: no chunk of this attempt has been sent */
    uint32_t receiver_boots; /* when the first chunk was sent */
    uint32_t losses;         /* in a row */
    uint64_t unwritten;      /* of a copy to the node itself */
};

/* ---- Sizes ---- */

uint64_t node_existing_bytes(const struct node *node, const void *written, size_t count, size_t entry_bytes) {
    const struct system_config *system = node->system;
    double bytes = 0;
    for (uint32_t i = 0; i < system->existing_count; i++) {
        const struct data_range *range = &system->existing[i];
        double keys = (double)range->count * system->existing_share;
        for (size_t k = 0; k < count; k++) {
            const uint64_t *key = (const void *)((const char *)written + k * entry_bytes);
            keys -= *key >= range->first && *key - range->first < range->count;
        }
        bytes += keys > 0 ? keys * range->value_bytes : 0;
    }
    return bytes < 0x1p62 ? (uint64_t)bytes : UINT64_C(1) << 62;
}

static uint32_t chunk_bytes_of(const struct node *node, const struct copy_order *order) {
    const struct link *link = net_link(node->cluster, node->id, order->to);
    struct path_config merged;
    const struct path_config *path = path_of(node->cluster, link, node->first_type + order->type, &merged);
    const double speeds[] = {port_speed(node->cluster, link, path), node->system->disk_bits_per_second,
                             8.0 * THROTTLED_CHUNK_TIMES * (double)order->throttle};
    double bytes = MOST_CHUNK_BYTES;
    for (size_t i = 0; i < sizeof speeds / sizeof speeds[0]; i++) {
        const double fitting = speeds[i] * (double)chunk_time / 8e9;
        if (fitting > 0 && fitting < bytes) {
            bytes = fitting;
        }
    }
    const uint32_t usual = bytes > LEAST_CHUNK_BYTES ? (uint32_t)bytes : LEAST_CHUNK_BYTES;
    return order->chunk_bytes > 0 && order->chunk_bytes < usual ? (uint32_t)order->chunk_bytes : usual;
}

/* ---- Attempts ---- */

static void begin_attempt(struct cluster *cluster, struct copy *copy) {
    cluster->copy_records = arena_array_reserve(cluster->arena, cluster->copy_records, cluster->copy_record_count,
                                                &cluster->copy_record_capacity, sizeof *cluster->copy_records);
    copy->record = cluster->copy_record_count++;
    copy->receiver_boots = cluster->nodes[copy->order.to].boots;
    cluster->copy_records[copy->record] = (struct copy_record){.from = copy->from,
                                                               .to = copy->order.to,
                                                               .bytes = copy->order.bytes,
                                                               .began = world_now(cluster->world),
                                                               .ended = SIM_NEVER};
}

static void end_attempt(struct cluster *cluster, const struct copy *copy) {
    if (copy->record != NO_RECORD && cluster->copy_records[copy->record].ended == SIM_NEVER) {
        cluster->copy_records[copy->record].ended = world_now(cluster->world);
    }
}

static uint64_t bytes_left(const struct cluster *cluster, const struct copy *copy) {
    return copy->order.bytes - (copy->record == NO_RECORD ? 0 : cluster->copy_records[copy->record].sent_bytes);
}

/* A process that ends loses what it has received. */
static void notice_restart(struct cluster *cluster, struct copy *copy) {
    const struct node *receiver = &cluster->nodes[copy->order.to];
    if (copy->record != NO_RECORD && (!receiver->is_up || receiver->boots != copy->receiver_boots)) {
        end_attempt(cluster, copy);
        copy->record = NO_RECORD;
    }
}

/* ---- Chunks ---- */

static bool is_held_up_in_copy(const struct node *node) {
    return node->pauses > 0 || (node->disk != NULL && node->disk->stalls > 0);
}

/* It also needs the receiver's acknowledgements. */
bool copy_can_send(const struct node *sender, node_id to) {
    const bool is_cut = sender->cluster->link_faults > 0 && cluster_is_cut(sender->cluster, to, sender->id);
    return sender->is_up && !is_held_up_in_copy(sender) && !is_cut;
}

static sim_time latest(sim_time a, sim_time b) {
    return a > b ? a : b;
}

/* The sender's throttled copies get equal shares. */
static sim_time pass_throttle(const struct cluster *cluster, const struct copy *copy, uint32_t bytes) {
    if (copy->order.throttle == 0) {
        return 0;
    }
    uint32_t sharers = 1;
    for (const struct copy *it = cluster->copies; it != NULL; it = it->next) {
        sharers += it != copy && it->from == copy->from && it->order.throttle > 0 && timer_is_armed(&it->timer);
    }
    return time_add(world_now(cluster->world), (sim_time)(1e9 * bytes * sharers / (double)copy->order.throttle));
}

static void report_throttle(const struct node *sender) {
    const struct model *model = sender->system->model;
    for (const struct model_trait *it = model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        if (it->kind == TRAIT_COPY_THROTTLE) {
            node_hit_limit(sender, it->parameter, "the copy", (int64_t)sender->system->restore_throttle, 0, sender->id);
        }
    }
}

/* Returns when the copy goes on. */
static sim_time send_chunk(struct cluster *cluster, struct copy *copy) {
    struct node *sender = &cluster->nodes[copy->from], *receiver = &cluster->nodes[copy->order.to];
    const uint64_t left = bytes_left(cluster, copy), most = chunk_bytes_of(sender, &copy->order);
    const uint32_t bytes = (uint32_t)(left < most ? left : most);
    const struct packet chunk = {.from = sender->id,
                                 .type = sender->first_type + copy->order.type,
                                 .encoded_bytes = bytes,
                                 .system = sender->system_index};
    struct traffic *traffic = &cluster->traffic[chunk.system];
    struct link *link = net_link(cluster, sender->id, receiver->id);
    struct path_config merged;
    const struct path_config *path = path_of(cluster, link, chunk.type, &merged);
    sim_time passed = port_pass_chunk(cluster, link, path, bytes), arrives;
    traffic->messages_sent++;
    net_count_again(cluster, &chunk, receiver->id);
    if (net_loses(cluster, link, path, &chunk, link->messages++, world_now(cluster->world), &arrives)) {
        traffic->messages_lost++;
        return ++copy->losses > PROMPT_RESENDS ? time_add(passed, retry_pause) : passed;
    }
    copy->losses = 0;
    if (copy->record == NO_RECORD) {
        begin_attempt(cluster, copy);
    }
    cluster->copy_records[copy->record].sent_bytes += bytes;
    traffic->disk_bytes += bytes;
    passed = latest(passed, disk_pass_chunk(sender, bytes));
    passed = latest(passed, disk_pass_chunk(receiver, bytes));
    const sim_time throttled = pass_throttle(cluster, copy, bytes);
    if (throttled > passed) {
        report_throttle(sender);
        passed = throttled;
    }
    world_schedule(cluster->world, arrives,
                   (struct event){.kind = EVENT_COPY,
                                  .small = (uint16_t)chunk.type,
                                  .node = receiver->id,
                                  .word = (uint64_t)sender->id << 32 | bytes});
    return passed; /* the model's message may follow the last chunk at once */
}

static void go_on_copying(struct cluster *cluster, struct copy *copy) {
    struct node *sender = &cluster->nodes[copy->from];
    const node_id to = copy->order.to;
    notice_restart(cluster, copy);
    if (bytes_left(cluster, copy) == 0) {
        end_attempt(cluster, copy);
        if (!copy->order.is_of_log) {
            restore_note_copy(&cluster->nodes[to]);
        }
        core_submit(sender, (struct input){.kind = INPUT_COPIED, .number = to}); /* the model may end the copy */
        return;
    }
    if (copy_can_send(sender, to) && cluster->nodes[to].is_up && !is_held_up_in_copy(&cluster->nodes[to])) {
        timer_arm(cluster->world, &copy->timer, send_chunk(cluster, copy));
    } else {
        timer_arm(cluster->world, &copy->timer, time_add(world_now(cluster->world), retry_pause));
    }
}

/* ---- Snapshots, which a node copies to its own disk ---- */

static uint32_t disk_chunk_bytes(const struct node *node) {
    const double fitting = node->system->disk_bits_per_second * (double)chunk_time / 8e9;
    if (fitting <= 0 || fitting > MOST_CHUNK_BYTES) {
        return MOST_CHUNK_BYTES;
    }
    return fitting > LEAST_CHUNK_BYTES ? (uint32_t)fitting : LEAST_CHUNK_BYTES;
}

static void go_on_writing(struct node *node, struct copy *copy) {
    struct cluster *cluster = node->cluster;
    if (copy->unwritten == 0) {
        core_submit(node, (struct input){.kind = INPUT_COPIED, .number = node->id});
        return;
    }
    if (is_held_up_in_copy(node)) {
        timer_arm(cluster->world, &copy->timer, time_add(world_now(cluster->world), retry_pause));
        return;
    }
    const uint32_t most = disk_chunk_bytes(node), bytes = copy->unwritten < most ? (uint32_t)copy->unwritten : most;
    copy->unwritten -= bytes;
    cluster->traffic[node->system_index].disk_bytes += bytes;
    timer_arm(cluster->world, &copy->timer, disk_pass_chunk(node, bytes));
}

/* ---- The list ---- */

/* A pair of nodes keeps its entry, because the event queue may still refer to its timer. */
static struct copy *find_copy(const struct cluster *cluster, node_id from, node_id to) {
    struct copy *copy = cluster->copies;
    while (copy != NULL && (copy->from != from || copy->order.to != to)) {
        copy = copy->next;
    }
    return copy;
}

static void end_copy(struct cluster *cluster, struct copy *copy) {
    end_attempt(cluster, copy);
    timer_cancel(&copy->timer);
    copy->order.bytes = 0;
    copy->record = NO_RECORD;
    copy->losses = 0;
}

/* An event with bytes is the arrival of a chunk. One without is the timer of a copy. */
void copy_on_event(void *context, const struct event *event) {
    struct cluster *cluster = context;
    const node_id from = (node_id)(event->word >> 32);
    if ((uint32_t)event->word == 0) {
        struct copy *copy = find_copy(cluster, from, event->node);
        assert(copy != NULL && copy->order.bytes > 0);
        if (from == event->node) {
            go_on_writing(&cluster->nodes[from], copy);
        } else {
            go_on_copying(cluster, copy);
        }
        return;
    }
    const struct packet chunk = {.from = from,
                                 .type = event->small,
                                 .encoded_bytes = (uint32_t)event->word,
                                 .system = cluster->nodes[from].system_index};
    net_count_arrival(cluster, &chunk, event->node);
    if (cluster->waiting_faults > 0) {
        faults_see_arrival(cluster, &chunk, event->node);
    }
}

static struct copy *add_copy(const struct node *node, const struct copy_order *order) {
    struct cluster *cluster = node->cluster;
    struct copy *copy = arena_alloc(cluster->arena, sizeof *copy);
    *copy = (struct copy){.next = cluster->copies, .from = node->id, .record = NO_RECORD};
    timer_init(&copy->timer, EVENT_COPY, order->to, (uint16_t)(node->first_type + order->type),
               (uint64_t)node->id << 32);
    cluster->copies = copy;
    return copy;
}

static enum copy_state write_snapshot(struct node *node, struct copy *copy, const struct copy_order *order) {
    if (copy != NULL && timer_is_armed(&copy->timer)) {
        return COPY_RUNS;
    }
    if (node->system->restart != RESTART_LOADS_DATA || order->bytes <= disk_chunk_bytes(node)) {
        return COPY_IS_SMALL;
    }
    copy = copy != NULL ? copy : add_copy(node, order);
    copy->order = (struct copy_order){.to = node->id, .bytes = order->bytes};
    copy->unwritten = order->bytes;
    timer_arm(node->cluster->world, &copy->timer, world_now(node->cluster->world));
    return COPY_RUNS;
}

enum copy_state node_copy(struct node *node, struct copy_order order) {
    struct cluster *cluster = node->cluster;
    if (order.to >= cluster->node_count) {
        node_refuse(node, "node_copy", "receiver", order.to, cluster->node_count);
    }
    if (order.type >= node->type_count) {
        node_refuse(node, "node_copy", "message type", order.type, node->type_count);
    }
    struct copy *copy = find_copy(cluster, node->id, order.to);
    if (order.to == node->id) {
        return write_snapshot(node, copy, &order);
    }
    if (copy == NULL || copy->order.bytes == 0 || copy->order.id != order.id) {
        node_copy_end(node, order.to);
        if (order.bytes <= (order.has_no_message ? 0 : chunk_bytes_of(node, &order))) {
            if (!order.is_of_log) {
                restore_note_copy(&cluster->nodes[order.to]);
            }
            return COPY_IS_SMALL;
        }
        copy = copy != NULL ? copy : add_copy(node, &order);
        copy->order = order;
    }
    notice_restart(cluster, copy);
    if (!timer_is_armed(&copy->timer) && bytes_left(cluster, copy) > 0) {
        timer_arm(cluster->world, &copy->timer, world_now(cluster->world));
    }
    return timer_is_armed(&copy->timer) ? COPY_RUNS : COPY_IS_DONE;
}

void node_copy_end(struct node *node, node_id to) {
    struct copy *copy = find_copy(node->cluster, node->id, to);
    if (copy != NULL) {
        end_copy(node->cluster, copy);
    }
}

void copies_forget(struct node *node) {
    for (struct copy *copy = node->cluster->copies; copy != NULL; copy = copy->next) {
        if (copy->from == node->id) {
            end_copy(node->cluster, copy);
        }
    }
}

/* ---- Copies to a node that is booting ---- */

struct copy *copy_open(const struct node *sender, const struct node *receiver, uint64_t bytes) {
    assert(bytes > 0 && !receiver->is_up);
    struct copy *copy = arena_alloc(sender->cluster->arena, sizeof *copy);
    const uint32_t type = sender->cluster->restore_type - sender->first_type;
    *copy = (struct copy){.from = sender->id, .order = {.to = receiver->id, .type = type, .bytes = bytes}};
    /* The one sender stands for all peers, each of which would send a part. */
    copy->order.throttle = sender->system->restore_throttle * (sender->system->nodes - 1);
    copy->record = NO_RECORD;
    return copy;
}

bool copy_has_sender(const struct cluster *cluster, const struct copy *copy) {
    const struct node *sender = &cluster->nodes[copy->from];
    return copy_can_send(sender, copy->order.to) && !cluster_is_cut(cluster, sender->id, copy->order.to);
}

sim_time copy_step(struct cluster *cluster, struct copy *copy) {
    if (bytes_left(cluster, copy) == 0) {
        return SIM_NEVER;
    }
    if (!copy_has_sender(cluster, copy) || is_held_up_in_copy(&cluster->nodes[copy->order.to])) {
        return time_add(world_now(cluster->world), retry_pause);
    }
    return send_chunk(cluster, copy);
}

void copy_close(struct cluster *cluster, struct copy *copy) {
    end_attempt(cluster, copy);
    arena_free(cluster->arena, copy, sizeof *copy);
}

/* ---- For reports ---- */

const struct copy_record *cluster_copies(const struct cluster *cluster, uint32_t *count) {
    *count = cluster->copy_record_count;
    return cluster->copy_records;
}
