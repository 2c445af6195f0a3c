/* Durations from a column of a table, or one on each line. The results of JMeter, hey -o csv and k6 --out csv are such
 * tables; k6's has a metric on each line. A table with a column of statistics has quantiles, not samples. */
#include "sim/base/memory.h"
#include "sim/ext/measured/scenario/cells.h"
#include "sim/ext/measured/scenario/formats.h"
#include "sim/ext/measured/scenario/statistic.h"
#include "sim/format/csv.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { NO_COLUMN = INT32_MAX - 1, MOST_TITLE_ROWS = 50, LEAST_SUMMED = 10, MOST_UNNAMED_STATISTICS = 40 };

struct table {
    struct latencies_reading *reading;
    struct csv_row header, row; /* a list without a header has no cells in `header` */
    const char *body;
    char separator, mark; /* mark: of decimals; 0: no number shows it */
    uint32_t column, metric_column, verdict_column, status_column;
    const char *metric;
    double unit;            /* ns; 0: unknown */
    const char *statistics; /* the first of the rows such as "Mean" that end the table; NULL: none */
};

static uint32_t find_column(const struct csv_row *header, const char *names) {
    for (uint32_t i = 0; i < header->count; i++) {
        if (latencies_is_among(names, header->cells[i].text)) {
            return i;
        }
    }
    return NO_COLUMN;
}

/* Whether it is a duration in any unit and spelling. */
static bool is_duration(const char *text) {
    char plain[CELL_BYTES];
    double value;
    cells_plain_number(text, cells_decimal_mark(text) == ',' ? ',' : '.', plain);
    return latencies_time(plain, 1, &value);
}

/* ---- The header ---- */

static bool is_time_name(const char *name) {
    static const char *const names[] = {"latency",       "duration",     "elapsed", "response_time", "response-time",
                                        "response time", "responsetime", "rtt",     "metric_value",  NULL};
    for (uint32_t i = 0; names[i] != NULL; i++) {
        if (strncasecmp(name, names[i], strlen(names[i])) == 0) {
            return true;
        }
    }
    return false;
}

static uint32_t choose_column(const struct table *table) {
    const char *wanted = table->reading->wish->column;
    uint32_t similar = NO_COLUMN;
    for (uint32_t i = 0; i < table->header.count; i++) {
        const char *name = table->header.cells[i].text;
        if (wanted != NULL ? strcmp(name, wanted) == 0 : is_time_name(name) || table->header.count == 1) {
            return i;
        }
        similar = wanted != NULL && strcasecmp(name, wanted) == 0 ? i : similar;
    }
    return similar;
}

/* How well the row at `at` does as the header, with this separator. */
enum fitness { FITS_NOT, HAS_ONE_CELL, HAS_CELLS, HAS_COLUMN, HAS_DURATIONS };

static void add_nameless(struct csv_row *header, uint32_t column) {
    header->cells = memory_reserve(header->cells, header->count, &header->capacity, sizeof *header->cells);
    memmove(header->cells + column + 1, header->cells + column, (header->count++ - column) * sizeof *header->cells);
    header->cells[column] = (struct csv_cell){.at = header->cells[0].at, .text = ""};
}

/* pandas prints no name above the labels of describe(), whose first is "count". */
static bool add_nameless_column(struct table *table) {
    const char *next = table->body;
    struct csv_row *header = &table->header;
    if (!csv_next_row(&next, ' ', &table->row) || table->row.count != header->count + 1 ||
        !text_is_same(table->row.cells[0].text, "count")) {
        return false;
    }
    add_nameless(header, 0);
    return true;
}

static bool is_digits(const char *text) {
    return *text != '\0' && text[strspn(text, "0123456789")] == '\0';
}

/* A header ends with its last name, so it lacks a last column that has none. Digits there may be decimals instead. */
static void add_nameless_end(struct table *table) {
    const char *next = table->body;
    struct csv_row *header = &table->header;
    if (csv_next_row(&next, table->separator, &table->row) && table->row.count == header->count + 1 &&
        !is_digits(table->row.cells[header->count].text)) {
        add_nameless(header, header->count);
    }
}

