/* A retry storm in words. */
#ifndef SIM_REPORT_CAUSES_STORM_WORDS_H
#define SIM_REPORT_CAUSES_STORM_WORDS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* A sentence without a capital and a full stop; "": retries do not keep this system overloaded. */
struct phrase retry_storm_words(const struct run *run, uint32_t system);

#endif
