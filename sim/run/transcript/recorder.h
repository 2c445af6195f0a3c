/* Records the steps of a run, and hands each one on when the fate of its writes and messages is known. So it keeps only
 * the steps since the oldest message in flight, and never more than RECORDER_MOST_KEPT. */
#ifndef SIM_RUN_TRANSCRIPT_RECORDER_H
#define SIM_RUN_TRANSCRIPT_RECORDER_H

#include "sim/run/transcript/step.h"

enum { RECORDER_MOST_KEPT = 1 << 16 };

enum step_detail { DETAIL_NONE, DETAIL_OUTLINE /* without words */, DETAIL_WORDS };

struct step_recorder_order {
    void *context;
    /* How much to record of a step that begins. `step` has its number, time, node and kind. */
    enum step_detail (*choose)(void *context, const struct run_step *step);
    void (*take)(void *context, struct run_step *step); /* in their order; it owns the step */
    bool has_no_words;                                  /* `choose` never asks for them */
    const uint64_t *keys;                               /* a step is on the key if it is about any of these */
    uint32_t key_count;
    struct topic topic; /* its key is not used */
    const struct run_call *calls;
    uint32_t call_count;
};

struct step_recorder;

/* Call it before the cluster starts. The cluster keeps a pointer to the recorder, so free that last. */
struct step_recorder *step_recorder_new(struct cluster *cluster, const struct step_recorder_order *order);
/* Hands on all steps, although some fates are not known yet. */
void step_recorder_flush(struct step_recorder *recorder);
void step_recorder_free(struct step_recorder *recorder);

/* How the inputs begin that are no messages: "restarts". NULL after the last one. */
const char *step_recorder_input_words(size_t index);

#endif
