/* Why requests fail, in whole sentences; "" if the run does not tell. */
#ifndef SIM_EXT_SERVICES_REPORT_FAILURE_WORDS_H
#define SIM_EXT_SERVICES_REPORT_FAILURE_WORDS_H

#include "sim/ext/services/report/failures.h"
#include "sim/run/words/phrase.h"

const char *failure_reason_name(enum failure_reason reason); /* for JSON: "connections" */

/* "328 scan requests fail at “write db.scans”: db refuses connections beyond its limit of 100." */
struct phrase failure_group_words(const struct run *run, const struct failure_group *group);
/* Appends the largest groups of the whole run, and a cold cache or hot row behind them, with '\n' between them. */
void failure_words_add(const struct run *run, bool is_whole, struct text *out);

struct phrase failure_cause_words(const struct run *run, struct interval period); /* of the largest group */
struct phrase cold_cache_words(const struct run *run, struct interval period);
struct phrase rejection_words(const struct run *run); /* why the first request was rejected */

#endif
