/* The steps that have led to a violation: those of its causal past that are about its key, its slot or its term. They
 * come from two replays of the run. The first finds them, and the second gives them their words. */
#ifndef SIM_DIAGNOSE_STEPS_H
#define SIM_DIAGNOSE_STEPS_H

#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "sim/run/transcript/step.h"

enum { CAUSES_MOST = 25 };
enum { CAUSES_MOST_EVENTS = 3000000 }; /* of a run; a longer one is not replayed */

enum { CAUSES_MOST_HOLDERS = 64 }; /* nodes whose values are known */

/* What the nodes hold of the violation's key at one moment. */
struct held_values {
    uint64_t down, known; /* a bit for each node */
    int64_t values[CAUSES_MOST_HOLDERS];
};

struct causes {
    const struct run_check *check;
    struct topic topic;
    struct run_step *steps[CAUSES_MOST];                        /* in their order */
    struct held_values before[CAUSES_MOST], after[CAUSES_MOST]; /* each step */
    uint32_t count;                                             /* 0: the run is too long */
    uint64_t here;                                              /* the number of the step that the violation is about */
    uint64_t left_out;                                          /* further steps on this topic in its causal past */
    uint32_t repeats; /* most attempts of one of its writes that have reached a node, and were not redirected */
};

/* Explains the run's failure, or with `is_expected`, else its first violation. NULL: there is none; or a rule names the
 * wrong step; or the run has services or real servers, whose violations have stories of their own. The run must be
 * concluded, and must outlive the result. */
struct causes *causes_of(const struct run *run, bool is_expected);
void causes_free(struct causes *causes); /* NULL is allowed */

#endif
