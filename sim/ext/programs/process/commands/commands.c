#define _GNU_SOURCE
#include "sim/ext/programs/process/commands/commands.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/shell.h"
#include "sim/base/text.h"
#include "sim/ext/programs/process/machine/layout.h"
#include "sim/ext/programs/process/machine/machine.h"
#include "sim/ext/programs/process/process.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- Commands ---- */

enum { MOST_COMMANDS = 64, MOST_WORDS = 256 };

/* Lives as long as the process. */
static struct {
    const char *systems[MOST_COMMANDS];
    struct command_line commands[MOST_COMMANDS];
    bool is_asked[MOST_COMMANDS]; /* a scenario has a system of that name that runs programs */
    size_t count;
    bool are_needed;
    struct text replaced;
} known;

static void note_replaced(const char *word) {
    struct text quoted = {0};
    text_add(&quoted, "\"%s\"", word);
    if (known.replaced.length == 0 || strstr(known.replaced.bytes, quoted.bytes) == NULL) {
        text_add(&known.replaced, "%s%s", known.replaced.length > 0 ? ", " : "", quoted.bytes);
    }
    text_free(&quoted);
}

const char *commands_replaced_words(void) {
    return known.replaced.length > 0 ? known.replaced.bytes : "";
}

/* The python of a virtual environment is a link, and finds its packages only by that link's path. NULL: it is none. */
static char *python_of_environment(const char *path) {
    const char *name = strrchr(path, '/');
    char *folder = memory_part(path, (size_t)(name - path)), *real = realpath(folder, NULL);
    char *mark = memory_format("%s/../pyvenv.cfg", folder);
    char *found = real != NULL && access(mark, F_OK) == 0 ? memory_format("%s%s", real, name) : NULL;
    free(folder);
    free(real);
    free(mark);
    return found;
}

/* If the name of a program has no slash, the program is looked up on the path. A name such as /dev/stderr means the
 * program's own file, not ours. */
static char *absolute(char *word, const char *folder, bool is_program) {
    if (word[0] == '\0' || (is_program && strchr(word, '/') == NULL) || path_is_inside(word, "/dev") ||
        path_is_inside(word, "/proc")) {
        return word;
    }
    char *path = memory_format("%s/%s", word[0] == '/' ? "" : folder, word);
    char *found = is_program ? python_of_environment(path) : NULL;
    found = found != NULL ? found : realpath(path, NULL);
    free(path);
    if (found == NULL) {
        return word;
    }
    if (!is_program && strcmp(found, word) != 0) {
        note_replaced(word);
    }
    free(word);
    return found;
}

static bool is_on_path(const char *program) {
    const char *path = getenv("PATH");
    for (const char *at = path != NULL ? path : "/usr/bin:/bin"; *at != '\0'; at += *at == ':') {
        size_t length = strcspn(at, ":");
        struct text candidate = {0};
        text_add(&candidate, "%.*s/%s", (int)length, at, program);
        bool is_found = access(candidate.bytes, X_OK) == 0;
        text_free(&candidate);
        if (is_found) {
            return true;
        }
        at += length;
    }
    return false;
}

bool commands_can_run(const char *program) {
    return strchr(program, '/') != NULL ? access(program, X_OK) == 0 : is_on_path(program);
}

/* No shell reads a command, so an operator would silently become an argument. */
static bool has_operator(const char *line, char *error, size_t size) {
    bool is_found = false;
    char *word;
    for (const char *start = line; !is_found && (word = shell_next_word(&line, SHELL_PLAIN)) != NULL; start = line) {
        const bool is_bare = (size_t)(line - start) == strspn(start, " \t") + strlen(word);
        is_found = is_bare && text_has_word("&& || | ; >", word);
        if (is_found) {
            snprintf(error, size,
                     "found %s, but no shell reads this command; expected sh -c '...' around it, or quotes around an "
                     "argument",
                     word);
        }
        free(word);
    }
    return is_found;
}

