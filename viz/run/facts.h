/* The data behind the pictures of a whole run, taken from a finished run or made by hand in tests. Charts use
 * nothing else. Times are in nanoseconds, as in the run. */
#ifndef VIZ_RUN_FACTS_H
#define VIZ_RUN_FACTS_H

#include "sim/machine/outside.h"
#include "sim/measure/clients/budget.h"
#include "sim/report/pacelc_words.h"
#include "sim/report/story/story.h"
#include "sim/run/run.h"

#include "sim/report/run_report.h"
#include "viz/canvas/reduce.h"
#include "viz/canvas/theme.h"

struct fact_node {
    const char *name;            /* "store/3", as people type it */
    char label[64];              /* "Oregon 1", as names_node says; "": the same as `name` */
    uint32_t system, region;     /* CONFIG_NO_REGION: none */
    struct queue_measures queue; /* after the warm-up */
    const char *round;           /* as story_round_name says; NULL: "term" */
    bool has_queue;              /* its system has service times, so its cores can be busy */
    /* The history has only what clients sent. For a node that gets work from other systems, `rate` is the requests and
     * messages that it has handled per second of the run; NAN for a real server, whose requests are unknown. */
    bool is_inner;
    double rate;
};

struct fact_fault {
    const char *name;
    enum fault_kind kind;
    sim_time from, until; /* `until` is the end of the run if the fault never ended */
    uint64_t touched;
    char words[96];                     /* "the leader store/3 is cut off"; "": unknown */
    char what[80];                      /* its effect: "4.24 k messages stopped"; "": unknown */
    uint64_t hit;                       /* of a partition that has `cuts`: a bit for each node that it names */
    const uint64_t *cuts, *client_cuts; /* as in struct fault_occurrence */
};

struct fact_phase {
    const char *name;
    sim_time from, until;
};

/* The time during which a consumer was down after a crash. */
struct fact_absence {
    const char *name; /* "orders-consumer/2" */
    sim_time from, until;
};

struct fact_point {
    double x, y;
};

/* A value and its range; NAN: unknown. */
struct fact_range {
    double value, low, high;
};

struct fact_message { /* a message type, of clients or of a system's model */
    const char *name;
    uint32_t family; /* shared by a type and its replies: "raft.vote" and "raft.vote_reply" */
    bool is_answer;
};

/* PACELC of a system that clients call, in a run with a partition. */
struct fact_pacelc {
    char system[64], label[8];
    struct pacelc_answer answers[PACELC_QUESTION_COUNT];
};

enum { FACT_MOST_PACELC = 8 };

struct fact_budget { /* an error budget */
    const struct budget *budget;
    const struct objective_config *objective;
    const char *whose; /* name of the workload; NULL: there is only one */
};

enum { FACT_MOST_ENDPOINTS = 6 };

struct fact_endpoint { /* an endpoint that clients call */
    const char *name;
    uint32_t number; /* as in a request; 0: all that have no entry of their own */
};

struct facts {
    const char *title;
    const char *question; /* or NULL */
    uint64_t seed;
    sim_time duration, warmup;
    sim_time begins; /* an excerpt's start within the run, from which its times count; otherwise 0 */
    enum verdict verdict;
    bool has_services; /* their reads and messages are not among the operations */
    bool is_script;    /* it lasts as long as its steps */
    const char *const *regions;
    uint32_t region_count;
    const struct network_config *network; /* where the regions are; NULL: unknown */
    const char **systems;
    bool *has_leader; /* parallel to `systems`; a single node leads nobody */
    uint32_t system_count;
    struct fact_node *nodes;
    uint32_t node_count;
    uint32_t client_count;
    const uint32_t *client_regions; /* region of each client; NULL: no client has a region */
    struct fact_fault *faults;      /* ordered by start */
    uint32_t fault_count;
    struct fact_phase *phases; /* phases of the scenario; these and all times below count from the start of the run */
    uint32_t phase_count;
    sim_time load_ends;            /* time after which no client begins an operation; 0: there are no clients */
    struct fact_absence *absences; /* ordered by start */
    uint32_t absence_count;
    struct leadership *leaderships; /* ordered by start */
    uint32_t leadership_count;
    bool was_led;                       /* there is a leadership in the whole run, though perhaps not in this excerpt */
    const struct operation *operations; /* ordered by invocation */
    uint32_t operation_count;
    struct request_marks *marks;     /* request_marks.h; NULL: there are no requests */
    const struct run_report *report; /* NULL: unknown */
    const struct findings *findings; /* its findings */
    sim_time hangs_before;           /* an operation hangs if it was invoked before this time, and never ends */
    struct fact_endpoint endpoints[FACT_MOST_ENDPOINTS]; /* the most requested ones, in the design's order */
    uint32_t endpoint_count;
    uint32_t *stale; /* stale reads in stale_count equal buckets of the whole duration */
    uint32_t stale_count;
    struct fact_point *consistency; /* for a staleness workload, share of consistent reads (y) at an age (x, seconds) */
    uint32_t consistency_count;
    double stale_share;
    bool has_stale_share; /* there were reads to judge */
    bool has_staleness;   /* the age of stale reads is known too */
    double staleness_p99_s, staleness_most_s, versions_most;
    bool has_violation;                   /* a check is violated, maybe as expected */
    const struct check_result *violation; /* the first violated check; NULL: unknown */
    struct fact_pacelc pacelc[FACT_MOST_PACELC];
    uint32_t pacelc_count;
    struct fact_sides *sides;   /* fact_sides.h; NULL: no partition split a system that clients call */
    struct time_series *course; /* only kept for its backlog, and always of the whole run; NULL: there is no backlog */
    struct fact_message *messages; /* all types that can occur, always in the same order */
    uint32_t message_count;
    struct fan_out_figures *fan_out;  /* of a feed, in the whole run; NULL: none, or unknown */
    double fan_out_threshold;         /* 0: it has none */
    const struct judged_pages *pages; /* of feeds, with times from the start of the run; NULL: none, or unknown */
    struct fact_budget *budgets;      /* one per workload with an objective; empty if there are none, or if unknown */
    uint32_t budget_count;
    struct outside_log log; /* of real programs; its times count from the start of the run, even in an excerpt */
    struct story story;
};

