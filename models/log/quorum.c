/* The controllers' quorum: which broker is the controller, and which decisions are on the disks of a majority of
 * brokers.
 *
 * It is Raft with a log of one entry: each image holds all decisions, and supersedes the previous one, so that a
 * follower never has to catch up. The controller has one image in flight at a time, and collects later decisions in its
 * draft. Elections begin with a pre-vote (KIP-996), and a broker that hears from a controller votes for no other (Raft,
 * section 6). */
#include "models/log/log.h"

#include <assert.h>
#include <string.h>

static size_t image_bytes(const struct lg_image *image) {
    return sizeof *image + image->count * sizeof image->leads[0];
}

static uint32_t majority(const struct lg_node *lg) {
    return lg->brokers / 2 + 1;
}

static bool is_majority(const struct lg_node *lg, uint32_t brokers) {
    return (uint32_t)__builtin_popcount(brokers) >= majority(lg);
}

static disk_ticket both_tickets(const struct lg_quorum *quorum) {
    return quorum->term_ticket > quorum->image_ticket ? quorum->term_ticket : quorum->image_ticket;
}

static void send_others(struct node *node, const struct lg_node *lg, disk_ticket ticket, uint32_t type,
                        const void *body, size_t body_bytes, uint32_t encoded_bytes) {
    for (uint32_t i = 0; i < lg->brokers; i++) {
        if (i != lg->self) {
            lg_send(node, ticket, node_peer(node, i), type, body, body_bytes, encoded_bytes);
        }
    }
}

/* ---- Roles ---- */

static void publish_promise(struct node *node, const struct lg_quorum *quorum) {
    bool has_voted = quorum->voted_for != 0 && quorum->voted_for <= node_count(node);
    node_probe(node, PROBE_PROMISE, 0, quorum->term, has_voted ? node_peer(node, quorum->voted_for - 1) : NODE_NONE);
}

static void save_term(struct node *node, struct lg_quorum *quorum) {
    struct lg_term_record record = {.term = quorum->term, .voted_for = quorum->voted_for};
    quorum->term_ticket = node_record_put(node, LG_RECORD_TERM, &record, sizeof record);
    publish_promise(node, quorum);
}

static void await_controller(struct node *node) {
    const struct lg_params *params = lg_params(node);
    node_arm(node, LG_TIMER_CONTROLLER,
             node_draw(node, LG_STREAM_TIMEOUT, params->controller_timeout[0], params->controller_timeout[1]));
}

static void become_follower(struct node *node, struct lg_quorum *quorum, uint64_t term) {
    assert(term >= quorum->term); /* Raft 5.1: messages of older terms depose nobody */
    if (term > quorum->term) {
        quorum->term = term;
        quorum->voted_for = 0;
        quorum->controller = LG_NOBODY;
        save_term(node, quorum);
    }
    if (quorum->role != LG_FOLLOWER) {
        quorum->role = LG_FOLLOWER;
        node_probe(node, PROBE_ROLE, ROLE_FOLLOWER, quorum->term, 0);
    }
    await_controller(node);
}

static void become_candidate(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    /* KIP-996: a broker raises its term only when a majority would elect it. */
    assert(quorum->role == LG_PROSPECT && 2 * (uint32_t)__builtin_popcount(quorum->votes) > lg->brokers);
    disk_ticket before = node_disk_last(node);
    quorum->role = LG_CANDIDATE;
    quorum->term++;
    quorum->voted_for = 1 + lg->self;
    quorum->votes = 0;
    save_term(node, quorum);
    node_probe(node, PROBE_ROLE, ROLE_CANDIDATE, quorum->term, 0);
    struct lg_vote vote = {
        .term = quorum->term, .image_term = quorum->image->term, .image_version = quorum->image->version};
    assert(quorum->term_ticket > before); /* Raft figure 2: the request waits for the candidate's own vote */
    send_others(node, lg, quorum->term_ticket, LG_VOTE, &vote, sizeof vote, LG_HEADER_BYTES + 3 * LG_NUMBER_BYTES);
}

static void become_controller(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    assert(quorum->role == LG_CANDIDATE && quorum->voted_for == 1 + lg->self);
    assert(2 * (uint32_t)__builtin_popcount(quorum->votes) > lg->brokers); /* Raft 5.2 */
    assert((quorum->votes >> lg->self & 1) == 0 || node_disk_done(node, quorum->term_ticket));
    quorum->role = LG_CONTROLLER;
    quorum->controller = lg->self;
    quorum->is_committed = true; /* no need to commit the current image: the draft includes it */
    memcpy(quorum->draft, quorum->image, image_bytes(quorum->image));
    node_probe(node, PROBE_ROLE, ROLE_LEADER, quorum->term, 0);
    lg_take_control(node, lg);
    quorum->is_changed = true;
    lg_publish(node, lg);
    node_arm_periodic(node, LG_TIMER_CONTROLLER, lg_params(node)->heartbeat);
}

