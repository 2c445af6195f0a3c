/* Why a request broke a check of services, in one sentence: "counter/1 had done the work, but crashed before it told
 * kafka, which then delivered the message again." */
#ifndef SIM_EXT_SERVICES_REPORT_CAUSE_H
#define SIM_EXT_SERVICES_REPORT_CAUSE_H

#include "sim/judge/result.h"
#include "sim/report/additions.h"

struct cause cause_of_check(const struct run *run, const struct run_check *check);

#endif
