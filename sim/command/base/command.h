/* The command line: subcommands, their options, exit statuses. Only this folder uses sim, models and viz together. */
#ifndef SIM_COMMAND_BASE_COMMAND_H
#define SIM_COMMAND_BASE_COMMAND_H

#include "sim/base/extensions.h"
#include "sim/base/shell.h"
#include "sim/base/text.h"
#include "sim/base/wall_clock.h"
#include "sim/command/base/options.h"
#include "sim/command/base/terminal/terminal.h"
#include "sim/scenario/scenario.h"
#include "sim/spacelike.h"

#include <limits.h>
#include <stdio.h>

enum exit_status {
    EXIT_HELD = 0,         /* all held */
    EXIT_BROKE = 1,        /* an invariant or expectation was violated */
    EXIT_INPUT = 2,        /* bad command line or input */
    EXIT_INCONCLUSIVE = 3, /* a checker ran out of its budget */
    EXIT_OWN_FAULT = 4     /* an error in Spacelike itself, including a run that is not reproducible */
};

/* Returns the more severe of two exit statuses. From most to least severe: 4, 2, 1, 3, 0. */
enum exit_status exit_worse(enum exit_status a, enum exit_status b);

/* The parts of the list in `help --all`. */
enum command_group { COMMANDS_START, COMMANDS_RUN, COMMANDS_COMPARE, COMMANDS_BUGS, COMMANDS_OTHERS, COMMAND_GROUPS };

/* The words of a command line that are not options. All zero: there are none. */
struct operands {
    int least, most;           /* `most` INT_MAX: any number */
    const char *missing;       /* follows "expected" if there are too few: "the path of a scenario" */
    const char *too_many;      /* follows "expected" if there are too many: "one scenario"; may be NULL */
    void (*print_names)(void); /* prints what the Tab key offers besides files, with spaces between; may be NULL */
};

#define ONE_SCENARIO .least = 1, .most = 1, .missing = "the path of a scenario", .too_many = "one scenario"

/* What --help shows of a command with many options. `--help --all` shows everything. */
struct short_help {
    const char *options;       /* at most ten names, separated by spaces; NULL: the help is short as it is */
    const char *about, *notes; /* NULL: those of the command */
};

struct run_addition; /* additions.h */

/* A command is one file that defines `const struct command command_NAME`, and one line in sim/command/meson.build. */
struct command {
    const char *name;
    enum command_group group;
    bool is_main;              /* `spacelike --help` describes it, and only names the others */
    const char *arguments;     /* "SCENARIO [options]" */
    const char *summary;       /* one line, for the list */
    const char *about, *notes; /* the help before and after the options, in lines of 80 characters; notes may be NULL */
    struct short_help short_help;
    struct operands operands;
    const struct option_row *options;            /* NULL: none */
    const struct run_addition *const *additions; /* their options follow its own; NULL: none */
    const char *idle_flags; /* accepted and not shown, because they state the default; with spaces between */
    /* Called only with a command line that satisfies `operands` and `options`. */
    enum exit_status (*run)(const struct invocation *line);
    bool takes_plugins; /* the command uses models, so it accepts --plugin and --program */
    bool takes_scripts; /* an operand may be a file NAME.steps */
};

/* The command's options by index: its own, then those of its additions. NULL after the last one. */
const struct option_row *command_option(const struct command *command, size_t index);

/* Prints a message on stderr ("spacelike run: ..."), and returns EXIT_INPUT. */
enum exit_status usage_error(const char *command, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* The same for something that a build of the core lacks. `what`: "model", "option". */
enum exit_status extension_error(const char *command, const char *what, const char *name);

/* ---- Output ---- */

const char *build_description(void); /* "commit 4aa4e8898123, release gcc 12.2.0 x86-64" */

/*
 * Identifies the sources that this program was built from, such as "1f0c9a3b52d4". If the sources were modified or are
 * unknown, a hash of the program follows: "1f0c9a3b52d4-dirty+5c1e...". Then come the loaded plug-ins, each with its
 * hash. Programs that return the same text may share results.
 */
const char *build_commit(void);
void build_add_input(const char *words); /* for the end of that text; call it before build_commit */
const char *build_commit_tag(void);      /* git's description of the sources at build time; "unknown" without git */

/* All built-in models, and those of the loaded plug-ins. */
const struct model_list *built_in_models(void);
void print_model_names(void); /* for struct operands */

/* ---- Files that come with the program ---- */

const char *scenario_folder(void);
const char *results_folder(void); /* folder of the reproductions */
const char *models_folder(void);  /* the sources that `new model` copies */
const char *header_folder(void);  /* folder of spacelike.h, for plug-ins */
const char *page_frame(void);     /* path of the page template for `spacelike page`, which has no scenarios */
bool is_installed(void);          /* the files above are installed copies, which must not be changed */

/*
 * Resolves an operand to a file. If "scenarios/raft/healthy.json" does not exist in the current folder, it refers to
 * the bundled copy.
 */
char *shipped_path(char *operand);
bool is_shipped(const char *path); /* whether it is a bundled scenario */

/* Reads the whole file; free() the result. On failure, prints a message on stderr and returns NULL. */
char *read_file(const char *command, const char *path, size_t *length);

/* ---- Commands to repeat or continue ---- */

/* Stores how the program was called. Call it before anything is printed. */
void program_called(const char *name);

/* The text to put before the program's name, so that a printed command works in the current folder: "./",
 * "../build/", or "" if the program is on the path. */
const char *program_folder(void);

/* Adds a command for the user to paste: "./spacelike run 'my shop.json'". */
void command_add(struct text *out, const char *command, const char *path);
/* Prints such a command after `before`, with this command's --plugin and --program, and ends the line. */
void command_print(FILE *to, const char *before, const char *command, const char *path);

#endif
