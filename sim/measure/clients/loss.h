/* What a loss destroys: the age of the writes that are gone (RPO). The loss is the first fault of the run. */
#ifndef SIM_MEASURE_CLIENTS_LOSS_H
#define SIM_MEASURE_CLIENTS_LOSS_H

#include "sim/measure/measure.h"

#define METRIC_RTO "loss.rto"
#define METRIC_RPO "loss.rpo"

sim_time loss_moment(const struct measures *measures); /* SIM_NEVER: the run has no fault */

/* Acknowledged writes of keys, and acknowledged messages. */
struct loss_damage {
    bool is_known;
    uint64_t writes;    /* that are lost */
    sim_time age;       /* from the acknowledgement of the oldest of them to the loss; above 0 if there is one */
    uint64_t keys;      /* that were written */
    uint64_t bare_keys; /* those of which no live node has a copy */
};
struct loss_damage loss_damage(const struct measures *measures);
/* Whether a key that was changed before the loss is changed again after it. That can hide a lost write. */
bool loss_is_overwritten(const struct measures *measures);

#endif