static enum fitness try_header(struct table *table, const char *at, char separator) {
    table->separator = separator;
    table->body = at;
    if (!csv_next_row(&table->body, separator, &table->header)) {
        return FITS_NOT;
    }
    const char *first = table->header.cells[0].at, *next = table->body;
    bool is_split = memchr(first, separator, (size_t)(next - first)) != NULL;
    is_split = (separator == ' ' && add_nameless_column(table)) || is_split;
    bool has_others = first + strcspn(first, ",;\t|") < next;
    if (separator == '\n'
            ? has_others && *first != '"'
            : !is_split || (separator == ' ' && (has_others && memchr(first, '\t', (size_t)(next - first)) == NULL))) {
        return FITS_NOT;
    }
    table->column = choose_column(table);
    if (table->column == NO_COLUMN) {
        return table->header.count > 1 && separator != ' ' ? HAS_CELLS : HAS_ONE_CELL;
    }
    if (is_split && strchr(" \n", separator) == NULL) {
        add_nameless_end(table);
    }
    if (csv_next_row(&next, separator, &table->row) && is_duration(csv_text(&table->row, table->column)) &&
        (table->header.count > 1 || table->row.count == 1) &&
        (separator != ' ' || table->row.count >= table->header.count)) {
        return HAS_DURATIONS;
    }
    return table->header.count > 1 && separator != ' ' ? HAS_COLUMN : HAS_ONE_CELL;
}

/* The header is the first row that names a column with a duration right below. Without such a row, the one that looks
 * most like a header gives the best message. Returns false if the text has no row. */
static bool find_header(struct table *table) {
    const char *first = table->reading->text, *at = first, *best = NULL;
    enum fitness most = FITS_NOT;
    char chosen = '\n';
    for (uint32_t i = 0; i < MOST_TITLE_ROWS && most < HAS_DURATIONS; i++) {
        const char *line = at;
        if (!csv_next_row(&at, '\n', &table->row)) {
            break;
        }
        const char *text = table->row.cells[0].text;
        if (is_duration(text) && i > 0) {
            break;
        }
        if (is_duration(text) && strchr(text, ',') == NULL && table->reading->wish->column == NULL) {
            table->body = first;
            table->separator = '\n';
            return true;
        }
        for (const char *separator = "\t;,|\n "; *separator != '\0'; separator++) {
            enum fitness fitness = try_header(table, line, *separator);
            if (fitness > most) {
                most = fitness;
                best = line;
                chosen = *separator;
            }
        }
    }
    if (best != NULL && best != first) {
        text_add(&table->reading->to->notes, "Left out: the text above the header.\n");
    }
    return best != NULL && try_header(table, best, chosen) > FITS_NOT;
}

static void refuse_header(struct table *table) {
    const char *wanted = table->reading->wish->column, *at = table->header.cells[0].at;
    struct text names = {0};
    for (uint32_t i = 0; i < table->header.count && names.length < 300; i++) {
        text_add(&names, "%s\"%.40s\"", i > 0 ? ", " : "", table->header.cells[i].text);
    }
    if (wanted != NULL) {
        latencies_fail(table->reading, at, "found no column \"%s\"; expected one of %s", wanted, names.bytes);
    } else if (is_duration(table->header.cells[0].text)) {
        latencies_fail(table->reading, at, "found %s; expected a first row with the names of the columns", names.bytes);
    } else {
        latencies_fail(table->reading, at,
                       "found no column of durations; expected \"column\" in the scenario with one of %s", names.bytes);
    }
    text_free(&names);
}

/* "latency_ms", "Duration (US)", "latencyMs" */
static double unit_of_name(const char *name) {
    char word[CELL_BYTES];
    size_t end = strlen(name);
    while (end > 0 && strchr(") ]", name[end - 1]) != NULL) {
        end--;
    }
    size_t begin = end;
    while (begin > 0 && (isalpha((unsigned char)name[begin - 1]) != 0 || (unsigned char)name[begin - 1] >= 0x80) &&
           !(begin < end && isupper((unsigned char)name[begin]) != 0 && islower((unsigned char)name[begin - 1]) != 0)) {
        begin--;
    }
    snprintf(word, sizeof word, "%.*s", (int)(end - begin), name + begin);
    return latencies_unit(word);
}

