/* Durations from JSON: k6 (grafana.com/docs/k6, results output, JSON: a line for each measurement) and saved Prometheus
 * responses (prometheus.io/docs/prometheus/latest/querying/api): the buckets of a histogram ("le"), whose counts grow,
 * or the quantiles of a summary ("quantile"), in seconds. */
#include "sim/base/memory.h"
#include "sim/format/json_pull.h"
#include "sim/scenario/measured/latencies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEY_BYTES = 80, MOST_BOUNDS = 10000 };

struct bound {    /* a bucket or quantile, summed over all series and times */
    double at;    /* upper limit in seconds, or share */
    double value; /* count, or sum of the quantile's values */
    uint32_t samples;
};

struct json_reading {
    struct latencies_reading *reading;
    struct json_pull pull;
    const char *metric; /* of k6 */
    struct bound *bounds;
    uint32_t bound_count;
    bool is_quantile, is_k6, is_prometheus;
    bool is_native; /* a series had neither "le" nor "quantile" */
};

/* ---- k6 ---- */

/* {"type": "Point", "metric": "http_req_duration", "data": {"time": ..., "value": 12.5, "tags": ...}}, in milliseconds
 */
static void read_data(struct json_reading *json, double *value) {
    char key[KEY_BYTES];
    if (!json_pull_enter(&json->pull, '{')) {
        return;
    }
    while (json_pull_member(&json->pull, key, sizeof key)) {
        if (strcmp(key, "value") != 0 || !json_pull_number(&json->pull, value)) {
            if (strcmp(key, "value") != 0) {
                json_pull_skip(&json->pull);
            }
        }
    }
}

/* ---- Prometheus ---- */

static struct bound *bound_at(struct json_reading *json, double at) {
    for (uint32_t i = 0; i < json->bound_count; i++) {
        if (json->bounds[i].at == at) {
            return &json->bounds[i];
        }
    }
    if (json->bound_count >= MOST_BOUNDS) {
        latencies_fail(json->reading, 1, "there are more than %d buckets; expected fewer", MOST_BOUNDS);
        return &json->bounds[0];
    }
    json->bounds = memory_grow(json->bounds, json->bound_count, sizeof *json->bounds);
    json->bounds[json->bound_count] = (struct bound){.at = at};
    return &json->bounds[json->bound_count++];
}

/* {"le": "0.1", ...} or {"quantile": "0.99", ...}; false if it has neither. */
static bool read_labels(struct json_reading *json, double *at) {
    char key[KEY_BYTES], text[KEY_BYTES];
    bool is_known = false;
    if (!json_pull_enter(&json->pull, '{')) {
        return false;
    }
    while (json_pull_member(&json->pull, key, sizeof key)) {
        bool is_bucket = strcmp(key, "le") == 0, is_quantile = strcmp(key, "quantile") == 0;
        json_pull_text(&json->pull, text, sizeof text);
        if (is_bucket || is_quantile) {
            *at = strtod(text, NULL); /* "+Inf", too */
            json->is_quantile = is_quantile;
            is_known = *at >= 0;
        } else if (strcmp(key, "__name__") == 0) {
            snprintf(json->reading->to->source, sizeof json->reading->to->source, "%s", text);
        }
    }
    return is_known;
}

struct series {
    double first, last, sum;
    uint32_t count;
    bool grows; /* a counter; otherwise rates */
};

/* [1435781430.781, "12"] */
static void read_sample(struct json_reading *json, struct series *series) {
    double value = 0, number;
    uint32_t at = 0;
    if (!json_pull_enter(&json->pull, '[')) {
        return;
    }
    while (json_pull_element(&json->pull)) {
        if (json_pull_number(&json->pull, &number) && at == 1) {
            value = number;
            series->grows =
                series->grows && (series->count == 0 || value >= series->last) && value == (double)(int64_t)value;
            series->first = series->count == 0 ? value : series->first;
            series->last = value;
            series->sum += value;
            series->count++;
        }
        at++;
    }
}

static void read_samples(struct json_reading *json, struct series *series) {
    if (json_pull_enter(&json->pull, '[')) {
        while (json_pull_element(&json->pull)) {
            read_sample(json, series);
        }
    }
}

static void read_series(struct json_reading *json) {
    struct series series = {.grows = true};
    char key[KEY_BYTES];
    double at = 0;
    bool is_known = false;
    if (!json_pull_enter(&json->pull, '{')) {
        return;
    }
    while (json_pull_member(&json->pull, key, sizeof key)) {
        if (strcmp(key, "metric") == 0) {
            is_known = read_labels(json, &at);
        } else if (strcmp(key, "values") == 0) {
            read_samples(json, &series);
        } else if (strcmp(key, "value") == 0) { /* of an instant query */
            read_sample(json, &series);
        } else {
            json_pull_skip(&json->pull);
        }
    }
    if (!is_known || series.count == 0) {
        json->is_native = json->is_native || !is_known;
        return;
    }
    struct bound *bound = bound_at(json, at);
    bool is_counter = series.grows && series.last > series.first && !json->is_quantile;
    bound->value += is_counter ? series.last - series.first : series.grows && !json->is_quantile ? 0 : series.sum;
    bound->samples += series.count;
    if (series.count == 1 && !json->is_quantile && series.grows) {
        bound->value += series.last; /* a single sample counts everything since the server started */
    }
}

