/* Models outside this program: shared libraries named by `--plugin FILE`. */
#ifndef SIM_COMMAND_BASE_PLUGIN_H
#define SIM_COMMAND_BASE_PLUGIN_H

#include "sim/command/base/command.h"

/* The end of the help of every command that takes `--plugin`. */
extern const char plugin_help[];

/* Removes `--plugin FILE` and `--plugin=FILE` from argv, and loads each plug-in once. Prints a message and returns
 * EXIT_INPUT if one is not a library, has no models, was built for another interface, or has invalid tables. */
enum exit_status plugins_take(int *argc, char **argv);

/*
 * Records where results come from: returns ", plug-in mine.so 0123456789abcdef" for each loaded plug-in, with the hash
 * of its file.
 */
const char *plugins_description(void);

#endif
