/* The table of service of one run: period by region by kind of request. The files of this folder alone define what it
 * means that a request fails or waits, that there is an outage, and that a system is normal or has recovered. The table
 * has no pointers, so it can travel between processes. A figure without samples is NAN.
 *
 * The first period is normal operation: the time before the first fault. A run without faults continues that time if it
 * is short, if requests fail in it, or if the run differs from it long after a fault. A comparison always continues it.
 *
 * The other periods are those of periods.h. Such a period has the requests that begin during its faults. It also has
 * those that the faults make fail or stale: in flight at the start, or while the system recovers. */
#ifndef SIM_ACCOUNT_SERVICE_CELLS_H
#define SIM_ACCOUNT_SERVICE_CELLS_H

#include "sim/account/service/causes.h"
#include "sim/account/service/periods.h"
#include "sim/measure/feeds/fan_out.h"

enum { NORMAL_PERIOD = 0, MOST_PERIODS = 1 + MOST_FAULT_PERIODS };

#define NOT_SERVED_SHARE 0.5 /* a region is not served if this share of its requests fails */

enum symptom { SYMPTOM_FAILS, SYMPTOM_SLOW, SYMPTOM_STALE, SYMPTOM_COUNT }; /* of a system that is not normal again */

struct cell {
    /* Requests. For a closed load they are seconds of the region's clients, the same for reads and writes, because a
     * blocked client asks for neither. */
    double asked, failed;
    /* The part of `failed` that succeeded after all: when the fault had ended or, in a closed load, after a timeout. */
    double waited;
    /* Times of the requests that did not fail. Reads of empty keys are left out, if there are enough others. */
    double median_s, p99_s;
};

/* The longest time from the start of a request until it, or a later one, succeeds in any region. The idle
 * time after the last failure does not count. */
struct outage {
    double length_s, from_s;
    bool is_open; /* it still lasts at the next period, or at the end of the run */
};
enum { OUTAGE_OF_ALL = ACCESS_COUNT, OUTAGE_KINDS }; /* after the outages of reads and of writes */

struct period_cells {
    bool has_happened, has_touched; /* a fault began; it affected a node, a message or a disk */
    uint32_t idle_faults;           /* that began, and affected nothing */
    double stretch_s;               /* the length of its longest stretch */
    struct cell cells[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    double others_asked, others_failed; /* requests that are neither reads nor writes */
    struct stale_reads stale;
    double oldest_s;    /* age of the stalest value */
    double lost_writes; /* only in a comparison, as `split_keys` is */
    double split_keys;  /* that took conflicting writes on two sides; posts and sets merge instead */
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
    double late_failures;   /* requests that the faults still make fail when the limit of progress has passed */
    uint32_t leader_region; /* of the node that led for longest; CONFIG_NO_REGION: none */
};

struct run_cells {
    struct period_cells periods[MOST_PERIODS];
    uint32_t period_count;
    /* In normal operation, the share of the requests that fail after every system has had a leader. */
    double failed_after_start;
    struct fan_out_figures fan_out; /* of a feed, in normal operation */
    /* Further figures of normal operation, only in a comparison. */
    struct normal_reads normal_reads;
    double first_share;   /* of the requests that are a client's first; 0 if clients need not find a leader */
    double stale_at_most; /* as stale_doubt_share gives it */
};

/* Call the first for a prepared run, and the second after its conclusion. The second fills in `cells`, and frees
 * `measuring`. */
struct cells_measuring;
struct cells_measuring *cells_begin(const struct run *run, const struct choice_setting *setting,
                                    struct run_cells *cells);
void cells_end(struct cells_measuring *measuring, const struct run *run);
void cells_abandon(struct cells_measuring *measuring); /* in place of cells_end */

/* For a comparison, after cells_begin: advances the run to its last period, and measures branches of it on the way.
 * They give the run without faults, and the writes that each period loses. The run must not be lean. */
void cells_branch(struct cells_measuring *measuring, struct run *run);

/* The cells of a finished run that is not lean, with their requests; free those with requests_free. It makes no further
 * run, so normal operation is only the time before the first fault. */
struct run_requests;
void cells_of_finished(const struct run *run, const struct choice_setting *setting, struct run_cells *cells,
                       struct run_requests *requests);

/* The sums over all regions and kinds of request. Its times are NAN. */
struct cell cells_total(const struct period_cells *period);
double cell_failed_share(const struct cell *cell); /* 0 without requests */

#endif
