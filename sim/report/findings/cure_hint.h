/* Which finding of a list `why --settings` takes up, and whether a report suggests that command. */
#ifndef SIM_REPORT_FINDINGS_CURE_HINT_H
#define SIM_REPORT_FINDINGS_CURE_HINT_H

#include "sim/diagnose/curable.h"
#include "sim/report/findings/finding_list.h"

/* The most serious failure or warning that is about the system, and not about how the scenario tests it. With a `name`:
 * the first finding of any level that is of this kind, or about this check or metric. NULL: there is none. */
const struct run_finding *curable_find(const struct findings *findings, const char *name);

/* That of the first finding for which curable_rule_broken_by has one; NULL: none has. */
const struct check *curable_broken_rule(const struct scenario *scenario, const struct findings *findings);

/* Whether to suggest `why --settings` after a run with these findings. */
bool curable_by_settings(const struct scenario *scenario, const struct findings *findings);

#endif
