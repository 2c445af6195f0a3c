/* What a run's verdict covers, and what it leaves out. */
#ifndef SIM_REPORT_CHECK_SCOPE_H
#define SIM_REPORT_CHECK_SCOPE_H

#include "sim/analysis/design_facts.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"

/* "about queue, not feed": the systems about which a check holds, and the other systems that clients call.
 * Adds nothing if there is only one system, or if no such check is about a system. */
void check_scope_add_systems(const struct run *run, struct text *out);

/* Whether the check holds, and is only about a store or a queue that was added to a feed. */
bool check_scope_is_incidental(const struct run *run, const struct run_check *check);

bool check_scope_is_violated(const struct unchecked_claim *claim); /* with an excuse, or after its claim has ended */

/* The entries of run->result->unchecked that are violated, but have an excuse. */
uint32_t check_scope_count_excused(const struct run *run);
void check_scope_add_excused(const struct run *run, struct text *out); /* "linearizable (violated, but ...)" */

/* "expiry, exactly-once (no chance to fail); progress (...)": the other entries, by their reasons. */
void check_scope_add_unchecked(const struct run *run, struct text *out);

/* The condition under which a check that holds is guaranteed, for the reports; nullptr: none that they show there. */
const char *check_scope_condition(const struct run *run, const struct run_check *check);
extern const char *const claim_condition_words[CLAIM_CONDITIONS]; /* each follows "as long as" */

#endif
