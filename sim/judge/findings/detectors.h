/* The detectors: each looks at a concluded run, which may be lean, and adds what it finds. Only for sim/account. */
#ifndef SIM_JUDGE_FINDINGS_DETECTORS_H
#define SIM_JUDGE_FINDINGS_DETECTORS_H

#include "sim/analysis/analysis.h"
#include "sim/judge/result.h"

#define NORMAL_FAILURES 0.01 /* the table shows a smaller share of all requests, but it is no news */

void detect_verdicts(const struct analysis *analysis, struct findings *findings); /* of checks and expectations */
void detect_service(const struct analysis *analysis, struct findings *findings);  /* in the table of service */
void detect_data(const struct analysis *analysis, struct findings *findings);     /* what is lost, doubled or at risk */
void detect_systems(const struct analysis *analysis, struct findings *findings);  /* the state of nodes and resources */
void detect_design(const struct analysis *analysis, struct findings *findings);   /* what follows from the settings */
void detect_survival(const struct analysis *analysis, struct findings *findings); /* where the run contradicts that */
void detect_feeds(const struct analysis *analysis, struct findings *findings);    /* the same for feeds */
void detect_failovers(const struct analysis *analysis, struct findings *findings); /* those that were needless */
void detect_machine(const struct analysis *analysis, struct findings *findings);   /* where a real one would differ */
void detect_retries(const struct analysis *analysis, struct findings *findings);   /* what assumed ones hide */
void detect_scenario(const struct analysis *analysis,
                     struct findings *findings); /* what its author may have overlooked */

bool occurrence_hits_system(const struct fault_occurrence *occurrence, const struct system_config *system);
struct phrase slow_sync_words(const struct run *run, uint32_t system); /* "": its disks cause no elections */
struct phrase sync_advice_words(const struct scenario *scenario,
                                uint32_t system); /* "": its product has no complaint */

/* For FINDING_WRITES_LOST and FINDING_WORK_LOST: whether such a loss would fail a run of the scenario. */
bool account_fails_on(const struct scenario *scenario, enum finding_kind loss);
bool account_blames_no_fault(const struct findings *findings); /* whether they have trouble that may need no fault */
void detect_open_checks(const struct run *run, struct findings *findings);

/* Whether the scenario allows or expects a finding that would otherwise fail its run. */
bool levels_accept(const struct scenario *scenario, enum finding_kind kind);
/* Gives the findings the levels that the scenario's version, "allow" and "deny" ask for. */
void levels_apply(const struct run *run, struct findings *findings);
bool levels_tolerate(const struct scenario *scenario, enum finding_kind kind); /* it allows or expects the finding */

#endif
