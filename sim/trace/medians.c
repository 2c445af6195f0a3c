#include "sim/trace/medians.h"

#include "sim/base/memory.h"
#include "sim/evaluate/control_run.h"
#include "sim/report/period_words.h"
#include "sim/run/crash.h"
#include "sim/scenario/places/regions.h"
#include "sim/trace/critical_paths.h"
#include "sim/trace/path_terms.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* ---- A sum in words ---- */

/* Beside trips between regions, those between zones count as local. */
static uint32_t place_in(const void *cluster, node_id endpoint) {
    const struct network_config *network = cluster_configuration(cluster)->network;
    const uint32_t zone = cluster_region_of(cluster, endpoint);
    for (uint32_t i = 1; i < network->region_count; i++) {
        if (network_region_of(network, i) != network_region_of(network, 0)) {
            return network_region_of(network, zone);
        }
    }
    return zone;
}

static const char *place_words(const struct run *run, node_id endpoint) {
    const uint32_t place = place_in(run->cluster, endpoint);
    return place != CONFIG_NO_REGION ? region_place(&run->scenario->network, place)
                                     : cluster_name(run->cluster, endpoint);
}

static struct phrase term_words(const struct run *run, const struct path_term *term, uint32_t home) {
    if (term->part != PART_NETWORK) {
        return phrase_of("%s%s", term->part == PART_SERVICE ? "" : "waiting for ", path_term_wait(term));
    }
    const struct phrase trips =
        term->messages == 2 ? phrase_of("round trip") : phrase_of("for %s", path_term_trips(term).text);
    if (!term->is_far) {
        return home != CONFIG_NO_REGION ? phrase_of("within the region") : trips;
    }
    if (place_in(run->cluster, term->one) == home) {
        return phrase_of("%s to %s", trips.text, place_words(run, term->other));
    }
    return phrase_of("%s from %s to %s", trips.text, place_words(run, term->one), place_words(run, term->other));
}

/* Rounds up the terms with the largest remainders, until their whole units add up to `total`. */
static void round_terms(struct path_term *terms, uint32_t count, sim_time unit, sim_time total) {
    for (uint32_t i = 0; i < count; i++) {
        total -= terms[i].time / unit;
    }
    assert(total >= 0 && total <= count); /* a path has no gaps */
    for (; total > 0; total--) {
        struct path_term *nearest = terms;
        for (struct path_term *it = terms; it < terms + count; it++) {
            nearest = it->time % unit > nearest->time % unit ? it : nearest;
        }
        nearest->time += unit - nearest->time % unit;
    }
}

/* In milliseconds, with at least two digits, as in the table. */
static void write_sum(const struct run *run, const struct critical_path *path, struct median_line *line) {
    const node_id client = run->scenario->node_count + load_history(run->load)->operations[path->index].process;
    const struct path_places map = {place_in, run->cluster, run->scenario->node_count};
    sim_time unit = SIM_MILLISECOND;
    while (unit > SIM_MICROSECOND && line->time < 10 * unit) {
        unit /= 10;
    }
    const sim_time total = (line->time + unit / 2) / unit;
    uint32_t count;
    struct path_term *terms = path_terms_of(&path->segments, &map, &count);
    if (count > 0) { /* the second run was not interrupted */
        round_terms(terms, count, unit, total);
    }
    text_add(&line->sum, "%.10g ms", (double)(total * unit) / 1e6);
    for (uint32_t i = 0; i < count && terms[i].time >= unit; i++) {
        text_add(&line->sum, " %s %.10g ms %s", i == 0 ? "=" : "+",
                 (double)(terms[i].time - terms[i].time % unit) / 1e6,
                 term_words(run, &terms[i], place_in(run->cluster, client)).text);
    }
    free(terms);
}

/* Writes the sums of the lines whose requests are in this run. */
static void explain(const struct run *run, bool is_control, const struct medians *medians) {
    const uint32_t operations = load_history(run->load)->count;
    bool *is_chosen = memory_new(operations, sizeof *is_chosen);
    uint32_t *indices = memory_new(medians->count, sizeof *indices), count = 0;
    for (uint32_t i = 0; i < medians->count; i++) {
        if (medians->lines[i].is_in_control == is_control) {
            is_chosen[medians->lines[i].operation] = true;
        }
    }
    for (uint32_t i = 0; i < operations; i++) {
        if (is_chosen[i]) {
            indices[count++] = i;
        }
    }
    struct critical_paths paths =
        is_control ? critical_paths_of_control(run, indices, count) : critical_paths_of(run, indices, count);
    for (uint32_t i = 0; i < count; i++) {
        for (struct median_line *it = medians->lines; it < medians->lines + medians->count; it++) {
            if (it->is_in_control == is_control && it->operation == indices[i]) {
                write_sum(run, &paths.items[i], it);
            }
        }
    }
    critical_paths_free(&paths);
    free(indices);
    free(is_chosen);
}

