#include "viz/ext/workbench/question.h"

#include "sim/report/goals.h"
#include "sim/report/metric_words.h"
#include "sim/scenario/figure.h"

#include <ctype.h>
#include <string.h>

/* As bits 1 << unit. */
static uint32_t units_of(const char *question) {
    static const struct {
        const char *words;
        uint32_t units;
    } cues[] = {{"how long", 1 << UNIT_SECONDS},
                {"how soon", 1 << UNIT_SECONDS},
                {"how quickly", 1 << UNIT_SECONDS},
                {"how slow", 1 << UNIT_SECONDS},
                {"how much time", 1 << UNIT_SECONDS},
                {"when is ", 1 << UNIT_SECONDS},
                {"how fast", 1 << UNIT_SECONDS | 1 << UNIT_RATE},
                {"what share", 1 << UNIT_SHARE},
                {"how often", 1 << UNIT_SHARE | 1 << UNIT_COUNT},
                {"how many", 1 << UNIT_SHARE | 1 << UNIT_COUNT | 1 << UNIT_RATE | 1 << UNIT_BYTES}};
    struct phrase lower = phrase_of("%s", question != NULL ? question : "");
    for (char *at = lower.text; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    const char *first = NULL;
    uint32_t units = UINT32_MAX;
    for (size_t i = 0; i < sizeof cues / sizeof cues[0]; i++) {
        const char *at = strstr(lower.text, cues[i].words);
        if (at != NULL && (first == NULL || at < first)) {
            first = at;
            units = cues[i].units;
        }
    }
    return units;
}

static bool take(const struct run *run, const struct expectation *about, struct asked_number *number) {
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, about, &own, &interval);
    if (window == NULL || !measures_value(run->measures, about->subject, window, &number->value) ||
        (units_of(run->scenario->question) >> metric_unit(about->subject) & 1) == 0) {
        return false;
    }
    number->figure = phrase_of("%s", "");
    number->metric = phrase_of("%s", about->subject);
    number->label =
        phrase_of("%s%s", metric_label_words(about->subject).text, goal_window_words(run->scenario, about).text);
    return true;
}

bool question_asks_for(const struct run *run, const char *earlier, struct asked_number *number) {
    struct figure figure;
    const char *answer = run->scenario->answer;
    for (const char *at = figure_find(answer != NULL && *answer != '\0' ? answer : earlier); at != NULL;
         at = figure_find(at + figure.length)) {
        if (figure_read(at, &figure) &&
            take(run,
                 &(struct expectation){.kind = EXPECT_METRIC,
                                       .subject = metric_released_name(figure.metric, world_state(run->world)),
                                       .window = figure.window[0] != '\0' ? figure.window : NULL,
                                       .from = figure.from,
                                       .until = figure.until},
                 number)) {
            number->figure = phrase_of("%.*s", (int)figure.length, at);
            return true;
        }
    }
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        if (run->scenario->expectations[i].kind == EXPECT_METRIC &&
            take(run, &run->scenario->expectations[i], number)) {
            return true;
        }
    }
    return false;
}
