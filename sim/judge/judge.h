/* The judge: it turns a finished run into its result. Only sim/evaluate calls it, in the order of this file. */
#ifndef SIM_JUDGE_JUDGE_H
#define SIM_JUDGE_JUDGE_H

#include "sim/judge/result.h"

/* Makes the rows. It needs only the run itself, and the reruns that it asks for. */
void judge_rows(struct run *run);
/* After the run's analysis: judges again the limits whose metrics leave out what the table of service shows. */
void judge_rows_by_analysis(struct run *run);
/* An effect that a changed scenario lacks is only gone if the unchanged scenario has it. This asks for that rerun. */
void judge_gone_effects(struct run *run);
/* Makes the findings, from the rows and the analysis. */
void judge_findings(struct run *run);

#endif
