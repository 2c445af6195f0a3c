#include "sim/report/metric_words.h"

#include "sim/machine/operation.h"
#include "sim/measure/additions.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

struct parsed {
    const char *own;                    /* the name without its prefix */
    const struct metric *row;           /* NULL: a model's metric */
    const struct metric_words *wording; /* NULL: none */
    bool is_of_requests;
    struct phrase subject; /* "reads of shop"; for other metrics: " of shop", or "" */
};

static struct parsed parse(const char *name) {
    const char *slash = strchr(name, '/');
    const int prefix = slash != NULL ? (int)(slash - name) : 0;
    const bool is_table = memchr(name, '.', (size_t)prefix) != NULL;
    const bool is_effect =
        slash != NULL && strncmp(slash + 1, "effect.", strlen("effect.")) == 0; /* also of a provider */
    uint32_t kind = 0;
    struct parsed parsed = {.own = slash != NULL ? slash + 1 : name};
    const struct metric *general = metric_find(parsed.own, &kind), *of_design = metric_find_prefixed(parsed.own);
    parsed.row = general != NULL && (!is_table || of_design == NULL) ? general : of_design;
    parsed.is_of_requests =
        metric_is_in(operation_metrics, parsed.row) || metric_owner_of(parsed.row) == METRIC_OF_ENDPOINT;
    parsed.subject = phrase_of("%s%.*s", prefix == 0 ? "" : is_table || is_effect ? " in " : " of ", prefix, name);
    if (parsed.is_of_requests && parsed.row == general) {
        const struct operation_description *it = &operation_kinds[kind];
        parsed.subject = phrase_of("%s%s",
                                   kind == OP_HANDLE                  ? "messages"
                                   : strcmp(it->plural, "homes") == 0 ? "home pages"
                                   : it->title != NULL                ? it->title
                                                                      : it->plural,
                                   parsed.subject.text);
    } else if (parsed.is_of_requests) {
        parsed.subject = phrase_of("%.*s requests%s", (int)strcspn(parsed.own, "."), parsed.own, parsed.subject.text);
    }
    if (parsed.row != NULL) {
        parsed.wording = parsed.row->words;
    }
    return parsed;
}

const char *metric_of_requests(const char *name) {
    const struct parsed parsed = parse(name);
    return parsed.is_of_requests ? parsed.row->name : "";
}

/* The name begins with the model and ends with a statistic: "cache.stampede.max" becomes "largest stampede". */
static struct phrase label_of_model(const char *name) {
    static const char *const statistics[][2] = {
        {".max", "largest "}, {".min", "smallest "}, {".count", "number of "}, {".mean", "mean "},
        {".sum", "total "},   {".p50", "median "},   {".p99", "p99 of "},      {".variation", "spread of "}};
    const char *dot = strchr(name, '.');
    static const char unclear[] = "feed.last.time";
    const struct phrase plain = strncmp(name, unclear, strlen(unclear)) == 0
                                    ? phrase_of("time to the last follower%s", name + strlen(unclear))
                                    : phrase_of("%s", dot != NULL ? dot + 1 : name);
    const char *own = plain.text;
    struct phrase label = plain;
    for (size_t i = 0; i < sizeof statistics / sizeof statistics[0]; i++) {
        if (phrase_ends_with(own, statistics[i][0])) {
            bool is_time = metric_unit(name) == UNIT_SECONDS && i == 0;
            label = phrase_of("%s%.*s", is_time ? "longest " : statistics[i][1],
                              (int)(strlen(own) - strlen(statistics[i][0])), own);
        }
    }
    for (char *at = label.text; (at = strpbrk(at, "._")) != NULL;) {
        *at = ' ';
    }
    return label;
}

struct phrase metric_label_words(const char *name) {
    const struct parsed it = parse(name);
    if (it.row == NULL) {
        return phrase_of("%s%s", label_of_model(it.own).text, it.subject.text);
    }
    const char *label = it.wording != NULL && it.wording->label != NULL ? it.wording->label : it.row->label;
    if (it.is_of_requests) {
        return it.wording != NULL ? phrase_fill(label, "", false, it.subject.text)
                                  : phrase_of("%s of %s", label, it.subject.text);
    }
    if (metric_takes_offset(it.row)) {
        return phrase_of("%s%s %s after a write", label, it.subject.text, it.own + strlen(it.row->name));
    }
    if (metric_owner_of(it.row) == METRIC_OF_POOL) {
        return phrase_of("%s%s to %.*s", label, it.subject.text, (int)strcspn(it.own, "."), it.own);
    }
    return phrase_of("%s%s", label, it.subject.text);
}

struct phrase metric_meaning_words(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0, metric, statistic; i < scenario->system_count; i++) {
        const struct model *model = scenario->systems[i].model;
        if (metric_find_own(parse(name).own, model, &metric, &statistic) && model->metrics[metric].meaning != NULL) {
            const char *meaning = model->metrics[metric].meaning;
            return phrase_of("This measures %c%s%s",
                             isupper((unsigned char)meaning[meaning[0] != '\0']) ? meaning[0]
                                                                                 : tolower((unsigned char)meaning[0]),
                             meaning + (meaning[0] != '\0'), phrase_ends_with(meaning, ".") ? "" : ".");
        }
    }
    return phrase_of("%s", "");
}

struct phrase metric_value_words(const char *name, double value) {
    return phrase_value(metric_unit(name), value);
}

