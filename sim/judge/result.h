/* The result of a run: a row for each check, claim and expectation, and its findings. The verdict is not stored.
 * result_verdict computes it, and nothing else ranks verdicts. */
#ifndef SIM_JUDGE_RESULT_H
#define SIM_JUDGE_RESULT_H

#include "sim/check/finding_kinds.h"
#include "sim/judge/bounds.h"
#include "sim/judge/reason.h"
#include "sim/run/run.h"

/* What a row means for the verdict of its run. */
enum row_weight {
    WEIGHT_COUNTS,
    WEIGHT_LISTED,      /* nothing depends on it, or an expectation's row speaks for it */
    WEIGHT_CONSEQUENCE, /* it is violated, but only as part of a violation that the scenario expects */
    WEIGHT_DEFERRED     /* the caller judges it, over all its seeds */
};

struct run_check {
    const char *name;  /* its name in the table of checks: "linearizable", "election-safety" */
    const char *label; /* the name, plus its owner if another check has the same name: "linearizable of shop" */
    const struct check_subject *about; /* for a check of services: what its expectation names; else nullptr */
    const char *about_text;            /* the same in words */
    const char *assertion;             /* for the check of one: its name; else nullptr */
    uint32_t system;                   /* index of the system, for an invariant; UINT32_MAX means the whole run */
    uint32_t data;     /* index of the system that holds the data, if several workloads share it; else UINT32_MAX */
    uint16_t workload; /* for a check of histories, the first workload that shares the data; otherwise UINT16_MAX */
    bool was_asked;    /* named by an expectation */
    bool is_claim;     /* judged only because a model claims it */
    bool violation_expected;
    bool is_vacuous; /* inconclusive because it had no chance to fail: treated as if no expectation named it */
    enum row_weight weight;
    struct check_result result;
    struct reason reason; /* if it has a code, the verdict is not the checker's own, and neither is its explanation */
    /* For a violated claim: the first fault that the claim does not cover, before which it is judged; or nullptr. */
    const struct fault_occurrence *judged_until;
    const struct run_check *harm; /* for an illegal step: the first other check that breaks after it; or nullptr */
};

/* A claim that applies to the run, but that the run cannot decide. It does not affect the verdict. */
struct unchecked_claim {
    const char *name;
    uint32_t system;
    bool is_excused; /* it is violated, but something outside the model can explain that */
    struct reason reason;
};

struct run_expectation {
    const struct expectation *expectation;
    enum verdict verdict;
    enum row_weight weight;
    bool has_value;
    bool is_gone;         /* the expected effect is gone, but that counts as holding because the scenario was changed */
    double value;         /* value of a metric, or of touched.total */
    struct bounds bounds; /* of that figure; both are 0 for a row without one */
    struct reason reason;
    const char *clients; /* the worst region, if the limit is for each; otherwise nullptr */
};

/* A condition for any pass. The run is inconclusive if the row counts, and has a reason. */
struct run_condition {
    enum row_weight weight;
    struct reason reason;
};

/* It is in the memory of the run's world, so run_restore empties it. */
struct run_result {
    bool has_rows;
    struct run_check *checks;
    uint32_t check_count, check_capacity;
    struct unchecked_claim *unchecked;
    uint32_t unchecked_count, unchecked_capacity;
    struct run_expectation *expectations;
    uint32_t expectation_count;
    struct run_condition validity; /* what was simulated is what the scenario describes, and all of it was judged */
    struct run_condition evidence; /* something had a chance to fail (vacuous.h) */
    struct finding *findings;      /* none in an evaluation that skips them */
    uint32_t finding_count, finding_capacity;
    const struct open_gap *gaps;       /* sim/analysis/product_gaps.h; nullptr until requested */
    const struct aftermath *aftermath; /* sim/judge/aftermath.h; nullptr until requested */
    uint64_t further_events;           /* of its reruns */
    struct pacelc **pacelc;            /* one per system, by pacelc.h; nullptr until requested */
};

/* The row with this verdict. The last one judges it by the ends of its figure. */
[[nodiscard]] struct run_expectation row_inconclusive(struct run_expectation row, struct reason reason);
[[nodiscard]] struct run_expectation row_violated(struct run_expectation row, struct reason reason);
[[nodiscard]] struct run_expectation row_of_figure(const struct expectation *limit, double value, struct bounds bounds);

const struct open_gap *result_open_gaps(const struct run *run); /* gaps_list_open, which it asks only once */

/* The worst of the rows that count, and of the findings by their level: violated, then inconclusive, then holds. */
[[nodiscard]] enum verdict result_verdict(const struct run_result *result);

bool run_check_is_unexpected(const struct run_check *check); /* it is violated, and that fails the run */
bool run_check_is_step(const struct run_check *check); /* its violation is an illegal step, which need do no harm */
/* The name of the system or workload that a check is about; nullptr: the whole run, or the only one. */
const char *run_check_owner(const struct run *run, const struct run_check *check);

/* The check whose violation is the run's failure; nullptr if none broke. Expected violations do not count. */
const struct run_check *run_first_failure(const struct run *run);
/* The one violation that headlines, stories, pictures and the window explain; nullptr: no check is violated. It is a
 * failure if there is one. The earliest wrong step or broken invariant comes first, because it is nearest to the cause.
 */
const struct run_check *run_explained_violation(const struct run *run);

const struct finding *result_find(const struct run_result *result, enum finding_kind kind); /* the first; or nullptr */
bool result_has_reason(const struct run_result *result, enum reason_code code); /* one of its expectations has */
/* What the run lacks for a pass; nullptr: nothing, or it is violated anyway. */
const struct reason *result_missing_evidence(const struct run_result *result);

#endif
