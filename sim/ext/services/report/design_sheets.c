#include "sim/ext/services/report/design_sheets.h"

#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/ext/services/design/nesting.h"
#include "sim/ext/services/report/handler_times.h"
#include "sim/report/design/load_words.h"
#include "sim/report/metric_words.h"
#include "sim/run/words/phrase.h"

#include <inttypes.h>
#include <stdlib.h>

enum { NUMBER_BYTES = 32, FEW_RESOURCES = 5 };

static const double small_share = 0.01; /* of a latency or a resource */
static const double full_share = 0.9;

static struct sheet_row *add_row(struct sheet *sheet) {
    sheet->rows = memory_grow(sheet->rows, sheet->row_count, sizeof *sheet->rows);
    sheet->rows[sheet->row_count] = (struct sheet_row){.is_part = false};
    return &sheet->rows[sheet->row_count++];
}

static char *take_text(struct text *text) {
    char *copy = memory_text(text->bytes);
    text_free(text);
    return copy;
}

static char *quantity(enum unit unit, double value) {
    char text[NUMBER_BYTES];
    return memory_text(units_print(text, sizeof text, unit, value));
}

static char *percentage(double share) {
    return share > 0 && share < small_share ? memory_text("< 1%") : memory_format("%.0f%%", 100 * share);
}

/* NULL if the metric has no value, or if it is 0 and `hides_zero`. */
static char *metric_cell(const struct run *run, const char *owner, const char *metric, bool hides_zero) {
    char *name = memory_format("%s%s", owner, metric), text[NUMBER_BYTES];
    double value;
    const struct window *all = measures_find_window(run->measures, "all");
    const bool is_shown = !hides_zero || (measures_value(run->measures, name, all, &value) && value != 0);
    char *cell = is_shown && metric_print_bounded(text, sizeof text, run, name, all) ? memory_text(text) : NULL;
    free(name);
    return cell;
}

/* ---- Metrics ---- */

/* A rejection counts as available, but it is no success. Both cells are shares of all requests. */
static void add_outcomes(const struct run *run, char **cells) {
    const struct window *all = measures_find_window(run->measures, "all");
    double answered, rejected;
    if (!measures_value(run->measures, phrase_of("%s.availability", cells[0]).text, all, &answered)) {
        cells[1] = memory_text("not called");
    } else if (measures_value(run->measures, phrase_of("%s.rejected.share", cells[0]).text, all, &rejected) &&
               rejected > 0) {
        cells[1] = quantity(UNIT_SHARE, answered * (1 - rejected));
        cells[2] = quantity(UNIT_SHARE, answered * rejected);
    } else {
        cells[1] = metric_cell(run, cells[0], ".availability", false);
    }
}

struct sheet sheet_of_endpoints(const struct run *run) {
    const struct service_design *design = run->scenario->design;
    struct sheet sheet = {.title = "Endpoints",
                          .align = "lrrrrr",
                          .columns = {"", "succeed", "rejected", "p50", "p99", "longest outage"}};
    for (uint32_t i = 0; design != NULL && i < design->handler_count; i++) {
        struct text name = {0};
        if (design->handlers[i].endpoint == 0) {
            continue;
        }
        handler_words(design, &design->handlers[i], &name);
        char **cells = add_row(&sheet)->cells;
        cells[0] = take_text(&name);
        add_outcomes(run, cells);
        cells[3] = metric_cell(run, cells[0], ".latency.p50", false);
        cells[4] = metric_cell(run, cells[0], ".latency.p99", false);
        cells[5] = metric_cell(run, cells[0], ".outage.longest", true);
    }
    return sheet;
}

/* A table counts as a cache if its values expire, or if a step fills it after a miss. */
static bool may_lose_updates(const struct service_design *design, uint32_t table) {
    bool is_rewritten = false;
    for (uint32_t i = 0; i < design->step_count; i++) {
        const struct design_step *step = &design->steps[i];
        if (step->table == table && design_reads_cache(design, step)) {
            return false;
        }
        is_rewritten = is_rewritten || (step->is_remembered && step->table == table);
    }
    return is_rewritten && !design->tables[table].expires;
}

struct sheet sheet_of_tables(const struct run *run) {
    const struct service_design *design = run->scenario->design;
    struct sheet sheet = {
        .title = "Tables and topics (rates: answered in time; delay: from a request's start to its effect)",
        .align = "lrrrrrr",
        .columns = {"", "reads", "writes", "delay p50", "delay p99", "greatest backlog", "updates lost"}};
    for (uint32_t i = 0; design != NULL && i < design->table_count; i++) {
        const struct design_table *table = &design->tables[i];
        char **cells = add_row(&sheet)->cells;
        cells[0] = memory_text(table->name);
        cells[1] = metric_cell(run, table->name, "/read.throughput", true);
        cells[2] = metric_cell(run, table->name, "/write.throughput", true);
        cells[3] = metric_cell(run, table->name, "/effect.delay.p50", false);
        cells[4] = metric_cell(run, table->name, "/effect.delay.p99", false);
        cells[5] = metric_cell(run, table->name, "/backlog.max", true);
        cells[6] = may_lose_updates(design, i) ? metric_cell(run, table->name, "/updates.lost", true) : NULL;
    }
    for (uint32_t column = 1; column < SHEET_MOST_COLUMNS; column++) {
        if (sheet_uses(&sheet, column)) {
            return sheet;
        }
    }
    sheet_free(&sheet); /* names alone say nothing */
    return (struct sheet){0};
}

