#include "sim/base/memory.h"
#include "sim/judge/findings/detectors.h"
#include "sim/judge/judge.h"
#include "sim/run/words/names.h"

#include <string.h>

static void (*const detectors[])(const struct analysis *, struct findings *) = {
    detect_verdicts, detect_service,   detect_data,    detect_systems, detect_design,  detect_survival,
    detect_feeds,    detect_failovers, detect_machine, detect_retries, detect_scenario};

/* A subject stays as people type it, because scripts read it. */
static void use_names(const struct run *run, struct findings *findings) {
    for (struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        struct phrase name = it->subject;
        names_replace(run, name.text, sizeof name.text);
        if (strcmp(name.text, it->subject.text) != 0) {
            it->subject_name = name;
        }
        names_replace(run, it->detail.text, sizeof it->detail.text);
    }
}

bool account_blames_no_fault(const struct findings *findings) {
    for (const struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->kind == FINDING_STALE_READS && it->period == NORMAL_PERIOD) { /* a short start may have none */
            return true;
        }
    }
    return findings_find(findings, FINDING_FAILS_WITHOUT_FAULT) != NULL ||
           findings_find(findings, FINDING_BACKLOG_GROWS) != NULL;
}

void judge_findings(struct run *run) {
    struct findings *findings = memory_new(1, sizeof *findings);
    findings_begin(findings, run->seed);
    /* The times and the service of a script are its author's, so it has only the findings of the first detector. */
    for (size_t i = 0; i < (run->player != NULL ? 1 : sizeof detectors / sizeof detectors[0]); i++) {
        detectors[i](run->analysis, findings);
    }
    use_names(run, findings);
    levels_apply(run, findings);
    run->result->findings = findings;
    detect_open_checks(run, findings);
}
