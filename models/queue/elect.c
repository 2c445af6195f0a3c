/* Terms, votes and roles (Raft 5.2 and 5.4.1). A node without mirrors is its own leader, and needs no votes. */
#include "models/queue/queue.h"

#include <assert.h>

static void publish_role(struct node *node, struct mq_node *mq) {
    static const enum node_role shown[] = {[MQ_FOLLOWER] = ROLE_FOLLOWER,
                                           [MQ_CANDIDATE] = ROLE_CANDIDATE,
                                           [MQ_LEADER] = ROLE_LEADER,
                                           [MQ_HALTED] = ROLE_NONE};
    if (shown[mq->role] != mq->published_role || mq->ballot.term != mq->published_term) {
        mq->published_role = shown[mq->role];
        mq->published_term = mq->ballot.term;
        node_probe(node, PROBE_ROLE, mq->published_role, mq->ballot.term, 0);
    }
}

static void arm_election_after(struct node *node, sim_time delay) {
    const sim_time *timeout = mq_params(node)->election_timeout;
    node_arm(node, MQ_TIMER_ELECTION, delay + node_draw(node, MQ_STREAM_ELECTION, timeout[0], timeout[1]));
}

void mq_arm_election(struct node *node) {
    arm_election_after(node, 0);
}

/* Ra's failure detector reports a node at its first look after a silence of 1.5 heartbeats (aten_detect.erl). */
void mq_watch_leader(struct node *node, const struct mq_node *mq) {
    sim_time every = mq_params(node)->detect_every, silence = mq_params(node)->heartbeat * 3 / 2;
    arm_election_after(node, every > 0 ? silence + every - (mq->heard_at + silence + mq->detector_phase) % every : 0);
}

/* ---- Roles ---- */

static void stop_leading(struct node *node, struct mq_node *mq) {
    node_cancel(node, MQ_TIMER_HEARTBEAT);
    node_cancel(node, MQ_TIMER_DUE);
    node_cancel(node, MQ_TIMER_MEASURE);
    mq_release_clients(node, mq);
}

void mq_become_follower(struct node *node, struct mq_node *mq, uint64_t term, node_id leader) {
    assert(term >= mq->ballot.term); /* Raft 5.1: messages of older terms depose nobody */
    assert(mq->role != MQ_HALTED);
    bool has_led = mq->role == MQ_LEADER;
    if (term > mq->ballot.term) {
        ballot_enter(node, &mq->ballot, term, NODE_NONE);
    }
    mq->role = MQ_FOLLOWER;
    mq->leader = leader;
    mq->is_trying = false;
    publish_role(node, mq);
    if (has_led) {
        stop_leading(node, mq);
    }
    mq_arm_election(node);
}

void mq_become_halted(struct node *node, struct mq_node *mq) {
    bool has_led = mq->role == MQ_LEADER;
    mq->role = MQ_HALTED;
    mq->leader = NODE_NONE;
    publish_role(node, mq);
    if (has_led) {
        stop_leading(node, mq);
    }
    node_cancel(node, MQ_TIMER_ELECTION);
}

static void become_leader(struct node *node, struct mq_node *mq) {
    /* Raft 5.2: a majority has voted for it, and its own vote counts only when it is durable. */
    assert(mq->is_alone ||
           (mq->role == MQ_CANDIDATE && 2 * (uint32_t)__builtin_popcountll(mq->ballot.granted) > mq->peer_count));
    assert((mq->ballot.granted >> mq->self & 1) == 0 || node_disk_done(node, mq->ballot.ticket));
    assert(mq->waiters.count == 0 && mq->sender_count == 0); /* other entries may be at their indices by now */
    const struct mq_entry *last = mq_entry_at(mq, mq_last(mq));
    sim_time heartbeat = mq_params(node)->heartbeat;
    mq->role = MQ_LEADER;
    mq->leader = node_self(node);
    mq->led_since = node_monotonic(node);
    mq->time_before = last != NULL ? last->time : mq->broker.time;
    mq->due_at = SIM_NEVER;
    for (uint32_t i = 0; i < mq->peer_count; i++) {
        mq->peers[i] = (struct mq_peer){.next = mq_last(mq) + 1, .heard_at = mq->led_since, .patience = 2 * heartbeat};
    }
    publish_role(node, mq);
    node_cancel(node, MQ_TIMER_ELECTION);
    mq_propose(node, mq, &(struct mq_entry){.kind = MQ_BEGIN}); /* Raft 5.4.2: this entry commits the earlier ones */
    node_arm_periodic(node, MQ_TIMER_HEARTBEAT, heartbeat);
    node_arm(node, MQ_TIMER_MEASURE, 0);
}

/* Terms are assigned by node number, so that no two of these leaders share one. */
void mq_lead_alone(struct node *node, struct mq_node *mq) {
    uint64_t count = node_count(node);
    uint64_t term = (mq->ballot.term / count + 1) * count + node_index(node);
    ballot_enter(node, &mq->ballot, term, node_self(node));
    become_leader(node, mq);
}

/* ---- Asking ---- */

