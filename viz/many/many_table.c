/* The table of service of many runs: from the cells that a sweep has stored, or else from their metrics. */
#include "sim/base/memory.h"
#include "sim/study/choice/choice.h"
#include "sim/study/sweep/points.h"
#include "viz/many/many.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_SEEDS = 200 }; /* of a point; more would hardly move a mark */

/* The label of all runs or, in results that lack it, the most frequent one. */
static struct phrase label_of(const struct many_point *point) {
    const struct many_label *most = point->label_count > 0 ? &point->labels[0] : NULL;
    for (uint32_t i = 1; i < point->label_count; i++) {
        if (strcmp(point->labels[i].system, most->system) == 0 && point->labels[i].runs > most->runs) {
            most = &point->labels[i];
        }
    }
    const char *label = point->pooled_label;
    if (label == NULL && most != NULL) {
        label = most->label;
    }
    return phrase_of("%s", label != NULL && strlen(label) == strlen("P?/E?") ? label : "P?/E?");
}

static void take_point(const struct many *many, uint32_t index, struct choice_row *row) {
    const struct many_point *point = &many->points[index];
    row->name = phrase_of("%s", point->name[0] != '\0' ? point->name : many->title);
    row->label = label_of(point);
    if (point->findings != NULL) {
        memcpy(&row->findings, point->findings, findings_bytes(point->findings));
    }
}

/* ---- From stored cells ---- */

static struct scenario *read_point(struct store *store, const struct grid *grid, uint64_t point,
                                   const struct model_list *models) {
    cJSON *given = cJSON_Parse(store_provenance(store, "sets"));
    const char **texts = (const char **)memory_new((size_t)cJSON_GetArraySize(given) + 1, sizeof *texts);
    uint32_t count = 0;
    const cJSON *item;
    cJSON_ArrayForEach(item, given) {
        if (cJSON_IsString(item)) {
            texts[count++] = item->valuestring;
        }
    }
    const char **sets = grid_sets(grid, point, texts, count);
    const char *text = store_provenance(store, "scenario_text");
    const struct scenario_options reading = {.models = models, .sets = sets, .set_count = count + grid->axis_count};
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), store_provenance(store, "scenario"), &reading, &errors);
    text_free(&errors);
    grid_free_sets(grid, sets, count);
    free((void *)texts);
    cJSON_Delete(given);
    return scenario;
}

/* False: the store has no cells for this point. */
static bool take_runs(struct store *store, uint64_t point, struct choice_row *row) {
    sqlite3_stmt *statement = NULL;
    struct run_report *report = memory_new(1, sizeof *report);
    sqlite3_prepare_v2(store_database(store),
                       "SELECT seed, detail FROM checks WHERE point=? AND kind='service' ORDER BY seed", -1, &statement,
                       NULL);
    sqlite3_bind_int64(statement, 1, (sqlite3_int64)point);
    while (row->seed_count < MOST_SEEDS && sqlite3_step(statement) == SQLITE_ROW) {
        if (record_read_cells(store_text(statement, 1), &report->cells)) {
            choice_add_report(row, (uint64_t)sqlite3_column_int64(statement, 0), report);
        }
    }
    sqlite3_finalize(statement);
    free(report);
    return row->seed_count > 0;
}

void many_take_table(struct many *many, struct store *store, const struct model_list *models) {
    struct choice *table = choice_new(0);
    struct grid grid = {0};
    struct text errors = {0};
    bool is_whole = many->point_count > 0 && grid_read(&grid, store_provenance(store, "vary"), &errors);
    for (uint32_t i = 0; i < many->point_count && i < DESIGNS_MOST && is_whole; i++) {
        struct scenario *scenario = read_point(store, &grid, many->points[i].number, models);
        /* Each point has columns of its own. The plots show only the worst one, so their order does not matter. */
        is_whole = scenario != NULL && take_runs(store, many->points[i].number, choice_add_row(table, "", scenario));
        scenario_free(scenario);
    }
    grid_free(&grid);
    text_free(&errors);
    if (!is_whole) {
        choice_free(table);
        return;
    }
    choice_pool(table, UINT64_MAX);
    for (uint32_t i = 0; i < table->row_count; i++) {
        take_point(many, i, &table->rows[i]);
    }
    many->table = table;
}

/* ---- From metrics ---- */

static double mean_at(const struct many_metric *metric, uint32_t point) {
    return metric != NULL && metric->values[point].runs > 0 ? metric->values[point].mean : (double)NAN;
}

/* The first of the metrics in the calmest window that has one. */
static const struct many_metric *find_calm(const struct many *many, const char *const *names) {
    static const char *const windows[] = {"normal", "connected", "all"};
    const struct many_metric *metric = NULL;
    for (size_t i = 0; i < sizeof windows / sizeof windows[0] && metric == NULL; i++) {
        metric = many_first(many, names, windows[i]);
    }
    return metric;
}

struct choice *many_table_of_metrics(const struct many *many) {
    static const char *const nouns[ACCESS_COUNT] = {"read", "write"};
    static const char *const medians[ACCESS_COUNT][4] = {
        {"read.latency.p50", "load.latency.p50", NULL},
        {"write.latency.p50", "append.latency.p50", "post.latency.p50", NULL}};
    static const char *const stale[] = {"read.stale.share", NULL};
    const struct many_metric *served = many_metric(many, "side.availability", "partition");
    struct choice *table = choice_new(0);
    table->setting.region_count = 1;
    table->setting.load = phrase_of("means of all clients, because these results have no table of service");
    table->periods[1].during = phrase_of("on the worst side of a partition");
    table->period_count = served != NULL ? 2 : 1;
    for (uint32_t i = 0; i < many->point_count && i < DESIGNS_MOST; i++) {
        struct choice_row *row = &table->rows[table->row_count++];
        take_point(many, i, row);
        row->runs = (uint32_t)fmin((double)many->points[i].runs, UINT32_MAX);
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const struct many_metric *median = find_calm(many, medians[access]);
            table->setting.nouns[access] = phrase_of("%s", median != NULL ? nouns[access] : "");
            row->periods[NORMAL_PERIOD].cells[0][access].median_s = mean_at(median, i);
        }
        row->periods[NORMAL_PERIOD].stale = mean_at(find_calm(many, stale), i);
        row->periods[1].has_happened = served != NULL;
        row->periods[1].worst_region_failed = 1 - mean_at(served, i);
        row->periods[1].stale = mean_at(many_first(many, stale, "partition"), i);
    }
    return table;
}
