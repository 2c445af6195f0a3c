#include "sim/command/run/run_script.h"

#include "sim/machine/inspect/step_watcher.h"
#include "sim/run/script/review.h"

static void print_if_any(const struct text *text, const char *before, FILE *to) {
    if (text->length > 0) {
        fprintf(to, "%s%s", before, text->bytes);
    }
}

void run_script_tell_problems(const struct run *run) {
    struct script_review review = script_review(run->scenario);
    print_if_any(&review.skipped, "", stderr);
    print_if_any(&review.unmet, "", stderr);
    script_review_free(&review);
}

void run_script_report(const struct run *run, const struct report_style *style, FILE *to) {
    struct script_review review = script_review_with_transcript(run->scenario);
    fprintf(to, "%s · %u step%s\n", run->scenario->title, review.step_count, review.step_count == 1 ? "" : "s");
    print_if_any(&review.transcript, "\n", to);
    print_if_any(&review.skipped, "\n", to);
    print_if_any(&review.unmet, "\n", to);
    if (cluster_failed_assertion(run->cluster) == NULL) {
        report_wanted(run, style, to);
        report_checks(run, style, to);
    }
    script_review_free(&review);
}
