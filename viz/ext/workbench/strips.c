#include "viz/ext/workbench/strips.h"

#include "viz/charts/timeline/request_lanes.h"
#include "viz/charts/timeline/timeline_sides.h"
#include "viz/run/fact_sides.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_LANES = 5, MOST_STOPS = 100, WIDTH = 3 * COURSE_SLICES, HEIGHT = 14 };

static const struct rect whole = {0, 0, WIDTH, HEIGHT};

struct count {
    double served, asked, stale;
};

static struct phrase count_words(struct count count) {
    if (count.asked == 0) {
        return phrase_of("no requests");
    }
    const struct phrase served =
        phrase_of("%s of %s served", phrase_count(count.served).text, phrase_count(count.asked).text);
    return count.stale > 0 ? phrase_of("%s, %s stale", served.text, phrase_count(count.stale).text) : served;
}

/* Takes the canvas. */
static void begin_strip(struct json_writer *json, const char *label, struct canvas *canvas) {
    struct text picture = {0};
    canvas_finish(canvas, &picture, &(struct text){0});
    canvas_free(canvas);
    json_begin_object(json, NULL);
    json_put_string(json, "label", label);
    json_put_string(json, "picture", picture.bytes);
    text_free(&picture);
}

static struct canvas *new_canvas(void) {
    return canvas_new(CANVAS_MARKUP, WIDTH, HEIGHT, THEME_LIGHT, "");
}

/* ---- Requests ---- */

static void count_requests(const struct request_marks *marks, const struct time_series *course, uint32_t members,
                           struct count counts[COURSE_SLICES]) {
    for (const struct request_mark *it = marks->items; it < marks->items + marks->count; it++) {
        if ((members >> it->lane & 1) != 0) {
            struct count *count = &counts[time_series_slice_at(course, it->invoked)];
            count->asked += it->weight;
            count->served += it->outcome == MARK_SERVED ? it->weight : 0;
        }
    }
    for (uint32_t i = 0; i < marks->stale_count; i++) {
        counts[time_series_slice_at(course, marks->stale[i].invoked)].stale += members >> marks->stale[i].lane & 1;
    }
}

static void put_span(struct json_writer *json, sim_time from, sim_time until, const char *words) {
    json_begin_object(json, NULL);
    json_put_seconds(json, "from", from);
    json_put_seconds(json, "to", until);
    json_put_string(json, "words", words);
    json_end(json);
}

/* The times without marks, if they take a tenth of the run or more. */
static void put_gaps(const struct facts *facts, uint32_t members, struct json_writer *json) {
    const struct request_marks *marks = facts->marks;
    sim_time last = facts->warmup;
    json_begin_array(json, "gaps");
    put_span(json, 0, facts->warmup, "warm-up");
    for (uint32_t i = 0; i <= marks->count; i++) {
        const sim_time next = i < marks->count ? marks->items[i].invoked : facts->duration;
        if (i < marks->count && (members >> marks->items[i].lane & 1) == 0) {
            continue;
        }
        if (next - last >= facts->duration / 10) {
            put_span(json, last, next, "no requests");
        }
        last = next;
    }
    json_end(json);
}

static void put_stops(const struct request_marks *marks, uint32_t members, struct json_writer *json) {
    uint32_t count = 0;
    json_begin_array(json, "stops");
    for (uint32_t i = 0; i < marks->stop_count && count < MOST_STOPS; i++) {
        const struct lane_stop *stop = &marks->stops[i];
        if (members == 1u << stop->lane) {
            put_span(json, (sim_time)(stop->from_s * 1e9), (sim_time)((stop->from_s + stop->length_s) * 1e9),
                     lane_stop_words(stop).text);
            count++;
        }
    }
    json_end(json);
}

/* The diagram calls a region as the scenario does. "": that is the name of its place too, or this is no place. */
static const char *region_of(const struct facts *facts, const char *place) {
    for (uint32_t i = 0; i < facts->region_count; i++) {
        if (strcmp(facts->regions[i], place) == 0 && strcmp(facts->network->regions[i], place) != 0) {
            return facts->network->regions[i];
        }
    }
    return "";
}

static void put_requests(const struct facts *facts, const struct time_series *course, uint32_t members,
                         struct json_writer *json) {
    const struct phrase name = request_lane_name(facts->marks, members);
    struct count counts[COURSE_SLICES] = {{0}};
    struct canvas *canvas = new_canvas();
    request_lane_draw_compact(
        canvas, &(struct lanes_view){.marks = facts->marks, .plot = whole, .until = facts->duration}, members);
    begin_strip(json, name.text, canvas);
    json_put_string(json, "region", region_of(facts, name.text));
    count_requests(facts->marks, course, members, counts);
    json_begin_array(json, "words");
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        json_put_string(json, NULL,
                        i < time_series_slice_at(course, facts->warmup) ? "warm-up" : count_words(counts[i]).text);
    }
    json_end(json);
    put_gaps(facts, members, json);
    put_stops(facts->marks, members, json);
    json_end(json);
}

/* ---- Sides ---- */

static void put_side(const struct facts *facts, uint32_t row, struct json_writer *json) {
    struct fact_side_slice *slices = fact_sides_slice(facts->sides, row, 0, facts->duration, COURSE_SLICES);
    struct canvas *canvas = new_canvas();
    const struct rect used = timeline_side_draw(canvas, facts, row, whole);
    begin_strip(json, facts->sides->rows[row].name.text, canvas);
    json_begin_array(json, "words");
    for (const struct fact_side_slice *it = slices; it < slices + COURSE_SLICES; it++) {
        const struct count count = {it->served, (double)it->served + it->failed + it->unknown, it->stale};
        json_put_string(json, NULL, it->is_apart ? count_words(count).text : "");
    }
    json_end(json);
    json_put_number(json, "ends", fact_seconds(facts->duration) * (used.x + used.width) / WIDTH);
    json_put_string(json, "summary", facts->sides->rows[row].summary.text);
    json_end(json);
    free(slices);
}

void strips_put(const struct facts *facts, const struct time_series *course, struct json_writer *json) {
    uint32_t members[CHOICE_MOST_REGIONS];
    const uint32_t count = facts->marks != NULL ? request_lanes_choose(facts->marks, MOST_LANES, members) : 0;
    for (uint32_t i = 0; i < count; i++) {
        put_requests(facts, course, members[i], json);
    }
    for (uint32_t row = 0; row < timeline_side_count(facts); row++) {
        put_side(facts, row, json);
    }
}
