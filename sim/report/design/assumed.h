/* The facts about a design that a report lists after its findings: what Spacelike has assumed, and what may tell the
 * design from others. As in simulated.h, a value that the author did not write is followed by "*". */
#ifndef SIM_REPORT_DESIGN_ASSUMED_H
#define SIM_REPORT_DESIGN_ASSUMED_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

enum design_fact {
    FACT_OF_NODES,
    FACT_OF_LEADER,
    FACT_OF_OTHER_SYSTEMS,
    FACT_OF_WRITTEN_SETTINGS, /* the decisive parameters other than the next two */
    FACT_OF_FILLED_SETTINGS,
    FACT_OF_DIFFERENCES, /* further settings in which the file makes its designs differ */
    FACT_OF_ELECTIONS,
    FACT_OF_TIMEOUT,
    FACT_OF_CLIENTS,
    FACT_OF_KEYS,
    FACT_OF_ROUND_TRIPS,
    FACT_OF_MACHINE,
    FACT_OF_TRANSPORT, /* only where the scenario loses messages */
    FACTS_OF_DESIGN
};

struct design_facts {
    struct phrase of[FACTS_OF_DESIGN]; /* "": it does not apply */
};

void assumed_list_facts(const struct scenario *scenario, struct design_facts *facts);

/* The replicas of each key in the clients' target; 0: it has no such number, or the author wrote it. */
uint32_t assumed_replicas(const struct scenario *scenario);

bool assumed_is_marked(const char *words);
struct phrase assumed_unmark(const char *words);

#endif
