/* Durations from saved responses of Prometheus, or from a /metrics page: the buckets of a histogram ("le"), as counters
 * or as rates, or the quantiles of a summary ("quantile").
 *
 * Sources: prometheus.io/docs, "HTTP API", "Exposition formats", "Metric and label naming", and the function
 * increase(). */
#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/ext/measured/scenario/formats.h"
#include "sim/format/json_pull.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NO_LIMIT 1e18 /* a bucket with a higher limit is "+Inf" */

enum { KEY_BYTES = 200, MOST_SECONDS = 600 };

struct sample {
    uint64_t group; /* hash of its labels, except for "le" and "quantile" */
    double time, value;
    double bound; /* a bucket's upper limit, or a quantile's share */
    const char *at;
    bool has_failed; /* its labels say that it counts failed requests */
};

struct prometheus {
    struct latencies_reading *reading;
    struct json_pull pull;
    struct sample *samples;
    uint32_t count;
    bool is_summary;
    const char *other; /* the first series that was not used */
};

/* ---- The text ---- */

/* What a series' labels say, besides what its samples have in common. */
struct series {
    char name[KEY_BYTES];
    bool is_summary;
};

static void take_label(struct series *series, struct sample *sample, const char *key, const char *text) {
    if (text_has_word("le quantile", key)) {
        sample->bound = strtod(text, NULL); /* "+Inf", too */
        series->is_summary = key[0] == 'q';
    } else if (strcmp(key, "__name__") == 0) {
        snprintf(series->name, sizeof series->name, "%s", text);
    } else {
        sample->group += (hash_text(key) | 1) * hash_text(text);
        sample->has_failed = sample->has_failed || (latencies_is_status_name(key) && latencies_is_failure(text)) ||
                             latencies_is_grpc_failure(key, text);
    }
}

/* Returns whether the series is one to use. */
static bool take_series(struct prometheus *prometheus, const struct series *series, const struct sample *sample) {
    struct latencies_reading *reading = prometheus->reading;
    const char *name = series->name;
    const bool is_summary = series->is_summary;
    const char *wanted = reading->wish->metric;
    bool is_wanted = wanted == NULL || name[0] == '\0' ||
                     (strncmp(name, wanted, strlen(wanted)) == 0 &&
                      (name[strlen(wanted)] == '\0' || strcmp(name + strlen(wanted), "_bucket") == 0));
    reading->uses_metric = reading->uses_metric || name[0] != '\0';
    if (!(sample->bound >= 0) || !is_wanted) {
        return false;
    }
    if (prometheus->count > 0 && (strcmp(name, reading->to->source) != 0 || is_summary != prometheus->is_summary)) {
        return latencies_fail(
            reading, sample->at,
            "found both \"%.100s\" and \"%.100s\"; expected one histogram or summary, or \"metric\" in the scenario",
            reading->to->source, name);
    }
    snprintf(reading->to->source, sizeof reading->to->source, "%s", name);
    prometheus->is_summary = is_summary;
    return true;
}

static bool read_labels(struct prometheus *prometheus, struct sample *sample) {
    char key[KEY_BYTES], text[KEY_BYTES];
    struct series series = {.is_summary = false};
    const bool is_object = json_pull_enter(&prometheus->pull, '{');
    while (is_object && json_pull_member(&prometheus->pull, key, sizeof key)) {
        json_pull_text(&prometheus->pull, text, sizeof text);
        take_label(&series, sample, key, text);
    }
    return take_series(prometheus, &series, sample);
}

static void keep_sample(struct prometheus *prometheus, struct sample sample) {
    if (!(sample.value >= 0 && sample.value < 9e18)) {
        latencies_fail(prometheus->reading, sample.at, "found %g; expected a count or a duration", sample.value);
        return;
    }
    prometheus->samples = memory_grow(prometheus->samples, prometheus->count, sizeof *prometheus->samples);
    prometheus->samples[prometheus->count++] = sample;
}

