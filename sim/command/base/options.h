/*
 * The options of a command, one typed row for each. Everything else comes from the rows: reading and checking a command
 * line, the help, completion, the man page and the manual's reference.
 *
 * An option is `--name`, `--name VALUE` or `--name=VALUE`; "--" ends the options. Unless an option repeats, its last
 * value counts.
 */
#ifndef SIM_COMMAND_BASE_OPTIONS_H
#define SIM_COMMAND_BASE_OPTIONS_H

#include "sim/base/text.h"
#include "sim/command/base/result_kinds.h"
#include "sim/host/worker_process.h"
#include "sim/scenario/scenario.h"

/* ---- Rows ---- */

enum option_type {
    OPTION_FLAG,
    OPTION_TEXT,
    OPTION_CHOICE,   /* one of `choices` */
    OPTION_NUMBER,   /* a whole number from `least` to `most` */
    OPTION_INTEGER,  /* a whole number that may be negative */
    OPTION_RANGE,    /* of seeds, "3" or "1-100": from `least` to `most` of them */
    OPTION_DURATION, /* at least `least` nanoseconds */
    OPTION_SHARE,    /* "10%" or "0.1": more than 0, and at most `most` */
    OPTION_METRIC    /* a metric that exists; the command gets its released name */
};

/* What a command does with the path that an option names. outputs.h has the rules that follow from this. */
enum option_path {
    PATH_NONE,
    PATH_INPUT,
    PATH_DATABASE, /* is read, and added to */
    PATH_RESULT,   /* a file that replaces an older result of its kind */
    PATH_FOLDER,   /* a folder for such files */
    PATH_SCENARIO, /* a file that people edit afterwards */
    PATH_VARIES    /* depends on the rest of the command line; the command calls outputs_check_as */
};

struct option_row {
    const char *name;  /* "--seed"; a row with NULL ends the table */
    const char *alias; /* another name, or NULL */
    enum option_type type;
    enum option_path path;
    const struct result_kind *result; /* for PATH_RESULT */
    const char *value;                /* the value's name in the help: "FILE.html" */
    const char *help;                 /* without line breaks, and without what the other fields say */
    const char *heading;              /* begins a part of the help */
    const char *usual;                /* the default, as it would be typed */
    const char *otherwise;            /* the default in words, if the command works it out */
    const char *alone;                /* the value if no "=" follows the name; NULL: the next word is the value */
    uint64_t least, most;             /* `most` 0: no limit */
    const char *const *choices; /* ends with NULL, or after `most` names. For a range: a word that stands for `usual` */
    /*
     * Conditions, separated by spaces: "--report" (the option is given), "--model=kv" (with this value), "save" (the
     * first operand is this word), or "NAME" (in capitals: there is an operand).
     */
    const char *needs;           /* at least one of them must be met */
    const char *excludes;        /* none of them may be met; one of two rows is enough to say so */
    const char *allows;          /* if not NULL, the only other options that may be given */
    const char *not_for_scripts; /* why a script of steps refuses the option; NULL: it works there too */
    bool repeats, is_required;
};

/* Rows that commands share. Write {ROW_JSON}, or add fields: {ROW_SEEDS, .usual = "1-20", .help = "the seeds"}. */
#define ROW_SEEDS .name = "--seeds", .alias = "--seed", .type = OPTION_RANGE, .value = "A-B"
#define ROW_SEED                                                                                                       \
    .name = "--seed", .alias = "--seeds", .type = OPTION_RANGE, .value = "N", .most = 1,                               \
    .help = "use this seed instead of the scenario's"
#define ROW_SET_FOR(words) .name = "--set", .type = OPTION_TEXT, .value = "PATH=VALUE", .repeats = true, .help = (words)
#define ROW_SET ROW_SET_FOR("change a value of the scenario")
#define ROW_DESIGN_OR(words)                                                                                           \
    .name = "--design", .type = OPTION_TEXT, .value = "NAME", .otherwise = (words),                                    \
    .help = "one of the scenario's \"designs\""
#define ROW_DESIGN ROW_DESIGN_OR("the first")
#define ROW_CASE                                                                                                       \
    .name = "--case", .type = OPTION_TEXT, .value = "NAME",                                                            \
    .help = "run the test of one requirement, such as load-3x or lose-us-east-1; or healthy, or as-written"
#define ROW_ANY_JOBS                                                                                                   \
    .name = "--jobs", .type = OPTION_NUMBER, .value = "N", .help = "worker processes", .otherwise = "one per core"
#define ROW_JOBS ROW_ANY_JOBS, .most = MOST_WORKERS
#define ROW_JSON_FOR(words) .name = "--json", .help = (words)
#define ROW_JSON ROW_JSON_FOR("print JSON")
#define ROW_FILE(option, use) .name = (option), .type = OPTION_TEXT, .value = "FILE", .path = (use)
#define ROW_RESULT(option, kind) ROW_FILE(option, PATH_RESULT), .result = &(kind)
#define ROW_OUT_FILE(use) ROW_FILE("--out", use)
#define ROW_OUT_FOLDER .name = "--out", .type = OPTION_TEXT, .value = "DIR", .path = PATH_FOLDER
#define ROW_REPLACE .name = "--replace", .help = "let outputs overwrite files that you wrote or edited"
#define ROW_REPORT                                                                                                     \
    .name = "--report", .type = OPTION_TEXT, .value = "FILE.html", .path = PATH_RESULT, .result = &result_report
