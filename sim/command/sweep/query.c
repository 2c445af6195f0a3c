/* spacelike query: answers common questions about the results of a sweep, and any question in SQL. */
#include "sim/base/memory.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/sweep/points_show.h"
#include "sim/format/json_write.h"

#include <stdlib.h>
#include <string.h>

enum format { FORMAT_TABLE, FORMAT_JSON, FORMAT_CSV };

/* Prints rows as they arrive, in one of the formats. The last column may be the command that repeats a row's run. */
struct rows {
    enum format format;
    struct table table;
    char **names; /* names of the columns */
    int columns;
    struct text out;
    struct json_writer json; /* writes into `out` */
    struct store *store;
    /* If not NULL, the first columns are point and seed, and the command that repeats the run is added. */
    const struct grid *grid;
};

/* ---- Formats ---- */

static void print_csv(const char *text, bool is_first) {
    struct text cell = {0};
    text_add_csv(&cell, text);
    printf("%s%s", is_first ? "" : ",", cell.bytes);
    text_free(&cell);
}

static void print_json(struct rows *rows, const struct store_cell *cell, int column) {
    const char *name = rows->names[column];
    if (cell->text != NULL && !cell->is_number) {
        json_put_string(&rows->json, name, cell->text);
    } else if (cell->text != NULL && strcmp(name, "seed") == 0 &&
               cell->text[strspn(cell->text, "0123456789")] == '\0') {
        json_put_seed(&rows->json, name, strtoull(cell->text, NULL, 10));
    } else {
        json_put_raw(&rows->json, name, cell->text);
    }
}

static void flush_json(struct rows *rows) {
    fputs(rows->out.bytes, stdout);
    text_free(&rows->out);
}

static void keep_names(struct rows *rows, int columns, const struct store_cell *cells) {
    rows->columns = columns;
    rows->names = memory_new((size_t)columns + 1, sizeof *rows->names);
    for (int i = 0; i < columns; i++) {
        rows->names[i] = strdup(cells[i].text);
    }
}

static void put_row(struct rows *rows, int columns, const struct store_cell *cells) {
    if (rows->format == FORMAT_JSON) {
        json_begin_object(&rows->json, NULL);
    }
    for (int i = 0; i < columns; i++) {
        const char *text = cells[i].text != NULL ? cells[i].text : "";
        switch (rows->format) {
        case FORMAT_TABLE:
            table_cell(&rows->table, "%.*s", (int)strcspn(text, "\n"), text);
            break;
        case FORMAT_JSON:
            print_json(rows, &cells[i], i);
            break;
        case FORMAT_CSV:
            print_csv(text, i == 0);
        }
    }
    switch (rows->format) {
    case FORMAT_TABLE:
        table_end_row(&rows->table);
        break;
    case FORMAT_JSON:
        json_end(&rows->json);
        flush_json(rows);
        break;
    case FORMAT_CSV:
        printf("\n");
    }
}

static bool take_row(void *context, bool is_header, int columns, const struct store_cell *cells) {
    struct rows *rows = context;
    struct text replay = {0};
    struct store_cell all[TABLE_MOST_COLUMNS];
    if (columns >= TABLE_MOST_COLUMNS) {
        columns = TABLE_MOST_COLUMNS - 1;
    }
    memcpy(all, cells, (size_t)columns * sizeof *all);
    if (rows->grid != NULL) {
        if (!is_header) {
            points_replay(rows->store, rows->grid, strtoull(cells[0].text, NULL, 10), strtoull(cells[1].text, NULL, 10),
                          &replay);
        }
        all[columns++] = (struct store_cell){is_header ? "replay" : replay.bytes, false};
    }
    if (is_header) {
        keep_names(rows, columns, all);
    }
    if (!is_header || rows->format != FORMAT_JSON) {
        put_row(rows, columns, all);
    }
    text_free(&replay);
    return true;
}

