/* Test results as JUnit XML, which GitHub, GitLab and Jenkins can show. */
#ifndef SIM_COMMAND_TEST_JUNIT_H
#define SIM_COMMAND_TEST_JUNIT_H

#include "sim/base/text.h"

struct junit_case {
    const char *path; /* path of the scenario */
    char *label;      /* the run: "seed 7"; "" if there is only one */
    double wall_s;
    const char *skipped; /* the reason why it did not run; NULL: it ran */
    bool has_failed;
    bool is_error;      /* it has failed because a file could not be read or written */
    const char *output; /* the reason of a failure, whose first line becomes the message; and the findings */
};

void junit_write(const struct junit_case *cases, size_t count, struct text *out);

#endif
