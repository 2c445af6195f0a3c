#include "sim/command/run/program_logs.h"

#include "sim/format/output.h"
#include "sim/process/program_log.h"

static sim_time first_violation(const struct run *run) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < run->check_count; i++) {
        const struct check_result *result = &run->checks[i].result;
        first = result->verdict == VERDICT_VIOLATED && result->at < first ? result->at : first;
    }
    return first;
}

enum exit_status program_logs_show(const struct run *run, const char *path, FILE *out) {
    sim_time violation = first_violation(run);
    struct text error = {0};
    if (out != NULL && violation != SIM_NEVER) {
        program_log_write_before(out, "The programs' logs before the violation (--program-log FILE writes all)",
                                 violation);
    }
    bool is_written = path == NULL || output_write_file(path, program_log_text(), &error);
    if (!is_written) {
        fprintf(stderr, "spacelike run: %s", error.bytes);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}
