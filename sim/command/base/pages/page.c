#include "sim/command/base/pages/page.h"

#include "sim/command/base/outputs.h"
#include "sim/command/base/stopped.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"
#include "viz/report/html_many.h"

#include <string.h>

static const char partial_words[] = "Partial: the command was interrupted";

void page_command(const struct invocation *line, struct text *out) {
    options_write(line, "--report", out);
}

struct page_origin page_origin_of(const char *command, double wall_s) {
    return (struct page_origin){.folder = program_folder(),
                                .command = command,
                                .version = SPACELIKE_VERSION,
                                .build = build_description(),
                                .wall_s = wall_s};
}

static void mark_partial_page(const struct text *page, struct text *marked) {
    static const char body[] = "<body>\n";
    const char *found = strstr(page->bytes, body);
    const size_t head = found != NULL ? (size_t)(found - page->bytes) + strlen(body) : 0;
    text_add_bytes(marked, page->bytes, head);
    text_add(marked, "<p role=\"note\"><strong>%s, so this page shows only the work until then.</strong></p>\n",
             partial_words);
    text_add_bytes(marked, page->bytes + head, page->length - head);
}

/* In the margin at the top, where pictures have no labels. */
static void mark_partial_picture(struct canvas *canvas) {
    const double size = canvas_type_size(TYPE_SMALL_STRONG);
    canvas_text(canvas, canvas_width(canvas) - size, 0.75 * size, ANCHOR_END, TYPE_SMALL_STRONG, INK_VERMILION,
                partial_words);
}

bool page_try_write(const char *path, const struct text *page, FILE *say_to, struct text *error) {
    struct text marked = {0};
    if (stop_has_happened()) {
        mark_partial_page(page, &marked);
        page = &marked;
    }
    path = stopped_result_path(path);
    bool is_written = outputs_may_replace(path, &result_report, error) && output_write_file(path, page, error);
    if (is_written) {
        fprintf(say_to, "report: %s\n", path);
    }
    text_free(&marked);
    return is_written;
}

enum exit_status page_write(const char *command, const char *path, const struct text *page, FILE *say_to) {
    struct text error = {0};
    const bool is_written = page_try_write(path, page, say_to, &error);
    if (!is_written) {
        fflush(stdout);
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&error);
    return is_written ? EXIT_HELD : EXIT_INPUT;
}

bool page_write_picture(const char *command, const char *path, struct canvas *canvas) {
    struct text bytes = {0}, error = {0};
    if (stop_has_happened()) {
        mark_partial_picture(canvas);
    }
    bool is_written =
        canvas_finish(canvas, &bytes, &error) && output_write_file(stopped_result_path(path), &bytes, &error);
    if (!is_written) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    canvas_free(canvas);
    text_free(&bytes);
    text_free(&error);
    return is_written;
}

enum exit_status page_write_store(const char *command, const char *path, struct store *store,
                                  const struct many_choice *choice, const struct page_origin *origin, FILE *say_to) {
    struct text page = {0}, error = {0};
    struct many *many = many_of_store(store, &error);
    enum exit_status status = EXIT_INPUT;
    if (many == NULL) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    } else {
        many_take_words(many, built_in_models());
        many_take_table(many, store, built_in_models());
        html_many_report(many, choice, origin, &page);
        status = page_write(command, path, &page, say_to);
    }
    many_free(many);
    text_free(&page);
    text_free(&error);
    return status;
}
