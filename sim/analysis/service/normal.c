#include "sim/analysis/service/normal.h"

#include "sim/analysis/service/counting.h"
#include "sim/analysis/service/recovery.h"

#include <math.h>

static void count_time(const struct run_requests *requests, struct interval time, struct period_cells *period) {
    *period = (struct period_cells){.has_happened = true, .time = time, .recovery_s = (double)NAN};
    counting_fill(requests, &(struct period_times){.during = time, .blamed = time}, period);
}

/* Copies the requests outside these times. If that leaves none, the phases are all that is normal. */
static void copy_outside(const struct run_requests *requests, sim_time until, struct intervals *troubled,
                         struct run_requests *copy) {
    struct intervals all = {0};
    intervals_add(&all, 0, until);
    intervals_tidy(troubled);
    struct intervals calm = intervals_minus(&all, troubled);
    if (requests_copy_within(requests, &calm, copy) == 0) {
        requests_copy_within(requests, &all, copy);
    }
    intervals_free(&calm);
    intervals_free(&all);
}

/* Returns when the system is normal again. */
static sim_time measure_phase(const struct run_requests *requests, const struct usual_service *usual,
                              struct interval during, sim_time next, struct period_cells *period) {
    struct period_times times = {.during = during, .blamed = during};
    *period =
        (struct period_cells){.has_happened = true, .has_touched = true, .time = during, .recovery_s = (double)NAN};
    if (during.until < next) {
        times.blamed.until = recovery_measure(requests, usual, (struct interval){during.until, next}, period).until;
    }
    counting_fill(requests, &times, period);
    return times.blamed.until;
}

void normal_measure(const struct run_requests *requests, const struct fault_periods *plan, struct interval time,
                    struct period_cells *periods) {
    if (plan->phase_count == 0) {
        count_time(requests, time, &periods[NORMAL_PERIOD]);
        return;
    }
    const struct fault_period *phases = &plan->items[plan->count];
    const sim_time until = time.until < plan->end ? time.until : SIM_NEVER; /* requests can end after the run */
    struct intervals troubled = {0};
    struct run_requests calm;
    struct usual_service usual;
    intervals_add(&troubled, phases[0].from, SIM_NEVER);
    copy_outside(requests, until, &troubled, &calm);
    usual_service_measure(&calm, false, &usual);
    troubled.count = 0;
    for (uint32_t i = 0; i < plan->phase_count; i++) {
        const sim_time next = i + 1 < plan->phase_count ? phases[i + 1].from : plan->end;
        const struct interval during = {phases[i].from, phases[i].until};
        intervals_add(&troubled, during.from,
                      measure_phase(requests, &usual, during, next, &periods[1 + plan->count + i]));
    }
    requests_free(&calm);
    copy_outside(requests, until, &troubled, &calm);
    count_time(&calm, time, &periods[NORMAL_PERIOD]);
    requests_free(&calm);
    intervals_free(&troubled);
}

struct failure_shares normal_count_failures(const struct run_requests *requests, struct interval time,
                                            sim_time started) {
    struct failure_shares failures = {0};
    if (started > time.from && started - time.from < time.until - started) {
        time.from = started;
    }
    if (requests_count_failed(requests, time) == 0) {
        return failures;
    }
    struct period_cells counts = {0};
    counting_fill(requests, &(struct period_times){.during = time, .blamed = time, .skips_times = true}, &counts);
    const struct cell total = cells_total(&counts);
    failures.share = cell_failed_share(&total);
    for (uint32_t region = 0; region < CHOICE_MOST_REGIONS; region++) {
        const struct cell both = cells_sum(&counts, 1u << region, OUTAGE_OF_ALL);
        if (cell_failed_share(&both) > failures.worst_share) {
            failures.worst_share = cell_failed_share(&both);
            failures.worst_region = region;
        }
        for (uint32_t access = 0; access < ACCESS_COUNT; access++) {
            if (cell_failed_share(&counts.cells[region][access]) >= NOT_SERVED_SHARE) {
                failures.unserved |= (uint8_t)(1u << access);
            }
        }
    }
    return failures;
}
