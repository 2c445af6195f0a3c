/* Some requirements are about other runs than the one that a file describes: "survive" about the loss of each place,
 * and "load" about more requests. A case is such a derived scenario, with ordinary faults and expectations.
 *
 * The setting "case=NAME" chooses one when a scenario is read, as "design=NAME" chooses a design. */
#ifndef SIM_SCENARIO_CASES_H
#define SIM_SCENARIO_CASES_H

#include "sim/scenario/scenario.h"

#define CASE_SETTING "case="
#define CASE_OWN_RUN "as-written"
#define CASE_LOSS_PREFIX "lose-"
#define CASE_LIGHT_SUFFIX "-lightly"
#define METRIC_MONTHLY_COST "cost.per_month"

enum { CASE_NAME_BYTES = 200 };
enum { CASE_USUAL_SEEDS = 5 }; /* where luck could turn a result */

const char *cases_named_by(const char *setting);                   /* NULL: it is another setting */
const char *cases_chosen(const char *const *sets, uint32_t count); /* NULL: none */
bool cases_are_needed(const struct scenario *scenario);            /* by some expectation */
bool cases_has_requirements(const struct scenario *scenario);      /* also "stay_in", and a monthly cost */
bool cases_has_experiment(const struct scenario *scenario);        /* faults, or a load that changes */
bool cases_has_varying_load(const struct scenario *scenario);
bool cases_bounds_service(const struct expectation *expectation); /* it must also hold under a "load" */

bool cases_keep_check(const char *check); /* it must also hold across a loss */

/* An ideal machine carries any load. So a "load" gets a typical one, unless the file itself has chosen. */
bool cases_replace_machine(const struct scenario *scenario);

enum case_kind { CASE_AS_WRITTEN, CASE_HEALTHY, CASE_LOAD, CASE_LOSS };

struct scenario_case {
    enum case_kind kind;
    char name[CASE_NAME_BYTES]; /* "lose-us-east-1" */
    uint32_t requirement;       /* for a load or a loss: the index of its expectation */
    uint32_t lost;              /* the server, zone or region */
    bool is_light;              /* a loss with probes alone, which judges only the RTO */
};

/* The same loss with probes alone, for further seeds. False: its load cannot be light. */
bool cases_lighten(const struct scenario *scenario, struct scenario_case *which);
/* False: the scenario has no case of this name. */
bool cases_find(const struct scenario *scenario, const char *name, struct scenario_case *found);

/* Together, these judge all expectations. The first is the file's own run. free() them. */
struct scenario_case *cases_list(const struct scenario *scenario, uint32_t *count);

/* The case with this seed. NULL: it is not valid. `errors` may be NULL. */
struct scenario *cases_derive(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed,
                              struct text *errors);
/* The index of the expectation that the case's expectation number `own` comes from. */
uint32_t cases_origin_of(const struct scenario *scenario, const struct scenario_case *which, uint32_t own);

/* For the reader. A case drops the file's faults, times and expectations. So a setting of these that follows the choice
 * of a case changes that case instead, as when a search aims its faults elsewhere. */
bool cases_take_setting(const struct scenario_options *options, uint32_t index);
/* Frees the scenario, and returns the case that the options choose. */
struct scenario *cases_choose(struct scenario *scenario, const struct scenario_options *options, struct text *errors);

/* For a caller that judges the other cases itself, or none: only its resolved text keeps what needs them. */
void cases_leave_out(struct scenario *scenario);

#endif
