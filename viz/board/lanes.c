#include "viz/board/lanes.h"

#include "sim/run/words/fault_words.h"
#include "viz/run/fact_sides.h"

#include <math.h>
#include <stdlib.h>

enum { MOST_BANDS = 100 };

enum lane { LANE_SUCCESS, LANE_P99, LANE_BACKLOG };

static void put_band(struct json_writer *json, const struct run *run, struct interval time, const char *kind,
                     const char *words) {
    json_begin_object(json, NULL);
    json_put_seconds(json, "from", time.from);
    json_put_seconds(json, "to", time.until < run->scenario->duration ? time.until : run->scenario->duration);
    json_put_string(json, "kind", kind);
    json_put_string(json, "words", words);
    json_end(json);
}

static void put_bands(const struct run *run, struct json_writer *json) {
    json_begin_array(json, "bands");
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && i < MOST_BANDS; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        put_band(json, run, (struct interval){it->start, it->end}, "fault", fault_event_words(run, it).text);
    }
    for (uint32_t i = 0; i < run->scenario->phase_count && i < MOST_BANDS; i++) {
        const struct phase_config *it = &run->scenario->phases[i];
        if (it->rate != 1) {
            put_band(json, run, (struct interval){it->at, it->at + it->length}, "load",
                     phrase_of("%s times the load", phrase_count(it->rate).text).text);
        }
    }
    json_end(json);
}

/* NAN: nothing is known about this slice. */
static double value_of(const struct course_slice *slice, enum lane lane) {
    if (lane == LANE_SUCCESS) {
        return slice->ok + slice->failed > 0 ? (double)slice->ok / (slice->ok + slice->failed) : NAN;
    }
    return lane == LANE_P99 ? slice->p99_s : slice->backlog;
}

/* Writes the values of `shown` at the times of `course`. Returns the greatest. */
static double put_values(struct json_writer *json, const char *key, const struct course *course,
                         const struct course *shown, enum lane lane) {
    double most = 0;
    json_begin_array(json, key);
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        const sim_time middle = course_time(course, i) / 2 + course_time(course, i + 1) / 2;
        const double value =
            middle < shown->duration ? value_of(&shown->slices[course_slice_at(shown, middle)], lane) : NAN;
        json_put_number(json, NULL, strtod(phrase_of("%.4g", value).text, NULL));
        most = fmax(most, value);
    }
    json_end(json);
    return most;
}

static void put_lane(struct json_writer *json, const struct course *course, const struct course *before,
                     enum lane lane) {
    static const char *const labels[] = {[LANE_SUCCESS] = "succeed", [LANE_P99] = "p99", [LANE_BACKLOG] = "backlog"};
    json_begin_object(json, NULL);
    json_put_string(json, "label", labels[lane]);
    json_put_string(json, "kind", lane == LANE_SUCCESS ? "strip" : "line");
    double most = put_values(json, "values", course, course, lane);
    if (before != NULL) {
        most = fmax(most, put_values(json, "before", course, before, lane));
    }
    /* A steady p99 stays in the middle of its lane, where it does not look like a peak. */
    json_put_number(json, "most",
                    lane == LANE_SUCCESS ? 1
                    : lane == LANE_P99   ? fmax(most, 2.5 * fmin(course->p99_s, 4 * course->calm_s))
                                         : most);
    json_put_string(json, "most_words",
                    lane == LANE_SUCCESS ? "100%"
                    : lane == LANE_P99   ? phrase_seconds(most).text
                                         : phrase_count(most).text);
    json_end(json);
}

static void put_side(struct json_writer *json, const struct facts *facts, uint32_t row) {
    struct fact_side_slice *slices = fact_sides_slice(facts->sides, row, 0, facts->duration, COURSE_SLICES);
    json_begin_object(json, NULL);
    json_put_string(json, "label", facts->sides->rows[row].name.text);
    json_put_string(json, "kind", "strip");
    json_begin_array(json, "values");
    for (const struct fact_side_slice *it = slices; it < slices + COURSE_SLICES; it++) {
        const double asked = (double)it->served + it->failed + it->unknown;
        json_put_number(json, NULL, asked > 0 ? round(1e4 * it->served / asked) / 1e4 : NAN);
    }
    json_end(json);
    json_begin_array(json, "stale");
    for (const struct fact_side_slice *it = slices; it < slices + COURSE_SLICES; it++) {
        json_put_count(json, NULL, it->stale);
    }
    json_end(json);
    uint32_t end = COURSE_SLICES;
    while (end > 0 && !slices[end - 1].is_apart) {
        end--;
    }
    json_put_number(json, "ends", fact_seconds(facts->duration) * end / COURSE_SLICES);
    json_put_string(json, "summary", facts->sides->rows[row].summary.text);
    json_end(json);
    free(slices);
}

static void put_stale_reads(struct json_writer *json, const struct facts *facts, const struct course *course) {
    double counts[COURSE_SLICES] = {0}, most = 0;
    for (uint32_t i = 0; i < facts->stale_count; i++) {
        counts[course_slice_at(course, (sim_time)((i + 0.5) / facts->stale_count * (double)facts->duration))] +=
            facts->stale[i];
    }
    json_begin_object(json, NULL);
    json_put_string(json, "label", "stale reads");
    json_put_string(json, "kind", "line");
    json_begin_array(json, "values");
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        json_put_number(json, NULL, counts[i]);
        most = fmax(most, counts[i]);
    }
    json_end(json);
    json_put_number(json, "most", most);
    json_put_string(
        json, "most_words",
        phrase_of("%s/s", phrase_count(round(most / fact_seconds(course->duration) * COURSE_SLICES)).text).text);
    json_end(json);
}

void lanes_put(const struct run *run, const struct facts *facts, const struct course *course,
               const struct course *before, struct json_writer *json) {
    put_bands(run, json);
    json_begin_array(json, "lanes");
    if (course->ok + course->failed > 0) {
        put_lane(json, course, before, LANE_SUCCESS);
        for (uint32_t row = 0; facts->sides != NULL && row < facts->sides->count; row++) {
            put_side(json, facts, row);
        }
        put_lane(json, course, before, LANE_P99);
    }
    if (facts->stale_share > 0) {
        put_stale_reads(json, facts, course);
    }
    if (course->has_backlog) {
        put_lane(json, course, before, LANE_BACKLOG);
    }
    json_end(json);
}
