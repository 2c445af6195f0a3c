/* Puts the findings of a run into words. The sentence of each kind is in its row of sim/check/finding_kinds.c. These
 * functions fill in its subject, its time and its detail. */
#ifndef SIM_REPORT_FINDINGS_TELL_H
#define SIM_REPORT_FINDINGS_TELL_H

#include "sim/analysis/load/backlog.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/report/findings/finding_list.h"

/* `limits` may be nullptr. */
void findings_tell(const struct run *run, const struct limiting_settings *limits, struct findings *findings);

/* "the backlog of feed grows by 12/s" */
struct phrase backlog_growth_words(const struct scenario *scenario, const struct backlog_growth *growth);

struct phrase retry_storm_words(const struct run *run, uint32_t system); /* "": retries do not keep it overloaded */

/* ---- For tell.c. Each takes a finding that has only its `fact`. ---- */

typedef void finding_teller(const struct run *run, struct run_finding *finding);

finding_teller tell_row, tell_excused, tell_beyond_guarantee, tell_not_guaranteed,
    tell_failure_gone; /* tell_verdicts.c */
finding_teller tell_outage, tell_down, tell_failures, tell_slowness, tell_staleness, tell_lasting, tell_normal_failures,
    tell_hanging, tell_untried_outage, tell_missing_normal; /* tell_service.c */
finding_teller tell_lost_writes, tell_risk, tell_work, tell_full, tell_backlog, tell_retry_storm, tell_lag,
    tell_empty_restart, tell_unused, tell_no_leader, tell_far_leader, tell_slow_syncs, tell_slow_disk, tell_machine,
    tell_hidden_failures; /* tell_systems.c */
finding_teller tell_short_timeout, tell_election_quorum, tell_single_point, tell_clocks, tell_advice, tell_survival,
    tell_far_workers, tell_start, tell_idle_fault, tell_unfinished_fault, tell_idle_clients,
    tell_few_clients; /* tell_design.c */

struct phrase subject_of_system(const struct run *run, const struct run_finding *finding); /* the name of its `index` */

#endif
