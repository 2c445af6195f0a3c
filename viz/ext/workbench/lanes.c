#include "viz/ext/workbench/lanes.h"

#include "viz/canvas/axis.h"
#include "viz/ext/workbench/strips.h"
#include "viz/run/place_words.h"

#include <math.h>
#include <stdlib.h>

enum { MOST_BANDS = 100, MOST_TICKS = 24 };

enum lane { LANE_P99, LANE_BACKLOG };

static void put_band(struct json_writer *json, const struct run *run, struct interval time, const char *kind,
                     const char *words) {
    json_begin_object(json, NULL);
    json_put_seconds(json, "from", time.from);
    json_put_seconds(json, "to", time.until < run->scenario->duration ? time.until : run->scenario->duration);
    json_put_string(json, "kind", kind);
    json_put_string(json, "words", words);
    json_end(json);
}

/* The times in which the first workload's ramp stays at another rate than its own. */
static void put_ramp(const struct run *run, struct json_writer *json) {
    const struct workload_config *workload = &run->scenario->workloads[0];
    for (uint32_t i = 0; i < workload->ramp_count && i < MOST_BANDS; i++) {
        const struct ramp_point *point = &workload->ramp[i];
        const bool is_last = i + 1 == workload->ramp_count, is_level = is_last || point[1].factor == point->factor;
        const struct interval time = {point->at, is_last ? run->scenario->duration : point[1].at};
        if (is_level && point->factor != 1 && time.from < time.until && time.from < run->scenario->duration) {
            put_band(json, run, time, "load", phrase_of("%s times the load", phrase_count(point->factor).text).text);
        }
    }
}

static void put_bands(const struct run *run, const struct facts *facts, struct json_writer *json) {
    json_begin_array(json, "bands");
    for (uint32_t i = 0; i < facts->fault_count && i < MOST_BANDS; i++) {
        const struct fact_fault *it = &facts->faults[i];
        struct phrase words = phrase_of("%s", it->words);
        place_words_replace(facts, words.text, sizeof words.text);
        put_band(json, run, (struct interval){it->from, it->until}, "fault", words.text);
    }
    for (uint32_t i = 0; i < run->scenario->phase_count && i < MOST_BANDS; i++) {
        const struct phase_config *it = &run->scenario->phases[i];
        if (it->rate != 1) {
            put_band(json, run, (struct interval){it->at, it->at + it->length}, "load",
                     phrase_of("%s times the load", phrase_count(it->rate).text).text);
        }
    }
    if (run->scenario->workload_count == 1) {
        put_ramp(run, json);
    }
    json_end(json);
}

/* NAN: nothing is known about this slice. */
static double value_of(const struct time_slice *slice, enum lane lane) {
    return lane == LANE_P99 ? slice->p99_s : slice->backlog;
}

/* Writes the values of `shown` at the times of `course`. Returns the greatest. */
static double put_values(struct json_writer *json, const char *key, const struct time_series *course,
                         const struct time_series *shown, enum lane lane) {
    double most = 0;
    json_begin_array(json, key);
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        const sim_time middle = time_series_time(course, i) / 2 + time_series_time(course, i + 1) / 2;
        const double value =
            middle < shown->duration ? value_of(&shown->slices[time_series_slice_at(shown, middle)], lane) : NAN;
        json_put_number(json, NULL, strtod(phrase_of("%.4g", value).text, NULL));
        most = fmax(most, value);
    }
    json_end(json);
    return most;
}

/* The next round number, so that a scale is easy to read. */
static double round_up(double value) {
    static const double digits[] = {1, 1.5, 2, 3, 4, 5, 6, 8};
    double power = 1e-9;
    while (10 * power < value) {
        power *= 10;
    }
    for (size_t i = 0; i < sizeof digits / sizeof digits[0]; i++) {
        if (digits[i] * power >= value) {
            return digits[i] * power;
        }
    }
    return 10 * power;
}

/* The slowest 1% of all requests are then among the failed ones, which have no latency. */
static bool hides_failures(const struct time_slice *slice) {
    return 100 * (uint64_t)slice->failed > (uint64_t)slice->ok + slice->failed;
}

static struct phrase slice_words(const struct time_slice *slice, enum lane lane) {
    if (lane == LANE_BACKLOG) {
        return phrase_fill("{} {message|messages}", phrase_count(slice->backlog).text, slice->backlog == 1, "");
    }
    if (slice->ok == 0) {
        return phrase_of("%s", slice->failed > 0 ? "unknown, because none succeeded" : "");
    }
    return phrase_of("%s%s", phrase_seconds(slice->p99_s).text,
                     hides_failures(slice) ? ", of those that succeeded" : "");
}

static void put_lane(struct json_writer *json, const struct time_series *course, const struct time_series *before,
                     enum lane lane) {
    static const char *const labels[] = {[LANE_P99] = "p99", [LANE_BACKLOG] = "backlog"};
    json_begin_object(json, NULL);
    json_put_string(json, "label", labels[lane]);
    double most = put_values(json, "values", course, course, lane);
    if (before != NULL) {
        most = fmax(most, put_values(json, "before", course, before, lane));
    }
    json_begin_array(json, "words");
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        json_put_string(json, NULL, slice_words(&course->slices[i], lane).text);
    }
    json_end(json);
    if (lane == LANE_BACKLOG) {
        most = ceil(round_up(most));
        json_put_number(json, "most", most);
        json_put_string(json, "scale", phrase_of("0–%s", phrase_count(most).text).text);
    } else {
        /* A steady p99 stays in the middle of its lane, where it does not look like a peak. */
        most = round_up(fmax(most, 2 * fmin(course->p99_s, 4 * course->calm_s)));
        json_put_number(json, "most", most);
        json_put_string(json, "scale", course->ok > 0 ? phrase_of("0–%s", phrase_seconds(most).text).text : "");
        json_begin_array(json, "partial");
        for (uint32_t i = 0; i < COURSE_SLICES; i++) {
            json_put_bool(json, NULL, hides_failures(&course->slices[i]));
        }
        json_end(json);
    }
    json_end(json);
}

/* The width of the timeline is not known here, so there are several axes. */
static void put_times(struct json_writer *json, const struct time_series *course) {
    const struct chart_axis axis = axis_exact(UNIT_SECONDS, "", 0, fact_seconds(course->duration));
    json_begin_array(json, "slices");
    for (uint32_t i = 0; i < COURSE_SLICES; i++) {
        json_put_string(json, NULL, phrase_clock(time_series_time(course, i)).text);
    }
    json_end(json);
    json_begin_array(json, "axes");
    for (uint32_t parts = MOST_TICKS; parts > 1; parts /= 2) {
        struct tick ticks[AXIS_MOST_TICKS];
        const uint32_t count = axis_ticks(&axis, 100.0 * parts, 100, ticks);
        json_begin_array(json, NULL);
        for (const struct tick *tick = ticks; tick < ticks + count; tick++) {
            if (tick->is_major) {
                json_begin_object(json, NULL);
                json_put_number(json, "at", tick->value);
                json_put_string(json, "words", tick->label);
                json_end(json);
            }
        }
        json_end(json);
    }
    json_end(json);
}

void lanes_put(const struct run *run, const struct facts *facts, const struct time_series *course,
               const struct time_series *before, struct json_writer *json) {
    put_bands(run, facts, json);
    put_times(json, course);
    json_begin_array(json, "lanes");
    strips_put(facts, course, json);
    if (course->ok + course->failed > 0) {
        put_lane(json, course, before, LANE_P99);
    }
    if (course->has_backlog) {
        put_lane(json, course, before, LANE_BACKLOG);
    }
    json_end(json);
}
