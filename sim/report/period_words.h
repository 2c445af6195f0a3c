/* The periods of the table of service in words. */
#ifndef SIM_REPORT_PERIOD_WORDS_H
#define SIM_REPORT_PERIOD_WORDS_H

#include "sim/analysis/service/periods.h"
#include "sim/run/words/phrase.h"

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
