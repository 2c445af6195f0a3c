/* Words in commands that are printed for people to paste into a POSIX shell. */
#ifndef SIM_BASE_SHELL_H
#define SIM_BASE_SHELL_H

#include "sim/base/text.h"

/* Adds the word, quoted if necessary, so that a shell reads it back unchanged. */
void shell_word(struct text *out, const char *word);

/* The same for a path as an operand. "-x.json" becomes "./-x.json", so that it is not mistaken for an option. */
void shell_path(struct text *out, const char *path);

#endif
