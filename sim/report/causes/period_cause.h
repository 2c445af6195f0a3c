/* Why a period was troubled, as whole sentences; "" if this source does not tell. */
#ifndef SIM_REPORT_CAUSES_PERIOD_CAUSE_H
#define SIM_REPORT_CAUSES_PERIOD_CAUSE_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* How the first leader that a fault hit in the period was replaced, or that none of its successors lasted. */
struct phrase period_cause_in_elections(const struct run *run, struct interval period);
struct phrase period_cause_in_models(const struct run *run, struct interval period);

#endif
