/* A model for tests of runs and verdicts. It violates invariants at given times, and its behaviour may depend on its
 * address in memory, which is forbidden for real models. */
#ifndef TESTS_RUNS_TOY_H
#define TESTS_RUNS_TOY_H

#include "sim/scenario/scenario.h"

/* Parameters: at "lead_at", "leaders" nodes report that they lead term 1; at "differ_at", unless it is 0, every node
 * applies a different entry at index 1; "impure" is "no", "timer", "bytes" or "probe". */
extern const struct model toy_model;

/* The toy model, the model of toy_queue.h, and all models of the registry. */
const struct model_list *toy_and_registry(void);

/* Parses a scenario from text in which ' stands for "; fails the test if it is invalid. */
struct scenario *scenario_of(const char *text, uint64_t seed);

#endif
