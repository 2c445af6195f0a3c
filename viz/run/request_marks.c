#include "viz/run/request_marks.h"

#include "sim/analysis/service/requests.h"
#include "sim/analysis/service/stops.h"
#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/load/judged.h"
#include "sim/measure/evidence.h"
#include "sim/report/period_words.h"
#include "viz/run/fact_sides.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { NO_LANE = UINT8_MAX };

/* ---- Lanes ---- */

static bool has_regions(const struct choice_setting *setting) {
    return setting->region_count > 1 || setting->regions[0].name.text[0] != '\0';
}

static uint8_t add_lane(struct request_marks *marks, struct phrase name) {
    marks->lanes[marks->lane_count].name = name;
    return (uint8_t)marks->lane_count++;
}

/* Returns the lane of each client; free() it. A client belongs to the first side that it was confined to. */
static uint8_t *lanes_by_side(const struct facts *facts, struct request_marks *marks) {
    uint8_t *lanes = memory_new(facts->client_count, 1), of_side[FACT_MOST_SIDES + 1];
    const struct fact_sides *sides = facts->sides;
    for (uint32_t i = 0; i < facts->client_count; i++) {
        lanes[i] = FACT_MOST_SIDES;
    }
    for (uint32_t i = sides != NULL ? sides->operation_count : 0; i-- > 0;) {
        if (sides->operations[i].is_confined) {
            lanes[sides->operations[i].process] = (uint8_t)sides->operations[i].side;
        }
    }
    for (uint8_t side = 0; side <= FACT_MOST_SIDES; side++) {
        uint32_t clients = 0;
        for (uint32_t i = 0; i < facts->client_count; i++) {
            clients += lanes[i] == side;
        }
        of_side[side] = NO_LANE;
        if (clients == facts->client_count) {
            of_side[side] = add_lane(marks, phrase_of("all clients"));
        } else if (clients > 0 && side < FACT_MOST_SIDES && sides != NULL) {
            of_side[side] = add_lane(marks, phrase_of("side %s", sides->rows[side].name.text));
        } else if (clients > 0) {
            of_side[side] = add_lane(marks, phrase_of("other clients"));
        }
    }
    for (uint32_t i = 0; i < facts->client_count; i++) {
        lanes[i] = of_side[lanes[i]];
    }
    return lanes;
}

static uint8_t *lanes_by_region(const struct run *run, const struct facts *facts, const struct choice_setting *setting,
                                struct request_marks *marks) {
    uint8_t *lanes = memory_new(facts->client_count, 1);
    uint32_t region = CONFIG_NO_REGION, column = choice_region_index(setting, run->scenario, region);
    for (uint32_t i = 0; i < setting->region_count; i++) {
        add_lane(marks, setting->regions[i].place);
    }
    for (uint32_t i = 0; i < facts->client_count; i++) {
        if (cluster_region_of(run->cluster, facts->node_count + i) != region) {
            region = cluster_region_of(run->cluster, facts->node_count + i);
            column = choice_region_index(setting, run->scenario, region);
        }
        lanes[i] = (uint8_t)(column < setting->region_count ? column : 0);
    }
    return lanes;
}

/* ---- Their stops ---- */

/* Of stops that overlap, the table's stays, or else the longest. */
static void add_stop(struct request_marks *marks, struct lane_stop stop) {
    for (uint32_t i = marks->stop_count; i-- > 0;) {
        const struct lane_stop old = marks->stops[i];
        if (old.lane == stop.lane && old.from_s < stop.from_s + stop.length_s &&
            stop.from_s < old.from_s + old.length_s) {
            const bool are_alike = fmin(old.length_s, stop.length_s) > fmax(old.length_s, stop.length_s) / 2;
            const uint8_t both = old.accesses | stop.accesses;
            if (old.is_of_table == stop.is_of_table ? old.length_s > stop.length_s : old.is_of_table) {
                stop = old;
            }
            stop.accesses = are_alike ? both : stop.accesses;
            marks->stop_count--;
            memmove(&marks->stops[i], &marks->stops[i + 1], (marks->stop_count - i) * sizeof stop);
        }
    }
    marks->stops = memory_resize(marks->stops, marks->stop_count + (size_t)1, sizeof *marks->stops);
    uint32_t place = marks->stop_count++;
    for (; place > 0 && marks->stops[place - 1].length_s < stop.length_s; place--) {
        marks->stops[place] = marks->stops[place - 1];
    }
    marks->stops[place] = stop;
}

