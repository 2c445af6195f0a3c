/* Where a design's servers are, in one line. */
#ifndef SIM_REPORT_DESIGN_DEPLOYMENT_H
#define SIM_REPORT_DESIGN_DEPLOYMENT_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

/* "5 servers: 2 each in Frankfurt and Virginia, 1 in Ireland; leader in Frankfurt; 4 copies of 373 GiB" */
struct phrase deployment_words(const struct scenario *scenario);

#endif
