#include "sim/ext/reproductions/command/reproduce_plot.h"

#include "sim/base/memory.h"
#include "sim/format/csv.h"
#include "viz/ext/reproductions/reproduced.h"
#include "viz/report/html_page.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { WIDTH = 960, MARGIN = 16 };

void reproduce_plot(const struct reproduction *reproduction, const struct measured *measured, struct text *out) {
    static const enum reproduced_mark marks[] = {[FINDING_AGREES] = REPRODUCED_AGREES,
                                                 [FINDING_CONTRADICTS] = REPRODUCED_CONTRADICTS,
                                                 [FINDING_OPEN] = REPRODUCED_OPEN,
                                                 [FINDING_BESIDE] = REPRODUCED_BESIDE};
    static const char *const given_words[] = {[COMPARISON_EQUAL] = "given ",
                                              [COMPARISON_ABOVE] = "expected more than ",
                                              [COMPARISON_BELOW] = "expected less than ",
                                              [COMPARISON_DIFFERS] = "expected other than ",
                                              [COMPARISON_BESIDE] = "given "};
    uint32_t count = reproduction->figure_count;
    struct reproduced *rows = memory_new(count + 1, sizeof *rows);
    struct text *texts = memory_new(2 * (size_t)count + 1, sizeof *texts);
    for (uint32_t i = 0; i < count; i++) {
        const struct figure *figure = &reproduction->figures[i];
        const struct estimate *ours = &measured[i].ours;
        double given = figure->has_given ? figure->given : (double)NAN;
        figure_show(figure, ours->value, ours, &texts[2 * i]);
        text_add(&texts[2 * i + 1], "%s", figure->has_given ? given_words[figure->comparison] : "");
        if (figure->has_given) {
            figure_show(figure, given, figure->theory != NULL && isfinite(ours->low) ? ours : NULL, &texts[2 * i + 1]);
        }
        rows[i] = (struct reproduced){.name = figure->name,
                                      .given = given,
                                      .ours = ours->value,
                                      .low = ours->low,
                                      .high = ours->high,
                                      .ours_text = texts[2 * i].bytes,
                                      .given_text = texts[2 * i + 1].bytes,
                                      .mark = marks[measured[i].finding]};
        if (figure_has_bound(figure) && measured[i].finding == FINDING_AGREES) {
            rows[i].mark = REPRODUCED_BESIDE; /* a bound that holds is no agreement */
        }
    }
    double height = reproduced_height(count);
    struct canvas *canvas = page_canvas(WIDTH, height + 2 * MARGIN, reproduction->title);
    reproduced_draw(canvas, (struct rect){MARGIN, MARGIN, WIDTH - 2 * MARGIN, height}, reproduction->title, rows,
                    count);
    page_picture(out, canvas);
    for (uint32_t i = 0; i < 2 * count; i++) {
        text_free(&texts[i]);
    }
    free(texts);
    free(rows);
}

/* ---- Reading figures.csv ---- */

static double number(const char *text) {
    char *end;
    double value = strtod(text, &end);
    return end == text ? (double)NAN : value;
}

/* A name that looks like a formula has got an apostrophe. */
static bool is_written_as(const char *name, const char *cell) {
    return strcmp(cell, name) == 0 || (cell[0] == '\'' && strcmp(cell + 1, name) == 0);
}

bool reproduce_read_figures(const struct reproduction *reproduction, const char *csv, struct measured *measured,
                            struct text *error) {
    enum { NAME, OURS, LOW, HIGH, RUNS, FINDING };
    static const char *const columns[] = {"figure", "ours", "low", "high", "runs", "finding", NULL};
    static const enum agreement findings[] = {FINDING_AGREES, FINDING_CONTRADICTS, FINDING_OPEN, FINDING_BESIDE};
    struct csv_table table;
    bool is_good = true;
    csv_table_open(&table, csv, strlen(csv), columns);
    for (uint32_t i = 0; i < reproduction->figure_count && is_good; i++) {
        is_good = csv_table_next(&table) && is_written_as(reproduction->figures[i].name, csv_table_text(&table, NAME));
        measured[i] =
            (struct measured){.finding = FINDING_OPEN, .runs = strtoull(csv_table_text(&table, RUNS), NULL, 10)};
        measured[i].ours.value = number(csv_table_text(&table, OURS));
        measured[i].ours.low = number(csv_table_text(&table, LOW));
        measured[i].ours.high = number(csv_table_text(&table, HIGH));
        for (size_t k = 0; k < sizeof findings / sizeof findings[0]; k++) {
            if (strcmp(csv_table_text(&table, FINDING), finding_word(findings[k])) == 0) {
                measured[i].finding = findings[k];
            }
        }
    }
    csv_table_close(&table, NULL, NULL);
    if (!is_good) {
        text_add(
            error,
            "%s/figures.csv and reproduction.json have different figures; to update the file: spacelike reproduce %s\n",
            reproduction->folder, reproduction->name);
    }
    return is_good;
}
