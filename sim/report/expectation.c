#include "sim/report/expectation.h"

#include "sim/measure/metric.h"
#include "sim/report/metric_words.h"
#include "sim/report/reasons.h"
#include "sim/run/words/phrase.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBER_BYTES = 64 };

const char expectation_effect_hint[] = "if a bound only describes the unchanged scenario, give it \"effect\": true; a "
                                       "change may then remove that effect";

static enum unit unit_of(const struct expectation *expectation) {
    return expectation->kind == EXPECT_METRIC ? metric_unit(expectation->subject) : UNIT_COUNT;
}

static void print_whole(char *text, size_t size, enum unit unit, double value) {
    if (unit == UNIT_SECONDS) {
        units_write_duration(text, size, (int64_t)(value * 1e9 + (value < 0 ? -0.5 : 0.5)));
    } else {
        snprintf(text, size, unit == UNIT_SHARE ? "%.12g%%" : "%.15g", unit == UNIT_SHARE ? 100 * value : value);
    }
}

/* Writes three digits, or all of them if the scenario gave more. */
static void add_bound(const struct expectation *expectation, const char *word, double bound, struct text *out) {
    enum unit unit = unit_of(expectation);
    char digits[NUMBER_BYTES], text[NUMBER_BYTES];
    snprintf(digits, sizeof digits, "%.3g", bound);
    if (strtod(digits, NULL) == bound) {
        units_print(text, sizeof text, unit, bound);
    } else {
        print_whole(text, sizeof text, unit, bound);
    }
    text_add(out, " %s %s", word, text);
}

/* True if three digits would hide that the value is not within a bound. */
static bool is_close(const struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    double bounds[] = {expectation->low, expectation->high, expectation->equal};
    bool has[] = {expectation->has_low, expectation->has_high, expectation->has_equal}, is_close = false;
    char value[NUMBER_BYTES], bound[NUMBER_BYTES];
    units_print(value, sizeof value, unit_of(expectation), judged->value);
    for (int i = 0; i < 3; i++) {
        units_print(bound, sizeof bound, unit_of(expectation), bounds[i]);
        is_close = is_close || (has[i] && judged->value != bounds[i] && strcmp(value, bound) == 0);
    }
    return is_close;
}

static void add_window(const struct expectation *expectation, bool is_judged, struct text *out) {
    if (expectation->is_after_loss) {
        text_add(out, " after the loss");
    } else if (expectation->window != NULL && strcmp(expectation->window, "all") != 0) {
        text_add(out, is_judged ? " during \"%s\"" : " in %s", expectation->window);
    } else if (expectation->window == NULL && expectation->until != 0) {
        char from[NUMBER_BYTES], until[NUMBER_BYTES];
        text_add(out, " from %s to %s", units_print_duration(from, sizeof from, (double)expectation->from / 1e9),
                 units_print_duration(until, sizeof until, (double)expectation->until / 1e9));
    }
}

static const char *verb_of(const struct expectation *expectation) {
    if (expectation->kind == EXPECT_METRIC || expectation->kind == EXPECT_SOMETIMES ||
        expectation->kind == EXPECT_LINES) {
        return "";
    }
    if (expectation->kind == EXPECT_FAULT) {
        return " touches";
    }
    if (expectation->kind == EXPECT_PACELC) {
        return " is the label";
    }
    return expectation->is_violated ? " is violated" : " holds";
}

/* These words stand beside a verdict. So they give no second verdict, and state no wish as a fact. */
static const char *judged_verb_of(const struct run_expectation *judged) {
    const struct expectation *expectation = judged->expectation;
    const bool is_met = judged->verdict == VERDICT_HOLDS && !judged->is_gone;
    if (expectation->kind == EXPECT_FAULT) {
        return is_met ? " affects" : " should affect";
    }
    if (expectation->kind == EXPECT_PACELC) {
        return is_met ? " is the PACELC label" : " should be the PACELC label";
    }
    if (!expectation->is_violated) {
        return "";
    }
    if (judged->verdict == VERDICT_VIOLATED) {
        return " should break, but does not";
    }
    return is_met ? " should break, and does" : " should break";
}

static void add_scope(const struct expectation *expectation, struct text *out) {
    if (expectation->is_for_each) {
        text_add(out, " from each region");
    } else if (expectation->clients != NULL) {
        text_add(out, " from %s", expectation->clients);
    }
    if (expectation->keys != NULL) {
        text_add(out, expectation->scope.keys == SCOPE_KEYS_OF_HOME ? " for keys of %s" : " for %s keys",
                 expectation->keys);
    }
}

