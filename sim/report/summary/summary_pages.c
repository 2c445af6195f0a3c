#include "sim/report/summary/summary_pages.h"

#include "sim/base/memory.h"
#include "sim/judge/pacelc.h"
#include "sim/load/feed_sample.h"
#include "sim/load/judged.h"

#include <inttypes.h>
#include <stdlib.h>

static struct pages_row *add_row(const struct run *run, struct pages_row *rows, uint32_t *count,
                                 const struct window *window, uint32_t region, uint32_t side) {
    const struct page_choice choice = {window, FILTER_ANY, FILTER_ANY, region, side};
    const struct pages_row row = {.window = window,
                                  .region = region != FILTER_ANY ? run->scenario->network.regions[region] : NULL,
                                  .side = side != FILTER_ANY ? measures_side(run->measures, side) : NULL,
                                  .figures = measures_page_figures(run->measures, choice)};
    if (row.figures.judged > 0) {
        rows = memory_grow(rows, *count, sizeof *rows);
        rows[(*count)++] = row;
    }
    return rows;
}

struct pages_row *summary_pages_rows(const struct run *run, uint32_t *count) {
    struct pages_row *rows = NULL;
    *count = 0;
    if (measures_pages(run->measures)->count == 0) {
        return NULL;
    }
    for (uint32_t i = 0; i < measures_window_count(run->measures); i++) {
        const struct window *window = measures_window(run->measures, i);
        rows = add_row(run, rows, count, window, FILTER_ANY, FILTER_ANY);
        for (uint32_t region = 0; region < run->scenario->network.region_count; region++) {
            rows = add_row(run, rows, count, window, region, FILTER_ANY);
        }
    }
    for (uint32_t side = 0; side < measures_side_count(run->measures); side++) {
        rows = add_row(run, rows, count, measures_find_window(run->measures, pacelc_windows[PACELC_PARTITION]),
                       FILTER_ANY, side);
    }
    return rows;
}

uint32_t summary_pages_user_step(const struct run *run) {
    uint32_t step = 1;
    for (uint32_t w = 0; w < run->scenario->workload_count; w++) {
        const struct workload_config *workload = &run->scenario->workloads[w];
        if (workload->kind == WORKLOAD_FEED && feed_sample_step(workload) > step) {
            step = feed_sample_step(workload);
        }
    }
    return step;
}

static void put_row(const struct run *run, const struct pages_row *row, struct json_writer *json) {
    static const char *const quantiles[PAGE_QUANTILE_COUNT] = {"staleness_p50", "staleness_p99", "staleness_max"};
    json_begin_object(json, NULL);
    json_put_string(json, "window", row->window->name);
    json_put_string(json, "region", row->region);
    json_begin_array(json, "side");
    for (uint32_t i = 0; row->side != NULL && i < row->side->node_count; i++) {
        json_put_string(json, NULL, cluster_name(run->cluster, row->side->nodes[i]));
    }
    json_end(json);
    json_put_count(json, "judged", row->figures.judged);
    for (int flaw = 0; flaw < PAGE_FLAW_COUNT; flaw++) {
        json_put_count(json, page_flaw_names[flaw], row->figures.flawed[flaw]);
    }
    for (int i = 0; i < PAGE_QUANTILE_COUNT; i++) {
        json_put_seconds(json, quantiles[i], row->figures.staleness[i]);
    }
    json_end(json);
}

void summary_add_pages(const struct run *run, struct json_writer *json) {
    uint32_t count;
    struct pages_row *rows = summary_pages_rows(run, &count);
    if (count > 0) {
        json_begin_object_lines(json, "pages");
        json_put_number(json, "share_of_users", 1.0 / summary_pages_user_step(run));
        json_begin_array_lines(json, "groups");
        for (uint32_t i = 0; i < count; i++) {
            put_row(run, &rows[i], json);
        }
        json_end(json);
        json_end(json);
    }
    free(rows);
}

void summary_pages_csv(const struct run *run, struct text *out) {
    const struct judged_pages *pages = measures_pages(run->measures);
    const struct history *history = load_judged(run->load);
    text_add(out, "index,user,region,missing,staleness_ns,own_missing,withdrawn,vanished,posts\n");
    for (uint32_t i = 0; i < pages->count; i++) {
        const struct judged_page *page = &pages->items[i];
        const uint64_t index = history_id(history, (uint32_t)(page->load - history->operations)) - HISTORY_FIRST_ID;
        const char *region = page->region != CONFIG_NO_REGION ? run->scenario->network.regions[page->region] : "";
        text_add(out, "%" PRIu64 ",%" PRIu64 ",%s,%u,%" PRId64 ",%d,%d,%d,", index, page->load->key, region,
                 page->missing, page_staleness(page), page->has[PAGE_OWN_MISSING], page->has[PAGE_WITHDRAWN],
                 page->has[PAGE_VANISHED]);
        uint32_t count;
        const struct operation_part *posts = cluster_parts(run->cluster, page->load->result, &count);
        for (uint32_t k = 0; k < count; k++) {
            text_add(out, "%s%" PRIu64 ":%" PRId64 ":%" PRId64, k > 0 ? " " : "", posts[k].key, posts[k].value,
                     posts[k].expected);
        }
        text_add(out, "\n");
    }
}
