/* Missing retries as the tested cause of failed requests. */
#ifndef SIM_REPORT_CAUSES_RETRY_WORDS_H
#define SIM_REPORT_CAUSES_RETRY_WORDS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* Whole sentences, if the workload waited for silent nodes, and a run with retries shows that they help; else "". */
struct phrase retry_words(const struct run *run, uint32_t workload);

bool retry_nodes_may_be_silent(const struct scenario *scenario); /* a fault may keep one from replying */
const char *retry_callers_name(const struct workload_config *workload);

#endif
