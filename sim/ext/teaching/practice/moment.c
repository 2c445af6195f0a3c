#include "sim/ext/teaching/practice/moment.h"

#include "sim/base/compare.h"
#include "sim/base/units.h"
#include "sim/ext/services/report/cause.h"
#include "sim/report/causes/trouble.h"
#include "sim/report/check_words.h"
#include "sim/report/goals.h"
#include "sim/report/reasons.h"
#include "sim/report/story/story.h"
#include "sim/trace/critical_paths.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FOLLOWED = 20 };

/* ---- What operations waited for ---- */

static sim_time latency_of(const struct operation *operation) {
    return operation->completed == SIM_NEVER ? 0 : operation->completed - operation->invoked;
}

/* Chooses the slowest successful operations that began in that time, or the failed ones if none succeeded. With
 * `is_about_failures`, failed operations are preferred instead. */
static uint32_t choose_slowest(const struct run *run, sim_time from, sim_time until, uint32_t *chosen,
                               bool *has_failed) {
    const struct history *history = load_history(run->load);
    uint32_t count = 0;
    for (int pass = 0; pass < 2 && count == 0; pass++) {
        *has_failed = pass == 1;
        for (uint32_t i = 0; i < history->count; i++) {
            const struct operation *operation = &history->operations[i];
            bool is_wanted = operation->invoked >= from && operation->invoked < until && latency_of(operation) > 0 &&
                             !operation->is_expiry && (operation->outcome == OUTCOME_OK) != *has_failed;
            uint32_t at = count;
            if (!is_wanted) {
                continue;
            }
            while (at > 0 && latency_of(&history->operations[chosen[at - 1]]) < latency_of(operation)) {
                at--;
            }
            if (at < FOLLOWED) {
                count += count < FOLLOWED;
                memmove(&chosen[at + 1], &chosen[at], (count - at - 1) * sizeof *chosen);
                chosen[at] = i;
            }
        }
    }
    return count;
}

/* "The slowest operations then took 2.1 s, 86% of it waiting for a core of database/1." */
static void tell_waits(const struct run *run, struct deciding_moment *moment) {
    const double worth_telling = 0.5; /* minimum share of their time; a smaller share explains nothing */
    uint32_t chosen[FOLLOWED + 1];
    bool has_failed;
    uint32_t count = choose_slowest(run, moment->at, moment->until, chosen, &has_failed);
    if (count == 0) {
        return;
    }
    sim_time longest = latency_of(&load_history(run->load)->operations[chosen[0]]), total = 0, most = 0;
    qsort(chosen, count, sizeof *chosen, compare_uint32s);
    struct critical_paths paths = critical_paths_of(run, chosen, count);
    uint32_t nodes = cluster_node_count(run->cluster);
    sim_time *sums = calloc((size_t)nodes * PART_COUNT, sizeof *sums);
    uint32_t worst = 0;
    for (uint32_t i = 0; i < paths.count; i++) {
        for (uint32_t j = 0; j < paths.items[i].segments.count; j++) {
            const struct path_segment *segment = &paths.items[i].segments.items[j];
            node_id node = segment->part == PART_RETRY && segment->peer != NODE_NONE ? segment->peer : segment->node;
            total += segment->until - segment->from;
            if (node < nodes) {
                uint32_t index = node * PART_COUNT + (uint32_t)segment->part;
                sums[index] += segment->until - segment->from;
                worst = sums[index] > sums[worst] ? index : worst;
            }
        }
    }
    most = sums[worst];
    if (total > 0 && (double)most >= worth_telling * (double)total) {
        char time[32], share[32];
        enum part part = (enum part)(worst % PART_COUNT);
        snprintf(moment->waits, sizeof moment->waits, "The slowest %s then took %s, %s of it %s%s at %s.",
                 has_failed ? "failed operations" : "operations",
                 units_print_duration(time, sizeof time, (double)longest / 1e9),
                 units_print_share(share, sizeof share, (double)most / (double)total),
                 part == PART_SERVICE || part == PART_NETWORK ? "" : "waiting ", part_phrases[part],
                 cluster_name(run->cluster, worst / PART_COUNT));
    }
    free(sums);
    critical_paths_free(&paths);
}

