#include "sim/ext/teaching/command/course_guess.h"

#include "sim/command/report/report.h"
#include "sim/ext/teaching/practice/guess.h"
#include "sim/report/metric_words.h"

#include <stdio.h>
#include <string.h>

bool course_guess_ask(const struct course_guess *guess, const char *metric, double *value) {
    char line[128];
    printf("What do you expect?\n");
    report_wrapped(stdout, guess->words, 0, 0);
    for (;;) {
        printf("Your guess, %s (Enter: just show me): ", metric_value_form(metric));
        fflush(stdout);
        if (fgets(line, sizeof line, stdin) == NULL || line[strspn(line, " \n")] == '\0') {
            printf("\n");
            return false;
        }
        line[strcspn(line, "\n")] = '\0';
        if (guess_read(metric, line, value)) {
            printf("\n");
            return true;
        }
        printf("Found \"%s\"; expected %s.\n", line, metric_value_form(metric));
    }
}
