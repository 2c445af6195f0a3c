#include "sim/report/story/service_story.h"

#include "sim/base/memory.h"
#include "sim/report/findings/missing.h"
#include "sim/report/period_words.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { LINES_OF_PERIOD = 3 };

struct lines {
    struct story_line items[LINES_OF_PERIOD * MOST_PERIODS];
    uint32_t count;
};

static struct story_line *add_line(struct lines *lines, sim_time at, struct phrase text) {
    assert(lines->count < sizeof lines->items / sizeof lines->items[0]);
    struct story_line *line = &lines->items[lines->count++];
    *line = (struct story_line){.at = at, .order = UINT32_MAX};
    snprintf(line->text, sizeof line->text, "%.*s", (int)sizeof line->text - 1, text.text);
    return line;
}

static struct phrase with_detail(struct phrase words, const char *detail) {
    return phrase_of("%s%s%s", words.text, detail[0] != '\0' ? ": " : "", detail);
}

static sim_time time_of(double seconds) {
    return (sim_time)llround(seconds * 1e9);
}

/* The most serious finding on regions that a period leaves without service. */
static void add_effect(const struct run_report *report, uint32_t period, struct lines *lines) {
    static const struct {
        enum finding_kind kind;
        const char *words;
    } effects[] = {{FINDING_REGION_DOWN, "are not served"},
                   {FINDING_WRITES_DOWN, "cannot write"},
                   {FINDING_READS_DOWN, "cannot read"}};
    const struct interval time = report->cells.periods[period].time;
    for (size_t i = 0; i < sizeof effects / sizeof effects[0]; i++) {
        for (uint32_t k = 0; k < report->findings.count; k++) {
            const struct run_finding *it = &report->findings.items[k];
            if (it->fact.kind == effects[i].kind && it->fact.period == period) {
                const struct phrase words = phrase_of("users in %s %s", it->subject.text, effects[i].words);
                struct story_line *line = add_line(lines, time.from, with_detail(words, it->detail.text));
                line->is_fault = true;
                line->until = time.until;
                return;
            }
        }
    }
}

/* A long stop of all regions has a line for its start too. */
static void add_outage(const struct run *run, const struct period_cells *period, struct lines *lines) {
    static const char *const nouns[OUTAGE_KINDS] = {"read", "write", "request"};
    for (int kind = OUTAGE_KINDS; kind-- > 0;) {
        const struct outage *it = &period->outages[kind];
        if (it->length_s >= OUTAGE_S && !it->is_unsure) {
            const struct phrase length =
                it->is_open ? phrase_of("from now on") : phrase_of("for %s", phrase_seconds(it->length_s).text);
            const struct phrase words = phrase_of("no %s succeeds %s", nouns[kind], length.text);
            add_line(lines, time_of(it->from_s), with_detail(words, missing_in_outage(run, it, kind).text))->until =
                it->is_open ? run->ended : time_of(it->from_s + it->length_s);
            return;
        }
    }
}

/* The longest stop that ends. It names the regions whose stops have ended by then. */
static void add_recovery(const struct choice_setting *setting, const struct period_cells *period, struct lines *lines) {
    const struct outage *stop = &period->stop;
    if (!(stop->length_s >= PAUSE_S) || stop->is_open || stop->is_unsure) {
        return;
    }
    const double end_s = stop->from_s + stop->length_s;
    double served_s = stop->served_s; /* the first reply of any kind */
    uint32_t regions = 0;
    for (uint32_t region = 0; region < setting->region_count; region++) {
        for (int access = 0; access < ACCESS_COUNT; access++) {
            const struct outage *own = &period->cells[region][access].stop;
            const bool ends_then =
                !own->is_open && own->from_s + own->length_s <= end_s && own->from_s + own->length_s >= end_s - PAUSE_S;
            regions |= (uint32_t)(own->length_s >= PAUSE_S && ends_then) << region;
            served_s = own->length_s >= PAUSE_S && own->served_s >= end_s ? fmin(served_s, own->served_s) : served_s;
        }
    }
    add_line(lines, time_of(fmax(end_s, served_s)),
             phrase_of("users%s are served again, after a stop of %s",
                       regions != 0 ? choice_in_places(setting, regions).text : "",
                       phrase_seconds(stop->length_s).text));
}

void service_story_tell(const struct run *run, const struct run_report *report, struct story_wish wish,
                        struct story *story) {
    assert(wish.service_count == 0);
    struct lines *lines = memory_new(1, sizeof *lines);
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    const struct fault_periods periods = periods_find(run->scenario);
    if (report != NULL) {
        choice_setting_add(setting, run->scenario);
    }
    for (uint32_t i = 1; report != NULL && i <= periods.count && i < report->cells.period_count; i++) {
        const struct period_cells *period = &report->cells.periods[i];
        if (!period->has_happened) {
            continue;
        }
        if (!periods_describe(run->scenario, &periods, i - 1)
                 .has_stretches) { /* otherwise no single fault is to blame */
            add_effect(report, i, lines);
        }
        add_outage(run, period, lines);
        add_recovery(setting, period, lines);
    }
    wish.service = lines->items;
    wish.service_count = lines->count;
    story_tell_as(run, &wish, story);
    free(setting);
    free(lines);
}
