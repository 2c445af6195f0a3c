/* The system calls of a real program for which a fault can wait. Processes count them, and faults ask for them. */
#ifndef SIM_BASE_CALL_POINT_H
#define SIM_BASE_CALL_POINT_H

#include <stdint.h>

enum call_kind { CALL_SYNC, CALL_RENAME, CALL_SEND, CALL_WRITE, CALL_KIND_COUNT };
enum call_side { CALL_BEFORE, CALL_AFTER, CALL_SIDE_COUNT };

struct call_counts {
    uint64_t points[CALL_KIND_COUNT][CALL_SIDE_COUNT];
    uint64_t all;    /* calls of any kind at which the program has stopped: a measure of what it costs to run */
    uint64_t failed; /* writes and syncs that a fault has failed with EIO */
};

/* The program halts when it has reached a point this often. 0: no fault waits for that point. */
struct call_halts {
    uint32_t points[CALL_KIND_COUNT][CALL_SIDE_COUNT];
};

#endif
