/* What an operation of the history has to do with a counterexample. */
#ifndef SIM_CHECK_RELEVANCE_H
#define SIM_CHECK_RELEVANCE_H

#include "sim/check/verdict.h"

enum relevance {
    RELEVANCE_NONE,
    RELEVANCE_NAMED, /* it is part of the counterexample */
    RELEVANCE_CHANGE /* it may have changed what clients should see of the same keys or users */
};
enum relevance relevance_of(const struct check_result *result, const struct operation *operation);

/* What checkers take an operation for that has no result: "it is refused". NULL: it has a result. */
const char *relevance_without_result(const struct operation *operation);

#endif
