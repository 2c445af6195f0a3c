/* Applies manifests to scenarios. It either writes a first scenario from manifests alone, or adds their replicas,
 * cores, probes and pods to a scenario that was learned from traces. */
#ifndef SIM_LEARN_MANIFESTS_DEPLOY_H
#define SIM_LEARN_MANIFESTS_DEPLOY_H

#include "sim/learn/manifests/manifests.h"
#include "sim/scenario/scenario.h"

struct deploy_order {
    const struct manifests *manifests; /* finished, with at least one service */
    const struct model_list *models;
    const char *const *traced; /* names of the services in the traces; NULL if the scenario comes from deploy_outline */
    uint32_t traced_count;
};

/* Writes a scenario with a station for each service, in order, and with assumed times and load. `files` is used in the
 * title. */
void deploy_outline(const struct manifests *manifests, const char *files, struct text *out);

/* Adds what the manifests say to the text of a scenario. `summary` gets sentences on which names matched and what was
 * left out, one on each line. False if the scenario is not valid, with the reasons in `summary`. */
bool deploy_apply(const struct deploy_order *order, const char *scenario, struct text *out, struct text *summary);

/* ---- For the files of this folder ---- */

struct deploy_match {
    const struct deployed *service; /* NULL: none */
    bool is_part;                   /* the system is one node of the service, or its inner calls */
    uint32_t equals;                /* number of services that match equally well, including this one */
};

/* The service of each system; the caller frees the array. */
struct deploy_match *deploy_match_systems(const struct deploy_order *order, const struct scenario *scenario);
void deploy_tell_matches(const struct deploy_order *order, const struct scenario *scenario,
                         const struct deploy_match *matches, struct text *out);

#endif
