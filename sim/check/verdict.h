/* The result of a checker. */
#ifndef SIM_CHECK_VERDICT_H
#define SIM_CHECK_VERDICT_H

#include "sim/spacelike.h"

struct cluster;
struct operation;

enum verdict { VERDICT_HOLDS, VERDICT_VIOLATED, VERDICT_INCONCLUSIVE };

enum { VERDICT_DETAIL_BYTES = 2048, VERDICT_TIME_BYTES = 40, VERDICT_REQUESTS = 4 };

struct check_result {
    enum verdict verdict;
    sim_time at;                         /* when the violation became certain; -1 if it holds */
    uint64_t looked_at;                  /* facts or operations judged: a check that examined nothing proves nothing */
    uint64_t requests[VERDICT_REQUESTS]; /* for a check of services: the ids in its counterexample; 0: no more */
    char detail[VERDICT_DETAIL_BYTES];   /* human-readable sentences; empty if it holds. Lines are separated by '\n' */
};

const char *verdict_name(enum verdict verdict); /* "holds", "violated", "inconclusive" */

/* Appends text to the detail; text that does not fit is truncated. */
void verdict_add(struct check_result *result, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* A time for the details: "24.318 s", exact, with at least three decimals. Returns `text`. */
const char *verdict_time(char text[static VERDICT_TIME_BYTES], sim_time time);
/* The name of the client that invoked an operation. */
const char *verdict_client(const struct cluster *cluster, const struct operation *operation);

#endif
