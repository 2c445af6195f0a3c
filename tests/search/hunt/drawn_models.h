/* Models for which hunts draw scenarios. They cannot run. */
#ifndef TESTS_SEARCH_HUNT_DRAWN_MODELS_H
#define TESTS_SEARCH_HUNT_DRAWN_MODELS_H

#include "sim/spacelike.h"

enum {
    DRAWN_STORE,
    DRAWN_QUEUE,
    DRAWN_FEED,
    DRAWN_IDS,
    DRAWN_SHOP,
    DRAWN_ANSWERS,
    DRAWN_LIMITER,
    DRAWN_SPREAD,
    DRAWN_GUARD,
    DRAWN_LIBRARY,
    DRAWN_COUNT
};

extern const struct model *const drawn_models[DRAWN_COUNT];

#endif
