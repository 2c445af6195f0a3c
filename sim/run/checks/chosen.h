/* The choice of a run's checks: those that are always judged, those that its scenario names, and what its models claim.
 * It is made before the run, because it decides what is recorded. run.h declares the answers that others need. */
#ifndef SIM_RUN_CHECKS_CHOSEN_H
#define SIM_RUN_CHECKS_CHOSEN_H

#include "sim/check/checks.h"
#include "sim/run/run.h"

bool expectation_is_deferred(const struct run *run, const struct expectation *expectation); /* to other seeds */
bool check_is_asked(const struct run *run, const char *name);             /* an expectation names it */
bool check_is_expected_to_break(const struct run *run, const char *name); /* one expects its violation */

bool claims_are_open(const struct run *run, const struct check *check);  /* a claim of it would be judged */
bool claims_may_judge(const struct run *run, const struct check *check); /* and a model may claim it */
/* A script holds events back for as long as it likes, so only claims of safety apply. */
bool claims_fit_script(const struct scenario *scenario, const struct check *check);

/* All claims are then judged on a share of the keys, so that the run can forget the others. */
bool claims_are_sampled(const struct scenario *scenario);

/* What tells a check from others of the same name, in results and stored files: "linearizable of shop". The arguments
 * after `name` may be nullptr. */
const char *check_label(const struct run *run, const char *name, const char *about, const char *assertion,
                        const char *owner);

#endif
