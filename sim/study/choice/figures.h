/* What one seed of a design gave: its report, its verdict, and the evidence for its label. It has no pointers, so
 * it can travel between processes. */
#ifndef SIM_STUDY_CHOICE_FIGURES_H
#define SIM_STUDY_CHOICE_FIGURES_H

#include "sim/evaluate/evaluate.h"
#include "sim/judge/pacelc.h"
#include "sim/report/run_report.h"

struct run_figures {
    struct pacelc_evidence evidence;
    struct phrase failure; /* the first expectation or check that does not hold; "": none */
    /* What the check no-lost-writes finds if no period has lost writes. It holds unless later writes hide a loss, or
     * may do so (sim/judge/hidden_loss.h). */
    enum verdict covered_loss;
    struct run_report report; /* last, so that a copy can end with its findings */
};

/* The run must not be streaming. It leaves `account` as it is. `with_label` adds the evidence for the PACELC label,
 * which takes time, and needs the report that report_execute_compared has given for this run. */
void run_figures_measure(struct run *run, bool with_label, struct run_figures *figures);
/* Only the failure, and the label of a run with a partition. All other figures are 0. */
void run_figures_of_lean(struct run *run, struct run_figures *figures);

#endif
