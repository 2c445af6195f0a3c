/* Makes the control run of an evaluation (sim/analysis/control.h). It need not repeat the time before the first fault:
 * it can branch off from the run itself, in this process or in a copy. */
#ifndef SIM_EVALUATE_CONTROL_RUN_H
#define SIM_EVALUATE_CONTROL_RUN_H

#include "sim/analysis/service/table.h"

/* For evaluate: advances the run, and measures its control run on the way if that is the cheaper way. */
void control_run_on_the_way(struct run *run);
/* After analysis_take_run: makes the control run if it is wanted and still missing, or notes the obstacle. */
void control_run_after(struct run *run);

/* For a caller that follows single requests: the control run with all its operations, which also go into the caller's
 * own table. nullptr: there is none. */
struct run *control_run_replay(const struct run *run, const struct choice_setting *setting,
                               struct table_measuring *table);

/* For a copy of the process. Advance the run to the branching time, which is 0 if there is none. The copy then calls
 * control_run_become, which adds no bytes if it is interrupted. If the evaluation needs the control run, it asks
 * `source` for those bytes; without them, it repeats the run. */
struct control_source {
    bool (*fetch)(void *context, struct text *bytes);
    void *context;
};
sim_time control_run_branching_time(const struct run *run);
void control_run_become(struct run *run, struct text *out);
void control_run_expect(struct run *run, struct control_source source);

#endif
