#include "sim/command/base/terminal/progress.h"

#include "sim/base/text.h"
#include "sim/base/wall_clock.h"
#include "sim/command/base/terminal/terminal.h"

#include <stdarg.h>

#define LEAST_GAP_S 0.1

void progress_print(const char *format, ...) {
    enum { MARGIN = 4 }; /* the indent, the blank after the line, and the cursor */
    if (!is_terminal(stderr)) {
        return;
    }
    char line[256];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    fprintf(stderr, "%s  %.*s %s", TERMINAL_START, text_fit(line, (int)terminal_width(stderr) - MARGIN), line,
            TERMINAL_CLEAR_REST);
    fflush(stderr);
}

bool progress_is_due(void) {
    static double due_at;
    const double now = wall_seconds();
    if (now < due_at) {
        return false;
    }
    due_at = now + LEAST_GAP_S;
    return is_terminal(stderr);
}

void progress_clear(void) {
    if (is_terminal(stderr)) {
        fputs(TERMINAL_CLEAR, stderr);
    }
}
