/* The table of checks: one row for each name that "expect" accepts.
 *
 * Everything that reads a scenario, judges a run or reports on it uses these rows. To add a check, write a row and the
 * function that judges it, both in checks.c; a long judge has a file of its own, which checks.c calls. */
#ifndef SIM_CHECK_CHECKS_H
#define SIM_CHECK_CHECKS_H

#include "sim/check/consistency/consistency.h"
#include "sim/check/consistency/session.h"
#include "sim/check/invariant/step.h"
#include "sim/load/load.h"
#include "sim/measure/measure.h"

/* What a check judges. Reports list the checks in this order, and those of one kind in the order of their owners. */
enum check_evidence {
    CHECK_HISTORY,  /* the operations of clients and their results */
    CHECK_END,      /* the state of the cluster when the run ends, and the history */
    CHECK_PROBES,   /* what nodes reported about themselves */
    CHECK_MACHINES, /* the simulated machines themselves */
    CHECK_EVIDENCE_COUNT
};

/* The scope of a check; each owner has its own verdict. */
enum check_owner {
    CHECK_OF_RUN,
    CHECK_OF_DATA, /* all workloads whose data is in one system: they form one history (data.h) */
    CHECK_OF_WORKLOAD,
    CHECK_OF_SYSTEM,
    CHECK_OF_ASSERTION, /* that a program has written (sim/machine/application.h) */
    CHECK_OWNER_COUNT
};

/* The operations that a check understands. Checks of one family are judged only for workloads of that family
 * (sim/load/workload_kind.h). */
enum check_family {
    CHECK_ANY_OPERATION = FAMILY_NONE,
    CHECK_REGISTERS = FAMILY_REGISTERS,
    CHECK_TRANSACTIONS = FAMILY_TRANSACTIONS,
    CHECK_MESSAGES = FAMILY_MESSAGES,
    CHECK_FEEDS = FAMILY_FEEDS,
    CHECK_IDS = FAMILY_IDS,
    CHECK_ORDERS = FAMILY_ORDERS,
    CHECK_ANSWERS = FAMILY_QUESTIONS,
    CHECK_ECHOES = FAMILY_ECHOES,
    CHECK_ADDITIONS = FAMILY_COUNTERS,
    CHECK_SETS = FAMILY_SETS,
    CHECK_LIMITS = FAMILY_COUNT, /* rate limits of users; only judged for workloads that have one */
    CHECK_COUNTERS               /* keys that are read and incremented; without them the check has nothing to judge */
};

/* What a hunt must include in its scenarios, so that the check has enough to judge. */
enum check_need {
    CHECK_NEEDS_NOTHING,
    CHECK_NEEDS_SILENCE,     /* clients that stop some time before the end */
    CHECK_NEEDS_CATCHING_UP, /* a quiet period, and few enough writes that slow replicas can catch up during it */
    CHECK_NEEDS_LULL,        /* some time in which no fault begins or ends */
    CHECK_NEEDS_RECOVERY,    /* clients that continue after the end of the last fault */
    CHECK_NEEDS_PATIENCE,    /* clients that continue for two more minutes after the last fault */
    CHECK_NEEDS_LOSS,        /* a node that stays down permanently */
    CHECK_NEEDS_LASTING_CUT, /* faults that never heal, but spare a quorum; and clients that retry */
    /* Clients with a light load after such faults. The check takes further runs, so `run` judges it only if asked. */
    CHECK_NEEDS_ENDING,
    CHECK_NEEDS_OFFICE /* a leader at the end, if the system has leaders; some systems have one only under load */
};

/* What "of" and "in" of an expectation name, if the check is used on services (data/designs.h). */
enum check_about {
    CHECK_ABOUT_NOTHING,
    CHECK_ABOUT_EFFECTS,  /* an endpoint and a table */
    CHECK_ABOUT_KEYS,     /* an endpoint, a table, or both */
    CHECK_ABOUT_TABLES,   /* two tables */
    CHECK_ABOUT_UPDATES,  /* a table */
    CHECK_ABOUT_REGISTERS /* an endpoint that reads, and one that writes */
};

/* A result that several consecutive rows of one owner share. */
struct check_memory {
    bool has_sessions;
    struct session_result sessions[SESSION_GUARANTEE_COUNT];
};

struct check_subject; /* only the extension `services` defines it */

struct fresh_runs; /* progress/speed.h */

