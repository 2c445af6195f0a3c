/* A model that fails for one known reason: then it has two leaders. For tests of code that looks for reasons. */
#ifndef TESTS_STUDY_HUNT_BRITTLE_H
#define TESTS_STUDY_HUNT_BRITTLE_H

#include "sim/scenario/scenario.h"

#include <cjson/cJSON.h>

/* The parameter "on" selects the reason, which needs two nodes:
 *   nothing  it never fails
 *   start    it does at once
 *   odd      the same, if the number of nodes is odd
 *   crash    two nodes have crashed and come back
 *   silence  a node hears the first one again after 100 ms of silence
 *   latency  the only message of the first node to another takes more than 15 ms
 *   disk     a write takes more than 7 ms
 *   sync     the same, of a write that a node makes when it first hears of the first one
 *   asked    clients have sent three requests
 *   runs     it is the "after"-th run of this process, or a multiple of that
 *   abort    the same, but the process crashes; with 0 for "after", when a node restarts
 *   unwatched  the process crashes if nothing limits the processor time of this run
 * "before" and "after" have no other use. */
extern const struct model brittle_model;
extern const struct model_list brittle_models;

/* A scenario from text in which ' stands for "; fails the test if it is invalid. */
struct scenario *brittle_scenario(const char *text);

/* A JSON tree on one line, with ' for ", so that a test can contain it. free() it. */
char *brittle_line(const cJSON *item);

#endif
