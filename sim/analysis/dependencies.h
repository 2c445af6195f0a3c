/* Whether the systems that others call have kept what they acknowledged. It goes by the calls and their replies, and by
 * the final data, so it works for any model. A loss or an old value counts only if it is certain. */
#ifndef SIM_ANALYSIS_DEPENDENCIES_H
#define SIM_ANALYSIS_DEPENDENCIES_H

#include "sim/run/run.h"

struct call_log;

[[nodiscard]] struct call_log *call_log_new(void);
void call_log_watch(struct call_log *log, struct run *run); /* before its nodes boot */
void call_log_free(struct call_log *log);

struct breach {
    enum breach_kind {
        BREACH_NONE,
        BREACH_LOST_WRITE,      /* the final data lacks it */
        BREACH_OLD_VALUE,       /* a reply at `seen` lacks it */
        BREACH_LOST_MESSAGE,    /* nobody has handled it, and no node holds it */
        BREACH_REFUSAL,         /* from `acknowledged` on, each request for some key fails */
        BREACH_REPEATED_REQUEST /* a system got an order or a change again, and does not recognise it */
    } kind;
    uint32_t system;
    sim_time acknowledged, seen;
};

/* What a claim assumes, besides that nothing is lost. */
struct dependency_needs {
    bool fresh_reads;
    bool service; /* requests get through in the end */
};

/* The first breach of a system that `system` depends on, with a write from before `until`. The run has ended. */
struct breach call_log_find_breach(struct call_log *log, const struct run *run, uint32_t system,
                                   struct dependency_needs needs, sim_time until);

#endif
