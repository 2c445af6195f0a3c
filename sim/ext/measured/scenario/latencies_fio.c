/* Durations from fio (github.com/axboe/fio): its usual output, whole or only the lines about syncs, and its JSON. A job
 * has percentiles for its syncs, and for the completion of its reads and writes ("clat").
 *
 * With --status-interval, fio prints a report again and again. Each covers the run so far, so the last one counts. */
#include "sim/base/memory.h"
#include "sim/ext/measured/scenario/formats.h"
#include "sim/format/csv.h"
#include "sim/format/json_pull.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEY_BYTES = 200, MOST_PERCENTILES = 20 }; /* the most that fio prints */

enum fio_operation { FIO_SYNC, FIO_READ, FIO_WRITE, FIO_OPERATIONS };
static const char *const operation_names[FIO_OPERATIONS] = {"sync", "read", "write"};

struct percentiles {
    const char *at, *second; /* where they begin, and where those of another job do; NULL: there are none */
    struct latency_summary summary;
    struct latency_point points[MOST_PERCENTILES];
    uint32_t point_count;
    double count;
};

struct fio {
    struct latencies_reading *reading;
    struct percentiles of[FIO_OPERATIONS];
    uint32_t earlier_reports;  /* that were left out */
    char first_job[KEY_BYTES]; /* its name in JSON; it begins each report */
};

static const struct percentiles none = {.summary = {.least = -1, .most = -1, .mean = -1, .deviation = -1}};

static void add_percentile(struct percentiles *to, double percentile, double ns) {
    if (to->point_count < MOST_PERCENTILES) {
        to->points[to->point_count++] =
            (struct latency_point){.share = percentile / 100, .value = ns, .is_measured = true};
    }
}

static void keep(struct percentiles *kept, const struct percentiles *found) {
    if (found->point_count > 0 && kept->at == NULL) {
        *kept = *found;
    } else if (found->point_count > 0 && kept->second == NULL) {
        kept->second = found->at;
    }
}

static void begin_next_report(struct fio *fio) {
    memset(fio->of, 0, sizeof fio->of);
    fio->earlier_reports++;
}

/* ---- The usual output ---- */

/* Large numbers may be short, as in "max=12345k". Negative: there is none. */
static double read_number(const char *text) {
    char *end = NULL;
    const double number = strtod(text, &end);
    if (end == text || !(number >= 0 && number < 9e12)) {
        return -1;
    }
    return number * (*end == 'k' ? 1e3 : *end == 'M' ? 1e6 : 1);
}

/* "sync (usec): ..." */
static double read_unit(struct latencies_reading *reading, const char *line) {
    const char *open = strchr(line, '(');
    char name[KEY_BYTES];
    snprintf(name, sizeof name, "%.*s", (int)strcspn(open + 1, ")"), open + 1);
    if (latencies_unit(name) == 0) {
        latencies_fail(reading, open + 1, "found \"%.20s\"; expected nsec, usec or msec", name);
    }
    return latencies_unit(name);
}

static double read_statistic(const char *line, const char *label, double unit) {
    const char *at = strstr(line, label);
    const double number = at != NULL ? read_number(at + strlen(label)) : -1;
    return number >= 0 ? number * unit : -1;
}

/* "|  1.00th=[  202],  5.00th=[  338]," */
static void read_percentile_line(struct latencies_reading *reading, const char *at, double unit,
                                 struct percentiles *to) {
    char *end = NULL;
    for (at += strspn(at, "|, \t"); *at != '\0'; at += strspn(at, ", \t")) {
        const double percentile = strtod(at, &end);
        const char *close = strchr(end, ']');
        if (end == at || strncmp(end, "th=[", 4) != 0 || close == NULL || read_number(end + 4) < 0) {
            latencies_fail(reading, at, "expected a percentile such as 99.00th=[ 2376]");
            return;
        }
        add_percentile(to, percentile, read_number(end + 4) * unit);
        at = close + 1;
    }
}

static bool begins(const char *line, const char *start) {
    return strncmp(line, start, strlen(start)) == 0;
}

/* Where someone has shortened a paste: "...", "| ...", "[...]". */
static bool is_ellipsis(const char *line) {
    const bool has_dots = strstr(line, "..") != NULL || strstr(line, "\xe2\x80\xa6") != NULL;
    return has_dots && line[strspn(line, "|.[]() \t\xe2\x80\xa6")] == '\0';
}

/* "wal: (groupid=0, jobs=1): err= 0: pid=4711: Mon Jan  4 ..." Returns the length up to the date; 0: another line. */
static size_t job_heading_length(const char *line) {
    const char *pid = strstr(line, ": (groupid=") != NULL ? strstr(line, " pid=") : NULL;
    return pid != NULL ? (size_t)(pid - line) + strcspn(pid, ":") + 1 : 0;
}