static void read_answer(struct json_reading *json) {
    char key[KEY_BYTES];
    if (!json_pull_enter(&json->pull, '{')) {
        return;
    }
    while (json_pull_member(&json->pull, key, sizeof key)) {
        if (strcmp(key, "result") != 0) {
            json_pull_skip(&json->pull);
        } else if (json_pull_enter(&json->pull, '[')) {
            json->is_prometheus = true;
            while (json_pull_element(&json->pull)) {
                read_series(json);
            }
        }
    }
}

static int compare_bounds(const void *a, const void *b) {
    const struct bound *one = a, *other = b;
    return (one->at > other->at) - (one->at < other->at);
}

static void take_bounds(struct json_reading *json) {
    struct latencies_reading *reading = json->reading;
    double unit = reading->wish->unit != NULL ? latencies_unit(reading->wish->unit) : 1e9;
    if (json->bound_count == 0) {
        latencies_fail(reading, 1,
                       json->is_native
                           ? "found series without the label \"le\" or \"quantile\"; expected a query such as "
                             "http_request_duration_seconds_bucket"
                           : "the response has no series; expected the buckets of a histogram");
        return;
    }
    qsort(json->bounds, json->bound_count, sizeof *json->bounds, compare_bounds);
    const struct bound *last = &json->bounds[json->bound_count - 1];
    if (!json->is_quantile && last->value <= 0) {
        latencies_fail(reading, 1, "no bucket's count grows; expected a period with requests");
        return;
    }
    if (!json->is_quantile) {
        latencies_add_point(reading, 0, 0);
    }
    for (uint32_t i = 0; i < json->bound_count && reading->error->length == 0; i++) {
        const struct bound *bound = &json->bounds[i];
        if (json->is_quantile) {
            latencies_add_point(reading, bound->at, bound->value / bound->samples * unit);
        } else if (bound->at <= 1e9) { /* values above the last limit count as equal to that limit */
            latencies_add_point(reading, bound->value / last->value, bound->at * unit);
        }
    }
    reading->to->count = json->is_quantile ? 0 : (uint64_t)(last->value + 0.5);
}

/* ---- Both ---- */

static void read_object(struct json_reading *json) {
    char key[KEY_BYTES], type[KEY_BYTES] = "", metric[KEY_BYTES] = "";
    double value = -1;
    bool has_type = false;
    if (!json_pull_enter(&json->pull, '{')) {
        return;
    }
    while (json_pull_member(&json->pull, key, sizeof key)) {
        if (strcmp(key, "type") == 0) {
            json_pull_text(&json->pull, type, sizeof type);
            has_type = true;
        } else if (strcmp(key, "metric") == 0) {
            json_pull_text(&json->pull, metric, sizeof metric);
            json->is_k6 = true;
        } else if (strcmp(key, "data") == 0 && (has_type || json->is_k6)) {
            read_data(json, &value);
        } else if (strcmp(key, "data") == 0) {
            read_answer(json);
        } else {
            json_pull_skip(&json->pull);
        }
    }
    if (strcmp(type, "Point") == 0 && strcmp(metric, json->metric) == 0 && value >= 0 && value < 9e12) {
        latencies_add_value(json->reading, value * 1e6);
    }
}

static uint32_t line_of(const char *text, const char *at) {
    uint32_t line = 1;
    for (; text < at; text++) {
        line += *text == '\n';
    }
    return line;
}

bool latencies_read_json(struct latencies_reading *reading) {
    struct json_reading json = {.reading = reading,
                                .pull = json_pull_of(reading->text, reading->length),
                                .metric = reading->wish->metric != NULL ? reading->wish->metric : "http_req_duration"};
    if (json_pull_peek(&json.pull) != '{') {
        return false;
    }
    while (json_pull_more(&json.pull) && reading->error->length == 0) {
        read_object(&json);
    }
    reading->to->format = json.is_prometheus ? "an answer of Prometheus" : "k6's JSON";
    if (json.pull.problem != NULL) {
        latencies_fail(reading, line_of(reading->text, json.pull.problem_at), "%s", json.pull.problem);
    } else if (json.is_prometheus) {
        take_bounds(&json);
    } else if (reading->to->value_count == 0) {
        latencies_fail(
            reading, 1,
            json.is_k6
                ? "found no measurement of \"%s\"; expected another \"metric\" in the scenario"
                : "found JSON without \"%s\"; expected the output of k6 run --out json=FILE, or a Prometheus response",
            json.metric);
    }
    if (json.is_k6) {
        snprintf(reading->to->source, sizeof reading->to->source, "%s", json.metric);
    }
    free(json.bounds);
    return true;
}