static void add_stops_of_table(struct request_marks *marks, const struct scenario *scenario,
                               const struct run_cells *cells, uint8_t lane) {
    const struct fault_periods periods = periods_find(scenario);
    for (uint32_t i = NORMAL_PERIOD + 1; i < cells->period_count; i++) {
        const struct period_words words = periods_describe(scenario, &periods, i - 1);
        const struct interval time = cells->periods[i].time;
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const struct cell *cell = &cells->periods[i].cells[lane][access];
            struct lane_stop stop = {
                cell->stop.from_s, cell->stop.length_s, lane, (uint8_t)(1 << access), false, true, false};
            if (cell->is_cut_off && !period_shows_worst(&words)) {
                stop.from_s = fact_seconds(time.from);
                stop.length_s =
                    fact_seconds(time.until < scenario->duration ? time.until : scenario->duration) - stop.from_s;
                stop.is_cut_off = true;
                const int other = access == ACCESS_READ ? ACCESS_WRITE : ACCESS_READ;
                if (cells->periods[i].cells[lane][other].asked == 0) { /* all of its requests stop */
                    stop.accesses |= (uint8_t)(1 << other);
                }
            }
            if (stop.length_s >= SHORT_STOP_S) {
                add_stop(marks, stop);
            }
        }
    }
}

/* The table has only the longest stop of each fault. This adds the others that users notice. */
static void add_other_stops(struct request_marks *marks, struct run_requests *requests, sim_time end, double least_s) {
    struct run_stops stops = {0};
    stops_find(requests, &(struct intervals){0}, &stops);
    for (uint32_t i = 0; i < marks->lane_count * ACCESS_COUNT; i++) {
        const struct stops *own = &stops.of_cell[i / ACCESS_COUNT][i % ACCESS_COUNT];
        for (uint32_t k = 0; k < own->count; k++) {
            const struct outage it =
                stops_longest(&(struct stops){&own->items[k], 1}, (struct interval){0, end}, end, 0);
            if (it.length_s >= least_s) {
                add_stop(marks, (struct lane_stop){it.from_s, it.length_s, (uint8_t)(i / ACCESS_COUNT),
                                                   (uint8_t)(1 << i % ACCESS_COUNT), false, false, false});
            }
        }
    }
    stops_free(&stops);
}

/* The table has one column for all sides, so each side becomes a column here. */
static void add_stops_of_sides(struct request_marks *marks, const struct run_requests *requests,
                               const struct facts *facts, const uint8_t *client_lanes, sim_time end) {
    struct run_requests of_sides = {0};
    for (int access = 0; access < ACCESS_COUNT; access++) {
        const struct request_list *list = &requests->of[0][access];
        for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
            request_list_add(&of_sides.of[client_lanes[facts->operations[it->operation].process]][access], it);
        }
    }
    add_other_stops(marks, &of_sides, end, SHORT_STOP_S);
    requests_free(&of_sides);
}

struct phrase lane_stop_words(const struct lane_stop *stop) {
    static const char *const kinds[] = {[1 << ACCESS_READ] = "reads ", [1 << ACCESS_WRITE] = "writes ", [3] = ""};
    return phrase_of("%s%s for %s", stop->is_cut_off ? kinds[stop->accesses] : "",
                     stop->is_cut_off ? "not served" : "stopped", phrase_seconds(stop->length_s).text);
}

/* ---- Their figures ---- */

static struct phrase share_words(const struct cell *cell, const char *noun) {
    const double share = cell_failed_share(cell);
    if (share == 0) {
        return (struct phrase){""};
    }
    return share >= 1 ? phrase_of("all %ss", noun) : phrase_of("%s of %ss", phrase_share(share).text, noun);
}

