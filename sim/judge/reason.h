/* Why a row of a result has its verdict: a code, and the figures that go with it. sim/report/reasons.c has the sentence
 * of each code. The comment of a code names the members of struct reason that it uses. */
#ifndef SIM_JUDGE_REASON_H
#define SIM_JUDGE_REASON_H

#include "sim/base/units.h"
#include "sim/spacelike.h"

enum reason_code {
    REASON_NONE,
    REASON_QUOTED, /* names[0] is the first line of what a checker or a script's review says */

    /* ---- Checks ---- */
    REASON_NO_CHANCE,       /* nothing could have failed: names[0] is what it lacks, and names[1] a remedy or nullptr */
    REASON_NO_VERDICT,      /* its search has used up its budget */
    REASON_UNCLEAR_SHARING, /* it is unknown which clients share data */
    REASON_MAY_BE_OUTDATED, /* by figures[0], in `unit`, since writes overlap */
    REASON_WEAK_READS,      /* the design allows stale reads, and the run was too regular to show any */
    REASON_HIDDEN_LOSS,     /* of figures[0] writes at times[0]; the first is `operation` on `key`, at times[1] */
    REASON_MAY_HIDE_LOSS,   /* of figures[0] writes at times[0] */
    REASON_NOT_REPEATED,    /* requests fail, and the rerun that would judge them was refused */
    REASON_PRODUCT_IS_SAFER, /* names[0] is the gap of the model */

    /* ---- Claims that a run does not judge ---- */
    REASON_CLAIM_WITHOUT_CHANCE,
    REASON_BEYOND_CLAIM,          /* the fault names[0] begins at times[0] */
    REASON_VIOLATED_BEYOND_CLAIM, /* likewise */
    REASON_BEYOND_CLAIMED_STEPS,  /* the step names[0], in the line figures[0] */
    REASON_FAULTS_AT_END,
    REASON_CLIENTS_AT_END,
    REASON_NO_ASSERTIONS_WRITTEN,

    /* ---- Events that break an assumption of a claim ---- */
    REASON_CLOCK_DRIFTS,        /* that of the node names[0], by figures[0] ppm, from times[0] on */
    REASON_CLOCKS_DIFFER,       /* by the parameter names[0], or more */
    REASON_CLOCKS_DIFFER_AFTER, /* likewise, after the fault names[1] */
    REASON_DISKS_LIE,           /* in the fault names[0], at times[0] */
    /* The system names[0], with what it got at times[0]. */
    REASON_DEPENDENCY_LOSES_WRITE,
    REASON_DEPENDENCY_IS_STALE, /* at times[1] */
    REASON_DEPENDENCY_LOSES_MESSAGE,
    REASON_DEPENDENCY_REFUSES,
    REASON_DEPENDENCY_REPEATS,
    /* The client names[0], at times[0]. */
    REASON_CONSUMER_CRASHES,
    REASON_MESSAGE_REDELIVERED,
    REASON_CLIENT_RETRIES,
    REASON_NODES_HALTED,     /* such as names[0] */
    REASON_OVERLOAD,         /* the resource names[1] of the node names[0] has the share figures[0], from times[0] on */
    REASON_SLOW_MESSAGE,     /* from names[0] to names[1] in times[0], with a timeout of figures[0] seconds */
    REASON_SLOW_SYNC,        /* likewise, at names[0] */
    REASON_SLOW_SERVICE,     /* likewise, at names[0] */
    REASON_REPLIES_LATE,     /* figures[0] */
    REASON_MESSAGES_LOST,    /* figures[0] */
    REASON_FAILS_FROM_START, /* the share figures[0] */
    REASON_SLOW_ROUND_TRIP,
    REASON_NEEDS_MORE_TIME, /* it holds in a run that is times[0] longer */
    REASON_EXCUSE_UNKNOWN,  /* this one makes the claim inconclusive */