/* Returns whether there were any. */
static bool remove_value_marks(char *word) {
    char *to = word;
    const char *at = word;
    for (; *at != '\0'; at++) {
        *to = *at;
        to += *at != COMMAND_VALUE_MARK;
    }
    *to = '\0';
    return to < at;
}

const char *const *commands_split(const char *line, const char *folder, char *error, size_t size) {
    if (has_operator(line, error, size)) {
        return NULL;
    }
    const char **words = calloc(MOST_WORDS + 1, sizeof *words);
    size_t count = 0;
    char *word;
    while (count < MOST_WORDS && (word = shell_next_word(&line, SHELL_PLAIN)) != NULL) {
        const bool has_value = remove_value_marks(word);
        words[count] = folder != NULL && (!has_value || count == 0) ? absolute(word, folder, count == 0) : word;
        count++;
    }
    if (count == MOST_WORDS && line[strspn(line, " \t")] != '\0') {
        snprintf(error, size, "expected a command of at most %d words; put the others into a script", MOST_WORDS);
        return NULL;
    }
    if (count < MOST_WORDS && *line != '\0') {
        const size_t shown = strcspn(line, (char[]){COMMAND_VALUE_MARK, '\0'});
        snprintf(error, size, "the quotation mark at \"%.*s\" is not closed", (int)(shown < 100 ? shown : 100), line);
        return NULL;
    }
    if (count == 0) {
        snprintf(error, size, "expected a command, such as ./node");
        return NULL;
    }
    bool has_slash = strchr(words[0], '/') != NULL;
    if (folder != NULL && !commands_can_run(words[0])) {
        const char *why = has_slash && errno == EACCES ? "is not executable; try chmod +x, or put its interpreter first"
                          : !has_slash && access(words[0], F_OK) == 0
                              ? "is in this folder, but not on the path; put ./ or its interpreter first"
                              : "does not exist, or is not on the path";
        snprintf(error, size, "the program %.300s %s", words[0], why);
        return NULL;
    }
    return words;
}

const char command_ready_line[] = "spacelike: the ready command has succeeded";
const char command_unready_line[] = "spacelike: the ready command has failed with ";

const char *command_ready_sign(const struct command_settings *settings) {
    return settings->ready_command != NULL ? command_ready_line : settings->ready_log;
}

static const struct image *image_of(const struct command_settings *settings) {
    return settings->layout != NULL ? settings->layout->image : NULL;
}

static size_t count_words(const char *const *words) {
    size_t count = 0;
    while (words[count] != NULL) {
        count++;
    }
    return count;
}

static const char *const *join_lists(const char *const *first, const char *const *second, const char *const *third) {
    const char *const *const lists[] = {first, second, third};
    const char **words = memory_new(count_words(first) + count_words(second) + count_words(third) + 1, sizeof *words);
    size_t count = 0;
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        memcpy(words + count, lists[i], count_words(lists[i]) * sizeof *words);
        count += count_words(lists[i]);
    }
    return words;
}

/* The probe runs again and again in a process that is not the program's child. The shell gets all words as arguments.
 * An image may have no shell, so it gets a program of ours. */
static const char *const *add_probe(const char *const *command, const struct command_settings *settings) {
    enum { QUICK_TRIES = 100 };
    const char *const *probe = settings->ready_command;
    const size_t probe_count = count_words(probe);
    struct text script = {0};
    if (image_of(settings) != NULL) {
        const char *const first[] = {LAYOUT_PROBE, memory_format("%s\n", command_ready_line),
                                     memory_format("%sstatus ", command_unready_line),
                                     memory_format("%zu", probe_count), NULL};
        return join_lists(first, probe, command);
    }
    text_add(&script, "( (set -f; tries_=0; until said_=$(");
    for (size_t i = 1; i <= probe_count; i++) {
        text_add(&script, " \"${%zu}\"", i);
    }
    text_add(&script,
             " 2>&1); do printf '%%sstatus %%s%%s\\n' '%s' $? \"${said_:+:$(printf ' %%s' $said_)}\" >&2; "
             "if [ $((tries_ += 1)) -le %d ]; then sleep 0.2; else sleep 2; fi; done; echo '%s' >&2) & ); shift %zu; "
             "exec \"$@\"",
             command_unready_line, QUICK_TRIES, command_ready_line, probe_count);
    return join_lists((const char *const[]){"/bin/sh", "-c", script.bytes, "sh", NULL}, probe, command);
}

