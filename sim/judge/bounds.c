#include "sim/judge/bounds.h"

#include "sim/run/run.h"

#include <assert.h>

struct bounds bounds_exactly(double value) {
    return (struct bounds){{.value = value}, {.value = value}};
}

void bounds_widen(struct bounds *bounds, double value, struct reason reason) {
    assert(reason.code != REASON_NONE);
    if (value < bounds->low.value) {
        bounds->low = (struct bound){value, reason};
    } else if (value > bounds->high.value) {
        bounds->high = (struct bound){value, reason};
    }
}

void bounds_raise(struct bounds *bounds, double value, struct reason reason) {
    if (value > bounds->low.value) {
        bounds_widen(bounds, value, reason);
        bounds->low = (struct bound){value, reason};
    }
}

static bool contains(const struct bounds *bounds, double value) {
    return bounds->low.value <= value && value <= bounds->high.value;
}

enum verdict bounds_verdict(const struct bounds *bounds, const struct expectation *limit) {
    assert(bounds->low.value <= bounds->high.value);
    const bool allows_low = expectation_allows(limit, bounds->low.value);
    const bool allows_high = expectation_allows(limit, bounds->high.value);
    if (allows_low && allows_high) {
        return VERDICT_HOLDS;
    }
    const double edge = limit->has_equal ? limit->equal : limit->has_low ? limit->low : limit->high;
    const bool allows_some = allows_low || allows_high || (contains(bounds, edge) && expectation_allows(limit, edge));
    return allows_some ? VERDICT_INCONCLUSIVE : VERDICT_VIOLATED;
}

struct reason bounds_reason(const struct bounds *bounds, double measured, const struct expectation *limit) {
    if (bounds_verdict(bounds, limit) == VERDICT_VIOLATED) {
        return bounds->low.value == measured ? bounds->low.reason : (struct reason){};
    }
    const bool differs_at_low = expectation_allows(limit, bounds->low.value) != expectation_allows(limit, measured);
    return differs_at_low || bounds->high.reason.code == REASON_NONE ? bounds->low.reason : bounds->high.reason;
}
