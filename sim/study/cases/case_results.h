/* What one run of a case says about the requirements of its design. */
#ifndef SIM_STUDY_CASES_CASE_RESULTS_H
#define SIM_STUDY_CASES_CASE_RESULTS_H

#include "sim/evaluate/evaluate.h"
#include "sim/report/run_report.h"
#include "sim/scenario/cases.h"

#define RESULT_OF_REST UINT32_MAX /* the guarantees and findings that no expectation names */

enum requirement_part { PART_WHOLE, PART_RTO, PART_RPO };

/* It has no pointers, so it can travel between processes. */
struct case_result {
    uint32_t expectation; /* of the design; or RESULT_OF_REST */
    enum requirement_part part;
    enum verdict verdict;
    double value, limit; /* NAN: there is none */
    double strain;       /* of two results with one verdict, the one with more is worse */
    bool is_latency;
    bool is_near; /* a latency that fails by less than the usual error of an estimated round trip */
    /* The following are about the whole run, so only the result of the rest has them. */
    bool has_election, has_lucky_leader; /* after a fault; the second: nothing says which region wins it */
    bool is_repeated;                    /* at the real load throughout */
    bool falls_behind;                   /* without a fault, a backlog grows or a replica lags */
    uint64_t events;                     /* with those of its reruns */
    uint32_t own_expectation;            /* its index in the case */
    uint64_t seed;
    char case_name[CASE_NAME_BYTES];
    char shown[48];       /* "37 ms", "never", "16% fail" */
    struct phrase reason; /* unless it holds: "without Virginia, 15 acknowledged writes are lost" */
    struct phrase bill;   /* of a monthly cost: "servers 1,825, traffic 650" */
    struct phrase gap;    /* what the model of a product lacks in this run; "": nothing */
};

/* Appends a struct case_result to `out` for each expectation of a concluded run of this case, and one for the rest. */
void case_results_take(const struct scenario *design, const struct scenario_case *which, const struct run *run,
                       const struct run_report *report, struct text *out);

/* Runs the case for them. Returns the number of its events. */
uint64_t case_results_run(const struct scenario *design, const struct scenario_case *which, uint64_t seed,
                          struct text *out);

/* For a latency that is too long: repeats its run, and adds to the reason what a request of that length waited for.
 * Its `events` become those of that. */
void case_results_explain(const struct scenario *design, struct case_result *result);

struct case_result case_results_at(const char *bytes, size_t index); /* the bytes need not be aligned */

bool case_result_is_worse(const struct case_result *one, const struct case_result *other);

#endif
