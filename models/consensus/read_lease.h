/* Read leases, the holder's side. While its lease lasts, the holder has every committed entry in its log (grants.h).
 * It may not know yet that an entry is committed, so a read waits while the log has an unapplied write of its key. */
#ifndef MODELS_CONSENSUS_READ_LEASE_H
#define MODELS_CONSENSUS_READ_LEASE_H

#include "models/consensus/renewal.h"

struct read_lease { /* times are on the holder's clock */
    uint64_t term, floor;
    sim_time until;
    sim_time void_until; /* grants for renewals up to this time were revoked, or belong to an earlier boot */
    struct held_read *reads;
    uint32_t read_count, read_capacity;
    uint64_t served_until; /* every held read needs a later index */
};

/* How the model replies to a read: from its state, or with a redirect. */
typedef void read_handler(struct node *node, void *state, const struct request *read);

void read_lease_begin(const struct node *node, struct read_lease *lease);
void read_lease_take(const struct node *node, struct read_lease *lease, const struct grant *grant, int64_t drift_ppm);
/* Ends the lease, and confirms the revocation to the leader. */
void read_lease_give_up(struct node *node, struct read_lease *lease, const struct message *revocation,
                        uint32_t renewal_type);
bool read_lease_holds(const struct node *node, const struct read_lease *lease, uint64_t applied);

/* Whether an operation of the log, with these fields of its request, may change what the read returns. */
bool read_lease_conflicts(const struct node *node, const struct request *read, uint32_t kind, uint64_t key,
                          int64_t value);
/* Takes on a read under the lease, which needs the log up to `index`. True: the caller answers it now. False: it is
 * kept for read_lease_serve, and stays fresh even if the lease ends meanwhile. */
bool read_lease_admit(struct node *node, struct read_lease *lease, const struct request *read, uint64_t index,
                      uint64_t applied);
/* Answers the reads whose index is applied. */
void read_lease_serve(struct node *node, struct read_lease *lease, uint64_t applied, read_handler *answer, void *state);
/* Redirects the reads that have waited this long: after a change of leader, their entries may never be committed. */
void read_lease_redirect(struct node *node, struct read_lease *lease, sim_time waited, node_id leader);

#endif
