/* Whether the models of a scenario claim a check, according to their tables of claims, with the scenario's parameters
 * and kinds of faults. A deliberate bug (parameter "bug") changes no claim. */
#ifndef SIM_RUN_CHECKS_CLAIMED_H
#define SIM_RUN_CHECKS_CLAIMED_H

#include "sim/scenario/scenario.h"

/* True if the check judges what clients saw, or the data left at the end. If so, all systems that clients call must
 * claim it. Otherwise, only the system whose nodes it judges must. */
bool claimed_is_to_clients(const char *check);

/* True if the check judges what clients saw, and some clients bypass a system that keeps copies of another one's data,
 * such as a cache. That system cannot know what these clients write, so it claims nothing. */
bool claimed_is_bypassed(const struct scenario *scenario, const char *check);

/* What the models claim at least until a fault begins, they claim for this copy. It shares the scenario's arrays. */
struct scenario scenario_without_faults(const struct scenario *scenario);

/* True if the check is claimed, and tolerates all kinds of faults in the scenario. */
bool claimed_holds(const struct scenario *scenario, const char *check);
bool claimed_by(const struct scenario *scenario, uint32_t system, const char *check); /* the same for one system */
bool claimed_in_partition(const struct scenario *scenario, const char *check);        /* if that were its only fault */

/* Runs and hunts judge only the claims that a model states. What a design guarantees also has those that they imply
 * (struct check). An implied claim has the faults, the conditions and the maker of its source. */
bool claimed_or_implied(const struct scenario *scenario, const char *check);
const char *claimed_source(const struct scenario *scenario, uint32_t system,
                           const char *check); /* nullptr: none gives it */
/* The system claims it for clients that stay in their region, as those of the scenario do. */
bool claimed_only_within_region(const struct scenario *scenario, uint32_t system, const char *check);

/* The system whose claim counts. A router is only as fresh as a shard that is set to serve stale reads. */
uint32_t claimed_maker(const struct scenario *scenario, uint32_t system, const char *check);

/* True if the system's disks acknowledge writes before they are durable, and a fault cuts the power. */
bool claimed_loses_power(const struct scenario *scenario, const struct system_config *config);

/* True if the system acknowledges writes before they have a second copy, and the scenario has a crash. */
bool claimed_risks_last_writes(const struct scenario *scenario, const struct system_config *config);

/* True if no model makes any claims, or if nodes run a user's program: then only the scenario's author knows what
 * should hold. */
bool claimed_is_unknown(const struct scenario *scenario);

/* True if the scenario expects `linearizable`, and this system is a program, or a plug-in that says nothing about that
 * check. The expectation then stands for a claim. */
bool claimed_by_author(const struct scenario *scenario, uint32_t system);

/* The drift of clocks up to which a model's claims hold. NULL and false: it does not rely on clocks. */
#define CLAIMED_DRIFT_PARAMETER "max_clock_drift_ppm"
const struct parameter *claimed_drift_parameter(const struct model *model);
bool claimed_drift_bound(const struct system_config *system, double *ppm);

#endif
