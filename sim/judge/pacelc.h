/* PACELC of a run: its numbers by window and by side, the label that they support, and that label over many runs. */
#ifndef SIM_JUDGE_PACELC_H
#define SIM_JUDGE_PACELC_H

#include "sim/check/consistency/pacelc.h"
#include "sim/format/json_write.h"
#include "sim/run/run.h"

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

/* Whether a partition took place. Ask this first if only such runs matter: judging the levels can take seconds. */
bool pacelc_has_partition(const struct run *run);

/* The evidence and label of a system that clients call; computed at the first request. */
const struct pacelc *pacelc_of_run(struct run *run, uint32_t system);
/* The same with the consistency levels of its windows, which the label does not need. They are judged when a partition
 * took place, when an expectation is about them, or when the history is short. */
const struct pacelc *pacelc_with_levels(struct run *run, uint32_t system);

/* Returns system number `index` among those that clients call, or UINT32_MAX if there are no more. The first system's
 * label is the run's label. */
uint32_t pacelc_system(const struct run *run, uint32_t index);

/* Judges an expected label against the label of the first system. */
enum verdict pacelc_judge_expectation(struct run *run, const char *label, char *detail, size_t size);

/* Writes the members from "label" to "evidence". */
void pacelc_put_label(const struct pacelc_evidence *evidence, struct json_writer *json);
/* Evidence as a JSON object. Reading returns false if the text is not one. */
void pacelc_put_evidence(const struct pacelc_evidence *evidence, const char *key, struct json_writer *json);
bool pacelc_read_evidence(const char *text, struct pacelc_evidence *evidence);

/* Adds the member "pacelc" of a summary. */
void pacelc_json(struct run *run, struct json_writer *json);

#endif
