/* A pass needs a chance to fail, and a verdict needs a run that did what its scenario says
 * (docs/concepts/verdicts.md#evidence). vacuous.h asks the same of the run as a whole. */
#ifndef SIM_JUDGE_EVIDENCE_H
#define SIM_JUDGE_EVIDENCE_H

#include "sim/check/checks.h"
#include "sim/judge/result.h"

/* These make a row inconclusive if the run is no evidence for its verdict. */
[[nodiscard]] struct run_expectation evidence_weigh_expectation(const struct run *run, struct run_expectation row);
/* Whether a requirement's load fills only the log of a product that would split it over many. */
bool evidence_outgrows_group(const struct run *run);
void evidence_weigh_check(const struct run *run, const struct check_question *question, struct run_check *row);

/* Why the run differs from what its scenario describes; no code: it does not. The violations that only this difference
 * causes become inconclusive. */
struct reason evidence_weigh_run(struct run *run);
bool evidence_has_dropped_setting(const struct run *run); /* then no harm counts */

#endif
