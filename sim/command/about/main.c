#include "sim/base/text.h"
#include "sim/command/about/groups.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/plugin.h"
#include "sim/command/base/program.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/user_programs.h"
#include "sim/run/crash.h"
#include "sim/run/slow_run.h"

#include <gsl/gsl_errno.h>
#include <string.h>

static void print_help(FILE *to) {
    fprintf(to, "Spacelike, a laboratory for distributed systems.\n"
                "It runs a whole system in one deterministic event loop, checks that the protocol\n"
                "keeps its guarantees, and measures what they cost in latency, consistency and\n"
                "availability.\n\n"
                "usage: spacelike COMMAND ...\n");
    for (int i = 0; i < COMMAND_GROUPS; i++) {
        fprintf(to, "\n%s\n", command_groups[i].title);
        for (const struct command *const *it = command_groups[i].commands; *it != NULL; it++) {
            fprintf(to, "  %-10s  %s\n", (*it)->name, (*it)->summary);
        }
    }
    fprintf(to, "\n"
                "For details: spacelike COMMAND --help\n"
                "For the version: spacelike --version\n"
                "\n"
                "Start with:  spacelike demo\n"
                "then:        spacelike run scenarios/raft/leader-partition.json\n"
                "\n"
                "exit status: 0 everything held; 1 an invariant or expectation was violated;\n"
                "             2 bad command line or input; 3 inconclusive; 4 an error in\n"
                "             Spacelike itself\n");
}

static void print_command_help(const struct command *command) {
    printf("usage: spacelike %s %s\n\n%s", command->name, command->arguments, command->help);
    if (command->takes_plugins) {
        printf("\nPlug-ins and programs:\n%s%s", plugin_help, user_programs_help);
    }
}

static bool asks_help(int argc, char **argv) {
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
            return true;
        }
    }
    return false;
}

static enum exit_status unknown_command(const char *name) {
    const char *names[COMMAND_GROUPS * COMMANDS_IN_A_GROUP];
    size_t count = 0;
    for (int i = 0; i < COMMAND_GROUPS; i++) {
        for (const struct command *const *it = command_groups[i].commands; *it != NULL; it++) {
            names[count++] = (*it)->name;
        }
    }
    const char *near = text_suggest(name, names, count);
    fprintf(stderr, "spacelike: there is no command \"%s\"", name);
    if (near != NULL) {
        fprintf(stderr, "; did you mean \"%s\"?", near);
    }
    fprintf(stderr, "\nspacelike --help lists all commands\n");
    return EXIT_INPUT;
}

static enum exit_status run_command(const struct command *command, int argc, char **argv) {
    enum exit_status status = command->takes_plugins ? plugins_take(&argc, argv) : EXIT_HELD;
    if (command->takes_plugins && status == EXIT_HELD) {
        status = user_programs_take(&argc, argv);
    }
    stopped_remember(argc, argv);
    return status == EXIT_HELD ? command->run(argc, argv) : status;
}

static enum exit_status dispatch(int argc, char **argv) {
    if (argc < 2) {
        print_help(stderr);
        return EXIT_INPUT;
    }
    bool is_help = strcmp(argv[1], "help") == 0;
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0 || (is_help && argc == 2)) {
        print_help(stdout);
        return EXIT_HELD;
    }
    if (strcmp(argv[1], "--version") == 0) {
        printf("spacelike %s (%s)\n", SPACELIKE_VERSION, build_description());
        return EXIT_HELD;
    }
    const char *name = argv[is_help ? 2 : 1];
    const struct command *command = find_command(name);
    if (command == NULL) {
        return unknown_command(name);
    }
    if (is_help || asks_help(argc - 1, argv + 1)) {
        print_command_help(command);
        return EXIT_HELD;
    }
    return run_command(command, argc - 1, argv + 1);
}

int main(int argc, char **argv) {
    program_prepare();
    terminal_guard();
    crash_watch(EXIT_OWN_FAULT);
    slow_run_tell(single_tell_slow);
    program_called(argc > 0 ? argv[0] : "");
    gsl_set_error_handler_off(); /* outside its domain, a function returns NaN instead of ending the program */
    enum exit_status status = dispatch(argc, argv);
    if (fflush(stdout) != 0 || ferror(stdout)) {
        fprintf(stderr, "spacelike: writing to standard output failed\n");
        status = exit_worse(status, EXIT_INPUT);
    }
    return (int)status;
}
