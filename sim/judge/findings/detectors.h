/* The detectors: each looks at a judged run and its analysis, and adds what it finds. The run may be streaming. Only
 * for sim/judge, and for the figures that a finding's words repeat. */
#ifndef SIM_JUDGE_FINDINGS_DETECTORS_H
#define SIM_JUDGE_FINDINGS_DETECTORS_H

#include "sim/analysis/analysis.h"
#include "sim/judge/findings/finding.h"
#include "sim/judge/result.h"

#define NORMAL_FAILURES 0.01 /* the table shows a smaller share of all requests, but it is no news */

void finding_add(const struct run *run, struct finding finding); /* it sets the level */

void detect_verdicts(const struct run *run);               /* of checks and expectations */
void detect_service(const struct run *run);                /* in the table of service */
void detect_data(const struct run *run);                   /* what is lost, doubled or at risk */
void detect_systems(const struct run *run);                /* the state of nodes and resources */
void detect_disks(const struct run *run, uint32_t system); /* slow syncs, for detect_systems */
void detect_design(const struct run *run);                 /* what follows from the settings */
void detect_survival(const struct run *run);               /* where the run contradicts that */
void detect_feeds(const struct run *run);                  /* the same for feeds */
void detect_failovers(const struct run *run);              /* those that were needless */
void detect_machine(const struct run *run);                /* where a real one would differ */
void detect_retries(const struct run *run);                /* what assumed ones hide */
void detect_scenario(const struct run *run);               /* what its author may have overlooked */
void detect_open_checks(const struct run *run); /* last, since they only matter if something else does not hold */

/* Whether the expectation's check holds, although nothing in the design enforces it. */
bool expectation_holds_unclaimed(const struct run *run, const struct run_expectation *row);
/* What the system's model advises about its parameters, or with `is_of_run` about them in this run; or nullptr. */
const char *model_advice(const struct scenario *scenario, uint32_t system, bool is_of_run);
/* The parameters that can be an election's timeout. `figure` of FINDING_SHORT_TIMEOUT is an index. */
extern const char *const election_timeouts[];
/* Whether the nodes outside this region are too few to elect a leader. */
bool election_needs_region(const struct system_config *system, uint32_t region);

#endif
