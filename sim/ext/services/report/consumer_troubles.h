/* What goes wrong in the consumers of a design. No client waits for them, so no endpoint's figures show it. */
#ifndef SIM_EXT_SERVICES_REPORT_CONSUMER_TROUBLES_H
#define SIM_EXT_SERVICES_REPORT_CONSUMER_TROUBLES_H

#include "sim/run/run.h"

/* Appends a sentence for each consumer that fails or falls behind, with '\n' between them: "worker fails 198 times on
 * one message of kafka.events (request 302), from 10 s on; 325 messages still wait." */
void consumer_troubles_add(const struct run *run, struct text *out);

#endif