/* The input of a check: a finished run, and the owner to judge. */
struct check_question {
    const struct check *check;
    const struct cluster *cluster;
    const struct history *history;
    const struct measures *measures;
    struct invariants *const *invariants; /* one per system */
    const struct system_config *systems;  /* all systems of the run */
    uint32_t system;                      /* index of the system that the workload uses, or that holds the data */
    uint16_t workload;  /* workload index; for CHECK_OF_DATA, the workload that the history assigns to the operations */
    uint32_t variant;   /* the row's variant */
    uint32_t assertion; /* its index, for CHECK_OF_ASSERTION */
    bool is_whole;      /* the run has had all its time */
    const struct limit_config *limit; /* the workload's rate limit, for CHECK_OF_DATA; otherwise NULL */
    uint64_t max_steps;               /* step limit of a search; 0: the default */
    sim_time settles; /* for feeds, counters and sets: a final read must include all events at least this old */
    sim_time within;  /* the time limit that an expectation states; 0: none */
    const struct call_policy *policy;    /* the workload's, for CHECK_OF_WORKLOAD; otherwise NULL */
    const struct check_subject *subject; /* for a check of services; otherwise NULL */
    const struct fresh_runs *fresh;      /* NULL: the caller can make no further runs */
    struct check_memory *memory;         /* empty for the first row of an owner */
};

/* False if the check does not apply to the owner; reports then leave it out. `result` starts as "holds" with nothing
 * checked; if the judge counts no chance to fail (verdict_chances), the run makes the verdict inconclusive. */
typedef bool check_judge(const struct check_question *question, struct check_result *result);

struct check {
    const char *name;
    const char *meaning; /* the property that the check verifies: a sentence without its full stop */
    /* Plain words for a run in which it holds, and for one in which it does not. `missed` is a pattern of phrase_fill
     * (sim/run/words/phrase.h), in which "{}" is the number of violations. */
    const char *met, *missed;
    /* What a chance to fail is, as a noun that can follow "no": "acknowledged write". The second is for its use on
     * services; NULL: the same. */
    const char *chance, *chance_of_services;
    const char *remedy;  /* how a scenario gets more such chances; NULL: there is no general advice */
    const char *implies; /* the checks that hold wherever this one does, separated by spaces; NULL: none */
    check_judge *judge;  /* NULL: the check is only for services */
    bool is_supporting;  /* other claims rest on it, so hunts judge it with them, and draw no seed for it alone */
    const char *counts;  /* what the check counts, in the plural: "operations" */
    uint32_t variant;    /* selects the check, where several share a judge */
    enum check_evidence evidence;
    enum check_owner owner;
    enum check_family family;
    bool judges_pages;     /* it also understands feeds */
    bool is_always;        /* judged even if not expected, and listed if it checked something */
    bool is_quiet;         /* listed only if it is violated or expected */
    bool must_decide;      /* with is_always: if it is inconclusive, so is the run */
    bool is_with_previous; /* reports pair it with the previous row: both for one owner, then both for the next */
    /* The verdict depends on timeouts that suit the network, and on capacity for the load. A hunt on a model provides
     * both. A hunt on a scenario judges the check only if the scenario expects it. */
    bool is_timely;
    bool is_eventual;         /* it asks for something in the end, and the scenario states no time limit for that */
    bool has_time_limit;      /* an expectation may state it, as "within" */
    bool ignores_reads;       /* it judges the same without the reads of the history */
    bool needs_all_keys;      /* it gets all operations, even if only a share of the keys is judged */
    bool judges_settled_data; /* after a run has settled (sim/run/settle.h), it needs no quiet end */
    enum check_need needs;
    enum check_about about;
};

/* Both end with a row without a name. `checks` also has the invariants of the models that are loaded (own_checks.h). */
extern const struct check built_in_checks[];
extern const struct check *checks;
enum { CHECKS_MOST = 128 };

const struct check *check_find(const char *name);                                  /* NULL if there is none */
const struct claim *check_claimed_by(const struct model *model, const char *name); /* the first one, or NULL */
bool check_implies(const struct check *check, const char *other); /* directly, or through others; and itself */
bool check_is_of_steps(const struct check *check); /* an illegal step need not do harm, so it stops no run */
bool check_is_absent(const struct check *check);   /* only an extension judges it, and this build has none */
bool check_understands(const struct check *check, const struct workload_config *workload);

/* All names in the order of the rows, ending with NULL: for lists of choices. */
const char *const *check_choices(struct arena *arena, size_t *count);

const char *invariant_name(enum invariant_kind kind);                 /* "election-safety" */
const char *consistency_model_name(enum consistency_model level);     /* "sequential" */
const char *session_guarantee_name(enum session_guarantee guarantee); /* "read-your-writes" */

#endif