/* The run must outlive its facts. Judgements that are only made on request, such as PACELC, are made now. */
struct facts *facts_of_run(struct run *run);
/* What happened, and how the requests went, in a run that has only finished its measures. */
struct facts *facts_of_preview(struct run *run);
/*
 * The facts of a run that has been prepared but not started: title, times, nodes and clients. The caller adds the
 * others from elsewhere.
 */
struct facts *facts_of_prepared(const struct run *run);

/* Adds the findings, and takes the figures of the lanes from the run's own table. The report must outlive the facts.
 */
struct run_report;
void facts_take_report(struct facts *facts, const struct run *run, const struct run_report *report);
/* Its story, if it has one, takes the place of the usual one. It may be NULL. */
struct counterexample;
void facts_take_counterexample(struct facts *facts, const struct counterexample *it);

/* Looks up a metric of the whole run. Used to get the consistency of a staleness workload at each of its offsets. */
typedef bool (*fact_metric)(const void *context, const char *name, double *value);
void facts_take_staleness(struct facts *facts, fact_metric metric, const void *context);
void facts_take_consistency(struct facts *facts, const struct scenario *scenario, fact_metric metric,
                            const void *context);

/* Adds PACELC for the systems that clients call, if a partition took place (fact_pacelc.c). */
void facts_take_pacelc(struct facts *facts, struct run *run);
void facts_take_hanging(struct facts *facts); /* from its operations, by the rule of sim/measure/cut_off.h */

void facts_free(struct facts *facts);

/* ---- Shared by several charts ---- */

double fact_seconds(sim_time time);
const char *fact_node_name(const struct facts *facts, node_id node); /* "Virginia 1", or "store/1" */
const char *fact_round_name(const struct facts *facts, node_id node);

/* Groups of operations with their own colours: those that only read, those that change data, and the requests to each
 * endpoint of a design. */
enum fact_group {
    GROUP_READS,
    GROUP_WRITES,
    GROUP_FIRST_ENDPOINT,
    GROUP_COUNT = GROUP_FIRST_ENDPOINT + FACT_MOST_ENDPOINTS
};
enum fact_group fact_group_of(const struct facts *facts, const struct operation *operation);
enum ink fact_group_ink(enum fact_group group);
/*
 * The name of a group: "reads" or "writes", or "increments", "appends" or "requests" if the run has only that kind;
 * or the name of an endpoint.
 * NULL if the run has no operations in the group.
 */
const char *fact_group_name(const struct facts *facts, enum fact_group group);

/*
 * The latencies of successful operations in seconds, by invocation time. The warm-up is included only with
 * `with_warmup`. free() the result.
 */
struct sample *fact_latencies(const struct facts *facts, enum fact_group group, bool with_warmup, size_t *count);

/* Outcomes of the requests that began in each of `columns` equal parts of from..until, as their marks have them. free()
 * the result. */
struct fact_outcomes {
    uint32_t ok, failed, waited;
};
struct fact_outcomes *fact_outcomes(const struct facts *facts, sim_time from, sim_time until, uint32_t columns);

/* The successes per second that end in each slice of the run. free() the result. */
double *fact_success_rates(const struct facts *facts, struct slices slices);

/* Stale reads per second in each slice of the run, NAN for a last one that is too short. free() the result. */
double *fact_stale_rates(const struct facts *facts, struct slices slices);

/* "HOLDS", and its colour. */
const char *fact_verdict(const struct facts *facts, enum ink *ink);
/* A note if the run holds because an expected violation took place. NULL: no note. */
const char *fact_verdict_note(const struct facts *facts);
/* The outcomes of the operations invoked in each slice of the whole run. */
struct fact_outcomes *fact_slice_outcomes(const struct facts *facts, struct slices slices);

/* Whether the system is a program that only other programs reach, over connections that the run cannot read. */
bool fact_is_real_server(const struct scenario *scenario, uint32_t system);

const char *fact_fault_label(const struct fact_fault *fault); /* its words, or else its name */
/* Whether a partition divides the nodes in `among` into two sides that cannot talk in either direction. If so, `behind`
 * gets the side that it names, or else the smaller one. That side is empty if it cuts off only clients. */
bool fact_makes_sides(const struct fact_fault *fault, uint64_t among, uint64_t *behind);
bool fact_is_moment(const struct fact_fault *fault); /* whether it is instantaneous, such as a clock jump */

#endif
