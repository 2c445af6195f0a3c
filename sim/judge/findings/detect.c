#include "sim/judge/findings/detectors.h"
#include "sim/judge/findings/levels.h"
#include "sim/judge/judge.h"

#include <assert.h>
#include <stdcountof.h>

static void (*const detectors[])(const struct run *) = {
    detect_service, detect_data,      detect_systems, detect_design,  detect_survival,
    detect_feeds,   detect_failovers, detect_machine, detect_retries, detect_scenario};

void finding_add(const struct run *run, struct finding finding) {
    struct run_result *result = run->result;
    assert(finding.kind < FINDING_KINDS);
    finding_set_level(&finding, run);
    result->findings = arena_array_reserve(world_state(run->world), result->findings, result->finding_count,
                                           &result->finding_capacity, sizeof *result->findings);
    result->findings[result->finding_count++] = finding;
}

void judge_findings(struct run *run) {
    assert(run->result->has_rows && run->result->finding_count == 0 && run->analysis != nullptr);
    detect_verdicts(run);
    /* The times and the service of a script are its author's, so it has no other findings. */
    for (size_t i = 0; i < countof(detectors) && run->player == nullptr; i++) {
        detectors[i](run);
    }
    detect_open_checks(run);
}
