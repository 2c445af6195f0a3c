/* Scripts that only start another program, like those that version managers put on the path (pyenv's `python3` starts
 * three programs before Python). They would make every start of a node slow, so the real program is resolved once. */
#ifndef SIM_PROCESS_WRAPPER_H
#define SIM_PROCESS_WRAPPER_H

#include <stdbool.h>

struct command_line {
    const char *const *words;     /* the program and its arguments; ends with NULL */
    const char *const *variables; /* its environment; NULL: the usual variables */
    const char *const *given;     /* `words` before wrapper_skip */
    const char *leader;           /* a server that logs this text has become the leader; NULL: none */
};

/* If the command is a shell script, starts it, checks which program is running when it waits for its first message, and
 * replaces `*command` with that program. Leaves the command unchanged if the script itself is still running. */
void wrapper_skip(struct command_line *command);

#endif
