/* What was missing when clients were not served: a quorum, or a leader. It follows from the quorums that the model
 * declares, and from what the faults hit. The words are "" if that does not explain it, or is not known. `kind` is an
 * access, or OUTAGE_OF_ALL. */
#ifndef SIM_JUDGE_FINDINGS_MISSING_H
#define SIM_JUDGE_FINDINGS_MISSING_H

#include "sim/analysis/service/cells.h"

/* "only 3 of 7 voters are up and connected, and 4 are needed", "the election took 3.4 s". Sets `*lacks_quorum` if the
 * faults leave too few nodes. */
struct phrase missing_in_outage(const struct run *run, const struct outage *outage, int kind, bool *lacks_quorum);
/* "they reach 2 of 5 voters, and need 3". `columns` has a bit for each region of the setting. */
struct phrase missing_in_regions(const struct run *run, const struct choice_setting *setting, uint32_t columns,
                                 struct interval time, int kind);

#endif