/* [1435781430.781, "12"]. The value "NaN" means that there was no request. */
static void read_sample(struct prometheus *prometheus, struct sample sample) {
    uint32_t count = 0, numbers = 0;
    json_pull_peek(&prometheus->pull);
    sample.at = prometheus->pull.at;
    bool is_list = json_pull_enter(&prometheus->pull, '[');
    while (is_list && json_pull_element(&prometheus->pull)) {
        numbers += json_pull_number(&prometheus->pull, count++ == 0 ? &sample.time : &sample.value);
    }
    if (numbers == 2) {
        keep_sample(prometheus, sample);
    }
}

/* Moves to the value of this key in the object that comes next. */
static bool find_member(struct json_pull *pull, const char *wanted) {
    char key[KEY_BYTES];
    bool is_object = json_pull_enter(pull, '{');
    while (is_object && json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, wanted) == 0) {
            return true;
        }
        json_pull_skip(pull);
    }
    return false;
}

static void read_series(struct prometheus *prometheus) {
    struct json_pull *pull = &prometheus->pull;
    const struct json_pull begin = *pull;
    struct sample sample = {.bound = -1, .at = pull->at};
    char key[KEY_BYTES];
    bool is_used = find_member(pull, "metric") && read_labels(prometheus, &sample);
    prometheus->other = is_used || prometheus->other != NULL ? prometheus->other : begin.at;
    *pull = begin;
    bool is_object = json_pull_enter(pull, '{');
    while (is_object && json_pull_member(pull, key, sizeof key)) {
        if (is_used && strcmp(key, "value") == 0) { /* of an instant query */
            read_sample(prometheus, sample);
        } else if (!is_used || strcmp(key, "values") != 0) {
            json_pull_skip(pull);
        } else if (json_pull_enter(pull, '[')) {
            while (json_pull_element(pull)) {
                read_sample(prometheus, sample);
            }
        }
    }
}

/* ---- The unit ---- */

/* The last unit among the words of a text; 0: there is none. In prose, "s" and "us" are other words. */
static double find_unit_word(const char *text, size_t length, const char *separators, size_t least_letters) {
    double unit = 0;
    for (const char *at = text; at < text + length; at++) {
        char word[KEY_BYTES];
        const size_t letters = strcspn(at, separators);
        snprintf(word, sizeof word, "%.*s", (int)letters, at);
        if (at > text && (letters >= least_letters || text_is_same(word, "ms")) && latencies_unit(word) > 0) {
            unit = latencies_unit(word);
        }
        at += letters;
    }
    return unit;
}

/* "# HELP http_request_duration Duration of requests in seconds", or "# UNIT" in OpenMetrics */
static double find_described_unit(const struct latencies_reading *reading) {
    static const char *const marks[] = {"UNIT", "HELP"};
    const char *name = reading->to->source, *bucket = strstr(name, "_bucket");
    const int length = (int)(bucket != NULL ? (size_t)(bucket - name) : strlen(name));
    double unit = 0;
    for (size_t i = 0; i < sizeof marks / sizeof marks[0] && unit == 0; i++) {
        char begin[2 * KEY_BYTES];
        snprintf(begin, sizeof begin, "# %s %.*s ", marks[i], length, name);
        const char *line = strstr(reading->text, begin);
        unit = line != NULL ? find_unit_word(line, strcspn(line, "\r\n"), " .,;()[]\r\n", 3) : 0;
    }
    return unit;
}

/* "http_server_duration_milliseconds_bucket". A query with rate() or sum() drops the name. Then seconds, which are
 * usual, are assumed if the numbers look like seconds. But a name without a unit does not follow the conventions, and
 * often has milliseconds, as in the summaries of Consul and ZooKeeper. It needs a description with the unit, or buckets
 * that would be absurdly fine for milliseconds. */
