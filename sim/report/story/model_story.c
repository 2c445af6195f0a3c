#include "sim/report/story/model_story.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/machine/disk/copy.h"
#include "sim/machine/disk/long_boot.h"
#include "sim/measure/metric.h"
#include "sim/measure/systems/model_metrics.h"
#include "sim/run/words/phrase.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_BURSTS = 3, LEAST_PEAK = 10 };

struct burst { /* samples that follow each other closely: one line */
    sim_time from, until;
    node_id node; /* of the first */
    uint64_t count;
    int64_t sum, greatest;
};

struct teller { /* one row of a model's table `stories`, in one system */
    const struct run *run;
    const struct system_config *system;
    const struct metric_story *story;
};

static bool has(const struct teller *teller, const char *place) {
    return strstr(teller->story->text, place) != NULL;
}

/* ---- Bursts ---- */

static int by_time(const void *a, const void *b) {
    const struct model_metrics_sample *one = a, *other = b;
    return compare_then(compare_signed(one->at, other->at), compare_signed(one->value, other->value));
}

static int by_node(const void *a, const void *b) {
    const struct model_metrics_sample *one = a, *other = b;
    return one->node != other->node ? (one->node < other->node ? -1 : 1) : by_time(a, b);
}

/* The samples that the text is about, in the order in which they form bursts. */
static struct model_metrics_sample *choose_samples(const struct teller *teller, uint32_t system, uint32_t *count) {
    const struct model_metrics_series *series = measures_own(teller->run->measures, system, teller->story->metric);
    struct model_metrics_sample *chosen = memory_new(series->count + (size_t)1, sizeof *chosen);
    bool is_peak = has(teller, "{peak}"), is_sum = has(teller, "{sum}");
    *count = 0;
    for (uint32_t i = 0; i < series->count; i++) {
        const struct model_metrics_sample *sample = &series->items[i];
        bool is_small = (is_peak && sample->value < LEAST_PEAK) || (is_sum && sample->value == 0);
        if (sample->node != NODE_NONE && !is_small) {
            chosen[(*count)++] = *sample;
        }
    }
    qsort(chosen, *count, sizeof *chosen, has(teller, "{node}") ? by_node : by_time);
    return chosen;
}

/* A burst ends when no sample arrives for the time `lull`. */
static uint32_t find_bursts(const struct teller *teller, const struct model_metrics_sample *samples, uint32_t count,
                            sim_time lull, struct burst *bursts) {
    bool is_each = has(teller, "{}"), is_of_node = has(teller, "{node}");
    uint32_t found = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct model_metrics_sample *sample = &samples[i];
        struct burst *burst = found > 0 ? &bursts[found - 1] : NULL;
        if (burst == NULL || is_each || sample->at - burst->until >= lull ||
            (is_of_node && sample->node != burst->node)) {
            burst = &bursts[found++];
            *burst = (struct burst){.from = sample->at, .node = sample->node, .greatest = sample->value};
        }
        burst->until = sample->at;
        burst->count += sample->count;
        burst->sum += sample->value * sample->count;
        burst->greatest = sample->value > burst->greatest ? sample->value : burst->greatest;
    }
    return found;
}

/* ---- Words ---- */

static void print_value(const struct teller *teller, int64_t value, char *text, size_t size) {
    const struct model *model = teller->system->model;
    char name[128];
    snprintf(name, sizeof name, "%s.%s.max", model->name, model->metrics[teller->story->metric].name);
    if (metric_unit(name) == UNIT_COUNT && !metric_is_scaled(name)) {
        snprintf(text, size, "%.31s", phrase_count((double)value).text);
        return;
    }
    metric_print(text, size, name, (double)value / (metric_is_scaled(name) ? 1e9 : 1));
}

/* Fills a placeholder of the text; returns false if this is not a placeholder. `*number` is the last number before
 * it. */