static void read_text(struct fio *fio) {
    struct latencies_reading *reading = fio->reading;
    struct percentiles found = none;
    enum fio_operation operation = FIO_WRITE; /* of lines that were pasted without their heading */
    double unit = 0;                          /* of the percentiles that follow; 0: they are not wanted */
    char *text = reading->text;
    const char *first_job = NULL;
    for (char *line; !latencies_has_failed(reading) && (line = csv_next_line(&text)) != NULL;) {
        line += strspn(line, " \t");
        if (unit > 0 && is_ellipsis(line)) {
            text_add(&reading->to->notes, "Left out: line %u, which has only dots.\n",
                     latencies_line_of(reading, line));
            continue;
        }
        if (unit > 0 && *line == '|') {
            read_percentile_line(reading, line, unit, &found);
            continue;
        }
        if (unit > 0 && *line != '\0') {
            keep(&fio->of[operation], &found);
            found = none;
            unit = 0;
        }
        const size_t heading = job_heading_length(line);
        if (heading > 0 && first_job == NULL) {
            first_job = line;
        } else if (heading > 0 && strncmp(line, first_job, heading) == 0) {
            begin_next_report(fio);
        }
        if (begins(line, "sync (") || begins(line, "sync percentiles (")) {
            operation = FIO_SYNC;
        } else if (begins(line, "read:") || begins(line, "read :") || begins(line, "write:")) {
            operation = line[0] == 'r' ? FIO_READ : FIO_WRITE;
        }
        if (begins(line, "sync (") || begins(line, "clat (")) {
            const double own = read_unit(reading, line);
            found.summary = (struct latency_summary){.least = read_statistic(line, "min=", own),
                                                     .most = read_statistic(line, "max=", own),
                                                     .mean = read_statistic(line, "avg=", own),
                                                     .deviation = read_statistic(line, "stdev=", own)};
        } else if (begins(line, "sync percentiles (") || begins(line, "clat percentiles (")) {
            found.at = line;
            unit = read_unit(reading, line);
        }
    }
    keep(&fio->of[operation], &found);
}

/* ---- JSON ---- */

static void read_latencies(struct json_pull *pull, struct percentiles *to) {
    char key[KEY_BYTES];
    double number = 0;
    to->at = pull->at;
    const bool is_object = json_pull_enter(pull, '{');
    while (is_object && json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "percentile") == 0) {
            const bool has_members = json_pull_enter(pull, '{');
            while (has_members && json_pull_member(pull, key, sizeof key)) {
                add_percentile(to, strtod(key, NULL), json_pull_number(pull, &number) ? number : -1);
            }
        } else if (json_pull_number(pull, &number) && number >= 0 && number < 9e18) {
            to->summary.least = strcmp(key, "min") == 0 ? number : to->summary.least;
            to->summary.most = strcmp(key, "max") == 0 ? number : to->summary.most;
            to->summary.mean = strcmp(key, "mean") == 0 ? number : to->summary.mean;
            to->summary.deviation = strcmp(key, "stddev") == 0 ? number : to->summary.deviation;
            to->count = strcmp(key, "N") == 0 ? number : to->count;
        }
    }
}

static void read_operation(struct fio *fio, struct json_pull *pull, enum fio_operation operation) {
    char key[KEY_BYTES];
    struct percentiles found = none;
    const bool is_object = json_pull_enter(pull, '{');
    while (is_object && json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, operation == FIO_SYNC ? "lat_ns" : "clat_ns") == 0) {
            read_latencies(pull, &found);
        } else {
            json_pull_skip(pull);
        }
    }
    if (found.summary.most > 0) { /* older versions list zeros for an operation that did not occur */
        keep(&fio->of[operation], &found);
    }
}

static void read_first_name(struct fio *fio, struct json_pull *pull) {
    char name[KEY_BYTES];
    json_pull_text(pull, name, sizeof name);
    if (fio->first_job[0] == '\0') {
        memcpy(fio->first_job, name, sizeof name);
    } else if (strcmp(fio->first_job, name) == 0) {
        begin_next_report(fio);
    }
}

static void read_job(struct fio *fio, struct json_pull *pull, bool is_first) {
    char key[KEY_BYTES];
    const bool is_object = json_pull_enter(pull, '{');
    while (is_object && json_pull_member(pull, key, sizeof key)) {
        enum fio_operation operation = FIO_SYNC;
        while (operation < FIO_OPERATIONS && strcmp(key, operation_names[operation]) != 0) {
            operation++;
        }
        if (operation < FIO_OPERATIONS) {
            read_operation(fio, pull, operation);
        } else if (is_first && strcmp(key, "jobname") == 0) {
            read_first_name(fio, pull);
        } else {
            json_pull_skip(pull);
        }
    }
}