static enum exit_status print_query(const char *command, struct store *store, const char *sql, enum format format,
                                    const struct grid *grid) {
    struct rows rows = {
        .format = format, .store = store, .grid = grid, .json = {.out = &rows.out}, .table = {.align = "l"}};
    struct text error = {0};
    if (format == FORMAT_JSON) {
        json_begin_array_lines(&rows.json, NULL);
    }
    bool is_good = store_query(store, sql, take_row, &rows, &error);
    if (format == FORMAT_JSON) {
        json_end(&rows.json);
        flush_json(&rows);
    }
    table_print(&rows.table, 0, stdout);
    if (!is_good) {
        fflush(stdout);
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    for (int i = 0; i < rows.columns; i++) {
        free(rows.names[i]);
    }
    free(rows.names);
    text_free(&error);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}

/* ---- Questions ---- */

struct question {
    const char *sql, *window;
    const char **metrics;
    uint32_t metric_count;
    bool failing, list, checks, provenance, json, csv;
};

static enum exit_status answer_csv(const char *command, struct store *store, const struct grid *grid) {
    struct text out = {0}, error = {0};
    bool is_good = points_csv(store, grid, &out, &error);
    if (is_good) {
        fwrite(out.bytes, 1, out.length, stdout);
    } else {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes);
    }
    text_free(&out);
    text_free(&error);
    return is_good ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status run_question(const char *command, struct store *store, const struct grid *grid,
                                     const struct question *question) {
    enum format format = question->json ? FORMAT_JSON : question->csv ? FORMAT_CSV : FORMAT_TABLE;
    if (question->sql != NULL) {
        return print_query(command, store, question->sql, format, NULL);
    }
    if (question->failing) {
        return print_query(
            command, store,
            "SELECT point, seed, verdict, coalesce(nullif(detail, ''), (SELECT name FROM checks c WHERE"
            " c.point = r.point AND c.seed = r.seed AND c.verdict = r.verdict ORDER BY number LIMIT 1), '') AS why"
            " FROM runs r WHERE verdict <> 'holds' ORDER BY point, seed",
            format, grid);
    }
    if (question->list) {
        return print_query(command, store,
                           "SELECT metric, window, count(value) AS runs, min(value) AS least, avg(value) AS mean,"
                           " max(value) AS greatest FROM metrics GROUP BY metric, window ORDER BY metric, window",
                           format, NULL);
    }
    if (question->checks) {
        return print_query(
            command, store,
            "SELECT point, kind, name, sum(verdict='holds') AS held, sum(verdict='violated') AS violated,"
            " sum(verdict='inconclusive') AS inconclusive FROM checks WHERE kind<>'finding' GROUP BY point, kind, name"
            " ORDER BY point, kind, min(number)",
            format, NULL);
    }
    if (question->provenance) {
        return print_query(command, store, "SELECT key, value FROM provenance WHERE key <> 'scenario_text'", format,
                           NULL);
    }
    if (question->csv) {
        return answer_csv(command, store, grid);
    }
    struct points_view view = {question->metrics, question->metric_count,
                               question->window != NULL ? question->window : "all"};
    /* The exit status only says whether the query worked. The sweep has already reported how its runs ended. */
    enum exit_status status = points_report(command, store, &view, question->json, NULL);
    return status == EXIT_INPUT ? status : EXIT_HELD;
}

static enum exit_status run_query(const struct invocation *line) {
    const struct question question = {.sql = option_text(line, "--sql"),
                                      .window = option_text(line, "--window"),
                                      .metrics = option_list(line, "--metric").items,
                                      .metric_count = option_list(line, "--metric").count,
                                      .failing = option_given(line, "--failing"),
                                      .list = option_given(line, "--metrics"),
                                      .checks = option_given(line, "--checks"),
                                      .provenance = option_given(line, "--provenance"),
                                      .json = option_given(line, "--json"),
                                      .csv = option_given(line, "--csv")};
    enum exit_status status = EXIT_INPUT;
    struct text error = {0};
    struct grid grid = {0};
    struct store *store = store_open_existing(line->operands[0], &error);
    if (store == NULL || !points_grid(store, &grid, &error) || points_tell_gaps(store, &error) == EXIT_INPUT) {
        fprintf(stderr, "spacelike %s: %s", line->command, error.bytes);
    } else {
        status = run_question(line->command, store, &grid, &question);
    }
    store_close(store);
    grid_free(&grid);
    text_free(&error);
    return status;
}

static const struct option_row rows[] = {
    {ROW_METRIC, .help = "print one line per point for this metric, with quantiles over the seeds"},
    {ROW_WINDOW},
    {.name = "--metrics", .allows = "--json --csv", .help = "list the metrics and their windows"},
    {.name = "--checks", .allows = "--json --csv", .help = "list each check and expectation, by point"},
    {.name = "--failing",
     .allows = "--json --csv",
     .help = "list the runs that failed, and the commands that repeat them"},
    {.name = "--provenance", .allows = "--json --csv", .help = "show which version and scenario produced the results"},
    {.name = "--sql",
     .type = OPTION_TEXT,
     .value = "TEXT",
     .allows = "--json --csv",
     .help = "run an SQL query. Tables: runs(point, seed, verdict, trace_hash, events, simulated_s, detail), "
             "parameters(point, path, value), metrics(point, seed, metric, window, value), "
             "bounds(point, seed, metric, window, low, high), checks(point, seed, number, "
             "kind, name, verdict, at_s, detail), provenance(key, value)"},
    {ROW_JSON},
    {.name = "--csv",
     .excludes = "--json --metric --window",
     .help = "print CSV; without a query, a row per run and a column per metric"},
    {0},
};

const struct command command_query = {
    .name = "query",
    .group = COMMANDS_OTHERS,
    .arguments = "DB [options]",
    .summary = "show the results of a saved sweep, or query them with SQL",
    .about = "Without options, prints the results point by point, like sweep.\n",
    .notes = "examples (they need spacelike sweep scenarios/raft/leader-crash.json --seeds\n"
             "1-20 --db crash.db):\n"
             "  spacelike query crash.db --metric election.time.p50\n"
             "  spacelike query crash.db \\\n"
             "      --sql \"SELECT seed, value FROM metrics WHERE metric = 'outage.longest'\n"
             "      AND window = 'all' ORDER BY value DESC LIMIT 5\"\n",
    .operands = {.least = 1, .most = 1, .missing = "one sweep results file", .too_many = "one sweep results file"},
    .options = rows,
    .run = run_query,
};
