/* A game day tries a scenario's faults one at a time, then in pairs, and so on, until something breaks.
 *
 * The faults of a set begin together: at the earliest time of a fault in the scenario, or after a tenth of the run if
 * none has a time. Each lasts as long as the scenario says; a random one lasts for its mean length. Expectations about
 * faults outside the set are left out. A set is tried only if no smaller set within it broke, so each broken set is
 * minimal. A pair that holds is also tried at its own times, with the first seed. If no set breaks, the scenario is
 * tried as it is.
 *
 * Where the scenario expects a violation, that is the failure to look for: its checks have to hold, and the faults of a
 * set begin at their times in the scenario. Its other expectations, about metrics and faults, describe failing runs,
 * and are left out. */
#ifndef SIM_SEARCH_GAMEDAY_GAMEDAY_H
#define SIM_SEARCH_GAMEDAY_GAMEDAY_H

#include "sim/report/findings/finding_list.h"
#include "sim/scenario/scenario.h"

enum { GAMEDAY_MOST_FAULTS = 32, GAMEDAY_DETAIL_BYTES = 400 };

struct findings;

struct gameday_set {
    uint32_t faults;                /* set of faults: one bit per fault, by its number in the scenario */
    uint32_t size;                  /* number of faults */
    uint32_t broken;                /* number of seeds with which something broke */
    bool is_whole;                  /* each fault begins at its time in the scenario */
    bool is_idle;                   /* none of its faults had an effect, with any seed */
    bool is_open;                   /* with some seed, no expectation and no claim had a verdict */
    bool is_undecided;              /* with some seed, some expectation had no verdict */
    bool is_in_turn;                /* `why` happened with the faults at their own times, and not together */
    bool may_hide_loss;             /* with some seed, writes are only seen to be lost if clients stop at a fault */
    double failed, lost_writes;     /* a share of the worst period, and a number; of the worst seed */
    char why[GAMEDAY_DETAIL_BYTES]; /* the first thing that broke, in the run with `seed` */
    uint64_t seed;                  /* the first seed with which something broke */
    /* An expectation without a verdict, or a claim that is violated but excused, and the first seed that had one. */
    char unchecked[GAMEDAY_DETAIL_BYTES];
    uint64_t unchecked_seed;
    struct findings *findings; /* of all its seeds, from findings_copy; NULL: no run has ended */
};

struct gameday_options {
    uint64_t first, last; /* range of seeds for each set */
    uint32_t least, most; /* range of set sizes; sets larger than `least` are tried only if nothing has broken */
    uint32_t jobs;        /* worker processes; 0: one per core */
    void (*progress)(uint64_t done, uint64_t runs, uint32_t size); /* NULL: no callback */
};

struct gameday {
    struct gameday_set *sets; /* by size; the first is the steady state, without any fault */
    uint32_t count;
    uint32_t tried;    /* largest size for which all sets were tried, except those that contain a smaller broken set */
    bool is_stopped;   /* stopped by a signal (stop.h): `sets` also has the larger sets that had broken by then */
    bool lacks_memory; /* a run ran out of memory: the game day ended there, without a result */
    struct gameday_set whole; /* all faults at their own times, with the first seed; tried only if no set broke */
};

/* Ends at once if the steady state does not hold. The scenario has 1 to GAMEDAY_MOST_FAULTS faults. Free
 * with gameday_free. */
struct gameday gameday_run(const struct scenario *scenario, const struct gameday_options *options);
void gameday_free(struct gameday *day);

/* The findings of the steady state alone, other than those of checks and expectations. free() them. */
struct findings *gameday_steady_findings(const struct scenario *scenario, const struct gameday_options *options);

/* The first set that broke, which is one of the smallest; NULL: none did. */
const struct gameday_set *gameday_first_broken(const struct gameday *day);

/* Whether the set leaves the game day without a verdict. The steady state and idle sets cannot: they test no fault. */
bool gameday_is_undecided(const struct gameday_set *set);
const struct gameday_set *gameday_first_undecided(const struct gameday *day); /* NULL: there is none */

/* Adds the names of a set's faults: "crash + slow". */
void gameday_add_names(const struct scenario *scenario, uint32_t faults, struct text *out);

/* The usual options: the scenario's own seed and the next two; all pairs of faults, and triples if no pair breaks. */
struct gameday_options gameday_usual_options(const struct scenario *scenario, uint32_t jobs);

/* True if an expectation is about a fixed time after the first fault, so that no fault may be moved. */
bool gameday_keeps_times(const struct scenario *scenario);
/* A bit for each "restart". These are no faults to combine: every set has them. */
uint32_t gameday_repairs(const struct scenario *scenario);
uint32_t gameday_fault_count(const struct scenario *scenario); /* without them */

#endif
