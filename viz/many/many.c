#include "viz/many/many.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/scenario/scenario.h"
#include "sim/study/choice/choice.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { ARENA_BYTES = 1 << 30 };

/* ---- Settings in words ---- */

/* NULL: the key is said as it is. */
static const char *words_of_key(const char *key) {
    static const char *const words[][2] = {{"nodes", "number of nodes"},
                                           {"clients", "number of clients"},
                                           {"cores", "number of cores"},
                                           {"r", "read quorum R"},
                                           {"w", "write quorum W"},
                                           {"n", "number of copies N"},
                                           {"at", "start"},
                                           {"for", "length"},
                                           {"every", "interval"},
                                           {"sync", "sync time"},
                                           {"arrivals", "load"},
                                           {"service", "service time"}};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcmp(key, words[i][0]) == 0) {
            return words[i][1];
        }
    }
    return NULL;
}

const char *many_label_of(struct many *many, const char *path) {
    static const char unsaid[] = "params poisson uniform exponential lognormal normal constant pareto weibull";
    enum { MOST_KEYS = 32 };
    char *copy = arena_text(&many->arena, path);
    const char *keys[MOST_KEYS], *owner = NULL, *statistic = NULL;
    uint32_t count = 0, first = 0;
    for (char *at = copy; at != NULL && count < MOST_KEYS;) {
        keys[count++] = at;
        at = strchr(at, '.');
        if (at != NULL) {
            *at++ = '\0';
        }
    }
    if (count > 2 && text_has_word("systems workloads", keys[0])) {
        owner = keys[1];
        first = 2;
    } else if (count > 1 && strcmp(keys[0], "workload") == 0) {
        first = 1;
    }
    for (uint32_t i = 1; i + 1 < count && owner == NULL; i++) { /* "links.0" becomes "link 1" */
        const size_t length = strlen(keys[i - 1]);
        if (isdigit((unsigned char)keys[i][0]) && length > 1 && keys[i - 1][length - 1] == 's') {
            owner =
                arena_format(&many->arena, "%.*s %lu", (int)length - 1, keys[i - 1], strtoul(keys[i], NULL, 10) + 1);
            first = i + 1;
        }
    }
    if (count > first + 1 && text_has_word("mean median", keys[count - 1])) {
        statistic = keys[--count];
    }
    struct text label = {0};
    text_add(&label, "%s", statistic != NULL ? statistic : "");
    for (uint32_t i = first; i < count; i++) {
        const char *words = words_of_key(keys[i]);
        if (!text_has_word(unsaid, keys[i]) || (i + 1 == count && label.length == 0)) {
            text_add(&label, "%s%s", label.length > 0 ? " " : "", words != NULL ? words : keys[i]);
        }
    }
    for (size_t i = 0; i < label.length; i++) {
        label.bytes[i] = (char)(label.bytes[i] == '_' ? ' ' : label.bytes[i]);
    }
    if (owner != NULL) {
        text_add(&label, " of %s", owner);
    }
    const char *kept = arena_text(&many->arena, label.bytes);
    text_free(&label);
    return kept;
}

/* ---- Metrics in words ---- */

static const char *words_of_time(struct many *many, const char *name, const struct model *model) {
    static const char *const statistics[][2] = {
        {".p50", "median"}, {".p99", "p99 of the"}, {".mean", "mean"}, {".max", "longest"}};
    const size_t most_bytes = 50; /* a longer description is no title */
    uint32_t metric, statistic;
    if (!metric_find_own(name, model, &metric, &statistic) || model->metrics[metric].meaning == NULL) {
        return NULL;
    }
    const char *meaning = model->metrics[metric].meaning;
    const size_t length = strcspn(meaning, ".");
    for (size_t i = 0; i < sizeof statistics / sizeof statistics[0]; i++) {
        if (strncmp(meaning, "Time ", strlen("Time ")) == 0 && length <= most_bytes &&
            strcmp(strrchr(name, '.'), statistics[i][0]) == 0) {
            return arena_format(&many->arena, "%s t%.*s", statistics[i][1], (int)length - 1, meaning + 1);
        }
    }
    return NULL;
}

