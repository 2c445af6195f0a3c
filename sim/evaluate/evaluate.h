/* The one way from a scenario to its verdict: simulate, analyse, judge. docs/internals/verdict.md shows the stages.
 *
 * The verdict is then result_verdict(run->result). sim/diagnose looks for causes, and sim/report has the words. */
#ifndef SIM_EVALUATE_EVALUATE_H
#define SIM_EVALUATE_EVALUATE_H

#include "sim/judge/result.h"
#include "sim/run/planner.h"

struct choice_setting;

/* When a run with faults gets a control run (sim/analysis/control.h). */
enum control_use {
    CONTROL_IF_AFFORDABLE,
    /* For a trial of a search: not if the time before the first fault shows what is normal. Trouble that comes later is
     * then put down to the faults, so a search for trouble that may need no fault cannot use this. */
    CONTROL_IF_NEEDED,
    CONTROL_NEVER /* the caller has judged the scenario without its faults already */
};

/* What follows the simulation. An all-zero plan makes the analysis and the findings. */
struct evaluation_plan {
    bool skips_findings;                   /* and the analysis, with the rules that need it (limits_need_table) */
    const struct choice_setting *setting;  /* the columns of the table of service; nullptr: those of the scenario */
    const struct scenario *later_scenario; /* that run_change will give the run, with its faults; nullptr: none */
    enum control_use control;
    bool measures_periods; /* the table gets the further figures of a comparison. The run must not be streaming */
    /* An effect that a changed scenario lacks holds only if the unchanged scenario has it. Without this, it holds. */
    bool confirms_effects;
    /* For a caller that has that run, or wants to keep it. nullptr: the planner makes it. */
    enum rerun_end (*find_unchanged)(void *context, const struct run *changed, const struct run **unchanged);
    void *context;
};
extern const struct evaluation_plan evaluation_of_rows; /* it sets only `skips_findings` */

/* `plan` may be nullptr. run_free frees all that the evaluation has made. */
[[nodiscard]] struct run *evaluate(const struct scenario *scenario, const struct run_options *options,
                                   const struct evaluation_plan *plan);

/* The same in parts, for a caller that advances the run itself, with run_until. It may free the run at any time.
 * Until the rows are judged, the result is empty. */
[[nodiscard]] struct run *evaluation_begin(const struct scenario *scenario, const struct run_options *options,
                                           const struct evaluation_plan *plan);
void evaluation_judge_rows(struct run *run); /* optional: the part of the next that needs no analysis */
void evaluation_finish(struct run *run);

#endif
