#include "sim/base/memory.h"
#include "sim/base/text.h"
#include "sim/base/visible.h"
#include "sim/command/about/commands.h"
#include "sim/command/about/help.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/program.h"
#include "sim/command/base/stopped.h"
#include "sim/run/crash.h"
#include "sim/run/slow_run.h"

#include <gsl/gsl_errno.h>
#include <stdlib.h>
#include <string.h>

static void print_command_help(const struct command *command, bool is_whole) {
    struct text help = {0};
    help_add_command(command, is_whole, &help);
    fputs(help.bytes, stdout);
    text_free(&help);
}

static bool has_option(int argc, char **argv, const char *name) {
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (strcmp(argv[i], name) == 0) {
            return true;
        }
    }
    return false;
}

static enum exit_status unknown_command(const char *name) {
    const char **names = NULL;
    size_t count = 0;
    for (; all_commands[count] != NULL; count++) {
        names = memory_grow(names, count, sizeof *names);
        names[count] = all_commands[count]->name;
    }
    const char *near = text_suggest(name, names, count);
    struct text shown = {0};
    text_add_visible(&shown, name);
    fprintf(stderr, "spacelike: there is no command \"%s\"", shown.bytes);
    text_free(&shown);
    if (near != NULL) {
        fprintf(stderr, "; did you mean \"%s\"?", near);
    }
    fprintf(stderr, "\nspacelike help --all lists all commands\n");
    free(names);
    return EXIT_INPUT;
}

static enum exit_status run_command(const struct command *command, char *const *words, int count) {
    struct invocation line = {0};
    stopped_remember(&line);
    enum exit_status status = options_read(command, words, count, &line) ? command->run(&line) : EXIT_INPUT;
    if (status != EXIT_INPUT && line.operand_count > 0) {
        additions_act((struct command_moment){.kind = MOMENT_END, .line = &line});
    }
    stopped_remember(NULL);
    options_free(&line);
    return status;
}

static enum exit_status dispatch(int argc, char **argv) {
    if (argc < 2) {
        help_print_program(stderr, false);
        return EXIT_INPUT;
    }
    const bool is_help = strcmp(argv[1], "help") == 0, wants_all = has_option(argc, argv, "--all");
    /* Both `help run --all` and `help --all run` name a command. */
    const int name_at = argc > 2 && strcmp(argv[2], "--all") == 0 ? 3 : 2;
    if (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0 || (is_help && name_at == argc)) {
        help_print_program(stdout, wants_all);
        return EXIT_HELD;
    }
    if (strcmp(argv[1], "--version") == 0) {
        printf("spacelike %s (%s)\n", SPACELIKE_VERSION, build_description());
        return EXIT_HELD;
    }
    const char *name = argv[is_help ? name_at : 1];
    const struct command *command = find_command(name);
    if (command == NULL) {
        return text_has_word(absent_commands, name) ? extension_error(name, "command", name) : unknown_command(name);
    }
    if (is_help || has_option(argc, argv, "--help") || has_option(argc, argv, "-h")) {
        print_command_help(command, wants_all);
        return EXIT_HELD;
    }
    return run_command(command, argv + 2, argc - 2);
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
