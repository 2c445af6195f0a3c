/* The state of an evaluation. Only for sim/evaluate. */
#ifndef SIM_EVALUATE_EVALUATION_H
#define SIM_EVALUATE_EVALUATION_H

#include "sim/evaluate/control_run.h"
#include "sim/evaluate/evaluate.h"

struct evaluation {
    struct planner planner; /* first, so that run->planner leads to the rest */
    struct run *run;
    struct evaluation_plan plan;
    struct spending *spending; /* planner.c */
    struct control_source control_source;
};

struct evaluation *evaluation_of(const struct run *run);

void planner_begin(struct evaluation *evaluation); /* it sets `planner` and `spending` */

#endif
