#include "sim/command/about/option_words.h"

#include <stdio.h>
#include <string.h>

static bool is_known(const struct option_words *options, size_t count, const char *name) {
    size_t i = 0;
    while (i < count && strcmp(options[i].name, name) != 0) {
        i++;
    }
    return i < count;
}

/* A line of help may describe several options: "--png FILE, --svg FILE  write the picture there". */
static size_t read_line(const char *line, struct option_words *out, size_t count, size_t most) {
    const char *end = strchr(line, '\n'), *gap = strstr(line, "  ");
    size_t length = end != NULL ? (size_t)(end - line) : strlen(line);
    size_t words = gap != NULL && gap < line + length ? (size_t)(gap - line) : length;
    const char *meaning = line + words;
    meaning += strspn(meaning, " ");
    for (const char *at = line; at != NULL && at < line + words && count < most;) {
        size_t name = strcspn(at + 2, " ,\n");
        struct option_words *option = &out[count];
        snprintf(option->name, sizeof option->name, "%.*s", (int)name, at + 2);
        snprintf(option->meaning, sizeof option->meaning, "%.*s", (int)(line + length - meaning), meaning);
        option->takes_value = at + 2 + name < line + words && at[2 + name] == ' ';
        count += !is_known(out, count, option->name);
        at = strstr(at + 2, "--");
    }
    return count;
}

size_t option_words_read(const char *help, struct option_words *out, size_t most) {
    static const char begin[] = "\n  --";
    size_t count = 0;
    for (const char *at = strstr(help, begin); at != NULL; at = strstr(at + 1, begin)) {
        count = read_line(at + 3, out, count, most);
    }
    return count;
}
