#include "sim/base/interrupt.h"

#include <stddef.h>

static const double grace_s = 1;

static double (*interrupt_age_s)(void);

void interrupt_set_source(double (*age_s)(void)) {
    interrupt_age_s = age_s;
}

bool interrupt_is_asked(void) {
    return interrupt_age_s != NULL && interrupt_age_s() >= 0;
}

bool interrupt_is_overdue(void) {
    return interrupt_age_s != NULL && interrupt_age_s() >= grace_s;
}
