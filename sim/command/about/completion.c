/* spacelike completion: prints a script for tab completion in a shell. */
#include "sim/command/about/groups.h"
#include "sim/command/about/option_words.h"
#include "sim/command/teach/practice_find.h"

#include <string.h>

enum { MOST_OPTIONS = 64 };

typedef void print_shell(void);

/* Prints the text, escaped for use between shell quotes. */
static void print_inside(const char *text) {
    for (const char *at = text; *at != '\0'; at++) {
        if (*at == '\'') {
            printf("'\\''");
        } else {
            putchar(*at);
        }
    }
}

static void print_quoted(const char *text) {
    putchar('\'');
    print_inside(text);
    putchar('\'');
}

/* Calls `print` for each command. */
static void each_command(void (*print)(const struct command *command)) {
    for (int i = 0; i < COMMAND_GROUPS; i++) {
        for (const struct command *const *it = command_groups[i].commands; *it != NULL; it++) {
            print(*it);
        }
    }
}

static void each_option(const struct command *command,
                        void (*print)(const struct command *command, const struct option_words *option)) {
    struct option_words options[MOST_OPTIONS];
    size_t count = option_words_read(command->help, options, MOST_OPTIONS);
    for (size_t i = 0; i < count; i++) {
        print(command, &options[i]);
    }
}

/* What a command's operand can be, other than a file name. */
enum names { NAMES_NONE, NAMES_MODELS, NAMES_CHALLENGES };
static const char *const variables[] = {"", "models", "challenges"};

static enum names names_of(const struct command *command) {
    bool is_model = strstr(command->arguments, "MODEL") != NULL || strstr(command->arguments, "TOPIC") != NULL;
    return is_model ? NAMES_MODELS : command == &command_practice ? NAMES_CHALLENGES : NAMES_NONE;
}

static void print_names(enum names names) {
    const struct model_list *models = built_in_models();
    for (size_t i = 0; i < models->count && names == NAMES_MODELS; i++) {
        printf("%s%s", i > 0 ? " " : "", models->models[i]->name);
    }
    if (names == NAMES_CHALLENGES) {
        practices_print_names();
    }
}

/* ---- bash ---- */

static void print_name(const struct command *command) {
    printf("%s ", command->name);
}

static void bash_option(const struct command *command, const struct option_words *option) {
    (void)command;
    printf("--%s ", option->name);
}

static void bash_case(const struct command *command) {
    printf("    %s) options='", command->name);
    each_option(command, bash_option);
    enum names names = names_of(command);
    printf("--help'%s%s ;;\n", names != NAMES_NONE ? " names=$" : "", variables[names]);
}

static void print_bash(void) {
    printf("# Completion of spacelike for bash.\n"
           "_spacelike() {\n"
           "    local word=${COMP_WORDS[COMP_CWORD]} options= names= models='");
    print_names(NAMES_MODELS);
    printf("' challenges='");
    print_names(NAMES_CHALLENGES);
    printf("'\n"
           "    if [ \"$COMP_CWORD\" -eq 1 ]; then\n"
           "        COMPREPLY=($(compgen -W '");
    each_command(print_name);
    printf("--help --version' -- \"$word\"))\n"
           "        return\n"
           "    fi\n"
           "    case ${COMP_WORDS[1]} in\n");
    each_command(bash_case);
    printf("    esac\n"
           "    case $word in\n"
           "    -*) COMPREPLY=($(compgen -W \"$options\" -- \"$word\")) ;;\n"
           "    *) COMPREPLY=($(compgen -W \"$names\" -- \"$word\") $(compgen -f -- \"$word\")) ;;\n"
           "    esac\n"
           "}\n"
           "complete -o filenames -F _spacelike spacelike\n");
}

/* ---- zsh ---- */

/* A name and what it means. */
static void zsh_entry(const char *dashes, const char *name, const char *meaning) {
    printf("'%s%s:", dashes, name);
    print_inside(meaning);
    putchar('\'');
}

static void zsh_command(const struct command *command) {
    printf("        ");
    zsh_entry("", command->name, command->summary);
    putchar('\n');
}

static void zsh_option(const struct command *command, const struct option_words *option) {
    (void)command;
    putchar(' ');
    zsh_entry("--", option->name, option->meaning);
}

static void zsh_case(const struct command *command) {
    printf("    %s) options=(", command->name);
    each_option(command, zsh_option);
    enum names names = names_of(command);
    printf(" '--help:describe the command')%s%s%s ;;\n", names != NAMES_NONE ? "; names=($=" : "", variables[names],
           names != NAMES_NONE ? ")" : "");
}

static void print_zsh(void) {
    printf("#compdef spacelike\n"
           "_spacelike() {\n"
           "    local models='");
    print_names(NAMES_MODELS);
    printf("' challenges='");
    print_names(NAMES_CHALLENGES);
    printf("'\n"
           "    local -a commands options names\n"
           "    commands=(\n");
    each_command(zsh_command);
    printf("    )\n"
           "    if (( CURRENT == 2 )); then\n"
           "        _describe command commands\n"
           "        return\n"
           "    fi\n"
           "    case $words[2] in\n");
    each_command(zsh_case);
    printf("    esac\n"
           "    if [[ $PREFIX == -* ]]; then\n"
           "        _describe option options\n"
           "    else\n"
           "        compadd -a names\n"
           "        _files\n"
           "    fi\n"
           "}\n"
           "_spacelike \"$@\"\n");
}

/* ---- fish ---- */

static void fish_option(const struct command *command, const struct option_words *option) {
    printf("complete -c spacelike -n '__fish_seen_subcommand_from %s' -l %s%s -d ", command->name, option->name,
           option->takes_value ? " -r" : "");
    print_quoted(option->meaning);
    putchar('\n');
}

static void fish_command(const struct command *command) {
    printf("complete -c spacelike -f -n __fish_use_subcommand -a %s -d ", command->name);
    print_quoted(command->summary);
    putchar('\n');
    if (names_of(command) != NAMES_NONE) {
        printf("complete -c spacelike -n '__fish_seen_subcommand_from %s' -a '", command->name);
        print_names(names_of(command));
        printf("'\n");
    }
    each_option(command, fish_option);
}

static void print_fish(void) {
    printf("# Completion of spacelike for fish.\n");
    each_command(fish_command);
}

/* ---- The command ---- */

static enum exit_status run_completion(int argc, char **argv) {
    static const struct {
        const char *name;
        print_shell *print;
    } shells[] = {{"bash", print_bash}, {"zsh", print_zsh}, {"fish", print_fish}};
    const struct option_spec specs[] = {{.name = NULL}};
    int operands = options_parse(argc, argv, specs);
    if (operands < 0) {
        return EXIT_INPUT;
    }
    for (size_t i = 0; operands == 1 && i < sizeof shells / sizeof shells[0]; i++) {
        if (strcmp(argv[1], shells[i].name) == 0) {
            shells[i].print();
            return EXIT_HELD;
        }
    }
    return usage_error(argv[0], "expected a shell: bash, zsh or fish");
}

const struct command command_completion = {
    .name = "completion",
    .arguments = "bash|zsh|fish",
    .summary = "print a script that lets the Tab key complete commands",
    .help = "An installed Spacelike already has this script. To load it in a checkout:\n"
            "\n"
            "  source <(spacelike completion bash)\n",
    .run = run_completion,
};
