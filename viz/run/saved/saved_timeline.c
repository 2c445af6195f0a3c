#include "viz/run/saved/saved_timeline.h"

#include "sim/base/memory.h"
#include "viz/run/place_words.h"
#include "viz/run/request_marks.h"
#include "viz/run/saved/saved_summary.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- Writing ---- */

static void put_story(const struct story *story, struct json_writer *json) {
    json_put_string(json, "without_story", story->without_lines);
    json_begin_array_lines(json, "story");
    for (const struct story_line *it = story->lines; it < story->lines + story->count; it++) {
        json_begin_object(json, NULL);
        json_put_seconds(json, "at_s", it->at);
        json_put_string(json, "text", it->text);
        json_put_bool(json, "violation", it->is_violation);
        json_put_count(json, "left_out", it->left_out);
        json_end(json);
    }
    json_end(json);
}

static void put_leaders(const struct facts *facts, struct json_writer *json) {
    json_begin_array_lines(json, "leaders");
    for (uint32_t i = 0; i < facts->leadership_count; i++) {
        const struct leadership *it = &facts->leaderships[i];
        json_begin_object(json, NULL);
        json_put_string(json, "node", facts->nodes[it->leader].name);
        json_put_count(json, "term", it->term);
        json_put_seconds(json, "at_s", it->from);
        json_put_seconds(json, "until_s", it->until);
        json_end(json);
    }
    json_end(json);
}

static void put_faults(const struct facts *facts, struct json_writer *json) {
    json_begin_array_lines(json, "faults");
    for (uint32_t i = 0; i < facts->fault_count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "text", facts->faults[i].words);
        json_put_string(json, "effect", facts->faults[i].what);
        json_end(json);
    }
    json_end(json);
}

static void put_lanes(const struct request_marks *marks, struct json_writer *json) {
    json_put_bool(json, "knows_staleness", marks->knows_staleness);
    json_begin_array_lines(json, "lanes");
    for (const struct request_lane *it = marks->lanes; it < marks->lanes + marks->lane_count; it++) {
        json_begin_object(json, NULL);
        json_put_string(json, "name", it->name.text);
        json_put_string(json, "harm", it->harm.text);
        json_put_string(json, "when", it->harm_when.text);
        json_put_string(json, "reads", it->normally[ACCESS_READ].text);
        json_put_string(json, "writes", it->normally[ACCESS_WRITE].text);
        json_end(json);
    }
    json_end(json);
}

static void put_lane_stops(const struct request_marks *marks, struct json_writer *json) {
    json_begin_array_lines(json, "stops");
    for (uint32_t i = 0; i < marks->stop_count; i++) {
        const struct lane_stop *it = &marks->stops[i];
        json_begin_object(json, NULL);
        json_put_count(json, "lane", it->lane);
        json_put_count(json, "accesses", it->accesses);
        json_put_number(json, "at_s", it->from_s);
        json_put_number(json, "length_s", it->length_s);
        json_put_bool(json, "cut_off", it->is_cut_off);
        json_end(json);
    }
    json_end(json);
}

/* ops.csv does not tell endpoints apart, so their requests get the group of their kind. */
static void add_marks(const struct request_mark *marks, uint32_t count, bool are_stale, struct text *csv) {
    const int of_requests = operation_kinds[OP_REQUEST].reads ? GROUP_READS : GROUP_WRITES;
    for (uint32_t i = 0; i < count; i++) {
        const struct request_mark *it = &marks[i];
        text_add(csv, "%" PRId64 ",%lld,%" PRIu32 ",%d,%d,%d,%d\n", it->invoked,
                 llround(fmin((double)it->took_s, 9e9) * 1e9), it->weight, it->lane, it->outcome,
                 it->group < GROUP_FIRST_ENDPOINT ? it->group : of_requests, are_stale);
    }
}

void saved_timeline_write(struct run *run, const struct run_report *report, struct text *json, struct text *csv) {
    struct facts *facts = facts_of_run(run);
    place_words_in_facts(facts);
    facts_take_report(facts, run, report);
    struct json_writer writer = {.out = json};
    json_begin_object_lines(&writer, NULL);
    json_put_count(&writer, "schema", SAVED_TIMELINE_FORMAT);
    json_put_format(&writer, "trace_hash", "%016" PRIx64, run->trace_hash);
    put_story(&facts->story, &writer);
    put_leaders(facts, &writer);
    put_faults(facts, &writer);
    text_add(csv, "invoked_ns,took_ns,weight,lane,outcome,group,stale\n");
    if (facts->marks != NULL) {
        put_lanes(facts->marks, &writer);
        put_lane_stops(facts->marks, &writer);
        add_marks(facts->marks->items, facts->marks->count, false, csv);
        add_marks(facts->marks->stale, facts->marks->stale_count, true, csv);
    }
    json_end(&writer);
    facts_free(facts);
}

/* ---- Reading ---- */

static void take_story(const cJSON *root, struct story *story) {
    const cJSON *item, *list = json_get(root, "story");
    *story = (struct story){.without_lines = saved_text(root, "without_story")};
    cJSON_ArrayForEach(item, list) {
        if (story->count == STORY_LINES) {
            break;
        }
        struct story_line *line = &story->lines[story->count++];
        line->at = saved_time(item, "at_s", 0);
        line->is_violation = cJSON_IsTrue(json_get(item, "violation"));
        line->left_out = (uint32_t)saved_count(item, "left_out");
        snprintf(line->text, sizeof line->text, "%s", saved_text(item, "text"));
    }
}

