/* The table of service of one run: period by region by kind of request. The files of this folder alone define what it
 * means that a request fails or waits, that there is a stop, and that a system is normal or has recovered. The table
 * has no pointers, so it can travel between processes. A figure without samples is NAN.
 *
 * The first period is normal operation (normal.h). The others are those of periods.h: the faults, and then the phases.
 */
#ifndef SIM_ANALYSIS_SERVICE_CELLS_H
#define SIM_ANALYSIS_SERVICE_CELLS_H

#include "sim/analysis/service/causes.h"
#include "sim/analysis/service/periods.h"
#include "sim/measure/feeds/fan_out.h"

enum { NORMAL_PERIOD = 0, MOST_PERIODS = 1 + MOST_FAULT_PERIODS + MOST_PHASE_PERIODS };

#define NOT_SERVED_SHARE 0.5 /* a region is not served if this share of its requests fails */
#define MANY_FAILURES 0.05   /* of the requests of a region, or of a kind; a lossy network alone explains less */
#define CLEARLY_SLOWER 1.2   /* a smaller factor on a time is not worth a word */
#define SHORT_STOP_S 0.1     /* a table gives no figure for a shorter stop */
#define PAUSE_S 0.5          /* users hardly notice a shorter stop */
#define OUTAGE_S 3.0         /* longer than the failover of common settings, and than most clients wait */

enum symptom { SYMPTOM_FAILS, SYMPTOM_SLOW, SYMPTOM_STALE, SYMPTOM_COUNT }; /* of a system that is not normal again */

/* The longest of some stops (stops.h). */
struct outage {
    double length_s, from_s;
    double served_s;  /* the time of the next success */
    bool is_open;     /* no request succeeds after it */
    bool is_unsure;   /* it may have been much longer, because there were too few requests around it */
    uint32_t regions; /* a bit for each region with an overdue request in the second half of a long, total stop */
};
enum { OUTAGE_OF_ALL = ACCESS_COUNT, OUTAGE_KINDS }; /* after the outages of reads and of writes */

/* Requests that fail or wait. Unlike the shares of a cell, they are those of all its stretches. */
struct unserved_requests {
    double count, waited;
    sim_time first, last; /* when they begin */
};

struct cell {
    /* Requests. For a closed load they are seconds of the region's clients, the same for reads and writes, because a
     * blocked client asks for neither. */
    double asked, failed;
    /* The part of `failed` that succeeded after all: after a long stop, a partition or, in a closed load, a timeout. */
    double waited;
    double held; /* the part of `waited` that a partition has held up briefly; it causes no finding */
    struct unserved_requests unserved;
    double in_outage;                     /* the part of `failed` that a long stop of all regions explains */
    double failed_in_control;             /* of `asked` */
    double settled_asked, settled_failed; /* those that begin in the second half of the fault, after a failover */
    double median_s, p99_s; /* INFINITY: the requests that fail or wait reach it, because they count as slowest */
    double served_mean_s, served_p99_s; /* of the other requests alone */
    struct outage stop;                 /* none, if the cell is cut off */
    bool is_cut_off;                    /* it is not served until the fault ends, while another region is */
};

struct period_cells {
    bool has_happened, has_touched; /* a fault began; it affected a node, a message or a disk */
    uint32_t idle_faults;           /* that began, and affected nothing */
    struct interval time;           /* from the start of its first stretch to the end of its last */
    struct cell cells[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    struct cell others; /* requests that are neither reads nor writes */
    /* Requests of all regions and kinds, in all its stretches. The cells may each have other stretches, so their sum
     * is no share of any time. */
    double all_asked, all_failed;
    struct stale_reads stale;
    struct stale_reads
        stale_after;    /* while the system recovers; one that is as stale in the control run counts as fresh */
    double oldest_s;    /* age of the stalest value of all these */
    double lost_writes; /* only in a comparison, as `split_keys` is */
    double split_keys;  /* that took conflicting writes on two sides; posts and sets merge instead */
    /* Stops from the start of the faults to the next period. Those of a phase are not measured. */
    struct outage stop;                  /* of any cell */
    struct outage outages[OUTAGE_KINDS]; /* of all regions */
    struct period_causes causes;
    /* From the end of the faults until the design is normal again. INFINITY: it is not by the next period or the end,
     * and `lasting` says why (recovery.h). NAN: the faults do not end. */
    double recovery_s;
    uint32_t lasting[SYMPTOM_COUNT];
    double late_failures;   /* requests that the faults still make fail when the limit of progress has passed */
    uint32_t leader_region; /* of the node that led for longest; CONFIG_NO_REGION: none */
};

/* Failures among the requests that begin after every system has had a leader. */
struct failure_shares {
    double share;
    double worst_share; /* of the region with the greatest share */
    uint32_t worst_region;
    uint8_t unserved; /* a bit for each kind of request that is not served in some region */
};

struct run_cells {
    struct period_cells periods[MOST_PERIODS];
    uint32_t period_count;
    struct failure_shares without_faults, overall; /* of the control run with its phases, and of the run */
    struct fan_out_figures fan_out;                /* of a feed, in normal operation */
    /* Further figures of normal operation, only in a comparison. */
    struct normal_reads normal_reads;
    double first_share;   /* of the requests that are a client's first; 0 if clients need not find a leader */
    double stale_at_most; /* as requests_most_stale_share gives it */
};

void unserved_add(struct unserved_requests *sum, struct unserved_requests more);
void cell_add(struct cell *sum, const struct cell *more); /* its counts; it leaves the times alone */
double cell_failed_share(const struct cell *cell);        /* 0 without requests */
/* The counts of these regions, which have a bit each. `kind` is an access, or OUTAGE_OF_ALL for both. */
struct cell cells_sum(const struct period_cells *period, uint32_t regions, int kind);
struct cell cells_total(const struct period_cells *period); /* of all regions, and with `others` */
double cells_stale_share(struct stale_reads reads);         /* 0 without reads */
bool cells_lose_all_copies(const struct run_cells *cells);  /* in some period, of some data */

#endif
