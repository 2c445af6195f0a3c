/* A model that fails, by having two leaders, for one known reason. It is for testing code that looks for the causes of
 * failures. */
#ifndef TESTS_SEARCH_TRIAL_BRITTLE_H
#define TESTS_SEARCH_TRIAL_BRITTLE_H

#include "sim/scenario/scenario.h"

#include <cjson/cJSON.h>

/* The parameter "on" selects when the model fails. A failure needs at least two nodes.
 *   nothing  never
 *   start    at once
 *   odd      at once, if the number of nodes is odd
 *   crash    two nodes have crashed and restarted
 *   silence  a node hears from the first node again after 100 ms of silence
 *   latency  the first node's only message to another node takes more than 15 ms
 *   disk     a write takes more than 7 ms
 *   sync     like disk, for the write that a node makes when it first hears from the first node
 *   asked    clients have sent three requests
 *   runs     it is the "after"-th run of this process, or a multiple of that
 *   abort    like runs, but the process crashes; if "after" is 0, it crashes when a node restarts
 *   unwatched  the process crashes if nothing limits the processor time of this run
 * "before" and "after" have no other use. */
extern const struct model brittle_model;
extern const struct model_list brittle_models;

/* Parses a scenario from text in which ' stands for "; fails the test if it is invalid. */
struct scenario *brittle_scenario(const char *text);

/* Formats a JSON tree on one line, with ' for ", so that a test can quote it. The caller frees the result. */
char *brittle_line(const cJSON *item);

#endif