static double find_unit(const struct prometheus *prometheus, double lowest, double highest) {
    const double finest_ms = 0.05;
    struct latencies_reading *reading = prometheus->reading;
    const char *name = reading->to->source;
    double unit = latencies_unit_or(reading, find_unit_word(name, strlen(name), "_.:", 1));
    if (unit > 0) {
        return unit;
    }
    const bool may_be_seconds = lowest < 1 && highest <= MOST_SECONDS;
    bool is_seconds = may_be_seconds && name[0] == '\0';
    if (!is_seconds) {
        unit = find_described_unit(reading);
        is_seconds = unit == 0 && may_be_seconds && !prometheus->is_summary && lowest < finest_ms;
    }
    if (is_seconds) {
        text_add(&reading->to->notes,
                 "The file does not state its unit, so seconds are assumed; \"unit\" sets another.\n");
        return 1e9;
    }
    if (unit == 0) {
        latencies_fail(reading, NULL, "found durations from %g to %g without a unit; expected " LATENCIES_UNITS, lowest,
                       highest);
        return 0;
    }
    char one[32];
    text_add(&reading->to->notes,
             "The numbers are read in %s, as the metric's description says; \"unit\" sets another.\n",
             units_write_duration(one, sizeof one, (int64_t)unit) + 1);
    return unit;
}

static int compare_numbers(double one, double other) {
    return (one > other) - (one < other);
}

/* ---- Summaries ---- */

static int compare_quantiles(const void *a, const void *b) {
    const struct sample *one = a, *other = b;
    return one->bound != other->bound ? compare_numbers(one->bound, other->bound)
                                      : compare_numbers(one->value, other->value);
}

/* The mean of quantiles from several times or processes is only an estimate of the quantile of all their values. */
static void take_summary(struct prometheus *prometheus) {
    struct latencies_reading *reading = prometheus->reading;
    struct sample *samples = prometheus->samples;
    uint32_t count = 0;
    for (uint32_t i = 0; i < prometheus->count; i++) {
        if (!samples[i].has_failed) {
            samples[count++] = samples[i];
        }
    }
    if (count < prometheus->count) {
        text_add(&reading->to->notes, "Left out: the series of failed requests.\n");
    }
    if (count == 0) {
        return;
    }
    qsort(samples, count, sizeof *samples, compare_quantiles);
    double unit = find_unit(prometheus, samples[0].value, samples[count - 1].value);
    for (uint32_t from = 0, until; from < count; from = until) {
        double sum = 0;
        for (until = from; until < count && samples[until].bound == samples[from].bound; until++) {
            sum += samples[until].value;
        }
        latencies_add_point(reading, samples[from].at,
                            (struct latency_point){.share = samples[from].bound,
                                                   .value = sum / (until - from) * unit,
                                                   .is_measured = samples[from].value == samples[until - 1].value});
    }
    text_add(&reading->to->notes, "No value is drawn below the lowest quantile or above the highest.\n");
}

/* ---- Histograms ---- */

static int compare_buckets(const void *a, const void *b) {
    const struct sample *one = a, *other = b;
    return one->group != other->group   ? (one->group > other->group) - (one->group < other->group)
           : one->time != other->time   ? compare_numbers(one->time, other->time)
           : one->bound != other->bound ? compare_numbers(one->bound, other->bound)
                                        : (one->at > other->at) - (one->at < other->at);
}

/* The sorted samples must be scrapes of the same buckets, one after another. Returns the number of buckets; 0 after a
 * problem. */
