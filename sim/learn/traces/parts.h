/* Steps that infer what the spans do not state about visits, and their shared helpers. For this folder only. */
#ifndef SIM_LEARN_TRACES_PARTS_H
#define SIM_LEARN_TRACES_PARTS_H

#include "sim/learn/traces/visits.h"

/* Appends a visit, and returns its index. Pointers to visits are not valid afterwards. */
uint32_t visits_append(struct visits *visits, struct visit visit);

/* The word for a part of a service: "store-lock". */
uint32_t visits_name_part(struct visits *visits, uint32_t service, const char *part);

/* Puts a new visit of `service` between a visit and its caller, and returns it. It takes no time of its own. */
uint32_t visits_put_before(struct visits *visits, uint32_t visit, uint32_t service, enum visit_part part);

/* Returns the disk visit to which this span of `reader` belongs. The visit is new, unless the last span was the wait
 * for this read (disks.c). */
uint32_t visits_add_read(struct visits *visits, uint32_t reader, const struct seen_span *span);

/* A cold cache causes a burst of waits, which the disk of a learned scenario would not have. So waits in a burst count
 * as fixed times. */
void visits_keep_disk_bursts(struct visits *visits);

/* Moves work done under a lock into separate visits (locks.c). Call it before the calls of a visit are related to each
 * other. Callers must come before the visits that they call. */
void visits_find_locks(struct visits *visits);

/* Call these after the calls are related. They fill in `connecting` (connections.c), and group parallel calls where
 * necessary (rounds.c). */
void visits_find_connecting(struct visits *visits);
void visits_find_rounds(struct visits *visits);

#endif
