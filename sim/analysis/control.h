/* The control run is the same run without its faults. What a fault did is measured against it. It is only measured: no
 * check and no expectation is judged. sim/evaluate/control_run.c makes it. */
#ifndef SIM_ANALYSIS_CONTROL_H
#define SIM_ANALYSIS_CONTROL_H

#include "sim/analysis/load/backlog.h"
#include "sim/machine/inspect/limit_hits.h"

/* The limits that a run has hit. The items belong to the run, or to the struct control. */
struct hit_list {
    const struct limit_hits *items;
    uint32_t count;
    sim_time grain;
};
void hit_list_watch(struct run *run); /* before the run begins */
struct hit_list hit_list_of(const struct run *run);

/* What is kept of a control run, besides its part of the table of service. */
struct control {
    struct backlogs *backlogs; /* nullptr: there was no control run */
    struct backlog_growth growth;
    struct hit_list hits;
    double cost;
};
/* `run` has ended, and `backlogs` have watched it. They become the result's. */
struct control control_of_run(const struct run *run, struct backlogs *backlogs);
void control_carry(struct control *control, const struct run *run,
                   struct parcel *parcel); /* to a copy of the process */
void control_free(struct control *control);

/* Why a run with faults has no control run. */
enum control_obstacle {
    CONTROL_NO_OBSTACLE,
    CONTROL_HAS_PROGRAMS,
    CONTROL_TOO_LARGE, /* and its verdict does not depend on one */
    CONTROL_NO_MEMORY,
    CONTROL_INTERRUPTED
};

struct backlog_trouble {
    struct backlog_growth growth; /* if it is in one of the two runs, or was worked off */
    bool is_in_run, is_in_control;
    bool is_unsure; /* it may only wander, or fill up */
};
/* `own` have watched the run, and found `growth`. It has the control run's backlog if it has at least half of it. It
 * has one of its own only if that is clearly longer than there. A backlog that would settle is no trouble. */
struct backlog_trouble control_compare_backlogs(const struct control *control, const struct run *run,
                                                const struct backlogs *own, struct backlog_growth growth);

#endif
