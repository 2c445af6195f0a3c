/* The parts of learned_write, for this folder only. */
#ifndef SIM_LEARN_TRACES_WRITING_H
#define SIM_LEARN_TRACES_WRITING_H

#include "sim/learn/traces/learn.h"

struct writing {
    const struct learned *learned;
    const struct seen_spans *spans;
    const struct visits *visits;
    double share;
    sim_time warmup;
    char **names; /* of the services */
    struct text *out;
};

/* Returns a valid name that resembles `from` and is not in `names`; free() it. */
char *new_scenario_name(char *const *names, uint32_t count, const char *from);

/* For comments: "3 spans", "p50 1 ms, p99 2 ms". */
void write_count(struct text *out, uint64_t count, const char *what);
void write_quantiles(struct text *out, const struct durations *durations);

void write_network(struct writing *writing);
void write_system(struct writing *writing, uint32_t index);
void write_uses(struct writing *writing, const struct learned_service *service);
void write_loads(struct writing *writing);

/* These write optional members of a use or a workload, each after a comma (write_calls.c). */
void write_route(struct text *out, const struct learned_service *called);
void write_retries(struct text *out, const struct learned_retries *retries);

#endif
