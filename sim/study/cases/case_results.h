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
    bool is_near;             /* a latency that fails by less than the usual error of an estimated round trip */
    uint32_t own_expectation; /* its index in the case */
    uint64_t seed;
    char case_name[CASE_NAME_BYTES];
    char shown[48];       /* "37 ms", "never", "16% fail" */
    struct phrase reason; /* unless it holds: "without Virginia, 15 acknowledged writes are lost" */
    struct phrase gap;    /* what the model of a product lacks in this run; "": nothing */
};

/* Appends a struct case_result to `out` for each expectation of a concluded run of this case, and one for the rest. */
void case_results_take(const struct scenario *design, const struct scenario_case *which, const struct run *run,
                       const struct run_report *report, struct text *out);

/* Runs the case for them. Returns the number of its events. */
uint64_t case_results_run(const struct scenario *design, const struct scenario_case *which, uint64_t seed,
                          struct text *out);

/* For a latency that is too long: repeats its run, and adds to the reason what a request of that length waited for. */
void case_results_explain(const struct scenario *design, struct case_result *result);

struct case_result case_results_at(const char *bytes, size_t index); /* the bytes need not be aligned */

#endif
