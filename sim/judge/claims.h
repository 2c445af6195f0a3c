/* The claims that a run judges although its scenario does not ask for them.
 *
 * Nobody has shaped the scenario for these checks. So a violation counts only if nothing outside the model explains it.
 * Each reason is a short phrase; NULL: there is none. */
#ifndef SIM_JUDGE_CLAIMS_H
#define SIM_JUDGE_CLAIMS_H

#include "sim/check/checks.h"
#include "sim/run/run.h"

#define QUIET_END (3500 * SIM_MILLISECOND) /* the least time without faults at the end of a hunt's runs */
#define QUIET_TIME (600 * SIM_SECOND)      /* what has not happened after this much more time never will */

/* Before the run: whether it has to keep what the check needs. */
bool claims_may_judge(const struct run *run, const struct check *check);

/* The system that claims the check for this owner, at least until a fault begins. Of several, it is the one whose claim
 * ends first. UINT32_MAX: none, or the run does not judge the claim. */
uint32_t claims_find_system(const struct run *run, const struct check *check, uint32_t owner);

/* The first fault of the run that the system's claim does not cover; NULL: none, or there is no such claim. */
const struct fault_occurrence *claims_find_uncovered(const struct run *run, const struct check *check, uint32_t system);

/* For a violated check: whether it is violated already before the first fault that ends or excuses the claim. This
 * may repeat the run up to that fault, and on success replaces `*result` with what it finds there. */
bool claims_is_violated_before_fault(const struct run *run, const struct check *check, uint32_t system, uint32_t owner,
                                     struct check_result *result);

/* Judges a claim of liveness in a run without faults that has not kept all operations. It holds if all were served;
 * otherwise this repeats the run. Returns why no violation could count. */
const char *claims_judge_forgotten(const struct run *run, const struct check *check, uint32_t owner,
                                   struct check_result *result);

sim_time claims_quiet_time(const struct scenario *scenario); /* QUIET_TIME, or more for a very slow system */

const char *claims_find_obstacle(const struct run *run, const struct check *check); /* why it cannot be judged */

/* Why a violation does not refute the claim. This may repeat the run with more time. */
const char *claims_find_excuse(const struct run *run, const struct check *check, uint32_t system,
                               const struct check_result *violation);
/* The excuses that are known before the run: clocks, disks, dependencies and clients. */
const char *claims_find_broken_condition(const struct scenario *scenario, const struct check *check, uint32_t system);
/* Two of these: a system that it uses may lose data, or the clients' way to acknowledge or retry can break the check.
 */
bool claims_rely_on_dependencies(const struct scenario *scenario, uint32_t system);
bool claims_rely_on_clients(const struct scenario *scenario, const struct check *check);

/* Whether, by that time, a loss of power has taken writes that the system's disks had acknowledged. No invariant of a
 * log survives that. */
bool claims_has_lost_log(const struct run *run, uint32_t system, sim_time until);

bool claims_time_may_mend(const struct check *check, const struct check_result *violation);

/* One of the excuses: replicas cannot converge, because a round trip outlasts the election timeout. */
bool claims_lacks_time_to_reply(const struct scenario *scenario, const char *check, uint32_t system);
#define CLAIMS_LAZY_DISKS "violated, but the disks acknowledge writes before they are durable" /* another one */

/* A script holds events back for as long as it likes, so only claims of safety apply. */
bool claims_fit_script(const struct scenario *scenario, const struct check *check);

#endif
