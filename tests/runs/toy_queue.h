/* A queue of one node for tests of messages. It violates the guarantee that its parameter names. */
#ifndef TESTS_RUNS_TOY_QUEUE_H
#define TESTS_RUNS_TOY_QUEUE_H

#include "sim/spacelike.h"

/* The parameter "breaks" selects the bug: "nothing", "loses" (every tenth message), "doubles" (that message), "swaps"
 * (neighbours), "invents" (a message), or "place" (two messages at one place). Three more affect every fifth
 * transaction: "tears" (separates its messages), "keeps" (stores them but reports a failure), and "forgets" (the
 * acknowledgements). Messages that are not acknowledged after 300 ms are delivered again. */
extern const struct model toy_queue_model;

#endif
