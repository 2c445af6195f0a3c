/* What all users get: a table of the last seconds by place, and the timeline. The table of service defines both.
 * The table counts a request when it ends. */
#include "sim/account/service/counting.h"
#include "sim/base/memory.h"
#include "sim/scenario/designs.h"
#include "viz/canvas/axis.h"
#include "viz/charts/node_mark.h"
#include "viz/charts/request_lanes.h"
#include "viz/race/race_internal.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { HEAD_HEIGHT = 28, ROW_HEIGHT = 20, TIGHT_ROW_HEIGHT = 16, FEW_ROWS = 4 };

/* ---- The table ---- */

static uint32_t row_count(const struct race *race) {
    uint32_t rows = 0;
    for (uint32_t place = 0; place < race->map->count; place++) {
        rows += race->map->places[place].clients[0] > 0;
    }
    return rows;
}

static double row_height(const struct race *race) {
    return row_count(race) > FEW_ROWS ? TIGHT_ROW_HEIGHT : ROW_HEIGHT;
}

double scores_height(const struct race *race) {
    return HEAD_HEIGHT + (row_count(race) + race_is_feed(race)) * row_height(race) + 6;
}

/* The index of the first result that ends after `at`. */
static uint32_t first_after(const struct recording *recording, sim_time at) {
    uint32_t low = 0, high = recording->result_count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (recording->results[middle].request.completed <= at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static struct phrase share_words(double part, double whole) {
    if (whole == 0 || part == 0 || part >= whole) {
        return phrase_of("%s", whole == 0 ? "–" : part == 0 ? "none" : "all");
    }
    return phrase_of("%.0f%%", fmin(fmax(100 * part / whole, 1), 99));
}

/* The reads, or the writes, of one place that have been open for longer than the recording's patience. */
struct waits {
    uint32_t count;
    sim_time oldest, newest_success; /* when they began; -1: there is none */
};

static void find_waits(const struct race *race, uint32_t side, uint32_t place, struct waits waits[ACCESS_COUNT]) {
    const struct recording *recording = race->sides[side].recording;
    const sim_time now = race_now(race);
    for (uint32_t i = first_after(recording, now - SCORED_TIME); i < recording->result_count; i++) {
        const struct race_result *it = &recording->results[i];
        const sim_time began = it->request.invoked;
        if (began > now || it->list == LIST_JUDGED || race->map->place_of[side][it->client] != place) {
            continue;
        }
        struct waits *own = &waits[it->list];
        if (it->request.completed <= now && !it->request.has_failed) {
            own->newest_success = began > own->newest_success ? began : own->newest_success;
        } else if (it->request.completed > now && began < now - recording->patience) {
            own->oldest = own->oldest < 0 || began < own->oldest ? began : own->oldest;
            own->count += it->request.weight;
        }
    }
}

/* Counts the requests that have ended in this time into the first column. MOST_PLACES: those of all places. */
static void count_place(const struct race *race, uint32_t side, uint32_t place, struct interval time,
                        struct period_cells *counts) {
    const struct recording *recording = race->sides[side].recording;
    const uint32_t first = first_after(recording, time.from), end = first_after(recording, time.until);
    const struct interval always = {0, SIM_NEVER};
    struct run_requests requests = {0};
    for (const struct race_result *it = recording->results + first; it < recording->results + end; it++) {
        if (place == MOST_PLACES || race->map->place_of[side][it->client] == place) {
            struct request_list *list = it->list == LIST_JUDGED ? &requests.judged[0] : &requests.of[0][it->list];
            list->items = memory_reserve(list->items, list->count, &list->capacity, sizeof *list->items);
            list->items[list->count] = it->request;
            list->items[list->count].is_held = false;
            list->items[list->count++].has_failed |= it->request.has_waited; /* as in the period of its fault */
        }
    }
    counting_fill(&requests, &(struct period_times){.during = always, .blamed = always}, counts);
    requests_free(&requests);
}

/* ---- What the latest fault has cost ---- */

/* "did not serve Tokyo", "let 2 regions write, but not read": in the last seconds of this time. "": all was served. */
static struct phrase unserved_words(const struct race *race, uint32_t side, struct interval time) {
    static const char *const verbs[2][ACCESS_COUNT] = {{"read", "write"}, {"load pages", "post"}};
    struct phrase who = {""};
    uint32_t count = 0, served[ACCESS_COUNT] = {0};
    time.from = time.from > time.until - SCORED_TIME ? time.from : time.until - SCORED_TIME;
    for (uint32_t place = 0; place < race->map->count; place++) {
        struct period_cells counts = {0};
        count_place(race, side, place, time, &counts);
        const struct cell *cells = counts.cells[0];
        if (fmax(cell_failed_share(&cells[ACCESS_READ]), cell_failed_share(&cells[ACCESS_WRITE])) < NOT_SERVED_SHARE) {
            continue;
        }
        count++;
        who = count > 1 ? phrase_of("%u regions", count) : phrase_of("%s", race->map->places[place].label);
        for (int access = 0; access < ACCESS_COUNT; access++) {
            served[access] += cells[access].asked > 0 && cell_failed_share(&cells[access]) < NOT_SERVED_SHARE;
        }
    }
    for (int access = 0; access < ACCESS_COUNT && count > 0; access++) {
        if (served[access] == count) {
            const char *const *own = verbs[race_is_feed(race)];
            return phrase_of("let %s %s, but not %s", who.text, own[access], own[1 - access]);
        }
    }
    return count > 0 ? phrase_of("did not serve %s", who.text) : who;
}

/* Whether a request of this time has failed so far, or waited for unusually long. */
static bool has_held_up(const struct recording *recording, struct interval time) {
    for (const struct race_result *it = recording->results + first_after(recording, time.from);
         it < recording->results + recording->result_count; it++) {
        const bool is_over = it->request.completed <= time.until;
        const sim_time waited = (is_over ? it->request.completed : time.until) - it->request.invoked;
        if (it->list != LIST_JUDGED && (waited > recording->patience || (is_over && it->request.has_failed))) {
            return true;
        }
    }
    return false;
}

static struct phrase service_words(const struct race *race, uint32_t side, const struct race_fault *fault,
                                   struct interval time) {
    const struct phrase regions = phrase_fill(" in {} {region|regions}", phrase_count(fault->stopped_regions).text,
                                              fault->stopped_regions == 1, "");
    const char *where = fault->stopped_regions > 0 ? regions.text : "";
    const double now_s = (double)race_now(race) / 1e9, stop_ends_s = fault->stop.from_s + fault->stop.length_s;
    /* Beside users that are cut off, the step to a farther replica is not worth a word. */
    const double least_s = fault->cuts_off_users && fault->stopped_regions > 0 ? PAUSE_S : NOTICED_STOP_S;
    const bool has_stop =
        fault->stop.length_s >= least_s && fault->stop.from_s < now_s && stop_ends_s > (double)fault->from / 1e9;
    if (has_stop && now_s < stop_ends_s) {
        return phrase_of("has stopped%s for %s so far", where, phrase_seconds(now_s - fault->stop.from_s).text);
    }
    const struct phrase stop =
        phrase_of("stopped%s for %s", where, phrase_seconds(has_stop ? fault->stop.length_s : 0).text);
    const struct phrase unserved = fault->cuts_off_users ? unserved_words(race, side, time) : (struct phrase){""};
    if (unserved.text[0] != '\0') {
        return phrase_of("%s%s%s", has_stop ? stop.text : "", has_stop ? ", and then " : "", unserved.text);
    }
    if (has_stop) {
        return stop;
    }
    return phrase_of("%s", has_held_up(race->sides[side].recording, time) ? "held up some requests" : "kept serving");
}

struct phrase race_cost_words(const struct race *race, uint32_t side) {
    const struct recording *recording = race->sides[side].recording;
    const sim_time now = race_now(race);
    const struct race_fault *fault = NULL;
    bool is_all_over = true; /* a loss has no time, so it is only told after all faults */
    for (const struct race_fault *it = recording->faults; it < recording->faults + recording->fault_count; it++) {
        fault = it->from <= now ? it : fault;
        is_all_over = is_all_over && (it->until <= now || now >= race_duration(race));
    }
    if (fault == NULL || recording->known_until != SIM_NEVER || now < fault->from + SHORTEST_PERIOD) {
        return (struct phrase){""};
    }
    const sim_time ends = fault->until > fault->from + SHORTEST_PERIOD ? fault->until : fault->from + SHORTEST_PERIOD;
    const struct interval time = {fault->from, now < ends ? now : ends};
    struct period_cells counts = {.stale = fault->stale};
    if (now < fault->period_ends) {
        counts = (struct period_cells){0};
        count_place(race, side, MOST_PLACES, time, &counts);
    }
    const struct phrase stale =
        phrase_of(", and %s of its %s were stale", phrase_share(cells_stale_share(counts.stale)).text,
                  race_is_feed(race) ? "pages" : "reads");
    return phrase_of("%s %s%s.%s", race_shown_name(race, side).text, service_words(race, side, fault, time).text,
                     counts.stale.stale > 0 ? stale.text : "",
                     is_all_over && recording->loses_writes ? " It lost acknowledged writes." : "");
}

/* ---- The scores ---- */

/* A median of earlier successes must not hide that nothing is answered any more. */
static struct phrase time_words(const struct cell *cell, const struct waits *waits, sim_time now, bool *is_bad) {
    *is_bad = true;
    if (isnan(cell->median_s) && cell->failed > 0) {
        return phrase_of("not served");
    }
    if (waits->count > 0 && waits->newest_success < waits->oldest) {
        return phrase_of("waits %.1f s", (double)(now - waits->oldest) / 1e9);
    }
    *is_bad = false;
    return isnan(cell->median_s) ? phrase_of("–") : stopwatch_words(llround(cell->median_s * 1e9));
}

struct score race_score(const struct race *race, uint32_t side, uint32_t place) {
    struct period_cells counts = {0};
    struct waits waits[ACCESS_COUNT] = {{0, -1, -1}, {0, -1, -1}};
    count_place(race, side, place, (struct interval){race_now(race) - SCORED_TIME, race_now(race)}, &counts);
    find_waits(race, side, place, waits);
    const struct cell total = cells_total(&counts);
    const uint32_t waiting = waits[ACCESS_READ].count + waits[ACCESS_WRITE].count;
    struct score score = {.texts = {[2] = share_words(total.failed, total.asked),
                                    [3] = share_words((double)counts.stale.stale, (double)counts.stale.reads)},
                          .is_bad = {[2] = total.failed > 0 || waiting > 0, [3] = counts.stale.stale > 0}};
    if (counts.stale.reads > 0 && counts.stale.stale == 0 && race->sides[side].recording->marks->stale_count > 0) {
        score.texts[3] = phrase_of("not now");
    }
    if (total.failed == 0 && waiting > 0) {
        score.texts[2] = phrase_of("%s waiting", phrase_count(waiting).text);
    }
    for (int i = 0; i < ACCESS_COUNT; i++) {
        score.texts[i] = time_words(&counts.cells[0][i], &waits[i], race_now(race), &score.is_bad[i]);
    }
    return score;
}

static struct phrase work_count(double mean) {
    return isnan(mean) ? phrase_of("no") : phrase_count(mean);
}

struct phrase race_work_words(const struct race *race, uint32_t side) {
    const struct recording *recording = race->sides[side].recording;
    if (isnan(recording->writes_per_post) && isnan(recording->reads_per_page)) {
        return (struct phrase){""};
    }
    return phrase_of("%s timelines written for a post · %s items read for a page",
                     work_count(recording->writes_per_post).text, work_count(recording->reads_per_page).text);
}

void scores_draw(struct canvas *canvas, const struct race *race, uint32_t side) {
    static const char *const headings[2][4] = {{"read", "write", "not served", "stale"},
                                               {"page", "post", "not served", "stale"}};
    const struct rect area = race->layout.sides[side].scores;
    const double column = fmin(area.width * 0.205, 88), first = fmin(area.width * 0.27, 150);
    const enum type_style plain = row_count(race) > FEW_ROWS ? TYPE_AXIS : TYPE_BODY;
    const enum type_style strong = plain == TYPE_AXIS ? TYPE_SMALL_STRONG : TYPE_STRONG;
    double y = area.y + HEAD_HEIGHT / 2.0 + 1;
    canvas_line(canvas, area.x, area.y + 0.5, area.x + area.width, area.y + 0.5, pen_line(INK_LINE, 1));
    canvas_text(canvas, area.x, y, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                first > 110 ? "all users, last 2 s" : "last 2 s");
    for (int i = 0; i < 4; i++) {
        const char *heading = headings[race_is_feed(race)][i];
        const struct phrase whole = phrase_of(column >= 76 ? "median %s" : "%s p50", heading);
        canvas_text(canvas, area.x + first + i * column, y, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                    i < 2 ? whole.text : heading);
    }
    y = area.y + HEAD_HEIGHT + row_height(race) / 2 - 2;
    for (uint32_t place = 0; place < race->map->count; place++) {
        if (race->map->places[place].clients[0] == 0) {
            continue;
        }
        const struct score score = race_score(race, side, place);
        canvas_text_within(canvas, area.x, y, first - 8, ANCHOR_START, strong, INK_TEXT,
                           race->map->places[place].label);
        for (int i = 0; i < 4; i++) {
            const enum ink bad = i < 3 ? INK_VERMILION : INK_PURPLE, good = i < 2 ? INK_TEXT : INK_FAINT;
            const bool is_wide = canvas_measure(canvas, strong, score.texts[i].text) > column - 4;
            const enum type_style alarming = is_wide ? TYPE_SMALL_STRONG : strong;
            canvas_text(canvas, area.x + first + i * column, y, ANCHOR_START, score.is_bad[i] ? alarming : plain,
                        score.is_bad[i] ? bad : good, score.texts[i].text);
        }
        y += row_height(race);
    }
    const struct phrase work = race_work_words(race, side);
    if (work.text[0] != '\0') {
        const double left = canvas_measure(canvas, plain, work.text) > area.width - first ? 0 : first;
        if (left > 0) {
            canvas_text(canvas, area.x, y, ANCHOR_START, TYPE_AXIS, INK_FAINT, "whole run");
        }
        canvas_text_within(canvas, area.x + left, y, area.width - left, ANCHOR_START, left > 0 ? plain : TYPE_AXIS,
                           INK_TEXT, work.text);
    }
}

/* ---- The timeline ---- */

static double x_of(const struct race *race, struct rect axis, sim_time at) {
    return axis.x + axis.width * fmin((double)at / (double)race_duration(race), 1);
}

static void draw_events(struct canvas *canvas, const struct race *race, struct rect band) {
    const struct recording *recording = race->sides[0].recording;
    double free_from = band.x;
    for (const struct race_fault *it = recording->faults; it < recording->faults + recording->fault_count; it++) {
        const double left = x_of(race, band, it->from);
        const struct rect bar = {left, band.y, fmax(x_of(race, band, it->until) - left, 2), band.height};
        canvas_rounded(canvas, bar, 4, pen_fill(INK_BAND, 1));
        canvas_rounded(canvas, bar, 4, (struct pen){INK_FAINT, 1, 0.5, 0}); /* it may lie on an earlier fault */
    }
    for (const struct race_fault *it = recording->faults; it < recording->faults + recording->fault_count; it++) {
        const double left = fmax(x_of(race, band, it->from) + 6, free_from),
                     room = x_of(race, band, it->until) - left - 4;
        if (room > 50) {
            const struct rect label = canvas_text_within(canvas, left, band.y + band.height / 2, room, ANCHOR_START,
                                                         TYPE_AXIS, INK_TEXT, race_fault_words(race, 0, it).text);
            free_from = label.x + label.width + 14;
        }
    }
    for (const struct race_request *it = recording->requests; it < recording->requests + recording->request_count;
         it++) {
        canvas_circle(canvas, x_of(race, band, it->at), band.y - 5, 3.2,
                      it->is_write ? pen_fill(value_ink(it->number), 1) : pen_line(INK_BLUE, 1.5));
    }
}

static double names_width(struct canvas *canvas, const struct race *race) {
    double width = race->layout.is_stacked ? 64 : 112;
    for (uint32_t side = 0; side < race->side_count; side++) {
        const double needed = canvas_measure(canvas, TYPE_AXIS, race_shown_name(race, side).text) + 10;
        width = fmax(width, fmin(needed, race->layout.timeline.width * 0.3));
    }
    return width;
}

static void draw_ticks(struct canvas *canvas, const struct race *race, struct rect plot) {
    const struct chart_axis axis = axis_exact(UNIT_SECONDS, NULL, 0, fact_seconds(race_duration(race)));
    struct tick ticks[AXIS_MOST_TICKS];
    const uint32_t count = axis_ticks(&axis, plot.width, 90, ticks);
    for (uint32_t i = 0; i < count; i++) {
        const double share = axis_place(&axis, ticks[i].value), x = plot.x + plot.width * share,
                     y = plot.y + plot.height;
        canvas_line(canvas, x, y, x, y + 3, pen_line(INK_FAINT, 1));
        if (ticks[i].is_major) {
            canvas_text(canvas, x, y + 10, share > 0.97 ? ANCHOR_END : ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT,
                        ticks[i].label);
        }
    }
}

void race_timeline_draw(struct canvas *canvas, const struct race *race) {
    enum { BAND_HEIGHT = 17, DOTS_HEIGHT = 10, KEY_HEIGHT = 13 };
    const struct rect area = race->layout.timeline;
    const double names = names_width(canvas, race), top = area.y + DOTS_HEIGHT;
    const struct rect axis = {area.x + names, top, area.width - names, area.height - DOTS_HEIGHT - 2 * KEY_HEIGHT - 1};
    const double lane_height = (axis.height - BAND_HEIGHT) / race->side_count, x = x_of(race, axis, race_now(race));
    struct lanes_view view = {
        .until = race_duration(race), .is_compact = true, .patience = race->sides[0].recording->patience};
    uint32_t stalest = 0;
    for (uint32_t side = 0; side < race->side_count; side++) {
        const struct rect lane = {axis.x, top + BAND_HEIGHT + side * lane_height + 3, axis.width, lane_height - 3};
        canvas_text_within(canvas, area.x, lane.y + lane.height / 2, names - 8, ANCHOR_START, TYPE_AXIS, INK_TEXT,
                           race_shown_name(race, side).text);
        view.marks = race->sides[side].recording->marks;
        view.plot = (struct rect){lane.x, lane.y, lane.width, lane_height};
        request_lanes_draw(canvas, &view);
        stalest = view.marks->stale_count > 0 ? side : stalest;
    }
    view.marks = race->sides[stalest].recording->marks;
    request_lanes_key(canvas, (struct rect){axis.x, axis.y + axis.height + KEY_HEIGHT + 5, axis.width, KEY_HEIGHT},
                      &view, NULL);
    canvas_rect(canvas, (struct rect){x, top + BAND_HEIGHT, axis.x + axis.width - x + 1, axis.height - BAND_HEIGHT},
                pen_fill(INK_PAPER, 0.68)); /* what is still to come */
    draw_ticks(canvas, race, axis);
    if (x_of(race, axis, race->sides[0].scenario->warmup) - axis.x > 60) {
        canvas_text(canvas, axis.x + 4, top + (BAND_HEIGHT + axis.height) / 2, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                    "warm-up");
    }
    canvas_line(canvas, x, top - 3, x, top + axis.height + 2, pen_line(INK_TEXT, 1.8)); /* below the names of faults */
    draw_events(canvas, race, (struct rect){axis.x, top, axis.width, BAND_HEIGHT});
    race_target(canvas, (struct rect){axis.x, area.y, axis.width, area.height}, RACE_TIMELINE, 0, 0);
}