/* ---- Elections ---- */

static void send_image(struct node *node, struct lg_node *lg, uint32_t to, bool has_image, uint32_t changes) {
    struct lg_quorum *quorum = &lg->quorum;
    assert(quorum->role == LG_CONTROLLER);
    size_t bytes = sizeof(struct lg_image_message) + (has_image ? quorum->image->count * sizeof(struct lg_lead) : 0);
    struct lg_image_message *message = lg_outbox(node, lg, bytes);
    *message = (struct lg_image_message){.term = quorum->term,
                                         .image_term = quorum->image->term,
                                         .image_version = quorum->image->version,
                                         .is_committed = quorum->is_committed,
                                         .has_image = has_image};
    if (has_image) {
        memcpy(&message->image, quorum->image, image_bytes(quorum->image));
    }
    uint32_t encoded = LG_HEADER_BYTES + 3 * LG_NUMBER_BYTES + changes * 3 * LG_NUMBER_BYTES;
    if (to == LG_NOBODY) {
        send_others(node, lg, 0, LG_IMAGE, message, bytes, encoded);
    } else {
        lg_send(node, 0, node_peer(node, to), LG_IMAGE, message, bytes, encoded);
    }
}

void lg_controller_timeout(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    if (quorum->role == LG_CONTROLLER) {
        lg_control(node, lg);
        quorum->told_again = 0;
        send_image(node, lg, LG_NOBODY, false, 0);
        node_arm(node, LG_TIMER_CONTROLLER, lg_params(node)->heartbeat);
        return;
    }
    await_controller(node);
    if (quorum->shutdown == LG_RESIGNED) {
        return;
    }
    if (quorum->has_heard && quorum->controller != LG_NOBODY) {
        node_hit_limit(node, "controller_timeout", "a heartbeat of the controller",
                       lg_params(node)->controller_timeout[0], 0, node_peer(node, quorum->controller));
    }
    quorum->role = LG_PROSPECT;
    quorum->votes = 1u << lg->self;
    if (is_majority(lg, quorum->votes)) {
        become_candidate(node, lg);
        return;
    }
    struct lg_vote vote = {.term = quorum->term,
                           .image_term = quorum->image->term,
                           .image_version = quorum->image->version,
                           .is_probe = true};
    send_others(node, lg, 0, LG_VOTE, &vote, sizeof vote, LG_HEADER_BYTES + 3 * LG_NUMBER_BYTES);
}

static bool hears_controller(const struct node *node, const struct lg_quorum *quorum) {
    return quorum->role == LG_CONTROLLER ||
           (quorum->has_heard && node_monotonic(node) - quorum->heard_at < lg_params(node)->controller_timeout[0]);
}

static bool is_behind(const struct lg_image *image, uint64_t term, uint64_t version) {
    return term < image->term || (term == image->term && version < image->version);
}

void lg_on_vote(struct node *node, struct lg_node *lg, const struct message *message) {
    struct lg_quorum *quorum = &lg->quorum;
    const struct lg_vote *vote = message->body;
    if (hears_controller(node, quorum) && vote->term >= quorum->term) {
        return;
    }
    uint32_t from = (uint32_t)node_peer_index(node, message->from);
    bool is_sound = vote->term >= quorum->term && !is_behind(quorum->image, vote->image_term, vote->image_version);
    if (!vote->is_probe) {
        if (vote->term > quorum->term) {
            become_follower(node, quorum, vote->term);
        }
        uint32_t former = quorum->voted_for;
        disk_ticket before = node_disk_last(node);
        is_sound = is_sound && (quorum->voted_for == 0 || quorum->voted_for == 1 + from);
        if (is_sound && quorum->voted_for == 0) {
            quorum->voted_for = 1 + from;
            save_term(node, quorum);
            await_controller(node);
        }
        /* Raft 5.2: a broker has one vote in a term, and writes it before it replies. */
        assert(former == 0 || quorum->voted_for == former);
        assert(quorum->voted_for == former || quorum->term_ticket > before);
        assert(!is_sound || (quorum->term == vote->term && quorum->voted_for == 1 + from));
    }
    struct lg_vote_reply reply = {.term = quorum->term, .is_probe = vote->is_probe, .is_granted = is_sound};
    /* Raft 5.4.1: the candidate's image is at least as new. */
    assert(!reply.is_granted || vote->image_term > quorum->image->term ||
           (vote->image_term == quorum->image->term && vote->image_version >= quorum->image->version));
    lg_send(node, quorum->term_ticket, message->from, LG_VOTE_REPLY, &reply, sizeof reply,
            LG_HEADER_BYTES + LG_NUMBER_BYTES);
}