static void take_header(struct table *table) {
    struct latencies_reading *reading = table->reading;
    const struct csv_row *header = &table->header;
    const char *name = csv_text(header, table->column);
    bool is_k6 = strcmp(name, "metric_value") == 0, is_hey = find_column(header, "dns+dialup") != NO_COLUMN;
    bool is_jmeter =
        find_column(header, "elapsed") != NO_COLUMN && find_column(header, "label responsecode") != NO_COLUMN;
    table->unit = latencies_unit_or(reading, unit_of_name(name) > 0 ? unit_of_name(name)
                                             : is_k6 || is_jmeter   ? 1e6
                                             : is_hey               ? 1e9
                                                                    : 0);
    if (table->unit == 0 && strcmp(name, "elapsed") == 0) {
        text_add(&reading->to->notes,
                 "The file does not state its unit, so milliseconds are assumed; \"unit\" sets another.\n");
        table->unit = 1e6;
    }
    table->metric_column = find_column(header, "metricname");
    table->verdict_column = find_column(header, "success successful ok expectedresponse");
    table->status_column = NO_COLUMN;
    for (uint32_t i = 0; i < header->count; i++) {
        const char *other = header->cells[i].text;
        table->status_column = latencies_is_status_name(other) ? i : table->status_column;
        if (i > table->column && is_time_name(other) && reading->wish->column == NULL && !is_jmeter) {
            text_add(&reading->to->notes, "\"%s\" may hold durations, too; \"column\" chooses it.\n", other);
        }
    }
    snprintf(reading->to->source, sizeof reading->to->source, "%s", name);
    table->metric = table->metric_column != NO_COLUMN ? latencies_k6_metric(reading) : NULL;
    reading->to->format = table->metric != NULL ? "k6's CSV" : "a table";
    reading->uses_column = true;
}

/* ---- Rows ---- */

/* Moves to the next row of our metric that does not repeat the header. */
static bool next_row(struct table *table, const char **at) {
    while (!latencies_has_failed(table->reading) && csv_next_row(at, table->separator, &table->row)) {
        if (table->row.open_quote != NULL) {
            return latencies_fail(table->reading, table->row.open_quote, CSV_OPEN_QUOTE);
        }
        if ((table->metric == NULL || strcmp(csv_text(&table->row, table->metric_column), table->metric) == 0) &&
            (table->header.count == 0 ||
             strcmp(csv_text(&table->row, table->column), csv_text(&table->header, table->column)) != 0)) {
            return true;
        }
    }
    return false;
}

/* The first text of the row, other than its duration. */
static const char *label_of(const struct table *table) {
    for (uint32_t i = 0; i < table->row.count; i++) {
        if (i != table->column && table->row.cells[i].text[0] != '\0') {
            return table->row.cells[i].text;
        }
    }
    return "";
}

static bool is_total(const struct table *table) {
    return latencies_is_among("total totals subtotal grandtotal aggregated overall", label_of(table));
}

static bool has_failed(const struct table *table) {
    const char *verdict = csv_text(&table->row, table->verdict_column);
    return *verdict != '\0' ? latencies_is_among("false no 0 f n", verdict)
                            : latencies_is_failure(csv_text(&table->row, table->status_column));
}

/* Finds the decimal mark, and the statistics at the end. Elsewhere, "max" may be the name of a user. */
static void survey_rows(struct table *table) {
    for (const char *at = table->body; next_row(table, &at);) {
        const char *text = csv_text(&table->row, table->column);
        char mark = cells_decimal_mark(text);
        bool is_statistic =
            is_total(table) ||
            latencies_is_among("sum average avg mean median min max minimum maximum count stdev", label_of(table));
        table->statistics = !is_statistic               ? NULL
                            : table->statistics != NULL ? table->statistics
                                                        : table->row.cells[0].at;
        if (mark != 0 && table->mark != 0 && mark != table->mark && is_duration(text)) {
            latencies_fail(table->reading, table->row.cells[table->column].at,
                           "found \"%s\"; expected '%c' before the decimals, as in the rows above", text, table->mark);
        }
        table->mark = (char)(table->mark == 0 && is_duration(text) ? mark : table->mark);
    }
}