static uint32_t count_buckets(struct prometheus *prometheus) {
    const struct sample *samples = prometheus->samples;
    uint32_t size = 1;
    while (size < prometheus->count && samples[size].group == samples[0].group &&
           samples[size].time == samples[0].time) {
        size++;
    }
    for (uint32_t i = 1; i < prometheus->count; i++) {
        bool continues = samples[i].group == samples[i - 1].group && samples[i].time == samples[i - 1].time;
        if (samples[i].bound != samples[i % size].bound || continues != (i % size > 0) ||
            (i + 1 == prometheus->count && prometheus->count % size > 0)) {
            return latencies_fail(
                prometheus->reading, samples[i].at,
                "the buckets differ between series or times; expected the same values of \"le\" in all");
        }
        if (continues && samples[i].bound == samples[i - 1].bound && samples[i].value != samples[i - 1].value) {
            return latencies_fail(prometheus->reading, samples[i].at,
                                  "this bucket stands twice, with different counts; expected one scrape of one server, "
                                  "or labels that tell them apart");
        }
        if (continues && samples[i].value < samples[i - 1].value * (1 - 1e-6)) {
            return latencies_fail(
                prometheus->reading, samples[i].at,
                "this bucket counts less than the one below it; expected buckets that include all lower ones");
        }
    }
    return size;
}

/* After a restart, a bucket may already have caught up with its old count. So a restart shows in any bucket that has
 * fewer requests of its own than before. */
static bool has_restarted(const struct sample *before, const struct sample *now, uint32_t size) {
    for (uint32_t i = 0; i < size; i++) {
        if (now[i].value - before[i].value < (i > 0 ? now[i - 1].value - before[i - 1].value : 0)) {
            return true;
        }
    }
    return false;
}

/* Adds up the requests of each bucket: the increase of counters, or the sum of rates. A single scrape of counters holds
 * everything since the process started. Returns whether the sums are counts. */
static bool add_up(struct prometheus *prometheus, uint32_t size, double *sums) {
    struct latencies_reading *reading = prometheus->reading;
    const struct sample *samples = prometheus->samples;
    const char *name = reading->to->source;
    bool is_counter = strstr(name, ":rate") == NULL && strstr(name, ":increase") == NULL, is_single = true;
    uint32_t restarts = 0;
    double failed = 0;
    for (uint32_t i = 0; i < prometheus->count; i++) {
        is_counter = is_counter && samples[i].value == (double)(int64_t)samples[i].value;
        is_single = is_single && (i < size || samples[i].group != samples[i - size].group);
    }
    for (const struct sample *now = samples; now < samples + prometheus->count; now += size) {
        const struct sample *before = now > samples && now[-1].group == now->group ? now - size : NULL;
        bool restarted = is_counter && before != NULL && has_restarted(before, now, size);
        if (restarted && name[0] == '\0') {
            latencies_fail(reading, now->at,
                           "the counts fall here, so they may be rates, or sums of counters that restarted; expected "
                           "the buckets without sum(), or sum by (le) (rate(...))");
        }
        restarts += restarted;
        for (uint32_t i = 0; i < size; i++) {
            double more = !is_counter || is_single || restarted ? now[i].value
                          : before != NULL                      ? now[i].value - before[i].value
                                                                : 0;
            sums[i] += now->has_failed ? 0 : more;
            failed += now->has_failed && i + 1 == size ? more : 0;
        }
    }
    if (restarts > 0) {
        text_add(&reading->to->notes, "Counters restart from 0 at %u place%s.\n", restarts, restarts == 1 ? "" : "s");
    }
    if (failed > 0 && !is_counter) {
        text_add(&reading->to->notes, "Left out: the series of failed requests.\n");
    }
    reading->failed = is_counter && failed < 9e18 ? (uint64_t)failed : 0;
    return is_counter;
}

