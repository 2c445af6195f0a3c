/* The probes with which the checks ring-steps and changes-end judge a change of the ring. They change nothing. */
#ifndef MODELS_QUORUM_RING_PROBES_H
#define MODELS_QUORUM_RING_PROBES_H

#include "models/quorum/quorum.h"

void quorum_probe_view(struct node *node, const struct quorum *quorum); /* at boot, and at each step */
void quorum_probe_gift(struct node *node, const struct quorum_cell *cell, uint32_t heir);
void quorum_probe_purge(struct node *node, uint64_t key);

/* The targets `answers`, as bits, are not enough for the operation. */
void quorum_probe_wait(struct node *node, const struct quorum_operation *operation, enum quorum_purpose purpose,
                       uint32_t answers);

#endif
