/* JSON gives the keys of an object no order, and tools sort them. So where names are keys, the reader numbers them in
 * an order of its own. */
#ifndef SIM_SCENARIO_KEY_ORDER_H
#define SIM_SCENARIO_KEY_ORDER_H

#include <cjson/cJSON.h>

int key_order_compare(const char *one, const char *other); /* alphabetical, but "shard2" precedes "shard10" */

/* Sorts workloads, tables and the handlers of services by name, and the systems from the clients' targets along their
 * "uses". Names break ties. */
void key_order_sort(cJSON *root);

#endif
