#include "sim/report/run_report.h"

#include "sim/analysis/analysis.h"
#include "sim/judge/result.h"

#include <string.h>

void run_report_take(const struct run *run, struct run_account *account) {
    account->cells = run->analysis->cells;
    account->cost = run->analysis->cost;
    memcpy(&account->findings, run->result->findings, findings_bytes(run->result->findings));
}

static const struct run_finding *find_failure(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->level == FINDING_FAILURE && it->kind != FINDING_VIOLATED) {
            return it;
        }
    }
    return nullptr;
}

const struct run_finding *account_failure(const struct run_account *account) {
    return find_failure(&account->findings);
}

struct run_finding run_report_failure(const struct run *run) {
    const struct run_finding *failure = find_failure(run->result->findings);
    return failure != nullptr ? *failure : (struct run_finding){.kind = FINDING_KINDS};
}