void many_take_words(struct many *many, const struct model_list *models) {
    for (uint32_t m = 0; m < many->metric_count; m++) {
        struct many_metric *metric = &many->metrics[m];
        for (uint32_t i = 0; i < models->count && metric->words == NULL && !metric_has_owner(metric->name); i++) {
            metric->words = words_of_time(many, metric->name, models->models[i]);
        }
    }
}

/* ---- Results ---- */

struct many *many_new(void) {
    struct many *many = memory_new(1, sizeof *many);
    arena_init(&many->arena, "results of many runs", ARENA_BYTES);
    return many;
}

void many_free(struct many *many) {
    if (many != NULL) {
        choice_free(many->table);
        arena_free_all(&many->arena);
        free(many);
    }
}

const struct many_metric *many_metric(const struct many *many, const char *name, const char *window) {
    for (uint32_t i = 0; i < many->metric_count; i++) {
        if (strcmp(many->metrics[i].name, name) == 0 && strcmp(many->metrics[i].window, window) == 0) {
            return &many->metrics[i];
        }
    }
    char in_feed[64];
    return metric_name_in_feed(name, in_feed, sizeof in_feed) ? many_metric(many, in_feed, window) : NULL;
}

static int compare_places(const struct many *many, const uint32_t *one, const uint32_t *other) {
    for (uint32_t a = 0; a < many->axis_count; a++) {
        if (one[a] != other[a]) {
            return one[a] < other[a] ? -1 : 1;
        }
    }
    return 0;
}

uint32_t many_point_at(const struct many *many, const uint32_t *places) {
    uint32_t low = 0, high = many->point_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (compare_places(many, many->points[middle].places, places) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < many->point_count && compare_places(many, many->points[low].places, places) == 0 ? low : UINT32_MAX;
}

size_t many_metric_runs(const struct many *many, const struct many_metric *metric) {
    size_t runs = 0;
    for (uint32_t i = 0; i < many->point_count; i++) {
        runs += metric->values[i].runs;
    }
    return runs;
}

static const char *without_workload(const char *name) {
    const char *slash = strrchr(name, '/');
    return slash != NULL ? slash + 1 : name;
}

/* Whether the metric has this name, or the one that a feed has for it. */
static bool is_named(const char *metric, const char *name) {
    char in_feed[64];
    metric = without_workload(metric);
    return strcmp(metric, name) == 0 ||
           (metric_name_in_feed(name, in_feed, sizeof in_feed) && strcmp(metric, in_feed) == 0);
}

const struct many_metric *many_first(const struct many *many, const char *const *names, const char *window) {
    for (; *names != NULL; names++) {
        for (uint32_t i = 0; i < many->metric_count; i++) {
            const struct many_metric *metric = &many->metrics[i];
            if (strcmp(metric->window, window) == 0 && is_named(metric->name, *names) &&
                many_metric_runs(many, metric) > 0) {
                return metric;
            }
        }
    }
    return NULL;
}

/* ---- A choice ---- */

static const char *const usual[] = {
    "write.latency.p50",  "write.latency.p99",    "read.latency.p50",     "read.latency.p99",
    "read.stale.share",   "request.latency.p50",  "request.latency.p99",  "append.latency.p99",
    "write.availability", "request.availability", "read.availability",    "outage.longest",
    "election.time.p50",  "messages_per_op",      "cost.per_million_ops", "election.first"};

/* By how much a metric moves between the points, from 0 to 1; 0 if chance explains it, or if it is too little to see.
 */
static double movement(const struct many *many, const struct many_metric *metric) {
    const double least_share = 0.02, least_share_of_single_runs = 0.1, least_contrast = 1.5;
    double least = INFINITY, most = -INFINITY, doubt = 0;
    uint32_t with_interval = 0;
    for (uint32_t i = 0; i < many->point_count; i++) {
        const struct many_value *value = &metric->values[i];
        if (value->runs > 0) {
            least = fmin(least, value->mean);
            most = fmax(most, value->mean);
        }
        if (value->runs > 0 && isfinite(value->high - value->low)) {
            doubt += value->high - value->low;
            with_interval++;
        }
    }
    if (!(most > least)) {
        return 0;
    }
    /* From 99.9% to 99% of the requests, the failures grow tenfold. */
    const bool is_of_successes = metric->unit == UNIT_SHARE && metric->more_is_better && least > 0.5 && most <= 1;
    const double share = (most - least) / (is_of_successes ? 1 - least : fmax(fabs(most), fabs(least)));
    if (with_interval == 0) {
        return share >= least_share_of_single_runs ? share : 0;
    }
    return share >= least_share && most - least > least_contrast * doubt / with_interval ? share : 0;
}

bool many_metric_moves(const struct many *many, const struct many_metric *metric) {
    return movement(many, metric) > 0;
}

/* The place of a metric among the usual ones. Others that users notice come after them. UINT32_MAX: neither. */
static uint32_t order_of(const char *name) {
    enum { USUAL = sizeof usual / sizeof usual[0] };
    for (uint32_t i = 0; i < USUAL; i++) {
        if (is_named(name, usual[i])) {
            return i;
        }
    }
    const bool is_noticed = metric_importance(name) == METRIC_OF_CLIENTS ||
                            text_has_word("backlog.max effect.lost effect.repeated", without_workload(name));
    return is_noticed ? USUAL : UINT32_MAX;
}

struct ranked {
    const struct many_metric *metric;
    double movement;
    uint32_t order;
    bool is_repetition; /* another quantile of the same latency moves more */
};

static int best_first(const void *a, const void *b) {
    const struct ranked *one = a, *other = b;
    int order = compare_signed(other->movement > 0, one->movement > 0);
    order = compare_then(order, compare_signed(one->is_repetition, other->is_repetition));
    order = compare_then(order, compare_real(other->movement, one->movement));
    order = compare_then(order, compare_signed(one->order, other->order));
    return compare_then(order, strcmp(one->metric->name, other->metric->name));
}

static void mark_repetitions(struct ranked *ranked, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        const char *name = ranked[i].metric->name;
        for (uint32_t k = 0; k < i && metric_is_latency_of_kind(name) && ranked[i].movement > 0; k++) {
            const char *other = ranked[k].metric->name;
            ranked[i].is_repetition |=
                metric_is_latency_of_kind(other) &&
                text_is_same(metric_with_statistic(name, "").name, metric_with_statistic(other, "").name);
        }
    }
}

