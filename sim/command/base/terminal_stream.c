#define _GNU_SOURCE /* for fopencookie, and to be able to replace stdout */
#include "sim/command/base/terminal_stream.h"

#include <errno.h>
#include <sys/ioctl.h>
#include <unistd.h>

struct guard {
    FILE *stream; /* NULL: this is not a terminal */
    int file;
    struct terminal_text text;
};

static struct guard guards[2]; /* for stdout and stderr, which the whole process shares */

static ssize_t write_guarded(void *cookie, const char *bytes, size_t length) {
    struct guard *guard = cookie;
    struct text out = {0};
    terminal_text_add(&guard->text, bytes, length, &out);
    size_t done = 0;
    while (done < out.length) {
        ssize_t written = write(guard->file, out.bytes + done, out.length - done);
        if (written < 0 && errno != EINTR) {
            break;
        }
        done += written > 0 ? (size_t)written : 0;
    }
    bool is_written = done == out.length;
    text_free(&out);
    return is_written ? (ssize_t)length : 0;
}

static void guard_stream(struct guard *guard, FILE **stream, int file) {
    FILE *guarded = isatty(file) == 1 ? fopencookie(guard, "w", (cookie_io_functions_t){.write = write_guarded}) : NULL;
    if (guarded != NULL) {
        *guard = (struct guard){.stream = guarded, .file = file};
        *stream = guarded;
    }
}

void terminal_guard(void) {
    guard_stream(&guards[0], &stdout, STDOUT_FILENO);
    guard_stream(&guards[1], &stderr, STDERR_FILENO);
    if (guards[0].stream != NULL) {
        setlinebuf(stdout);
    }
    setbuf(stderr, NULL); /* a replaced stderr must be unbuffered, like the original */
}

size_t terminal_stream_columns(FILE *stream) {
    struct winsize size;
    const struct guard *guard = stream == guards[0].stream   ? &guards[0]
                                : stream == guards[1].stream ? &guards[1]
                                                             : NULL;
    if (guard == NULL) {
        return 0;
    }
    return ioctl(guard->file, TIOCGWINSZ, &size) != 0 || size.ws_col == 0 ? TERMINAL_UNKNOWN : size.ws_col;
}

bool terminal_can_ask(void) {
    return is_terminal(stdout) && isatty(STDIN_FILENO) == 1;
}
