#include "sim/command/run/operators.h"

#include "sim/base/units.h"
#include "sim/export/monitoring/metrics.h"
#include "sim/format/output.h"

#define USUAL_DISTANCE (15 * SIM_SECOND)

/* Reads an option such as "--every 15s". `least` is the minimum, and `words` describes it in error messages. */
static bool read_duration(const char *command, const char *option, const char *value, sim_time least, const char *words,
                          sim_time *duration) {
    char error[200];
    if (!units_read_duration(value, duration, error, sizeof error)) {
        usage_error(command, "%s %s: %s", option, value, error);
        return false;
    }
    if (*duration < least) {
        usage_error(command, "%s %s: expected at least %s", option, value, words);
        return false;
    }
    return true;
}

bool operators_check(struct operators *operators) {
    operators->distance = USUAL_DISTANCE;
    if (operators->every != NULL && operators->metrics == NULL && operators->seen == NULL) {
        usage_error(operators->command, "--every needs a file; expected --metrics FILE too");
        return false;
    }
    return (operators->every == NULL || read_duration(operators->command, "--every", operators->every, SCRAPE_LEAST,
                                                      "10ms", &operators->distance)) &&
           (operators->seen == NULL ||
            read_duration(operators->command, "--time-to-detect", operators->seen, 1, "1ns", &operators->slow));
}

void operators_watch(struct operators *operators, struct run *run) {
    if (operators->log != NULL || operators->seen != NULL) {
        log_begin(&operators->lines, run);
    }
    if (operators->metrics != NULL || operators->seen != NULL) {
        operators->scrapes = scrapes_run(run, operators->distance);
    } else {
        run_until(run, run->scenario->duration);
    }
}

struct telemetry_report operators_telemetry(const struct operators *operators, const struct run *run) {
    return telemetry_report_of(run, &operators->scrapes, &operators->lines, operators->slow);
}

static enum exit_status write_file(const struct operators *operators, const char *what, const char *path,
                                   const struct text *content, FILE *say_to) {
    struct text error = {0};
    bool is_written = output_write_file(path, content, &error);
    if (is_written) {
        fprintf(say_to, "%s: %s\n", what, path);
    } else {
        fprintf(stderr, "spacelike %s: %s", operators->command, error.bytes);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

enum exit_status operators_write(struct operators *operators, const struct run *run, FILE *say_to) {
    enum exit_status status = EXIT_HELD;
    if (operators->metrics != NULL) {
        struct text metrics = {0};
        metrics_write(run, &operators->scrapes, &metrics);
        status = write_file(operators, "metrics", operators->metrics, &metrics, say_to);
        text_free(&metrics);
    }
    if (operators->log != NULL) {
        log_conclude(&operators->lines);
        status = exit_worse(status, write_file(operators, "log", operators->log, &operators->lines.text, say_to));
    }
    scrapes_free(&operators->scrapes);
    log_free(&operators->lines);
    return status;
}
