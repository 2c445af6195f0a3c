/* Checks of a design: they are about the endpoints and tables that `subject` of the question names. */
#ifndef SIM_CHECK_DATA_DESIGNS_H
#define SIM_CHECK_DATA_DESIGNS_H

#include "sim/check/checks.h"

struct check_result designs_check(const struct check *check, const struct check_question *question);

#endif
