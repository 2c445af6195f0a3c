/* What extensions add to the HTML report of a run with services. See sim/base/extensions.h. */
#ifndef VIZ_REPORT_ADDITIONS_H
#define VIZ_REPORT_ADDITIONS_H

#include "sim/analysis/utilisation.h"
#include "sim/base/extensions.h"
#include "sim/report/sentence.h"

struct html_addition {
    /* The first two return true if they have written a story, which then replaces that of the core. */
    bool (*lead)(const struct run *run, const struct sentence *sentence, struct text *out); /* a whole section */
    bool (*violation)(const struct run *run, const struct run_check *check, bool is_folded, struct text *out);
    void (*sections)(const struct run *run, const struct utilisation *utilisation,
                     struct text *out); /* after violations */
};
extern const struct html_addition *const html_additions[];

#endif
