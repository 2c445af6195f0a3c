/*
 * Intercepts stdout and stderr on their way to a terminal. terminal_stream.c replaces the streams;
 * wasi/terminal_stream.c is called by the launcher of the WebAssembly module. The build chooses one.
 */
#ifndef SIM_COMMAND_BASE_TERMINAL_STREAM_H
#define SIM_COMMAND_BASE_TERMINAL_STREAM_H

#include "sim/base/text.h"
#include "sim/command/base/terminal/terminal.h"

#include <stdint.h>

/* The state of one terminal's output: holds back an incomplete character. */
struct terminal_text {
    bool is_log;       /* the log of a CI job: it has no marks, but takes some lines as commands */
    bool is_plain;     /* a file, or another pipe: it has no marks */
    bool has_words;    /* the line has more than blanks and one colon so far */
    char last[2];      /* the last two bytes, the newest first */
    int marked;        /* bytes of a mark received so far */
    char character[5]; /* the incomplete UTF-8 character */
    int held, length;  /* bytes received of that character, and its full length */
};

void terminal_make_marks(void);

/* Adds the text for the terminal to `out`: visible signs for control characters, escape sequences for marks. */
void terminal_text_add(struct terminal_text *text, const char *bytes, size_t length, struct text *out);

#define TERMINAL_UNKNOWN SIZE_MAX
size_t terminal_stream_columns(FILE *stream); /* 0: not a terminal; TERMINAL_UNKNOWN: the width is unknown */

#endif
