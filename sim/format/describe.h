/* Human-readable descriptions: text in lines of limited width, and terms with their meaning beside them. */
#ifndef SIM_FORMAT_DESCRIBE_H
#define SIM_FORMAT_DESCRIBE_H

#include "sim/base/text.h"

enum { DESCRIBE_COLUMN = 24 }; /* column at which a term's meaning begins */

/* Where a description goes. Widths are in characters. */
struct description {
    struct text *out;
    size_t width;
};

/* How many bytes of `text` go on a line with room for `columns` characters. The line ends at a space or a line break,
 * so a longer word is not split. */
size_t describe_line_bytes(const char *text, size_t columns);

/* Wraps words into lines, each indented by `indent` spaces. A word that is too long gets its own line. */
void describe_words(const struct description *to, size_t indent, const char *words);

/* Prints a term and its meaning. The meaning starts at DESCRIBE_COLUMN, or on the next line if the term is too long. */
void describe_term(const struct description *to, const char *term, const char *words);

#endif
