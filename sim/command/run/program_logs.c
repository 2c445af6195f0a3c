#include "sim/command/run/program_logs.h"

#include "sim/format/output.h"
#include "sim/run/program_log.h"

static sim_time first_violation(const struct run *run) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct check_result *result = &run->checks[i].result;
        first = result->verdict == VERDICT_VIOLATED && result->at < first ? result->at : first;
    }
    return first;
}

enum { LINES = 12, LINE_BYTES = 135 };

static void print_before(struct outside_log log, sim_time violation, FILE *out) {
    uint32_t end = program_log_count_until(log, violation);
    struct text lines = {0};
    for (uint32_t i = end > LINES ? end - LINES : 0; i < end; i++) {
        text_add(&lines, "  ");
        program_log_add_line(&lines, &log.lines[i], LINE_BYTES);
    }
    if (end > 0) {
        fprintf(out, "\nThe programs' logs before the violation (--program-log FILE writes all)\n%s", lines.bytes);
    }
    text_free(&lines);
}

/* The last ones are the most likely causes. */
static void print_refusals(struct outside_log refusals, FILE *out) {
    struct text lines = {0};
    const uint32_t first = refusals.count > LINES ? refusals.count - LINES : 0;
    for (uint32_t i = first; i < refusals.count; i++) {
        text_add(&lines, "  ");
        program_log_add_line(&lines, &refusals.lines[i], 2 * (size_t)LINE_BYTES);
    }
    if (refusals.count > 0) {
        fprintf(out, "\nCalls that Spacelike refused; on a real machine, they may succeed%s\n%s",
                first > 0 ? " (--json lists all)" : "", lines.bytes);
    }
    text_free(&lines);
}

enum exit_status program_logs_show(const struct run *run, const char *path, FILE *out) {
    struct outside_log log = outside_log(run->cluster);
    sim_time violation = first_violation(run);
    struct text whole = {0}, error = {0};
    if (out != NULL && violation != SIM_NEVER) {
        print_before(log, violation >= 0 ? violation : run->ended, out);
    }
    if (out != NULL && (violation != SIM_NEVER || run->verdict != VERDICT_HOLDS)) {
        print_refusals(outside_refusals(run->cluster), out);
    }
    for (uint32_t i = 0; path != NULL && i < log.count; i++) {
        program_log_add_line(&whole, &log.lines[i], SIZE_MAX);
    }
    bool is_written = path == NULL || output_write_file(path, &whole, &error);
    text_free(&whole);
    if (!is_written) {
        fprintf(stderr, "spacelike run: %s", error.bytes);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}