    /* ---- Limits on metrics, and the ends of their figures ---- */
    REASON_NO_SAMPLES,
    REASON_NO_INPUTS,
    REASON_NO_PRICE_OF_REQUESTS,
    REASON_NO_PRICE_OF_SERVERS,
    REASON_TABLE_NEVER_CHANGES,
    REASON_FAILURES_ARE_SLOWER, /* figures[0] is their share */
    REASON_STALENESS_UNKNOWN,
    REASON_LOSS_UNDERCOUNTED, /* more are lost if clients stop at times[0] */
    REASON_LOSS_NOT_REPEATED,
    /* figures[0] requests hang, for up to figures[1] seconds. If none does, names[0] says what has not ended. */
    REASON_UNFINISHED_BREAKS_LIMIT,
    REASON_UNFINISHED_MAY_BREAK_LIMIT,
    REASON_UNFINISHED_MAY_FAIL,
    REASON_CLOSED_LOAD_OUTAGE,   /* for the share figures[0] of the time */
    REASON_CLOSED_LOAD_BLOCKED,  /* likewise */
    REASON_SHORT_OUTAGE,         /* the metric leaves out those below figures[0] seconds */
    REASON_SHORT_OUTAGES_POOLED, /* likewise, and the table of service does not tell the workloads apart */
    REASON_REGION_UNSERVED,      /* names[0] is served for the share figures[0]; names[1] is its kind of request */
    REASON_SOME_REQUESTS_FAIL,   /* the share figures[0] */
    REASON_GAP,                  /* names[0] is the gap of the model */

    /* ---- Limits on a loss ---- */
    REASON_NO_FAULT,
    REASON_NO_COPY_OF_ANY_KEY,
    REASON_NO_COPY_OF_SOME_KEYS,
    REASON_NO_COPY_OF_SOME_DATA,
    REASON_NO_REQUEST_AFTER_LOSS,
    REASON_CLIENTS_STOP_EARLY,
    REASON_UNSERVED_BEFORE_LOSS,
    REASON_KIND_UNTRIED,   /* requests of `operation`, from the place names[0], to the endpoint names[1]; both may be
                              nullptr */
    REASON_RECOVERS,       /* such requests, after times[0] */
    REASON_NEVER_RECOVERS, /* of these, the share figures[0] is troubled within times[0] */
    REASON_OVERLOADED_AFTER_LOSS, /* likewise, although probes alone are served */
    REASON_BACKLOG_AFTER_LOSS,
    REASON_RECONNECT_ASSUMED, /* as times[0] */
    REASON_REQUESTS_TOO_RARE,
    REASON_LOSES_TOO_MUCH,
    REASON_WRITES_LOST, /* figures[0] */
    REASON_WRITES_LOST_OF_UNKNOWN_AGE,
    REASON_LOSS_UNKNOWN,
    REASON_ACKNOWLEDGES_EARLY,
    REASON_CRASH_HIDES_LOSS,
    REASON_NO_LIVE_COPY,

    /* ---- Other expectations ---- */
    REASON_NEEDS_CASE,
    REASON_NOT_GUARANTEED,
    REASON_OTHER_LABEL, /* names[0], because of names[1] */
    REASON_NO_CLIENTS,
    REASON_STATE_NOT_REACHED,
    REASON_LINES_MET,             /* figures[0] */
    REASON_STORED_ELSEWHERE,      /* in `places` */
    REASON_ALSO_STORED_ELSEWHERE, /* likewise */
    REASON_STORED_NOWHERE,
    REASON_EFFECT_UNCONFIRMED,
    REASON_EFFECT_INTERRUPTED,

    /* ---- The whole run ---- */
    REASON_STOPPED,
    REASON_OUTLIVES_PRODUCT,  /* a node has come back that stays down in its product, so no damage counts */
    REASON_SETTING_DROPPED,   /* names[0] */
    REASON_SERVER_OVERLOADED, /* the nodes beside names[0] need the share figures[0] of its cores */
    REASON_STEPS_UNJUDGED,
    REASON_SILENT_WORKLOAD, /* names[0] */
    REASON_NO_SUCCESS,
    REASON_NO_WORKLOAD,
    REASON_ANSWERS_UNJUDGED, /* the check names[0] could judge them */
    REASON_CODES
};

/* Its pointers last as long as the run. */
struct reason {
    enum reason_code code;
    double figures[3];
    sim_time times[2];
    const char *names[2];
    const char *const *places; /* ends with nullptr */
    uint64_t key;
    enum operation_kind operation;
    enum unit unit;
};

#endif
