/* Scripts that only start another program, like those that version managers put on the path (pyenv's `python3` starts
 * three programs before Python). They would make every start of a node slow, so the real program is resolved once. */
#ifndef SIM_PROCESS_WRAPPER_H
#define SIM_PROCESS_WRAPPER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A variable for which hunts draw a value. */
struct variable_choice {
    const char *name;
    const char *const *values; /* the first is the default */
    size_t count;
};

/* What a list of programs says about a system, besides its command. Lists end with NULL. NULL or 0: nothing. */
struct command_settings {
    const char *leader;         /* a server that logs this text has become the leader */
    const char *const *prepare; /* the words of a command that fills its folder first */
    const char *const *env;     /* "NAME=value" */
    const char *const *after;   /* systems that must be ready before it starts */
    const struct variable_choice *choices;
    size_t choice_count;
    /* It is ready when it listens at this port, has logged this text, or when this command succeeds. */
    unsigned ready_port;
    const char *ready_log;
    const char *const *ready_command;
    bool is_ready_inherited; /* that command is the image's health check, which counts only for a server */
    bool boots_in_run;       /* its image has no first boot before the run */
    const struct layout *layout;
    const char *entrypoint;     /* with an image: the beginning of its command line */
    const char *const *aliases; /* further host names */
    uint64_t written_hash;      /* of its entry before the values of variables were filled in; 0: it has none */
    int stop_signal;
    bool restarts; /* after it has exited */
};

struct command_line {
    const char *const *words;      /* the program and its arguments; ends with NULL */
    const char *const *variables;  /* its environment; NULL: the usual variables */
    const char *const *given;      /* `words` before wrapper_skip */
    const char *const *with_probe; /* `given`, with its "ready" command beside it if it has one */
    struct command_settings settings;
};

/* If the command is a shell script, starts it, checks which program is running when it waits for its first message, and
 * replaces `*command` with that program. Leaves the command unchanged if the script itself is still running. */
void wrapper_skip(struct command_line *command);

#endif
