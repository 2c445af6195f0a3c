#include "sim/measure/metric_name.h"

#include "sim/base/text.h"

#include <assert.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

static const struct {
    const char *text;
    enum metric_word word;
} known_words[] = {
    {"read", METRIC_READ},
    {"write", METRIC_WRITE},
    {"majority", METRIC_MAJORITY},
    {"minority", METRIC_MINORITY},
    {"availability", METRIC_AVAILABILITY},
    {"nines", METRIC_NINES},
    {"outage", METRIC_OUTAGE},
    {"mttr", METRIC_MTTR},
    {"mtbf", METRIC_MTBF},
    {"throughput", METRIC_THROUGHPUT},
    {"latency", METRIC_LATENCY},
    {"delivery", METRIC_DELIVERY},
    {"lost", METRIC_LOST},
    {"stale", METRIC_STALE},
    {"staleness", METRIC_STALENESS},
    {"rpo", METRIC_RECOVERY_POINT},
    {"queue", METRIC_QUEUE},
    {"backlog", METRIC_BACKLOG},
    {"lag", METRIC_LAG},
    {"election", METRIC_ELECTION},
    {"leaderless", METRIC_LEADERLESS},
    {"time", METRIC_TIME},
    {"share", METRIC_SHARE},
    {"p50", METRIC_P50},
    {"p90", METRIC_P90},
    {"p99", METRIC_P99},
    {"p999", METRIC_P999},
    {"mean", METRIC_MEAN},
    {"max", METRIC_MAX},
    {"sum", METRIC_SUM},
    {"count", METRIC_COUNT},
    {"total", METRIC_TOTAL},
    {"longest", METRIC_LONGEST},
};

static uint64_t find_word(const char *text, size_t length) {
    for (size_t i = 0; i < countof(known_words); i++) {
        if (strncmp(known_words[i].text, text, length) == 0 && known_words[i].text[length] == '\0') {
            return known_words[i].word;
        }
    }
    return 0;
}

static double read_tail(const char *statistic) {
    if (statistic[0] != 'p' || statistic[1] < '0' || statistic[1] > '9') {
        return text_is_same(statistic, "max") ? 0 : __builtin_nan("");
    }
    double tail = 1, unit = 1;
    for (const char *digit = statistic + 1; *digit >= '0' && *digit <= '9'; digit++) {
        unit /= 10;
        tail -= (*digit - '0') * unit;
    }
    return tail;
}

struct metric_name metric_name_of(const char *name) {
    const char *slash = strrchr(name, '/'), *dot = strrchr(name, '.');
    struct metric_name parsed = {.whole = name,
                                 .own = slash != nullptr ? slash + 1 : name,
                                 .owner_length = slash != nullptr ? (int)(slash - name) : 0,
                                 .stem_length = dot != nullptr ? (int)(dot - name) : 0,
                                 .tail = dot != nullptr ? read_tail(dot + 1) : __builtin_nan("")};
    for (const char *at = name, *before = name; *at != '\0';) {
        const size_t length = strcspn(at, "./");
        const uint64_t word = find_word(at, length);
        parsed.words |= word;
        parsed.is_one_word = at == parsed.own;
        if (at >= parsed.own) {
            parsed.first = parsed.is_one_word ? word : parsed.first;
            parsed.head_length = (int)((parsed.is_one_word ? at : before) - name);
            parsed.before_last = parsed.last;
            parsed.last = word;
        }
        before = at;
        at += length + (at[length] != '\0');
    }
    return parsed;
}

bool metric_has_word(const char *name, uint64_t words) {
    return (metric_name_of(name).words & words) != 0;
}

bool metric_ends_with(const char *name, uint64_t before, uint64_t last) {
    const struct metric_name parsed = metric_name_of(name);
    return (parsed.before_last & before) != 0 && (parsed.last & last) != 0;
}

bool metric_is_availability_of_kind(const char *name) {
    const struct metric_name parsed = metric_name_of(name);
    return parsed.last == METRIC_AVAILABILITY && !parsed.is_one_word;
}

bool metric_is_latency_of_kind(const char *name) {
    const struct metric_name parsed = metric_name_of(name);
    return parsed.before_last == METRIC_LATENCY && name + parsed.head_length > parsed.own;
}

bool metric_is_longest_election(const char *name, uint64_t by) {
    return metric_has_word(name, METRIC_ELECTION) && metric_ends_with(name, by, METRIC_MAX);
}

bool metric_is(const char *name, const char *own) {
    return text_is_same(metric_name_of(name).own, own);
}

bool metric_has_owner(const char *name) {
    return metric_name_of(name).own != name;
}

bool metric_is_owned_by(const char *name, const char *owner) {
    const size_t length = (size_t)metric_name_of(name).owner_length;
    return strncmp(name, owner, length) == 0 && owner[length] == '\0';
}

struct metric_sibling metric_sibling(const char *name, const char *own) {
    struct metric_sibling sibling;
    snprintf(sibling.name, sizeof sibling.name, "%.*s%s", (int)(metric_name_of(name).own - name), name, own);
    return sibling;
}

struct metric_sibling metric_with_statistic(const char *name, const char *statistic) {
    const int length = metric_name_of(name).stem_length;
    assert(length > 0);
    struct metric_sibling sibling;
    snprintf(sibling.name, sizeof sibling.name, "%.*s.%s", length, name, statistic);
    return sibling;
}

struct metric_sibling metric_with_quantity(const char *name, const char *quantity) {
    struct metric_sibling sibling;
    snprintf(sibling.name, sizeof sibling.name, "%.*s%s", metric_name_of(name).head_length, name, quantity);
    return sibling;
}

struct metric_sibling metric_of_owner(const char *owner, const char *own) {
    struct metric_sibling sibling;
    snprintf(sibling.name, sizeof sibling.name, "%s/%s", owner, own);
    return sibling;
}
