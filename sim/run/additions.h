/* What extensions record in a run, and what they know about it as data: such as the backlogs and losses of the tables
 * in a scenario's outline of its services. See sim/base/extensions.h. */
#ifndef SIM_RUN_ADDITIONS_H
#define SIM_RUN_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/run/run.h"

struct time_series;

typedef void message_visitor(void *context, uint32_t table, struct interval waited, bool is_dropped);

struct evidence_addition {
    /* Begins its own records. The run has its cluster and its load, but nothing has started. */
    void (*prepare)(struct run *run);
    /* What the slowest consumer of a table has yet to finish now; 0 for a topic. */
    double (*table_level)(const struct run *run, uint32_t table);
    /* After the run: the messages of topics. One that still waits does so until SIM_NEVER. */
    void (*each_message)(const struct run *run, message_visitor *visit, void *context);
    /* Whether the system holds only copies, which readers fetch elsewhere if they are missing. */
    bool (*is_cache)(const struct run *run, uint32_t system);
    /* The acknowledged changes that a table lacks; 0 for a topic and for a cache. */
    double (*count_lost_changes)(const struct run *run, uint32_t table);
    void (*add_to_time_series)(const struct run *run, struct time_series *series); /* the backlogs of consumers */
    bool (*has_worked)(const struct run *run, uint32_t system); /* by its own records; health checks are not work */
};
extern const struct evidence_addition *const evidence_additions[];

#endif
