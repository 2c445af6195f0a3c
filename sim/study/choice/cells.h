/* One seed's part of the table of a comparison: period by region by kind of request. It has no pointers, so it can
 * travel between processes. A figure without samples is NAN.
 *
 * The first period is normal operation, from a run without faults. The others are those of periods.h. Such a period
 * has the requests that begin during its faults. It also has those that the faults make fail or stale: in flight at
 * the start, or while the design recovers. */
#ifndef SIM_STUDY_CHOICE_CELLS_H
#define SIM_STUDY_CHOICE_CELLS_H

#include "sim/check/verdict.h"
#include "sim/study/choice/causes.h"
#include "sim/study/choice/periods.h"
#include "sim/study/choice/recovery.h"

enum { NORMAL_PERIOD = 0, MOST_PERIODS = 1 + MOST_FAULT_PERIODS };

struct cell {
    /* Requests. For a closed load they are seconds of the region's clients, the same for reads and writes, because a
     * blocked client asks for neither. */
    double asked, failed;
    /* The part of `failed` that succeeded after all: when the fault had ended or, in a closed load, after a timeout. */
    double waited;
    /* Times of the requests that did not fail. Reads of empty keys are left out, if there are enough others. */
    double median_s, p99_s;
};

/* The longest time from the start of a request until it, or a later one, succeeds in any region. */
struct outage {
    double length_s;
    bool is_open; /* it still lasts at the next period, or at the end of the run */
};
enum { OUTAGE_OF_ALL = ACCESS_COUNT, OUTAGE_KINDS }; /* after the outages of reads and of writes */

struct period_cells {
    bool has_happened, has_touched; /* a fault began; it affected a node, a message or a disk */
    uint32_t idle_faults;           /* that began, and affected nothing */
    struct cell cells[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    double others_asked, others_failed; /* requests that are neither reads nor writes */
    struct stale_reads stale;
    double oldest_s; /* age of the stalest value */
    double lost_writes;
    double split_keys; /* that took conflicting writes on two sides; posts and sets merge instead */
    /* The longest time in which reads, or writes, succeeded nowhere, among the regions that were served again. 0 if a
     * stretch of the period serves them nowhere, because that is more than a pause. */
    double pause_s;
    struct outage outages[OUTAGE_KINDS]; /* from the start of the faults to the next period */
    double down_from_s; /* from this time of the run to its end it serves nothing, after it has served; 0: not so */
    struct period_causes causes;
    /* From the end of the faults until the design is normal again. INFINITY: it is not by the next period or the end,
     * and `lasting` says why (recovery.h). NAN: the faults do not end. */
    double recovery_s;
    uint32_t lasting[SYMPTOM_COUNT];
    uint32_t leader_region; /* of the node that led for longest; CONFIG_NO_REGION: none */
};

struct run_cells {
    struct period_cells periods[MOST_PERIODS];
    uint32_t period_count;
    /* What the check no-lost-writes finds if no period has `lost_writes`. It holds unless later writes hide a loss, or
     * may do so (covered_loss.h). */
    enum verdict covered_loss;
    /* Further figures of the run without faults. */
    struct normal_reads normal_reads;
    double first_share;           /* of the requests that are a client's first; 0 if clients need not find a leader */
    double stale_at_most;         /* as stale_doubt_share gives it */
    double fan_out[ACCESS_COUNT]; /* lists and posts that are read for a page; timelines that a post is pushed to */
    struct phrase overload;       /* what is full, if requests fail; "": nothing */
};

/* Like run_execute, and fills in `cells`. The run must not be lean. The run without faults shares the time before the
 * first fault with it. */
struct run *cells_execute(const struct scenario *scenario, const struct run_options *options,
                          const struct choice_setting *setting, struct run_cells *cells);

#endif
