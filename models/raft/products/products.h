/* What only a product does: etcd, or Consul. The protocol calls these functions.
 *
 * Each part has a parameter, which is off by default. Its functions then do nothing, and return false or 0. So a reader
 * of the protocol can pass over their calls. Differences of a line or two, such as polls_leader and prompt_reads, stand
 * beside the rule that they change. */
#ifndef MODELS_RAFT_PRODUCTS_PRODUCTS_H
#define MODELS_RAFT_PRODUCTS_PRODUCTS_H

#include "models/raft/log.h"

/* ---- products.c ---- */
void rf_products_begin(struct node *node, struct raft *raft);
void rf_products_go_on(struct node *node, struct raft *raft);                  /* called after each event */
bool rf_products_fit_digest(const struct node *node, const struct raft *raft); /* false: it would miss their state */
/* Only with `forwards`. False if this node leads, and has to serve the request in the usual way. */
bool rf_take_request(struct node *node, struct raft *raft, const struct request *request, bool passes_log);
uint32_t rf_held_requests(const struct raft *raft);

/* ---- propose.c, read_loop.c: with `forwards`, any member takes requests ---- */
/* Lets the client of a former leader wait on for its entry. False if it cannot. */
bool rf_await_entry(struct node *node, struct raft *raft, const struct request *request);
bool rf_has_proposals(const struct raft *raft);
void rf_answer_proposals(struct node *node, struct raft *raft, const struct rf_entry *entry, struct reply reply);
void rf_give_up_proposals(struct node *node, struct raft *raft, sim_time due_by);
void rf_on_propose(struct node *node, struct raft *raft, const struct message *message);
bool rf_dismiss(struct node *node, const struct raft *raft, node_id sender); /* true: it has told a removed node so */
void rf_on_dismiss(struct node *node, struct raft *raft, const struct message *message);
void rf_end_dismissal(struct raft *raft); /* called when this node leads, or hears from a leader */
void rf_take_read_index(struct node *node, struct raft *raft, uint64_t question, uint64_t index);
void rf_read_timeout(struct node *node, struct raft *raft);

/* ---- turn.c: with heartbeats_wait, a node does nothing while it syncs its log ---- */
bool rf_is_in_turn(const struct node *node, const struct raft *raft);
/* The sync that an append of these entries waits for, and that any other message waits for; 0: none. */
disk_ticket rf_append_ticket(const struct node *node, struct raft *raft, uint64_t prev_index, uint64_t count);
disk_ticket rf_turn_ticket(const struct node *node, const struct raft *raft);
/* Only with heartbeats_wait. Returns the last entry that may be applied. */
uint64_t rf_hand_on_entries(const struct node *node, struct raft *raft);

/* ---- database.c: with save_every, a node neither applies nor reads while its database commits ---- */
bool rf_is_saving(const struct raft *raft);
bool rf_has_synced_save(const struct node *node, const struct raft *raft); /* for assertions; true without a database */
void rf_plan_save(struct node *node, const struct raft *raft);             /* called after an entry is applied */
void rf_begin_save(struct node *node, struct raft *raft);
void rf_save_progress(struct node *node, struct raft *raft);
void rf_lock_out(struct node *node, struct raft *raft, const struct request *read); /* until the commit ends */
void rf_admit_reads(struct node *node, struct raft *raft); /* called then, or when the node halts */

/* ---- probes.c: with eager_probes ---- */
struct rf_peer;
bool rf_probes_with_entries(const struct node *node, const struct raft *raft, const struct rf_peer *peer);
void rf_send_probe(struct node *node, struct raft *raft, uint32_t to);
void rf_on_closed(struct node *node, void *state, node_id from);

/* ---- timers.c: with fast_forward, and with announce_after ---- */
void rf_fast_forward(struct node *node); /* after a restart: arms a shorter election timeout */
void rf_plan_announcement(struct node *node, const struct raft *raft);

/* ---- successor.c: with oldest_succeeds ---- */
void rf_note_connection(const struct node *node, struct raft *raft, uint32_t peer); /* before RF_MARK_HEARD is raised */
node_id rf_oldest_voter(struct node *node, const struct raft *raft); /* only then; NODE_NONE: no voter replies */

/* ---- reconfig.c: only with strict_reconfig ---- */
bool rf_is_too_risky(const struct node *node, const struct raft *raft, enum admin_kind kind, uint64_t targets);

#endif
