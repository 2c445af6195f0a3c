/* What a design survives, calculated from its placement, roles, quorums and dependencies, and from the routes and
 * retries of its callers. It survives a loss if its clients are served again for every key, without an operator.
 * Clients in a lost place do not count, unless there are no others. */
#ifndef SIM_ANALYSIS_SURVIVAL_SURVIVAL_H
#define SIM_ANALYSIS_SURVIVAL_SURVIVAL_H

#include "sim/format/json_write.h"
#include "sim/run/setting.h"
#include "sim/scenario/places/regions.h"

enum { SURVIVAL_MOST_NAMED = 64 };

/* The losses that one kind of request survives. Without `is_known`, the other members mean nothing. */
struct survival_limit {
    bool is_asked; /* some clients send this kind */
    bool is_known;
    /* How many may be lost, whichever they are. A region without zones counts as one zone. */
    uint32_t nodes, zones, regions;
    /* The search for that number was cut short, so it is a lower bound. The first also says why nothing is known. */
    bool has_more_nodes, has_more_zones, has_more_regions;
    bool has_tight_deadline; /* after some of these losses, requests miss their deadline with bad luck (needs.h) */
    bool is_out_of_reach;    /* without the fatal nodes, others could still serve, but some callers do not ask them */
    uint32_t fatal_zones, fatal_regions; /* their numbers */
    bool is_fatal[MOST_REGIONS];         /* by the network's regions and zones */
    node_id
        fatal_nodes[SURVIVAL_MOST_NAMED]; /* a fatal set of `nodes` + 1, ascending, if it has room; none for a bound */
};

struct survival {
    struct survival_limit of[ACCESS_COUNT];
    uint32_t region_count; /* that have nodes which a request may need */
    bool has_zones;        /* some of these nodes are in a zone of their region */
    bool can_lose_writes;  /* acknowledged ones, in a loss that writes survive */
};

struct survival survival_of(const struct scenario *scenario);
/* Whether acknowledged writes can be lost with these nodes. `is_lost` has a flag for each node. */
bool survival_risks_writes(const struct scenario *scenario, const bool *is_lost);

/* A place without which the clients elsewhere cannot write. That can be certain although the limits are not known. */
struct single_point {
    uint32_t place;
    const struct system_config *system; /* that cannot do without it */
    bool stops_reads;
    bool stops_all;       /* otherwise it may be only the writes of some keys or clients */
    bool is_out_of_reach; /* some node could still serve, but its callers do not find it */
};
/* For the clients of this system. Returns their number; free() the array. */
uint32_t survival_find_single_points(const struct scenario *scenario, uint32_t target, struct single_point **points);

/* ---- marks.c ---- */

enum survival_mark { MARK_NODES, MARK_ZONES, MARK_REGIONS, MARK_FATAL_ZONES, MARK_FATAL_REGIONS, SURVIVAL_MARKS };
extern const char *const survival_mark_names[SURVIVAL_MARKS];

/* The numbers by which two designs are compared, wherever their nodes are. */
struct survival_marks {
    bool is_known[ACCESS_COUNT]; /* also false if no client sends this kind */
    uint32_t counts[ACCESS_COUNT][SURVIVAL_MARKS];
    bool has_places, can_lose_writes, has_tight_deadline;
};
struct survival_marks survival_marks_of(const struct survival *survival);

#endif
