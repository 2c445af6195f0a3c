/* The rows of checks: it puts each chosen check to its checker, once for each owner. Only for sim/judge. */
#ifndef SIM_JUDGE_CHECKS_H
#define SIM_JUDGE_CHECKS_H

#include "sim/check/checks.h"
#include "sim/judge/result.h"

void checks_judge(struct run *run);
void checks_weigh(struct run *run); /* when their verdicts are final */

bool run_check_is_for(const struct run_check *check, const struct expectation *expectation);
/* Why a check that is inconclusive is so: its own reason, or what its checker says. */
struct reason run_check_reason(const struct run *run, const struct run_check *check);
struct reason reason_without_chance(const char *check, const struct check_subject *about);

/* ---- For claims.c ---- */

/* A row without a verdict. `owner` is an index of what the check's row names as its owner. */
struct run_check checks_new_row(const struct run *run, const struct check *check, uint32_t owner);
struct check_question checks_question(const struct run *run, const struct check *check, uint32_t owner,
                                      struct check_memory *memory);
/* Gives the row its verdict. False: the check does not apply. */
bool checks_ask(const struct run *run, const struct check_question *question, struct run_check *row);
void checks_add(struct run *run, const struct run_check *row); /* the earlier rows may move */
void checks_add_unchecked(struct run *run, struct unchecked_claim claim);
/* The rule for all checks: what could not have failed does not hold. */
bool checks_lacks_chance(const struct check_result *result);

#endif
