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
