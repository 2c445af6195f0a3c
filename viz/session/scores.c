#include "viz/session/scores.h"

#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "viz/canvas/reduce.h"
#include "viz/run/page_lanes.h"
#include "viz/run/request_marks.h"
#include "viz/session/narration.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define LONGEST_REQUEST (30 * SIM_SECOND) /* one that began earlier is not looked at */
#define LEAST_PATIENCE (300 * SIM_MILLISECOND)
enum { ALL_LANES = UINT8_MAX };

/* The reads, or the writes, of a lane in some time. */
struct tally {
    double asked, failed, waiting;   /* `waiting`: at its end, for unusually long */
    sim_time oldest, newest_success; /* when a waiting one, and a served one, began; -1: there is none */
    double median_s, longest_s;      /* of those that were served; NAN: none was */
};

static sim_time patience_of(const struct loaded_run *loaded) {
    return 4 * loaded->longest_round_trip > LEAST_PATIENCE ? 4 * loaded->longest_round_trip : LEAST_PATIENCE;
}

static sim_time end_of(const struct request_mark *mark) {
    return mark->invoked + llround((double)mark->took_s * 1e9);
}

static bool is_of(const struct request_mark *mark, uint32_t lane) {
    return lane == ALL_LANES || mark->lane == lane;
}

static struct tally count_requests(const struct loaded_run *loaded, uint32_t lane, enum access access,
                                   struct interval time) {
    const struct request_marks *marks = loaded->facts->marks;
    const uint32_t first = request_marks_first_from(marks, time.from - LONGEST_REQUEST);
    const uint32_t end = request_marks_first_from(marks, time.until + 1);
    struct tally tally = {.oldest = -1, .newest_success = -1};
    double *times = memory_new(end - first + (size_t)1, sizeof *times);
    size_t served = 0;
    for (const struct request_mark *it = marks->items + first; it < marks->items + end; it++) {
        if (!is_of(it, lane) || (it->group == GROUP_WRITES) != (access == ACCESS_WRITE) || end_of(it) <= time.from) {
            continue;
        }
        if (end_of(it) <= time.until) {
            tally.asked += it->weight;
            tally.failed += it->outcome != MARK_SERVED ? it->weight : 0;
        }
        if (end_of(it) <= time.until && it->outcome == MARK_SERVED) {
            times[served++] = (double)it->took_s;
            tally.newest_success = it->invoked;
        } else if (end_of(it) > time.until && it->invoked < time.until - patience_of(loaded)) {
            tally.waiting += it->weight;
            tally.oldest = tally.oldest < 0 ? it->invoked : tally.oldest;
        }
    }
    sort_numbers(times, served);
    tally.median_s = served > 0 ? quantile_at(times, served, 0.5) : (double)NAN;
    tally.longest_s = served > 0 ? times[served - 1] : (double)NAN;
    free(times);
    return tally;
}

static uint64_t count_ended(const struct request_mark *marks, uint32_t count, uint32_t lane, struct interval time) {
    uint64_t ended = 0;
    for (uint32_t i = 0; i < count; i++) {
        ended += marks[i].invoked <= time.until && is_of(&marks[i], lane) && end_of(&marks[i]) > time.from &&
                 end_of(&marks[i]) <= time.until;
    }
    return ended;
}

/* The table of service judges only reads of keys. The pages of a feed have their own check. */
static struct stale_reads count_stale(const struct facts *facts, uint32_t lane, struct interval time) {
    const struct request_marks *marks = facts->marks;
    struct stale_reads reads = {.stale = count_ended(marks->stale, marks->stale_count, lane, time)};
    reads.reads = reads.stale + count_ended(marks->fresh, marks->fresh_count, lane, time);
    if (facts->pages == NULL) {
        return reads;
    }
    const struct page_lanes lanes = page_lanes_of(facts);
    for (const struct judged_page *it = facts->pages->items; it < facts->pages->items + facts->pages->count; it++) {
        if (it->load->completed > time.from && it->load->completed <= time.until &&
            (lane == ALL_LANES || marks->lane_count == 1 ||
             text_is_same(lanes.names[page_lanes_find(&lanes, facts, it->load)], marks->lanes[lane].name.text))) {
            reads.reads++;
            reads.stale += it->has[PAGE_STALE];
        }
    }
    return reads;
}

/* ---- The table ---- */

static struct phrase share_words(double part, double whole) {
    if (whole == 0 || part == 0 || part >= whole) {
        return phrase_of("%s", whole == 0 ? "–" : part == 0 ? "none" : "all");
    }
    return phrase_of("%.0f%%", fmin(fmax(100 * part / whole, 1), 99));
}