bool commands_set(const char *system, const char *line, const char *folder, const struct command_settings *settings,
                  char *error, size_t size) {
    size_t at = 0;
    while (at < known.count && strcmp(known.systems[at], system) != 0) {
        at++;
    }
    if (at == MOST_COMMANDS) {
        snprintf(error, size, "expected programs for at most %d systems", MOST_COMMANDS);
        return false;
    }
    struct command_line *command = &known.commands[at];
    const struct command_settings kept = settings != NULL ? *settings : command->settings;
    char *whole = image_of(&kept) != NULL ? memory_format("%s %s", kept.entrypoint, line) : memory_text(line);
    const char *const *words = commands_split(whole, image_of(&kept) != NULL ? NULL : folder, error, size);
    free(whole);
    if (words == NULL || (known.count == 0 && !process_is_possible(error, size))) {
        return false;
    }
    known.systems[at] = strdup(system);
    *command = (struct command_line){.words = words, .given = words, .settings = kept};
    command->with_probe = kept.ready_command != NULL ? add_probe(words, &kept) : words;
    if (kept.env == NULL && kept.prepare == NULL && kept.layout == NULL) { /* the script may need them */
        wrapper_skip(command);
    }
    known.count += at == known.count;
    return true;
}

/* A server that waits for others cannot boot alone. One without a health check or volumes has nothing to set up. */
void command_plan_server(const struct command_line *command, struct process_plan *plan) {
    const struct command_settings *settings = &command->settings;
    const struct image *image = image_of(settings);
    plan->command = command->with_probe;
    plan->ready_sign = command_ready_sign(settings);
    if (image == NULL || settings->prepare != NULL || settings->boots_in_run ||
        (settings->after != NULL && settings->after[0] != NULL)) {
        return;
    }
    if (plan->ready_sign != NULL || (image->volumes[0] != NULL && image->has_ports)) {
        plan->prepare = plan->command;
        plan->is_first_boot = true;
    }
}

const struct image *commands_next_image(size_t *index, const char **system) {
    while (*index < known.count) {
        const size_t at = (*index)++;
        if (known.is_asked[at] && image_of(&known.commands[at].settings) != NULL) {
            *system = known.systems[at];
            return image_of(&known.commands[at].settings);
        }
    }
    return NULL;
}

void commands_add_images(struct text *out, const char *before, const char *after) {
    const char *system;
    size_t index = 0;
    for (const struct image *it; (it = commands_next_image(&index, &system)) != NULL;) {
        text_add(out, "%s%s runs %s, %s%s", before, system, it->name, it->digest, after);
    }
}

/* commands_add_images has written the line that this looks for. */
bool commands_names_other_image(const char *text, const char *system) {
    const struct command_line *command = commands_of(system);
    const struct image *image = command != NULL ? image_of(&command->settings) : NULL;
    char *beginning = memory_format("\n%s runs ", system);
    const char *line = image != NULL && text != NULL ? strstr(text, beginning) : NULL;
    free(beginning);
    if (line == NULL) {
        return false;
    }
    const size_t length = strcspn(++line, "\n");
    return memmem(line, length, ", sha256:", strlen(", sha256:")) != NULL &&
           memmem(line, length, image->digest, strlen(image->digest)) == NULL;
}

