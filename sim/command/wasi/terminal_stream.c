/* The launcher calls back into the module with everything that the C library writes to a terminal. */
#include "sim/command/base/terminal/terminal_stream.h"

#include "sim/base/wasi/host.h"

static struct terminal_text texts[2]; /* of stdout and stderr */

HOST_CALLS(write_terminal) void write_terminal(int stream, const char *bytes, size_t length) {
    struct text out = {0};
    terminal_text_add(&texts[stream - 1], bytes, length, &out);
    host_print(stream, out.bytes, out.length);
    text_free(&out);
}

void terminal_guard(void) {
    terminal_make_marks();
    if (terminal_stream_columns(stdout) > 0) {
        setlinebuf(stdout);
    }
}

size_t terminal_stream_columns(FILE *stream) {
    return stream == stdout ? host_columns(1) : stream == stderr ? host_columns(2) : 0;
}

bool terminal_can_ask(void) {
    return false; /* the launcher does not forward input */
}
