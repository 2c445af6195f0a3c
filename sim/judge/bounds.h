/* A figure has a low and a high end, and a limit is judged by both (docs/concepts/verdicts.md#bounds). */
#ifndef SIM_JUDGE_BOUNDS_H
#define SIM_JUDGE_BOUNDS_H

#include "sim/check/verdict.h"
#include "sim/judge/reason.h"

struct expectation;

struct bound {
    double value;         /* may be infinite */
    struct reason reason; /* why it is not the measured value; no code: it is */
};

struct bounds {
    struct bound low, high;
};

[[nodiscard]] struct bounds bounds_exactly(double value);
/* The figure may also be `value`. Does nothing if that is between the ends. */
void bounds_widen(struct bounds *bounds, double value, struct reason reason);
/* The figure is at least `value`. */
void bounds_raise(struct bounds *bounds, double value, struct reason reason);

/* It holds if both ends meet the limit, is violated if no value between them does, and is otherwise inconclusive. */
enum verdict bounds_verdict(const struct bounds *bounds, const struct expectation *limit);
/* The reason of the end to which a limit that does not hold owes its verdict. It may have no code. */
struct reason bounds_reason(const struct bounds *bounds, double measured, const struct expectation *limit);

#endif
