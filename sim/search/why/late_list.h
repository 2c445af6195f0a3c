/* Lists the messages that reach the nodes of a run late. Only for late_messages.c. */
#ifndef SIM_SEARCH_WHY_LATE_LIST_H
#define SIM_SEARCH_WHY_LATE_LIST_H

#include "sim/search/why/late_messages.h"

struct late_message {
    node_id from, to;
    char type[LATE_NAME_BYTES];
    sim_time sent, arrived, handled;
    enum lateness lateness;
};

struct late_list {
    struct late_message *items; /* in the order in which they were handled; free() them */
    uint32_t count;
};

/* Executes at most `most` events of a run that has not begun, up to the end of its scenario. Afterwards, the run can
 * only be freed. */
struct late_list late_list_of(struct run *run, uint64_t most);

#endif