static void read_duration(struct table *table) {
    const struct csv_row *row = &table->row;
    const char *text = csv_text(row, table->column), *next = csv_text(row, table->column + 1);
    const char *at = row->cells[table->column < row->count ? table->column : row->count - 1].at;
    char plain[CELL_BYTES];
    double value;
    cells_plain_number(text, table->mark == ',' ? ',' : '.', plain);
    if (table->separator == ',' && row->count > table->header.count && is_digits(next)) {
        latencies_fail(table->reading, at,
                       "found \"%s,%s\" in a row with more cells than the header; expected a decimal point, or quotes "
                       "around the number",
                       text, next);
    } else if (table->mark == 0 && strchr(text, ',') != NULL && is_duration(text)) {
        latencies_fail(table->reading, at,
                       "found \"%s\", whose comma may stand before decimals or between thousands; expected a decimal "
                       "point, or no comma",
                       text);
    } else if (latencies_time(plain, table->unit, &value)) {
        latencies_add_value(table->reading, value);
    } else if (table->unit == 0 && latencies_time(plain, 1, &value)) {
        latencies_fail(table->reading, at, "found \"%s\" without a unit; expected " LATENCIES_UNITS, text);
    } else {
        latencies_fail(table->reading, at, "found \"%.60s\"; expected a duration such as 12.5 or \"12.5ms\"", text);
    }
}

/* A last row without a label, whose value is the sum of the others. In a short list, that may be chance. */
static bool ends_with_sum(const struct table *table) {
    const struct latencies *to = table->reading->to;
    double sum = 0;
    if (to->value_count <= (table->header.count > 1 ? 2 : LEAST_SUMMED)) {
        return false;
    }
    for (uint32_t i = 0; i + 1 < to->value_count; i++) {
        sum += (double)to->values[i];
    }
    double last = (double)to->values[to->value_count - 1];
    return sum > 0 && last > 0.999 * sum && last < 1.001 * sum;
}

/* JMeter's label names the kind of request, or a transaction of several. */
static void note_labels(struct table *table) {
    uint32_t column = find_column(&table->header, "label");
    struct text first = {0};
    for (const char *at = table->body; column != NO_COLUMN && next_row(table, &at);) {
        const char *label = csv_text(&table->row, column);
        if (first.length == 0) {
            text_add(&first, "%s", label);
        } else if (strcmp(first.bytes, label) != 0 && !is_total(table)) {
            text_add(&table->reading->to->notes, "Rows of all labels are mixed, such as \"%.99s\" and \"%.99s\".\n",
                     first.bytes, label);
            break;
        }
    }
    text_free(&first);
}

static void read_rows(struct table *table) {
    struct latencies_reading *reading = table->reading;
    const char *first_total = NULL, *unlabelled = NULL;
    uint32_t totals = 0;
    for (const char *at = table->body; next_row(table, &at);) {
        const char *begin = table->row.cells[0].at;
        if (is_total(table) ||
            (table->statistics != NULL && begin >= table->statistics && reading->to->value_count > 0)) {
            first_total = totals++ == 0 ? begin : first_total;
        } else if (table->verdict_column != NO_COLUMN && table->verdict_column >= table->row.count &&
                   at[strspn(at, "\r\n")] == '\0') {
            text_add(&reading->to->notes, "Left out: line %u, which is cut short.\n",
                     latencies_line_of(reading, begin));
        } else if (has_failed(table)) {
            reading->failed++;
        } else {
            read_duration(table);
            unlabelled = *label_of(table) == '\0' ? begin : NULL;
        }
    }
    if (unlabelled != NULL && ends_with_sum(table)) {
        reading->to->value_count--;
        first_total = totals++ == 0 ? unlabelled : first_total;
    }
    if (totals > 0) {
        text_add(&reading->to->notes, "Left out: %u row%s of totals, %s line %u.\n", totals, totals == 1 ? "" : "s",
                 totals == 1 ? "in" : "from", latencies_line_of(reading, first_total));
    }
}

