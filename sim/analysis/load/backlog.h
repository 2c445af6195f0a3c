/* Whether a system keeps up with its load: no backlog grows throughout a run.
 *
 * Backlogs are the messages, changes and elements that consumers have not finished, the inputs that wait for a system's
 * cores, the operations that clients wait for, and the writes that no follower has. What piles up during a fault or a
 * peak that passes is left out, so a system keeps up if it works that off afterwards, however slowly. Faults that recur
 * are part of its normal life. */
#ifndef SIM_ANALYSIS_LOAD_BACKLOG_H
#define SIM_ANALYSIS_LOAD_BACKLOG_H

#include "sim/format/parcel.h"
#include "sim/run/run.h"

struct backlogs;

struct backlogs *backlogs_new(const struct run *run);                  /* for a prepared run */
struct backlogs *backlogs_copy(struct backlogs *backlogs);             /* for a branch of its run */
void backlogs_carry(struct backlogs *backlogs, struct parcel *parcel); /* into new ones of the same scenario */
void backlogs_free(struct backlogs *backlogs);

/* Call backlogs_look between events, at the time of backlogs_next or soon after. It does not change the run. */
sim_time backlogs_next(const struct backlogs *backlogs); /* SIM_NEVER: it has all its looks */
void backlogs_look(struct backlogs *backlogs);
void backlogs_follow(struct backlogs *backlogs, struct run *run); /* advances their run through all further looks */

enum gauge_kind { GAUGE_TABLE, GAUGE_MESSAGES, GAUGE_CORES, GAUGE_CLIENTS, GAUGE_FOLLOWERS, GAUGE_KIND_COUNT };

struct backlog_growth {
    double per_second; /* 0: none grows */
    enum gauge_kind kind;
    uint32_t index;         /* of its system or table */
    bool is_clear;          /* it rises by more than a busy queue wanders, and only shed work slows it down */
    sim_time worked_off_at; /* after a load that lasts for at most half of the run; 0: it is not */
    bool is_of_cores;       /* its items wait for a core, so none of them is in progress */
    /* The share of the requests that fail, or of the messages that are dropped, and how many there are in all. */
    double shed_share, shed_of;
};

/* Call it once, after the run has finished. `is_full` says that some resource was busy nearly all the time. One run
 * often cannot show whether the growth would go on; backlog_trend.h finds that out. */
struct backlog_growth backlogs_find_growth(struct backlogs *backlogs, bool is_full);
/* Call it after that; the run may be gone. The mean, in the last quarter, of a backlog that grows in this run or in
 * another one of its scenario. */
double backlogs_last_level(const struct backlogs *backlogs, const struct backlog_growth *growth);
/* Likewise. Whether any backlog is clearly longer in the last quarter than in the first, whatever the reason is. */
bool backlogs_have_risen(const struct backlogs *backlogs);

struct interval backlogs_time(const struct scenario *scenario); /* of the load under which they are watched */
bool backlogs_have_consumers(const struct scenario *scenario);  /* in its workloads */

#endif
