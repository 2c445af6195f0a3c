/* Names the links of a partition that does not split a system cleanly. */
#ifndef SIM_REPORT_DESIGN_LINK_WORDS_H
#define SIM_REPORT_DESIGN_LINK_WORDS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* Whether it would be wrong to say that the targets are cut off from the rest. */
bool links_are_partial(const struct run *run, const struct fault_occurrence *occurrence);

/* "the links between store/5 and store/2, 3, 4", or "7 links" if that takes more than `most_bytes`. */
struct phrase link_words(const struct run *run, const struct fault_occurrence *occurrence, size_t most_bytes,
                         bool *is_one);

#endif
