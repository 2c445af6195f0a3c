#define _GNU_SOURCE /* for fopencookie, and to be able to replace stdout */
#include "sim/command/base/terminal/terminal_stream.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

struct guard {
    FILE *stream; /* NULL: it could not be replaced */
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

static bool is_set(const char *name) {
    const char *value = getenv(name);
    return value != NULL && value[0] != '\0' && strcmp(value, "false") != 0 && strcmp(value, "0") != 0;
}

/* A runner reads its job's output from a pipe or a socket. */
static bool may_be_log(int file) {
    struct stat status;
    return (is_set("CI") || is_set("GITHUB_ACTIONS")) && fstat(file, &status) == 0 &&
           (S_ISFIFO(status.st_mode) || S_ISSOCK(status.st_mode));
}

static void guard_stream(struct guard *guard, FILE **stream, int file) {
    bool is_log = may_be_log(file);
    bool is_plain = !is_log && isatty(file) != 1;
    FILE *guarded = fopencookie(guard, "w", (cookie_io_functions_t){.write = write_guarded});
    if (guarded != NULL) {
        *guard = (struct guard){.stream = guarded, .file = file, .text = {.is_log = is_log, .is_plain = is_plain}};
        *stream = guarded;
    }
}

void terminal_guard(void) {
    terminal_make_marks();
    guard_stream(&guards[0], &stdout, STDOUT_FILENO);
    guard_stream(&guards[1], &stderr, STDERR_FILENO);
    if (guards[0].stream != NULL && !guards[0].text.is_plain) {
        setlinebuf(stdout);
    }
    setbuffer(stderr, NULL, 0); /* a replaced stderr must be unbuffered, like the original */
}

size_t terminal_stream_columns(FILE *stream) {
    struct winsize size;
    const struct guard *guard = stream == guards[0].stream   ? &guards[0]
                                : stream == guards[1].stream ? &guards[1]
                                                             : NULL;
    if (guard == NULL || guard->text.is_log || guard->text.is_plain) {
        return 0;
    }
    return ioctl(guard->file, TIOCGWINSZ, &size) != 0 || size.ws_col == 0 ? TERMINAL_UNKNOWN : size.ws_col;
}

bool terminal_can_ask(void) {
    return is_terminal(stdout) && isatty(STDIN_FILENO) == 1;
}
