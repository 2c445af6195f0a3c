/* What services add to the architecture: lines that follow their messages, and notes on their handlers and steps.
 * viz/run/additions.h says when each function is called. */
#ifndef VIZ_EXT_SERVICES_DESIGN_ARCHITECTURE_H
#define VIZ_EXT_SERVICES_DESIGN_ARCHITECTURE_H

#include "viz/run/architecture.h"

bool design_architecture_find_backlog(const struct run *run, uint32_t system, const struct window *window,
                                      double *greatest);
bool design_architecture_add_line(struct architecture *architecture, const struct run *run, uint32_t system,
                                  uint32_t use);
void design_architecture_finish(struct architecture *architecture, const struct run *run);

#endif