/* ---- What happened ---- */

/* Uses the last line of the story before `latest`, the end of the first slice. If that line is less than a slice before
 * the moment, the moment begins there. */
static void tell_event(const struct run *run, sim_time latest, struct deciding_moment *moment) {
    struct story story;
    const struct story_line *found = NULL;
    story_tell_decided(run, moment->at, &story);
    for (uint32_t i = 0; i < story.count; i++) {
        const struct story_line *line = &story.lines[i];
        if (line->at <= latest && line->rank != STORY_ROUTINE && !line->is_violation) {
            found = line;
        }
    }
    if (found != NULL) {
        char at[32];
        if (found->at < moment->at && moment->at - found->at <= latest - moment->at) {
            moment->at = found->at - found->at % SIM_MILLISECOND;
        }
        snprintf(moment->event, sizeof moment->event, "%s: %s", units_print_moment(at, sizeof at, found->at),
                 found->text);
    }
}

static void moment_of_metric(const struct run *run, const struct expectation *goal, struct deciding_moment *moment) {
    struct interval period;
    sim_time first_until;
    if (trouble_period(run, goal, &period, &first_until)) {
        moment->at = period.from;
        moment->until = period.until;
        tell_event(run, first_until, moment);
        tell_waits(run, moment);
    }
}

/* Copies as many of the first lines as fit. */
static void copy_evidence(const char *evidence, char text[MOMENT_WORDS_BYTES]) {
    enum { MOST_LINES = 4 };
    size_t length = 0;
    for (int line = 0; line < MOST_LINES && evidence[length] != '\0'; line++) {
        size_t next = length + (length > 0) + strcspn(evidence + length + (length > 0), "\n");
        if (next >= MOMENT_WORDS_BYTES) {
            break;
        }
        length = next;
    }
    snprintf(text, MOMENT_WORDS_BYTES, "%.*s", (int)length, evidence);
}

static void moment_of_check(const struct run *run, const struct run_check *check, struct deciding_moment *moment) {
    sim_time at = trouble_time(run, check);
    moment->at = moment->until = at < 0 ? -1 : at - at % SIM_MILLISECOND;
    const struct phrase missed = check_missed_words(run, check, goal_text_of_check(run, check));
    const struct phrase cause = cause_of_check(run, check).words;
    char when[32] = "";
    if (at >= 0) {
        units_print_moment(when, sizeof when, at);
    }
    snprintf(moment->event, sizeof moment->event, "%s%s%.250s.%s%.300s", when, at >= 0 ? ": " : "", missed.text,
             cause.text[0] != '\0' ? " " : "", cause.text);
    copy_evidence(check_detail(run, check).text, moment->evidence);
}

void moment_of_goal(const struct run *run, uint32_t expectation, struct deciding_moment *moment) {
    const struct expectation *goal = &run->scenario->expectations[expectation];
    *moment = (struct deciding_moment){.at = -1, .until = -1};
    if (goal->kind == EXPECT_METRIC) {
        moment_of_metric(run, goal, moment);
    }
    for (uint32_t i = 0; i < run->result->check_count && goal->kind == EXPECT_CHECK && moment->event[0] == '\0'; i++) {
        if (strcmp(run->result->checks[i].name, goal->subject) == 0 &&
            run->result->checks[i].result.verdict == VERDICT_VIOLATED) {
            moment_of_check(run, &run->result->checks[i], moment);
        }
    }
}

void moment_of_broken(const struct run *run, struct deciding_moment *moment) {
    *moment = (struct deciding_moment){.at = -1, .until = -1};
    for (uint32_t i = 0; i < run->result->check_count && moment->event[0] == '\0'; i++) {
        if (run_check_is_unexpected(&run->result->checks[i]) && !run->result->checks[i].was_asked) {
            moment_of_check(run, &run->result->checks[i], moment);
        }
    }
}
