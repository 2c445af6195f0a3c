/* Looks for the step behind a harm, by repeating the run. The run itself and its verdict stay as they are. */
#ifndef VIZ_RUN_BLAME_H
#define VIZ_RUN_BLAME_H

#include "sim/check/invariant/illegal_step.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

struct run_options blame_options(const struct run *run); /* for a repetition */

/* For a step that no check has found. Its node is the culprit. */
void blame_set_step(struct illegal_step *step, const struct step_rule *rule, node_id node, sim_time at,
                    struct phrase deed);
void blame_add_fact(struct illegal_step *step, sim_time at, struct phrase words); /* `at` -1: it is a state */

struct blamed_sending {
    sim_time at;  /* of the step that sends it; it may then wait for a disk or a port */
    node_id from; /* NODE_NONE: there is no such message */
    const char *type;
    struct phrase words; /* "tell {question 1, slot 0}" */
};
/* The last message that arrives in this time, which includes both ends. `from` may be NODE_NONE, for any sender. */
struct blamed_sending blame_find_sending(const struct run *run, node_id from, node_id to, struct interval arrival);
/* When the server has sent the reply that ends a successful operation. */
sim_time blame_reply_time(const struct run *run, const struct operation *operation);

/* Judges the rules about steps until `harm`, whether the scenario lists them or not. The first broken rule counts,
 * because others may break as a result. Its last breach is the nearest to the harm. An illegal read changes nothing, so
 * it only counts if it is the wrong `read` itself, which may be NULL. False: there is no such step. */
bool blame_find_step(const struct run *run, sim_time harm, const struct operation *read, struct illegal_step *step);

/* Finds the first of these operations that a node acknowledges while its entry is in the node's log, but committed
 * nowhere. They are successful, and ordered by completion. NULL: there is none. */
const struct operation *blame_find_early_reply(const struct run *run, const struct operation *const *operations,
                                               uint32_t count, struct illegal_step *step);

/* How to recognise a violation in another run: by its step, or else by these operations, or else by its check. */
struct symptom {
    sim_time at;
    const struct operation *operations[VERDICT_EVENTS];
    uint32_t operation_count;
    const struct operation *read; /* that is wrong; or NULL */
    struct phrase deed;           /* of the step, as its rule words it; may be "" */
    const struct run_check *check;
};

/* Sets a flag for each fault of the scenario, so that the symptom also appears without all flagged ones. It repeats the
 * run a few times at most, so a fault without a flag may be needless too. */
void blame_spare_faults(const struct run *run, const struct symptom *symptom, bool *is_spared);

#endif
