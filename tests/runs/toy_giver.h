/* One node that issues ids and limits rates, for tests of how both are judged. */
#ifndef TESTS_RUNS_TOY_GIVER_H
#define TESTS_RUNS_TOY_GIVER_H

#include "sim/spacelike.h"

/* The parameter "ids" is "counted" (from 1), "doubled" (the tenth one twice), "falling", "scattered", or "long" (of 128
 * bits). A user (key) is admitted 10 times in any second or, with "limit": "window", 10 times in each second of the
 * clock. */
extern const struct model toy_giver_model;

#endif
