/* What extensions add to the plain data of a run, which pictures show. See sim/base/extensions.h. */
#ifndef VIZ_RUN_ADDITIONS_H
#define VIZ_RUN_ADDITIONS_H

#include "sim/base/extensions.h"
#include "viz/run/architecture.h"

struct glance;

struct picture_addition {
    void (*add_to_facts)(struct facts *facts, const struct run *run); /* of a concluded run, after its nodes' rates */
    void (*add_to_glance)(struct glance *glance);                     /* after everything else */
    /* The others are for the architecture, in this order. The first finds a system's greatest backlog in the window, to
     * replace the figure of its model. False: it knows none. */
    bool (*find_backlog)(const struct run *run, uint32_t system, const struct window *window, double *greatest);
    /* Adds the line of a system's dependency, or leaves it out. False: the line shows the dependency's calls. */
    bool (*add_line)(struct architecture *architecture, const struct run *run, uint32_t system, uint32_t use);
    void (*finish_architecture)(struct architecture *architecture, const struct run *run);
};
extern const struct picture_addition *const picture_additions[];

#endif