const struct command_line *commands_of(const char *system) {
    const struct command_line *found = NULL;
    for (size_t i = 0; i < known.count; i++) {
        bool is_own = strcmp(known.systems[i], system) == 0;
        found = is_own || (found == NULL && known.systems[i][0] == '\0') ? &known.commands[i] : found;
        if (is_own) {
            break;
        }
    }
    return found;
}

bool commands_exist(void) {
    return known.count > 0;
}

#define LACK "its nodes run your own program"
const char command_lack[] = LACK;

void commands_are_needed(bool are_needed) {
    known.are_needed = are_needed;
}

const char *commands_next_unused(size_t *index) {
    while (*index < known.count) {
        const size_t at = (*index)++;
        if (!known.is_asked[at] && known.systems[at][0] != '\0') {
            return known.systems[at];
        }
    }
    return NULL;
}

const char *command_lacks(const char *system) {
    for (size_t i = 0; i < known.count; i++) {
        known.is_asked[i] = known.is_asked[i] || strcmp(known.systems[i], system) == 0;
    }
    return known.are_needed && commands_of(system) == NULL ? LACK
               "; say which one on the command line: --program ./node"
                                                           : NULL;
}

/* ---- Notes ---- */

static struct text notes;
static bool are_notes_taken;

void program_note(const char *text) {
    enum { MOST_BYTES = 4000 };
    if (are_notes_taken) {
        text_free(&notes);
        are_notes_taken = false;
    }
    if (notes.length < MOST_BYTES &&
        (notes.bytes == NULL || memmem(notes.bytes, notes.length, text, strcspn(text, "\n")) == NULL)) {
        text_add(&notes, "%s\n", text);
    }
}

const char *program_take_notes(void) {
    bool has_new = notes.bytes != NULL && !are_notes_taken;
    are_notes_taken = true;
    return has_new ? notes.bytes : "";
}

/* ---- Numbers for texts ---- */

/* This bit is set in numbers that represent texts, and in no others. */
#define IS_TEXT (INT64_C(1) << 61)

static struct {
    struct word {
        int64_t number;
        char *text;
    } * places; /* hash table with open addressing; the number 0 marks a free slot */
    size_t count, capacity;
    char digits[24];
} words;

static struct word *place_of(int64_t number) {
    size_t at = (size_t)number & (words.capacity - 1);
    while (words.places[at].number != 0 && words.places[at].number != number) {
        at = (at + 1) & (words.capacity - 1);
    }
    return &words.places[at];
}

static void make_room(void) {
    if (words.count * 2 < words.capacity) {
        return;
    }
    struct word *before = words.places;
    size_t capacity = words.capacity;
    words.capacity = capacity == 0 ? 256 : capacity * 2;
    words.places = calloc(words.capacity, sizeof *words.places);
    for (size_t i = 0; i < capacity; i++) {
        if (before[i].number != 0) {
            *place_of(before[i].number) = before[i];
        }
    }
    free(before);
}

int64_t word_number(const char *text, size_t length) {
    if (length < 17 && length > 0 && strspn(text, "0123456789") >= length && text[0] != '0') {
        int64_t number = strtoll(text, NULL, 10);
        if (number <= INT64_C(1) << 53) {
            return number;
        }
    }
    int64_t number = (int64_t)(hash_bytes(text, length) & (IS_TEXT - 1)) | IS_TEXT;
    make_room();
    struct word *place = place_of(number);
    if (place->number == 0) {
        *place = (struct word){number, strndup(text, length)};
        words.count++;
    }
    return number;
}

const char *word_text(int64_t number) {
    const struct word *place = words.capacity > 0 && (number & IS_TEXT) != 0 ? place_of(number) : NULL;
    if (place != NULL && place->number == number) {
        return place->text;
    }
    snprintf(words.digits, sizeof words.digits, "%" PRId64, number);
    return words.digits;
}
