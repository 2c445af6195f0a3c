/* The words of commands: quoting them for a POSIX shell, and splitting a line into them. */
#ifndef SIM_BASE_SHELL_H
#define SIM_BASE_SHELL_H

#include "sim/base/text.h"

/* Adds the word, quoted if necessary, so that a shell reads it back unchanged. */
void shell_word(struct text *out, const char *word);

/* The same for a path as an operand. "-x.json" becomes "./-x.json", so that it is not mistaken for an option. */
void shell_path(struct text *out, const char *path);

enum shell_dialect {
    SHELL_PLAIN,
    SHELL_COMPOSE /* \n and \t stand for those characters, and a shell's operators end the line */
};

/* The next word of a command line, without its quotes; the caller frees it. A backslash escapes any character outside
 * single quotes. Returns NULL at the end of the line, or at an unclosed quote; `*line` is then what was not read. */
char *shell_next_word(const char **line, enum shell_dialect dialect);

/* For walking through a line: returns the length of the byte at `at`, with what it escapes, and keeps `*quote` as the
 * quotation mark that is open, or NUL. */
size_t shell_pass_byte(const char *at, char *quote);

#endif
