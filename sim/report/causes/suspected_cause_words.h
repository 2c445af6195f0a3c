/* A suspected cause in words. */
#ifndef SIM_REPORT_CAUSES_SUSPECTED_CAUSE_WORDS_H
#define SIM_REPORT_CAUSES_SUSPECTED_CAUSE_WORDS_H

#include "sim/diagnose/suspected_cause.h"
#include "sim/run/words/phrase.h"

/* " when kv/1 crashes", " at 200 requests a second", or "". `is_overall`: they follow a share or a quantile of the
 * whole run, which must not read as that of the suspected cause. */
struct phrase suspected_cause_words(const struct run *run, struct suspected_cause suspected_cause, bool is_overall);

#endif
