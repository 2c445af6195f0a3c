#include "sim/study/choice/figures.h"

#include "sim/judge/hidden_loss.h"
#include "sim/report/expectation.h"

#include <string.h>

/* The letter for normal operation comes from the run without faults, as the table's staleness does. */
static void add_label(struct run *run, uint32_t system, struct run_figures *figures) {
    struct run_cells *cells = &figures->report.cells;
    figures->evidence = pacelc_of_run(run, system)->evidence;
    figures->evidence.reads = cells->periods[NORMAL_PERIOD].stale.reads;
    figures->evidence.stale_reads = cells->periods[NORMAL_PERIOD].stale.stale;
    figures->evidence.missed = cells->normal_reads.missed;
    figures->evidence.chances = cells->normal_reads.chances;
}

static struct phrase find_failure(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count && result_verdict(run->result) != VERDICT_HOLDS; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        if (judged->verdict == result_verdict(run->result)) {
            struct text words = {0};
            expectation_outcome(judged, &words);
            const struct phrase failure = phrase_of("%s", words.bytes);
            text_free(&words);
            return failure;
        }
    }
    const struct run_check *check = run_first_failure(run);
    return phrase_of("%s", check != NULL ? check->label : "");
}

static enum verdict find_covered_loss(const struct run *run, const struct run_report *report) {
    const struct run_finding *loss = findings_find(&report->findings, FINDING_WRITES_LOST);
    for (uint32_t i = 0; i < report->cells.period_count; i++) {
        if (report->cells.periods[i].lost_writes > 0) {
            return VERDICT_HOLDS;
        }
    }
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        if (strcmp(it->name, "no-lost-writes") == 0 && it->result.verdict == VERDICT_VIOLATED) {
            return VERDICT_VIOLATED;
        }
    }
    struct run_check row = {};
    if (loss != NULL) {
        hidden_loss_judge(run, &row);
    }
    return row.result.verdict;
}

void run_figures_measure(struct run *run, bool with_label, struct run_figures *figures) {
    const uint32_t system = run_called_system(run, 0);
    memset(figures, 0, offsetof(struct run_figures, report));
    figures->failure = find_failure(run);
    if (with_label) {
        figures->covered_loss = find_covered_loss(run, &figures->report);
    }
    if (with_label && system != UINT32_MAX) {
        add_label(run, system, figures);
    }
}

void run_figures_of_lean(struct run *run, struct run_figures *figures) {
    memset(figures, 0, offsetof(struct run_figures, report));
    figures->failure = find_failure(run);
    if (run_has_partition(run) && run_called_system(run, 0) != UINT32_MAX) {
        figures->evidence = pacelc_of_run(run, run_called_system(run, 0))->evidence;
    }
}
