#include "sim/command/base/outputs.h"

#include "sim/base/memory.h"
#include "sim/command/base/paths.h"
#include "sim/command/base/written_scenario.h"
#include "sim/format/file.h"
#include "sim/format/output.h"
#include "sim/scenario/source.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define ANOTHER_NAME "expected another name for the output"

/* ---- Paths ---- */

static const char *name_in(const char *path) {
    const char *slash = strrchr(path, '/');
    return slash != NULL ? slash + 1 : path;
}

static bool stat_folder_of(const char *path, struct stat *status) {
    struct text folder = {0};
    text_add(&folder, "%.*s.", (int)(name_in(path) - path), path);
    bool is_there = stat(folder.bytes, status) == 0;
    text_free(&folder);
    return is_there;
}

/* Also through links, and if the file does not exist yet. Streams can be shared. */
static bool is_same_file(const char *a, const char *b) {
    struct stat one, other;
    bool can_compare = stat(a, &one) == 0 ? S_ISREG(one.st_mode) && !output_is_stream(a) && stat(b, &other) == 0
                                          : strcmp(name_in(a), name_in(b)) == 0 && stat_folder_of(a, &one) &&
                                                stat_folder_of(b, &other);
    return can_compare && one.st_dev == other.st_dev && one.st_ino == other.st_ino;
}

/* ---- What this command reads and replaces. Files that a scenario names are known only once it is read. ---- */

struct noted_file {
    char *path;
    const char *words; /* of an input: why it is one; of an output: its option */
};

struct noted_files {
    struct noted_file *items;
    size_t count;
};

static struct {
    const char *command;
    bool replaces_others; /* --replace is given */
    struct noted_files inputs, replaced;
} known;

static const struct noted_file *find_noted(const struct noted_files *files, const char *path) {
    for (size_t i = 0; i < files->count; i++) {
        if (is_same_file(path, files->items[i].path)) {
            return &files->items[i];
        }
    }
    return NULL;
}

static void note_file(struct noted_files *files, const char *path, const char *words) {
    bool is_new = true;
    for (size_t i = 0; i < files->count && is_new; i++) {
        is_new = strcmp(files->items[i].path, path) != 0;
    }
    if (is_new && output_has_content(path)) { /* an operand without a file may name a model */
        files->items = memory_grow(files->items, files->count, sizeof *files->items);
        files->items[files->count++] = (struct noted_file){memory_text(path), words};
    }
}

void outputs_protect(const char *path) {
    note_file(&known.inputs, path, ", because --program names it");
}

/* May end the process, because some commands go on after a scenario that they cannot read, and then write their report.
 */
static void note_named_file(const char *path) {
    static const char why[] = ", because a scenario names it";
    const struct noted_file *output = find_noted(&known.replaced, path);
    if (output != NULL) {
        exit((int)usage_error(known.command, "%s %s: this file is also an input%s; " ANOTHER_NAME, output->words, path,
                              why));
    }
    note_file(&known.inputs, path, why);
}

/* Adds why the file must stay. `kind` is that of the new result, or NULL for a scenario or a folder. */
static void find_loss(const char *path, const struct result_kind *kind, struct text *problem) {
    const struct noted_file *input = find_noted(&known.inputs, path);
    if (input != NULL) {
        text_add(problem, "this file is also an input%s; " ANOTHER_NAME, input->words);
    } else if (kind == NULL || !output_has_content(path) || result_is_of_kind(path, kind)) {
        return;
    } else if (paths_holds_scenario(path)) {
        text_add(problem, "this file is a scenario, which would be lost; " ANOTHER_NAME);
    } else if (!known.replaces_others) {
        text_add(problem, "this file is not %s that Spacelike wrote, and would be lost; " ANOTHER_NAME ", or --replace",
                 kind->noun);
    }
}

/* ---- Before the work ---- */

/* Returns the other option that names the same file, or NULL. */
static const char *find_sharer(const struct invocation *line, const char *name, const char *path) {
    for (size_t i = 0; i < line->option_count; i++) {
        const struct option_state *other = &line->options[i];
        bool is_other_path = other->row->path != PATH_NONE && strcmp(other->row->name, name) != 0;
        for (uint32_t k = 0; k < other->texts.count && is_other_path; k++) {
            if (is_same_file(path, other->texts.items[k])) {
                return other->typed;
            }
        }
    }
    return NULL;
}

