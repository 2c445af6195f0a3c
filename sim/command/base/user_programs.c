#include "sim/command/base/user_programs.h"

#include "sim/base/hash.h"
#include "sim/process/commands.h"
#include "sim/run/summary.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

const char user_programs_help[] = "  --program COMMAND  run your own program on nodes whose model is \"program\";\n"
                                  "                     use SYSTEM=COMMAND for one system only; may be given again\n"
                                  "                     (see spacelike explain program)\n";

/* Lives as long as the process. */
static struct text description;

static uint64_t hash_files(const char *const *command) {
    uint64_t hash = 0;
    for (; *command != NULL; command++) {
        FILE *file = (*command)[0] == '/' ? fopen(*command, "rb") : NULL;
        unsigned char block[65536];
        size_t length;
        while (file != NULL && (length = fread(block, 1, sizeof block, file)) > 0) {
            hash = hash_add(hash, hash_bytes(block, length));
        }
        hash = hash_add(hash, hash_text(*command));
        if (file != NULL) {
            fclose(file);
        }
    }
    return hash;
}

/*
 * The length of the system name before a command, as in "mine=./node". Returns 0 if there is none, as in "./node
 * --level=3".
 */
static size_t name_length(const char *value) {
    size_t length = strspn(value, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");
    return value[length] == '=' ? length : 0;
}

static enum exit_status take(const char *command, const char *value) {
    size_t length = name_length(value);
    char error[512];
    char *system = strndup(value, length);
    bool is_set = commands_set(system, value + length + (length > 0), error, sizeof error);
    if (is_set) {
        text_add(&description, ", program %s%s%016" PRIx64, system, length > 0 ? " " : "",
                 hash_files(commands_of(system)->words));
        summary_add_program(value);
    }
    free(system);
    return is_set ? EXIT_HELD : usage_error(command, "--program %s: %s", value, error);
}

enum exit_status user_programs_take(int *argc, char **argv) {
    const char option[] = "--program";
    const size_t length = sizeof option - 1;
    enum exit_status status = EXIT_HELD;
    int kept = 1;
    bool is_over = false;
    commands_are_needed(true);
    for (int i = 1; i < *argc && status == EXIT_HELD; i++) {
        is_over = is_over || strcmp(argv[i], "--") == 0;
        if (is_over || strncmp(argv[i], option, length) != 0 || (argv[i][length] != '\0' && argv[i][length] != '=')) {
            argv[kept++] = argv[i];
        } else {
            status = take(argv[0], argv[i][length] == '=' ? argv[i] + length + 1 : i + 1 < *argc ? argv[++i] : "");
        }
    }
    argv[kept] = NULL;
    *argc = kept;
    return status;
}

const char *user_programs_description(void) {
    return description.bytes != NULL ? description.bytes : "";
}
