/* The designs that a search considers: each variant of a protocol, in each placement, with each leader.
 *
 * Regions and zones are numbered as in the network of the problem's `sample`. A home is one of them that has clients,
 * and a host is one that may get nodes. */
#ifndef SIM_STUDY_CHOICE_CANDIDATES_H
#define SIM_STUDY_CHOICE_CANDIDATES_H

#include "sim/run/setting.h"

enum { CANDIDATE_MOST_NODES = 7, SEARCH_MOST_HOMES = 15, SEARCH_MOST_REGIONS = 255 /* zones included */ };

/* The usual unit is a region. It is a zone if there is only one region, or all clients are in one that has zones. */
enum failure_unit { FAILURE_USUAL, FAILURE_OF_REGION, FAILURE_OF_ZONE };

/* Quorums count nodes, the one that asks included. */
struct variant {
    const char *model;
    struct phrase name;
    struct phrase params; /* members of a JSON object */
    uint32_t nodes;
    bool has_leader;
    enum design_reads read_path;
    uint32_t quorums[ACCESS_COUNT];
    uint32_t syncs[ACCESS_COUNT];    /* that an operation waits for, one after the other */
    uint32_t staying_quorum;         /* that a leader needs to go on */
    uint32_t electing_quorum;        /* that a new leader needs */
    bool stays_with_users;           /* its only placement is a node in each region with clients */
    bool has_holders;                /* the nodes that are nearest to some clients hold read leases */
    bool has_witness;                /* its last node is one */
    enum failure_unit homes_survive; /* with a group for each home (home_candidates.h); else FAILURE_USUAL */
    bool has_near_copies; /* such a group has one voter at home, and one in each of the two nearest regions */
    uint32_t machines;    /* with the gateways and all groups */
    /* What its model says about the user's scenario. */
    bool is_valid, is_never_stale, keeps_demands;
};

struct candidate {
    const struct variant *variant;
    uint8_t regions[CANDIDATE_MOST_NODES]; /* by node: its zone, if the region has zones. The first one leads */
};

struct region_set {
    uint8_t items[SEARCH_MOST_REGIONS];
    uint32_t count;
};

struct search_problem {
    /* The caller sets these, and keeps them alive. */
    const char *path, *text;
    struct scenario_options reading;
    sim_time failover; /* when a region is cut off, the others must be served again within this time; 0: no demand */
    enum failure_unit unit; /* what is cut off; no longer FAILURE_USUAL once the problem is open */

    bool is_failover_stated; /* by an option, which is short for a requirement "survive" */

    /* With one of the candidates, for all that does not depend on the design. It has every region and zone that a
     * candidate may use. */
    struct scenario *sample;
    const struct expectation *goals; /* the sample's, and those that need runs of their own (cases.h) */
    uint32_t goal_count;
    bool has_cases;            /* there are such requirements */
    bool survives_loss;        /* one is to survive `unit`. It judges the failover, so a cut that heals does not */
    bool loses_no_write;       /* its RPO is 0 */
    struct cJSON *own_regions; /* the names of those that the user's scenario has */
    struct text round_trips;   /* a setting with the sample's measured rows, in place of their file; empty: none */
    struct choice_setting setting;
    double *one_way_s; /* like the network's round trips; with the jitter that is certain */
    struct region_set homes;
    struct region_set hosts;                        /* the busiest first */
    struct region_set all_hosts;                    /* also those in which only some keys may stay */
    struct region_set cuts;                         /* the regions with clients, or their zones; the busiest first */
    double shares[ACCESS_COUNT][SEARCH_MOST_HOMES]; /* of all requests, by home */
    bool has_own_route;                             /* so a client may ask any node */
    bool demands_freshness, demands_durability;
    uint64_t survivable_faults; /* a bit for each of the first 64 faults during which some design serves requests */
    uint32_t own_nodes;         /* the scenario's limits; 0: it has none */
    bool has_own_placement, has_own_regions, has_table_file;
    struct phrase left_out; /* the scenario's keys that a search does not use; "": none */
    struct variant *variants;
    uint32_t variant_count;
    struct candidate *candidates;
    uint32_t candidate_count;
    bool is_preselected;     /* there are too many placements, so the candidates have only the best by closed forms */
    bool spreads_over_zones; /* so it has no candidates whose nodes crowd into one zone */
};

/* problem.c. False, with a message, if the scenario does not suit a search. Close the problem in both cases. */
bool search_problem_open(struct search_problem *problem, struct text *error);
void search_problem_close(struct search_problem *problem);

bool search_is_within(const struct search_problem *problem, uint32_t inner, uint32_t outer);
double search_region_share(const struct search_problem *problem, uint32_t region); /* with that of its zones */
uint32_t search_unit_of(const struct search_problem *problem, uint32_t region);    /* what is cut off with it */
/* Whether "stay_in" lets a place have the keys of this region; CONFIG_NO_REGION: of all regions. */
bool search_may_store(const struct search_problem *problem, uint32_t place, uint32_t home);
const char *search_unit_name(const struct search_problem *problem); /* "region" or "zone" */
/* Adds a workload's requests per second to the homes of its clients. Without a rate, each client counts as one. */
void search_add_rates(const struct search_problem *problem, const struct workload_config *workload, double share,
                      double rates[SEARCH_MOST_HOMES]);
uint32_t region_set_find(const struct region_set *set, uint32_t region);            /* `count`: it is not there */
void region_set_add(struct region_set *set, uint32_t region);                       /* unless it is there */
void region_set_sort(const struct search_problem *problem, struct region_set *set); /* the busiest first */

/* The user's scenario with this design, which it takes, and with these regions. NULL: it is not valid. */
struct scenario *search_read(const struct search_problem *problem, const char *name, struct cJSON *design,
                             const struct cJSON *regions, struct text *error);
bool goal_is_of_safety(const struct expectation *goal);

/* The user's scenario with this design, but without the requirements that need cases; NULL: it is not valid. */
struct scenario *candidate_scenario(const struct search_problem *problem, const struct candidate *candidate,
                                    struct text *error);
/* The same with the requirements that need cases, also the one that the options are short for. */
struct scenario *candidate_required(const struct search_problem *problem, const struct candidate *candidate);
/* The same with one fault, which cuts off a region or a zone. Of the goals, only the checks of safety remain. */
struct scenario *candidate_cut(const struct search_problem *problem, const struct scenario *design, uint32_t region);
uint32_t candidate_nodes_in(const struct search_problem *problem, const struct candidate *candidate, uint32_t region);
uint32_t candidate_holders(const struct search_problem *problem, const struct candidate *candidate); /* a bit a node */
uint32_t candidate_count_machines(const struct candidate *candidate);
struct phrase candidate_places(const struct search_problem *problem, const struct candidate *candidate);

#endif
