#include "sim/ext/reproductions/command/reproduce_files.h"

#include "sim/base/memory.h"
#include "sim/command/base/outputs.h"
#include "sim/ext/reproductions/command/reproduce_plot.h"
#include "sim/format/file.h"
#include "sim/format/json.h"
#include "sim/format/output.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

void reproduce_complain(const struct reproduce_arguments *arguments, const struct text *error) {
    fprintf(stderr, "spacelike %s: %s", arguments->command, error->bytes != NULL ? error->bytes : "it failed\n");
}

enum exit_status reproduce_compare_file(const char *folder, const char *name, const struct text *content) {
    struct text path = {0}, there = {0};
    text_add(&path, "%s/%s", folder, name);
    bool is_there = file_read_bytes(path.bytes, SIZE_MAX, &there);
    bool is_same = is_there && there.length == content->length &&
                   (there.length == 0 || memcmp(there.bytes, content->bytes, there.length) == 0);
    if (!is_there) {
        fprintf(stderr, "differs: %s is missing\n", path.bytes);
    } else if (!is_same) {
        uint32_t line = 1;
        for (size_t i = 0; i < there.length && i < content->length && there.bytes[i] == content->bytes[i]; i++) {
            line += there.bytes[i] == '\n';
        }
        fprintf(stderr, "differs: %s, from line %" PRIu32 " on\n", path.bytes, line);
    }
    text_free(&path);
    text_free(&there);
    return is_same ? EXIT_HELD : EXIT_BROKE;
}

/* The plot is drawn from figures.csv, so that it can be redrawn without running anything. */
static enum exit_status keep_plot(const struct reproduce_work *work, const struct text *figures) {
    const struct reproduction *reproduction = work->reproduction;
    struct measured *measured = memory_new(reproduction->figure_count + 1, sizeof *measured);
    struct output_file plot = {.name = "figures.svg"};
    struct text error = {0};
    bool is_good = reproduce_read_figures(reproduction, figures->bytes != NULL ? figures->bytes : "", measured, &error);
    if (is_good) {
        reproduce_plot(reproduction, measured, &plot.content);
        is_good = outputs_write_results(reproduction->folder, &plot, 1, &error);
    }
    if (!is_good) {
        reproduce_complain(work->arguments, &error);
    }
    text_free(&plot.content);
    text_free(&error);
    free(measured);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}

enum exit_status reproduce_plot_again(const struct reproduce_work *work) {
    struct text path = {0}, figures = {0};
    text_add(&path, "%s/figures.csv", work->reproduction->folder);
    enum exit_status status = EXIT_HELD;
    const char *problem;
    figures.bytes = file_read(path.bytes, JSON_MOST_BYTES, &figures.length, &problem);
    if (figures.bytes != NULL) {
        status = keep_plot(work, &figures);
    } else {
        fprintf(stderr, "%s has no figures yet: spacelike reproduce %s\n", work->reproduction->name,
                work->reproduction->name);
    }
    text_free(&path);
    text_free(&figures);
    return status;
}

enum exit_status reproduce_keep_files(const struct reproduce_work *work) {
    struct output_file files[] = {
        {"README.md", work->page}, {"figures.csv", work->figures}, {"samples.csv", work->samples}};
    size_t count = work->samples.length > 0 ? 3 : 2;
    enum exit_status status = EXIT_HELD;
    struct text error = {0};
    for (size_t i = 0; i < count && work->arguments->check; i++) {
        status =
            exit_worse(status, reproduce_compare_file(work->reproduction->folder, files[i].name, &files[i].content));
    }
    if (!work->arguments->check && !outputs_write_results(work->reproduction->folder, files, count, &error)) {
        reproduce_complain(work->arguments, &error);
        status = EXIT_INPUT;
    }
    /* Text widths depend on the machine's fonts, so --check skips the plot. */
    status = work->arguments->check ? status : exit_worse(status, keep_plot(work, &work->figures));
    text_free(&error);
    return status;
}

/* Updates the reproduction's line in host-times.tsv: copies all other lines, adds this one, and sorts them. */
static void add_times(const struct reproduce_work *work, struct text *lines) {
    const char *name = work->reproduction->name;
    uint64_t done = 0, before = 0;
    double wall_s = 0;
    for (uint32_t i = 0; i < work->reproduction->experiment_count; i++) {
        done += work->sweeps[i].result.done;
        before += work->sweeps[i].result.before;
        wall_s += work->sweeps[i].wall_s;
    }
    struct text result = {0};
    for (char *line = lines->bytes, *end; line != NULL && (end = strchr(line, '\n')) != NULL; line = end + 1) {
        bool is_own = strncmp(line, name, strlen(name)) == 0 && line[strlen(name)] == '\t';
        if (is_own && before > 0) { /* the line continues */
            done += strtoull(line + strlen(name) + 1, NULL, 10);
            wall_s += strtod(strchr(line + strlen(name) + 1, '\t') + 1, NULL);
        }
        if (!is_own) {
            text_add_bytes(&result, line, (size_t)(end + 1 - line));
        }
    }
    text_add(&result, "%s\t%" PRIu64 "\t%.1f\n", name, done, wall_s);
    text_free(lines);
    *lines = result;
}

enum exit_status reproduce_keep_times(const struct reproduce_work *work) {
    static const char head[] = "reproduction\truns\twall seconds\n";
    uint64_t done = 0;
    for (uint32_t i = 0; i < work->reproduction->experiment_count; i++) {
        done += work->sweeps[i].result.done;
    }
    if (done == 0) {
        return EXIT_HELD;
    }
    struct text path = {0}, lines = {0}, error = {0};
    text_add(&path, "%s/host-times.tsv", work->arguments->folder);
    if (!file_read_bytes(path.bytes, SIZE_MAX, &lines) || lines.length == 0) {
        text_add(&lines, "%s", head);
    }
    add_times(work, &lines);
    bool is_written = output_write_file(path.bytes, &lines, &error);
    if (!is_written) {
        reproduce_complain(work->arguments, &error);
    }
    text_free(&path);
    text_free(&lines);
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}