static bool check_output(const struct invocation *line, const char *name, enum option_path use,
                         const struct result_kind *kind) {
    const char *path = option_text(line, name);
    struct text problem = {0};
    assert(use == PATH_FOLDER || use == PATH_SCENARIO || (use == PATH_RESULT && kind != NULL));
    if (path == NULL) {
        return true;
    }
    if (!(use == PATH_FOLDER ? output_check_folder : output_check_file)(path, &problem)) {
        fprintf(stderr, "spacelike %s: %s: %s", line->command, name, problem.bytes);
    } else {
        const char *sharer = find_sharer(line, name, path);
        if (sharer != NULL) {
            text_add(&problem, "%s names the same file; " ANOTHER_NAME, sharer);
        } else {
            find_loss(path, kind, &problem);
        }
        if (problem.length > 0) {
            usage_error(line->command, "%s %s: %s", name, path, problem.bytes);
        }
    }
    note_file(&known.replaced, path, name);
    bool is_good = problem.length == 0;
    text_free(&problem);
    return is_good;
}

bool outputs_check_as(const struct invocation *line, const char *name, enum option_path use) {
    return check_output(line, name, use, NULL);
}

bool outputs_check_result(const struct invocation *line, const char *name, const struct result_kind *kind) {
    return check_output(line, name, PATH_RESULT, kind);
}

bool outputs_check(const struct invocation *line) {
    bool is_good = true;
    while (known.replaced.count > 0) {
        free(known.replaced.items[--known.replaced.count].path);
    }
    known.command = line->command;
    known.replaces_others = option_exists(line, "--replace") && option_given(line, "--replace");
    for (int i = 0; i < line->operand_count; i++) {
        note_file(&known.inputs, line->operands[i], "");
    }
    source_watch_named_files(note_named_file);
    for (size_t i = 0; i < line->option_count && is_good; i++) {
        const struct option_row *row = line->options[i].row;
        if (row->path == PATH_RESULT || row->path == PATH_FOLDER || row->path == PATH_SCENARIO) {
            is_good = check_output(line, row->name, row->path, row->result);
        }
    }
    return is_good;
}

/* ---- Results whose names the command chooses ---- */

bool outputs_may_replace(const char *path, const struct result_kind *kind, struct text *error) {
    struct text problem = {0};
    find_loss(path, kind, &problem);
    const bool is_good = problem.length == 0;
    if (!is_good) {
        text_add(error, "%s: %s\n", path, problem.bytes);
    }
    text_free(&problem);
    return is_good;
}

bool outputs_may_write(const char *folder, const char *name, struct text *error) {
    char *path = memory_format("%s/%s", folder, name);
    const struct result_kind *kind = result_kind_named(name);
    const bool is_good = kind == NULL || outputs_may_replace(path, kind, error);
    free(path);
    return is_good;
}

bool outputs_write_results(const char *folder, const struct output_file *files, size_t count, struct text *error) {
    bool is_good = true;
    for (size_t i = 0; i < count && is_good; i++) {
        is_good = outputs_may_write(folder, files[i].name, error);
    }
    return is_good && output_write(folder, files, count, error);
}

/* ---- Scenarios ---- */

void outputs_name_after(const char *original, const char *kind, struct text *path) {
    original = is_shipped(original) ? name_in(original) : original;
    text_add(path, "%.*s.%s.json", (int)file_stem_length(original), original, kind);
}

/* Copies a file to a free name beside it. The name does not end with .json, so `test` will not run the copy. */
static bool keep_copy(const char *command, const char *path, struct text *error) {
    struct text old = {0}, usual = {0}, copy = {0};
    bool is_kept = file_read_bytes(path, SIZE_MAX, &old);
    if (is_kept) {
        text_add(&usual, "%s.old", path);
        output_unused_path(usual.bytes, &old, &copy);
        is_kept = output_write_file(copy.bytes, &old, error);
    } else {
        text_add(error, "%s: cannot read it: %s\n", path, strerror(errno));
    }
    if (is_kept) {
        fprintf(stderr, "spacelike %s: warning: %s may have been edited, so its old content is kept in %s\n", command,
                path, copy.bytes);
    }
    text_free(&old);
    text_free(&usual);
    text_free(&copy);
    return is_kept;
}

