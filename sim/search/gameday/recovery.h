/* A game day for a scenario without faults, such as a learned one: does the system recover?
 *
 * Each system gets a few common faults, one at a time, for RECOVERY_FAULT_TIME. RECOVERY_WAIT after the fault has
 * ended, requests have to succeed nearly as often as without it. A system that fails this has collapsed: its overload
 * has outlasted its cause (Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021).
 *
 * A collapse may hit only a small part of the requests, so each endpoint and each kind of operation is also judged
 * alone, if it has enough requests. It has collapsed if it succeeds less than half as often as without the fault. */
#ifndef SIM_SEARCH_GAMEDAY_RECOVERY_H
#define SIM_SEARCH_GAMEDAY_RECOVERY_H

#include "sim/search/gameday/gameday.h"

#define RECOVERY_FAULT_TIME (10 * SIM_SECOND)
#define RECOVERY_WAIT (60 * SIM_SECOND)

/* Ordered by how faithfully a tool can inject the fault into a real system. */
enum recovery_kind { RECOVERY_NO_FAULT, RECOVERY_CRASH, RECOVERY_DELAY, RECOVERY_SLOW, RECOVERY_PAUSE };

enum { RECOVERY_MOST_GOALS = 64 };

struct recovery_goal {
    char metric[128]; /* "request.availability" */
    double least;     /* the availability that counts as recovered */
};

struct recovery_case {
    enum recovery_kind kind;
    uint32_t system;
    char words[200];      /* "db is 10 times slower" */
    uint32_t collapsed;   /* number of seeds with a collapse */
    uint64_t seed;        /* the first seed with a collapse, or the first seed if there was none */
    uint32_t goal;        /* the first goal that this seed missed; 0 if it missed none */
    double during, after; /* availability of that goal with that seed; -1: there were no operations */
    double served;        /* share of all requests in the fault, as the table of service counts them; -1 likewise */
    double served_after;  /* the same in the time that is judged */
};

struct recovery {
    struct recovery_case *cases; /* the first case has no fault, and its `after` is the lowest over all seeds */
    uint32_t count;
    struct recovery_goal goals[RECOVERY_MOST_GOALS]; /* the first is about all requests, or the first kind of them */
    uint32_t goal_count;
    bool *is_used;     /* by system: it had work without faults. The others get no faults */
    bool is_steady;    /* most operations succeed without faults; if not, no fault was tried */
    char problem[400]; /* why there is no result; empty if there is one */
};

/* The options `least` and `most` have no meaning here. Free with recovery_free. */
struct recovery recovery_run(const struct scenario *scenario, const struct model_list *models,
                             const struct gameday_options *options);
/* The same, but it ends at the first collapse, which it returns in `found`; later cases have no result. The case
 * `likely` is tried first; it may be NULL. */
struct recovery recovery_find_collapse(const struct scenario *scenario, const struct model_list *models,
                                       const struct gameday_options *options, const struct recovery_case *likely,
                                       const struct recovery_case **found);
void recovery_free(struct recovery *recovery);

/* The collapse to look at first: one that most seeds show, and that can be reproduced on a real system. NULL: there is
 * none. */
const struct recovery_case *recovery_worst(const struct scenario *scenario, const struct recovery *recovery);

/* The scenario with this fault and seed, and with the expectation that it recovers. */
void recovery_write(const struct scenario *scenario, const struct recovery *recovery, const struct recovery_case *one,
                    uint64_t seed, struct text *out);
/* Whether the expectation is about recovery: an availability in a window after all faults have ended. */
bool recovery_is_expected(const struct scenario *scenario, const struct expectation *expectation);
const char *recovery_kind_name(enum recovery_kind kind); /* "slow" */

#endif
