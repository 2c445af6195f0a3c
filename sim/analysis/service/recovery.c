/* A request is suspect if it fails, is slow or is stale. Some are so without a fault, so the question is where their
 * share falls back to the usual one. A stretch of requests is abnormal if it has too many suspects for chance. It ends
 * where their excess is the greatest number of standard deviations; the search then goes on from there. */
#include "sim/analysis/service/recovery.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/measure/quantile.h"

#include <math.h>
#include <stdlib.h>

#define LEAST_SLOWER SIM_MILLISECOND /* a smaller difference is not worth a word */
#define OLDER SIM_SECOND             /* a value that is this much older than any without a fault is no chance */
/* The share of suspects must double to be worth a word, but by at least, and at most, this much. */
#define LEAST_RISE 0.02
#define MOST_RISE 0.1

enum {
    DEVIATIONS = 4, /* the suspects must exceed their usual number by this many standard deviations */
    /* Fewer suspects prove nothing. And if this many were expected and none came, they have ended (the rule of three).
     */
    FEW = 3
};

/* A blocked client of a closed load begins no request, so there the reply tells when it is served again. */
static sim_time time_of(const struct noted_request *request) {
    return request->is_closed ? request->completed : request->invoked;
}

static inline bool is_tested(const struct noted_request *request, const struct recovery_test *test,
                             struct interval time) {
    const bool applies = test->symptom != SYMPTOM_SLOW || !request->has_failed;
    return applies && request_is_counted(request) && time_of(request) >= time.from && request->completed <= time.until;
}

static inline bool is_suspect(const struct noted_request *request, const struct recovery_test *test) {
    if (test->limit == SIM_NEVER) {
        return request->is_stalled || (request->has_waited && !request->is_held);
    }
    if (request->is_like_control) {
        return false;
    }
    if (test->symptom == SYMPTOM_STALE) {
        return request->is_stale && request->age > test->limit;
    }
    return test->symptom == SYMPTOM_FAILS ? request->has_failed : request->completed - request->invoked > test->limit;
}

/* In a thinned list, outcomes are counted exactly, but times are a sample. */
static double weight_of(const struct noted_request *request, const struct recovery_test *test) {
    return test->symptom == SYMPTOM_SLOW ? 1 : request->count;
}

static double suspect_share(const struct request_list *whole, const struct recovery_test *test, struct interval time) {
    const struct request_list list = request_list_around(whole, time);
    double tested = 0, suspects = 0;
    for (const struct noted_request *it = list.items; it < list.items + list.count; it++) {
        if (is_tested(it, test, time)) {
            tested += weight_of(it, test);
            suspects += is_suspect(it, test) ? weight_of(it, test) : 0;
        }
    }
    return tested > 0 ? suspects / tested : 0;
}

static bool has_suspect(const struct request_list *list, const struct recovery_test *test, struct interval time) {
    for (const struct noted_request *it = list->items; it < list->items + list->count; it++) {
        if (is_suspect(it, test) && is_tested(it, test, time)) {
            return true;
        }
    }
    return false;
}

struct stretch {
    uint32_t end; /* index after its last request */
    double tested, suspects;
    sim_time last; /* the time of its last suspect */
};

static bool is_abnormal(const struct stretch *stretch, const struct recovery_test *test, double usual) {
    const double expected = usual * stretch->tested, rise = fmax(fmin(usual, MOST_RISE), LEAST_RISE);
    return test->is_strict || (stretch->suspects >= expected + FEW + DEVIATIONS * sqrt(expected * (1 - usual)) &&
                               stretch->suspects >= (usual + rise) * stretch->tested);
}

/* Returns the most abnormal stretch that begins at `first`; it has no suspects if none is abnormal. `all` gets the
 * stretch from there to the end. */
static struct stretch find_stretch(const struct request_list *list, uint32_t first, const struct recovery_test *test,
                                   struct interval after, double usual, struct stretch *all) {
    struct stretch best = {0};
    double best_score = 0;
    *all = best;
    for (uint32_t i = first; i < list->count; i++) {
        const struct noted_request *it = &list->items[i];
        if (!is_tested(it, test, after)) {
            continue;
        }
        all->tested += weight_of(it, test);
        if (!is_suspect(it, test)) {
            continue;
        }
        all->suspects += weight_of(it, test);
        all->end = i + 1;
        all->last = time_of(it) > all->last ? time_of(it) : all->last;
        const double excess = all->suspects - usual * all->tested;
        const double score = test->is_strict ? all->suspects : excess * excess / all->tested;
        if (score > best_score && is_abnormal(all, test, usual)) {
            best = *all;
            best_score = score;
        }
    }
    return best;
}

