#include "sim/report/run_report.h"

#include "sim/analysis/analysis.h"
#include "sim/base/memory.h"
#include "sim/judge/result.h"
#include "sim/report/findings/tell.h"

#include <stdlib.h>

void run_report_take(const struct run *run, const struct limiting_settings *limits, struct run_report *report) {
    report->cells = run->analysis->cells;
    report->cost = run->analysis->cost;
    findings_tell(run, limits, &report->findings);
}

static const struct run_finding *find_failure(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->fact.level == FINDING_FAILURE && it->fact.kind != FINDING_VIOLATED) {
            return it;
        }
    }
    return nullptr;
}

const struct run_finding *run_report_first_failure(const struct run_report *report) {
    return find_failure(&report->findings);
}

struct run_finding run_report_failure_of(const struct run *run) {
    struct run_finding failure = {.fact.kind = FINDING_KINDS};
    if (result_verdict(run->result) == VERDICT_VIOLATED) {
        struct findings *findings = memory_new(1, sizeof *findings);
        findings_tell(run, nullptr, findings);
        failure = find_failure(findings) != nullptr ? *find_failure(findings) : failure;
        free(findings);
    }
    return failure;
}
