/* spacelike manual: all help texts as one page for man. */
#include "sim/command/about/groups.h"
#include "sim/command/base/plugin.h"
#include "sim/command/base/user_programs.h"

/* In roff, a line that begins with a dot or an apostrophe is a request, and a backslash begins an escape. */
static void print_text(const char *text) {
    bool is_at_begin = true;
    for (const char *at = text; *at != '\0'; at++) {
        if (is_at_begin && (*at == '.' || *at == '\'')) {
            printf("\\&");
        }
        if (*at == '\\') {
            printf("\\e");
        } else if (*at == '-') {
            printf("\\-");
        } else {
            putchar(*at);
        }
        is_at_begin = *at == '\n';
    }
}

static void print_command(const struct command *command) {
    printf(".SS \"spacelike %s ", command->name);
    for (const char *at = command->arguments; *at != '\0'; at++) {
        printf(*at == '"' ? "\\(dq" : "%c", *at);
    }
    printf("\"\n.nf\n");
    print_text(command->help);
    printf(".fi\n");
}

static enum exit_status run_manual(int argc, char **argv) {
    const struct option_spec specs[] = {{.name = NULL}};
    int operands = options_parse(argc, argv, specs);
    if (operands != 0) {
        return operands < 0 ? EXIT_INPUT : usage_error(argv[0], "expected nothing more");
    }
    printf(".TH SPACELIKE 1 \"\" \"Spacelike %s\"\n"
           ".SH NAME\nspacelike \\- laboratory for distributed systems\n"
           ".SH SYNOPSIS\n.B spacelike\n.I COMMAND\n.RI [ options ]\n"
           ".SH DESCRIPTION\n"
           "Runs a whole distributed system in one deterministic event loop, checks that the protocol keeps its\n"
           "guarantees, and measures what they cost in latency, consistency and availability.\n",
           SPACELIKE_VERSION);
    for (int i = 0; i < COMMAND_GROUPS; i++) {
        printf(".SH \"%s\"\n", command_groups[i].title);
        for (const struct command *const *it = command_groups[i].commands; *it != NULL; it++) {
            print_command(*it);
        }
    }
    printf(".SH PLUG\\-INS\n.nf\n");
    print_text(plugin_help);
    print_text(user_programs_help);
    printf(".fi\n"
           ".SH EXIT STATUS\n"
           ".TP\n0\nEverything held.\n"
           ".TP\n1\nAn invariant or an expectation was violated.\n"
           ".TP\n2\nThe command line or the input is wrong.\n"
           ".TP\n3\nA verdict is inconclusive.\n"
           ".TP\n4\nAn error in Spacelike itself.\n");
    return EXIT_HELD;
}

const struct command command_manual = {
    .name = "manual",
    .arguments = "",
    .summary = "print the help of all commands as a man page",
    .help = "If Spacelike is installed, use man spacelike. In a checkout:\n"
            "\n"
            "  spacelike manual | man -l -\n",
    .run = run_manual,
};
