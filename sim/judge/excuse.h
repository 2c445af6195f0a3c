/* A violated claim is excused only if this run broke one of its assumptions (docs/concepts/verdicts.md#assumptions).
 * sim/run/checks/assumptions.h says which of them a scenario could break; this looks for the event. */
#ifndef SIM_JUDGE_EXCUSE_H
#define SIM_JUDGE_EXCUSE_H

#include "sim/check/checks.h"
#include "sim/judge/result.h"

/* The event that excuses the system's violation. No code: there is none. REASON_EXCUSE_UNKNOWN: a rerun was refused. */
struct reason excuse_find(const struct run *run, const struct check *check, uint32_t system,
                          const struct check_result *violation);
/* Only what delays requests, which excuses a claim of liveness. The second needs no operations, and no rerun. */
struct reason excuse_find_delay(const struct run *run, const struct check *check, const struct check_result *violation);
struct reason excuse_find_in_counts(const struct run *run);

struct reason excuse_of_lost_log(const struct run *run, uint32_t system, sim_time until); /* no code: none is lost */

#endif
