#include "sim/command/hunt/as_written.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/host/workers.h"
#include "sim/judge/findings/levels.h"
#include "sim/report/run_report.h"
#include "sim/search/trial/trial.h"

#include <stdlib.h>
#include <string.h>

struct order {
    const struct scenario *scenario;
    bool has_goals;
    struct findings *findings;
};

static bool judges_check(const struct order *order, const struct run_check *check) {
    const struct scenario *scenario = order->scenario;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_CHECK && it->is_for_own_faults && strcmp(it->subject, check->name) == 0) {
            return false;
        }
    }
    return true;
}

static bool is_judged(const struct order *order, const struct run *run, const struct run_finding *finding) {
    if (finding->fact.kind != FINDING_VIOLATED) {
        return finding_kinds[finding->fact.kind].is_of_service;
    }
    if (finding->fact.form == FOUND_CHECK) {
        return judges_check(order, &run->result->checks[finding->fact.index]);
    }
    return order->has_goals && fingerprint_bound(run) != NULL;
}

/* Runs in another process, because a model may crash. The hunt will then find that too. */
static int run_as_written(void *context, uint64_t task, struct text *out) {
    (void)task;
    const struct order *order = context;
    struct run_report *report = memory_new(1, sizeof *report);
    trial_watch();
    struct run *run = evaluate(order->scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS}, NULL);
    run_report_take(run, NULL, report);
    for (uint32_t i = 0; i < findings_count(&report->findings, FINDING_FAILURE); i++) {
        struct run_finding finding = report->findings.items[i];
        if (phrase_ends_with(finding.detail.text, ".")) {
            finding.detail.text[strlen(finding.detail.text) - 1] = '\0';
        }
        const char *joint = finding.detail.text[0] != '\0' ? "; " : "";
        if (!is_judged(order, run, &finding)) {
            finding.fact.is_off_topic = true;
            finding_set_level(&finding.fact, NULL);
        }
        finding.detail = phrase_of("%s%sin the scenario as it is written", finding.detail.text, joint);
        text_add_bytes(out, (const char *)&finding, sizeof finding);
    }
    run_free(run);
    free(report);
    return 0;
}

static bool take_findings(void *context, const struct worker_result *result) {
    const struct order *order = context;
    struct run_finding finding;
    for (size_t at = 0; result->status == 0 && at + sizeof finding <= result->length; at += sizeof finding) {
        memcpy(&finding, result->bytes + at, sizeof finding);
        findings_pool_one(order->findings, &finding);
    }
    return true;
}

void as_written_find(const struct scenario *scenario, bool has_goals, struct findings *findings) {
    struct order order = {scenario, has_goals, findings};
    workers_run(1, 1, run_as_written, take_findings, &order);
}