#define ROW_PLAYER                                                                                                     \
    .name = "--player", .needs = "--report", .help = "let people play runs in the page, which adds 1.3 MB"
#define ROW_METRIC .name = "--metric", .type = OPTION_METRIC, .value = "NAME", .repeats = true
#define ROW_WINDOW                                                                                                     \
    .name = "--window", .type = OPTION_TEXT, .value = "NAME", .otherwise = "all",                                      \
    .help = "window of the metrics: all, partition, healing, connected, normal, or the name of a fault or phase"
#define ROW_FOR .name = "--for", .type = OPTION_DURATION, .value = "TIME"

/* The rows of every command that makes many runs of a scenario. The first form has a command's own words. */
// clang-format off
#define ROWS_MANY_RUNS_FOR(set_help, usual_design, json_help) \
    {ROW_SET_FOR(set_help)}, {ROW_DESIGN_OR(usual_design)}, {ROW_CASE}, {ROW_JOBS}, {ROW_JSON_FOR(json_help)}
// clang-format on
#define ROWS_MANY_RUNS ROWS_MANY_RUNS_FOR("change a value of the scenario", "the first", "print JSON")

/* --plugin and --program, which every command with `takes_plugins` has besides its own rows. */
extern const struct option_row plugin_rows[];

size_t option_choice_count(const struct option_row *row);
/* Adds conditions as people read them: "--metrics or --seen". `last` stands before the last one: "or", "and". */
void option_add_conditions(const char *conditions, const char *last, struct text *out);

/* ---- A command line ---- */

struct command;
struct option_state;

struct invocation {
    const char *command; /* its name */
    char **operands;     /* a path below scenarios/ that does not exist here leads to the bundled copy */
    int operand_count;
    /* The rest is for options.c and outputs.c. */
    struct option_state *options; /* one for each row */
    size_t option_count;
    char *const *words;                     /* as typed, after the command's name */
    const struct option_state **word_owner; /* NULL for an operand */
    int word_count;
};

struct option_list {
    const char **items; /* ends with NULL */
    uint32_t count;
};

struct seed_range {
    uint64_t first, last;
};

union option_value {
    uint64_t number; /* or the index of a choice */
    int64_t integer; /* or nanoseconds */
    double share;
    struct seed_range seeds;
};

struct option_state {
    const struct option_row *row;
    const char *typed; /* the name or the alias; NULL: not given */
    struct option_list texts;
    union option_value value; /* of the last text, or of the default; otherwise zero */
};

/*
 * Reads the words after the command's name, loads plug-ins, and checks everything that the rows say. On failure, prints
 * a message and returns false. The words must outlive `line`. Call options_free in both cases.
 */
bool options_read(const struct command *command, char *const *words, int count, struct invocation *line);
void options_free(struct invocation *line);
/* Call it when the scenario is read, because a saved run or a link can have steps too. Prints a message if not. */
bool options_suit_scenario(const struct invocation *line, const struct scenario *scenario);

/*
 * The values. `name` must be the name of a row of that type. An option that was not given has its default, or else
 * NULL or zero.
 */
bool option_exists(const struct invocation *line, const char *name); /* for code that several commands share */
bool option_given(const struct invocation *line, const char *name);
const char *option_text(const struct invocation *line, const char *name); /* of any type but a flag */
struct option_list option_list(const struct invocation *line, const char *name);
uint64_t option_number(const struct invocation *line, const char *name);
uint32_t option_choice(const struct invocation *line, const char *name);
int64_t option_integer(const struct invocation *line, const char *name);
sim_time option_duration(const struct invocation *line, const char *name);
double option_share(const struct invocation *line, const char *name);
struct seed_range option_seeds(const struct invocation *line, const char *name);

uint32_t options_jobs(const struct invocation *line);    /* 0: one per core */
uint32_t options_workers(const struct invocation *line); /* the same as a number, which is at least 1 */
/* How to read a scenario: with all models, and with --set and --seed if the command has them. */
struct scenario_options options_reading(const struct invocation *line);

/* Adds the command as it was typed, quoted for a shell, but without the option `without` (NULL: with all). */
void options_write(const struct invocation *line, const char *without, struct text *out);

/* Reads a value by the rules of a row. On failure, prints a message that calls it `name`, and returns false. */
bool option_read_value(const char *command, const char *name, const struct option_row *row, const char *text,
                       union option_value *value);
/* Reads a whole number that is an operand, or only a part of an option's value. */
bool option_read_number(const char *command, const char *name, const char *text, uint64_t *number);

#endif
