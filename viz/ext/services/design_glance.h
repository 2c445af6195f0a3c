/* What services add to a glance: consumers, their backlogs, and the requests that wait for a thread. */
#ifndef VIZ_EXT_SERVICES_DESIGN_GLANCE_H
#define VIZ_EXT_SERVICES_DESIGN_GLANCE_H

#include "viz/board/glance.h"

void design_glance_add(struct glance *glance);

#endif
