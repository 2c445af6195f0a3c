/* What no design can do, whatever its protocol. Both limits need clients that read and write the same keys everywhere.
 *
 * If a write in one region and a read in another together take less than a message between them, the read can miss the
 * write (Lipton and Sandberg, 1988; Attiya and Welch, 1994). And if a partition divides the clients, not all of them
 * can be served with fresh values (Gilbert and Lynch, 2002). */
#ifndef SIM_ANALYSIS_SERVICE_LIMITS_H
#define SIM_ANALYSIS_SERVICE_LIMITS_H

#include "sim/analysis/service/periods.h"

/* Whether a partition of this period has such clients on two sides. */
bool limits_divides_clients(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index);

bool limits_shares_keys(const struct scenario *scenario); /* the clients of different regions do */

#endif
