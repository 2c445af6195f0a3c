/* For cases that need an extension. Code that cannot be compiled without one stands within #ifndef CORE_ALONE. */
#ifndef TESTS_CORE_ALONE_H
#define TESTS_CORE_ALONE_H

#include "sim/base/extensions.h"

#include <check.h>

/* In a build of the core, this ends the case, and tests/support/check_main.h reports it as skipped. */
static inline void skip_in_core(void) {
    ck_assert_msg(has_extensions, "the core has no extensions");
}

#endif
