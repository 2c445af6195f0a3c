/* PACELC of a run: its numbers by window and by side, the label that they support, and that label over many runs. */
#ifndef SIM_JUDGE_PACELC_H
#define SIM_JUDGE_PACELC_H

#include "sim/analysis/requests.h"
#include "sim/check/consistency/pacelc.h"
#include "sim/judge/result.h"

enum { PACELC_PARTITION, PACELC_HEALING, PACELC_CONNECTED, PACELC_NORMAL, PACELC_WINDOW_COUNT };
extern const char *const pacelc_windows[]; /* their names; ends with NULL */

struct pacelc_window {
    const struct window *window;
    struct level_result level;
    bool is_judged; /* a search for its consistency level was run */
    uint64_t reads, stale_reads;
    double stale_low, stale_high; /* 95% interval (Clopper and Pearson); without stale reads, the one-sided bound */
};

struct pacelc {
    uint32_t system;
    struct pacelc_window windows[PACELC_WINDOW_COUNT];
    struct pacelc_verdict verdict;
    struct pacelc_evidence evidence;
    struct pacelc_worst worst;
    bool has_levels;
};

/* The evidence and label of a system that clients call; computed at the first request. */
const struct pacelc *pacelc_of_run(const struct run *run, uint32_t system);
/* The same with the consistency levels of its windows, which the label does not need. They are judged when a partition
 * took place, when an expectation is about them, or when the history is short. */
const struct pacelc *pacelc_with_levels(const struct run *run, uint32_t system);

/* Judges an expected label against the label of the first system. */
struct run_expectation pacelc_judge_expectation(const struct run *run, struct run_expectation row);

#endif