void lg_on_vote_reply(struct node *node, struct lg_node *lg, const struct message *message) {
    struct lg_quorum *quorum = &lg->quorum;
    const struct lg_vote_reply *reply = message->body;
    if (reply->term > quorum->term) {
        become_follower(node, quorum, reply->term);
    } else if (reply->is_granted && quorum->role == (reply->is_probe ? LG_PROSPECT : LG_CANDIDATE) &&
               (reply->is_probe || reply->term == quorum->term)) {
        if (!reply->is_probe) {
            node_probe(node, PROBE_COUNT_VOTE, 0, reply->term, message->from);
        }
        quorum->votes |= 1u << node_peer_index(node, message->from);
        if (is_majority(lg, quorum->votes)) {
            (reply->is_probe ? become_candidate : become_controller)(node, lg);
        }
    }
}

/* ---- Images ---- */

static uint32_t count_changes(const struct lg_image *before, const struct lg_image *after) {
    uint32_t changes = before->alive != after->alive ? 1 : 0;
    for (uint32_t i = 0; i < after->count; i++) {
        changes += memcmp(&before->leads[i], &after->leads[i], sizeof after->leads[i]) != 0;
    }
    return changes;
}

static void keep_image(struct node *node, struct lg_quorum *quorum, const struct lg_image *image) {
    memcpy(quorum->image, image, image_bytes(image));
    quorum->is_committed = false;
    quorum->image_ticket = node_record_put(node, LG_RECORD_IMAGE, image, image_bytes(image));
}

static void commit_image(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    quorum->is_committed = true;
    memcpy(quorum->applied, quorum->image, image_bytes(quorum->image));
    lg_apply_image(node, lg);
}

void lg_publish(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    if (quorum->role != LG_CONTROLLER || !quorum->is_changed || !quorum->is_committed) {
        return;
    }
    quorum->is_changed = false;
    quorum->draft->term = quorum->term;
    quorum->draft->version = quorum->image->version + 1;
    uint32_t changes = count_changes(quorum->image, quorum->draft);
    keep_image(node, quorum, quorum->draft);
    quorum->acked = 0;
    assert(quorum->image_ticket == node_disk_last(node)); /* the controller's own copy counts once this is durable */
    send_image(node, lg, LG_NOBODY, true, changes);
}

static void count_acks(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    if (!quorum->is_committed && is_majority(lg, quorum->acked)) {
        /* Raft 5.3, 5.4.2: an image is committed when it is on a majority of the disks, in the controller's term. */
        assert(2 * (uint32_t)__builtin_popcount(quorum->acked) > lg->brokers);
        assert((quorum->acked >> lg->self & 1) == 0 || node_disk_done(node, quorum->image_ticket));
        assert(quorum->image->term == quorum->term);
        commit_image(node, lg);
        send_image(node, lg, LG_NOBODY, false, 0);
        lg_publish(node, lg);
    }
}

void lg_send_heartbeat(struct node *node, struct lg_node *lg, node_id to) {
    const struct lg_quorum *quorum = &lg->quorum;
    struct lg_image_reply reply = {.term = quorum->term,
                                   .image_term = quorum->image->term,
                                   .image_version = quorum->image->version,
                                   .boot = lg->boot,
                                   .is_stopping = quorum->shutdown != LG_RUNNING};
    lg_send(node, both_tickets(quorum), to, LG_IMAGE_REPLY, &reply, sizeof reply,
            LG_HEADER_BYTES + 4 * LG_NUMBER_BYTES);
}

/* KIP-595, EndQuorumEpoch: the others need not wait for their timeouts. */
void lg_resign(struct node *node, struct lg_node *lg, uint32_t successor) {
    struct lg_quorum *quorum = &lg->quorum;
    assert(quorum->role == LG_CONTROLLER && successor != lg->self);
    const struct lg_image_message message = {.term = quorum->term, .successor = (uint8_t)(1 + successor)};
    send_others(node, lg, 0, LG_IMAGE, &message, sizeof message, LG_HEADER_BYTES + LG_NUMBER_BYTES);
    become_follower(node, quorum, quorum->term);
    quorum->controller = LG_NOBODY;
    quorum->has_heard = false;
}

static void hear_resignation(struct node *node, struct lg_node *lg, const struct lg_image_message *told) {
    if (told->term != lg->quorum.term || lg->quorum.role != LG_FOLLOWER) {
        return;
    }
    lg->quorum.has_heard = false;
    if (told->successor == 1 + lg->self) { /* the others may get this message a little later */
        node_arm(node, LG_TIMER_CONTROLLER, lg_params(node)->retry_after);
    }
}

