/* Outcomes of the messages that services published to topics that services consume. They are read from the journal. */
#ifndef SIM_EXT_SERVICES_MEASURE_PUBLISHED_H
#define SIM_EXT_SERVICES_MEASURE_PUBLISHED_H

#include "sim/ext/services/design/journal.h"

/* The outcome of one message for one consuming service, or for all of them if they compete. */
struct published_fate {
    uint32_t change;       /* its index in the journal, plus 1 */
    uint32_t group;        /* as the topic's system knows it */
    uint32_t handled, cut; /* how often a handler succeeded, and how often a crash interrupted one */
    sim_time at;           /* when a handler first succeeded */
    bool is_running;       /* a handler works on it at the end of the run */
    bool is_late;          /* set by published_mark_late */
};

struct published {
    struct published_fate *fates; /* free() it */
    uint32_t count, capacity;
};

bool published_is_handled_by(const struct task_record *task); /* it is a consumer's task, and has succeeded */
/* The messages that were accepted. `journal` may be NULL. */
struct published published_trace(const struct journal *journal);
/* Marks those that were handled after a newer one from the same node, for the same key. */
void published_mark_late(const struct journal *journal, struct published *published);
/* The topic's system. */
uint32_t published_system(const struct journal *journal, const struct published_fate *fate);
/* Whether the system still has the message for the group. `*is_known` is false if a node cannot tell. */
bool published_is_held(const struct journal *journal, const struct published_fate *fate, bool *is_known);

uint32_t published_repeats(const struct journal *journal); /* messages that ran again after a success or a crash */

#endif
