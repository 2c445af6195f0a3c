/* The PACELC labels of a run, and the answers behind them. */
#include "viz/run/facts.h"

#include <stdio.h>

void facts_take_pacelc(struct facts *facts, struct run *run) {
    if (!run_has_partition(run)) {
        return;
    }
    for (uint32_t i = 0; run_called_system(run, i) != UINT32_MAX && facts->pacelc_count < FACT_MOST_PACELC; i++) {
        const struct pacelc *pacelc = pacelc_of_run(run, run_called_system(run, i));
        if (run->scenario->systems[pacelc->system].nodes < 2) {
            continue;
        }
        struct fact_pacelc *fact = &facts->pacelc[facts->pacelc_count++];
        snprintf(fact->system, sizeof fact->system, "%s", run->scenario->systems[pacelc->system].name);
        snprintf(fact->label, sizeof fact->label, "%s", pacelc->verdict.label);
        for (int question = 0; question < PACELC_QUESTION_COUNT; question++) {
            fact->answers[question] = pacelc_answer_of(run, pacelc, (enum pacelc_question)question);
        }
    }
}
