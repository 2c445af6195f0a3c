/* A key whose messages alone keep a consumer busy. More servers or partitions do not help against it. */
#ifndef SIM_EXT_SERVICES_REPORT_HOT_KEY_H
#define SIM_EXT_SERVICES_REPORT_HOT_KEY_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

/* A sentence about the messages that were handled in the period; "": there is no such key. */
struct phrase hot_key_words(const struct run *run, struct interval period);

#endif
