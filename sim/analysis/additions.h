/* What extensions add to the account: the backlogs and losses of the tables in a scenario's outline of its services.
 * See sim/base/extensions.h. */
#ifndef SIM_ANALYSIS_ADDITIONS_H
#define SIM_ANALYSIS_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/run/run.h"

typedef void message_visitor(void *context, uint32_t table, struct interval waited, bool is_dropped);

struct account_addition {
    /* What the slowest consumer of a table has yet to finish now; 0 for a topic. */
    double (*table_level)(const struct run *run, uint32_t table);
    /* After the run: the messages of topics. One that still waits does so until SIM_NEVER. */
    void (*each_message)(const struct run *run, message_visitor *visit, void *context);
    /* Whether the system holds only copies, which readers fetch elsewhere if they are missing. */
    bool (*is_cache)(const struct run *run, uint32_t system);
    /* The acknowledged changes that a table lacks; 0 for a topic and for a cache. */
    double (*count_lost_changes)(const struct run *run, uint32_t table);
};
extern const struct account_addition *const account_additions[];

#endif
