/* The words that a script looks for in a transcript. They are compared token by token, so spaces do not count. A token
 * is a word, a number, a name such as store/2, or one other sign. "->" is the arrow, and "..." stands for anything. */
#ifndef SIM_RUN_SCRIPT_PATTERN_H
#define SIM_RUN_SCRIPT_PATTERN_H

#include "sim/base/text.h"

#define PATTERN_GAP "..."

/* Adds the tokens of the text's first line, with a space before each and after the last. */
void pattern_add_tokens(const char *text, struct text *out);
bool pattern_matches(const char *text, const char *pattern); /* within the text's first line */

#endif
