#include "models/consensus/ballot.h"

#include "models/consensus/fields.h"

#include <assert.h>

struct ballot_record { /* Raft figure 2, persistent state */
    uint64_t term;
    uint64_t voted_for;
};

const struct model_field ballot_fields[] = {
    TERM_FIELD(struct ballot_record, term),
    FIELD_AS(struct ballot_record, voted_for, .form = FORM_NODE),
    {0},
};

void ballot_begin(struct ballot *ballot, uint32_t record) {
    *ballot = (struct ballot){.voted_for = NODE_NONE, .record = record};
}

void ballot_enter(struct node *node, struct ballot *ballot, uint64_t term, node_id voted_for) {
    /* Raft 5.1: terms only grow; 5.2: a vote lasts for its whole term. */
    assert(term > ballot->term || (term == ballot->term && ballot->voted_for == NODE_NONE));
    struct ballot_record record = {.term = term, .voted_for = voted_for};
    ballot->term = term;
    ballot->voted_for = voted_for;
    ballot->ticket = node_record_put(node, ballot->record, &record, sizeof record);
    node_probe(node, PROBE_PROMISE, 0, term, voted_for);
}

/* A log entry or a snapshot may survive a crash although the term that was written before it does not. In that case the
 * node has sent nothing in that term. */
void ballot_recover(struct node *node, struct ballot *ballot, uint64_t last_term) {
    size_t bytes = 0;
    const struct ballot_record *record = node_record_get(node, ballot->record, &bytes);
    if (record != NULL && bytes == sizeof *record) {
        ballot->term = record->term;
        ballot->voted_for = (node_id)record->voted_for;
    }
    if (last_term > ballot->term) {
        ballot_enter(node, ballot, last_term, NODE_NONE);
    }
    /* Raft figure 2: no entry is from a later term than the current one. */
    assert(ballot->term >= last_term);
    node_probe(node, PROBE_PROMISE, 0, ballot->term, ballot->voted_for);
}

void ballot_stand(struct node *node, struct ballot *ballot) {
    ballot->granted = 0;
    ballot_enter(node, ballot, ballot->term + 1, node_self(node));
}

/* Raft 5.2: one vote per term, for the first candidate that asks. If that candidate asks again, it gets the vote
 * again. */
bool ballot_grant(struct node *node, struct ballot *ballot, node_id candidate, uint64_t term) {
    bool is_free = ballot->voted_for == NODE_NONE;
    if (term != ballot->term || (!is_free && ballot->voted_for != candidate)) {
        return false;
    }
    if (is_free) {
        ballot_enter(node, ballot, term, candidate);
        node_probe(node, PROBE_VOTE, candidate, term, 0);
    }
    return true;
}

bool ballot_is_up_to_date(uint64_t last_term, uint64_t last_index, uint64_t own_last_term, uint64_t own_last_index) {
    return last_term > own_last_term || (last_term == own_last_term && last_index >= own_last_index);
}

uint64_t ballot_after(const struct node *node, uint64_t ballot) {
    uint64_t nodes = node_count(node), own = ballot / nodes * nodes + node_index(node) + 1;
    uint64_t next = own > ballot ? own : own + nodes;
    assert(next > ballot && next - ballot <= nodes); /* it is higher, and skips none of this node's ballots */
    return next;
}

sim_time ballot_lease(sim_time timeout, int64_t drift_ppm) {
    const int64_t million = 1000000;
    return timeout * (million - drift_ppm) / (million + drift_ppm);
}

/* ---- Majorities ---- */

uint64_t ballot_first_nodes(uint64_t count) {
    return count >= 64 ? UINT64_MAX : (UINT64_C(1) << count) - 1;
}

bool ballot_has_majority(uint64_t nodes, uint64_t voters) {
    return __builtin_popcountll(nodes & voters) > __builtin_popcountll(voters) / 2;
}

uint64_t ballot_majority_value(uint64_t *values, uint32_t count) {
    for (uint32_t i = 1; i < count; i++) { /* descending */
        uint64_t value = values[i];
        uint32_t at = i;
        for (; at > 0 && values[at - 1] < value; at--) {
            values[at] = values[at - 1];
        }
        values[at] = value;
    }
    return values[count / 2];
}
