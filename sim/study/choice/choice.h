/* A choice between designs: one table of design by period by region by kind of request, pooled over the seeds. The
 * terminal, the pictures, the window and the page show the same table. It does not depend on the order in which runs
 * finish. */
#ifndef SIM_STUDY_CHOICE_CHOICE_H
#define SIM_STUDY_CHOICE_CHOICE_H

#include "sim/analysis/feed_facts.h"
#include "sim/analysis/service/limits.h"
#include "sim/report/design/assumed.h"
#include "sim/report/design/design_words.h"
#include "sim/report/design/longest_way.h"
#include "sim/report/period_words.h"
#include "sim/report/run_report.h"
#include "sim/scenario/designs.h"
#include "sim/statistics/leeway.h"
#include "sim/study/choice/figures.h"

enum { CHOICE_MOST_PLACES = 32 }; /* regions with nodes; nodes in further ones are not shown */

struct seed_figures {
    uint64_t seed;
    struct run_figures *figures; /* it ends with the last of its findings */
};

/* Times are medians over the seeds, shares are those of all their requests, and counts are means per run. NAN: no
 * samples, or a latency that failures reach. cells.h says what the figures mean. */
struct row_cell {
    double failed, waited;
    double median_s, p99_s;
    double stop_s;  /* 0: none, or the cell is cut off */
    double noise_s; /* half of the 95% interval of the mean of the medians; 0 for one seed */
    double median_spread_s, p99_spread_s, failed_spread;    /* twice their standard errors over the seeds */
    struct leeway median_leeway, p99_leeway, failed_leeway; /* for all cells of the choice together */
};

struct row_period {
    bool has_happened, has_touched; /* in any run */
    uint32_t idle_faults;           /* that hit nothing; the fewest of any run */
    struct row_cell cells[CHOICE_MOST_REGIONS][ACCESS_COUNT];
    double failed;              /* of all requests, in all the time in which a fault of the period lasts */
    double worst_region_failed; /* of the reads and writes of the region in which that share is greatest */
    double others_failed;       /* of those that are neither reads nor writes */
    double stale, oldest_s;
    double stale_after; /* while it recovers */
    double lost_writes, split_keys;
    double stop_s, recovery_s;                                /* of the worse of the two middle runs */
    double worst_stop_s;                                      /* of any run */
    double stop_spread_s;                                     /* as in struct row_cell */
    struct leeway stop_leeway, recovery_leeway, stale_leeway; /* likewise */
    bool is_stop_open, is_stop_unsure;                        /* in that run */
    double pause_s;                      /* the longest of `outages` of reads and writes that has ended */
    struct outage outages[OUTAGE_KINDS]; /* the longest of any run */
    double down_from_s;                  /* the start of an outage that no run recovers from; 0: there is none */
    struct period_causes causes;
    uint32_t unrecovered_runs;
    uint32_t lasting[SYMPTOM_COUNT];          /* in any of those runs */
    uint32_t leader_runs[CHOICE_MOST_PLACES]; /* by place: the runs whose leader was there */
};

struct choice_row {
    struct phrase name;
    struct phrase setup, scores;            /* where a search has put the nodes, and its scores; else "" */
    struct phrase defaults;                 /* what was filled in for this design */
    struct phrase kind, simulated, clients; /* as in simulated.h */
    struct phrase decisive;                 /* the part of `simulated` with its model's parameters */
    struct phrase duties;                   /* about its witnesses, stale reads, or homes' learners; "": it has none */
    struct phrase data_places;  /* where a feed's stores and queues are; "": it is none, or they have no regions */
    struct phrase stale_reason; /* why a read can be stale, if `is_never_stale` is false; "": a stored table lacks it */
    double threshold;           /* of a hybrid feed; else 0 */
    struct phrase fatal_places; /* "Ireland": the clients elsewhere cannot write without it; "": there is none */
    struct phrase survives;     /* as survival_words gives it; "": a stored table lacks it */
    char *survives_json;        /* NULL: likewise */
    struct design_facts facts;
    bool has_rivals;          /* its file has several designs */
    bool quorums_overlap;     /* every read meets every acknowledged write */
    double staleness_bound_s; /* 0: it promises none */
    double stale_at_most;     /* in normal operation, in the worst run; 0: not far above the share of stale reads */
    bool claims_linearizable;
    bool is_never_stale;    /* that claim, or the overlap, also covers the scenario's faults */
    bool needs_clocks;      /* it reads under a lease */
    bool has_holders;       /* of read leases */
    bool orders_by_clocks;  /* timestamps from clocks decide which write is the latest */
    bool risks_last_writes; /* it acknowledges a write before it has a second copy, and nodes crash */
    bool has_latency_goal;
    bool has_lucky_leader;                                        /* an election chooses its place */
    double goal_median_s[ACCESS_COUNT], goal_p99_s[ACCESS_COUNT]; /* limits that the goals imply; 0: none */
    double nearest_timeout_s;             /* of clients that begin each request at their nearest node; 0: they do not */
    uint32_t electing_quorum;             /* nodes that a new leader needs; 0: unknown */
    uint32_t nodes[CHOICE_MOST_PLACES];   /* by place */
    uint32_t regions[CHOICE_MOST_PLACES]; /* by place with nodes: its index among the design's regions */

