/* Parts of a workload that stay stuck while others continue. A part is a kind of operation, a key, a client (which
 * represents the node that it uses), or a kind of operation on one key. */
#ifndef SIM_CHECK_PROGRESS_PROGRESS_PART_H
#define SIM_CHECK_PROGRESS_PROGRESS_PART_H

#include "sim/load/history.h"

enum progress_part_kind { PART_OPERATION, PART_KEY, PART_CLIENT, PART_OPERATION_ON_KEY, PART_KIND_COUNT };

struct progress_part {
    enum progress_part_kind kind;
    uint64_t name;                 /* enum operation_kind, key or client */
    enum operation_kind operation; /* kind of operation on that key; for PART_OPERATION_ON_KEY */
    uint64_t asked;                /* operations that had time to succeed after the last fault; none did */
};

/* Finds a part of the workload that was served before the last fault ended at `since`, and never again, though clients
 * sent requests for it until `until`. Its failures must be too many to be a coincidence, given its earlier failure
 * rate. */
bool progress_find_stuck(const struct history *history, uint16_t workload, sim_time since, sim_time until,
                         struct progress_part *stuck);

#endif
