#include "sim/ext/programs/command/user_programs.h"

#include "sim/base/hash.h"
#include "sim/command/base/outputs.h"
#include "sim/ext/programs/command/programs_file.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/ext/programs/process/machine/layout.h"
#include "sim/format/file.h"
#include "sim/report/summary/summary.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* These live as long as the process. */
static struct text typed; /* the systems that the command line itself names, each followed by a space */
static bool is_unused_told;

/* Devices and pipes do not count: reading one may never end. */
static bool names_file(const char *word) {
    struct stat status;
    return word[0] == '/' && stat(word, &status) == 0 && S_ISREG(status.st_mode);
}

static uint64_t hash_files(const char *const *command, bool with_words) {
    uint64_t hash = 0;
    for (; *command != NULL; command++) {
        if (names_file(*command)) {
            file_hash(*command, &hash);
        }
        hash = with_words ? hash_add(hash, hash_text(*command)) : hash;
    }
    return hash;
}

/*
 * The length of the system name before a command, as in "mine=./node". Returns 0 if there is none, as in "./node
 * --level=3".
 */
static size_t name_length(const char *value) {
    size_t length = strspn(value, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.");
    return value[length] == '=' ? length : 0;
}

static void note_inputs(const char *const *words) {
    for (; words != NULL && *words != NULL; words++) {
        if (names_file(*words)) {
            outputs_protect(*words);
        }
    }
}

/* Without such settings, the hash stays as it is. */
static uint64_t hash_settings(uint64_t hash, const struct command_settings *settings) {
    const char *const *lists[] = {settings->prepare, settings->env, settings->after, settings->ready_command,
                                  settings->aliases};
    const char *texts[] = {settings->leader, settings->ready_log};
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        hash = lists[i] != NULL ? hash_add(hash + i, hash_files(lists[i], true)) : hash;
    }
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        hash = texts[i] != NULL ? hash_add(hash + i, hash_text(texts[i])) : hash;
    }
    const uint64_t rest = 2 * settings->ready_port + settings->restarts + ((uint64_t)settings->stop_signal << 32) +
                          ((uint64_t)settings->boots_in_run << 31) + layout_hash(settings->layout);
    return rest != 0 ? hash_add(hash, rest) : hash;
}

/* Baselines and reports have the hash, so it must not depend on the value of a variable: a password could be guessed.
 */
static uint64_t hash_program(const struct command_line *line) {
    const struct command_settings *settings = &line->settings;
    if (settings->written_hash == 0) {
        return hash_settings(hash_files(line->words, true), settings);
    }
    const char *const *lists[] = {line->words, settings->prepare, settings->ready_command};
    uint64_t hash = settings->written_hash;
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        hash = lists[i] != NULL ? hash_add(hash, hash_files(lists[i], false)) : hash;
    }
    const struct image *image = settings->layout != NULL ? settings->layout->image : NULL;
    return image != NULL ? hash_add(hash, hash_text(image->digest)) : hash;
}

static void note_program(const char *system) {
    const struct command_line *line = commands_of(system);
    struct text description = {0};
    text_add(&description, ", program %s%s%016" PRIx64, system, system[0] != '\0' ? " " : "", hash_program(line));
    build_add_input(description.bytes);
    text_free(&description);
    note_inputs(line->given);
    note_inputs(line->settings.prepare);
    note_inputs(line->settings.ready_command);
}

static enum exit_status take_file(const char *path) {
    struct text errors = {0};
    bool is_read = programs_file_read(path, note_program, &errors);
    if (is_read) {
        outputs_protect(path);
        summary_add_program(path);
    } else {
        fputs(errors.bytes, stderr);
    }
    text_free(&errors);
    return is_read ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status take(const char *command, const char *value) {
    if (programs_file_is_named(value)) {
        return take_file(value);
    }
    size_t length = name_length(value);
    char error[512];
    char *system = strndup(value, length);
    bool is_set = commands_set(system, value + length + (length > 0), ".", NULL, error, sizeof error);
    if (is_set) {
        note_program(system);
        summary_add_program(value);
        text_add(&typed, "%s ", system);
    }
    free(system);
    return is_set ? EXIT_HELD : usage_error(command, "--program %s: %s", value, error);
}

bool user_programs_set(const char *command, struct option_list values) {
    enum exit_status status = EXIT_HELD;
    commands_are_needed(true);
    for (uint32_t i = 0; i < values.count && status == EXIT_HELD; i++) {
        status = take(command, values.items[i]);
    }
    return status == EXIT_HELD;
}

bool user_programs_fit(const char *path) {
    size_t index = 0;
    for (const char *name; (name = commands_next_unused(&index)) != NULL;) {
        if (typed.bytes != NULL && text_has_word(typed.bytes, name)) {
            fprintf(stderr,
                    "%s: --program %s=...: no system \"%s\" runs a program; expected the name of a system with "
                    "\"model\": \"program\"\n",
                    path, name, name);
            is_unused_told = true;
            return false;
        }
    }
    return true;
}

void user_programs_warn_of_unused(const char *command) {
    size_t index = 0;
    for (const char *name; !is_unused_told && (name = commands_next_unused(&index)) != NULL;) {
        fprintf(stderr, "spacelike %s: warning: --program names \"%s\", but no system of that name runs a program\n",
                command, name);
    }
}
