#include "sim/report/answer.h"

#include "sim/judge/result.h"
#include "sim/measure/metric.h"
#include "sim/scenario/figure.h"
#include "sim/scenario/results.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* In a sentence, "2,045 queries" reads better than "2.05 k queries". */
static void add_thousands(double value, struct text *out) {
    char digits[32];
    size_t length = (size_t)snprintf(digits, sizeof digits, "%.0f", value);
    for (size_t i = 0; i < length; i++) {
        text_add(out, "%s%c", i > 0 && (length - i) % 3 == 0 ? "," : "", digits[i]);
    }
}

static void add_figure(const struct run *run, const struct figure *figure, struct text *out) {
    struct arena names;
    arena_init(&names, "the name of a figure", 1 << 16);
    const char *metric = metric_released_name(figure->metric, &names);
    const struct expectation about = {
        .window = figure->window[0] != '\0' ? figure->window : NULL, .from = figure->from, .until = figure->until};
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, &about, &own, &interval);
    enum unit unit = metric_unit(metric);
    double value;
    char text[64];
    if (window == NULL || !measures_value(run->measures, metric, window, &value) || isnan(value)) {
        text_add(out, "?");
    } else if ((unit == UNIT_COUNT || unit == UNIT_RATE) && value >= 999.5 && value < 1e6) {
        add_thousands(value, out);
        text_add(out, "%s", unit == UNIT_RATE ? "/s" : "");
    } else {
        text_add(out, "%s", units_print(text, sizeof text, unit, figure->is_rest ? 1 - value : value));
    }
    arena_free_all(&names);
}

const char *answer_of_run(const struct run *run, struct text *out) {
    const char *rest = run->scenario->answer;
    struct figure figure;
    if (rest == NULL) {
        return NULL;
    }
    for (const char *at = figure_find(rest); at != NULL && figure_read(at, &figure); at = figure_find(rest)) {
        text_add(out, "%.*s", (int)(at - rest), rest);
        add_figure(run, &figure, out);
        rest = at + figure.length;
    }
    text_add(out, "%s", rest);
    return out->bytes;
}

const char *answer_beside_violation(const struct run *run, struct text *out) {
    const char *answer = run->scenario->answer;
    const bool is_of_hunt = answer_is_of_hunt(answer);
    const char *account = is_of_hunt ? strstr(answer, ": ") : NULL;
    if (account == NULL || run_first_failure(run) == NULL) {
        return answer_of_run(run, out);
    }
    text_add(out, "%.*s.%s", (int)(account - answer), answer, account + strcspn(account, "\n"));
    return out->bytes;
}
