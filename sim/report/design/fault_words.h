/* Faults in words for people, with the nodes as the subject. */
#ifndef SIM_REPORT_DESIGN_FAULT_WORDS_H
#define SIM_REPORT_DESIGN_FAULT_WORDS_H

#include "sim/analysis/design_facts.h"
#include "sim/analysis/faults.h"
#include "sim/analysis/leaders.h"
#include "sim/analysis/requests.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* "Oregon 1", "api/2"; "db" if it is the system's only node, and is not named by its place. */
struct phrase node_words(const struct run *run, node_id node);

/* "counter/1 crashes", "the leader store/3 is cut off" */
struct phrase fault_event_words(const struct run *run, const struct fault_occurrence *occurrence);
/* While it lasts: "counter/1 is down" */
struct phrase fault_state_words(const struct run *run, const struct fault_occurrence *occurrence);
/* At its end: "counter/1 is back", "a fault ends, but another keeps counter/1 down" */
struct phrase fault_end_words(const struct run *run, const struct fault_occurrence *occurrence);

/* The target "all" has no clients. This tells which of their messages a degrade fault spares, where a reader would not
 * expect that: its other end is "all" too, or a region, which does have clients. */
enum { SPARES_FROM_CLIENTS = 1, SPARES_TO_CLIENTS = 2 };
uint32_t fault_spared_messages(const struct fault_config *fault);

#endif
