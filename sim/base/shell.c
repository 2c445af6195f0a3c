#include "sim/base/shell.h"

#include <string.h>

void shell_word(struct text *out, const char *word) {
    if (word[0] != '\0' && word[strcspn(word, " \t\n\r\"'$&|;<>()*?[]{}\\`!#~")] == '\0') {
        text_add(out, "%s", word);
        return;
    }
    text_add(out, "'");
    for (; *word != '\0'; word++) {
        text_add(out, *word == '\'' ? "'\\''" : "%c", *word);
    }
    text_add(out, "'");
}

void shell_path(struct text *out, const char *path) {
    text_add(out, "%s", path[0] == '-' ? "./" : "");
    shell_word(out, path);
}

char *shell_next_word(const char **line, enum shell_dialect dialect) {
    const char *stops = dialect == SHELL_COMPOSE ? ";&|<>()`" : "";
    static const char blanks[] = " \t\r\n";
    const char *at = *line + strspn(*line, blanks);
    struct text word = {0};
    char quote = '\0';
    if (*at == '\0' || strchr(stops, *at) != NULL) {
        *line = at;
        return NULL;
    }
    text_add(&word, "%s", "");
    for (; *at != '\0' && (quote != '\0' || (strchr(blanks, *at) == NULL && strchr(stops, *at) == NULL)); at++) {
        if (quote == '\0' && (*at == '"' || *at == '\'')) {
            quote = *at;
        } else if (*at == quote) {
            quote = '\0';
        } else if (dialect == SHELL_COMPOSE && *at == '\\' && quote != '\'' && (at[1] == 'n' || at[1] == 't')) {
            text_add(&word, *++at == 'n' ? "\n" : "\t");
        } else {
            at += *at == '\\' && quote != '\'' && at[1] != '\0';
            text_add_bytes(&word, at, 1);
        }
    }
    if (quote != '\0') {
        text_free(&word);
        return NULL;
    }
    *line = at;
    return word.bytes;
}

size_t shell_pass_byte(const char *at, char *quote) {
    if (*at == '\\' && *quote != '\'' && at[1] != '\0') {
        return 2;
    }
    if (*quote == '\0' && (*at == '"' || *at == '\'')) {
        *quote = *at;
    } else if (*at == *quote) {
        *quote = '\0';
    }
    return 1;
}
