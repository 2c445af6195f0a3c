/* What follows a loss: whether and when the clients are served again, and how well. One run often cannot tell, so this
 * asks for others: without the loss, for longer, or at the real load throughout. */
#ifndef SIM_JUDGE_AFTERMATH_H
#define SIM_JUDGE_AFTERMATH_H

#include "sim/judge/measurement.h"
#include "sim/measure/clients/recovery.h"

struct aftermath {
    struct loss_recovery recovery;
    bool is_clear;               /* false: the clients stop too early, or a rerun was refused */
    bool is_recovered;           /* and the run has gone on for half as long again */
    bool has_backlog;            /* one grows at the end */
    bool is_repeated;            /* at the real load, because probes alone could miss an overload */
    double fullest_share;        /* of any resource, at the real load */
    struct loss_recovery probed; /* before the real load returns */
    struct measurement *figures; /* by expectation, for those after the loss */
};

bool aftermath_needs_analysis(const struct scenario *scenario); /* a run with probes does, if it has one */
bool aftermath_awaits_analysis(const struct run *run);          /* then it is too early for the next function */
const struct aftermath *aftermath_of(const struct run *run);    /* of a whole run with a fault; found only once */

sim_time aftermath_longest_watch(const struct scenario *scenario);

#endif