    uint32_t runs, failed_runs;
    struct phrase failure;                         /* of the first run that failed */
    uint32_t covered_loss_runs, doubted_loss_runs; /* later writes hide a loss; they may do so */
    uint32_t excused_runs;
    struct phrase excused;  /* of the first run in which bad clocks or disks have broken a claim */
    struct phrase gaps;     /* of the run that has met the most of what its product's model lacks */
    struct phrase overload; /* of the first run that has shown what is full without a fault */
    struct findings findings;
    struct phrase label; /* "PC/EC" */
    struct row_period periods[MOST_PERIODS];
    struct feed_design feed;
    struct fan_out_figures fan_out;
    double work_noise, processor_noise_s, delivery_noise_s; /* the leeway of these figures, in both directions */
    double cost;        /* of a million operations, in the mean; 0: the scenario has no prices */
    double first_share; /* as in struct run_cells */

    /* For the released fields of the JSON, which are about one fault (choice_fault) and two sides. */
    uint32_t main_period;
    double served[CHOICE_SIDES][ACCESS_COUNT];
    double pause_s;

    struct seed_figures *seeds;
    uint32_t seed_count;
};

struct choice {
    struct choice_setting setting;
    struct period_words periods[MOST_PERIODS];
    struct phrase fault_names[MOST_PERIODS]; /* of the period's only fault; "": the designs do not share one */
    struct phrase by_places[MOST_PERIODS];   /* as periods_during_by_places gives it; "": likewise */
    uint32_t period_count;
    struct phrase places[CHOICE_MOST_PLACES];
    uint32_t place_count;
    bool is_closed;    /* some clients wait for each reply, so shares are those of their time */
    bool is_estimated; /* some round trips are estimates */
    /* The limits of limits.h, as far as they hold for all rows. */
    struct longest_way longest_way;
    bool divides_clients[MOST_PERIODS];
    struct choice_row rows[DESIGNS_MOST];
    uint32_t row_count;
    uint64_t wanted_seeds;
    /* With the rule of enough_seeds.h, and the table of its first seeds alone; a stored choice lacks that. */
    bool has_auto_seeds;
    struct choice *first_seeds;
    struct phrase defaults; /* what was filled in for all designs */
    struct phrase finding;  /* a search's headline, or a stored one; "": it follows from the rows */
    struct phrase remark;   /* a search's second line */
    struct phrase survival; /* its third: the losses that its designs survive */
};

struct choice *choice_new(uint64_t wanted_seeds);
void choice_free(struct choice *choice);

/* Add all rows before the first run, because they decide the setting. */
struct choice_row *choice_add_row(struct choice *choice, const char *name, const struct scenario *scenario);
void choice_add_run(struct choice_row *row, uint64_t seed, const struct run_figures *figures);
/* Works out all rows from their runs so far, except those with seeds after `last_seed`. */
void choice_pool(struct choice *choice, uint64_t last_seed);

/* Runs the scenario with this seed, which it keeps. */
void choice_run(struct scenario *scenario, uint64_t seed, const struct choice_setting *setting,
                struct run_figures *figures);

/* A choice whose only row is one run, which may be streaming. Add further rows with choice_add_report, and pool them.
 */
struct choice *choice_of_run(const struct run *run, const struct run_report *report);
void choice_add_report(struct choice_row *row, uint64_t seed, const struct run_report *report);

bool choice_has_idle_fault(const struct choice *choice); /* a stated fault hits a place in which no design has a node */
struct finding_groups choice_group_findings(const struct choice *choice); /* of all rows */

/* choice_json.c: the table of the first row, as the members "survives" and "service" of a run. */
void choice_put_service(const struct choice *choice, struct json_writer *json);
/* The member "choice" of a comparison. Reading returns NULL if `root` has none, or it is damaged. */
void choice_json(const struct choice *choice, struct json_writer *json);
struct choice *choice_of_json(const cJSON *root);

#endif
