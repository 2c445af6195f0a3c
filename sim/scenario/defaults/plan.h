/* Inside the defaults: what a scenario says, and the plan of what is added to it. Each function that decides a default
 * names what that depends on. None may depend on another design, on an expectation, or on a region that has neither
 * nodes nor clients. What a parameter means comes from the model's traits. */
#ifndef SIM_SCENARIO_DEFAULTS_PLAN_H
#define SIM_SCENARIO_DEFAULTS_PLAN_H

#include "sim/scenario/defaults/fair_defaults.h"
#include "sim/scenario/defaults/fair_places.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/read/reader.h"

enum {
    FAIR_ATTEMPTS = 3,
    FAIR_PIPELINE = 256,       /* so that no write waits for the replies to earlier ones */
    FAIR_ENDLESS_ATTEMPTS = 40 /* their backoffs double, so they outlast any deadline */
};

/* What the scenario says. */
struct fair_facts {
    const struct reader *reader;
    const cJSON *root;
    const struct default_set *defaults;
    const char *name;    /* of the system */
    const cJSON *system; /* as it is written */
    cJSON *whole;        /* with its "like" written out */
    const struct product *product;
    struct traits traits;
    struct fair_users users;
    double write_share;
    sim_time duration;
    sim_time timeout_of_work;
};

/* What is added to it. */
struct fair_plan {
    cJSON *system, *params;
    cJSON *workloads; /* an object for each */
    uint32_t nodes, copies;
    uint32_t replicas;         /* of a key; 0: the model has no such number */
    struct fair_places places; /* of the nodes; none: they are not known */
    double round_trip;         /* the longest one that the design meets, ns */
    sim_time timeout, warmup, settled;
    sim_time attempt;                  /* the timeout of a client, which also waits for work and disks */
    struct text own, shared, stand_in; /* in words */
};

/* ---- plan.c ---- */

bool fair_calls(const struct fair_facts *facts, const cJSON *workload);        /* whether this system is its target */
struct traits fair_traits_of(const struct reader *reader, const cJSON *whole); /* an unknown model is NULL */
struct fair_facts fair_read_facts(const struct reader *reader, cJSON *system); /* free its `whole` */
/* Decides the nodes, their places and the timeout, on which the other defaults depend. */
struct fair_plan fair_make_plan(const struct fair_facts *facts);
void fair_free_plan(struct fair_plan *plan);
bool fair_has_system_that(const struct reader *reader, bool (*test)(const struct traits *traits));

uint32_t fair_count_of(const cJSON *item); /* 0: the key is missing, or the reader will refuse its value */
uint32_t fair_greater(uint32_t a, uint32_t b);
/* The regions that a "placement" names; none if it names anything else, which the reader will refuse. */
struct fair_places fair_read_places(const struct network_config *network, const cJSON *placement);
/* The different regions of these places, in their order. */
struct fair_places fair_regions_of(const struct network_config *network, const uint32_t *places_in, uint32_t count);
/* Those that its "placement" names, or else those with its clients. */
struct fair_places fair_regions_of_system(const cJSON *system, const struct fair_users *users);
/* The sum, or the greatest, of the counts that the scenario gives to the parameters of this kind. */
uint32_t fair_given_count(const struct fair_facts *facts, enum trait_kind kind, bool adds);
/* The trait's parameter, if the scenario leaves it open; else NULL. */
const char *fair_open_parameter(const struct fair_facts *facts, const struct model_trait *trait);
const char *fair_open_of_kind(const struct fair_facts *facts, enum trait_kind kind);

cJSON *fair_time_value(sim_time time);
cJSON *fair_places_value(const struct network_config *network, const struct fair_places *places);
struct text *fair_next_clause(struct text *words);
void fair_say_time(struct text *words, const char *what, sim_time time);

/* ---- layout.c ---- */

void fair_decide_layout(const struct fair_facts *facts, struct fair_plan *plan);
/* The replicas that the design needs for its own parameters, and for this many regions with clients. */
uint32_t fair_least_copies(const struct fair_facts *facts, uint32_t homes);
/* The regions of the nodes that may lead, the best first. The plan must have places, and the users a home. */
struct fair_places fair_rank_candidates(const struct fair_facts *facts, const struct fair_plan *plan);

/* ---- timeouts.c ---- */

void fair_choose_timeout(const struct fair_facts *facts, struct fair_plan *plan);
void fair_decide_local_reads(const struct fair_facts *facts, struct fair_plan *plan);
void fair_decide_timeouts(const struct fair_facts *facts, struct fair_plan *plan);
void fair_decide_pipeline(const struct fair_facts *facts, struct fair_plan *plan);
void fair_decide_reordering(const struct fair_facts *facts, struct fair_plan *plan);
void fair_decide_warmup(const struct fair_facts *facts, struct fair_plan *plan);
void fair_warn_of_missing_traits(const struct fair_facts *facts, const struct fair_plan *plan);

/* ---- service_times.c, client_places.c and read_repair.c ---- */

/* The least timeout that suits the stated times of work and of syncs, in all systems. */
sim_time fair_timeout_of_work(struct reader *reader);
/* Whether it has changed a workload in the tree. `system` will get the places of `planned`; both may be nullptr. */
bool fair_spread_clients(const struct reader *reader, const cJSON *system, const cJSON *planned);
struct open_repair *fair_find_open_repairs(const struct reader *reader);

/* ---- quorums.c, clients.c and stand_in.c ---- */

void fair_decide_quorums(const struct fair_facts *facts, struct fair_plan *plan);
/* Returns what is added to the workload. */
cJSON *fair_decide_clients(const struct fair_facts *facts, const struct fair_plan *plan, const cJSON *workload,
                           struct text *own, struct text *shared);
void fair_aim_at_stand_in(const struct fair_facts *facts, struct fair_plan *plan); /* changes the faults in the tree */

#endif
