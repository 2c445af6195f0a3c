/* The parts of a run's page that are about services. */
#include "sim/ext/services/report/design_sheets.h"
#include "sim/ext/services/report/lock_words.h"
#include "sim/trace/choose.h"
#include "viz/charts/charts.h"
#include "viz/charts/waterfall.h"
#include "viz/ext/workbench/follow.h"
#include "viz/report/additions.h"
#include "viz/report/html_finding.h"
#include "viz/report/html_page.h"

#include <stdlib.h>

enum { MOST_ROWS = 400, MOST_WATERFALL_HEIGHT = 720, ARCHITECTURE_HEIGHT = 660 };

static void add_cell(const char *tag, bool is_right, bool is_part, const char *text, struct text *out) {
    text_add(out, "<%s class=\"%s\">", tag, is_right ? "n" : is_part ? "part" : "text");
    page_text(out, text != NULL ? text : "");
    text_add(out, "</%s>", tag);
}

/* The order of the rows has a meaning, so they cannot be sorted. Frees the sheet. */
static void add_sheet(struct sheet sheet, struct text *out) {
    bool is_used[SHEET_MOST_COLUMNS];
    text_add(out, "<div class=\"wide\"><table class=\"sheet\">\n<thead><tr>");
    for (uint32_t column = 0; column < SHEET_MOST_COLUMNS; column++) {
        is_used[column] = sheet_uses(&sheet, column);
        if (is_used[column]) {
            add_cell("th", sheet.align[column] == 'r', false, sheet.columns[column], out);
        }
    }
    text_add(out, "</tr></thead>\n<tbody>\n");
    for (uint32_t i = 0; i < sheet.row_count && i < MOST_ROWS; i++) {
        page_row(out);
        for (uint32_t column = 0; column < SHEET_MOST_COLUMNS; column++) {
            if (is_used[column]) {
                add_cell("td", sheet.align[column] == 'r', sheet.rows[i].is_part, sheet.rows[i].cells[column], out);
            }
        }
        page_row_end(out);
    }
    page_table_end(out);
    if (sheet.row_count > MOST_ROWS) {
        text_add(out, "<p class=\"faint\">The first %d of %u rows.</p>\n", MOST_ROWS, sheet.row_count);
    }
    sheet_free(&sheet);
}

static void add_titled(struct sheet sheet, struct text *out) {
    if (sheet.row_count > 0) {
        text_add(out, "<h3>%s</h3>\n", sheet.title);
        add_sheet(sheet, out);
    }
}

static void draw_architecture(struct canvas *canvas, struct rect area, const void *context) {
    architecture_draw(canvas, area, context);
}

static void draw_waterfall(struct canvas *canvas, struct rect area, const void *context) {
    waterfall_draw(canvas, area, context);
}

static void add_slowest(const struct run *run, struct text *out) {
    struct text error = {0};
    uint32_t index;
    if (choose_operation(run, "slowest", &index, &error)) {
        struct critical_paths paths = critical_paths_of(run, &index, 1);
        struct spans spans = spans_of(run, &paths.items[0]);
        double height = waterfall_height(&spans);
        page_add_figure(out, &(struct page_figure){PAGE_WIDTH,
                                                   height < MOST_WATERFALL_HEIGHT ? height : MOST_WATERFALL_HEIGHT, 0,
                                                   "steps of the slowest request", draw_waterfall, &spans});
        free(spans.items);
        critical_paths_free(&paths);
    }
    text_free(&error);
}

static void add_locks(const struct run *run, struct text *out) {
    struct lock_groups groups = lock_groups_of(run);
    const uint32_t count = lock_groups_choose(&groups);
    if (count > 0) {
        text_add(out, "<h3>%s</h3>\n", LOCK_WORDS_TITLE);
    }
    for (uint32_t i = 0; i < count; i++) {
        page_paragraph(out, "request", lock_group_words(run, &groups.items[i]).text);
    }
    free(groups.items);
}

static void html_design(const struct run *run, const struct utilisation *utilisation, struct text *out) {
    struct architecture *architecture = architecture_of_run(run, -1);
    page_fold(out, "design", "The design");
    text_add(out, "<details><summary>The calls of the whole run, in detail</summary>\n");
    page_add_figure(out, &(struct page_figure){PAGE_WIDTH, ARCHITECTURE_HEIGHT, 0, "calls between systems",
                                               draw_architecture, architecture});
    text_add(out, "</details>\n");
    architecture_free(architecture);
    add_titled(sheet_of_endpoints(run), out);
    add_titled(sheet_of_times(run, true), out);
    add_slowest(run, out);
    add_titled(sheet_of_utilisation(run, utilisation, false), out);
    add_locks(run, out);
    add_titled(sheet_of_tables(run), out);
    page_fold_end(out);
}

static bool html_request_story(const struct run *run, const struct run_check *check, bool is_folded, struct text *out) {
    struct request_story story = request_story_of(run, check);
    bool has_story = story.count > 0;
    for (uint32_t i = 0; i < story.count; i++) {
        page_paragraph(out, "request", story.sentences[i]);
    }
    if (story.event_count > 0) {
        text_add(out, "<details%s><summary>The steps, with their exact times</summary>\n",
                 is_folded ? "" : " open=\"\"");
        add_sheet(sheet_of_story(run, &story), out);
        text_add(out, "</details>\n");
    }
    request_story_free(&story);
    return has_story;
}

static void add_request(const struct followed *followed, struct text *out) {
    text_add(out, "<table class=\"story\"><tbody>\n");
    for (uint32_t i = 0; i < followed->count; i++) {
        const struct told_step *step = &followed->steps[i];
        html_story_line(step->time.text, step->words.text, step->is_central ? "violated" : "", out);
    }
    if (followed->left_out > 0) {
        html_story_line("", phrase_of("(%u more steps)", followed->left_out).text, "faint", out);
    }
    text_add(out, "</tbody></table>\n");
}

static bool lead_with_request(const struct run *run, const struct sentence *sentence, struct text *out) {
    if (run->scenario->design == NULL || sentence->tone != TONE_BAD) {
        return false;
    }
    const struct followed followed = followed_of(run, sentence, -1);
    if (followed.count > 0) {
        page_section(out, "request", followed.title.text);
        add_request(&followed, out);
        page_section_end(out);
    }
    free(followed.steps);
    return followed.count > 0;
}

const struct html_addition html_of_services = {lead_with_request, html_request_story, html_design};
