/* The periods of the table of service. Each fault is one, and faults that overlap share one. Each phase that changes
 * the load is one too. They follow from the scenario alone, so all seeds have the same. */
#ifndef SIM_ANALYSIS_SERVICE_PERIODS_H
#define SIM_ANALYSIS_SERVICE_PERIODS_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

enum { MOST_FAULT_PERIODS = 7, MOST_PHASE_PERIODS = 4 }; /* the last of each also takes all further ones */

#define SHORTEST_PERIOD SIM_SECOND /* so that a fault that takes no time has requests too */

struct fault_period {
    sim_time from, until; /* the earliest start and the latest end of its faults; SIM_NEVER: they may not end */
};

struct fault_periods {
    /* Those of the faults, and then those of the phases, which lie between the warm-up and `end`. Each part ascends. */
    struct fault_period items[MOST_FAULT_PERIODS + MOST_PHASE_PERIODS];
    uint32_t count, phase_count; /* `count`: of the faults */
    sim_time end;                /* of the run */
};

/* Whether the fault's period goes on after its end. A replacement takes a few seconds, which differ between designs,
 * and the new machine matters for longer. */
bool periods_outlasts(const struct fault_config *fault);
bool periods_is_late(const struct scenario *scenario,
                     const struct fault_config *fault); /* the run ends soon after it */
/* Faults that begin after the end of the run have no period. */
struct fault_periods periods_find(const struct scenario *scenario);
/* The index of a fault's period; `count`: it has none. */
uint32_t periods_index(const struct scenario *scenario, const struct fault_periods *periods,
                       const struct fault_config *fault);

/* "after the fault at 10 s": the last fault of the period that has begun by this time. If a fault of the period has no
 * fixed time, it is the period's `during`. For a phase: "after the phase \"surge\"". */
struct phrase periods_after_words(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index,
                                  sim_time at);

struct period_words {
    struct phrase during; /* "while Tokyo is cut off", "when the leader hands over to Ireland" */
    struct phrase span;   /* "from 10 s to 20 s", "from 10 s on"; if the times vary, the same as `during` */
    double from_s;        /* 0: a stored table lacks it */
    double length_s;      /* 0: it takes no time, varies, or does not end */
    double late_s;        /* the start of a fault that the end of the run leaves too little time; 0: none */
    bool is_phase;
    bool starts_differ;  /* between the designs of a comparison; `from_s` is that of the first one */
    bool has_stretches;  /* it has several faults, or one that repeats */
    bool harms_disks;    /* a fault destroys data */
    bool spares_clients; /* one degrades messages from or to "all", which leaves out the clients */
};
struct period_words periods_describe(const struct scenario *scenario, const struct fault_periods *periods,
                                     uint32_t index);
/* The same with "a node in Virginia" for each node, because its own name depends on the design. */
struct phrase periods_during_by_places(const struct scenario *scenario, const struct fault_periods *periods,
                                       uint32_t index);
bool period_shows_worst(const struct period_words *words); /* its cells may leave out its milder stretches */

#endif
