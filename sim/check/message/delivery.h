/* Delivery guarantees of queues and topics: no message is lost, none is handled twice, all arrive in order; and each
 * position of a log holds one message.
 *
 * Judged by the work that consumers did (OP_HANDLE), not by what a system says that it delivered: a message that was
 * received and forgotten in a crash is lost, and one that was received twice but handled once is not a duplicate. */
#ifndef SIM_CHECK_MESSAGE_DELIVERY_H
#define SIM_CHECK_MESSAGE_DELIVERY_H

#include "sim/check/verdict.h"
#include "sim/measure/measure.h"

enum delivery_promise { DELIVERY_AT_LEAST_ONCE, DELIVERY_AT_MOST_ONCE, DELIVERY_IN_ORDER };

/* Judges the messages stored in a system. At-least-once delivery is inconclusive if nodes that may have a message
 * cannot be inspected when the run ends. */
struct check_result delivery_check(const struct cluster *cluster, const struct history *history,
                                   const struct measures *measures, uint32_t system, enum delivery_promise promise);

/* Judges log positions as Kingsbury's Kafka workload does (Jepsen, Redpanda 21.10.1, 2022: "inconsistent offsets"):
 * checks the messages that operations of `workload` received with a position. */
enum place_promise { PLACES_HOLD_ONE_MESSAGE, PLACES_DIFFER /* a message has only one position in the log */ };
struct check_result delivery_check_places(const struct cluster *cluster, const struct history *history,
                                          uint16_t workload, enum place_promise promise);

#endif