static bool write_as_asked(const struct invocation *line, const char *asked, const struct text *content,
                           struct text *path, struct text *error) {
    struct text marked = {0};
    written_scenario_mark(content, &marked);
    bool is_free =
        option_given(line, "--replace") || !output_has_content(asked) || output_loses_nothing(asked, content);
    enum written_origin origin = is_free ? WRITTEN_UNCHANGED : written_scenario_origin(asked);
    if (origin == WRITTEN_BY_HAND) {
        output_unused_path(asked, &marked, path);
    } else {
        text_add(path, "%s", asked);
    }
    bool is_written = (origin != WRITTEN_UNMARKED || keep_copy(line->command, asked, error)) &&
                      output_write_file(path->bytes, &marked, error);
    text_free(&marked);
    return is_written;
}

bool outputs_write_scenario(const struct invocation *line, const char *usual, const struct text *content,
                            struct text *path) {
    const char *asked = option_text(line, "--out");
    struct text error = {0};
    assert(asked != NULL || usual != NULL);
    if (asked == NULL) {
        output_unused_path(usual, content, path);
    }
    bool is_written = asked != NULL ? write_as_asked(line, asked, content, path, &error)
                                    : output_write_file(path->bytes, content, &error);
    bool is_elsewhere = asked != NULL && strcmp(asked, path->bytes) != 0;
    if (!is_written) {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes);
        text_free(path);
    } else if (is_elsewhere) {
        fprintf(stderr,
                "spacelike %s: %s was written or edited by hand, so the scenario is in %s; --replace replaces it\n",
                line->command, asked, path->bytes);
    }
    text_free(&error);
    return is_written && !is_elsewhere;
}

bool outputs_write_script(const struct invocation *line, const struct text *content, struct text *path) {
    const char *asked = option_text(line, "--out");
    struct text error = {0};
    if (option_given(line, "--replace")) {
        text_add(path, "%s", asked);
    } else {
        output_unused_path(asked, content, path);
    }
    const bool is_written = output_write_file(path->bytes, content, &error);
    const bool is_elsewhere = strcmp(asked, path->bytes) != 0;
    if (!is_written) {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes);
        text_free(path);
    } else if (is_elsewhere) {
        fprintf(stderr, "spacelike %s: %s has other steps, so the script is in %s; --replace replaces it\n",
                line->command, asked, path->bytes);
    }
    text_free(&error);
    return is_written && !is_elsewhere;
}

bool outputs_check_scenario(const struct invocation *line, const char *path) {
    if (!output_has_content(path)) {
        return true;
    }
    for (int i = 0; i < line->operand_count; i++) {
        if (is_same_file(line->operands[i], path)) {
            usage_error(line->command, "--out: %s is also an input; expected another folder for the output", path);
            return false;
        }
    }
    if (!option_given(line, "--replace") && written_scenario_origin(path) == WRITTEN_BY_HAND) {
        usage_error(line->command, "--out: %s was written or edited by hand; --replace overwrites it", path);
        return false;
    }
    return true;
}

bool outputs_replace_scenario(const struct invocation *line, const char *folder, const char *name,
                              const struct text *content, struct text *error) {
    struct output_file file = {.name = name};
    struct text path = {0};
    text_add(&path, "%s/%s", folder, name);
    written_scenario_mark(content, &file.content);
    const bool may_be_edited = !option_given(line, "--replace") && output_has_content(path.bytes) &&
                               !output_loses_nothing(path.bytes, content) &&
                               written_scenario_origin(path.bytes) != WRITTEN_UNCHANGED;
    const bool is_written =
        (!may_be_edited || keep_copy(line->command, path.bytes, error)) && output_write(folder, &file, 1, error);
    text_free(&file.content);
    text_free(&path);
    return is_written;
}
