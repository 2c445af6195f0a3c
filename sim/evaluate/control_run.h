/* The twin of a run is the same run without its faults. It is only measured: no check and no expectation is judged. */
#ifndef SIM_EVALUATE_CONTROL_RUN_H
#define SIM_EVALUATE_CONTROL_RUN_H

#include "sim/analysis/load/backlog.h"
#include "sim/analysis/service/table.h"
#include "sim/machine/inspect/limit_hits.h"

/* The limits that a run has hit. The items belong to the run, or to the twin. */
struct hit_list {
    const struct limit_hits *items;
    uint32_t count;
    sim_time grain;
};
void hit_list_watch(struct run *run); /* before the run begins */
struct hit_list hit_list_of(const struct run *run);

/* What the table does not have. */
struct twin {
    struct backlogs *backlogs; /* NULL: there is no twin */
    struct backlog_growth growth;
    struct hit_list hits;
    double cost;
};
double twin_cost_of(const struct run *run); /* of a million operations, in any measured run; 0: there are no prices */
void twin_free(struct twin *twin);

bool twin_is_needed(const struct run *run); /* it has faults and clients, and has not stopped early */
/* Why a concluded run is not repeated; NULL: it can be. A large run is repeated only if its twin `can_matter`. */
const char *twin_obstacle(const struct run *run, bool can_matter);

/* These give the twin's requests to the table. After an interruption, there is no twin. The first runs the twin from
 * the start. */
struct twin twin_repeat(const struct run *run, const struct choice_setting *setting, struct table_measuring *table);
/* The second makes a run the twin, before any fault has begun. It takes `backlogs` and `collector`, which
 * have watched the run. */
struct twin twin_continue(struct run *run, struct backlogs *backlogs, struct request_collector *collector,
                          struct table_measuring *table);
bool twin_is_small(const struct run *run, sim_time at); /* at this time of the run, it seems sure to get a twin */
/* To another process, which has the same run. */
void twin_carry(struct twin *twin, const struct run *run, struct parcel *parcel);

struct backlog_trouble {
    struct phrase words; /* which backlog grows, and how fast; "": none */
    bool is_in_run, is_in_twin;
    bool is_unsure; /* it may only wander, or fill up */
};
/* `own` have watched the run, and found `growth`. It has the twin's backlog if it has at least half of it. It has one
 * of its own only if that is clearly longer than in the twin. A backlog that would settle is no trouble. */
struct backlog_trouble twin_compare_backlogs(const struct twin *twin, const struct run *run, const struct backlogs *own,
                                             struct backlog_growth growth);

#endif