void lg_on_image(struct node *node, struct lg_node *lg, const struct message *message) {
    struct lg_quorum *quorum = &lg->quorum;
    const struct lg_image_message *told = message->body;
    if (told->successor != 0) {
        hear_resignation(node, lg, told);
        return;
    }
    if (told->term >= quorum->term) {
        become_follower(node, quorum, told->term);
        quorum->controller = (uint32_t)node_peer_index(node, message->from);
        quorum->heard_at = node_monotonic(node);
        quorum->has_heard = true;
        if (told->has_image && is_behind(&told->image, quorum->image->term, quorum->image->version)) {
            keep_image(node, quorum, &told->image);
        }
        if (told->is_committed && !quorum->is_committed && told->image_term == quorum->image->term &&
            told->image_version == quorum->image->version) {
            commit_image(node, lg);
        }
    }
    assert(told->term <= quorum->term); /* Raft 5.1: a newer term is adopted before the reply */
    lg_send_heartbeat(node, lg, message->from);
}

void lg_on_image_reply(struct node *node, struct lg_node *lg, const struct message *message) {
    struct lg_quorum *quorum = &lg->quorum;
    const struct lg_image_reply *reply = message->body;
    uint32_t from = (uint32_t)node_peer_index(node, message->from);
    if (reply->term > quorum->term) {
        become_follower(node, quorum, reply->term);
    } else if (quorum->role == LG_CONTROLLER && reply->term == quorum->term) {
        lg_register(node, lg, from, reply->boot, reply->is_stopping != 0);
        if (reply->image_term == quorum->image->term && reply->image_version == quorum->image->version) {
            quorum->acked |= 1u << from;
            count_acks(node, lg);
        } else if (is_behind(quorum->image, reply->image_term, reply->image_version) &&
                   (quorum->told_again & 1u << from) == 0) {
            quorum->told_again |= 1u << from; /* once per heartbeat; otherwise late replies would multiply the images */
            send_image(node, lg, from, true, quorum->image->count);
        }
        lg_publish(node, lg);
    }
}

/* A broker's vote for itself, and its own image, count when they are on its disk. */
void lg_quorum_synced(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    uint32_t self = 1u << lg->self;
    if (quorum->role == LG_CANDIDATE && (quorum->votes & self) == 0 && node_disk_done(node, quorum->term_ticket)) {
        quorum->votes |= self;
        if (is_majority(lg, quorum->votes)) {
            become_controller(node, lg);
        }
    } else if (quorum->role == LG_CONTROLLER && (quorum->acked & self) == 0 &&
               node_disk_done(node, quorum->image_ticket)) {
        quorum->acked |= self;
        count_acks(node, lg);
    }
}

/* ---- Boot ---- */

static void boot(struct node *node, struct lg_quorum *quorum) {
    const struct lg_params *params = lg_params(node);
    uint32_t count = lg_partition_count(params);
    size_t bytes = sizeof *quorum->image + count * sizeof quorum->image->leads[0];
    quorum->image = node_alloc(node, bytes);
    quorum->applied = node_alloc(node, bytes);
    quorum->draft = node_alloc(node, bytes);
    quorum->controller = LG_NOBODY;
    lg_decide_first(params, quorum->image);
    await_controller(node);
}

/* Operators set up the cluster before the run: topics exist, and all brokers know them. */
void lg_quorum_start(struct node *node, struct lg_node *lg) {
    boot(node, &lg->quorum);
    commit_image(node, lg);
}

/* A damaged disk may name partitions or brokers that do not exist. */
static bool is_whole(const struct lg_node *lg, const struct lg_image *image, uint32_t count) {
    for (uint32_t p = 0; p < count; p++) {
        const struct lg_lead *lead = &image->leads[p];
        if ((lead->leader != LG_NOBODY && lead->leader >= lg->brokers) || lead->last_leader >= lg->brokers) {
            return false;
        }
    }
    return image->count == count;
}

void lg_quorum_recover(struct node *node, struct lg_node *lg) {
    struct lg_quorum *quorum = &lg->quorum;
    boot(node, quorum);
    size_t bytes = 0;
    const struct lg_term_record *term = node_record_get(node, LG_RECORD_TERM, &bytes);
    if (term != NULL && bytes == sizeof *term) {
        quorum->term = term->term;
        quorum->voted_for = term->voted_for;
    }
    publish_promise(node, quorum);
    const struct lg_image *image = node_record_get(node, LG_RECORD_IMAGE, &bytes);
    if (image != NULL && bytes == image_bytes(quorum->image) && is_whole(lg, image, quorum->image->count)) {
        memcpy(quorum->image, image, bytes);
    }
    /* The broker may have replied to a controller just before the crash, and that controller relies on the reply. */
    quorum->heard_at = node_monotonic(node);
    quorum->has_heard = true;
}
