/* The cost of a database under the state machine, with save_every (etcd 3.4, mvcc/backend; bbolt 1.3, tx.go).
 *
 * A commit syncs the changed pages, and then the page that points to them. It holds the locks that applying and
 * reading need (commit in batch_tx.go). Only that time is modelled: a node still recovers from its snapshot and its
 * log. */
#include "models/raft/products/internal.h"

#include "models/raft/reads/reads.h"

#include <assert.h>

enum { SYNCS_OF_COMMIT = 2 };

disk_ticket rf_ask_for_sync(struct node *node, const struct raft *raft) {
    return node_page_put(node, 0, &raft->applied_index, sizeof raft->applied_index);
}

bool rf_is_saving(const struct raft *raft) {
    return raft->products->database.syncs > 0;
}

bool rf_has_synced_save(const struct node *node, const struct raft *raft) {
    return node_disk_done(node, raft->products->database.ticket);
}

/* etcd's timer starts again after each commit, and also runs while there is nothing to commit. */
void rf_plan_save(struct node *node, const struct raft *raft) {
    sim_time every = rf_params(node)->save_every;
    if (every > 0 && !node_is_armed(node, RF_TIMER_SAVE)) {
        node_arm_periodic(node, RF_TIMER_SAVE,
                          every - (node_monotonic(node) - raft->products->database.saved_at) % every);
    }
}

void rf_begin_save(struct node *node, struct raft *raft) {
    struct rf_database *database = &raft->products->database;
    if (raft->role != RF_HALTED && database->syncs == 0) {
        database->syncs = SYNCS_OF_COMMIT;
        database->ticket = rf_ask_for_sync(node, raft);
    }
}

void rf_save_progress(struct node *node, struct raft *raft) {
    struct rf_database *database = &raft->products->database;
    if (database->syncs == 0 || raft->role == RF_HALTED || !node_disk_done(node, database->ticket)) {
        return;
    }
    if (--database->syncs > 0) {
        database->ticket = rf_ask_for_sync(node, raft);
        return;
    }
    database->saved_at = node_monotonic(node);
    rf_admit_reads(node, raft);
    rf_resume_applying(node, raft);
}

void rf_lock_out(struct node *node, struct raft *raft, const struct request *read) {
    struct rf_database *database = &raft->products->database;
    if (database->locked_out.count >= RF_MOST_WAITING) {
        node_reply(node, read, (struct reply){.status = REPLY_FAIL});
    } else {
        node_wait_ends(node, read, NULL);
        rf_queue_push(node, &database->locked_out, (struct rf_waiter){.request = *read});
    }
}

void rf_admit_reads(struct node *node, struct raft *raft) {
    struct rf_database *database = &raft->products->database;
    assert(database->syncs == 0 || raft->role == RF_HALTED);
    const struct rf_waiter *waiter;
    while ((waiter = rf_queue_front(&database->locked_out))) {
        if (raft->role == RF_HALTED) {
            rf_redirect(node, raft, &waiter->request);
        } else {
            node_wait_ends(node, &waiter->request, "a commit of the database");
            rf_answer_read(node, raft, &waiter->request);
        }
        fifo_drop(&database->locked_out, 1);
    }
}
