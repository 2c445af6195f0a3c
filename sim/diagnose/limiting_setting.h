/* Finds the limit behind a finding. A limit is a suspect if it was hit in the finding's period, and more often than in
 * the twin. It is named only if a further run, in which it is raised, loses the finding or has at most half of it. */
#ifndef SIM_DIAGNOSE_LIMITING_SETTING_H
#define SIM_DIAGNOSE_LIMITING_SETTING_H

#include "sim/judge/findings/detectors.h"

/* For an evaluated run. It sets `limit` of its findings. */
void diagnose_limits(const struct run *run);

/* Whether `after` is the same finding as `before`, with at most half of its value. */
bool finding_is_halved(const struct run_finding *before, const struct run_finding *after);
/* The same kind of finding in the same period, and for a violation the same check; NULL: there is none. */
const struct run_finding *findings_find_alike(const struct findings *findings, const struct run_finding *finding);
/* Faults that began before each system that elects a leader had one. A change must not add to these. */
uint32_t count_early_faults(const struct run *run);

#endif
