/* The two values of "defaults". Each is a row, never a second code path: code asks the row for a value. A row decides
 * what is simulated, and never how a run is judged. */
#ifndef SIM_SCENARIO_DEFAULTS_SETS_H
#define SIM_SCENARIO_DEFAULTS_SETS_H

#include "sim/base/dist.h"
#include "sim/spacelike.h"

#define DEFAULTS_USUAL "usual"
#define DEFAULTS_TEXTBOOK "textbook"

struct default_set {
    bool has_ideal_machine;
    bool fills_systems; /* "systems" get the defaults of "designs" (fair_defaults.h) */
    struct dist jitter; /* added to each one-way latency that the scenario does not state exactly */
    /* The time of a sync where those defaults are filled in: in the scenario language, and in words. */
    const char *disk_sync, *disk_sync_words;
    sim_time avoid_down;    /* of the callers that get those defaults (sim/caller/down_nodes.h); 0: none is filled in */
    bool suits_load;        /* windows follow the round trip, and followers make up for reordering (timeouts.c) */
    bool places_by_latency; /* too few nodes for all regions with clients go where latency is lowest (fair_places.h) */
    bool starts_clients;    /* they know the leader, and share equal nodes evenly (first_nodes.c) */
    bool has_nearest_roles; /* "leader" and the like mean the system nearest to the users (roles.h) */
    bool draws_phases;      /* periodic timers get their phases from the seed */
    sim_time settle_limit;  /* how long a run may go on after its duration (sim/run/settle.h) */
    bool feeds_read_locally; /* a feed in several regions gets a replica of its store in each (usual_feed.h) */
    bool feeds_extend_jobs;  /* with the queue that it gets, a feed keeps a post for as long as its push takes */
    double inactive_loads;   /* how often an inactive user of a feed loads a page, relative to an active one */
};

extern const struct default_set usual_defaults, textbook_defaults;

#endif