/* ---- Times ---- */

static void add_part(struct sheet *sheet, const struct handler_times *times, const struct time_part *part) {
    struct sheet_row *row = add_row(sheet);
    struct text name = {0};
    time_part_words(times->handler, part, &name);
    row->is_part = true;
    row->cells[0] = take_text(&name);
    if (part->mean_s > 0) {
        row->cells[1] = quantity(UNIT_SECONDS, part->mean_s);
        row->cells[2] = quantity(UNIT_SECONDS, part->slow_s);
        row->cells[3] = percentage(part->slow_s / times->slow_s);
    }
    row->cells[4] = part->failed > 0 ? quantity(UNIT_COUNT, (double)part->failed) : NULL;
}

struct sheet sheet_of_times(const struct run *run, bool is_whole) {
    struct sheet sheet = {.title = "Where the time goes (mean of the requests that succeed, and of their slowest 1%)",
                          .align = "lrrrr",
                          .columns = {"", "all", "slowest", "share", "failures"}};
    struct design_times all = design_times_of(run);
    for (uint32_t h = 0; h < all.count; h++) {
        const struct handler_times *times = &all.handlers[h];
        char **cells = add_row(&sheet)->cells;
        struct text name = {0};
        handler_words(run->scenario->design, times->handler, &name);
        cells[0] = take_text(&name);
        if (times->count > 0) {
            cells[1] = quantity(UNIT_SECONDS, times->mean_s);
            cells[2] = quantity(UNIT_SECONDS, times->slow_s);
        }
        for (uint32_t i = 0; i < times->part_count; i++) {
            const struct time_part *part = &times->parts[i];
            if (is_whole || part->failed > 0 || part->mean_s >= small_share * times->mean_s ||
                part->slow_s >= small_share * times->slow_s) {
                add_part(&sheet, times, part);
            }
        }
    }
    design_times_free(&all);
    return sheet;
}

/* ---- What is full ---- */

struct sheet sheet_of_utilisation(const struct run *run, const struct utilisation *utilisation, bool is_whole) {
    struct sheet sheet = {.title = "Nothing is full; the busiest (mean while clients are active)",
                          .align = "lrl",
                          .columns = {"", "in use", ""}};
    if (time_series_failures(run) > 0) { /* a mean hides what is full for a while */
        sheet.title = "The busiest (mean while clients are active)";
    }
    for (uint32_t i = 0; utilisation != NULL && i < utilisation->count; i++) {
        const struct resource *resource = &utilisation->resources[i];
        bool is_full = resource->share >= full_share && resource->kind != RESOURCE_SYNCS;
        if (is_whole || is_full || (i < FEW_RESOURCES && resource->share >= small_share)) {
            char **cells = add_row(&sheet)->cells;
            struct text name = {0};
            resource_words(resource, &name);
            cells[0] = take_text(&name);
            cells[1] = percentage(resource->share);
            cells[2] = is_full                         ? memory_text(i == 0 ? "full: the bottleneck" : "full")
                       : resource->share >= full_share ? memory_text("not a limit: more writes would share each sync")
                                                       : NULL;
        }
        sheet.title = is_full ? "What is full (mean while clients are active)" : sheet.title;
    }
    return sheet;
}

/* ---- Stories ---- */

struct sheet sheet_of_story(const struct run *run, const struct request_story *story) {
    struct sheet sheet = {.align = "rlll", .columns = {"time", "request", "node", "what it did"}};
    for (uint32_t i = 0; i < story->event_count; i++) {
        const struct request_event *event = &story->events[i];
        char **cells = add_row(&sheet)->cells, id[ID_WORDS_BYTES];
        int64_t microseconds = event->at / 1000;
        cells[0] = memory_format("%" PRId64 ".%06" PRId64 " s", microseconds / 1000000, microseconds % 1000000);
        cells[1] = memory_text(event->id != 0 ? id_words(id, event->id) : "(fault)");
        cells[2] = event->node != NODE_NONE ? memory_text(cluster_name(run->cluster, event->node)) : NULL;
        cells[3] = memory_text(event->text);
    }
    if (story->left_out > 0) {
        add_row(&sheet)->cells[3] = memory_format("(%u more steps are not shown)", story->left_out);
    }
    return sheet;
}

/* ---- Any sheet ---- */

bool sheet_uses(const struct sheet *sheet, uint32_t column) {
    bool is_used = false;
    for (uint32_t i = 0; i < sheet->row_count; i++) {
        is_used = is_used || sheet->rows[i].cells[column] != NULL;
    }
    return is_used;
}

void sheet_free(struct sheet *sheet) {
    for (uint32_t i = 0; i < sheet->row_count; i++) {
        for (uint32_t column = 0; column < SHEET_MOST_COLUMNS; column++) {
            free(sheet->rows[i].cells[column]);
        }
    }
    free(sheet->rows);
    *sheet = (struct sheet){0};
}
