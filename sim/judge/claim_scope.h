/* Whose claim a check is, and until when: a claim ends with the first fault that it does not cover. */
#ifndef SIM_JUDGE_CLAIM_SCOPE_H
#define SIM_JUDGE_CLAIM_SCOPE_H

#include "sim/check/checks.h"
#include "sim/run/run.h"

/* The system that claims the check for this owner, at least until a fault begins. Of several, it is the one whose claim
 * ends first. UINT32_MAX: none, or the run does not judge the claim. */
uint32_t claim_find_system(const struct run *run, const struct check *check, uint32_t owner);

/* The first fault of the run that the system's claim does not cover; nullptr: none, or there is no such claim. */
const struct fault_occurrence *claim_find_uncovered(const struct run *run, const struct check *check, uint32_t system);
/* The first one that ends the claim, or breaks one of its assumptions; nullptr: none. */
const struct fault_occurrence *claim_find_end(const struct run *run, const struct check *check, uint32_t system);

#endif