void medians_explain_one(const struct run *run, uint32_t operation, struct text *sum) {
    const struct operation *it = &load_history(run->load)->operations[operation];
    struct median_line line = {.operation = operation, .time = it->completed - it->invoked, .sum = *sum};
    explain(run, false, &(struct medians){.lines = &line, .count = 1});
    *sum = line.sum;
}

/* ---- The requests at the medians ---- */

struct measured_table {
    struct choice_setting setting;
    struct run_cells cells;
    struct run_requests own, of_control;
    struct run *control; /* NULL: it has none */
};

static void measure_table(const struct run *run, struct measured_table *table) {
    choice_setting_add(&table->setting, run->scenario);
    struct table_measuring *measuring = table_begin(run, &table->setting, false, &table->cells);
    table_take_run(measuring, run);
    table->control = control_run_replay(run, &table->setting, measuring);
    if (table->control != NULL) {
        requests_end(requests_begin(table->control, &table->setting), &table->of_control);
    }
    table_end(measuring, run, &table->own);
}

/* NULL: the cell has no median, or that request has not ended. */
static const struct noted_request *find_median(const struct request_list *list, struct interval time, double median_s) {
    for (uint32_t i = 0; i < list->count && isfinite(median_s); i++) {
        const struct noted_request *it = &list->items[i];
        const bool is_served = !it->has_failed && !it->has_waited && !it->is_open;
        if (is_served && it->invoked >= time.from && it->completed - it->invoked == llround(median_s * 1e9)) {
            return it;
        }
    }
    return NULL;
}

static void add_period(const struct scenario *scenario, const struct measured_table *table, uint32_t index,
                       struct medians *medians) {
    const struct fault_periods plan = periods_find(scenario);
    const struct period_cells *period = &table->cells.periods[index];
    const struct choice_setting *setting = &table->setting;
    struct median_line line = {.period = index, .when = phrase_of("normally")};
    if (index != NORMAL_PERIOD) {
        line.when = periods_describe(scenario, &plan, index - 1).during;
    }
    line.is_in_control = table->control != NULL && (index == NORMAL_PERIOD || index > plan.count);
    const struct run_requests *requests = line.is_in_control ? &table->of_control : &table->own;
    for (uint32_t i = 0; i < ACCESS_COUNT * setting->region_count && period->has_happened; i++) {
        const uint32_t access = i / setting->region_count, region = i % setting->region_count;
        const struct noted_request *request =
            find_median(&requests->of[region][access], period->time, period->cells[region][access].median_s);
        if (request == NULL) {
            continue;
        }
        line.cell = setting->nouns[access];
        if (setting->region_count > 1) {
            line.cell = phrase_of("%s in %s", line.cell.text, setting->regions[region].place.text);
        }
        line.operation = request->operation;
        line.time = request->completed - request->invoked;
        medians->lines = memory_grow(medians->lines, medians->count, sizeof *medians->lines);
        medians->lines[medians->count++] = line;
    }
}

struct medians medians_of(const struct run *run) {
    assert(!run_is_streaming(run));
    struct medians medians = {.seed = run->seed};
    struct measured_table *table = memory_new(1, sizeof *table);
    measure_table(run, table);
    for (uint32_t i = 0; i < table->cells.period_count; i++) {
        add_period(run->scenario, table, i, &medians);
    }
    if (table->control != NULL) {
        explain(table->control, true, &medians);
        requests_free(&table->of_control);
        run_free(table->control);
        crash_about(run->cluster);
    }
    explain(run, false, &medians);
    requests_free(&table->own);
    free(table);
    return medians;
}

void medians_free(struct medians *medians) {
    for (uint32_t i = 0; i < medians->count; i++) {
        text_free(&medians->lines[i].sum);
    }
    free(medians->lines);
}

void medians_put(const struct medians *medians, struct json_writer *json) {
    json_begin_array(json, "medians");
    for (uint32_t i = 0; i < medians->count; i++) {
        const struct median_line *line = &medians->lines[i];
        json_begin_object(json, NULL);
        json_put_count(json, "period", line->period);
        json_put_string(json, "cell", line->cell.text);
        json_put_seconds(json, "median_s", line->time);
        json_put_string(json, "text", line->sum.bytes);
        json_end(json);
    }
    json_end(json);
}
