/* What extensions add to the commands of the core. See sim/base/extensions.h. */
#ifndef SIM_COMMAND_BASE_ADDITIONS_H
#define SIM_COMMAND_BASE_ADDITIONS_H

#include "sim/command/base/command.h"
#include "sim/format/describe.h"
#include "sim/format/json_write.h"
#include "sim/format/output.h"
#include "sim/run/run.h"

struct report_style;

/* What the options of an addition demand of `spacelike run`. */
struct run_demands {
    bool needs_operations; /* the run must keep all operations */
    bool replaces_report;  /* the addition prints something else on stdout */
};

/* More outputs of `spacelike run`. The functions are called in this order, and each may be NULL. */
struct run_addition {
    const struct option_row *options; /* the first row has a heading; NULL: none */
    /* Reads the options, and sets the demands that it has. On failure, prints a message and returns false. */
    bool (*open)(const struct invocation *line, struct run_demands *demands, void **state);
    void (*watch)(void *state, struct run *run); /* before the first event; it may advance the run */
    /* After the run, unless its setup failed. It may add members to the summary. */
    void (*conclude)(void *state, const struct run *run, struct json_writer *summary);
    /* Adds files for --out, at most one for each workload. Returns how many. */
    uint32_t (*add_files)(const struct run *run, struct output_file *files);
    void (*report)(const void *state, const struct report_style *style, FILE *to); /* prints sections of the report */
    /* Writes its own files, and names them on `say_to`. */
    enum exit_status (*write)(void *state, const struct run *run, FILE *say_to);
    void (*close)(void *state);
};

/* A kind of scenario that `spacelike test` does not simply run, because it has tests of its own. */
struct test_addition {
    /* Calls `add` for each test, which takes over the label. False: the scenario is of another kind. */
    bool (*list)(const struct scenario *scenario, bool with_all, void (*add)(void *context, uint64_t test, char *label),
                 void *context);
    /* Runs one of these tests in this process, and describes any failure in `out`. */
    enum exit_status (*run)(const struct scenario *scenario, uint64_t test, struct text *out);
};

/* The moments of a command at which extensions act. Each names the members of command_moment that it fills in. */
enum moment_kind {
    MOMENT_OPTIONS,      /* `line`, before its values are checked; only if the command takes plug-ins */
    MOMENT_ONLY_READING, /* the command will read scenarios, but run none */
    MOMENT_SCENARIO,     /* `name`: the path of the command's only scenario, which is valid */
    MOMENT_TWICE_BEGINS, /* two copies of a run advance in turns, for --check-determinism */
    MOMENT_TWICE_ENDS,
    MOMENT_RUN_BEGINS, /* the one that `run` reports, without its control run */
    MOMENT_RUN_ENDS,
    MOMENT_RUN_SAVED,       /* `run`, `to`, and `name`: the folder of --out */
    MOMENT_STATE_SAVED,     /* the same for a run that --at has stopped */
    MOMENT_RUN_REPORTED,    /* `run` and `to`, which is not stdout if that is meant for a program */
    MOMENT_FAILURE_TOLD,    /* `run` and `to`: after the story of a hunted or shrunk run */
    MOMENT_STARTERS,        /* `new` has listed its scenarios */
    MOMENT_NO_STARTER,      /* `name`: `new` has no such scenario; an extension may have a better error */
    MOMENT_NEW_PROGRAM,     /* `line`: `new program`, with a language */
    MOMENT_NEW_APPLICATION, /* `line`: the same with Compose files */
    MOMENT_END              /* `line` */
};

struct command_moment {
    enum moment_kind kind;
    const struct invocation *line;
    const char *name;
    const struct run *run;
    FILE *to; /* for messages about results */
};

enum report_place { AFTER_SERVICE, AFTER_COMPARISON, AFTER_EVENTS, AFTER_STORY /* of a failure, without a report */ };

struct command_addition {
    enum exit_status (*act)(const struct command_moment *moment); /* it prints the message for a failure */
    void (*report)(enum report_place place, const struct run *run, const struct report_style *style, FILE *to);
    /* Names the endpoints that have their own rows of latencies, as their metrics begin: "get", "api/get". */
    void (*each_endpoint)(const struct run *run, void (*visit)(void *context, const char *name), void *context);
    bool (*explain)(const char *name, const struct description *to); /* false: it does not know the name */
    const char *(*ci_job)(void); /* the ending of the name of the job that suits this folder; "": none */
    /* A scenario whose errors contain `lack` is valid, but cannot run here. `need` says what it needs. */
    const char *lack, *need;
};

extern const struct command_addition *const command_additions[];
extern const struct run_addition *const run_additions[];
extern const struct test_addition *const test_additions[];

enum exit_status additions_act(struct command_moment moment); /* returns the worst status */
void additions_report(enum report_place place, const struct run *run, const struct report_style *style, FILE *to);

#endif
