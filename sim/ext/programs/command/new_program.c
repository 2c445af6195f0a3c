#include "sim/ext/programs/command/new_program.h"

#include "models/templates/templates.h"
#include "sim/ext/programs/command/new_application.h"
#include "sim/ext/programs/command/new_comparison.h"
#include "sim/format/output.h"

#include <stdio.h>
#include <string.h>

static const char *scenario_name(const struct program_template *sample) {
    return sample == &raft_template ? "raft.json" : "broadcast.json";
}

void new_program_languages(struct text *out) {
    for (const struct program_template *it = program_templates; it->language != NULL; it++) {
        text_add(out, "%s%s", it == program_templates ? "" : it[1].language == NULL ? " or " : ", ", it->language);
    }
}

static const struct program_template *find_language(const char *language) {
    const struct program_template *found = program_templates;
    while (found->language != NULL && strcmp(found->language, language) != 0) {
        found++;
    }
    return found->language != NULL ? found : strcmp(language, raft_template.language) == 0 ? &raft_template : NULL;
}

static const struct server_starter *find_starter(const struct server_starter *starters, const char *name) {
    const struct server_starter *found = starters;
    while (found->name != NULL && strcmp(found->name, name) != 0) {
        found++;
    }
    return found->name != NULL ? found : NULL;
}

bool new_program_speaks(const char *language) {
    const struct program_template *sample = find_language(language);
    return (sample != NULL && sample != &raft_template) || find_starter(server_starters, language) != NULL ||
           find_starter(application_starters, language) != NULL;
}

/* ---- What to do next ---- */

/*
 * Replaces each
 * @ with the folder. Files in the current folder need no prefix, except programs, which a shell would look for in PATH.
 */
static void add_command(struct text *out, const char *command, const char *folder) {
    for (const char *at = command; *at != '\0'; at++) {
        if (*at != '@') {
            text_add_bytes(out, at, 1);
        } else if (strcmp(folder, ".") != 0) {
            shell_word(out, folder);
            text_add(out, "/");
        } else if (at == command) {
            text_add(out, "./");
        }
    }
}

static void print_steps(const struct program_template *sample, const char *folder) {
    struct text build = {0}, run = {0}, command = {0};
    add_command(&build, sample->build, folder);
    add_command(&command, sample->command, folder);
    if (strcmp(folder, ".") != 0) {
        add_command(&run, "@", folder);
    }
    text_add(&run, "%s --program ", scenario_name(sample));
    shell_word(&run, command.bytes);
    printf("Wrote a node of a cluster, %s, and a scenario that runs %s of them, %s. Try it:\n\n", sample->file,
           sample == &raft_template ? "three" : "five", scenario_name(sample));
    if (build.length > 0) {
        printf("  %s\n", build.bytes);
    }
    printf("  %sspacelike run %s\n\n"
           "Then look for faults that the program does not survive:\n\n"
           "  %sspacelike hunt %s\n",
           program_folder(), run.bytes, program_folder(), run.bytes);
    text_free(&build);
    text_free(&run);
    text_free(&command);
}

/* ---- Writing ---- */

static bool is_free(const char *folder, const struct output_file *file, struct text *error) {
    struct text path = {0};
    text_add(&path, "%s/%s", folder, file->name);
    bool is_unchanged = output_check_unchanged(path.bytes, &file->content, "use --out DIR for another folder", error);
    text_free(&path);
    return is_unchanged;
}