static void take_buckets(struct prometheus *prometheus, uint32_t size, const double *sums) {
    struct latencies_reading *reading = prometheus->reading;
    const struct sample *buckets = prometheus->samples;
    uint32_t limited = size;
    while (limited > 0 && buckets[limited - 1].bound > NO_LIMIT) {
        limited--;
    }
    if (limited == 0 || sums[limited - 1] == 0) {
        latencies_fail(reading, buckets[size - 1].at,
                       "all requests are in the bucket \"+Inf\", which says nothing about their duration; expected "
                       "buckets with limits that cover them");
        return;
    }
    double unit =
               find_unit(prometheus, buckets[limited > 1 && buckets[0].bound == 0].bound, buckets[limited - 1].bound),
           share = 0;
    latencies_add_point(reading, NULL, (struct latency_point){0});
    for (uint32_t i = 0; i < limited; i++) {
        double own = sums[i] < sums[size - 1] ? sums[i] / sums[size - 1] : 1; /* rates differ in their last digits */
        share = own > share ? own : share;
        latencies_add_point(reading, buckets[i].at,
                            (struct latency_point){.share = share, .value = buckets[i].bound * unit});
    }
    char above[32], limit[32];
    units_print_duration(limit, sizeof limit, buckets[limited - 1].bound * unit / 1e9);
    if (limited == size) {
        text_add(&reading->to->notes, "The bucket \"+Inf\" is missing, and with it any request that took over %s.\n",
                 limit);
    } else if (share < 1 - 1e-9) {
        text_add(&reading->to->notes,
                 "%s of the requests took longer than the last limit, %s, and count as that long.\n",
                 units_print_share(above, sizeof above, 1 - share), limit);
    }
}

static void take_histogram(struct prometheus *prometheus) {
    struct latencies_reading *reading = prometheus->reading;
    qsort(prometheus->samples, prometheus->count, sizeof *prometheus->samples, compare_buckets);
    uint32_t size = count_buckets(prometheus);
    if (size == 0) {
        return;
    }
    double *sums = memory_new(size, sizeof *sums);
    bool are_counts = add_up(prometheus, size, sums);
    if (sums[size - 1] > 0) {
        take_buckets(prometheus, size, sums);
        reading->to->count = are_counts && sums[size - 1] < 9e18 ? (uint64_t)sums[size - 1] : 0;
    } else if (reading->failed == 0) {
        latencies_fail(reading, NULL, "no bucket's count grows; expected a period with requests");
    }
    free(sums);
}

/* ---- A response ---- */

static bool is_error_response(struct latencies_reading *reading) {
    struct json_pull pull = json_pull_of(reading->text, reading->length);
    char type[KEY_BYTES];
    if (!find_member(&pull, "errorType")) {
        return false;
    }
    const char *at = pull.at;
    json_pull_text(&pull, type, sizeof type);
    return !latencies_fail(reading, at, "Prometheus answered with the error \"%s\"; expected the result of a query",
                           type);
}

bool latencies_read_prometheus(struct latencies_reading *reading) {
    struct prometheus prometheus = {.reading = reading, .pull = json_pull_of(reading->text, reading->length)};
    struct json_pull *pull = &prometheus.pull, whole = *pull;
    if (!find_member(pull, "data") || !find_member(pull, "result") || !json_pull_enter(pull, '[')) {
        return is_error_response(reading);
    }
    reading->to->format = "an answer of Prometheus";
    while (json_pull_element(pull) && !latencies_has_failed(reading)) {
        read_series(&prometheus);
    }
    json_pull_skip(&whole);
    if (json_pull_more(&whole)) {
        json_pull_fail(&whole, "found more after the response; expected one response in a file");
    }
    if (pull->problem != NULL || whole.problem != NULL) {
        pull = pull->problem != NULL ? pull : &whole;
        latencies_fail(reading, pull->problem_at, "%s", pull->problem);
    } else if (prometheus.count == 0 && prometheus.other != NULL) {
        latencies_fail(reading, prometheus.other,
                       "found no series%s with the label \"le\" or \"quantile\"; expected a query such as "
                       "http_request_duration_seconds_bucket",
                       reading->wish->metric != NULL ? " of this \"metric\"" : "");
    } else if (prometheus.count == 0) {
        latencies_fail(reading, NULL, "the response has no values; expected the buckets of a histogram");
    } else if (prometheus.is_summary) {
        take_summary(&prometheus);
    } else {
        take_histogram(&prometheus);
    }
    free(prometheus.samples);
    return true;
}

/* ---- A page of metrics ---- */

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_:"