/* A median of earlier successes must not hide that nothing is answered any more. */
static struct phrase time_words(const struct tally *tally, sim_time now, bool *is_bad) {
    *is_bad = true;
    if (isnan(tally->median_s) && tally->failed > 0) {
        return phrase_of("not served");
    }
    if (tally->waiting > 0 && tally->newest_success < tally->oldest) {
        return phrase_of("waits %.1f s", fact_seconds(now - tally->oldest));
    }
    *is_bad = false;
    return isnan(tally->median_s) ? phrase_of("–") : stopwatch_words(llround(tally->median_s * 1e9));
}

/* A stop of the lane that lasts, or has ended in the last seconds; NULL: none. */
static const struct lane_stop *recent_stop(const struct request_marks *marks, uint32_t lane, sim_time now) {
    for (const struct lane_stop *it = marks->stops; it < marks->stops + marks->stop_count; it++) {
        const double ago_s = fact_seconds(now) - it->from_s - it->length_s;
        if (it->lane == lane && !it->is_cut_off && it->from_s < fact_seconds(now) &&
            ago_s < fact_seconds(SCORED_TIME)) {
            return it;
        }
    }
    return NULL;
}

struct score score_of_lane(const struct loaded_run *loaded, uint32_t lane, sim_time now) {
    assert(loaded->facts->marks != NULL && lane < loaded->facts->marks->lane_count);
    const struct interval time = {now - SCORED_TIME, now};
    const struct tally reads = count_requests(loaded, lane, ACCESS_READ, time);
    const struct tally writes = count_requests(loaded, lane, ACCESS_WRITE, time);
    const struct stale_reads stale = count_stale(loaded->facts, lane, time);
    const struct lane_stop *stop = recent_stop(loaded->facts->marks, lane, now);
    const double failed = reads.failed + writes.failed, waiting = reads.waiting + writes.waiting;
    struct score score = {
        .is_bad = {[SCORE_UNSERVED] = failed + waiting > 0 || stop != NULL, [SCORE_STALE] = stale.stale > 0}};
    score.texts[SCORE_READ] = time_words(&reads, now, &score.is_bad[SCORE_READ]);
    score.texts[SCORE_WRITE] = time_words(&writes, now, &score.is_bad[SCORE_WRITE]);
    score.texts[SCORE_UNSERVED] = share_words(failed, reads.asked + writes.asked);
    score.texts[SCORE_STALE] = share_words((double)stale.stale, (double)stale.reads);
    if (stale.reads > 0 && stale.stale == 0 && loaded->facts->marks->stale_count > 0) {
        score.texts[SCORE_STALE] = phrase_of("none now");
    }
    if (failed == 0 && waiting > 0) {
        score.texts[SCORE_UNSERVED] = phrase_of("%s waiting", phrase_count(waiting).text);
    } else if (failed == 0 && stop != NULL) {
        const bool lasts = stop->from_s + stop->length_s > fact_seconds(now);
        score.texts[SCORE_UNSERVED] =
            lasts ? phrase_of("stopped") : phrase_of("stop %s", phrase_seconds(stop->length_s).text);
    }
    return score;
}

/* ---- What the latest fault has cost ---- */

/* "Tokyo", "Virginia and Tokyo", "3 regions". `lanes` has a bit for each. */
static struct phrase lane_words(const struct request_marks *marks, uint32_t lanes) {
    const int count = __builtin_popcount(lanes);
    assert(count > 0);
    const char *first = marks->lanes[__builtin_ctz(lanes)].name.text;
    if (count > 2) {
        return phrase_of("%d regions", count);
    }
    return count == 1 ? phrase_of("%s", first)
                      : phrase_of("%s and %s", first, marks->lanes[31 - __builtin_clz(lanes)].name.text);
}

