#include "sim/command/hunt/why/why_report.h"

#include "sim/command/base/stopped.h"
#include "sim/command/report/report.h"
#include "sim/host/stop.h"
#include "sim/report/summary/summary.h"

#include <inttypes.h>

enum { OFFER_INDENT = 4 };

static void print_sentence(const char *words, size_t indent) {
    struct text sentence = {0};
    text_add(&sentence, "%s.", words);
    printf("%*s", (int)indent, "");
    report_wrapped(stdout, sentence.bytes, indent, indent);
    text_free(&sentence);
}

void why_report_goal(const struct scenario *scenario, const char *trouble) {
    struct text line = {0};
    text_add(&line, "The problem: %.*s", (int)strcspn(trouble, "\n"), trouble);
    printf("%s · seed %" PRIu64 "\n", scenario->title, scenario->seed);
    report_wrapped(stdout, line.bytes, 0, 2);
    text_free(&line);
}

void why_report_no_goal(const struct scenario *scenario) {
    printf("%s with seed %" PRIu64 " does not fail, so there is nothing to explain\n", scenario->path, scenario->seed);
}

void why_report_no_cure(const char *reason) {
    printf("\n");
    print_sentence(phrase_of("No cure. %s", reason).text, 0);
}

void why_report_heading(const char *words) {
    report_heading(&(struct report_style){.colour = wants_colour(stdout)}, stdout, words);
}

void why_report_offer(const char *name, const struct remarks *remarks, const char *const *sets, uint32_t set_count) {
    struct text options = {0};
    printf("  ");
    report_wrapped(stdout, name, 2, OFFER_INDENT);
    for (uint32_t i = 0; i < remarks->count; i++) {
        print_sentence(remarks->items[i].text, OFFER_INDENT);
    }
    text_add(&options, "%*s", OFFER_INDENT - 1, "");
    for (uint32_t i = 0; i < set_count; i++) {
        summary_add_option(&options, "--set", sets[i]);
    }
    printf("%s\n", options.bytes);
    text_free(&options);
}

void why_add_remark(struct remarks *remarks, struct phrase remark) {
    if (remarks->count < MOST_REMARKS) {
        remarks->items[remarks->count++] = remark;
    }
}

/* ---- Stops ---- */

void why_stop_watch(const struct invocation *line) {
    stop_watch();
    stop_after((double)option_duration(line, "--for") / 1e9);
}

struct why_stop why_stop_end(void) {
    const bool is_late = stop_signal() == STOP_BY_TIME;
    stop_after(0);
    return (struct why_stop){stop_end(), is_late};
}

void why_report_stop(struct why_stop stop, const struct invocation *line, const char *when) {
    const sim_time short_limit = 10 * SIM_SECOND, given = option_duration(line, "--for");
    char limit[48];
    if (stop.signal != 0) {
        units_write_duration(limit, sizeof limit, given > 0 && given <= short_limit ? (given + 1) / 2 : short_limit);
        stopped_tell("stopped %s", when);
        stopped_begin_again("--for", "%s", limit);
    } else if (stop.is_late) {
        stopped_tell("--for ended the search %s", when);
    }
}