static void ask_all(struct node *node, struct mq_node *mq, uint64_t term) {
    /* Raft figure 2: the request waits for the candidate's own vote. */
    assert(mq->is_trying || (mq->ballot.voted_for == node_self(node) && mq->ballot.ticket == node_disk_last(node)));
    struct mq_vote vote = {
        .term = term, .last = mq_last(mq), .last_term = mq_term_at(mq, mq_last(mq)), .is_trial = mq->is_trying};
    for (uint32_t i = 0; i < mq->peer_count; i++) {
        if (i != mq->self) {
            mq_send(node, mq, node_peer(node, i), MQ_VOTE, &vote, sizeof vote, 2);
        }
    }
    mq_arm_election(node);
}

static void stand(struct node *node, struct mq_node *mq) {
    /* Ongaro's dissertation, 9.6: a node raises its term only when a majority would elect it. */
    assert(mq->role == MQ_FOLLOWER && 2 * (uint32_t)__builtin_popcountll(mq->ballot.granted) > mq->peer_count);
    ballot_stand(node, &mq->ballot);
    mq->role = MQ_CANDIDATE;
    mq->is_trying = false;
    publish_role(node, mq);
    node_probe(node, PROBE_VOTE, mq->ballot.voted_for, mq->ballot.term, 0);
    ask_all(node, mq, mq->ballot.term);
}

static void count_vote(struct node *node, struct mq_node *mq, size_t voter) {
    if (!mq->is_trying) {
        node_probe(node, PROBE_COUNT_VOTE, 0, mq->ballot.term, node_peer(node, voter));
    }
    mq->ballot.granted |= UINT64_C(1) << voter;
    if (ballot_has_majority(mq->ballot.granted, ballot_first_nodes(mq->peer_count))) {
        (mq->is_trying ? stand : become_leader)(node, mq);
    }
}

/* A follower first asks whether it would be elected, and changes its term only if so (Ongaro's dissertation, 9.6). So
 * it cannot depose a leader that the others still hear from. */
void mq_election_timeout(struct node *node, struct mq_node *mq) {
    assert(mq->role == MQ_FOLLOWER || mq->role == MQ_CANDIDATE);
    if (mq->leader != NODE_NONE || mq->is_trying || mq->role == MQ_CANDIDATE) {
        node_hit_limit(node, "election_timeout", mq->leader != NODE_NONE ? "a heartbeat of the leader" : "an election",
                       mq_params(node)->election_timeout[0], 0, mq->leader);
    }
    mq->role = MQ_FOLLOWER;
    mq->leader = NODE_NONE;
    mq->is_trying = true;
    mq->ballot.granted = 0;
    publish_role(node, mq);
    ask_all(node, mq, mq->ballot.term + 1);
    count_vote(node, mq, mq->self);
}

void mq_count_own_vote(struct node *node, struct mq_node *mq) {
    if (mq->role == MQ_CANDIDATE && (mq->ballot.granted >> mq->self & 1) == 0 &&
        node_disk_done(node, mq->ballot.ticket)) {
        count_vote(node, mq, mq->self);
    }
}

/* ---- Answering ---- */

static bool hears_leader(const struct node *node, const struct mq_node *mq) {
    sim_time silence = node_monotonic(node) - mq->heard_at;
    return mq->role == MQ_LEADER || (mq->leader != NODE_NONE && silence < mq_params(node)->election_timeout[0]);
}

static bool grant(struct node *node, struct mq_node *mq, node_id candidate, const struct mq_vote *asked) {
    uint64_t last = mq_last(mq);
    if (!ballot_is_up_to_date(asked->last_term, asked->last, mq_term_at(mq, last), last)) {
        return false;
    }
    if (asked->is_trial) {
        return asked->term > mq->ballot.term && !hears_leader(node, mq);
    }
    if (!ballot_grant(node, &mq->ballot, candidate, asked->term)) {
        return false;
    }
    mq_arm_election(node);
    return true;
}

void mq_on_vote(struct node *node, struct mq_node *mq, const struct message *message) {
    const struct mq_vote *asked = message->body;
    if (asked->term > mq->ballot.term && !asked->is_trial) {
        mq_become_follower(node, mq, asked->term, NODE_NONE);
    }
    node_id former = mq->ballot.voted_for;
    disk_ticket before = node_disk_last(node);
    struct mq_voted voted = {.is_granted = grant(node, mq, message->from, asked), .is_trial = asked->is_trial};
    voted.term = voted.is_granted ? asked->term : mq->ballot.term;
    /* Raft 5.2: a vote that is granted is the node's one vote in that term, and is written before the reply. */
    assert(!voted.is_granted || voted.is_trial ||
           (mq->ballot.term == asked->term && mq->ballot.voted_for == message->from));
    assert(mq->ballot.voted_for == former || mq->ballot.ticket > before);
    assert(!voted.is_trial || mq->ballot.voted_for == former); /* a pre-vote promises nothing */
    mq_send(node, mq, message->from, MQ_VOTED, &voted, sizeof voted, 1);
}

void mq_on_voted(struct node *node, struct mq_node *mq, const struct message *message) {
    const struct mq_voted *voted = message->body;
    bool is_wanted = voted->is_trial ? mq->is_trying && voted->term == mq->ballot.term + 1
                                     : mq->role == MQ_CANDIDATE && voted->term == mq->ballot.term;
    if (voted->is_granted && is_wanted) {
        count_vote(node, mq, node_peer_index(node, message->from));
    } else if (!voted->is_granted && voted->term > mq->ballot.term) {
        mq_become_follower(node, mq, voted->term, NODE_NONE);
    }
}
