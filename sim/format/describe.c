#include "sim/format/describe.h"

#include <string.h>

enum { TERM_INDENT = 2, GAP = 2 };

/* Characters, not bytes: continuation bytes of UTF-8 do not count. */
static size_t width_of(const char *text, size_t length) {
    size_t width = 0;
    for (size_t i = 0; i < length; i++) {
        width += ((unsigned char)text[i] & 0xc0) != 0x80;
    }
    return width;
}

/* Adds the words to a line that has reached column `at`; further lines begin after `indent` blanks. */
static void add_words(const struct description *to, size_t at, size_t indent, const char *words) {
    bool is_first = true;
    while (*words != '\0') {
        size_t length = strcspn(words, " "), width = width_of(words, length);
        if (!is_first && at + 1 + width > to->width) {
            text_add(to->out, "\n%*s", (int)indent, "");
            at = indent;
        } else if (!is_first) {
            text_add(to->out, " ");
            at++;
        }
        text_add(to->out, "%.*s", (int)length, words);
        at += width;
        words += length + strspn(words + length, " ");
        is_first = false;
    }
    text_add(to->out, "\n");
}

void describe_words(const struct description *to, size_t indent, const char *words) {
    text_add(to->out, "%*s", (int)indent, "");
    add_words(to, indent, indent, words);
}

void describe_term(const struct description *to, const char *term, const char *words) {
    size_t end = TERM_INDENT + width_of(term, strlen(term));
    text_add(to->out, "%*s%s", TERM_INDENT, "", term);
    if (words == NULL || *words == '\0') {
        text_add(to->out, "\n");
    } else if (end + GAP > DESCRIBE_COLUMN) {
        text_add(to->out, "\n");
        describe_words(to, DESCRIBE_COLUMN, words);
    } else {
        text_add(to->out, "%*s", (int)(DESCRIBE_COLUMN - end), "");
        add_words(to, DESCRIBE_COLUMN, DESCRIBE_COLUMN, words);
    }
}
