/* The command line: subcommands, their options, exit statuses. Only this folder uses sim, models and viz together. */
#ifndef SIM_COMMAND_BASE_COMMAND_H
#define SIM_COMMAND_BASE_COMMAND_H

#include "sim/base/text.h"
#include "sim/base/wall_clock.h"
#include "sim/command/base/terminal.h"
#include "sim/scenario/scenario.h"
#include "sim/spacelike.h"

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

struct command {
    const char *name;
    const char *arguments;                          /* "SCENARIO [options]" */
    const char *summary;                            /* one line, for the list */
    const char *help;                               /* what it does, options, examples */
    enum exit_status (*run)(int argc, char **argv); /* argv[0] is the command's name */
    bool takes_plugins;                             /* the command uses models, so it accepts `--plugin` */
};

extern const struct command command_baseline;
extern const struct command command_bench;
extern const struct command command_check;
extern const struct command command_compare;
extern const struct command command_completion;
extern const struct command command_course;
extern const struct command command_demo;
extern const struct command command_diff;
extern const struct command command_explain;
extern const struct command command_explore;
extern const struct command command_gameday;
extern const struct command command_hunt;
extern const struct command command_learn;
extern const struct command command_manual;
extern const struct command command_mcp;
extern const struct command command_merge;
extern const struct command command_models;
extern const struct command command_new;
extern const struct command command_page;
extern const struct command command_practice;
extern const struct command command_query;
extern const struct command command_rare;
extern const struct command command_reproduce;
extern const struct command command_run;
extern const struct command command_schema;
extern const struct command command_shrink;
extern const struct command command_sweep;
extern const struct command command_test;
extern const struct command command_validate;
extern const struct command command_view;
extern const struct command command_why;

/* ---- Options ---- */

enum option_output { OPTION_READS, OPTION_WRITES_FILE, OPTION_WRITES_FOLDER };

/* Parsed options of a subcommand. Every option is `--name` or `--name VALUE` or `--name=VALUE`; "--" ends them. */
struct option_spec {
    const char *name;  /* "--seed"; a row with NULL ends the table */
    const char *alias; /* another name, or NULL */
    bool takes_value;
    const char **value;  /* for options with a value */
    bool *flag;          /* set by options without a value */
    const char **values; /* instead of `value`, for options that may be repeated; needs room for argc entries */
    uint32_t *value_count;
    enum option_output output; /* for an output path: checked for writability before the work starts */
    bool is_metric;            /* the value is a metric name, which metric_released_name replaces */
};

/* Whether the output of this option can be written to `path`; if not, says why on stderr. */
bool option_can_write(const char *command, const struct option_spec *spec, const char *path);

/*
 * Stores the options' values, and moves the operands to the front of argv, starting at argv[1]. Returns the number of
 * operands, or -1 after a message on stderr.
 */
int options_parse(int argc, char **argv, const struct option_spec *specs);

/* Prints a message on stderr ("spacelike run: ..."), and returns EXIT_INPUT. */
enum exit_status usage_error(const char *command, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Reads an unsigned 64-bit integer. On failure, prints a message and returns false. */
bool options_read_u64(const char *command, const char *option, const char *text, uint64_t *value);

/* Reads a range such as "3" or "1-100". */
bool options_read_range(const char *command, const char *option, const char *text, uint64_t *first, uint64_t *last);

/* Prints a message and returns EXIT_INPUT if one of these metrics does not exist. */
enum exit_status options_check_metrics(const char *command, const char *const *metrics, uint32_t count);

/* ---- Output ---- */

const char *build_description(void); /* "release gcc 12.2.0 x86_64" */

/*
 * Identifies the sources that this program was built from, such as "1f0c9a3b52d4". If the sources were modified or are
 * unknown, a hash of the program follows: "1f0c9a3b52d4-dirty+5c1e...". Then come the loaded plug-ins, each with its
 * hash. Programs that return the same text may share results.
 */
const char *build_commit(void);
const char *build_commit_tag(void); /* git's description of the sources at build time; "unknown" without git */

/* All built-in models, and those of the loaded plug-ins. */
const struct model_list *built_in_models(void);

/* ---- Files that come with the program ---- */

const char *scenario_folder(void);
const char *results_folder(void); /* folder of the reproductions */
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

/* Quotes the word for a POSIX shell. */
void shell_word(struct text *out, const char *word);

#endif
