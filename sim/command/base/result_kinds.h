/* The kinds of files that commands write as results. A result replaces only a file of its own kind, which is known by
 * how it begins. So each pattern must also match what earlier releases wrote. */
#ifndef SIM_COMMAND_BASE_RESULT_KINDS_H
#define SIM_COMMAND_BASE_RESULT_KINDS_H

#include <stdbool.h>

struct result_kind {
    const char *noun; /* "a report" */
    /* An extended regular expression. It sees only the visible ASCII characters of a file's beginning, so line ends,
     * indentation and byte order marks do not matter. */
    const char *pattern;
};

extern const struct result_kind result_report, result_png, result_svg, result_pdf, result_junit, result_sweep_csv,
    result_baseline, result_program_log, result_program_calls;

bool result_is_of_kind(const char *path, const struct result_kind *kind);

/* The kind that goes with a name such as "ops.csv" or "tail.png". NULL: it is no result, but for example a scenario. */
const struct result_kind *result_kind_named(const char *name);

#endif