/* A summary has no single durations, and a histogram counts each several times. */
static void note_summaries(struct table *table) {
    const char *name = csv_text(&table->header, table->column);
    const uint32_t weights = find_column(&table->header, "count counts frequency freq weight");
    bool is_of_statistic = false;
    for (const char *at = name; *at != '\0'; at += strspn(at, " _-()")) {
        char word[CELL_BYTES];
        const size_t length = strcspn(at, " _-()");
        snprintf(word, sizeof word, "%.*s", (int)length, at);
        const enum statistic_kind kind = statistic_named(word).kind;
        is_of_statistic = is_of_statistic || kind == STATISTIC_PERCENTILE || kind == STATISTIC_MEAN;
        at += length;
    }
    if (is_of_statistic) {
        text_add(&table->reading->to->notes, "\"%s\" looks like a statistic, but each row is read as one duration.\n",
                 name);
    } else if (weights != NO_COLUMN && weights != table->column) {
        text_add(&table->reading->to->notes, "Each row counts once, whatever its \"%s\" is.\n",
                 csv_text(&table->header, weights));
    }
}

/* Whether another cell than the duration differs between the rows. */
static bool are_rows_told_apart(struct table *table) {
    struct csv_row first = {0};
    bool differ = false;
    for (const char *at = table->body; !differ && next_row(table, &at);) {
        if (first.count == 0) {
            csv_read_row(&(const char *){table->row.cells[0].at}, table->separator, &first);
        }
        for (uint32_t i = 0; i < first.count || i < table->row.count; i++) {
            differ = differ || (i != table->column && strcmp(csv_text(&first, i), csv_text(&table->row, i)) != 0);
        }
    }
    csv_row_free(&first);
    return differ;
}

/* Statistics that were copied without their labels look like a few samples. */
static void note_few_values(struct table *table) {
    const uint32_t count = table->reading->to->value_count;
    if (count > 1 && count <= MOST_UNNAMED_STATISTICS && table->metric == NULL && !are_rows_told_apart(table)) {
        text_add(&table->reading->to->notes,
                 "Each of these few rows is read as one duration. If they are statistics, add a column with labels "
                 "such as \"p50\" and \"max\".\n");
    }
}

/* ---- Statistics ---- */

/* What the rows of one column say about themselves. */
struct labels {
    uint32_t rows, statistics;
    struct latency_point points[MOST_UNNAMED_STATISTICS]; /* the first percentiles; their values have any one unit */
    uint32_t point_count;
    bool has_fraction;
};

static void survey_labels(struct table *table, uint32_t column, struct labels *labels) {
    const char *name = csv_text(&table->header, column);
    const bool takes_numbers =
        *name == '\0' || latencies_is_among("p q pct perc percent pctile ptile stat statistic", name);
    *labels = (struct labels){0};
    /* Most tables have samples, and their first rows show that. */
    for (const char *at = table->body; labels->rows <= MOST_UNNAMED_STATISTICS && next_row(table, &at);
         labels->rows++) {
        const struct statistic it = statistic_named(csv_text(&table->row, column));
        const bool is_point = it.kind == STATISTIC_PERCENTILE || (it.kind == STATISTIC_NUMBER && takes_numbers);
        char plain[CELL_BYTES];
        double value = 0;
        labels->statistics +=
            it.kind > STATISTIC_NUMBER || (is_point && (*name != '\0' || it.number != floor(it.number)));
        labels->has_fraction = labels->has_fraction || (it.kind == STATISTIC_NUMBER && it.number > 0 && it.number < 1);
        cells_plain_number(csv_text(&table->row, table->column), table->mark == ',' ? ',' : '.', plain);
        if (is_point && labels->point_count < MOST_UNNAMED_STATISTICS &&
            latencies_time(plain, table->unit > 0 ? table->unit : 1, &value)) {
            labels->points[labels->point_count++] = (struct latency_point){.share = it.number, .value = value};
        }
    }
    latencies_sort_points(labels->points, labels->point_count);
}

enum likeness { LIKE_SAMPLES, MAY_BE_STATISTICS, LIKE_SEVERAL_SUMMARIES, LIKE_ONE_SUMMARY };

