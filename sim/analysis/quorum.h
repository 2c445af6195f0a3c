/* Whether clients could reach a quorum while they were not served. It follows from the quorums that the model declares,
 * and from what the faults hit. `kind` is an access, or OUTAGE_OF_ALL. */
#ifndef SIM_ANALYSIS_QUORUM_H
#define SIM_ANALYSIS_QUORUM_H

#include "sim/run/run.h"

struct choice_setting;
struct outage;

enum { MOMENT_MOST_NODES = 64 };

/* The system that the clients call, at one moment. Sets have a bit for each node of the cluster. */
struct quorum_moment {
    const struct run *run;
    uint32_t system;
    sim_time at;
    uint64_t nodes, members, down, stalled;
    uint64_t cuts[MOMENT_MOST_NODES]; /* in either direction */
    uint32_t needed;                  /* of the members; 0: the model has no such simple quorum */
    bool has_new_members;
    bool is_final;   /* no request succeeds after it */
    bool has_voters; /* its members vote; otherwise they are replicas */
};

/* False: its nodes or links are not known. */
bool moment_find(const struct run *run, sim_time at, bool is_final, int kind, struct quorum_moment *moment);
/* The most members that one of these nodes reaches. */
uint32_t moment_count_reached(const struct quorum_moment *moment, uint64_t nodes);
uint64_t moment_targets_of(const struct fault_occurrence *it);
uint32_t moment_count_nodes(uint64_t nodes);

struct interval outage_time(const struct outage *outage);
bool quorum_is_missing_in_outage(const struct run *run, const struct outage *outage, int kind);

/* How many members the clients of some regions reach, in the middle of a time. */
struct quorum_reach {
    uint32_t least, most, members, needed;
    bool has_voters;
};
/* False: some of them reach enough, or that is not known. `columns` has a bit for each region of the setting. */
bool quorum_is_missing_in_regions(const struct run *run, const struct choice_setting *setting, uint32_t columns,
                                  struct interval time, int kind, struct quorum_reach *reach);

#endif
