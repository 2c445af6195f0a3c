#include "sim/command/base/command.h"

#include <stdarg.h>
#include <string.h>

enum exit_status exit_worse(enum exit_status a, enum exit_status b) {
    static const int rank[] = {
        [EXIT_HELD] = 0, [EXIT_INCONCLUSIVE] = 1, [EXIT_BROKE] = 2, [EXIT_INPUT] = 3, [EXIT_OWN_FAULT] = 4};
    return rank[a] >= rank[b] ? a : b;
}

enum exit_status usage_error(const char *command, const char *format, ...) {
    fprintf(stderr, "spacelike %s: ", command);
    va_list arguments;
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fprintf(stderr, "\nFor help: spacelike %s --help\n", command);
    return EXIT_INPUT;
}

const char *build_description(void) {
    return SPACELIKE_BUILD " "
#if defined(__clang__)
                           "clang " __clang_version__
#else
                           "gcc " __VERSION__
#endif
                           " "
#if defined(__x86_64__)
                           "x86-64";
#elif defined(__aarch64__)
                           "aarch64";
#elif defined(__s390x__)
                           "s390x";
#elif defined(__wasm__)
                           "WebAssembly";
#else
                           "other";
#endif
}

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
