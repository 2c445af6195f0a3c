#include "sim/command/base/stopped.h"

#include "sim/command/base/one_scenario.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"

#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>

static const struct invocation *typed;

void stopped_remember(const struct invocation *line) {
    typed = line;
}

void stopped_tell(const char *format, ...) {
    va_list arguments;
    fflush(stdout);
    progress_clear();
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fprintf(stderr, "\n");
}

static void tell_command(const char *what, const char *option, const char *format, va_list arguments) {
    struct text command = {0};
    options_write(typed, option, &command);
    fprintf(stderr, "%s: %s%s", what, program_folder(), command.bytes);
    if (option != NULL) {
        fprintf(stderr, " %s ", option);
        vfprintf(stderr, format, arguments);
    }
    fprintf(stderr, "\n");
    text_free(&command);
}

void stopped_go_on(const char *option, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    tell_command("continue", option, format, arguments);
    va_end(arguments);
}

void stopped_begin_again(const char *option, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    tell_command("run instead", option, format, arguments);
    va_end(arguments);
}

const char *stopped_result_path(const char *path) {
    static char partial[4096];
    struct stat status;
    if (!stop_has_happened() || stat(path, &status) != 0) {
        return path;
    }
    const bool is_folder = S_ISDIR(status.st_mode);
    if (!is_folder && !output_has_content(path)) {
        return path;
    }
    const char *slash = strrchr(path, '/'), *ending = strrchr(slash != NULL ? slash : path, '.');
    if (is_folder) { /* within it, because its name may be "." */
        snprintf(partial, sizeof partial, "%s/partial", path);
    } else {
        const size_t stem = ending != NULL ? (size_t)(ending - path) : strlen(path);
        snprintf(partial, sizeof partial, "%.*s.partial%s", (int)stem, path, path + stem);
    }
    stopped_tell("kept the earlier %s; the partial result is %s", path, partial);
    return partial;
}

bool stopped_watch_run(void *context, const struct run_progress *progress) {
    return progress_show(context, progress) && stop_signal() == 0;
}
