/* Which finding a change of settings may cure, and which guarantees such a change has to give. */
#ifndef SIM_DIAGNOSE_CURABLE_H
#define SIM_DIAGNOSE_CURABLE_H

#include "sim/check/checks.h"
#include "sim/judge/findings/finding.h"
#include "sim/scenario/scenario.h"

/* Whether its clients call a replicated system, a store of several nodes or like a product, a broker, or a feed. For
 * anything else, the settings of the calls are searched instead. */
bool curable_scenario(const struct scenario *scenario);

/* Whether the models guarantee the check with the scenario's settings, under its faults. */
bool curable_is_guaranteed(const struct scenario *scenario, const struct check *check);
bool curable_is_expected(const struct scenario *scenario, const struct check *check); /* to hold, by "expect" */
/* Whether the finding shows that the check does not hold, and the check is one of safety. */
bool curable_refutes(const struct finding *finding, const struct check *check);
bool curable_is_unsafe(const struct finding *finding); /* it refutes any check of safety */
/* A check that is violated although it is guaranteed, or beside a planted bug. No setting is the cause. NULL: none. */
const struct check *curable_rule_broken_by(const struct scenario *scenario, const struct finding *finding);

/* Whether a partition causes the finding, so that only a design which is not linearizable could avoid it (CAP). */
bool curable_is_beyond_any_design(const struct scenario *scenario, const struct finding *finding);

#endif