static void read_report(struct fio *fio, struct json_pull *pull) {
    char key[KEY_BYTES];
    const bool is_object = json_pull_enter(pull, '{');
    while (is_object && json_pull_member(pull, key, sizeof key)) {
        if (strcmp(key, "jobs") != 0) {
            json_pull_skip(pull);
        } else if (json_pull_enter(pull, '[')) {
            for (bool is_first = true; json_pull_element(pull); is_first = false) {
                read_job(fio, pull, is_first);
            }
        }
    }
    if (pull->problem != NULL) {
        latencies_fail(fio->reading, pull->problem_at, "%s", pull->problem);
    }
}

/* fio may print notes before each object. */
static void read_json(struct fio *fio) {
    const char *begin = strchr(fio->reading->text, '{');
    while (begin != NULL) {
        struct json_pull pull = json_pull_of(begin, fio->reading->length - (size_t)(begin - fio->reading->text));
        read_report(fio, &pull);
        const bool has_more = pull.problem == NULL && strstr(pull.at, "\"fio version\"") != NULL;
        begin = has_more ? strchr(pull.at, '{') : NULL;
    }
}

/* ---- The choice ---- */

/* A write without its sync says nothing about durability, so the syncs come first. NULL after a problem. */
static struct percentiles *choose(struct fio *fio) {
    struct latencies_reading *reading = fio->reading;
    const char *wanted = reading->wish->metric;
    struct text present = {0};
    enum fio_operation chosen = FIO_OPERATIONS;
    reading->uses_metric = true;
    for (enum fio_operation it = FIO_SYNC; it < FIO_OPERATIONS; it++) {
        if (fio->of[it].at != NULL) {
            text_add(&present, "%s\"%s\"", present.length > 0 ? " or " : "", operation_names[it]);
            const bool is_wanted = wanted == NULL || strcmp(wanted, operation_names[it]) == 0;
            chosen = chosen == FIO_OPERATIONS && is_wanted ? it : chosen;
        }
    }
    if (present.length == 0) {
        latencies_fail(reading, NULL, "found no percentiles; expected the output of fio --fdatasync=1, from 3.5 on");
    } else if (chosen == FIO_OPERATIONS) {
        latencies_fail(reading, NULL, "found no percentiles of \"%.60s\"; expected the \"metric\" %s", wanted,
                       present.bytes);
    } else if (wanted == NULL && chosen == FIO_READ && fio->of[FIO_WRITE].at != NULL) {
        latencies_fail(reading, NULL, "found reads and writes, but no syncs; expected the \"metric\" %s",
                       present.bytes);
    } else if (fio->of[chosen].second != NULL) {
        latencies_fail(reading, fio->of[chosen].second,
                       "found the results of a second job; expected one job in a file, or fio --group_reporting");
    } else if (wanted == NULL && chosen != FIO_SYNC) {
        text_add(&reading->to->notes, "These are the times of %ss. To measure syncs, run fio with --fdatasync=1.\n",
                 operation_names[chosen]);
    }
    text_free(&present);
    if (latencies_has_failed(reading)) {
        return NULL;
    }
    snprintf(reading->to->source, sizeof reading->to->source, "%s", operation_names[chosen]);
    return &fio->of[chosen];
}

bool latencies_read_fio(struct latencies_reading *reading) {
    const char *text = reading->text, *version = strstr(text, "\"fio version\"");
    const bool is_json = version != NULL && strchr(text, '{') != NULL;
    if (!is_json && strstr(text, "sync percentiles (") == NULL && strstr(text, "clat percentiles (") == NULL &&
        strstr(text, "clat (") == NULL && strstr(text, "sync (usec)") == NULL) {
        const char *terse = strstr(text, ";fio-");
        if (terse != NULL) {
            latencies_fail(reading, terse + 1, "found fio's terse output; expected its usual output, or its JSON");
        }
        return terse != NULL;
    }
    struct fio *fio = memory_new(1, sizeof *fio);
    fio->reading = reading;
    reading->to->format = "fio";
    if (is_json) {
        read_json(fio);
    } else {
        read_text(fio);
    }
    if (fio->earlier_reports > 0) {
        text_add(&reading->to->notes, "The last of %u reports is used; with --status-interval, it has the whole run.\n",
                 fio->earlier_reports + 1);
    }
    struct percentiles *chosen = choose(fio);
    if (chosen != NULL) {
        latencies_sort_points(chosen->points, chosen->point_count); /* a tool may have sorted the keys as text */
        for (uint32_t i = 0; i < chosen->point_count; i++) {
            latencies_add_point(reading, chosen->at, chosen->points[i]);
        }
        reading->to->count = (uint64_t)chosen->count;
        latencies_estimate_ends(reading, chosen->summary);
    }
    free(fio);
    return true;
}
