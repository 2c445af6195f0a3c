/* A finding is one fact about a run that its reader should know: a kind (sim/check/finding_kinds.h), what it is about,
 * and its figures. sim/report/findings has its words. It has no pointers, so it can travel between processes. */
#ifndef SIM_JUDGE_FINDINGS_FINDING_H
#define SIM_JUDGE_FINDINGS_FINDING_H

#include "sim/analysis/leaders.h"
#include "sim/analysis/quorum.h"
#include "sim/check/finding_kinds.h"

/* Tells the findings of a kind apart, where it has several forms. The comments say what `index` is. */
enum finding_form {
    FOUND_PLAIN,
    /* FINDING_VIOLATED and FINDING_UNDECIDED */
    FOUND_CHECK,       /* its row */
    FOUND_EXPECTATION, /* its row */
    FOUND_NO_EVIDENCE,
    FOUND_BACKLOG_MAY_SETTLE,
    FOUND_OUTAGE_UNTRIED, /* the period, in which the `regions` hardly ask */
    FOUND_NO_NORMAL_TIME,
    FOUND_SETTING_DROPPED,
    FOUND_LOSS_NOT_REPEATED,
    FOUND_NO_CELEBRITY, /* that is a matter of the seed, and not of the design */
    /* FINDING_WRITES_LOST */
    FOUND_HIDDEN_BY_WRITES, /* unless the clients stop at `time` */
    /* FINDING_WRITES_AT_RISK */
    FOUND_QUORUM_LOSES_DATA,
    FOUND_SINGLE_COPY,  /* the system */
    FOUND_RIVAL_LEADER, /* the node */
    /* FINDING_BACKLOG_GROWS */
    FOUND_WORKED_OFF, /* after a burst, so it is a note */
    /* FINDING_WORK_LOST, FINDING_WORK_DOUBLED and FINDING_WORK_STUCK */
    FOUND_MESSAGES,
    FOUND_ORDERS,
    FOUND_IDS,
    FOUND_PUSHES,
    FOUND_CHANGES, /* the table of the services */
    /* FINDING_REQUESTS_FAIL and FINDING_CLIENTS_WAIT. In a feed, the others are follows, unfollows and retractions. */
    FOUND_USUAL_REQUESTS,
    FOUND_OTHER_REQUESTS,
    FOUND_ALL_REQUESTS,
    /* FINDING_STALE_READS */
    FOUND_IN_RECOVERY,
    /* FINDING_FAILS_WITHOUT_FAULT */
    FOUND_ONE_REGION,
    /* FINDING_RETRY_STORM; the plain form has a system */
    FOUND_COLLAPSE,
    /* FINDING_FULL */
    FOUND_AT_TIMES,
    /* FINDING_UNUSED_SYSTEM; each has a system. The system `figure` uses it */
    FOUND_NO_WRITE,
    /* FINDING_REPLICA_LAGS; each has a node */
    FOUND_COPIES_GIVEN_UP,
    FOUND_DISK_LOST,
    /* FINDING_SINGLE_POINT; the plain form has the store that the clients call */
    FOUND_FEED_STOPS, /* the system that needs the place `figure` */
    FOUND_POSTS_STOP, /* likewise */
    /* FINDING_NEEDS_GOOD_CLOCKS */
    FOUND_STALENESS_BOUND,
    /* FINDING_IDEAL_MACHINE; each has a node */
    FOUND_CORES,
    FOUND_LOG,
    FOUND_PORT,
    /* FINDING_IDLE_FAULT; each has a fault */
    FOUND_NOT_BEGUN,
    FOUND_AFTER_LOAD,
    FOUND_TOO_LATE,
    /* FINDING_SURVIVAL_DIFFERS; each has a period of faults */
    FOUND_SURVIVES,
    /* FINDING_ADVICE; each has a system */
    FOUND_MODEL_ADVICE,
    FOUND_RUN_ADVICE,
    FOUND_LOCKSTEP,
    FOUND_LARGE_VALUES, /* of `figure` bytes */
    FOUND_IDLE_CAP,
    FOUND_VISIBILITY
};

enum { FINDING_NAME_BYTES = 48 };

struct finding {
    enum finding_kind kind;
    enum finding_form form;
    enum finding_level level; /* finding_set_level */
    double value;             /* in the unit of its kind. In a pool of runs, the greatest */

    /* What it is about. */
    uint32_t period;                /* in the table of service; 0: normal operation, or the whole run */
    uint32_t index;                 /* of a row, system, node, workload, fault or table */
    uint32_t regions;               /* a bit for each column of the table */
    int requests;                   /* an access, or OUTAGE_OF_ALL */
    char about[FINDING_NAME_BYTES]; /* the check or the metric that is violated or undecided; else "" */

    uint8_t unserved;        /* a bit for each kind of request that some region does not get served, for "deny" */
    bool is_only_in_control; /* the faults remove this trouble, so it is a note */
    bool is_avoided;         /* an idle fault hits a place without a node of this design, so it is a note */
    bool is_off_topic;       /* a hunt does not ask about it, so it is a warning */
    bool is_bound;           /* the true value may be greater */
    bool is_of_aborts;       /* most of its failures are transactions that a database has aborted */
    bool is_of_time;         /* its value is a share of the clients' time, and not of their requests */
    bool is_per_million;     /* its value is */
    bool stops_all;          /* an outage of all requests, or of the only kind that there is */
    bool fails_alone;        /* a warning of a compared run, which would fail that run outside a comparison */
    bool demands_zero;       /* the bound on the metric `about` is 0 */
    bool lacks_quorum;       /* the faults leave its clients too few nodes, so no limit is behind it */

    /* What its detail tells. */
    double figure, seconds;
    sim_time time;
    union {
        struct quorum_reach reach;    /* regions that are not served, with `lacks_quorum` */
        struct leaderless leaderless; /* FINDING_NO_LEADER */
        struct far_leader far_leader; /* FINDING_FAR_LEADER */
        uint64_t places;              /* FINDING_SINGLE_POINT: a hash of them, and of what stops without them */
        struct interval span;         /* FINDING_HIDDEN_FAILURES */
        struct {
            bool mostly_wait;
            uint32_t regions; /* that have failures which no other finding tells of */
            int requests;
        } failures; /* FINDING_REQUESTS_FAIL and FINDING_CLIENTS_WAIT */
        struct {
            bool slow, stale;
        } stays; /* FINDING_STAYS_DEGRADED */
        struct {
            uint32_t clients, nodes, region;
        } crowd; /* FINDING_FEW_CLIENTS */
    };
};

/* Too few requests fail without a fault to fail a run, or to rule out a design. False for other findings. */
bool finding_is_slight(const struct finding *finding);
bool finding_needs_no_fault(const struct finding *finding); /* it may be trouble of normal operation */

/* Among the findings that tell of something that happened, a lower rank is worse. Others have FINDING_NO_RANK. */
enum { FINDING_NO_RANK = 100 };
int finding_rank(const struct finding *finding);
bool finding_is_worse(const struct finding *one, const struct finding *other);
/* Whether `after` is like `before`, with at most half of its value. */
bool finding_is_halved(const struct finding *before, const struct finding *after);

#endif
