/* Writes at any member, with `forwards` (etcd 3.4: processInternalRaftRequestOnce in v3_server.go, run in raft/node.go,
 * and MsgProp in raft/raft.go).
 *
 * A member holds a write while it knows no leader. Then it proposes the write to that leader, once, and replies when it
 * has applied the entry itself. Nobody tells it of a lost proposal, so that client waits for a timeout. */
#include "models/raft/products/internal.h"

#include <assert.h>

struct proposal {
    uint64_t number;
    uint64_t name;    /* name_of its entry */
    uint64_t earlier; /* number of the previous attempt of the same operation at this member; 0: none */
    sim_time due_at;
    struct request request;
};

struct newest_attempt {
    uint64_t name, number;
};

/* ReqTimeout in etcdserver/config.go. */
sim_time rf_request_timeout(const struct node *node) {
    return 5 * SIM_SECOND + 2 * rf_params(node)->election_timeout[0];
}

/* A node without a vote never learns that it was removed, so it holds nothing while it has no leader. */
bool rf_forwards(const struct node *node, const struct raft *raft) {
    if (!rf_params(node)->forwards || raft->role == RF_HALTED || raft->products->is_dismissed) {
        return false;
    }
    return raft->leader != NODE_NONE || rf_may_campaign(raft);
}

/* ---- Recognising an entry ---- */

/* The table of sessions ignores such an entry, so its field `settled` is free for a tag. */
static bool needs_tag(const struct rf_entry *entry) {
    return entry->sequence == 0 || entry->kind == OP_READ;
}

/* The tag comes first. It is a hash of two small numbers too, and could cancel that of the session and the sequence. */
static uint64_t name_of(const struct rf_entry *entry) {
    const uint64_t words[] = {needs_tag(entry) ? entry->settled : 0, entry->session, entry->sequence};
    return probe_hash_words(0, words, sizeof words / sizeof words[0]);
}

static struct rf_entry entry_of(const struct raft *raft, const struct proposal *proposal) {
    struct rf_entry entry = rf_entry_of(raft, &proposal->request);
    if (needs_tag(&entry)) {
        entry.settled = probe_hash(probe_hash(raft->self, (uint64_t)raft->booted_at), proposal->number);
    }
    return entry;
}

/* ---- Waiting ---- */

static void add(struct node *node, struct raft *raft, const struct request *request) {
    struct rf_proposals *all = &raft->products->proposals;
    struct proposal *proposal = node_table_add(node, &all->waiting, ++all->last, sizeof *proposal);
    proposal->request = *request;
    proposal->due_at = node_monotonic(node) + rf_request_timeout(node);
    const struct rf_entry entry = entry_of(raft, proposal);
    proposal->name = name_of(&entry);
    struct newest_attempt *newest = node_table_add(node, &all->attempts, proposal->name, sizeof *newest);
    proposal->earlier = newest->number;
    newest->number = proposal->number;
    if (!node_is_armed(node, RF_TIMER_PROPOSAL)) {
        node_arm(node, RF_TIMER_PROPOSAL, rf_request_timeout(node));
    }
}

static void finish(struct node *node, struct rf_proposals *all, struct proposal *proposal, struct reply reply) {
    struct newest_attempt *newest = node_table_find(&all->attempts, proposal->name);
    if (newest != NULL && newest->number == proposal->number) {
        node_table_remove(node, &all->attempts, newest);
    }
    node_reply(node, &proposal->request, reply);
    node_table_remove(node, &all->waiting, proposal);
}

void rf_hold_write(struct node *node, struct raft *raft, const struct request *request) {
    if (raft->products->proposals.waiting.count >= RF_MOST_WAITING) {
        node_reply(node, request, (struct reply){.status = REPLY_FAIL});
    } else {
        add(node, raft, request);
    }
}

bool rf_await_entry(struct node *node, struct raft *raft, const struct request *request) {
    const struct rf_entry entry = rf_entry_of(raft, request);
    if (!rf_forwards(node, raft) || needs_tag(&entry)) {
        return false;
    }
    add(node, raft, request);
    raft->products->proposals.sent = raft->products->proposals.last;
    return true;
}

bool rf_has_proposals(const struct raft *raft) {
    return raft->products->proposals.waiting.count > 0;
}