/* "p1" and "p2" may be pods, and "45%" the load of a processor. So the percentiles must reach 90, and their durations
 * must ascend. */
static enum likeness judge_labels(const struct labels *labels) {
    if (2 * labels->statistics <= labels->rows) {
        return LIKE_SAMPLES;
    }
    const struct latency_point *points = labels->points;
    const double highest = labels->point_count > 1 ? points[labels->point_count - 1].share : 0;
    const bool reaches_tail = highest >= 90 || (labels->has_fraction && highest >= 0.9 && highest <= 1);
    if (!reaches_tail || labels->rows > MOST_UNNAMED_STATISTICS || 4 * labels->statistics < 3 * labels->rows) {
        return MAY_BE_STATISTICS;
    }
    uint32_t distinct = 1;
    bool ascends = true;
    for (uint32_t i = 1; i < labels->point_count; i++) {
        distinct += points[i].share != points[i - 1].share;
        ascends = ascends && points[i].value >= points[i - 1].value;
    }
    if (distinct == labels->point_count && ascends) {
        return LIKE_ONE_SUMMARY;
    }
    return distinct > 1 && 2 * distinct <= labels->point_count ? LIKE_SEVERAL_SUMMARIES : MAY_BE_STATISTICS;
}

/* The column that is named for percentiles, or else one whose rows say so themselves. */
static uint32_t find_statistics(struct table *table) {
    const uint32_t named = find_column(&table->header, "percentile percentiles percentile(%) quantile quantiles pctl");
    if (named != NO_COLUMN && named != table->column) {
        return named;
    }
    uint32_t doubtful = NO_COLUMN;
    for (uint32_t i = 0; i < table->header.count; i++) {
        struct labels labels;
        survey_labels(table, i, &labels);
        const enum likeness likeness = i != table->column ? judge_labels(&labels) : LIKE_SAMPLES;
        if (likeness >= LIKE_SEVERAL_SUMMARIES) {
            return i;
        }
        doubtful = doubtful == NO_COLUMN && likeness == MAY_BE_STATISTICS ? i : doubtful;
    }
    if (doubtful != NO_COLUMN) {
        text_add(&table->reading->to->notes,
                 "The labels in column %u look like statistics, but each row is read as one duration. If they are "
                 "percentiles, name that column \"percentile\".\n",
                 doubtful + 1);
    }
    return NO_COLUMN;
}

/* A table of statistics, while its rows are read. */
struct summary_rows {
    struct latency_point *points; /* their shares are the numbers of the labels */
    uint32_t count;
    bool are_shares; /* no number exceeds 1 */
    struct latency_summary summary;
    struct text unused; /* labels */
};

static double take_duration(struct table *table) {
    struct latencies *to = table->reading->to;
    read_duration(table);
    return latencies_has_failed(table->reading) ? -1 : (double)to->values[--to->value_count];
}

static void read_statistic_row(struct table *table, uint32_t column, struct summary_rows *rows) {
    const char *label = csv_text(&table->row, column), *text = csv_text(&table->row, table->column);
    const struct statistic it = statistic_named(label);
    char plain[CELL_BYTES];
    cells_plain_number(text, table->mark == ',' ? ',' : '.', plain);
    const double count = strtod(plain, NULL);
    if (it.kind == STATISTIC_NUMBER || it.kind == STATISTIC_PERCENTILE) {
        rows->points = memory_grow(rows->points, rows->count, sizeof *rows->points);
        rows->points[rows->count++] = (struct latency_point){it.number, take_duration(table), true};
        rows->are_shares = rows->are_shares && it.kind == STATISTIC_NUMBER && it.number <= 1;
    } else if (it.kind == STATISTIC_MEAN && is_duration(text)) {
        rows->summary.mean = take_duration(table);
    } else if (it.kind == STATISTIC_DEVIATION && is_duration(text)) {
        rows->summary.deviation = take_duration(table);
    } else if (it.kind == STATISTIC_COUNT && count >= 1 && count < 9e18) {
        table->reading->to->count = (uint64_t)count;
    } else if (it.kind == STATISTIC_NONE && isalpha((unsigned char)*label) == 0) {
        latencies_fail(table->reading, table->row.cells[column < table->row.count ? column : 0].at,
                       "found \"%.60s\"; expected a percentile from 0 to 100", label);
    } else {
        text_add(&rows->unused, "%s\"%.40s\"", rows->unused.length > 0 ? ", " : "", label);
    }
}

