/* A service runs the lists of steps that a scenario gives it (sim/ext/services/design/design.h). */
#ifndef MODELS_SERVICE_SERVICE_H
#define MODELS_SERVICE_SERVICE_H

#include "sim/spacelike.h"

extern const struct model service_model;

#endif