static bool fill(const struct teller *teller, const struct burst *burst, const char *place, size_t length,
                 uint64_t *number, char *text, size_t size) {
    const struct {
        const char *place;
        int64_t value;
    } numbers[] = {{"{}", burst->greatest}, {"{peak}", burst->greatest}, {"{sum}", burst->sum}};
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        if (strlen(numbers[i].place) == length && strncmp(place, numbers[i].place, length) == 0) {
            *number = (uint64_t)numbers[i].value;
            print_value(teller, numbers[i].value, text, size);
            return true;
        }
    }
    if (strncmp(place, "{count}", length) == 0) {
        *number = burst->count;
        snprintf(text, size, "%.31s", phrase_count((double)burst->count).text);
    } else if (strncmp(place, "{s}", length) == 0) {
        snprintf(text, size, "%s", *number == 1 ? "" : "s");
    } else if (strncmp(place, "{node}", length) == 0) {
        snprintf(text, size, "%s", cluster_name(teller->run->cluster, burst->node));
    } else if (strncmp(place, "{system}", length) == 0) {
        snprintf(text, size, "%s", teller->system->name);
    } else {
        return false;
    }
    return true;
}

static void tell(const struct teller *teller, const struct burst *burst, struct story_line *line) {
    const char *text = teller->story->text;
    bool has_number = has(teller, "{}") || has(teller, "{peak}") || has(teller, "{sum}") || has(teller, "{count}");
    uint64_t number = 0;
    size_t at = 0, size = sizeof line->text;
    *line = (struct story_line){.at = burst->from, .rank = STORY_OF_MODEL, .is_peak = has(teller, "{peak}")};
    if (!has(teller, "{node}") && !has(teller, "{system}")) {
        at = (size_t)snprintf(line->text, size, "%s: ", teller->system->name);
    }
    while (*text != '\0' && at < size) {
        char filled[128];
        const char *end = *text == '{' ? strchr(text, '}') : NULL;
        size_t length = end != NULL ? (size_t)(end - text) + 1 : 1;
        bool is_place = end != NULL && fill(teller, burst, text, length, &number, filled, sizeof filled);
        length = is_place ? length : 1;
        at += (size_t)snprintf(line->text + at, size - at, "%.*s", is_place ? (int)sizeof filled : 1,
                               is_place ? filled : text);
        text += length;
    }
    if (!has_number && burst->count > 1 && at < size) {
        at += (size_t)snprintf(line->text + at, size - at, ", %llu times", (unsigned long long)burst->count);
    }
    line->is_lasting = burst->until - burst->from >= SIM_SECOND;
    if (line->is_lasting && at < size) {
        char until[32];
        units_print_duration(until, sizeof until, (double)burst->until / 1e9);
        snprintf(line->text + at, size - at, ", the last time at %s", until);
    }
}

/* ---- Lines ---- */

static struct story_line *add_story(const struct teller *teller, uint32_t system, struct story_line *lines,
                                    uint32_t *count) {
    uint32_t sample_count, found;
    struct model_metrics_sample *samples = choose_samples(teller, system, &sample_count);
    struct burst *bursts = memory_new(sample_count + (size_t)1, sizeof *bursts);
    sim_time lull = SIM_SECOND;
    while ((found = find_bursts(teller, samples, sample_count, lull, bursts)) > MOST_BURSTS &&
           lull < teller->run->ended) {
        lull *= 2;
    }
    int64_t peak = 0;
    for (uint32_t i = 0; i < found; i++) {
        lines = memory_grow(lines, *count, sizeof *lines);
        tell(teller, &bursts[i], &lines[*count]);
        lines[(*count)++].is_usual = has(teller, "{peak}") && bursts[i].greatest / 2 <= peak;
        peak = bursts[i].greatest > peak ? bursts[i].greatest : peak;
    }
    free(bursts);
    free(samples);
    return lines;
}

static struct phrase length_words(sim_time length) {
    return length < 60 * SIM_SECOND ? phrase_value(UNIT_SECONDS, (double)length / 1e9) : phrase_clock(length);
}

/* ---- Copies ---- */