static enum exit_status write_program(const char *command, const struct program_template *sample, const char *folder) {
    struct text error = {0};
    struct output_file files[] = {{sample->file, {0}}, {scenario_name(sample), {0}}};
    text_add(&files[0].content, "%s", sample->source);
    text_add(&files[1].content, "%s", sample == &raft_template ? raft_template_scenario : program_template_scenario);
    bool is_written = is_free(folder, &files[0], &error) && is_free(folder, &files[1], &error) &&
                      output_write(folder, files, 2, &error);
    if (is_written) {
        print_steps(sample, folder);
    } else {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&files[0].content);
    text_free(&files[1].content);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

static void print_server_steps(const struct server_starter *starter, const char *folder) {
    struct text words = {0};
    add_command(&words, " @scenario.json --program @programs.json", folder);
    printf(
        "Wrote a start script for %s, a client, a scenario, and the list of these programs. On Debian, they need:\n\n"
        "  sudo apt install %s\n\n"
        "Try it:\n\n"
        "  %sspacelike run%s\n\n"
        "Then look for faults that the server does not survive:\n\n"
        "  %sspacelike hunt%s\n",
        starter->name, starter->packages, program_folder(), words.bytes, program_folder(), words.bytes);
    text_free(&words);
}

static bool write_starter(const char *command, const struct server_starter *starter, const char *folder) {
    struct text error = {0};
    struct output_file files[STARTER_MOST_FILES] = {{0}};
    size_t count = 0;
    bool is_written = true;
    for (; count < STARTER_MOST_FILES && starter->files[count].name != NULL; count++) {
        files[count].name = starter->files[count].name;
        text_add(&files[count].content, "%s", starter->files[count].text);
        is_written = is_written && is_free(folder, &files[count], &error);
    }
    is_written = is_written && output_write(folder, files, count, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    while (count > 0) {
        text_free(&files[--count].content);
    }
    text_free(&error);
    return is_written;
}

static enum exit_status write_server(const char *command, const struct server_starter *starter, const char *folder) {
    if (!write_starter(command, starter, folder)) {
        return EXIT_INPUT;
    }
    print_server_steps(starter, folder);
    return EXIT_HELD;
}

static enum exit_status write_application(const char *command, const struct server_starter *starter,
                                          const char *folder) {
    if (!write_starter(command, starter, folder)) {
        return EXIT_INPUT;
    }
    struct text path = {0};
    text_add(&path, "%s/compose.yaml", folder);
    printf("Wrote an application with a job queue to %s. It has a mistake, which repair.diff repairs.\n", folder);
    const struct application_order order = {
        .paths = (const char *const[]){path.bytes}, .count = 1, .packages = starter->packages};
    enum exit_status status = new_application(command, &order);
    text_free(&path);
    return status;
}

enum exit_status new_program(const char *command, const char *language, const char *folder) {
    const struct server_starter *starter = language != NULL ? find_starter(server_starters, language) : NULL;
    if (starter != NULL) {
        return write_server(command, starter, folder != NULL ? folder : starter->name);
    }
    starter = language != NULL ? find_starter(application_starters, language) : NULL;
    if (starter != NULL) {
        return write_application(command, starter, folder != NULL ? folder : starter->name);
    }
    const struct program_template *sample = language != NULL ? find_language(language) : NULL;
    if (sample != NULL) {
        return write_program(command, sample, folder != NULL ? folder : ".");
    }
    if (language != NULL && strstr(language, ".json") != NULL) {
        return new_comparison(command, language, folder);
    }
    struct text languages = {0};
    new_program_languages(&languages);
    for (starter = server_starters; starter->name != NULL; starter++) {
        text_add(&languages, "%s%s", starter == server_starters ? "; or a server: " : ", ", starter->name);
    }
    for (starter = application_starters; starter->name != NULL; starter++) {
        text_add(&languages, "%s%s", starter == application_starters ? "; or an application: " : ", ", starter->name);
    }
    text_add(&languages, "; or %s", raft_template.language);
    text_add(&languages, "; or a file such as compose.yaml or scenario.json");
    enum exit_status status = language != NULL
                                  ? usage_error(command, "there is no program in \"%s\" to start from; expected %s",
                                                language, languages.bytes)
                                  : usage_error(command, "expected a language after \"program\": %s", languages.bytes);
    text_free(&languages);
    return status;
}
