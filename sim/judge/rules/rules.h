/* The rules that a row passes through after its metric or its checker has answered. That answer can say too little: a
 * metric leaves out the requests that have not ended, and later writes hide a lost one. A rule takes a row, and returns
 * it or a new one. rules.c lists them in their order. */
#ifndef SIM_JUDGE_RULES_RULES_H
#define SIM_JUDGE_RULES_RULES_H

#include "sim/check/checks.h"
#include "sim/judge/result.h"

enum rule_set { RULES_OF_RUN, RULES_OF_ANALYSIS };

[[nodiscard]] struct run_expectation rules_apply(const struct run *run, enum rule_set set, struct run_expectation row);
void rules_apply_to_check(const struct run *run, const struct check_question *question, struct run_check *row);

/* Whether one of the scenario's expectations needs RULES_OF_ANALYSIS. */
bool rules_need_analysis(const struct scenario *scenario);

/* The row with another verdict. An endless value has no figure, and meets only a lower bound. */
[[nodiscard]] struct run_expectation row_inconclusive(struct run_expectation row, struct reason reason);
[[nodiscard]] struct run_expectation row_violated(struct run_expectation row, struct reason reason);
[[nodiscard]] struct run_expectation row_endless(struct run_expectation row, struct reason reason);

typedef struct run_expectation limit_rule(const struct run *run, struct run_expectation row);
typedef void check_rule(const struct run *run, const struct check_question *question, struct run_check *row);

/* ---- staleness.c: where writes overlap, the history shows only a part of the stale reads ---- */
limit_rule staleness_bound_limit;
check_rule staleness_bound_check;
check_rule staleness_demand_chance; /* a design that allows stale reads does not pass in a run that hides them */

/* ---- hidden_loss.c: later writes hide lost ones ---- */
limit_rule hidden_loss_bound_limit;
check_rule hidden_loss_check;
struct hidden_loss {
    double writes; /* the most that are lost in this run or in a rerun */
    sim_time stop; /* when the clients of that rerun stop; SIM_NEVER if it is this run */
};
/* False if the run has no write.lost, or no fault that could destroy writes while its clients send. */
bool hidden_loss_count(const struct run *run, struct hidden_loss *loss);

/* ---- unfinished.c: the end of a run cuts figures off, and a closed load hardly asks during an outage ---- */
limit_rule unfinished_bound_limit;

/* ---- effects.c: a changed scenario need not show what its author wanted to show ---- */
limit_rule effects_let_go;
bool effects_may_go(const struct scenario *scenario, const struct expectation *expectation);
void effects_confirm(struct run *run);

/* ---- product_gaps.c: a model lacks some behaviour of the product that it imitates ---- */
limit_rule gaps_bound_limit;
/* Makes the violations inconclusive that the product would not have. Returns whether a node outlives its product. */
bool gaps_judge_checks(struct run *run);

/* ---- outages.c: the metrics of availability leave out short outages, and those of single regions ---- */
limit_rule outages_bound_short, outages_bound_regions, outages_bound_failures;
bool outages_is_short_limit(const struct scenario *scenario, const struct expectation *limit);
bool outages_limits_time(const struct expectation *limit); /* it is a lower bound on the metric "availability" */
/* The share of the window in which the region in this column gets its requests served, or most of them. The limit is
 * on "availability", or on that of one kind of request. */
double outages_served_share(const struct run *run, const struct expectation *limit, uint32_t column);

/* ---- guarantees.c: a sparse load can miss what the design allows ---- */
limit_rule guarantees_demand_copies, guarantees_demand_claim, guarantees_demand_durability;
bool guarantees_apply_to(const struct scenario *scenario, const struct expectation *expectation);

#endif
