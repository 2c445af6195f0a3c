/* What was missing when clients were not served: a quorum, or a leader. It follows from the quorums that the model
 * declares, and from what the faults hit. The words are "" if that does not explain it, or is not known. `kind` is an
 * access, or OUTAGE_OF_ALL. */
#ifndef SIM_REPORT_FINDINGS_MISSING_H
#define SIM_REPORT_FINDINGS_MISSING_H

#include "sim/analysis/quorum.h"
#include "sim/analysis/service/cells.h"
#include "sim/run/words/phrase.h"

/* "only 3 of 7 voters are up and connected, and 4 are needed", "the election took 3.4 s". */
struct phrase missing_in_outage(const struct run *run, const struct outage *outage, int kind);
struct phrase missing_in_regions(const struct quorum_reach *reach); /* "they reach 2 of 5 voters, and need 3" */

#endif
