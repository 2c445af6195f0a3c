/* Steps that find more in visits than their spans say, and what these steps share. For this folder only. */
#ifndef SIM_STUDY_LEARN_PARTS_H
#define SIM_STUDY_LEARN_PARTS_H

#include "sim/study/learn/visits.h"

/* Appends a visit, and returns its index. Pointers to visits are not valid afterwards. */
uint32_t visits_append(struct visits *visits, struct visit visit);

/* The word for a part of a service: "store-lock". */
uint32_t visits_name_part(struct visits *visits, uint32_t service, const char *part);

/* Puts a new visit of `service` between a visit and its caller, and returns it. It takes no time of its own. */
uint32_t visits_put_before(struct visits *visits, uint32_t visit, uint32_t service, enum visit_part part);

/* Before the calls of a visit are related to each other: moves what visits do under a lock to visits of its own
 * (locks.c). Callers must come before the visits that they call. */
void visits_find_locks(struct visits *visits);

/* After that: fills in `connecting` (connections.c). */
void visits_find_connecting(struct visits *visits);

#endif
