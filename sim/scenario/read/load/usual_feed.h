/* A feed that names no stores gets the usual ones: the systems NAME-store and NAME-queue, in the region of its first
 * node, and a graph if the scenario has none. With `feeds_read_locally`, the store also has a replica in each further
 * region of the feed. They are written into the scenario, where its own keys override theirs. */
#ifndef SIM_SCENARIO_READ_USUAL_FEED_H
#define SIM_SCENARIO_READ_USUAL_FEED_H

#include "sim/format/json.h"
#include "sim/scenario/scenario.h"

void usual_feed_write_out(cJSON *root, const struct scenario *scenario); /* whose network has been read */
/* For a workload whose route is filled in. A post needs three calls to the store's leader and the queue, so its client
 * sends it to a node beside them. */
void usual_feed_route_posts(const cJSON *root, const struct scenario *scenario, struct workload_config *workload);
/* The name of the feed, if `systems` has nothing but that, its NAME-store and its NAME-queue; else NULL. */
const char *usual_feed_alone(const cJSON *systems);
bool usual_feed_has_added(const struct scenario *scenario, uint32_t system); /* it is NAME-store or NAME-queue */
/* Lets the celebrities of any graph post. Among equally likely posters, a run would hardly ever draw one. */
void usual_feed_choose_posters(const cJSON *root);

#endif
