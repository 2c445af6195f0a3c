/* A scenario with some settings changed, for searches that run it again and again. */
#ifndef SIM_SCENARIO_VARIANT_H
#define SIM_SCENARIO_VARIANT_H

#include "sim/scenario/scenario.h"

/* `sets` are "path=value" each. The variant has the original's seed, must meet the same expectations, and has no
 * guesses. NULL: it is not valid. Free with scenario_free. */
struct scenario *scenario_variant(const struct scenario *original, const struct model_list *models,
                                  const char *const *sets, uint32_t count);

#endif