/* Returns whether the symptom lasts. */
static bool apply_test(const struct request_list *whole, const struct request_list *normal,
                       const struct recovery_test *test, struct interval after, struct recovery *recovery) {
    const struct request_list list = request_list_around(whole, after);
    if (!has_suspect(&list, test, after)) {
        return false;
    }
    /* A load that changes over time may make the control run worse in just this time. */
    const double usual = fmax(test->usual, suspect_share(normal, test, after));
    struct stretch last = {0}, rest;
    for (struct stretch next; (next = find_stretch(&list, last.end, test, after, usual, &rest)).suspects > 0;) {
        last = next;
        recovery->until = last.last >= recovery->until ? last.last + 1 : recovery->until;
    }
    if (last.suspects == 0) {
        return false;
    }
    if (test->symptom == SYMPTOM_FAILS && last.last >= recovery->failing_until) {
        recovery->failing_until = last.last + 1;
    }
    /* It has only ended if the remaining requests are nearer to the usual share than to that of the last stretch. */
    const double if_abnormal = rest.tested * last.suspects / last.tested;
    const bool has_ended = if_abnormal - rest.suspects >= FEW && 2 * rest.suspects < if_abnormal + usual * rest.tested;
    return !has_ended && last.last - after.from > after.until - last.last;
}

struct recovery recovery_measure(const struct run_requests *requests, const struct usual_service *usual,
                                 struct interval after, struct period_cells *period) {
    struct recovery recovery = {.until = after.from, .failing_until = after.from};
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        for (size_t i = 0; i < READ_TESTS; i++) {
            if (apply_test(&requests->judged[region], &usual->requests->judged[region], &usual->of_reads[region][i],
                           after, &recovery)) {
                period->lasting[SYMPTOM_STALE] |= 1u << region;
            }
        }
        for (size_t i = 0; i < (size_t)ACCESS_COUNT * CELL_TESTS; i++) {
            const size_t access = i / CELL_TESTS;
            const struct recovery_test *test = &usual->of_cell[region][access][i % CELL_TESTS];
            if (apply_test(&requests->of[region][access], &usual->requests->of[region][access], test, after,
                           &recovery)) {
                period->lasting[test->symptom] |= 1u << region;
            }
        }
    }
    const uint32_t lasting =
        period->lasting[SYMPTOM_FAILS] | period->lasting[SYMPTOM_SLOW] | period->lasting[SYMPTOM_STALE];
    period->recovery_s = lasting != 0 ? (double)INFINITY : (double)(recovery.until - after.from) / 1e9;
    if (lasting != 0 || recovery.until > after.until) {
        recovery.until = after.until;
    }
    return recovery;
}

/* ---- What is usual ---- */

/* A part of a run is only a sample of what is usual, and may have missed a few suspects. */
static struct recovery_test new_test(const struct request_list *normal, bool is_control, struct recovery_test test) {
    test.usual = suspect_share(normal, &test, (struct interval){0, SIM_NEVER});
    if (!is_control && !test.is_strict && normal->count > 0) {
        test.usual = fmin(test.usual + (double)FEW / normal->count, 1);
    }
    return test;
}

static void add_cell_tests(const struct request_list *normal, bool is_control, bool never_fails,
                           struct recovery_test *tests) {
    static const uint32_t permilles[] = {500, 990};
    int64_t *times = memory_new(normal->count, sizeof *times);
    uint32_t count = 0;
    for (const struct noted_request *it = normal->items; it < normal->items + normal->count; it++) {
        if (!it->has_failed && request_is_counted(it)) {
            times[count++] = it->completed - it->invoked;
        }
    }
    sort_integers(times, count);
    *tests++ = new_test(normal, is_control, (struct recovery_test){.symptom = SYMPTOM_FAILS, .is_strict = never_fails});
    *tests++ = (struct recovery_test){.symptom = SYMPTOM_SLOW, .limit = SIM_NEVER, .is_strict = true};
    for (size_t i = 0; i < sizeof permilles / sizeof permilles[0]; i++) {
        sim_time limit = SIM_NEVER;
        if (count > 0) {
            limit = (sim_time)(CLEARLY_SLOWER * (double)times[quantile_rank(count, permilles[i]) - 1]) + LEAST_SLOWER;
        }
        *tests++ = new_test(normal, is_control, (struct recovery_test){.symptom = SYMPTOM_SLOW, .limit = limit});
    }
    free(times);
}

/* -1: no read was stale. */
static sim_time find_oldest(const struct run_requests *normal) {
    sim_time oldest = -1;
    for (const struct request_list *list = normal->judged; list < normal->judged + CHOICE_MOST_REGIONS; list++) {
        for (uint32_t i = 0; i < list->count; i++) {
            if (list->items[i].is_stale && list->items[i].age > oldest) {
                oldest = list->items[i].age;
            }
        }
    }
    return oldest;
}

void usual_service_measure(const struct run_requests *normal, bool is_control, struct usual_service *usual) {
    const sim_time oldest = find_oldest(normal);
    const struct recovery_test stale = {.symptom = SYMPTOM_STALE, .limit = -1};
    const struct recovery_test older = {
        .symptom = SYMPTOM_STALE, .limit = oldest < 0 && is_control ? -1 : oldest + OLDER, .is_strict = true};
    const bool never_fails = requests_count_failed(normal, (struct interval){0, SIM_NEVER}) == 0;
    usual->requests = normal;
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        usual->of_reads[region][0] = new_test(&normal->judged[region], is_control, stale);
        usual->of_reads[region][1] = new_test(&normal->judged[region], is_control, older);
        for (int access = 0; access < ACCESS_COUNT; access++) {
            add_cell_tests(&normal->of[region][access], is_control, never_fails, usual->of_cell[region][access]);
        }
    }
}