/* "99% of the pages take at most 0.3 s" becomes "1% of the pages take over 970 ms". Gives "" for other forms. */
static struct phrase in_own_words(const struct expectation *goal, const char *shown) {
    static const char *const shares[][2] = {{"99% of ", "1% of "}, {"half of ", "half of "}};
    const char *bound = goal->has_high ? "at most " : "at least ", *text = goal->goal;
    const char *at = text != NULL && goal->has_high != goal->has_low ? strstr(text, bound) : NULL;
    const enum unit unit = metric_unit(goal->subject);
    if (at == NULL || !isdigit((unsigned char)at[strlen(bound)]) || unit == UNIT_SHARE || unit == UNIT_RATE) {
        return phrase_of("%s", "");
    }
    const char *rest = at + strlen(bound) + strcspn(at + strlen(bound), " ");
    rest += unit != UNIT_COUNT && *rest == ' ' ? 1 + strcspn(rest + 1, " ,:") : 0;
    for (size_t i = 0; i < sizeof shares / sizeof shares[0]; i++) {
        if (strncmp(text, shares[i][0], strlen(shares[i][0])) == 0) {
            text += strlen(shares[i][0]);
            return phrase_of("%s%.*sover %s%s", shares[i][1], (int)(at - text), text, shown, rest);
        }
    }
    return isdigit((unsigned char)text[0])
               ? phrase_of("%s", "")
               : phrase_of("%.*s%s%s%s", (int)(at - text), text, goal->has_low ? "only " : "", shown, rest);
}

struct phrase metric_result_words(const struct expectation *goal, double value, const char *shown) {
    const char *name = goal->subject;
    const struct parsed it = parse(name);
    const struct phrase own = in_own_words(goal, shown);
    if (own.text[0] != '\0' && value != 1) {
        return own;
    }
    if (it.wording == NULL) {
        return phrase_of("%s: %s", metric_label_words(name).text, shown);
    }
    if (it.is_of_requests && strcmp(it.row->name, "availability") == 0 && value < 1) {
        return phrase_of("%s of the %s fail", value > 0 ? phrase_share(1 - value).text : "all", it.subject.text);
    }
    return phrase_fill(it.wording->result != NULL ? it.wording->result : it.wording->goal, shown, value == 1,
                       it.subject.text);
}

struct phrase metric_bound_words(const struct expectation *goal) {
    const enum unit unit = goal->kind == EXPECT_METRIC ? metric_unit(goal->subject) : UNIT_COUNT;
    const struct phrase low = phrase_value(unit, goal->low), high = phrase_value(unit, goal->high);
    if (goal->has_equal) {
        return phrase_value(unit, goal->equal);
    }
    if (goal->has_low && goal->has_high) {
        return phrase_of("%s to %s", low.text, high.text);
    }
    if (goal->has_low) {
        return unit == UNIT_SHARE && goal->low == 1 ? low : phrase_of("at least %s", low.text);
    }
    return goal->high == 0 ? high : phrase_of("at most %s", high.text);
}

struct phrase metric_goal_words(const struct expectation *goal) {
    const struct parsed it = parse(goal->subject);
    const struct phrase bound = metric_bound_words(goal);
    if (it.wording == NULL) {
        return phrase_of("%s: %s", metric_label_words(goal->subject).text, bound.text);
    }
    const char *pattern = it.wording->goal, *value = bound.text;
    if (strncmp(pattern, "{} ", 3) == 0 && (strcmp(value, "0") == 0 || strcmp(value, "0%") == 0)) {
        value = strncmp(pattern, "{} of", 5) == 0 ? "none" : "no";
    }
    bool is_one = (goal->has_equal ? goal->equal : goal->has_high ? goal->high : goal->low) == 1;
    return phrase_fill(pattern, value, is_one, it.subject.text);
}

const char *metric_value_form(const char *metric) {
    static const char *const forms[] = {[UNIT_COUNT] = "a number",
                                        [UNIT_SECONDS] = "a duration such as 2s",
                                        [UNIT_SHARE] = "a share such as 95%",
                                        [UNIT_RATE] = "a rate such as 500/s",
                                        [UNIT_BYTES] = "a size such as 4KiB"};
    return forms[metric_unit(metric)];
}

struct phrase bounds_words(enum unit unit, const struct bounds *bounds) {
    char low[32], high[32];
    if (bounds->low.value == bounds->high.value) {
        return (struct phrase){""};
    }
    units_print(low, sizeof low, unit, bounds->low.value);
    if (isinf(bounds->high.value)) {
        return phrase_of("at least %s", low);
    }
    units_print(high, sizeof high, unit, bounds->high.value);
    return text_is_same(low, high) ? (struct phrase){""} : phrase_of("%s to %s", low, high);
}

bool metric_print_bounded(char *text, size_t size, const struct run *run, const char *metric,
                          const struct window *window) {
    const struct measurement figure = measurement_of_metric(run, metric, window);
    const struct phrase ends = bounds_words(metric_unit(metric), &figure.bounds);
    if (figure.is_known && figure.bounds.high.reason.code == REASON_FAILURES_ARE_SLOWER) {
        snprintf(text, size, "%s fail", phrase_share(figure.bounds.high.reason.figures[0]).text);
    } else if (figure.is_known && ends.text[0] != '\0') {
        snprintf(text, size, "%.*s", (int)size - 1, ends.text);
    } else {
        metric_print(text, size, metric, figure.is_known ? figure.value : (double)NAN);
    }
    return figure.is_known;
}
