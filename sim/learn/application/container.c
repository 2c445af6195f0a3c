#include "sim/learn/application/container.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { MOST_MARKS = 50 };

void word_array_add(struct translation *translation, struct word_array *list, const char *word) {
    list->items =
        arena_array_reserve(translation->arena, (void *)list->items, list->count, &list->capacity, sizeof *list->items);
    list->items[list->count++] = word;
    list->is_given = true;
}

bool word_array_has(const struct word_array *list, const char *word) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->items[i], word) == 0) {
            return true;
        }
    }
    return false;
}

bool word_array_split(struct translation *translation, struct word_array *list, const char *text) {
    static const char blanks[] = " \t\r\n";
    char *to = arena_text(translation->arena, text); /* the words are never longer than their text */
    char quote = '\0';
    for (text += strspn(text, blanks); *text != '\0'; text += strspn(text, blanks)) {
        word_array_add(translation, list, to);
        for (; *text != '\0' && (quote != '\0' || strchr(blanks, *text) == NULL); text++) {
            bool is_escape = text[0] == '\\' && text[1] != '\0' && quote != '\'';
            if (quote == '\0' && (*text == '"' || *text == '\'')) {
                quote = *text;
            } else if (*text == quote) {
                quote = '\0';
            } else if (is_escape && (quote == '\0' || strchr("\"\\$`", text[1]) != NULL)) {
                *to++ = *++text;
            } else {
                *to++ = *text;
            }
        }
        *to++ = '\0';
    }
    return quote == '\0';
}

struct word_array word_array_for_shell(struct translation *translation, const char *text) {
    struct word_array list = {0};
    word_array_add(translation, &list, "sh");
    word_array_add(translation, &list, "-c");
    word_array_add(translation, &list, text);
    return list;
}

/* A mark becomes a comment of one line, so it must be valid UTF-8 without control characters. */
void container_mark(struct translation *translation, struct container *container, const char *format, ...) {
    char mark[400];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(mark, sizeof mark, format, arguments);
    va_end(arguments);
    for (size_t bad = 0; !text_is_utf8(mark, strlen(mark), &bad);) {
        mark[bad] = '?';
    }
    for (char *at = mark; *at != '\0'; at++) {
        if ((unsigned char)*at < ' ') {
            *at = ' ';
        }
    }
    if (container->marks.count == MOST_MARKS) {
        word_array_add(translation, &container->marks, "and more");
    } else if (container->marks.count < MOST_MARKS && !word_array_has(&container->marks, mark)) {
        word_array_add(translation, &container->marks, arena_text(translation->arena, mark));
    }
}