static void describe_harm(const struct scenario *scenario, const struct choice_setting *setting,
                          const struct run_cells *cells, uint32_t column, struct request_lane *lane) {
    uint32_t worst = NORMAL_PERIOD;
    double most = 0;
    for (uint32_t i = 0; i < cells->period_count; i++) {
        const struct cell *it = cells->periods[i].cells[column];
        const double harm = cell_failed_share(&it[ACCESS_READ]) + cell_failed_share(&it[ACCESS_WRITE]);
        if (harm > most) {
            most = harm;
            worst = i;
        }
    }
    const struct cell *own = cells->periods[worst].cells[column];
    const struct phrase reads = share_words(&own[ACCESS_READ], setting->nouns[ACCESS_READ].text);
    const struct phrase writes = share_words(&own[ACCESS_WRITE], setting->nouns[ACCESS_WRITE].text);
    const struct fault_periods periods = periods_find(scenario);
    lane->harm =
        phrase_of("%s%s%s", reads.text, reads.text[0] != '\0' && writes.text[0] != '\0' ? ", " : "", writes.text);
    if (most > 0 && scenario->workloads[0].arrivals == ARRIVALS_CLOSED) {
        const double share = fmax(cell_failed_share(&own[ACCESS_READ]), cell_failed_share(&own[ACCESS_WRITE]));
        lane->harm = phrase_of("%s of the time", phrase_share(share).text);
    }
    lane->harm_when = phrase_of("%s", most > 0 ? "without a fault" : "");
    if (worst != NORMAL_PERIOD) {
        const struct period_words words = periods_describe(scenario, &periods, worst - 1);
        lane->harm_when = words.during;
        if (period_shows_worst(&words)) { /* the lane shows all stretches, so it counts its marks instead */
            lane->harm = (struct phrase){""};
            lane->harm_when = phrase_of("in all the time shown");
        }
    }
}

void request_marks_describe(struct request_marks *marks, const struct scenario *scenario,
                            const struct run_cells *cells) {
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    choice_setting_add(setting, scenario);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < marks->stop_count; i++) { /* a table with a control run replaces one without */
        if (!marks->stops[i].is_of_table ||
            marks->stops[i].length_s >= PAUSE_S) { /* a long one stands for one of the other stops too */
            marks->stops[kept] = marks->stops[i];
            marks->stops[kept++].is_of_table = false;
        }
    }
    marks->stop_count = kept;
    /* The table has no columns for sides. */
    for (uint32_t i = 0; i < marks->lane_count && marks->lane_count == setting->region_count; i++) {
        add_stops_of_table(marks, scenario, cells, (uint8_t)i);
        describe_harm(scenario, setting, cells, i, &marks->lanes[i]);
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const double median_s = cells->periods[NORMAL_PERIOD].cells[i][access].median_s;
            marks->lanes[i].normally[access] =
                !isfinite(median_s)
                    ? (struct phrase){""}
                    : phrase_of("%s %s normally", setting->nouns[access].text, phrase_seconds(median_s).text);
        }
    }
    free(setting);
}

/* ---- Marks ---- */

struct marking {
    const struct facts *facts;
    const uint8_t *client_lanes;
    struct request_marks *marks;
};

static struct request_mark request_mark_of(const struct noted_request *request) {
    const enum mark_outcome unless_failed = request->has_waited ? MARK_WAITED : MARK_SERVED;
    return (struct request_mark){.invoked = request->invoked,
                                 .took_s = (float)fact_seconds(request->completed - request->invoked),
                                 .weight = request->weight,
                                 .outcome = (uint8_t)(request->has_failed ? MARK_FAILED : unless_failed)};
}

/* With NO_LANE, it takes that of its client. */
static struct request_mark mark_of(const struct marking *marking, const struct noted_request *request,
                                   const struct operation *operation, uint8_t lane) {
    struct request_mark mark = request_mark_of(request);
    mark.lane = lane != NO_LANE ? lane : marking->client_lanes[operation->process];
    mark.group = (uint8_t)fact_group_of(marking->facts, operation);
    return mark;
}

/* Each mark takes the place of its operation, so that they are in order without sorting. */
static void mark_list(const struct marking *marking, const struct request_list *list, uint8_t lane) {
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        marking->marks->items[it->operation] = mark_of(marking, it, &marking->facts->operations[it->operation], lane);
    }
}

