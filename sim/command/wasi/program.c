/* The program is a WebAssembly module, and its launcher has already opened the standard streams. */
#include "sim/command/base/program.h"

#include "sim/base/wasi/host.h"
#include "sim/base/web/range.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int __main_void(void); /* in the C library: asks the launcher for the arguments, and calls main */

HOST_CALLS(run_program) void run_program(void) {
    exit(__main_void());
}

/* The C library starts in "/", so this changes to the user's current folder. */
void program_prepare(void) {
    char folder[PATH_MAX];
    range_expect_command();
    if (host_working_folder(folder, sizeof folder) == 0 || chdir(folder) != 0) {
        fprintf(stderr, "spacelike: the current folder cannot be read\n");
        exit(2);
    }
}

bool program_file(char path[PATH_MAX]) {
    return host_program_file(path, PATH_MAX) != 0;
}

/* npx installs the package outside PATH, so printed commands must start with "npx ". */
const char *program_starter(void) {
    const char *command = getenv("npm_command");
    return command != NULL && strcmp(command, "exec") == 0 ? "npx " : "";
}