void rf_answer_proposals(struct node *node, struct raft *raft, const struct rf_entry *entry, struct reply reply) {
    struct rf_proposals *all = &raft->products->proposals;
    const struct newest_attempt *newest = node_table_find(&all->attempts, name_of(entry));
    reply.ask = raft->leader != NODE_NONE ? raft->leader + 1 : 0;
    struct proposal *proposal;
    for (uint64_t number = newest != NULL ? newest->number : 0; (proposal = node_table_find(&all->waiting, number));) {
        number = proposal->earlier;
        rf_probe_answer(node, raft, raft->applied_index, &proposal->request);
        finish(node, all, proposal, reply);
    }
}

void rf_give_up_proposals(struct node *node, struct raft *raft, sim_time due_by) {
    struct rf_proposals *all = &raft->products->proposals;
    for (; all->ended < all->last; all->ended++) {
        struct proposal *proposal = node_table_find(&all->waiting, all->ended + 1);
        if (proposal != NULL && proposal->due_at > due_by) {
            node_arm(node, RF_TIMER_PROPOSAL, proposal->due_at - node_monotonic(node));
            return;
        }
        if (proposal != NULL) {
            finish(node, all, proposal, (struct reply){.status = REPLY_UNKNOWN});
        }
    }
    assert(all->waiting.count == 0 && all->attempts.count == 0);
}

/* ---- Proposing ---- */

static void propose(struct node *node, struct raft *raft, struct rf_entry entry) {
    entry.term = raft->ballot.term;
    if (raft->role != RF_LEADER) {
        rf_send_after(node, raft, rf_turn_ticket(node, raft), raft->leader,
                      (struct outgoing){.type = RF_PROPOSE,
                                        .encoded_bytes = RF_HEADER_BYTES + RF_ENTRY_BYTES + entry.value_bytes,
                                        .body = &entry,
                                        .body_bytes = sizeof entry});
    } else if (!raft->is_transferring && rf_last_index(raft) < raft->applied_index + RF_MOST_WAITING) {
        rf_append_operation(node, raft, &entry);
    }
}

void rf_go_on_with_proposals(struct node *node, struct raft *raft) {
    struct rf_proposals *all = &raft->products->proposals;
    if (!rf_forwards(node, raft)) {
        rf_give_up_proposals(node, raft, SIM_NEVER);
    }
    while (all->sent < all->last && raft->leader != NODE_NONE) {
        const struct proposal *proposal = node_table_find(&all->waiting, ++all->sent);
        if (proposal == NULL) {
            continue;
        }
        const sim_time deadline = proposal->request.deadline;
        if (deadline == 0 || deadline > node_monotonic(node)) {
            node_wait_ends(node, &proposal->request, "a leader");
            propose(node, raft, entry_of(raft, proposal));
        }
    }
}

/* A former leader passes it on. Its term is higher each time, so a proposal cannot go round in a circle. */
void rf_on_propose(struct node *node, struct raft *raft, const struct message *message) {
    const struct rf_entry *entry = message->body;
    if (rf_dismiss(node, raft, message->from)) {
        return;
    }
    if (raft->role == RF_LEADER || (raft->leader != NODE_NONE && entry->term < raft->ballot.term)) {
        if (raft->role != RF_LEADER) {
            node_reached(node, "a former leader passes a proposal on");
        }
        propose(node, raft, *entry);
    }
}

/* ---- Removed members ---- */

/* In etcd, the removed member then exits (errMemberRemoved in rafthttp), and its clients go elsewhere. */
bool rf_dismiss(struct node *node, const struct raft *raft, node_id sender) {
    if (!rf_params(node)->forwards || raft->role != RF_LEADER ||
        rf_is_peer(raft, (uint32_t)node_peer_index(node, sender))) {
        return false;
    }
    rf_send(node, raft, sender, (struct outgoing){.type = RF_DISMISS, .encoded_bytes = RF_HEADER_BYTES});
    return true;
}

void rf_end_dismissal(struct raft *raft) {
    raft->products->is_dismissed = false;
}

void rf_on_dismiss(struct node *node, struct raft *raft, const struct message *message) {
    (void)node;
    (void)message;
    raft->products->is_dismissed = raft->role != RF_LEADER;
}
