/* PACELC of a run: its numbers by window and by side, the label that they support, and that label over many runs. */
#ifndef SIM_RUN_PACELC_H
#define SIM_RUN_PACELC_H

#include "sim/check/consistency/pacelc.h"
#include "sim/format/json_write.h"
#include "sim/run/run.h"

enum { PACELC_PARTITION, PACELC_HEALING, PACELC_CONNECTED, PACELC_WINDOW_COUNT }; /* P, H, E */
extern const char *const pacelc_windows[];                                        /* their names; ends with NULL */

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
    double available_at;
    bool has_partition;
    uint64_t messages_stopped;
};

/* Whether a partition took place. Ask this first if only such runs matter: judging the levels can take seconds. */
bool pacelc_has_partition(const struct run *run);

/* The evidence and label of a system that clients call; computed at the first request. Consistency levels are judged
 * when a partition took place, when an expectation needs them, or when the history is short. */
const struct pacelc *pacelc_of_run(struct run *run, uint32_t system);

/* Returns system number `index` among those that clients call, or UINT32_MAX if there are no more. The first system's
 * label is the run's label. */
uint32_t pacelc_system(const struct run *run, uint32_t index);

/* Judges an expected label against the label of the first system. */
enum verdict pacelc_judge_expectation(struct run *run, const char *label, char *detail, size_t size);

/* Adds the member "pacelc" of a summary. */
void pacelc_json(struct run *run, struct json_writer *json);

#endif
