/* The requests, replies and waits of a design in words, as its author would tell them. */
#ifndef SIM_EXT_SERVICES_REPORT_EVENT_WORDS_H
#define SIM_EXT_SERVICES_REPORT_EVENT_WORDS_H

#include "sim/machine/cluster.h"

/* Like cluster_describe: "1.250000000 s  stock/1 gets a call of reserve from orders/2". False for other events. */
bool event_words(const struct cluster *cluster, sim_time at, const struct event *event, char *text, size_t size);

#endif
