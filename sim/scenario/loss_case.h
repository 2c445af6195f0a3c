/* The case that destroys one server, zone or region: its moment, its length, its load and its faults. */
#ifndef SIM_SCENARIO_LOSS_CASE_H
#define SIM_SCENARIO_LOSS_CASE_H

#include "sim/scenario/cases.h"

#include <cjson/cJSON.h>

void loss_case_name_node(const struct scenario *scenario, node_id node, char name[static CASE_NAME_BYTES]);

/* Whether this region or zone has clients that are lost with it. If there are no others, they stay, and must be served
 * from elsewhere. */
bool loss_case_takes_clients(const struct scenario *scenario, const struct expectation *survive, uint32_t lost);
bool loss_case_can_be_light(const struct scenario *scenario);
/* Whether a node that it destroys also stands for a server that is not lost. */
bool loss_case_loses_too_much(const struct scenario *scenario, const struct scenario_case *which);

/* Adds it to the tree of the scenario without its own experiment. */
void loss_case_write(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed, cJSON *tree);

#endif
