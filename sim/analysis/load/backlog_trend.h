/* Whether a backlog that has grown in a run would grow without end. A busy queue wanders, and a slow service takes long
 * to fill up. So the scenario runs again with a load that lasts four times as long, and again if that does not tell.
 * Work that a system cannot do has to pile up in such a run, or to be shed. */
#ifndef SIM_ANALYSIS_LOAD_BACKLOG_TREND_H
#define SIM_ANALYSIS_LOAD_BACKLOG_TREND_H

#include "sim/analysis/load/backlog.h"

enum backlog_trend {
    BACKLOG_SETTLES,
    BACKLOG_GROWS,
    BACKLOG_UNKNOWN /* the growth is not clear, and a longer run would cost too much */
};

/* The answer of RERUN_LONGER_LOAD, whose context is the struct backlog_growth in question. */
struct backlog_sighting {
    struct backlog_growth growth;
    double level; /* at the end, of the backlog in question */
    uint64_t events;
};

/* `backlogs` have found `growth` in the finished run, or in its control run, which has no faults. */
enum backlog_trend backlog_trend_find(const struct run *run, bool is_of_control, const struct backlogs *backlogs,
                                      const struct backlog_growth *growth);

#endif
