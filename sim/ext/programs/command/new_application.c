#include "sim/ext/programs/command/new_application.h"

#include "models/templates/templates.h"
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/ext/learn/manifests/manifests.h"
#include "sim/ext/programs/compose/application.h"
#include "sim/format/file.h"
#include "sim/format/output.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MOST_FILES = 3 + STARTER_MOST_FILES };

/* The length of the path's folder, with its slash. */
static int folder_length(const char *path) {
    const char *slash = strrchr(path, '/');
    return slash != NULL ? (int)(slash + 1 - path) : 0;
}

/* Adds the absolute path without links, so that ".." leads where it seems to. The end of the path need not exist. */
static void add_real_path(struct text *out, const char *path, size_t length) {
    char found[PATH_MAX] = "";
    size_t known = length;
    for (bool is_found = false; !is_found; known -= !is_found) {
        struct text part = {0};
        text_add(&part, "%s%.*s", path[0] == '/' ? "/" : "./", (int)known, path);
        is_found = known == 0 || known == length || path[known] == '/';
        is_found = (is_found && realpath(part.bytes, found) != NULL) || known == 0;
        text_free(&part);
    }
    text_add(out, "/%s/%.*s", found, (int)(length - known), path + known);
}

/* ---- Writing. The record has a line with a hash for each file, as it was written. ---- */

static const char record_name[] = ".written";

static void add_record(struct text *record, const char *name, const struct text *content) {
    text_add(record, "%016" PRIx64 " %s\n", hash_bytes(content->bytes, content->length), name);
}

static bool read_in_folder(const char *folder, const char *name, struct text *content) {
    char *path = memory_format("%s/%s", folder, name);
    const bool is_read = file_read_bytes(path, MANIFESTS_MOST_BYTES, content);
    free(path);
    return is_read;
}

/* If not, `error` says so. */
static bool may_replace(const char *folder, const struct output_file *file, const struct text *record,
                        struct text *error) {
    struct text content = {0}, line = {0};
    char *path = memory_format("%s/%s", folder, file->name);
    if (record->length > 0 && read_in_folder(folder, file->name, &content)) {
        add_record(&line, file->name, &content);
    }
    const bool is_free =
        (line.length > 0 && strstr(record->bytes, line.bytes) != NULL) ||
        output_check_unchanged(path, &file->content, "remove it, or use --out DIR for another folder", error);
    text_free(&content);
    text_free(&line);
    free(path);
    return is_free;
}

/* A folder without a record may not be ours, so there it is all or nothing. */
static bool replace_unchanged(const char *folder, const struct output_file *files, size_t count, struct text *error) {
    struct output_file chosen[MOST_FILES + 1] = {{record_name, {0}}};
    struct text record = {0};
    size_t chosen_count = 0;
    const bool is_ours = read_in_folder(folder, record_name, &record);
    for (size_t i = 0; i < count; i++) {
        add_record(&chosen[0].content, files[i].name, &files[i].content);
        if (may_replace(folder, &files[i], &record, error)) {
            chosen[++chosen_count] = files[i];
        }
    }
    const bool is_written = (is_ours || chosen_count == count) && output_write(folder, chosen, chosen_count + 1, error);
    if (is_written && chosen_count < count) {
        text_add(error, "Your changes stay, and the other files are up to date.\n");
    }
    text_free(&chosen[0].content);
    text_free(&record);
    return is_written && chosen_count == count;
}

static bool write_files(const struct application *application, const char *folder, struct text *error) {
    struct output_file files[MOST_FILES] = {{"scenario.json", application->scenario},
                                            {"programs.json", application->programs},
                                            {"install.sh", application->install}};
    size_t count = 3;
    for (const struct starter_file *script = compose_scripts; script->name != NULL; script++) {
        if (text_has_word(application->scripts.bytes, script->name)) {
            files[count].name = script->name;
            text_add(&files[count++].content, "%s", script->text);
        }
    }
    const bool is_written = replace_unchanged(folder, files, count, error);
    while (count > 3) {
        text_free(&files[--count].content);
    }
    return is_written;
}

const char *new_application_job(void) {
    struct text install = {0};
    const char *ending = "";
    if (access(APPLICATION_FOLDER "/programs.json", F_OK) == 0 &&
        read_in_folder(APPLICATION_FOLDER, "install.sh", &install)) {
        ending = strstr(install.bytes, "images.sh") != NULL ? "-images" : "-application";
    }
    text_free(&install);
    return ending;
}

