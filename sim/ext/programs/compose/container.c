#include "sim/ext/programs/compose/container.h"

#include "sim/base/shell.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_MARKS = 50 };

void word_array_add(struct translation *translation, struct word_array *list, const char *word) {
    list->items =
        arena_array_reserve(translation->arena, (void *)list->items, list->count, &list->capacity, sizeof *list->items);
    list->items[list->count++] = word;
    list->is_given = true;
}

void word_array_drop_empty(struct word_array *list) {
    if (list->count == 1 && list->items[0][0] == '\0') {
        list->count = 0;
    }
}

bool word_array_has(const struct word_array *list, const char *word) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->items[i], word) == 0) {
            return true;
        }
    }
    return false;
}

const char *word_array_split(struct translation *translation, struct word_array *list, const char *text) {
    for (char *word; (word = shell_next_word(&text, SHELL_COMPOSE)) != NULL; free(word)) {
        word_array_add(translation, list, arena_text(translation->arena, word));
    }
    return text;
}

struct word_array word_array_split_raw(struct translation *translation, const char *text) {
    struct word_array list = {0};
    for (text += strspn(text, " \t"); *text != '\0'; text += strspn(text, " \t")) {
        const char *begin = text;
        char *word = shell_next_word(&text, SHELL_PLAIN);
        text += word == NULL ? strlen(text) : 0;
        word_array_add(translation, &list, arena_format(translation->arena, "%.*s", (int)(text - begin), begin));
        free(word);
    }
    return list;
}

const char *word_array_join(const struct translation *translation, const struct word_array *list) {
    struct text line = {0};
    for (uint32_t i = 0; i < list->count; i++) {
        text_add(&line, "%s", i > 0 ? " " : "");
        shell_word(&line, list->items[i]);
    }
    return translation_keep(translation, &line);
}

char *translation_keep(const struct translation *translation, struct text *text) {
    char *kept = arena_text(translation->arena, text->length > 0 ? text->bytes : "");
    text_free(text);
    return kept;
}

const char *container_first_word(struct translation *translation, const struct container *container) {
    const char *word =
        container->command.count > 0 ? variables_resolve(translation->state, container->command.items[0]) : "";
    const bool is_split = container->command.count > 0 && container->command.items[0][0] == REFERENCE_BARE_MARK;
    word = is_split ? arena_format(translation->arena, "%.*s", (int)strcspn(word, " "), word) : word;
    return word[0] != '\0' ? word : "-";
}

bool container_passes_on(struct translation *translation, const struct named_text *variable) {
    const char *rest = variable->text;
    const struct reference *reference = variables_take_reference(translation->state, &rest);
    return reference != NULL && *rest == '\0' && reference->name != NULL &&
           strcmp(reference->name, variable->name) == 0;
}

bool container_waits_for(const struct container *container, const char *service, const char *condition) {
    const char *given = reading_find(&container->conditions, service);
    return given != NULL && strcmp(given, condition) == 0;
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
    snprintf(mark, sizeof mark, "%s", references_for_people(translation, mark));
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

void container_mark_unset(struct translation *translation, struct container *container, const struct container *built) {
    const struct named_texts *unset = &container->service->unset;
    for (uint32_t i = 0; i < unset->count; i++) {
        if (reading_find(&built->environment, unset->items[i].name) != NULL) {
            container_mark(translation, container, "the removal of %.60s, which keeps the Dockerfile's value",
                           unset->items[i].name);
        }
    }
}
