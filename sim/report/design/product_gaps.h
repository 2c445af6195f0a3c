/* What the model of a product lacks, as far as a run has met it (struct product_gap). */
#ifndef SIM_REPORT_DESIGN_PRODUCT_GAPS_H
#define SIM_REPORT_DESIGN_PRODUCT_GAPS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* "Not modelled for etcd: ...", without a full stop. Gaps that do not fit into `part` 0 are in the next, and so on.
 * "": the system is like no product, or the run has met no further gap. The run may be streaming. */
struct phrase product_gaps_words(const struct run *run, uint32_t system, uint32_t part);

#endif
