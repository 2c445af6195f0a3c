#include "sim/command/report/report_steps.h"

#include "sim/command/base/command.h"
#include "sim/report/story/steps_words.h"
#include "sim/report/summary/summary.h"

enum { STEP_COLUMNS = 120 }; /* at most */

void report_steps(const struct run *run, const struct report_style *style, FILE *to) {
    struct causes *causes = causes_of(run, style->is_whole);
    if (causes == NULL) {
        return;
    }
    struct text replay = {0}, lines = {0};
    if (style->replay != NULL) {
        text_add(&replay, "%s%s", program_folder(), style->replay);
    } else {
        command_add(&replay, "run", run->scenario->path);
        text_add(&replay, "%s", summary_plugins());
    }
    causes_add_lines(run, causes, replay.bytes, terminal_width(to) < STEP_COLUMNS ? terminal_width(to) : STEP_COLUMNS,
                     &lines);
    report_heading(style, to, causes_heading(run, causes).text);
    fputs(lines.bytes, to);
    text_free(&replay);
    text_free(&lines);
    causes_free(causes);
}
