/* What a run shows about the causes of a period's figures. A sentence of the table names a cause only with this
 * evidence. */
#ifndef SIM_ANALYSIS_SERVICE_CAUSES_H
#define SIM_ANALYSIS_SERVICE_CAUSES_H

#include "sim/analysis/service/periods.h"
#include "sim/run/run.h"
#include "sim/run/setting.h"

struct period_causes {
    bool loses_all_copies;  /* all nodes of a store lose their data at once */
    bool loses_a_quorum;    /* as many do as a write waits for, so some writes may have no copy left */
    bool is_short_failover; /* the leader is out for little longer than an election takes, and a quorum remains */
    /* A bit for each region whose slow requests mostly come from other nodes, because a fault hits the nearest one. */
    uint32_t detours;
};

/* `time` is that of the period's faults. A streaming run shows no detours. */
struct period_causes causes_find(const struct run *run, const struct choice_setting *setting,
                                 const struct fault_periods *periods, uint32_t index, struct interval time);
void causes_pool(struct period_causes *pooled, const struct period_causes *one); /* what any run shows */

#endif
