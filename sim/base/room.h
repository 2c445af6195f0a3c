/* The memory that one run may take. */
#ifndef SIM_BASE_ROOM_H
#define SIM_BASE_ROOM_H

#include "sim/base/range.h"

#include <stddef.h>
#include <stdint.h>

#define ROOM_FOR_STATE (UINT64_C(16) << 30)
#define ROOM_FOR_RECORDS (UINT64_C(64) << 30)

/* The addresses to reserve for the state and the inputs of a run. A web page has fewer (web/range.h). */
size_t room_for_state(void);

static inline size_t room_for_run(void) {
    return room_for_state() + range_affordable(ROOM_FOR_RECORDS);
}

#endif
