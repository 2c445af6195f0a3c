#include "sim/format/describe.h"

#include <string.h>

enum { TERM_INDENT = 2, GAP = 2 };

size_t describe_line_bytes(const char *text, size_t columns) {
    const char *at = text, *end = text;
    for (size_t column = 0; *at != '\0' && *at != '\n';) {
        end = *at == ' ' ? at : end;
        column += text_next_width(&at);
        if (column > columns && end > text) {
            return (size_t)(end - text);
        }
    }
    return (size_t)(at - text);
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
    size_t end = TERM_INDENT + text_width(term);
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
