#include "sim/command/report/report_change.h"

#include "sim/command/report/report_judging.h"
#include "sim/command/report/report_moved.h"
#include "sim/command/report/report_service.h"
#include "sim/measure/metric_name.h"

#include <string.h>

/* Whether the table of service says the same by period and region. It lacks single workloads and endpoints. */
static bool is_in_table(const struct run *run, const char *metric) {
    const struct phrase first = phrase_of("%.*s", (int)strcspn(metric, "."), metric);
    if (metric_has_word(metric, METRIC_OUTAGE) || text_has_word("mtbf mttr availability nines", metric)) {
        return run->scenario->fault_count > 0;
    }
    if (!text_has_word("read write load post request side majority minority", first.text)) {
        return false;
    }
    const char *rest = metric + strlen(first.text);
    return strstr(rest, ".latency.") != NULL || strstr(rest, ".stale") != NULL ||
           strstr(rest, ".availability") != NULL || strstr(rest, ".nines") != NULL;
}

void report_change(const struct run *run, const struct report_style *style, FILE *to) {
    static const char *const sides[] = {"unchanged", "changed"};
    if (style->unchanged == NULL) {
        return;
    }
    struct choice *choice = choice_new(1);
    choice_setting_add(&choice->setting, run->scenario); /* both accounts have its columns */
    struct choice_row *before = choice_add_row(choice, sides[0], style->unchanged->scenario);
    struct choice_row *after = choice_add_row(choice, sides[1], run->scenario);
    struct moved_metrics moved;
    choice_add_report(before, run->seed, style->unchanged_report);
    choice_add_report(after, run->seed, style->report);
    choice_pool(choice, run->seed);
    report_heading(style, to, "Effect of the change");
    const bool has_table = report_has_service(choice);
    if (has_table) {
        report_differences(choice, to);
    }
    choice_free(choice);
    moved_metrics_find(style->unchanged, run, is_in_table, &moved);
    if (moved.count > 0 || !has_table) {
        fprintf(to, "%s", has_table ? "\n" : "");
        report_moved(&moved, sides, to);
    }
    report_judging(style->unchanged->scenario, run->scenario, to);
}
