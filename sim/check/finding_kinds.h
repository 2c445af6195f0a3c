/* The kinds of findings: one table, with the stable name, the level and the words of each. */
#ifndef SIM_CHECK_FINDING_KINDS_H
#define SIM_CHECK_FINDING_KINDS_H

#include <stdbool.h>
#include <stdint.h>

/* From the most serious. Only the first two change the exit status. */
enum finding_level { FINDING_FAILURE, FINDING_DOUBT, FINDING_WARNING, FINDING_NOTE, FINDING_LEVELS };
extern const char *const finding_level_names[FINDING_LEVELS];

/* Reports list the findings of one level in this order. */
enum finding_kind {
    FINDING_VIOLATED,
    FINDING_UNDECIDED,
    FINDING_WRITES_LOST,
    FINDING_COPIES_DESTROYED,
    FINDING_WRITES_AT_RISK,
    FINDING_CONFLICTING_WRITES,
    FINDING_WORK_LOST,
    FINDING_WORK_DOUBLED,
    FINDING_WORK_STUCK,
    FINDING_EXCUSED,
    FINDING_BEYOND_GUARANTEE,
    FINDING_FAILS_WITHOUT_FAULT,
    FINDING_OUTAGE,
    FINDING_REGION_DOWN,
    FINDING_READS_DOWN,
    FINDING_WRITES_DOWN,
    FINDING_NEEDLESS_FAILOVER,
    FINDING_REQUESTS_FAIL,
    FINDING_CLIENTS_WAIT,
    FINDING_REQUESTS_HANG,
    FINDING_BACKLOG_GROWS,
    FINDING_RETRY_STORM,
    FINDING_NO_RECOVERY,
    FINDING_REPLICA_LAGS,
    FINDING_NODES_HALTED,
    FINDING_IDEAL_MACHINE,
    FINDING_SINGLE_POINT,
    FINDING_IDLE_FAULT,
    FINDING_UNFINISHED_FAULT,
    FINDING_UNUSED_SYSTEM,
    FINDING_FAILURE_GONE,
    FINDING_PAUSE,
    FINDING_SLOW,
    FINDING_STALE_READS,
    FINDING_STAYS_DEGRADED,
    FINDING_HIDDEN_FAILURES,
    FINDING_NOT_CHECKED,
    FINDING_NOT_GUARANTEED,
    FINDING_FULL,
    FINDING_NO_LEADER,
    FINDING_SLOW_SYNCS,
    FINDING_DISK_TOO_SLOW,
    FINDING_FAR_LEADER,
    FINDING_CANNOT_ELECT,
    FINDING_SURVIVAL_DIFFERS,
    FINDING_RESTARTS_EMPTY,
    FINDING_NEEDS_GOOD_CLOCKS,
    FINDING_LAZY_SYNC,
    FINDING_START_UP,
    FINDING_SHORT_TIMEOUT,
    FINDING_IDLE_CLIENTS,
    FINDING_FEW_CLIENTS,
    FINDING_FAR_WORKERS,
    FINDING_ADVICE,
    FINDING_PRODUCT_DIFFERS,
    FINDING_NOT_TRIED,
    FINDING_STORED,
    FINDING_KINDS
};

enum finding_unit { FINDING_NO_VALUE, FINDING_COUNT, FINDING_SHARE, FINDING_SECONDS, FINDING_FACTOR };

struct finding_description {
    const char *name;
    enum finding_level level;
    enum finding_unit unit;
    /* "{subject}", "{value}" and "{when}" stand for those of the finding, and "{is|are}" follows its value. NULL: the
     * finding's detail is the whole sentence. */
    const char *sentence;
    const char *meaning, *advice; /* for `spacelike explain` */
    bool rules_out;               /* "Best" lists no design that has it */
    bool denies_service;          /* a design that has it does not serve every region in that period */
    bool is_of_service;           /* it is about what clients get, so it can fail a hunt */
    bool is_alarm;                /* the released JSON field "alarms" lists it */
    bool is_fixed;                /* "allow" and "deny" cannot change its level */
    /* Not NULL: with the strict levels it is a failure, under the conditions of sim/judge/findings/levels.c. These
     * are the checks with which a scenario can expect it. */
    const char *expected_by;
    uint64_t expected_by_metrics; /* likewise: the metrics with one of these words (sim/measure/metric_name.h) */
};
extern const struct finding_description finding_kinds[FINDING_KINDS];

enum finding_kind finding_kind_named(const char *name); /* FINDING_KINDS: there is none */

#endif