/* ---- What to do next ---- */

static void add_file(struct text *out, const char *before, const char *folder, const char *name) {
    struct text path = {0};
    text_add(&path, "%s/%s", folder, name);
    text_add(out, "%s", before);
    shell_path(out, path.bytes);
    text_free(&path);
}

static void print_notes(const struct application *application, bool has_images) {
    if (application->notes.length > 0) {
        printf("Not translated:\n\n");
        for (const char *line = application->notes.bytes; *line != '\0'; line += strcspn(line, "\n") + 1) {
            printf("  %.*s\n", (int)strcspn(line, "\n"), line);
        }
        printf("\n%s", has_images ? "" : "With --images, the services run their own images, and less is lost.\n\n");
    }
    if (application->waits.length > 0) {
        printf("These wait for readiness, which is longer than in Compose: %s.\n"
               "To test an early start, remove the name from \"after\" in programs.json.\n\n",
               application->waits.bytes);
    }
}

static void print_steps(const struct application *application, const char *folder, bool has_images) {
    struct text install = {0}, words = {0};
    add_file(&install, "sh ", folder, "install.sh");
    add_file(&words, " ", folder, "scenario.json");
    add_file(&words, " --program ", folder, "programs.json");
    printf("Wrote scenario.json, programs.json and their scripts to %s, for %u service%s.\n%s", folder,
           application->systems, application->systems == 1 ? "" : "s",
           has_images ? "" : "They run no images, but this machine's own programs.\n");
    printf("\n");
    print_notes(application, has_images);
    if (application->tests == 0) {
        printf("No service is a test, so a run only checks that no program exits. To make one a test, give it\n"
               "\"x-spacelike: {when: during}\" for load, or \"x-spacelike: {when: end}\" for a check at the end.\n\n");
    }
    if (has_images) {
        printf("Pull and build the images:\n\n  %s\n\n", install.bytes);
    } else if (application->packages.length > 0) {
        printf("Install the project's libraries, and Debian's %.*s:\n\n  %s\n\n", (int)application->packages.length - 1,
               application->packages.bytes, install.bytes);
    }
    printf("Try it:\n\n  %sspacelike run%s\n\nThen look for faults that the application does not survive:\n\n"
           "  %sspacelike hunt%s\n",
           program_folder(), words.bytes, program_folder(), words.bytes);
    text_free(&install);
    text_free(&words);
}

/* ---- Reading ---- */

static bool translate(const char *command, const struct application_order *order, const struct compose_file *files) {
    struct text usual = {0}, project = {0}, target = {0}, error = {0};
    struct application application = {0};
    const char *path = order->paths[0];
    text_add(&usual, "%.*s%s", folder_length(path), path, APPLICATION_FOLDER);
    const char *folder = order->folder != NULL ? order->folder : usual.bytes;
    add_real_path(&project, path, (size_t)folder_length(path));
    add_real_path(&target, folder, strlen(folder));
    const struct application_request request = {.files = files,
                                                .file_count = order->count,
                                                .has_images = order->has_images,
                                                .project = project.bytes,
                                                .folder = target.bytes,
                                                .packages = order->packages};
    bool is_translated = application_translate(&request, &application, &error);
    bool is_written = is_translated && write_files(&application, folder, &error);
    if (is_written) {
        print_steps(&application, folder, order->has_images);
    } else if (is_translated) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
        print_notes(&application, order->has_images);
    } else {
        fputs(error.bytes, stderr);
    }
    application_free(&application);
    text_free(&usual);
    text_free(&project);
    text_free(&target);
    text_free(&error);
    return is_written;
}

enum exit_status new_application(const char *command, const struct application_order *order) {
    struct compose_file *files = memory_new(order->count, sizeof *files);
    char **texts = memory_new(order->count, sizeof *texts);
    bool is_good = true;
    for (size_t i = 0; i < order->count && is_good; i++) {
        const char *problem = NULL;
        files[i].path = order->paths[i];
        files[i].text = texts[i] = file_read(files[i].path, MANIFESTS_MOST_BYTES, &files[i].length, &problem);
        if (texts[i] == NULL) {
            fprintf(stderr, "%s: cannot read it: %s\n", files[i].path, problem);
            is_good = false;
        }
    }
    is_good = is_good && translate(command, order, files);
    for (size_t i = 0; i < order->count; i++) {
        free(texts[i]);
    }
    free(texts);
    free(files);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}