static void tell_copy(const struct run *run, const struct copy_record *copy, uint32_t senders,
                      struct story_line *line) {
    const sim_time ended = copy->ended != SIM_NEVER ? copy->ended : world_now(run->world);
    char sent[32], whole[32], source[96];
    units_print_bytes(sent, sizeof sent, (double)copy->sent_bytes);
    units_print_bytes(whole, sizeof whole, (double)copy->bytes);
    if (text_is_same(sent, whole)) {
        snprintf(sent, sizeof sent, "%.1f%%", fmin(99.9, 100 * (double)copy->sent_bytes / (double)copy->bytes));
    }
    const sim_time length = ended - copy->began;
    const struct phrase took = length_words(length);
    if (senders > 1) {
        snprintf(source, sizeof source, "%u nodes", senders);
    } else {
        snprintf(source, sizeof source, "%s", cluster_name(run->cluster, copy->from));
    }
    const char *node = cluster_name(run->cluster, copy->to);
    *line = (struct story_line){.at = copy->began, .rank = STORY_OF_MODEL, .is_lasting = length >= SIM_SECOND};
    if (copy->sent_bytes == copy->bytes) {
        snprintf(line->text, sizeof line->text, "%s copies %s from %s, which takes %.31s", node, whole, source,
                 took.text);
    } else {
        snprintf(line->text, sizeof line->text, "%s copies only %s of %s from %s: the %s after %.31s", node, sent,
                 whole, source, copy->ended == SIM_NEVER ? "run ends" : "copy fails", took.text);
    }
}

/* Copies to one node that overlap in time share a line, as when it joins a ring. */
static struct story_line *add_copies(const struct run *run, struct story_line *lines, uint32_t *count) {
    uint32_t copy_count;
    const struct copy_record *copies = cluster_copies(run->cluster, &copy_count);
    for (uint32_t i = 0, next; i < copy_count; i = next) {
        struct copy_record sum = copies[i];
        for (next = i + 1; next < copy_count && copies[next].to == sum.to && copies[next].began < sum.ended; next++) {
            sum.bytes += copies[next].bytes;
            sum.sent_bytes += copies[next].sent_bytes;
            sum.ended = copies[next].ended > sum.ended ? copies[next].ended : sum.ended;
        }
        lines = memory_grow(lines, *count, sizeof *lines);
        tell_copy(run, &sum, next - i, &lines[(*count)++]);
    }
    return lines;
}

static bool has_copy_during(const struct run *run, const struct long_boot *boot) {
    uint32_t count;
    const struct copy_record *copies = cluster_copies(run->cluster, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (copies[i].to == boot->node && copies[i].began >= boot->began && copies[i].began < boot->ended) {
            return true;
        }
    }
    return false;
}

static struct story_line *add_long_boots(const struct run *run, struct story_line *lines, uint32_t *count) {
    uint32_t boot_count;
    struct long_boot *boots = cluster_long_boots(run->cluster, &boot_count);
    for (uint32_t i = 0; i < boot_count; i++) {
        if (has_copy_during(run, &boots[i])) {
            continue;
        }
        const sim_time ended = boots[i].ended != SIM_NEVER ? boots[i].ended : world_now(run->world);
        lines = memory_grow(lines, *count, sizeof *lines);
        struct story_line *line = &lines[(*count)++];
        *line = (struct story_line){.at = boots[i].began, .rank = STORY_OF_MODEL, .is_lasting = true};
        snprintf(line->text, sizeof line->text, "%s waits %.31s for its data%s",
                 cluster_name(run->cluster, boots[i].node), length_words(ended - boots[i].began).text,
                 boots[i].ended == SIM_NEVER ? ", until the run ends" : " before it can start");
    }
    free(boots);
    return lines;
}

struct story_line *model_story(const struct run *run, uint32_t *count) {
    struct story_line *lines = NULL;
    *count = 0;
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        const struct system_config *system = &run->scenario->systems[i];
        for (const struct metric_story *story = system->model->stories; story != NULL && story->text != NULL; story++) {
            lines = add_story(&(struct teller){run, system, story}, i, lines, count);
        }
    }
    return add_long_boots(run, add_copies(run, lines, count), count);
}
