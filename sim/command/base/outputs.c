#include "sim/command/base/outputs.h"

#include "sim/command/base/paths.h"
#include "sim/format/file.h"
#include "sim/format/output.h"

#include <assert.h>
#include <string.h>
#include <sys/stat.h>

/* ---- Paths ---- */

static const char *name_in(const char *path) {
    const char *slash = strrchr(path, '/');
    return slash != NULL ? slash + 1 : path;
}

static const char *ending_of(const char *path) {
    const char *dot = strrchr(name_in(path), '.');
    return dot != NULL ? dot : "";
}

static bool stat_folder_of(const char *path, struct stat *status) {
    struct text folder = {0};
    text_add(&folder, "%.*s.", (int)(name_in(path) - path), path);
    bool is_there = stat(folder.bytes, status) == 0;
    text_free(&folder);
    return is_there;
}

/* Also through links, and if the file does not exist yet. Devices and pipes can be shared. */
static bool is_same_file(const char *a, const char *b) {
    struct stat one, other;
    bool can_compare = stat(a, &one) == 0 ? S_ISREG(one.st_mode) && stat(b, &other) == 0
                                          : strcmp(name_in(a), name_in(b)) == 0 && stat_folder_of(a, &one) &&
                                                stat_folder_of(b, &other);
    return can_compare && one.st_dev == other.st_dev && one.st_ino == other.st_ino;
}

static bool has_content(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0;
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

/*
 * In `check --report *.edn`, the first input is taken for the output's name. Results and scenarios can both end with
 * .json, so for those the content decides.
 */
static bool looks_like_input(const struct invocation *line, const char *path) {
    const char *ending = ending_of(path);
    bool is_alike = false;
    for (int i = 0; i < line->operand_count; i++) {
        is_alike = is_alike || strcmp(ending, ending_of(line->operands[i])) == 0;
    }
    return is_alike && ending[0] != '\0' && strcmp(ending, ".json") != 0;
}

static void find_loss(const struct invocation *line, const char *name, enum option_path use, struct text *problem) {
    const char *path = option_text(line, name), *sharer = find_sharer(line, name, path);
    bool is_operand = false, replaces = use == PATH_RESULT && has_content(path);
    for (int i = 0; i < line->operand_count; i++) {
        is_operand = is_operand || is_same_file(line->operands[i], path);
    }
    if (is_operand) {
        text_add(problem, "this file is also an input");
    } else if (sharer != NULL) {
        text_add(problem, "%s names the same file", sharer);
    } else if (replaces && paths_holds_scenario(path)) {
        text_add(problem, "this file is a scenario, which would be lost");
    } else if (replaces && looks_like_input(line, path)) {
        text_add(problem, "this file looks like one of the inputs, and would be lost");
    }
}

bool outputs_check_as(const struct invocation *line, const char *name, enum option_path use) {
    const char *path = option_text(line, name);
    struct text problem = {0};
    assert(use == PATH_RESULT || use == PATH_FOLDER || use == PATH_SCENARIO);
    if (path == NULL) {
        return true;
    }
    if (!(use == PATH_FOLDER ? output_check_folder : output_check_file)(path, &problem)) {
        fprintf(stderr, "spacelike %s: %s: %s", line->command, name, problem.bytes);
    } else {
        find_loss(line, name, use, &problem);
        if (problem.length > 0) {
            usage_error(line->command, "%s %s: %s; expected another name for the output", name, path, problem.bytes);
        }
    }
    bool is_good = problem.length == 0;
    text_free(&problem);
    return is_good;
}

bool outputs_check(const struct invocation *line) {
    bool is_good = true;
    for (size_t i = 0; i < line->option_count && is_good; i++) {
        const struct option_row *row = line->options[i].row;
        if (row->path == PATH_RESULT || row->path == PATH_FOLDER || row->path == PATH_SCENARIO) {
            is_good = outputs_check_as(line, row->name, row->path);
        }
    }
    return is_good;
}

/* ---- Scenarios ---- */

void outputs_name_after(const char *original, const char *kind, struct text *path) {
    original = is_shipped(original) ? name_in(original) : original;
    text_add(path, "%.*s.%s.json", (int)file_stem_length(original), original, kind);
}

bool outputs_write_scenario(const struct invocation *line, const char *usual, const struct text *content,
                            struct text *path) {
    const char *asked = option_text(line, "--out");
    struct text error = {0};
    assert(asked != NULL || usual != NULL);
    if (option_given(line, "--replace") || (asked != NULL && !has_content(asked))) {
        text_add(path, "%s", asked);
    } else {
        output_unused_path(asked != NULL ? asked : usual, content, path);
    }
    bool is_written = output_write_file(path->bytes, content, &error);
    bool is_elsewhere = asked != NULL && strcmp(asked, path->bytes) != 0;
    if (!is_written) {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes);
        text_free(path);
    } else if (is_elsewhere) {
        fprintf(stderr,
                "spacelike %s: %s exists with different content, so the scenario is in %s; --replace replaces it\n",
                line->command, asked, path->bytes);
    }
    text_free(&error);
    return is_written && !is_elsewhere;
}
