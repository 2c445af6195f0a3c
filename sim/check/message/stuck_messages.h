/* Messages that wait forever: they are not lost, but no consumer gets them. */
#ifndef SIM_CHECK_MESSAGE_STUCK_MESSAGES_H
#define SIM_CHECK_MESSAGE_STUCK_MESSAGES_H

#include "sim/check/verdict.h"
#include "sim/measure/measure.h"

/* A queue may give a message to a consumer that is down, and must then wait until it can give it to another one. */
#define STUCK_BOUND (60 * SIM_SECOND)

/* Judges the messages that are stored in a system, whose operations have `workload` in the history, and all of which a
 * group of consumers should receive. A message is stuck if it has waited for STUCK_BOUND since it was sent, since it
 * was last received, and since the last fault ended, and a consumer of the group then got nothing, or only messages
 * that were sent that much later. A consumer whose request was unanswered, or sent twice, may have received it, too.
 * Inconclusive in a network that duplicates messages, because clients do not see the duplicates.
 *
 * This suits a queue, whose consumers compete for all messages. In a partitioned log, a consumer without a partition
 * gets nothing while messages wait behind a backlog. */
struct check_result stuck_messages_check(const struct cluster *cluster, const struct history *history,
                                         const struct measures *measures, uint16_t workload, uint32_t system);

#endif