static void mark_stale(const struct marking *marking, const struct history *judged, const struct request_list *list,
                       uint8_t lane) {
    struct request_marks *marks = marking->marks;
    marks->knows_staleness |= list->count > 0;
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        if (it->is_stale) {
            marks->stale = memory_grow(marks->stale, marks->stale_count, sizeof *marks->stale);
            marks->stale[marks->stale_count++] = mark_of(marking, it, &judged->operations[it->operation], lane);
        } else {
            marks->fresh = memory_grow(marks->fresh, marks->fresh_count, sizeof *marks->fresh);
            marks->fresh[marks->fresh_count++] = mark_of(marking, it, &judged->operations[it->operation], lane);
        }
    }
}

struct request_marks *request_marks_of_run(const struct run *run, const struct facts *facts) {
    if (run_is_streaming(run) || run->scenario->workload_count == 0 || facts->operation_count == 0) {
        return NULL;
    }
    struct request_marks *marks = memory_new(1, sizeof *marks);
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    struct run_cells *cells = memory_new(1, sizeof *cells);
    struct run_requests requests;
    choice_setting_add(setting, run->scenario);
    cells_of_finished(run, setting, cells, &requests);
    uint8_t *lanes = has_regions(setting) ? lanes_by_region(run, facts, setting, marks) : lanes_by_side(facts, marks);
    const struct marking marking = {facts, lanes, marks};
    marks->items = memory_new(facts->operation_count, sizeof *marks->items);
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        marks->items[i].lane = NO_LANE;
    }
    for (uint32_t column = 0; column < setting->region_count; column++) {
        const uint8_t lane = has_regions(setting) ? (uint8_t)column : NO_LANE;
        mark_list(&marking, &requests.of[column][ACCESS_READ], lane);
        mark_list(&marking, &requests.of[column][ACCESS_WRITE], lane);
        mark_stale(&marking, load_judged(run->load), &requests.judged[column], lane);
    }
    mark_list(&marking, &requests.others, NO_LANE);
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        if (marks->items[i].lane != NO_LANE) {
            marks->items[marks->count++] = marks->items[i];
        }
    }
    if (marks->lane_count == setting->region_count && facts->fault_count > 0) {
        add_other_stops(marks, &requests, run->ended, PAUSE_S);
    } else if (facts->fault_count > 0) {
        add_stops_of_sides(marks, &requests, facts, lanes, run->ended);
    }
    request_marks_describe(marks, run->scenario, cells);
    requests_free(&requests);
    free(lanes);
    free(cells);
    free(setting);
    return marks;
}

struct request_marks *request_marks_of_operations(const struct facts *facts) {
    if (facts->operation_count == 0) {
        return NULL;
    }
    struct request_marks *marks = memory_new(1, sizeof *marks);
    add_lane(marks, phrase_of("all clients"));
    request_marks_add_operations(marks, facts, NULL);
    return marks;
}

void request_marks_add_operations(struct request_marks *marks, const struct facts *facts, const uint8_t *client_lanes) {
    marks->items = memory_new(facts->operation_count, sizeof *marks->items);
    for (const struct operation *it = facts->operations; it < facts->operations + facts->operation_count; it++) {
        const bool is_open = it->completed == SIM_NEVER;
        if (!evidence_is_asked(it->kind) || it->invoked < facts->warmup ||
            (is_open && it->invoked >= facts->hangs_before)) {
            continue;
        }
        const enum mark_outcome ended = it->outcome == OUTCOME_OK ? MARK_SERVED : MARK_FAILED;
        marks->items[marks->count++] = (struct request_mark){
            .invoked = it->invoked,
            .took_s = (float)fact_seconds((is_open ? facts->duration : it->completed) - it->invoked),
            .weight = 1,
            .lane = client_lanes != NULL ? client_lanes[it->process] : 0,
            .outcome = (uint8_t)(is_open ? MARK_WAITED : ended),
            .group = (uint8_t)fact_group_of(facts, it)};
    }
}

void request_marks_free(struct request_marks *marks) {
    if (marks != NULL) {
        free(marks->items);
        free(marks->stops);
        free(marks->stale);
        free(marks->fresh);
        free(marks);
    }
}

uint32_t request_marks_first_from(const struct request_marks *marks, sim_time at) {
    uint32_t low = 0, high = marks->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (marks->items[middle].invoked < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}
