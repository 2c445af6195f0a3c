/* A feed for tests: one node that remembers everything, and builds each page when it is loaded. */
#ifndef TESTS_RUNS_TOY_FEED_H
#define TESTS_RUNS_TOY_FEED_H

#include "sim/spacelike.h"

/* The parameter "wrong" selects its mistake: "nothing", "loses" (one post in 40), "doubles", "turns" (shows the
 * oldest first), "invents", "keeps" (shows deleted posts) or "clings" (shows authors who are no longer followed). */
extern const struct model toy_feed_model;

#endif
