/* The account of a run: its table of service, and its findings. Every command takes its facts from here. A command
 * chooses which runs to make, but not which facts to show. */
#ifndef SIM_EVALUATE_EVALUATE_H
#define SIM_EVALUATE_EVALUATE_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/utilisation.h"
#include "sim/judge/findings/finding.h"

/* It has no pointers, so it can travel between processes. The findings come last, so that a copy can end with them. */
struct run_account {
    struct run_cells cells;
    double cost; /* of a million operations without faults; 0: there are no prices */
    struct findings findings;
};

/* Like run_execute, and fills in the account. `setting` has the columns of the table; NULL: those of the scenario. */
struct run *account_execute(const struct scenario *scenario, const struct run_options *options,
                            const struct choice_setting *setting, struct run_account *account);
/* The same without a twin, for a caller that has judged the scenario without its faults already. */
struct run *account_execute_alone(const struct scenario *scenario, const struct run_options *options,
                                  const struct choice_setting *setting, struct run_account *account);
/* The same for a trial of a search. It has no twin if the time before the first fault shows what is normal. Trouble
 * that comes later is then put down to the faults, so a search for trouble that may need no fault cannot use it. */
struct run *account_execute_trial(const struct scenario *scenario, const struct run_options *options,
                                  const struct choice_setting *setting, struct run_account *account);
bool account_blames_no_fault(const struct findings *findings); /* whether they have such trouble */
/* The same for a comparison, which has some further figures. The run must not be lean. */
struct run *account_execute_compared(const struct scenario *scenario, const struct run_options *options,
                                     const struct choice_setting *setting, struct run_account *account);

/* The first finding that fails the run, other than a violated check or a missed expectation; NULL: there is none. */
const struct run_finding *account_failure(const struct run_account *account);
/* For FINDING_WRITES_LOST and FINDING_WORK_LOST: whether such a loss would fail a run of the scenario. */
bool account_fails_on(const struct scenario *scenario, enum finding_kind loss);
bool account_judges_limits(const struct scenario *scenario); /* whether an expectation needs the table of service */
/* Like run_execute, for a caller that only needs the verdict and its reason. It makes an account only if that can fail
 * the run. `failure` gets that finding; its kind is FINDING_KINDS if there is none. */
struct run *account_judge(const struct scenario *scenario, const struct run_options *options,
                          struct run_finding *failure);

/* For a caller that advances the run itself, with run_until. account_prepare stands in for run_prepare. Call
 * account_finish after run_conclude; it frees the accountant. `fullness` may be NULL; otherwise the caller frees it. */
struct accountant;
struct run *account_prepare(const struct scenario *scenario, const struct run_options *options,
                            const struct choice_setting *setting, struct run_account *account,
                            struct accountant **accountant);
void account_make_trial(struct accountant *accountant); /* as in account_execute_trial */
void account_finish(struct accountant *accountant, struct fullness *fullness);
void account_abandon(struct accountant *accountant); /* in its place, for a run that will not be concluded */

/* The twin need not repeat the time before the first fault: a copy of the process can go on from there. Advance the run
 * to the branching time, which is 0 if there is none. The copy then calls account_become_twin, which adds no bytes if
 * it is interrupted. If account_finish needs the twin, it asks `source` for those bytes; without them, it repeats the
 * run. */
struct twin_source {
    bool (*fetch)(void *context, struct text *bytes);
    void *context;
};
sim_time account_branching_time(const struct run *run);
void account_become_twin(struct accountant *accountant, struct text *out);
void account_expect_twin(struct accountant *accountant, struct twin_source source);

/* Call it if the run's verdict has changed since, as run_confirm_gone_effects can make it. */
void account_renew_verdict(const struct run *run, struct run_account *account);

#endif
