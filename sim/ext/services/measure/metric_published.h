/* The part of the messages between services in the general metrics of messages. */
#ifndef SIM_EXT_SERVICES_MEASURE_METRIC_PUBLISHED_H
#define SIM_EXT_SERVICES_MEASURE_METRIC_PUBLISHED_H

#include "sim/measure/value.h"

void metric_published_count(const struct query *query, uint32_t *count, uint32_t *wanted);
void metric_published_add_ages(const struct query *query, struct ages *ages);

#endif
