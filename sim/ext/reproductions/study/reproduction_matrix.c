/* Figures as a matrix, with an example run in each cell. */
#include "sim/ext/reproductions/study/reproduction.h"
#include "sim/report/summary/summary.h"

#include <inttypes.h>
#include <string.h>

struct names {
    const char *items[100];
    uint32_t count;
};

static void add_name(struct names *names, const char *name) {
    for (uint32_t i = 0; i < names->count; i++) {
        if (strcmp(names->items[i], name) == 0) {
            return;
        }
    }
    if (names->count < sizeof names->items / sizeof names->items[0]) {
        names->items[names->count++] = name;
    }
}

static const struct figure *find_figure(const struct reproduction *of, const char *row, const char *column) {
    for (uint32_t i = 0; i < of->figure_count; i++) {
        const struct figure *figure = &of->figures[i];
        if (figure->row != NULL && strcmp(figure->row, row) == 0 && strcmp(figure->column, column) == 0) {
            return figure;
        }
    }
    return NULL;
}

static void add_cell(const struct measured *measured, uint32_t note, bool shows_runs, struct text *out) {
    if (measured->example != 0) {
        text_add(out, " seed %" PRIu64, measured->example);
    } else {
        text_add(out, shows_runs ? " none of %" PRIu64 : " none", measured->runs);
    }
    if (note != 0) {
        text_add(out, " (%u)", note);
    } else if (measured->finding != FINDING_AGREES) {
        text_add(out, " (%s)", finding_word(measured->finding));
    }
}

/* The scenario's path from the top of the sources, such as "results/isolation/rows.json". */
static const char *path_from_top(const struct reproduction *of, const struct experiment *experiment) {
    const char *from = experiment->scenario + strlen(of->folder) - strlen(of->name) - 1;
    while (from > experiment->scenario && from[-1] != '/') {
        from--;
    }
    return from;
}

/* Adds the columns of the row that have an example, and the command that runs the experiment at the row's point, with
 * the seed of the first example. */
static void add_command(const struct reproduction *of, const struct measured *measured, const char *row,
                        uint32_t number, struct text *out) {
    const struct experiment *experiment = &of->experiments[number];
    const struct figure *first = NULL;
    uint64_t seed = 0;
    struct text columns = {0};
    for (uint32_t i = 0; i < of->figure_count; i++) {
        const struct figure *figure = &of->figures[i];
        bool is_own = figure->row != NULL && strcmp(figure->row, row) == 0 && figure->experiment == number;
        if (is_own && measured[i].example != 0) {
            first = first == NULL ? figure : first;
            seed = seed == 0 ? measured[i].example : seed;
            text_add(&columns, "%s%s", columns.length > 0 ? ", " : "", figure->column);
        }
    }
    if (first != NULL) {
        const char **sets = grid_sets(&experiment->grid, first->point, experiment->sets, experiment->set_count);
        text_add(out, "# %s: %s\n", row, columns.bytes);
        summary_replay_of(path_from_top(of, experiment), seed, sets,
                          experiment->set_count + experiment->grid.axis_count, out);
        text_add(out, "\n");
        grid_free_sets(&experiment->grid, sets, experiment->set_count);
    }
    text_free(&columns);
}

static void find_names(const struct reproduction *reproduction, struct names *rows, struct names *columns) {
    for (uint32_t i = 0; i < reproduction->figure_count; i++) {
        if (reproduction->figures[i].row != NULL) {
            add_name(rows, reproduction->figures[i].row);
            add_name(columns, reproduction->figures[i].column);
        }
    }
}

void reproduction_matrix(const struct reproduction *reproduction, const struct measured *measured,
                         const uint32_t *notes, struct text *out) {
    struct names rows = {0}, columns = {0};
    find_names(reproduction, &rows, &columns);
    if (rows.count == 0) {
        return;
    }
    uint64_t runs = reproduction_common_runs(reproduction, measured);
    text_add(out, runs != 0 ? "| in %" PRIu64 " runs |" : "| |", runs);
    for (uint32_t c = 0; c < columns.count; c++) {
        text_add(out, " %s |", columns.items[c]);
    }
    text_add(out, "\n|---|");
    for (uint32_t c = 0; c < columns.count; c++) {
        text_add(out, "---|");
    }
    for (uint32_t r = 0; r < rows.count; r++) {
        text_add(out, "\n| %s |", rows.items[r]);
        for (uint32_t c = 0; c < columns.count; c++) {
            const struct figure *figure = find_figure(reproduction, rows.items[r], columns.items[c]);
            if (figure != NULL) {
                size_t i = (size_t)(figure - reproduction->figures);
                add_cell(&measured[i], notes[i], runs == 0, out);
            }
            text_add(out, " |");
        }
    }
    text_add(out, "\n\n");
}

void reproduction_commands(const struct reproduction *reproduction, const struct measured *measured, struct text *out) {
    struct names rows = {0}, columns = {0};
    find_names(reproduction, &rows, &columns);
    if (rows.count == 0) {
        return;
    }
    text_add(out, "To look at a cell, run its row with its seed:\n\n```sh\n");
    for (uint32_t r = 0; r < rows.count; r++) {
        for (uint32_t e = 0; e < reproduction->experiment_count; e++) {
            add_command(reproduction, measured, rows.items[r], e, out);
        }
    }
    text_add(out, "```\n\n");
}