static void take_leaders(const cJSON *list, struct facts *facts) {
    const cJSON *item;
    facts->leaderships = memory_new((size_t)cJSON_GetArraySize(list) + 1, sizeof *facts->leaderships);
    cJSON_ArrayForEach(item, list) {
        const struct leadership it = {.leader = saved_node(facts, saved_text(item, "node")),
                                      .term = saved_count(item, "term"),
                                      .from = saved_time(item, "at_s", 0),
                                      .until = saved_time(item, "until_s", facts->duration)};
        if (it.leader != NODE_NONE && it.from <= it.until) {
            facts->leaderships[facts->leadership_count++] = it;
        }
    }
    facts->was_led = facts->leadership_count > 0;
}

static void take_faults(const cJSON *list, struct facts *facts) {
    const cJSON *item = cJSON_GetArrayItem(list, 0);
    for (uint32_t i = 0; i < facts->fault_count && item != NULL; i++, item = item->next) {
        struct fact_fault *fault = &facts->faults[i];
        snprintf(fault->words, sizeof fault->words, "%s", saved_text(item, "text"));
        snprintf(fault->what, sizeof fault->what, "%s", saved_text(item, "effect"));
    }
}

static void take_lanes(const cJSON *list, struct request_marks *marks) {
    for (const cJSON *it = list->child; it != NULL && marks->lane_count < CHOICE_MOST_REGIONS; it = it->next) {
        struct request_lane *lane = &marks->lanes[marks->lane_count++];
        lane->name = phrase_of("%s", saved_text(it, "name"));
        lane->harm = phrase_of("%s", saved_text(it, "harm"));
        lane->harm_when = phrase_of("%s", saved_text(it, "when"));
        lane->normally[ACCESS_READ] = phrase_of("%s", saved_text(it, "reads"));
        lane->normally[ACCESS_WRITE] = phrase_of("%s", saved_text(it, "writes"));
    }
}

static void take_lane_stops(const cJSON *list, struct request_marks *marks) {
    const cJSON *item;
    marks->stops = memory_new((size_t)cJSON_GetArraySize(list) + 1, sizeof *marks->stops);
    cJSON_ArrayForEach(item, list) {
        const uint64_t lane = saved_count(item, "lane"), accesses = saved_count(item, "accesses");
        if (lane < marks->lane_count && accesses > 0 && accesses < 1u << ACCESS_COUNT) {
            marks->stops[marks->stop_count++] =
                (struct lane_stop){.from_s = fact_seconds(saved_time(item, "at_s", 0)),
                                   .length_s = fact_seconds(saved_time(item, "length_s", 0)),
                                   .lane = (uint8_t)lane,
                                   .accesses = (uint8_t)accesses,
                                   .is_cut_off = cJSON_IsTrue(json_get(item, "cut_off"))};
        }
    }
}

const char *const saved_timeline_columns[] = {"invoked_ns", "took_ns", "weight", "lane",
                                              "outcome",    "group",   "stale",  NULL};

static void take_mark(struct csv_table *table, struct request_marks *marks) {
    enum { INVOKED, TOOK, WEIGHT, LANE, OUTCOME, GROUP, STALE, COLUMNS };
    const uint64_t most[COLUMNS] = {INT64_MAX,   INT64_MAX,    UINT32_MAX, marks->lane_count - 1,
                                    MARK_WAITED, GROUP_WRITES, 1};
    uint64_t fields[COLUMNS];
    for (uint32_t i = 0; i < COLUMNS; i++) {
        if (!csv_table_unsigned(table, i, most[i], &fields[i])) {
            return;
        }
    }
    const struct request_mark mark = {.invoked = (sim_time)fields[INVOKED],
                                      .took_s = (float)fact_seconds((sim_time)fields[TOOK]),
                                      .weight = (uint32_t)fields[WEIGHT],
                                      .lane = (uint8_t)fields[LANE],
                                      .outcome = (uint8_t)fields[OUTCOME],
                                      .group = (uint8_t)fields[GROUP]};
    if (fields[STALE] != 0) {
        marks->stale = memory_grow(marks->stale, marks->stale_count, sizeof *marks->stale);
        marks->stale[marks->stale_count++] = mark;
    } else if (marks->count > 0 && mark.invoked < marks->items[marks->count - 1].invoked) {
        csv_table_fail(table, INVOKED, "requests in the order of their starts");
    } else {
        marks->items = memory_grow(marks->items, marks->count, sizeof *marks->items);
        marks->items[marks->count++] = mark;
    }
}

void saved_timeline_read(const cJSON *root, struct csv_table *marks, struct facts *facts) {
    take_story(root, &facts->story);
    take_leaders(json_get(root, "leaders"), facts);
    take_faults(json_get(root, "faults"), facts);
    if (cJSON_GetArraySize(json_get(root, "lanes")) == 0) {
        return;
    }
    facts->marks = memory_new(1, sizeof *facts->marks);
    facts->marks->knows_staleness = cJSON_IsTrue(json_get(root, "knows_staleness"));
    take_lanes(json_get(root, "lanes"), facts->marks);
    take_lane_stops(json_get(root, "stops"), facts->marks);
    while (csv_table_next(marks)) {
        take_mark(marks, facts->marks);
    }
}
