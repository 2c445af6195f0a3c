/* The checks of a user's own programs. */
#ifndef SIM_CHECK_PROGRAMS_H
#define SIM_CHECK_PROGRAMS_H

#include "sim/check/checks.h"

check_judge programs_judge_exits, programs_judge_tests, programs_judge_assertion;

#endif
