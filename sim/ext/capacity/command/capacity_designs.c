#include "sim/ext/capacity/command/capacity_designs.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/base/terminal/table.h"
#include "sim/host/stop.h"
#include "sim/report/design/load_words.h"
#include "sim/report/design/simulated.h"
#include "sim/scenario/derive.h"

#include <math.h>

/* ---- Measuring ---- */

static void show_searches(uint32_t done, uint32_t searches) {
    progress_print("designs: %u of %u searches", done, searches);
}

void design_capacities_find(const struct invocation *line, const struct scenario *scenario,
                            const struct capacity *known, const struct capacity_options *options,
                            struct design_capacities *designs) {
    struct text errors = {0};
    if (scenario->designs.count > 1 && !option_given(line, "--design")) {
        designs->scenario_count = derive_each_design(scenario, designs->scenarios, &errors);
    }
    struct range_order order = {
        .designs = &scenario, .count = 1, .known = known, .options = *options, .progress = show_searches};
    if (designs->scenario_count > 0) {
        order.designs = (const struct scenario *const *)designs->scenarios;
        order.count = designs->scenario_count;
        order.known_design = scenario->designs.chosen;
    }
    if (designs->scenario_count > 0 || machine_has_fitted_costs(scenario)) {
        designs->count = ranges_find(&order, designs->ranges, &errors);
    }
    progress_clear();
    if (errors.length > 0 && stop_signal() == 0) {
        fprintf(stderr, "spacelike %s: not all designs are compared: %s", line->command, errors.bytes);
    }
    text_free(&errors);
}

void design_capacities_free(struct design_capacities *designs) {
    for (uint32_t i = 0; i < designs->count; i++) {
        capacity_free(&designs->ranges[i].own);
    }
    derive_free_designs(designs->scenarios, designs->scenario_count);
}

/* ---- The table ---- */

static struct phrase name_of_design(const struct scenario *scenario) {
    return scenario->designs.count > 0 ? phrase_of("%s", designs_chosen_name(scenario)) : simulated_kind(scenario);
}

static struct phrase range_words(const struct capacity_range *range) {
    char low[48], high[48];
    load_dial_print(range->written->counts_clients, range->low, low, sizeof low);
    load_dial_print(range->written->counts_clients, range->high, high, sizeof high);
    if (range->low == 0) {
        return phrase_of("none");
    }
    if (range->is_open) {
        return phrase_of("at least %s", low);
    }
    return text_is_same(low, high) ? phrase_of("%s", low) : phrase_of("%s to %s", low, high);
}

static void add_design_row(struct table *table, const struct capacity_range *range, uint32_t number) {
    const struct phrase limit = capacity_limit_words(range->written);
    struct node_work work;
    table_cell(table, "%u %s", number, name_of_design(range->scenario).text);
    table_cell(table, "%s", range_words(range).text);
    table_cell(table, "%s", limit.text[0] != '\0' ? limit.text : "-");
    if (limit.text[0] != '\0' && range_work(range, &work)) {
        table_cell(table, "%.2f", work.counts[WORK_READS] + work.counts[WORK_WRITES]);
        table_cell(table, "%.2f", work.counts[WORK_MESSAGES]);
        table_cell(table, "%.2f", work.counts[WORK_ENTRIES]);
    }
    table_end_row(table);
}

static void print_order(const struct design_capacities *designs) {
    bool has_order = false;
    for (uint32_t i = 0; i < designs->count; i++) {
        struct text lower = {0};
        for (uint32_t other = 0; other < designs->count; other++) {
            if (range_is_above(&designs->ranges[i], &designs->ranges[other])) {
                text_add(&lower, "%sdesign %u", lower.length > 0 ? " or " : "", other + 1);
            }
        }
        if (lower.length > 0) {
            printf("Design %u carries more than %s.\n", i + 1, lower.bytes);
            has_order = true;
        }
        text_free(&lower);
    }
    if (!has_order && designs->count > 1) {
        printf("No design clearly carries more than another.\n");
    }
}

void design_capacities_print(const struct design_capacities *designs) {
    static const char *const headings[] = {"design", "capacity", "fills first", "requests", "messages", "entries"};
    struct table table = {.align = "lrlrrr"};
    bool has_fits = false;
    for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++) {
        table_cell(&table, "%s", headings[i]);
    }
    table_end_row(&table);
    for (uint32_t i = 0; i < designs->count; i++) {
        add_design_row(&table, &designs->ranges[i], i + 1);
        has_fits = has_fits || designs->ranges[i].has_fits;
    }
    table_print(&table, 2, stdout);
    printf("\nThe last three columns show what the busiest node handles, for each request that the clients send.\n");
    if (has_fits) {
        printf("The processor costs are estimates. Your software can differ severalfold:\n"
               "spacelike explain machine\n");
    }
    for (uint32_t i = 0; i < designs->count; i++) {
        const struct capacity *written = designs->ranges[i].written;
        if (written->failed > 0 && capacity_limit_words(written).text[0] == '\0') {
            printf("Design %u fails before anything is full: %s\n", i + 1, written->failure.bytes);
        }
    }
    print_order(designs);
}

void design_capacities_put(const struct design_capacities *designs, struct json_writer *json) {
    json_begin_array_lines(json, "designs");
    for (const struct capacity_range *it = designs->ranges; it < designs->ranges + designs->count; it++) {
        const struct phrase limit = capacity_limit_words(it->written);
        struct node_work work;
        json_begin_object(json, NULL);
        json_put_string(json, "name", name_of_design(it->scenario).text);
        json_put_number(json, "low", it->low);
        json_put_number(json, "high", it->is_open ? (double)NAN : it->high);
        json_put_string(json, "fills_first", limit.text[0] != '\0' ? limit.text : NULL);
        if (limit.text[0] != '\0' && range_work(it, &work)) {
            json_put_number(json, "requests", work.counts[WORK_READS] + work.counts[WORK_WRITES]);
            json_put_number(json, "messages", work.counts[WORK_MESSAGES]);
            json_put_number(json, "entries", work.counts[WORK_ENTRIES]);
        }
        json_end(json);
    }
    json_end(json);
}
