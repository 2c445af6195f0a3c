/* A run without expectations holds only by its claims. So it is inconclusive if it had no way to refute them. */
#ifndef SIM_RUN_LACK_H
#define SIM_RUN_LACK_H

#include "sim/run/run.h"

/* It expects nothing, and no request succeeded. */
bool lack_is_untested(const struct run *run);

/* For a run whose checks have been judged: sentences that say why, and what to do. NULL: it lacks nothing. */
const char *lack_of_run(const struct run *run);

#endif
