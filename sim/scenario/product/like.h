/* What "like" stands for: a system that names a product gets the product's model, parameters and other keys, except
 * those that it gives itself. A scenario's resolved text keeps "like", so that a sweep can vary it. */
#ifndef SIM_SCENARIO_LIKE_H
#define SIM_SCENARIO_LIKE_H

#include "sim/format/json.h"
#include "sim/scenario/product/product.h"

const struct product *like_product(const cJSON *system); /* NULL: the system has no valid "like" */

/* Adds what the system's "like" stands for. The added values have the position of "like". Does nothing if the system
 * has no valid "like". */
void like_write_out(cJSON *system);

/* Parses a scenario's resolved text, and writes out all its systems. Free with cJSON_Delete. */
cJSON *like_parse(const char *resolved);

/* For a system that is written out: whether its product counts brokers, and it has no node for applications. */
bool like_has_only_brokers(const cJSON *system);

/* For a system that is written out: how many of its "nodes" make one node of the model. */
uint32_t like_servers_per_node(const cJSON *system);

#endif
