/* Which finding a change of settings may cure, and which guarantees such a change has to give. */
#ifndef SIM_JUDGE_FINDINGS_CURABLE_H
#define SIM_JUDGE_FINDINGS_CURABLE_H

#include "sim/check/checks.h"
#include "sim/judge/findings/finding.h"
#include "sim/scenario/scenario.h"

/* Whether its clients call a replicated system, a store of several nodes or like a product, a broker, or a feed. For
 * anything else, the settings of the calls are searched instead. */
bool curable_scenario(const struct scenario *scenario);

/* The most serious failure or warning that is about the system, and not about how the scenario tests it. With a `name`:
 * the first finding of any level that is of this kind, or about this check or metric. NULL: there is none. */
const struct run_finding *curable_find(const struct findings *findings, const char *name);

/* Whether the models guarantee the check with the scenario's settings, under its faults. */
bool curable_is_guaranteed(const struct scenario *scenario, const struct check *check);
bool curable_is_expected(const struct scenario *scenario, const struct check *check); /* to hold, by "expect" */
/* Whether the finding shows that the check does not hold, and the check is one of safety. */
bool curable_refutes(const struct run_finding *finding, const struct check *check);
bool curable_is_unsafe(const struct run_finding *finding); /* it refutes any check of safety */
/* The subject of the doubt that no celebrity has posted. That is a matter of the seed, and not of the design. */
#define LARGEST_FAN_OUT "the largest fan-out"
bool curable_lacks_celebrity(const struct run_finding *finding);
/* A check that is violated although it is guaranteed, or beside a planted bug. No setting is the cause. NULL: none. */
const struct check *curable_broken_rule(const struct scenario *scenario, const struct findings *findings);

/* Whether a partition causes the finding, so that only a design which is not linearizable could avoid it (CAP). */
bool curable_is_beyond_any_design(const struct scenario *scenario, const struct run_finding *finding);

/* Whether to suggest `why --settings` after a run with these findings. */
bool curable_by_settings(const struct scenario *scenario, const struct findings *findings);

#endif
