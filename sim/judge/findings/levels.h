/* The level of a finding in one scenario. Its kind has a usual one. Some findings fail a scenario that does not expect
 * them, and the scenario's "allow" and "deny" have the last word. */
#ifndef SIM_JUDGE_FINDINGS_LEVELS_H
#define SIM_JUDGE_FINDINGS_LEVELS_H

#include "sim/judge/findings/finding.h"

/* Nothing else sets a level, apart from the readers of stored findings. Without a run, it is the usual one. */
void finding_set_level(struct finding *finding, const struct run *run);

bool levels_tolerate(const struct scenario *scenario, enum finding_kind kind); /* it allows or expects the finding */
/* For FINDING_WRITES_LOST and FINDING_WORK_LOST: whether such a loss would fail a run of the scenario. */
bool levels_fail_on(const struct scenario *scenario, enum finding_kind loss);
/* A store that evicts keys promises to keep none, so it has lost nothing when it is empty. */
bool scenario_has_only_caches(const struct scenario *scenario);

#endif
