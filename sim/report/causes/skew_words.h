/* Skewed clocks as the tested cause of lost writes. */
#ifndef SIM_REPORT_CAUSES_SKEW_WORDS_H
#define SIM_REPORT_CAUSES_SKEW_WORDS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* Whole sentences; "": no write is lost, or as many are lost with equal clocks. */
struct phrase skew_words(const struct run *run, uint32_t system);

#endif