static void add_survival(const struct expectation *expectation, struct text *out) {
    char limit[NUMBER_BYTES];
    text_add(out, "survive a %s, RTO %s", expectation->subject,
             units_print_duration(limit, sizeof limit, (double)expectation->rto / 1e9));
    if (expectation->rpo != SIM_NEVER) {
        text_add(out, ", RPO %s", units_print_duration(limit, sizeof limit, (double)expectation->rpo / 1e9));
    }
}

/* `judged` is NULL for the words that name an expectation in stored files. */
static void add_words(const struct expectation *expectation, const struct run_expectation *judged, struct text *out) {
    const bool tells_fault = judged != NULL && expectation->kind == EXPECT_FAULT;
    if (expectation->kind == EXPECT_SURVIVE) {
        add_survival(expectation, out);
        return;
    }
    if (expectation->kind == EXPECT_LOAD) {
        text_add(out, "load %s", expectation->subject);
        return;
    }
    if (expectation->kind == EXPECT_STAY) {
        text_add(out, "keys%s%s stay in %s", expectation->keys != NULL ? " of " : "",
                 expectation->keys != NULL ? expectation->keys : "", expectation->subject);
        return;
    }
    text_add(out,
             tells_fault                             ? "fault \"%s\""
             : expectation->kind == EXPECT_SOMETIMES ? "sometimes %s"
                                                     : "%s",
             expectation->subject);
    if (expectation->about != NULL) {
        text_add(out, " %s", expectation->about_text);
    }
    text_add(out, "%s", judged != NULL ? judged_verb_of(judged) : verb_of(expectation));
    if (expectation->kind == EXPECT_METRIC) {
        add_scope(expectation, out);
        add_window(expectation, judged != NULL, out);
    }
    if (expectation->has_low) {
        add_bound(expectation, "at least", expectation->low, out);
    }
    if (expectation->has_high) {
        add_bound(expectation, expectation->has_low ? "and at most" : "at most", expectation->high, out);
    }
    if (expectation->has_equal) {
        add_bound(expectation, "exactly", expectation->equal, out);
    }
    if (tells_fault && (expectation->has_low || expectation->has_high || expectation->has_equal)) {
        const double last = expectation->has_equal  ? expectation->equal
                            : expectation->has_high ? expectation->high
                                                    : expectation->low;
        text_add(out, last == 1 ? " message, write or node" : " messages, writes or nodes");
    }
}

void expectation_words(const struct expectation *expectation, struct text *out) {
    add_words(expectation, NULL, out);
}

void expectation_name(const struct expectation *expectation, struct text *out) {
    struct text words = {0};
    expectation_words(expectation, &words);
    for (size_t i = 0; i < words.length; i++) {
        text_add(out, "%s%c", words.bytes[i] == '%' ? " " : "", words.bytes[i]);
    }
    text_free(&words);
}

void expectation_result(const struct run_expectation *judged, struct text *out) {
    char value[NUMBER_BYTES];
    if (!judged->has_value) {
        text_add(out, "%s", reason_words(&judged->reason).text);
        return;
    }
    if (is_close(judged)) {
        print_whole(value, sizeof value, unit_of(judged->expectation), judged->value);
    } else {
        units_print(value, sizeof value, unit_of(judged->expectation), judged->value);
    }
    bool is_per_million = judged->value > 0 && metric_is_per_million(judged->expectation->subject);
    const struct phrase ends = bounds_words(unit_of(judged->expectation), &judged->bounds);
    text_add(out, "%s%s", ends.text[0] != '\0' ? ends.text : value, is_per_million ? " per million" : "");
    if (judged->verdict != VERDICT_HOLDS && judged->reason.code != REASON_NONE && !judged->expectation->is_effect) {
        text_add(out, "; %s", reason_words(&judged->reason).text);
    }
}

void expectation_outcome(const struct run_expectation *judged, struct text *out) {
    add_words(judged->expectation, judged, out);
    if (judged->has_value || judged->reason.code != REASON_NONE) {
        text_add(out, ": ");
        expectation_result(judged, out);
    }
    if (judged->clients != NULL) {
        text_add(out, " (from %s)", judged->clients);
    }
    if (judged->is_gone) {
        text_add(out, "; the changed scenario no longer shows this");
    }
}