/* "did not serve Tokyo", "let Tokyo read, but not write": in the last seconds of this time. "": all was served. */
static struct phrase unserved_words(const struct loaded_run *loaded, struct interval time) {
    static const char *const verbs[2][ACCESS_COUNT] = {{"read", "write"}, {"load pages", "post"}};
    const struct request_marks *marks = loaded->facts->marks;
    uint32_t unserved[ACCESS_COUNT] = {0}, served[ACCESS_COUNT] = {0};
    time.from = time.from > time.until - SCORED_TIME ? time.from : time.until - SCORED_TIME;
    for (uint32_t i = 0; i < marks->lane_count * ACCESS_COUNT; i++) {
        const struct tally tally = count_requests(loaded, i / ACCESS_COUNT, (enum access)(i % ACCESS_COUNT), time);
        uint32_t *lanes = tally.failed >= NOT_SERVED_SHARE * tally.asked ? unserved : served;
        lanes[i % ACCESS_COUNT] |= (uint32_t)(tally.asked > 0) << i / ACCESS_COUNT;
    }
    const uint32_t harmed = unserved[ACCESS_READ] | unserved[ACCESS_WRITE];
    for (int access = 0; access < ACCESS_COUNT && harmed != 0; access++) {
        if ((served[access] & harmed) == harmed) {
            const char *const *own = verbs[loaded->scenario->workloads[0].kind == WORKLOAD_FEED];
            return phrase_of("let %s %s, but not %s", lane_words(marks, harmed).text, own[access], own[1 - access]);
        }
    }
    return harmed != 0 ? phrase_of("did not serve %s", lane_words(marks, harmed).text) : (struct phrase){""};
}

/* Whether a request of this time has failed so far, or waited for unusually long. */
static bool has_held_up(const struct loaded_run *loaded, struct interval time) {
    bool has = false;
    for (enum access access = 0; access < ACCESS_COUNT; access++) {
        const struct tally tally = count_requests(loaded, ALL_LANES, access, time);
        has = has || tally.failed + tally.waiting > 0 || tally.longest_s > fact_seconds(patience_of(loaded));
    }
    return has;
}

static struct phrase service_words(const struct loaded_run *loaded, const struct recorded_fault *fault,
                                   struct interval time, sim_time now) {
    const struct phrase where = fault->stopped_lanes != 0
                                    ? phrase_of(" in %s", lane_words(loaded->facts->marks, fault->stopped_lanes).text)
                                    : (struct phrase){""};
    const double now_s = fact_seconds(now), stop_ends_s = fault->stop.from_s + fault->stop.length_s;
    /* Beside users that are cut off, the step to a farther replica is not worth a word. */
    const double least_s = fault->cuts_off_users && fault->stopped_lanes != 0 ? PAUSE_S : NOTICED_STOP_S;
    const bool has_stop =
        fault->stop.length_s >= least_s && fault->stop.from_s < now_s && stop_ends_s > fact_seconds(fault->from);
    if (has_stop && now_s < stop_ends_s) {
        return phrase_of("has stopped%s for %s so far", where.text, phrase_seconds(now_s - fault->stop.from_s).text);
    }
    const struct phrase stop =
        phrase_of("stopped%s for %s", where.text, phrase_seconds(has_stop ? fault->stop.length_s : 0).text);
    const struct phrase unserved = fault->cuts_off_users ? unserved_words(loaded, time) : (struct phrase){""};
    if (unserved.text[0] != '\0') {
        return phrase_of("%s%s%s", has_stop ? stop.text : "", has_stop ? ", and then " : "", unserved.text);
    }
    if (has_stop) {
        return stop;
    }
    return phrase_of("%s", has_held_up(loaded, time) ? "held up some requests" : "kept serving");
}

struct phrase score_cost_words(const struct loaded_run *loaded, sim_time now) {
    const struct recording *recording = loaded->recording;
    const struct recorded_fault *fault = NULL;
    bool is_all_over = true; /* a loss has no time, so it is only told after all faults */
    for (uint32_t i = 0; recording != NULL && i < recording->fault_count; i++) {
        fault = recording->faults[i].from <= now ? &recording->faults[i] : fault;
        is_all_over = is_all_over && (recording->faults[i].until <= now || now >= loaded->scenario->duration);
    }
    if (fault == NULL || loaded->is_preview || loaded->facts->marks == NULL || now < fault->from + SHORTEST_PERIOD) {
        return (struct phrase){""};
    }
    const sim_time ends = fault->until > fault->from + SHORTEST_PERIOD ? fault->until : fault->from + SHORTEST_PERIOD;
    const struct interval time = {fault->from, now < ends ? now : ends};
    const struct stale_reads reads =
        now < fault->period_ends ? count_stale(loaded->facts, ALL_LANES, time) : fault->stale;
    const struct phrase stale = phrase_of(", and %s of its %s were stale", phrase_share(cells_stale_share(reads)).text,
                                          loaded->facts->pages != NULL ? "pages" : "reads");
    const struct findings *findings = &loaded->report.findings;
    const bool loses_writes = findings_find(findings, FINDING_WRITES_LOST) != NULL ||
                              findings_find(findings, FINDING_COPIES_DESTROYED) != NULL;
    return phrase_of("%s%s.%s", service_words(loaded, fault, time, now).text, reads.stale > 0 ? stale.text : "",
                     is_all_over && loses_writes ? " It lost acknowledged writes." : "");
}
