#include "sim/judge/cut_off_doubt.h"

#include "sim/measure/metric.h"
#include "sim/run/words/phrase.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

enum { NUMBER_BYTES = 32 };

static struct phrase hanging_words(const struct cut_off *cut_off) {
    if (cut_off->hanging == 0) {
        return phrase_of("%s at the end of the run", cut_off->reason);
    }
    return phrase_fill("{} {request hangs|requests hang} at the end of the run, for up to {*}",
                       phrase_count((double)cut_off->hanging).text, cut_off->hanging == 1,
                       phrase_seconds(cut_off->longest_s).text);
}

static void doubt_duration(const struct cut_off *cut_off, struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (cut_off->reason == NULL || !goal->has_high || cut_off->worst <= goal->high) {
        return;
    }
    const bool is_broken = cut_off->best > goal->high;
    const bool was_violated = judged->verdict == VERDICT_VIOLATED;
    if (was_violated && (!is_broken || cut_off->best < judged->value)) {
        return;
    }
    judged->verdict = is_broken ? VERDICT_VIOLATED : VERDICT_INCONCLUSIVE;
    judged->has_value = true;
    judged->value = cut_off->best;
    snprintf(judged->detail, sizeof judged->detail, "a lower bound: %.150s%s", hanging_words(cut_off).text,
             is_broken ? "" : "; give the run a longer \"duration\"");
}

/* Whether so many more samples, all of them long, could move this statistic of the others without limit. */
static bool can_move(const char *statistic, double unended, double ended) {
    if (text_is_same(statistic, "p50")) {
        return unended >= ended;
    }
    if (text_is_same(statistic, "p99")) {
        return 99 * unended >= ended;
    }
    return text_has_word("sum mean max", statistic);
}

/* A model reports one of its own times only when that has ended. So only the clients can show that some have not. */
static struct cut_off cut_off_of_model(const struct run *run, const struct window *window,
                                       const struct run_expectation *judged) {
    const char *name = judged->expectation->subject, *slash = strrchr(name, '/'), *dot = strrchr(name, '.');
    double ended;
    if (!judged->has_value || strstr(name, ".time.") == NULL || metric_is_known(slash != NULL ? slash + 1 : name) ||
        !measures_value(run->measures, phrase_of("%.*s.count", (int)(dot - name), name).text, window, &ended)) {
        return (struct cut_off){0};
    }
    struct cut_off cut_off = measures_cut_off(run->measures, "nines", window);
    if (!cut_off.is_hidden) {
        cut_off = measures_cut_off(run->measures, "outage.longest", window);
    }
    cut_off.best = cut_off.worst = judged->value;
    if (can_move(dot + 1, fmax((double)cut_off.hanging, 1), ended)) {
        cut_off.worst = INFINITY;
    }
    return cut_off;
}

#define MUCH_BLOCKING 0.05 /* a share of the time of clients; less can be the wait for a few slow replies */

static bool is_too_low(const struct expectation *goal, double share) {
    if (share >= 1) {
        return false;
    }
    const double value = phrase_ends_with(goal->subject, "nines") ? measures_nines(1 - share) : share;
    return value < (goal->has_low ? goal->low : goal->equal);
}

static void doubt_availability(const struct cut_off *cut_off, struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (judged->verdict != VERDICT_HOLDS || (!goal->has_low && !goal->has_equal)) {
        return;
    }
    if (cut_off->reason != NULL && is_too_low(goal, cut_off->worst)) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail,
                 "in doubt: %.100s. If they fail, %.20s succeed; give the run a longer \"duration\", or the clients a "
                 "shorter \"deadline\"",
                 hanging_words(cut_off).text, phrase_share(cut_off->worst).text);
    } else if (cut_off->outage_share > 0 && is_too_low(goal, 1 - fmin(cut_off->outage_share, cut_off->blocked_share))) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail,
                 "by count, but none succeeds for %.20s of the time, and blocked clients hardly ask. Limit the metric "
                 "\"availability\", which goes by time, or give the workload \"arrivals\" with a rate",
                 phrase_share(cut_off->outage_share).text);
    } else if (phrase_ends_with(goal->subject, ".availability") && cut_off->blocked_share > MUCH_BLOCKING &&
               is_too_low(goal, 1 - cut_off->blocked_share)) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        snprintf(judged->detail, sizeof judged->detail,
                 "by count, but clients are blocked for at least %.20s of their time, and hardly ask then. Give the "
                 "workload \"arrivals\" with a rate",
                 phrase_share(cut_off->blocked_share).text);
    }
}

void cut_off_doubt_metric(const struct run *run, const struct window *window, struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (window == NULL || goal->is_effect) {
        return;
    }
    struct cut_off cut_off = measures_cut_off_for(run->measures, &goal->scope, goal->subject, window);
    if (metric_unit(goal->subject) == UNIT_SECONDS) {
        if (cut_off.reason == NULL) {
            cut_off = cut_off_of_model(run, window, judged);
        }
        doubt_duration(&cut_off, judged);
    } else {
        doubt_availability(&cut_off, judged);
    }
}

struct cut_off cut_off_doubt_requests(const struct run *run) {
    return measures_cut_off(run->measures, "nines", measures_find_window(run->measures, "all"));
}

bool cut_off_doubt_print(char *text, size_t size, const struct measures *measures, const char *metric,
                         const struct window *window) {
    const double much_more = 2; /* a few late requests move a quantile a little, which is no news */
    const struct cut_off cut_off = measures_cut_off(measures, metric, window);
    const enum unit unit = metric_unit(metric);
    char best[NUMBER_BYTES], worst[NUMBER_BYTES];
    metric_print(best, sizeof best, metric, cut_off.best);
    if (cut_off.failed_share > 0) {
        snprintf(text, size, "%s fail", phrase_share(cut_off.failed_share).text);
        return true;
    }
    if (unit == UNIT_SHARE && cut_off.is_hidden) {
        snprintf(text, size, "%s to %s", metric_print(worst, sizeof worst, metric, cut_off.worst), best);
        return true;
    }
    if (unit == UNIT_SECONDS && cut_off.reason != NULL && cut_off.worst > much_more * cut_off.best) {
        snprintf(text, size, "at least %s", best);
        return true;
    }
    double value;
    const bool has_value = measures_value(measures, metric, window, &value);
    metric_print(text, size, metric, has_value ? value : (double)NAN);
    return has_value;
}
