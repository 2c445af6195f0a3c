/* What a scenario simulates, in a line for its design and one for its clients. They are in the JSON, and in a verbose
 * report. A value that the scenario's author did not write is followed by "*". */
#ifndef SIM_REPORT_DESIGN_SIMULATED_H
#define SIM_REPORT_DESIGN_SIMULATED_H

#include "sim/report/design/assumed.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

#define SIMULATED_KEY "* filled in"

/* The product or model that the clients call: "Raft", "etcd". */
struct phrase simulated_kind(const struct scenario *scenario);
/* "a node in each region*; n 3*, r 2, w 2, read_repair write_back*", and the other systems after that. */
struct phrase simulated_design(const struct scenario *scenario);
/* Only the parameters that its model calls decisive (TRAIT_DECISIVE). */
struct phrase simulated_parameters(const struct scenario *scenario);
/* "200 requests a second, 50% reads*; 3 attempts of 700 ms* within 2.1 s*"; "": there are no clients. */
struct phrase simulated_clients(const struct scenario *scenario);
/* "8 cores*, 10 Gbit/s*, TCP*, the processor costs of etcd*", of the clients' target; "": the machine is ideal. */
struct phrase simulated_machine(const struct scenario *scenario);

/* Fills in the facts about its systems and its clients' retries, which these lines have too. */
void simulated_list_facts(const struct scenario *scenario, struct design_facts *facts);

#endif
