/* The main function of a Check test file: runs the suite and prints TAP. Include it once, after the other
 * headers, and define `static Suite *make_suite(void)`. */
#ifndef TESTS_CHECK_MAIN_H
#define TESTS_CHECK_MAIN_H

#include <check.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static Suite *make_suite(void);

/* Check's own macro keeps its arguments in variables. These outlive the text of a phrase that a function returns. */
[[maybe_unused]] static void assert_same_text(const char *found, const char *expected, const char *file, int line) {
    if (found == NULL || expected == NULL || strcmp(found, expected) != 0) {
        _ck_assert_failed(file, line, "texts differ", "found \"%s\"; expected \"%s\"", found != NULL ? found : "(null)",
                          expected != NULL ? expected : "(null)");
    }
}
#undef ck_assert_str_eq
#define ck_assert_str_eq(found, expected) assert_same_text(found, expected, __FILE__, __LINE__)

/* A fixture for cases whose worker processes get SIGALRM: Check's own handler would end the case as well. */
__attribute__((unused)) static void let_workers_end(void) {
    signal(SIGALRM, SIG_DFL);
}

/* If an unchecked fixture fails, Check leaves out its cases and prints nothing, so the program would seem to pass. */
static void report_failed_fixtures(SRunner *runner) {
    TestResult **failures = srunner_failures(runner);
    for (int i = 0; i < srunner_ntests_failed(runner); i++) {
        if (tr_ctx(failures[i]) == CK_CTX_SETUP) {
            printf("Bail out! a fixture of %s failed: %s\n", tr_tcname(failures[i]), tr_msg(failures[i]));
        }
    }
    free(failures);
}

int main(void) {
    setenv("CK_TAP_LOG_FILE_NAME", "-", 0);
    setenv("CK_DEFAULT_TIMEOUT", "60", 0); /* generous, so that it only ends tests that hang */
    SRunner *runner = srunner_create(make_suite());
    srunner_run_all(runner, CK_SILENT);
    report_failed_fixtures(runner);
    srunner_free(runner);
    return 0; /* TAP reports failures; another status would count as an error of the test program */
}

#endif
