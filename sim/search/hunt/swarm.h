/* Swarm testing: whole scenarios drawn at random, each from one seed.
 *
 * A seed draws the size of the cluster, parameters, disks, clocks, network, clients, the order of simultaneous events,
 * and a mix of faults in which some kinds are off and some are heavy: a run with all kinds at once hides bugs that a
 * run with only a few reveals (Groce et al., Swarm Testing, ISSTA 2012). Besides single faults there are fault bursts,
 * whose faults follow each other within the time of an election. Half of the seeds test one claim, with parameters
 * under which the claim applies; some approach one of its boundaries without crossing it. Every tenth seed tries the
 * next choice or end of a parameter (swarm_values.h), and another tenth starts from a shipped scenario.
 *
 * Faults come in the first part of the run, the storm. Then all faults have ended, and the system must make progress.
 * A third of the seeds have an ending instead: only a smallest sufficient core of nodes is healed.
 * A seed's profile (swarm_profiles.h) varies this course, or adds a load and faults of its own. Draws are addressed by
 * topic, so that a new kind of fault leaves the rest of a seed's scenario as it was. The drawn scenario is text in the
 * scenario language, and needs nothing else. */
#ifndef SIM_SEARCH_HUNT_SWARM_H
#define SIM_SEARCH_HUNT_SWARM_H

#include "sim/scenario/scenario.h"

/* A scenario from which some seeds of a model start. */
struct swarm_start {
    const char *model;  /* NULL ends a list */
    const char *system; /* the system that has this model */
    const char *text;
};

/* The shipped scenarios that are small enough, with light loads; the script embed_starts makes them. */
extern const struct swarm_start swarm_shipped[];

struct swarm_options {
    const struct model_list *models;
    const struct model *model; /* hunts a system of this model; NULL: hunts `scenario` */
    const char *scenario;      /* resolved text of a scenario, whose systems, network and workloads stay as they are */
    const char *scenario_path; /* for messages */
    const char *const *params; /* with a model: parameters set by the user, "bug=R01" */
    uint32_t param_count;
    /* Only with a model: draws mostly the faults that cross this boundary, and expects only its check. NULL means no
     * boundary. */
    const struct boundary *boundary;
    const char *goals; /* an array of further expectations, as in scenarios; NULL: none */
    bool goes_beyond;  /* also draws faults under which the models claim nothing, and clocks that drift beyond their
                          bound */
    const struct swarm_start *starts; /* NULL: none */
    const struct calm_run *calm;      /* what real servers do without faults (calm_run.h); NULL: unknown */
    bool has_no_triggers;             /* no fault waits for a message */
    bool adds_unclaimed; /* also judges the checks that `scenario` expects to hold, and its models do not claim */
    bool keeps_writes, keeps_messages; /* with `adds_unclaimed`: also judges no-lost-writes, and at-least-once */
    bool varies_own_faults; /* every fifth seed keeps the faults of `scenario`, with other times and targets */
    uint32_t demanded;      /* from swarm_find_demanded, in a strict hunt; otherwise 0 */
};

/* Kinds of faults, as bits. The first are those that some seed may draw, because each system has a claim under them.
 * The second are the others that a hunt tries anyway. No setting spares a system crashes, or spares a check of safety
 * in "expect" pauses, partitions and the loss of messages. */
uint32_t swarm_find_covered(const struct scenario *scenario);
uint32_t swarm_find_demanded(const struct scenario *scenario);
/* A demanded kind that this seed has drawn; FAULT_KIND_COUNT: none. */
enum fault_kind swarm_find_beyond(const struct swarm_options *options, uint64_t seed);
double swarm_find_drift_ppm(const struct scenario *scenario); /* the bound that drawn clocks stay within */

/* The scenario of a seed; its text is in `resolved`. Returns NULL with messages if the options cannot produce a valid
 * one. Free with scenario_free. */
struct scenario *swarm_draw(const struct swarm_options *options, uint64_t seed, struct text *errors);

/* The same, and whether the scenario has an ending (swarm_ending.c). */
struct scenario *swarm_draw_seed(const struct swarm_options *options, uint64_t seed, bool *has_ending,
                                 struct text *errors);

struct swarm_origin {
    /* What the seed did not draw, but took from an author: the path of a shipped scenario, or "the scenario's own
     * faults". Empty if it drew all. */
    char start[160];
    const char *profile, *meaning; /* NULL: the seed drew no faults */
};

struct swarm_origin swarm_find_origin(const struct swarm_options *options, uint64_t seed);

/* Describes the drawn scenario in readable lines. */
void swarm_describe(const struct scenario *scenario, struct text *out);

/* Whether its final data is hidden, as that of a program is. Then only a read can show a lost write. */
bool swarm_is_blind_to(const struct model *model);

#endif
