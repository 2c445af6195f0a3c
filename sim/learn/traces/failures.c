/* Attempts that fail or get no reply: how many, and whether a retry fails more often than a first attempt. */
#include "sim/base/maths.h"
#include "sim/base/memory.h"
#include "sim/learn/traces/learning.h"

#include <stdlib.h>

enum { LEAST_RETRIES = 30, LEAST_TIMEOUTS = 20, TIMEOUTS_PER_SLOW = 20 };

struct retry_seen {
    sim_time after; /* time since the previous attempt */
    bool is_error, is_unanswered;
};

struct tally {       /* of one service */
    double timeouts; /* sum of the times after which callers gave up */
    uint32_t slow;   /* replies that were late because of a queue */
    uint32_t late_errors, unanswered_again;
    struct retry_seen *retries;
};

static void count_attempt(struct learned_failures *failures, struct tally *tally, const struct visit *visit) {
    failures->attempts++;
    failures->errors += visit->is_error;
    failures->unanswered += visit->is_unanswered;
    if (visit->is_retry) {
        tally->retries = memory_grow(tally->retries, failures->retries, sizeof *tally->retries);
        tally->retries[failures->retries++] = (struct retry_seen){.after = visit->paused + visit->timeout,
                                                                  .is_error = visit->is_error,
                                                                  .is_unanswered = visit->is_unanswered};
    }
    failures->failed_again += visit->is_retry && visit->is_error;
    tally->unanswered_again += visit->is_retry && visit->is_unanswered;
    tally->late_errors += visit->is_error && visit->calls > 0;
    tally->timeouts += visit->is_unanswered ? (double)(visit->returned - visit->called) : 0;
}

/* ---- How long a failure lasts ----
 *
 * A retry that comes a time t after a failure is in the same period with probability 1 - t / period. Otherwise it fails
 * like a first attempt. */

struct lasting {
    sim_time period; /* 0: no end */
    double again;    /* share of failures within the same period */
    double fit;      /* log-likelihood of all retries */
};

static double chance_of_same(const struct retry_seen *retry, sim_time period) {
    return period == 0 || retry->after <= 0 ? 1 : retry->after < period ? 1 - (double)retry->after / (double)period : 0;
}

static struct lasting try_period(const struct learned_failures *failures, const struct tally *tally, double first,
                                 sim_time period) {
    double same = 0;
    for (uint32_t i = 0; i < failures->retries; i++) {
        same += chance_of_same(&tally->retries[i], period);
    }
    double again = same > 0 ? first + (failures->failed_again - first * failures->retries) / same : 1;
    struct lasting lasting = {.period = period, .again = again < 1 ? again : 1};
    for (uint32_t i = 0; i < failures->retries; i++) {
        const struct retry_seen *retry = &tally->retries[i];
        double fails = first + chance_of_same(retry, period) * (lasting.again - first);
        bool has_failed = retry->is_error || (retry->is_unanswered && failures->ignored > 0);
        lasting.fit += maths_log((has_failed ? fails : 1 - fails) + 1e-9);
    }
    return lasting;
}

/* The most likely period from 1 ms to 1 min, if it explains the retries clearly better than having no period. */
static struct lasting find_lasting(const struct learned_failures *failures, const struct tally *tally, double first) {
    const double clearly = 5;
    struct lasting best = try_period(failures, tally, first, 0);
    best.fit += clearly;
    for (sim_time milliseconds = 1; milliseconds <= 60000; milliseconds += milliseconds / 8 + 1) {
        struct lasting other = try_period(failures, tally, first, milliseconds * SIM_MILLISECOND);
        best = other.fit > best.fit ? other : best;
    }
    return best;
}

/* ---- Shares ---- */

/* Suppose that a share p of first attempts fails, and a clearly larger share q of retries. Then only some operations
 * are affected: they are p / q of all, and each of their attempts fails with probability q. */
static void find_shares(struct learned_failures *failures, const struct tally *tally) {
    double failed = failures->errors + failures->ignored, share = failed / failures->attempts;
    uint32_t firsts = failures->attempts - failures->retries;
    failures->affected = 1;
    if (failed == 0) {
        return;
    }
    if (failures->retries >= LEAST_RETRIES && firsts > 0) {
        double first = (failed - failures->failed_again) / firsts;
        double again = (double)failures->failed_again / failures->retries;
        double error = maths_sqrt(share * (1 - share) * (1.0 / firsts + 1.0 / failures->retries));
        if (first > 0 && again > first + 3 * error) {
            struct lasting lasting = find_lasting(failures, tally, first);
            failures->affected = first / lasting.again;
            failures->affected_for = lasting.period;
            share = lasting.again;
        }
    }
    failures->ignores = share * failures->ignored / failed;
    failures->fails = failures->errors > 0 ? share * failures->errors / failed / (1 - failures->ignores) : 0;
}

/* ---- Timeouts ----
 *
 * The scenario's queues already cause timeouts, so these must not also count towards a station's `ignores`. A queue is
 * the cause if other requests waited in it until shortly before their timeout. */

static sim_time nearly_too_long(const struct learned_failures *failures, const struct tally *tally) {
    return failures->unanswered > 0 ? (sim_time)(0.9 * tally->timeouts / failures->unanswered) : SIM_NEVER;
}

/* The spans of other systems do not show queues. At a service that has one, a slow request probably waited in it. */
static sim_time time_in_queues(const struct visits *visits, const struct visit *visit,
                               const struct learned_service *service) {
    if (visit->is_unanswered) {
        return 0;
    }
    return visit->is_exact       ? visits->requests[visit->request].queued
           : service->is_limited ? visit->returned - visit->called
                                 : 0;
}

static void explain_timeouts(struct learning *learning, struct learned_failures *failures, const struct tally *tally) {
    uint64_t explained = (uint64_t)TIMEOUTS_PER_SLOW * tally->slow;
    if (failures->unanswered >= explained + LEAST_TIMEOUTS) {
        failures->ignored = failures->unanswered - (uint32_t)explained;
        failures->failed_again +=
            (uint32_t)((uint64_t)tally->unanswered_again * failures->ignored / failures->unanswered);
    }
    if (tally->slow > learning->overload.slow) {
        learning->overload = (struct overload){.unanswered = failures->unanswered - failures->ignored,
                                               .slow = tally->slow,
                                               .queued = nearly_too_long(failures, tally)};
    }
}

void learn_failures(struct learning *learning) {
    const struct visits *visits = learning->visits;
    struct learned_service *services = learning->learned.services;
    struct tally *tallies = memory_new(learning->learned.service_count, sizeof *tallies);
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        uint32_t service = learning->service_of[visit->service] - 1;
        if (!visit->is_repeated || visit->is_error || visit->is_unanswered) {
            count_attempt(&services[service].failures, &tallies[service], visit);
        }
    }
    for (uint32_t i = 0; i < visits->count; i++) {
        const struct visit *visit = &visits->items[i];
        uint32_t service = learning->service_of[visit->service] - 1;
        sim_time queued = time_in_queues(visits, visit, &services[service]);
        tallies[service].slow += queued > nearly_too_long(&services[service].failures, &tallies[service]);
    }
    for (uint32_t i = 0; i < learning->learned.service_count; i++) {
        struct learned_failures *failures = &services[i].failures;
        explain_timeouts(learning, failures, &tallies[i]);
        failures->is_late = 2 * tallies[i].late_errors > failures->errors;
        services[i].calling = services[i].visits - failures->errors;
        if (failures->attempts > 0) {
            find_shares(failures, &tallies[i]);
        }
        free(tallies[i].retries);
    }
    free(tallies);
}
