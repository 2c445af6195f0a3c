#include "sim/command/teach/new_application.h"

#include "models/templates/templates.h"
#include "sim/format/file.h"
#include "sim/format/output.h"
#include "sim/learn/application/application.h"
#include "sim/learn/manifests/manifests.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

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

static bool write_files(const struct application *application, const char *folder, struct text *error) {
    struct output_file files[3 + STARTER_MOST_FILES] = {{"scenario.json", application->scenario},
                                                        {"programs.json", application->programs},
                                                        {"install.sh", application->install}};
    size_t count = 3;
    for (const struct starter_file *script = compose_scripts; script->name != NULL; script++) {
        if (text_has_word(application->scripts.bytes, script->name)) {
            files[count].name = script->name;
            text_add(&files[count++].content, "%s", script->text);
        }
    }
    bool is_written = true;
    for (size_t i = 0; i < count && is_written; i++) {
        struct text path = {0};
        text_add(&path, "%s/%s", folder, files[i].name);
        is_written = output_check_unchanged(path.bytes, &files[i].content,
                                            "remove it, or use --out DIR for another folder", error);
        text_free(&path);
    }
    is_written = is_written && output_write(folder, files, count, error);
    while (count > 3) {
        text_free(&files[--count].content);
    }
    return is_written;
}

static void add_file(struct text *out, const char *before, const char *folder, const char *name) {
    struct text path = {0};
    text_add(&path, "%s/%s", folder, name);
    text_add(out, "%s", before);
    shell_path(out, path.bytes);
    text_free(&path);
}

static void note_override(const char *path, struct text *notes) {
    const char *ending = strrchr(path, '.');
    struct text other = {0};
    text_add(&other, "%.*s.override%s", (int)(ending != NULL ? (size_t)(ending - path) : strlen(path)), path,
             ending != NULL ? ending : "");
    if (access(other.bytes, F_OK) == 0) {
        text_add(notes, "%s; to add it, translate a file that has both under \"include\"\n", other.bytes);
    }
    text_free(&other);
}

static void print_steps(const struct application *application, const char *folder) {
    struct text install = {0}, words = {0};
    add_file(&install, "sh ", folder, "install.sh");
    add_file(&words, " ", folder, "scenario.json");
    add_file(&words, " --program ", folder, "programs.json");
    printf("Wrote scenario.json, programs.json and their scripts to %s, for %u service%s.\n"
           "They run no images, but this machine's own programs.\n",
           folder, application->systems, application->systems == 1 ? "" : "s");
    if (application->has_variables) {
        printf("programs.json has the values of all variables, so look for secrets before you commit it.\n");
    }
    printf("\n");
    if (application->notes.length > 0) {
        printf("Not translated:\n\n");
        for (const char *line = application->notes.bytes; *line != '\0'; line += strcspn(line, "\n") + 1) {
            printf("  %.*s\n", (int)strcspn(line, "\n"), line);
        }
        printf("\n");
    }
    if (application->tests == 0) {
        printf("No service is a test, so a run only checks that no program exits. To make one a test, give it\n"
               "\"x-spacelike: {when: during}\" for load, or \"x-spacelike: {when: end}\" for a check at the end.\n\n");
    }
    if (application->packages.length > 0) {
        printf("Install the project's libraries, and Debian's %.*s:\n\n  %s\n\n", (int)application->packages.length - 1,
               application->packages.bytes, install.bytes);
    }
    printf("Try it:\n\n  %sspacelike run%s\n\nThen look for faults that the application does not survive:\n\n"
           "  %sspacelike hunt%s\n",
           program_folder(), words.bytes, program_folder(), words.bytes);
    text_free(&install);
    text_free(&words);
}

enum exit_status new_application(const char *command, const char *path, const char *folder, const char *packages) {
    struct text usual = {0}, project = {0}, target = {0}, error = {0};
    struct application application = {0};
    const char *problem = NULL;
    size_t length = 0;
    char *text = file_read(path, MANIFESTS_MOST_BYTES, &length, &problem);
    if (text == NULL) {
        fprintf(stderr, "%s: cannot read it: %s\n", path, problem);
        return EXIT_INPUT;
    }
    text_add(&usual, "%.*s%s", folder_length(path), path, APPLICATION_FOLDER);
    folder = folder != NULL ? folder : usual.bytes;
    add_real_path(&project, path, (size_t)folder_length(path));
    add_real_path(&target, folder, strlen(folder));
    const struct application_request request = {.path = path,
                                                .text = text,
                                                .length = length,
                                                .project = project.bytes,
                                                .folder = target.bytes,
                                                .packages = packages};
    bool is_translated = application_translate(&request, &application, &error);
    bool is_written = is_translated && write_files(&application, folder, &error);
    if (is_written) {
        note_override(path, &application.notes);
        print_steps(&application, folder);
    } else if (is_translated) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    } else {
        fputs(error.bytes, stderr);
    }
    application_free(&application);
    text_free(&usual);
    text_free(&project);
    text_free(&target);
    text_free(&error);
    free(text);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}