uint32_t many_choose(const struct many *many, const struct many_choice *choice, const struct many_metric **metrics,
                     uint32_t most) {
    const char *window = choice->window != NULL ? choice->window : "all";
    uint32_t count = 0;
    if (choice->metric_count > 0) {
        for (uint32_t i = 0; i < choice->metric_count && count < most; i++) {
            const struct many_metric *metric = many_metric(many, choice->metrics[i], window);
            if (metric != NULL && many_metric_runs(many, metric) > 0) {
                metrics[count++] = metric;
            }
        }
        return count;
    }
    enum { MOST_RANKED = 256 };
    struct ranked ranked[MOST_RANKED];
    uint32_t ranked_count = 0;
    for (uint32_t i = 0; i < many->metric_count && ranked_count < MOST_RANKED; i++) {
        const struct many_metric *metric = &many->metrics[i];
        if (strcmp(metric->window, window) == 0 && order_of(metric->name) != UINT32_MAX &&
            many_metric_runs(many, metric) > 0) {
            ranked[ranked_count++] = (struct ranked){metric, movement(many, metric), order_of(metric->name), false};
        }
    }
    if (ranked_count == 0 && many->objective_count > 0) { /* the comparison's own objectives */
        const struct many_choice objectives = {many->objectives, many->objective_count, choice->window};
        return many_choose(many, &objectives, metrics, most);
    }
    qsort(ranked, ranked_count, sizeof ranked[0], best_first);
    mark_repetitions(ranked, ranked_count);
    qsort(ranked, ranked_count, sizeof ranked[0], best_first);
    while (count < ranked_count && count < most) {
        metrics[count] = ranked[count].metric;
        count++;
    }
    return count;
}

uint32_t many_choose_moved(const struct many *many, const struct many_choice *choice,
                           const struct many_metric **metrics, uint32_t most) {
    const uint32_t count = many_choose(many, choice, metrics, most);
    uint32_t moved = 0;
    while (moved < count && many_metric_moves(many, metrics[moved])) {
        moved++;
    }
    return choice->metric_count == 0 && moved > 0 ? moved : count;
}

bool many_has_intervals(const struct many *many) {
    for (uint32_t i = 0; i < many->point_count; i++) {
        if (many->points[i].runs > 1) {
            return true;
        }
    }
    return false;
}
