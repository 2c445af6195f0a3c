/* What the consumers of services add to the course of a run, and to its sentence. */
#ifndef SIM_EXT_SERVICES_REPORT_CONSUMER_COURSE_H
#define SIM_EXT_SERVICES_REPORT_CONSUMER_COURSE_H

#include "sim/analysis/time_series.h"
#include "sim/report/sentence.h"

void consumer_course_add_repeats(const struct run *run, struct sentence *it);

#endif
