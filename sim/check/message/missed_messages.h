/* Whether groups of consumers miss messages that are sent while they are waiting. A subscription must deliver at least
 * these messages, even if it delivers nothing to an absent group. */
#ifndef SIM_CHECK_MESSAGE_MISSED_MESSAGES_H
#define SIM_CHECK_MESSAGE_MISSED_MESSAGES_H

#include "sim/check/verdict.h"
#include "sim/load/history.h"
#include "sim/measure/measure.h"

/* A group waits if one of its consumers polled this long before the message was sent, and had no reply yet. */
#define MISSED_BEFORE SIM_SECOND
/* The group missed the message if that consumer still had no reply this long after the message was acknowledged, and no
 * node has the message at the end. */
#define MISSED_AFTER (2 * SIM_SECOND)

struct check_result missed_messages_check(const struct cluster *cluster, const struct history *history,
                                          const struct measures *measures, uint32_t system);

#endif
