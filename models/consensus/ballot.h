/* Shared by models with Raft-style elections: a node's durable term and vote, a candidate's votes, and majorities. A
 * set of nodes is a bit mask, in the order of node_peer.
 *
 * Section numbers refer to Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014). */
#ifndef MODELS_CONSENSUS_BALLOT_H
#define MODELS_CONSENSUS_BALLOT_H

#include "sim/spacelike.h"

struct ballot {
    uint64_t term;
    node_id voted_for;  /* vote in this term, or NODE_NONE */
    disk_ticket ticket; /* ticket of the newest write of term and vote */
    uint32_t record;    /* name of the disk record with term and vote */
    uint64_t granted;   /* nodes that granted a vote, or a pre-vote */
};

void ballot_begin(struct ballot *ballot, uint32_t record); /* term 0, no vote, nothing written */
/* Reads term and vote from the disk; `last_term` is the term of the log's last entry. */
void ballot_recover(struct node *node, struct ballot *ballot, uint64_t last_term);
/* Enters a term, with a vote for `voted_for` or none. */
void ballot_enter(struct node *node, struct ballot *ballot, uint64_t term, node_id voted_for);
void ballot_stand(struct node *node, struct ballot *ballot); /* begins the next term, with a vote for the node itself */
/* Grants this term's vote to the candidate if possible. The caller checks that the candidate's log is up to date. */
bool ballot_grant(struct node *node, struct ballot *ballot, node_id candidate, uint64_t term);

/* Raft 5.4.1: whether a log that ends with this term and index has everything that the other one may have committed. */
bool ballot_is_up_to_date(uint64_t last_term, uint64_t last_index, uint64_t own_last_term, uint64_t own_last_index);

/* This node's next ballot after `ballot`. Node i of n has the ballots i + 1, i + 1 + n, i + 1 + 2n and so on, so that
 * no two nodes share a ballot. */
uint64_t ballot_after(const struct node *node, uint64_t ballot);

/* How long a leader may rely on a reply. The voter promises to vote for no other node for `timeout`, measured on its
 * own clock from the arrival of the message. The leader counts from when it sent the message. If neither clock's
 * rate is off by more than `drift_ppm`, the lease ends first. */
sim_time ballot_lease(sim_time timeout, int64_t drift_ppm);

uint64_t ballot_first_nodes(uint64_t count); /* the first `count` nodes, as a set */
bool ballot_has_majority(uint64_t nodes, uint64_t voters);
/* Returns the highest value that a majority of the `count` values has reached. Sorts `values`. */
uint64_t ballot_majority_value(uint64_t *values, uint32_t count);

#endif
