#include "sim/command/report/report_advice.h"

#include "sim/command/report/report.h"
#include "sim/report/causes/retry_words.h"

#include <string.h>

static void report_note(const char *system, const char *advice, FILE *to) {
    if (advice != NULL) {
        fprintf(to, "  note: %s: ", system);
        report_wrapped(to, advice, 10 + (uint32_t)strlen(system), 8);
    }
}

void report_vain_retries(const struct scenario *scenario, FILE *to) {
    for (uint32_t i = 0; retry_nodes_may_be_silent(scenario) && i < scenario->workload_count; i++) {
        const struct call_policy *policy = &scenario->workloads[i].policy;
        if (policy->retries.attempts > 1 && policy->retries.timeout == SIM_NEVER) {
            report_note(retry_callers_name(&scenario->workloads[i]),
                        "\"retries\" without a \"timeout\" only repeat rejected requests. A node that does not reply "
                        "uses up the whole deadline, and no time is left for a second attempt.",
                        to);
        }
    }
}
