/* What is around a step of a design. */
#ifndef SIM_EXT_SERVICES_DESIGN_NESTING_H
#define SIM_EXT_SERVICES_DESIGN_NESTING_H

#include "sim/ext/services/design/design.h"

/* The transaction of the step's own system around it, or NULL. */
const struct design_step *design_transaction_of(const struct service_design *design, const struct design_step *step);

/* Whether the step reads a cache: after a miss it asks another system, and writes the table. */
bool design_reads_cache(const struct service_design *design, const struct design_step *step);
bool design_has_cache(const struct service_design *design); /* some step does that; `design` may be NULL */

#endif
