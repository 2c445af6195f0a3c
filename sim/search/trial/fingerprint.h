/* What kind of failure a run ended in: two runs with the same fingerprint failed in the same way.
 *
 * A fingerprint names the check that broke, and the sentence that explains the violation, without its names, numbers
 * and times. If several checks broke, the first invariant counts, because later violations are its consequence; then
 * linearizability, then the others in their order. If no check broke, the fingerprint is the text of the first failed
 * expectation: "expected write.availability at least 99 %". If only a finding fails the run, it is its name:
 * "finding writes-lost". */
#ifndef SIM_SEARCH_TRIAL_FINGERPRINT_H
#define SIM_SEARCH_TRIAL_FINGERPRINT_H

#include "sim/check/finding_kinds.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"

enum { FINGERPRINT_BYTES = 240 };

struct fingerprint {
    char text[FINGERPRINT_BYTES]; /* "election-safety: store/# and store/# both lead term #"; empty: no failure */
    bool ends_process;            /* a crash that a run cannot catch, as it can a failed assertion of a handler */
};

/* The expectation that failed although no check did: a bound, a label, a fault that affected nothing, or a violation
 * that did not happen. An expectation about a metric without samples is returned only if no other failed. Returns NULL
 * if there is none. */
const struct run_expectation *fingerprint_expectation(const struct run *run);
/* The first bound that a metric misses, whether a check broke or not; NULL: none. */
const struct run_expectation *fingerprint_bound(const struct run *run);
struct fingerprint fingerprint_of_bound(const struct run_expectation *broken);

struct fingerprint fingerprint_of(const struct run *run);

struct fingerprint fingerprint_of_finding(enum finding_kind kind);
bool fingerprint_is_finding(const struct fingerprint *fingerprint);

/* The fingerprint of a run that crashed its process; `note` says what its code was doing, or is empty. */
struct fingerprint fingerprint_of_crash(int signal, const char *note);

bool fingerprint_is_crash(const struct fingerprint *fingerprint); /* a crash of the process, not of a node */
bool fingerprint_is_of_expectation(const struct fingerprint *fingerprint);
bool fingerprint_is_of_check(const struct fingerprint *fingerprint); /* no crash, finding or missed bound */
bool fingerprint_is_same(const struct fingerprint *a, const struct fingerprint *b);

/* The name of the check alone: "election-safety". Returns `name`. */
const char *fingerprint_check_name(const struct fingerprint *fingerprint, char *name, size_t size);

/* Length of the prefix to show beside the violation: for a check, its name without the pattern; for a crash or an
 * expectation, the whole text. */
int fingerprint_title(const struct fingerprint *fingerprint);

/* For a check of a design: the index of the expectation that says what it is about. Otherwise -1. */
int32_t fingerprint_asked_by(const struct fingerprint *fingerprint, const struct scenario *scenario);

#endif
