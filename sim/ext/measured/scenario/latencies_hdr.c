/* HdrHistogram's interval logs (github.com/HdrHistogram: HistogramLogWriter, and the encoding V2 of
 * AbstractHistogram): lines with a histogram that is compressed with zlib and written in base64. All intervals count.
 */
#include "sim/base/base64.h"
#include "sim/base/memory.h"
#include "sim/ext/measured/scenario/formats.h"
#include "sim/format/csv.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

enum { COOKIE_COMPRESSED = 0x1c849304, COOKIE_V2 = 0x1c849303, COOKIE_MASK = ~0xf0, HEADER_BYTES = 40 };
enum { MOST_BYTES = 64 << 20, MOST_COUNTS = 1 << 24 };

struct histogram {
    uint64_t *counts;
    uint32_t count, capacity;
    uint32_t half, half_bits, unit_bits; /* layout: half of the sub-buckets */
    bool has_layout;
};

static int64_t read_number(const unsigned char *at, uint32_t bytes) {
    uint64_t number = 0;
    for (uint32_t i = 0; i < bytes; i++) {
        number = number << 8 | at[i];
    }
    return (int64_t)number;
}

/* A signed number in groups of 7 bits, with its sign in the lowest bit; the ninth byte has 8 bits. */
static bool read_zigzag(const unsigned char **at, const unsigned char *end, int64_t *number) {
    uint64_t value = 0;
    for (uint32_t i = 0; i < 9 && *at < end; i++) {
        uint64_t byte = *(*at)++;
        value |= (i < 8 ? byte & 0x7f : byte) << 7 * i;
        if (i == 8 || (byte & 0x80) == 0) {
            *number = (int64_t)(value >> 1) ^ -(int64_t)(value & 1);
            return true;
        }
    }
    return false;
}

static bool take_layout(struct histogram *histogram, int64_t digits, int64_t lowest) {
    uint32_t wanted = 2, bits = 0, unit_bits = 0;
    if (digits < 0 || digits > 5 || lowest < 1) {
        return false;
    }
    for (int64_t i = 0; i < digits; i++) {
        wanted *= 10;
    }
    while (1u << bits < wanted) {
        bits++;
    }
    while (unit_bits < 40 && lowest >> (unit_bits + 1) > 0) {
        unit_bits++;
    }
    if (histogram->has_layout && (histogram->half_bits != bits - 1 || histogram->unit_bits != unit_bits)) {
        return false;
    }
    histogram->half_bits = bits - 1;
    histogram->half = 1u << (bits - 1);
    histogram->unit_bits = unit_bits;
    histogram->has_layout = true;
    return true;
}

static bool add_counts(struct histogram *histogram, const unsigned char *at, const unsigned char *end) {
    uint64_t index = 0;
    int64_t number;
    while (at < end) {
        if (!read_zigzag(&at, end, &number)) {
            return false;
        }
        if (number <= 0) { /* that many zeros */
            index += number == 0 ? 1 : (uint64_t)-number;
            continue;
        }
        if (index >= MOST_COUNTS) {
            return false;
        }
        while (histogram->capacity <= index) {
            uint32_t more = histogram->capacity == 0 ? 4096 : 2 * histogram->capacity;
            histogram->counts = memory_resize(histogram->counts, more, sizeof *histogram->counts);
            memset(histogram->counts + histogram->capacity, 0,
                   (more - histogram->capacity) * sizeof *histogram->counts);
            histogram->capacity = more;
        }
        histogram->counts[index++] += (uint64_t)number;
        histogram->count = index > histogram->count ? (uint32_t)index : histogram->count;
    }
    return true;
}

static bool add_histogram(struct histogram *histogram, const char *text) {
    unsigned char *packed = memory_new(strlen(text) + 1, 1), *bytes = NULL;
    size_t length;
    uLongf room = 0;
    bool is_good = base64_decode(text, strcspn(text, "="), "+/", packed, &length) && length > 8 &&
                   ((int32_t)read_number(packed, 4) & COOKIE_MASK) == COOKIE_COMPRESSED;
    for (room = 1 << 16; is_good && room <= MOST_BYTES; room *= 4) {
        uLongf size = room;
        bytes = memory_resize(bytes, room, 1);
        int code = uncompress(bytes, &size, packed + 8, (uLong)(length - 8));
        if (code != Z_BUF_ERROR) {
            is_good = code == Z_OK && size >= HEADER_BYTES;
            room = size;
            break;
        }
    }
    is_good = is_good && room <= MOST_BYTES && ((int32_t)read_number(bytes, 4) & COOKIE_MASK) == COOKIE_V2;
    int64_t payload = is_good ? read_number(bytes + 4, 4) : 0;
    is_good = is_good && payload <= (int64_t)(room - HEADER_BYTES) &&
              take_layout(histogram, read_number(bytes + 12, 4), read_number(bytes + 16, 8)) &&
              add_counts(histogram, bytes + HEADER_BYTES, bytes + HEADER_BYTES + payload);
    free(packed);
    free(bytes);
    return is_good;
}

/* The lowest value that counts at this index, and the width of the range. */
static double value_at(const struct histogram *histogram, uint32_t index, double *width) {
    uint32_t bucket = index >> histogram->half_bits, within = index & (histogram->half - 1);
    within += bucket > 0 ? histogram->half : 0;
    bucket -= bucket > 0;
    *width = (double)(UINT64_C(1) << (bucket + histogram->unit_bits));
    return (double)within * *width;
}

static void take_histogram(struct latencies_reading *reading, const struct histogram *histogram) {
    double unit = latencies_unit_or(reading, 0), width;
    if (unit == 0) {
        text_add(&reading->to->notes,
                 "The file does not state its unit, so nanoseconds are assumed; \"unit\" sets another.\n");
        unit = 1;
    }
    uint64_t total = 0, below = 0;
    for (uint32_t i = 0; i < histogram->count; i++) {
        total += histogram->counts[i];
    }
    for (uint32_t i = 0; i < histogram->count; i++) {
        if (histogram->counts[i] == 0) {
            continue;
        }
        if ((i >> histogram->half_bits) + histogram->half_bits + histogram->unit_bits > 60) {
            latencies_fail(reading, NULL, "a histogram has values beyond 2^60; expected durations");
            return;
        }
        double low = value_at(histogram, i, &width);
        latencies_add_point(reading, NULL, (struct latency_point){(double)below / (double)total, low * unit, true});
        below += histogram->counts[i];
        latencies_add_point(reading, NULL,
                            (struct latency_point){(double)below / (double)total, (low + width - 1) * unit, true});
    }
    reading->to->count = total;
}

bool latencies_read_hdr_log(struct latencies_reading *reading) {
    struct histogram histogram = {0};
    char *text = reading->text;
    if (strstr(text, ",HISTFAAAA") == NULL) { /* how every compressed histogram of version 2 begins */
        return false;
    }
    for (char *line = csv_next_line(&text); line != NULL; line = csv_next_line(&text)) {
        const char *coded = strstr(line, ",HISTFAAAA");
        if (coded != NULL && !add_histogram(&histogram, coded + 1)) {
            latencies_fail(reading, coded + 1,
                           "the histogram is damaged, or its precision differs from that of earlier ones");
            break;
        }
    }
    if (!latencies_has_failed(reading)) {
        take_histogram(reading, &histogram);
    }
    reading->to->format = "a log of HdrHistogram";
    free(histogram.counts);
    return true;
}
