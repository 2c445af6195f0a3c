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

size_t describe_line_bytes(const char *text, size_t columns) {
    size_t at = 0, column = 0, end = 0;
    while (text[at] != '\0' && text[at] != '\n') {
        if (text[at] == ' ') {
            end = at;
        }
        column += ((unsigned char)text[at] & 0xc0) != 0x80; /* UTF-8 continuation bytes take no column */
        if (column > columns && end > 0) {
            return end;
        }
        at++;
    }
    return at;
}

/* Adds the words to a line that has reached column `indent`; further lines begin after `indent` blanks. */
static void add_words(const struct description *to, size_t indent, const char *words) {
    do {
        size_t length = describe_line_bytes(words, to->width > indent ? to->width - indent : 0);
        const char *next = words + length + (words[length] == '\n');
        next += strspn(next, " ");
        while (length > 0 && words[length - 1] == ' ') {
            length--;
        }
        text_add(to->out, "%.*s\n%*s", (int)length, words, *next != '\0' ? (int)indent : 0, "");
        words = next;
    } while (*words != '\0');
}

void describe_words(const struct description *to, size_t indent, const char *words) {
    text_add(to->out, "%*s", (int)indent, "");
    add_words(to, indent, words);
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
        add_words(to, DESCRIBE_COLUMN, words);
    }
}
