/* Systems, and the sides of their partitions, in words for people. */
#ifndef SIM_REPORT_DESIGN_SYSTEM_WORDS_H
#define SIM_REPORT_DESIGN_SYSTEM_WORDS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* What each system is, as the boxes of the page name it: "PostgreSQL", "quorum store". free() the result. */
struct phrase *system_kind_words(const struct scenario *scenario);

/* "store/1, 2, 3", "store/1 and 8 more" */
struct phrase side_words(const struct run *run, const struct partition_side *side);

#endif