/* Between the highest percentile and the maximum, an even spread would often contradict the mean. */
static void add_summary(struct table *table, uint32_t column, struct summary_rows *rows) {
    struct latencies_reading *reading = table->reading;
    const char *at = table->header.cells[column].at;
    const double whole = rows->are_shares ? 1 : 100;
    const bool has_least = rows->points[0].share == 0, has_most = rows->points[rows->count - 1].share == whole;
    const bool has_mean = rows->summary.mean >= 0;
    const bool estimates = has_mean && has_most && rows->count > 1u + has_least;
    for (uint32_t i = 0; i < rows->count; i++) {
        struct latency_point point = rows->points[i];
        if (i > 0 && point.share == rows->points[i - 1].share) {
            latencies_fail(reading, at, "found a percentile twice; expected the percentiles of one measurement");
        }
        point.share /= whole;
        latencies_add_point(reading, at, point);
    }
    if (estimates && !latencies_has_failed(reading)) {
        struct latencies *to = reading->to;
        rows->summary.most = to->points[--to->point_count].value;
        if (has_least) {
            rows->summary.least = to->points[0].value;
            memmove(to->points, to->points + 1, --to->point_count * sizeof *to->points);
        }
        latencies_estimate_ends(reading, rows->summary);
        return;
    }
    text_add(&reading->to->notes, "No value is drawn below the lowest percentile or above the highest.\n");
    if (has_mean || rows->summary.deviation >= 0) {
        text_add(&reading->to->notes,
                 "Left out: the mean or the deviation, which need a percentile and the maximum.\n");
    }
}

/* Rows may come in any order. */
static void read_statistics(struct table *table, uint32_t column) {
    struct latencies_reading *reading = table->reading;
    struct summary_rows rows = {.are_shares = true, .summary = {.least = -1, .most = -1, .mean = -1, .deviation = -1}};
    for (const char *at = table->body; next_row(table, &at);) {
        read_statistic_row(table, column, &rows);
    }
    if (rows.count > 0 && !latencies_has_failed(reading)) {
        latencies_sort_points(rows.points, rows.count);
        add_summary(table, column, &rows);
    }
    if (rows.unused.length > 0) {
        text_add(&reading->to->notes, "Left out: %.300s.\n", rows.unused.bytes);
    }
    reading->to->format = "a table of percentiles";
    text_free(&rows.unused);
    free(rows.points);
}

/* Among the rows, "#3,12.5" may be one of them. */
static void note_comments(const struct table *table) {
    const char *first = NULL;
    uint32_t count = 0;
    for (const char *at = table->body; *at != '\0'; at += strcspn(at, "\r\n")) {
        at += strspn(at, " \t\r\n");
        if ((*at == '%' || (*at == '#' && at[1] != table->separator)) && at[1] != ' ') {
            first = count++ == 0 ? at : first;
        }
    }
    if (count > 0) {
        text_add(&table->reading->to->notes, "Left out: %u comment%s, %s line %u.\n", count, count == 1 ? "" : "s",
                 count == 1 ? "in" : "from", latencies_line_of(table->reading, first));
    }
}

void latencies_read_table(struct latencies_reading *reading) {
    struct table *table = memory_new(1, sizeof *table);
    table->reading = reading;
    if (find_header(table) && table->column == NO_COLUMN) {
        refuse_header(table);
    } else if (table->body != NULL && table->column != NO_COLUMN) {
        take_header(table);
        survey_rows(table);
        const uint32_t statistics = find_statistics(table);
        if (statistics != NO_COLUMN) {
            read_statistics(table, statistics);
        } else {
            read_rows(table);
            note_labels(table);
            note_summaries(table);
            note_few_values(table);
        }
        note_comments(table);
    }
    csv_row_free(&table->header);
    csv_row_free(&table->row);
    free(table);
}