static const char *skip_blanks(const char *at) {
    return at + strspn(at, " \t");
}

/* Reads "text", and returns what follows it; NULL: it is no such text. */
static const char *read_quoted(const char *at, char text[static KEY_BYTES]) {
    if (*at != '"') {
        return NULL;
    }
    const char *end = at + 1;
    while (strchr("\"\r\n", *end) == NULL) { /* that also finds the end of the text */
        end += end[0] == '\\' && (end[1] == '"' || end[1] == '\\') ? 2 : 1;
    }
    snprintf(text, KEY_BYTES, "%.*s", (int)(end - at - 1), at + 1);
    return *end == '"' ? end + 1 : NULL;
}

/* Reads key="text", and returns what follows it; NULL: there is no label. A name with other letters is quoted, and that
 * of the metric then stands among the labels. */
static const char *read_page_label(const char *at, struct series *series, struct sample *sample) {
    char key[KEY_BYTES], text[KEY_BYTES];
    const size_t length = strspn(at, NAME_LETTERS);
    snprintf(key, sizeof key, "%.*s", (int)length, at);
    at = length > 0 ? at + length : read_quoted(at, key);
    if (at == NULL) {
        return NULL;
    }
    at = skip_blanks(at);
    if (length == 0 && *at != '=') {
        take_label(series, sample, "__name__", key);
        return at;
    }
    at = *at == '=' ? read_quoted(skip_blanks(at + 1), text) : NULL;
    if (at != NULL) {
        take_label(series, sample, key, text);
    }
    return at;
}

/* name{le="0.001",pod="a"} 500. Other lines, such as comments, sums and a shell's prompt, say nothing about buckets. */
static void read_page_line(struct prometheus *prometheus, const char *line) {
    const size_t length = strspn(line, NAME_LETTERS);
    struct series series = {.is_summary = false};
    struct sample sample = {.bound = -1, .at = line};
    const char *at = skip_blanks(line + length);
    if (*at != '{') {
        return;
    }
    snprintf(series.name, sizeof series.name, "%.*s", (int)length, line);
    at = skip_blanks(at + 1);
    while (*at != '}') {
        const char *next = read_page_label(at, &series, &sample);
        if (next == NULL) {
            latencies_fail(prometheus->reading, at, "expected a label such as le=\"0.5\", or \"}\"");
            return;
        }
        at = next + strspn(next, ", \t");
    }
    if (!take_series(prometheus, &series, &sample)) {
        return;
    }
    char *end;
    at += 1 + strspn(at + 1, " \t");
    sample.value = strtod(at, &end);
    if (end == at || end != at + strcspn(at, " \t\r\n")) {
        latencies_fail(prometheus->reading, at, "expected a number after the labels");
    } else if (!isnan(sample.value)) {
        keep_sample(prometheus, sample);
    }
}

bool latencies_read_metrics_page(struct latencies_reading *reading) {
    struct prometheus prometheus = {.reading = reading};
    const char *text = reading->text;
    if (strstr(text, "# TYPE ") == NULL && strstr(text, "_bucket{") == NULL && strstr(text, "_bucket {") == NULL &&
        strstr(text, "_bucket\",") == NULL && strstr(text, "quantile=\"") == NULL) {
        return false;
    }
    reading->to->format = "a page of metrics";
    for (const char *at = text; *at != '\0' && !latencies_has_failed(reading); at += strcspn(at, "\r\n")) {
        at += strspn(at, " \t\r\n");
        read_page_line(&prometheus, at);
    }
    if (prometheus.count == 0) {
        latencies_fail(reading, NULL,
                       "found no histogram%s; expected lines such as fsync_seconds_bucket{le=\"0.001\"} 500",
                       reading->wish->metric != NULL ? " of this \"metric\"" : "");
    } else if (prometheus.is_summary) {
        take_summary(&prometheus);
    } else {
        take_histogram(&prometheus);
    }
    free(prometheus.samples);
    return true;
}
