#include "sim/command/report/report_summary.h"

#include "sim/command/base/additions.h"
#include "sim/command/report/report_pages.h"
#include "sim/command/report/report_sections.h"
#include "sim/command/report/report_service.h"
#include "sim/load/judged.h"
#include "sim/measure/metric.h"
#include "sim/report/causes/why_lines.h"
#include "sim/study/choice/words.h"

enum { NUMBER_BYTES = 32 };

static void print_share(const struct run *run, FILE *to) {
    report_pages_sample(run, to);
    if (load_is_sampled(run->load)) {
        char text[300], kept[NUMBER_BYTES], all[NUMBER_BYTES];
        snprintf(text, sizeof text,
                 "Only %g%% of the keys are judged, with %s of %s operations. Checks cover only these, and so do stale "
                 "reads, lost writes%s.",
                 100 * load_judged_share(run->load),
                 units_print_count(kept, sizeof kept, load_judged(run->load)->count),
                 units_print_count(all, sizeof all, load_count(run->load)),
                 run->scenario->design != NULL ? ", effects, messages and the times of steps" : " and the like");
        fprintf(to, "  ");
        report_wrapped(to, text, 2, 2);
    }
}

/* Figures of other kinds of data, which the table of service lacks. */
static void print_other_shares(const struct run *run, FILE *to) {
    static const char *const metrics[] = {"divergent.keys",         "limit.over.share",     "sets.stale.share",
                                          "load.own_missing.share", "load.withdrawn.share", "load.vanished.share"};
    const struct window *all = measures_find_window(run->measures, "all");
    for (size_t i = 0; i < sizeof metrics / sizeof metrics[0]; i++) {
        char text[NUMBER_BYTES];
        double value;
        if (measures_value(run->measures, metrics[i], all, &value) && value > 0) {
            fprintf(to, "  %s: %s\n", metric_label(metrics[i]), metric_print(text, sizeof text, metrics[i], value));
        }
    }
}

void report_summary(const struct run *run, const struct choice *choice, const struct report_style *style, FILE *to) {
    if (report_has_service(choice)) {
        report_wrapped(to, choice_users(choice).text, 0, 0);
        report_service(choice, to);
    }
    additions_report(AFTER_SERVICE, run, style, to);
    print_other_shares(run, to);
    print_share(run, to);
    report_survival(choice, to);
}

void report_put_report(const struct run *run, const struct run_report *report, struct json_writer *json) {
    struct choice *choice = choice_of_run(run, report);
    choice_put_service(choice, json);
    findings_put(&report->findings, json);
    findings_put_alarms(&report->findings, result_verdict(run->result), json);
    choice_free(choice);
}

void report_causes(const struct run *run, const struct report_style *style, FILE *to) {
    struct text lines = {0};
    why_lines_add(run, style->is_whole, &lines);
    if (lines.length > 0) {
        report_heading(style, to, "Why");
        fprintf(to, "  ");
        report_wrapped(to, lines.bytes, 2, 2);
    }
    text_free(&lines);
}
