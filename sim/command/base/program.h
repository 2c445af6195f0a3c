/*
 * What the operating system knows about this program: program.c asks the kernel, and wasi/program.c asks the launcher
 * of the WebAssembly module. The build chooses one.
 */
#ifndef SIM_COMMAND_BASE_PROGRAM_H
#define SIM_COMMAND_BASE_PROGRAM_H

#include <limits.h>
#include <stdbool.h>

/* Call it before anything is opened or printed. */
void program_prepare(void);

bool program_file(char path[PATH_MAX]); /* path of the running executable; false: unknown */

/* The prefix that users type before the program's name: "npx ", or "". */
const char *program_starter(void);

#endif
